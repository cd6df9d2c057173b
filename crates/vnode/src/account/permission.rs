//! Checks the calls that an edge makes on behalf of an administrator or owner.

use iris_types::{ErrorCode, Refusal};

use super::call::{AccountCall, AccountRefusal};
use super::role::Role;
use crate::UserState;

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
