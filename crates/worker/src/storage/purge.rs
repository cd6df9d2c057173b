//! The purge: takes the bytes of removed messages out of the runs and the log.
//!
//! A vnode's purge lists the stored runs, waits for a flush, lets merges rewrite the runs that may have such bytes, waits until
//! these runs are deleted, and then drops the rows that called for it. After a crash the rows are still there, and it begins again.
//!
//! It also deletes the listed runs that the manifest does not name. A failed write or a former owner has left them behind. None
//! is the work of a later owner: that would have sealed this worker's log first, but the flush follows a later commit.
//!
//! With several cells, bodies also pass through vnodes that never learn of their removal: queued messages, the rows of a move, and
//! entries that a former home passes on. A confirmed forward stays in its run until a merge. So each vnode is *swept* once a day.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::{
    ERASE_INTERVAL_MS, EXPIRY_CHECK_INTERVAL_MS, PURGE_CHECK_INTERVAL_MS, PURGE_DELAY_DAYS,
};
use iris_store::{RunInfo, StoreError};
use iris_tables::{Table, Window};
use iris_types::{Monotonic, Position, RunName, Timestamp, VnodeId};
use iris_vnode::Event;
use iris_vnode::purge::{FinalCutoff, PurgePlan};
use iris_vnode::removal::Redaction;
use iris_vnode::rows::PurgeRow;
use iris_vnode::settled::SettledTime;

use crate::calls::call::Work;
use crate::context::Context;
use crate::lifecycle::Phase;
use crate::log::commit::commit;
use crate::memory::vnode::Vnode;
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;
use crate::pending_calls::CallPurpose;
use crate::removal::cutoff::{final_cutoff, purge_cutoff};
use crate::removal::report::report_horizon;
use crate::storage::Storage;

/// The purges of a worker's vnodes.
#[derive(Debug)]
pub(crate) struct Purges {
    /// Vnodes whose purges begin when the engine has listed its runs.
    due: BTreeSet<VnodeId>,
    running: BTreeMap<VnodeId, Purge>,
    /// Vnodes whose purge may be able to take its next step.
    changed: BTreeSet<VnodeId>,
    /// Start of the day on which the last purge of each vnode began, if it has ended on this worker.
    swept: BTreeMap<VnodeId, SettledTime>,
    /// Position that all checkpoints have to reach, so that the log is trimmed up to there.
    pub(super) least_checkpoint: Position,
    last_check: Monotonic,
    last_trim: Monotonic,
}

#[derive(Debug)]
struct Purge {
    plan: PurgePlan,
    /// Cutoff with which the plan was made.
    cutoff: FinalCutoff,
    /// Position that the vnode's checkpoint has to reach, so that all removed bodies are in runs.
    flushed_at: Position,
    /// The vnode's runs that the engine had when the purge began.
    stored: BTreeSet<RunName>,
    /// Runs to rewrite or to delete. `None` until the flush is done.
    outdated: Option<BTreeSet<RunName>>,
}

impl Purges {
    pub(super) const fn new(mono: Monotonic) -> Self {
        Self {
            due: BTreeSet::new(),
            running: BTreeMap::new(),
            changed: BTreeSet::new(),
            swept: BTreeMap::new(),
            least_checkpoint: Position::ZERO,
            last_check: mono,
            last_trim: mono,
        }
    }

    /// Returns the runs that the vnode's purge has to rewrite, and the rules that each of its merges has to apply
    /// meanwhile. `None` if no purge of the vnode is at that step.
    pub(super) fn rewriting(&self, vnode: VnodeId) -> Option<(&BTreeSet<RunName>, &Redaction)> {
        let purge = self.running.get(&vnode)?;
        Some((purge.outdated.as_ref()?, &purge.plan.redaction))
    }

    /// Records that the runs or the checkpoint of a vnode have changed.
    pub(super) fn look_at(&mut self, vnode: VnodeId) {
        if self.running.contains_key(&vnode) {
            self.changed.insert(vnode);
        }
    }

    /// Gives up the purge of a released vnode. Its next owner begins again.
    pub(super) fn forget(&mut self, vnode: VnodeId) {
        self.running.remove(&vnode);
        self.swept.remove(&vnode);
    }

