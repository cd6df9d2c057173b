//! The state of a worker besides its vnodes, which all decisions share: time, configuration, log, timers and outputs.

use std::collections::BTreeSet;

use iris_types::limits::CLOCK_STEP_MS;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Format, Monotonic, RunName, Timestamp, VnodeId};
use iris_vnode::{Map, Times};

use crate::admission::state::{Room, SendQuotas};
use crate::calls::blocks::SharedCache;
use crate::calls::call::{Call, CallId, Work};
use crate::config::WorkerConfig;
use crate::defects::{Decision, Defects};
use crate::delivery::parked_forwards::Parked;
use crate::delivery::state::{StreamTransport, WaitingForwards};
use crate::ids::IdGenerator;
use crate::key_log::state::{KeyEventQuotas, Uploads};
use crate::loading::state::{LoadPurpose, Loading};
use crate::log::guarantees::Guarantees;
use crate::log::state::CommitLog;
use crate::output::{Output, StopReason};
use crate::owners::Owners;
use crate::presence::state::PresenceQueries;
use crate::receipts::state::{DueAcks, GroupReceipts};
use crate::references::state::ReferringPages;
use crate::regions::cells::state::CellStreams;
use crate::regions::homes::state::HomeMoves;
use crate::relays::state::Relays;
use crate::statistics::Statistics;
use crate::tasks::{Effect, Tasks};

/// Lifecycle of a worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Starting,
    Serving,
    Draining,
    /// All decisions are committed and flushed, and [`Output::Drained`] was sent.
    Drained,
    Stopped,
}

/// Purpose of a call to the engine. The worker keeps it until the call's result arrives, to choose the function that
/// handles the result.
#[derive(Debug)]
pub(crate) enum CallPurpose {
    Append,
    Resolve,
    AwaitCopies,
    Takeover,
    Load(Vec<LoadPurpose>),
    Flush,
    Merge,
    Expire,
    Publish,
    /// The call creates the log of a worker that is joining a cluster.
    Join,
    Heartbeat,
    /// A call that a member of a cluster makes to claim vnodes.
    Claim,
    CollectLogs,
    PublishInDoubt,
    Trim,
    DropRuns(Vec<RunName>),
    Discard,
    WarmUp(VnodeId),
}

