//! The progress of the reads of a key log: of new key events, of earlier ones, and of those that a check needs.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use iris_e2ee::{Admissions, ListMark, RootKey};
use iris_types::keys::{KeyEvent, KeyLogPage};
use iris_types::limits::{EARLIER_KEY_EVENTS_MAX, EARLIER_KEY_EVENTS_PAGE};
use iris_types::{KeyEventNumber, UserId};

use super::floors::KnownFloors;
use super::opening::{has_marker, open_from};
use crate::users::Moment;

/// Progress of reading a key log.
#[derive(Debug, Default)]
pub(crate) struct Reading {
    /// `true` if a read has to begin, after the one that is on its way.
    pub(crate) is_wanted: bool,
    pub(crate) is_asked: bool,
    /// `true` if the server has refused a read for good.
    pub(crate) is_refused: bool,
    /// The page that has arrived, and was not looked at.
    pub(crate) page: Option<KeyLogPage>,
    /// Time at which the last page was looked at. A device list that was read since has all devices in it.
    pub(crate) since: Option<Moment>,
    pub(crate) events: VecDeque<KeyEvent>,
    /// Ranges of the key event that is being applied or checked, by its number, start and length.
    pub(crate) ranges: BTreeMap<(KeyEventNumber, u32, u16), Bytes>,
    /// The users of the admissions at which the device has begun. The answer to a group's creation can come after them.
    pub(crate) first_users: Option<Vec<UserId>>,
    /// Users whom a trusted member admits in a replaced key log, by key events that can be from before the device began.
    pub(crate) early_users: BTreeSet<UserId>,
    pub(crate) grants: Option<GrantCheck>,
    pub(crate) replay: Replay,
    pub(crate) earlier: EarlierEvents,
    /// Earlier key events that prove the root keys in the first of `events`. `None` if the server has not returned one.
    pub(crate) heads: BTreeMap<KeyEventNumber, Option<KeyEvent>>,
    /// The key event at which the search for the beginning goes on.
    pub(crate) search: Option<KeyEventNumber>,
    /// The key event for which the key log was read once more, because a message has named it.
    pub(crate) awaited: KeyEventNumber,
    /// `true` if the key log lacks a key event that a message has named, and the alarm waits for the first sync.
    pub(crate) is_fork_suspected: bool,
    /// `true` once an alarm has said that a message belongs to another key log.
    pub(crate) is_fork_reported: bool,
}

/// The earlier key events that were read last. They are not stored.
#[derive(Debug, Default)]
pub(crate) struct EarlierEvents {
    /// The latest read last, with `None` for one that the server withholds. A head grows until it has the admissions.
    pub(crate) events: VecDeque<(KeyEventNumber, Option<KeyEvent>)>,
    /// The key event up to which the key log has no `CREATED`.
    pub(crate) searched: KeyEventNumber,
}

impl EarlierEvents {
    /// Takes the key events from `first` on. There are none after a refusal.
    pub(crate) fn take_page(&mut self, first: KeyEventNumber, events: Vec<KeyEvent>) {
        for event in events.into_iter().take(EARLIER_KEY_EVENTS_PAGE.into()) {
            self.insert(event.number, Some(event));
        }
        self.insert(first, None);
    }

    /// Takes the bytes of a key event from the position `from` on. They are empty after a refusal.
    pub(crate) fn take_bytes(&mut self, number: KeyEventNumber, from: u32, bytes: &[u8]) {
        let Some((_, place)) = self.events.iter_mut().find(|(known, _)| *known == number) else {
            return; // The key event has made room for others, and is read again.
        };
        match place {
            Some(event) if event.head.len() != from as usize => {}
            Some(event) if !bytes.is_empty() => event.head = [&event.head[..], bytes].concat().into(),
            _ => *place = None,
        }
    }

    fn insert(&mut self, number: KeyEventNumber, event: Option<KeyEvent>) {
        if self.events.iter().all(|(known, _)| *known != number) {
            if self.events.len() >= EARLIER_KEY_EVENTS_MAX {
                self.events.pop_front();
            }
            self.events.push_back((number, event));
        }
    }
}

