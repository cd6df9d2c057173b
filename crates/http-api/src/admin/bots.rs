//! Bots and their API keys. The server makes a key's secret, answers with it once, and stores only its hash.

use axum::Json;
use iris_admin::api_key::{self, InvalidNewKey, KeyText};
use iris_admin::bots::{self, BotPage, BotReport, RevocationStep};
use iris_vnode::account::{KeyId, NewKey};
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
    let report = bots::read(&admin, &bot).await;
    report.map(Json).map_err(|refusal| Problem::about_target(refusal).or_upgrading())
}

pub(super) async fn create(
    admin: Admin,
    Target(bot): Target,
    Body(NameBody { name }): Body<NameBody>,
    Body(body): Body<KeyBody>,
) -> Result<Json<MadeKey>, Problem> {
    let name = request::display_name(&name)?;
    let (made, key) = body.make(&KeyText::generate(&bot).map_err(Problem::internal)?)?;
    bots::create(&admin, &bot, name, key).await.map_err(|problem| match problem {
        // The vnode has refused the bot's name, which this request has in `target`.
        Problem::WrongField { detail, .. } => Problem::field("target", detail),
        problem => problem.or_upgrading(),
    })?;
    Ok(Json(made))
}

pub(super) async fn add_key(
    admin: Admin,
    Target(bot): Target,
    Body(body): Body<KeyBody>,
) -> Result<Json<MadeKey>, Problem> {
    let (made, key) = body.make(&KeyText::generate(&bot).map_err(Problem::internal)?)?;
    bots::add_key(&admin, &bot, key).await.map_err(Problem::or_upgrading)?;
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
    bots::revoke_key(&admin, &bot, id, after).await.map(Json).map_err(Problem::or_upgrading)
}

pub(super) async fn adopt(
    Owner(admin): Owner,
    Target(user): Target,
    Body(body): Body<AdoptBody>,
) -> Result<Json<Empty>, Problem> {
    let bot = request::user_in("bot", &body.bot)?;
    bots::adopt(&admin, &bot, &user).await.map_err(Problem::or_upgrading)?;
    Ok(Json(Empty {}))
}

pub(super) async fn release(admin: Admin, Target(user): Target) -> Result<Json<Empty>, Problem> {
    bots::release(&admin, &user).await.map_err(Problem::or_upgrading)?;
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