/// State that is shared by all parts of the worker. Each function that decides something receives it.
#[derive(Debug)]
pub(crate) struct Context {
    pub(crate) config: WorkerConfig,
    /// Format that may be stored and sent now. It only rises, and not in all workers at the same moment. So this worker
    /// may have to read data of a newer format, and code that reads must not look at this field.
    pub(crate) format: Format,
    pub(crate) now: Timestamp,
    pub(crate) mono: Monotonic,
    /// Time at which this worker started, not counting restarts after defects. Logins that are dated earlier are
    /// refused: the worker does not know their nonces, so they may be replays.
    pub(crate) started: Monotonic,
    /// Time at which the wall clock was last set back, or at which the worker started if that never happened. A stored
    /// timestamp that lies in the future must have been written before this time.
    pub(crate) set_back: Monotonic,
    pub(crate) phase: Phase,
    /// `true` if the worker is a member of a cluster, so that its vnodes may get other owners at any time.
    pub(crate) is_member: bool,
    pub(crate) owners: Owners,
    pub(crate) relays: Relays,
    /// `true` once the engine has created the worker's log, so that chunks can be appended.
    pub(crate) has_log: bool,
    /// `true` if memory tables should be flushed soon, for example because one of them has reached its size limit.
    pub(crate) flush_wanted: bool,
    pub(crate) names: IdGenerator,
    pub(crate) log: CommitLog,
    pub(crate) guarantees: Guarantees,
    pub(crate) due_acks: DueAcks,
    pub(crate) group_receipts: GroupReceipts,
    pub(crate) presence_queries: PresenceQueries,
    pub(crate) send_quotas: SendQuotas,
    pub(crate) key_event_quotas: KeyEventQuotas,
    pub(crate) uploads: Uploads,
    pub(crate) loading: Loading,
    pub(crate) referring_pages: ReferringPages,
    pub(crate) room: Room,
    pub(crate) stream_transport: StreamTransport,
    pub(crate) forwards: WaitingForwards,
    pub(crate) cell_streams: CellStreams,
    pub(crate) home_moves: HomeMoves,
    pub(crate) parked: Parked,
    pub(crate) dirty_bytes: usize,
    /// Bytes of rows that may still be decided before the running merges end. `None`, which means no limit, unless merges
    /// are so far behind that messages have to be slowed down.
    pub(crate) row_allowance: Option<usize>,
    /// `true` while the driver reports that the disk is nearly full. New messages are refused meanwhile.
    pub(crate) read_only: bool,
    /// `true` if the last append to the log failed because the disk was full. The next commit resets it.
    pub(crate) is_full: bool,
    /// `true` if the driver has requested a drain that has not begun, because the takeover is not finished or the
    /// worker is about to restart.
    pub(crate) drain_requested: bool,
    pub(crate) calls: Map<CallId, CallPurpose>,
    /// Ids of the unfinished calls that read runs. A run is not deleted while one of these calls may still need it.
    pub(crate) readers: BTreeSet<CallId>,
    pub(crate) last_call: u64,
    /// Id of the last call that was made before the worker's latest restart, or 0 if it never restarted. Results of
    /// calls up to this id are ignored.
    pub(crate) last_call_before: CallId,
    /// The request or forward that is being decided. If the worker stops because of a defect, it is recorded as the
    /// cause.
    pub(crate) deciding: Option<Decision>,
    pub(crate) defects: Defects,
    /// Cache from which users and conversations are loaded at once if it has their blocks.
    pub(crate) block_cache: SharedCache,
    pub(crate) outputs: Vec<Output>,
    pub(crate) tasks: Tasks,
    /// Effects whose chunk has just been committed. The worker runs them in order before it finishes the current input.
    pub(crate) released: Vec<Effect>,
    pub(crate) statistics: Statistics,
}

impl Context {
    pub(crate) fn new(config: WorkerConfig, now: Timestamp, mono: Monotonic) -> Self {
        let mut names = IdGenerator::new(config.seed);
        let log = CommitLog::new(names.log());
        Self {
            format: Format::NEWEST,
            now,
            mono,
            started: mono,
            set_back: mono,
            phase: Phase::Starting,
            is_member: false,
            owners: Owners::fixed(config.vnodes, config.placement),
            // The number of a relay becomes an `AdminId` at its receiver, so it must differ from those of other workers.
            relays: Relays::after((u64::from(config.index.0) + 1) << 40),
            has_log: false,
            block_cache: SharedCache::default(),
            flush_wanted: false,
            names,
            log,
            guarantees: Guarantees::default(),
            due_acks: DueAcks::default(),
            group_receipts: GroupReceipts::default(),
            presence_queries: PresenceQueries::default(),
            send_quotas: SendQuotas::default(),
            key_event_quotas: KeyEventQuotas::default(),
            uploads: Uploads::default(),
            loading: Loading::default(),
            referring_pages: ReferringPages::default(),
            room: Room::default(),
            stream_transport: StreamTransport::default(),
            forwards: WaitingForwards::default(),
            cell_streams: CellStreams::default(),
            home_moves: HomeMoves::default(),
            parked: Parked::default(),
            dirty_bytes: 0,
            row_allowance: None,
            read_only: false,
            is_full: false,
            drain_requested: false,
            calls: Map::default(),
            readers: BTreeSet::new(),
            last_call: 0,
            last_call_before: CallId(0),
            deciding: None,
            defects: Defects::default(),
            outputs: Vec::new(),
            tasks: Tasks::new(),
            released: Vec::new(),
            statistics: Statistics::default(),
            config,
        }
    }

