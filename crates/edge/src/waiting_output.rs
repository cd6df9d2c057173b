//! Bounds the output that waits for slow clients, over all connections of an event loop. Each connection has a bound of its own,
//! but many connections together could take all memory.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use iris_types::Monotonic;

use crate::slab::Key;

/// Amount of unsent output for each slow connection of an event loop, and the limit for all of them together.
pub(crate) struct WaitingOutput {
    /// The output by the key of the connection.
    connections: BTreeMap<u64, Waiting>,
    bytes: usize,
    bytes_max: usize,
}

/// The output that waits for one connection.
struct Waiting {
    bytes: usize,
    /// Time at which the output began to wait, or at which the socket has last accepted a part of it.
    since: Monotonic,
}

impl WaitingOutput {
    pub(crate) const fn new(bytes_max: usize) -> Self {
        Self { connections: BTreeMap::new(), bytes: 0, bytes_max }
    }

    pub(crate) const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Records the bytes that wait for a connection now: 0 if it has ended. `has_progressed` is `true` if its socket has just
    /// accepted output.
    pub(crate) fn set(&mut self, key: Key, bytes: usize, has_progressed: bool, now: Monotonic) {
        let before = self.remove(key.to_u64());
        if bytes > 0 {
            let since = before.filter(|_| !has_progressed).map_or(now, |before| before.since);
            self.connections.insert(key.to_u64(), Waiting { bytes, since });
            self.bytes += bytes;
        }
    }

    fn remove(&mut self, key: u64) -> Option<Waiting> {
        self.connections.remove(&key).inspect(|waiting| self.bytes -= waiting.bytes)
    }

    /// If too much output waits, removes and returns the connections that have made no progress for longest, which have to end.
    /// Their devices connect again and sync, so no entry is lost. A quarter of the limit is freed, so that they are seldom sorted.
    pub(crate) fn take_slowest(&mut self) -> Vec<Key> {
        if self.bytes <= self.bytes_max {
            return Vec::new();
        }
        let mut slow: Vec<_> = self
            .connections
            .iter()
            .map(|(key, waiting)| (Reverse(waiting.since), waiting.bytes, *key))
            .collect();
        slow.sort_unstable();
        let mut slowest = Vec::new();
        while self.bytes > self.bytes_max - self.bytes_max / 4
            && let Some((_, _, key)) = slow.pop()
        {
            self.remove(key);
            slowest.push(Key::from_u64(key));
        }
        slowest
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stalled_connections_are_taken_before_a_reader_with_more_output() {
        let mut waiting = WaitingOutput::new(100);
        let [reader, first, second, third] = [0, 1, 2, 3].map(Key::from_u64);
        for (at, key) in (1..).zip([reader, first, second, third]) {
            waiting.set(key, 15, true, Monotonic(at));
        }
        assert!(waiting.take_slowest().is_empty());
        waiting.set(reader, 56, true, Monotonic(5));
        // Further output for a client is no progress.
        waiting.set(first, 16, false, Monotonic(6));
        let taken: Vec<u64> = waiting.take_slowest().into_iter().map(Key::to_u64).collect();
        assert_eq!((taken, waiting.bytes()), (vec![1, 2], 71));
    }
}
