//! Runs a server: connects storage, core and edge, with real sockets and clocks.

mod address;
mod cluster;
mod edge;
mod operators;
mod parts;
mod regions;
mod settings;
mod signals;
mod standby;
mod systemd;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use futures_util::FutureExt as _;
use futures_util::future::join;
use iris_core_runtime::{Core, CoreConfig, CoreEvent};
use iris_edge::{Clock, CoreLink, Edge, EdgeLink, FailureHandler, SystemClock};
use iris_server_files::random;
use iris_types::limits::MEMBER_LOG_TAIL_BYTES_MAX;
use iris_worker::{StopReason, WorkerLimits};
use tokio::sync::mpsc;

use self::cluster::{ClusterNode, Links};
use self::parts::{Parts, report_together};
use self::signals::{Signal, Signals};
use crate::backup::{Recorder, has_revocations_to_repeat, repeat_revocations, start_schedule};
use crate::clock::wall;
use crate::config::Config;
use crate::credentials::Credentials;
use crate::data_turn::DataTurn;
use crate::dev::PlainWeb;
use crate::health::Health;
use crate::notifications::Outcomes;
use crate::renewal::Renewal;
use crate::status::{Phase, Status};
use crate::storage::{Storage, witness};
use crate::upgrade::Gate;
use crate::version::THIS_BUILD;

/// Interval at which the server logs a summary of refused connections and logins.
const SUMMARY: Duration = Duration::from_secs(60);
/// Interval at which the server logs again that its certificate ends soon.
const REMINDER: Duration = Duration::from_secs(86_400);
/// Maximum time for a clean stop, in which clients leave and the core commits and flushes. Then the process exits.
const FLUSH_GRACE: Duration = Duration::from_secs(30);
/// Advice for an operator whose server does not start because of its data.
const HOW_TO_START: &str = "if data is damaged or missing, `iris doctor --verify` says what helps, and \
                            `iris repair --from BACKUPS` brings missing runs back";

