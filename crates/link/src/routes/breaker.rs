//! The circuit breaker of an edge's link to a core. It is *open* while the core has stopped answering.
//!
//! Only a vnode's owner can serve it, so there is no other route. An open breaker keeps further requests away from the
//! core instead. Each connection may still have a few requests there, which serve as probes: the first answer closes
//! the breaker. So a request that is slow for reasons of its own holds nobody up.

use iris_server_limits::{LINK_STALL_FACTOR, LINK_STALL_MS_MIN};
use iris_types::Monotonic;

/// The recent answers of one link.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Breaker {
    /// Time of the last answer, or at which requests began to wait if that is later.
    quiet_since: Monotonic,
    /// Moving average of the milliseconds that an answer takes, multiplied by [`LINK_STALL_FACTOR`].
    patience_ms: u64,
    /// `true` if requests were held because of this breaker, and have not been passed on since.
    pub(super) is_holding: bool,
}

impl Breaker {
    /// Returns `true` if the core has answered nothing for too long. That has a meaning only while requests wait.
    pub(super) fn is_open(&self, now: Monotonic) -> bool {
        now.millis_since(self.quiet_since) >= self.patience_ms.max(LINK_STALL_MS_MIN)
    }

    /// Closes the breaker, and counts the core's silence from `now`.
    pub(super) const fn reset(&mut self, now: Monotonic) {
        self.quiet_since = now;
    }

    /// Records the answer to a request that was submitted at `submitted`, and closes the breaker.
    pub(super) const fn answered(&mut self, submitted: Monotonic, now: Monotonic) {
        self.patience_ms -= self.patience_ms / LINK_STALL_FACTOR;
        self.patience_ms += now.millis_since(submitted);
        self.reset(now);
    }
}
