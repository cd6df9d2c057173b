//! Bounds the output that waits for slow clients, over all connections of an event loop. Each connection has a bound of its own,
//! but many connections together could take all memory.

use std::collections::BTreeMap;

use crate::slab::Key;

/// The connections of an event loop for which output waits. Most of the time there are none.
pub(crate) struct WaitingOutput {
    /// Bytes by the key of the connection.
    connections: BTreeMap<u64, usize>,
    bytes: usize,
    bytes_max: usize,
}

impl WaitingOutput {
    pub(crate) const fn new(bytes_max: usize) -> Self {
        Self { connections: BTreeMap::new(), bytes: 0, bytes_max }
    }

    pub(crate) const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Records the bytes that wait for a connection now: 0 if it has ended.
    pub(crate) fn set(&mut self, key: Key, bytes: usize) {
        let key = key.to_u64();
        let before =
            if bytes == 0 { self.connections.remove(&key) } else { self.connections.insert(key, bytes) };
        self.bytes = self.bytes + bytes - before.unwrap_or(0);
    }

    /// If too much output waits, removes and returns the connections with the most of it, which have to end. Their devices
    /// connect again and sync, so no entry is lost. A quarter of the limit is freed, so that they are seldom sorted.
    pub(crate) fn take_slowest(&mut self) -> Vec<Key> {
        if self.bytes <= self.bytes_max {
            return Vec::new();
        }
        let mut slow: Vec<(usize, u64)> =
            self.connections.iter().map(|(key, bytes)| (*bytes, *key)).collect();
        slow.sort_unstable();
        let mut slowest = Vec::new();
        while self.bytes > self.bytes_max - self.bytes_max / 4
            && let Some((_, key)) = slow.pop()
        {
            self.set(Key::from_u64(key), 0);
            slowest.push(Key::from_u64(key));
        }
        slowest
    }
}
