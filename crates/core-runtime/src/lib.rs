//! The core: threads that run workers and the storage engine.
//!
//! One thread per worker runs the worker. Other threads carry out the worker's calls, so that a flush or a merge never
//! delays a commit. The core decides nothing: `iris-worker` and `iris-vnode` decide what is allowed, durable and sent.
//!
//! - [`Core`]: the running core; [`CoreConfig`]: its configuration; [`CoreEvent`]: what it reports.

#![forbid(unsafe_code)]

mod call_queues;
mod cells;
mod driver;
mod edges;
mod event;
mod isolations;
mod loads;
mod mailbox;
mod members;
mod notifications;
mod router;
mod spans;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::io::ErrorKind;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::thread::JoinHandle;

use iris_link::{CoreLink, EdgeLink, LinkedCore, Routed, ToCore};
use iris_store::Engine;
use iris_types::load::Load;
use iris_types::placement::{Cells, VnodeCount};
use iris_types::request::TokenInfo;
use iris_types::traces::Tracer;
use iris_types::{CellId, Format, Monotonic, Timestamp, UserId};
use iris_worker::account::AccountCall;
use iris_worker::{
    AdminAnswer, AdminCommand, AdminId, Lift, Placement, Restarted, RestoredRemovals, Revocation,
    SettledClock, SharedCache, Statistics, StopReason, WorkerConfig, WorkerIndex, WorkerLimits,
};

use crate::call_queues::CallQueues;
pub use crate::cells::CellSender;
use crate::driver::Driver;
use crate::edges::Edges;
use crate::event::Event;
pub use crate::isolations::{
    DEVICE_CHANGES_TO_REPEAT, IsolationReply, REVOCATIONS_TO_REPEAT, registers_to_repeat,
};
use crate::isolations::{Isolations, Order};
use crate::mailbox::Mailbox;
use crate::members::ClusterState;
pub use crate::members::{Member, PacketSender};
pub use crate::notifications::{NotificationHandler, NotificationWork, TestReply};
use crate::router::Router;

/// Function that returns the current time of both clocks: the wall clock, and the monotonic clock.
pub type CoreClock = Arc<dyn Fn() -> (Timestamp, Monotonic) + Send + Sync>;

/// Function that is called with each event of the core, on one of the core's threads. It must not block.
pub type EventHandler = Arc<dyn Fn(CoreEvent) + Send + Sync>;

/// Function that is called with each committed revocation, on the thread of a worker. It must not block.
pub type RevocationHandler = Box<dyn Fn(Revocation) + Send + Sync>;

/// Configuration of a core.
pub struct CoreConfig {
    /// Format of the data. The workers write no newer one until [`Core::raise_format`].
    pub format: Format,
    pub vnodes: VnodeCount,
    pub cells: Cells,
    /// Way to the other cells. `None` if there are none, or if the core only runs for a command.
    pub to_cells: Option<CellSender>,
    /// Number of workers. Each has its own thread and its own log.
    pub workers: u16,
    /// Number of threads in each of the two pools that read runs: one for decisions, and one for pages.
    pub readers: usize,
    pub limits: WorkerLimits,
    pub engine: Engine,
    /// Bytes of decoded run blocks that are kept in memory, for all workers together.
    pub block_cache_bytes: usize,
    /// Further bytes of that cache for index blocks.
    pub index_cache_bytes: usize,
    /// One random seed for each worker, from which the worker generates unique names for its logs, chunks and runs.
    pub seeds: Vec<[u8; 32]>,
    pub clock: CoreClock,
    /// The settled time of the data, which each worker continues.
    pub settled: SettledClock,
    /// Links to the event loops of the edge in this process, indexed by the number of the loop. Empty if the process
    /// has no edge.
    pub edges: Vec<Arc<dyn EdgeLink>>,
    pub report: EventHandler,
    /// Receiver of the spans of sampled messages. `None` if tracing is off.
    pub tracer: Option<Tracer>,
    /// Configuration for joining a cluster. If it is set, the core has one worker, whatever `workers` says. `None` for
    /// a core that runs alone and owns all vnodes.
    pub member: Option<Member>,
}

/// A change in the state of a running core, which is reported to the handler in `CoreConfig::report`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CoreEvent {
    /// All workers have finished their start, and process requests.
    Ready,
    /// All workers have committed and flushed everything after [`Core::drain`].
    Drained,
    /// A worker has stopped because of a defect, or has lost its vnodes to other members, and is starting again.
    Restarted { worker: u16, reason: StopReason, restarted: Restarted },
    /// A worker has stopped and does not start again. The process has to exit.
    Stopped(StopReason),
}

/// A running core. Its threads stop when this value is dropped.
pub struct Core {
    router: Router,
    cells: Cells,
    clock: CoreClock,
    shared: Arc<CoreState>,
    threads: Mutex<Vec<JoinHandle<()>>>,
}

