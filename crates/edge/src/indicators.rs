//! Service level indicators of one event loop: sends that are answered in time, and live deliveries that are in time.
//!
//! Both are counted here and not in the core, because only the edge sees the waits in all queues, and its own refusals.
//! The same observations give the edge's spans of sampled messages.

mod arrival_times;
mod counts;
mod deliveries;
mod sends;
mod spans;

use std::sync::Arc;

use iris_link::{ToCore, ToEdge};
use iris_types::placement::Cells;
use iris_types::request::{Answer, Request};
use iris_types::traces::Tracer;
use iris_types::{ErrorCode, InboxEntry, InboxItem};

pub(crate) use self::arrival_times::ArrivalTimes;
pub use self::counts::IndicatorCounts;
use self::deliveries::Deliveries;
pub(crate) use self::sends::FAILURES;
use self::sends::{EndedSend, Outcome, PendingSends};
use self::spans::Spans;
use crate::clock::{Clock, Now};

/// Observer of the messages between one event loop and the core. It changes none of them.
pub(crate) struct Indicators {
    sends: PendingSends,
    deliveries: Deliveries,
    counts: IndicatorCounts,
    /// `None` if tracing is off.
    spans: Option<Spans>,
}

impl Indicators {
    /// Creates the observer of one event loop. All loops of an edge share `arrival_times`.
    pub(crate) fn new(arrival_times: Arc<ArrivalTimes>, cells: Cells, tracer: Option<Tracer>) -> Self {
        Self {
            sends: PendingSends::default(),
            deliveries: Deliveries::new(arrival_times, cells),
            counts: IndicatorCounts::default(),
            spans: tracer.map(Spans::new),
        }
    }

    pub(crate) const fn counts(&self) -> IndicatorCounts {
        self.counts
    }

    /// Begins to time the sends among the messages that one turn has read.
    pub(crate) fn note_requests(&mut self, batch: &[ToCore], now: Now) {
        for message in batch {
            if let ToCore::Request { session, id, request: Request::SendMessage(send), .. } = message {
                self.sends.begin(*session, *id, send.id, now);
                self.deliveries.note_arrival(send.id, now.wall);
            }
        }
    }

    /// Counts a send that the edge itself has refused with `busy`. Ignores other messages.
    pub(crate) fn note_busy(&mut self, refused: &ToCore, now: Now) {
        if let ToCore::Request { session, id, request: Request::SendMessage(_), .. } = refused
            && let Some(send) = self.sends.refused(*session, *id, ErrorCode::Busy)
        {
            self.count(&send, now);
        }
    }

    /// Ends the sends that a message from the core answers or loses.
    #[inline]
    pub(crate) fn note_from_core(&mut self, message: &ToEdge, now: Now) {
        match message {
            ToEdge::Answer { session, id, answer } => {
                let ended = match answer {
                    Answer::Sent(_) | Answer::Queued(_) | Answer::Accepted(_) => {
                        self.sends.accepted(*session, *id, now)
                    }
                    Answer::Refused { refusal, .. } => self.sends.refused(*session, *id, refusal.code),
                    _ => None,
                };
                let Some(send) = ended else { return }; // It is another request, or was counted as overdue.
                if let Answer::Sent(sent) = answer {
                    self.deliveries.note_wait(sent.sent_at.millis_since(send.read_at.wall), now);
                }
                self.count(&send, now);
            }
            // All connections that wait for an answer are closed.
            ToEdge::VnodesRestarted(_) => {
                for send in self.sends.fail_all() {
                    self.count(&send, now);
                }
            }
            _ => {}
        }
    }

    /// Begins to time an entry that a connection has put into its output, if it is a message for a recipient.
    #[inline]
    pub(crate) fn note_push(&mut self, entry: &InboxEntry, now: Now) {
        // An entry with an origin is the sender's own copy.
        if let InboxItem::Message(message) = &entry.item
            && message.origin.is_none()
        {
            self.deliveries.begin(message, now);
            if let Some(spans) = &mut self.spans {
                spans.begin_push(message);
            }
        }
    }

    /// Counts the deliveries that the turn has written, and the overdue sends of connections that are still open. Reads
    /// `clock` if there are deliveries, because a turn under load is long.
    pub(crate) fn end_turn(&mut self, now: Now, clock: &dyn Clock, is_open: impl FnMut(u32, u32) -> bool) {
        if !self.deliveries.is_empty() {
            let written_at = clock.now().wall;
            self.deliveries.end(written_at, &mut self.counts);
            if let Some(spans) = &mut self.spans {
                spans.end_pushes(written_at);
            }
        }
        for send in self.sends.take_overdue(now.monotonic, is_open) {
            self.count(&send, now);
        }
    }

    fn count(&mut self, send: &EndedSend, now: Now) {
        if let Some(spans) = &self.spans {
            spans.end_send(send, now.wall);
        }
        match send.outcome {
            Outcome::Good => self.counts.good_sends += 1,
            Outcome::Bad(_) => self.counts.bad_sends += 1,
            Outcome::Invalid(_) => {}
        }
    }
}
