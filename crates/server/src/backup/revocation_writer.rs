//! The thread that writes revocations to one backup directory. Each directory has its own, so a disk that hangs holds up
//! neither the other directories nor the intake of revocations.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, SyncSender};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::Result;
use iris_server_limits::{
    FREQUENT_RECORDS_WAITING_MAX, REVOCATIONS_RETRY_MS, REVOCATIONS_WAIT_MS, REVOCATIONS_WAITING_MAX,
};
use iris_worker::{Revocation, Revoked};
use tokio::sync::oneshot;
use tokio::time::{Instant, timeout_at};

use super::frequent_records::{is_frequent, weight};

/// The way to the thread of one directory. No method waits for the disk. The thread ends after this value is dropped.
pub(super) struct RevocationWriter {
    state: Arc<Mutex<State>>,
    wake: SyncSender<()>,
    /// Error message for a disk that hangs.
    no_answer: String,
}

/// The coming result of the write of all revocations that were added before [`RevocationWriter::pending_write`].
pub(super) struct PendingWrite {
    failure: oneshot::Receiver<Option<String>>,
    no_answer: String,
}

#[derive(Default)]
struct State {
    /// Revocations for the next write.
    waiting: Vec<Revocation>,
    /// Callers that wait for the result of the next write.
    callers: Vec<oneshot::Sender<Option<String>>>,
    /// Start of the running write.
    writing_since: Option<Instant>,
    /// Error message of the last write, if it has failed.
    failure: Option<String>,
    /// `true` if `waiting` has overflowed since the last write that has succeeded.
    has_dropped: bool,
    /// `true` if a write has succeeded after that, so that the disk can take a backup.
    needs_backup: bool,
}

impl RevocationWriter {
    /// Starts the thread for `directory`. It calls `write` with the waiting revocations: at once, for new ones, and every
    /// [`REVOCATIONS_RETRY_MS`], even if there are none.
    pub(super) fn start(
        directory: &Path,
        write: impl Fn(&[Revocation]) -> Result<()> + Send + 'static,
    ) -> Result<Self> {
        let state: Arc<Mutex<State>> = Arc::default();
        let shared = Arc::clone(&state);
        let (wake, woken) = mpsc::sync_channel(1);
        // Nobody waits for the end of this thread, because its disk may hang.
        #[allow(
            clippy::disallowed_methods,
            reason = "the server starts its threads; this one ends by itself"
        )]
        std::thread::Builder::new()
            .name("backup-since".to_owned())
            .spawn(move || run(&shared, &woken, write))?;
        let no_answer = format!("the disk of {} does not answer", directory.display());
        Ok(Self { state, wake, no_answer })
    }

    /// Queues revocations for the next write.
    pub(super) fn add(&self, new: &[Revocation]) {
        if !new.is_empty() {
            let mut state = lock(&self.state);
            state.has_dropped |= append(&mut state.waiting, new);
            self.wake();
        }
    }

    /// Starts a write as soon as the running one has ended.
    pub(super) fn pending_write(&self) -> PendingWrite {
        let (caller, failure) = oneshot::channel();
        let mut state = lock(&self.state);
        state.callers.retain(|earlier| !earlier.is_closed());
        state.callers.push(caller);
        self.wake();
        PendingWrite { failure, no_answer: self.no_answer.clone() }
    }

    /// Returns an error message if the running write hangs, or if the last one has failed.
    pub(super) fn problem(&self) -> Option<String> {
        let state = lock(&self.state);
        let hangs = state
            .writing_since
            .is_some_and(|since| since.elapsed() > Duration::from_millis(REVOCATIONS_WAIT_MS));
        if hangs { Some(self.no_answer.clone()) } else { state.failure.clone() }
    }

    /// Returns `true` once after records were dropped, as soon as the directory can be written again.
    pub(super) fn take_need_for_backup(&self) -> bool {
        std::mem::take(&mut lock(&self.state).needs_backup)
    }

    fn wake(&self) {
        // If the channel is full, the thread is about to write anyway.
        let _ = self.wake.try_send(());
    }
}

impl PendingWrite {
    /// Returns an error message if the write fails, or has not ended at `deadline`.
    pub(super) async fn problem(self, deadline: Instant) -> Option<String> {
        match timeout_at(deadline, self.failure).await {
            Ok(Ok(failure)) => failure,
            Ok(Err(_)) | Err(_) => Some(self.no_answer),
        }
    }
}

/// Appends records to a queue, which keeps at most [`REVOCATIONS_WAITING_MAX`] revocations and [`FREQUENT_RECORDS_WAITING_MAX`]
/// frequent ones. Returns `true` if it has dropped some.
pub(super) fn append(queue: &mut Vec<Revocation>, new: &[Revocation]) -> bool {
    queue.extend_from_slice(new);
    let count = queue.len();
    if queue.iter().map(weight).sum::<usize>() > REVOCATIONS_WAITING_MAX {
        let frequent: Vec<Revocation> = queue.extract_if(.., |record| is_frequent(record)).collect();
        shorten(queue, REVOCATIONS_WAITING_MAX);
        let mut taken = 0;
        queue.extend(frequent.into_iter().take_while(|record| {
            taken += weight(record);
            taken <= FREQUENT_RECORDS_WAITING_MAX
        }));
    }
    let has_dropped = queue.len() < count;
    if has_dropped {
        tracing::error!(
            "a revocation or deletion will never be recorded beside the backups: make a new backup"
        );
    }
    has_dropped
}

