//! Writes changes of manifests and checkpoints to the vnode directory. One compare-and-set runs at a time, for many
//! vnodes.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_store::{Compared, StoreError, Value, Version};
use iris_tables::{Manifest, MergePlan, WrittenRun};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Monotonic, Offset, Position, RunName, Timestamp, UserId, VnodeId};

use crate::calls::call::Work;
use crate::calls::directory::{self, Entry, Owner};
use crate::context::Context;
use crate::delivery::streams::forget_streams;
use crate::loading::reads::issue_loads;
use crate::memory::vnode::{Checkpoint, Vnode};
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;
use crate::pending_calls::CallPurpose;
use crate::storage::Storage;

/// Milliseconds until the directory is read to find out if a compare-and-set with an unknown result was carried out.
const RETRY_MS: u64 = iris_server_limits::DIRECTORY_RETRY_MS;

/// Bytes of the largest directory entry that an engine accepts.
const ENTRY_BYTES_MAX: usize = iris_server_limits::DIRECTORY_ENTRY_BYTES_MAX;

/// Text of the defect that is reported if the vnode of a changed directory entry is not on this worker.
const NOT_HERE: &str = "a directory entry of a vnode that is not on this worker";

/// A change of one vnode's manifest and checkpoint that has to be stored in its directory entry. All runs that it adds
/// are durable already.
#[derive(Debug, Default)]
pub(crate) struct ManifestChange {
    pub(crate) added: Vec<WrittenRun>,
    pub(crate) dropped: Vec<RunName>,
    /// Time just after the newest message id whose row is dropped, or zero if none is. The vnode's dedup horizon moves
    /// to this time, unless it is later already.
    pub(crate) forgets: Timestamp,
    /// `true` if the change drops expired runs. The runs in `added` then store the new trimmed-to offsets of the
    /// affected users.
    pub(crate) expires: bool,
    /// The plan and the new runs of a finished merge. `None` if the change does not come from a merge.
    pub(crate) merged: Option<(MergePlan, Vec<WrittenRun>)>,
    pub(crate) checkpoint: Option<Checkpoint>,
    /// Users whose inbox entries are dropped, each with the last dropped offset.
    pub(crate) trimmed: Vec<(UserId, Offset)>,
    /// `true` if this change completes a flush. The flushed memory table is dropped once the change is stored.
    pub(crate) unfreezes: bool,
    /// `true` if this change releases the vnode: its directory entry then names no owner.
    pub(crate) releases: bool,
}

#[derive(Debug)]
pub(crate) struct ManifestEdit {
    pub(crate) vnode: VnodeId,
    pub(crate) change: ManifestChange,
}

/// The new directory entry of one vnode, as part of the compare-and-set under way.
#[derive(Debug)]
struct Proposal {
    vnode: VnodeId,
    entry: Entry,
    /// The encoding of `entry`, as it is written to the register.
    bytes: Bytes,
    checkpoint: Checkpoint,
    changes: Vec<ManifestChange>,
    /// Runs that this change makes unnecessary. They are deleted after the directory entry is stored.
    garbage: Vec<RunName>,
}

#[derive(Debug, Default)]
pub(crate) struct ManifestPublisher {
    waiting: Vec<ManifestEdit>,
    /// `true` if `waiting` has changes that no compare-and-set has tried yet. The other changes in it wait because they
    /// would make a directory entry too large.
    has_new: bool,
    proposals: Vec<Proposal>,
    /// `true` if an earlier attempt of the current compare-and-set ended with an error, and so may have been carried
    /// out.
    is_in_doubt: bool,
    retry_at: Option<Monotonic>,
    trimmed_to: Position,
}

impl ManifestPublisher {
    /// Returns `true` if changes of the vnode wait for a merge, because its directory entry would be too large with
    /// them. Returns `false` as long as some changes were not tried yet.
    pub(super) fn needs_merge(&self, vnode: VnodeId) -> bool {
        !self.has_new && self.waiting.iter().any(|edit| edit.vnode == vnode)
    }

