//! The server's side of the commands of `iris admin` that manage accounts.

use anyhow::{Context, Result, anyhow, bail};
use iris_core::Core;
use iris_server_files::random;
use iris_types::{ErrorCode, MessageId, UserId};
use iris_worker::account::{
    AccountAnswer, AccountCall, AccountRefusal, DIRECTORY_HOME, DirectoryEntry, SecretHash,
};
use iris_worker::{AdminAnswer, GroupCommand};
use tokio::sync::oneshot;

use crate::admin::AccountChange;
use crate::api::secret::Secret;
use crate::clock::wall;

/// Changes an account. Returns the text for the operator, which is also logged.
pub(super) async fn change(core: &Core, user: &UserId, change: &AccountChange) -> Result<String> {
    let call = match change {
        AccountChange::Create { name } => match ask(core, user, AccountCall::ReadProfile).await? {
            // The secret is dropped, so only a later link opens the account.
            AccountAnswer::Profile { name: None, .. } => {
                AccountCall::Invite { name: Some(name.parse()?), link: Secret::for_link()?.hash() }
            }
            // An earlier attempt may have ended before the user was listed.
            _ => return list(core, user).await.map(|()| format!("{user} exists already")),
        },
        AccountChange::Invite { name, link } => AccountCall::Invite {
            name: name.as_deref().map(str::parse).transpose()?,
            link: SecretHash(*link),
        },
        AccountChange::Recover { link } => AccountCall::Recover { link: SecretHash(*link) },
        AccountChange::Suspend => AccountCall::Suspend,
        AccountChange::Resume => AccountCall::Resume,
    };
    let was_known = match ask(core, user, call).await? {
        AccountAnswer::Done { was_known } => was_known,
        AccountAnswer::Refused(refusal) => bail!("{user}: {refusal}{}", way_out(refusal)),
        _ => bail!("the answer of the core makes no sense: another version?"),
    };
    if !matches!(change, AccountChange::Suspend | AccountChange::Resume) {
        // The link is printed only after this, so everybody who can sign in can be found.
        list(core, user).await.context("cannot add the user to the directory: repeat the command")?;
    }
    Ok(match (change, was_known) {
        (AccountChange::Create { .. }, _) => format!("{user} has an account"),
        (AccountChange::Invite { .. }, false) => {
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
        (AccountChange::Resume, _) => format!("{user} may sign in again"),
    })
}

/// Takes the user out of all groups, and declines all invitations. Returns their number.
pub(super) async fn leave_groups(core: &Core, user: &UserId) -> Result<usize> {
    let send = |command| {
        let (sender, receiver) = oneshot::channel();
        // If the administrator's connection has ended, nobody receives the answer.
        core.command_groups(user.clone(), command, Box::new(move |answer| drop(sender.send(answer))));
        receiver
    };
    let (mut after, mut count, mut failure) = (None, 0, None);
    loop {
        let (groups, next) = match send(GroupCommand::List { after }).await? {
            AdminAnswer::Groups { groups, next } => (groups, next),
            AdminAnswer::Refused(refusal) => bail!("refused: {refusal}"),
            _ => bail!("the answer of the core makes no sense: another version?"),
        };
        let leave =
            |group| Ok(send(GroupCommand::Leave { group, id: MessageId::from_parts(wall(), *random()?) }));
        for answer in groups.into_iter().map(leave).collect::<Result<Vec<_>>>()? {
            match answer.await? {
                // The list was behind the group.
                AdminAnswer::Refused(refusal) if refusal.code == ErrorCode::NotMember => {}
                // One damaged group must not keep the user in the others.
                AdminAnswer::Refused(refusal) => failure = Some(refusal),
                _ => count += 1,
            }
        }
        after = next;
        if after.is_none() {
            return failure.map_or(Ok(count), |refusal| Err(anyhow!("refused: {refusal}")));
        }
    }
}

/// Writes the user's display name into the user directory.
async fn list(core: &Core, user: &UserId) -> Result<()> {
    let answer = match ask(core, user, AccountCall::ReadProfile).await? {
        AccountAnswer::Profile { name: Some(name), .. } => {
            let entry = DirectoryEntry { user: user.clone(), name };
            ask(core, &UserId::new(DIRECTORY_HOME)?, AccountCall::List { entry }).await?
        }
        other => other,
    };
    match answer {
        AccountAnswer::Done { .. } => Ok(()),
        AccountAnswer::Refused(refusal) => Err(refusal.into()),
        _ => bail!("the answer of the core makes no sense: another version?"),
    }
}

async fn ask(core: &Core, user: &UserId, call: AccountCall) -> Result<AccountAnswer> {
    let (sender, receiver) = oneshot::channel();
    // If the administrator's connection has ended, nobody receives the answer. The change is made in any case.
    core.call_account(user.clone(), call, Box::new(move |answer| drop(sender.send(answer))));
    Ok(receiver.await.context("the server is stopping; ask again when it is back")?.of_account_call())
}

const fn way_out(refusal: AccountRefusal) -> &'static str {
    match refusal {
        AccountRefusal::Exists => {
            "\n  choose another name, or use `iris admin recover` if it is the same person"
        }
        AccountRefusal::NoAccount => "\n  check the spelling, or use `iris admin invite`",
        AccountRefusal::Suspended => "\n  `iris admin resume` lifts that",
        AccountRefusal::CapitalLetters => "\n  --name takes the display name",
        _ => "",
    }
}
