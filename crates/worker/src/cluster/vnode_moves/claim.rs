//! Claims of vnodes that have no owner. A claim seals the logs of failed owners, writes their tails as runs, and names
//! this worker in the directory entries with the next epochs. It then loads the vnodes' pending work and serves them.
//!
//! Several members may try to claim the same vnode, and may crash at any step. The compare-and-set lets only one
//! succeed. A failed claim does not delete the runs that it wrote, because a directory entry may name them after all.
//! The next claim that seals a log of the vnode deletes them.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::{CLAIM_PAUSE_MS, DIRECTORY_RETRY_MS, RECOVER_BYTES_MAX};
use iris_store::{Change, Compared, StoreError, Value, Version};
use iris_tables::{RunSet, TableError};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Epoch, LogId, Monotonic, Position, RunName, VnodeId};
use iris_vnode::ChunkNumber;

use crate::calls::call::{LogTail, Outcome, PendingRows, Recover, Recovered, VnodeTail, Work};
use crate::calls::directory::{self, Entry, Owner};
use crate::calls::ownership::Fenced;
use crate::cluster::vnode_moves::Moves;
use crate::context::Context;
use crate::delivery::pending;
use crate::memory::vnode::{Checkpoint, Vnode};
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;
use crate::pending_calls::CallPurpose;
use crate::storage::Storage;
use crate::storage::garbage::drop_runs;

/// State of this worker's attempt to become the owner of some vnodes.
#[derive(Debug)]
pub(super) struct Claim {
    step: Step,
    /// Time at which the call of `step` is repeated, because it has failed with an unknown result. `None` if no
    /// repetition is planned.
    retry_at: Option<Monotonic>,
    /// Directory entries of the vnodes being claimed, each with the version of its register. The version is `None` if
    /// the vnode never had an owner.
    entries: BTreeMap<VnodeId, (Option<Version>, Entry)>,
    /// Runs of the claimed vnodes that no manifest names. They are deleted once the claim has succeeded.
    garbage: Vec<RunName>,
}

#[derive(Debug)]
enum Step {
    /// The directory is being read, to find out which of these vnodes can be claimed.
    Reading(Vec<VnodeId>),
    Sealing,
    Recovering,
    /// The claim waits for the commit of this chunk, which proves that this worker's own log was not sealed when it read
    /// the directory. [`crate::calls::ownership::collect_logs`] relies on that.
    Proving(ChunkNumber),
    Claiming,
    /// The compare-and-set of the directory entries had a conflict. The directory is being read again to see whether
    /// the cause was this claim itself: an earlier attempt with an unknown result may have succeeded.
    Verifying,
    Loading,
}

/// Checkpoint that a claim writes into a directory entry: a position of this worker's log, and the log's size in bytes
/// up to it. The log is not trimmed beyond it while the claim may succeed.
pub(super) type ReservedCheckpoint = (Position, u64);

impl Claim {
    pub(super) const fn deadline(&self) -> Option<Monotonic> {
        self.retry_at
    }

    /// Starts or repeats the engine call of the claim's current step. Reports a defect in the step `Recovering`, whose
    /// call `recover` starts, and in the step `Proving`, which has no call.
    fn call(&self, cx: &mut Context) {
        let work = match self.step {
            Step::Reading(_) | Step::Verifying => Work::ReadOwnership,
            Step::Sealing => Work::Fence(self.logs_to_seal().into_iter().collect()),
            Step::Claiming => {
                let change = |(vnode, (expected, entry)): (&VnodeId, &(Option<Version>, Entry))| Change {
                    key: directory::key(*vnode),
                    expected: *expected,
                    bytes: entry.encode(),
                };
                Work::CompareAndSet(self.entries.iter().map(change).collect())
            }
            Step::Loading => {
                let runs = |(vnode, (_, entry)): (&VnodeId, &(_, Entry))| {
                    (*vnode, RunSet::open(entry.manifest.clone()))
                };
                Work::LoadEachPending(self.entries.iter().map(runs).collect())
            }
            Step::Recovering | Step::Proving(_) => return cx.defect("a step of a claim without a call"),
        };
        cx.call(work, CallPurpose::Claim);
    }

    fn begin(&mut self, cx: &mut Context, step: Step) {
        self.step = step;
        self.call(cx);
    }

    fn prove(&mut self, cx: &mut Context) {
        self.step = Step::Proving(cx.log.open_chunk(&cx.config.limits));
        cx.log.force(cx.clocks.mono);
    }

