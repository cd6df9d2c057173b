//! The code with which a user approves a new device on one that is already in the device list.

use std::fmt;

use crate::base32;
use crate::crypto::{Label, hash, prefix};
use crate::device_key::Credential;
use crate::device_list::IdentityHash;

/// Number of characters, for 60 bits. A server could find another credential with the same shorter code by trial.
const CHARACTERS: usize = 12;

/// Code that a new device shows, and that the user types into the approving device. Each computes it from what the server
/// has given it. Equal codes show that the server has swapped neither the credential nor the device list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ApprovalCode([u8; 8]);

impl ApprovalCode {
    #[must_use]
    pub fn of(identity: IdentityHash, credential: &Credential) -> Self {
        let mut bits: [u8; 8] = prefix(&hash(Label::APPROVAL_CODE, &[&identity.0, &credential.encode()]));
        bits[7] &= 0xf0;
        Self(bits)
    }

    /// Returns `true` if the user has typed this code.
    #[must_use]
    pub fn matches(&self, typed: &str) -> bool {
        let mut bits = [0; 8];
        base32::decode(typed, CHARACTERS, &mut bits).is_some() && bits == self.0
    }
}

impl fmt::Display for ApprovalCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&base32::encode(&self.0, CHARACTERS))
    }
}