    pub(crate) fn read_clocks(&mut self, now: Timestamp, mono: Monotonic) {
        let expected = self.now.plus_millis(mono.millis_since(self.mono));
        self.now = now;
        self.mono = self.mono.max(mono);
        if now.plus_millis(CLOCK_STEP_MS) < expected {
            self.set_back = self.mono;
        }
    }

    pub(crate) fn drain(&mut self) {
        match self.phase {
            Phase::Serving => self.phase = Phase::Draining,
            Phase::Starting => self.drain_requested = true,
            Phase::Draining | Phase::Drained | Phase::Stopped => {}
        }
    }

    /// Returns the wall-clock times that a decision needs: the current time, the time at which the worker started, and
    /// the time at which the clock was last set back.
    pub(crate) fn times(&self) -> Times {
        self.times_since(self.started)
    }

    /// Returns the same as `times`, but uses `claimed_at` as the start time if it is later than the worker's start.
    /// `claimed_at` is the time at which this worker claimed the user's vnode. The worker does not know the nonces of
    /// earlier logins, so it must refuse them as possible replays.
    pub(crate) fn times_since(&self, claimed_at: Monotonic) -> Times {
        let dated = |moment| self.now.minus_millis(self.mono.millis_since(moment));
        Times {
            now: self.now,
            started_at: dated(self.started.max(claimed_at)),
            set_back_at: dated(self.set_back),
        }
    }

    pub(crate) const fn is_draining(&self) -> bool {
        matches!(self.phase, Phase::Draining)
    }

    pub(crate) const fn is_stopped(&self) -> bool {
        matches!(self.phase, Phase::Stopped)
    }

    /// Returns `true` if the worker has finished its takeover and has not stopped.
    pub(crate) const fn is_serving(&self) -> bool {
        matches!(self.phase, Phase::Serving | Phase::Draining | Phase::Drained)
    }

    /// Returns `true` if chunks can be appended, which is the case once the engine has created the worker's log.
    pub(crate) fn may_append(&self) -> bool {
        self.has_log
    }

    /// Stops the worker because of a panic or an impossible state, which `what` describes. Uncommitted decisions are
    /// discarded and get no answer. Clients repeat those requests, and the restarted worker begins with the committed
    /// state.
    #[cold]
    pub(crate) fn defect(&mut self, what: &str) {
        if !is_planted(Bug::DefectIgnored) {
            self.stop(StopReason::Defect(what.to_owned()));
        }
    }

    /// Stops the worker. All other outputs of this turn are dropped.
    pub(crate) fn stop(&mut self, reason: StopReason) {
        if !self.is_stopped() {
            if matches!(reason, StopReason::Defect(_)) {
                self.note_defect();
            }
            self.drain_requested |= matches!(self.phase, Phase::Draining | Phase::Drained);
            self.phase = Phase::Stopped;
            self.outputs.clear();
            self.outputs.push(Output::Stop { reason });
        }
    }

    pub(crate) fn push_output(&mut self, output: Output) {
        if !self.is_stopped() {
            self.outputs.push(output);
        }
    }

    /// Outputs a warning for the operator's log, about a failure that does not stop the worker.
    pub(crate) fn warn(&mut self, text: String) {
        self.push_output(Output::Warning(text));
    }

    pub(crate) fn call(&mut self, work: Work, context: CallPurpose) {
        self.last_call += 1;
        let id = CallId(self.last_call);
        if matches!(work, Work::Load { .. } | Work::WarmUp { .. } | Work::Merge { .. } | Work::Expire(_)) {
            self.readers.insert(id);
        }
        self.calls.insert(id, context);
        self.push_output(Output::Call { id, call: Call(work) });
    }

    /// Returns the id that the next call to the engine will get. A run that has been replaced by now can be deleted
    /// once all calls with smaller ids have finished.
    pub(crate) const fn next_call(&self) -> CallId {
        CallId(self.last_call + 1)
    }

    /// Records that a defect has stopped the worker, with the request or forward that was being decided, if any.
    pub(crate) fn note_defect(&mut self) {
        let decision = self.deciding.take();
        self.defects.note(self.mono, decision);
    }
}