    /// Returns the logs of the last owners of the vnodes, except where the owner has released its vnode.
    fn logs_to_seal(&self) -> BTreeSet<LogId> {
        let owners = self.entries.values().map(|(_, entry)| entry.owner);
        owners.filter(|owner| !owner.is_released).map(|owner| owner.log).collect()
    }

    /// Starts the call that writes the tails of the sealed logs as runs, and notes the vnodes' unused runs in
    /// `garbage`. Fails if a checkpoint lies beyond the end of its log.
    fn recover(&mut self, cx: &mut Context, fenced: &Fenced) -> Result<(), String> {
        let mut tails: BTreeMap<LogId, Vec<VnodeTail>> = BTreeMap::new();
        for (vnode, (_, entry)) in self.entries.iter().filter(|(_, (_, entry))| !entry.owner.is_released) {
            let Owner { log, checkpoint, .. } = entry.owner;
            let last = fenced.ends.get(&log).map_or(Position::ZERO, |end| end.last);
            if checkpoint > last {
                return Err(format!(
                    "{} starts at {checkpoint} of log {log}, which ends at {last}",
                    directory::key(*vnode)
                ));
            }
            if checkpoint < last && !is_planted(Bug::TailNotReplayed) {
                let age = entry.manifest.next_age();
                tails.entry(log).or_default().push(VnodeTail {
                    vnode: *vnode,
                    epoch: entry.epoch,
                    start: checkpoint,
                    age,
                });
            }
        }
        let named = self.entries.values().flat_map(|(_, entry)| entry.manifest.runs());
        let named: BTreeSet<RunName> = named.map(|run| run.name).collect();
        let own = fenced.runs.iter().filter(|run| self.entries.contains_key(&run.vnode));
        self.garbage = own.map(|run| run.name).filter(|name| !named.contains(name)).collect();
        let tails = tails.into_iter().map(|(log, vnodes)| LogTail { log, vnodes }).collect();
        let recover = Recover { tails, bytes_max: RECOVER_BYTES_MAX, names: cx.names.fork() };
        self.step = Step::Recovering;
        cx.call(Work::Recover(recover), CallPurpose::Claim);
        Ok(())
    }

    /// Adds the runs and stream positions from the replay of the sealed logs to the vnodes' directory entries. Then
    /// requests a commit, which shows that this worker's own log is not sealed.
    fn recovered(&mut self, cx: &mut Context, Recovered { runs, stream_ends }: Recovered) {
        cx.statistics.runs += runs.len() as u64;
        cx.statistics.run_bytes += runs.iter().map(|(_, run)| run.bytes).sum::<u64>();
        for (vnode, (_, entry)) in &mut self.entries {
            let added = runs.iter().filter(|(of, _)| of == vnode).map(|(_, run)| *run);
            entry.manifest = entry.manifest.change(&[], added);
            stream_ends.get(vnode).into_iter().for_each(|newer| entry.stream_ends.extend(newer));
        }
        self.prove(cx);
    }
}

impl Moves {
    /// Begins to claim the `wanted` vnodes. Vnodes whose last claim failed recently are skipped, and so are those that
    /// turn out to have a live owner.
    pub(crate) fn claim(&mut self, cx: &mut Context, mut wanted: Vec<VnodeId>) {
        self.paused.retain(|_, until| *until > cx.clocks.mono);
        wanted.retain(|vnode| !self.paused.contains_key(vnode));
        if wanted.is_empty() {
            return;
        }
        let claim = Claim {
            step: Step::Reading(wanted),
            retry_at: None,
            entries: BTreeMap::new(),
            garbage: Vec::new(),
        };
        claim.call(cx);
        self.claim = Some(Box::new(claim));
    }

    /// Advances the claim that is under way, if any. Repeats a call with an unknown result when its retry is due.
    /// Writes the new directory entries once the commit of [`Step::Proving`] is done.
    pub(super) fn continue_claim(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        let Some(claim) = self.claim.as_mut() else { return }; // No claim is under way.
        if claim.retry_at.take_if(|at| *at <= cx.clocks.mono).is_some() {
            claim.call(cx);
        } else if matches!(claim.step, Step::Proving(chunk) if chunk <= cx.log.committed) {
            let checkpoint = (cx.log.position, cx.log.bytes);
            for (vnode, (_, entry)) in &mut claim.entries {
                entry.epoch = Epoch(entry.epoch.0 + 1);
                entry.owner = Owner { log: cx.log.id, checkpoint: cx.log.position, is_released: false };
                entry.restores.mark.merge(cx.regions.mark);
                vnodes.reserve_checkpoint(*vnode, checkpoint);
                self.reserved.insert(*vnode, checkpoint);
            }
            claim.begin(cx, Step::Claiming);
        }
    }