    /// Returns `true` if a change of the vnode's directory entry waits or is under way.
    fn concerns(&self, vnode: VnodeId) -> bool {
        let mut waiting = self.waiting.iter().map(|edit| edit.vnode);
        let mut proposed = self.proposals.iter().map(|proposal| proposal.vnode);
        waiting.any(|one| one == vnode) || proposed.any(|one| one == vnode)
    }

    pub(crate) fn push(&mut self, edit: ManifestEdit) {
        self.waiting.push(edit);
        self.has_new = true;
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.waiting.is_empty() && self.proposals.is_empty()
    }

    pub(crate) const fn deadline(&self) -> Option<Monotonic> {
        self.retry_at
    }
}

/// Returns the size in bytes of the part of this worker's log that a start would replay.
pub(crate) fn log_tail_bytes(vnodes: &Vnodes, cx: &Context) -> u64 {
    vnodes.checkpoints().next().map_or(0, |(least, ..)| cx.log.bytes.saturating_sub(least))
}

fn written_by(change: &ManifestChange) -> impl Iterator<Item = &WrittenRun> {
    change.added.iter().chain(change.merged.iter().flat_map(|(_, parts)| parts))
}

fn propose(hosted: &Vnode, log: iris_types::LogId, changes: Vec<ManifestChange>) -> Proposal {
    let mut manifest: Manifest = hosted.runs.manifest().clone();
    let (mut checkpoint, mut garbage) = (&hosted.checkpoint, Vec::new());
    let dedup_horizon =
        changes.iter().map(|change| change.forgets).max().unwrap_or_default().max(hosted.dedup_horizon);
    for change in &changes {
        manifest = manifest.change(&change.dropped, change.added.iter().map(|run| *run.meta()));
        garbage.extend(&change.dropped);
        if let Some((plan, parts)) = &change.merged {
            match manifest.replace(plan, parts.iter().map(|part| *part.meta())) {
                Some(replaced) => {
                    manifest = replaced;
                    garbage.extend(&plan.inputs);
                }
                // An input expired during the merge, and the merged run would bring its rows back.
                None => garbage.extend(parts.iter().map(|part| part.meta().name)),
            }
        }
        checkpoint = change.checkpoint.iter().fold(checkpoint, Checkpoint::newer);
    }
    let checkpoint = checkpoint.clone();
    let is_released = changes.iter().any(|change| change.releases);
    let owner = Owner { log, checkpoint: checkpoint.position, is_released };
    let stream_ends = checkpoint.stream_ends.clone();
    let restores = hosted.restores.clone();
    let entry = Entry { epoch: hosted.epoch, owner, dedup_horizon, stream_ends, manifest, restores };
    let bytes = entry.encode();
    Proposal { vnode: hosted.id, entry, bytes, checkpoint, changes, garbage }
}

impl Storage {
    /// Starts a compare-and-set with the queued changes of directory entries, unless one is under way. If the result of
    /// the last one is unknown, reads the directory after `RETRY_MS` to find it out.
    pub(crate) fn publish(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        if self.publishing.retry_at.is_some_and(|at| at <= cx.clocks.mono) {
            self.publishing.retry_at = None;
            return cx.call(Work::ReadDirectory, CallPurpose::PublishInDoubt);
        }
        if !self.publishing.proposals.is_empty() || !std::mem::take(&mut self.publishing.has_new) {
            return;
        }
        let mut by_vnode: BTreeMap<VnodeId, Vec<ManifestChange>> = BTreeMap::new();
        for edit in std::mem::take(&mut self.publishing.waiting) {
            by_vnode.entry(edit.vnode).or_default().push(edit.change);
        }
        let log = cx.log.id;
        let propose = |(vnode, changes)| Some(propose(vnodes.get(vnode)?, log, changes));
        let proposals = by_vnode.into_iter().filter_map(propose);
        // An entry that is too large would keep all others from being stored. It waits until a merge of its vnode or
        // the end of a time window makes it smaller.
        let (taken, too_large): (Vec<_>, Vec<_>) =
            proposals.partition(|proposal| proposal.bytes.len() <= ENTRY_BYTES_MAX);
        for Proposal { vnode, changes, .. } in too_large {
            self.publishing.waiting.extend(changes.into_iter().map(|change| ManifestEdit { vnode, change }));
        }
        self.publishing.proposals = taken;
        if !self.publishing.proposals.is_empty() {
            self.compare_and_set(vnodes, cx);
        }
    }

