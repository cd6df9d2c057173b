//! Changes of one user: display name, recovery link, role, suspension, devices and sessions.

use axum::Json;
use iris_admin::management;
use iris_admin::operation::Operation;
use iris_admin::secret::Secret;
use iris_server_limits::RECOVERY_LINK_MS;
use iris_types::UserId;
use iris_types::keys::RevocationCause;
use iris_vnode::account::Role;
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
pub(super) struct DeviceBody {
    device: String,
    /// A device counts as lost unless the caller says otherwise.
    lost: Option<bool>,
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
    let operation = Operation::Rename(request::display_name(&body.name)?);
    let action = operation.action(&target);
    let change = async { admin.call(&target, operation.into_call()).await.map_err(Problem::or_upgrading) };
    admin.audited(action, change).await?;
    management::list(&admin, &target).await?;
    Ok(Json(Empty {}))
}

pub(super) async fn recover(admin: Admin, Target(target): Target) -> Result<Json<NewLink>, Problem> {
    let secret = Secret::for_link().map_err(Problem::internal)?;
    if target == admin.user {
        return Err(Problem::OwnAccount);
    }
    admin.run(&target, Operation::Recover { link: secret.hash(), maker: Some(admin.as_maker()) }).await?;
    management::list(&admin, &target).await?;
    Ok(Json(NewLink { link: secret.link_of(&target), expires_in_s: RECOVERY_LINK_MS / 1_000 }))
}

pub(super) async fn set_role(
    admin: Admin,
    Target(target): Target,
    Body(body): Body<RoleBody>,
) -> Result<Json<Empty>, Problem> {
    let role = guard::role(&body.role)?;
    let change = admin.run_about_rights(&target, Operation::SetRole(role));
    if role == Role::Standard {
        change.await?;
    } else {
        management::end_management(&admin, &target, change).await?;
        // A bot may have kept the user out of the directory.
        management::list(&admin, &target).await?;
    }
    Ok(Json(Empty {}))
}

/// Suspends a user. If the user cannot leave all groups, the request fails, and can be repeated.
pub(super) async fn suspend(admin: Admin, Target(target): Target) -> Result<Json<Suspended>, Problem> {
    admin.run_about_rights(&target, Operation::Suspend).await?;
    // Otherwise a user who had no account so far could be found only by the exact name.
    let listed = management::list(&admin, &target).await;
    let groups_left = management::leave_groups(&admin, &target).await.map_err(|_| Problem::GroupsNotLeft)?;
    if let Err(refusal) = listed {
        tracing::warn!(user = %target, "a suspended user may be missing from the directory: {refusal}");
    }
    Ok(Json(Suspended { groups_left }))
}

/// Erases a user. If that ends half-way, the request fails, and can be repeated.
pub(super) async fn erase(Owner(admin): Owner, Target(target): Target) -> Result<Json<Empty>, Problem> {
    admin.run(&target, Operation::Erase { is_urgent: false }).await?;
    management::finish_erasure(&admin, &target).await?;
    Ok(Json(Empty {}))
}

pub(super) async fn resume(admin: Admin, Target(target): Target) -> Result<Json<Empty>, Problem> {
    // Otherwise a request that has passed the guard just before its caller is suspended would undo the suspension.
    if target == admin.user {
        return Err(Problem::OwnAccount);
    }
    change(&admin, &target, Operation::Resume).await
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
    change(&admin, &target, Operation::RevokeDevice { device, cause }).await
}

pub(super) async fn sign_out(admin: Admin, Target(target): Target) -> Result<Json<Empty>, Problem> {
    change(&admin, &target, Operation::SignOut).await
}

/// Carries out an operation whose user has to exist.
async fn change(admin: &Admin, target: &UserId, operation: Operation) -> Result<Json<Empty>, Problem> {
    admin.read_target(target).await?;
    admin.run(target, operation).await?;
    Ok(Json(Empty {}))
}
