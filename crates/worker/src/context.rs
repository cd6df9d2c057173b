//! The state of a worker besides its vnodes, which all decisions share.
//!
//! [`Context`] itself only takes outputs and stops the worker. A method that concerns one part belongs to that part. Work
//! on several parts is a function in the file of its subject, so that the imports show what calls what.

use iris_types::planted::{Bug, is_planted};
use iris_types::{Format, Monotonic, Timestamp};

use crate::admission::state::Admission;
use crate::calls::blocks::SharedCache;
use crate::calls::call::{Call, Work};
use crate::clocks::Clocks;
use crate::config::WorkerConfig;
use crate::defects::{Decision, Defects};
use crate::delivery::state::Delivery;
use crate::ids::IdGenerator;
use crate::key_log::state::Uploads;
use crate::lifecycle::Lifecycle;
use crate::loading::state::Loading;
use crate::log::state::CommitLog;
use crate::output::{Output, StopReason};
use crate::owners::Owners;
use crate::pending_calls::{CallPurpose, PendingCalls};
use crate::presence::state::PresenceQueries;
use crate::references::state::ReferringPages;
use crate::regions::state::Regions;
use crate::relays::state::Relays;
use crate::removal::state::RemovalState;
use crate::spans::Spans;
use crate::statistics::Statistics;
use crate::tasks::Tasks;

/// State that is shared by all parts of the worker. Each function that decides something receives it.
#[derive(Debug)]
pub(crate) struct Context {
    pub(crate) config: WorkerConfig,
    /// Format that may be stored and sent now. It only rises, and not in all workers at the same moment. So this worker
    /// may have to read data of a newer format, and code that reads must not look at this field.
    pub(crate) format: Format,
    pub(crate) clocks: Clocks,
    pub(crate) lifecycle: Lifecycle,
    pub(crate) calls: PendingCalls,
    pub(crate) admission: Admission,
    pub(crate) delivery: Delivery,
    pub(crate) regions: Regions,
    pub(crate) owners: Owners,
    pub(crate) relays: Relays,
    pub(crate) removal: RemovalState,
    /// `true` if memory tables should be flushed soon, for example because one of them has reached its size limit.
    pub(crate) flush_wanted: bool,
    pub(crate) names: IdGenerator,
    pub(crate) log: CommitLog,
    pub(crate) presence_queries: PresenceQueries,
    pub(crate) uploads: Uploads,
    pub(crate) loading: Loading,
    pub(crate) referring_pages: ReferringPages,
    /// The request or forward that is being decided. If the worker stops because of a defect, it is recorded as the
    /// cause.
    pub(crate) deciding: Option<Decision>,
    pub(crate) defects: Defects,
    /// Cache from which users and conversations are loaded at once if it has their blocks.
    pub(crate) block_cache: SharedCache,
    pub(crate) outputs: Vec<Output>,
    pub(crate) tasks: Tasks,
    pub(crate) statistics: Statistics,
    pub(crate) spans: Spans,
}

impl Context {
    pub(crate) fn new(config: WorkerConfig, now: Timestamp, mono: Monotonic) -> Self {
        let mut names = IdGenerator::new(config.seed);
        let log = CommitLog::new(names.log());
        Self {
            format: Format::NEWEST,
            clocks: Clocks::new(now, mono, config.limits.settling_ms),
            lifecycle: Lifecycle::default(),
            calls: PendingCalls::default(),
            admission: Admission::default(),
            delivery: Delivery::default(),
            regions: Regions::default(),
            owners: Owners::fixed(config.vnodes, config.placement),
            // The number of a relay becomes an `AdminId` at its receiver, so it must differ from those of other workers.
            relays: Relays::after((u64::from(config.index.0) + 1) << 40),
            block_cache: SharedCache::default(),
            removal: RemovalState::default(),
            flush_wanted: false,
            names,
            log,
            presence_queries: PresenceQueries::default(),
            uploads: Uploads::default(),
            loading: Loading::default(),
            referring_pages: ReferringPages::default(),
            deciding: None,
            defects: Defects::default(),
            outputs: Vec::new(),
            tasks: Tasks::new(),
            statistics: Statistics::default(),
            spans: Spans::default(),
            config,
        }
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
        if !self.lifecycle.is_stopped() {
            if matches!(reason, StopReason::Defect(_)) {
                self.note_defect();
            }
            self.lifecycle.stop();
            self.outputs.clear();
            self.outputs.push(Output::Stop { reason });
        }
    }

    pub(crate) fn push_output(&mut self, output: Output) {
        if !self.lifecycle.is_stopped() {
            self.outputs.push(output);
        }
    }

    /// Outputs a warning for the operator's log, about a failure that does not stop the worker.
    pub(crate) fn warn(&mut self, text: String) {
        self.push_output(Output::Warning(text));
    }

    /// Outputs a call to the engine. `purpose` chooses the function that handles its result.
    pub(crate) fn call(&mut self, work: Work, purpose: CallPurpose) {
        let id = self.calls.begin(&work, purpose);
        self.push_output(Output::Call { id, call: Call(work) });
    }

    /// Records that a defect has stopped the worker, with the request or forward that was being decided, if any.
    pub(crate) fn note_defect(&mut self) {
        let decision = self.deciding.take();
        self.defects.note(self.clocks.mono, decision);
    }
}
