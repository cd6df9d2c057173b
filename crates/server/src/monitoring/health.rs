//! HTTP pages for operators: health, readiness, problems, metrics and statistics. They only read the server's state.

mod checks;
mod contacts;
mod database;
mod exchange;
mod monitor;
mod overload;
mod reach;

use std::net::SocketAddr;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use axum::routing::get;
use iris_admin::problem::{Problem, Severity};
use iris_core_runtime::Core;
use iris_edge::Edge;
use iris_link_tls::{EdgeLinks, Gateway, Node};
use iris_server_files::wall;
use iris_store_local::LocalEngine;

pub(crate) use self::checks::of_configuration;
pub(crate) use self::exchange::report_handler;
pub(crate) use self::monitor::monitor;
pub(crate) use self::overload::effect_of;
use super::status::{Phase, Status};
use crate::config::Config;
use crate::tls::credentials::Credentials;
use crate::web_push::Outcomes;

/// Time limit of [`read_page`], for the connect and again for the answer.
const PAGE_TIME_LIMIT: Duration = Duration::from_secs(5);

/// Sources of the values on the HTTP pages for operators.
#[derive(Clone)]
pub(crate) struct Health {
    pub(crate) config: Arc<Config>,
    /// This process as a node. `None` outside a cluster.
    pub(crate) node: Option<Node>,
    pub(crate) status: Arc<Status>,
    pub(crate) credentials: Arc<Credentials>,
    /// Providers of single sign-on. A core has none.
    pub(crate) providers: Arc<[iris_http_api::Provider]>,
    /// Links of this process's edge to the cores of a cluster. `None` without an edge or outside a cluster.
    pub(crate) links: Option<Arc<EdgeLinks>>,
    /// Links of this process's core to the other cells. `None` without a core or without regions.
    pub(crate) gateway: Option<Arc<Gateway>>,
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
        .route("/problems", get(problems))
        .route("/metrics", get(metrics))
        .route("/stats", get(statistics))
        .with_state(health)
}

/// Returns the status code and the first line of the page `/readyz`.
///
/// A load balancer takes out a node that is not ready. So that is only for a node that can serve nobody: a problem that all
/// nodes share must not stop a service that still works.
pub(crate) fn readiness(health: &Health, problems: &[Problem]) -> (StatusCode, String) {
    let blocking = problems.iter().find(|problem| problem.blocks_node);
    let reason = match (health.status.phase(), blocking) {
        (Phase::Starting, _) if health.cores.is_empty() => "starting: no core has answered".to_owned(),
        (Phase::Starting, _) => "starting: replaying the log".to_owned(),
        (Phase::Draining, _) => "draining".to_owned(),
        (Phase::StandingBy, _) => {
            "standing by: this core serves only after the loss of its region".to_owned()
        }
        (_, Some(problem)) => format!("waiting: {}", problem.text),
        (Phase::Waiting, None) => "waiting: the database completes no commit".to_owned(),
        (Phase::ReadOnly, None) => {
            return (StatusCode::OK, "ready, but the disk is nearly full: sends are refused".to_owned());
        }
        (Phase::Serving, None) => return (StatusCode::OK, "ready".to_owned()),
    };
    (StatusCode::SERVICE_UNAVAILABLE, reason)
}

/// Returns the status code and the body of a page of the server whose `admin.listen` is `address`.
pub(crate) fn read_page(address: SocketAddr, path: &str) -> anyhow::Result<(u16, String)> {
    let page = iris_http_client::blocking::read_page(address, path, PAGE_TIME_LIMIT)?;
    Ok((page.status().as_u16(), page.into_body()))
}

/// Lists the problems behind the first line. Notices are left out, so that a server that works as configured says only `ready`.
async fn ready(State(health): State<Health>) -> impl IntoResponse {
    let problems = health.problems(wall());
    let (code, first) = readiness(&health, &problems);
    let mut page = format!("{first}\n");
    for problem in problems.iter().filter(|problem| problem.severity != Severity::Notice) {
        if !(problem.blocks_node && first.ends_with(&problem.text)) {
            page += &format!("{problem}\n");
        }
    }
    (code, page)
}

async fn problems(State(health): State<Health>) -> impl IntoResponse {
    axum::Json(health.problems(wall()))
}

async fn statistics(State(health): State<Health>) -> impl IntoResponse {
    axum::Json(super::stats::all(&health))
}

async fn metrics(State(health): State<Health>) -> impl IntoResponse {
    let kind = [(header::CONTENT_TYPE, super::metrics::CONTENT_TYPE)];
    super::metrics::page(health).map(|page| (kind, page)).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)
}
