//! The rate at which a core answers, from which an edge knows how many requests may wait there.

use iris_server_limits::{LINK_BACKLOG_MIN, LINK_BACKLOG_MS_MAX};
use iris_types::Monotonic;

/// The numbers of a link's answers in the current period of [`LINK_BACKLOG_MS_MAX`], and in the one before.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct AnswerRate {
    period: u64,
    current: usize,
    before: usize,
}

impl AnswerRate {
    pub(super) const fn count(&mut self, now: Monotonic) {
        *self = self.at(now);
        self.current += 1;
    }

    /// Returns the number of requests that the core answers in one period.
    pub(super) fn backlog_max(self, now: Monotonic) -> usize {
        let Self { current, before, .. } = self.at(now);
        current.max(before).max(LINK_BACKLOG_MIN)
    }

    const fn at(self, now: Monotonic) -> Self {
        let period = now.0 / LINK_BACKLOG_MS_MAX;
        match period.saturating_sub(self.period) {
            0 => self,
            1 => Self { period, current: 0, before: self.current },
            _ => Self { period, current: 0, before: 0 },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backlog_follows_the_answers_of_the_last_two_periods() {
        let mut rate = AnswerRate::default();
        for _ in 0..3 * LINK_BACKLOG_MIN {
            rate.count(Monotonic(1));
        }
        let after =
            |periods: u64| rate.backlog_max(Monotonic(periods * LINK_BACKLOG_MS_MAX)) / LINK_BACKLOG_MIN;
        assert_eq!([0, 1, 2].map(after), [3, 3, 1]);
    }
}
