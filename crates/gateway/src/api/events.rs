//! The long poll for events, which belongs to the scope `read`.

use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use iris_server_files::wall;
use iris_server_limits::GATEWAY_POLL_S_MAX;
use serde::Serialize;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::extract::Query;
use super::service::Service;
use super::values::NUMBER_MAX;
use crate::event::Event;
use crate::problem::Problem;
use crate::store::journal;

#[derive(Serialize, ToSchema)]
struct EventPage {
    items: Vec<Event>,
    /// The `after` for the next request.
    next: u64,
}

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default().routes(routes!(list_events))
}

/// Read events, or wait for the next one
#[utoipa::path(
    get,
    path = "/api/v2/events",
    params(
        ("after" = Option<u64>, Query, maximum = 9_007_199_254_740_991_u64,
            description = "The `next` of the last answer. Without it, or with 0, the journal is read from its beginning."),
        ("wait" = Option<u32>, Query, maximum = 60, description = "Seconds to wait if there is no event. 0 by default."),
        ("limit" = Option<u32>, Query, minimum = 1, maximum = 100),
    ),
    responses((status = 200, description = "A page, which is empty if no event has come.", body = EventPage)),
)]
async fn list_events(State(service): State<Arc<Service>>, query: Query) -> Result<Json<EventPage>, Problem> {
    query.allow(&["after", "wait", "limit"])?;
    let after = query.number("after", 0..=NUMBER_MAX)?.unwrap_or(0);
    let wait = Duration::from_secs(query.number("wait", 0..=GATEWAY_POLL_S_MAX)?.unwrap_or(0));
    let limit = query.limit()?;
    let mut extent = service.store.extent();
    // The watch may be behind the database for a moment, and the caller may have read from the database.
    let last = journal::last_cursor(&service.store.read()?)?;
    if after > last {
        let detail = "The journal has no such cursor. Its state directory may be an older copy: begin again without `after`.";
        return Err(Problem::new(StatusCode::CONFLICT, "cursor_ahead", detail).naming(Some("after")));
    }
    let mut items = journal::read(&service.store.read()?, after, limit, wall())?;
    if items.is_empty() && !wait.is_zero() {
        // The next read tells the result, with or without the time limit.
        let _ = tokio::time::timeout(wait, extent.wait_for(|extent| extent.last > last)).await;
        items = journal::read(&service.store.read()?, after, limit, wall())?;
    }
    let next = items.last().map_or(last, |event| event.cursor);
    Ok(Json(EventPage { items, next }))
}
