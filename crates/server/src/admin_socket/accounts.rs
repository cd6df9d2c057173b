//! The server's side of the commands of `iris admin` that manage accounts.

use anyhow::{Error, Result, anyhow};
use iris_admin::audit::Action;
use iris_admin::cells::is_before_upgrade;
use iris_admin::entrance::Failure;
use iris_admin::messages::{AccountChange, HAS_USERS, WITHOUT_KEY};
use iris_admin::operator::Operator as _;
use iris_admin::secret::Secret;
use iris_admin::users::{self, Invitee, Suspension};
use iris_admin::{directory, invitation, management};
use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, ErrorCode, Refusal, UserId};
use iris_worker::account::{AccountRefusal, DisplayName, Role, SecretHash, Summary};

use super::AdminSocket;
use super::shell::Shell;
use super::unchanged::{self, Unchanged};

/// Note on the revocation of a device.
const LOST_NOTE: &str =
    "note: it counts as lost, so its messages are marked once another device of the user is online";

impl AdminSocket {
    /// Changes an account. Returns the text for the operator, which is also logged.
    pub(super) async fn change_account(
        &self,
        shell: &Shell<'_>,
        user: &UserId,
        change: AccountChange,
    ) -> Result<String> {
        let display_name = |name: Option<String>| name.as_deref().map(str::parse).transpose();
        let text = match change {
            AccountChange::Create { name } => create(shell, user, name.parse()?).await?,
            AccountChange::Invite { name, role, link } => {
                let role = role.as_deref().map(str::parse).transpose()?;
                invite(shell, user, Invitee::Any { name: display_name(name)?, role }, SecretHash(link))
                    .await?
            }
            AccountChange::InviteFirstOwner { name, link } => {
                let invitee = first_owner(shell, user, display_name(name)?).await?;
                invite(shell, user, invitee, SecretHash(link)).await?
            }
            // The invitation before it has the entry in the audit log.
            AccountChange::SetInvitationKey { link, invitation } => {
                let has_key = invitation::set_key(shell, user, SecretHash(link), invitation).await?;
                if has_key { format!("the link of {user} has its key") } else { WITHOUT_KEY.to_owned() }
            }
            AccountChange::SetRole { role } => set_role(shell, user, role.parse()?).await?,
            AccountChange::SetColleague { is_colleague } => {
                users::set_colleague(shell, user, is_colleague).await.map_err(about(user))?;
                if is_colleague {
                    format!("{user} may join open groups")
                } else {
                    format!("{user} may not join open groups, but stays in those that they have joined")
                }
            }
            AccountChange::Rename { name } => {
                users::rename(shell, user, name.parse()?).await.map_err(about(user))?;
                format!("{user} has the new display name")
            }
            AccountChange::Recover { link } => {
                users::recover(shell, user, SecretHash(link)).await.map_err(about(user))?;
                format!(
                    "{user} has a recovery link: it works once, within 24 hours, and signs out all other devices"
                )
            }
            AccountChange::Resume => {
                users::resume(shell, user).await.map_err(about(user))?;
                format!("{user} may sign in again")
            }
            AccountChange::Suspend => return self.suspend(shell, user).await,
            AccountChange::Erase { is_urgent } => return self.erase(shell, user, is_urgent).await,
        };
        Ok(self.recorded(text).await)
    }

    async fn suspend(&self, shell: &Shell<'_>, user: &UserId) -> Result<String> {
        let usual = format!("{user} is suspended: every sign-in and token is refused");
        match users::suspend(shell, user).await {
            Ok(Suspension { was_known, groups_left }) => {
                let text = if was_known {
                    usual
                } else {
                    format!("{user} is suspended\nwarning: this name was never used here; check its spelling")
                };
                Ok(format!("{}\ngroups left: {groups_left}", self.recorded(text).await))
            }
            Err(Failure::GroupsNotLeft(refusal)) => {
                let text = self.recorded(usual).await;
                Err(anyhow!("{text}\n  but the user has not left all groups: repeat the command: {refusal}"))
            }
            Err(failure) => Err(about(user)(failure)),
        }
    }

    async fn erase(&self, shell: &Shell<'_>, user: &UserId, is_urgent: bool) -> Result<String> {
        let text = format!(
            "{user} is erased, and the name cannot be used again\n\
             note: sent files stay with their messages; `iris admin files remove --user {user}` removes them"
        );
        match users::erase(shell, user, is_urgent).await {
            Ok(ended) => Ok(self.recorded(text + &super::secrets::lines_of(&ended)).await),
            Err(failure @ (Failure::SecretsLeft(_) | Failure::TokensLeft)) => {
                let text = self.recorded(text).await;
                Err(anyhow!(
                    "{text}\n  but webhooks, API keys or their tokens may be left: repeat the command: {failure}"
                ))
            }
            Err(Failure::Unfinished(refusal)) => {
                let text = self.recorded(text).await;
                Err(anyhow!(
                    "{text}\n  but the user may be in the directory or in groups: repeat the command: {refusal}"
                ))
            }
            Err(failure) => Err(about(user)(failure)),
        }
    }

    pub(super) async fn sign_out(&self, shell: &Shell<'_>, user: &UserId) -> Result<String> {
        users::sign_out(shell, user).await.map_err(|failure| anyhow!(not_revoked(&failure)))?;
        Ok(self.recorded(format!("every token issued to {user} so far is refused")).await)
    }

