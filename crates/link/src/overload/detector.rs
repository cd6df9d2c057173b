//! Tells a standing queue from a burst, as CoDel (RFC 8289) does: by the smallest waiting time within an interval.
//!
//! The queue also has to be long throughout the interval. A slow disk or a process that was descheduled makes a few
//! requests wait, but shedding would not help them. An interval ends with an observation, so a stall counts only once.

use iris_server_limits::{
    BULK_STANDING_MIN, BULK_WAIT_MS_MAX, INTERACTIVE_STANDING_MIN, INTERACTIVE_WAIT_MS_MAX, LOAD_INTERVAL_MS,
};
use iris_types::Monotonic;
use iris_types::load::Level;
use iris_types::planted::{Bug, is_planted};

/// The requests that wait in a queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Backlog {
    pub(super) length: usize,
    /// Milliseconds for which the oldest one has waited. 0 if there is none.
    pub(super) wait_ms: u64,
}

impl Backlog {
    fn smaller(self, other: Self) -> Self {
        Self { length: self.length.min(other.length), wait_ms: self.wait_ms.min(other.wait_ms) }
    }
}

/// The smallest backlogs of both queues during an interval.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Interval {
    pub(super) interactive: Backlog,
    pub(super) bulk: Backlog,
    pub(super) duration_ms: u64,
}

/// A queue that was behind during an interval.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pressure {
    /// Highest level to which this queue can lead.
    pub(super) ceiling: Level,
    pub(super) backlog: Backlog,
}

impl Interval {
    /// Returns the pressure of the interactive queue, or `None` if it was not behind.
    pub(super) fn interactive_pressure(&self) -> Option<Pressure> {
        let backlog = self.interactive;
        let stands = backlog.length >= INTERACTIVE_STANDING_MIN || is_planted(Bug::ShortQueueIsOverload);
        let is_behind = stands && backlog.wait_ms > INTERACTIVE_WAIT_MS_MAX;
        is_behind.then_some(Pressure { ceiling: Level::ShedsSends, backlog })
    }

    /// Returns the pressure of a bulk queue with room for `capacity` requests, or `None` if it was not behind. Edges keep
    /// its wait short by deferring reads, so it is also behind if it has stayed half full.
    pub(super) fn bulk_pressure(&self, capacity: usize) -> Option<Pressure> {
        let backlog = self.bulk;
        let is_late = backlog.wait_ms > BULK_WAIT_MS_MAX || backlog.length >= capacity / 2;
        let ceiling = if is_planted(Bug::BulkShedsSends) { Level::ShedsSends } else { Level::DelaysReceipts };
        (backlog.length >= BULK_STANDING_MIN && is_late).then_some(Pressure { ceiling, backlog })
    }
}

/// The measurement of the current interval.
#[derive(Debug, Default)]
pub(super) struct Detector {
    began: Monotonic,
    /// Smallest backlogs of the interactive and the bulk queue so far. `None` before the first observation.
    smallest: Option<(Backlog, Backlog)>,
}

impl Detector {
    /// Records the backlogs of both queues. Returns the interval if it ends now.
    pub(super) fn observe(
        &mut self,
        interactive: Backlog,
        bulk: Backlog,
        now: Monotonic,
    ) -> Option<Interval> {
        let (interactive, bulk) = match self.smallest.take() {
            Some(before) => (interactive.smaller(before.0), bulk.smaller(before.1)),
            None => (interactive, bulk),
        };
        if now < self.interval_end() {
            self.smallest = Some((interactive, bulk));
            return None;
        }
        let duration_ms = now.millis_since(std::mem::replace(&mut self.began, now));
        Some(Interval { interactive, bulk, duration_ms })
    }

    /// Treats the current interval as one in which both queues were empty.
    pub(super) fn excuse_interval(&mut self) {
        self.smallest = Some((Backlog::default(), Backlog::default()));
    }

    /// Returns the time from which an observation ends the current interval.
    pub(super) const fn interval_end(&self) -> Monotonic {
        self.began.plus_millis(LOAD_INTERVAL_MS)
    }
}
