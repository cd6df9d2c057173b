//! Reads the key log: finds the place where this device begins, then gets pages and ranges of large key events.

use std::ops::Range;

use bytes::Bytes;
use iris_e2ee::{EpochHeader, Slot};
use iris_types::keys::{
    KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, KeyRequest, ReadKeyEvent, ReadKeyLog,
};
use iris_types::limits::{KEY_CLOCK_SLACK_MS, KEY_EVENT_BYTES_MAX, KEY_EVENT_PART_BYTES, PAGE_ITEMS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::{ConversationId, KeyEventNumber, Seq, Target, UserId};

use super::halt::{Halt, Step};
use super::state::floors::KnownFloors;
use super::state::reading::Reading;
use super::state::record::Record;
use super::state::trusted::Trusted;
use super::state::{Conversation, Work};
use super::tag::Asked;
use crate::{Alarm, WaitReason};

const END: KeyEventNumber = KeyEventNumber(u64::MAX);

pub(super) const fn slot(conversation: ConversationId, event: &KeyEvent) -> Slot<'_> {
    Slot { conversation, number: event.number, kind: event.kind, author: &event.author }
}

pub(super) fn begins_epoch(event: &KeyEvent) -> bool {
    matches!(event.kind, KeyEventKind::CREATED | KeyEventKind::REKEYED)
}

/// Returns the bytes by which a device recognises a key event in its place. They include the time, because a change or a request
/// that is repeated after a restore has the same hash.
fn fingerprint(event: &KeyEvent) -> [u8; 32] {
    let mut bytes = event.hash;
    for (byte, time) in bytes.iter_mut().zip(event.at.0.to_be_bytes()) {
        *byte ^= time;
    }
    bytes
}

/// Returns `true` if a page lacks the key epoch behind `before` at which the device has chosen to begin.
fn has_lost_beginning(page: &KeyLogPage, before: KeyEventNumber) -> bool {
    let is_replaced = |event: &KeyEvent| Some(event.number) == before.next() && !begins_epoch(event);
    before > KeyEventNumber::ZERO && (page.last <= before || page.events.iter().any(is_replaced))
}

impl Conversation {
    /// Has the key log read to its end, by a request that is sent from now on.
    pub(super) fn read_key_log(&mut self) {
        self.reading.is_wanted = true;
        self.planning.ready = None;
        if !self.record.is_behind {
            self.change().is_behind = true;
        }
    }

    /// Follows the key log as far as it is known to go.
    pub(super) fn follow(&mut self, w: &mut Work<'_>) -> Step {
        if let Some(refusal) = self.refusal {
            return Err(Halt::Refused(refusal));
        }
        if w.cx.requests.is_server_old {
            return Err(Halt::Waits(WaitReason::NoKeys { user: w.me.clone() }));
        }
        w.users.own().ok_or(Halt::Waits(WaitReason::NotApproved))?;
        // After a start, the stored flag is all that is left of a read.
        let is_unread = self.record.followed.is_none() || self.record.is_behind;
        if is_unread && self.reading.since.is_none() && !self.reading.is_asked {
            self.read_key_log();
        }
        loop {
            if let Some(page) = self.reading.page.take() {
                (self.reading.is_asked, self.reading.since) = (false, Some(w.users.moment()));
                self.take_page(w, page);
            }
            while let Some(event) = self.reading.events.front().cloned() {
                self.apply(w, &event)?;
                let record = self.change();
                (record.followed, record.followed_after) =
                    (Some((event.number, fingerprint(&event))), event.seq);
                self.reading.events.pop_front();
                self.reading.ranges.clear();
                self.reading.heads.clear();
                (self.planning.ready, self.planning.poll_at, self.is_refused) = (None, None, false);
            }
            if self.reading.is_asked {
                return Err(Halt::Server);
            }
            if std::mem::take(&mut self.reading.is_wanted) {
                return Err(self.request_page(w));
            }
            if self.finish_reading(w) {
                return Ok(());
            }
        }
    }

    fn request_page(&mut self, w: &mut Work<'_>) -> Halt {
        let from = match self.record.followed {
            None => KeyLogFrom::UpTo(self.reading.search.unwrap_or(END)),
            // The page begins with the last known key event, which shows if the server still has the same key log.
            Some((last, _)) => KeyLogFrom::After(KeyEventNumber(last.0.saturating_sub(1))),
        };
        // A page has at least one key event, so it has to go on behind one that fills it.
        let from =
            self.reading.search.filter(|_| self.record.followed.is_some()).map_or(from, KeyLogFrom::After);
        self.reading.is_asked = true;
        let read = ReadKeyLog { target: self.target.clone(), from, limit: PAGE_ITEMS_MAX as u16 };
        self.request(w, Asked::Page, KeyRequest::ReadKeyLog(read))
    }

