//! Chooses runs to merge, and runs that have expired.
//!
//! New runs are merged in levels: several sequences of the same table, window and level that follow each other in age
//! become one sequence of the next level. So each level has few sequences, and a row is rewritten once per level. Two
//! kinds of tables have further rules:
//!
//! - In *replaced* tables new rows take the place of old ones. The oldest sequence has most of the live rows. It is
//!   rewritten together with all newer sequences once these have half its size, so the table takes at most 1.5 times
//!   the space of its live rows while merges keep up. Tables that are smaller than one block may take more.
//! - In *appended* tables a row is written once. When a time window is over, its sequences are merged into a few large
//!   ones. The size of such a merge is limited, because its result needs disk space before the inputs are deleted.

use iris_server_limits::{
    APPENDED_MERGE_RUNS_MIN, CLOSED_MERGE_RATIO_MAX, MERGE_BYTES_MAX, MERGE_RUNS_MAX, POINT_BLOCK_BYTES,
    REPLACED_MERGE_RATIO_MAX, REPLACED_MERGE_RUNS_MIN, RUN_BYTES_MAX,
};
use iris_types::RunName;

use crate::sequence::continues;
use crate::{Manifest, RunMeta, Table, Window};

/// A planned merge. Its inputs are runs of one table and time window with consecutive ages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MergePlan {
    pub inputs: Vec<RunName>,
    pub table: Table,
    pub window: Window,
    /// Merge level that the resulting runs get: see [`RunMeta::level`].
    pub level: u8,
    /// Total size of the inputs in bytes.
    pub bytes: u64,
    /// `true` if the inputs include the oldest runs of the table and time window. The merge then drops tombstones (rows
    /// that mark a key as removed), because no older value can reappear.
    pub has_oldest: bool,
    /// Number of sequences that have piled up because this merge was not done earlier, at most `MERGE_RUNS_MAX`. It is the
    /// size of the fullest level. In a window that has ended it counts only new sequences, because all levels are merged
    /// at once there, however timely the earlier merges were.
    pub piled_up: usize,
}

/// One sequence of runs, with its total size in bytes. Merges take whole sequences.
#[derive(Clone, Copy)]
struct Parts<'a> {
    runs: &'a [RunMeta],
    bytes: u64,
}

impl<'a> Parts<'a> {
    fn new(runs: &'a [RunMeta]) -> Self {
        Self { runs, bytes: runs.iter().map(|run| run.bytes).sum() }
    }

    fn level(&self) -> u8 {
        self.runs.first().map_or(0, |run| run.level)
    }
}

/// Returns the merges that are worth doing now, smallest first. There is at most one for each table and window, so they
/// can run in any order.
#[must_use]
pub fn plan_merges(manifest: &Manifest) -> Vec<MergePlan> {
    plan_merges_rewriting(manifest, &|_| false)
}

/// Does the same as [`plan_merges`]. Where no merge is due, also plans one that only rewrites outdated runs.
#[must_use]
pub fn plan_merges_rewriting(manifest: &Manifest, is_outdated: &dyn Fn(RunName) -> bool) -> Vec<MergePlan> {
    let groups =
        manifest.runs().chunk_by(|one, other| (one.table, one.window) == (other.table, other.window));
    let today = manifest.runs().iter().map(|run| run.window).max().unwrap_or_default();
    let plan = |runs: &[RunMeta]| plan_group(runs, today).or_else(|| plan_rewrite(runs, is_outdated));
    let mut plans: Vec<MergePlan> = groups.filter_map(plan).collect();
    plans.sort_by_key(|plan| plan.bytes);
    plans
}

/// Returns the names of the runs of `table` whose time windows are earlier than `before`. The result is empty for a
/// table without time windows.
#[must_use]
pub fn expired(manifest: &Manifest, table: Table, before: Window) -> Vec<RunName> {
    let runs = manifest.runs().iter().filter(|run| run.table == table && table.is_windowed());
    runs.filter(|run| run.window < before).map(|run| run.name).collect()
}

