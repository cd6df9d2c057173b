//! The changes of one user that both `iris admin` and the console make, each with its entry for the audit log.
//!
//! The caller writes the entry and makes the call, because the two differ in who may act and in what happens without the
//! audit log. Steps that follow the call are in [`crate::management`].

use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, UserId};
use iris_vnode::account::{AccountCall, DisplayName, LinkMaker, Role, SecretHash};

use crate::audit::Action;

/// A change of one user that is not made yet.
#[must_use]
pub enum Operation {
    /// Makes an account that `link` opens. It is refused if the name is in use.
    Create { name: DisplayName, role: Role, link: SecretHash, maker: Option<LinkMaker> },
    /// Gives the account a recovery link. `maker` is `None` for a command on the server.
    Recover { link: SecretHash, maker: Option<LinkMaker> },
    /// Changes the display name.
    Rename(DisplayName),
    /// Changes the role.
    SetRole(Role),
    /// Refuses every sign-in and token of the user.
    Suspend,
    /// Ends a suspension.
    Resume,
    /// Erases a suspended user. Only an urgent erasure does not wait for the suspension to be old enough.
    Erase { is_urgent: bool },
    /// Revokes all tokens and sessions of the user.
    SignOut,
    /// Revokes a device for ever. It counts as lost unless it is known to be retired.
    RevokeDevice { device: DeviceId, cause: RevocationCause },
}

impl Operation {
    /// Returns the entry of the audit log for this change of `user`.
    pub fn action(&self, user: &UserId) -> Action {
        let action = match self {
            Self::Create { role, .. } => Action::invite(role.name()),
            Self::Recover { .. } => Action::recover(),
            Self::Rename(name) => Action::rename(name.as_str()),
            Self::SetRole(role) => Action::set_role(role.name()),
            Self::Suspend => Action::suspend(),
            Self::Resume => Action::resume(),
            Self::Erase { is_urgent } => Action::erase(*is_urgent),
            Self::SignOut => Action::sign_out(),
            Self::RevokeDevice { device, cause } => Action::revoke_device(device.as_str(), *cause),
        };
        action.about(user)
    }

    /// Returns the call about the user that makes the change.
    #[must_use]
    pub fn into_call(self) -> AccountCall {
        match self {
            Self::Create { name, role, link, maker } => AccountCall::Create { name, role, link, maker },
            Self::Recover { link, maker } => AccountCall::Recover { link, maker },
            Self::Rename(name) => AccountCall::Rename { name },
            Self::SetRole(role) => AccountCall::SetRole { role },
            Self::Suspend => AccountCall::Suspend,
            Self::Resume => AccountCall::Resume,
            Self::Erase { is_urgent } => AccountCall::Erase { is_urgent },
            Self::SignOut => AccountCall::RevokeTokens,
            Self::RevokeDevice { device, cause } => match cause {
                RevocationCause::Lost | RevocationCause::Unknown => AccountCall::RevokeDevice { device },
                RevocationCause::Retired => AccountCall::RetireDevice { device },
            },
        }
    }
}

/// The entries take text, because the socket writes an entry before it checks the values of its request.
impl Action {
    pub fn invite(detail: &str) -> Self {
        Self::new("invite").detail(detail)
    }

    pub fn recover() -> Self {
        Self::new("recover")
    }

    pub fn rename(name: &str) -> Self {
        Self::new("rename").detail(name)
    }

    pub fn set_role(role: &str) -> Self {
        Self::new("role").detail(role)
    }

    pub fn suspend() -> Self {
        Self::new("suspend")
    }

    pub fn resume() -> Self {
        Self::new("resume")
    }

    pub fn erase(is_urgent: bool) -> Self {
        Self::new("erase").detail(if is_urgent { "at once" } else { "" })
    }

    pub fn sign_out() -> Self {
        Self::new("sign-out")
    }

    pub fn revoke_device(device: &str, cause: RevocationCause) -> Self {
        let name = match cause {
            RevocationCause::Lost | RevocationCause::Unknown => "revoke-device",
            RevocationCause::Retired => "retire-device",
        };
        Self::new(name).detail(device)
    }

    pub fn set_group_owner(group: &str) -> Self {
        Self::new("group-owner").detail(group)
    }
}