    /// Gives up the purges that apply another retention than the present one.
    pub(crate) fn follow_retention(&mut self, days: Option<u32>) {
        self.running
            .retain(|_, purge| purge.cutoff.retention_days.is_none() || purge.cutoff.retention_days == days);
    }

    /// Has the runs listed if purges are due, and updates the statistics.
    fn check(&mut self, vnodes: &Vnodes, cx: &mut Context) {
        self.last_check = cx.clocks.mono;
        cx.removal.is_check_wanted = false;
        cx.statistics.removal_rows = 0;
        cx.statistics.purge_wait_days = 0;
        let cutoff = final_cutoff(cx);
        let mut due = BTreeSet::new();
        for hosted in vnodes.walk() {
            let rows = &hosted.purge_rows;
            let days = rows.days_waited(Window::of(cx.clocks.now), cutoff);
            cx.statistics.removal_rows += rows.removal_count() as u64;
            cx.statistics.purge_wait_days = cx.statistics.purge_wait_days.max(days.into());
            let is_due = has_due_removals(hosted, cx) || self.needs_sweep(hosted, cx);
            if is_due && !self.running.contains_key(&hosted.id) {
                due.insert(hosted.id);
            }
        }
        if self.due.is_empty() && !due.is_empty() {
            self.due = due;
            cx.call(Work::ListRuns, CallPurpose::ListRuns);
        }
    }

    /// Returns `true` if the vnode may have forwards from other cells or for them in its runs, and was not swept today.
    fn needs_sweep(&self, hosted: &Vnode, cx: &Context) -> bool {
        cx.config.cells.count() > 1
            && self.swept.get(&hosted.id).copied().unwrap_or_default() != cx.removal.settled_day
            && hosted.runs.manifest().runs().iter().any(|run| run.table == Table::Pending)
    }

    /// Begins the purges that are due, once the engine has listed its runs.
    pub(crate) fn begin(
        &mut self,
        vnodes: &Vnodes,
        cx: &mut Context,
        listed: Result<Vec<RunInfo>, StoreError>,
    ) {
        let due = std::mem::take(&mut self.due);
        let listed = match listed {
            Ok(listed) if cx.lifecycle.phase == Phase::Serving => listed,
            Err(StoreError::Poisoned(what)) => return cx.stop(StopReason::Poisoned(what)),
            _ => {
                cx.removal.is_check_wanted = true;
                return;
            }
        };
        let cutoff = purge_cutoff(cx);
        let flushed_at = self.flush_all(cx);
        let mut stored: BTreeMap<VnodeId, BTreeSet<RunName>> = BTreeMap::new();
        for run in listed.iter().filter(|run| due.contains(&run.vnode)) {
            stored.entry(run.vnode).or_default().insert(run.name);
        }
        // A vnode may have been released meanwhile.
        for hosted in due.into_iter().filter_map(|vnode| vnodes.get(vnode)) {
            let rows = &hosted.purge_rows;
            let mut plan = if has_due_removals(hosted, cx) { rows.plan(cutoff) } else { rows.sweep() };
            plan.restored = plan.restored.filter(|_| has_due_restore(hosted, cx));
            let stored = stored.remove(&hosted.id).unwrap_or_default();
            let purge = Purge { plan, cutoff, flushed_at, stored, outdated: None };
            self.running.insert(hosted.id, purge);
        }
    }

    /// Lets the next flushes move all checkpoints behind everything that is decided so far. Returns that position.
    fn flush_all(&mut self, cx: &mut Context) -> Position {
        cx.log.force(cx.clocks.mono);
        let uncommitted = cx.log.open_chunk_number().0 - cx.log.committed.0;
        self.least_checkpoint = Position(cx.log.position.0 + uncommitted);
        self.last_trim = cx.clocks.mono;
        self.least_checkpoint
    }
}

/// Returns `true` if the removed bodies of a vnode have waited long enough, are too many to wait, or come from a restore.
fn has_due_removals(hosted: &Vnode, cx: &Context) -> bool {
    let rows = &hosted.purge_rows;
    rows.days_waited(Window::of(cx.clocks.now), final_cutoff(cx)) >= PURGE_DELAY_DAYS
        || rows.is_crowded()
        || has_due_restore(hosted, cx)
}

