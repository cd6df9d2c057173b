//! `/readyz` and `/metrics`, which need no token, and so name no webhook.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;

use super::service::Service;
use super::webhooks::{self, STATES};
use crate::problem::Problem;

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

/// Returns the number of webhooks in each state, in the text format of Prometheus.
pub(super) async fn read_metrics(State(service): State<Arc<Service>>) -> Result<String, Problem> {
    let states = webhooks::states(&service)?;
    let mut lines = vec![
        "# HELP iris_gateway_webhooks Outgoing webhooks in each state.\n".to_owned(),
        "# TYPE iris_gateway_webhooks gauge\n".to_owned(),
    ];
    for state in STATES {
        let count = states.iter().filter(|found| **found == state).count();
        lines.push(format!("iris_gateway_webhooks{{state=\"{state}\"}} {count}\n"));
    }
    Ok(lines.concat())
}
