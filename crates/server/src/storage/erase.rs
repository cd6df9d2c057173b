//! The thread that takes trimmed chunks and dropped runs out of the store's files, and with them removed messages.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use iris_server_limits::{ERASE_INTERVAL_MS, ERASE_PAUSE_MS, FIRST_ERASE_MS};
use iris_store_local::LocalEngine;
use iris_types::Monotonic;

/// Erases once a day, until `stop` is `true`. Whoever sets `stop` has to unpark the thread.
pub(super) fn run(local: &LocalEngine, now: impl Fn() -> Monotonic, stop: &AtomicBool) {
    let is_stopping = || stop.load(Ordering::SeqCst);
    let pause = || {
        std::thread::park_timeout(Duration::from_millis(ERASE_PAUSE_MS));
        !is_stopping()
    };
    let mut next = now().plus_millis(FIRST_ERASE_MS);
    while !is_stopping() {
        if now() < next {
            std::thread::park_timeout(Duration::from_millis(next.millis_since(now())));
            continue;
        }
        next = now().plus_millis(ERASE_INTERVAL_MS);
        if let Err(error) = local.erase(&pause) {
            tracing::warn!(%error, "the bytes of removed messages stay in the data directory until tomorrow");
        }
    }
}
