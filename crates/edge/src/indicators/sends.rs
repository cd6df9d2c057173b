//! The sends that wait for their answers, and how each of them ends.

use foldhash::HashMap;
use iris_server_limits::{OVERDUE_SENDS_SCAN_MS, SEND_ANSWER_TARGET_MS};
use iris_types::request::{ConnectionId, RequestId};
use iris_types::{ErrorCode, MessageId, Monotonic};

use crate::clock::Now;

/// Refusals for which the server is to blame, and not the client.
pub(crate) const FAILURES: [ErrorCode; 6] = [
    ErrorCode::Busy,
    ErrorCode::StorageFull,
    ErrorCode::DataCorrupt,
    ErrorCode::Draining,
    ErrorCode::Unavailable,
    ErrorCode::NotReplicated,
];

/// Meaning of a send's end for the availability.
#[derive(Clone, Copy, Debug)]
pub(super) enum Outcome {
    Good,
    /// The server has failed for this reason. A late answer is `timed_out`.
    Bad(ErrorCode),
    /// The send was not valid, or over the quota. It does not count.
    Invalid(ErrorCode),
}

pub(super) struct EndedSend {
    pub(super) id: MessageId,
    pub(super) read_at: Now,
    pub(super) outcome: Outcome,
}

/// Slot and generation of a connection, and a request of it. All connections of one event loop share their other fields.
type RequestKey = (u32, u32, RequestId);

/// Unanswered sends. Their number is bounded by the requests that the connections may have in flight, and none stays
/// much longer than [`SEND_ANSWER_TARGET_MS`].
#[derive(Default)]
pub(super) struct PendingSends {
    by_request: HashMap<RequestKey, (MessageId, Now)>,
    next_scan: Monotonic,
}

impl PendingSends {
    #[inline]
    pub(super) fn begin(&mut self, session: ConnectionId, request: RequestId, id: MessageId, now: Now) {
        self.by_request.insert((session.slot, session.generation, request), (id, now));
    }

    /// Ends a send that the core has accepted. Returns `None` if the request is no pending send.
    #[inline]
    pub(super) fn accepted(
        &mut self,
        session: ConnectionId,
        request: RequestId,
        now: Now,
    ) -> Option<EndedSend> {
        let (id, read_at) = self.by_request.remove(&(session.slot, session.generation, request))?;
        let is_late = is_overdue(read_at, now.monotonic);
        let outcome = if is_late { Outcome::Bad(ErrorCode::TimedOut) } else { Outcome::Good };
        Some(EndedSend { id, read_at, outcome })
    }

    /// Ends a send that was refused with `code`. Returns `None` if the request is no pending send.
    pub(super) fn refused(
        &mut self,
        session: ConnectionId,
        request: RequestId,
        code: ErrorCode,
    ) -> Option<EndedSend> {
        let (id, read_at) = self.by_request.remove(&(session.slot, session.generation, request))?;
        let outcome = if FAILURES.contains(&code) { Outcome::Bad(code) } else { Outcome::Invalid(code) };
        Some(EndedSend { id, read_at, outcome })
    }

    /// Ends all sends as `unavailable`.
    pub(super) fn fail_all(&mut self) -> Vec<EndedSend> {
        let outcome = Outcome::Bad(ErrorCode::Unavailable);
        self.by_request.drain().map(|(_, (id, read_at))| EndedSend { id, read_at, outcome }).collect()
    }

    /// Ends the sends that are overdue, if a scan is due. Returns only those whose connection is still open: the answers
    /// for a client that has left are dropped on their way, so their absence says nothing about the server.
    /// `is_open` gets the slot and the generation of a connection.
    pub(super) fn take_overdue(
        &mut self,
        now: Monotonic,
        mut is_open: impl FnMut(u32, u32) -> bool,
    ) -> Vec<EndedSend> {
        if now < self.next_scan {
            return Vec::new();
        }
        self.next_scan = now.plus_millis(OVERDUE_SENDS_SCAN_MS);
        let outcome = Outcome::Bad(ErrorCode::TimedOut);
        let overdue = self
            .by_request
            .extract_if(|_, (_, read_at)| is_overdue(*read_at, now))
            .filter(|((slot, generation, _), _)| is_open(*slot, *generation))
            .map(|(_, (id, read_at))| EndedSend { id, read_at, outcome })
            .collect();
        self.by_request.shrink_to(2 * self.by_request.len());
        overdue
    }
}

const fn is_overdue(read_at: Now, now: Monotonic) -> bool {
    now.millis_since(read_at.monotonic) > SEND_ANSWER_TARGET_MS
}
