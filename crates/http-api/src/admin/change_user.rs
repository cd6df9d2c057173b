//! Changes of one user: display name, recovery link, role, suspension, devices and sessions.

use axum::Json;
use iris_admin::secret::Secret;
use iris_admin::secrets::{self, Occasion};
use iris_admin::users;
use iris_server_limits::RECOVERY_LINK_MS;
use iris_types::keys::RevocationCause;
use serde::{Deserialize, Serialize};

use super::guard::{self, Admin, Owner, Target};
use super::invite::NewLink;
use crate::problem::Problem;
use crate::request::{self, Body};
use crate::response::Empty;

#[derive(Deserialize)]
pub(super) struct NameBody {
    name: String,
}

#[derive(Deserialize)]
pub(super) struct RoleBody {
    role: String,
}

#[derive(Deserialize)]
pub(super) struct ColleagueBody {
    colleague: bool,
}

#[derive(Deserialize)]
pub(super) struct DeviceBody {
    device: String,
    /// A device counts as lost unless the caller says otherwise.
    lost: Option<bool>,
}

#[derive(Deserialize)]
pub(super) struct SuspensionBody {
    #[serde(default)]
    end_secrets: bool,
}

#[derive(Serialize)]
pub(super) struct Suspended {
    groups_left: usize,
}

pub(super) async fn rename(
    admin: Admin,
    Target(target): Target,
    Body(body): Body<NameBody>,
) -> Result<Json<Empty>, Problem> {
    users::rename(&admin, &target, request::display_name(&body.name)?)
        .await
        .map_err(Problem::or_upgrading)?;
    Ok(Json(Empty {}))
}

pub(super) async fn recover(admin: Admin, Target(target): Target) -> Result<Json<NewLink>, Problem> {
    let secret = Secret::for_link().map_err(Problem::internal)?;
    if target == admin.user {
        return Err(Problem::OwnAccount);
    }
    users::recover(&admin, &target, secret.hash()).await?;
    Ok(Json(NewLink { link: secret.link_of(&target), expires_in_s: RECOVERY_LINK_MS / 1_000 }))
}

pub(super) async fn set_role(
    admin: Admin,
    Target(target): Target,
    Body(body): Body<RoleBody>,
) -> Result<Json<Empty>, Problem> {
    users::set_role(&admin, &target, guard::role(&body.role)?).await?;
    Ok(Json(Empty {}))
}

pub(super) async fn remove_picture(admin: Admin, Target(target): Target) -> Result<Json<Empty>, Problem> {
    users::remove_picture(&admin, &target).await.map_err(Problem::or_upgrading)?;
    Ok(Json(Empty {}))
}

pub(super) async fn set_colleague(
    admin: Admin,
    Target(target): Target,
    Body(body): Body<ColleagueBody>,
) -> Result<Json<Empty>, Problem> {
    users::set_colleague(&admin, &target, body.colleague).await.map_err(Problem::or_upgrading)?;
    Ok(Json(Empty {}))
}

/// Suspends a user. If the user cannot leave all groups, the request fails, and can be repeated.
pub(super) async fn suspend(
    admin: Admin,
    Target(target): Target,
    Body(body): Body<SuspensionBody>,
) -> Result<Json<Suspended>, Problem> {
    let groups_left = users::suspend(&admin, &target).await?.groups_left;
    if body.end_secrets {
        secrets::end_all(&admin, &target, Occasion::Request).await?;
    }
    Ok(Json(Suspended { groups_left }))
}

/// Erases a user. If that ends half-way, the request fails, and can be repeated.
pub(super) async fn erase(Owner(admin): Owner, Target(target): Target) -> Result<Json<Empty>, Problem> {
    users::erase(&admin, &target, false).await?;
    Ok(Json(Empty {}))
}

pub(super) async fn resume(admin: Admin, Target(target): Target) -> Result<Json<Empty>, Problem> {
    // Otherwise a request that has passed the guard just before its caller is suspended would undo the suspension.
    if target == admin.user {
        return Err(Problem::OwnAccount);
    }
    admin.read_target(&target).await?;
    users::resume(&admin, &target).await?;
    Ok(Json(Empty {}))
}

/// A wrong device is refused before a wrong target.
pub(super) async fn revoke_device(
    admin: Admin,
    Body(body): Body<DeviceBody>,
    target: Result<Target, Problem>,
) -> Result<Json<Empty>, Problem> {
    let device = request::device(&body.device)?;
    let Target(target) = target?;
    let cause = if body.lost == Some(false) { RevocationCause::Retired } else { RevocationCause::Lost };
    admin.read_target(&target).await?;
    users::revoke_device(&admin, &target, &device, cause).await?;
    Ok(Json(Empty {}))
}

pub(super) async fn sign_out(admin: Admin, Target(target): Target) -> Result<Json<Empty>, Problem> {
    admin.read_target(&target).await?;
    users::sign_out(&admin, &target).await?;
    Ok(Json(Empty {}))
}
