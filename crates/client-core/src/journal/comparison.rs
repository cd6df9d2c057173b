//! Compares the journal of one conversation with its history, and reads as little of that as it can.
//!
//! A restore loses the end of a history. So the comparison first looks at the places that the server has acknowledged, the newest
//! first, and stops at an *anchor*: an entry from before the restore that is still in its place. It then searches the newest pages
//! for the entries that were not in their places, because they may have been repeated already.

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::request::{HistoryFrom, HistoryPage, ReadHistory};
use iris_types::{BodyKind, Change, HistoryEntry, Offset, Seq, Target, Timestamp, UserId};

use super::departures::Movement;
use super::place::Place;
use crate::MessageNumber;

/// A message or a departure that the server has acknowledged.
#[derive(Clone, Debug)]
pub(super) struct Sought {
    pub(super) subject: Subject,
    pub(super) author: UserId,
    pub(super) place: Place,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Message(MessageNumber),
    /// The departure of a user, with the time after which a join of that user is a return.
    Departure(UserId, Timestamp),
}

#[derive(Debug, Default)]
pub(super) struct Comparison {
    /// Entries at whose places the comparison has yet to look, ascending by `seq`.
    unchecked: Vec<Sought>,
    /// Entries that were not in their places. In the end, these are the ones that the history lacks.
    pub(super) missing: Vec<Sought>,
    /// Entries that the history has in another place, each with its new `seq` and time.
    pub(super) moved: Vec<(Sought, Seq, Timestamp)>,
    /// Users whose departure the history lacks, but who have joined again since.
    pub(super) returned: Vec<UserId>,
    /// Time of the newest change by which somebody has become a member, as far as the search has read.
    pub(super) last_join: Timestamp,
    /// Entries of which the device has learnt before this inbox entry are from before the restore.
    anchors_before: Offset,
    /// `true` if a restore is only suspected.
    is_suspicion: bool,
    /// The `seq` before which the search goes on, `None` if it has not begun.
    search_before: Option<Seq>,
    has_read: bool,
    is_over: bool,
}

impl Sought {
    fn is(&self, entry: &HistoryEntry) -> bool {
        self.place.id == entry.id && self.author == entry.from
    }

    /// Returns `true` for a message behind its author's departure: a statement that takes one back, which the author's history and
    /// inbox do not show.
    fn is_hidden_in(&self, page: &HistoryPage) -> bool {
        let last_shown = page.entries.iter().rfind(|entry| entry.seq <= self.place.seq);
        let before = last_shown.filter(|entry| entry.seq < self.place.seq);
        let movement = before.and_then(|it| Movement::of(Change::from_body(&it.body).ok()?, &it.from));
        matches!(self.subject, Subject::Message(_))
            && matches!(movement, Some(Movement::Out(user)) if user == self.author)
    }
}

impl Comparison {
    /// `displaced` are entries that an earlier comparison has not found in their places.
    pub(super) fn new(
        sought: Vec<Sought>,
        displaced: Vec<Sought>,
        anchors_before: Offset,
        is_suspicion: bool,
    ) -> Self {
        let mut unchecked: Vec<Sought> = Vec::new();
        for entry in sought {
            // Most come in their order.
            unchecked.insert(unchecked.partition_point(|other| other.place.seq <= entry.place.seq), entry);
        }
        Self { unchecked, missing: displaced, anchors_before, is_suspicion, ..Self::default() }
    }

    /// Returns the request for the next page, `None` if the comparison has ended.
    pub(super) fn request(&self, with: &Target) -> Option<ReadHistory> {
        let from = match (self.unchecked.last(), self.search_before) {
            (Some(newest), _) => newest.place.seq.next().map_or(HistoryFrom::Latest, HistoryFrom::Before),
            _ if self.missing.is_empty() || self.is_over => return None,
            (None, before) => before.map_or(HistoryFrom::Latest, HistoryFrom::Before),
        };
        // Most conversations have lost nothing, which one entry shows.
        let limit = if self.has_read { PAGE_ITEMS_MAX as u16 } else { 1 };
        Some(ReadHistory { with: with.clone(), from, limit })
    }

    /// Processes the answer to [`Self::request`].
    pub(super) fn take_page(&mut self, page: &HistoryPage) {
        self.has_read = true;
        // The `seq` before which the history goes on.
        let first = page.entries.first().filter(|_| page.more);
        match self.unchecked.last() {
            Some(newest) => {
                self.check_places(page, first.map_or(Seq::ZERO, |it| it.seq).min(newest.place.seq))
            }
            None => self.search(page, first),
        }
    }

    /// Ends the comparison because the server refuses the history, as it does for a group that it has lost.
    pub(super) fn refused(&mut self) {
        self.missing.append(&mut self.unchecked);
        self.is_over = true;
    }

