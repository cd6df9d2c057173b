//! The state of the server, and backups on request.

use iris_http::ApiResponse;
use serde_json::json;

use super::guard::Admin;
use crate::api::problem::Problem;
use crate::api::request::ok;
use crate::audit::Action;
use crate::clock::wall;

pub(super) fn read(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    Ok(ok(&admin.service.overview.read(wall()).ok_or(Problem::unavailable())?))
}

/// Asks for a backup, and answers at once. The overview shows when it has ended, and how.
pub(super) async fn back_up(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let status = admin.service.overview.health().ok_or(Problem::unavailable())?.status.clone();
    if status.backups().is_none() {
        return Err(Problem::BadRequest(
            "This server has no section [backup], so it has no place for a backup.",
        ));
    }
    let request =
        async { status.backup_requests.request(wall()).then_some(()).ok_or(Problem::BackupTooSoon) };
    admin.audited(Action::new("back-up"), request).await?;
    Ok(ok(&json!({})))
}
