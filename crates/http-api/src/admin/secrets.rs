//! Webhooks and API keys, with their makers.

use axum::Json;
use iris_admin::secrets::{self, Cursor, SecretName, Secrets};
use serde::Deserialize;

use super::guard::Admin;
use crate::problem::Problem;
use crate::request::{self, Body};
use crate::response::Empty;

#[derive(Deserialize)]
pub(super) struct ListBody {
    target: Option<String>,
    after: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct NameBody {
    group: Option<String>,
    webhook: Option<String>,
    bot: Option<String>,
    key: Option<String>,
}

pub(super) async fn list(admin: Admin, Body(body): Body<ListBody>) -> Result<Json<Secrets>, Problem> {
    if let Some(target) = body.target {
        return Ok(Json(secrets::of_person(&admin, &request::user_in("target", &target)?).await));
    }
    let from = Cursor::parse(body.after.as_deref());
    let from = from.ok_or_else(|| Problem::field("after", "`after` is the `next` of a page."))?;
    Ok(Json(secrets::page(&admin, from).await))
}

pub(super) async fn end(admin: Admin, Body(body): Body<NameBody>) -> Result<Json<Empty>, Problem> {
    secrets::end(&admin, &body.name()?).await.map_err(Problem::or_upgrading)?;
    Ok(Json(Empty {}))
}

pub(super) async fn take_over(admin: Admin, Body(body): Body<NameBody>) -> Result<Json<Empty>, Problem> {
    secrets::take_over(&admin, &body.name()?).await.map_err(Problem::or_upgrading)?;
    Ok(Json(Empty {}))
}

impl NameBody {
    fn name(self) -> Result<SecretName, Problem> {
        match (self.group.zip(self.webhook), self.bot.zip(self.key)) {
            (Some((group, webhook)), None) => Ok(SecretName::Webhook { group, webhook }),
            (None, Some((bot, key))) => Ok(SecretName::Key { bot, key }),
            _ => Err(Problem::BadRequest("Give either `group` and `webhook`, or `bot` and `key`.")),
        }
    }
}