fn run(state: &Mutex<State>, woken: &Receiver<()>, write: impl Fn(&[Revocation]) -> Result<()>) {
    loop {
        write_waiting(state, &write);
        if woken.recv_timeout(Duration::from_millis(REVOCATIONS_RETRY_MS))
            == Err(RecvTimeoutError::Disconnected)
        {
            return;
        }
    }
}

/// Writes the waiting revocations, without holding the lock meanwhile. After a failure they wait again.
fn write_waiting(state: &Mutex<State>, write: &impl Fn(&[Revocation]) -> Result<()>) {
    let mut before = lock(state);
    let revocations = std::mem::take(&mut before.waiting);
    let callers = std::mem::take(&mut before.callers);
    before.writing_since = Some(Instant::now());
    drop(before);

    let failure = write(&revocations).err().map(|error| format!("{error:#}"));

    let mut after = lock(state);
    if failure.is_some() {
        let newer = std::mem::replace(&mut after.waiting, revocations);
        after.has_dropped |= append(&mut after.waiting, &newer);
    } else {
        after.needs_backup |= std::mem::take(&mut after.has_dropped);
    }
    for caller in callers {
        // If the operator has stopped waiting, nobody gets the result.
        let _ = caller.send(failure.clone());
    }
    after.writing_since = None;
    after.failure = failure;
}

fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Drops all but `count` revocations: first those of the tokens that expire first, and only then the newest. The end of one
/// API key revokes a token of each of its bot's users, which must not crowd out a revocation that lasts.
fn shorten(revocations: &mut Vec<Revocation>, count: usize) {
    let mut tokens = BTreeSet::new();
    for (index, revocation) in revocations.iter().enumerate() {
        if let Revoked::Token { expires_at, .. } = revocation.revoked {
            tokens.insert((expires_at, index));
        }
    }
    let excess = revocations.len().saturating_sub(count);
    let dropped: BTreeSet<usize> = tokens.into_iter().take(excess).map(|(_, index)| index).collect();
    let kept =
        std::mem::take(revocations).into_iter().enumerate().filter(|(index, _)| !dropped.contains(index));
    revocations.extend(kept.map(|(_, revocation)| revocation).take(count));
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{Timestamp, UserId};

    use super::*;

    #[test]
    fn full_queue_drops_the_tokens_that_expire_first_and_only_then_the_newest() {
        let token = |expires_at| Revoked::Token { id: [1; 16], expires_at: Timestamp(expires_at) };
        let user = UserId::new("anna").unwrap();
        let all = [Revoked::Link, token(30), token(10), token(20), Revoked::Account]
            .map(|revoked| Revocation { user: user.clone(), at: Timestamp(1), revoked });
        let kept = |count| {
            let mut revocations = all.to_vec();
            shorten(&mut revocations, count);
            revocations.into_iter().map(|revocation| revocation.revoked).collect::<Vec<_>>()
        };
        assert_eq!(kept(4), [Revoked::Link, token(30), token(20), Revoked::Account]);
        assert_eq!(kept(2), [Revoked::Link, Revoked::Account]);
        assert_eq!(kept(1), [Revoked::Link]);
    }

    #[test]
    fn flood_of_deletions_crowds_out_no_revocation_and_calls_for_a_backup_once_the_disk_is_back() {
        let deletion = crate::backup::frequent_records::tests::deletion();
        let token = Revocation {
            revoked: Revoked::Token { id: [1; 16], expires_at: Timestamp(2) },
            ..deletion.clone()
        };
        let mut waiting = vec![deletion; FREQUENT_RECORDS_WAITING_MAX + 1];
        waiting.push(token.clone());
        let state = Mutex::new(State { waiting, ..State::default() });
        write_waiting(&state, &|_| anyhow::bail!("away"));
        assert!(lock(&state).waiting.contains(&token));
        assert_eq!(lock(&state).waiting.len(), FREQUENT_RECORDS_WAITING_MAX + 1);
        assert!(!lock(&state).needs_backup);
        write_waiting(&state, &|_| Ok(()));
        assert!(lock(&state).needs_backup);
    }

    #[test]
    fn flood_of_tokens_during_a_write_that_hangs_crowds_out_no_suspension() {
        // Each write hangs until the test receives its revocations.
        let (disk, written) = mpsc::sync_channel::<Vec<Revocation>>(0);
        let write = move |all: &[Revocation]| -> Result<()> { Ok(disk.send(all.to_vec())?) };
        let writer = RevocationWriter::start(Path::new("backups"), write).unwrap();
        let user = UserId::new("anna").unwrap();
        let of = |revoked| Revocation { user: user.clone(), at: Timestamp(1), revoked };
        let token = of(Revoked::Token { id: [1; 16], expires_at: Timestamp(2) });
        let tokens = vec![token; REVOCATIONS_WAITING_MAX];
        for _ in 0..3 {
            writer.add(&tokens);
        }
        let suspension = of(Revoked::Account);
        writer.add(std::slice::from_ref(&suspension));
        // The first write may have begun at any moment, and the second one has all the rest.
        let found = written.iter().take(2).find(|all| all.contains(&suspension));
        assert!(found.is_some_and(|all| all.len() <= REVOCATIONS_WAITING_MAX));
    }
}
