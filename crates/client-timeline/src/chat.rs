//! The state of one conversation: its line in the list, the ranges of history that the device has, and its timers.

use iris_types::limits::{ID_AHEAD_MS_MAX, TIMELINE_RANGES_MAX, TIMELINE_TIMERS_MAX};
use iris_types::{
    ConversationTitle, Flags, HistoryEntry, MembershipStatus, MessageId, Seq, Target, Timestamp,
};

use super::fields::record;

/// Milliseconds by which the time in an id may be later than the server's time. It is twice the server's limit, to be safe.
const ID_SKEW_MS: u64 = 2 * ID_AHEAD_MS_MAX;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Chat {
    pub(super) with: Target,
    pub(super) title: Option<ConversationTitle>,
    pub(super) standing: MembershipStatus,
    pub(super) flags: Flags,
    pub(super) read: Seq,
    pub(super) unread: u64,
    /// Greatest `seq` that is known to exist.
    pub(super) newest: u64,
    /// `true` if the inbox brings all messages behind `newest`.
    pub(super) has_end: bool,
    /// Greatest `seq` and latest time that an item has had.
    pub(super) last_item: (Seq, Timestamp),
    /// Ranges in which the device has all messages that the user may read. They ascend, and do not touch.
    pub(super) ranges: Vec<Range>,
    /// Signed changes of the timer, ascending by `seq`.
    timers: Vec<TimerChange>,
    /// Ranges that the server has lost by damage. They are not stored, because the damage may be repaired.
    pub(super) lost: Vec<Range>,
    /// `true` if the server has refused the history on this connection.
    pub(super) is_refused: bool,
}

/// The seqs from `first` to `last`, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Range {
    pub(super) first: u64,
    pub(super) last: u64,
    /// Time of its oldest message.
    pub(super) since: Timestamp,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct TimerChange {
    seq: Seq,
    /// Time in the id of the message, which is signed.
    at: Timestamp,
    lifetime: Option<u32>,
}

/// The newest part of the history that the device lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Hole {
    pub(super) first: u64,
    /// The `seq` behind it, `None` if the end of the conversation is unknown.
    pub(super) before: Option<u64>,
}

record!(Chat { with, title, standing, flags, read, unread, newest, has_end, last_item, ranges, timers; lost, is_refused });
record!(Range { first, last, since });
record!(TimerChange { seq, at, lifetime });

/// Returns `true` if a message that was written at `written` can have reached the end of this lifetime.
pub(super) fn has_run_out(written: Timestamp, lifetime: u32, now: Timestamp) -> bool {
    written.plus_millis(u64::from(lifetime) * 1_000) <= now.plus_millis(ID_SKEW_MS)
}

impl Chat {
    pub(super) fn new(with: Target) -> Self {
        let title =
            if let Target::User(user) = &with { Some(ConversationTitle::User(user.clone())) } else { None };
        Self {
            with,
            title,
            standing: MembershipStatus::Member,
            flags: Flags::default(),
            read: Seq::ZERO,
            unread: 0,
            newest: 0,
            has_end: false,
            last_item: Default::default(),
            ranges: Vec::new(),
            timers: Vec::new(),
            lost: Vec::new(),
            is_refused: false,
        }
    }

    /// Forgets all seqs, because the server was restored from a backup.
    pub(super) fn start_over(&mut self) {
        let title = self.title.take();
        *self = Self { title, standing: self.standing, flags: self.flags, ..Self::new(self.with.clone()) };
    }

    pub(super) fn has(&self, seq: Seq) -> bool {
        self.ranges.iter().any(|range| (range.first..=range.last).contains(&seq.0))
    }

    /// Records that the device has a range.
    pub(super) fn cover(&mut self, mut new: Range) {
        self.newest = self.newest.max(new.last);
        self.ranges.retain(|known| {
            let is_apart =
                known.last.saturating_add(1) < new.first || new.last.saturating_add(1) < known.first;
            if !is_apart {
                new = Range {
                    last: new.last.max(known.last),
                    ..if known.first <= new.first { *known } else { new }
                };
            }
            is_apart
        });
        let at = self.ranges.partition_point(|known| known.first < new.first);
        self.ranges.insert(at, new);
        if self.ranges.len() > TIMELINE_RANGES_MAX {
            self.ranges.remove(0);
        }
    }

    /// Returns the `seq` from which on the device has everything.
    pub(super) fn complete_from(&self) -> u64 {
        if !self.has_end {
            return u64::MAX;
        }
        self.complete_before(self.newest.saturating_add(1))
    }

    /// Returns the `seq` from which on the device has everything before `end`. Lost messages are no hole.
    pub(super) fn complete_before(&self, end: u64) -> u64 {
        let mut from = end;
        while let Some(range) = self.known().find(|it| it.first < from && from <= it.last.saturating_add(1)) {
            from = range.first;
        }
        from
    }

