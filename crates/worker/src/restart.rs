//! Restart of a worker after a defect, or after it has lost its vnodes to other members: in the same process, on a new log.
//! Also the state outside the log that a worker inherits from an earlier process.

use std::sync::Arc;

use iris_types::{Monotonic, RunName, Timestamp};
use iris_vnode::restored::RestoredRemovals;
use iris_vnode::settled::SettledClock;

use crate::calls::call::{Outcome, Trimmed};
use crate::config::WorkerConfig;
use crate::context::Context;
use crate::output::StopReason;
use crate::relays::state::Relays;
use crate::statistics::Statistics;
use crate::storage::garbage::drop_runs;
use crate::worker::Worker;

/// Result of [`Worker::restart`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Restarted {
    /// `true` if the request or forward that stopped the worker is refused from now on, because of repeated defects.
    pub refuses_request: bool,
}

impl Worker {
    /// Lets a new worker go on with the settled time of its data. Without this it trusts the wall clock at its start.
    #[must_use]
    pub fn with_settled_clock(mut self, clock: SettledClock) -> Self {
        self.cx.clocks.settled_clock = clock;
        self
    }

    #[must_use]
    pub const fn settled_clock(&self) -> &SettledClock {
        &self.cx.clocks.settled_clock
    }

    /// Gives a new worker the result of [`crate::read_restored`].
    #[must_use]
    pub fn with_restored(mut self, restored: Arc<RestoredRemovals>) -> Self {
        self.vnodes.restored = restored;
        self
    }

    /// Restarts the worker after [`crate::output::Output::Stop`], from the stored state and on a new log. A worker can
    /// restart after a defect, unless there were too many in a short time, and for the rejoin of another cell. A member of a
    /// cluster can also restart after it has lost its vnodes. In all other cases, returns `None`, and the process has to exit.
    ///
    /// No call of the queues [`crate::calls::call::CallQueue::Log`] and [`crate::calls::call::CallQueue::Write`] may
    /// be under way, because it would compete with the takeover. Results of other calls may still arrive.
    pub fn restart(&mut self, reason: &StopReason, now: Timestamp, mono: Monotonic) -> Option<Restarted> {
        let may_restart = match reason {
            StopReason::Defect(_) => !self.cx.defects.are_too_many(mono),
            StopReason::Sealed | StopReason::Superseded { .. } | StopReason::CutOff => {
                self.membership.is_some()
            }
            StopReason::Rejoin => true,
            StopReason::Poisoned(_) | StopReason::StartRefused(_) | StopReason::Replaced { .. } => false,
        };
        if !may_restart {
            return None;
        }
        let config = WorkerConfig { seed: self.cx.names.seed(), ..self.cx.config.clone() };
        let old = std::mem::replace(self, Self::unstarted(config, now, mono));
        self.cx.calls = old.cx.calls.restarted();
        // State that is not in the log: used logins, revoked sessions, and the inputs of the driver.
        self.vnodes.nonces = old.vnodes.nonces;
        self.vnodes.restored = old.vnodes.restored;
        self.cx.clocks = old.cx.clocks;
        self.cx.clocks.set(now, mono);
        self.vnodes.revoked_connections = old.vnodes.revoked_connections;
        self.cx.admission.read_only = old.cx.admission.read_only;
        self.cx.admission.level = old.cx.admission.level;
        self.cx.lifecycle.drain_requested = old.cx.lifecycle.drain_requested;
        self.cx.format = old.cx.format;
        self.cx.removal = old.cx.removal.restarted();
        self.cx.spans.sampler = old.cx.spans.sampler;
        self.cx.regions.silent = old.cx.regions.silent;
        self.cx.regions.mark = old.cx.regions.mark;
        self.cx.presence_queries = old.cx.presence_queries.emptied();
        self.cx.referring_pages = old.cx.referring_pages.emptied();
        self.cx.statistics = Statistics {
            sessions: 0,
            users_online: 0,
            restarts: old.cx.statistics.restarts + 1,
            ..old.cx.statistics
        };
        (self.cx.defects, self.cx.block_cache) = (old.cx.defects, old.cx.block_cache);
        self.cx.relays = Relays::after(old.cx.relays.last);
        match old.membership {
            Some(membership) => self.become_member(membership.restarted(mono)),
            None => self.begin_takeover(),
        }
        Some(Restarted {
            refuses_request: matches!(reason, StopReason::Defect(_)) && self.cx.defects.refuses_last(),
        })
    }
}

/// Handles the result of a merge or an expiry that began before the worker restarted: deletes the runs that it
/// wrote, because no manifest names them.
pub(crate) fn forget_result(cx: &mut Context, outcome: Outcome) {
    let names: Vec<RunName> = match outcome {
        Outcome::Merged(Ok(merged)) => {
            merged.into_iter().flatten().flatten().map(|run| run.meta().name).collect()
        }
        Outcome::Expired(Ok(trimmed)) => {
            let built = trimmed.into_iter().flat_map(|Trimmed { built, .. }| built);
            built.map(|run| run.meta.name).collect()
        }
        _ => return,
    };
    if !names.is_empty() {
        drop_runs(cx, names);
    }
}
