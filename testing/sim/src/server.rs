//! The simulated server process: edge machines, and workers with a common storage.

#![deny(clippy::wildcard_enum_match_arm)]

mod cells;
mod counters;
mod edge;
mod members;
mod operators;
mod overload;
mod promises;
mod recording;
mod records;
mod restart;
mod restored_cells;
mod routes;
mod worker_messages;
mod worker_turn;

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use iris_checkers::Observation;
use iris_edge::{CoreBatch, EdgeMachine, Now};
use iris_link::{Routes, ToCore, ToEdge};
use iris_protocol::server::ServerConfig;
use iris_protocol::{Capabilities, ServerLimits, Versions};
use iris_server_limits::HOME_KEPT_MS;
use iris_store::Engine;
use iris_types::placement::VnodeCount;
use iris_types::request::{ConnectionId, RequestId};
use iris_types::{CellId, UserId, VnodeId};
use iris_worker::{
    Call, CallId, CallQueue, Generation, Input, Pacing, Placement, SharedCache, StopReason, Worker,
    WorkerConfig, WorkerIndex, WorkerLimits, execute,
};

pub(crate) use self::counters::ServerCounters;
use self::members::Cluster;
pub(crate) use self::members::MemberFault;
use crate::Options;
use crate::network::LinkId;
use crate::storage::Opened;
use crate::world::{Event, World};

/// Time in milliseconds for which the server deletes no expired data after its clock has jumped by days. It is short
/// here, because a run takes only seconds.
const SETTLING_MS: u64 = 300;
/// Pacing of the members of a cluster: that of a database, with sizes that the few rows of a simulation reach.
const SMALL_PACING: Pacing = Pacing {
    busy_chunk_bytes: 1_000,
    flush_bytes: 4_000,
    merge_bytes: 2_000,
    cached_run_bytes_max: 1_000,
    ..Pacing::DATABASE
};
/// Lifetime of a token in milliseconds.
const TOKEN_LIFE_MS: u64 = 24 * 3_600_000;

/// The server, with all processes that it has one after the other. `life` is the number of the current process.
pub(crate) struct Server {
    pub(crate) life: u32,
    process: Option<Process>,
    config: Arc<ServerConfig>,
    vnodes: VnodeCount,
    placement: Placement,
    limits: WorkerLimits,
    pub(crate) skew_ms: i64,
    /// Time until which nothing gets from one cell to another, for each direction that has been cut.
    pub(crate) cut_until: BTreeMap<(CellId, CellId), u64>,
    pub(crate) counters: ServerCounters,
    /// Cells whose members do not start, because they wait for a restore.
    lost_cells: BTreeSet<CellId>,
    /// The vnodes that members have served at some time.
    begun_vnodes: BTreeSet<(CellId, VnodeId)>,
    /// `true` once a cell has been restored.
    follows_marks: bool,
    /// The generation that the last restore of a single cell has begun.
    generation: Generation,
    pub(crate) records: records::Records,
}

/// The state of a running server process.
struct Process {
    /// Storage of each cell.
    opened: Vec<Opened>,
    cache: SharedCache,
    /// In a cluster, each process that a member has had is a worker of its own.
    workers: Vec<Worker>,
    /// `None` if the workers are one server.
    cluster: Option<Cluster>,
    ready: BTreeSet<usize>,
    drained: BTreeSet<usize>,
    is_draining: bool,
    read_only: bool,
    edges: BTreeMap<LinkId, EdgeMachine>,
    gathered: CoreBatch,
    /// Queues of the workers. Only worlds with overload use them.
    mailboxes: overload::Mailboxes,
    /// Time at which the last message arrives in the queue to each worker. Later messages must not arrive earlier.
    to_worker_at: Vec<u64>,
    to_edge_at: Vec<u64>,
    /// The last push for each connection whose event loop has a full queue.
    full_inboxes: BTreeMap<ConnectionId, ToEdge>,
    tick_at: Option<u64>,
    /// Workers that a defect has stopped and that have not been restarted yet.
    stopped: BTreeMap<usize, StopReason>,
    /// Calls of workers that are still being executed. A worker cannot be restarted before its calls have ended.
    unfinished_calls: BTreeSet<(usize, CallId)>,
    /// Inputs for stopped workers. They are handled after the restart.
    queued_for_restart: Vec<(usize, Input)>,
    /// Requests that only read data and have no answer yet.
    reads: BTreeSet<(ConnectionId, RequestId)>,
    /// Users of the connections that have sent messages or changes of groups.
    authors: BTreeMap<ConnectionId, UserId>,
    promises: promises::Promises,
    /// Revocations of tokens that have no answer yet, by their number: the user, and the date up to which tokens are
    /// revoked.
    revocations: BTreeMap<u64, (UserId, u64)>,
    /// Users whose homes an operator has asked for, by the id of the question.
    asked_homes: BTreeMap<u64, UserId>,
}

