//! A received message that is encrypted, and the results of an attempt to decrypt it.

use iris_e2ee::TranscriptMark;
use iris_types::{Body, InboxMessage, KeyEventNumber, MessageId, Seq, Timestamp, UserId};

/// A message with a body of the kind `ENCRYPTED`.
pub(super) struct Encrypted<'a> {
    pub(super) seq: Seq,
    pub(super) id: MessageId,
    pub(super) from: &'a UserId,
    pub(super) sent_at: Timestamp,
    pub(super) body: &'a Body,
}

impl<'a> Encrypted<'a> {
    pub(super) fn of(message: &'a InboxMessage) -> Self {
        Self {
            seq: message.seq,
            id: message.id,
            from: &message.from,
            sent_at: message.sent_at,
            body: &message.body,
        }
    }

    /// Returns the key event that the message names, 0 if it is too short for that.
    pub(super) fn named(&self) -> KeyEventNumber {
        self.body.key_event().unwrap_or_default()
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// A message that contradicts the known key log is rejected only after a read, because the server may have lost key
    /// events.
    Inbox {
        has_read_log: bool,
    },
    Waiting,
    /// The history leaves the sender keys to the inbox, because each can be used once.
    History,
}

pub(super) enum Decryption {
    /// The body for the application, and the author's transcript mark if the message is genuine.
    Final(Body, Option<TranscriptMark>),
    /// No root key at hand fits.
    NoKey,
    /// The device lacks the key event or the entry of the device list that the message names.
    Withheld,
}
