//! Search for readable messages that are older than a damaged part of a conversation's history on the server.

use iris_client::{HistoryFrom, Seq};
use iris_types::limits::SCREEN_PAGE_MAX;

/// Search for the newest messages before the `seq` `before` that the server can still read. The server refuses a whole
/// page if any part of it is damaged. So the search tries smaller pages, and then probes single older messages to find
/// where the damage ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct DamageSearch {
    before: Seq,
    step: Step,
}

/// The next history query of the search. It skips the `left_out` messages directly before [`DamageSearch::before`],
/// because they may be damaged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    /// Load up to `limit` messages that precede the `left_out` skipped ones, and display them.
    Load { left_out: u64, limit: u64 },
    /// Read the one message that precedes the `left_out` skipped ones, to test if it is readable. `lost` and `readable`
    /// are the bounds of the search: skipping `lost` messages is too few, and skipping `readable` is enough. `readable`
    /// is `None` until a probe has succeeded.
    Probe { lost: u64, left_out: u64, readable: Option<u64> },
}

impl DamageSearch {
    /// Begins a search, because the server has refused the page of messages before the message `before` as damaged.
    pub(super) const fn new(before: Seq) -> Self {
        Self { before, step: Step::Load { left_out: 0, limit: SCREEN_PAGE_MAX / 2 } }
    }

    /// Returns the position and the maximum number of messages for the search's next history query.
    pub(super) const fn query(self) -> (HistoryFrom, u64) {
        let (left_out, limit) = match self.step {
            Step::Load { left_out, limit } => (left_out, limit),
            Step::Probe { left_out, .. } => (left_out, 1),
        };
        (HistoryFrom::Before(Seq(self.before.0.saturating_sub(left_out))), limit)
    }

    /// Returns `true` if the next query only tests if one message is readable. Its answer is not shown.
    pub(super) const fn is_probe(self) -> bool {
        matches!(self.step, Step::Probe { .. })
    }

    /// Returns the `seq` of the newest message that the search skips as unreadable, or `None` if it skips none.
    pub(super) fn last_lost(self) -> Option<Seq> {
        let is_lost = !matches!(self.step, Step::Load { left_out: 0, .. });
        self.before.0.checked_sub(1).filter(|_| is_lost).map(Seq)
    }

    /// Returns the next step of the search after the server has refused the query. Returns `None` if no older message
    /// can be read.
    pub(super) fn refused(self) -> Option<Self> {
        let step = match self.step {
            Step::Load { left_out, limit } if limit > 1 => Step::Load { left_out, limit: limit / 2 },
            Step::Load { left_out: lost, .. } | Step::Probe { left_out: lost, readable: None, .. } => {
                // Before the first message, there is nothing to lose.
                let all = self.before.0.saturating_sub(1);
                let left_out = (2 * lost).max(1).min(all);
                (lost < all).then_some(Step::Probe { lost, left_out, readable: None })?
            }
            Step::Probe { left_out, readable: Some(readable), .. } => between(left_out, readable),
        };
        Some(Self { step, ..self })
    }

    /// Returns the next step of the search after the server has returned the single message that a probe asked for.
    pub(super) const fn found(self) -> Self {
        match self.step {
            Step::Load { .. } => self,
            Step::Probe { lost, left_out, .. } => Self { step: between(lost, left_out), ..self },
        }
    }
}

/// Returns the next step of the binary search for the number of unreadable messages. Skipping `lost` messages is known
/// to be too few, and skipping `readable` is enough.
const fn between(lost: u64, readable: u64) -> Step {
    if readable - lost > 1 {
        Step::Probe { lost, left_out: lost.midpoint(readable), readable: Some(readable) }
    } else {
        Step::Load { left_out: readable, limit: SCREEN_PAGE_MAX }
    }
}

#[cfg(test)]
mod tests {
    use std::ops::Range;

    use super::*;

    /// Searches before message 1,000. Returns the last message of the page that was found, and the number of queries.
    fn search(lost: &Range<u64>) -> (Option<u64>, u32) {
        let mut next = Some(DamageSearch::new(Seq(1_000)));
        for queries in 1.. {
            let Some(search) = next else { return (None, queries) };
            let (HistoryFrom::Before(Seq(before)), limit) = search.query() else { break };
            let first = before.saturating_sub(limit).max(1);
            let is_refused = first < before && lost.start < before && first < lost.end;
            next = match (is_refused, search.is_probe()) {
                (true, _) => search.refused(),
                (false, true) => Some(search.found()),
                (false, false) => {
                    assert_eq!(search.last_lost().is_some(), lost.end == 1_000, "{lost:?}");
                    return (Some(before - 1), queries);
                }
            };
        }
        (None, 0)
    }

    #[test]
    fn nearest_readable_messages_are_found_with_few_queries() {
        for length in [1, 2, 3, 31, 32, 100, 500, 998] {
            for end in [1_000, 999, 990, 960] {
                let lost = u64::max(end - length.min(end - 1), 1)..end;
                let nearest = if end == 1_000 { lost.start - 1 } else { 999 };
                let (found, queries) = search(&lost);
                assert_eq!(found, Some(nearest), "{lost:?}");
                assert!(queries <= 32, "{queries} queries for {lost:?}");
            }
        }
    }
}