/// Returns the pacing of the workers. With large groups, a chunk takes only one or two key events or messages to groups.
fn pacing(options: &Options) -> Pacing {
    let pacing = if options.is_cluster() { SMALL_PACING } else { Pacing::FILES };
    if options.large_groups {
        Pacing { large_decision_bytes: 800, large_rows_per_chunk_bytes: 1_200, ..pacing }
    } else {
        pacing
    }
}

impl Server {
    pub(crate) fn new(options: &Options) -> Self {
        let versions = if options.server_version_1 { Versions::ONLY_1 } else { Versions::ALL };
        let limits =
            ServerLimits { window_entries_max: options.push_window_entries, ..ServerLimits::default() };
        let worker_limits = WorkerLimits {
            chunk_bytes_max: 6_000,
            gathered_bytes_max: options.uncommitted_bytes_max,
            waiting_max: options.waiting_max,
            message_reads_max: options.message_reads_max,
            readers: iris_server_limits::READERS_MIN,
            stream_backlog_max: options.stream_backlog_max,
            cell_queue_bytes_max: options.cell_queue_bytes_max,
            flush_bytes: options.flush_bytes,
            flush_interval_ms: options.flush_interval_ms,
            state_cache_bytes: options.state_cache_bytes,
            log_tail_bytes_max: options.log_tail_bytes_max,
            waits_for_recipient: options.waits_for_recipient,
            body_copies_bytes_max: options.body_copies_bytes_max,
            acknowledge_interval_ms: options.acknowledge_interval_ms,
            ride_ms: options.acknowledge_interval_ms,
            settling_ms: SETTLING_MS,
            critical_direct_conversations: options.critical_directs,
            refuses_unknown_users: options.refuses_unknown,
            first_keys: options.holds_first_keys.then_some(|secret| {
                iris_e2ee::InvitationSecret::from_bytes(secret).invitation(true).encode()
            }),
            pacing: pacing(options),
            home_kept_ms: if options.keeps_homes { HOME_KEPT_MS } else { 10 * options.cell_delay_ms },
            ..WorkerLimits::default()
        };
        Self {
            life: 0,
            process: None,
            config: Arc::new(ServerConfig { versions, capabilities: Capabilities::ALL, limits }),
            vnodes: VnodeCount::new(options.vnodes).unwrap_or_else(|| unreachable!("from 1 to 65,536")),
            placement: Placement::spread(options.workers),
            limits: worker_limits,
            skew_ms: 0,
            cut_until: BTreeMap::new(),
            counters: ServerCounters::default(),
            lost_cells: BTreeSet::new(),
            begun_vnodes: BTreeSet::new(),
            follows_marks: false,
            generation: Generation(0),
            records: records::Records::default(),
        }
    }

    pub(crate) fn is_up(&self) -> bool {
        self.process.is_some()
    }

    /// Returns `true` if the server accepts connections: all workers are ready, a restore is complete, and it is not being
    /// stopped.
    pub(crate) fn accepts(&self) -> bool {
        self.process.as_ref().is_some_and(|process| !process.is_draining)
            && !self.is_starting()
            && !self.records.are_pending()
    }

    pub(crate) fn is_starting(&self) -> bool {
        self.process
            .as_ref()
            .is_some_and(|process| process.cluster.is_none() && process.ready.len() < process.workers.len())
    }

    pub(crate) fn is_read_only(&self) -> bool {
        self.process.as_ref().is_some_and(|process| process.read_only)
    }

    /// Returns the number of requests that are waiting in the workers. At the end it must be 0.
    pub(crate) fn waiting(&self) -> u64 {
        let waiting =
            |process: &Process| process.running().map(|(_, worker)| worker.statistics().waiting).sum();
        self.process.as_ref().map_or(0, waiting)
    }

    /// Returns the storage of each cell, or none if the server is down.
    pub(crate) fn engines(&self) -> impl Iterator<Item = &Engine> {
        self.process.iter().flat_map(|process| &process.opened).map(|opened| &opened.engine)
    }

    pub(crate) fn final_counters(&mut self) -> ServerCounters {
        if let Some(process) = &self.process {
            process.workers.iter().for_each(|worker| self.counters.take(worker.statistics()));
        }
        self.counters.clone()
    }

    fn worker_of(&self, vnode: VnodeId) -> usize {
        usize::from(self.placement.worker_of(vnode).0)
    }

    /// Returns the index of the worker that has to handle a message from the edge.
    fn route(&self, message: &ToCore) -> usize {
        self.worker_of(message.home(self.vnodes))
    }
}

