//! Looks up the target of an edit, a reaction or a deletion that this device is about to send.

use std::task::Poll;

use iris_client_base::{Content, MessageName, poll_of};
use iris_types::limits::QUERIES_MAX;
use iris_types::{MessageId, Seq, Target, Timestamp};

use super::chat::Chat;
use super::demand::Need;
use super::keys::ITEM;
use super::relations::Revision;
use super::table::Transaction;

/// The facts about a message from which a relation gets its version and attributes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TargetFacts {
    pub seq: Seq,
    pub is_deleted: bool,
    /// `true` for the notice of a webhook, which can only be deleted.
    pub is_notice: bool,
    pub has_file: bool,
    /// `true` for a poll that no older client has turned into a text by an edit.
    pub is_poll: bool,
    pub edits: Vec<(Seq, MessageId)>,
    /// Greatest version of an edit, 0 if there is none.
    pub edit_version: u64,
    /// `true` if the edit that has the latest text is doubtful.
    pub has_doubtful_edit: bool,
    /// Version of this user's reaction, 0 if there is none.
    pub own_reaction_version: u64,
    pub expires_at: Option<Timestamp>,
}

/// The messages that were asked for, the oldest first. Results are kept, because the outbox asks again in each turn.
#[derive(Debug, Default)]
pub(super) struct Lookups(pub(super) Vec<Lookup>);

#[derive(Debug)]
pub(super) struct Lookup {
    pub(super) with: Target,
    pub(super) name: MessageName,
    /// Number of the arrivals that have to be folded first.
    pub(super) after: u64,
    /// Version of the table that was last read for it.
    pub(super) read_in: Option<u64>,
    pub(super) result: Poll<Option<TargetFacts>>,
    /// `true` in the turn in which the result was read.
    pub(super) is_fresh: bool,
}

impl Lookups {
    /// Returns the result for a message, or begins to look for it. A result counts in the turn in which it was read, and
    /// afterwards until something arrives. `written` and `version` are those of the intake and the table.
    pub(super) fn poll(
        &mut self,
        with: &Target,
        name: &MessageName,
        written: u64,
        version: u64,
    ) -> Poll<Option<TargetFacts>> {
        if let Some(at) = self.0.iter().position(|lookup| lookup.name == *name) {
            let lookup = &self.0[at];
            let is_current = lookup.after == written && lookup.read_in == Some(version);
            if lookup.result.is_pending() || lookup.is_fresh || is_current {
                return lookup.result.clone();
            }
            self.0.remove(at);
        }
        if self.0.len() >= QUERIES_MAX {
            self.0.retain(|lookup| lookup.result.is_pending() || lookup.is_fresh);
        }
        // The lookups that are under way cause further turns, in which the outbox asks again.
        if self.0.len() < QUERIES_MAX {
            let result = Poll::Pending;
            self.0.push(Lookup {
                with: with.clone(),
                name: name.clone(),
                after: written,
                read_in: None,
                result,
                is_fresh: false,
            });
        }
        Poll::Pending
    }
}

impl Transaction<'_> {
    /// Returns the facts about a message, or `None` if it is not in the history. Fails with what has to be fetched first.
    pub(super) fn facts(&mut self, with: &Target, name: &MessageName) -> Result<Option<TargetFacts>, Need> {
        let chat = self.chat(name.conversation).cloned().unwrap_or_else(|| Chat::new(with.clone()));
        let base = self.head.base;
        let named = self.named(name);
        let seq = match named.seq(base) {
            Some(seq) if chat.lacks_from(seq.0) => return Err(Need { seq: Some(seq.0), ..Need::default() }),
            Some(seq) => seq,
            None if !named.is_expired && chat.may_lack(name.id) => {
                return Err(Need { message: Some(name.id), ..Need::default() });
            }
            None => return Ok(None),
        };
        let message =
            self.message(ITEM, name, seq).filter(|it| it.takes_deletion() && !it.has_expired(self.now));
        let edits = &named.relations.edits;
        let own = named.relations.reactions.iter().find(|reaction| reaction.by == *self.me);
        let version = |revision: &Revision| revision.version;
        Ok(message.map(|message| TargetFacts {
            seq,
            is_deleted: message.is_deleted(),
            is_notice: message.entry.body.is_notice(),
            has_file: matches!(
                Content::of(&message.entry.body),
                Some(Content::Message { file: Some(_), .. })
            ),
            is_poll: edits.is_empty() && poll_of(&message.entry.body).is_some(),
            edits: edits.iter().filter(|edit| edit.base == base).map(|edit| (edit.seq, edit.id)).collect(),
            edit_version: edits.iter().map(version).max().unwrap_or(0),
            has_doubtful_edit: edits.last().is_some_and(|edit| edit.is_doubtful),
            own_reaction_version: own.map_or(0, version),
            expires_at: message.expires_at,
        }))
    }
}
