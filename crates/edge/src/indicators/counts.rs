//! The counts from which the service level indicators are computed.

use std::ops::AddAssign;

/// Numbers of events that have met their target (good) and that have missed it (bad).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct IndicatorCounts {
    pub good_sends: u64,
    pub bad_sends: u64,
    pub good_deliveries: u64,
    pub bad_deliveries: u64,
    /// Histogram of the deliveries' times. Bucket `n` has those below 2^n ms that no earlier one has, and the last has all
    /// that are left.
    pub delivery_buckets: [u64; 16],
    pub delivery_sum_ms: u64,
}

impl IndicatorCounts {
    /// Counts a delivery that has taken `time_ms`, and is good up to `target_ms`.
    #[inline]
    pub fn add_delivery(&mut self, time_ms: u64, target_ms: u64) {
        if time_ms <= target_ms {
            self.good_deliveries += 1;
        } else {
            self.bad_deliveries += 1;
        }
        let bits = (u64::BITS - time_ms.leading_zeros()) as usize;
        let bucket = bits.min(self.delivery_buckets.len() - 1);
        self.delivery_buckets[bucket] += 1;
        self.delivery_sum_ms = self.delivery_sum_ms.wrapping_add(time_ms);
    }
}

impl AddAssign for IndicatorCounts {
    fn add_assign(&mut self, other: Self) {
        self.good_sends += other.good_sends;
        self.bad_sends += other.bad_sends;
        self.good_deliveries += other.good_deliveries;
        self.bad_deliveries += other.bad_deliveries;
        for (own, added) in self.delivery_buckets.iter_mut().zip(other.delivery_buckets) {
            *own += added;
        }
        self.delivery_sum_ms = self.delivery_sum_ms.wrapping_add(other.delivery_sum_ms);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_end_below_powers_of_two() {
        let mut counts = IndicatorCounts::default();
        for time_ms in [0, 1, 2, 3, 4, 16_383, 16_384, 1_000_000] {
            counts.add_delivery(time_ms, 3);
        }
        assert_eq!(counts.delivery_buckets, [1, 1, 2, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2]);
        assert_eq!((counts.good_deliveries, counts.bad_deliveries), (4, 4));
    }
}
