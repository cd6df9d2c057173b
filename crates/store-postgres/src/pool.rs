//! A pool of connections to the primary PostgreSQL server. It can retry statements after temporary failures.

use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::error::Failure;
use crate::servers::{Primary, Servers};
use crate::session::Session;
use crate::wait::now;

/// Time for which `Pool::until_answered` retries a statement after temporary failures. A fail-over can take longer, so
/// callers still have to expect errors.
const REPEAT_TIME: Duration = Duration::from_secs(10);
/// Pause between two attempts of a statement that has failed with a temporary error.
const PAUSE: Duration = Duration::from_millis(100);

/// A pool of connections to the primary PostgreSQL server. Each connection is used by one thread at a time.
pub(crate) struct Pool {
    servers: Arc<Servers>,
    connections: Mutex<Connections>,
    returned: Condvar,
    connections_max: usize,
    /// `true` if work succeeds only after the standbys are proven to have its commits.
    is_proving: bool,
}

#[derive(Default)]
struct Connections {
    idle: Vec<Primary>,
    lent: usize,
}

/// A thread's right to use one of the pool's connections, which ends when this value is dropped. `primary` is that
/// connection, or `None` if none was idle and the thread has to open one.
struct Lent<'a> {
    pool: &'a Pool,
    primary: Option<Primary>,
}

impl Pool {
    pub(crate) fn new(servers: Arc<Servers>, connections_max: usize) -> Self {
        Self {
            servers,
            connections: Mutex::default(),
            returned: Condvar::new(),
            connections_max,
            is_proving: false,
        }
    }

    /// Returns this pool as one for writes. The result of all its work is proven: see `proof.rs`.
    pub(crate) fn proving(self) -> Self {
        Self { is_proving: true, ..self }
    }

    /// Opens connections until `count` of them are idle, or as many as the pool may have.
    pub(crate) fn fill(&self, count: usize) -> Result<(), Failure> {
        let mut held = Vec::new();
        for _ in 0..count.min(self.connections_max) {
            let mut lent = self.lend();
            if lent.primary.is_none() {
                lent.primary = Some(self.servers.connect()?);
            }
            held.push(lent);
        }
        Ok(())
    }

    /// Runs `work` with a connection to the primary, without retrying. Waits if all connections are in use. If `work`
    /// fails, the connection is usually closed instead of being returned to the pool.
    pub(crate) fn with<T>(&self, work: impl FnOnce(&Session) -> Result<T, Failure>) -> Result<T, Failure> {
        let mut lent = self.lend();
        let mut primary = match lent.primary.take() {
            Some(primary) => primary,
            None => self.servers.connect()?,
        };
        let outcome = work(primary.session()).and_then(|answer| {
            if self.is_proving {
                self.servers.prove(&mut primary)?;
            }
            Ok(answer)
        });
        match &outcome {
            Ok(_) => lent.primary = Some(primary),
            Err(failure) if failure.keeps_connection() => lent.primary = Some(primary),
            // The connection is closed. So a statement that may still wait can take effect, but is never cancelled.
            Err(failure) => self.servers.note_failure(&primary, failure),
        }
        outcome
    }

    /// Runs `work` with a connection to the primary, and repeats it after temporary failures for up to `REPEAT_TIME`.
    /// The second argument of `work` is `true` if an earlier attempt may have taken effect, or may still do so.
    pub(crate) fn until_answered<T>(
        &self,
        mut work: impl FnMut(&Session, bool) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let (began, mut is_repeated): (Instant, bool) = (now(), false);
        loop {
            match self.with(|session| work(session, is_repeated)) {
                Err(failure) if failure.may_pass() && began.elapsed() < REPEAT_TIME => {
                    is_repeated |= matches!(failure, Failure::InDoubt(_) | Failure::Unsafe(_));
                    std::thread::park_timeout(PAUSE);
                }
                outcome => return outcome,
            }
        }
    }

    /// Waits until fewer than `connections_max` connections are in use, and reserves one for the calling thread. The
    /// result contains an idle connection if there is a usable one.
    fn lend(&self) -> Lent<'_> {
        let mut connections = self.connections();
        while connections.lent >= self.connections_max {
            connections = self.returned.wait(connections).unwrap_or_else(PoisonError::into_inner);
        }
        connections.lent += 1;
        connections.idle.retain(|primary| self.servers.is_usable(primary));
        Lent { pool: self, primary: connections.idle.pop() }
    }

    fn connections(&self) -> MutexGuard<'_, Connections> {
        // Each change is a single step, so a panic of another thread leaves no half of one.
        self.connections.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Lent<'_> {
    fn drop(&mut self) {
        let mut connections = self.pool.connections();
        connections.lent -= 1;
        connections.idle.extend(self.primary.take());
        drop(connections);
        self.pool.returned.notify_one();
    }
}
