//! Shows and changes the organisation's settings.

use axum::Json;
use iris_admin::operator::Operator as _;
use iris_admin::organisation::{Change, Report, Settings};
use iris_admin::settings_copy;

use super::guard::Admin;
use crate::problem::Problem;
use crate::request::Body;

pub(super) async fn read(admin: Admin) -> Result<Json<Report>, Problem> {
    Ok(Json(Settings::read(&admin).await?.report(admin.service.configured)))
}

pub(super) async fn change(admin: Admin, Body(change): Body<Change>) -> Result<Json<Report>, Problem> {
    let call = change.call().map_err(|invalid| Problem::field(invalid.field, invalid.rule))?;
    let work =
        async { admin.ask_directory(call).await.map_err(|refusal| Problem::from(refusal).or_upgrading()) };
    admin.audited(change.action(), work).await?;
    settings_copy::follow_change(&admin).await;
    admin.service.settings.refresh().await;
    read(admin).await
}
