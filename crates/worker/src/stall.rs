//! The circuit breaker between a worker and its storage. It is open while an append takes too long.

use iris_types::Monotonic;

use crate::log::state::InDoubt;
use crate::worker::Worker;

impl Worker {
    /// Returns the time from which the append that is under way counts as stalled. `None` if the storage owes no answer
    /// to an append, or if [`crate::WorkerLimits::append_stall_ms`] sets no limit.
    #[must_use]
    pub fn stalls_at(&self) -> Option<Monotonic> {
        let limit_ms = self.cx.config.limits.append_stall_ms?;
        let chunk = self.cx.log.in_flight.as_ref().filter(|chunk| chunk.doubt == InDoubt::Asking)?;
        Some(chunk.appended_at.plus_millis(limit_ms))
    }
}
