//! Runs a server: connects storage, core and edge, with real sockets and clocks.

mod address;
mod cluster;
mod core_node;
mod descriptors;
mod edge_node;
mod enrolment;
pub(crate) mod first_keys;
pub(crate) mod offline_core;
mod operators;
mod parts;
pub mod plain_web;
pub mod process;
mod region_links;
pub mod region_recovery;
mod regions;
mod settings;
mod signals;
mod standby;
mod systemd;
mod web;

use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use futures_util::future::join3;
use iris_admin::settings_reader::{SettingsReader, SettingsRequests};
use iris_core_runtime::CoreEvent;
use iris_edge::{CoreLink, Edge, FailureHandler, KeptSockets};
use iris_server_files::wall;
use iris_worker::StopReason;
use tokio::sync::mpsc;

use self::cluster::{ClusterNode, Links};
use self::core_node::{CoreNode, Outlets};
use self::edge_node::{EdgeNode, EdgeParts};
pub use self::offline_core::restored_retention;
use self::plain_web::PlainWeb;
use self::process::{HOW_TO_START, Reporter};
use self::signals::{Signal, Signals};
use crate::config::Config;
use crate::enrolment::node_renewal::ensure_certificate;
use crate::monitoring::health::Health;
use crate::monitoring::status::{Phase, Status};
use crate::monitoring::traces;
use crate::storage::directory_lock::DirectoryLock;
use crate::tls::credentials::Credentials;
use crate::tls::renewal::Renewal;
use crate::version::THIS_BUILD;

/// Interval at which the server logs a summary of refused connections and logins.
const SUMMARY: Duration = Duration::from_secs(60);
/// Interval at which the server logs again that its certificate ends soon.
const REMINDER: Duration = Duration::from_secs(86_400);
/// Maximum time for a clean stop, in which clients leave and the core commits and flushes. Then the process exits.
const FLUSH_GRACE: Duration = Duration::from_secs(30);

/// Addresses at which a running server can be reached.
pub struct Serving {
    /// Address for clients. `None` if the process has no edge.
    pub address: Option<SocketAddr>,
    /// Address at which browsers get the web client over HTTPS, if there is one.
    pub https_address: Option<SocketAddr>,
    pub http_address: Option<SocketAddr>,
    /// Address at which other nodes of the cluster connect to this core. `None` if the process is not a core of a
    /// cluster.
    pub cluster_address: Option<String>,
    pub admin_address: SocketAddr,
}

impl Serving {
    fn of(config: &Config, edge: Option<&Edge>, links: &Links, admin_address: SocketAddr) -> Self {
        // These have the same order as the listeners: first HTTPS, then plain HTTP.
        let mut web_addresses = edge.into_iter().flat_map(Edge::web_addresses).copied();
        Self {
            address: edge.map(Edge::local_address),
            https_address: config.web_address().and_then(|_| web_addresses.next()),
            http_address: web_addresses.next(),
            cluster_address: links.listeners.first().map(|(_, address)| address.clone()),
            admin_address,
        }
    }
}

/// Runs a server until it is stopped. Calls `serving` when it is ready for clients. `plain` allows it to serve the web
/// client without TLS.
///
/// # Errors
/// A problem that the operator has to solve. No data is lost.
pub fn run(
    config: &Config,
    plain: Option<&PlainWeb>,
    reporter: Reporter,
    serving: impl AsyncFnOnce(&Serving) -> Result<()>,
) -> Result<()> {
    let sockets = systemd::kept_sockets(config);
    ensure_certificate(config)?;
    standby::wait_for_loss(config, reporter)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(serve(config, plain, sockets, reporter, serving))
}

