//! Shows and changes the organisation's settings.

use axum::Json;
use iris_admin::organisation::{Change, Report, Settings};

use super::guard::Admin;
use crate::problem::Problem;
use crate::request::Body;

pub(super) async fn read(admin: Admin) -> Result<Json<Report>, Problem> {
    Ok(Json(Settings::read(&admin).await?.report(admin.service.configured)))
}

pub(super) async fn change(admin: Admin, Body(change): Body<Change>) -> Result<Json<Report>, Problem> {
    change.make(&admin, &admin.service.settings).await.map_err(Problem::or_upgrading)?;
    read(admin).await
}
