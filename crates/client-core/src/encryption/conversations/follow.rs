//! Reads the key log: finds the place where this device begins, then gets pages and ranges of large key events.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

use bytes::Bytes;
use iris_e2ee::{EpochHeader, RootKey, Slot};
use iris_types::keys::{
    KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, KeyRequest, ReadKeyEvent, ReadKeyLog,
};
use iris_types::limits::{KEY_CLOCK_SLACK_MS, KEY_EVENT_BYTES_MAX, KEY_EVENT_PART_BYTES, PAGE_ITEMS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::{ConversationId, KeyEventNumber, Seq, Target, UserId};

use super::Asked;
use super::grants::GrantCheck;
use super::state::{Conversation, Halt, Record, Step, Trusted, Work};
use crate::encryption::users::{Lookup, Moment};
use crate::{Alarm, WaitReason};

const END: KeyEventNumber = KeyEventNumber(u64::MAX);

/// Progress of reading a key log.
#[derive(Debug, Default)]
pub(super) struct Reading {
    /// `true` if a read has to begin, after the one that is on its way.
    is_wanted: bool,
    is_asked: bool,
    /// `true` if the server has refused a read for good.
    pub(super) is_refused: bool,
    /// The page that has arrived, and was not looked at.
    pub(super) page: Option<KeyLogPage>,
    /// Time at which the last page was looked at. A device list that was read since has all devices in it.
    pub(super) since: Option<Moment>,
    events: VecDeque<KeyEvent>,
    /// Ranges of the key event that is being applied or checked, by its number, start and length.
    pub(super) ranges: BTreeMap<(KeyEventNumber, u32, u16), Bytes>,
    /// The users of the admissions at which the device has begun. The answer to a group's creation can come after them.
    pub(super) first_users: Option<Vec<UserId>>,
    pub(super) grants: Option<GrantCheck>,
    /// Earlier key events that prove the root keys in the first of `events`. `None` if the server has not returned one.
    pub(super) heads: BTreeMap<KeyEventNumber, Option<KeyEvent>>,
    /// The key event at which the search for the beginning goes on.
    search: Option<KeyEventNumber>,
    /// The newest root key in the key backup that a device has vouched for, until the key log has reached it.
    pub(super) anchor: Option<RootKey>,
    /// The key event up to which the search for the anchor goes on.
    anchor_search: Option<KeyEventNumber>,
    has_read_for_anchor: bool,
    /// The key event for which the key log was read once more, because a message has named it.
    awaited: KeyEventNumber,
    /// `true` once an alarm has said that a message belongs to another key log.
    is_fork_reported: bool,
}

pub(super) const fn slot(conversation: ConversationId, event: &KeyEvent) -> Slot<'_> {
    Slot { conversation, number: event.number, kind: event.kind, author: &event.author }
}

