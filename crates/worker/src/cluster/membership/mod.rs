//! Membership of a worker in a cluster: heartbeats, the owners of all vnodes, and which vnodes to claim or release.
//!
//! There is no leader. Each member reads the same registers and computes the same targets. If two members disagree for a
//! moment, a compare-and-set of the directory decides between them.

mod detector;
mod heartbeat;
mod placing;
pub(crate) mod status;
mod targets;

use std::collections::{BTreeMap, BTreeSet};

use iris_types::{LogId, Monotonic, VnodeId};
use iris_vnode::ChunkNumber;

use crate::calls::members::{MemberRegisters, MemberState, Plan, ServedVnodes};
use crate::cluster::membership::detector::Detector;
use crate::cluster::membership::targets::Targets;
use crate::config::{MemberConfig, WorkerIndex};

/// State of a worker as a member of a cluster.
#[derive(Debug)]
pub(crate) struct Membership {
    config: MemberConfig,
    process: [u8; 16],
    /// `true` once this process has written its record. If the register has another process id after that, another
    /// process has started with the same name.
    has_joined: bool,
    state: MemberState,
    stage: Stage,
    round: Round,
    /// Value of `MemberRecord::sequence` in the latest record that this worker has created.
    sequence: u64,
    /// The chunk that was in flight when the last heartbeat was due, and the time at which a heartbeat first found it
    /// in flight. Used to detect an append that hangs. `None` if no chunk was in flight.
    in_flight: Option<(ChunkNumber, Monotonic)>,
    contact: Contact,
    detector: Detector,
    plan: Plan,
    /// Vnodes that this worker serves.
    served: ServedVnodes,
    targets: Targets,
    /// Time at which a member last joined, restarted, began to leave or failed. Vnodes are rebalanced only once
    /// `STABLE_HEARTBEATS` heartbeat intervals have passed since then.
    stable_since: Monotonic,
    /// Members that are alive and not leaving, each with its log. A change of this list resets `stable_since`.
    alive: BTreeMap<WorkerIndex, LogId>,
    /// Vnodes that no live member serves, each with the time at which this worker first noticed that.
    unowned: BTreeMap<VnodeId, Monotonic>,
    /// Vnodes that this member has released and that their target has not claimed yet, each with the target and an
    /// expiry time. Until that time the vnode is not released to the same target again. This keeps it from moving back
    /// and forth while the target cannot claim it.
    offers: BTreeMap<VnodeId, (WorkerIndex, Monotonic)>,
    /// `true` if the owners and targets of the vnodes have to be computed again, for example after a heartbeat.
    is_outdated: bool,
    /// `true` if `place` still has to check for unowned vnodes that this member should claim.
    may_claim: bool,
    /// Time of the next call that seals and trims the logs of former owners of vnodes. `None` while one is under way.
    collect_at: Option<Monotonic>,
}

/// Progress of a member's start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The member writes its first record, which names its new log. It creates the log only afterwards, because other
    /// members seal any log that no record names.
    Announcing,
    Creating,
    /// An empty first chunk is being appended to the new log, to check that the log is not sealed before the member
    /// serves.
    Proving,
    Serving,
}

/// State of this member's heartbeats: the next one is planned, one is being written, or there are no more.
#[derive(Clone, Copy, Debug)]
enum Round {
    Planned(Monotonic),
    /// A heartbeat that reports `state` is being written. `is_repeated` is `true` if the next one has to follow at once
    /// instead of after the interval.
    Running {
        began: Monotonic,
        state: MemberState,
        is_repeated: bool,
    },
    /// The member has written its last heartbeat, with the state `Left`, and writes no more.
    Ended,
}

/// Ability of this member to reach the engine, judged by how many of its own heartbeats it has missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Contact {
    Good,
    /// Several heartbeats were missed, so other members may regard this one as a suspect. It neither claims nor
    /// releases vnodes.
    InDoubt,
    /// So many heartbeats were missed that other members probably own this one's vnodes. It takes no requests.
    CutOff,
    /// A heartbeat has succeeded after `CutOff`, and the worker restarts once this chunk is committed. The edges have
    /// dropped its sessions and requests meanwhile. The restart drops them here, too, and gives the vnodes new epochs.
    Returning(ChunkNumber),
}

impl Membership {
    pub(crate) fn new(config: MemberConfig, process: [u8; 16], now: Monotonic) -> Self {
        Self {
            process,
            has_joined: false,
            state: MemberState::Active,
            stage: Stage::Announcing,
            round: Round::Planned(now),
            sequence: 0,
            in_flight: None,
            contact: Contact::Good,
            detector: Detector::new(config.heartbeat_ms),
            plan: Plan::default(),
            served: ServedVnodes::default(),
            targets: Targets::default(),
            stable_since: now,
            alive: BTreeMap::new(),
            unowned: BTreeMap::new(),
            offers: BTreeMap::new(),
            is_outdated: false,
            may_claim: false,
            collect_at: Some(now),
            config,
        }
    }

    /// Returns the state with which the worker joins the cluster again after a restart in the same process. It owns no
    /// vnodes, but keeps its knowledge of the other members, and goes on leaving if it was leaving.
    pub(crate) fn restarted(self, now: Monotonic) -> Self {
        let state = if self.state == MemberState::Active { self.state } else { MemberState::Leaving };
        let Self { config, process, has_joined, detector, .. } = self;
        Self { has_joined, state, detector, ..Self::new(config, process, now) }
    }

    /// Begins to leave the cluster. The worker then releases all its vnodes and drains.
    pub(crate) fn leave(&mut self) {
        if self.state == MemberState::Active {
            (self.state, self.is_outdated) = (MemberState::Leaving, true);
        }
    }

    /// Records that a connection to another member was refused, so that it becomes a suspect sooner if its heartbeats
    /// stop.
    pub(crate) fn refused_by(&mut self, member: WorkerIndex) {
        self.detector.refused(member);
    }

    pub(crate) fn is_cut_off(&self) -> bool {
        matches!(self.contact, Contact::CutOff | Contact::Returning(_))
    }

    /// Returns the logs that must not be sealed, because their members have neither left nor failed. `registers` has to
    /// be freshly read from the engine.
    pub(crate) fn live_logs(&self, registers: &MemberRegisters) -> BTreeSet<LogId> {
        self.detector.live_logs(&registers.records)
    }

    /// Returns the length of `heartbeats` heartbeat intervals, in milliseconds.
    const fn millis(&self, heartbeats: u64) -> u64 {
        heartbeats * self.config.heartbeat_ms
    }
}
