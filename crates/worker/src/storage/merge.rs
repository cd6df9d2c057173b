//! Merges runs in the background, with one call at a time.
//!
//! The further merges fall behind the flushes, the more they get: first shorter pauses, then normal priority and no
//! pauses, and at last new messages are slowed down. So runs do not pile up without end under lasting overload.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use iris_server_limits::{
    APPENDED_MERGE_RUNS_MIN, MERGE_BATCH_BYTES, MERGE_RUNS_MAX, MERGED_PER_NEW_BYTE, OVERDUE_MERGE_RUNS,
};
use iris_store::StoreError;
use iris_tables::{MergePlan, Table, TableError, Window, plan_merges_rewriting};
use iris_types::{Monotonic, RunName, VnodeId};

use crate::calls::call::{Merge, Merged, Work};
use crate::context::Context;
use crate::lifecycle::Phase;
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;
use crate::pacing::{Backlog, Progress};
use crate::pending_calls::CallPurpose;
use crate::storage::Storage;
use crate::storage::manifests::{ManifestChange, ManifestEdit, log_tail_bytes};
use crate::storage::rekey::Rekey;

/// Interval in milliseconds at which the worker checks for a new day, on which expiry is due.
const LOOK_MS: u64 = iris_server_limits::EXPIRY_CHECK_INTERVAL_MS;

/// Milliseconds until a merge or an expiry is repeated that failed because the disk was full or did not answer. An idle
/// worker waits up to [`LOOK_MS`] longer.
const RETRY_MS: u64 = iris_server_limits::MERGE_RETRY_MS;

/// One call of merges in this many follows the rotation of [`MergeOrder`]. Such calls are rare, because under full load a
/// merge costs less per run if it waits.
const CALLS_PER_ROTATION: u64 = 32; // layout

#[derive(Debug)]
pub(crate) struct MergeScheduler {
    /// Vnodes to check for possible merges, because their runs have changed or a merge was postponed or has failed.
    candidates: BTreeSet<VnodeId>,
    /// The merges of the running call. Empty when none is running.
    running: Vec<(VnodeId, MergePlan)>,
    /// Vnodes with a finished merge whose result is not stored in the directory yet. No merges are planned for them,
    /// because the same merge would be planned again.
    unpublished: BTreeSet<VnodeId>,
    /// Vnodes for which no merges are started, because they are to be released. Their next owner merges their runs.
    paused: BTreeSet<VnodeId>,
    /// Time windows with an unreadable run. They are neither merged nor expired, because an operator has to repair the
    /// run first.
    blocked: BTreeSet<(VnodeId, Table, Window)>,
    /// Start of the running or last call.
    began: Progress,
    /// End of the pause after the last call. No merge begins earlier.
    pause_end: Progress,
    /// Backlog of merges at the last planning.
    backlog: Backlog,
    order: MergeOrder,
    retry_at: Option<Monotonic>,
    next_look: Monotonic,
}

impl MergeScheduler {
    pub(crate) fn new(mono: Monotonic) -> Self {
        Self {
            candidates: BTreeSet::new(),
            running: Vec::new(),
            unpublished: BTreeSet::new(),
            paused: BTreeSet::new(),
            blocked: BTreeSet::new(),
            began: Progress { time: mono, log_bytes: 0 },
            pause_end: Progress { time: mono, log_bytes: 0 },
            backlog: backlog_of(&[]),
            order: MergeOrder::default(),
            retry_at: None,
            next_look: mono,
        }
    }

    pub(crate) fn look_at(&mut self, vnode: VnodeId) {
        self.candidates.insert(vnode);
    }

    /// Allows new merges of the vnode, because the result of its last merge is now stored in the directory.
    pub(crate) fn published(&mut self, vnode: VnodeId) {
        self.unpublished.remove(&vnode);
    }

    /// Returns `true` if a merge of the vnode is running, or has finished but is not stored in the directory yet.
    pub(super) fn concerns(&self, vnode: VnodeId) -> bool {
        self.unpublished.contains(&vnode) || self.running.iter().any(|(merged, _)| *merged == vnode)
    }

