//! Webhooks and API keys, as the secrets that their makers still know after they have left.
//!
//! A suspension only names them, because alerts may depend on them. An erasure ends those that are [`Tenure::Personal`]. Links need no
//! such step, because a link stops working with the rights of its maker.

mod search;

use iris_server_files::{random, wall};
use iris_types::{ConversationId, HookName, MessageId, UserId};
use iris_vnode::account::{AccountCall, AccountRefusal, BotCall, KeyId, KeyMaker};
use iris_vnode::hooks::{HookAction, HookCall};
use iris_vnode::stored_hook::Tenure;
use serde::{Deserialize, Serialize};

pub use self::search::{Cursor, of_person, page};
use crate::audit::Action;
use crate::bots;
use crate::entrance::{Entrance, Failure};
use crate::operator::{Operator, UNAVAILABLE};

/// The name of a webhook or an API key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum SecretName {
    Webhook { group: String, webhook: String },
    Key { bot: String, key: String },
}

/// A webhook or a valid API key, without its secret.
#[derive(Clone, Serialize, Deserialize)]
pub struct Secret {
    #[serde(flatten)]
    pub name: SecretName,
    /// The title of the group, or the display name of the bot.
    pub title: String,
    pub maker: Option<String>,
    pub maker_state: MakerState,
    /// Milliseconds since 1970.
    pub made_at: u64,
    pub ends_with_erasure: bool,
    pub taken_over: bool,
    /// `true` if its maker is gone, and nobody has taken it over.
    pub left_behind: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MakerState {
    Active,
    Suspended,
    Erased,
    /// The maker's provider of single sign-on no longer vouches for the maker.
    Left,
    /// A command on the server has made it.
    Server,
    /// The key is from before makers were recorded, or the maker's account cannot be read.
    Unknown,
}

/// Some secrets. There may be more if `next` is set, even if this page is empty.
#[derive(Default, Serialize, Deserialize)]
pub struct Secrets {
    pub secrets: Vec<Secret>,
    pub next: Option<String>,
    pub gap: Option<Gap>,
}

/// Reason why secrets may be missing from a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum Gap {
    #[error("webhooks can be looked up only after `iris upgrade --finish`")]
    Upgrading,
    #[error("some groups or bots cannot be read: a region may be out of reach, or their data are damaged")]
    Unread,
}

/// Reason why a secret is not changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SecretRefusal {
    #[error("there is no such webhook or valid API key: `iris admin secrets list` shows all")]
    NoSecret,
    #[error("only the secret of somebody who is suspended, erased or has left can be taken over")]
    NotLeftBehind,
}

/// The occasion on which a person's secrets end. Those that are taken over always stay.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Occasion {
    /// An administrator has asked for it.
    Request,
    Erasure,
}

/// A [`SecretName`] that is well-formed.
enum Parsed {
    Webhook(ConversationId, HookName),
    Key(UserId, KeyId),
}

impl SecretName {
    fn parse(&self) -> Result<Parsed, Failure> {
        let parsed = match self {
            Self::Webhook { group, webhook } => {
                let name = HookName::from_bytes(webhook.as_bytes()).ok();
                ConversationId::parse(group).ok().zip(name).map(|(group, name)| Parsed::Webhook(group, name))
            }
            Self::Key { bot, key } => {
                UserId::new(bot).ok().zip(key.parse().ok()).map(|(bot, key)| Parsed::Key(bot, key))
            }
        };
        parsed.ok_or(Failure::Secret(SecretRefusal::NoSecret))
    }
}

impl std::fmt::Display for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // Users choose names and titles, so these are quoted.
        match &self.name {
            SecretName::Webhook { group, webhook } => {
                write!(f, "webhook {webhook:?} of the group {group} {:?}", self.title)?;
            }
            SecretName::Key { bot, key } => write!(f, "API key {key} of the bot {bot}")?,
        }
        let state = match self.maker_state {
            MakerState::Suspended => ", who is suspended",
            MakerState::Erased => ", who is erased",
            MakerState::Left => ", for whom the provider no longer vouches",
            MakerState::Active | MakerState::Server | MakerState::Unknown => "",
        };
        match &self.maker {
            Some(maker) => write!(f, ", made by {maker}{state}")?,
            None if self.maker_state == MakerState::Server => f.write_str(", made on the server")?,
            None => f.write_str(", maker unknown")?,
        }
        if self.taken_over { f.write_str("; taken over") } else { Ok(()) }
    }
}

