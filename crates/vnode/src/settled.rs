//! Settled time: the only time by which the server destroys data.
//!
//! It advances with the monotonic clock while the server runs, and is never later than the wall clock. Whatever the wall clock
//! gains on it, by a jump or while the server is stopped, is a *lead*. A lead is added once the wall clock has kept it for
//! [`iris_server_limits::SETTLING_MS`] of running. So a wrong clock that is corrected within that time destroys nothing.
//!
//! Layout: time · is behind 1 · for how long · number of leads · for each: size · wait so far · is suspect 1.

use bytes::BufMut;
use iris_server_limits::{CLOCK_GAP_MS, CLOCK_JUMP_MS, CLOCK_LEAD_MS_MIN, CLOCK_LEADS_MAX};
use iris_tables::Window;
use iris_types::Timestamp;

use crate::codec::{Malformed, Reader, put_varint};

/// A time that has certainly come. Only a [`SettledClock`] gives one, apart from the default, by which nothing has ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct SettledTime(Timestamp);

/// The source of [`SettledTime`]. It holds only durations of the monotonic clock, so another process can continue it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettledClock {
    /// The settled time, unless the wall clock is behind it.
    base: Timestamp,
    /// Leads of the wall clock over `base`. A later one is no smaller, and includes the earlier ones.
    leads: Vec<Lead>,
    /// Milliseconds since the wall clock has jumped back, if it has. `base` follows only when that has settled, too.
    behind_for_ms: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Lead {
    ms: u64,
    waited_ms: u64,
    /// `true` if it is too great for an ordinary stop or correction.
    is_suspect: bool,
}

/// A sign of a wrong wall clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockDoubt {
    Ahead,
    Behind,
}

impl SettledTime {
    #[must_use]
    pub const fn get(self) -> Timestamp {
        self.0
    }

    #[must_use]
    pub fn start_of_day(self) -> Self {
        Self(Window::of(self.0).start())
    }
}

impl SettledClock {
    /// Returns a clock for which the time `trusted` has settled.
    #[must_use]
    pub const fn new(trusted: Timestamp) -> Self {
        Self { base: trusted, leads: Vec::new(), behind_for_ms: None }
    }

    /// Returns the settled time while the wall clock shows `wall`.
    #[must_use]
    pub fn time(&self, wall: Timestamp) -> SettledTime {
        SettledTime(self.base.min(wall))
    }

    /// Takes a reading of the wall clock, after `run_ms` on the monotonic clock. A lead has to last for `settling_ms`.
    pub fn advance(&mut self, wall: Timestamp, run_ms: u64, settling_ms: u64) {
        self.base = self.base.plus_millis(run_ms);
        if self.is_behind(wall) && self.stay_behind(run_ms) < settling_ms {
            return;
        }
        for lead in &mut self.leads {
            lead.waited_ms = lead.waited_ms.saturating_add(run_ms);
        }
        self.follow(wall, CLOCK_JUMP_MS);
        while self.leads.first().is_some_and(|lead| lead.waited_ms >= settling_ms) {
            let settled_ms = self.leads.remove(0).ms;
            self.base = self.base.plus_millis(settled_ms);
            for lead in &mut self.leads {
                lead.ms = lead.ms.saturating_sub(settled_ms);
            }
        }
    }

    /// Takes the first reading after a stop.
    pub fn resume(&mut self, wall: Timestamp) {
        if self.is_behind(wall) {
            self.stay_behind(0);
        } else {
            self.follow(wall, CLOCK_GAP_MS);
        }
    }

    /// Takes the first reading for data of any age, such as a backup. Their lead waits like any other, but is not suspect.
    pub fn resume_old_data(&mut self, wall: Timestamp) {
        *self = Self::new(self.base);
        self.resume(wall);
        for lead in &mut self.leads {
            lead.is_suspect = false;
        }
    }

