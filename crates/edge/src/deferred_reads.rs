//! Back pressure on clients that send much, while the core has a backlog.
//!
//! If the edge read everything at once, the requests would wait in the core's queue: they would take memory there, and
//! delay every other client. So while the core has a backlog, a connection is not read if its last read left it with many
//! requests in flight. Its bytes stay in the socket, and it gets its turn in the order of arrival. Handshakes, logins and
//! other clients are read at once. No read is deferred for longer than [`DEFERRED_READ_MS_MAX`]: after that, the requests
//! go to the core's queue, or are refused with `busy` if it is full.
//!
//! The core has a backlog while the bulk queues of its workers are full, see [`iris_link::CoreLink::room`].

use std::collections::VecDeque;

use iris_server_limits::DEFERRED_READ_MS_MAX;
use iris_types::Monotonic;

use crate::slab::Key;

/// The way in which the event loop reads a connection while the core has a backlog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reading {
    /// The connection had few requests in flight after its last read, so it is read at once.
    Prompt,
    /// The connection had many requests in flight after its last read, so its next read may be deferred.
    Deferrable,
    /// The connection has input, and waits in [`DeferredReads`].
    Deferred,
}

/// Queue of the connections whose reads are deferred, the oldest first, each with the latest time for its read. A
/// connection that has ended, or was read for another reason, stays until that time at most.
#[derive(Default)]
pub(crate) struct DeferredReads(VecDeque<(Key, Monotonic)>);

impl DeferredReads {
    pub(crate) fn add(&mut self, key: Key, now: Monotonic) {
        self.0.push_back((key, now.plus_millis(DEFERRED_READ_MS_MAX)));
    }

    /// Removes and returns the oldest connection if the core has room, or if the connection has waited long enough.
    pub(crate) fn next(&mut self, has_room: bool, now: Monotonic) -> Option<Key> {
        self.0.pop_front_if(|(_, until)| has_room || *until <= now).map(|(key, _)| key)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
