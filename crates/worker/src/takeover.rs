//! The takeover with which a worker starts outside a cluster. The worker checks that its new log accepts chunks, seals
//! the logs of former owners, writes the tails of these logs as runs, and claims the vnodes. Then it serves. If an
//! operator cut a log, its vnodes are made consistent before they are claimed. Every step can be repeated after a
//! crash.

use std::collections::{BTreeMap, BTreeSet};

use iris_store::{Change, Compared, LogEnd, LogInfo, Version};
use iris_tables::{Manifest, RunSet};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Epoch, LogId, Position, RunName, Timestamp, VnodeId};
use iris_vnode::stream_ends::{StreamEnds, StreamProgress};

use crate::calls::call::{
    LogTail, Outcome, PendingRows, Recover, Recovered, Repair, RepairVnode, Survey, VnodeTail, Work,
};
use crate::calls::directory;
use crate::calls::directory::{Entry, Owner};
use crate::context::Context;
use crate::delivery::pending;
use crate::lifecycle::Phase;
use crate::loading::warm_up::warm_up_next;
use crate::memory::vnode::{Checkpoint, Vnode};
use crate::memory::vnodes::Vnodes;
use crate::output::{Output, StopReason};
use crate::pending_calls::CallPurpose;
use crate::storage::garbage::drop_runs;
use crate::storage::manifests::log_tail_bytes;
use crate::worker::Worker;

/// Greatest number of bytes of rows in memory while the tails of logs are replayed.
const RECOVER_BYTES_MAX: usize = iris_server_limits::RECOVER_BYTES_MAX;

/// Size in bytes up to which a sealed log counts as trimmed already. A start trims larger ones, if no vnode needs them.
const TRIMMED_LOG_BYTES: u64 = iris_server_limits::TRIMMED_LOG_BYTES;

/// State of a takeover: its current step, and what the earlier steps have read from the store.
#[derive(Debug, Default)]
pub(crate) struct Takeover {
    step: Step,
    /// Directory entries of this worker's vnodes as they were before the takeover, each with the version of its
    /// register.
    entries: BTreeMap<VnodeId, (Version, Entry)>,
    /// Logs that the directory names for vnodes of other workers. This worker does not trim them.
    foreign: BTreeSet<LogId>,
    to_seal: Vec<LogInfo>,
    ends: BTreeMap<LogId, LogEnd>,
    /// Runs and stream positions of each vnode: those of its directory entry, plus those that result from the replay of
    /// its log after the checkpoint.
    contents: BTreeMap<VnodeId, Contents>,
    garbage: Vec<RunName>,
    /// Logs that were cut by an operator.
    cut: BTreeSet<LogId>,
    /// `true` if members of a cluster have used the store before. They may have left unsealed logs that no directory
    /// entry names, so such logs are no reason to refuse the start.
    had_members: bool,
    /// Reason for which the start is refused, kept while the worker cleans up its new log. `None` unless a step has
    /// failed.
    refused: Option<Refused>,
}

/// Runs and stream positions of a vnode, as they will be stored in its directory entry.
#[derive(Clone, Debug, Default)]
struct Contents {
    manifest: Manifest,
    stream_ends: StreamEnds,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Step {
    #[default]
    Creating,
    /// An empty first chunk is being appended to the new log, to check that the log is not sealed before any vnode is
    /// claimed.
    Proving,
    Surveying,
    Sealing,
    Recovering,
    /// The vnodes are made consistent after an operator cut a log.
    Repairing,
    Checking,
    Claiming,
    LoadingPending,
    /// The start has failed. Before the worker stops, it seals and trims its new log, which is no longer needed.
    GivingUp,
}

/// Reason for which a start is refused.
type Refused = String;

impl Takeover {
    /// Returns the epoch that a vnode will have once this worker has claimed it, and the version that its directory
    /// entry will have then.
    fn after_claim(&self, vnode: VnodeId) -> (Epoch, Version) {
        match self.entries.get(&vnode) {
            Some((version, entry)) => (Epoch(entry.epoch.0 + 1), Version(version.0 + 1)),
            None => (Epoch(1), Version(1)),
        }
    }

