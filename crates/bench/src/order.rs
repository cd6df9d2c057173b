//! Detects duplicates, gaps and a wrong order in numbered messages.

use std::collections::BTreeSet;

/// Detects duplicates and gaps in the numbers of received messages. The complete sequence is 0, 1, 2, and so on.
#[derive(Clone, Debug, Default)]
pub(crate) struct Order {
    /// Message number that is expected next: one more than the greatest number received so far, or 0 at the start.
    next: u32,
    /// Numbers below `next` that were not received.
    missing: BTreeSet<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arrival {
    InOrder,
    /// The message has a higher number than the next expected one, so earlier messages were skipped.
    Ahead,
    /// The message arrives out of order: for the first time, but after a message with a higher number.
    Late,
    Again,
}

impl Order {
    pub(crate) fn take(&mut self, number: u32) -> Arrival {
        if number < self.next {
            return if self.missing.remove(&number) { Arrival::Late } else { Arrival::Again };
        }
        let ahead = number > self.next;
        self.missing.extend(self.next..number);
        self.next = number.saturating_add(1);
        if ahead { Arrival::Ahead } else { Arrival::InOrder }
    }

    /// Returns how many different messages were received.
    pub(crate) fn seen(&self) -> u64 {
        u64::from(self.next) - self.missing.len() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn twice_late_and_missing_are_told_apart() {
        let mut order = Order::default();
        let arrivals: Vec<_> = [0, 1, 4, 1, 2, 2, 5].map(|number| order.take(number)).into();
        use Arrival::{Again, Ahead, InOrder, Late};
        assert_eq!(arrivals, [InOrder, InOrder, Ahead, Again, Late, Again, InOrder]);
        assert_eq!(order.seen(), 5);
    }
}
