//! The state machine: its parts, its turn, and the dispatch of inputs.

#[cfg(test)]
#[path = "defect_tests.rs"]
mod defect_tests;

use std::collections::BTreeSet;
use std::vec::Drain;

use iris_server_limits::WAKE_SLACK_MS;
use iris_store::StoreError;
use iris_types::traces::{Sampler, Span};
use iris_types::{Epoch, Format, Monotonic, Timestamp, VnodeId};

use crate::admission::level::set_level;
use crate::admission::overload::is_overloaded;
use crate::admission::send_quota::ask_permits_again;
use crate::calls::blocks::SharedCache;
use crate::calls::call::{CallId, CallResult, Outcome};
use crate::calls::isolation::Isolation;
use crate::cluster::membership::Membership;
use crate::cluster::vnode_moves::Moves;
use crate::commands::Caller;
use crate::commands::run::{run_commands_that_waited_for_a_chunk, run_commands_that_waited_for_room};
use crate::config::{MemberConfig, WorkerConfig};
use crate::context::Context;
use crate::delivery::arrivals::apply_waiting_forwards;
use crate::delivery::parked::deliver_readable;
use crate::delivery::streams::{confirmed, send_confirms, send_frames, take_frame};
use crate::dispatch::{admin, attach, loaded, register, take_ephemeral, take_request};
use crate::effects::run_effect;
use crate::input::Input;
use crate::lifecycle::Phase;
use crate::loading::reads::issue_loads;
use crate::loading::warm_up::warmed_up;
use crate::log::cadence::ride_along_if;
use crate::log::commit::{appended, resolved, retry_doubt, set_read_only, start_chunk};
use crate::log::copies::{ask_for_copies, copies_awaited};
use crate::memory::eviction::evict;
use crate::memory::vnodes::Vnodes;
use crate::output::{Output, StopReason};
use crate::owners::Owners;
use crate::peer_messages::WorkerMessage;
use crate::pending_calls::CallPurpose;
use crate::presence::state::PresenceQueries;
use crate::presence::watch::maintain_presence;
use crate::receipts::cursors::run_due_acks;
use crate::receipts::groups::{load_unsent_receipts, resume_receipts, send_group_receipts};
use crate::references::fetches::repeat_fetches;
use crate::references::find::{find_messages, read_held_messages};
use crate::references::pages::{answer_late_pages, messages_found};
use crate::references::state::ReferringPages;
use crate::regions::cells::links::unwrap_message;
use crate::regions::homes::departure::continue_moves;
use crate::regions::restores::follow_mark;
use crate::relays::send::relay_again;
use crate::relays::state::Relays;
use crate::requests::attach::detach;
use crate::restart::forget_result;
use crate::statistics::Statistics;
use crate::storage::Storage;
use crate::takeover::{Takeover, log_is_proven};
use crate::task_runner::run_tasks;

/// State machine that holds vnodes and their commit log. See the documentation of the crate.
#[derive(Debug)]
pub struct Worker {
    /// Progress of the start outside a cluster. `None` once the worker serves, and for a member of a cluster.
    pub(crate) takeover: Option<Box<Takeover>>,
    pub(crate) vnodes: Vnodes,
    pub(crate) storage: Storage,
    /// Releases and claims of vnodes that are under way. Only a member of a cluster has any.
    moves: Moves,
    /// Heartbeats of this worker and its knowledge of the other members. `None` if it is not a member of a cluster.
    pub(crate) membership: Option<Box<Membership>>,
    pub(crate) cx: Context,
}

impl Worker {
    /// Returns a worker that begins its takeover. It serves requests after [`Output::Ready`].
    #[must_use]
    pub fn new(config: WorkerConfig, now: Timestamp, mono: Monotonic) -> Self {
        let mut worker = Self::unstarted(config, now, mono);
        if worker.cx.config.cells.count() > 1 {
            worker.number_queries_at_random();
        }
        worker.begin_takeover();
        worker
    }

    /// Returns a worker that joins a cluster. It returns [`Output::Ready`] once it has a log, and then claims vnodes.
    #[must_use]
    pub fn join(config: WorkerConfig, member: MemberConfig, now: Timestamp, mono: Monotonic) -> Self {
        let mut worker = Self::unstarted(config, now, mono);
        let process = worker.cx.names.process();
        worker.number_queries_at_random();
        worker.become_member(Membership::new(member, process, mono));
        worker
    }

    /// Lets the worker look into the block cache with which its calls are carried out. A user or conversation whose
    /// blocks are cached is then loaded without a call, and requests need not wait for another thread.
    #[must_use]
    pub fn with_block_cache(mut self, cache: SharedCache) -> Self {
        self.cx.block_cache = cache;
        self
    }

