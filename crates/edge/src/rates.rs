//! Rate limits: token buckets in a table of limited size.
//!
//! A token here is a permit for one use, not a login token. A bucket is stored as one number: the time at which it will
//! be full again. Taking a token moves that time later by the refill time of one token. Full buckets are not stored.
//! When the table is full, the bucket that is closest to full is evicted, so the busiest keys are remembered longest.

use std::collections::{BTreeMap, BTreeSet};

use iris_server_limits::RATE_ENTRIES_MAX;
use iris_types::Monotonic;

/// A rate limit: the number of uses that are allowed in a period, all at once or spread over the period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rate {
    times: u64,
    /// Refill interval in microseconds: a token bucket regains one use in this time.
    each_us: u64,
}

/// Token buckets that limit a rate, one for each key, such as the address of a client. All have the same limit.
#[derive(Debug)]
pub(crate) struct TokenBuckets<K> {
    rate: Rate,
    full_at_us: BTreeMap<K, u64>,
    /// Keys of the buckets, sorted by the time in microseconds at which each is full again. Used to find the buckets to
    /// remove: full ones, and the fullest one when the table has no room.
    order: BTreeSet<(u64, K)>,
    entries_max: usize,
}

impl Rate {
    /// Creates a limit of `times` uses in a period. If `times` is 0, one use is allowed.
    pub(crate) fn new(times: u32, period_ms: u64) -> Self {
        let times = u64::from(times.max(1));
        Self { times, each_us: (period_ms.saturating_mul(1_000) / times).max(1) }
    }
}

impl<K: Clone + Ord> TokenBuckets<K> {
    pub(crate) fn new(rate: Rate) -> Self {
        Self { rate, full_at_us: BTreeMap::new(), order: BTreeSet::new(), entries_max: RATE_ENTRIES_MAX }
    }

    /// Changes the rate. The counts begin anew then, because they are times that depend on it.
    pub(crate) fn set_rate(&mut self, rate: Rate) {
        if rate != self.rate {
            *self = Self::new(rate);
        }
    }

    /// Counts one use for `key` if its rate limit allows it. Otherwise returns, as the error, the milliseconds until
    /// the next use is allowed.
    pub(crate) fn take(&mut self, key: &K, now: Monotonic) -> Result<(), u64> {
        match self.wait_ms(key, now) {
            0 => {
                self.count(key, now);
                Ok(())
            }
            wait_ms => Err(wait_ms),
        }
    }

    /// Returns the milliseconds until the rate limit allows the next use for `key`, or 0 if it allows one now.
    pub(crate) fn wait_ms(&self, key: &K, now: Monotonic) -> u64 {
        let now = micros(now);
        let full_at = self.full_at_us.get(key).copied().unwrap_or(now).max(now);
        let earliest = (full_at + self.rate.each_us).saturating_sub(self.rate.times * self.rate.each_us);
        earliest.saturating_sub(now).div_ceil(1_000)
    }

    /// Undoes `times` uses that were counted for `key`. The bucket never holds more than its capacity.
    pub(crate) fn give_back(&mut self, key: &K, times: u32) {
        let Some(full_at) = self.full_at_us.get_mut(key) else { return }; // The bucket is full.
        self.order.remove(&(*full_at, key.clone()));
        *full_at = full_at.saturating_sub(u64::from(times) * self.rate.each_us);
        self.order.insert((*full_at, key.clone()));
    }

    /// Counts one use for `key` without checking the rate limit. An empty bucket stays empty, and does not go into
    /// debt.
    pub(crate) fn count(&mut self, key: &K, now: Monotonic) {
        let now = micros(now);
        self.forget_full(now);
        let before = self.full_at_us.remove(key);
        if let Some(full_at) = before {
            self.order.remove(&(full_at, key.clone()));
        } else if self.order.len() >= self.entries_max
            && let Some((_, other)) = self.order.pop_first()
        {
            self.full_at_us.remove(&other);
        }
        let most = now + self.rate.times * self.rate.each_us;
        let full_at = (before.unwrap_or(now).max(now) + self.rate.each_us).min(most);
        self.full_at_us.insert(key.clone(), full_at);
        self.order.insert((full_at, key.clone()));
    }