    /// Removes the merge state of a vnode that this worker has released.
    pub(super) fn forget(&mut self, vnode: VnodeId) {
        self.candidates.remove(&vnode);
        self.paused.remove(&vnode);
        self.blocked.retain(|(blocked, ..)| *blocked != vnode);
    }

    pub(crate) fn is_blocked(&self, vnode: VnodeId, table: Table, window: Window) -> bool {
        self.blocked.contains(&(vnode, table, window))
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        Some(self.next_look)
    }
}

impl Storage {
    /// Prevents new merges of a vnode that is to be released. Returns `true` if no merge or expiry of it is under way.
    pub(crate) fn pause_merges(&mut self, vnode: VnodeId) -> bool {
        self.merging.paused.insert(vnode);
        !self.merging.concerns(vnode) && !self.expiring.holds(vnode)
    }

    /// Takes an order of a rotation of the data key. A worker that starts or drains ignores it.
    pub(crate) fn rekey(&mut self, vnodes: &Vnodes, cx: &mut Context, order: Rekey) {
        if matches!(cx.lifecycle.phase, Phase::Serving) {
            self.rekeying.take_order(cx, order);
            self.merging.candidates.extend(vnodes.walk().map(|hosted| hosted.id));
        }
    }

    pub(crate) fn maintain_runs(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        self.garbage.drop_unread(cx);
        cx.statistics.log_tail_bytes = log_tail_bytes(vnodes, cx);
        cx.statistics.vnodes_walked = vnodes.walked();
        if self.merging.next_look <= cx.clocks.mono {
            self.merging.next_look = cx.clocks.mono.plus_millis(LOOK_MS);
        }
        if self.merging.retry_at.is_some_and(|at| at > cx.clocks.mono) || cx.lifecycle.is_draining() {
            return;
        }
        self.merging.retry_at = None;
        self.start_expiry(vnodes, cx);
        self.start_merge(vnodes, cx);
    }

    /// Plans merges for the candidate vnodes and starts them, unless merges are running. They share one call, because
    /// creating and syncing a file costs more than most merges.
    fn start_merge(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        // A merge takes space before it frees any, so none starts while the disk is almost full.
        if !self.merging.running.is_empty() || cx.admission.read_only || cx.admission.is_disk_full {
            return;
        }
        if progress(cx).is_before(self.merging.pause_end) {
            self.merging.next_look = self.merging.next_look.min(self.merging.pause_end.time);
            return;
        }
        if self.merging.candidates.is_empty() {
            self.merging.backlog = backlog_of(&[]);
            return;
        }
        let mut plans = Vec::new();
        for vnode in std::mem::take(&mut self.merging.candidates) {
            if self.merging.unpublished.contains(&vnode) {
                continue;
            }
            let may_merge = !self.merging.paused.contains(&vnode) || self.publishing.needs_merge(vnode);
            // The next owner of a vnode merges its runs, unless they are too many for its directory entry.
            let Some(hosted) = vnodes.get(vnode).filter(|_| may_merge) else { continue };
            let is_possible = |plan: &MergePlan| !self.merging.is_blocked(vnode, plan.table, plan.window);
            let purged = self.purges.rewriting(vnode).map(|(outdated, _)| outdated);
            let is_outdated = |name: RunName| {
                self.rekeying.old_runs.contains(&name) || purged.is_some_and(|runs| runs.contains(&name))
            };
            let planned = plan_merges_rewriting(hosted.runs.manifest(), &is_outdated);
            plans.extend(planned.into_iter().filter(is_possible).map(|plan| (vnode, plan)));
        }
        self.merging.backlog = backlog_of(&plans);
        let is_overdue = self.merging.backlog.is_overdue();
        let bytes_max = if is_overdue { MERGE_BATCH_BYTES } else { cx.config.limits.pacing.merge_bytes };
        let postponed = self.merging.order.choose(&mut plans, bytes_max);
        self.merging.candidates.extend(postponed.iter().map(|(vnode, _)| vnode));
        let mut merges = Vec::with_capacity(plans.len());
        for (vnode, plan) in plans {
            let Some(hosted) = vnodes.get(vnode) else { return cx.defect("a merge without its vnode") };
            self.merging.running.push((vnode, plan.clone()));
            let (runs, names) = (hosted.runs.clone(), cx.names.fork());
            // The directory may not know later confirms yet, and a start would then miss the forwards.
            let stream_ends = hosted.checkpoint.stream_ends.clone();
            let cached_run_bytes_max = cx.config.limits.pacing.cached_run_bytes_max;
            let today = cx.removal.settled_day;
            let redaction = self.purges.rewriting(vnode).map(|(_, redaction)| redaction.clone());
            merges.push(Merge {
                vnode,
                runs,
                plan,
                names,
                cached_run_bytes_max,
                stream_ends,
                today,
                redaction,
            });
        }
        if !merges.is_empty() {
            self.merging.began = progress(cx);
            if self.merging.backlog.size >= MERGE_RUNS_MAX as u64 {
                let bytes: u64 = merges.iter().map(|merge| merge.plan.bytes).sum();
                cx.admission.row_allowance =
                    usize::try_from(bytes.max(MERGE_BATCH_BYTES) / MERGED_PER_NEW_BYTE).ok();
            }
            cx.call(Work::Merge { merges, is_overdue }, CallPurpose::Merge);
        }
    }

