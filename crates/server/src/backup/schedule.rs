//! The thread that makes and checks backups by the section `[backup]`.
//!
//! The backup directory is the record of what was done, so a restart neither repeats nor skips a backup. Only this thread
//! reads it, because its disk may hang.
//!
//! The cores of a cluster share the directory. Its lock lets one of them work at a time, and the others take that work for
//! their own.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use iris_core_runtime::Core;
use iris_edge::{Clock, SystemClock};
use iris_server_files::wall;
use iris_server_limits::{BACKUP_LOOK_MS, BACKUP_MS_MAX, BACKUP_RETRY_MS, BACKUP_TURN_MS};
use iris_types::{Monotonic, Timestamp};

use super::check;
use super::directory::{BackupDirectory, UnderWay};
use super::source::yield_to_clients;
use super::state::{BackupState, Check};
use super::writing::{BackupSource, has_all_messages, source_of};
use crate::config::{self, Config};
use crate::line::places::Places;
use crate::monitoring::status::{Phase, Status};
use crate::storage::Storage;

/// Starts the thread if the configuration has a schedule, except in a rehearsal. It ends when the server drains. Nothing waits
/// for it, because the next backup continues an interrupted one.
pub(crate) fn start_schedule(
    config: &Config,
    storage: &Storage,
    core: &Arc<Core>,
    places: &Arc<Places>,
    status: &Arc<Status>,
) -> Result<()> {
    let source = source_of(config, storage, core).filter(|_| !places.line().is_rehearsal());
    let Some((backup, source)) = config.backup.clone().zip(source) else { return Ok(()) }; // There is no schedule.
    status.set_backups(BackupState::new(&backup));
    let schedule = Schedule {
        backup,
        config: config.clone(),
        source,
        places: Arc::clone(places),
        status: Arc::clone(status),
        failure: None,
    };
    #[allow(clippy::disallowed_methods, reason = "the server starts its threads")]
    std::thread::Builder::new().name("backups".to_owned()).spawn(move || schedule.run())?;
    Ok(())
}

struct Schedule {
    backup: config::Backup,
    config: Config,
    source: Arc<dyn BackupSource>,
    places: Arc<Places>,
    status: Arc<Status>,
    /// First line of the error of the last backup. `None` if it has succeeded.
    failure: Option<String>,
}

/// The time at which repeated work is due. It uses the monotonic clock, so that a wall clock that is set changes nothing.
#[derive(Debug)]
struct Timer {
    every_ms: u64,
    due: Monotonic,
    retry_ms: u64,
}

impl Schedule {
    fn run(mut self) {
        yield_to_clients();
        self.status.backup_requests.serve();
        let clock = SystemClock::new();
        let now = || clock.now().monotonic;
        let state = self.publish();
        let checked = state.check.filter(|check| check.is_good).map(|check| check.at);
        let mut backups = Timer::new(self.backup.every, state.newest, (wall(), now()));
        let mut checks = Timer::new(self.backup.check_every, checked, (wall(), now()));
        // The check may have ended the process, for lack of memory. At once it would do so after every start.
        if check::is_unfinished(&self.backup.directory) {
            tracing::warn!("the last check of the backup was interrupted, so the next one waits");
            checks.due = checks.due.max(now().plus_millis(checks.every_ms.min(BACKUP_MS_MAX)));
        }
        let mut known = state.newest;
        while self.status.phase() != Phase::Draining {
            if self.config.is_member() {
                let newest = self.publish().newest;
                if std::mem::replace(&mut known, newest) != newest && newest.is_some() {
                    backups.follow(newest, (wall(), now()));
                    self.failure = None;
                }
            }
            let (began, is_requested) = (now(), self.status.backup_requests.is_pending());
            if is_requested || began >= backups.due {
                let Some(is_done) = self.back_up() else { continue }; // Another core has the directory.
                backups.finish(is_done, began, now());
                known = self.publish().newest;
                if is_requested {
                    // The result is published, so the console shows it as soon as the request has ended.
                    self.status.backup_requests.finish(is_done.then(wall));
                }
            }
            let state = self.publish();
            let has_backup = state.newest.is_some();
            let began = now();
            if self.config.is_member() {
                checks
                    .follow(state.check.filter(|check| check.is_good).map(|check| check.at), (wall(), began));
                // Otherwise a check that has ended one core would end all others, too.
                if check::began_recently(&self.backup.directory, wall()) {
                    checks.due = checks.due.max(began.plus_millis(checks.every_ms.min(BACKUP_LOOK_MS)));
                }
            }
            if has_backup && began >= checks.due && self.status.phase() != Phase::Draining {
                let Some(is_done) = self.check() else { continue }; // Another core has the directory.
                checks.finish(is_done, began, now());
                self.publish();
            }
            self.status.backup_lock.end();
            let next = if has_backup { backups.due.min(checks.due) } else { backups.due };
            // A wait inside a check may have used up the wake-up of a request.
            let pause_ms =
                if self.status.backup_requests.is_pending() { 0 } else { next.millis_since(now()) };
            std::thread::park_timeout(Duration::from_millis(pause_ms.min(BACKUP_LOOK_MS)));
        }
    }

