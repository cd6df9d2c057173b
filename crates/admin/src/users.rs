//! The operations on one user.
//!
//! The entry of the audit log covers the call that changes the account. If a step after that fails, the entry says `done`, and
//! repeating the operation completes it.

use std::time::Duration;

use futures_util::future::join;
use iris_server_limits::CELL_ANSWER_MS_MAX;
use iris_types::keys::RevocationCause;
use iris_types::{DeviceId, UserId};
use iris_vnode::account::{
    AccountAnswer, AccountCall, ColleagueCall, DisplayName, Role, SecretHash, Summary,
};

use iris_types::{ConversationId, ErrorCode, Refusal};
use iris_vnode::account::AccountRefusal;
use iris_vnode::picture::PictureCall;

use crate::audit::Action;
use crate::entrance::{Entrance, Failure};
use crate::invitation;
use crate::management::{self, end_management, wait_for_new_tokens};
use crate::open_groups;
use crate::operator::{Operator, UNAVAILABLE};
use crate::ownerless::GroupRefusal;
use crate::secrets::{self, Occasion, Secret};

/// The person whom an invitation is for.
pub enum Invitee {
    /// Somebody whose name has never had an account, a device or a message.
    New { name: DisplayName, role: Role, is_colleague: bool },
    /// Anybody who cannot sign in yet. The link opens the messages that the name has, so vnodes accept this only from a command
    /// on the server. A value that is `None` stays as it is.
    Any { name: Option<DisplayName>, role: Option<Role> },
}

/// The result of [`suspend`].
pub struct Suspension {
    /// `false` if the name has never been used.
    pub was_known: bool,
    pub groups_left: usize,
}

/// Makes an account that `link` opens. `key` is the public half of the link's invitation key. Returns `true` if the name was
/// in use or invited before.
pub async fn invite<E: Entrance>(
    entrance: &E,
    user: &UserId,
    invitee: Invitee,
    link: SecretHash,
    key: Option<Vec<u8>>,
) -> Result<bool, E::Error> {
    let is_guest = matches!(invitee, Invitee::New { is_colleague: false, .. });
    let (role, call) = match invitee {
        Invitee::New { name, role, .. } => {
            (Some(role), AccountCall::Create { name, role, link, maker: entrance.link_maker() })
        }
        Invitee::Any { name, role: Some(role) } => {
            (Some(role), AccountCall::InviteWithRole { name, role, link })
        }
        Invitee::Any { name, role: None } => (None, AccountCall::Invite { name, link }),
    };
    let action = Action::invite(role.map_or("", Role::name));
    let answer = if role.is_some_and(|role| role > Role::Standard) {
        let (answer, _) = end_management(entrance, user, action, entrance.change(user, call)).await?;
        answer
    } else {
        audited_call(entrance, user, action, call).await?
    };
    // This comes before the key, with which a colleague asks to join the default groups.
    if is_guest {
        set_colleague(entrance, user, false).await?;
    } else {
        open_groups::colleague(entrance, user, ColleagueCall::Welcome).await.map_err(Failure::Unfinished)?;
    }
    if let Some(key) = key {
        invitation::set_key(entrance, user, link, key).await.map_err(Failure::Unfinished)?;
    }
    list(entrance, user).await?;
    Ok(was_known(&answer))
}

/// Gives the account a link that replaces its password and passkeys. Returns the vnode's answer, which is the user's summary
/// if a bot has asked.
pub async fn recover<E: Entrance>(
    entrance: &E,
    user: &UserId,
    link: SecretHash,
) -> Result<AccountAnswer, E::Error> {
    let call = AccountCall::Recover { link, maker: entrance.link_maker() };
    let answer = audited_call(entrance, user, Action::new("recover"), call).await?;
    // A bot decides itself if its users are listed, and must get its link even if the directory cannot be written.
    if !matches!(answer, AccountAnswer::Summary(_)) {
        list(entrance, user).await?;
    }
    Ok(answer)
}

/// Changes the display name.
pub async fn rename<E: Entrance>(entrance: &E, user: &UserId, name: DisplayName) -> Result<(), E::Error> {
    let action = Action::new("rename").detail(name.as_str());
    audited_call(entrance, user, action, AccountCall::Rename { name }).await?;
    Ok(list(entrance, user).await?)
}

/// Changes the role. A role above the standard one ends the management by a bot. Returns the user's summary from before such a
/// promotion.
pub async fn set_role<E: Entrance>(
    entrance: &E,
    user: &UserId,
    role: Role,
) -> Result<Option<Summary>, E::Error> {
    let action = Action::set_role(role);
    let call = AccountCall::SetRole { role };
    if role == Role::Standard {
        audited_call(entrance, user, action.urgent(), call).await?;
        return Ok(None);
    }
    let (_, before) = end_management(entrance, user, action, entrance.change(user, call)).await?;
    // The bot may have kept the user out of the directory.
    list(entrance, user).await?;
    Ok(before)
}

/// Decides if the user may join open groups. The user stays in those that they have joined.
pub async fn set_colleague<E: Entrance>(
    entrance: &E,
    user: &UserId,
    is_colleague: bool,
) -> Result<(), E::Error> {
    let action = if is_colleague { Action::new("colleague") } else { Action::new("guest").urgent() };
    let call = AccountCall::Colleague(ColleagueCall::Set { is_colleague });
    audited_call(entrance, user, action, call).await.map(drop)
}