async fn serve(
    config: &Config,
    plain: Option<&PlainWeb>,
    sockets: KeptSockets,
    reporter: Reporter,
    serving: impl AsyncFnOnce(&Serving) -> Result<()>,
) -> Result<()> {
    // Nothing is open during this wait, so a signal may end the process.
    let directory = config.storage.directory.as_deref().filter(|_| config.role.has_core());
    let lock = DirectoryLock::wait(directory, reporter.on_wait);
    let (status, mut signals) = handle_signals(config)?;
    let connections_max = descriptors::connections_max()?;
    let credentials = Arc::new(Credentials::read(config)?);
    let providers = crate::sign_on::open_all(config, &status.dependencies)?;
    let tracer = traces::start(config, &status)?;
    let (reports, mut reported) = mpsc::channel(64);
    let on_failure = failure_handler(reports.clone());
    let cluster = ClusterNode::open(config, &credentials, &status, Arc::clone(&on_failure), reporter)?;
    let inboxes = edge_node::inboxes(config)?;
    let storage = config.role.has_core().then(|| CoreNode::open_storage(config, &credentials)).transpose()?;
    let renewal = Renewal::prepare(config, &credentials, &status.dependencies)?;

    let core = match storage {
        Some(storage) => {
            let outlets =
                Outlets { reports, on_failure: &on_failure, tracer: tracer.as_ref(), status: &status };
            Some(CoreNode::start(config, storage, &inboxes.queues(), cluster.as_ref(), outlets).await?)
        }
        None => None,
    };
    let mut links = match cluster {
        Some(cluster) => cluster.link(config, core.as_ref().map(|core| &core.parts), inboxes.queues())?,
        None => Links::default(),
    };
    let health = health_of(config, &status, &credentials, providers, &links, core.as_ref());
    let (settings, requests) = SettingsReader::channel();
    let joins = enrolment::start(&health, core.as_ref(), &links, reporter)?;
    let admin_address = operators::serve(config, &health, core.as_ref(), &settings, joins).await?;
    drop(lock);
    if !is_ready(core.is_some(), &links, &mut reported, &mut signals, &credentials).await? {
        return Ok(());
    }

    let edge = match link_to_cores(core.as_ref(), &links).filter(|_| config.role.has_edge()) {
        Some(to_cores) => {
            let storage = core.as_ref().map(|core| &core.storage);
            let parts = EdgeParts {
                plain,
                sockets,
                storage,
                connections_max,
                inboxes,
                core: to_cores,
                on_failure,
                tracer,
            };
            Some(EdgeNode::start(config, &health, settings, parts)?)
        }
        None => None,
    };
    let addresses = Serving::of(config, edge.as_ref().map(|node| node.edge), &links, admin_address);
    // This comes before the start of the maintenance thread, which may change to read-only mode at once.
    status.enter(Phase::Serving);
    let maintenance = core.as_ref().map(|core| core.maintain(config, &status)).transpose()?;
    renewal.map(Renewal::start).transpose()?;
    serving(&addresses).await?;
    announce_start(&addresses);
    let tasks = follow_settings(config, &health, core.as_ref(), edge.as_ref(), requests);
    run_until_stopped(&mut reported, &mut signals, &credentials, edge.as_ref(), reporter, tasks).await?;

    status.enter(Phase::Draining);
    drain(&health, edge.as_ref(), core.as_ref(), &mut links, &mut reported, reporter).await;
    if let Some(core) = core {
        core.close(maintenance).await;
    }
    if let Some(edge) = &edge {
        edge.log_refusals();
    }
    tracing::info!("stopped");
    Ok(())
}

/// Stores the server's address. Applies the organisation's settings and collects files for as long as the server runs.
async fn follow_settings(
    config: &Config,
    health: &Health,
    core: Option<&CoreNode>,
    edge: Option<&EdgeNode<'_>>,
    requests: SettingsRequests,
) -> Infallible {
    let address = async {
        if let (Some(core), Some(edge)) = (core, edge) {
            address::remember(config, &health.credentials, core.first(), &edge.api).await;
        }
    };
    let collection = async {
        if let Some(core) = core {
            core.collect_files().await;
        }
    };
    let ((), (), never) =
        join3(address, collection, settings::follow(config.limits, health, edge, requests)).await;
    never
}

/// Returns the sources of the pages for operators. The edge is added once it has started.
fn health_of(
    config: &Config,
    status: &Arc<Status>,
    credentials: &Arc<Credentials>,
    providers: Arc<[iris_http_api::Provider]>,
    links: &Links,
    core: Option<&CoreNode>,
) -> Arc<Health> {
    Arc::new(Health {
        config: Arc::new(config.clone()),
        node: links.node.clone(),
        status: Arc::clone(status),
        credentials: Arc::clone(credentials),
        providers,
        links: links.edge.clone(),
        gateway: links.gateway.clone(),
        cores: core.map(|core| core.parts.all.clone()).unwrap_or_default(),
        edge: Arc::default(),
        notifications: core.map(|core| Arc::clone(&core.notifications)),
        files: core.and_then(|core| core.storage.local()).cloned(),
    })
}

/// Returns the way from this process's edge to the cores: the links of a cluster, or else its own core.
fn link_to_cores(core: Option<&CoreNode>, links: &Links) -> Option<Arc<dyn CoreLink>> {
    links.to_cores.clone().or(core.map(|core| Arc::clone(core.first()) as _))
}

/// Begins to handle signals, and returns them with the status of a starting server. A signal that asks a core to stop
/// during its start ends the process at once. Call this before anything is opened, because every signal without a
/// handler does so.
fn handle_signals(config: &Config) -> Result<(Arc<Status>, Signals)> {
    let status = Arc::new(Status::new());
    let signals = Signals::new()?;
    // An edge never blocks at its start, so it stops by itself.
    let watched = config.role.has_core().then(|| Arc::clone(&status));
    signals::watch(move || watched.is_some_and(|status| status.phase() == Phase::Starting))?;
    Ok((status, signals))
}