impl World {
    pub(crate) fn start_server(&mut self, life: u32) {
        if life != self.server.life || self.server.is_up() {
            return;
        }
        self.recorder.note(|| format!("server life {life} starts"));
        self.server.counters.starts += 1;
        let seed = self.random.u64(..);
        let opened =
            match [&self.storage].into_iter().chain(&self.other_storages).map(|one| one.open(seed)).collect()
            {
                Ok(opened) => opened,
                Err(reason) => return self.start_failed(&reason),
            };
        if self.storage.is_power_off() {
            return self.crash_server(true);
        }
        let cluster = self.options.is_cluster().then(|| Cluster::new(self.server.vnodes, self.all_cells()));
        let fixed = if cluster.is_some() { 0 } else { self.options.workers };
        let (wall, monotonic) = (self.wall(self.server.skew_ms), self.monotonic());
        let cache = SharedCache::new(40_000);
        let mut worker = |index| {
            Worker::new(self.worker_config(CellId(0), index), wall, monotonic)
                .with_restored(Arc::clone(&self.server.records.removals))
        };
        let workers: Vec<_> = (0..fixed).map(|index| worker(index).with_block_cache(cache.clone())).collect();
        let count = workers.len();
        self.server.process = Some(Process {
            opened,
            cache,
            workers,
            cluster,
            ready: BTreeSet::new(),
            drained: BTreeSet::new(),
            is_draining: false,
            read_only: false,
            edges: BTreeMap::new(),
            gathered: CoreBatch::default(),
            mailboxes: overload::Mailboxes::new(count),
            to_worker_at: vec![0; count],
            to_edge_at: vec![0; count],
            full_inboxes: BTreeMap::new(),
            tick_at: None,
            stopped: BTreeMap::new(),
            unfinished_calls: BTreeSet::new(),
            queued_for_restart: Vec::new(),
            reads: BTreeSet::new(),
            authors: BTreeMap::new(),
            promises: promises::Promises::default(),
            revocations: BTreeMap::new(),
            asked_homes: BTreeMap::new(),
        });
        self.schedule(self.now + 50, Event::Maintain { life });
        for worker in 0..count {
            self.worker_turn(worker);
        }
        (fixed..self.options.workers * self.options.cells).for_each(|number| self.start_member(life, number));
    }

    /// Ends the server process like `kill -9`. If `power` is `true`, also simulates a power cut, which loses data that
    /// was not synced.
    pub(crate) fn crash_server(&mut self, power: bool) {
        let life = self.server.life;
        self.recorder.note(|| format!("server life {life} ends, power cut: {power}"));
        self.server.counters.crashes += 1;
        if self.server.is_starting() || self.server.process.is_none() {
            self.server.counters.crashes_while_starting += 1;
        }
        self.end_process(power);
    }

    pub(crate) fn tell_worker(&mut self, life: u32, worker: usize, input: Input) {
        if life != self.server.life
            || !self.server.process.as_ref().is_some_and(|process| process.runs(worker))
        {
            return;
        }
        // The server is down, or the worker has stopped and handles the input after its restart.
        let Some(input) = self.queue_for_restart(worker, input) else { return };
        self.observe_input(&input);
        let (wall, monotonic) = (self.wall_of(self.server.cell_of(worker)), self.monotonic());
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let machine = &mut process.workers[worker];
        // A panic of a worker counts as a defect, as in the threads of the core.
        if catch_unwind(AssertUnwindSafe(|| machine.handle(input, wall, monotonic))).is_err() {
            machine.defect("a panic");
        }
        self.worker_turn(worker);
        self.restart_worker(worker);
    }

    pub(crate) fn execute(&mut self, life: u32, worker: usize, id: CallId, call: Call) {
        if life != self.server.life {
            return;
        }
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let slow_ms = if call.queue() == CallQueue::Read { self.options.slow_read_ms_max } else { 0 };
        let is_heartbeat = call.queue() == CallQueue::Heartbeat;
        let cell = process.cell_of(worker);
        let opened = &process.opened[usize::from(cell.0)];
        let result = execute(call, &opened.engine, &process.cache);
        let observed = opened.observed.take();
        process.promises.durable_chunks += observed.len();
        if self.encryption.is_on {
            observed.iter().for_each(|chunk| self.encryption.observe_chunk(cell, chunk.bytes()));
        } else {
            observed.into_iter().for_each(|chunk| chunk.record(cell, &mut self.recorder));
        }
        if self.storage.is_power_off() {
            return self.crash_server(true);
        }
        let delay = self.random.u64(0..=self.options.disk_ms_max / 2 + 1 + slow_ms);
        self.schedule(self.now + delay, Event::Done { life, worker, id, result, is_heartbeat });
    }

