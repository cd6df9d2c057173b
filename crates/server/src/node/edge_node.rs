//! The edge of a server with its HTTP API, from its start until its clients have left.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use iris_admin::settings_reader::SettingsReader;
use iris_edge::{
    CoreLink, DrainPace, Edge, EdgeConfig, EdgeInbox, EdgeLink, FailureHandler, KeptSockets, RefusalReason,
    SystemClock, WebAddress, WebListener,
};
use iris_http_api::{Answers, Api, ApiConfig};
use iris_protocol::Versions;
use iris_types::traces::Tracer;

use super::plain_web::PlainWeb;
use crate::config::Config;
use crate::machine::MACHINE;
use crate::monitoring::health::Health;
use crate::monitoring::overview::ServerOverview;
use crate::storage::{Storage, accepts_unbound};

/// The queues through which an edge receives answers and pushes from cores.
pub(super) struct Inboxes {
    /// One queue for each event loop. Empty if the process has no edge.
    loops: Vec<Arc<EdgeInbox>>,
    api: Arc<Answers>,
}

impl Inboxes {
    /// Returns the queues in the order of their numbers. Returns none if the process has no edge.
    pub(super) fn queues(&self) -> Vec<Arc<dyn EdgeLink>> {
        let api = (!self.loops.is_empty()).then(|| Arc::clone(&self.api) as Arc<dyn EdgeLink>);
        self.loops.iter().map(|inbox| Arc::clone(inbox) as Arc<dyn EdgeLink>).chain(api).collect()
    }
}

pub(super) fn inboxes(config: &Config) -> Result<Inboxes> {
    let loops = match config.server.event_loops {
        _ if !config.role.has_edge() => 0,
        0 => MACHINE.processors,
        loops => loops,
    };
    let loops = u16::try_from(loops).unwrap_or(u16::MAX);
    Ok(Inboxes { loops: EdgeInbox::for_loops(loops)?, api: Arc::new(Answers::new(loops)) })
}

/// Returns the listeners for browsers: first HTTPS, then plain HTTP.
fn web_listeners(config: &Config, plain: Option<&PlainWeb>) -> Vec<WebListener> {
    let assets = Arc::new(super::web::assets());
    let origins = config.web.iter().flat_map(|web| web.origins.clone()).collect();
    let https = config.web_address().map(|address| WebAddress::Tls { address, origins });
    let addresses = https.into_iter().chain(plain.map(PlainWeb::address));
    let allows_local_pages = plain.is_some();
    addresses
        .map(|address| WebListener { address, assets: Arc::clone(&assets), allows_local_pages })
        .collect()
}

/// Everything that an edge gets from the rest of its server.
pub(super) struct EdgeParts<'a> {
    pub(super) plain: Option<&'a PlainWeb>,
    pub(super) sockets: KeptSockets,
    /// The store of this process's core, if it has one.
    pub(super) storage: Option<&'a Storage>,
    pub(super) connections_max: usize,
    pub(super) inboxes: Inboxes,
    /// The way to the cores.
    pub(super) core: Arc<dyn CoreLink>,
    pub(super) on_failure: FailureHandler,
    pub(super) tracer: Option<Tracer>,
}

/// The running edge of this process.
pub(super) struct EdgeNode<'a> {
    pub(super) edge: &'a Edge,
    pub(super) api: Api,
}

impl<'a> EdgeNode<'a> {
    /// Starts the event loops and the HTTP API. `health` keeps the edge, because its pages show the edge's figures.
    pub(super) fn start(
        config: &Config,
        health: &'a Arc<Health>,
        settings: SettingsReader,
        parts: EdgeParts<'_>,
    ) -> Result<Self> {
        let EdgeParts { plain, sockets, storage, connections_max, inboxes, core, on_failure, tracer } = parts;
        let versions =
            config.server.protocol_versions.iter().fold(0, |bits, version| bits | 1 << (version - 1));
        let protocol =
            iris_protocol::server::ServerConfig { versions: Versions(versions), ..Default::default() };
        let credentials = Arc::clone(&health.credentials);
        let tls = credentials.tls().context("an edge needs the section [tls]")?;
        let accept_unbound = accepts_unbound(config, storage.map(Storage::engine).as_ref())?;
        let node = config.cluster.as_ref().map(|cluster| cluster.node.clone());
        let (handler, api) = iris_http_api::start(ApiConfig {
            core: Arc::clone(&core),
            answers: inboxes.api,
            cells: config.cells(),
            cell_names: config.regions.iter().map(|cell| cell.name.clone()).collect(),
            credentials: Arc::clone(&credentials) as _,
            configured: config.limits,
            settings,
            has_notifications: config.notifications.enabled,
            providers: Arc::clone(&health.providers),
            overview: Box::new(ServerOverview::new(health, node)),
            on_failure: Arc::clone(&on_failure),
        })?;
        let edge = EdgeConfig {
            address: (!config.has_one_port()).then_some(config.server.listen),
            web: web_listeners(config, plain),
            api: handler,
            files: crate::files::service::start(
                config,
                &health.credentials,
                &health.status,
                Arc::clone(&core),
            )?,
            inboxes: inboxes.loops,
            tls,
            token_check: Arc::new(move |token, device, now| {
                credentials.check_token(|secret| {
                    iris_edge::token::verify(secret, accept_unbound, token, device, now)
                })
            }),
            protocol: Arc::new(protocol),
            clock: Arc::new(SystemClock::new()),
            connections_max,
            handshakes_max: MACHINE.handshakes(),
            output_bytes_max: iris_server_limits::ALL_OUTPUT_BYTES_MAX,
            proxies: Arc::new(config.proxies.clone().into()),
            admission: config.limits.admission(),
            cells: config.cells(),
            tracer,
            on_failure,
        };
        let started = Edge::start(edge, sockets, core)?;
        Ok(Self { edge: health.edge.get_or_init(|| started), api })
    }

    /// Logs the number of refused connections and logins since the last call, by reason. Names and addresses of clients are
    /// not logged.
    pub(super) fn log_refusals(&self) {
        let mut codes = Vec::new();
        for (reason, count) in self.edge.take_refusals() {
            match reason {
                RefusalReason::Code(code) => codes.push(format!("{count} {}", code.name())),
                RefusalReason::Claims(_) | RefusalReason::Origin | RefusalReason::Proxy(..) => {
                    tracing::warn!("refused in the last minute: {count} times a {reason}");
                }
            }
        }
        if !codes.is_empty() {
            tracing::info!("refused connections and logins in the last minute: {}", codes.join(", "));
        }
    }

    /// Tells the clients to reconnect later, and waits until all have disconnected or the drain's time is over.
    /// Meanwhile they still receive the answers to their requests.
    pub(super) async fn drain(&self, has_other_edges: bool) {
        let pace = DrainPace::new(&self.edge.statistics(), has_other_edges);
        self.edge.drain(pace);
        let deadline = tokio::time::Instant::now() + pace.duration();
        let mut ticks = tokio::time::interval(Duration::from_millis(20));
        while self.edge.statistics().connections > 0 && tokio::time::Instant::now() < deadline {
            ticks.tick().await;
        }
    }
}