    pub(crate) fn merged(&mut self, cx: &mut Context, result: Result<Vec<Merged>, StoreError>) {
        let running = std::mem::take(&mut self.merging.running);
        cx.admission.row_allowance = None;
        let (bytes, began) = (running.iter().map(|(_, plan)| plan.bytes).sum(), self.merging.began);
        self.merging.pause_end =
            cx.config.limits.pacing.merge_pause_end(bytes, began, progress(cx), self.merging.backlog);
        match result {
            Ok(merged) => {
                for ((vnode, plan), merged) in running.into_iter().zip(merged) {
                    match merged {
                        Ok(written) => {
                            cx.statistics.merges += 1;
                            self.merging.unpublished.insert(vnode);
                            let change =
                                ManifestChange { merged: Some((plan, written)), ..ManifestChange::default() };
                            self.publishing.push(ManifestEdit { vnode, change });
                        }
                        Err(error) => self.unreadable(cx, vnode, plan.table, plan.window, &error),
                    }
                }
            }
            Err(error) => {
                let failed: Vec<VnodeId> = running.into_iter().map(|(vnode, _)| vnode).collect();
                self.maintenance_failed(cx, &failed, error);
            }
        }
    }

    pub(crate) fn maintenance_failed(&mut self, cx: &mut Context, failed: &[VnodeId], error: StoreError) {
        match error {
            StoreError::Poisoned(what) => cx.stop(StopReason::Poisoned(what)),
            _ => self.maintain_later(cx, failed),
        }
    }

    /// Records that a merge or an expiry could not read a run. If the run is damaged or missing, its time window is
    /// neither merged nor expired any more. Otherwise the work is repeated later.
    pub(crate) fn unreadable(
        &mut self,
        cx: &Context,
        vnode: VnodeId,
        table: Table,
        window: Window,
        error: &TableError,
    ) {
        match error {
            TableError::Corrupt { .. } | TableError::Missing { .. } => {
                self.merging.blocked.insert((vnode, table, window));
            }
            TableError::Io { .. } => self.maintain_later(cx, &[vnode]),
        }
    }

    fn maintain_later(&mut self, cx: &Context, vnodes: &[VnodeId]) {
        self.merging.candidates.extend(vnodes);
        self.merging.retry_at = Some(cx.clocks.mono.plus_millis(RETRY_MS));
    }
}

const fn progress(cx: &Context) -> Progress {
    Progress { time: cx.clocks.mono, log_bytes: cx.log.bytes }
}

/// Returns the backlog of merges, measured by the most sequences of runs that have piled up for one of `plans`.
fn backlog_of(plans: &[(VnodeId, MergePlan)]) -> Backlog {
    let runs = plans.iter().map(|(_, plan)| plan.piled_up).max().unwrap_or(0);
    Backlog { size: runs as u64, due: APPENDED_MERGE_RUNS_MIN as u64, overdue: OVERDUE_MERGE_RUNS as u64 }
}

/// Vnode, table and time window of a merge. There is at most one merge for each.
type MergeKey = (VnodeId, Table, Window);

const fn key_of((vnode, plan): &(VnodeId, MergePlan)) -> MergeKey {
    (*vnode, plan.table, plan.window)
}