    /// Returns a log that an operator cut and that a directory entry still names. `None` if there is none. The log's
    /// vnodes may have lost events to which other vnodes still refer, so they have to be repaired.
    fn cut_log(&self) -> Option<LogId> {
        self.named_logs().chain(self.foreign.iter().copied()).find(|log| self.cut.contains(log))
    }

    /// Returns the logs that the directory entries of this worker's vnodes name: those of the last owners.
    fn named_logs(&self) -> impl Iterator<Item = LogId> {
        self.entries.values().map(|(_, entry)| entry.owner.log)
    }

    /// Returns `true` if an operator cut the log of the vnode's previous owner, so that some of the vnode's events may
    /// be lost.
    fn is_cut(&self, vnode: VnodeId) -> bool {
        self.entries.get(&vnode).is_some_and(|(_, entry)| self.cut.contains(&entry.owner.log))
    }

    /// Returns the dedup horizon from a vnode's directory entry, or time zero if the vnode has no entry yet.
    fn dedup_horizon(&self, vnode: VnodeId) -> Timestamp {
        self.entries.get(&vnode).map_or(Timestamp::default(), |(_, entry)| entry.dedup_horizon)
    }
}

/// Handles a successful commit. During a takeover, the first commit shows that the new log accepts chunks, so this
/// starts the next step. After the takeover (`takeover` is `None`), requests a flush if the log has grown too long.
pub(crate) fn log_is_proven(takeover: Option<&mut Takeover>, vnodes: &Vnodes, cx: &mut Context) {
    match takeover {
        Some(takeover) if takeover.step == Step::Proving => {
            takeover.step = Step::Surveying;
            cx.call(Work::Survey, CallPurpose::Takeover);
        }
        Some(_) => {}
        None => {
            cx.flush_wanted |= log_tail_bytes(vnodes, cx) > cx.config.limits.log_tail_bytes_max / 2;
        }
    }
}

fn wrong_count(found: usize, configured: u32) -> Refused {
    format!(
        "the directory has {found} vnodes, the configuration {configured}: the number can never be changed"
    )
}

impl Worker {
    pub(crate) fn begin_takeover(&mut self) {
        self.cx.call(Work::CreateLog(self.cx.log.id), CallPurpose::Takeover);
    }

    pub(crate) fn takeover_done(&mut self, outcome: Outcome) {
        let Some(takeover) = self.takeover.take() else {
            return self.cx.defect("a step of the takeover after its end");
        };
        let mut takeover = *takeover;
        if takeover.step == Step::GivingUp {
            return self.give_up(takeover, outcome);
        }
        let next = self.takeover_step(&mut takeover, outcome);
        match next {
            Ok(true) => self.cx.lifecycle.phase = Phase::Serving,
            Ok(false) => self.takeover = Some(Box::new(takeover)),
            Err(why) if self.cx.lifecycle.has_log => {
                (takeover.step, takeover.refused) = (Step::GivingUp, Some(why));
                self.takeover = Some(Box::new(takeover));
                self.cx.call(Work::Seal(vec![self.cx.log.id]), CallPurpose::Takeover);
            }
            Err(why) => self.cx.stop(StopReason::StartRefused(why)),
        }
    }

    /// Ends a start that has failed: trims this worker's new log once it is sealed, and then stops the worker.
    /// Otherwise a server that is started again and again would fill the disk with logs. Nothing is lost, because the
    /// log contains only its empty first chunk.
    fn give_up(&mut self, takeover: Takeover, outcome: Outcome) {
        let end = match outcome {
            Outcome::Sealed(Ok(ends)) => ends.first().copied(),
            // The log was trimmed, or a call failed. The reason to stop remains the first one.
            _ => None,
        };
        if let Some(end) = end {
            self.takeover = Some(Box::new(takeover));
            let before = Position(end.last.0.saturating_add(1));
            return self.cx.call(Work::Trim { log: self.cx.log.id, before }, CallPurpose::Takeover);
        }
        self.cx.stop(StopReason::StartRefused(takeover.refused.unwrap_or_default()));
    }

