//! Changes of one user: display name, recovery link, role, suspension, devices and sessions.

use iris_admin::audit::Action;
use iris_admin::management;
use iris_admin::secret::Secret;
use iris_http::ApiResponse;
use iris_types::limits::RECOVERY_LINK_MS;
use iris_vnode::account::AccountCall;
use serde::Deserialize;
use serde_json::json;

use super::guard::{self, Admin};
use crate::problem::Problem;
use crate::request::{self, ok};

#[derive(Deserialize)]
struct NameBody {
    name: String,
}

#[derive(Deserialize)]
struct RoleBody {
    role: String,
}

#[derive(Deserialize)]
struct DeviceBody {
    device: String,
    /// A device counts as lost unless the caller says otherwise.
    lost: Option<bool>,
}

pub(super) async fn rename(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let target = admin.target()?;
    let name = request::display_name(&admin.request.body::<NameBody>()?.name)?;
    let action = Action::new("rename").about(&target).detail(name.as_str());
    let change =
        async { admin.call(&target, AccountCall::Rename { name }).await.map_err(Problem::or_upgrading) };
    admin.audited(action, change).await?;
    management::list(admin, &target).await?;
    admin.service.directory.lock().await.expire();
    Ok(ok(&json!({})))
}

pub(super) async fn recover(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let (target, secret) = (admin.target()?, Secret::for_link().map_err(Problem::internal)?);
    if target == admin.user {
        return Err(Problem::OwnAccount);
    }
    let call = AccountCall::Recover { link: secret.hash(), maker: Some(admin.as_maker()) };
    admin.audited(Action::new("recover").about(&target), admin.call(&target, call)).await?;
    management::list(admin, &target).await?;
    Ok(ok(&json!({"link": secret.link_of(&target), "expires_in_s": RECOVERY_LINK_MS / 1_000})))
}

pub(super) async fn set_role(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let (target, role) = (admin.target()?, guard::role(&admin.request.body::<RoleBody>()?.role)?);
    let action = Action::new("role").about(&target).detail(role.name());
    admin.audited(action, admin.call_about_rights(&target, AccountCall::SetRole { role })).await?;
    Ok(ok(&json!({})))
}

/// Suspends a user. If the user cannot leave all groups, the request fails, and can be repeated.
pub(super) async fn suspend(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let target = admin.target()?;
    admin
        .audited(
            Action::new("suspend").about(&target),
            admin.call_about_rights(&target, AccountCall::Suspend),
        )
        .await?;
    // Otherwise a user who had no account so far could be found only by the exact name.
    let listed = management::list(admin, &target).await;
    let groups_left = management::leave_groups(admin, &target).await.map_err(|_| Problem::GroupsNotLeft)?;
    if let Err(refusal) = listed {
        tracing::warn!(user = %target, "a suspended user may be missing from the directory: {refusal}");
    }
    Ok(ok(&json!({"groups_left": groups_left})))
}

/// Erases a user. If that ends half-way, the request fails, and can be repeated.
pub(super) async fn erase(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    admin.require_owner()?;
    let (target, call) = (admin.target()?, AccountCall::Erase { is_urgent: false });
    admin.audited(Action::new("erase").about(&target), admin.call(&target, call)).await?;
    management::finish_erasure(admin, &target).await?;
    Ok(ok(&json!({})))
}

pub(super) async fn resume(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    // Otherwise a request that has passed the guard just before its caller is suspended would undo the suspension.
    if admin.target()? == admin.user {
        return Err(Problem::OwnAccount);
    }
    change(admin, Action::new("resume"), AccountCall::Resume).await
}

pub(super) async fn revoke_device(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let body = admin.request.body::<DeviceBody>()?;
    let device = request::device(&body.device)?;
    if body.lost == Some(false) {
        return change(
            admin,
            Action::new("retire-device").detail(&device),
            AccountCall::RetireDevice { device },
        )
        .await;
    }
    change(admin, Action::new("revoke-device").detail(&device), AccountCall::RevokeDevice { device }).await
}

pub(super) async fn sign_out(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    change(admin, Action::new("sign-out"), AccountCall::RevokeTokens).await
}

/// Makes a call about the target, who has to exist.
async fn change(admin: &Admin<'_>, action: Action, call: AccountCall) -> Result<ApiResponse, Problem> {
    let target = admin.target()?;
    admin.summary(&target).await?;
    admin.audited(action.about(&target), admin.call(&target, call)).await?;
    Ok(ok(&json!({})))
}
