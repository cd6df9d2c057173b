//! Starts and drains the edge of a server, and logs the connections that it has refused.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use iris_edge::{
    AdmissionLimits, CoreLink, Edge, EdgeConfig, EdgeInbox, FailureHandler, RefusalReason, SystemClock,
    WebAddress, WebListener,
};
use iris_protocol::{DrainHint, Versions};

use crate::config::Config;
use crate::credentials::Credentials;
use crate::dev::PlainWeb;

/// Time that a stopping server waits for its clients to disconnect.
const DRAIN_GRACE: Duration = Duration::from_secs(5);
/// Delay after which clients reconnect when the server stops, with a random part so that they do not all come back at
/// once.
const DRAIN_HINT: DrainHint = DrainHint { reconnect_after_ms: 200, jitter_ms: 1_000 };

/// Creates one queue for each event loop of the edge, through which it receives answers and pushes from cores. Returns
/// an empty list if the process has no edge.
pub(super) fn inboxes(config: &Config) -> Result<Vec<Arc<EdgeInbox>>> {
    let loops = match config.server.event_loops {
        _ if !config.role.has_edge() => 0,
        0 => std::thread::available_parallelism().map_or(1, usize::from),
        loops => loops,
    };
    Ok(EdgeInbox::for_loops(u16::try_from(loops).unwrap_or(u16::MAX))?)
}

/// Returns the listeners for browsers: first HTTPS, then plain HTTP.
fn web_listeners(config: &Config, plain: Option<&PlainWeb>) -> Vec<WebListener> {
    let assets = Arc::new(crate::web::assets());
    let origins = config.web.iter().flat_map(|web| web.origins.clone()).collect();
    let https = config.web_address().map(|address| WebAddress::Tls { address, origins });
    let addresses = https.into_iter().chain(plain.map(PlainWeb::address));
    addresses.map(|address| WebListener { address, assets: Arc::clone(&assets) }).collect()
}

pub(super) fn start(
    config: &Config,
    plain: Option<&PlainWeb>,
    (credentials, connections_max): (&Arc<Credentials>, usize),
    inboxes: Vec<Arc<EdgeInbox>>,
    (core, on_failure): (Arc<dyn CoreLink>, FailureHandler),
) -> Result<Edge> {
    let versions = config.server.protocol_versions.iter().fold(0, |bits, version| bits | 1 << (version - 1));
    let protocol = iris_protocol::server::ServerConfig { versions: Versions(versions), ..Default::default() };
    let (tls, credentials) =
        (credentials.tls().context("an edge needs the section [tls]")?, Arc::clone(credentials));
    let accept_unbound = config.tokens.accept_unbound;
    let edge = EdgeConfig {
        address: (!config.has_one_port()).then_some(config.server.listen),
        web: web_listeners(config, plain),
        inboxes,
        tls,
        token_check: Arc::new(move |token, device, now| {
            iris_edge::token::verify(&credentials.secret(), accept_unbound, token, device, now)
        }),
        protocol: Arc::new(protocol),
        clock: Arc::new(SystemClock::new()),
        connections_max,
        output_bytes_max: iris_types::limits::ALL_OUTPUT_BYTES_MAX,
        proxies: Arc::new(config.proxies.clone().into()),
        admission: AdmissionLimits {
            connections_per_minute: config.limits.connections_per_minute,
            logins_per_minute: config.limits.logins_per_minute,
            failed_logins_per_hour: config.limits.failed_logins_per_hour,
        },
        on_failure,
    };
    Ok(Edge::start(edge, core)?)
}

/// Logs the number of refused connections and logins since the last call, by reason. Names and addresses of clients are
/// not logged.
pub(super) fn log_refusals(edge: &Edge) {
    let mut codes = Vec::new();
    for (reason, count) in edge.take_refusals() {
        match reason {
            RefusalReason::Code(code) => codes.push(format!("{count} {}", code.name())),
            RefusalReason::Origin | RefusalReason::Proxy(..) => {
                tracing::warn!("refused in the last minute: {count} times a {reason}");
            }
        }
    }
    if !codes.is_empty() {
        tracing::info!("refused connections and logins in the last minute: {}", codes.join(", "));
    }
}

/// Tells the clients to reconnect later, and waits until all have disconnected, but no longer than [`DRAIN_GRACE`].
/// Meanwhile they still receive the answers to their requests.
pub(super) async fn drain(edge: &Edge) {
    edge.drain(DRAIN_HINT, DRAIN_GRACE);
    let deadline = tokio::time::Instant::now() + DRAIN_GRACE;
    let mut ticks = tokio::time::interval(Duration::from_millis(20));
    while edge.statistics().connections > 0 && tokio::time::Instant::now() < deadline {
        ticks.tick().await;
    }
}