/// A second read of the key log, forwards.
#[derive(Debug, Default)]
pub(crate) struct Walk {
    /// The last key event that was checked.
    pub(crate) after: KeyEventNumber,
    pub(crate) events: VecDeque<KeyEvent>,
    /// `true` if the server shows no further key event.
    pub(crate) is_cut: bool,
    /// The admissions that valid key events have led to, and their floors.
    pub(crate) admissions: Option<Admissions>,
    pub(crate) floors: KnownFloors,
}

impl Walk {
    /// Takes the key events that follow `after`. There are none after a refusal.
    pub(crate) fn take_page(&mut self, after: KeyEventNumber, events: Vec<KeyEvent>) {
        if after != self.after || !self.events.is_empty() {
            return; // The page was for an earlier walk.
        }
        let numbers = std::iter::successors(after.next(), |number| number.next());
        let events = events.into_iter().zip(numbers);
        self.events = events.map_while(|(event, number)| (event.number == number).then_some(event)).collect();
        self.is_cut = self.events.is_empty();
    }

    pub(crate) fn is_at(&self, number: KeyEventNumber) -> bool {
        self.events.front().is_some_and(|event| event.number == number)
    }

    pub(crate) fn advance(&mut self) {
        self.after = self.events.pop_front().map_or(self.after, |event| event.number);
    }
}

/// Progress of the replay of a key log, which gives the floors from before the device began.
#[derive(Debug, Default)]
pub(crate) struct Replay {
    /// `true` if the conversation's step has to go on with it.
    pub(crate) is_wanted: bool,
    /// `true` if the server has not shown the key log that the device has followed.
    pub(crate) has_failed: bool,
    pub(crate) walk: Walk,
}

/// Progress of the check for one user's root keys.
#[derive(Debug)]
pub(crate) struct GrantCheck {
    /// `None` if the check only follows the root keys to the end of the key log.
    pub(crate) asker: Option<(UserId, ListMark)>,
    pub(crate) roots: BTreeMap<KeyEventNumber, RootKey>,
    pub(crate) walk: Walk,
    /// The last key event that has to be checked.
    pub(crate) end: KeyEventNumber,
    /// The key epochs whose root keys have given their proofs, and are not granted yet.
    pub(crate) proven: Vec<KeyEventNumber>,
    pub(crate) grants: Grants,
}

/// The result of a check, by key epochs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Grants {
    /// Those that the admissions grant.
    pub(crate) signed: BTreeSet<KeyEventNumber>,
    /// Those of them that no floor withholds.
    pub(crate) granted: BTreeSet<KeyEventNumber>,
    /// Those of them that the admissions of that same key epoch grant.
    pub(crate) by_own_admissions: BTreeSet<KeyEventNumber>,
}

impl GrantCheck {
    pub(crate) fn grant(&mut self) {
        let Some((user, list)) = &self.asker else { return }; // Nothing is granted on the way.
        let admission = self.walk.admissions.as_ref().and_then(|admissions| admissions.users.get(user));
        let admission = admission.filter(|it| it.list.is_some_and(|mark| mark.identity == list.identity));
        if let Some(since) = admission.and_then(|admission| admission.since) {
            let mut reach = self.walk.floors.reach(user, since);
            let mut since = since;
            // Each member of an open group reads all of it.
            if let Some(open) = self.walk.admissions.as_ref().filter(|it| has_marker(it))
                && let Some(from) = open.history_from
            {
                since = since.min(from);
                reach = open_from(open, &self.walk.floors).map_or(reach, |from| from.min(reach));
            }
            self.grants.signed.extend(self.proven.iter().filter(|epoch| since <= **epoch));
            self.grants.granted.extend(self.proven.extract_if(.., |epoch| reach <= *epoch));
        }
    }
}

#[derive(Debug, Default)]
pub(crate) struct LogCheck {
    /// `true` once the server has answered a read of the key log on this connection.
    pub(crate) has_answer: bool,
    /// `true` if the server has refused the last read, as it does for a user who is only invited.
    pub(crate) was_refused: bool,
    /// `true` while a read for this check is under way.
    pub(crate) is_reading: bool,
    /// `true` if the server has lost key events, until the outbox is told.
    pub(crate) has_lost: bool,
    /// `true` once the key log is read anew for a change that a floor bars, until that change is decided.
    pub(crate) has_read_for_change: bool,
}
