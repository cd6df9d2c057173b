//! Commands of operators about a user, and their answers.

use iris_types::{DeviceId, DeviceSummary, Refusal, Timestamp, UserId};
use iris_vnode::revocation::Revocation;

/// Number that the driver gives an admin command. The answer has the same number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AdminId(pub u64);

/// Command from the admin socket, for the worker that holds the user. Other workers pass it on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminCommand {
    /// Revokes all tokens of the user that were issued up to now.
    RevokeUser { user: UserId },
    /// Revokes one token. `token` is its [`iris_types::request::TokenInfo::id`].
    RevokeToken { user: UserId, token: [u8; 16], expires_at: Timestamp },
    /// Lists the user's devices.
    ListDevices { user: UserId },
    /// Revokes one of the user's devices, as the user can do as well.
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
    /// The change is durable, and the affected sessions are closed.
    Done,
    Devices(Vec<DeviceSummary>),
    Refused(Refusal),
}
