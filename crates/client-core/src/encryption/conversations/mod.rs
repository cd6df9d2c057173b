//! The keys of conversations: key logs, MLS groups and messages. None of that is built yet.

use iris_types::request::Answer;
use iris_types::{KeyEventNumber, Monotonic, Refusal, Target};

use super::api::{EncryptionFailure, EncryptionQuery};
use super::stored::StoredKeys;
use crate::{ClientCore, Now, QueryNumber};

/// Purpose of a request about a conversation's keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tag {}

/// The keys of all conversations.
#[derive(Debug)]
pub(crate) struct ConversationKeys {}

impl ConversationKeys {
    pub(super) fn restore(_stored: &mut StoredKeys) -> Self {
        Self {}
    }

    pub(super) fn deadline(&self) -> Option<Monotonic> {
        None
    }

    pub(super) fn is_idle(&self) -> bool {
        true
    }

    pub(super) fn undecrypted(&self) -> u64 {
        0
    }
}

impl ClientCore {
    pub(super) fn advance_conversations(&mut self, _now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        while encryption.users.next_change().is_some() {}
    }

    pub(super) fn conversation_answered(&mut self, _tag: Tag, _answer: Result<Answer, Refusal>, _now: Now) {}

    pub(super) fn conversation_query(&mut self, query: QueryNumber, _asked: EncryptionQuery, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let (_, _, mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
        cx.fail(query, EncryptionFailure::KeysUnavailable);
    }

    pub(super) fn conversation_notice(&mut self, _with: Target, _number: KeyEventNumber, _now: Now) {}
}
