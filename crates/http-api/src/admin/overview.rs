//! The state of the server, and backups on request.

use axum::Json;
use iris_admin::audit::Action;
use iris_admin::entrance::Entrance as _;
use iris_server_files::wall;

use super::guard::Admin;
use crate::problem::Problem;
use crate::response::Empty;
use crate::server_state::ServerState;

pub(super) async fn read(admin: Admin) -> Result<Json<ServerState>, Problem> {
    Ok(Json(admin.service.overview.read(wall()).ok_or(Problem::unavailable())?))
}

/// Asks for a backup, and answers at once. The overview shows when it has ended, and how.
pub(super) async fn back_up(admin: Admin) -> Result<Json<Empty>, Problem> {
    let overview = &admin.service.overview;
    if !overview.has_backups().ok_or(Problem::unavailable())? {
        return Err(Problem::BadRequest(
            "This server has no section [backup], so it has no place for a backup.",
        ));
    }
    let request = async { overview.request_backup(wall()).then_some(()).ok_or(Problem::BackupTooSoon) };
    admin.audited(Action::new("back-up"), request).await?;
    Ok(Json(Empty {}))
}
