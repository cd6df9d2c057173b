//! The stored ciphertext of a message in the outbox.

use iris_types::{Body, MessageId, Seq};

pub(super) const CIPHERTEXTS: &str = "c/outbox/";

/// The encrypted form of a message of the outbox.
#[derive(Clone, Debug)]
pub(super) struct Ciphertext {
    /// The id to which the body is bound.
    pub(super) id: MessageId,
    pub(super) body: Body,
    /// The greatest `seq` that these bytes cannot have. A message with their id there is from a copy of this device, or
    /// from before a restore of its database, and has other bytes.
    pub(super) after: Seq,
    /// `true` if the server has said that it has other bytes with this id. Not stored, because it would say so again.
    pub(super) has_conflict: bool,
}

impl Ciphertext {
    pub(super) const fn new(id: MessageId, body: Body, after: Seq) -> Self {
        Self { id, body, after, has_conflict: false }
    }
}