    /// Looks at the places from the `seq` `first` on.
    fn check_places(&mut self, page: &HistoryPage, first: Seq) {
        let mut anchor = Seq::ZERO;
        while let Some(sought) = self.unchecked.pop_if(|sought| sought.place.seq >= first) {
            let found = page.entries.iter().find(|entry| entry.seq == sought.place.seq);
            // Damage on the server is no restore, and the entry has lost its id.
            if found.is_some_and(|entry| entry.body.kind() == BodyKind::UNREADABLE) {
                continue;
            }
            if self.is_suspicion && sought.is_hidden_in(page) {
                continue;
            }
            let Some(entry) = found.filter(|entry| sought.is(entry)) else {
                self.missing.push(sought);
                continue;
            };
            // A copy of this device can have sent the message again into the same place. Only the time shows that.
            if sought.place.after_entry < self.anchors_before && entry.sent_at == sought.place.sent_at {
                anchor = anchor.max(sought.place.seq);
            }
        }
        self.unchecked.retain(|sought| sought.place.seq >= anchor);
    }

    /// Searches a page for the missing entries. `first` is its first entry, if the history has earlier ones.
    fn search(&mut self, page: &HistoryPage, first: Option<&HistoryEntry>) {
        for entry in &page.entries {
            let found = self.missing.extract_if(.., |sought| sought.is(entry));
            self.moved.extend(found.map(|sought| (sought, entry.seq, entry.sent_at)));
            let change = Change::from_body(&entry.body).ok();
            if let Some(Movement::In(user)) = change.and_then(|change| Movement::of(change, &entry.from)) {
                self.joined(user, entry.sent_at);
            }
        }
        // A repetition is later than the first acknowledgement.
        let goes_on = first.is_some_and(|first| {
            self.search_before.is_none_or(|before| first.seq < before)
                && self.missing.iter().any(|sought| sought.place.sent_at <= first.sent_at)
        });
        self.search_before = first.map(|first| first.seq);
        self.is_over = !goes_on;
    }

    fn joined(&mut self, user: UserId, at: Timestamp) {
        self.last_join = self.last_join.max(at);
        let is_undone = |it: &Sought| matches!(&it.subject, Subject::Departure(of, latest) if *of == user && *latest < at);
        if let Some(index) = self.missing.iter().position(is_undone) {
            self.missing.swap_remove(index);
            self.returned.push(user);
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{ConversationId, MessageId};

    use super::*;

    /// Compares Bob's message 12 with a history that ends with his change 11. Returns `true` if the message is missing.
    fn misses_message_behind(change: &Change, is_suspicion: bool) -> bool {
        let bob = UserId::new("bob").unwrap();
        let id = |number| MessageId::from_parts(Timestamp(1), [number; 10]);
        let place = Place { id: id(12), seq: Seq(12), sent_at: Timestamp(2), after_entry: Offset(5) };
        let sought = Sought { subject: Subject::Message(MessageNumber(1)), author: bob.clone(), place };
        let entry = HistoryEntry {
            seq: Seq(11),
            id: id(11),
            from: bob,
            sent_at: Timestamp(1),
            body: change.to_body(),
        };
        let page = HistoryPage { conversation: ConversationId([1; 16]), entries: vec![entry], more: true };
        let mut comparison = Comparison::new(vec![sought], Vec::new(), Offset(5), is_suspicion);
        comparison.take_page(&page);
        !comparison.missing.is_empty()
    }

    #[test]
    fn message_that_has_got_its_old_place_at_another_time_proves_nothing_about_earlier_ones() {
        let bob = UserId::new("bob").unwrap();
        let id = |seq| MessageId::from_parts(Timestamp(1), [seq; 10]);
        let sought = |seq: u8| Sought {
            subject: Subject::Message(MessageNumber(seq.into())),
            author: bob.clone(),
            place: Place { id: id(seq), seq: Seq(seq.into()), sent_at: Timestamp(2), after_entry: Offset(4) },
        };
        for (sent_at, goes_on) in [(Timestamp(2), false), (Timestamp(3), true)] {
            let body = Change::Joined.to_body();
            let entry = HistoryEntry { seq: Seq(2), id: id(2), from: bob.clone(), sent_at, body };
            let page =
                HistoryPage { conversation: ConversationId([1; 16]), entries: vec![entry], more: true };
            let mut comparison = Comparison::new(vec![sought(1), sought(2)], Vec::new(), Offset(5), false);
            comparison.take_page(&page);
            assert_eq!(comparison.request(&Target::User(bob.clone())).is_some(), goes_on);
        }
    }

    #[test]
    fn statement_of_a_former_member_is_no_sign_of_a_restore_but_is_repeated_after_one() {
        assert!(!misses_message_behind(&Change::Left(None), true));
        assert!(misses_message_behind(&Change::Left(None), false));
        assert!(misses_message_behind(&Change::Joined, true));
    }
}