/// State that the threads of a core share.
pub(crate) struct CoreState {
    pub(crate) mailboxes: Vec<Arc<Mailbox<Event>>>,
    pub(crate) edges: Arc<Edges>,
    pub(crate) cluster: ClusterState,
    pub(crate) to_cells: Option<CellSender>,
    pub(crate) call_queues: CallQueues,
    block_cache: SharedCache,
    tracer: Option<Tracer>,
    /// Format with which the workers start.
    first_format: Format,
    first_clock: SettledClock,
    restored: Arc<RestoredRemovals>,
    pub(crate) statistics: Vec<Mutex<Statistics>>,
    pub(crate) isolations: Mailbox<Order>,
    pub(crate) on_revocation: OnceLock<RevocationHandler>,
    pub(crate) on_notification: OnceLock<NotificationHandler>,
    answers: Mutex<BTreeMap<AdminId, AdminReply>>,
    next_admin: AtomicU64,
}

/// Function that is called once, with the answer to an operator's command.
pub type AdminReply = Box<dyn FnOnce(AdminAnswer) + Send>;

impl Core {
    /// Starts the threads of the core. Each worker begins to take over its vnodes.
    ///
    /// # Errors
    /// The system's error if a thread cannot be started, the engine's if the isolations cannot be read, or
    /// `InvalidInput` if [`CoreConfig::seeds`] has fewer values than there are workers.
    pub fn start(config: CoreConfig) -> std::io::Result<Arc<Self>> {
        let placement = Placement::spread(if config.member.is_some() { 1 } else { config.workers });
        let workers = placement.workers();
        if config.seeds.len() < usize::from(workers) {
            return Err(std::io::Error::new(ErrorKind::InvalidInput, "a worker without a seed"));
        }
        let mailbox = |_| Arc::new(Mailbox::new());
        let shared = Arc::new(CoreState {
            mailboxes: (0..workers).map(mailbox).collect(),
            edges: Arc::new(Edges::new(config.edges)),
            cluster: ClusterState::new(config.member.is_some()),
            to_cells: config.to_cells,
            call_queues: CallQueues::new(workers),
            block_cache: SharedCache::with_index_room(config.block_cache_bytes, config.index_cache_bytes),
            tracer: config.tracer,
            first_format: config.format,
            first_clock: config.settled,
            restored: Arc::new(iris_worker::read_restored(&config.engine).map_err(std::io::Error::other)?),
            statistics: (0..workers).map(|_| Mutex::default()).collect(),
            isolations: Mailbox::new(),
            on_revocation: OnceLock::new(),
            on_notification: OnceLock::new(),
            answers: Mutex::default(),
            next_admin: AtomicU64::new(1),
        });
        shared.edges.raise_format(config.format);
        let isolations = Isolations::read(&config.engine, &shared).map_err(std::io::Error::other)?;
        let mut threads = call_queues::start(&shared, config.readers, &config.engine, &config.report)?;
        threads.push(spawn("isolations".to_owned(), &config.report, move || isolations.run())?);
        let progress = Arc::new(driver::Progress::new(workers, Arc::clone(&config.report)));
        for ((index, mailbox), seed) in (0..workers).zip(&shared.mailboxes).zip(config.seeds) {
            let worker_config = WorkerConfig {
                vnodes: config.vnodes,
                cells: config.cells,
                placement,
                index: WorkerIndex(index),
                limits: config.limits,
                seed,
            };
            let (mailbox, shared) = (Arc::clone(mailbox), Arc::clone(&shared));
            let (clock, progress) = (Arc::clone(&config.clock), Arc::clone(&progress));
            let driver =
                Driver::new((worker_config, config.member.clone()), mailbox, shared, clock, progress);
            threads.push(spawn(format!("worker-{index}"), &config.report, move || driver.run())?);
        }
        let router = Router { vnodes: config.vnodes, placement };
        Ok(Arc::new(Self {
            router,
            cells: config.cells,
            clock: config.clock,
            shared,
            threads: Mutex::new(threads),
        }))
    }

    /// Returns the number of vnodes in the whole deployment.
    #[must_use]
    pub const fn vnodes(&self) -> VnodeCount {
        self.router.vnodes
    }

    /// Returns the cells, as this core's cell sees them.
    #[must_use]
    pub const fn cells(&self) -> Cells {
        self.cells
    }

    /// Revokes one token, and closes the connections that use it. Calls `reply` once the revocation is durable.
    pub fn revoke_token(&self, user: UserId, token: &TokenInfo, reply: AdminReply) {
        let command =
            AdminCommand::RevokeToken { user: user.clone(), token: token.id, expires_at: token.expires_at };
        self.administer(&user, command, reply);
    }

