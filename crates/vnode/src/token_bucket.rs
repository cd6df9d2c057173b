//! Rate limits as token buckets.

use iris_types::Monotonic;

/// Settings of a token bucket: its capacity, and the speed at which it refills.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rate {
    /// Number of tokens that are refilled per minute, at most 1,000,000,000.
    pub per_minute: u32,
    /// Tokens in a full bucket, at least 1.
    pub burst: u32,
}

/// State of a rate limiter that uses the token bucket algorithm. A new bucket is full. Its `Rate` is passed to each
/// call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TokenBucket {
    /// Tokens that were taken and have not been refilled, in units of 1 / [`PARTS`].
    taken: u64,
    at: Monotonic,
}

/// Number of parts into which a token is divided for calculations. At a rate of one token per minute, one part is
/// refilled per millisecond.
const PARTS: u64 = 60_000;

impl Rate {
    /// A rate so high that it never limits anybody, for development and benchmarks.
    pub const GENEROUS: Self = Self { per_minute: 60_000_000, burst: 1_000_000 };

    /// Returns the milliseconds, rounded up, that it takes to refill `parts` fractions of a token (see `PARTS`).
    fn wait(self, parts: u64) -> u64 {
        parts.div_ceil(u64::from(self.per_minute.max(1)))
    }
}

impl TokenBucket {
    /// Takes up to `want` tokens and returns the number taken.
    pub fn take(&mut self, want: u32, rate: Rate, now: Monotonic) -> u32 {
        self.fill(rate, now);
        let room = (u64::from(rate.burst.max(1)) * PARTS).saturating_sub(self.taken) / PARTS;
        let granted = want.min(u32::try_from(room).unwrap_or(u32::MAX));
        self.taken += u64::from(granted) * PARTS;
        granted
    }

    /// Takes `count` tokens, even if the bucket has fewer. The missing ones are a debt: no token is available until
    /// refilling has paid it.
    pub fn overdraw(&mut self, count: u32, rate: Rate, now: Monotonic) {
        self.fill(rate, now);
        self.taken = self.taken.saturating_add(u64::from(count) * PARTS);
    }

    /// Returns the milliseconds until a token is available, 0 if there is one.
    #[must_use]
    pub fn retry_after_ms(&self, rate: Rate, now: Monotonic) -> u32 {
        let missing = (self.taken_at(rate, now) + PARTS).saturating_sub(u64::from(rate.burst.max(1)) * PARTS);
        u32::try_from(rate.wait(missing)).unwrap_or(u32::MAX)
    }

    /// Returns `true` if the bucket is full again and could be replaced by a new one.
    #[must_use]
    pub fn is_full(&self, rate: Rate, now: Monotonic) -> bool {
        self.taken_at(rate, now) == 0
    }

    fn fill(&mut self, rate: Rate, now: Monotonic) {
        self.taken = self.taken_at(rate, now);
        self.at = now;
    }

    /// Returns the parts of tokens that are missing from the bucket at `now`.
    fn taken_at(&self, rate: Rate, now: Monotonic) -> u64 {
        self.taken.saturating_sub(now.millis_since(self.at).saturating_mul(u64::from(rate.per_minute)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RATE: Rate = Rate { per_minute: 100, burst: 20 };

    #[test]
    fn bucket_allows_a_burst_and_then_the_rate() {
        let mut bucket = TokenBucket::default();
        assert_eq!(bucket.take(50, RATE, Monotonic(0)), 20);
        assert_eq!(bucket.take(1, RATE, Monotonic(0)), 0);
        assert_eq!(bucket.retry_after_ms(RATE, Monotonic(0)), 600);
        assert_eq!(bucket.take(1, RATE, Monotonic(599)), 0);
        assert_eq!(bucket.take(9, RATE, Monotonic(600)), 1);
        let mut taken = 0;
        for ms in 600..60_600 {
            taken += bucket.take(1_000, RATE, Monotonic(ms));
        }
        assert_eq!(taken, 99, "a minute later, less the moment");
        assert!(!bucket.is_full(RATE, Monotonic(60_600)));
        assert!(bucket.is_full(RATE, Monotonic(60_600 + 12_000)));
    }

    #[test]
    fn long_unused_bucket_holds_one_burst() {
        let mut bucket = TokenBucket::default();
        assert_eq!(bucket.take(20, RATE, Monotonic(5)), 20);
        assert_eq!(bucket.take(u32::MAX, RATE, Monotonic(u64::MAX)), 20);
        let fast = Rate { per_minute: 1_000_000_000, burst: 1 };
        assert_eq!(TokenBucket::default().take(5, fast, Monotonic(1)), 1);
    }
}
