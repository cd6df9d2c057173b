//! Tells a signed-in device who the administrators are, so that it can send them a report.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use futures_util::future::join_all;
use iris_admin::directory;
use iris_admin::operator::Operator as _;
use iris_edge::Clock as _;
use iris_server_limits::{
    ADMINISTRATOR_SEARCH_KEPT_MS, ADMINISTRATOR_SEARCH_USERS_MAX, DIRECTORY_ANSWER_USERS_MAX,
};
use iris_types::UserId;
use iris_types::limits::REPORT_RECIPIENTS_MAX;
use iris_vnode::account::{AccountRefusal, Role};
use serde::Serialize;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::bots::check_token;
use crate::problem::Problem;
use crate::request::Request;
use crate::service::{AsAdministrator, Service};

/// A client leaves out its own user and the reported one.
const LISTED_MAX: usize = REPORT_RECIPIENTS_MAX + 2;

/// The user names of some owners and administrators.
#[derive(Serialize, ToSchema)]
struct Administrators {
    administrators: Vec<String>,
}

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default().routes(routes!(list_administrators))
}

/// List the administrators who take reports
///
/// These are up to ten owners and administrators who have a device and are not suspended. A new one may be missing for a minute.
/// The request takes the token of any device, and no API key.
#[utoipa::path(
    get,
    path = "/api/v2/administrators",
    tag = "users",
    security(("token" = [])),
    responses(
        (status = 200, description = "The administrators, in the order of their user names.", body = Administrators),
        (status = 401, description = "The token is missing, wrong, revoked or expired."),
    ),
)]
async fn list_administrators(
    State(service): State<Arc<Service>>,
    request: Request,
) -> Result<Json<Administrators>, Problem> {
    if !check_token(&service, &request).await? {
        return Err(Problem::Upgrading);
    }
    let mut found = service.administrators.lock().await;
    if service.clock.now().monotonic >= found.fresh_until {
        found.users = search(&service).await?;
        found.fresh_until = service.clock.now().monotonic.plus_millis(ADMINISTRATOR_SEARCH_KEPT_MS);
    }
    let users = found.users.clone();
    drop(found);
    // Somebody who has lost the role must get no further report.
    let administrators = among(&service, users).await?.iter().map(UserId::to_string).collect();
    Ok(Json(Administrators { administrators }))
}

async fn search(service: &Service) -> Result<Vec<UserId>, AccountRefusal> {
    let mut found = Vec::new();
    let mut after = None;
    for _ in 0..ADMINISTRATOR_SEARCH_USERS_MAX / DIRECTORY_ANSWER_USERS_MAX {
        // A region that does not answer must not keep the administrators of the others from getting a report.
        let page = directory::page(service, after.as_ref()).await;
        if page.users.is_empty() && found.is_empty() {
            return page.complete().map(Vec::from_iter);
        }
        let is_last = page.users.len() < DIRECTORY_ANSWER_USERS_MAX;
        after = page.users.last().cloned();
        found.extend(among(service, page.users.into_iter().collect()).await?);
        if is_last || found.len() >= LISTED_MAX {
            break;
        }
    }
    found.truncate(LISTED_MAX);
    Ok(found)
}

/// Returns those of `users` who can take a report.
async fn among(service: &Service, users: Vec<UserId>) -> Result<Vec<UserId>, AccountRefusal> {
    let reader = AsAdministrator(service);
    let reads: Vec<_> = users.iter().map(|user| reader.summary(user)).collect();
    let mut found = Vec::new();
    for (user, summary) in users.iter().zip(join_all(reads).await) {
        match summary {
            Ok(it) if it.role != Role::Standard && !it.is_suspended && !it.devices.is_empty() => {
                found.push(user.clone())
            }
            Err(refusal @ AccountRefusal::Other(cause)) if cause.code.is_retryable() => return Err(refusal),
            // The user is erased, or has damaged rows, which must not hide the others.
            Ok(_) | Err(_) => {}
        }
    }
    Ok(found)
}
