//! The public keys of invitation links.

use anyhow::Result;
use iris_types::{ErrorCode, UserId};
use iris_vnode::account::{AccountCall, AccountRefusal, SecretHash};

use crate::operator::Operator;

/// Text between a link and the secret of its invitation key.
pub const KEY_SUFFIX: &str = "&key=";

/// Gives an invitation link its public key. Returns `false` if the link stays without one, because an upgrade is not finished.
pub async fn set_key(
    operator: &impl Operator,
    user: &UserId,
    link: SecretHash,
    invitation: Vec<u8>,
) -> Result<bool, AccountRefusal> {
    match operator.ask(user, AccountCall::SetInvitationKey { link, invitation: invitation.into() }).await {
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownOpcode => Ok(false),
        answer => answer.map(|_| true),
    }
}