    /// Reads the list of the user's devices, and calls `reply` with it.
    pub fn list_devices(&self, user: UserId, reply: AdminReply) {
        self.administer(&user.clone(), AdminCommand::ListDevices { user }, reply);
    }

    /// Reads or changes a user's account for an operator. Calls `reply` once the change is durable.
    pub fn call_account(&self, user: UserId, call: AccountCall, reply: AdminReply) {
        self.administer(&user.clone(), AdminCommand::of_account_call(user, call), reply);
    }

    /// Carries out `order`, if any, for the home of a user, and calls `reply` with its state.
    pub fn call_home(&self, user: UserId, order: Option<iris_worker::MoveOrder>, reply: AdminReply) {
        self.administer(&user.clone(), AdminCommand::Home { user, order }, reply);
    }

    /// Sends a message again that `user` has sent in a lost region, and calls `reply` once it is durable.
    pub fn send_for(&self, user: UserId, send: iris_types::request::SendMessage, reply: AdminReply) {
        let command = iris_worker::GroupCommand::Send(Box::new(send));
        self.administer(&user.clone(), AdminCommand::Groups { user, command }, reply);
    }

    /// Revokes tokens or a device again, because the restore of a backup has undone their revocation. Calls `reply`
    /// once that is durable.
    pub fn repeat_revocation(&self, revocation: Revocation, reply: AdminReply) {
        self.administer(&revocation.user.clone(), AdminCommand::of_revocation(revocation), reply);
    }

    /// Sets the function that is called with each revocation from now on, after it is committed and before its request
    /// is answered. Does nothing if a handler is set already.
    pub fn report_revocations(&self, handler: RevocationHandler) {
        self.shared.on_revocation.get_or_init(|| handler);
    }

    /// Sets the function that sends notifications from now on. Does nothing if a handler is set already.
    pub fn notify_with(&self, handler: NotificationHandler) {
        self.shared.on_notification.get_or_init(|| handler);
    }

    /// Reads the stored isolations now, and calls `reply` with them. The workers apply them to all later requests.
    pub fn read_isolations(&self, reply: IsolationReply) {
        // If the core has stopped, `reply` is dropped.
        let _ = self.shared.isolations.push_internal(Order::Read(reply));
    }

    /// Removes the isolations that `lift` names from the store, and calls `reply` with the removed ones.
    pub fn lift_isolations(&self, lift: Lift, reply: IsolationReply) {
        // If the core has stopped, `reply` is dropped.
        let _ = self.shared.isolations.push_internal(Order::Lift(lift, reply));
    }

    /// Replaces the rates at which a person and a bot may send, and the greatest size of groups.
    pub fn set_limits(
        &self,
        messages: iris_worker::Rate,
        bot_messages: iris_worker::Rate,
        group_members_max: usize,
    ) {
        self.send_to_all_workers(|| Event::Limits { messages, bot_messages, group_members_max });
    }

    /// Replaces the quotas for files.
    pub fn set_file_quota(&self, quota: iris_worker::FileQuota) {
        self.send_to_all_workers(|| Event::FileQuota(quota));
    }

    /// Replaces the number of days for which messages are kept. `None` keeps them for ever.
    pub fn set_retention(&self, days: Option<u32>) {
        self.send_to_all_workers(|| Event::Retention(days));
    }

    /// Replaces the workers' settled clock, because an operator has confirmed the wall clock.
    pub fn set_clock(&self, clock: &SettledClock) {
        self.send_to_all_workers(|| Event::Clock(clock.clone()));
    }

    /// Lets the workers write `format`, which the register `cell` has to name already.
    pub fn raise_format(&self, format: Format) {
        self.send_to_all_workers(|| Event::Format(format));
        self.shared.edges.raise_format(format);
    }

    /// Tells the workers all cells to which no link is open, so that they refuse the reads that need one of them.
    pub fn set_silent_cells(&self, cells: &BTreeSet<CellId>) {
        self.send_to_all_workers(|| Event::SilentCells(cells.clone()));
    }

    /// Tells the workers the mark of restores that the cell's register has. Repeat this for as long as the core runs.
    pub fn follow_restores(&self, mark: iris_worker::rejoin::RestoreMark) {
        self.send_to_all_workers(|| Event::Restores(mark));
    }

    /// Tells the workers to stop using the previous data key. Their engine has to write with the new one already.
    pub fn rekey(&self, order: &iris_worker::Rekey) {
        self.send_to_all_workers(|| Event::Rekey(order.clone()));
    }

    /// Tells the workers that the disk is nearly full (`on`), or has enough space again.
    pub fn set_read_only(&self, on: bool) {
        self.send_to_all_workers(|| Event::ReadOnly(on));
    }

    /// Starts a drain: the workers refuse new requests, and commit and flush everything. [`CoreEvent::Drained`] is
    /// reported when all have finished.
    pub fn drain(&self) {
        self.send_to_all_workers(|| Event::Drain);
    }