    fn compare_and_set(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        let change = |proposal: &Proposal| {
            let expected = vnodes.get(proposal.vnode).map(|hosted| hosted.version);
            iris_store::Change {
                key: directory::key(proposal.vnode),
                expected,
                bytes: proposal.bytes.clone(),
            }
        };
        let changes = self.publishing.proposals.iter().map(change).collect();
        cx.call(Work::CompareAndSet(changes), CallPurpose::Publish);
    }

    pub(crate) fn published(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        result: Result<Compared, StoreError>,
    ) {
        match result {
            Ok(Compared::Set) => self.apply_published(vnodes, cx),
            // The conflict may come from this worker's own earlier attempt.
            Ok(Compared::Conflict { .. }) if self.publishing.is_in_doubt => {
                cx.call(Work::ReadDirectory, CallPurpose::PublishInDoubt);
            }
            Ok(Compared::Conflict { key, .. }) => cx.stop(StopReason::Superseded { key }),
            Err(StoreError::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
            Err(_) => {
                self.publishing.is_in_doubt = true;
                self.publishing.retry_at = Some(cx.clocks.mono.plus_millis(RETRY_MS));
            }
        }
    }

    /// Handles the read of the directory after a compare-and-set with an unknown result. Applies the changes if they
    /// were stored, and repeats the compare-and-set if not. Stops the worker if another process has changed the
    /// entries.
    pub(crate) fn publish_resolved(
        &mut self,
        vnodes: &mut Vnodes,
        cx: &mut Context,
        result: Result<Vec<(String, Value)>, StoreError>,
    ) {
        let found: BTreeMap<String, Value> = match result {
            Ok(values) => values.into_iter().collect(),
            Err(StoreError::Poisoned(what)) => return cx.stop(StopReason::Poisoned(what)),
            Err(_) => {
                self.publishing.retry_at = Some(cx.clocks.mono.plus_millis(RETRY_MS));
                return;
            }
        };
        let (mut are_set, mut are_unset) = (true, true);
        for proposal in &self.publishing.proposals {
            let Some(version) = vnodes.get(proposal.vnode).map(|hosted| hosted.version) else {
                return cx.defect(NOT_HERE);
            };
            let value = found.get(&directory::key(proposal.vnode));
            let is = |version: Version| value.is_some_and(|value| value.version == version);
            are_unset &= is(version);
            are_set &= is(Version(version.0 + 1)) && value.is_some_and(|one| one.bytes == proposal.bytes);
        }
        match (are_set, are_unset) {
            (true, _) => self.apply_published(vnodes, cx),
            (false, true) => self.compare_and_set(vnodes, cx),
            (false, false) => {
                let key = self.publishing.proposals.first().map(|one| directory::key(one.vnode));
                cx.stop(StopReason::Superseded { key: key.unwrap_or_default() });
            }
        }
    }

    /// Applies the directory entries of a successful compare-and-set to the vnodes in memory. Reads use the new runs
    /// from now on.
    fn apply_published(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        self.publishing.is_in_doubt = false;
        // Reads that are queued until the end of the turn refer to the old runs, so their calls are issued first.
        issue_loads(vnodes, cx);
        let next_call = cx.calls.next_id();
        for proposal in std::mem::take(&mut self.publishing.proposals) {
            let Proposal { vnode, entry, checkpoint, changes, garbage, .. } = proposal;
            if changes.iter().any(|change| change.merged.is_some()) {
                self.merging.published(vnode);
            }
            if changes.iter().any(|change| change.expires) {
                self.expiring.published(vnode);
            }
            self.merging.look_at(vnode);
            self.purges.look_at(vnode);
            let written: Vec<WrittenRun> = changes.iter().flat_map(written_by).cloned().collect();
            cx.statistics.runs += written.len() as u64;
            cx.statistics.run_bytes += written.iter().map(|run| run.meta().bytes).sum::<u64>();
            let Some(hosted) = vnodes.get_mut(vnode) else { return cx.defect(NOT_HERE) };
            hosted.version = Version(hosted.version.0 + 1);
            hosted.runs = hosted.runs.change(entry.manifest, &written);
            hosted.dedup_horizon = entry.dedup_horizon;
            // A merge adds no row, no load keeps what a merge removes, and a read under way keeps its runs.
            hosted.runs_version += u64::from(changes.iter().any(|change| change.merged.is_none()));
            if changes.iter().any(|change| change.unfreezes) {
                let frozen = hosted.frozen.take();
                let bytes = frozen.map_or(0, |frozen| frozen.bytes());
                cx.admission.dirty_bytes = cx.admission.dirty_bytes.saturating_sub(bytes);
            }
            vnodes.set_checkpoint(vnode, checkpoint);
            vnodes.count_indexes(vnode);
            for (user, offset) in changes.into_iter().flat_map(|change| change.trimmed) {
                if let Some(state) = vnodes.user_slot_mut(&user).and_then(|user| user.state.as_mut()) {
                    state.trimmed = state.trimmed.max(offset);
                }
            }
            self.garbage.add(next_call, garbage);
            if entry.owner.is_released {
                self.remove(vnodes, cx, vnode);
            }
        }
        cx.statistics.index_bytes = vnodes.index_bytes();
        self.flush_published(vnodes, cx);
        self.trim_log(vnodes, cx);
    }

    /// Carries out the last step of a vnode's release: requests a flush if necessary, and then queues the change that
    /// marks its directory entry as released. Returns `false` if the call has to be repeated later, because a flush,
    /// merge, expiry or directory change of the vnode is not finished.
    pub(crate) fn release(&mut self, vnodes: &Vnodes, cx: &mut Context, vnode: VnodeId) -> bool {
        let Some(hosted) = vnodes.get(vnode) else { return true }; // It was released before.
        if !hosted.is_flushed() && !is_planted(Bug::ReleasedWithoutFlush) {
            cx.flush_wanted = true;
            return false;
        }
        if hosted.frozen.is_some()
            || self.merging.concerns(vnode)
            || self.expiring.holds(vnode)
            || self.publishing.concerns(vnode)
        {
            return false;
        }
        let (position, log_bytes) = (cx.log.position, cx.log.bytes);
        let checkpoint = Some(Checkpoint { position, log_bytes, stream_ends: hosted.stream_ends.clone() });
        let change = ManifestChange { checkpoint, releases: true, ..ManifestChange::default() };
        self.publishing.push(ManifestEdit { vnode, change });
        true
    }

    /// Removes a vnode from this worker, after its directory entry was marked as released.
    fn remove(&mut self, vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) {
        let Some(released) = vnodes.remove(vnode) else { return cx.defect(NOT_HERE) };
        cx.admission.dirty_bytes = cx.admission.dirty_bytes.saturating_sub(released.active.bytes());
        forget_streams(cx, &released);
        self.merging.forget(vnode);
        self.expiring.forget(vnode);
        self.purges.forget(vnode);
    }

    /// Trims the log up to the oldest checkpoint of any vnode.
    fn trim_log(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        // Without vnodes nothing of the log is needed.
        let least = vnodes.checkpoints().next().map_or(cx.log.position, |(_, position, _)| position);
        let least = if is_planted(Bug::TrimmedTooFar) { cx.log.position } else { least };
        if least > self.publishing.trimmed_to {
            self.publishing.trimmed_to = least;
            let before = Position(least.0.saturating_add(1));
            cx.call(Work::Trim { log: cx.log.id, before }, CallPurpose::Trim);
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_tables::{RunMeta, RunSet, Table, Window};
    use iris_types::Epoch;
    use iris_types::placement::VnodeCount;
    use iris_vnode::stream_ends::{StreamEnds, StreamProgress};

    use super::*;
    use crate::worker::Worker;
    use crate::{Output, Placement, WorkerConfig, WorkerIndex, WorkerLimits};

    fn worker() -> Worker {
        let config = WorkerConfig {
            cells: iris_types::placement::Cells::SINGLE,
            vnodes: VnodeCount::new(2).unwrap(),
            placement: Placement::spread(1),
            index: WorkerIndex(0),
            limits: WorkerLimits::default(),
            seed: [1; 32],
        };
        let mut worker = Worker::new(config, Timestamp(1), Monotonic(1));
        for vnode in worker.cx.config.vnodes.all() {
            let runs = RunSet::open(Manifest::default());
            worker.vnodes.insert(Vnode::new(vnode, Epoch(1), Version(1), Checkpoint::default(), runs));
        }
        worker.cx.outputs.clear();
        worker
    }

    fn added(vnode: u16, runs: u32) -> ManifestEdit {
        let built = |number: u32| {
            let mut name = [0; 16];
            name[..4].copy_from_slice(&number.to_be_bytes());
            let meta = RunMeta {
                name: RunName(name),
                table: Table::Users,
                window: Window(0),
                level: 0,
                age: number.into(),
                part: 0,
                rows: 1,
                blocks: 1,
                bytes: 1,
                root_bytes: 1,
            };
            WrittenRun::from(meta)
        };
        ManifestEdit {
            vnode: VnodeId(vnode),
            change: ManifestChange { added: (0..runs).map(built).collect(), ..ManifestChange::default() },
        }
    }

    /// Starts the next compare-and-set, and returns the directory keys that it changes. Returns no keys if none is
    /// started.
    fn asked(worker: &mut Worker) -> Vec<String> {
        worker.storage.publish(&mut worker.vnodes, &mut worker.cx);
        let keys = |output| match output {
            Output::Call { call: crate::calls::call::Call(Work::CompareAndSet(changes)), .. } => changes,
            _ => Vec::new(),
        };
        worker.cx.outputs.drain(..).flat_map(keys).map(|change: iris_store::Change| change.key).collect()
    }

    #[test]
    fn too_large_directory_entry_does_not_block_others() {
        let mut worker = worker();
        worker.storage.publishing.push(added(0, 200_000));
        worker.storage.publishing.push(added(1, 1));
        assert_eq!(asked(&mut worker), [directory::key(VnodeId(1))]);
        worker.storage.published(&mut worker.vnodes, &mut worker.cx, Ok(Compared::Set));
        assert_eq!(asked(&mut worker), [""; 0]);
        assert!(!worker.storage.publishing.is_idle(), "the large one still waits");
        // It is stored together with a change that makes it smaller.
        let dropped = added(0, 199_000).change.added.into_iter().map(|run| run.meta().name).collect();
        let change = ManifestChange { dropped, ..ManifestChange::default() };
        worker.storage.publishing.push(ManifestEdit { vnode: VnodeId(0), change });
        assert_eq!(asked(&mut worker), [directory::key(VnodeId(0))]);
    }

    #[test]
    fn merge_keeps_forwards_whose_confirm_the_directory_does_not_have() {
        let mut worker = worker();
        let runs = (1..9).map(|number| {
            let run = added(0, number).change.added.remove(number as usize - 1);
            RunMeta { table: Table::Pending, age: number.into(), ..*run.meta() }
        });
        let runs = RunSet::open(Manifest::default().change(&[], runs));
        let mut hosted = Vnode::new(VnodeId(0), Epoch(1), Version(1), Checkpoint::default(), runs);
        let (sent, confirmed) = (Position(1), Position(1));
        hosted.stream_ends.record(StreamProgress::Outgoing { destination: VnodeId(1), sent, confirmed });
        worker.vnodes.insert(hosted);
        worker.storage.merging.look_at(VnodeId(0));
        worker.storage.maintain_runs(&mut worker.vnodes, &mut worker.cx);
        let merges = worker.cx.outputs.drain(..).find_map(|output| match output {
            Output::Call { call: crate::calls::call::Call(Work::Merge { merges, .. }), .. } => Some(merges),
            _ => None,
        });
        let merges = merges.unwrap();
        assert!(!merges.is_empty() && merges.iter().all(|merge| merge.stream_ends == StreamEnds::default()));
    }
}
