//! Requests of administrators and of the server itself for a backup ahead of the schedule.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread::Thread;

use iris_admin::problem::{Problem, Subject};
use iris_server_limits::BACKUP_REQUEST_PAUSE_MS;
use iris_types::Timestamp;

/// The way from the console to the thread that makes backups.
///
/// Requests are spaced, because an administrator could otherwise fill the disk with backups.
#[derive(Debug, Default)]
pub(crate) struct BackupRequests(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    schedule: Option<Thread>,
    is_pending: bool,
    /// Time at which the last requested backup has succeeded.
    done_at: Option<Timestamp>,
    /// Number of times that a server without a schedule has asked for a backup by hand.
    asked: u64,
    /// Number of those that came before the beginning of a backup.
    answered: u64,
}

impl BackupRequests {
    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Asks for a backup. A request that is pending already serves this one, too. Returns `false` if the last requested
    /// backup is too recent.
    pub(crate) fn request(&self, now: Timestamp) -> bool {
        let mut state = self.state();
        // A time in the future means that the clock was set back.
        if state.done_at.is_some_and(|at| at <= now && now.millis_since(at) < BACKUP_REQUEST_PAUSE_MS) {
            return false;
        }
        state.is_pending = true;
        state.schedule.iter().for_each(Thread::unpark);
        true
    }

    /// Returns `true` from a request until its backup has succeeded or failed.
    pub(crate) fn is_pending(&self) -> bool {
        self.state().is_pending
    }

    /// Lists a problem until [`Self::note_backup`], because records were dropped, and no schedule makes up for them.
    pub(super) fn ask_operator(&self) {
        self.state().asked += 1;
    }

    pub(crate) fn times_asked(&self) -> u64 {
        self.state().asked
    }

    /// Records a backup. `asked` is [`Self::times_asked`] at its beginning, because it may lack what was dropped later.
    pub(crate) fn note_backup(&self, asked: u64) {
        let mut state = self.state();
        state.answered = state.answered.max(asked);
    }

    pub(crate) fn problem(&self) -> Option<Problem> {
        let text = "there were too many revocations or deletions, so a restore could undo some";
        let state = self.state();
        (state.answered < state.asked).then(|| Problem::warning(Subject::Backups, text, "run `iris backup`"))
    }

    /// Makes requests wake the calling thread.
    pub(super) fn serve(&self) {
        self.state().schedule = Some(std::thread::current());
    }

    /// Ends the pending request. `done_at` is `None` if its backup has failed.
    pub(super) fn finish(&self, done_at: Option<Timestamp>) {
        let mut state = self.state();
        (state.is_pending, state.done_at) = (false, done_at);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operator_is_asked_until_a_backup_has_begun_later() {
        let requests = BackupRequests::default();
        let before = requests.times_asked();
        requests.ask_operator();
        requests.note_backup(before);
        assert!(requests.problem().is_some());
        requests.note_backup(requests.times_asked());
        assert_eq!(requests.problem(), None);
    }

    #[test]
    fn only_a_backup_that_has_succeeded_delays_the_next_request() {
        let requests = BackupRequests::default();
        requests.finish(None);
        assert!(requests.request(Timestamp(5)));
        requests.finish(Some(Timestamp(10)));
        assert!(!requests.request(Timestamp(9 + BACKUP_REQUEST_PAUSE_MS)));
        assert!(!requests.is_pending());
        assert!(requests.request(Timestamp(10 + BACKUP_REQUEST_PAUSE_MS)));
        assert!(requests.is_pending());
    }
}
