//! Bounds the output that waits for slow clients, over all connections of an event loop. Each connection has its own
//! bound, but many connections together could take all memory.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use iris_types::Monotonic;

use crate::slab::Key;

/// Amount of unsent output for each slow connection of an event loop, and the limit for all of them together.
pub(crate) struct WaitingOutput {
    /// Amount and age of the unsent output of each connection that has any, by the connection's `Key` packed into a
    /// `u64`.
    connections: BTreeMap<u64, Waiting>,
    bytes: usize,
    bytes_max: usize,
}

/// Amount of one connection's unsent output in bytes, and the time since which it has been stalled.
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

    /// Records that the connection `key` now has `bytes` bytes of unsent output. 0 removes it from the table.
    /// `has_progressed` is `true` if its socket has just accepted output, which restarts the time for which it counts
    /// as stalled.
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

    /// Removes and returns the connections that have been stalled longest, if the total of unsent output exceeds the
    /// limit. It takes enough of them to get down to three quarters of the limit, so that this is seldom needed. The
    /// caller has to end them; no inbox entry is lost, because their devices reconnect and sync.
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
