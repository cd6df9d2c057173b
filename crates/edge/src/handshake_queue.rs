//! Connections that have not sent a complete ClientHello, the oldest first.
//!
//! If a new connection or handshake needs room, the oldest one in such a queue is closed, so that clients that send nothing
//! cannot keep others out. No connection is closed for this reason before it is [`HELLO_MS_MIN`] old.

use std::collections::VecDeque;

use iris_server_limits::{HANDSHAKES_IN_FLIGHT_MIN, HELLO_MS_MIN, HELLO_READS_MAX};
use iris_types::Monotonic;

use crate::connection::Connection;
use crate::loop_context::LoopContext;
use crate::slab::{Key, Slab};

/// Queue of the connections that are in one state of waiting, with the times at which they entered it. Connections that have
/// since left that state, or have ended, are removed lazily.
pub(crate) struct HandshakeQueue {
    entries: VecDeque<(Key, Monotonic)>,
    belongs: fn(&Connection) -> bool,
}

impl HandshakeQueue {
    /// Returns an empty queue for the connections for which `belongs` is `true`.
    pub(crate) fn of(belongs: fn(&Connection) -> bool) -> Self {
        Self { entries: VecDeque::new(), belongs }
    }

    pub(crate) fn add(&mut self, key: Key, slab: &mut Slab, context: &LoopContext) {
        let belongs = self.belongs;
        // A connection is added again after each read that leaves its ClientHello incomplete.
        let entries_each = 1 + usize::from(HELLO_READS_MAX);
        let handshakes = (context.totals.handshakes_in_flight as usize).max(HANDSHAKES_IN_FLIGHT_MIN);
        if self.entries.len() >= 2 * entries_each * handshakes {
            // This removes at least half of the entries.
            self.entries.retain(|(key, _)| slab.at(*key).is_some_and(|it| belongs(it)));
            self.entries.shrink_to_fit();
        }
        self.entries.push_back((key, context.now.monotonic));
    }

    /// Returns the connection to close if a new one needs room. `None` if there is none, or if the oldest still has time to send
    /// its ClientHello.
    pub(crate) fn next_to_close(&mut self, now: Monotonic, slab: &mut Slab) -> Option<Key> {
        let belongs = self.belongs;
        while self.entries.front().is_some_and(|(key, _)| !slab.at(*key).is_some_and(|it| belongs(it))) {
            self.entries.pop_front();
        }
        let (key, since) = self.entries.front()?;
        (now >= since.plus_millis(HELLO_MS_MIN)).then_some(*key)
    }
}
