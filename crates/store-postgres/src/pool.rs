//! A share of the connections to the primary PostgreSQL server. It can retry statements after temporary failures.
//!
//! A statement that is given up may go on in the database, and keeps a connection there. So it counts against the share
//! until it is seen to have ended. While it waits for a standby the pool sends nothing, because each further commit would
//! wait behind it.

use std::collections::BTreeMap;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::time::{Duration, Instant};

use crate::activity::{Activities, Activity, Backend};
use crate::check::WalPosition;
use crate::error::Failure;
use crate::servers::{Primary, Servers};
use crate::session::{Session, UNCONFIRMED};
use crate::wait::{lock, now};

/// Time for which `Pool::until_answered` retries a statement after temporary failures. A fail-over can take longer, so
/// callers still have to expect errors.
const REPEAT_TIME: Duration = Duration::from_secs(10);
/// Pause between two attempts of a statement that has failed with a temporary error.
const PAUSE: Duration = Duration::from_millis(100);

/// A share of the connections to the primary PostgreSQL server. Each connection is used by one thread at a time.
pub(crate) struct Pool {
    servers: Arc<Servers>,
    usage: Mutex<Usage>,
    returned: Condvar,
    /// `true` if work succeeds only after the standbys are proven to have its commits.
    is_proving: bool,
}

#[derive(Default)]
struct Usage {
    connections_max: usize,
    lent: usize,
    /// Sessions whose statements were given up and may still run, each with the time at which that happened.
    abandoned: BTreeMap<Backend, Instant>,
}

/// A thread's right to use a connection, which ends when this value is dropped.
struct Lent<'a>(&'a Pool);

impl Pool {
    pub(crate) fn new(servers: Arc<Servers>, connections_max: usize) -> Self {
        let usage = Mutex::new(Usage { connections_max, ..Usage::default() });
        Self { servers, usage, returned: Condvar::new(), is_proving: false }
    }

    pub(crate) fn resize(&self, connections_max: usize) {
        lock(&self.usage).connections_max = connections_max;
        self.returned.notify_all();
    }

    /// Returns this pool as one for writes. The result of all its work is proven: see `proof.rs`.
    pub(crate) fn proving(self) -> Self {
        Self { is_proving: true, ..self }
    }

    /// Runs `work` with a connection to the primary, without retrying. Waits if all connections are in use. If `work`
    /// fails, the connection is usually closed instead of being used again.
    pub(crate) fn with<T>(&self, work: impl FnOnce(&Session) -> Result<T, Failure>) -> Result<T, Failure> {
        self.with_position(work).map(|(answer, _)| answer)
    }

    /// Runs `work` as [`Self::with`] does. Also returns the position up to which the proof has waited, if there is one.
    pub(crate) fn with_position<T>(
        &self,
        work: impl FnOnce(&Session) -> Result<T, Failure>,
    ) -> Result<(T, Option<WalPosition>), Failure> {
        self.run(|primary| {
            let answer = work(primary.session())?;
            let proven = if self.is_proving { self.servers.prove(primary)? } else { None };
            Ok((answer, proven.map(|bytes| WalPosition { history: primary.state.history.clone(), bytes })))
        })
    }

    /// Runs `work` with a connection to the primary, and repeats it after temporary failures for up to `REPEAT_TIME`.
    /// The second argument of `work` is `true` if an earlier attempt may have taken effect, or may still do so.
    pub(crate) fn until_answered<T>(
        &self,
        mut work: impl FnMut(&Session, bool) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        repeat(|is_repeated| self.with(|session| work(session, is_repeated)))
    }

    /// Runs `work`, which changes nothing, as [`Self::until_answered`] does. Its result is never proven.
    pub(crate) fn read<T>(&self, work: impl Fn(&Session) -> Result<T, Failure>) -> Result<T, Failure> {
        repeat(|_| self.run(|primary| work(primary.session())))
    }

    fn run<T>(&self, work: impl FnOnce(&mut Primary) -> Result<T, Failure>) -> Result<T, Failure> {
        let _lent = self.lend();
        let mut primary = self.servers.take()?;
        let outcome = self.check_abandoned(primary.session()).and_then(|()| work(&mut primary));
        match &outcome {
            Err(failure) if !failure.keeps_connection() => {
                // The connection is closed. So a statement that may still wait can take effect, but is never cancelled.
                self.servers.note_failure(&primary, failure);
                if matches!(failure, Failure::InDoubt(_)) {
                    lock(&self.usage).abandoned.insert(primary.backend, now());
                }
            }
            _ => self.servers.give_back(primary),
        }
        outcome
    }

    /// Forgets the abandoned statements that have ended. Fails if one waits for the standbys, or if they take so many
    /// connections that a further one would leave none for this check.
    fn check_abandoned(&self, session: &Session) -> Result<(), Failure> {
        let abandoned = lock(&self.usage).abandoned.clone();
        let Some(&since) = abandoned.values().min() else { return Ok(()) }; // There are none.
        let activities = Activities::read(session)?;
        let mut running = 0;
        let mut awaits_standbys = false;
        for backend in abandoned.into_keys() {
            match activities.of(backend) {
                // An idle session ends when it notices that its connection is closed.
                None | Some(Activity::Idle) => drop(lock(&self.usage).abandoned.remove(&backend)),
                Some(Activity::Working) => running += 1,
                Some(Activity::AwaitsStandbys(_)) => awaits_standbys = true,
            }
        }
        let reason = if awaits_standbys {
            UNCONFIRMED
        } else if running > 0 && running + 1 >= lock(&self.usage).connections_max {
            "earlier statements hang, perhaps behind a lock or on a stalled disk"
        } else {
            return Ok(());
        };
        session.check_is_primary(since)?;
        Err(Failure::Unreachable(reason.to_owned()))
    }

    /// Waits until the pool has room for a further connection, and reserves it for the calling thread. One thread is
    /// always let in, so that it can check the abandoned statements.
    fn lend(&self) -> Lent<'_> {
        let is_full =
            |usage: &mut Usage| usage.lent > 0 && usage.lent + usage.abandoned.len() >= usage.connections_max;
        self.returned.wait_while(lock(&self.usage), is_full).unwrap_or_else(PoisonError::into_inner).lent +=
            1;
        Lent(self)
    }
}

impl Drop for Lent<'_> {
    fn drop(&mut self) {
        lock(&self.0.usage).lent -= 1;
        // The end of abandoned statements may have made room for several threads.
        self.0.returned.notify_all();
    }
}

/// Calls `attempt` until it succeeds, fails for good, or has failed for `REPEAT_TIME`. Its argument is `true` if an
/// earlier attempt may have taken effect, or may still do so.
fn repeat<T>(mut attempt: impl FnMut(bool) -> Result<T, Failure>) -> Result<T, Failure> {
    let began = now();
    let mut is_repeated = false;
    loop {
        match attempt(is_repeated) {
            Err(failure) if failure.may_pass() && now() - began < REPEAT_TIME => {
                is_repeated |= matches!(failure, Failure::InDoubt(_) | Failure::Unsafe(_));
                std::thread::park_timeout(PAUSE);
            }
            outcome => return outcome,
        }
    }
}
