//! Times live deliveries, from the sender's edge to the recipient's socket.
//!
//! A push carries only the time at which a worker has accepted the message, and under overload most of the delay comes
//! before that. So an edge remembers when it has read its own messages. For a message from another edge, it assumes
//! the wait that its own latest send has had.

use std::sync::Arc;

use iris_server_limits::{DELIVERY_TARGET_MS, MEASURED_WAIT_AGE_MS_MAX, REGION_DELIVERY_TARGET_MS};
use iris_types::placement::Cells;
use iris_types::{ConversationTitle, InboxMessage, MessageId, Monotonic, Timestamp};

use super::arrival_times::ArrivalTimes;
use super::counts::IndicatorCounts;
use crate::clock::Now;

/// The deliveries of the current turn, and the knowledge of when they began.
pub(super) struct Deliveries {
    arrival_times: Arc<ArrivalTimes>,
    cells: Cells,
    /// Milliseconds from the arrival of this loop's latest answered send to its acceptance.
    wait_ms: u64,
    wait_measured_at: Monotonic,
    /// Start and target in milliseconds of each delivery of the current turn.
    of_turn: Vec<(Timestamp, u64)>,
}

impl Deliveries {
    pub(super) const fn new(arrival_times: Arc<ArrivalTimes>, cells: Cells) -> Self {
        Self { arrival_times, cells, wait_ms: 0, wait_measured_at: Monotonic::ZERO, of_turn: Vec::new() }
    }

    #[inline]
    pub(super) fn note_arrival(&self, id: MessageId, at: Timestamp) {
        self.arrival_times.insert(id, at);
    }

    pub(super) const fn note_wait(&mut self, wait_ms: u64, now: Now) {
        self.wait_ms = wait_ms;
        self.wait_measured_at = now.monotonic;
    }

    /// Adds a message that the current turn pushes to a recipient.
    #[inline]
    pub(super) fn begin(&mut self, message: &InboxMessage, now: Now) {
        let start = self.arrival_times.find(message.id).unwrap_or_else(|| {
            let is_recent = now.monotonic.millis_since(self.wait_measured_at) <= MEASURED_WAIT_AGE_MS_MAX;
            message.sent_at.minus_millis(if is_recent { self.wait_ms } else { 0 })
        });
        let target_ms =
            if self.may_cross_regions(message) { REGION_DELIVERY_TARGET_MS } else { DELIVERY_TARGET_MS };
        self.of_turn.push((start, target_ms));
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.of_turn.is_empty()
    }

    /// Ends the deliveries of the turn, and adds them to `counts`.
    pub(super) fn end(&mut self, written_at: Timestamp, counts: &mut IndicatorCounts) {
        for (start, target_ms) in self.of_turn.drain(..) {
            counts.add_delivery(written_at.millis_since(start), target_ms);
        }
    }

    /// Judges by names alone, because an edge knows neither the home of a group nor that of a user who has moved.
    fn may_cross_regions(&self, message: &InboxMessage) -> bool {
        self.cells.count() > 1
            && (matches!(message.with, ConversationTitle::Group(_))
                || self.cells.other_of_user(&message.from).is_some())
    }
}
