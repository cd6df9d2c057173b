//! Roles, and the check of calls that an edge makes on behalf of an administrator or owner.

use iris_types::{ErrorCode, Refusal};

use super::call::{AccountCall, AccountRefusal};
use crate::UserState;

/// Rights of a user in the organisation. A greater role has all rights of a smaller one. No role opens a conversation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    #[default]
    Standard,
    /// Manages all users except owners.
    Administrator,
    Owner,
}

/// Error for a text that names no [`Role`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a role is owner, administrator or standard")]
pub struct InvalidRole;

impl Role {
    /// Returns the name in commands and in the HTTP API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Standard => "standard",
            Self::Administrator => "administrator",
            Self::Owner => "owner",
        }
    }
}

impl std::str::FromStr for Role {
    type Err = InvalidRole;

    fn from_str(text: &str) -> Result<Self, InvalidRole> {
        let all = [Self::Standard, Self::Administrator, Self::Owner];
        all.into_iter().find(|role| role.name() == text).ok_or(InvalidRole)
    }
}

/// Returns the call inside an [`AccountCall::OnBehalf`] if its role may make it about the user with this `state`. Returns
/// any other call as it is. The call has to be decided before the state changes again.
///
/// # Errors
/// The reason why the role may not make the call.
pub fn permit(state: &UserState, call: AccountCall) -> Result<AccountCall, AccountRefusal> {
    let AccountCall::OnBehalf { role, confirmed_after, call } = call else { return Ok(call) };
    let (given, may_end_ownership) = match *call {
        _ if role == Role::Standard => return Err(Refusal::new(ErrorCode::NotAllowed).into()),
        // These can open the messages of a user who has no account.
        AccountCall::Invite { .. } | AccountCall::InviteWithRole { .. } => {
            return Err(Refusal::new(ErrorCode::NotAllowed).into());
        }
        AccountCall::Erase { is_urgent } if is_urgent || role < Role::Owner => {
            return Err(AccountRefusal::OwnersOnly);
        }
        _ if !call.acts_on_user() => return Ok(*call),
        AccountCall::Create { role, .. } if role < Role::Owner => return Ok(*call),
        AccountCall::Create { role, .. } => (role, false),
        AccountCall::SetRole { role } => (role, role < Role::Owner),
        AccountCall::Suspend => (Role::Standard, true),
        _ => (Role::Standard, false),
    };
    let owner = state.account.as_deref().filter(|account| account.role == Role::Owner);
    if role < Role::Owner && (owner.is_some() || given == Role::Owner) {
        return Err(AccountRefusal::OwnersOnly);
    }
    let is_unconfirmed =
        owner.is_some_and(|owner| !owner.is_suspended && confirmed_after != Some(owner.changed_at));
    if may_end_ownership && is_unconfirmed { Err(AccountRefusal::Conflict) } else { Ok(*call) }
}
