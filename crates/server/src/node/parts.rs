//! The running core of this process. In a cluster on PostgreSQL it has a part for each worker, and otherwise only one.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use super::first_keys;
use anyhow::Result;
use iris_core_runtime::{Core, CoreConfig, CoreEvent, EventHandler};
use iris_edge::EdgeLink;
use iris_link_tls::QuestionHandler;
use iris_server_files::random;
use iris_server_limits::{APPEND_STALL_MS, MEMBER_LOG_TAIL_BYTES_MAX};
use iris_types::traces::Tracer;
use iris_worker::Holding;
use iris_worker::{StopReason, WorkerLimits};
use tokio::sync::mpsc;

use super::cluster::ClusterNode;
use super::process::clock_of_the_core;
use super::regions::Regions;
use crate::clock::Timekeeper;
use crate::config::{Config, Sizes};
use crate::machine::MACHINE;
use crate::storage::{Maintenance, Storage};
use crate::upgrade::Gate;

/// Starts the parts of a core, which send their events to `reports`. `edges` are the queues of an edge that reaches the core
/// without a link. `node` is `None` outside a cluster.
pub(super) fn start_core(
    config: &Config,
    storage: &Storage,
    edges: &[Arc<dyn EdgeLink>],
    node: Option<&ClusterNode>,
    reports: mpsc::Sender<CoreEvent>,
    tracer: Option<&Tracer>,
) -> Result<Parts> {
    let sizes = config.sizes(*MACHINE);
    log_sizes(sizes);
    if let Some(database) = storage.database() {
        database.set_workers(sizes.workers);
    }
    let cell = storage.cell(config)?;
    tracing::info!("the data are those of cluster {}, generation {}", cell.cluster, cell.generation);
    let holding = first_keys::holding(config.encryption, cell.first_format);
    first_keys::log_held_keys(holding);
    let mut regions = node.map(|node| node.enter_cell(config, &cell, storage)).transpose()?.flatten();
    let members = node.map(|node| node.members(config, storage)).transpose()?.unwrap_or_default();
    let log_tail_bytes_max = if members.is_empty() { u64::MAX } else { MEMBER_LOG_TAIL_BYTES_MAX };
    let clock = Arc::new(Timekeeper::open(&storage.engine(), &cell, clock_of_the_core())?);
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
            workers: sizes.workers,
            readers: sizes.readers,
            cells: config.cells(),
            to_cells: regions.as_ref().map(|regions| Arc::clone(&regions.to_cells)),
            limits: worker_limits(config, sizes, storage, holding, log_tail_bytes_max),
            engine: storage.engine(),
            block_cache_bytes: sizes.memory.block_cache_bytes / count,
            index_cache_bytes: sizes.memory.index_cache_bytes / count,
            seeds: (0..sizes.workers).map(|_| random::<32>().map(|seed| *seed)).collect::<Result<_>>()?,
            clock: clock_of_the_core(),
            settled: clock.copy(),
            edges: edges.to_vec(),
            member,
            tracer: tracer.cloned(),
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
    let mut parts = Parts::new(start(members.next())?, gate, Arc::clone(&clock));
    for member in members {
        parts.add(start(Some(member))?);
    }
    if let Some(regions) = &mut regions {
        regions.watch(parts.all.clone(), storage.engine())?;
    }
    parts.regions = regions;
    parts.watch = parts.gate.start()?;
    Ok(parts)
}

fn log_sizes(Sizes { workers, readers, memory }: Sizes) {
    const MIB: usize = 1_024 * 1_024; // layout
    tracing::info!(
        "of {} processors and {} MiB, the core takes {workers} worker(s), twice {readers} readers, and up to {} MiB for tables and caches",
        MACHINE.processors,
        MACHINE.memory_bytes / MIB as u64,
        memory.total_bytes(workers.into()) / MIB,
    );
}

