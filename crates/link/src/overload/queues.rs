//! The interactive and the bulk queue of a worker, and the order in which it gets their requests.
//!
//! Interactive requests overtake the bulk requests of other sessions. Nothing else overtakes, so each session's requests
//! keep their order.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, VecDeque};

use iris_server_limits::BULK_TURN_DIVISOR;
use iris_types::Monotonic;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::ConnectionId;

use super::detector::Backlog;
use crate::ToCore;

/// Number of requests for which a queue keeps its memory. It frees the rest, which is tens of megabytes after a burst.
const KEPT_CAPACITY: usize = 1_024; // layout

/// The facts about a message that decide its place in the queues.
#[derive(Clone, Copy, Debug)]
pub struct Ticket {
    pub session: ConnectionId,
    pub is_bulk: bool,
    /// Estimate of the memory that the message has allocated.
    pub heap_bytes: usize,
}

impl Ticket {
    #[must_use]
    pub fn of(message: &ToCore) -> Self {
        let heap_bytes = match message {
            ToCore::Request { request, .. } => request.heap_bytes(),
            ToCore::Account { call, .. } => call.0.len(),
            ToCore::Attach { .. } | ToCore::Register { .. } | ToCore::Detach { .. } => 0,
        };
        Self { session: message.session(), is_bulk: message.is_bulk(), heap_bytes }
    }
}

#[derive(Debug)]
pub(super) struct Queues<T> {
    pub(super) interactive: Queue<T>,
    pub(super) bulk: Queue<T>,
    /// Number of bursts that each session has in the bulk queue. Its further requests have to go there, too.
    bulk_sessions: BTreeMap<ConnectionId, usize>,
    /// Number of the newest burst in either queue.
    last_burst: u64,
}

#[derive(Debug)]
pub(super) struct Queue<T> {
    /// The requests, each with its size in bytes.
    requests: VecDeque<(T, usize)>,
    bursts: VecDeque<Burst>,
    pub(super) bytes: usize,
}

/// Requests of one session that have arrived together. A busy connection sends many, and they share this record.
#[derive(Debug)]
struct Burst {
    /// Position in the order of arrival, over both queues.
    number: u64,
    session: ConnectionId,
    arrived: Monotonic,
    length: usize,
}

impl<T> Queues<T> {
    pub(super) const fn new() -> Self {
        Self { interactive: Queue::new(), bulk: Queue::new(), bulk_sessions: BTreeMap::new(), last_burst: 0 }
    }

    pub(super) fn push(&mut self, request: T, ticket: Ticket, now: Monotonic) {
        let session = ticket.session;
        let is_bulk = ticket.is_bulk
            || (self.bulk_sessions.contains_key(&session) && !is_planted(Bug::OwnBulkOvertaken));
        let queue = if is_bulk { &mut self.bulk } else { &mut self.interactive };
        let bytes = size_of::<T>() + ticket.heap_bytes;
        queue.requests.push_back((request, bytes));
        queue.bytes += bytes;
        if let Some(burst) = queue.bursts.back_mut()
            && (burst.number, burst.session, burst.arrived) == (self.last_burst, session, now)
        {
            burst.length += 1;
            return;
        }
        self.last_burst += 1;
        queue.bursts.push_back(Burst { number: self.last_burst, session, arrived: now, length: 1 });
        if is_bulk {
            *self.bulk_sessions.entry(session).or_default() += 1;
        }
    }

    /// Moves up to `limit` requests to `turn`. Interactive ones come first, but a part of the turn is filled in the order of
    /// arrival, so that they cannot starve the others.
    pub(super) fn take(&mut self, limit: usize, turn: &mut VecDeque<(T, Monotonic)>) {
        let reserved = if is_planted(Bug::BulkStarved) { 0 } else { limit.div_ceil(BULK_TURN_DIVISOR) };
        let mut left = limit;
        while left > 0 {
            let interactive = self.interactive.bursts.front().map(|burst| burst.number);
            let bulk = self.bulk.bursts.front().map(|burst| burst.number);
            left -= match (interactive, bulk) {
                (None, None) => break,
                (Some(_), None) => self.interactive.take_from_burst(left, turn).0,
                (Some(_), Some(_)) if left > reserved => {
                    self.interactive.take_from_burst(left - reserved, turn).0
                }
                (Some(interactive), Some(bulk)) if interactive < bulk && !is_planted(Bug::BulkOvertakes) => {
                    self.interactive.take_from_burst(left, turn).0
                }
                (_, Some(_)) => self.take_bulk(left, turn),
            };
        }
        self.interactive.free_memory();
        self.bulk.free_memory();
    }

    fn take_bulk(&mut self, limit: usize, turn: &mut VecDeque<(T, Monotonic)>) -> usize {
        let (count, ended) = self.bulk.take_from_burst(limit, turn);
        if let Some(session) = ended
            && let Entry::Occupied(mut bursts) = self.bulk_sessions.entry(session)
        {
            *bursts.get_mut() -= 1;
            if *bursts.get() == 0 {
                bursts.remove();
            }
        }
        count
    }
}

impl<T> Queue<T> {
    const fn new() -> Self {
        Self { requests: VecDeque::new(), bursts: VecDeque::new(), bytes: 0 }
    }

    pub(super) fn length(&self) -> usize {
        self.requests.len()
    }

    pub(super) fn backlog(&self, now: Monotonic) -> Backlog {
        let wait_ms = self.bursts.front().map_or(0, |burst| now.millis_since(burst.arrived));
        Backlog { length: self.length(), wait_ms }
    }

    /// Moves up to `limit` requests of the oldest burst to `turn`. Returns their number, and the session if the burst
    /// has ended.
    fn take_from_burst(
        &mut self,
        limit: usize,
        turn: &mut VecDeque<(T, Monotonic)>,
    ) -> (usize, Option<ConnectionId>) {
        let Some(burst) = self.bursts.front_mut() else { return (0, None) };
        let count = burst.length.min(limit);
        burst.length -= count;
        for (request, bytes) in self.requests.drain(..count) {
            self.bytes -= bytes;
            turn.push_back((request, burst.arrived));
        }
        let ended = self.bursts.pop_front_if(|burst| burst.length == 0);
        (count, ended.map(|burst| burst.session))
    }

    fn free_memory(&mut self) {
        let needed = (2 * self.length()).max(KEPT_CAPACITY);
        if self.requests.capacity() > 2 * needed {
            self.requests.shrink_to(needed);
            self.bursts.shrink_to(needed);
        }
    }
}
