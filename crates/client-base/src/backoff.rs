//! Exponential backoff with jitter: the delay before a retry is random, up to a limit that doubles with each attempt.
//! The jitter keeps many clients from reconnecting at the same moment.

use iris_types::limits::{REQUEST_RETRY_CAP_MS, RETRY_BASE_MS, RETRY_CAP_MS};
use iris_types::{Monotonic, Refusal};

/// Data for the delay of one retry: the time at which it begins, its limits, and a random number.
#[derive(Clone, Copy, Debug)]
pub struct RetryDelay {
    from: Monotonic,
    /// Minimum delay in milliseconds, for pauses that the client chooses itself.
    least_ms: u32,
    /// Upper limit in milliseconds of the random delay, however many attempts have failed.
    cap_ms: u64,
    draw: u64,
}

impl RetryDelay {
    pub fn draw(from: Monotonic, least_ms: u32, cap_ms: u64, random: &mut fastrand::Rng) -> Self {
        Self { from, least_ms, cap_ms, draw: random.u64(..) }
    }

    /// Returns the delay after a refusal. The random part is added to the time that the server asks for, because all
    /// clients that were told the same time would otherwise return together.
    pub fn after_refusal(
        now: Monotonic,
        retry_after_ms: u32,
        cap_ms: u64,
        random: &mut fastrand::Rng,
    ) -> Self {
        Self::draw(now.plus_millis(u64::from(retry_after_ms)), 0, cap_ms, random)
    }

    /// Returns the delay before a refused request is repeated.
    pub fn of_request(refusal: Refusal, now: Monotonic, random: &mut fastrand::Rng) -> Self {
        // A sync is also repeated after a final refusal, whose reason lasts until an operator acts.
        let cap_ms = if refusal.code.is_retryable() { REQUEST_RETRY_CAP_MS } else { RETRY_CAP_MS };
        Self::after_refusal(now, refusal.retry_after_ms, cap_ms, random)
    }

    /// Returns the same delay with another upper limit.
    pub const fn capped(self, cap_ms: u64) -> Self {
        Self { cap_ms, ..self }
    }

    /// Returns the time of the next attempt. `before` is the number of failures before the current one. The delay is
    /// random, up to 0.5 s after the first failure, 1 s after the second, and so on up to `cap_ms`.
    pub fn at(self, before: u32) -> Monotonic {
        let bound = RETRY_BASE_MS.saturating_mul(1 << before.min(16)).min(self.cap_ms);
        let jittered = self.draw % (bound + 1);
        self.from.plus_millis(jittered.max(u64::from(self.least_ms)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retry_delay_grows_up_to_the_cap() {
        let mut random = fastrand::Rng::with_seed(7);
        for (before, bound) in [(0, 500), (1, 1_000), (3, 4_000), (7, 60_000), (40, 60_000)] {
            let mut delay = || RetryDelay::draw(Monotonic(9), 0, 60_000, &mut random).at(before).0 - 9;
            let delays: Vec<u64> = (0..1_000).map(|_| delay()).collect();
            assert!(delays.iter().all(|delay| *delay <= bound));
            assert!(delays.iter().any(|delay| *delay < bound / 5), "attempt {before} uses the low end");
            assert!(delays.iter().any(|delay| *delay > bound / 5 * 4), "attempt {before} uses the high end");
        }
    }

    #[test]
    fn random_part_is_added_to_what_the_server_asks_for() {
        let mut random = fastrand::Rng::with_seed(7);
        let mut tenths = std::collections::BTreeMap::<u64, u32>::new();
        for _ in 0..1_000 {
            let at = RetryDelay::after_refusal(Monotonic(0), 2_000, 60_000, &mut random).at(0).0;
            assert!((2_000..=2_500).contains(&at), "{at}");
            *tenths.entry((at - 2_000) / 51).or_default() += 1;
        }
        assert!(tenths.values().all(|clients| *clients < 200), "{tenths:?}");
    }

    #[test]
    fn retry_delay_is_at_least_its_minimum() {
        let mut random = fastrand::Rng::with_seed(7);
        for _ in 0..100 {
            assert!(RetryDelay::draw(Monotonic(0), 700, 60_000, &mut random).at(1).0 >= 700);
        }
    }
}