    pub(crate) fn server_tick(&mut self, life: u32) {
        if life != self.server.life {
            return;
        }
        let now = self.server_now();
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        // This timer was replaced by one for another time.
        if process.tick_at != Some(now.monotonic.0) {
            return;
        }
        process.tick_at = None;
        let due: Vec<LinkId> = process
            .edges
            .iter()
            .filter(|(_, machine)| machine.deadline().is_some_and(|at| at <= now.monotonic))
            .map(|(link, _)| *link)
            .collect();
        let is_late =
            |(_, worker): &(usize, &Worker)| worker.deadline().is_some_and(|at| at <= now.monotonic);
        let late: Vec<usize> = process.running().filter(is_late).map(|(index, _)| index).collect();
        self.routes_tick();
        for link in due {
            if let Some(machine) =
                self.server.process.as_mut().and_then(|process| process.edges.get_mut(&link))
            {
                machine.handle_deadline(now);
                self.flush_edge(link);
            }
        }
        for worker in late {
            self.tell_worker(life, worker, Input::Tick);
        }
        self.schedule_server_tick();
    }

    /// Does the regular maintenance of the storage, for which the real server has a thread.
    pub(crate) fn maintain(&mut self, life: u32) {
        if life != self.server.life {
            return;
        }
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        for Opened { local, .. } in &process.opened {
            // If this fails, the storage also refuses the next append, which reports the error.
            let _ = local.write_mark();
            let _ = local.prepare_segment();
        }
        let is_low = process.opened[0].local.free_space().is_ok_and(|space| space.low);
        if self.storage.is_power_off() {
            return self.crash_server(true);
        }
        let changed = is_low != process.read_only;
        process.read_only = is_low;
        let workers = process.workers.len();
        if changed {
            self.recorder.observe(Observation::Full { is: is_low });
            self.recorder.observe(Observation::ReadOnly { on: is_low });
            (0..workers).for_each(|worker| self.tell_worker(life, worker, Input::ReadOnly(is_low)));
        }
        self.follow_marks(life);
        self.repeat_next_record();
        let pause = self.random.u64(40..120);
        self.schedule(self.now + pause, Event::Maintain { life });
    }

    fn worker_config(&mut self, cell: CellId, index: u16) -> WorkerConfig {
        let mut seed = [0; 32];
        self.random.fill(&mut seed);
        WorkerConfig {
            vnodes: self.server.vnodes,
            cells: self.cells_of(cell),
            placement: self.server.placement,
            index: WorkerIndex(index),
            limits: self.server.limits,
            seed,
        }
    }

    fn start_failed(&mut self, reason: &str) {
        self.recorder.note(|| format!("the engine does not open: {reason}"));
        let excused = self.storage.explains_refused_start();
        if !excused {
            let reason = reason.to_owned();
            self.defect(|| format!("a start is refused after an ordinary crash: {reason}"));
        }
        let power = self.storage.is_power_off();
        self.crash_server(power);
    }

    fn end_process(&mut self, power: bool) {
        if let Some(process) = self.server.process.take() {
            process.workers.iter().for_each(|worker| self.server.counters.take(worker.statistics()));
            if process.read_only {
                self.recorder.observe(Observation::Full { is: false });
                self.recorder.observe(Observation::ReadOnly { on: false });
            }
        }
        self.storage.restart(power);
        self.other_storages.iter_mut().for_each(|storage| storage.restart(power));
        self.server.life += 1;
        let ends: Vec<LinkId> =
            self.network.links.iter().filter(|(_, link)| link.server_open).map(|(id, _)| *id).collect();
        for id in ends {
            let delay = self.random.u64(0..1_500);
            if let Some(link) = self.network.links.get_mut(&id) {
                link.server_open = false;
                let at = link.to_device(self.now, delay);
                self.schedule(at, Event::DeviceSees { link: id });
            }
            self.network.remove_closed(id);
        }
        let delay = self.random.u64(5..1_000);
        self.schedule(self.now + delay, Event::ServerStart { life: self.server.life });
    }

    fn server_now(&self) -> Now {
        Now { wall: self.wall(self.server.skew_ms), monotonic: self.monotonic() }
    }

    fn schedule_server_tick(&mut self) {
        let (life, now) = (self.server.life, self.now);
        // The server is down.
        let Some(process) = &mut self.server.process else { return };
        let edges = process.edges.values().filter_map(EdgeMachine::deadline);
        let workers = process.running().filter_map(|(_, worker)| worker.deadline());
        let routes = process.cluster.iter().flat_map(|cluster| &cluster.routes).filter_map(Routes::deadline);
        // No machine has a timer.
        let Some(deadline) = edges.chain(workers).chain(routes).min() else { return };
        let at = deadline.0.max(now + 1);
        if process.tick_at.is_none_or(|planned| planned > at) {
            process.tick_at = Some(at);
            self.schedule(at, Event::ServerTick { life });
        }
    }
}
