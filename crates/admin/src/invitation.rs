//! The public keys of invitation links.

use anyhow::Result;
use iris_types::{ErrorCode, UserId};
use iris_vnode::account::{AccountCall, AccountRefusal, ColleagueCall, SecretHash};

use crate::open_groups;
use crate::operator::Operator;

/// Text between a link and the secret of its invitation key.
pub const KEY_SUFFIX: &str = "&key=";

/// Gives an invitation link its public key. Returns `false` if the link stays without one, because an upgrade is not finished.
///
/// A new colleague then asks to join the default groups, so that their history is boxed for this key before she comes.
pub async fn set_key(
    operator: &impl Operator,
    user: &UserId,
    link: SecretHash,
    invitation: Vec<u8>,
) -> Result<bool, AccountRefusal> {
    match operator.ask(user, AccountCall::SetInvitationKey { link, invitation: invitation.into() }).await {
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownOpcode => return Ok(false),
        answer => answer?,
    };
    // Her first visit repeats this, so a failure loses nothing.
    if open_groups::colleague(operator, user, ColleagueCall::Read)
        .await
        .is_ok_and(|it| it.awaits_default_groups)
    {
        open_groups::join_default_groups(operator, user).await;
    }
    Ok(true)
}