    /// Makes a backup and logs the result. Returns `true` if it has succeeded, and `None` after a wait for another core.
    fn back_up(&mut self) -> Option<bool> {
        let back_up = |config::Backup { directory, keep, every, .. }: &config::Backup| {
            if !directory.is_dir() {
                bail!(
                    "there is no directory {}\n  mount its disk, or make it for the user of the server",
                    directory.display()
                );
            }
            // While the newest backup is damaged, an old one may be the last good one.
            let is_damaged =
                Check::read(directory).is_some_and(|check| !check.is_good && !check.lacks_only_files);
            // If the directory cannot be read, the backup says why.
            let keep = BackupDirectory::open(directory)
                .and_then(|backups| backups.number_to_keep(*keep, *every, wall()))
                .unwrap_or(*keep);
            self.source.back_up(directory, (!is_damaged).then_some(keep))
        };
        let result = self.unless_busy(back_up(&self.backup))?;
        // An early repetition for the sake of files would fill the disk with further backups.
        let is_done = has_all_messages(&result);
        if is_done {
            self.places.after_backup(&self.backup.directory);
        }
        self.failure = match result {
            Ok(summary) => {
                tracing::info!("{summary}");
                None
            }
            Err(error) => {
                tracing::error!("the scheduled backup has failed: {error:#}");
                format!("{error:#}").lines().next().map(str::to_owned)
            }
        };
        Some(is_done)
    }

    /// Checks the newest backup and logs the result. Returns `true` if it is good, and `None` after a wait for another
    /// core.
    fn check(&self) -> Option<bool> {
        let checked = self
            .unless_busy(check::check(&self.backup.directory, None, &self.config))?
            .inspect(|summary| tracing::info!("{summary}"))
            .inspect_err(|error| tracing::error!("the check of the backup has failed: {error:#}"));
        Some(checked.is_ok())
    }

    /// Returns `result`, unless another core of the cluster has locked the directory. Then waits a moment.
    fn unless_busy(&self, result: Result<String>) -> Option<Result<String>> {
        if self.config.is_member() && result.as_ref().is_err_and(anyhow::Error::is::<UnderWay>) {
            std::thread::park_timeout(Duration::from_millis(BACKUP_TURN_MS));
            self.status.backup_lock.add_turn();
            return None;
        }
        Some(result)
    }

    /// Describes a backup that another core has written to the same path, but that is not there for this one. A restore
    /// from either directory would lack the revocations that the other core has decided.
    fn unshared(&self) -> Option<String> {
        let folder = self.config.is_member().then(|| self.source.newest_of_any_core())??;
        let name = folder.file_name()?.to_str();
        let is_missing = folder.parent() == Some(&self.backup.directory) && !folder.exists();
        // A newer backup may have displaced it since the database was asked.
        let newest = || BackupDirectory::open(&self.backup.directory)?.newest_whole();
        let is_displaced = || newest().is_ok_and(|newest| newest.as_deref() > name);
        let problem = (is_missing && !is_displaced()).then(|| {
            format!(
                "this core does not see the backup {}: mount the same directory on all cores",
                folder.display()
            )
        })?;
        if self.status.backups().is_none_or(|shown| shown.failure.as_ref() != Some(&problem)) {
            tracing::error!("{problem}");
        }
        Some(problem)
    }

