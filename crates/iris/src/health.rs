//! HTTP pages for operators: health, readiness and statistics. They only read the server's state.

use std::sync::Arc;

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::IntoResponse;
use axum::routing::get;
use iris_core::Core;
use iris_peer::{EdgeLinks, LinkStatus};

use crate::clock::wall;
use crate::credentials::Credentials;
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
    pub(crate) statistics: Arc<dyn Fn() -> serde_json::Value + Send + Sync>,
}

pub(crate) fn router(health: Health) -> Router {
    Router::new()
        .route("/healthz", get(async || "alive\n"))
        .route("/readyz", get(ready))
        .route("/stats", get(statistics))
        .with_state(health)
}

async fn ready(State(health): State<Health>) -> impl IntoResponse {
    let links = health.links.as_ref().map(|links| links.status());
    let is_in_doubt =
        health.cores.iter().filter_map(|core| core.cluster()).any(|cluster| cluster.is_in_doubt);
    let (code, text) = match health.status.phase() {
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
    };
    // The server is ready even if its certificate ends soon, so the status code is unchanged and the problem is only
    // mentioned in the text.
    // The same holds while the vnodes of one core move: all other edges are in the same state.
    let problems = health.credentials.certificate_problems(wall()).chain(links.and_then(without_owner));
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
    axum::Json((health.statistics)())
}
