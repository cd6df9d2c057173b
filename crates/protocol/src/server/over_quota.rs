//! Keeps the messages of a user who has used up the send quota away from the core.
//!
//! The user's worker alone counts the quota. A connection only repeats its refusal until the named wait has passed. For
//! a short time after that the quota allows few messages, so they pass one at a time, as probes. Otherwise a client that
//! ignores refusals would send a whole window of messages to the core after each wait.

use iris_types::limits::{QUOTA_PROBE_INTERVAL_MS_MAX, QUOTA_PROBE_INTERVALS};
use iris_types::request::RequestId;
use iris_types::{ErrorCode, Monotonic, Refusal};

/// State of a connection whose user has exceeded the send quota. It uses no memory on the heap for other connections.
#[derive(Debug, Default)]
pub(super) struct OverQuota(Option<Box<Pause>>);

#[derive(Debug, Default)]
struct Pause {
    /// Wait that the core's last refusal has named, until [`OverQuota::start_wait`] converts it to `until`.
    new_wait_ms: Option<u32>,
    /// Time until which all messages are refused.
    until: Monotonic,
    /// Estimate of the time in which the quota gains one message: the longest wait so far, within a limit.
    interval_ms: u32,
    /// The unanswered message that has passed after `until`.
    probe: Option<RequestId>,
}

impl OverQuota {
    /// Records that the core has refused a request because of the send quota.
    pub(super) fn refused(&mut self, retry_after_ms: u32) {
        let pause = self.0.get_or_insert_default();
        pause.new_wait_ms = Some(retry_after_ms);
        pause.interval_ms = pause.interval_ms.max(retry_after_ms).min(QUOTA_PROBE_INTERVAL_MS_MAX);
    }

    /// Starts the wait that a new refusal has named, if there is one.
    pub(super) fn start_wait(&mut self, now: Monotonic) {
        if let Some(pause) = &mut self.0
            && let Some(wait_ms) = pause.new_wait_ms.take()
        {
            pause.until = now.plus_millis(u64::from(wait_ms));
        }
    }

    /// Returns the refusal for a message that arrives now, `None` if the message may go to the core.
    pub(super) fn refusal(&mut self, now: Monotonic) -> Option<Refusal> {
        self.start_wait(now);
        let pause = self.0.as_ref()?;
        if now < pause.until {
            let wait_ms = u32::try_from(pause.until.millis_since(now)).unwrap_or(u32::MAX);
            return Some(Refusal::after(ErrorCode::RateLimited, wait_ms));
        }
        if pause.probe.is_some() {
            return Some(Refusal::after(ErrorCode::RateLimited, pause.interval_ms));
        }
        if now.millis_since(pause.until) >= QUOTA_PROBE_INTERVALS * u64::from(pause.interval_ms) {
            self.0 = None;
        }
        None
    }

    /// Records that the message with this request id goes to the core.
    pub(super) fn passed(&mut self, id: RequestId) {
        if let Some(pause) = &mut self.0 {
            pause.probe = Some(id);
        }
    }

    /// Records that the request with this id has its answer.
    pub(super) fn answered(&mut self, id: RequestId) {
        if let Some(pause) = &mut self.0
            && pause.probe == Some(id)
        {
            pause.probe = None;
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        if self.0.is_some() { size_of::<Pause>() } else { 0 }
    }
}
