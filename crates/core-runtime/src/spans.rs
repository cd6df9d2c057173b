//! The span of a sampled message in a worker's mailbox.

use iris_link::{Routed, ToCore};
use iris_types::Timestamp;
use iris_types::request::Request;
use iris_types::traces::{Span, Stage, Tracer};

use crate::event::Event;

/// Reports that `event` leaves the mailbox `now`, after `waited_ms`, if it is a sampled message.
pub(crate) fn trace_mailbox(tracer: &Tracer, event: &Event, waited_ms: u64, now: Timestamp) {
    if let Event::FromEdge(message) | Event::Routed(Routed { message, .. }) = event
        && let ToCore::Request { request: Request::SendMessage(send), .. } = message
        && let Some(trace) = tracer.sampler.trace_of(send.id)
    {
        let start = now.minus_millis(waited_ms);
        (tracer.sink)(Span { trace, stage: Stage::Mailbox, start, end: now, error: None });
    }
}
