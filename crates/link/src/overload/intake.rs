//! The requests that wait for a worker, and the load that follows from their waiting times.

use std::collections::VecDeque;

use iris_server_limits::{BULK_CAPACITY_MIN, BULK_WAIT_MS_MAX, LINK_BYTES_MAX, LINK_ITEMS_MAX};
use iris_types::Monotonic;
use iris_types::load::{Level, Load, LoadStatus};

use super::detector::{Detector, Interval};
use super::levels::Levels;
use super::queues::{Queues, Ticket};
use super::usable;

/// Number of reports that the edges get while the worker takes as many requests as its bulk queue holds.
const REPORTS_PER_CAPACITY: usize = 4; // layout

/// The queues of a worker with their detector and level. `T` is the form in which the caller keeps a request.
#[derive(Debug)]
pub struct Intake<T> {
    queues: Queues<T>,
    detector: Detector,
    levels: Levels,
    last_interval: Interval,
    /// Number of bulk requests that the worker has recently taken in [`BULK_WAIT_MS_MAX`].
    bulk_capacity: usize,
    /// Number of bulk requests that were taken in the current interval.
    bulk_taken: usize,
    /// Number of bulk requests that were taken since the last report.
    bulk_unreported: usize,
    reported: Load,
    /// Level that an operator has forced, and the time at which that ends.
    drill: Option<(Level, Monotonic)>,
    is_stalled: bool,
}

impl<T> Default for Intake<T> {
    fn default() -> Self {
        Self {
            queues: Queues::new(),
            detector: Detector::default(),
            levels: Levels::default(),
            last_interval: Interval::default(),
            bulk_capacity: BULK_CAPACITY_MIN,
            bulk_taken: 0,
            bulk_unreported: 0,
            reported: Load::default(),
            drill: None,
            is_stalled: false,
        }
    }
}

impl<T> Intake<T> {
    /// Returns the number of requests that wait.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.queues.interactive.length() + self.queues.bulk.length()
    }

    /// Returns `true` if the limits on memory allow another request of this kind, whatever its size.
    #[must_use]
    pub fn accepts(&self, is_bulk: bool) -> bool {
        let bytes = self.queues.interactive.bytes + self.queues.bulk.bytes;
        self.waiting() < usable(LINK_ITEMS_MAX, is_bulk) && bytes < usable(LINK_BYTES_MAX, is_bulk)
    }

    /// Adds a request that arrives at `now`. The caller asks [`Self::accepts`] first, unless nobody would repeat it.
    pub fn push(&mut self, request: T, ticket: Ticket, now: Monotonic) {
        self.queues.push(request, ticket, now);
    }

    /// Moves up to `limit` requests to `turn` with their times of arrival, in the order in which the worker has to handle them.
    pub fn take(&mut self, limit: usize, turn: &mut VecDeque<(T, Monotonic)>) {
        let before = self.queues.bulk.length();
        self.queues.take(limit, turn);
        let taken = before - self.queues.bulk.length();
        self.bulk_taken += taken;
        self.bulk_unreported += taken;
    }

    /// Measures the queues, and adjusts the level. It has to be called in each turn after [`Self::take`], also if the
    /// worker takes nothing, and at [`Self::deadline`]. Returns `true` if the edges need a new report of load and room.
    pub fn measure(&mut self, now: Monotonic) -> bool {
        self.drill.take_if(|(_, until)| *until <= now);
        let bulk = self.queues.bulk.backlog(now);
        let ended = self.detector.observe(self.queues.interactive.backlog(now), bulk, now);
        if let Some(interval) = ended {
            self.end_interval(interval, now);
        }
        let is_due = self.load() != self.reported
            || self.bulk_unreported >= self.bulk_capacity / REPORTS_PER_CAPACITY
            || (ended.is_some() && self.bulk_unreported + bulk.length > 0);
        if is_due {
            self.reported = self.load();
            self.bulk_unreported = 0;
        }
        is_due
    }

    /// Keeps the current interval from counting as overload, because the requests wait for the worker's start.
    pub fn excuse_interval(&mut self) {
        self.detector.excuse_interval();
    }

    fn end_interval(&mut self, interval: Interval, now: Monotonic) {
        let pressure = interval.interactive_pressure().or(interval.bulk_pressure(self.bulk_capacity));
        self.levels.update(pressure, now);
        self.last_interval = interval;
        let taken = std::mem::take(&mut self.bulk_taken) as u64;
        let latest = (taken * BULK_WAIT_MS_MAX / interval.duration_ms) as usize;
        self.bulk_capacity = self.bulk_capacity.midpoint(latest).clamp(BULK_CAPACITY_MIN, LINK_ITEMS_MAX / 2);
    }

    /// Returns the time by which [`Self::measure`] has to be called. `None` if an idle worker may sleep.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        let is_idle = self.waiting() + self.bulk_unreported == 0
            && self.status() == LoadStatus::default()
            && self.reported == Load::default();
        (!is_idle).then(|| self.detector.interval_end())
    }

    /// Returns the number of further bulk requests that can be taken in time. They may use half of the memory.
    #[must_use]
    pub fn room(&self) -> usize {
        let bulk = &self.queues.bulk;
        let average_bytes = bulk.bytes.checked_div(bulk.length()).unwrap_or(0);
        let by_bytes = (LINK_BYTES_MAX / 2).saturating_sub(bulk.bytes) / average_bytes.max(1);
        self.bulk_capacity.saturating_sub(bulk.length()).min(by_bytes)
    }

    /// Returns the measured load, or a forced one that is higher.
    #[must_use]
    pub fn load(&self) -> Load {
        let drill = self.drill.map_or(Level::Normal, |(level, _)| level);
        let forced = if self.is_stalled { Level::ShedsSends } else { drill };
        self.levels.load().higher(Load::forced(forced))
    }

    #[must_use]
    pub fn status(&self) -> LoadStatus {
        let saturated = |millis: u64| u32::try_from(millis).unwrap_or(u32::MAX);
        LoadStatus {
            load: self.load(),
            interactive_wait_ms: saturated(self.last_interval.interactive.wait_ms),
            bulk_wait_ms: saturated(self.last_interval.bulk.wait_ms),
            is_drill: self.drill.is_some(),
        }
    }

    /// Keeps the level at `level` or higher until the time `until`. [`Level::Normal`] ends an earlier order.
    pub fn force_level(&mut self, level: Level, until: Monotonic) {
        self.drill = (level != Level::Normal).then_some((level, until));
    }

    /// Sets whether the worker's storage has stalled. As long as it has, the sends of all users are refused.
    pub const fn set_stalled(&mut self, is_stalled: bool) {
        self.is_stalled = is_stalled;
    }

    #[must_use]
    pub const fn is_stalled(&self) -> bool {
        self.is_stalled
    }
}