/// Removes a webhook, and tells its group. Revokes an API key with its tokens and links.
pub async fn end<E: Entrance>(entrance: &E, name: &SecretName) -> Result<(), E::Error> {
    match name.parse()? {
        Parsed::Webhook(group, hook) => {
            let action = Action::new("remove-webhook").about(group).detail(hook.as_str()).urgent();
            let change = async {
                search::one(entrance, name).await?;
                let id = MessageId::from_parts(wall(), *random().map_err(|_| Failure::Refused(UNAVAILABLE))?);
                Ok(call_hook(entrance, group, HookAction::Remove { name: hook, id }).await?)
            };
            entrance.audited(action, change).await
        }
        Parsed::Key(bot, key) => {
            let mut step = bots::revoke_key(entrance, &bot, key, None).await?;
            let mut is_incomplete = step.incomplete;
            while let Some(after) = step.next.and_then(|next| UserId::new(&next).ok()) {
                step = bots::revoke_key(entrance, &bot, key, Some(after)).await?;
                is_incomplete |= step.incomplete;
            }
            if is_incomplete { Err(Failure::TokensLeft.into()) } else { Ok(()) }
        }
    }
}

/// Lets a secret stay although its maker is gone. Nobody can do that beforehand, so a leaver cannot hide the own secrets.
pub async fn take_over<E: Entrance>(entrance: &E, name: &SecretName) -> Result<(), E::Error> {
    let parsed = name.parse()?;
    let action = match &parsed {
        Parsed::Webhook(group, hook) => Action::new("keep-webhook").about(group).detail(hook.as_str()),
        Parsed::Key(bot, key) => Action::new("keep-key").about(bot).detail(key),
    };
    let change = async {
        let secret = search::one(entrance, name).await?;
        if !secret.left_behind && !secret.taken_over {
            return Err(Failure::Secret(SecretRefusal::NotLeftBehind).into());
        }
        match parsed {
            Parsed::Webhook(group, name) => {
                Ok(call_hook(entrance, group, HookAction::TakeOver { name }).await?)
            }
            Parsed::Key(bot, key) => {
                let user = secret.maker.and_then(|maker| UserId::new(&maker).ok());
                let maker = KeyMaker { key, user, tenure: Tenure::TakenOver };
                entrance.change(&bot, AccountCall::Bot(BotCall::SetKeyMaker { maker })).await.map(drop)
            }
        }
    };
    entrance.audited(action, change).await
}

/// Ends the secrets that `user` has made, and returns them. One that fails does not keep the others alive.
pub async fn end_all<E: Entrance>(
    entrance: &E,
    user: &UserId,
    occasion: Occasion,
) -> Result<Vec<Secret>, E::Error> {
    let Secrets { mut secrets, gap, .. } = of_person(entrance, user).await;
    secrets.retain(|secret| {
        let is_wanted = occasion == Occasion::Request || secret.ends_with_erasure;
        is_wanted && secret.maker.is_some() && !secret.taken_over
    });
    let mut failure = None;
    for secret in &secrets {
        failure = failure.or(end(entrance, &secret.name).await.err());
    }
    // Before the upgrade is finished, no secret ends with an erasure.
    let gap = gap.filter(|gap| *gap == Gap::Unread || occasion == Occasion::Request);
    failure.or(gap.map(|gap| Failure::SecretsLeft(gap).into())).map_or(Ok(secrets), Err)
}

/// Records the caller as the maker of a new key. A failure is only logged, because the key has to reach the caller.
pub(crate) async fn record_maker(entrance: &impl Entrance, bot: &UserId, key: KeyId) {
    let user = entrance.link_maker().map(|maker| maker.user);
    let maker = KeyMaker { key, user, tenure: Tenure::Personal };
    match entrance.ask(bot, AccountCall::Bot(BotCall::SetKeyMaker { maker })).await {
        Err(refusal) if !crate::cells::is_before_upgrade(refusal) => {
            tracing::warn!(%bot, "the maker of the key {key} stays unknown: {refusal}");
        }
        _ => {}
    }
}

async fn call_hook(
    operator: &impl Operator,
    group: ConversationId,
    action: HookAction,
) -> Result<(), Failure> {
    ask_hooks(operator, group, action).await.map(drop).map_err(Failure::Refused)
}

async fn ask_hooks(
    operator: &impl Operator,
    group: ConversationId,
    action: HookAction,
) -> Result<iris_vnode::account::AccountAnswer, AccountRefusal> {
    operator.ask_directory(AccountCall::Hooks(HookCall { group, action })).await
}
