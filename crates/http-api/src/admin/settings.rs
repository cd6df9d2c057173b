//! Shows and changes the organisation's settings.

use iris_admin::management::Operator as _;
use iris_admin::organisation::{Change, Settings};
use iris_http::ApiResponse;
use serde_json::json;

use super::guard::Admin;
use crate::problem::Problem;
use crate::request::ok;

pub(super) async fn read(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    Ok(ok(&json!(Settings::read(admin).await?.report(admin.service.configured))))
}

pub(super) async fn change(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let change: Change = admin.request.body()?;
    let call = change.call().map_err(|invalid| Problem::field(invalid.field, invalid.rule))?;
    admin.audited(change.action(), async { Ok(admin.ask_directory(call).await?) }).await?;
    read(admin).await
}
