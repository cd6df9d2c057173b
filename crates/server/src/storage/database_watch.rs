//! Keeps the lease on the database, and reports in `Status` how the database is.
//!
//! One thread commits, and one reads the state of the standbys. Both may wait long for the database, so a third judges
//! their results and their silence.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::Result;
use iris_core_runtime::CoreClock;
use iris_server_limits::{CUT_OFF_HEARTBEATS, HEARTBEAT_MS};
use iris_store_postgres::{Commits, Lease, PostgresEngine, Replication};
use iris_types::Monotonic;

use super::Maintenance;
use crate::monitoring::status::{Phase, Status};

/// Pause between two checks of the database.
const CHECK_PAUSE: Duration = Duration::from_secs(1);
/// Pause between two judgements of the checks.
const JUDGE_PAUSE: Duration = Duration::from_millis(250);
/// Milliseconds without a commit after which the server reports that it is not ready. On a slow database, the time of two commits
/// is added.
const SILENCE_MS: u64 = 3_000; // layout
/// Age in milliseconds from which on the primary's last answer is outdated. It is less than [`SILENCE_MS`], so that a silent
/// primary is known as such by then.
const ANSWER_MS: u64 = 2_500; // layout
/// Durations of a check that count as slow. A longer one has waited for an outage, which says nothing about the next.
const SLOW_MS: std::ops::Range<u64> = HEARTBEAT_MS / 4..CUT_OFF_HEARTBEATS * HEARTBEAT_MS;

/// Reason for a commit that is overdue although it does not wait for a standby.
const HANGS: &str =
    "a commit hangs\n  look at the machine of the primary, its disk, and the locks in pg_stat_activity";

struct Watch {
    engine: PostgresEngine,
    lease: Lease,
    status: Arc<Status>,
    clock: CoreClock,
    /// The checks since the last successful one. `None` if none has begun.
    pending: Mutex<Option<Pending>>,
    /// The primary's last answer about its standbys, and the time at which it came. `None` after a failure.
    replication: Mutex<Option<(Replication, Monotonic)>>,
}

/// Checks that have failed or are under way.
#[derive(Clone)]
struct Pending {
    since: Monotonic,
    /// Reason for which the last of them has failed.
    error: Option<String>,
}

/// Starts the three threads.
pub(super) fn start(
    engine: &PostgresEngine,
    lease: Lease,
    status: &Arc<Status>,
    clock: CoreClock,
    threads: &mut Maintenance,
) -> Result<()> {
    let status = Arc::clone(status);
    let watch = Arc::new(Watch {
        engine: engine.clone(),
        lease,
        status,
        clock,
        pending: Mutex::default(),
        replication: Mutex::default(),
    });
    let checker = Arc::clone(&watch);
    threads.start("database checks", move |stop| checker.check_until(stop))?;
    let reader = Arc::clone(&watch);
    threads.start("database status", move |stop| reader.read_until(stop))?;
    threads.start("database watch", move |stop| {
        while !stop.load(Ordering::SeqCst) {
            watch.judge();
            std::thread::park_timeout(JUDGE_PAUSE);
        }
    })
}

impl Watch {
    fn check_until(&self, stop: &AtomicBool) {
        let mut has_rival = false;
        while !stop.load(Ordering::SeqCst) {
            let (_, began) = (self.clock)();
            let since = lock(&self.pending).get_or_insert(Pending { since: began, error: None }).since;
            let checked = self.check(&mut has_rival);
            if checked.is_ok() {
                let took_ms = (self.clock)().1.millis_since(began);
                self.status.set_slow_commit(Duration::from_millis(if SLOW_MS.contains(&took_ms) {
                    took_ms
                } else {
                    0
                }));
            }
            *lock(&self.pending) =
                checked.err().map(|error| Pending { since, error: Some(error.to_string()) });
            std::thread::park_timeout(CHECK_PAUSE);
        }
    }

    fn read_until(&self, stop: &AtomicBool) {
        let mut standbys = self.engine.replication_watch();
        while !stop.load(Ordering::SeqCst) {
            let answer = standbys.read().ok().map(|replication| (replication, (self.clock)().1));
            *lock(&self.replication) = answer;
            std::thread::park_timeout(CHECK_PAUSE);
        }
    }

    /// Keeps the lease, commits once, and repairs what a fail-over has lost.
    fn check(&self, has_rival: &mut bool) -> Result<()> {
        let holder = self.engine.hold_lease(self.lease)?;
        if let Some(rival) = holder.as_ref().filter(|_| !*has_rival) {
            tracing::error!("{rival} uses the database, too: one of the two servers is about to stop");
        }
        *has_rival = holder.is_some();
        self.engine.check_commits()?;
        Ok(self.engine.compare_logs()?)
    }

    /// Updates the status. Enters `Phase::Waiting` if no check has succeeded for too long, and leaves it after a success.
    fn judge(&self) {
        let (_, now) = (self.clock)();
        let slow_ms = u64::try_from(self.status.slow_commit().as_millis()).unwrap_or_default();
        let is_overdue = |since: Monotonic| now.millis_since(since) >= SILENCE_MS + 2 * slow_ms;
        let overdue = lock(&self.pending).clone().filter(|pending| is_overdue(pending.since));
        let commits = match overdue {
            None => Commits::Confirmed { took_ms: slow_ms },
            Some(Pending { since, .. }) if self.engine.awaits_standbys() => {
                Commits::Unconfirmed { waiting_ms: now.millis_since(since) }
            }
            Some(Pending { error, .. }) => Commits::Refused(error.unwrap_or_else(|| HANGS.to_owned())),
        };
        let answer =
            lock(&self.replication).clone().filter(|(_, at)| now.millis_since(*at) < ANSWER_MS + 2 * slow_ms);
        let answers = answer.is_some();
        self.status.set_replication(answer.map(|(found, _)| match found.commits {
            Commits::Refused(_) if !matches!(commits, Commits::Confirmed { .. }) => found,
            _ => Replication { commits: commits.clone(), ..found },
        }));
        match (commits, self.status.phase()) {
            (Commits::Confirmed { .. }, Phase::Waiting) => {
                self.status.enter(Phase::Serving);
                tracing::warn!("the database answers again");
            }
            (Commits::Unconfirmed { .. }, Phase::Serving) => {
                self.status.enter(Phase::Waiting);
                tracing::error!("no standby confirms the commits of the database, so messages wait");
            }
            (Commits::Refused(reason), Phase::Serving) => {
                self.status.enter(Phase::Waiting);
                let fault = if answers { "completes no commit" } else { "does not answer" };
                tracing::error!("the database {fault}, so messages wait: {reason}");
            }
            _ => {}
        }
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // Each change is a single step, so a panic of another thread leaves no half of one.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
