//! The requests of the console. `docs/reference/http-api.md` describes them.
//!
//! Every path passes the guard before it is looked at, so no request can lack the check.

mod bots;
mod change_user;
mod files;
mod groups;
mod guard;
mod invite;
mod overview;
mod secrets;
mod settings;
mod users;

use std::sync::Arc;

use axum::routing::post;
use axum::{Json, Router};
use iris_admin::audit::{Filter, Page};

pub(crate) use self::guard::Admin;
use crate::problem::Problem;
use crate::request::Body;
use crate::service::Service;

/// Returns the routes behind `admin`.
pub(crate) fn router() -> Router<Arc<Service>> {
    Router::new()
        .route("/overview", post(overview::read))
        .route("/back-up", post(overview::back_up))
        .route("/users", post(users::list))
        .route("/user", post(users::read))
        .route("/invite", post(invite::invite))
        .route("/invite/preview", post(invite::preview))
        .route("/invite/extend", post(invite::extend))
        .route("/invite/replace", post(invite::replace))
        .route("/recover", post(change_user::recover))
        .route("/rename", post(change_user::rename))
        .route("/role", post(change_user::set_role))
        .route("/remove-picture", post(change_user::remove_picture))
        .route("/colleague", post(change_user::set_colleague))
        .route("/suspend", post(change_user::suspend))
        .route("/users/erase", post(change_user::erase))
        .route("/resume", post(change_user::resume))
        .route("/revoke-device", post(change_user::revoke_device))
        .route("/sign-out", post(change_user::sign_out))
        .route("/bots", post(bots::list))
        .route("/bot", post(bots::read))
        .route("/bots/create", post(bots::create))
        .route("/bots/add-key", post(bots::add_key))
        .route("/bots/revoke-key", post(bots::revoke_key))
        .route("/bots/adopt", post(bots::adopt))
        .route("/bots/release", post(bots::release))
        .route("/secrets", post(secrets::list))
        .route("/secrets/end", post(secrets::end))
        .route("/secrets/take-over", post(secrets::take_over))
        .route("/files", post(files::count))
        .route("/files/remove", post(files::remove))
        .route("/groups/ownerless", post(groups::list))
        .route("/groups/members", post(groups::members))
        .route("/groups/set-owner", post(groups::set_owner))
        .route("/groups/open", post(groups::list_open))
        .route("/groups/default", post(groups::set_default))
        .route("/groups/remove-picture", post(groups::remove_picture))
        .route("/groups/add-colleagues", post(groups::add_colleagues))
        .route("/settings", post(settings::read))
        .route("/settings/change", post(settings::change))
        .route("/audit", post(read_audit))
}

async fn read_audit(admin: Admin, Body(filter): Body<Filter>) -> Result<Json<Page>, Problem> {
    let before =
        filter.position().map_err(|_| Problem::field("before", "`before` is the `next` of a page."))?;
    Ok(Json(filter.search(&admin, &admin.service.cell_names, before).await?))
}
