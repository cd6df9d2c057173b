//! `/readyz`, which needs no token.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;

use super::service::Service;

pub(super) async fn read_readiness(State(service): State<Arc<Service>>) -> (StatusCode, &'static str) {
    let status = *service.device.status.borrow();
    let is_full = service.store.extent().borrow().is_full;
    let obstacle = if !status.is_connected {
        "not connected to the server\n"
    } else if status.needs_approval {
        "not approved: the state directory needs the bot's recovery key\n"
    } else if is_full {
        "the journal is full of events that a webhook has not delivered\n"
    } else if !status.is_synced {
        "catching up with the server\n"
    } else {
        return (StatusCode::OK, "ready\n");
    };
    (StatusCode::SERVICE_UNAVAILABLE, obstacle)
}