fn worker_limits(
    config: &Config,
    Sizes { workers, readers, memory }: Sizes,
    storage: &Storage,
    holding: Option<Holding>,
    log_tail_bytes_max: u64,
) -> WorkerLimits {
    let worker = &config.worker;
    WorkerLimits {
        flush_bytes: memory.flush_bytes,
        flush_interval_ms: worker.flush_interval_ms,
        dirty_bytes_max: memory.dirty_bytes,
        log_tail_bytes_max: memory.log_tail_bytes.min(log_tail_bytes_max),
        state_cache_bytes: memory.state_cache_bytes,
        readers,
        linger_ms: worker.linger_ms,
        ride_ms: iris_server_limits::RIDE_MS_MAX,
        critical_direct_conversations: worker.critical_direct_conversations,
        refuses_unknown_users: config.users.refuse_unknown,
        requires_encryption: config.encryption.required,
        has_files: config.file_place(config.cells().own()).is_some(),
        has_hooks: config.hooks.enabled,
        file_quota: config.limits.file_quota(),
        first_keys: holding.and(Some(first_keys::of_held_secret)),
        holding: holding.unwrap_or(Holding::DIRECT),
        pacing: storage.pacing().shared_by(if storage.local().is_some() { workers } else { 1 }),
        append_stall_ms: storage.local().map(|_| APPEND_STALL_MS),
        group_members_max: config.limits.group_members as usize,
        messages: config.limits.messages(),
        bot_messages: config.limits.bot_messages(),
        ..WorkerLimits::default()
    }
}

/// Logs the restart of a worker: as an error if a defect caused it, otherwise as a warning that the core has lost its
/// vnodes and rejoins the cluster. `member` is the worker's name in its cluster, if it is in one.
fn log_restart(member: Option<&str>, worker: u16, reason: &StopReason, restarted: iris_worker::Restarted) {
    if *reason == StopReason::Rejoin {
        return tracing::info!(
            member,
            worker,
            "a worker begins anew, because another region rejoins after its restore"
        );
    }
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

/// The parts of a core. Their threads stop when this value is dropped, also after an error.
pub(super) struct Parts {
    /// The part that carries out the commands of operators. It passes them on to the owners of their vnodes.
    pub(super) first: Arc<Core>,
    /// All parts, beginning with `first`.
    pub(super) all: Vec<Arc<Core>>,
    pub(super) gate: Arc<Gate>,
    pub(super) clock: Arc<Timekeeper>,
    /// Way to the other regions, whose threads have to run as long as the parts.
    pub(super) regions: Option<Regions>,
    /// Thread that watches the format of the data.
    pub(super) watch: Maintenance,
}

impl Parts {
    fn new(first: Arc<Core>, gate: Arc<Gate>, clock: Arc<Timekeeper>) -> Self {
        gate.add(&first);
        Self {
            all: vec![Arc::clone(&first)],
            first,
            gate,
            clock,
            regions: None,
            watch: Maintenance::default(),
        }
    }

    fn add(&mut self, part: Arc<Core>) {
        self.gate.add(&part);
        self.all.push(part);
    }

    /// Returns the function that answers the questions of other cores: those about an upgrade, and those of a rejoin.
    pub(super) fn question_handler(&self) -> QuestionHandler {
        match &self.regions {
            Some(regions) => Arc::clone(&regions.answers).handler(self.gate.handler()),
            None => self.gate.handler(),
        }
    }
}

impl Drop for Parts {
    fn drop(&mut self) {
        self.all.iter().for_each(|part| part.stop());
    }
}

/// Returns a handler for the events of `parts` parts. It passes `Ready` and `Drained` to `report` only when the last part
/// has sent them, and other events at once.
fn report_together(parts: usize, report: impl Fn(CoreEvent) + Send + Sync + 'static) -> EventHandler {
    let (starting, draining) = (AtomicUsize::new(parts), AtomicUsize::new(parts));
    Arc::new(move |event| match event {
        CoreEvent::Ready if starting.fetch_sub(1, Ordering::SeqCst) > 1 => {}
        CoreEvent::Drained if draining.fetch_sub(1, Ordering::SeqCst) > 1 => {}
        event => report(event),
    })
}
