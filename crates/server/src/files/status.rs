//! The state of a cell's files, as operators see it.

use std::sync::{Mutex, MutexGuard, PoisonError};

use iris_admin::files::Room;
use iris_admin::problem::{Problem, Severity, Subject};
use tokio::sync::Notify;

/// Advice for an operator whose server has lost files.
pub const ADVICE: &str = "if their disk or bucket is only away, bring it back. Otherwise run `iris repair --from BACKUPS`, \
                          and if no backup has them, `iris repair --give-up`";

/// The findings of the survey, which the parts of a server share.
#[derive(Debug, Default)]
pub(crate) struct FileStatus {
    figures: Mutex<Figures>,
    /// Tells the collector that administrators have removed files.
    pub(crate) removed: Notify,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Figures {
    /// `None` until all rows were read once.
    pub(crate) all: Option<Room>,
    pub(crate) unsealed: u64,
    pub(crate) lost: usize,
    /// `true` if the scheduled backups leave the bucket out.
    pub(crate) lacks_backup: bool,
}

impl FileStatus {
    pub(crate) fn figures(&self) -> MutexGuard<'_, Figures> {
        self.figures.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn problems(&self) -> Vec<Problem> {
        let Figures { lost, lacks_backup, .. } = *self.figures();
        let mut found = Vec::new();
        if lost > 0 {
            found.push(Problem::critical(
                Subject::Files,
                &format!("files of users that are damaged or missing: {lost}"),
                ADVICE,
            ));
        }
        if lacks_backup {
            let remedy = "set `files = true` in [backup] if its disk has room for them, and finish an upgrade that is under way. Or back the bucket up yourself";
            found.push(Problem::new(
                Severity::Notice,
                Subject::Backups,
                "the backups lack the files that users send",
                remedy,
            ));
        }
        found
    }
}