    /// Processes the result of the takeover's current step and starts the next step. Returns `true` if the takeover is
    /// finished, or as an error the reason for which the start is refused.
    fn takeover_step(&mut self, takeover: &mut Takeover, outcome: Outcome) -> Result<bool, Refused> {
        let text = |error: &dyn std::fmt::Display| error.to_string();
        match (takeover.step, outcome) {
            (Step::Creating, Outcome::Done(result)) => {
                result.map_err(|error| text(&error))?;
                takeover.step = Step::Proving;
                self.cx.lifecycle.has_log = true;
                self.cx.log.force(self.cx.clocks.mono);
            }
            (Step::Surveying, Outcome::Survey(result)) => {
                self.surveyed(takeover, result.map_err(|error| text(&error))?)?;
            }
            (Step::Sealing, Outcome::Sealed(result)) => {
                self.sealed(takeover, &result.map_err(|error| text(&error))?)?;
            }
            (Step::Recovering, Outcome::Recovered(result)) => {
                self.recovered(takeover, result.map_err(|error| text(&error))?);
                if takeover.cut_log().is_some() { self.repair(takeover) } else { self.host(takeover) }
            }
            (Step::Repairing, Outcome::Recovered(result)) => {
                self.recovered(takeover, result.map_err(|error| text(&error))?);
                self.host(takeover);
            }
            (Step::Checking, Outcome::Checked(result)) => {
                result.map_err(|error| text(&error))?;
                self.claim(takeover);
            }
            (Step::Claiming, Outcome::Compared(result)) => match result.map_err(|error| text(&error))? {
                Compared::Set => self.claimed(takeover),
                Compared::Conflict { key, .. } => {
                    return Err(format!("{key} was changed by another process during the start"));
                }
            },
            (Step::LoadingPending, Outcome::Pending(result)) => {
                self.serve(takeover, result.map_err(|error| text(&error))?)?;
                return Ok(true);
            }
            (step, _) => return Err(format!("a result of the wrong kind in step {step:?}")),
        }
        Ok(false)
    }

    fn surveyed(&mut self, takeover: &mut Takeover, survey: Survey) -> Result<(), Refused> {
        let is_alone = self.cx.config.placement.workers() == 1;
        (takeover.cut, takeover.had_members) = (survey.cut, survey.had_members);
        let total = survey.directory.len();
        for (key, value) in survey.directory {
            let entry = Entry::decode(value.bytes).map_err(|error| format!("{key}: {error}"))?;
            let vnode = directory::vnode_of(&key).ok_or_else(|| format!("{key} names no vnode"))?;
            if u32::from(vnode.0) >= self.cx.config.vnodes.get() {
                return Err(wrong_count(total, self.cx.config.vnodes.get()));
            }
            if self.cx.config.holds(vnode) {
                takeover.entries.insert(vnode, (value.version, entry));
            } else {
                takeover.foreign.insert(entry.owner.log);
            }
        }
        if let Some(log) = takeover.cut_log().filter(|_| !is_alone) {
            return Err(format!(
                "log {log} was cut by an operator: start once with one worker, which repairs its vnodes"
            ));
        }
        // A first start that ended early has claimed all vnodes of a worker, or none.
        let held = self.cx.config.vnodes.all().filter(|vnode| self.cx.config.holds(*vnode)).count();
        if !takeover.entries.is_empty() && takeover.entries.len() != held && !takeover.had_members {
            return Err(wrong_count(total, self.cx.config.vnodes.get()));
        }
        if is_alone && total == 0 && !survey.runs.is_empty() {
            return Err("there are runs, but no directory entries".to_owned());
        }
        let named: BTreeSet<LogId> = takeover.named_logs().collect();
        let mut needed =
            takeover.entries.values().map(|(_, entry)| entry.owner).filter(|owner| !owner.is_released);
        if let Some(Owner { log, .. }) =
            needed.find(|owner| survey.logs.iter().all(|info| info.log != owner.log))
        {
            return Err(format!("the directory names log {log}, which does not exist"));
        }
        let own = self.cx.log.id;
        let is_wanted = |info: &LogInfo| {
            let is_left = !info.sealed && is_alone || info.sealed && info.bytes > TRIMMED_LOG_BYTES;
            info.log != own && (named.contains(&info.log) || is_left && !takeover.foreign.contains(&info.log))
        };
        takeover.to_seal = survey.logs.into_iter().filter(is_wanted).collect();
        takeover.to_seal.sort_by_key(|info| info.log);
        let kept: BTreeSet<RunName> = takeover
            .entries
            .values()
            .flat_map(|(_, entry)| entry.manifest.runs())
            .map(|run| run.name)
            .collect();
        let strays =
            survey.runs.iter().filter(|run| self.cx.config.holds(run.vnode) && !kept.contains(&run.name));
        takeover.garbage = strays.map(|run| run.name).collect();
        takeover.step = Step::Sealing;
        let logs = takeover.to_seal.iter().map(|info| info.log).collect();
        self.cx.call(Work::Seal(logs), CallPurpose::Takeover);
        Ok(())
    }