    /// Returns the `seq` up to which the device has everything after `start`. Lost messages are no hole.
    pub(super) fn complete_after(&self, start: u64) -> u64 {
        let mut to = start;
        while let Some(range) = self.known().find(|it| it.last > to && it.first <= to.saturating_add(1)) {
            to = range.last;
        }
        to
    }

    /// Returns the part of the history to fetch next, `None` if the device has all that it can get.
    pub(super) fn hole(&self) -> Option<Hole> {
        let from = self.complete_from();
        let first = self.known().map(|range| range.last).filter(|last| *last < from).max().unwrap_or(0) + 1;
        (from > 1 && !self.is_refused).then_some(Hole { first, before: self.has_end.then_some(from) })
    }

    /// Returns `true` if the device can fetch a message with this `seq` or a greater one.
    pub(super) fn lacks_from(&self, seq: u64) -> bool {
        self.hole().is_some() && self.complete_from() > seq
    }

    /// Returns the time from which on the device has everything, `None` if it lacks the newest message.
    pub(super) fn complete_since(&self) -> Option<Timestamp> {
        let from = self.complete_from();
        self.ranges.iter().find(|range| range.last >= from).map(|range| range.since)
    }

    /// Returns `true` if a message with this id can be in the history that the device lacks.
    pub(super) fn may_lack(&self, id: MessageId) -> bool {
        let earliest = id.timestamp().minus_millis(ID_SKEW_MS);
        self.hole().is_some() && self.complete_since().is_none_or(|since| since >= earliest)
    }

    /// Returns the number of messages that the device lacks at most. It is 0 only if there is nothing to fetch.
    pub(super) fn left(&self) -> u64 {
        let lacking =
            self.ranges.iter().fold(self.newest, |left, it| left.saturating_sub(it.last - it.first + 1));
        if self.hole().is_some() { lacking.max(1) } else { 0 }
    }

    pub(super) fn add_timer(&mut self, entry: &HistoryEntry, lifetime: Option<u32>) {
        if let Err(at) = self.timers.binary_search_by_key(&entry.seq, |timer| timer.seq) {
            self.timers.insert(at, TimerChange { seq: entry.seq, at: entry.id.timestamp(), lifetime });
        }
        if self.timers.len() > TIMELINE_TIMERS_MAX {
            self.timers.remove(0);
        }
    }

    /// Returns `true` if the timer was on when the message `seq` was sent, as far as the device knows.
    pub(super) fn had_timer_at(&self, seq: Seq) -> bool {
        self.timers.iter().rfind(|timer| timer.seq < seq).is_some_and(|timer| timer.lifetime.is_some())
    }

    /// Returns `true` if a signed timer explains a stub. Only ids date messages here, because the server chooses `sent_at`.
    pub(super) fn explains(&self, stub: &HistoryEntry, now: Timestamp) -> bool {
        let written = stub.id.timestamp();
        let mut timers = self.timers.iter().rev().filter(|timer| timer.seq < stub.seq);
        if !stub.body.attributes().quiet {
            let lifetime = timers.next().and_then(|timer| timer.lifetime);
            return lifetime.is_some_and(|lifetime| has_run_out(written, lifetime, now));
        }
        // An edit or a reaction ends with its target, which may be from the time of an earlier timer.
        let mut until = written;
        timers.any(|timer| {
            let replaced_at = std::mem::replace(&mut until, timer.at);
            timer.lifetime.is_some_and(|lifetime| {
                let last_end = replaced_at.plus_millis(u64::from(lifetime) * 1_000 + ID_SKEW_MS);
                has_run_out(timer.at, lifetime, now) && written <= last_end
            })
        })
    }

    fn known(&self) -> impl Iterator<Item = &Range> {
        self.ranges.iter().chain(&self.lost)
    }
}

#[cfg(test)]
mod tests {
    use iris_types::ConversationId;

    use super::*;

    fn range(first: u64, last: u64) -> Range {
        Range { first, last, since: Timestamp(first) }
    }

    #[test]
    fn holes_are_closed_from_the_end() {
        let mut chat = Chat::new(Target::Group(ConversationId([1; 16])));
        [range(8, 9), range(3, 4), range(12, 12)].into_iter().for_each(|range| chat.cover(range));
        assert_eq!(chat.hole().map(|hole| hole.before), Some(None));
        chat.has_end = true;
        assert_eq!((chat.hole(), chat.left()), (Some(Hole { first: 10, before: Some(12) }), 7));
        chat.cover(range(9, 11));
        assert_eq!(chat.ranges, [range(3, 4), range(8, 12)]);
        assert_eq!(chat.complete_since(), Some(Timestamp(8)));
        chat.lost.push(range(5, 7));
        assert_eq!(chat.hole(), Some(Hole { first: 1, before: Some(3) }));
        assert_eq!((chat.complete_before(10), chat.complete_after(2), chat.complete_after(1)), (3, 12, 1));
        chat.cover(range(1, 2));
        assert_eq!((chat.hole(), chat.left()), (None, 0));
    }
}
