//! The load of the core's workers, for edges and operators.

use iris_types::load::{Level, Load, LoadReport, LoadStatus};

use crate::{Core, CoreState};

impl Core {
    /// Returns the load of each worker.
    #[must_use]
    pub fn loads(&self) -> Vec<LoadStatus> {
        self.shared.mailboxes.iter().map(|mailbox| mailbox.with_intake(|intake| intake.status())).collect()
    }

    /// Returns `true` if a worker has waited too long for an append to its log.
    #[must_use]
    pub fn is_stalled(&self) -> bool {
        self.shared.mailboxes.iter().any(|mailbox| mailbox.with_intake(|intake| intake.is_stalled()))
    }

    /// Keeps all workers at `level` or higher for `duration_ms`, as a drill. [`Level::Normal`] ends an earlier drill.
    pub fn force_level(&self, level: Level, duration_ms: u64) {
        let until = self.now().plus_millis(duration_ms);
        for mailbox in &self.shared.mailboxes {
            mailbox.force_level(level, until);
        }
    }
}

impl CoreState {
    /// Returns the highest load and the largest room among the workers. With the largest room, one slow worker does not
    /// slow down the clients of the others.
    pub(crate) fn load_report(&self) -> LoadReport {
        let mut report = LoadReport { load: Load::default(), room: 0 };
        for mailbox in &self.mailboxes {
            let (load, room) = mailbox.with_intake(|intake| (intake.load(), intake.room()));
            report.load = report.load.higher(load);
            report.room = report.room.max(u32::try_from(room).unwrap_or(u32::MAX));
        }
        report
    }
}
