//! The state of the server, as operators see it.

use std::collections::BTreeMap;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use iris_admin::problem::{Problem, Subject};
use iris_store_postgres::Replication;

use super::peer_reports::PeerReports;
use crate::backup::lock_wait::LockWait;
use crate::backup::requests::BackupRequests;
use crate::backup::state::BackupState;
use crate::clock::Timekeeper;
use crate::dependencies::Dependencies;
use crate::files::status::FileStatus;
use crate::line::problems::State;

/// State of a running server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// The server is starting: a core replays its logs, or an edge waits for a core. It is not ready yet.
    Starting,
    Serving,
    /// The disk is nearly full. Reads work, but sends are refused until there is space again.
    ReadOnly,
    /// The database does not answer. Requests wait, and the server is not ready.
    Waiting,
    /// The server is stopping. It is not ready.
    Draining,
    /// The core waits beside the recovery copy of its region, and serves nobody.
    StandingBy,
}

impl Phase {
    /// All phases, with their names in metrics.
    pub(crate) const NAMES: [(Self, &str); 6] = [
        (Self::Starting, "starting"),
        (Self::Serving, "serving"),
        (Self::ReadOnly, "read_only"),
        (Self::Waiting, "waiting"),
        (Self::Draining, "draining"),
        (Self::StandingBy, "standing_by"),
    ];
}

/// The current state of the server, which all of its parts share.
#[derive(Debug)]
pub(crate) struct Status {
    phase: Mutex<Phase>,
    /// Primary and standbys of the PostgreSQL database. `None` if the server uses no database, or if it does not
    /// answer.
    replication: Mutex<Option<Replication>>,
    /// Duration of the last commit with which the database was checked, if it was slow. Otherwise zero.
    slow_commit: Mutex<Duration>,
    /// State of the scheduled backups. `None` if there is no schedule.
    backups: Mutex<Option<BackupState>>,
    pub(crate) backup_requests: BackupRequests,
    pub(crate) backup_lock: LockWait,
    /// Acknowledged messages that all repairs of the data have given up.
    pub(crate) lost_by_repair: AtomicU64,
    /// Acknowledged messages that salvages through this process have found lost.
    pub(crate) lost_by_salvage: AtomicU64,
    pub(crate) files: FileStatus,
    pub(crate) spans_exported: AtomicU64,
    pub(crate) spans_dropped: AtomicU64,
    pub(crate) dependencies: Dependencies,
    /// State of the file store of this core's cell. `None` while it is unknown.
    file_store: Mutex<Option<State>>,
    /// The settled clock, once a core has started.
    pub(crate) clock: OnceLock<Arc<Timekeeper>>,
    /// Problems that only one thread can see, by their subject.
    posted: Mutex<BTreeMap<Subject, Vec<Problem>>>,
    reports: Mutex<PeerReports>,
}

impl Status {
    pub(crate) fn new() -> Self {
        Self {
            phase: Mutex::new(Phase::Starting),
            replication: Mutex::new(None),
            slow_commit: Mutex::default(),
            backups: Mutex::new(None),
            backup_requests: BackupRequests::default(),
            backup_lock: LockWait::default(),
            lost_by_repair: AtomicU64::new(0),
            lost_by_salvage: AtomicU64::new(0),
            files: FileStatus::default(),
            spans_exported: AtomicU64::new(0),
            spans_dropped: AtomicU64::new(0),
            dependencies: Dependencies::default(),
            file_store: Mutex::default(),
            clock: OnceLock::new(),
            posted: Mutex::default(),
            reports: Mutex::default(),
        }
    }

    /// Replaces the posted problems about `subject`. Each subject has one thread that posts.
    pub(crate) fn post(&self, subject: Subject, problems: impl IntoIterator<Item = Problem>) {
        let problems = problems.into_iter().collect();
        self.posted.lock().unwrap_or_else(PoisonError::into_inner).insert(subject, problems);
    }

    pub(crate) fn posted(&self) -> Vec<Problem> {
        self.posted.lock().unwrap_or_else(PoisonError::into_inner).values().flatten().cloned().collect()
    }

    pub(crate) fn reports(&self) -> MutexGuard<'_, PeerReports> {
        self.reports.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn file_store(&self) -> Option<State> {
        *self.file_store.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn set_file_store(&self, state: Option<State>) {
        *self.file_store.lock().unwrap_or_else(PoisonError::into_inner) = state;
    }

    pub(crate) fn backups(&self) -> Option<BackupState> {
        self.backups.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn set_backups(&self, state: BackupState) {
        *self.backups.lock().unwrap_or_else(PoisonError::into_inner) = Some(state);
    }

    pub(crate) fn replication(&self) -> Option<Replication> {
        self.replication.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn set_replication(&self, replication: Option<Replication>) {
        *self.replication.lock().unwrap_or_else(PoisonError::into_inner) = replication;
    }

    pub(crate) fn slow_commit(&self) -> Duration {
        *self.slow_commit.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn set_slow_commit(&self, duration: Duration) {
        *self.slow_commit.lock().unwrap_or_else(PoisonError::into_inner) = duration;
    }

    pub(crate) fn phase(&self) -> Phase {
        *self.phase.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Changes the state of the server. [`Phase::Draining`] is final: later changes are ignored.
    pub(crate) fn enter(&self, phase: Phase) {
        let mut now = self.phase.lock().unwrap_or_else(PoisonError::into_inner);
        if *now != Phase::Draining {
            *now = phase;
        }
    }
}