/// Removes a user's picture. The user can set another one.
pub async fn remove_picture<E: Entrance>(entrance: &E, user: &UserId) -> Result<(), E::Error> {
    let call = AccountCall::Picture(PictureCall::Remove);
    audited_call(entrance, user, Action::new("remove-picture"), call).await.map(drop)
}

/// Removes the picture of a group.
pub async fn remove_group_picture<E: Entrance>(entrance: &E, group: ConversationId) -> Result<(), E::Error> {
    let call = AccountCall::GroupPicture { group, call: PictureCall::Remove };
    let change = async {
        entrance.ask(&iris_types::everybody(), call).await.map(drop).map_err(|refusal| match refusal {
            AccountRefusal::Other(Refusal { code: ErrorCode::NotMember, .. }) => {
                Failure::Group(GroupRefusal::NoGroup).into()
            }
            refusal => Failure::Group(refusal.into()).into(),
        })
    };
    entrance.audited(Action::new("remove-picture").detail(group), change).await
}

/// Refuses every sign-in and token of the user, and takes the user out of all groups.
pub async fn suspend<E: Entrance>(entrance: &E, user: &UserId) -> Result<Suspension, E::Error> {
    let answer = audited_call(entrance, user, Action::new("suspend").urgent(), AccountCall::Suspend).await?;
    let ((), left) = join(list_suspended(entrance, user), management::leave_groups(entrance, user)).await;
    Ok(Suspension { was_known: was_known(&answer), groups_left: left.map_err(Failure::GroupsNotLeft)? })
}

/// Ends a suspension. That revokes the tokens which were issued during it, so this then waits until new ones work.
pub async fn resume<E: Entrance>(entrance: &E, user: &UserId) -> Result<(), E::Error> {
    // The read comes behind the entry, so that an attempt is recorded even if the user's region does not answer.
    let attempt = async {
        let was_active = entrance.profile(user).await.is_ok_and(|profile| !profile.is_suspended);
        entrance.change(user, AccountCall::Resume).await?;
        Ok(was_active)
    };
    let was_active = entrance.audited(Action::new("resume").about(user), attempt).await?;
    if !was_active {
        wait_for_new_tokens().await;
    }
    Ok(())
}

/// Erases a suspended user. Only an urgent erasure does not wait for the suspension to be old enough. Returns the webhooks
/// and API keys that have ended with the user.
pub async fn erase<E: Entrance>(
    entrance: &E,
    user: &UserId,
    is_urgent: bool,
) -> Result<Vec<Secret>, E::Error> {
    let action = Action::new("erase").detail(if is_urgent { "at once" } else { "" });
    audited_call(entrance, user, action, AccountCall::Erase { is_urgent }).await?;
    // A region that is out of reach must not keep the secrets in the others alive.
    let (finished, ended) =
        join(management::finish_erasure(entrance, user), secrets::end_all(entrance, user, Occasion::Erasure))
            .await;
    finished.map_err(Failure::Unfinished)?;
    ended
}

/// Revokes all tokens and sessions of the user, and waits until new tokens work.
pub async fn sign_out<E: Entrance>(entrance: &E, user: &UserId) -> Result<(), E::Error> {
    audited_call(entrance, user, Action::new("sign-out").urgent(), AccountCall::RevokeTokens).await?;
    wait_for_new_tokens().await;
    Ok(())
}

/// Revokes a device for ever. It counts as lost unless it is known to be retired.
pub async fn revoke_device<E: Entrance>(
    entrance: &E,
    user: &UserId,
    device: &DeviceId,
    cause: RevocationCause,
) -> Result<(), E::Error> {
    let (name, call) = match cause {
        RevocationCause::Lost | RevocationCause::Unknown => {
            ("revoke-device", AccountCall::RevokeDevice { device: device.clone() })
        }
        RevocationCause::Retired => ("retire-device", AccountCall::RetireDevice { device: device.clone() }),
    };
    audited_call(entrance, user, Action::new(name).detail(device).urgent(), call).await.map(drop)
}

/// Makes the call that changes `user`, with its entry in the audit log.
pub(crate) async fn audited_call<E: Entrance>(
    entrance: &E,
    user: &UserId,
    action: Action,
    call: AccountCall,
) -> Result<AccountAnswer, E::Error> {
    entrance.audited(action.about(user), entrance.change(user, call)).await
}

pub(crate) async fn list(operator: &impl Operator, user: &UserId) -> Result<(), Failure> {
    management::list(operator, user).await.map_err(Failure::Unfinished)
}

/// Lists a user who may have had no account before the suspension, and could otherwise be found only by the exact name. A
/// failure is only logged, because a suspension has to work while the disk is full or a region is cut off.
async fn list_suspended(operator: &impl Operator, user: &UserId) {
    let listing = management::list(operator, user);
    let listed = tokio::time::timeout(Duration::from_millis(CELL_ANSWER_MS_MAX), listing).await;
    if let Err(refusal) = listed.unwrap_or(Err(UNAVAILABLE)) {
        tracing::warn!(%user, "a suspended user may be missing from the directory: {refusal}");
    }
}

const fn was_known(answer: &AccountAnswer) -> bool {
    matches!(answer, AccountAnswer::Done { was_known: true })
}

/// The entries that changes outside of this module have, too.
impl Action {
    pub fn invite(detail: &str) -> Self {
        Self::new("invite").detail(detail)
    }

    pub fn set_role(role: Role) -> Self {
        Self::new("role").detail(role.name())
    }
}