    fn sealed(&mut self, takeover: &mut Takeover, ends: &[LogEnd]) -> Result<(), Refused> {
        takeover.ends = takeover.to_seal.iter().map(|info| info.log).zip(ends.iter().copied()).collect();
        let mut tails: BTreeMap<LogId, Vec<VnodeTail>> = BTreeMap::new();
        for (vnode, (_, entry)) in &takeover.entries {
            let Owner { log, checkpoint, is_released } = entry.owner;
            if is_released {
                continue; // The log has nothing of the vnode, and may be trimmed.
            }
            let last = takeover.ends.get(&log).map_or(Position::ZERO, |end| end.last);
            // A cut log may end before the checkpoint. The events before the checkpoint are in runs, and the operator
            // was told that later ones are lost.
            if checkpoint > last && !takeover.cut.contains(&log) {
                let key = directory::key(*vnode);
                return Err(format!("{key} starts at {checkpoint} of log {log}, which ends at {last}"));
            }
            let age = entry.manifest.next_age();
            let tail = VnodeTail { vnode: *vnode, epoch: entry.epoch, start: checkpoint, age };
            if checkpoint < last {
                tails.entry(log).or_default().push(tail);
            }
        }
        self.check_unnamed_logs(takeover)?;
        self.trim_unused_logs(takeover);
        takeover.step = Step::Recovering;
        if is_planted(Bug::TailNotReplayed) {
            tails.clear();
        }
        let tails = tails.into_iter().map(|(log, vnodes)| LogTail { log, vnodes }).collect();
        let names = self.cx.names.fork();
        self.cx.call(
            Work::Recover(Recover { tails, bytes_max: RECOVER_BYTES_MAX, names }),
            CallPurpose::Takeover,
        );
        Ok(())
    }

    /// Refuses the start if the vnode directory is an outdated copy. This shows as an unsealed log that has more than
    /// one chunk although no directory entry names it. That cannot happen otherwise, because a worker appends only one
    /// empty chunk before it claims its vnodes.
    fn check_unnamed_logs(&self, takeover: &Takeover) -> Result<(), Refused> {
        let is_named = |log: LogId| takeover.named_logs().any(|named| named == log);
        for info in takeover.to_seal.iter().filter(|info| !info.sealed && !is_named(info.log)) {
            let last = takeover.ends.get(&info.log).map_or(Position::ZERO, |end| end.last);
            if last > Position(1) && !takeover.had_members {
                return Err(format!("log {} is newer than the directory, which is an old copy", info.log));
            }
        }
        Ok(())
    }

