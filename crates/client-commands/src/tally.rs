//! The fate of a chat's commands and messages, from which the exit code follows.

use std::collections::BTreeSet;

use iris_client::{DeviceId, QueryNumber, Transfer, TransferNumber, TransferState};
use iris_client_core::{ClientEvent, EncryptionEvent, EncryptionQuery, Outcome, Query, SettledMessage};
use iris_types::request::{Request, RevokeDevice};
use iris_types::{ErrorCode, Refusal};

/// Count of everything that a chat was told to do and has not done.
#[derive(Debug, Default)]
pub struct Tally {
    /// Queries of commands that have no answer yet. The client bounds their number.
    unanswered: BTreeSet<QueryNumber>,
    /// Uploads and downloads that have not ended. The client bounds their number.
    pub transfers: BTreeSet<TransferNumber>,
    /// `true` while the client closes.
    pub is_ending: bool,
    /// Number of commands that were given up before they became a query.
    abandoned: usize,
    /// Number of commands that the client or the server has refused, without the messages in `failed_messages`.
    pub refused_commands: usize,
    /// Number of messages that have left the outbox without being sent.
    pub failed_messages: usize,
    /// Refusal with which the server has rejected the device for good.
    pub refusal: Option<Refusal>,
    /// Query with which the device revokes itself.
    own_revocation: Option<QueryNumber>,
}

impl Tally {
    /// Returns the tally of a chat whose user has seen the fate of each command.
    pub fn ended_by(refusal: Option<Refusal>) -> Self {
        Self { refusal, ..Self::default() }
    }

    /// Records a command that waits for the answer to `query`.
    pub fn asked(&mut self, query: QueryNumber) {
        self.unanswered.insert(query);
    }

    /// Records that `query` revokes this very device.
    pub const fn revokes_itself(&mut self, query: QueryNumber) {
        self.own_revocation = Some(query);
    }

    /// Records commands that still waited for something else when the chat ended.
    pub const fn abandon(&mut self, count: usize) {
        self.abandoned += count;
    }

    /// Records that no command waits for the answer to `query` any more.
    pub(crate) fn answered(&mut self, query: QueryNumber) {
        self.unanswered.remove(&query);
    }

    pub fn observe_transfer(&mut self, transfer: &Transfer) {
        if transfer.is_over() {
            self.transfers.remove(&transfer.number);
        } else {
            self.transfers.insert(transfer.number);
        }
        match transfer.state {
            TransferState::Failed(_) if transfer.is_upload => self.failed_messages += 1,
            // The end of the client cancels a download.
            TransferState::Failed(_) if self.is_ending => self.abandoned += 1,
            TransferState::Failed(_) => self.refused_commands += 1,
            _ => {}
        }
    }

    pub fn observe(&mut self, event: &ClientEvent) {
        let answers_command = event.answers().is_some_and(|query| self.unanswered.remove(&query));
        match event {
            ClientEvent::QueryFailed { .. }
            | ClientEvent::Encryption(EncryptionEvent::Failed { .. })
            | ClientEvent::Hooks { result: Err(_), .. } => {
                self.refused_commands += usize::from(answers_command);
            }
            ClientEvent::Settled(SettledMessage { outcome: Outcome::Failed(_), .. }) => {
                self.failed_messages += 1;
            }
            ClientEvent::Stopped(refusal) => self.refusal = Some(*refusal),
            _ => {}
        }
    }

    /// Takes the revocation of this device for the success of the command that has asked for it, if there is one.
    pub fn accept_own_revocation(&mut self) {
        if let Some(query) = self.own_revocation
            && self.refusal.take_if(|refusal| refusal.code == ErrorCode::DeviceRevoked).is_some()
        {
            self.unanswered.remove(&query);
        }
    }

    /// Returns the number of commands that got no answer.
    pub fn unanswered(&self) -> usize {
        self.unanswered.len() + self.abandoned
    }
}

/// Returns the device that `query` revokes, `None` for other queries.
pub(crate) const fn revoked_device(query: &Query) -> Option<&DeviceId> {
    match query {
        Query::Request(Request::RevokeDevice(RevokeDevice { device }))
        | Query::Encryption(EncryptionQuery::RemoveDevice { device, .. }) => Some(device),
        _ => None,
    }
}
