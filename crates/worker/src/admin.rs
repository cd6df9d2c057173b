//! Commands of operators about a user, and their answers.

use iris_types::{DeviceId, DeviceSummary, Refusal, Timestamp, UserId};
use iris_vnode::revocation::Revocation;

/// Id that the driver gives to an admin command. The worker's answer carries the same id, so that the two can be
/// matched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AdminId(pub u64);

/// An operator's command about one user. The worker that owns the user's vnode runs it; any other worker passes it on
/// to that one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminCommand {
    /// Revokes all tokens of the user that were issued up to now.
    RevokeUser { user: UserId },
    /// Revokes one token of the user. `token` is the token's id ([`iris_types::request::TokenInfo::id`]), and
    /// `expires_at` the time at which it expires anyway.
    RevokeToken { user: UserId, token: [u8; 16], expires_at: Timestamp },
    /// Lists the user's devices.
    ListDevices { user: UserId },
    /// Revokes one of the user's devices: closes its connection and refuses its later logins.
    RevokeDevice { user: UserId, device: DeviceId },
    /// Revokes tokens or a device again, because the restore of a backup has undone their revocation.
    Repeat(Revocation),
}

impl AdminCommand {
    /// Returns the user whom the command is about.
    #[must_use]
    pub const fn user(&self) -> &UserId {
        match self {
            Self::RevokeUser { user }
            | Self::RevokeToken { user, .. }
            | Self::ListDevices { user }
            | Self::RevokeDevice { user, .. }
            | Self::Repeat(Revocation { user, .. }) => user,
        }
    }
}

/// The answer to an admin command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminAnswer {
    /// The revocation is durable, and the sessions of the revoked tokens or device are closed.
    Done,
    Devices(Vec<DeviceSummary>),
    Refused(Refusal),
}
