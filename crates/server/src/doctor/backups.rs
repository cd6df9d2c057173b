//! Checks the age of the newest scheduled backup, and the result of the last check.

use iris_server_files::{date, wall};

use super::advice::Advice;
use super::finding::Finding;
use crate::backup::state::BackupState;
use crate::config;

pub(super) fn check(config: &config::Backup) -> Vec<Finding> {
    const BACKUP: &str = "backup";
    const CHECK: &str = "checked";
    let state = match BackupState::read(config) {
        Ok(state) => state,
        Err(error) => return vec![Finding::of_error(BACKUP, &error, Advice::MakeBackupDirectory)],
    };
    let (directory, now) = (config.directory.display(), wall());
    let backup = match (state.backup_problem(now), state.newest) {
        (Some(problem), _) => Finding::bad(BACKUP, problem, Advice::SeeSchedule),
        (None, Some(at)) => Finding::good(BACKUP, format!("the newest in {directory} is from {}", date(at))),
        (None, None) => {
            return vec![Finding::warning(
                BACKUP,
                format!("there is none in {directory}"),
                Advice::SeeSchedule,
            )];
        }
    };
    let check = match (state.check_problem(now), state.check) {
        (Some(problem), _) => Finding::bad(CHECK, problem, Advice::SeeSchedule),
        (None, Some(check)) => {
            Finding::good(CHECK, format!("a backup was read and started on {}", date(check.at)))
        }
        (None, None) => Finding::warning(CHECK, "no backup has been checked", Advice::SeeSchedule),
    };
    vec![backup, check]
}
