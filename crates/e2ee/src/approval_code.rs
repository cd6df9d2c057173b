//! The code with which a user approves a new device on one that is already in the device list.

use std::fmt;

use crate::base32;
use crate::crypto::{Label, derive, hash, prefix, stretch};
use crate::device_key::{Credential, DeviceKey};
use crate::device_list::IdentityHash;
use crate::secret::Secret;

/// Number of characters, for 60 bits. A server could find a shorter code by trial.
const CHARACTERS: usize = 12;

/// Secret that a new device shows, and that the user types into the approving device. It does not pass through the
/// server, so each of the two devices can prove with it that it is the other's partner.
#[derive(Clone, Copy)]
pub struct ApprovalCode([u8; 8]);

/// Values that only the holders of an approval code can compute, for one credential and one device list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct ApprovalProofs {
    /// Shows the approving device that the server has not swapped the credential.
    pub request: [u8; 32],
    /// The secret from which [`Self::answer_at`] is made. It must not reach the server.
    pub answer: [u8; 32],
}

impl ApprovalProofs {
    /// Returns the proof that the code was typed on a device whose list has `entry`. The identity alone is not enough,
    /// because a removed device can continue the list from before its removal.
    #[must_use]
    pub fn answer_at(&self, entry: &[u8]) -> [u8; 32] {
        hash(Label::APPROVAL_ANSWER, &[&self.answer, entry])
    }
}

impl fmt::Debug for ApprovalProofs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ApprovalProofs")
    }
}

impl ApprovalCode {
    /// Returns the code with which a device asks to enter the list `identity`.
    #[must_use]
    pub fn of(device: &DeviceKey, identity: IdentityHash) -> Self {
        let derived = derive(&Secret::new(device.key().seed()), Label::APPROVAL_CODE, &[&identity.0]);
        let mut bits: [u8; 8] = prefix(derived.bytes());
        bits[7] &= 0xf0;
        Self(bits)
    }

    /// Reads what the user has typed. Returns `None` if it cannot be a code.
    #[must_use]
    pub fn parse(typed: &str) -> Option<Self> {
        let mut bits = [0; 8];
        base32::decode(typed, CHARACTERS, &mut bits).map(|()| Self(bits))
    }

    #[must_use]
    pub fn proofs(&self, identity: IdentityHash, credential: &Credential) -> ApprovalProofs {
        let key = stretch(hash(Label::APPROVAL_KEY, &[&self.0, &identity.0, &credential.encode()]));
        let proof = |label| hash(label, &[&key]);
        ApprovalProofs { request: proof(Label::APPROVAL_REQUEST), answer: proof(Label::APPROVAL_ANSWER) }
    }
}

impl fmt::Display for ApprovalCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&base32::encode(&self.0, CHARACTERS))
    }
}

impl fmt::Debug for ApprovalCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ApprovalCode")
    }
}