    /// Trims the logs that failed starts have left behind, each of which contains at most one empty chunk. This is done
    /// early in the takeover, so that such logs do not pile up if this start fails as well.
    fn trim_unused_logs(&mut self, takeover: &mut Takeover) {
        let named: BTreeSet<LogId> = takeover.named_logs().collect();
        let is_proof = |log: &LogId, end: &LogEnd| {
            end.last <= Position(1) && !named.contains(log) && !takeover.foreign.contains(log)
        };
        let proofs: Vec<_> = takeover.ends.extract_if(.., |log, end| is_proof(log, end)).collect();
        for (log, end) in proofs {
            let before = Position(end.last.0.saturating_add(1));
            self.cx.call(Work::Trim { log, before }, CallPurpose::Trim);
        }
    }

    /// Adds the new runs and stream positions from a replay of logs, or from a repair, to `takeover.contents`.
    fn recovered(&mut self, takeover: &mut Takeover, recovered: Recovered) {
        let Recovered { runs, stream_ends } = recovered;
        self.cx.statistics.runs += runs.len() as u64;
        self.cx.statistics.run_bytes += runs.iter().map(|(_, run)| run.bytes).sum::<u64>();
        for vnode in self.cx.config.vnodes.all().filter(|vnode| self.cx.config.holds(*vnode)) {
            let contents = takeover.contents.entry(vnode).or_insert_with(|| {
                takeover.entries.get(&vnode).map_or_else(Contents::default, |(_, entry)| Contents {
                    manifest: entry.manifest.clone(),
                    stream_ends: entry.stream_ends.clone(),
                })
            });
            let added = runs.iter().filter(|(of, _)| *of == vnode).map(|(_, run)| *run);
            contents.manifest = contents.manifest.change(&[], added);
            stream_ends.get(&vnode).into_iter().for_each(|newer| contents.stream_ends.extend(newer));
        }
    }

    fn repair(&mut self, takeover: &mut Takeover) {
        join_streams(takeover);
        let vnode = |(vnode, contents): (&VnodeId, &Contents)| {
            let (_, entry) = takeover.entries.get(vnode)?;
            let end = |log: LogId| takeover.ends.get(&log).map_or(Position::ZERO, |end| end.last);
            Some(RepairVnode {
                vnode: *vnode,
                runs: RunSet::open(contents.manifest.clone()),
                log: entry.owner.log,
                reached: entry.owner.checkpoint.max(end(entry.owner.log)),
                is_cut: takeover.is_cut(*vnode),
            })
        };
        let vnodes = takeover.contents.iter().filter_map(vnode).collect();
        takeover.step = Step::Repairing;
        let (count, names) = (self.cx.config.vnodes, self.cx.names.fork());
        self.cx.call(Work::Repair(Repair { vnodes, count, names }), CallPurpose::Takeover);
    }

    /// Adds the vnodes to the worker once the replay has written their runs, and starts a call that checks that all
    /// their runs exist and have the right length.
    fn host(&mut self, takeover: &mut Takeover) {
        let mut sets = Vec::new();
        for (vnode, Contents { manifest, stream_ends }) in &takeover.contents {
            let (epoch, version) = takeover.after_claim(*vnode);
            let runs = RunSet::open(manifest.clone());
            let position = self.cx.log.position;
            let checkpoint = Checkpoint { position, log_bytes: 0, stream_ends: stream_ends.clone() };
            let mut hosted = Vnode::new(*vnode, epoch, version, checkpoint, runs.clone());
            hosted.dedup_horizon = takeover.dedup_horizon(*vnode);
            let stored = takeover.entries.get(vnode).map(|(_, entry)| entry.restores.clone());
            hosted.restores = stored.unwrap_or_default();
            hosted.restores.mark.merge(self.cx.regions.mark);
            self.vnodes.insert(hosted);
            sets.push(runs);
        }
        takeover.step = Step::Checking;
        self.cx.call(Work::Check(sets), CallPurpose::Takeover);
    }