    fn take_page(&mut self, w: &mut Work<'_>, page: KeyLogPage) {
        self.take_undelivered(&page.undelivered);
        let is_continued = self.reading.search.is_some();
        // Version 0.2 has stored the hash alone.
        let begins_with = |(number, known): (KeyEventNumber, [u8; 32])| {
            let first = page.events.first();
            first.is_some_and(|it| it.number == number && [fingerprint(it), it.hash].contains(&known))
        };
        let followed = self.record.followed;
        match followed {
            None if !self.find_beginning(w, &page) => return,
            Some(known) if known.1 != [0; 32] && !is_continued && !begins_with(known) => {
                return self.begin_again(w);
            }
            Some((before, hash)) if hash == [0; 32] && !is_continued && has_lost_beginning(&page, before) => {
                return self.begin_again(w);
            }
            _ => {}
        }
        let (last, mut end) = (self.last(), self.last());
        for event in page.events.into_iter().skip_while(|event| event.number <= last) {
            if Some(event.number) != end.next() {
                break;
            }
            end = event.number;
            self.reading.events.push_back(event);
        }
        // A page that brings nothing is followed by one more, so that a server cannot keep the device reading.
        let goes_on = end < page.last && (end > last || !is_continued);
        self.reading.search = goes_on.then_some(end);
        self.reading.is_wanted |= goes_on;
    }

    /// Looks backwards for the newest key epoch that began before this device can have had a Welcome. Returns `false` if an
    /// earlier page is needed.
    fn find_beginning(&mut self, w: &Work<'_>, page: &KeyLogPage) -> bool {
        let listed_at =
            w.users.own().and_then(|own| own.list.listed_at(own.key.member())).unwrap_or_default();
        // A group's creator begins at the first admissions, because later ones have more users than the founders.
        let is_creator = self.trusted.as_ref().is_some_and(Trusted::awaits_first_admissions);
        let is_beginning = |event: &&KeyEvent| {
            let is_early = event.at.plus_millis(KEY_CLOCK_SLACK_MS) < listed_at
                || self.record.entered.is_some_and(|entered| event.seq < entered);
            is_early
                && !is_creator
                && begins_epoch(event)
                && EpochHeader::decode(slot(self.id, event), &event.head).is_ok()
        };
        let before = |event: &KeyEvent| KeyEventNumber(event.number.0.saturating_sub(1));
        let earlier = page.events.first().map(before).unwrap_or_default();
        let followed = match (page.events.iter().rev().find(is_beginning), page.events.last()) {
            (_, Some(last)) if page.created == KeyEventNumber::ZERO => {
                // Otherwise a removal by this user would count as hidden, and would cancel a later admission.
                let changes =
                    page.events.iter().filter(|event| event.kind == KeyEventKind::MEMBERSHIP_CHANGED);
                for event in changes {
                    self.entry_logged(event);
                    self.membership_changed(event);
                }
                (last.number, fingerprint(last))
            }
            (Some(beginning), _) => (before(beginning), [0; 32]),
            _ if earlier != KeyEventNumber::ZERO && earlier < self.reading.search.unwrap_or(END) => {
                (self.reading.search, self.reading.is_wanted) = (Some(earlier), true);
                return false;
            }
            _ => Default::default(),
        };
        self.change().followed = Some(followed);
        true
    }

    /// Returns `true` if the device has come to the end of the key log, and `false` if it has to read once more.
    fn finish_reading(&mut self, w: &mut Work<'_>) -> bool {
        if let Some(((named, seq), from)) = self.record.ahead.clone() {
            if named <= self.last() || is_planted(Bug::WithheldKeyEventIgnored) {
                self.change().ahead = None;
            } else if !self.is_refused {
                if std::mem::replace(&mut self.reading.awaited, named) != named {
                    // A replaced core may have answered with an old key log. Only the true owner gives an empty page.
                    self.reading.search = Some(self.last());
                    self.read_key_log();
                    return false;
                }
                // The first sync can still show that a restore has lost the message together with its key event.
                if w.users.has_inbox() {
                    self.report_fork(w, seq, &from);
                } else {
                    self.reading.is_fork_suspected = true;
                }
            }
        }
        if self.record.is_behind {
            self.change().is_behind = false;
            self.settle_departures(w);
        }
        if let (Some(trusted), Some(admissions)) = (&mut self.trusted, &self.admissions)
            && !std::mem::replace(&mut trusted.is_applied, true)
        {
            let is_unknown = |user: &&_| !trusted.admissions.users.contains_key(*user) && *user != w.me;
            let is_group = matches!(self.target, Target::Group(_));
            self.record
                .departed
                .extend(admissions.users.keys().filter(is_unknown).filter(|_| is_group).cloned());
            (self.unsaved.record, self.unsaved.admissions) = (true, true);
        }
        true
    }