/// Addresses at which a running server can be reached.
pub(crate) struct Serving {
    /// Address for clients. `None` if the process has no edge.
    pub(crate) address: Option<SocketAddr>,
    /// Address at which browsers get the web client over HTTPS, if there is one.
    pub(crate) https_address: Option<SocketAddr>,
    pub(crate) http_address: Option<SocketAddr>,
    /// Address at which other nodes of the cluster connect to this core. `None` if the process is not a core of a
    /// cluster.
    pub(crate) cluster_address: Option<String>,
    pub(crate) admin_address: SocketAddr,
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
/// client without TLS; only `iris dev` can create this value.
///
/// # Errors
/// A problem that the operator has to solve. No data is lost.
pub(crate) fn run(
    config: &Config,
    plain: Option<&PlainWeb>,
    serving: impl AsyncFnOnce(&Serving) -> Result<()>,
) -> Result<()> {
    standby::wait_for_loss(config)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(serve(config, plain, serving))
}

async fn serve(
    config: &Config,
    plain: Option<&PlainWeb>,
    serving: impl AsyncFnOnce(&Serving) -> Result<()>,
) -> Result<()> {
    // Nothing is open during this wait, so a signal may end the process.
    let turn = DataTurn::wait(config.storage.directory.as_deref().filter(|_| config.role.has_core()));
    let (status, mut signals) = handle_signals(config)?;
    let connections_max = crate::descriptors::connections_max()?;
    let credentials = Arc::new(Credentials::read(config)?);
    let (reports, mut reported) = mpsc::channel(64);
    let on_failure = failure_handler(reports.clone());
    let node =
        ClusterNode::open(config, &credentials, &status, (clock_of_the_core(), Arc::clone(&on_failure)))?;
    let inboxes = edge::inboxes(config)?;
    let storage = config.role.has_core().then(|| Storage::open_to_serve(config)).transpose()?;
    let renewal = Renewal::prepare(config, &credentials)?;
    // A restore writes files only, and an import has repeated its revocations before it copies them.
    finish_restore(config, storage.as_ref().filter(|storage| storage.local().is_some())).await?;
    // In a cluster, the edge reaches the core of its own process like any other.
    let direct: Vec<_> = if node.is_none() { inboxes.queues() } else { Vec::new() };
    let start_own = |storage| start_core(config, storage, (&direct, node.as_ref()), reports);
    let running = storage.as_ref().map(start_own).transpose()?;
    storage.iter().try_for_each(|storage| storage.cell(config).map(|cell| witness::record(config, &cell)))?;
    let own = running.as_ref();
    let core = own.map(|own| &own.first);
    let parts = own.map_or(&[][..], |own| &own.all);
    let notifications = crate::notifications::start(&config.notifications, parts, &on_failure)?;
    let recorder = Recorder::start(core.zip(storage.as_ref()))?;
    let mut links =
        node.map(|node| node.link(config, own, inboxes.queues())).transpose()?.unwrap_or_default();

    let data = core.zip(storage.as_ref());
    let health = health_of(config, &status, &credentials, &links, parts, storage.as_ref(), notifications);
    let admin_address = operators::serve(config, &health, own.zip(storage.as_ref()), &recorder).await?;
    drop(turn);
    if !is_ready((core.is_some(), &links), &mut reported, &mut signals, &credentials).await? {
        return Ok(());
    }
    let store = storage.as_ref();
    let start = |to| edge::start(config, plain, store, (&health, connections_max), inboxes, (to, on_failure));
    let started = link_to_cores(core, &links).filter(|_| config.role.has_edge()).map(start).transpose()?;
    let (edge, api) = started.map(|(started, api)| (health.edge.get_or_init(|| started), api)).unzip();
    let addresses = Serving::of(config, edge, &links, admin_address);
    // This comes before the start of the maintenance thread, which may change to read-only mode at once.
    status.enter(Phase::Serving);
    let maintenance =
        data.map(|(core, storage)| storage.maintain(core, &status, clock_of_the_core())).transpose()?;
    start_schedule(config, storage.as_ref(), &status)?;
    renewal.map(Renewal::start).transpose()?;
    serving(&addresses).await?;
    announce_start(config, &addresses);
    let settings = settings::follow(config.limits, parts, edge.zip(api.as_ref()));
    let address = address::remember(config, &credentials, core.map(Arc::as_ref).zip(api.as_ref()));
    let tasks = join(address, settings).map(|((), never)| never);
    run_until_stopped(&mut reported, &mut signals, (&credentials, edge), tasks).await?;
    status.enter(Phase::Draining);
    drain((edge, parts, &mut links), &mut reported).await;
    recorder.wait().await.inspect(|warning| tracing::error!("{warning}"));
    drop((maintenance, running));
    storage.iter().for_each(Storage::close);
    edge.into_iter().for_each(edge::log_refusals);
    tracing::info!("stopped");
    Ok(())
}

/// Returns the sources of the pages for operators. The edge is added once it has started.
fn health_of(
    config: &Config,
    status: &Arc<Status>,
    credentials: &Arc<Credentials>,
    links: &Links,
    parts: &[Arc<Core>],
    storage: Option<&Storage>,
    notifications: Option<Arc<Outcomes>>,
) -> Arc<Health> {
    Arc::new(Health {
        config: Arc::new(config.clone()),
        node: links.node.clone(),
        status: Arc::clone(status),
        credentials: Arc::clone(credentials),
        links: links.edge.clone(),
        cores: parts.to_vec(),
        edge: Arc::default(),
        notifications,
        files: storage.and_then(Storage::local).cloned(),
    })
}

/// Returns the way from this process's edge to the cores: the links of a cluster, or else its own core.
fn link_to_cores(core: Option<&Arc<Core>>, links: &Links) -> Option<Arc<dyn CoreLink>> {
    links.to_cores.clone().or(core.map(|core| Arc::clone(core) as _))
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

/// Starts the core on a data directory without accepting clients, and stops it as soon as it is ready. `iris backup
/// --check` uses this to test a copy.
///
/// # Errors
/// The reason for which a server would not start.
pub(crate) fn try_start(config: &Config) -> Result<()> {
    let storage = Storage::open(&config.storage)?;
    let (reports, mut reported) = mpsc::channel(64);
    let _core = start_core(config, &storage, (&[], None), reports)?;
    match reported.blocking_recv() {
        Some(CoreEvent::Ready) => Ok(()),
        Some(CoreEvent::Stopped(reason)) => bail!("{reason}"),
        Some(CoreEvent::Drained | CoreEvent::Restarted { .. }) | None => bail!("the core ended at its start"),
    }
}

/// Starts the core without accepting clients, and stops it as soon as it has flushed all vnodes. Afterwards the logs
/// are not needed, so `iris admin import` can copy the data without them.
///
/// # Errors
/// The reason for which a server would not start.
pub(crate) fn flush(config: &Config, storage: &Storage) -> Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(finish_restore(config, Some(storage)))?;
    // One worker does it, because one of several could commit the events of another after its own last flush.
    let mut single = config.clone();
    single.worker.workers = 1;
    let (reports, mut reported) = mpsc::channel(64);
    let core = start_core(&single, storage, (&[], None), reports)?;
    loop {
        match reported.blocking_recv() {
            Some(CoreEvent::Ready) => core.first.drain(),
            Some(CoreEvent::Drained) => return Ok(()),
            Some(CoreEvent::Restarted { .. }) => {}
            Some(CoreEvent::Stopped(reason)) => bail!("{reason}"),
            None => bail!("the core ended at its start"),
        }
    }
}

/// Applies again the revocations that a restore has undone, if there are any. Uses a temporary core that no edge can
/// reach, so that no revoked token is accepted meanwhile.
async fn finish_restore(config: &Config, storage: Option<&Storage>) -> Result<()> {
    let Some(storage) = storage else { return Ok(()) }; // There are no files.
    if !has_revocations_to_repeat(&storage.engine())? {
        return Ok(());
    }
    let (reports, mut reported) = mpsc::channel(64);
    let core = start_core(config, storage, (&[], None), reports)?;
    match reported.recv().await {
        Some(CoreEvent::Ready) => repeat_revocations(&storage.engine(), &core.first).await,
        Some(CoreEvent::Stopped(reason)) => bail!("{reason}\n  {HOW_TO_START}"),
        Some(CoreEvent::Drained | CoreEvent::Restarted { .. }) | None => bail!("the core ended at its start"),
    }
}

/// Waits until the server can serve clients. That needs this process's core to be ready, if it has one. The edge of a
/// cluster also needs a greeting from at least one core. Returns `false` if a signal stops the server first.
async fn is_ready(
    (mut waits_for_core, links): (bool, &Links),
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
    (credentials, edge): (&Credentials, Option<&Edge>),
    tasks: impl Future<Output = std::convert::Infallible>,
) -> Result<()> {
    let mut tasks = std::pin::pin!(tasks);
    let mut summaries = tokio::time::interval(SUMMARY);
    let mut reminders = tokio::time::interval(REMINDER);
    loop {
        tokio::select! {
            biased;
            event = reported.recv() => match event {
                Some(CoreEvent::Stopped(reason)) => fail(&reason),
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
            _ = summaries.tick() => edge.into_iter().for_each(edge::log_refusals),
            _ = reminders.tick() => {
                for problem in credentials.certificate_problems(wall()) {
                    tracing::warn!("{}: {}", problem.text, problem.remedy);
                }
            }
        }
    }
}

/// Tells the log and systemd that the server is ready.
fn announce_start(config: &Config, addresses: &Serving) {
    crate::invitation::log_held_keys(config);
    let clients = addresses.address.map(|address| format!("clients at {address}"));
    let browsers = addresses.https_address.map(|address| format!("browsers at https://{address}/"));
    let nodes = addresses.cluster_address.as_ref().map(|address| format!("edges and cores at {address}"));
    let served: Vec<String> = [clients, browsers, nodes].into_iter().flatten().collect();
    tracing::info!("iris {} serves {}", *THIS_BUILD, served.join(", "));
    systemd::notify("READY=1");
}

/// Ends the process at once, because a worker has stopped for good. After a failed write or sync, for example, no
/// further answer may be sent.
fn fail(reason: &StopReason) -> ! {
    tracing::error!(%reason, "stopping at once; a restart takes over what is durable");
    crate::log::last_error(&reason.to_string());
    std::process::exit(1);
}

/// Stops the server cleanly: tells clients to reconnect later, then commits and flushes. Ends the process if that takes
/// too long, which is safe because acknowledged messages are already durable.
async fn drain(
    (edge, parts, links): (Option<&Edge>, &[Arc<Core>], &mut Links),
    reported: &mut mpsc::Receiver<CoreEvent>,
) {
    let work = async {
        if let Some(edge) = edge {
            edge::drain(edge).await;
        }
        let Some(core) = parts.first() else { return }; // An edge has nothing to flush.
        // A draining core would refuse requests. Without their links, other edges hold them, and keep their clients. A
        // member needs its links, because it serves each vnode until it has released it.
        if core.cluster().is_none() {
            links.listeners.clear();
        }
        parts.iter().for_each(|part| part.drain());
        while let Some(event) = reported.recv().await {
            match event {
                CoreEvent::Drained => return,
                CoreEvent::Stopped(reason) => fail(&reason),
                CoreEvent::Ready | CoreEvent::Restarted { .. } => {}
            }
        }
    };
    if tokio::time::timeout(FLUSH_GRACE, work).await.is_err() {
        tracing::warn!("stopping without the last flush, which has not ended in {FLUSH_GRACE:?}");
        // The threads of the core may be waiting for the database, so they cannot be joined.
        std::process::exit(0);
    }
}

fn start_core(
    config: &Config,
    storage: &Storage,
    (edges, node): (&[Arc<dyn EdgeLink>], Option<&ClusterNode>),
    reports: mpsc::Sender<CoreEvent>,
) -> Result<Parts> {
    let worker = &config.worker;
    let cell = storage.cell(config)?;
    tracing::info!("the data are those of cluster {}, generation {}", cell.cluster, cell.generation);
    let regions = node.map(|node| node.enter_cell(config, &cell, storage)).transpose()?.flatten();
    let members = node.map(|node| node.members(config, storage)).transpose()?.unwrap_or_default();
    let log_tail_bytes_max = if members.is_empty() { u64::MAX } else { MEMBER_LOG_TAIL_BYTES_MAX };
    let count = members.len().max(1);
    let report = report_together(count, move |event| {
        // The channel cannot be full, because the core sends at most two events and each worker one.
        let _ = reports.try_send(event);
    });
    let start = |member: Option<iris_core_runtime::Member>| {
        let (name, report) = (member.as_ref().map(|member| member.config.name.clone()), Arc::clone(&report));
        anyhow::Ok(Core::start(CoreConfig {
            format: cell.format,
            vnodes: cell.vnodes,
            workers: worker.workers,
            cells: config.cells(),
            to_cells: regions.as_ref().map(|regions| Arc::clone(&regions.to_cells)),
            limits: worker_limits(config, storage, log_tail_bytes_max),
            engine: storage.engine(),
            block_cache_bytes: worker.block_cache_bytes / count,
            seeds: (0..worker.workers).map(|_| random::<32>().map(|seed| *seed)).collect::<Result<_>>()?,
            clock: clock_of_the_core(),
            edges: edges.to_vec(),
            member,
            report: Arc::new(move |event| match event {
                CoreEvent::Restarted { worker, reason, restarted } => {
                    log_restart(name.as_deref(), worker, &reason, restarted)
                }
                event => report(event),
            }),
        })?)
    };
    let gate = Gate::new(storage, node.map(ClusterNode::node), cell.format);
    let mut members = members.into_iter();
    let mut parts = Parts::new(start(members.next())?, gate);
    for member in members {
        parts.add(start(Some(member))?);
    }
    parts.regions = regions;
    parts.watch = parts.gate.start()?;
    Ok(parts)
}

fn worker_limits(config: &Config, storage: &Storage, log_tail_bytes_max: u64) -> WorkerLimits {
    let worker = &config.worker;
    WorkerLimits {
        flush_bytes: worker.flush_bytes,
        flush_interval_ms: worker.flush_interval_ms,
        dirty_bytes_max: worker.dirty_bytes,
        log_tail_bytes_max: worker.log_tail_bytes.min(log_tail_bytes_max),
        state_cache_bytes: worker.state_cache_bytes,
        linger_ms: worker.linger_ms,
        critical_direct_conversations: worker.critical_direct_conversations,
        refuses_unknown_users: config.users.refuse_unknown,
        requires_encryption: config.encryption.required,
        first_keys: config.encryption.holds_first_keys().then_some(crate::invitation::of_held_secret),
        pacing: storage.pacing(),
        group_members_max: config.limits.group_members as usize,
        messages: config.limits.messages(),
        ..WorkerLimits::default()
    }
}

/// Logs the restart of a worker: as an error if a defect caused it, otherwise as a warning that the core has lost its
/// vnodes and rejoins the cluster. `member` is the worker's name in its cluster, if it is in one.
fn log_restart(member: Option<&str>, worker: u16, reason: &StopReason, restarted: iris_worker::Restarted) {
    if !matches!(reason, StopReason::Defect(_)) {
        return tracing::warn!(member, %reason, "this core has lost its vnodes, and joins the cluster again");
    }
    tracing::error!(member, worker, %reason, "a worker stopped and begins anew; its clients reconnect by themselves");
    if restarted.refuses_request {
        tracing::error!(
            member,
            worker,
            "the request that stopped it is refused with data_corrupt: see `iris admin isolated`"
        );
    }
}

fn clock_of_the_core() -> iris_core_runtime::CoreClock {
    let clock = SystemClock::new();
    Arc::new(move || {
        let now = clock.now();
        (now.wall, now.monotonic)
    })
}