    /// Processes the result of one step of the claim, and starts the next step. `live` has the logs of live members,
    /// which must not be sealed. It is used only after the first read of the directory.
    pub(crate) fn claim_done(
        &mut self,
        (vnodes, cx, storage): (&mut Vnodes, &mut Context, &mut Storage),
        outcome: Outcome,
        live: &BTreeSet<LogId>,
    ) {
        let Some(mut claim) = self.claim.take() else {
            return cx.defect("a step of a claim that is not under way");
        };
        let error = outcome.error().cloned();
        let goes_on = match (&claim.step, outcome) {
            _ if let Some(StoreError::Poisoned(what)) = &error => {
                return cx.stop(StopReason::Poisoned(what.clone()));
            }
            (Step::Reading(wanted), Outcome::Ownership(Ok(found))) => {
                claim.entries = read_entries(cx, wanted, found.directory);
                Ok(self.choose(cx, &mut claim, live))
            }
            (Step::Sealing, Outcome::Fenced(Ok(fenced))) => claim.recover(cx, &fenced).map(|()| true),
            (Step::Recovering, Outcome::Recovered(Ok(recovered))) => {
                claim.recovered(cx, recovered);
                Ok(true)
            }
            (Step::Claiming, Outcome::Compared(Ok(Compared::Set))) => {
                let next = |version: Option<Version>| Version(version.map_or(1, |version| version.0 + 1));
                claim.entries.values_mut().for_each(|(version, _)| *version = Some(next(*version)));
                claim.begin(cx, Step::Loading);
                Ok(true)
            }
            // Versions only grow, so no attempt that is still on its way can succeed after this.
            (Step::Claiming, Outcome::Compared(Ok(Compared::Conflict { .. }))) => {
                claim.begin(cx, Step::Verifying);
                Ok(true)
            }
            (Step::Verifying, Outcome::Ownership(Ok(found))) => {
                let tried: Vec<VnodeId> = claim.entries.keys().copied().collect();
                (claim.entries, claim.garbage) = (read_entries(cx, &tried, found.directory), Vec::new());
                Ok(self.keep_claimed(vnodes, cx, &mut claim))
            }
            (Step::Claiming | Step::Verifying, _) if let Some(error) = &error => {
                cx.warn(format!("the result of a claim of vnodes is unknown: {error}"));
                claim.retry_at = Some(cx.clocks.mono.plus_millis(DIRECTORY_RETRY_MS));
                Ok(true)
            }
            (Step::Loading, Outcome::EachPending(found)) => {
                return self.serve((vnodes, cx, storage), *claim, found);
            }
            _ if let Some(error) = &error => Err(error.to_string()),
            (step, _) => {
                return cx.defect(&format!("a result of the wrong kind in step {step:?} of a claim"));
            }
        };
        match goes_on {
            Ok(goes_on) => self.claim = goes_on.then_some(claim),
            Err(why) => {
                claim.entries.keys().for_each(|vnode| self.pause(cx, *vnode));
                cx.warn(format!("a claim of vnodes failed, and is repeated: {why}"));
            }
        }
    }

    /// Reduces the claim to vnodes that can be claimed together, and starts the next step. Returns `false` if there are
    /// none. Vnodes whose owner's log is in `live` are left out.
    ///
    /// One claim takes either vnodes that were released, or the vnodes of one failed owner. So a log that cannot be
    /// read holds up no other vnodes.
    fn choose(&mut self, cx: &mut Context, claim: &mut Claim, live: &BTreeSet<LogId>) -> bool {
        // This worker does not serve the vnode, so the engine has lost its release.
        if let Some((vnode, _)) = claim.entries.iter().find(|(_, (_, entry))| entry.is_owned_by(cx.log.id)) {
            cx.stop(StopReason::Superseded { key: directory::key(*vnode) });
            return false;
        }
        let log_to_seal = |entry: &Entry| (!entry.owner.is_released).then_some(entry.owner.log);
        claim.entries.retain(|_, (_, entry)| log_to_seal(entry).is_none_or(|log| !live.contains(&log)));
        // All these vnodes have owners, of which this worker has not heard yet.
        let Some(first) = claim.entries.values().map(|(_, entry)| log_to_seal(entry)).min() else {
            return false;
        };
        self.has_more |=
            claim.entries.extract_if(.., |_, (_, entry)| log_to_seal(entry) != first).count() > 0;
        if first.is_none() || is_planted(Bug::ClaimedWithoutSeal) {
            claim.prove(cx);
        } else {
            claim.begin(cx, Step::Sealing);
        }
        true
    }

