//! The changes of one user that both `iris admin` and the console make, each with its entry for the audit log.
//!
//! The caller writes the entry and makes the call, because the two differ in who may act and in what happens without the
//! audit log. Steps that follow the call are in [`crate::management`].

use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, UserId};
use iris_vnode::account::{AccountCall, DisplayName, LinkMaker, Role, SecretHash};

use crate::audit::Action;

/// A change that is not made yet.
#[must_use]
pub struct Operation {
    pub user: UserId,
    pub action: Action,
    /// The call about `user` that makes the change.
    pub call: AccountCall,
}

impl Operation {
    fn new(user: &UserId, action: Action, call: AccountCall) -> Self {
        Self { user: user.clone(), action: action.about(user), call }
    }

    /// Makes an account that `link` opens. It is refused if the name is in use.
    pub fn create(
        user: &UserId,
        name: DisplayName,
        role: Role,
        link: SecretHash,
        maker: Option<LinkMaker>,
    ) -> Self {
        Self::new(user, Action::invite(role.name()), AccountCall::Create { name, role, link, maker })
    }

    /// Gives the account a recovery link. `maker` is `None` for a command on the server.
    pub fn recover(user: &UserId, link: SecretHash, maker: Option<LinkMaker>) -> Self {
        Self::new(user, Action::recover(), AccountCall::Recover { link, maker })
    }

    pub fn rename(user: &UserId, name: DisplayName) -> Self {
        Self::new(user, Action::rename(name.as_str()), AccountCall::Rename { name })
    }

    pub fn set_role(user: &UserId, role: Role) -> Self {
        Self::new(user, Action::set_role(role.name()), AccountCall::SetRole { role })
    }

    pub fn suspend(user: &UserId) -> Self {
        Self::new(user, Action::suspend(), AccountCall::Suspend)
    }

    pub fn resume(user: &UserId) -> Self {
        Self::new(user, Action::resume(), AccountCall::Resume)
    }

    /// Erases a suspended user. Only an urgent erasure does not wait for the suspension to be old enough.
    pub fn erase(user: &UserId, is_urgent: bool) -> Self {
        Self::new(user, Action::erase(is_urgent), AccountCall::Erase { is_urgent })
    }

    /// Revokes all tokens and sessions of the user.
    pub fn sign_out(user: &UserId) -> Self {
        Self::new(user, Action::sign_out(), AccountCall::RevokeTokens)
    }

    /// Revokes a device for ever. It counts as lost unless it is known to be retired.
    pub fn revoke_device(user: &UserId, device: DeviceId, cause: RevocationCause) -> Self {
        let action = Action::revoke_device(device.as_str(), cause);
        let call = match cause {
            RevocationCause::Lost | RevocationCause::Unknown => AccountCall::RevokeDevice { device },
            RevocationCause::Retired => AccountCall::RetireDevice { device },
        };
        Self::new(user, action, call)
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