    fn forget_full(&mut self, now: u64) {
        while let Some((full_at, _)) = self.order.first()
            && *full_at <= now
            && let Some((_, key)) = self.order.pop_first()
        {
            self.full_at_us.remove(&key);
        }
    }
}

fn micros(now: Monotonic) -> u64 {
    // The greatest result is far below the maximum of the type, so that sums do not overflow either.
    now.0.saturating_mul(1_000).min(u64::MAX / 4)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const MINUTE_MS: u64 = 60_000;

    fn five_a_minute() -> TokenBuckets<u32> {
        TokenBuckets::new(Rate::new(5, MINUTE_MS))
    }

    #[test]
    fn burst_is_allowed_then_one_use_per_refill() {
        let mut rates = five_a_minute();
        let at = |millis| Monotonic(1_000_000 + millis);
        for _ in 0..5 {
            assert_eq!(rates.take(&1, at(0)), Ok(()));
        }
        assert_eq!(rates.take(&1, at(0)), Err(12_000));
        assert_eq!(rates.take(&2, at(0)), Ok(()), "others have their own");
        assert_eq!(rates.take(&1, at(11_999)), Err(1));
        assert_eq!(rates.take(&1, at(12_000)), Ok(()), "after the time that was told");
        assert_eq!(rates.take(&1, at(12_000)), Err(12_000));
        assert_eq!(rates.take(&1, at(36_000)), Ok(()));
        assert_eq!(rates.take(&1, at(36_000)), Ok(()));
        assert!(rates.take(&1, at(36_000)).is_err());
        // A full bucket gets no further tokens.
        for _ in 0..5 {
            assert_eq!(rates.take(&1, at(10 * MINUTE_MS)), Ok(()));
        }
        assert!(rates.take(&1, at(10 * MINUTE_MS)).is_err());
    }

    #[test]
    fn refused_uses_do_not_extend_the_wait() {
        let mut rates = five_a_minute();
        (0..100).for_each(|_| rates.count(&1, Monotonic(0)));
        assert_eq!(rates.wait_ms(&1, Monotonic(0)), 12_000);
        (0..100).for_each(|_| assert_eq!(rates.take(&1, Monotonic(0)), Err(12_000)));
    }

    #[test]
    fn returned_tokens_can_be_taken_again() {
        let mut rates = five_a_minute();
        (0..5).for_each(|_| rates.take(&1, Monotonic(0)).unwrap());
        rates.give_back(&1, 2);
        assert_eq!((rates.take(&1, Monotonic(0)), rates.take(&1, Monotonic(0))), (Ok(()), Ok(())));
        assert_eq!(rates.take(&1, Monotonic(0)), Err(12_000));
        rates.give_back(&1, 100);
        rates.give_back(&2, 1);
        for key in [1, 2] {
            (0..5).for_each(|_| rates.take(&key, Monotonic(0)).unwrap());
            assert_eq!(rates.take(&key, Monotonic(0)), Err(12_000), "{key}");
        }
    }

    #[test]
    fn high_rates_and_late_times_do_not_overflow() {
        let mut rates = TokenBuckets::new(Rate::new(1_000_000, MINUTE_MS));
        for _ in 0..100_000 {
            assert_eq!(rates.take(&1, Monotonic(7)), Ok(()));
        }
        let mut rates = five_a_minute();
        for at in [u64::MAX, u64::MAX - 1, 0] {
            let _ = rates.take(&1, Monotonic(at));
        }
    }

    #[test]
    fn full_table_drops_the_least_used_key() {
        let mut rates = five_a_minute();
        rates.entries_max = 100;
        (0..5).for_each(|_| rates.take(&0, Monotonic(0)).unwrap());
        for other in 1..10_000 {
            rates.take(&other, Monotonic(1)).unwrap();
            assert!(rates.full_at_us.len() <= 100 && rates.order.len() == rates.full_at_us.len());
        }
        assert!(rates.take(&0, Monotonic(2)).is_err(), "the worst is remembered");
        rates.take(&0, Monotonic(MINUTE_MS + 5)).unwrap();
        assert_eq!(rates.full_at_us.len(), 1, "full ones are forgotten");
    }
}
