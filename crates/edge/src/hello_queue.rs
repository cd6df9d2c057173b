//! Connections whose ClientHello has arrived, and waits in the socket for the event loop.
//!
//! In a storm of reconnects the oldest ClientHello is the one whose client gives up next. So a standing queue is served
//! from its newest end, and the cryptography is spent on handshakes that can still succeed.

use std::collections::VecDeque;

use iris_server_limits::{HELLO_IN_ORDER_MS_MAX, HELLO_WAIT_MS_MAX, HELLOS_WAITING_MAX};
use iris_types::Monotonic;

use crate::slab::Key;

/// Queue of connections with the times at which their first bytes arrived. One that has ended stays until its turn.
#[derive(Default)]
pub(crate) struct HelloQueue(VecDeque<(Key, Monotonic)>);

impl HelloQueue {
    pub(crate) fn add(&mut self, key: Key, now: Monotonic) {
        self.0.push_back((key, now));
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns `true` if the event loop has to stop accepting connections. Those that it has accepted may still be added.
    pub(crate) fn is_full(&self) -> bool {
        self.0.len() >= HELLOS_WAITING_MAX
    }

    /// Removes and returns a connection that has waited too long for an answer.
    pub(crate) fn next_expired(&mut self, now: Monotonic) -> Option<Key> {
        self.0.pop_front_if(|(_, since)| now.millis_since(*since) >= HELLO_WAIT_MS_MAX).map(|(key, _)| key)
    }

    /// Removes and returns the connection to answer next.
    pub(crate) fn next_to_answer(&mut self, now: Monotonic) -> Option<Key> {
        let (_, oldest) = self.0.front()?;
        let is_standing = now.millis_since(*oldest) > HELLO_IN_ORDER_MS_MAX;
        let next = if is_standing { self.0.pop_back() } else { self.0.pop_front() };
        next.map(|(key, _)| key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn standing_queue_is_served_from_its_newest_end_and_expires_at_its_oldest() {
        let key = |slot| Key { slot, generation: 1 };
        let mut queue = HelloQueue::default();
        for slot in 0..4 {
            queue.add(key(slot), Monotonic(u64::from(slot)));
        }
        assert_eq!(queue.next_to_answer(Monotonic(HELLO_IN_ORDER_MS_MAX)), Some(key(0)));
        assert_eq!(queue.next_to_answer(Monotonic(HELLO_IN_ORDER_MS_MAX + 2)), Some(key(3)));
        assert_eq!(queue.next_expired(Monotonic(HELLO_WAIT_MS_MAX)), None);
        assert_eq!(queue.next_expired(Monotonic(HELLO_WAIT_MS_MAX + 1)), Some(key(1)));
        assert_eq!(queue.next_expired(Monotonic(HELLO_WAIT_MS_MAX + 1)), None);
        assert_eq!(queue.len(), 1);
    }
}