    fn claim(&mut self, takeover: &mut Takeover) {
        let owner = Owner { log: self.cx.log.id, checkpoint: self.cx.log.position, is_released: false };
        let change = |(vnode, contents): (&VnodeId, &Contents)| {
            let (epoch, _) = takeover.after_claim(*vnode);
            let dedup_horizon = takeover.dedup_horizon(*vnode);
            let Contents { manifest, stream_ends } = contents.clone();
            let restores = self.vnodes.get(*vnode).map(|hosted| hosted.restores.clone()).unwrap_or_default();
            let entry = Entry { epoch, owner, dedup_horizon, stream_ends, manifest, restores };
            let expected = takeover.entries.get(vnode).map(|(version, _)| *version);
            Change { key: directory::key(*vnode), expected, bytes: entry.encode() }
        };
        let changes = takeover.contents.iter().map(change).collect();
        takeover.step = Step::Claiming;
        self.cx.call(Work::CompareAndSet(changes), CallPurpose::Takeover);
    }

    fn claimed(&mut self, takeover: &mut Takeover) {
        takeover.step = Step::LoadingPending;
        let sets = self.vnodes.walk().map(|hosted| (hosted.id, hosted.runs.clone())).collect();
        self.cx.call(Work::LoadPending(sets), CallPurpose::Takeover);
    }

    fn serve(&mut self, takeover: &mut Takeover, found: Vec<(VnodeId, PendingRows)>) -> Result<(), Refused> {
        for (vnode, rows) in found {
            pending::restore(&mut self.vnodes, &mut self.cx, vnode, rows)?;
        }
        let vnodes: Vec<VnodeId> = self.vnodes.walk().map(|hosted| hosted.id).collect();
        for vnode in vnodes {
            self.vnodes.count_indexes(vnode);
            self.storage.merging.look_at(vnode);
        }
        self.cx.statistics.index_bytes = self.vnodes.index_bytes();
        self.cx.push_output(Output::Ready);
        warm_up_next(&self.vnodes, &mut self.cx, None);
        for (log, end) in &takeover.ends {
            if !takeover.foreign.contains(log) {
                let before = Position(end.last.0.saturating_add(1));
                self.cx.call(Work::Trim { log: *log, before }, CallPurpose::Trim);
            }
        }
        if !takeover.garbage.is_empty() {
            let names = std::mem::take(&mut takeover.garbage);
            drop_runs(&mut self.cx, names);
        }
        Ok(())
    }
}

/// Makes the positions at both ends of each stream consistent after an operator cut a log. If a vnode has lost its
/// latest stream positions in the cut, it adopts those that the vnode at the other end has recorded.
fn join_streams(takeover: &mut Takeover) {
    let ends = |takeover: &Takeover, vnode: VnodeId, other: VnodeId| {
        takeover.contents.get(&vnode).map(|contents| contents.stream_ends.get(other)).unwrap_or_default()
    };
    let vnodes: Vec<VnodeId> = takeover.contents.keys().copied().collect();
    for (source, destination) in vnodes.iter().flat_map(|source| vnodes.iter().map(|to| (*source, *to))) {
        let (from, to) = (ends(takeover, source, destination), ends(takeover, destination, source));
        let (vnode, progress) = if to.applied > from.sent && takeover.is_cut(source) {
            // The source lost forwards that the destination has applied: new ones get positions after them.
            let (sent, confirmed) = (to.applied, to.applied);
            (source, StreamProgress::Outgoing { destination, sent, confirmed })
        } else if to.applied < from.confirmed && takeover.is_cut(destination) {
            // The destination lost forwards that the source has deleted: it goes on with the ones after them.
            (destination, StreamProgress::Incoming { source, applied: from.confirmed })
        } else {
            continue; // Both ends agree, or the stream delivers what is missing.
        };
        if let Some(contents) = takeover.contents.get_mut(&vnode) {
            contents.stream_ends.record(progress);
        }
    }
}