    /// Raises one alarm for the messages whose authors have another key log than this device. It may lack a removal.
    pub(super) fn report_fork(&mut self, w: &mut Work<'_>, seq: Seq, from: &UserId) {
        if !std::mem::replace(&mut self.reading.is_fork_reported, true) {
            w.alarm(Alarm::TranscriptMismatch { conversation: self.id, seq, from: from.clone() });
        }
    }

    /// Begins again after the server has lost key events. The device keeps only what it knows of the admissions.
    fn begin_again(&mut self, w: &mut Work<'_>) {
        self.drop_secrets(w);
        self.check.has_lost = true;
        self.forget_box_search(w);
        self.forget_past();
        self.cancel_additions(w);
        self.expect_returns();
        self.distrust_marker_with_floor();
        w.users.forget_root_keys_of(self.id, &mut w.cx);
        let last = self.last().max(self.trusted.as_ref().map(|trusted| trusted.last).unwrap_or_default());
        let is_checked = self.trusted.as_ref().is_none_or(|trusted| trusted.is_applied);
        if let Some(mut admissions) = self.admissions.take().filter(|_| is_checked) {
            admissions.users.retain(|user, _| !self.record.departed.contains(user));
            self.trusted.iter().for_each(|trusted| trusted.limit(&mut admissions));
            self.trusted = Some(Trusted { admissions, last, is_applied: false, own_from: None });
        }
        if let Some(trusted) = &mut self.trusted {
            trusted.own_from = None;
        }
        self.floors.replace(KnownFloors::default());
        let old = std::mem::take(self.change());
        self.record = Record {
            encrypted_after: old.encrypted_after,
            allows_plain_text: old.allows_plain_text,
            unplaced: old.seen,
            // An old Welcome can bring the device back into a key epoch that a thief of its state knows.
            must_re_key: true,
            admitting: old.admitting,
            signed: old.signed,
            removed: old.removed,
            opens_history: old.opens_history,
            doubted: old.doubted,
            ..Record::default()
        };
        (self.reading, self.unsaved.admissions) = (Reading::default(), true);
        self.roster.forget();
        self.read_key_log();
    }

    /// Returns a range of the key event that is being applied. `None` if it does not have the range.
    pub(super) fn bytes(
        &self,
        w: &mut Work<'_>,
        event: &KeyEvent,
        range: Range<usize>,
    ) -> Step<Option<Bytes>> {
        let own = self.own_event.as_ref().filter(|own| own.is(event));
        let at_hand = own.map_or(&event.head, |own| &own.bytes);
        if range.end <= at_hand.len() {
            return Ok(Some(at_hand.slice(range)));
        }
        if range.end > KEY_EVENT_BYTES_MAX.min(event.length as usize) {
            return Ok(None);
        }
        let (mut pieces, mut halt) = (vec![at_hand.slice(range.start.min(at_hand.len())..)], None);
        for from in (range.start.max(at_hand.len())..range.end).step_by(KEY_EVENT_PART_BYTES) {
            let (length, from) = (KEY_EVENT_PART_BYTES.min(range.end - from) as u16, from as u32);
            if let Some(piece) = self.reading.ranges.get(&(event.number, from, length)) {
                pieces.push(piece.clone());
            } else {
                let read = ReadKeyEvent { target: self.target.clone(), number: event.number, from, length };
                halt = Some(self.request(
                    w,
                    Asked::Range(event.number, from, length),
                    KeyRequest::ReadKeyEvent(read),
                ));
            }
        }
        halt.map_or_else(
            || Ok(Some(Bytes::from(pieces.concat())).filter(|bytes| bytes.len() == range.len())),
            Err,
        )
    }

    /// Returns `true` if the key event `number` is the one that is being applied.
    pub(super) fn is_applying(&self, number: KeyEventNumber) -> bool {
        self.reading.events.front().is_some_and(|event| event.number == number)
    }

    /// Returns `true` if a read of the key log is wanted or on its way, or has brought key events that are not applied.
    pub(super) const fn is_following(&self) -> bool {
        self.record.is_behind
    }
}
