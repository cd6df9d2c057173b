//! The age of the newest backup and the result of the last check, as operators see them.

use std::path::Path;
use std::time::Duration;

use anyhow::Result;
use iris_server_files::{date, write_new};
use iris_server_limits::BACKUP_MS_MAX;
use iris_types::Timestamp;

use super::directory::BackupDirectory;
use crate::config;

/// Name of the file in the backup directory with the last [`Check`]: `good`, `files` or `failed`, and its time in milliseconds.
const CHECKED: &str = "checked";

/// Result of a check of a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Check {
    pub(crate) at: Timestamp,
    pub(crate) is_good: bool,
    /// `true` if it has failed only for users' files. Older backups share those, and so are no better.
    pub(crate) lacks_only_files: bool,
}

/// Error of a backup that is finished and has all messages, but lacks files of users.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct LacksFiles(pub(super) String);

/// State of the scheduled backups of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BackupState {
    pub(crate) every: Duration,
    pub(crate) check_every: Duration,
    /// Time at which the newest backup that lacks no data began. `None` if there is none.
    pub(crate) newest: Option<Timestamp>,
    /// The last check. `None` if there was none.
    pub(crate) check: Option<Check>,
    /// First line of the error with which the last scheduled backup has failed. Only a running server knows it.
    pub(crate) failure: Option<String>,
}

impl Check {
    pub(super) fn write(self, directory: &Path) -> Result<()> {
        let failure = if self.lacks_only_files { "files" } else { "failed" };
        let text = format!("{} {}\n", if self.is_good { "good" } else { failure }, self.at.0);
        write_new(&directory.join(CHECKED), text.as_bytes(), 0o644)
    }

    /// Returns the last check in this backup directory. Returns `None` if its file is missing or damaged.
    pub(super) fn read(directory: &Path) -> Option<Self> {
        let text = std::fs::read_to_string(directory.join(CHECKED)).ok()?;
        let (result, at) = text.trim_end().split_once(' ')?;
        Some(Self {
            at: Timestamp(at.parse().ok()?),
            is_good: result == "good",
            lacks_only_files: result == "files",
        })
    }
}

impl BackupState {
    /// Returns the state of a schedule of which no backup is known.
    pub(crate) const fn new(config: &config::Backup) -> Self {
        Self {
            every: config.every,
            check_every: config.check_every,
            newest: None,
            check: None,
            failure: None,
        }
    }

    /// Reads the state from the backup directory.
    pub(crate) fn read(config: &config::Backup) -> Result<Self> {
        let backups = BackupDirectory::open(&config.directory)?;
        let newest = backups.newest_whole()?.and_then(|name| backups.date_of(&name));
        Ok(Self { newest, check: Check::read(&config.directory), ..Self::new(config) })
    }

    /// Describes why the backups are not as the schedule demands. Returns `None` if they are, or if the first one is
    /// still to come.
    pub(crate) fn backup_problem(&self, now: Timestamp) -> Option<String> {
        if let Some(failure) = &self.failure {
            return Some(format!("the last backup has failed: {failure}"));
        }
        let newest = self.newest?;
        if newest.millis_since(now) > BACKUP_MS_MAX {
            return Some(format!(
                "the newest backup is dated in the future, {}, so its age is unknown: \
                 set the clock, and make a backup",
                date(newest)
            ));
        }
        is_overdue(newest, self.every, now)
            .then(|| format!("the newest backup is overdue: it is from {}", date(newest)))
    }

    /// Describes why the last check gives no confidence. Returns `None` if it does, or if the first one is still to come.
    pub(crate) fn check_problem(&self, now: Timestamp) -> Option<String> {
        let Check { at, is_good, .. } = self.check?;
        if !is_good {
            return Some(format!("the check of the backup has failed on {}", date(at)));
        }
        is_overdue(at, self.check_every, now)
            .then(|| format!("the check of the backup is overdue: the last one was on {}", date(at)))
    }
}

/// Returns `true` if work that was last done at `last` should have been done again by now. Allows for the longest time
/// that a backup may take.
fn is_overdue(last: Timestamp, every: Duration, now: Timestamp) -> bool {
    u128::from(now.millis_since(last)) > every.as_millis() + u128::from(BACKUP_MS_MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backup_and_check_are_overdue_after_their_interval_and_the_time_of_a_backup() {
        let state = BackupState {
            every: Duration::from_secs(1),
            check_every: Duration::from_secs(2),
            newest: Some(Timestamp(0)),
            check: Some(Check { at: Timestamp(0), is_good: true, lacks_only_files: false }),
            failure: None,
        };
        let overdue = |ms| {
            let now = Timestamp(BACKUP_MS_MAX + ms);
            (state.backup_problem(now).is_some(), state.check_problem(now).is_some())
        };
        assert_eq!([1_000, 1_001, 2_001].map(overdue), [(false, false), (true, false), (true, true)]);
    }

    #[test]
    fn backup_from_the_future_is_a_problem() {
        let is_problem = |ahead_ms| {
            let (every, newest) = (Duration::from_secs(1), Some(Timestamp(ahead_ms)));
            let state = BackupState { every, check_every: every, newest, check: None, failure: None };
            state.backup_problem(Timestamp(0)).is_some()
        };
        assert_eq!([BACKUP_MS_MAX, BACKUP_MS_MAX + 1].map(is_problem), [false, true]);
    }
}
