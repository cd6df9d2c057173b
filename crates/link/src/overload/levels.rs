//! Raises the level while a queue is behind, and lowers it afterwards.
//!
//! The queue says nothing about the work that is shed, so only a fall shows if the overload has ended. After each fall
//! that has come too early, the next one from that level waits longer.

use iris_server_limits::{
    LEVEL_HOLD_FACTOR, LEVEL_HOLD_MS_MAX, LEVEL_HOLD_MS_MIN, LEVEL_RELAPSE_MS, LEVEL_RISE_INTERVALS,
    REFUSED_GROWTH_PERCENT, REFUSED_PERCENT_MAX,
};
use iris_types::Monotonic;
use iris_types::load::{Level, Load};
use iris_types::planted::{Bug, is_planted};

use super::detector::Pressure;

/// The controller of one level.
#[derive(Debug, Default)]
pub(super) struct Levels {
    load: Load,
    /// Number of intervals in a row that have asked for a higher level.
    intervals_behind: u32,
    /// Length of the queue in the first of these intervals.
    first_length: usize,
    /// End of the last interval that has needed the current level.
    needed_at: Monotonic,
    /// State of each level, indexed by its number.
    holds: [Hold; Level::ALL.len()],
}

#[derive(Clone, Copy, Debug, Default)]
struct Hold {
    /// Milliseconds for which the level stays after it was last needed.
    duration_ms: u64,
    /// Time of the last fall from the level.
    left_at: Option<Monotonic>,
}

impl Levels {
    pub(super) const fn load(&self) -> Load {
        self.load
    }

    /// Processes an interval that ends at `now`. `pressure` is `None` if no queue was behind.
    pub(super) fn update(&mut self, pressure: Option<Pressure>, now: Monotonic) {
        let ceiling = pressure.map_or(Level::Normal, |pressure| pressure.ceiling);
        let wait_ms = pressure.map_or(0, |pressure| pressure.backlog.wait_ms);
        self.load.wait_ms = u32::try_from(wait_ms).unwrap_or(u32::MAX);
        match pressure {
            Some(pressure) if ceiling > self.load.level => self.count_behind(pressure.backlog.length, now),
            _ => self.intervals_behind = 0,
        }
        if self.load.level == Level::ShedsSends {
            self.adjust_refused(ceiling == Level::ShedsSends);
        }
        if ceiling >= self.load.level || self.load.refused_percent > 0 {
            self.needed_at = now;
        } else if now.millis_since(self.needed_at) >= self.hold().duration_ms {
            self.fall(now);
        }
    }

    /// Counts an interval that asks for a higher level. A queue that shrinks needs none, because it will soon be gone.
    fn count_behind(&mut self, length: usize, now: Monotonic) {
        if self.intervals_behind == 0 {
            self.first_length = length;
        }
        self.intervals_behind += 1;
        if self.intervals_behind == LEVEL_RISE_INTERVALS {
            self.intervals_behind = 0;
            if length >= self.first_length {
                self.rise(now);
            }
        }
    }

    fn rise(&mut self, now: Monotonic) {
        self.load.level = Level::from_number(self.load.level.number() + 1).unwrap_or(Level::ShedsSends);
        let hold = self.hold();
        let is_relapse = hold.left_at.is_some_and(|left_at| now.millis_since(left_at) <= LEVEL_RELAPSE_MS);
        hold.duration_ms = if is_relapse && !is_planted(Bug::LevelHoldConstant) {
            (hold.duration_ms * LEVEL_HOLD_FACTOR).min(LEVEL_HOLD_MS_MAX)
        } else {
            LEVEL_HOLD_MS_MIN
        };
    }

    fn fall(&mut self, now: Monotonic) {
        if is_planted(Bug::LevelNeverFalls) {
            return;
        }
        self.hold().left_at = Some(now);
        self.load.level = Level::from_number(self.load.level.number().saturating_sub(1)).unwrap_or_default();
        self.needed_at = now;
    }

    /// Refuses a part of the admitted users in addition if the queue `is_behind`, and otherwise admits one per cent more.
    fn adjust_refused(&mut self, is_behind: bool) {
        let refused = self.load.refused_percent;
        self.load.refused_percent = if is_behind {
            let admitted = u16::from(100 - refused);
            let more = (admitted * u16::from(REFUSED_GROWTH_PERCENT)).div_ceil(100);
            (refused + more as u8).min(REFUSED_PERCENT_MAX)
        } else {
            refused.saturating_sub(1)
        };
    }

    fn hold(&mut self) -> &mut Hold {
        &mut self.holds[usize::from(self.load.level.number())]
    }
}
