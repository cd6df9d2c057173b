//! The requests of the console. `docs/console.md` describes them.
//!
//! Every path passes the guard before it is looked at, so no request can lack the check.

mod change_user;
mod groups;
mod guard;
mod invite;
mod overview;
mod settings;
mod users;

use iris_admin::audit::Filter;
use iris_http::ApiResponse;

use self::guard::Admin;
use crate::problem::Problem;
use crate::request::{Request, ok};
use crate::service::Service;

/// Answers a request whose path is `path` behind `admin/`.
pub(crate) async fn respond(
    service: &Service,
    request: &Request,
    path: &str,
) -> Result<ApiResponse, Problem> {
    let admin = Admin::check(service, request).await?;
    match path {
        "overview" => overview::read(&admin),
        "back-up" => overview::back_up(&admin).await,
        "users" => users::list(&admin).await,
        "user" => users::read(&admin).await,
        "invite" => invite::invite(&admin).await,
        "invite/preview" => invite::preview(&admin).await,
        "invite/extend" => invite::extend(&admin).await,
        "invite/replace" => invite::replace(&admin).await,
        "recover" => change_user::recover(&admin).await,
        "rename" => change_user::rename(&admin).await,
        "role" => change_user::set_role(&admin).await,
        "suspend" => change_user::suspend(&admin).await,
        "users/erase" => change_user::erase(&admin).await,
        "resume" => change_user::resume(&admin).await,
        "revoke-device" => change_user::revoke_device(&admin).await,
        "sign-out" => change_user::sign_out(&admin).await,
        "groups/ownerless" => groups::list(&admin).await,
        "groups/members" => groups::members(&admin).await,
        "groups/set-owner" => groups::set_owner(&admin).await,
        "settings" => settings::read(&admin).await,
        "settings/change" => settings::change(&admin).await,
        "audit" => read_audit(&admin).await,
        _ => Err(Problem::NotFound),
    }
}

async fn read_audit(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let filter: Filter = admin.request.body()?;
    let before =
        filter.position().map_err(|_| Problem::field("before", "`before` is the `next` of a page."))?;
    Ok(ok(&serde_json::to_value(filter.search(admin, before).await?).map_err(Problem::internal)?))
}
