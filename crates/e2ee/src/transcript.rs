//! A hash over the messages of a key epoch, with which members notice a server that shows them different conversations.

use iris_types::{ConversationId, KeyEventNumber, MessageId, Seq, UserId};

use crate::codec::{Malformed, Reader, Stored, Writer};
use crate::crypto::{Label, hash, prefix, sha256};

/// The last message that a device has seen, and the beginning of its transcript hash there. Each message contains its
/// author's. A reader compares it with the mark that it had itself at that seq.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TranscriptMark {
    /// Seq of the last message. Zero if the key epoch has none yet.
    pub seq: Seq,
    pub hash: [u8; 8],
}

/// Hash chain over the messages since a key epoch began. It is not secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transcript {
    seq: Seq,
    hash: [u8; 32],
}

impl Transcript {
    #[must_use]
    pub fn new(conversation: ConversationId, key_event: KeyEventNumber) -> Self {
        Self { seq: Seq::ZERO, hash: hash(Label::TRANSCRIPT, &[&conversation.0, &key_event.0.to_be_bytes()]) }
    }

    /// Adds the next message, with its body as the server has delivered it.
    pub fn add(&mut self, seq: Seq, id: MessageId, author: &UserId, body: &[u8]) {
        self.add_hashed(seq, id, author, &Self::body_hash(body));
    }

    /// Returns all that [`Self::add_hashed`] needs of a body.
    #[must_use]
    pub fn body_hash(body: &[u8]) -> [u8; 32] {
        sha256(body)
    }

    /// Adds the next message, given the [`Self::body_hash`].
    pub fn add_hashed(&mut self, seq: Seq, id: MessageId, author: &UserId, body_hash: &[u8; 32]) {
        let mut fields = Writer::default();
        fields.bytes(&self.hash).u64(seq.0).bytes(&id.to_bytes()).name(author.as_bytes()).bytes(body_hash);
        *self = Self { seq, hash: hash(Label::TRANSCRIPT, &[fields.written()]) };
    }

    #[must_use]
    pub fn mark(&self) -> TranscriptMark {
        TranscriptMark { seq: self.seq, hash: prefix(&self.hash) }
    }

    #[must_use]
    pub fn to_stored(&self) -> Vec<u8> {
        let stored = Writer::stored(Stored::TRANSCRIPT, |writer| {
            writer.u64(self.seq.0).bytes(&self.hash);
        });
        stored.to_vec()
    }

    pub fn from_stored(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::stored(bytes, Stored::TRANSCRIPT)?;
        let transcript = Self { seq: Seq(reader.u64()?), hash: *reader.array()? };
        reader.end().map(|()| transcript)
    }
}