/// Order in which merges get their turn.
///
/// Under full load there is not enough time to merge as soon as possible. The widest merge then comes first, because wide
/// merges rewrite a row less often, so that the work shrinks to the time that there is for it. A merge without new runs
/// never becomes wider, so some calls take the merges in a fixed rotation instead.
#[derive(Debug, Default)]
struct MergeOrder {
    calls: u64,
    /// First merge that the last call in rotation has left out.
    next_in_rotation: Option<MergeKey>,
}

impl MergeOrder {
    /// Leaves the merges of the next call in `plans`, and returns the others.
    fn choose(&mut self, plans: &mut Vec<(VnodeId, MergePlan)>, bytes_max: u64) -> Vec<(VnodeId, MergePlan)> {
        self.calls += u64::from(!plans.is_empty());
        if plans.is_empty() || !self.calls.is_multiple_of(CALLS_PER_ROTATION) {
            plans.sort_by_key(|(_, plan)| (Reverse(plan.piled_up), plan.bytes));
            return postpone(plans, bytes_max);
        }
        plans.sort_by_key(|plan| (Some(key_of(plan)) < self.next_in_rotation, key_of(plan)));
        let postponed = postpone(plans, bytes_max);
        self.next_in_rotation = postponed.first().map(key_of);
        postponed
    }
}

/// Removes the merges behind the first `bytes_max` from `plans`, and returns them. At least one stays. Those that stay are
/// sorted by vnode.
fn postpone(plans: &mut Vec<(VnodeId, MergePlan)>, bytes_max: u64) -> Vec<(VnodeId, MergePlan)> {
    let mut bytes = 0;
    let fits = |(_, plan): &&(VnodeId, MergePlan)| {
        let is_first = bytes == 0;
        bytes += plan.bytes.max(1);
        is_first || bytes <= bytes_max
    };
    let count = plans.iter().take_while(fits).count();
    let postponed = plans.split_off(count);
    plans.sort_by_key(|(vnode, plan)| (*vnode, plan.bytes, plan.table, plan.window));
    postponed
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(table: Table, runs: usize, bytes: u64) -> MergePlan {
        let inputs = vec![RunName([0; 16]); runs];
        MergePlan { inputs, table, window: Window(0), level: 1, bytes, has_oldest: false, piled_up: runs }
    }

    /// Returns the vnodes whose merges are in the next call. Each merge is given by its number of runs and its bytes, and
    /// its index is its vnode.
    fn next_call(order: &mut MergeOrder, merges: &[(usize, u64)]) -> Vec<u16> {
        let plan = |(runs, bytes)| plan(Table::Inbox, runs, bytes);
        let mut plans: Vec<_> = (0..).map(VnodeId).zip(merges.iter().copied().map(plan)).collect();
        assert_eq!(order.choose(&mut plans, MERGE_BATCH_BYTES).len() + plans.len(), merges.len());
        plans.iter().map(|(vnode, _)| vnode.0).collect()
    }

    #[test]
    fn widest_merges_come_first_in_any_vnode() {
        let half = MERGE_BATCH_BYTES / 2;
        let staying = |merges: &[(usize, u64)]| next_call(&mut MergeOrder::default(), merges);
        assert_eq!(staying(&[(2, half), (4, half), (8, half), (32, half)]), [2, 3]);
        assert_eq!(
            staying(&[(8, half), (8, half), (4, 1_000)]),
            [0, 1],
            "small merges do not starve large ones"
        );
        assert_eq!(staying(&[(2, 4 * half), (2, 3 * half)]), [1], "one merge may be larger than a call");
    }

    #[test]
    fn narrow_merges_get_their_turn_while_wide_ones_keep_coming() {
        let (mut order, merges) = (MergeOrder::default(), [9, 0, 2, 0].map(|runs| (runs, MERGE_BATCH_BYTES)));
        let mut turns = [0; 4];
        for _ in 0..8 * CALLS_PER_ROTATION {
            next_call(&mut order, &merges).into_iter().for_each(|vnode| turns[usize::from(vnode)] += 1);
        }
        assert_eq!(turns[1..], [2, 2, 2]);
    }
}
