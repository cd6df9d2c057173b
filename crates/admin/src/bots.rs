//! Creates and lists bots, revokes their API keys, and hands users to them. `iris admin bot` and the console share this.

use std::time::Duration;

use futures_util::future::join_all;
use iris_server_files::wall;
use iris_server_limits::{
    CELL_ANSWER_MS_MAX, DIRECTORY_ANSWER_USERS_MAX, KEY_REVOCATION_STEP_MS, SERVER_API_PAGE_USERS_MAX,
};
use iris_types::UserId;
use iris_vnode::account::{
    AccountAnswer, AccountCall, AccountRefusal, BotCall, DisplayName, KeyDetails, KeyId, NewKey, Scope,
};
use serde::{Deserialize, Serialize};

use crate::audit::Action;
use crate::entrance::{Entrance, Failure};
use crate::operator::{Operator, UNAVAILABLE};
use crate::users::{self, audited_call};
use crate::{directory, management, secrets};

/// A bot as administrators see it.
#[derive(Serialize, Deserialize)]
pub struct BotReport {
    pub user: String,
    pub name: String,
    pub suspended: bool,
    pub keys: Vec<KeyReport>,
}

/// An API key without its secret. Times are milliseconds since 1970.
#[derive(Serialize, Deserialize)]
pub struct KeyReport {
    pub id: String,
    pub scopes: Vec<String>,
    /// `valid`, `expired` or `revoked`.
    pub state: String,
    pub created_at: u64,
    pub expires_at: Option<u64>,
    pub used_at: Option<u64>,
}

/// Some bots. There may be more if `next` is set, even if this page is empty.
#[derive(Serialize, Deserialize)]
pub struct BotPage {
    pub bots: Vec<BotReport>,
    pub next: Option<String>,
    /// `true` if bots may be missing, because a region does not answer or their data are damaged.
    pub incomplete: bool,
}

/// The result of one step of [`revoke_key`].
#[derive(Default, Serialize, Deserialize)]
pub struct RevocationStep {
    /// User behind whom the next step has to go on. `None` after the last step.
    pub next: Option<String>,
    /// `true` if some users may have kept their tokens, so that the whole revocation should be repeated.
    pub incomplete: bool,
}

/// Creates a bot with its first key.
pub async fn create<E: Entrance>(
    entrance: &E,
    bot: &UserId,
    name: DisplayName,
    key: NewKey,
) -> Result<(), E::Error> {
    let action = Action::new("create-bot").about(bot).detail(describe(&key));
    let id = key.id;
    let change = async {
        entrance.change(bot, AccountCall::Index { manager: None }).await?;
        entrance.change(bot, AccountCall::Bot(BotCall::Create { name, key })).await
    };
    entrance.audited(action, change).await?;
    secrets::record_maker(entrance, bot, id).await;
    // The key has to reach the operator, because the command cannot be repeated.
    if let Err(refusal) = management::list(entrance, bot).await {
        tracing::warn!(%bot, "a new bot is missing from the directory until it is renamed: {refusal}");
    }
    Ok(())
}

pub async fn add_key<E: Entrance>(entrance: &E, bot: &UserId, key: NewKey) -> Result<(), E::Error> {
    let action = Action::new("add-key").detail(describe(&key));
    let id = key.id;
    audited_call(entrance, bot, action, AccountCall::Bot(BotCall::AddKey { key })).await?;
    secrets::record_maker(entrance, bot, id).await;
    Ok(())
}

/// Returns the id and the scopes of a key, for the audit log.
fn describe(key: &NewKey) -> String {
    format!("{} {}", key.id, key.scopes.names().join(" "))
}

/// Revokes a key, and then the tokens that it has got for the bot's users behind `after`. Stops after a while, so that a
/// request stays within its time limit.
///
/// The tokens of every user are revoked, because nothing records who has one. A user who does not answer does not stop the others.
pub async fn revoke_key<E: Entrance>(
    entrance: &E,
    bot: &UserId,
    id: KeyId,
    after: Option<UserId>,
) -> Result<RevocationStep, E::Error> {
    let step = async {
        match entrance.change(bot, AccountCall::Bot(BotCall::RevokeKey { id })).await? {
            AccountAnswer::Key { key, .. } => Ok(revoke_tokens_of_users(entrance, bot, key, after).await),
            _ => Err(Failure::Refused(UNAVAILABLE).into()),
        }
    };
    entrance.audited(Action::new("revoke-key").about(bot).detail(id).urgent(), step).await
}

