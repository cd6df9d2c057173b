//! Bots and their API keys. The server makes a key's secret, answers with it once, and stores only its hash.

use axum::Json;
use iris_admin::api_key::{self, InvalidNewKey, KeyText};
use iris_admin::audit::Action;
use iris_admin::bots::{self, BotPage, BotReport, RevocationStep};
use iris_vnode::account::{AccountRefusal, KeyId, NewKey};
use serde::{Deserialize, Serialize};

use super::guard::{Admin, Owner, Target};
use crate::problem::Problem;
use crate::request::{self, Body};
use crate::response::Empty;

#[derive(Deserialize)]
pub(super) struct ListBody {
    after: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct NameBody {
    name: String,
}

#[derive(Deserialize)]
pub(super) struct KeyBody {
    scopes: Vec<String>,
    days: Option<u32>,
}

#[derive(Deserialize)]
pub(super) struct RevokeBody {
    id: String,
    after: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct AdoptBody {
    bot: String,
}

#[derive(Serialize)]
pub(super) struct MadeKey {
    id: String,
    key: String,
}

pub(super) async fn list(admin: Admin, Body(body): Body<ListBody>) -> Result<Json<BotPage>, Problem> {
    let after = body.after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    Ok(Json(bots::page(&admin, after.as_ref()).await))
}

pub(super) async fn read(admin: Admin, Target(bot): Target) -> Result<Json<BotReport>, Problem> {
    Ok(Json(bots::read(&admin, &bot).await.map_err(about_target)?))
}

pub(super) async fn create(
    admin: Admin,
    Target(bot): Target,
    Body(NameBody { name }): Body<NameBody>,
    Body(body): Body<KeyBody>,
) -> Result<Json<MadeKey>, Problem> {
    let name = request::display_name(&name)?;
    let (made, key) = body.make(&KeyText::generate(&bot).map_err(Problem::internal)?)?;
    let action = Action::create_bot(&made.id, &body.scopes).about(&bot);
    admin
        .audited(action, async { bots::create(&admin, &bot, name, key).await.map_err(about_target) })
        .await?;
    Ok(Json(made))
}

pub(super) async fn add_key(
    admin: Admin,
    Target(bot): Target,
    Body(body): Body<KeyBody>,
) -> Result<Json<MadeKey>, Problem> {
    let (made, key) = body.make(&KeyText::generate(&bot).map_err(Problem::internal)?)?;
    let action = Action::add_key(&made.id, &body.scopes).about(&bot);
    admin.audited(action, async { bots::add_key(&admin, &bot, key).await.map_err(about_target) }).await?;
    Ok(Json(made))
}

pub(super) async fn revoke_key(
    admin: Admin,
    Target(bot): Target,
    Body(body): Body<RevokeBody>,
) -> Result<Json<RevocationStep>, Problem> {
    let id: KeyId =
        body.id.parse().map_err(|_| Problem::field("id", "The id of a key has 16 hexadecimal digits."))?;
    let after = body.after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    let step = async { bots::revoke_key(&admin, &bot, id, after).await.map_err(about_target) };
    admin.audited(Action::revoke_key(&body.id).about(&bot), step).await.map(Json)
}

pub(super) async fn adopt(
    Owner(admin): Owner,
    Target(user): Target,
    Body(body): Body<AdoptBody>,
) -> Result<Json<Empty>, Problem> {
    let bot = request::user_in("bot", &body.bot)?;
    let change = async { bots::adopt(&admin, &bot, &user).await.map_err(about_target) };
    admin.audited(Action::adopt(bot.as_str()).about(&user), change).await?;
    Ok(Json(Empty {}))
}

pub(super) async fn release(admin: Admin, Target(user): Target) -> Result<Json<Empty>, Problem> {
    let change = async { bots::release(&admin, &user).await.map_err(about_target) };
    admin.audited(Action::release().about(&user), change).await?;
    Ok(Json(Empty {}))
}

impl KeyBody {
    /// Returns the answer with the key, and the part of it that is stored.
    fn make(&self, text: &KeyText) -> Result<(MadeKey, NewKey), Problem> {
        let key = api_key::new_key(text.id, text.hash(), &self.scopes, self.days).map_err(|error| {
            let field = match error {
                InvalidNewKey::Scopes => "scopes",
                InvalidNewKey::Days => "days",
            };
            Problem::field(field, error.to_string())
        })?;
        Ok((MadeKey { id: text.id.to_string(), key: text.reveal().to_string() }, key))
    }
}

fn about_target(refusal: AccountRefusal) -> Problem {
    match refusal {
        AccountRefusal::CapitalLetters => Problem::field("target", "A new user name has no capital letters."),
        refusal => Problem::about_target(refusal).or_upgrading(),
    }
}
