//! Keeps a device's old messages across a restore of the server.
//!
//! After a restore the device fetches all history again. If a retention has come after a message, the server has only its stub,
//! although devices keep such messages. So the items are set aside by name, until the server shows their new places.

use iris_client_base::MessageName;
use iris_types::ConversationId;
use iris_types::limits::TIMELINE_BATCH_ROWS;

use super::fields::decode;
use super::keys::{self, ITEM};
use super::relations::Relations;
use super::rows::{Legibility, Message, Named};
use super::table::Transaction;

/// The shortest retention. A younger stub comes from a timer, or from a deletion that the device may have missed.
const RETENTION_MS: u64 = 30 * 86_400_000; // layout

impl Transaction<'_> {
    /// Sets a batch of items aside. Returns `true` if no item is left.
    pub(super) fn set_items_aside(&mut self) -> bool {
        let rows = self.scan(keys::start(ITEM), keys::end(ITEM), TIMELINE_BATCH_ROWS, false);
        for row in &rows {
            self.delete(row.key.clone());
            if let Some(conversation) = row.key.get(1..).and_then(<[u8]>::first_chunk)
                && let Some(message) = decode::<Message>(&row.value)
                && message.takes_relations()
                && Legibility::of(&message.entry.body) == Legibility::Readable
            {
                // The row of its name has the relations, and erases their texts.
                let message = Message { relations: Relations::default(), ..message };
                self.put(keys::former(&message.name(ConversationId(*conversation))), &message);
            }
        }
        rows.len() < TIMELINE_BATCH_ROWS
    }

    /// Takes the first arrival of a message since a restore. Returns it, or the device's own copy in the place of an old stub.
    /// Returns `None` for the old stub of a relation, which then counts again.
    pub(super) fn meet_again(
        &mut self,
        name: &MessageName,
        named: &Named,
        arrived: Message,
    ) -> Option<Message> {
        let is_old_stub = arrived.is_stub() && self.now.millis_since(arrived.entry.sent_at) >= RETENTION_MS;
        let former: Option<Message> = if is_old_stub { self.get(keys::former(name)) } else { None };
        self.delete(keys::former(name));
        if let Some(target) = named.target.as_ref().filter(|_| is_old_stub) {
            let mut of_target = self.named(target);
            let Relations { edits, reactions, .. } = &mut of_target.relations;
            for revision in
                edits.iter_mut().chain(reactions).filter(|it| it.id == name.id && it.by == name.from)
            {
                revision.base = self.head.base;
                revision.seq = arrived.entry.seq;
            }
            self.relations_changed(target, of_target);
            return None;
        }
        let Some(mut former) = former else { return Some(arrived) };
        former.entry.seq = arrived.entry.seq;
        Some(former)
    }
}
