//! HTTP pages for operators: health, readiness, metrics and statistics. They only read the server's state.

use std::sync::{Arc, OnceLock};

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::get;
use iris_core::Core;
use iris_edge::Edge;
use iris_peer::{EdgeLinks, LinkStatus};
use iris_store_local::LocalEngine;

use crate::clock::wall;
use crate::credentials::{Credentials, NO_NEW_CERTIFICATE, RenewalState};
use crate::notifications::Outcomes;
use crate::status::{Phase, Status};

/// Sources of the values on the HTTP pages for operators.
#[derive(Clone)]
pub(crate) struct Health {
    pub(crate) status: Arc<Status>,
    pub(crate) credentials: Arc<Credentials>,
    /// Links of this process's edge to the cores of a cluster. `None` without an edge or outside a cluster.
    pub(crate) links: Option<Arc<EdgeLinks>>,
    /// The parts of this process's core. An edge has none.
    pub(crate) cores: Vec<Arc<Core>>,
    /// The edge of this process, once it has started.
    pub(crate) edge: Arc<OnceLock<Edge>>,
    /// Outcomes of the notifications that this process has sent. `None` if it has no core.
    pub(crate) notifications: Option<Arc<Outcomes>>,
    /// The store on files. `None` if a database has the data, or the process has no core.
    pub(crate) files: Option<LocalEngine>,
}

pub(crate) fn router(health: Health) -> Router {
    Router::new()
        .route("/healthz", get(async || "alive\n"))
        .route("/readyz", get(ready))
        .route("/metrics", get(metrics))
        .route("/stats", get(statistics))
        .with_state(health)
}

/// Returns the status code and the first line of the page `/readyz`.
pub(crate) fn readiness(health: &Health) -> (StatusCode, &'static str) {
    let links = health.links.as_ref().map(|links| links.status());
    let is_in_doubt =
        health.cores.iter().filter_map(|core| core.cluster()).any(|cluster| cluster.is_in_doubt);
    match health.status.phase() {
        Phase::Serving | Phase::ReadOnly if health.credentials.awaits_certificate() => {
            (StatusCode::SERVICE_UNAVAILABLE, "waiting: there is no certificate yet\n")
        }
        Phase::Serving if is_in_doubt => {
            (StatusCode::SERVICE_UNAVAILABLE, "waiting: this core cannot write its heartbeats\n")
        }
        Phase::Serving | Phase::ReadOnly if links.is_some_and(|links| links.vnodes_with_owner == 0) => {
            (StatusCode::SERVICE_UNAVAILABLE, "waiting: no core serves this edge\n")
        }
        Phase::Starting if health.cores.is_empty() => {
            (StatusCode::SERVICE_UNAVAILABLE, "starting: no core has answered\n")
        }
        Phase::Serving => (StatusCode::OK, "ready\n"),
        Phase::ReadOnly => (StatusCode::OK, "ready, but the disk is nearly full: sends are refused\n"),
        Phase::Waiting => (StatusCode::SERVICE_UNAVAILABLE, "waiting: the database does not answer\n"),
        Phase::Starting => (StatusCode::SERVICE_UNAVAILABLE, "starting: replaying the log\n"),
        Phase::Draining => (StatusCode::SERVICE_UNAVAILABLE, "draining\n"),
    }
}

async fn ready(State(health): State<Health>) -> impl IntoResponse {
    let (code, text) = readiness(&health);
    let (links, now) = (health.links.as_ref().map(|links| links.status()), wall());
    let backups = health
        .status
        .backups()
        .into_iter()
        .flat_map(|state| [state.backup_problem(now), state.check_problem(now)]);
    let renewal = health.credentials.renewal().and_then(RenewalState::failure);
    // The server is ready even if its certificate ends soon, so the status code is unchanged and the problem is only
    // mentioned in the text.
    // The same holds while the vnodes of one core move: all other edges are in the same state.
    let problems = health
        .credentials
        .certificate_problems(now)
        .chain(renewal.map(|failure| format!("{NO_NEW_CERTIFICATE}: {failure}")))
        .chain(links.and_then(without_owner))
        .chain(backups.flatten());
    (code, problems.fold(text.to_owned(), |text, problem| text + &problem + "\n"))
}

/// Returns a warning for `/readyz` if some vnodes have no owner. Returns `None` if all have one. Also returns `None` if
/// none has, because the page then reports that the edge is not ready.
fn without_owner(LinkStatus { vnodes, vnodes_with_owner, .. }: LinkStatus) -> Option<String> {
    (1..vnodes)
        .contains(&vnodes_with_owner)
        .then(|| format!("{} of {vnodes} vnodes have no owner", vnodes - vnodes_with_owner))
}

async fn statistics(State(health): State<Health>) -> impl IntoResponse {
    axum::Json(crate::stats::all(&health))
}

async fn metrics(State(health): State<Health>) -> impl IntoResponse {
    let kind = [(header::CONTENT_TYPE, crate::metrics::CONTENT_TYPE)];
    crate::metrics::page(health).map(|page| (kind, page)).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)
}
