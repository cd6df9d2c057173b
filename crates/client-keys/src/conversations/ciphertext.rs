//! The stored ciphertext of a message in the outbox.

use iris_types::{Body, MessageId, Seq};

pub(super) const CIPHERTEXTS: &str = "c/outbox/";
/// Beginning of the names of the empty values that say that a message has had another ciphertext.
pub(super) const OUTDATED: &str = "c/outdated/";

/// The encrypted form of a message of the outbox.
#[derive(Clone, Debug)]
pub(super) struct Ciphertext {
    /// The id to which the body is bound.
    pub(super) id: MessageId,
    pub(super) body: Body,
    /// The greatest `seq` that these bytes cannot have. A message with their id there is from a copy of this device, or
    /// from before a restore of its database, and has other bytes.
    pub(super) after: Seq,
    /// Not stored.
    pub(super) origin: Origin,
}

/// Where the bytes of a [`Ciphertext`] come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    /// The device has made them since it started.
    Made,
    Loaded,
    /// They were loaded, and the server has other bytes with their id. So the database may be a copy.
    Copied,
}

impl Ciphertext {
    pub(super) const fn new(id: MessageId, body: Body, after: Seq) -> Self {
        Self { id, body, after, origin: Origin::Made }
    }

    /// Returns this ciphertext after the server has said that it has other bytes with the id.
    pub(super) fn in_conflict(self) -> Self {
        let origin = if self.origin == Origin::Made { Origin::Made } else { Origin::Copied };
        Self { after: Seq(u64::MAX), origin, ..self }
    }
}
