//! Finds the *leftovers* of this user's deletions, which the caller then has the server remove.
//!
//! A deletion names the places of a message and its edits. It misses an edit that has crossed it, and whatever an author
//! repeats in a new place after a restore. So each device of the deleting user that meets such a body sends a further deletion.
//!
//! A server that has recorded the deletion makes a stub of the repeated message by itself. If an admin has deleted it, that stub is
//! a leftover, too: the author's device keeps the text until a deletion names the new place.

use iris_client_base::MessageName;
use iris_types::{BodyKind, RemovedMessage};

use super::rows::{Message, Named};
use super::table::Transaction;

impl Transaction<'_> {
    /// Returns the leftovers of a deleted message, before its versions are erased. Each is returned only once, so that a
    /// server that removes nothing causes no endless deletions.
    pub(super) fn take_leftovers(
        &mut self,
        name: &MessageName,
        named: &mut Named,
        message: Option<&Message>,
    ) -> Vec<RemovedMessage> {
        let mut leftovers = Vec::new();
        if !named.relations.is_deleted_by(self.me) {
            return leftovers;
        }
        let base = self.head.base;
        // An item that was deleted before has a placeholder.
        let is_whole = |it: &Message| !it.is_stub() && it.entry.body.kind() != BodyKind::UNSUPPORTED;
        // The base is not compared, because a page of history has a stub before the deletion that explains it.
        let has_moved = |it: &Message| named.removed_at.is_some_and(|(_, seq)| seq != it.entry.seq);
        let missed = message.filter(|it| is_whole(it) || name.from != *self.me && has_moved(it));
        if let Some(seq) = missed.map(|message| message.entry.seq)
            && named.removed_at.replace((base, seq)) != Some((base, seq))
        {
            leftovers.push(RemovedMessage::new(seq, name.id));
        }
        for edit in named.relations.edits.iter().filter(|edit| edit.base == base && !edit.texts.is_empty()) {
            let edit_name = MessageName { id: edit.id, ..name.clone() };
            if self.named(&edit_name).removed_at != Some((base, edit.seq)) {
                leftovers.push(RemovedMessage::new(edit.seq, edit.id));
            }
        }
        leftovers
    }
}