    /// Stops all threads immediately, without a flush. Everything that was acknowledged is durable.
    pub fn stop(&self) {
        self.shared.close();
        let threads = std::mem::take(&mut *lock(&self.threads));
        for thread in threads {
            // A panic of the thread was already reported.
            let _ = thread.join();
        }
    }

    /// Returns the counters of each worker, from the end of its last turn.
    #[must_use]
    pub fn statistics(&self) -> Vec<Statistics> {
        self.shared.statistics.iter().map(|statistics| lock(statistics).clone()).collect()
    }

    fn now(&self) -> Monotonic {
        (self.clock)().1
    }

    fn administer(&self, user: &UserId, command: AdminCommand, reply: AdminReply) {
        let id = self.shared.new_admin_id();
        lock(&self.shared.answers).insert(id, reply);
        let worker = self.router.of_user(user);
        let told = self
            .shared
            .mailbox(worker)
            .is_some_and(|mailbox| mailbox.push_internal(Event::Admin { id, command }).is_ok());
        if !told {
            let refusal = iris_types::ErrorCode::Draining.into();
            self.shared.answer_admin(id, AdminAnswer::Refused(refusal));
        }
    }

    fn send_to_all_workers(&self, event: impl Fn() -> Event) {
        for mailbox in &self.shared.mailboxes {
            // The mailbox is closed only if the worker has stopped, and that was already reported.
            let _ = mailbox.push_internal(event());
        }
    }
}

impl CoreLink for Core {
    fn submit(&self, batch: &mut Vec<ToCore>) {
        self.router.submit(batch, &self.shared.mailboxes, self.now());
    }

    fn room(&self) -> usize {
        self.shared.load_report().room as usize
    }

    fn format(&self) -> Format {
        self.shared.edges.format()
    }

    fn highest_load(&self) -> Load {
        self.shared.load_report().load
    }

    fn load_for(&self, message: &ToCore) -> Load {
        let mailbox = self.shared.mailbox(self.router.worker_of(message));
        mailbox.map_or_else(Load::default, |mailbox| mailbox.with_intake(|intake| intake.load()))
    }
}

impl LinkedCore for Core {
    fn connect_edge(&self, link: Arc<dyn EdgeLink>) -> u32 {
        self.shared.edges.connect(link)
    }

    fn disconnect_edge(&self, edge: u32) {
        self.shared.edges.disconnect(edge);
    }

    fn submit_routed(&self, batch: &mut Vec<Routed>) {
        self.router.submit(batch, &self.shared.mailboxes, self.now());
    }
}

impl Drop for Core {
    fn drop(&mut self) {
        self.stop();
    }
}

impl CoreState {
    pub(crate) fn mailbox(&self, worker: WorkerIndex) -> Option<&Arc<Mailbox<Event>>> {
        self.mailboxes.get(usize::from(worker.0))
    }

    /// Sends an event to a worker of this process. If that worker has ended, the event is dropped: the sender repeats it,
    /// or the process is about to end.
    pub(crate) fn send_to_worker(&self, to: WorkerIndex, event: Event) {
        if let Some(mailbox) = self.mailbox(to) {
            let _ = mailbox.push_internal(event);
        }
    }

    pub(crate) fn new_admin_id(&self) -> AdminId {
        AdminId(self.next_admin.fetch_add(1, Ordering::Relaxed))
    }

    pub(crate) fn answer_admin(&self, id: AdminId, answer: AdminAnswer) {
        let reply = lock(&self.answers).remove(&id);
        if let Some(reply) = reply {
            reply(answer);
        }
    }

    fn close(&self) {
        self.mailboxes.iter().for_each(|mailbox| mailbox.close());
        self.isolations.close();
        self.call_queues.close();
    }
}

/// Locks a mutex, even if another thread has panicked while it held the lock. That is safe in this crate, because each
/// protected value is changed in a single step, and so is never left half updated.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Guard that reports `CoreEvent::Stopped` if it is dropped while its thread panics. Without the report, callers could
/// wait for the dead thread for ever.
struct PanicReporter(EventHandler);

impl Drop for PanicReporter {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let what = "a thread of the core panicked".to_owned();
            (self.0)(CoreEvent::Stopped(StopReason::Defect(what)));
        }
    }
}

/// Starts a thread that reports its panics. The core starts all of its threads with this function.
#[allow(clippy::disallowed_methods)]
pub(crate) fn spawn(
    name: String,
    report: &EventHandler,
    run: impl FnOnce() + Send + 'static,
) -> std::io::Result<JoinHandle<()>> {
    let reporter = PanicReporter(Arc::clone(report));
    std::thread::Builder::new().name(name).spawn(move || {
        let _reporter = reporter;
        run();
    })
}
