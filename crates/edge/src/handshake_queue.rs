//! Connections that have not sent a complete ClientHello, the oldest first.
//!
//! The number of handshakes at the same time is limited. If a new connection needs room, the oldest one in this queue
//! is closed, so that clients that send nothing cannot keep others out. No connection is closed for this reason before
//! it is [`HELLO_MS_MIN`] old.

use std::collections::VecDeque;

use iris_server_limits::{HANDSHAKES_IN_FLIGHT_MAX, HELLO_MS_MIN, HELLO_READS_MAX};
use iris_types::Monotonic;

use crate::slab::{Key, Slab};

/// Queue of the connections that have not sent a complete TLS ClientHello, with the times at which they were accepted.
/// They are the candidates for closing when too many handshakes are in progress. Connections that have since sent one,
/// or have ended, are removed lazily.
#[derive(Default)]
pub(crate) struct HandshakeQueue(VecDeque<(Key, Monotonic)>);

impl HandshakeQueue {
    pub(crate) fn add(&mut self, key: Key, now: Monotonic, slab: &mut Slab) {
        let entries_each = 1 + usize::from(HELLO_READS_MAX);
        if self.0.len() >= 2 * entries_each * HANDSHAKES_IN_FLIGHT_MAX {
            // This removes at least half of the entries, because no more than [`HANDSHAKES_IN_FLIGHT_MAX`] connections
            // can be silent. Each is added again after a read that leaves its ClientHello incomplete.
            self.0.retain(|(key, _)| is_silent(slab, *key));
        }
        self.0.push_back((key, now));
    }

    /// Returns the connection to close if a new one needs room: the oldest that has not sent a complete ClientHello.
    /// `None` if there is none, or if it still has time to send one.
    pub(crate) fn next_to_close(&mut self, now: Monotonic, slab: &mut Slab) -> Option<Key> {
        while self.0.front().is_some_and(|(key, _)| !is_silent(slab, *key)) {
            self.0.pop_front();
        }
        let (key, since) = self.0.front()?;
        (now >= since.plus_millis(HELLO_MS_MIN)).then_some(*key)
    }
}

fn is_silent(slab: &mut Slab, key: Key) -> bool {
    slab.at(key).is_some_and(|connection| connection.awaits_hello())
}