    pub(super) async fn revoke_device(&self, shell: &Shell<'_>, user: &str, device: &str) -> Result<String> {
        let subject = format!("the device {device} of {user}");
        users::revoke_device(shell, &UserId::new(user)?, &DeviceId::new(device)?, RevocationCause::Lost)
            .await
            .map_err(|failure| anyhow!("{subject}: {}", not_revoked(&failure)))?;
        Ok(self.recorded(format!("{subject} is refused\n{LOST_NOTE}")).await)
    }

    pub(super) async fn retire_device(&self, shell: &Shell<'_>, user: &str, device: &str) -> Result<String> {
        let subject = format!("the device {device} of {user}");
        users::revoke_device(shell, &UserId::new(user)?, &DeviceId::new(device)?, RevocationCause::Retired)
            .await
            .map_err(|failure| match failure {
                Failure::Refused(refusal) if is_before_upgrade(refusal) => {
                    anyhow!("--retired works only after `iris upgrade --finish`")
                }
                _ => anyhow!("{subject}: {failure}"),
            })?;
        Ok(self.recorded(format!("{subject} is refused")).await)
    }
}

/// Describes why a revocation has not been confirmed.
fn not_revoked(failure: &Failure) -> String {
    match failure {
        Failure::Refused(AccountRefusal::Other(Refusal { code: ErrorCode::Draining, .. })) => {
            "the server is stopping; ask again when it is back".to_owned()
        }
        failure => format!("refused: {failure}"),
    }
}

/// Makes an account that only a later link opens, unless the user has one.
async fn create(shell: &Shell<'_>, user: &UserId, name: DisplayName) -> Result<String> {
    if shell.profile(user).await?.name.is_some() {
        // An earlier attempt may have ended before the user was listed.
        management::list(shell, user).await?;
        return Ok(format!("{user} exists already"));
    }
    invite(shell, user, Invitee::Any { name: Some(name), role: None }, Secret::for_link()?.hash()).await?;
    Ok(format!("{user} has an account"))
}

async fn invite(shell: &Shell<'_>, user: &UserId, invitee: Invitee, link: SecretHash) -> Result<String> {
    let was_known = users::invite(shell, user, invitee, link, None).await.map_err(about(user))?;
    let note = if was_known {
        "\nnote: this name was in use or invited before; earlier links end, and this one opens all its messages"
    } else {
        ""
    };
    Ok(format!("{user} is invited: the link works once, within 7 days{note}"))
}

/// Returns the first owner as an invitee. The invitation may replace that owner's own unused link, but opens nothing else.
async fn first_owner(shell: &Shell<'_>, user: &UserId, name: Option<DisplayName>) -> Result<Invitee> {
    let listed = directory::page(shell, None).await.complete()?;
    let is_alone = listed.iter().all(|other| other == user);
    match shell.summary(user).await {
        Err(AccountRefusal::NoAccount) if is_alone => Ok(Invitee::New {
            name: name.unwrap_or_else(|| user.into()),
            role: Role::Owner,
            is_colleague: true,
        }),
        Ok(Summary {
            role: Role::Owner,
            is_suspended: false,
            has_password: false,
            passkeys: 0,
            last_seen: None,
            ..
        }) if is_alone => Ok(Invitee::Any { name, role: Some(Role::Owner) }),
        Ok(_) | Err(AccountRefusal::NoAccount) => {
            // The audit log has refused requests, too.
            let refusal = async { Err(Unchanged(HAS_USERS.to_owned()).into()) };
            shell.run(Action::invite(Role::Owner.name()).about(user), refusal, unchanged::outcome_of).await
        }
        Err(refusal) => Err(refusal.into()),
    }
}

async fn set_role(shell: &Shell<'_>, user: &UserId, role: Role) -> Result<String> {
    let before = users::set_role(shell, user, role).await.map_err(about(user))?;
    let note = note_on_promotion(before.as_ref());
    Ok(if role == Role::Owner {
        format!(
            "{user} is an owner\nnote: a link that was made for {user} before that does not work any more{note}"
        )
    } else {
        format!("{user} has the role {}{note}", role.name())
    })
}

/// Returns the further line of the reply to a promotion, if a bot could sign the user in.
fn note_on_promotion(before: Option<&Summary>) -> &'static str {
    match before {
        Some(Summary { is_opened_by_bot: true, .. }) => {
            "\nnote: password and passkeys came from a bot's link, and have ended: use `iris admin recover`"
        }
        Some(Summary { managed_by: Some(_), .. }) => {
            "\nnote: no bot manages this user any more, and all sessions and tokens have ended"
        }
        _ => "",
    }
}

/// Returns the function that turns a failure about `user` into an error with the way out.
pub(super) fn about(user: &UserId) -> impl Fn(Failure) -> Error {
    move |failure| match failure {
        Failure::Refused(refusal) => anyhow!("{user}: {refusal}{}", way_out(refusal)),
        Failure::Unfinished(refusal) => {
            anyhow!("cannot add the user to the directory: repeat the command: {refusal}")
        }
        _ => failure.into(),
    }
}

const fn way_out(refusal: AccountRefusal) -> &'static str {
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
