//! The spans that a worker measures for sampled messages. They take no part in any decision.

use std::vec::Drain;

use iris_types::traces::{Sampler, Span, Stage};
use iris_types::{BodyKind, MessageId, Monotonic, Timestamp};
use iris_vnode::{ChunkNumber, EntryBody, Forward};

use crate::clocks::Clocks;

/// The spans that the driver has not taken yet. Without a sampler there are none.
#[derive(Debug, Default)]
pub(crate) struct Spans {
    pub(crate) sampler: Option<Sampler>,
    /// Spans that end with the commit of a chunk. Each has an event in its chunk, so the bound of the log covers them.
    uncommitted: Vec<(ChunkNumber, Span)>,
    finished: Vec<Span>,
}

impl Spans {
    /// Records that the message `id`, which has `arrived` at its conversation, is decided now and goes into `chunk`.
    #[inline]
    pub(crate) fn note_decision(
        &mut self,
        id: MessageId,
        arrived: Monotonic,
        chunk: ChunkNumber,
        clocks: &Clocks,
    ) {
        if let Some(sampler) = &self.sampler
            && let Some(trace) = sampler.trace_of(id)
        {
            let start = clocks.now.minus_millis(clocks.mono.millis_since(arrived));
            let load = Span { trace, stage: Stage::Load, start, end: clocks.now, error: None };
            self.finished.push(load);
            self.uncommitted.push((chunk, Span { stage: Stage::Commit, start: clocks.now, ..load }));
        }
    }

    /// Records that `chunk` applies a forward at its destination.
    #[inline]
    pub(crate) fn note_forward(&mut self, forward: &Forward, chunk: ChunkNumber) {
        if let Some(sampler) = &self.sampler
            && let Some(message) = forward.message()
            && kind_of(&message.body) != BodyKind::CHANGE
            && let Some(trace) = sampler.trace_of(message.id)
        {
            let start = message.sent_at;
            self.uncommitted
                .push((chunk, Span { trace, stage: Stage::Stream, start, end: start, error: None }));
        }
    }

    /// Ends the spans that have waited for the commit of `chunk`.
    #[inline]
    pub(crate) fn note_commit(&mut self, chunk: ChunkNumber, now: Timestamp) {
        if !self.uncommitted.is_empty() {
            let committed = self.uncommitted.extract_if(.., |(awaited, _)| *awaited <= chunk);
            self.finished.extend(committed.map(|(_, span)| Span { end: now, ..span }));
        }
    }

    pub(crate) fn take(&mut self) -> Drain<'_, Span> {
        self.finished.drain(..)
    }
}

fn kind_of(body: &EntryBody) -> BodyKind {
    match body {
        EntryBody::Copy(body) => body.kind(),
        EntryBody::Reference(reference) => reference.kind,
    }
}
