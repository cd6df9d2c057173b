//! The server's side of the commands of `iris admin` that manage accounts.

use anyhow::{Context, Result, bail};
use iris_admin::management::{end_management, list};
use iris_admin::messages::{AccountChange, HAS_USERS, WITHOUT_KEY};
use iris_admin::operation::Operation;
use iris_admin::operator::Operator as _;
use iris_admin::secret::Secret;
use iris_core_runtime::Core;
use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, ErrorCode, Refusal, UserId};
use iris_worker::account::{
    AccountAnswer, AccountCall, AccountRefusal, DisplayName, Role, SecretHash, Summary,
};

use super::unchanged::{Unchanged, refused};
use crate::core_operator::CoreOperator;

/// Changes an account. Returns the text for the operator, which is also logged.
pub(super) async fn change(core: &Core, user: &UserId, change: &AccountChange) -> Result<String> {
    let display_name = |name: &Option<String>| name.as_deref().map(str::parse).transpose();
    let call = match change {
        AccountChange::Create { name } => {
            if CoreOperator(core).profile(user).await?.name.is_some() {
                // An earlier attempt may have ended before the user was listed.
                list(&CoreOperator(core), user).await?;
                return Ok(format!("{user} exists already"));
            }
            // The secret is dropped, so only a later link opens the account.
            AccountCall::Invite { name: Some(name.parse()?), link: Secret::for_link()?.hash() }
        }
        AccountChange::Invite { name, role: None, link } => {
            AccountCall::Invite { name: display_name(name)?, link: SecretHash(*link) }
        }
        AccountChange::Invite { name, role: Some(role), link } => AccountCall::InviteWithRole {
            name: display_name(name)?,
            role: role.parse()?,
            link: SecretHash(*link),
        },
        AccountChange::InviteFirstOwner { name, link } => {
            first_owner(core, user, display_name(name)?, SecretHash(*link)).await?
        }
        AccountChange::SetInvitationKey { link, invitation } => {
            let has_key = iris_admin::invitation::set_key(
                &CoreOperator(core),
                user,
                SecretHash(*link),
                invitation.clone(),
            )
            .await?;
            return Ok(if has_key {
                format!("the link of {user} has its key")
            } else {
                WITHOUT_KEY.to_owned()
            });
        }
        AccountChange::SetRole { role } => Operation::SetRole(role.parse()?).into_call(),
        AccountChange::Rename { name } => Operation::Rename(name.parse()?).into_call(),
        AccountChange::Recover { link } => {
            Operation::Recover { link: SecretHash(*link), maker: None }.into_call()
        }
        AccountChange::Erase { is_urgent } => Operation::Erase { is_urgent: *is_urgent }.into_call(),
        AccountChange::Suspend => Operation::Suspend.into_call(),
        AccountChange::Resume => Operation::Resume.into_call(),
    };
    let is_promotion = matches!(call, AccountCall::SetRole { role } if role > Role::Standard);
    let note = if is_promotion { note_on_promotion(core, user).await } else { "" };
    let was_known = match ask(core, user, call).await {
        Ok(AccountAnswer::Done { was_known }) => was_known,
        Err(refusal) => return Err(refused(refusal, format!("{user}: {refusal}{}", way_out(refusal)))),
        _ => bail!("the answer of the core makes no sense: another version?"),
    };
    // A promotion ends the management by a bot, which may have kept the user out of the directory.
    if is_promotion
        || !matches!(
            change,
            AccountChange::Suspend
                | AccountChange::Erase { .. }
                | AccountChange::Resume
                | AccountChange::SetRole { .. }
        )
    {
        list(&CoreOperator(core), user)
            .await
            .context("cannot add the user to the directory: repeat the command")?;
    }
    Ok(reply(user, change, was_known) + note)
}

/// Makes the call. A role above the standard one ends the management by a bot.
async fn ask(core: &Core, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
    let operator = CoreOperator(core);
    match call {
        AccountCall::SetRole { role } | AccountCall::InviteWithRole { role, .. } if role > Role::Standard => {
            end_management(&operator, user, operator.ask(user, call)).await
        }
        _ => operator.ask(user, call).await,
    }
}

/// Returns the further line of the reply to a promotion, if a bot could sign the user in.
async fn note_on_promotion(core: &Core, user: &UserId) -> &'static str {
    match CoreOperator(core).summary(user).await {
        Ok(Summary { is_opened_by_bot: true, .. }) => {
            "\nnote: password and passkeys came from a bot's link, and have ended: use `iris admin recover`"
        }
        Ok(Summary { managed_by: Some(_), .. }) => {
            "\nnote: no bot manages this user any more, and all sessions and tokens have ended"
        }
        _ => "",
    }
}

