//! The spans of sampled messages at an edge.

use iris_types::traces::{Span, Stage, Tracer};
use iris_types::{BodyKind, InboxMessage, Timestamp};

use super::sends::{EndedSend, Outcome};

/// The tracer of an event loop, and the spans of the pushes that the current turn has yet to write.
pub(super) struct Spans {
    tracer: Tracer,
    pushes: Vec<Span>,
}

impl Spans {
    pub(super) const fn new(tracer: Tracer) -> Self {
        Self { tracer, pushes: Vec::new() }
    }

    pub(super) fn end_send(&self, send: &EndedSend, now: Timestamp) {
        if let Some(trace) = self.tracer.sampler.trace_of(send.id) {
            let error = match send.outcome {
                Outcome::Good => None,
                Outcome::Bad(code) | Outcome::Invalid(code) => Some(code.name()),
            };
            (self.tracer.sink)(Span { trace, stage: Stage::Edge, start: send.read_at.wall, end: now, error });
        }
    }

    /// Begins the span of a push. Changes of groups are no sends, so they have no trace.
    pub(super) fn begin_push(&mut self, message: &InboxMessage) {
        if message.body.kind() != BodyKind::CHANGE
            && let Some(trace) = self.tracer.sampler.trace_of(message.id)
        {
            let start = message.sent_at;
            self.pushes.push(Span { trace, stage: Stage::Push, start, end: start, error: None });
        }
    }

    pub(super) fn end_pushes(&mut self, written_at: Timestamp) {
        for span in self.pushes.drain(..) {
            (self.tracer.sink)(Span { end: written_at, ..span });
        }
    }
}