    /// Limits the worker to writing `format` instead of the newest one, until [`Input::Format`] raises it.
    #[must_use]
    pub const fn with_format(mut self, format: Format) -> Self {
        self.cx.format = format;
        self
    }

    /// Lets the worker measure spans for the messages that `sampler` selects. The driver then has to call
    /// [`Self::take_spans`] after each turn.
    #[must_use]
    pub const fn with_sampler(mut self, sampler: Option<Sampler>) -> Self {
        self.cx.spans.sampler = sampler;
        self
    }

    /// Returns the spans that have ended since the last call.
    pub fn take_spans(&mut self) -> Drain<'_, Span> {
        self.cx.spans.take()
    }

    /// Keeps the late answers that other processes have for an earlier one from matching the queries of this one.
    fn number_queries_at_random(&mut self) {
        let (first, cx) = (self.cx.names.first_number(), &mut self.cx);
        (cx.presence_queries, cx.referring_pages) =
            (PresenceQueries::after(first), ReferringPages::after(first));
        cx.relays = Relays::after(first);
    }

    pub(crate) fn become_member(&mut self, membership: Membership) {
        (self.takeover, self.membership) = (None, Some(Box::new(membership)));
        self.cx.lifecycle.is_member = true;
        self.cx.owners = Owners::none(self.cx.config.vnodes);
    }

    pub(crate) fn unstarted(config: WorkerConfig, now: Timestamp, mono: Monotonic) -> Self {
        let count = usize::try_from(config.vnodes.get()).unwrap_or(0);
        Self {
            takeover: Some(Box::default()),
            vnodes: Vnodes::new(count),
            storage: Storage::new(&config, mono),
            moves: Moves::default(),
            membership: None,
            cx: Context::new(config, now, mono),
        }
    }

    /// Processes one input. `now` and `mono` are the current wall-clock and monotonic times. Pass all available inputs
    /// before asking for the outputs, so that their events are committed together.
    pub fn handle(&mut self, input: Input, now: Timestamp, mono: Monotonic) {
        self.cx.clocks.set(now, mono);
        self.cx.deciding = None;
        let Self { vnodes, membership, cx, .. } = self;
        match input {
            // A stopped worker keeps these inputs for its restart and ignores everything else.
            Input::Isolations(stored) => cx.defects.set_stored(stored),
            Input::SilentCells(cells) => cx.regions.silent = cells,
            Input::Restores(mark) => follow_mark(vnodes, cx, mark),
            Input::FileQuota(quota) => cx.config.limits.file_quota = quota,
            Input::Format(format) => cx.format = cx.format.max(format),
            Input::Clock(clock) => cx.clocks.replace_settled(clock),
            Input::Retention(days) => {
                cx.removal.set_retention(days, mono);
                self.storage.purges.follow_retention(days);
            }
            Input::Limits { messages, bot_messages, group_members_max } => {
                cx.config.limits.messages = messages;
                cx.config.limits.bot_messages = bot_messages;
                cx.config.limits.group_members_max = group_members_max;
            }
            Input::ReadOnly(on) if cx.lifecycle.is_stopped() => cx.admission.read_only = on,
            Input::Level(level) if cx.lifecycle.is_stopped() => cx.admission.level = level,
            Input::Drain if cx.lifecycle.is_stopped() => cx.lifecycle.drain_requested = true,
            _ if cx.lifecycle.is_stopped() => {}
            Input::Done { call, result } => self.done(call, result),
            Input::Attach { session, login } => attach(vnodes, cx, session, login),
            Input::Register { session, registration } => register(vnodes, cx, session, registration),
            Input::Detach { session, user } => detach(vnodes, cx, session, &user),
            Input::Request { session, user, device, id, request } => {
                let caller = Caller { session, id, user, device, arrived: cx.clocks.mono };
                take_request(vnodes, cx, caller, request);
            }
            Input::FromWorker(message) => take_message(vnodes, cx, membership.as_deref_mut(), message),
            Input::Unreachable(member) => membership.iter_mut().for_each(|own| own.refused_by(member)),
            Input::Admin { id, command } => admin(vnodes, cx, id, command),
            Input::ReadOnly(on) => set_read_only(cx, on),
            Input::Level(level) => set_level(vnodes, cx, level),
            Input::Drain => drain(cx, membership.as_deref_mut()),
            Input::Rekey(order) => self.storage.rekey(vnodes, cx, order),
            Input::Tick => {}
        }
        run_tasks(&mut self.vnodes, &mut self.cx);
    }

    /// Ends a turn and returns all outputs, to be carried out in order.
    pub fn outputs(&mut self) -> Drain<'_, Output> {
        self.end_turn();
        self.take_outputs()
    }

    /// Ends a turn without returning its outputs: runs the work whose deadline has passed, and starts to append the
    /// next chunk if none is in flight.
    pub fn end_turn(&mut self) {
        if !self.cx.lifecycle.is_stopped() {
            self.turn();
        }
        if self.cx.lifecycle.is_stopped() {
            // Outputs that were added after the stop are dropped.
            self.cx.outputs.retain(|output| matches!(output, Output::Stop { .. }));
        }
    }

    /// Returns the outputs of the turn that [`Self::end_turn`] ended, to be carried out in order.
    pub fn take_outputs(&mut self) -> Drain<'_, Output> {
        self.cx.outputs.drain(..)
    }

    /// Returns the time by which the driver must call [`Self::handle`] again, with [`Input::Tick`] if there is no other
    /// input. Returns `None` if the worker has no timer running.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        let slack_ms = self.cx.config.limits.ride_ms.clamp(1, WAKE_SLACK_MS);
        let with_slack = |at: Option<Monotonic>| at.map(|at| Monotonic(at.0.next_multiple_of(slack_ms)));
        let deadlines = [
            self.cx.log.deadline(&self.cx.config.limits),
            self.cx.log.guarantees.deadline(),
            // When the log is full, acknowledgements wait for the next commit, which begins a turn.
            with_slack(self.cx.delivery.due_acks.deadline())
                .filter(|_| !self.cx.log.is_full(&self.cx.config.limits)),
            with_slack(self.cx.delivery.group_receipts.deadline())
                .filter(|_| self.cx.lifecycle.is_serving() && !self.cx.log.is_full(&self.cx.config.limits)),
            with_slack(self.cx.presence_queries.deadline()).filter(|_| self.cx.lifecycle.is_serving()),
            self.cx.referring_pages.deadline().filter(|_| self.cx.lifecycle.is_serving()),
            self.cx.admission.send_quotas.deadline().filter(|_| self.cx.lifecycle.is_serving()),
            self.cx.uploads.deadline(),
            self.cx.delivery.streams.deadline(self.cx.clocks.mono),
            self.storage.flush_deadline(&self.cx),
            self.storage.merging.deadline().filter(|_| self.cx.lifecycle.is_serving()),
            self.storage.publishing.deadline(),
            self.moves.deadline(),
            self.cx.regions.home_moves.deadline().filter(|_| self.cx.lifecycle.is_serving()),
            self.cx.relays.deadline().filter(|_| self.cx.lifecycle.is_serving()),
            self.membership.as_ref().and_then(|membership| membership.deadline()),
        ];
        if self.cx.lifecycle.is_stopped() { None } else { deadlines.into_iter().flatten().min() }
    }

    /// Returns the current counters and gauges.
    #[must_use]
    pub const fn statistics(&self) -> &Statistics {
        &self.cx.statistics
    }

    fn turn(&mut self) {
        self.cx.deciding = None;
        if std::mem::take(&mut self.cx.lifecycle.drain_requested) {
            drain(&mut self.cx, self.membership.as_deref_mut());
        }
        self.follow_owners();
        let Self { vnodes, storage, moves, cx, .. } = self;
        retry_doubt(cx);
        cx.uploads.expire(cx.clocks.mono);
        if cx.lifecycle.is_serving() {
            apply_waiting_forwards(vnodes, cx);
        }
        // A vnode that leaves is unserved until its last commit.
        let rides = vnodes.leaving.is_empty();
        ride_along_if(rides, cx, |cx| run_due_acks(vnodes, cx));
        if cx.lifecycle.is_serving() {
            deliver_readable(vnodes, cx);
            resume_receipts(vnodes, cx);
            load_unsent_receipts(vnodes, cx);
            ride_along_if(rides, cx, |cx| send_group_receipts(vnodes, cx));
            maintain_presence(vnodes, cx);
            answer_late_pages(vnodes, cx);
            read_held_messages(vnodes, cx);
            ask_permits_again(cx);
            relay_again(cx);
            storage.maintain_purges(vnodes, cx);
            if cx.config.cells.count() > 1 {
                repeat_fetches(cx);
                continue_moves(vnodes, cx);
                cx.statistics.homes_moving = cx.regions.home_moves.count() as u64;
            }
        }
        run_commands_that_waited_for_room(vnodes, cx);
        run_commands_that_waited_for_a_chunk(vnodes, cx);
        run_tasks(vnodes, cx);
        send_frames(vnodes, cx);
        run_tasks(vnodes, cx);
        send_confirms(vnodes, cx);
        start_chunk(cx);
        ask_for_copies(cx);
        issue_loads(vnodes, cx);
        if cx.lifecycle.is_serving() {
            evict(vnodes, cx);
            moves.proceed(vnodes, cx, storage);
            storage.rekeying.proceed(vnodes, cx, moves.is_claiming() || !storage.publishing.is_idle());
            storage.maintain_flush(vnodes, cx);
            storage.maintain_runs(vnodes, cx);
            storage.publish(vnodes, cx);
        }
        cx.statistics.dirty_bytes = cx.admission.dirty_bytes as u64;
        cx.statistics.cell_queue_bytes = cx.regions.streams.all_queued_bytes() as u64;
        if vnodes.has_changed() {
            self.announce_vnodes();
        }
        self.finish_drain();
    }

    /// Tells the edges and other members if the set of vnodes that this worker serves has changed. In a cluster, also
    /// starts a heartbeat if one is due, and claims or releases vnodes.
    fn follow_owners(&mut self) {
        if self.vnodes.has_changed() {
            self.announce_vnodes();
        }
        let Self { vnodes, moves, membership, cx, .. } = self;
        if let Some(membership) = membership {
            membership.keep_alive(cx);
            membership.place(vnodes, cx, moves);
            moves.hurry_releases(vnodes, cx);
        }
    }

    /// Tells the edges and the other members which vnodes this worker serves now.
    fn announce_vnodes(&mut self) {
        let Self { vnodes, moves, membership, cx, .. } = self;
        if !cx.lifecycle.is_serving() {
            return;
        }
        let served = vnodes.take_served();
        moves.end_releases(vnodes, cx);
        match membership {
            Some(membership) => membership.serve(vnodes, cx, served),
            None => cx.push_output(Output::Serving(served)),
        }
    }

    /// Returns `true` if the worker takes requests that an edge has sent to the owner of `vnode` with this `epoch`. The
    /// driver drops all others: the edge sends them again when it learns of the next owner.
    #[must_use]
    pub fn serves(&self, vnode: VnodeId, epoch: Epoch) -> bool {
        let is_cut_off = self.membership.as_ref().is_some_and(|membership| membership.is_cut_off());
        let has_epoch = self.vnodes.get(vnode).is_some_and(|hosted| hosted.epoch == epoch);
        has_epoch && self.vnodes.accepts(vnode) && self.cx.lifecycle.is_serving() && !is_cut_off
    }

    /// Stops the worker because of a panic or another impossible state. See [`StopReason::Defect`].
    #[cold]
    pub fn defect(&mut self, what: &str) {
        self.cx.defect(what);
    }

    /// Returns the isolations that the latest defect has triggered, because its request, user or conversation has now
    /// stopped the worker too often. This worker already refuses the affected requests. The driver should store the
    /// isolations, so that all other workers do so too.
    #[must_use]
    pub fn new_isolations(&self) -> Vec<Isolation> {
        self.cx.defects.isolations_of_last()
    }

    /// Returns `true` if the worker currently refuses messages with `busy`, because too many changes wait for a commit,
    /// a flush or a merge.
    #[must_use]
    pub fn is_overloaded(&self) -> bool {
        is_overloaded(&self.cx)
    }

    /// Returns `true` during the takeover. Requests are refused with `unavailable` until [`Output::Ready`].
    #[must_use]
    pub const fn is_starting(&self) -> bool {
        matches!(self.cx.lifecycle.phase, Phase::Starting)
    }

    fn finish_drain(&mut self) {
        if matches!(self.cx.lifecycle.phase, Phase::Draining)
            && self.cx.delivery.due_acks.is_empty()
            && self.cx.log.is_idle()
            && self.cx.log.guarantees.is_empty()
            && self.storage.is_clean(&self.vnodes, &self.cx)
        {
            self.cx.lifecycle.phase = Phase::Drained;
            self.cx.push_output(Output::Drained);
        }
    }

    fn done(&mut self, call: CallId, CallResult(outcome): CallResult) {
        let Self { takeover, vnodes, storage, cx, .. } = self;
        let Some(context) = cx.calls.finish(call) else {
            if cx.calls.is_before_restart(call) {
                return forget_result(cx, outcome);
            }
            return cx.defect("a result for an unknown call");
        };
        if matches!(context, CallPurpose::Takeover) {
            return self.takeover_done(outcome);
        }
        if matches!(
            context,
            CallPurpose::Join | CallPurpose::Heartbeat | CallPurpose::Claim | CallPurpose::CollectLogs
        ) {
            return self.member_call_done(&context, outcome);
        }
        let position = cx.log.position;
        match (context, outcome) {
            (CallPurpose::Append, Outcome::Appended(outcome)) => appended(vnodes, cx, outcome),
            (CallPurpose::Resolve, Outcome::Resolved(outcome)) => resolved(vnodes, cx, outcome),
            (CallPurpose::AwaitCopies, Outcome::Copies(result)) => copies_awaited(cx, result),
            (CallPurpose::Load(targets), Outcome::Loaded(read)) => loaded(vnodes, cx, targets, read),
            (CallPurpose::Flush, Outcome::Flushed(result)) => storage.flushed(cx, result),
            (CallPurpose::Merge, Outcome::Merged(result)) => storage.merged(cx, result),
            (CallPurpose::Expire, Outcome::Expired(result)) => storage.expired(cx, result),
            (CallPurpose::Publish, Outcome::Compared(result)) => storage.published(vnodes, cx, result),
            (CallPurpose::PublishInDoubt, Outcome::Directory(result)) => {
                storage.publish_resolved(vnodes, cx, result)
            }
            (CallPurpose::Load(_), Outcome::OwnerSealed) => cx.stop(StopReason::Sealed),
            (CallPurpose::ListRuns, Outcome::Runs(result)) => storage.purges.begin(vnodes, cx, result),
            (CallPurpose::DropRuns(names), Outcome::Done(result)) => {
                storage.garbage.dropped(cx, names, result)
            }
            (CallPurpose::Trim, Outcome::Done(Err(StoreError::Poisoned(what)))) => {
                cx.stop(StopReason::Poisoned(what));
            }
            (CallPurpose::WarmUp(last), Outcome::Done(_)) => warmed_up(vnodes, cx, last),
            // After an error the next trim removes these chunks as well.
            (CallPurpose::Trim | CallPurpose::Discard, Outcome::Done(_)) => {}
            (context, _) => {
                cx.stop(StopReason::Defect(format!("a result of the wrong kind for {context:?}")))
            }
        }
        if cx.log.position > position {
            let mut released = std::mem::take(&mut cx.log.released);
            released.drain(..).for_each(|effect| run_effect(vnodes, cx, effect));
            cx.log.released = released;
            log_is_proven(takeover.as_deref_mut(), vnodes, cx);
        }
    }

    fn member_call_done(&mut self, purpose: &CallPurpose, outcome: Outcome) {
        let Self { vnodes, storage, moves, membership, cx, .. } = self;
        let Some(membership) = membership else { return cx.defect("a call of a member without a cluster") };
        match (purpose, outcome) {
            (CallPurpose::Join, Outcome::Done(result)) => membership.log_created(cx, result),
            (CallPurpose::Heartbeat, Outcome::Heartbeat(result)) => membership.heartbeat_done(cx, result),
            (CallPurpose::CollectLogs, Outcome::Done(result)) => membership.logs_collected(cx, result),
            (CallPurpose::Claim, outcome) => {
                let live = match &outcome {
                    Outcome::Ownership(Ok(found)) => membership.live_logs(&found.members),
                    _ => BTreeSet::new(),
                };
                moves.claim_done((vnodes, cx, storage), outcome, &live);
            }
            (purpose, _) => cx.defect(&format!("a result of the wrong kind for {purpose:?}")),
        }
    }
}

/// Begins a drain. A member of a cluster first releases all its vnodes and leaves the cluster.
fn drain(cx: &mut Context, membership: Option<&mut Membership>) {
    match membership {
        Some(membership) => membership.leave(),
        None => cx.lifecycle.drain(),
    }
}

/// Hands a message of another worker to the part that processes it.
fn take_message(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    membership: Option<&mut Membership>,
    message: WorkerMessage,
) {
    match message {
        WorkerMessage::Frame(frame) => take_frame(vnodes, cx, frame),
        WorkerMessage::Confirm(confirm) => confirmed(vnodes, cx, confirm),
        WorkerMessage::Ephemeral(ephemeral) => take_ephemeral(vnodes, cx, ephemeral),
        WorkerMessage::MessageQuery(query) => find_messages(vnodes, cx, query),
        WorkerMessage::MessageAnswer(answer) => messages_found(vnodes, cx, answer),
        WorkerMessage::Cell(message) => {
            if let Some(message) = unwrap_message(cx, *message) {
                take_message(vnodes, cx, membership, message);
            }
        }
        WorkerMessage::Member(member, record) => {
            if let Some(membership) = membership {
                membership.announced(cx, member, *record);
            }
        }
    }
}
