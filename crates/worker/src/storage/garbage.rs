//! Deletes the runs that have left their manifests, once no read needs them.

use std::collections::BTreeSet;

use iris_store::StoreError;
use iris_types::{Monotonic, RunName};

use crate::calls::call::{CallId, Work};
use crate::context::Context;
use crate::output::StopReason;
use crate::pending_calls::CallPurpose;

/// Milliseconds until a failed deletion of runs is repeated.
const DROP_RETRY_MS: u64 = iris_server_limits::MERGE_RETRY_MS;

/// Runs that no manifest names, and that wait for their deletion.
#[derive(Debug, Default)]
pub(crate) struct Garbage {
    /// Lists of runs, each with the id of the first call that was issued after they left the manifest. A list is deleted
    /// once all reading calls with smaller ids are done.
    lists: Vec<(CallId, Vec<RunName>)>,
    /// Time at which a failed deletion is repeated. `None` if no retry is waiting.
    retry_at: Option<Monotonic>,
}

impl Garbage {
    /// Adds runs that no call from `first_free` on can read.
    pub(super) fn add(&mut self, first_free: CallId, names: Vec<RunName>) {
        if !names.is_empty() {
            self.lists.push((first_free, names));
        }
    }

    pub(super) fn has_any(&self, runs: &BTreeSet<RunName>) -> bool {
        self.lists.iter().flat_map(|(_, names)| names).any(|name| runs.contains(name))
    }

    /// Deletes the runs that no running call can read.
    pub(super) fn drop_unread(&mut self, cx: &mut Context) {
        let is_early = self.retry_at.is_some_and(|at| at > cx.clocks.mono);
        if self.lists.is_empty() || is_early {
            return;
        }
        self.retry_at = None;
        let oldest = cx.calls.oldest_reader();
        let is_held = |first_free: CallId| oldest.is_some_and(|oldest| oldest < first_free);
        let (held, free): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.lists).into_iter().partition(|(call, _)| is_held(*call));
        self.lists = held;
        let names: Vec<RunName> = free.into_iter().flat_map(|(_, names)| names).collect();
        if !names.is_empty() {
            drop_runs(cx, names);
        }
    }

    /// Handles the result of a deletion of runs. A failed one is repeated after a while, without waiting for the next
    /// start.
    pub(crate) fn dropped(&mut self, cx: &mut Context, names: Vec<RunName>, result: Result<(), StoreError>) {
        match result {
            Ok(()) => {}
            Err(StoreError::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
            Err(_) => {
                self.add(cx.calls.next_id(), names);
                self.retry_at = Some(cx.clocks.mono.plus_millis(DROP_RETRY_MS));
            }
        }
    }
}

pub(crate) fn drop_runs(cx: &mut Context, names: Vec<RunName>) {
    cx.call(Work::DropRuns(names.clone()), CallPurpose::DropRuns(names));
}