/// Plans a merge of runs with the same table and window, which have to ascend by age. `today` is the latest window of
/// any run of the vnode. Returns `None` if no merge is worthwhile.
fn plan_group(runs: &[RunMeta], today: Window) -> Option<MergePlan> {
    let first = runs.first()?;
    let sequences: Vec<Parts<'_>> = runs.chunk_by(continues).map(Parts::new).collect();
    let is_over = first.table.is_over(first.window, today);
    let due = if first.table.is_replaced() {
        plan_replaced(&sequences)
    } else if is_over {
        sequences.split(|parts| parts.bytes > MERGE_BYTES_MAX / 2).find_map(plan_over)
    } else {
        let mut small = sequences.split(|parts| parts.bytes > RUN_BYTES_MAX / 2);
        small.find_map(|sequences| plan_level(sequences, APPENDED_MERGE_RUNS_MIN))
    };
    let due = due.filter(|due| due.len() > 1)?;
    let chosen = bounded(due);
    // A merge with the oldest sequence may have to leave out the newest ones, which pile up all the same.
    let waiting = if first.table.is_replaced() { &sequences } else { due };
    let levels = waiting.chunk_by(|one, other| one.level() == other.level());
    let count = |level: &[Parts<'_>]| match level.first().map(Parts::level) {
        Some(1..) if is_over => 0,
        _ => level.len(),
    };
    Some(MergePlan {
        piled_up: levels.map(count).max().unwrap_or(0).min(MERGE_RUNS_MAX),
        inputs: chosen.iter().flat_map(|parts| parts.runs).map(|run| run.name).collect(),
        table: first.table,
        window: first.window,
        level: chosen.iter().map(Parts::level).max().unwrap_or(0).saturating_add(1),
        bytes: weight(chosen),
        has_oldest: chosen.first().and_then(|parts| parts.runs.first()) == Some(first),
    })
}

/// Plans the rewrite of the oldest outdated run among `runs`, which are those of one table and window. It takes all
/// runs of that age, because the parts of the result are numbered anew.
fn plan_rewrite(runs: &[RunMeta], is_outdated: &dyn Fn(RunName) -> bool) -> Option<MergePlan> {
    let found = runs.iter().find(|run| is_outdated(run.name))?;
    let inputs = || runs.iter().filter(|run| run.age == found.age);
    Some(MergePlan {
        inputs: inputs().map(|run| run.name).collect(),
        table: found.table,
        window: found.window,
        level: found.level,
        bytes: inputs().map(|run| run.bytes).sum(),
        has_oldest: runs.first()?.age == found.age,
        piled_up: 0,
    })
}

/// Chooses the sequences to merge in a table in which new rows replace old ones. If the newer sequences together are
/// large enough compared to the oldest, it is merged with them. Otherwise only newer sequences of one level are merged.
/// `None` if no merge is due.
fn plan_replaced<'a, 'b>(sequences: &'a [Parts<'b>]) -> Option<&'a [Parts<'b>]> {
    let (oldest, newer) = sequences.split_first()?;
    // A merge of a few tiny runs saves hardly any space, and writes one more run.
    let is_tiny = sequences.len() < REPLACED_MERGE_RUNS_MIN && weight(sequences) < POINT_BLOCK_BYTES as u64;
    let is_due = !is_tiny && weight(newer) >= oldest.bytes / REPLACED_MERGE_RATIO_MAX;
    if is_due { Some(sequences) } else { plan_level(newer, REPLACED_MERGE_RUNS_MIN) }
}

/// Chooses the sequences to merge in a time window that has ended. Old sequences that are much larger than all newer
/// ones together are skipped, so that a few late rows do not cause a rewrite of the whole window. The newest sequences
/// are left out if the merge would exceed `MERGE_BYTES_MAX`.
fn plan_over<'a, 'b>(sequences: &'a [Parts<'b>]) -> Option<&'a [Parts<'b>]> {
    let mut tails = (0..sequences.len().saturating_sub(1)).filter_map(|first| sequences.get(first..));
    let is_worth = |tail: &&[Parts<'_>]| {
        let (oldest, newer) = tail.split_first()?;
        Some(oldest.bytes <= weight(newer).saturating_mul(CLOSED_MERGE_RATIO_MAX))
    };
    let tail = tails.find(|tail| is_worth(tail).unwrap_or_default()).map(bounded)?;
    let fits = |count: &usize| tail.get(..*count).is_some_and(|some| weight(some) <= MERGE_BYTES_MAX);
    (0..=tail.len()).rev().find(fits).and_then(|count| tail.get(..count))
}

/// Chooses adjacent sequences of one level to merge: those of the lowest level that has at least `runs_min` of them.
/// `None` if no level has that many.
fn plan_level<'a, 'b>(sequences: &'a [Parts<'b>], runs_min: usize) -> Option<&'a [Parts<'b>]> {
    let levels = sequences.chunk_by(|one, other| one.level() == other.level());
    let enough = levels.filter(|level| level.len() >= runs_min);
    enough.min_by_key(|level| level.first().map(Parts::level))
}

/// Returns the oldest `MERGE_RUNS_MAX` of `sequences`, which is as many as one merge may read.
fn bounded<'a, 'b>(sequences: &'a [Parts<'b>]) -> &'a [Parts<'b>] {
    sequences.get(..MERGE_RUNS_MAX).unwrap_or(sequences)
}

fn weight(sequences: &[Parts<'_>]) -> u64 {
    sequences.iter().map(|parts| parts.bytes).sum()
}
