//! Sessions of users who have only tokens, from a back-end or from a bot.
//!
//! A subscription to notifications and a change of a password belong to a session. A device with a token therefore gets a *token
//! session* when it first needs one. Nobody knows a secret for it, so it yields no token and no code: each request has to bring a valid
//! token, and the back-end alone decides who gets in. For the same reason a password that is set in it never signs in.

use iris_types::{DeviceId, Format, Timestamp};
use sha2::{Digest as _, Sha256};

use super::state::{Account, SecretHash, Session};

/// The first format with token sessions, and with passwords that only open the history.
pub const UNLOCK_ONLY: Format = Format(3);

/// A token whose signature and expiry an edge has checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresentedToken {
    pub id: [u8; 16],
    pub issued_at: Timestamp,
    /// The device to which the token is bound.
    pub device: Option<DeviceId>,
}

impl SecretHash {
    /// Returns the value by which calls name the token session of a device. It is an inverted hash, so no known text has it as its hash.
    #[must_use]
    pub fn of_token_session(device: &DeviceId) -> Self {
        let hash: [u8; 32] = Sha256::digest(device.as_bytes()).into();
        Self(hash.map(|byte| !byte))
    }
}

impl Session {
    #[must_use]
    pub fn is_of_token(&self) -> bool {
        self.secret == SecretHash::of_token_session(&self.device)
    }
}

impl Account {
    /// Returns `true` if the row exists only for token sessions. Administrators then see a user without an account.
    pub(super) fn is_implicit(&self) -> bool {
        self.is_made_by_token && self.manager.is_none() && self.link.is_none() && !self.can_sign_in()
    }
}
