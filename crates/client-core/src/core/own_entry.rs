//! Processes the inbox entries that tell the results of this device's messages.

use iris_protocol::client::Entry;
use iris_protocol::queued::{QueuedRefused, QueuedSent};
use iris_protocol::read_inbox::OwnSent;
use iris_types::request::Sent;
use iris_types::{Durability, ErrorCode, Timestamp};

use crate::{ClientCore, Now};

impl ClientCore {
    /// Processes an inbox entry that tells the result of a message of this device. It settles the message even if the
    /// server's answer to the send was lost.
    pub(super) fn own_entry(&mut self, entry: &Entry, now: Now) {
        let user = &self.config.user;
        match *entry {
            Entry::OwnSent(OwnSent { id, conversation, seq, sent_at, .. }) => {
                if let Some(number) = self.outbox.find(id, conversation, user) {
                    let durability = Durability::Quorum;
                    self.settle_sent(
                        number,
                        &Sent { id, conversation, seq, sent_at, offset: None, durability },
                        now,
                    );
                }
            }
            Entry::QueuedSent(QueuedSent { id, conversation, seq, sent_at, .. }) => {
                let queued = self.outbox.find_queued(id, |to| to.conversation(user) == conversation);
                let unanswered = || Some((self.outbox.find(id, conversation, user)?, Durability::Quorum));
                if let Some((number, asked)) = queued.or_else(unanswered) {
                    let durability = asked.max(Durability::Quorum);
                    self.settle_sent(
                        number,
                        &Sent { id, conversation, seq, sent_at, offset: None, durability },
                        now,
                    );
                } else {
                    self.outbox.unawaited_result(id);
                }
            }
            Entry::QueuedRefused(QueuedRefused { id, code, .. }) => {
                match self.outbox.find_queued(id, |_| true) {
                    Some((number, _)) if self.encryption.is_some() && is_about_encryption(code) => {
                        self.outbox.unqueue(number, &mut self.outputs);
                        if let Some(encryption) = &mut self.encryption {
                            encryption.keys.note_queued_refusal(number);
                        }
                        self.refused_send(number, code.into(), Timestamp(0), now);
                    }
                    Some((number, _)) if code.is_retryable() => {
                        let retry = self.retry(code.into(), now);
                        self.outbox.queued_refused(number, retry, &mut self.outputs);
                    }
                    Some((number, _)) if self.outbox.leaves_in_doubt(number, code) => {
                        match self.outbox.queued_refused_age(number, &mut self.outputs) {
                            Some(send) => self.queries.look_up(send),
                            None => self.fail(number, code),
                        }
                    }
                    Some((number, _)) => self.take_back_or_fail(number, code.into(), now),
                    None => self.outbox.unawaited_result(id),
                }
            }
            Entry::Whole(_) | Entry::Unknown(_) => {}
        }
    }
}

/// Returns `true` for the refusals of a message that the client's encryption handles. None needs the server's time.
const fn is_about_encryption(code: ErrorCode) -> bool {
    matches!(code, ErrorCode::KeysChanged | ErrorCode::EncryptionRequired | ErrorCode::IdConflict)
}
