//! The load of a worker or an event loop, and the level of overload that follows from it. See `docs/internals/overload.md`.

use std::fmt;

use crate::limits::{BUSY_RETRY_AFTER_MS, OVERLOAD_RETRY_AFTER_MS_MAX};

/// Level of overload. Each level switches off what the lower ones do, and something in addition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Level {
    #[default]
    Normal = 0,
    /// Typing notices are dropped.
    ShedsTyping = 1,
    /// Presence is neither pushed nor read.
    ShedsPresence = 2,
    /// Receipts are sent late.
    DelaysReceipts = 3,
    /// Lists are refused, and so are histories, except a few pages from memory.
    ShedsReads = 4,
    /// The sends of a share of the users are refused.
    ShedsSends = 5,
}

impl Level {
    /// All levels, the lowest first.
    pub const ALL: [Self; 6] = [
        Self::Normal,
        Self::ShedsTyping,
        Self::ShedsPresence,
        Self::DelaysReceipts,
        Self::ShedsReads,
        Self::ShedsSends,
    ];

    /// Returns the number by which operators and clients know the level, from 0 to 5.
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    /// Returns the level with this number, or `None` if there is none.
    #[must_use]
    pub fn from_number(number: u8) -> Option<Self> {
        Self::ALL.get(usize::from(number)).copied()
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.number())
    }
}

/// The facts about a worker or an event loop by which an edge sheds requests. The default is the absence of overload.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    pub level: Level,
    /// Share of the users whose sends are refused, from 0 to 100. It is 0 below [`Level::ShedsSends`].
    pub refused_percent: u8,
    /// Measured waiting time in the queue that is behind, in milliseconds. 0 if none is.
    pub wait_ms: u32,
}

impl Load {
    /// Returns the load of a level that is forced, not measured. At [`Level::ShedsSends`] all users are refused.
    #[must_use]
    pub const fn forced(level: Level) -> Self {
        let refused_percent = if matches!(level, Level::ShedsSends) { 100 } else { 0 };
        Self { level, refused_percent, wait_ms: 0 }
    }

    /// Returns the load that has the higher value of both in each field.
    #[must_use]
    pub fn higher(self, other: Self) -> Self {
        Self {
            level: self.level.max(other.level),
            refused_percent: self.refused_percent.max(other.refused_percent),
            wait_ms: self.wait_ms.max(other.wait_ms),
        }
    }

    /// Returns the milliseconds after which a client should repeat a request that was shed.
    #[must_use]
    pub fn retry_after_ms(self) -> u32 {
        self.wait_ms.clamp(BUSY_RETRY_AFTER_MS, OVERLOAD_RETRY_AFTER_MS_MAX)
    }
}

/// The report of a core to its edges.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LoadReport {
    /// The highest load among the core's workers.
    pub load: Load,
    /// Number of further bulk requests that the core can take before they wait too long.
    pub room: u32,
}

impl LoadReport {
    /// The state that an edge assumes while it has no report.
    pub const IDLE: Self = Self { load: Load::forced(Level::Normal), room: u32::MAX };
}

/// The load of a worker, for operators.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LoadStatus {
    pub load: Load,
    /// Smallest waiting time in the interactive queue during the last interval, in milliseconds.
    pub interactive_wait_ms: u32,
    /// The same for the bulk queue.
    pub bulk_wait_ms: u32,
    /// `true` while an operator forces a level.
    pub is_drill: bool,
}