    /// Reads the state of the backup directory, shows it to operators, and returns it.
    fn publish(&self) -> BackupState {
        let state = match BackupState::read(&self.backup) {
            Ok(state) => BackupState { failure: self.failure.clone().or_else(|| self.unshared()), ..state },
            Err(error) => {
                BackupState { failure: Some(format!("{error:#}")), ..BackupState::new(&self.backup) }
            }
        };
        let lacks_files = self.source.user_files().are_left_out(&self.backup.directory);
        self.status.files.figures().lacks_backup = lacks_files;
        self.status.set_backups(state.clone());
        state
    }
}

impl Timer {
    /// Returns the timer of work that was last done at `last`. It is due at once if the work was never done, or if `last`
    /// is in the future.
    fn new(every: Duration, last: Option<Timestamp>, (wall, now): (Timestamp, Monotonic)) -> Self {
        let every_ms = u64::try_from(every.as_millis()).unwrap_or(u64::MAX);
        let last = last.filter(|last| *last <= wall);
        let left_ms = last.map_or(0, |last| every_ms.saturating_sub(wall.millis_since(last)));
        Self { every_ms, due: now.plus_millis(left_ms), retry_ms: BACKUP_RETRY_MS }
    }

    /// Puts the work off, because some core has done it at `last`.
    fn follow(&mut self, last: Option<Timestamp>, clocks: (Timestamp, Monotonic)) {
        let next = Self::new(Duration::from_millis(self.every_ms), last, clocks).due;
        if next > clocks.1 {
            self.due = self.due.max(next);
        }
    }

    /// Sets the next time after an attempt from `began` to `now`.
    fn finish(&mut self, is_done: bool, began: Monotonic, now: Monotonic) {
        if is_done {
            (self.due, self.retry_ms) = (began.plus_millis(self.every_ms), BACKUP_RETRY_MS);
        } else {
            self.due = now.plus_millis(self.retry_ms.min(self.every_ms));
            self.retry_ms = self.retry_ms.saturating_mul(2);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR: u64 = 3_600_000;

    fn hourly(last: Option<u64>) -> Timer {
        Timer::new(Duration::from_millis(HOUR), last.map(Timestamp), (Timestamp(10 * HOUR), Monotonic(0)))
    }

    #[test]
    fn start_continues_the_interval_unless_the_last_time_is_unknown_or_in_the_future() {
        let due = |last| hourly(last).due.0;
        assert_eq!([Some(9 * HOUR + 5), Some(HOUR), Some(11 * HOUR), None].map(due), [5, 0, 0, 0]);
    }

    #[test]
    fn work_of_another_core_puts_the_next_off_and_never_brings_it_forward() {
        let mut timer = hourly(None);
        let due = [None, Some(HOUR), Some(9 * HOUR + 5), Some(10 * HOUR), Some(9 * HOUR + 9)].map(|last| {
            timer.follow(last.map(Timestamp), (Timestamp(10 * HOUR), Monotonic(0)));
            timer.due.0
        });
        assert_eq!(due, [0, 0, 5, HOUR, HOUR]);
    }

    #[test]
    fn failed_work_is_repeated_after_growing_pauses_up_to_the_interval() {
        let mut timer = hourly(None);
        let minutes = [false, false, false, false, false, false, false, true, false].map(|is_done| {
            timer.finish(is_done, Monotonic(0), Monotonic(0));
            timer.due.0 / 60_000
        });
        assert_eq!(minutes, [1, 2, 4, 8, 16, 32, 60, 60, 1]);
    }
}
