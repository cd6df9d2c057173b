//! The wait of a core for the lock of the backup directory, which another process has.

use std::sync::atomic::{AtomicU64, Ordering};

use iris_admin::problem::{Problem, Subject};
use iris_server_limits::{BACKUP_TURN_MS, BACKUP_WAIT_WARNING_MS};

/// Milliseconds for which a backup or check that is due has found the directory locked.
#[derive(Debug, Default)]
pub(crate) struct LockWait(AtomicU64);

impl LockWait {
    pub(super) fn add_turn(&self) {
        self.0.fetch_add(BACKUP_TURN_MS, Ordering::Relaxed);
    }

    pub(super) fn end(&self) {
        self.0.store(0, Ordering::Relaxed);
    }

    pub(crate) fn problem(&self) -> Option<Problem> {
        (self.0.load(Ordering::Relaxed) >= BACKUP_WAIT_WARNING_MS).then(|| {
            let text = format!("backups wait, because another process has had their directory for over {} minutes", BACKUP_WAIT_WARNING_MS / 60_000);
            let remedy = "a large backup or check ends by itself. Otherwise restart the core on which `lslocks` shows the directory's `lock`";
            Problem::warning(Subject::Backups, &text, remedy)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_wait_is_a_problem_until_it_ends() {
        let wait = LockWait::default();
        for _ in 0..BACKUP_WAIT_WARNING_MS / BACKUP_TURN_MS {
            assert_eq!(wait.problem(), None);
            wait.add_turn();
        }
        assert!(wait.problem().is_some());
        wait.end();
        assert_eq!(wait.problem(), None);
    }
}