    /// Keeps this worker from claiming the vnode again for `CLAIM_PAUSE_MS`, after a claim of it has failed.
    fn pause(&mut self, cx: &Context, vnode: VnodeId) {
        self.paused.insert(vnode, cx.clocks.mono.plus_millis(CLAIM_PAUSE_MS));
    }

    /// Resolves a conflict of the claim's compare-and-set. Keeps the vnodes whose directory entries name this worker
    /// after all, and starts to load their pending work. Returns `false` if there are none.
    fn keep_claimed(&mut self, vnodes: &mut Vnodes, cx: &mut Context, claim: &mut Claim) -> bool {
        let log = cx.log.id;
        for (vnode, _) in claim.entries.extract_if(.., |_, (_, entry)| !entry.is_owned_by(log)) {
            self.give_back_checkpoint(vnodes, vnode);
        }
        if !claim.entries.is_empty() {
            claim.begin(cx, Step::Loading);
        }
        !claim.entries.is_empty()
    }

    fn serve(
        &mut self,
        (vnodes, cx, storage): (&mut Vnodes, &mut Context, &mut Storage),
        mut claim: Claim,
        found: Vec<(VnodeId, Result<PendingRows, TableError>)>,
    ) {
        for (vnode, rows) in found {
            let claimed = claim.entries.remove(&vnode).zip(self.reserved.remove(&vnode));
            let Some(((Some(version), entry), (position, log_bytes))) = claimed else {
                return cx.defect("pending work of a vnode that was not claimed");
            };
            let checkpoint = Checkpoint { position, log_bytes, stream_ends: entry.stream_ends };
            let opened = Vnode::new(vnode, entry.epoch, version, checkpoint, RunSet::open(entry.manifest));
            let Entry { dedup_horizon, restores, .. } = entry;
            vnodes.insert(Vnode { dedup_horizon, restores, claimed_at: cx.clocks.mono, ..opened });
            let restored = rows
                .map_err(|error| error.to_string())
                .and_then(|rows| pending::restore(vnodes, cx, vnode, rows));
            if let Err(why) = restored {
                // Its checkpoint would keep this worker's log from being trimmed.
                cx.warn(format!("vnode {} cannot be served, and is released again: {why}", vnode.0));
                self.release_at_once(vnodes, cx, vnode);
                self.pause(cx, vnode);
                continue;
            }
            vnodes.count_indexes(vnode);
            storage.merging.look_at(vnode);
            storage.expiring.add(vnode);
            cx.statistics.claims += 1;
        }
        if !claim.garbage.is_empty() {
            drop_runs(cx, claim.garbage);
        }
    }

    /// Removes the checkpoint that a failed claim had reserved for the vnode, so that this worker's log can be trimmed
    /// beyond it.
    fn give_back_checkpoint(&mut self, vnodes: &mut Vnodes, vnode: VnodeId) {
        if let Some(checkpoint) = self.reserved.remove(&vnode) {
            vnodes.release_checkpoint(vnode, checkpoint);
        }
    }
}

/// Returns the directory entries of the `wanted` vnodes, each with its version, which is `None` if the vnode never had
/// an owner. An entry that cannot be decoded is left out, so that it keeps no other vnode from being served.
fn read_entries(
    cx: &mut Context,
    wanted: &[VnodeId],
    directory: Vec<(String, Value)>,
) -> BTreeMap<VnodeId, (Option<Version>, Entry)> {
    let mut values: BTreeMap<String, Value> = directory.into_iter().collect();
    let mut entries = BTreeMap::new();
    for vnode in wanted {
        let key = directory::key(*vnode);
        match values.remove(&key).map(|value| (value.version, Entry::decode(value.bytes))) {
            None => drop(entries.insert(*vnode, (None, Entry::unowned()))),
            Some((version, Ok(entry))) => drop(entries.insert(*vnode, (Some(version), entry))),
            Some((_, Err(error))) => cx.warn(format!("{key} cannot be claimed: {error}")),
        }
    }
    entries
}
