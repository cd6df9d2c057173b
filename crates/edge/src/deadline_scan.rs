//! Finds connections whose deadline has passed, without a timer for each. The event loop scans all its connections
//! periodically, a quarter of them at a time.
//!
//! Each connection is checked once a second, so a deadline is noticed at most a second late.

use iris_types::Monotonic;

const PARTS: u64 = 4;
/// Interval in milliseconds between two scans for expired deadlines. Each scan covers a quarter of an event loop's
/// connections.
const PART_MS: u64 = iris_server_limits::DEADLINE_SCAN_PART_MS;

/// Schedule by which an event loop scans its connections for expired deadlines, a quarter of them at a time.
#[derive(Debug)]
pub(crate) struct DeadlineScan {
    next_at: Monotonic,
    part: u64,
    has_completed_round: bool,
}

impl DeadlineScan {
    pub(crate) fn new(now: Monotonic) -> Self {
        Self { next_at: now.plus_millis(PART_MS), part: 0, has_completed_round: false }
    }

    /// Returns the time at which the event loop has to check the next quarter of its connections.
    pub(crate) fn next(&self) -> Monotonic {
        self.next_at
    }

    /// Returns the slots whose connections have to be checked for expired deadlines now, and advances the schedule.
    /// `slots` is the total number of slots. One quarter becomes due every [`PART_MS`]; a late call returns all overdue
    /// quarters, but no slot twice.
    pub(crate) fn due_slots(&mut self, now: Monotonic, slots: usize) -> impl Iterator<Item = usize> + use<> {
        let is_due = now >= self.next_at;
        let parts = if is_due { (now.millis_since(self.next_at) / PART_MS + 1).min(PARTS) } else { 0 };
        if is_due {
            self.next_at = now.plus_millis(PART_MS);
        }
        let (begin, end) = (self.part, self.part + parts);
        self.part = end % PARTS;
        self.has_completed_round = end >= PARTS;
        let edge = |part: u64| slots * part as usize / PARTS as usize;
        (edge(begin)..edge(end.min(PARTS))).chain(0..edge(end.saturating_sub(PARTS)))
    }

    /// Returns `true` if the last call of [`Self::due_slots`] has completed a round through all connections. This
    /// happens about once a second.
    pub(crate) fn has_completed_round(&self) -> bool {
        self.has_completed_round
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scan_covers_every_slot_once() {
        for slots in [0, 1, 3, 4, 1_001] {
            let mut deadline_scan = DeadlineScan::new(Monotonic(0));
            let mut seen = vec![0; slots];
            for part in 1..=PARTS {
                assert_eq!(deadline_scan.due_slots(Monotonic(part * PART_MS - 1), slots).next(), None);
                deadline_scan.due_slots(Monotonic(part * PART_MS), slots).for_each(|slot| seen[slot] += 1);
                assert_eq!(deadline_scan.has_completed_round(), part == PARTS);
            }
            assert!(seen.iter().all(|times| *times == 1), "{slots} slots: {seen:?}");
        }
    }

    #[test]
    fn long_sleep_makes_all_slots_due() {
        let mut deadline_scan = DeadlineScan::new(Monotonic(0));
        assert!(deadline_scan.due_slots(Monotonic(100_000), 10).eq(0..10));
        assert!(deadline_scan.has_completed_round());
    }

    #[test]
    fn missed_parts_are_scanned_later() {
        let mut deadline_scan = DeadlineScan::new(Monotonic(0));
        deadline_scan.due_slots(Monotonic(PART_MS), 8).for_each(drop);
        // At first two parts are due. Later all slots are due, beginning at the current one.
        assert!(deadline_scan.due_slots(Monotonic(4 * PART_MS), 8).eq(2..8));
        assert!(deadline_scan.has_completed_round());
        deadline_scan.due_slots(Monotonic(5 * PART_MS), 8).for_each(drop);
        assert!(deadline_scan.due_slots(Monotonic(9 * PART_MS), 8).eq((2..8).chain(0..2)));
    }
}
