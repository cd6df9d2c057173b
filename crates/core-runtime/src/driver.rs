//! Runs a worker on a thread of its own. Passes events to the worker, and carries out its outputs.

use std::collections::{BTreeMap, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use iris_link::{AccountBytes, RestartedVnodes, Routed, ToCore, ToEdge};
use iris_server_limits::INTAKE_PAUSE_MS_MAX;
use iris_types::load::Level;
use iris_types::request::ConnectionId;
use iris_types::{ErrorCode, Monotonic, Timestamp, UserId};
use iris_worker::account::{AccountAnswer, AccountCall};
use iris_worker::{
    AdminAnswer, AdminCommand, AdminId, Input, Output, StopReason, Worker, WorkerConfig, WorkerIndex,
};

use crate::call_queues::Job;
use crate::cells::CellPackets;
use crate::edges::Outbox;
use crate::event::Event;
use crate::isolations::Order;
use crate::mailbox::Mailbox;
use crate::members::{Member, Peers};
use crate::notifications::{NotificationWork, TestReply};
use crate::spans::trace_mailbox;
use crate::{CoreClock, CoreEvent, CoreState, EventHandler, lock};

/// Number of requests in a turn from which on the driver gives priority to results of calls and other internal events. It
/// then carries out the outputs of those events before it passes the requests to the worker, so that the next append to
/// the log is not delayed.
const LONG_TURN_REQUESTS: usize = 64; // layout
/// Text of the defect that is reported when a worker has panicked. It has no details, because the panic itself has
/// already printed its message and location.
const PANIC: &str = "the worker panicked";

/// Counts of the workers that have not finished their start, and of those that have not drained. When a count reaches
/// zero, `report` is called with `CoreEvent::Ready` or `CoreEvent::Drained`.
pub(crate) struct Progress {
    starting: AtomicUsize,
    draining: AtomicUsize,
    report: EventHandler,
}

impl Progress {
    pub(crate) fn new(workers: u16, report: EventHandler) -> Self {
        let workers = usize::from(workers);
        Self { starting: AtomicUsize::new(workers), draining: AtomicUsize::new(workers), report }
    }

    fn count(&self, missing: &AtomicUsize, event: CoreEvent) {
        if missing.fetch_sub(1, Ordering::SeqCst) == 1 {
            (self.report)(event);
        }
    }
}

/// Runs one worker on its thread, and restarts it after a defect.
pub(crate) struct Driver {
    /// Index of the worker among the workers of its `Core`. In a cluster it is always 0, because each member has a
    /// `Core` of its own, and it may differ from the worker's index as a member.
    index: WorkerIndex,
    worker: Worker,
    /// Sender of packets to the other members of the cluster. `None` if the worker is not a member of one.
    peers: Option<Peers>,
    cells: CellPackets,
    /// Queue of events for this worker.
    mailbox: Arc<Mailbox<Event>>,
    shared: Arc<CoreState>,
    clock: CoreClock,
    /// Messages for the edges that the worker has output in the current turn. They are delivered together at its end.
    outbox: Outbox,
    progress: Arc<Progress>,
    /// Vnodes that this worker holds. After a restart, the event loops get this list, and close the connections whose
    /// sessions or requests the worker may have lost.
    vnodes: Arc<RestartedVnodes>,
    /// Number of unfinished calls to the storage engine that have to end before the worker can restart.
    blocking_calls: usize,
    /// Ids of the admin commands that the worker has received and not answered. They are refused if the worker
    /// restarts. An account call from an edge has the address for its answer, an operator's command has `None`.
    admin: BTreeMap<AdminId, Option<ConnectionId>>,
    /// Reason why the worker has stopped. `None` while it runs.
    stopped: Option<StopReason>,
    /// `true` once the worker has finished its first start. Restarts are not counted in [`Progress`].
    has_been_ready: bool,
    has_drained: bool,
    /// Level of overload that the worker was last told.
    level: Level,
    /// `true` while an append takes too long, so that all sends are refused.
    is_stalled: bool,
}

impl Driver {
    pub(crate) fn new(
        (config, member): (WorkerConfig, Option<Member>),
        mailbox: Arc<Mailbox<Event>>,
        shared: Arc<CoreState>,
        clock: CoreClock,
        progress: Arc<Progress>,
    ) -> Self {
        let (index, placement, count) = (config.index, config.placement, config.vnodes);
        let vnodes = count.all().filter(|vnode| placement.worker_of(*vnode) == index).collect();
        let (now, mono) = clock();
        let worker = match &member {
            Some(Member { index, config: member, .. }) => {
                Worker::join(WorkerConfig { index: *index, ..config }, member.clone(), now, mono)
            }
            None => Worker::new(config, now, mono),
        };
        let worker = worker.with_settled_clock(shared.first_clock.clone());
        let worker = worker.with_restored(Arc::clone(&shared.restored));
        let worker = worker.with_sampler(shared.tracer.as_ref().map(|tracer| tracer.sampler));
        Self {
            index,
            worker: worker.with_format(shared.first_format).with_block_cache(shared.block_cache.clone()),
            peers: member.map(Peers::new),
            cells: CellPackets::new(shared.to_cells.clone()),
            mailbox,
            outbox: Outbox::new(Arc::clone(&shared.edges)),
            shared,
            clock,
            progress,
            vnodes: Arc::new(RestartedVnodes::new(vnodes, count)),
            blocking_calls: 0,
            admin: BTreeMap::new(),
            stopped: None,
            has_been_ready: false,
            has_drained: false,
            level: Level::Normal,
            is_stalled: false,
        }
    }

    pub(crate) fn run(mut self) {
        let mailbox = Arc::clone(&self.mailbox);
        let mut internal = VecDeque::new();
        let mut requests = VecDeque::new();
        let mut pause = IntakePause::default();
        let mut measure_at = None;
        self.carry_out();
        while !mailbox.is_closed() {
            let (_, before) = (self.clock)();
            let pause_end = pause.update(self.must_wait(), before);
            let takes = pause_end.is_none() && self.stopped.is_none();
            let stalls_at = self.worker.stalls_at().filter(|_| !self.is_stalled);
            let until =
                [self.worker.deadline(), pause_end, measure_at, stalls_at].into_iter().flatten().min();
            let until = if takes && !requests.is_empty() { Some(before) } else { until };
            let more = (takes && requests.is_empty()).then_some(&mut requests);
            mailbox.take(&mut internal, more, until.map(|until| time_left(until, before)));
            let (now, mono) = (self.clock)();
            measure_at = self.measure_load(now, mono);
            // The result of an append starts the next one. That must not wait until many requests are decided.
            let goes_first = !internal.is_empty() && requests.len() >= LONG_TURN_REQUESTS;
            while let Some(event) = internal.pop_front() {
                self.take(event, now, mono);
            }
            if goes_first {
                self.carry_out();
            }
            while self.stopped.is_none()
                && pause.update(self.must_wait(), mono).is_none()
                && let Some((event, arrived)) = requests.pop_front()
            {
                if let Some(tracer) = &self.shared.tracer {
                    trace_mailbox(tracer, &event, mono.millis_since(arrived), now);
                }
                self.take(event, now, mono);
            }
            if self.worker.deadline().is_some_and(|deadline| deadline <= mono) {
                self.handle(Input::Tick, now, mono);
            }
            if self.watch_storage(mono) {
                measure_at = self.measure_load(now, mono);
            }
            self.carry_out();
            if let Some(tracer) = &self.shared.tracer {
                self.worker.take_spans().for_each(&*tracer.sink);
            }
            self.restart();
            self.publish();
        }
    }

    /// Opens or closes the circuit breaker of the storage. Returns `true` if its state has changed.
    fn watch_storage(&mut self, mono: Monotonic) -> bool {
        let is_stalled = self.worker.stalls_at().is_some_and(|at| at <= mono);
        if is_stalled == std::mem::replace(&mut self.is_stalled, is_stalled) {
            return false;
        }
        self.mailbox.with_intake(|intake| intake.set_stalled(is_stalled));
        if is_stalled {
            tracing::error!(
                worker = self.index.0,
                "the disk completes no write, so new messages are refused"
            );
        } else {
            tracing::warn!(worker = self.index.0, "the disk answers again");
        }
        true
    }

    /// Measures the mailbox, and tells the worker and the edges what has changed. Returns the time by which it has to be
    /// measured again.
    fn measure_load(&mut self, now: Timestamp, mono: Monotonic) -> Option<Monotonic> {
        if self.worker.is_starting() {
            self.mailbox.with_intake(|intake| intake.excuse_interval());
        }
        let (is_report_due, load, deadline) =
            self.mailbox.with_intake(|intake| (intake.measure(mono), intake.load(), intake.deadline()));
        if is_report_due {
            self.shared.edges.report_load(|| self.shared.load_report());
        }
        let before = std::mem::replace(&mut self.level, load.level);
        if load.level != before {
            tracing::warn!(
                worker = self.index.0,
                wait_ms = load.wait_ms,
                "the overload level has changed from {before} to {}",
                load.level
            );
            self.handle(Input::Level(load.level), now, mono);
        }
        deadline
    }

    /// Returns `true` if requests have to wait in the mailbox, because the worker would refuse them now.
    fn must_wait(&self) -> bool {
        self.worker.is_overloaded() || self.worker.is_starting()
    }

    /// Passes an input to the worker. A panic counts as a defect, and the unfinished changes are never committed.
    fn handle(&mut self, input: Input, now: Timestamp, mono: Monotonic) {
        let worker = &mut self.worker;
        if catch_unwind(AssertUnwindSafe(|| worker.handle(input, now, mono))).is_err() {
            self.worker.defect(PANIC);
        }
    }

    /// Converts an event to inputs, and passes them to the worker. Drops a login or request from an edge in another
    /// process if the worker does not serve its vnode with the epoch that the edge has named.
    fn take(&mut self, event: Event, now: Timestamp, mono: Monotonic) {
        let input = match event {
            Event::FromEdge(message) => return self.take_from_edge(message, now, mono),
            Event::Routed(Routed { epoch, message }) => {
                // Sessions of a lost edge end under any epoch.
                let is_end = matches!(message, ToCore::Detach { .. });
                if !is_end && !self.worker.serves(message.home(self.vnodes.count), epoch) {
                    return;
                }
                return self.take_from_edge(message, now, mono);
            }
            Event::Done { call, queue, result } => {
                self.blocking_calls -= usize::from(queue.hinders_restart());
                Input::Done { call, result }
            }
            Event::Packet(messages, bytes) => {
                self.shared.cluster.packet_taken(bytes);
                return messages.into_iter().for_each(|one| self.handle(Input::FromWorker(one), now, mono));
            }
            Event::FromWorker(message) => Input::FromWorker(message),
            Event::Unreachable(member) => Input::Unreachable(member),
            Event::Admin { id, command } => {
                self.admin.insert(id, None);
                Input::Admin { id, command }
            }
            Event::Isolations(stored) => Input::Isolations(stored),
            Event::Limits { messages, bot_messages, group_members_max } => {
                Input::Limits { messages, bot_messages, group_members_max }
            }
            Event::FileQuota(quota) => Input::FileQuota(quota),
            Event::Retention(days) => Input::Retention(days),
            Event::Clock(clock) => Input::Clock(clock),
            Event::Format(format) => Input::Format(format),
            Event::SilentCells(cells) => Input::SilentCells(cells),
            Event::Restores(mark) => Input::Restores(mark),
            Event::Rekey(order) => Input::Rekey(order),
            Event::ReadOnly(on) => Input::ReadOnly(on),
            Event::Drain => Input::Drain,
        };
        self.handle(input, now, mono);
    }

    fn take_from_edge(&mut self, message: ToCore, now: Timestamp, mono: Monotonic) {
        let input = match message {
            ToCore::Attach { session, login } => Input::Attach { session, login },
            ToCore::Register { session, registration } => Input::Register { session, registration },
            ToCore::Detach { session, user } => Input::Detach { session, user },
            ToCore::Request { session, user, device, id, request, .. } => {
                Input::Request { session, user, device, id, request }
            }
            ToCore::Account { session, user, call } => {
                return self.take_account_call(session, user, &call, (now, mono));
            }
        };
        self.handle(input, now, mono);
    }

    /// Passes an edge's call about an account to the worker. Refuses an operator's call that names no role.
    #[cold]
    fn take_account_call(
        &mut self,
        session: ConnectionId,
        user: UserId,
        AccountBytes(call): &AccountBytes,
        (now, mono): (Timestamp, Monotonic),
    ) {
        let code = match AccountCall::decode(call) {
            Ok(call) if call.is_for_operators() => ErrorCode::NotAllowed,
            Ok(call) => {
                let (id, command) = (self.shared.new_admin_id(), AdminCommand::of_account_call(user, call));
                self.admin.insert(id, Some(session));
                return self.handle(Input::Admin { id, command }, now, mono);
            }
            Err(_) => ErrorCode::UnknownOpcode,
        };
        // The edge may have linked since the last turn.
        self.outbox.update();
        self.outbox.push(session, account_answer(session, AdminAnswer::Refused(code.into())));
    }

    /// Ends the worker's turn, and carries out its outputs in order. Each event loop gets all of its messages together.
    fn carry_out(&mut self) {
        let Self { worker, outbox, peers, .. } = self;
        outbox.update();
        if catch_unwind(AssertUnwindSafe(|| worker.end_turn())).is_err() {
            worker.defect(PANIC);
        }
        let mut served = None;
        for output in worker.take_outputs() {
            match output {
                Output::Call { id, call } => {
                    self.blocking_calls += usize::from(call.queue().hinders_restart());
                    self.shared.call_queues.submit(Job { worker: self.index, id, call });
                }
                Output::Answer { session, id, answer } => {
                    outbox.push(session, ToEdge::Answer { session, id, answer });
                }
                Output::Push { session, entry } => outbox.push(session, ToEdge::Push { session, entry }),
                Output::SyncNeeded { session, offset } => {
                    outbox.push(session, ToEdge::SyncNeeded { session, offset });
                }
                Output::Close { session, code } => outbox.push(session, ToEdge::Close { session, code }),
                Output::Redirect { session, cell } => {
                    outbox.push(session, ToEdge::Redirect { session, cell })
                }
                Output::Presence { session, presence } => {
                    outbox.push(session, ToEdge::Presence { session, presence });
                }
                Output::Typing { session, typing } => {
                    outbox.push(session, ToEdge::Typing { session, typing });
                }
                Output::ToWorker { to, message } => match peers {
                    Some(peers) => peers.push(to, message),
                    None => self.shared.send_to_worker(to, Event::FromWorker(message)),
                },
                Output::ToCell { to, message } => self.cells.push(to, message),
                Output::Admin { id, answer } => match self.admin.remove(&id).flatten() {
                    Some(session) => answer_edge(&self.shared, outbox, session, answer),
                    None => self.shared.answer_admin(id, answer),
                },
                Output::Arrival(arrival) => notify(&self.shared, NotificationWork::Arrival(arrival)),
                Output::Revoked(revocation) => {
                    self.shared.on_revocation.get().into_iter().for_each(|report| report(revocation.clone()));
                }
                Output::DeviceRemoved { user, removed, added } => {
                    tracing::info!(%user, %removed, %added, "a user had too many devices, so the least used one was removed");
                }
                Output::Ready if std::mem::replace(&mut self.has_been_ready, true) => {}
                Output::Ready => self.progress.count(&self.progress.starting, CoreEvent::Ready),
                Output::Drained if std::mem::replace(&mut self.has_drained, true) => {}
                Output::Drained => self.progress.count(&self.progress.draining, CoreEvent::Drained),
                Output::Serving(vnodes) => served = Some(vnodes),
                Output::Cluster(status) => {
                    peers.iter_mut().for_each(|peers| peers.update(&self.shared, &status))
                }
                Output::Warning(text) => match peers {
                    Some(peers) => peers.warn(&text),
                    None => tracing::warn!("{text}"),
                },
                Output::Stop { reason } => self.stopped = Some(reason),
            }
        }
        self.outbox.deliver();
        self.peers.iter_mut().for_each(Peers::send);
        self.cells.send();
        if let Some(served) = served {
            self.shared.edges.set_serving(self.index, served.to_vec());
        }
    }

    /// Restarts the worker if it has stopped, once its calls that could conflict with a restart have finished. Clients
    /// are told to reconnect. Unanswered admin commands are refused with `unavailable`, although they may have taken
    /// effect.
    fn restart(&mut self) {
        if self.stopped.is_some() {
            self.shared.edges.set_serving(self.index, Vec::new());
            self.blocking_calls -= self.shared.call_queues.withdraw(self.index);
        }
        // The worker is running, or the restart has to wait for a call.
        let Some(reason) = self.stopped.take_if(|_| self.blocking_calls == 0) else { return };
        if matches!(reason, StopReason::Defect(_)) {
            // The mailbox is closed only if the core stops.
            let _ = self.shared.isolations.push_internal(Order::Add(self.worker.new_isolations()));
        }
        let (now, mono) = (self.clock)();
        let Some(restarted) = self.worker.restart(&reason, now, mono) else {
            return (self.progress.report)(CoreEvent::Stopped(reason));
        };
        let worker = self.index.0;
        (self.progress.report)(CoreEvent::Restarted { worker, reason, restarted });
        for (id, session) in std::mem::take(&mut self.admin) {
            let answer = AdminAnswer::Refused(ErrorCode::Unavailable.into());
            match session {
                Some(session) => self.outbox.push(session, account_answer(session, answer)),
                None => self.shared.answer_admin(id, answer),
            }
        }
        self.outbox.push_to_all(&ToEdge::VnodesRestarted(Arc::clone(&self.vnodes)));
        self.outbox.deliver();
        self.carry_out();
    }

    /// Copies the worker's statistics to where other threads can read them. This is done in every turn, because the
    /// copy is cheaper than reading the clock for a timer.
    fn publish(&self) {
        if let Some(cell) = self.shared.statistics.get(usize::from(self.index.0)) {
            lock(cell).clone_from(self.worker.statistics());
        }
    }
}

/// Timer for holding requests back in the mailbox while the worker is overloaded or starting, and would refuse them.
/// That state usually ends within the pause, so that clients need not repeat their requests.
#[derive(Default)]
struct IntakePause {
    /// Time since which the worker would refuse requests. `None` if it would accept them.
    since: Option<Monotonic>,
}

impl IntakePause {
    /// Updates the pause, and returns the time until which requests have to stay in the mailbox, or `None` if the
    /// worker gets them now. `must_wait` is `true` if the worker would refuse them. A pause ends after at most
    /// [`INTAKE_PAUSE_MS_MAX`], even if the worker then refuses the requests.
    fn update(&mut self, must_wait: bool, now: Monotonic) -> Option<Monotonic> {
        self.since = must_wait.then(|| self.since.unwrap_or(now));
        let until = self.since?.plus_millis(INTAKE_PAUSE_MS_MAX);
        (now < until).then_some(until)
    }
}

/// Passes the answer to an account call to its edge. Subscriptions go to the sender of notifications instead, which tests
/// them and then answers.
fn answer_edge(shared: &CoreState, outbox: &mut Outbox, session: ConnectionId, answer: AdminAnswer) {
    match answer.of_account_call() {
        AccountAnswer::Audience(audience) => {
            let reply = TestReply { edges: Arc::clone(&shared.edges), session };
            notify(shared, NotificationWork::Test(Box::new(audience), reply));
        }
        answer => outbox.push(session, ToEdge::Account { session, answer: AccountBytes(answer.encode()) }),
    }
}

/// Passes work to the sender of notifications. A core that serves no clients has none.
fn notify(shared: &CoreState, work: NotificationWork) {
    if let Some(handler) = shared.on_notification.get() {
        handler(work);
    }
}

fn account_answer(session: ConnectionId, answer: AdminAnswer) -> ToEdge {
    ToEdge::Account { session, answer: AccountBytes(answer.of_account_call().encode()) }
}

const fn time_left(deadline: Monotonic, now: Monotonic) -> Duration {
    Duration::from_millis(deadline.millis_since(now))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn intake_pause_ends_when_memory_stays_full() {
        let mut pause = IntakePause::default();
        let (start, end) = (Monotonic(5), Monotonic(5 + INTAKE_PAUSE_MS_MAX));
        assert_eq!(pause.update(false, start), None);
        assert_eq!(pause.update(true, start), Some(end));
        assert_eq!(pause.update(true, Monotonic(end.0 - 1)), Some(end));
        assert_eq!(pause.update(true, end), None, "now they are refused");
        assert_eq!(pause.update(false, end), None);
        assert_eq!(pause.update(true, end), Some(end.plus_millis(INTAKE_PAUSE_MS_MAX)));
    }
}
