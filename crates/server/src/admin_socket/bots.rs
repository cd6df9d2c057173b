//! The server's side of `iris admin bot`.

use anyhow::{Result, anyhow};
use iris_admin::entrance::Failure;
use iris_admin::messages::bots::{BotRequest, KeyRequest, RevocationReply};
use iris_admin::operator::Operator as _;
use iris_admin::{api_key, bots};
use iris_server_limits::API_KEYS_MAX;
use iris_types::UserId;
use iris_worker::account::{AccountRefusal, NewKey, SecretHash};

use super::AdminSocket;
use super::shell::Shell;

impl AdminSocket {
    pub(super) async fn act_on_bots(&self, shell: &Shell<'_>, request: BotRequest) -> Result<String> {
        let position = |after: Option<String>| after.as_deref().map(UserId::new).transpose();
        match request {
            BotRequest::Create { bot, name, key } => {
                let bot = UserId::new(&bot)?;
                let name = name.map_or_else(|| Ok((&bot).into()), |name| name.parse())?;
                bots::create(shell, &bot, name, new_key(&key)?).await.map_err(about(&bot))?;
                Ok(format!("{bot} is a bot with the key {}", key.id))
            }
            BotRequest::AddKey { bot, key } => {
                let bot = UserId::new(&bot)?;
                bots::add_key(shell, &bot, new_key(&key)?).await.map_err(about(&bot))?;
                Ok(format!("{bot} has the key {}", key.id))
            }
            BotRequest::RevokeKey { bot, id, after } => {
                let bot = UserId::new(&bot)?;
                let step = bots::revoke_key(shell, &bot, id.parse()?, position(after)?).await;
                let step = step.map_err(about(&bot))?;
                Ok(serde_json::to_string(&RevocationReply { step, warning: self.recorder.wait().await })?)
            }
            BotRequest::Adopt { bot, user } => {
                let bot = UserId::new(&bot)?;
                let user = UserId::new(&user)?;
                let explain = |failure| match failure {
                    Failure::Refused(AccountRefusal::NoBot) => about(&bot)(failure),
                    _ => about(&user)(failure),
                };
                bots::adopt(shell, &bot, &user).await.map_err(explain)?;
                let note = note_on_credentials(shell, &user).await;
                Ok(self.recorded(format!("{bot} manages {user}{note}")).await)
            }
            BotRequest::Release { user } => {
                let user = UserId::new(&user)?;
                bots::release(shell, &user).await.map_err(about(&user))?;
                let note = note_on_credentials(shell, &user).await;
                Ok(self.recorded(format!("no bot manages {user}{note}")).await)
            }
            BotRequest::List { after } => {
                Ok(serde_json::to_string(&bots::page(shell, position(after)?.as_ref()).await)?)
            }
        }
    }
}

/// Returns the further line of the reply if a bot may still sign in as `user`, because it may have used its own link.
async fn note_on_credentials(shell: &Shell<'_>, user: &UserId) -> &'static str {
    if shell.summary(user).await.is_ok_and(|summary| !summary.is_opened_by_bot) {
        return "";
    }
    "\nwarning: a bot that has made a link for this user may know the password, or have a passkey\n  \
     that ends when the user opens a link from `iris admin recover`"
}

fn new_key(key: &KeyRequest) -> Result<NewKey> {
    Ok(api_key::new_key(key.id.parse()?, SecretHash(key.hash), &key.scopes, key.days)?)
}

/// Returns the function that turns a failure about `user` into an error with the way out.
fn about(user: &UserId) -> impl Fn(Failure) -> anyhow::Error {
    move |failure| {
        let text = match failure {
            Failure::Refused(AccountRefusal::Exists) => {
                "this name is in use\n  choose another, or give a bot a further key with `iris admin bot add-key`".to_owned()
            }
            Failure::Refused(AccountRefusal::TooManyKeys) => {
                format!("a bot has at most {API_KEYS_MAX} keys\n  `iris admin bot revoke-key` makes room")
            }
            Failure::Refused(AccountRefusal::NoBot | AccountRefusal::NoKey) => {
                format!("{failure}\n  `iris admin bot list` shows the bots and their keys")
            }
            Failure::Refused(AccountRefusal::NoAccount) => format!("{failure}\n  check the spelling"),
            _ => return super::accounts::about(user)(failure),
        };
        anyhow!("{user}: {text}")
    }
}