async fn revoke_tokens_of_users(
    operator: &impl Operator,
    bot: &UserId,
    key: KeyDetails,
    mut after: Option<UserId>,
) -> RevocationStep {
    if !key.scopes.contains(Scope::UsersSignIn) {
        return RevocationStep::default();
    }
    let began_at = wall();
    let mut incomplete = false;
    loop {
        let mut found = directory::index(operator, Some(bot), after.as_ref()).await;
        let revocations: Vec<_> =
            found.users.iter().map(|user| revoke_tokens(operator, user, bot, key.token)).collect();
        incomplete |= join_all(revocations).await.contains(&false);
        incomplete |= !found.unanswered.is_empty();
        after = if found.users.len() == DIRECTORY_ANSWER_USERS_MAX { found.users.pop_last() } else { None };
        if after.is_none() || wall().0.abs_diff(began_at.0) >= KEY_REVOCATION_STEP_MS {
            return RevocationStep { next: after.map(|user| user.to_string()), incomplete };
        }
    }
}

/// Revokes the tokens with this id of one user. Returns `false` if that may have failed.
async fn revoke_tokens(operator: &impl Operator, user: &UserId, bot: &UserId, token: [u8; 16]) -> bool {
    let call = AccountCall::Bot(BotCall::RevokeKeyTokens { bot: bot.clone(), token });
    let answer =
        tokio::time::timeout(Duration::from_millis(CELL_ANSWER_MS_MAX), operator.ask(user, call)).await;
    matches!(answer, Ok(Ok(_) | Err(AccountRefusal::Erased)))
}

/// Hands an existing user to `bot`.
pub async fn adopt<E: Entrance>(entrance: &E, bot: &UserId, user: &UserId) -> Result<(), E::Error> {
    let change = async {
        if !entrance.profile(bot).await.map_err(Failure::Refused)?.is_bot {
            return Err(Failure::Refused(AccountRefusal::NoBot).into());
        }
        entrance.summary(user).await.map_err(Failure::Refused)?;
        entrance.change(user, AccountCall::Index { manager: Some(bot.clone()) }).await?;
        entrance.change(user, AccountCall::Bot(BotCall::SetManager { bot: Some(bot.clone()) })).await
    };
    management::end_management(entrance, user, Action::new("adopt").detail(bot), change).await.map(drop)
}

/// Ends the management of a user, who is in the directory from then on.
pub async fn release<E: Entrance>(entrance: &E, user: &UserId) -> Result<(), E::Error> {
    let call = AccountCall::Bot(BotCall::SetManager { bot: None });
    let action = Action::new("release").urgent();
    management::end_management(entrance, user, action, entrance.change(user, call)).await?;
    Ok(users::list(entrance, user).await?)
}

pub async fn read(operator: &impl Operator, bot: &UserId) -> Result<BotReport, AccountRefusal> {
    let summary = operator.summary(bot).await?;
    Ok(BotReport {
        user: bot.to_string(),
        name: summary.name.as_str().to_owned(),
        suspended: summary.is_suspended,
        keys: summary.api_keys.ok_or(AccountRefusal::NoBot)?.iter().map(KeyReport::of).collect(),
    })
}

/// Returns the first bots behind `after`.
pub async fn page(operator: &impl Operator, after: Option<&UserId>) -> BotPage {
    let found = directory::index(operator, None, after).await;
    let names: Vec<&UserId> = found.users.iter().take(SERVER_API_PAGE_USERS_MAX).collect();
    let mut page = BotPage {
        bots: Vec::new(),
        next: names.last().filter(|_| found.users.len() > names.len()).map(ToString::to_string),
        incomplete: !found.unanswered.is_empty(),
    };
    let reads: Vec<_> = names.iter().map(|bot| read(operator, bot)).collect();
    for bot in join_all(reads).await {
        match bot {
            Ok(bot) => page.bots.push(bot),
            // The index also has the names whose creation was refused.
            Err(AccountRefusal::NoAccount | AccountRefusal::NoBot | AccountRefusal::Erased) => {}
            Err(_) => page.incomplete = true,
        }
    }
    page
}

impl KeyReport {
    fn of(key: &KeyDetails) -> Self {
        let state = match key.revoked_at {
            Some(_) => "revoked",
            None if key.is_valid(wall()) => "valid",
            None => "expired",
        };
        Self {
            id: key.id.to_string(),
            scopes: key.scopes.names().into_iter().map(str::to_owned).collect(),
            state: state.to_owned(),
            created_at: key.created_at.0,
            expires_at: key.expires_at.map(|at| at.0),
            used_at: key.used_at.map(|at| at.0),
        }
    }
}