/// Revokes a device that is only no longer used. Returns the text for the operator.
pub(super) async fn retire_device(core: &Core, user: &str, device: &str) -> Result<String> {
    let subject = format!("the device {device} of {user}");
    let user = UserId::new(user)?;
    let operation =
        Operation::RevokeDevice { device: DeviceId::new(device)?, cause: RevocationCause::Retired };
    match CoreOperator(core).ask(&user, operation.into_call()).await {
        Ok(_) => Ok(format!("{subject} is refused")),
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownOpcode => {
            bail!(Unchanged("--retired works only after `iris upgrade --finish`".to_owned()))
        }
        Err(refusal) => Err(refused(refusal, format!("{subject}: {refusal}"))),
    }
}

fn reply(user: &UserId, change: &AccountChange, was_known: bool) -> String {
    match (change, was_known) {
        (AccountChange::Create { .. } | AccountChange::SetInvitationKey { .. }, _) => {
            format!("{user} has an account")
        }
        (AccountChange::Invite { .. }, false) | (AccountChange::InviteFirstOwner { .. }, _) => {
            format!("{user} is invited: the link works once, within 7 days")
        }
        (AccountChange::Invite { .. }, true) => format!(
            "{user} is invited: the link works once, within 7 days\n\
             note: this name was in use or invited before; earlier links end, and this one opens all its messages"
        ),
        (AccountChange::Recover { .. }, _) => {
            format!(
                "{user} has a recovery link: it works once, within 24 hours, and signs out all other devices"
            )
        }
        (AccountChange::Suspend, true) => format!("{user} is suspended: every sign-in and token is refused"),
        (AccountChange::Suspend, false) => {
            format!("{user} is suspended\nwarning: this name was never used here; check its spelling")
        }
        (AccountChange::Erase { .. }, _) => format!(
            "{user} is erased, and the name cannot be used again\nnote: sent files stay with their messages; `iris admin files remove --user {user}` removes them"
        ),
        (AccountChange::Rename { .. }, _) => format!("{user} has the new display name"),
        (AccountChange::Resume, _) => format!("{user} may sign in again"),
        (AccountChange::SetRole { role }, _) if role == Role::Owner.name() => {
            format!(
                "{user} is an owner\nnote: a link that was made for {user} before that does not work any more"
            )
        }
        (AccountChange::SetRole { role }, _) => format!("{user} has the role {role}"),
    }
}

/// Returns the call that invites the first owner. It may replace that owner's own unused link, but opens nothing else.
async fn first_owner(
    core: &Core,
    user: &UserId,
    name: Option<DisplayName>,
    link: SecretHash,
) -> Result<AccountCall> {
    let listed = iris_admin::directory::page(&CoreOperator(core), None).await.complete()?;
    let is_alone = listed.iter().all(|other| other == user);
    match CoreOperator(core).summary(user).await {
        Err(AccountRefusal::NoAccount) if is_alone => {
            let name = name.unwrap_or_else(|| user.into());
            Ok(Operation::Create { name, role: Role::Owner, link, maker: None }.into_call())
        }
        Ok(Summary {
            role: Role::Owner,
            is_suspended: false,
            has_password: false,
            passkeys: 0,
            last_seen: None,
            ..
        }) if is_alone => Ok(AccountCall::Invite { name, link }),
        Ok(_) | Err(AccountRefusal::NoAccount) => bail!(Unchanged(HAS_USERS.to_owned())),
        Err(refusal) => Err(refusal.into()),
    }
}

pub(super) const fn way_out(refusal: AccountRefusal) -> &'static str {
    match refusal {
        AccountRefusal::Exists => {
            "\n  choose another name, or use `iris admin recover` if it is the same person"
        }
        AccountRefusal::NoAccount => "\n  check the spelling, or use `iris admin invite`",
        AccountRefusal::Suspended => "\n  `iris admin resume` lifts that",
        AccountRefusal::NotSuspended => "\n  use `iris admin suspend` first",
        AccountRefusal::TooEarly(_) => "\n  --now erases it at once; that cannot be undone",
        AccountRefusal::IsBot => "\n  `iris admin bot add-key` gives it an API key",
        AccountRefusal::HasKeys => {
            "\n  `iris admin bot list` shows its keys, and `iris admin bot revoke-key` revokes one"
        }
        AccountRefusal::CapitalLetters => "\n  --name takes the display name",
        AccountRefusal::Other(Refusal { code: ErrorCode::UnknownOpcode, .. }) => {
            "\n  this works only after `iris upgrade --finish`"
        }
        _ => "",
    }
}