    #[must_use]
    pub fn doubt(&self) -> Option<ClockDoubt> {
        if self.behind_for_ms.is_some() {
            return Some(ClockDoubt::Behind);
        }
        self.leads.iter().any(|lead| lead.is_suspect).then_some(ClockDoubt::Ahead)
    }

    /// Returns the time that the wall clock would show without its suspect jumps.
    #[must_use]
    pub fn expected(&self) -> Timestamp {
        let ordinary = self.leads.iter().take_while(|lead| !lead.is_suspect).last();
        self.base.plus_millis(ordinary.map_or(0, |lead| lead.ms))
    }

    /// Returns for how many milliseconds the greatest jump or stop has waited to settle. `None` if none waits.
    #[must_use]
    pub fn waited_ms(&self) -> Option<u64> {
        let earlier = std::iter::once(0).chain(self.leads.iter().map(|lead| lead.ms));
        let greatest =
            self.leads.iter().zip(earlier).max_by_key(|(lead, earlier)| lead.ms.saturating_sub(*earlier));
        self.behind_for_ms.or(greatest.map(|(lead, _)| lead.waited_ms))
    }

    pub fn put(&self, bytes: &mut Vec<u8>) {
        put_varint(bytes, self.base.0);
        bytes.put_u8(self.behind_for_ms.is_some().into());
        put_varint(bytes, self.behind_for_ms.unwrap_or(0));
        put_varint(bytes, self.leads.len() as u64);
        for lead in &self.leads {
            put_varint(bytes, lead.ms);
            put_varint(bytes, lead.waited_ms);
            bytes.put_u8(lead.is_suspect.into());
        }
    }

    /// Reads what [`Self::put`] has written.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let mut clock = Self::new(Timestamp(reader.varint()?));
        clock.behind_for_ms = reader.flag()?.then_some(reader.varint()?);
        for _ in 0..reader.count()? {
            clock.leads.push(Lead {
                ms: reader.varint()?,
                waited_ms: reader.varint()?,
                is_suspect: reader.flag()?,
            });
        }
        Ok(clock)
    }

    fn is_behind(&self, wall: Timestamp) -> bool {
        self.expected().millis_since(wall) > CLOCK_JUMP_MS
    }

    /// Takes a reading that is behind, and returns for how long that has lasted. It may be the right one, so the leads have to
    /// wait anew.
    fn stay_behind(&mut self, run_ms: u64) -> u64 {
        for lead in &mut self.leads {
            lead.waited_ms = 0;
        }
        let lasted_ms = self.behind_for_ms.map_or(0, |ms| ms.saturating_add(run_ms));
        *self.behind_for_ms.insert(lasted_ms)
    }

    /// Cuts the leads down to what `wall` still shows, and adds a new one. That is suspect if it gains more than `usual_ms`.
    fn follow(&mut self, wall: Timestamp, usual_ms: u64) {
        self.base = self.base.min(wall);
        let ms = wall.millis_since(self.base);
        let count = self.leads.len();
        self.leads.retain(|lead| lead.ms.saturating_sub(ms) <= CLOCK_JUMP_MS);
        for lead in &mut self.leads {
            lead.ms = lead.ms.min(ms);
        }
        // A corrected clock shows the stops that its error has hidden.
        let is_corrected = self.behind_for_ms.take().is_some() || self.leads.len() < count;
        let usual_ms = if is_corrected { CLOCK_GAP_MS } else { usual_ms };
        let gain_ms = ms - self.leads.last().map_or(0, |lead| lead.ms);
        if gain_ms >= CLOCK_LEAD_MS_MIN {
            let replaced = if self.leads.len() >= CLOCK_LEADS_MAX { self.leads.pop() } else { None };
            let is_suspect = gain_ms > usual_ms || replaced.is_some_and(|lead| lead.is_suspect);
            self.leads.push(Lead { ms, waited_ms: 0, is_suspect });
        }
    }
}
