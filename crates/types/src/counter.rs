//! Counters and times. Each has a type of its own, so that they cannot be confused.

use std::fmt;

macro_rules! counter {
    ($(#[$doc:meta])* $name:ident($inner:ty)) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub $inner);

        impl $name {
            /// Zero. The first real value is 1.
            pub const ZERO: Self = Self(0);

            /// Returns the value plus one. `None` if that would overflow.
            #[must_use]
            pub const fn next(self) -> Option<Self> {
                match self.0.checked_add(1) {
                    Some(value) => Some(Self(value)),
                    None => None,
                }
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({})", stringify!($name), self.0)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}", self.0)
            }
        }
    };
}

counter! {
    /// Place of a message in its conversation. The first is 1, and there are no holes.
    Seq(u64)
}
counter! {
    /// Place of an entry in a user's inbox. The first is 1, and there are no holes. 0 stands for no entry.
    Offset(u64)
}

impl Offset {
    /// Returns the offset with which an era of the inboxes begins. It has no entry.
    #[must_use]
    pub const fn of_era(era: u16) -> Self {
        Self(era as u64 * crate::limits::ERA_OFFSETS)
    }

    /// Returns the offset with which the era of this one has begun.
    #[must_use]
    pub const fn era_start(self) -> Self {
        Self(self.0 - self.0 % crate::limits::ERA_OFFSETS)
    }
}

counter! {
    /// Place of a chunk in a commit log, or of a forward in a stream. The first is 1, and there are no holes.
    Position(u64)
}
counter! {
    /// Number that grows each time a vnode gets a new owner. Its upper 16 bits are the generation.
    Epoch(u64)
}

impl Epoch {
    /// Number of low bits, which count the changes of the vnode's owner.
    pub const COUNT_BITS: u32 = 48;

    /// Returns the generation of the data in which a vnode has got this epoch. It grows with each restore.
    #[must_use]
    pub const fn generation(self) -> u16 {
        (self.0 >> Self::COUNT_BITS) as u16
    }
}

counter! {
    /// Place of a key event in the key log of its conversation. The first is 1. 0 stands for no key event.
    KeyEventNumber(u64)
}
counter! {
    /// Id of a vnode, counted from 0. A vnode holds a part of all users and conversations.
    VnodeId(u16)
}

counter! {
    /// Number of a cell, counted from 0. A cell is one storage engine with its own vnodes.
    CellId(u16)
}

/// Time in milliseconds since 1970-01-01 UTC. Crates without input and output never read the clock, but get the time as
/// an argument.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp(pub u64);

impl Timestamp {
    /// Returns the milliseconds from `earlier` to `self`, 0 if `earlier` is later.
    #[must_use]
    pub const fn millis_since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }

    #[must_use]
    pub const fn plus_millis(self, millis: u64) -> Self {
        Self(self.0.saturating_add(millis))
    }

    #[must_use]
    pub const fn minus_millis(self, millis: u64) -> Self {
        Self(self.0.saturating_sub(millis))
    }
}

/// A reading of the monotonic clock in milliseconds, used for deadlines and timeouts. Unlike a `Timestamp` it never
/// goes back. Values from different processes cannot be compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Monotonic(pub u64);

impl Monotonic {
    /// The earliest value of the monotonic clock.
    pub const ZERO: Self = Self(0);

    #[must_use]
    pub const fn plus_millis(self, millis: u64) -> Self {
        Self(self.0.saturating_add(millis))
    }

    /// Returns the milliseconds from `earlier` to `self`, 0 if `earlier` is later.
    #[must_use]
    pub const fn millis_since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}
