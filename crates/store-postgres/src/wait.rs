//! Waits on a thread that has no runtime: for a future, or for a mutex.

use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Wake};
use std::thread::Thread;
use std::time::{Duration, Instant};

struct Unpark(Thread);

impl Wake for Unpark {
    fn wake(self: Arc<Self>) {
        self.0.unpark();
    }
}

/// Polls `future` until it is ready. Returns `None` if that takes longer than `limit`.
///
/// Tokio's `block_on` cannot be used instead: it panics on a thread that already runs a runtime, and the engine is
/// opened on such a thread.
pub(crate) fn wait<F: Future>(future: F, limit: Duration) -> Option<F::Output> {
    let mut future = pin!(future);
    let waker = Arc::new(Unpark(std::thread::current())).into();
    let mut context = Context::from_waker(&waker);
    let end = now() + limit;
    loop {
        if let Poll::Ready(output) = future.as_mut().poll(&mut context) {
            return Some(output);
        }
        let left = end.saturating_duration_since(now());
        if left.is_zero() {
            return None;
        }
        std::thread::park_timeout(left);
    }
}

/// Returns the current time of the monotonic clock, with which the engine measures its time limits.
#[allow(clippy::disallowed_methods, reason = "the engine's only clock, for time limits")]
pub(crate) fn now() -> Instant {
    Instant::now()
}

/// Locks a mutex, even if another thread has panicked while it held the lock. That is safe, because the engine changes
/// the values in its mutexes in single steps.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waiting_ends_with_the_future_or_the_time() {
        let moment = Duration::from_millis(1);
        assert_eq!(wait(std::future::ready(7), Duration::ZERO), Some(7));
        assert_eq!(wait(std::future::pending::<()>(), moment), None);
        let mut polls = 0;
        let third = std::future::poll_fn(|context| {
            polls += 1;
            context.waker().wake_by_ref();
            if polls == 3 { Poll::Ready(()) } else { Poll::Pending }
        });
        assert_eq!(wait(third, Duration::from_secs(60)), Some(()));
    }
}