/// Returns the function with which event loops and links report a defect, which ends the process.
fn failure_handler(reports: mpsc::Sender<CoreEvent>) -> FailureHandler {
    // The channel cannot be full because of these events, because the first of them ends the process.
    Arc::new(move |reason| drop(reports.try_send(CoreEvent::Stopped(StopReason::Defect(reason)))))
}

/// Waits until the server can serve clients. That needs this process's core to be ready, if it has one. The edge of a
/// cluster also needs a greeting from at least one core. Returns `false` if a signal stops the server first.
async fn is_ready(
    mut waits_for_core: bool,
    links: &Links,
    reported: &mut mpsc::Receiver<CoreEvent>,
    signals: &mut Signals,
    credentials: &Credentials,
) -> Result<bool> {
    let greeting = async || {
        if let Some(links) = &links.edge {
            links.first_greeting().await;
        }
    };
    loop {
        tokio::select! {
            biased;
            () = greeting(), if !waits_for_core => return Ok(true),
            signal = signals.next() => match signal {
                Signal::Stop => return Ok(false),
                Signal::Reload => credentials.reload(),
            },
            event = reported.recv() => match event {
                Some(CoreEvent::Ready) => waits_for_core = false,
                Some(CoreEvent::Stopped(reason)) => bail!("{reason}\n  {HOW_TO_START}"),
                Some(CoreEvent::Drained | CoreEvent::Restarted { .. }) | None => {
                    bail!("the core ended at its start")
                }
            },
        }
    }
}

/// Handles signals and timers while the server runs. Returns when the server has to stop.
async fn run_until_stopped(
    reported: &mut mpsc::Receiver<CoreEvent>,
    signals: &mut Signals,
    credentials: &Credentials,
    edge: Option<&EdgeNode<'_>>,
    reporter: Reporter,
    tasks: impl Future<Output = Infallible>,
) -> Result<()> {
    let mut tasks = std::pin::pin!(tasks);
    let mut summaries = tokio::time::interval(SUMMARY);
    summaries.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Skip);
    let mut reminders = tokio::time::interval(REMINDER);
    reminders.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Skip);
    loop {
        tokio::select! {
            biased;
            event = reported.recv() => match event {
                Some(CoreEvent::Stopped(reason)) => reporter.fail(&reason),
                _ => bail!("the core ended"),
            },
            signal = signals.next() => match signal {
                Signal::Stop => {
                    systemd::notify("STOPPING=1");
                    return Ok(());
                }
                Signal::Reload => credentials.reload(),
            },
            never = &mut tasks => match never {},
            _ = summaries.tick() => {
                if let Some(edge) = edge {
                    edge.log_refusals();
                }
            }
            _ = reminders.tick() => {
                for problem in credentials.certificate_problems(wall()) {
                    tracing::warn!("{}: {}", problem.text, problem.remedy);
                }
            }
        }
    }
}

/// Tells the log and systemd that the server is ready.
fn announce_start(addresses: &Serving) {
    let clients = addresses.address.map(|address| format!("clients at {address}"));
    let browsers = addresses.https_address.map(|address| format!("browsers at https://{address}/"));
    let nodes = addresses.cluster_address.as_ref().map(|address| format!("edges and cores at {address}"));
    let served: Vec<String> = [clients, browsers, nodes].into_iter().flatten().collect();
    tracing::info!("iris {} serves {}", *THIS_BUILD, served.join(", "));
    systemd::notify("READY=1");
}

/// Stops the server cleanly: tells clients to reconnect later, then commits and flushes. Ends the process if that takes
/// too long, which is safe because acknowledged messages are already durable.
async fn drain(
    health: &Health,
    edge: Option<&EdgeNode<'_>>,
    core: Option<&CoreNode>,
    links: &mut Links,
    reported: &mut mpsc::Receiver<CoreEvent>,
    reporter: Reporter,
) {
    let work = async {
        if let Some(edge) = edge {
            edge.drain(health.knows_whole_edge()).await;
        }
        if let Some(core) = core
            && let Err(reason) = core.drain(links, reported).await
        {
            reporter.fail(&reason);
        }
    };
    if tokio::time::timeout(FLUSH_GRACE, work).await.is_err() {
        tracing::warn!("stopping without the last flush, which has not ended in {FLUSH_GRACE:?}");
        // The threads of the core may be waiting for the database, so they cannot be joined.
        std::process::exit(0);
    }
}
