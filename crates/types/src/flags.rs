//! The settings of a user for one conversation.

use crate::Timestamp;

/// Settings of a user for a conversation: bits, and the end of a mute.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Flags {
    bits: u8,
    /// Unix seconds at which [`Self::MUTED`] ends. 0 if it has no end, or is not set.
    mute_end: u32,
}

impl Flags {
    /// The user is not notified of new messages in the conversation.
    pub const MUTED: Self = Self::of(1);
    /// The conversation stays at the top of the user's conversation list.
    pub const PINNED: Self = Self::of(2);
    /// The conversation is archived: clients hide it from the main conversation list.
    pub const ARCHIVED: Self = Self::of(4);
    /// The user has blocked the other member of a direct conversation. Only [`crate::request::BlockUser`] changes it.
    pub const BLOCKED: Self = Self::of(8);
    /// While the conversation is muted, a mention of the user causes no notification either. Only a server that offers
    /// attributes lets [`crate::request::SetFlags`] change it.
    pub const MENTIONS_MUTED: Self = Self::of(16);
    /// The user has marked the conversation as unread. The read marker stays, and a client clears the flag when it opens the
    /// conversation. It needs a server of release 0.4.
    pub const MARKED_UNREAD: Self = Self::of(32);
    /// Flags that [`crate::request::SetFlags`] can change on every server.
    pub const SETTABLE: Self = Self::of(7);

    const fn of(bits: u8) -> Self {
        Self { bits, mute_end: 0 }
    }

    /// Returns `true` if these flags lack [`Self::BLOCKED`], which has a request of its own.
    #[must_use]
    pub const fn is_settable(self) -> bool {
        !self.has(Self::BLOCKED)
    }

    /// Returns `true` if these flags have something that a server before release 0.4 does not know.
    #[must_use]
    pub const fn is_later(self) -> bool {
        self.has(Self::MARKED_UNREAD) || self.mute_end != 0
    }

    /// Returns the flags with these bits. `None` if a bit without a meaning is set.
    #[must_use]
    pub const fn from_bits(bits: u8) -> Option<Self> {
        if bits < 64 { Some(Self::of(bits)) } else { None }
    }

    #[must_use]
    pub const fn bits(self) -> u8 {
        self.bits
    }

    /// Returns `true` if all bits of `other` are set. [`Self::at`] takes out a mute that has ended.
    #[must_use]
    pub const fn has(self, other: Self) -> bool {
        self.bits & other.bits == other.bits
    }

    /// Returns the flags with the bits in `mask` replaced by those of `values`. The end of a mute goes with its bit.
    #[must_use]
    pub const fn changed(self, mask: Self, values: Self) -> Self {
        Self {
            bits: self.bits & !mask.bits | values.bits & mask.bits,
            mute_end: if mask.has(Self::MUTED) { values.mute_end } else { self.mute_end },
        }
    }

    /// Returns the flags with a mute that ends at `end` by the server's clock, rounded up to a second. It needs a server of
    /// release 0.4.
    #[must_use]
    pub fn muted_until(self, end: Timestamp) -> Self {
        let mute_end = u32::try_from(end.0.div_ceil(1_000)).unwrap_or(u32::MAX).max(1);
        Self { bits: self.bits | Self::MUTED.bits, mute_end }
    }

    /// Returns the time at which the mute ends, `None` if there is no mute or it has no end.
    #[must_use]
    pub const fn mute_end(self) -> Option<Timestamp> {
        if self.mute_end == 0 { None } else { Some(Timestamp(self.mute_end as u64 * 1_000)) }
    }

    /// Returns the flags that are in force at `now`: without a mute that has ended.
    #[must_use]
    pub const fn at(self, now: Timestamp) -> Self {
        match self.mute_end() {
            Some(end) if end.0 <= now.0 => self.changed(Self::MUTED, Self::of(0)),
            _ => self,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn end_of_a_mute_goes_with_its_bit_and_with_no_other() {
        let none = Flags::default();
        let timed = Flags::PINNED.muted_until(Timestamp(4_001));
        assert_eq!((timed.bits(), timed.mute_end()), (3, Some(Timestamp(5_000))));
        assert_eq!(timed.changed(Flags::PINNED, none), none.muted_until(Timestamp(5_000)));
        assert_eq!(timed.changed(Flags::MUTED, Flags::MUTED).mute_end(), None);
        assert_eq!(timed.changed(Flags::MUTED, none), Flags::PINNED);
        assert_eq!(none.changed(Flags::PINNED, timed), Flags::PINNED);
    }

    #[test]
    fn mute_ends_at_its_time_and_never_without_one() {
        let timed = Flags::PINNED.muted_until(Timestamp(5_000));
        assert_eq!([timed.at(Timestamp(4_999)), timed.at(Timestamp(5_000))], [timed, Flags::PINNED]);
        assert_eq!(Flags::MUTED.at(Timestamp(u64::MAX)), Flags::MUTED);
        assert_eq!(Flags::PINNED.muted_until(Timestamp(0)).at(Timestamp(1_000)), Flags::PINNED);
        assert!(Flags::MUTED.muted_until(Timestamp(u64::MAX)).at(Timestamp(1 << 41)).has(Flags::MUTED));
    }
}
