//! Runs many seeds on several threads. Each seed has a separate simulated world.

use std::sync::Mutex;
use std::sync::PoisonError;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use iris_types::planted::Bug;

use crate::server::ServerCounters;
use crate::{CELL_SEEDS_FROM, OVERLOAD_SEEDS_FROM, REMOVAL_SEEDS_FROM, Report, run};

/// Planted bugs that the checkers have to detect.
pub const BUGS: &[Bug] = &[
    Bug::AckBeforeCommit,
    Bug::DuplicateAckBeforeCommit,
    Bug::PushBeforeCommit,
    Bug::FlushInFlight,
    Bug::CheckpointMovedEarly,
    Bug::InDoubtPositionReused,
    Bug::StreamQueueSkipped,
    Bug::WatermarkNotDense,
    Bug::WatermarkOffByOne,
    Bug::ConfirmBeforeCommit,
    Bug::FsyncErrorIgnored,
    Bug::TornTailKept,
    Bug::DirectoryNotSynced,
    Bug::DedupLostAtRestart,
    Bug::CursorMovedAtPush,
    Bug::TrimmedTooFar,
    Bug::TailNotReplayed,
    Bug::ClaimedWithoutSeal,
    Bug::ReleasedWithoutFlush,
    Bug::NeededLogCollected,
    Bug::CriticalReadUnproven,
    Bug::LastOffsetNotFlushed,
    Bug::PageReadsRunsFirst,
    Bug::GapNotReported,
    Bug::EntryWithoutBody,
    Bug::PageWithHoles,
    Bug::PredecessorIgnored,
    Bug::PushNotContiguous,
    Bug::RevocationNotStored,
    Bug::RosterNotUpdated,
    Bug::MemberNotStored,
    Bug::VnodeMemberSkipped,
    Bug::ReceiptMarkerMovesBack,
    Bug::ReceiptSwitchIgnored,
    Bug::ReceiptMarkerDropped,
    Bug::OwnMessagesCountedAsUnread,
    Bug::BlockNotStored,
    Bug::BlockIgnoredInGroups,
    Bug::LeaseNotRenewed,
    Bug::BurstResumedOnce,
    Bug::ClientAcksBeforeStore,
    Bug::ClientRenamesRetry,
    Bug::ClientShowsTwice,
    Bug::DefectIgnored,
];

/// Planted bugs that the checkers have to detect in worlds with several cells.
pub const CELL_BUGS: &[Bug] = &[
    Bug::QueuedBeforeCommit,
    Bug::QueuedRefusalDropped,
    Bug::BodyNotMirrored,
    Bug::GroupNotLocated,
    Bug::EntryOvertakesProbe,
    Bug::MoveSkipsChanges,
    Bug::ReferenceLeavesCell,
    Bug::CellStreamNotResumed,
];

/// Planted bugs that only worlds with overload can detect.
pub const OVERLOAD_BUGS: &[Bug] = &[
    Bug::OwnBulkOvertaken,
    Bug::BulkOvertakes,
    Bug::BulkStarved,
    Bug::ShortQueueIsOverload,
    Bug::BulkShedsSends,
    Bug::LevelHoldConstant,
    Bug::LevelNeverFalls,
    Bug::ReadsShedFirst,
    Bug::DelayedReceiptsDropped,
    Bug::PresenceNotCaughtUp,
];

/// Planted bugs that only worlds with deletions can detect.
pub const REMOVAL_BUGS: &[Bug] = &[Bug::DeliveredRemovalIgnored];

/// Planted faults that the server has to survive without any client noticing.
pub const SURVIVED: &[Bug] = &[Bug::ImpossibleState, Bug::DecisionPanics];

/// Summary of running many seeds.
#[derive(Debug, Default)]
pub struct Summary {
    pub seeds: u64,
    pub events: u64,
    pub simulated_ms: u64,
    pub acked: u64,
    pub counters: ServerCounters,
    /// Seeds that failed, each with its first problem, in ascending order.
    pub failures: Vec<(u64, String)>,
}

/// Returns the planted bug with a name, such as `AckBeforeCommit`.
#[must_use]
pub fn bug_named(name: &str) -> Option<Bug> {
    let of_encryption = crate::encryption::campaign::BUGS.iter().map(|(bug, ..)| bug);
    BUGS.iter()
        .chain(CELL_BUGS)
        .chain(OVERLOAD_BUGS)
        .chain(REMOVAL_BUGS)
        .chain(SURVIVED)
        .chain(of_encryption)
        .chain(crate::encryption::swarm::campaign::BUGS.iter().map(|(bug, ..)| bug))
        .chain(crate::gateways::BUGS.iter().map(|(bug, _)| bug))
        .copied()
        .find(|bug| format!("{bug:?}") == name)
}

/// Runs `count` seeds, beginning with `from`. If `until_failure` is `true`, starts no further seed after the first
/// failure.
#[must_use]
pub fn seeds(from: u64, count: u64, bug: Option<Bug>, threads: usize, until_failure: bool) -> Summary {
    let summary = Mutex::new(Summary::default());
    let next = AtomicU64::new(from);
    let failed = AtomicBool::new(false);
    in_threads(threads, || {
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= from + count || (until_failure && failed.load(Ordering::Relaxed)) {
                return;
            }
            let report = run(seed, bug, 0);
            failed.fetch_or(!report.is_clean(), Ordering::Relaxed);
            summary.lock().unwrap_or_else(PoisonError::into_inner).take(&report);
        }
    });
    let mut summary = summary.into_inner().unwrap_or_else(PoisonError::into_inner);
    summary.failures.sort();
    summary
}

/// Runs seeds with a planted bug until one of them detects it. Returns this seed and the problem, or `None` if none of
/// `seeds_max` seeds detects the bug.
#[must_use]
pub fn catch(bug: Bug, seeds_max: u64, threads: usize) -> Option<(u64, String)> {
    let from = if CELL_BUGS.contains(&bug) {
        CELL_SEEDS_FROM
    } else if OVERLOAD_BUGS.contains(&bug) {
        OVERLOAD_SEEDS_FROM
    } else if REMOVAL_BUGS.contains(&bug) {
        REMOVAL_SEEDS_FROM
    } else {
        0
    };
    let summary = seeds(from + 1, seeds_max, Some(bug), threads, true);
    summary.failures.into_iter().next()
}

/// Runs each seed twice. Returns the seeds whose two runs have different traces.
#[must_use]
pub fn nondeterministic(from: u64, count: u64) -> Vec<u64> {
    (from..from + count).filter(|seed| run(*seed, None, 0).trace != run(*seed, None, 9).trace).collect()
}

impl Summary {
    fn take(&mut self, report: &Report) {
        self.seeds += 1;
        self.events += report.events;
        self.simulated_ms += report.simulated_ms;
        self.acked += report.acked;
        self.counters.add(&report.counters);
        if let Some(problem) = report.first_problem() {
            self.failures.push((report.seed, problem));
        }
    }
}

#[allow(clippy::disallowed_methods)] // worlds share nothing: a thread each
pub(crate) fn in_threads(threads: usize, work: impl Fn() + Sync) {
    std::thread::scope(|scope| {
        for _ in 0..threads.max(1) {
            scope.spawn(&work);
        }
    });
}
