//! The server's side of `iris admin bot`.

use anyhow::Result;
use iris_admin::audit::Action;
use iris_admin::messages::bots::{BotRequest, KeyRequest, RevocationReply};
use iris_admin::operator::Operator as _;
use iris_admin::{api_key, bots};
use iris_server_limits::API_KEYS_MAX;
use iris_types::UserId;
use iris_worker::account::{AccountRefusal, NewKey, SecretHash};

use super::AdminSocket;
use super::unchanged::refused;
use crate::core_operator::CoreOperator;

/// Returns the description of a request, or `None` if it only reads.
pub(super) fn action(request: &BotRequest) -> Option<Action> {
    Some(match request {
        BotRequest::Create { bot, key, .. } => Action::create_bot(&key.id, &key.scopes).about(bot),
        BotRequest::AddKey { bot, key } => Action::add_key(&key.id, &key.scopes).about(bot),
        BotRequest::RevokeKey { bot, id, .. } => Action::revoke_key(id).about(bot),
        BotRequest::Adopt { bot, user } => Action::adopt(bot).about(user),
        BotRequest::Release { user } => Action::release().about(user),
        BotRequest::List { .. } => return None,
    })
}

impl AdminSocket {
    pub(super) async fn act_on_bots(&self, request: BotRequest) -> Result<String> {
        let operator = CoreOperator(&self.core);
        let position = |after: Option<String>| after.as_deref().map(UserId::new).transpose();
        match request {
            BotRequest::Create { bot, name, key } => {
                let bot = UserId::new(&bot)?;
                let name = name.map_or_else(|| Ok((&bot).into()), |name| name.parse())?;
                bots::create(&operator, &bot, name, new_key(&key)?).await.map_err(about(&bot))?;
                Ok(format!("{bot} is a bot with the key {}", key.id))
            }
            BotRequest::AddKey { bot, key } => {
                let bot = UserId::new(&bot)?;
                bots::add_key(&operator, &bot, new_key(&key)?).await.map_err(about(&bot))?;
                Ok(format!("{bot} has the key {}", key.id))
            }
            BotRequest::RevokeKey { bot, id, after } => {
                let bot = UserId::new(&bot)?;
                let step = bots::revoke_key(&operator, &bot, id.parse()?, position(after)?).await;
                let step = step.map_err(about(&bot))?;
                Ok(serde_json::to_string(&RevocationReply { step, warning: self.recorder.wait().await })?)
            }
            BotRequest::Adopt { bot, user } => {
                let bot = UserId::new(&bot)?;
                let user = UserId::new(&user)?;
                let explain =
                    |refusal| about(if refusal == AccountRefusal::NoBot { &bot } else { &user })(refusal);
                bots::adopt(&operator, &bot, &user).await.map_err(explain)?;
                let note = note_on_credentials(&operator, &user).await;
                Ok(self.recorded(format!("{bot} manages {user}{note}")).await)
            }
            BotRequest::Release { user } => {
                let user = UserId::new(&user)?;
                bots::release(&operator, &user).await.map_err(about(&user))?;
                let note = note_on_credentials(&operator, &user).await;
                Ok(self.recorded(format!("no bot manages {user}{note}")).await)
            }
            BotRequest::List { after } => {
                Ok(serde_json::to_string(&bots::page(&operator, position(after)?.as_ref()).await)?)
            }
        }
    }
}

/// Returns the further line of the reply if a bot may still sign in as `user`, because it may have used its own link.
async fn note_on_credentials(operator: &CoreOperator<'_>, user: &UserId) -> &'static str {
    if operator.summary(user).await.is_ok_and(|summary| !summary.is_opened_by_bot) {
        return "";
    }
    "\nwarning: a bot that has made a link for this user may know the password, or have a passkey\n  \
     that ends when the user opens a link from `iris admin recover`"
}

fn new_key(key: &KeyRequest) -> Result<NewKey> {
    Ok(api_key::new_key(key.id.parse()?, SecretHash(key.hash), &key.scopes, key.days)?)
}

/// Returns the function that turns a refusal about `user` into an error with the way out.
fn about(user: &UserId) -> impl Fn(AccountRefusal) -> anyhow::Error {
    move |refusal| {
        let text = match refusal {
            AccountRefusal::Exists => {
                "this name is in use\n  choose another, or give a bot a further key with `iris admin bot add-key`".to_owned()
            }
            AccountRefusal::TooManyKeys => {
                format!("a bot has at most {API_KEYS_MAX} keys\n  `iris admin bot revoke-key` makes room")
            }
            AccountRefusal::NoBot | AccountRefusal::NoKey => {
                format!("{refusal}\n  `iris admin bot list` shows the bots and their keys")
            }
            AccountRefusal::NoAccount => format!("{refusal}\n  check the spelling"),
            _ => format!("{refusal}{}", super::accounts::way_out(refusal)),
        };
        refused(refusal, format!("{user}: {text}"))
    }
}
