//! Messages that this device had decrypted before the server was restored from a backup.
//!
//! The server delivers some of them again, and has them in its history. Their sender keys are deleted, and the key backup may
//! lack their root keys. So the client asks its local database for a message that it cannot decrypt.

use iris_client_base::{MessageName, StoreOperation, StoreToken};
use iris_types::{Body, ConversationId};

use super::encrypted::Encrypted;
use super::halt::{Halt, Step};
use crate::Outputs;

/// The searches for messages of the held inbox entries and pages of history, which bound their number.
#[derive(Debug, Default)]
pub(crate) struct KeptMessages {
    /// `true` if the server was ever restored. Otherwise the database has kept nothing.
    pub(crate) has_any: bool,
    /// The message, the store that looks for it, and the body that this has found.
    searches: Vec<(MessageName, StoreToken, Option<Body>)>,
}

impl KeptMessages {
    fn position(&self, conversation: ConversationId, message: &Encrypted<'_>) -> Option<usize> {
        self.searches.iter().position(|(name, ..)| {
            name.id == message.id && name.conversation == conversation && name.from == *message.from
        })
    }

    /// Has the database look for a message, unless it does so already.
    pub(super) fn search(
        &mut self,
        conversation: ConversationId,
        message: &Encrypted<'_>,
        outputs: &mut Outputs,
    ) {
        if self.has_any && self.position(conversation, message).is_none() {
            let name = MessageName { conversation, id: message.id, from: message.from.clone() };
            outputs.store(StoreOperation::FindKept(name.clone()));
            self.searches.push((name, outputs.newest_token(), None));
        }
    }

    /// Returns the kept body of a message, `None` if there is none. Halts until the database has answered.
    pub(super) fn body(
        &mut self,
        conversation: ConversationId,
        message: &Encrypted<'_>,
        outputs: &mut Outputs,
    ) -> Step<Option<Body>> {
        self.search(conversation, message, outputs);
        match self.position(conversation, message).and_then(|at| self.searches.get(at)) {
            Some((_, token, _)) if !outputs.is_durable(*token) => Err(Halt::Server),
            search => Ok(search.and_then(|(.., body)| body.clone())),
        }
    }

    pub(crate) fn found(&mut self, name: &MessageName, body: &Body) {
        if let Some((.., found)) = self.searches.iter_mut().find(|(sought, ..)| sought == name) {
            *found = Some(body.clone());
        }
    }

    /// Forgets the search for a message that has passed.
    pub(super) fn end(&mut self, conversation: ConversationId, message: &Encrypted<'_>) {
        if let Some(at) = self.position(conversation, message) {
            self.searches.swap_remove(at);
        }
    }

    pub(crate) fn end_all(&mut self) {
        self.searches.clear();
    }
}
