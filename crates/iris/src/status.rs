//! The state of the server, as operators see it.

use std::sync::Mutex;
use std::sync::PoisonError;
use std::time::Duration;

use iris_store_postgres::Replication;

use crate::backup::{BackupRequests, BackupState};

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
}

impl Phase {
    /// All phases, with their names in metrics.
    pub(crate) const NAMES: [(Self, &str); 5] = [
        (Self::Starting, "starting"),
        (Self::Serving, "serving"),
        (Self::ReadOnly, "read_only"),
        (Self::Waiting, "waiting"),
        (Self::Draining, "draining"),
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
}

impl Status {
    pub(crate) fn new() -> Self {
        Self {
            phase: Mutex::new(Phase::Starting),
            replication: Mutex::new(None),
            slow_commit: Mutex::default(),
            backups: Mutex::new(None),
            backup_requests: BackupRequests::default(),
        }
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
