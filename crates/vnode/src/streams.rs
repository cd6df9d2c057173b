//! Ordered streams of forwards between vnodes, each forward at a consecutive position.
//!
//! The source gives a forward its position, and sends it after the commit. The destination applies exactly the position
//! after its watermark. The source deletes a forward only after the destination has confirmed it with a committed
//! watermark.

use std::collections::VecDeque;

use iris_server_limits::HOT_RECIPIENT_SAMPLES;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Position, UserId};

use crate::ChunkNumber;
use crate::forward::QueuedForward;

/// State of a stream at its source: the unconfirmed forwards, and the positions up to which forwards are committed,
/// sent and confirmed.
#[derive(Clone, Debug, Default)]
pub struct Outgoing {
    /// Position of the last forward, committed or not.
    pub last: Position,
    /// Last position that the destination has confirmed.
    pub confirmed: Position,
    /// Position of the last committed forward.
    pub committed: Position,
    /// Position of the last forward that was sent.
    pub sent: Position,
    /// Unconfirmed forwards, ascending by position. A forward whose row was unreadable at the worker's start is
    /// missing. The stream then stalls at that position, until the destination confirms it or a later start can read
    /// the row.
    pub queue: VecDeque<(Position, QueuedForward)>,
    /// Size in bytes of all forwards in `queue`, without the message bodies to which they only refer.
    pub queued_bytes: usize,
}

/// State of a stream at its destination: the forwards that have arrived, and the last position that was applied.
#[derive(Clone, Debug, Default)]
pub struct Incoming {
    /// Position of the last applied forward.
    pub watermark: Position,
    /// Number of the chunk with the event that last advanced `watermark`. The watermark is confirmed to the source only
    /// after that chunk is committed.
    pub last_change: ChunkNumber,
    /// Forwards after the watermark that cannot be applied until the state of a recipient is loaded.
    pub queue: VecDeque<(Position, QueuedForward)>,
}

/// Relation of a received forward to the forwards that the destination has already received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    Next,
    /// The forward was received before. The destination confirms its watermark again, once that is committed, so that
    /// the source stops resending.
    Duplicate,
    /// At least one earlier forward has not arrived, so this one cannot be applied. The source will send all
    /// unconfirmed forwards again.
    Gap,
}

impl Outgoing {
    /// Restores a stream from its stored positions, with an empty queue. The caller has to add the unconfirmed forwards
    /// with [`Self::add`].
    #[must_use]
    pub fn new(last: Position, confirmed: Position) -> Self {
        Self { last, confirmed, committed: last, sent: confirmed, ..Self::default() }
    }

    /// Appends a forward to the stream and returns its position. `None` if the position would overflow. If the stream
    /// is stalled by an unreadable earlier forward, the new forward's `body` is dropped to save memory.
    pub fn push(&mut self, mut forward: QueuedForward) -> Option<Position> {
        if !self.is_complete() {
            forward.body = None;
        }
        self.last = self.last.next()?;
        self.add(self.last, forward);
        Some(self.last)
    }

    /// Adds a forward that already has a position to the queue, for example one that was read from its row at a start.
    /// Its position has to be greater than those of all forwards in the queue.
    pub fn add(&mut self, position: Position, forward: QueuedForward) {
        self.queued_bytes += forward.bytes.len();
        self.queue.push_back((position, forward));
    }

    /// Returns the number of forwards that are not confirmed.
    #[must_use]
    pub const fn backlog(&self) -> u64 {
        self.last.0 - self.confirmed.0
    }

    /// Returns `true` if most of the unconfirmed forwards are entries for `user`. Examines an evenly spread sample, so
    /// that the cost does not grow with the backlog.
    #[must_use]
    pub fn is_mostly_for(&self, user: &UserId) -> bool {
        let step = self.queue.len().div_ceil(HOT_RECIPIENT_SAMPLES).max(1);
        let sample = self.queue.iter().step_by(step);
        let size = sample.len();
        2 * sample.filter(|(_, forward)| forward.is_entry_for(user)).count() > size
    }

    /// Returns `true` if the queue contains all unconfirmed forwards. Those that could not be read at a start are
    /// missing.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.backlog() == self.queue.len() as u64
    }

    /// Records that the destination has confirmed the forwards up to position `up_to`, and removes them from the queue.
    /// Returns `false`, and changes nothing, if `up_to` was confirmed before or is not committed yet.
    pub fn confirm(&mut self, up_to: Position) -> bool {
        if up_to <= self.confirmed || up_to > self.committed {
            return false;
        }
        while let Some((_, forward)) = self.queue.pop_front_if(|(position, _)| *position <= up_to) {
            self.queued_bytes -= forward.bytes.len();
        }
        self.confirmed = up_to;
        self.sent = self.sent.max(up_to);
        true
    }

    /// Returns the position of the next forward to send, and up to `count` committed forwards from there on. Their
    /// attached message bodies are moved out of the queue, so that the bodies take no memory while the destination does
    /// not answer.
    #[must_use]
    pub fn unsent(&mut self, count: usize) -> (Position, Vec<QueuedForward>) {
        let (first, committed) = (self.sent.0 + 1, self.committed);
        let from = self.queue.partition_point(|(position, _)| position.0 < first);
        let next = self.queue.iter_mut().skip(from).take(count).zip(first..);
        let is_sendable = |((position, _), expected): &(&mut (Position, QueuedForward), u64)| {
            position.0 == *expected && *position <= committed
        };
        let take = |((_, forward), _): (&mut (Position, QueuedForward), u64)| QueuedForward {
            bytes: forward.bytes.clone(),
            body: forward.body.take(),
        };
        (Position(first), next.take_while(is_sendable).map(take).collect())
    }
}

impl Incoming {
    /// Classifies the received forward at `position`: the next one of the stream, a duplicate, or one after a gap.
    /// Forwards that wait in the queue count as received.
    #[must_use]
    pub fn arrival(&self, position: Position) -> Arrival {
        let last = self.queue.back().map_or(self.watermark, |(position, _)| *position);
        if is_planted(Bug::WatermarkOffByOne) && position == last && position > Position::ZERO {
            return Arrival::Next;
        }
        if is_planted(Bug::WatermarkNotDense) && position > last {
            return Arrival::Next;
        }
        if position.0 == last.0 + 1 {
            Arrival::Next
        } else if position <= last {
            Arrival::Duplicate
        } else {
            Arrival::Gap
        }
    }

    /// Returns `true` if the destination has applied all forwards of `outgoing`, the same stream at its source. The
    /// next change may then be applied directly, without a forward, because it overtakes none.
    #[must_use]
    pub fn is_caught_up(&self, outgoing: &Outgoing) -> bool {
        is_planted(Bug::StreamQueueSkipped) || (self.watermark == outgoing.last && self.queue.is_empty())
    }
}
