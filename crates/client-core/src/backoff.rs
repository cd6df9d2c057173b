//! Exponential backoff with jitter: the delay before a retry is random, up to a limit that doubles with each attempt.
//! The jitter keeps many clients from reconnecting at the same moment.

use iris_types::Monotonic;
use iris_types::limits::RETRY_BASE_MS;

/// Data for the delay of one retry: the current time, the delay that the server asked for, and a random number.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RetryDelay {
    from: Monotonic,
    /// Minimum delay in milliseconds: the retry-after of the server's refusal, or 0 if there is none.
    least_ms: u32,
    /// Upper limit in milliseconds of the random delay, however many attempts have failed.
    cap_ms: u64,
    draw: u64,
}

impl RetryDelay {
    pub(crate) fn draw(from: Monotonic, least_ms: u32, cap_ms: u64, random: &mut fastrand::Rng) -> Self {
        Self { from, least_ms, cap_ms, draw: random.u64(..) }
    }

    /// Returns the time of the next attempt. `before` is the number of failures before the current one. The delay is
    /// random, up to 0.5 s after the first failure, 1 s after the second, and so on up to `cap_ms`.
    pub(crate) fn at(self, before: u32) -> Monotonic {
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
    fn retry_delay_is_at_least_what_the_server_asks_for() {
        let mut random = fastrand::Rng::with_seed(7);
        for _ in 0..100 {
            assert!(RetryDelay::draw(Monotonic(0), 700, 60_000, &mut random).at(1).0 >= 700);
        }
    }
}