pub(super) fn begins_epoch(event: &KeyEvent) -> bool {
    matches!(event.kind, KeyEventKind::CREATED | KeyEventKind::REKEYED)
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
        let anchored = self.find_anchor(w);
        loop {
            if anchored.is_ok()
                && let Some(page) = self.reading.page.take()
            {
                (self.reading.is_asked, self.reading.since) = (false, Some(w.users.moment()));
                self.take_page(w, page);
            }
            while let Some(event) = self.reading.events.front().cloned() {
                self.apply(w, &event)?;
                let record = self.change();
                (record.followed, record.followed_after) = (Some((event.number, event.hash)), event.seq);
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
            anchored.clone()?;
            if self.finish_reading(w) {
                return Ok(());
            }
        }
    }

    fn find_anchor(&mut self, w: &mut Work<'_>) -> Step {
        if self.record.is_anchored || self.reading.anchor.is_some() {
            return Ok(());
        }
        let since = self.reading.since.unwrap_or(Moment::START);
        let anchor = loop {
            match w.users.root_key(self.id, self.reading.anchor_search.unwrap_or(END), since, &mut w.cx) {
                Lookup::Pending => return Err(Halt::Server),
                Lookup::Found(root) if root.is_vouched() => break Some(root),
                Lookup::Found(root) if root.key_event() > KeyEventNumber::ZERO => {
                    self.reading.anchor_search = Some(KeyEventNumber(root.key_event().0 - 1));
                }
                Lookup::Found(_) | Lookup::Missing => break None,
            }
        };
        (self.reading.anchor_search, self.reading.has_read_for_anchor) = (None, false);
        if anchor.as_ref().is_some_and(|root| self.known_roots.is_in_key_log(root)) {
            self.confirm();
        }
        self.reading.anchor = anchor.filter(|root| root.key_event() > self.last());
        self.change().is_anchored = self.reading.anchor.is_none();
        Ok(())
    }

    /// Lets an unconfirmed device read the key backup again, because another one may have vouched for a root key since.
    pub(super) fn search_anchor_again(&mut self) {
        if !self.readers.is_confirmed && matches!(self.target, Target::Group(_)) {
            self.change().is_anchored = false;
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
        let is_continued = self.reading.search.is_some();
        let (followed, first) = (self.record.followed, page.events.first().map(|it| (it.number, it.hash)));
        match followed {
            None if !self.find_beginning(w, &page) => return,
            Some(known) if known.1 != [0; 32] && !is_continued && first != Some(known) => {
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

    /// Looks backwards for the newest key epoch that began before this device can have had a Welcome, and that can confirm
    /// the admissions: it is not after the anchor, or has a trusted author. Returns `false` if an earlier page is needed.
    fn find_beginning(&mut self, w: &Work<'_>, page: &KeyLogPage) -> bool {
        let listed_at =
            w.users.own().and_then(|own| own.list.listed_at(own.key.member())).unwrap_or_default();
        let is_confirmed = self.is_confirmed(w);
        let can_confirm = |event: &KeyEvent| match &self.reading.anchor {
            Some(anchor) => event.number <= anchor.key_event(),
            None => is_confirmed || self.trusts_signer(w, &event.author),
        };
        // A group's creator begins at the first admissions, because later ones have more users than the founders.
        let is_creator = self.trusted.as_ref().is_some_and(Trusted::awaits_first_admissions);
        let is_beginning = |event: &&KeyEvent| {
            let is_early = event.at.plus_millis(KEY_CLOCK_SLACK_MS) < listed_at
                || self.record.entered.is_some_and(|entered| event.seq < entered);
            is_early
                && !is_creator
                && can_confirm(event)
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
                changes.for_each(|event| self.membership_changed(event));
                (last.number, last.hash)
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
        if let Some(anchor) = &self.reading.anchor {
            // Another device of the user may have added the root key after the page was read.
            if !std::mem::replace(&mut self.reading.has_read_for_anchor, true) {
                self.reading.is_wanted = true;
                return false;
            }
            let (number, author) = (anchor.key_event(), w.me.clone());
            w.alarm(Alarm::InvalidKeyEvent { conversation: self.id, number, author });
            self.distrust(w);
        }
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
                self.report_fork(w, seq, &from);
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
        self.suspect();
        if !std::mem::replace(&mut self.reading.is_fork_reported, true) {
            w.alarm(Alarm::TranscriptMismatch { conversation: self.id, seq, from: from.clone() });
        }
    }

    /// Trusts no admission of a key log that contradicts the key backup.
    pub(super) fn distrust(&mut self, w: &Work<'_>) {
        let last = self.reading.anchor.take().map(|anchor| anchor.key_event()).unwrap_or_default();
        let mut trusted = Trusted { last, ..Trusted::default() };
        trusted.admissions.users.entry(w.me.clone()).or_default();
        (self.trusted, self.unsaved.admissions) = (Some(trusted), true);
        self.change().is_anchored = true;
        self.suspect();
        self.confirm();
    }

    /// Begins again after the server has lost key events. The device keeps only what it knows of confirmed admissions.
    fn begin_again(&mut self, w: &mut Work<'_>) {
        self.drop_secrets(w);
        self.suspect();
        self.check.has_lost = true;
        self.unproven_roots.extend(w.users.doubt_root_keys_of(self.id, &mut w.cx));
        if !self.is_confirmed(w) {
            (self.admissions, self.known_roots, self.readers.signers) = Default::default();
            self.search_anchor_again();
        }
        let last = self.last().max(self.trusted.as_ref().map(|trusted| trusted.last).unwrap_or_default());
        let is_checked = self.trusted.as_ref().is_none_or(|trusted| trusted.is_applied);
        if let Some(mut admissions) = self.admissions.take().filter(|_| is_checked) {
            admissions.users.retain(|user, _| !self.record.departed.contains(user));
            self.trusted.iter().for_each(|trusted| trusted.limit(&mut admissions));
            self.trusted = Some(Trusted { admissions, last, is_applied: false });
        }
        let old = std::mem::take(self.change());
        self.record = Record {
            is_anchored: old.is_anchored,
            entered: old.entered,
            encrypted_after: old.encrypted_after,
            allows_plain_text: old.allows_plain_text,
            unplaced: old.seen,
            // An old Welcome can bring the device back into a key epoch that a thief of its state knows.
            must_re_key: true,
            admitting: old.admitting,
            signed: old.signed,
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