/// Returns `true` if a purge can take all bodies that a restore has brought back. It waits until the dates of their horizons have
/// settled. One whose date has not even come stems from a wrong clock and is given up, unless the present clock is in doubt.
fn has_due_restore(hosted: &Vnode, cx: &Context) -> bool {
    let rows = &hosted.purge_rows;
    let latest = if cx.clocks.settled_clock.doubt().is_some() { Timestamp(u64::MAX) } else { cx.clocks.now };
    rows.has_restored_bodies()
        && cx.format >= PurgeRow::RESTORED_FORMAT
        && rows.horizon(cx.removal.settled_day.get()) == rows.horizon(latest)
}

impl Storage {
    /// Begins and continues purges. Also has the log trimmed once a day, because the log of a quiet worker may have
    /// bodies that another worker's vnode has purged.
    pub(crate) fn maintain_purges(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        let waited_ms = cx.clocks.mono.millis_since(self.purges.last_check);
        let interval_ms =
            if cx.removal.is_check_wanted { EXPIRY_CHECK_INTERVAL_MS } else { PURGE_CHECK_INTERVAL_MS };
        if cx.lifecycle.phase != Phase::Serving || waited_ms < interval_ms && self.purges.changed.is_empty() {
            return;
        }
        for vnode in std::mem::take(&mut self.purges.changed) {
            self.continue_purge(vnodes, cx, vnode);
        }
        if waited_ms >= interval_ms {
            self.purges.check(vnodes, cx);
        }
        if cx.clocks.mono.millis_since(self.purges.last_trim) >= ERASE_INTERVAL_MS {
            self.purges.flush_all(cx);
        }
    }

    fn continue_purge(&mut self, vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) {
        let hosted = vnodes.get(vnode).filter(|_| vnodes.accepts(vnode));
        // The purge was given up, or the vnode is being released.
        let (Some(hosted), Some(purge)) = (hosted, self.purges.running.get_mut(&vnode)) else { return };
        if hosted.checkpoint.position < purge.flushed_at {
            return;
        }
        // The result of a merge that began without the redaction has to be rewritten, too. And the manifest does not name the
        // runs of an unfinished merge or expiry yet.
        if purge.outdated.is_none() && (self.merging.concerns(vnode) || self.expiring.holds(vnode)) {
            self.purges.changed.insert(vnode);
            return;
        }
        let runs = hosted.runs.manifest().runs();
        let outdated = purge.outdated.get_or_insert_with(|| {
            let mut unnamed = std::mem::take(&mut purge.stored);
            for run in runs {
                unnamed.remove(&run.name);
            }
            self.garbage.add(cx.calls.next_id(), unnamed.iter().copied().collect());
            let concerned = runs.iter().filter(|run| purge.plan.concerns(run)).map(|run| run.name);
            concerned.chain(unnamed).collect()
        });
        if runs.iter().any(|run| outdated.contains(&run.name)) {
            self.merging.look_at(vnode);
        } else if self.garbage.has_any(outdated) || cx.log.is_full(&cx.config.limits) {
            // A read of the old runs may be under way, which still needs the removal rows.
            self.purges.changed.insert(vnode);
        } else {
            self.end_purge(vnodes, cx, vnode);
        }
    }

    fn end_purge(&mut self, vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) {
        let Some(Purge { plan, cutoff, .. }) = self.purges.running.remove(&vnode) else {
            return cx.defect("the end of a purge that is not running");
        };
        let done = plan.done.into_iter().map(|row| Event::Purge { row, is_done: true });
        if let Some(PurgeRow::Retention { before }) = plan.retention {
            report_horizon(vnodes, cx, vnode, before.start(), cutoff.now);
        }
        let added = plan.retention.into_iter().chain(plan.restored);
        for event in done.chain(added.map(|row| Event::Purge { row, is_done: false })) {
            cx.log.open_chunk(&cx.config.limits);
            commit(vnodes, cx, vnode, event, None);
        }
        self.purges.swept.insert(vnode, cutoff.now);
        cx.statistics.purges += 1;
        // The next check waits, so that it sees these events committed.
        self.purges.last_check = cx.clocks.mono;
        cx.removal.is_check_wanted = true;
    }
}
