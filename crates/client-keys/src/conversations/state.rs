//! The state of encryption of one conversation.
//!
//! The files in `state/` define the parts of this state. They do not know [`Conversation`]; the files beside this one do.

pub(super) mod box_search;
pub(super) mod boxes;
pub(super) mod epoch;
pub(super) mod floors;
pub(super) mod known_users;
pub(super) mod opening;
pub(super) mod past;
pub(super) mod readers;
pub(super) mod reading;
pub(super) mod record;
pub(super) mod resets;
pub(super) mod roster;
pub(super) mod trusted;
pub(super) mod waiting;
pub(super) mod writing;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_client_base::{QueryNumber, RetryDelay};
use iris_e2ee::{Admissions, DerivedKeys, MlsGroup, RootKey, Slot};
use iris_types::keys::{KeyEventKind, KeyRequest};
use iris_types::limits::SEND_POLL_MS_MAX;
use iris_types::request::Request;
use iris_types::{
    ChangeGroup, ConversationId, GroupChange, GroupTitle, KeyEventNumber, MessageId, Monotonic, Refusal,
    Target, UserId,
};

use self::box_search::BoxSearch;
use self::boxes::Boxes;
use self::epoch::Epoch;
use self::floors::KnownFloors;
use self::known_users::KnownUsers;
use self::opening::Opening;
use self::past::Past;
use self::readers::{Journaled, Readers};
use self::reading::{LogCheck, Reading};
use self::record::Record;
use self::resets::Resets;
use self::roster::{GroupQuery, RosterState};
use self::trusted::Trusted;
use self::waiting::WaitingMessages;
use self::writing::{Agreement, OldClients, OwnKeyEvent, Planning};
use super::announce::Listing;
use super::halt::Halt;
use super::known_roots::KnownRoots;
use super::tag::{Asked, Tag};
use crate::context::Context;
use crate::users::Users;
use crate::{Alarm, EncryptionEvent};

/// The parts of the client that a conversation uses.
pub(crate) struct Work<'a> {
    pub(super) users: &'a mut Users,
    pub(super) cx: Context<'a>,
    pub(super) me: &'a UserId,
    pub(super) jitter: &'a mut fastrand::Rng,
    pub(super) derived: Derived,
}

impl<'a> Work<'a> {
    pub(crate) fn new(
        users: &'a mut Users,
        cx: Context<'a>,
        me: &'a UserId,
        jitter: &'a mut fastrand::Rng,
    ) -> Self {
        Self { users, cx, me, jitter, derived: Derived::default() }
    }

    pub(crate) fn into_parts(self) -> (&'a mut Users, Context<'a>) {
        (self.users, self.cx)
    }
}

/// The derivation of sender keys, which is bounded in each turn.
#[derive(Debug, Default)]
pub(super) struct Derived {
    /// Number of sender keys that were derived in this turn.
    pub(super) count: u32,
    /// `true` if a message has to wait for the next turn.
    pub(super) is_interrupted: bool,
    pub(super) from_roots: DerivedKeys,
}

impl Derived {
    /// Drops the keys, so that they do not outlive their root keys. Only interrupted work keeps them for the next turn.
    pub(super) fn end_turn(&mut self) {
        let ended = std::mem::take(self);
        if ended.is_interrupted {
            self.from_roots = ended.from_roots;
        }
    }
}

impl Work<'_> {
    pub(super) fn alarm(&mut self, alarm: Alarm) {
        self.cx.event(EncryptionEvent::Alarm(alarm));
    }

    /// Returns the halt of work that goes on by itself, once the driver has had a turn.
    pub(super) const fn next_turn(&self) -> Halt {
        Halt::Until(self.cx.now.plus_millis(1))
    }

    /// Returns the time of the next attempt after `failures` earlier ones.
    pub(super) fn pause(&mut self, failures: u32) -> Monotonic {
        let least_ms = iris_types::limits::RETRY_BASE_MS as u32;
        RetryDelay::draw(self.cx.now, least_ms, SEND_POLL_MS_MAX, self.jitter).at(failures)
    }
}

#[derive(Debug)]
pub(super) struct Conversation {
    pub(super) id: ConversationId,
    pub(super) target: Target,
    pub(super) record: Record,
    /// The admissions of the current key epoch, exactly as the key log has them, because the next key event signs their hash.
    pub(super) admissions: Option<Admissions>,
    pub(super) trusted: Option<Trusted>,
    /// Stored with the admissions.
    pub(super) known_roots: KnownRoots,
    /// Likewise.
    pub(super) readers: Readers,
    /// Likewise.
    pub(super) boxes: Boxes,
    /// Likewise.
    pub(super) known_users: KnownUsers,
    /// Likewise.
    pub(super) floors: KnownFloors,
    pub(super) resets: Resets,
    pub(super) opening: Opening,
    pub(super) past: Past,
    pub(super) listing: Listing,
    /// `None` while this device is outside the current key epoch.
    pub(super) group: Option<MlsGroup>,
    pub(super) epochs: BTreeMap<KeyEventNumber, Epoch>,
    pub(super) own_event: Option<OwnKeyEvent>,
    pub(super) waiting: WaitingMessages,
    pub(super) unsaved: Unsaved,

    // The fields below are not stored.
    /// Hash of the last value that was stored for `record`.
    pub(super) stored_record: Option<[u8; 32]>,
    pub(super) reading: Reading,
    pub(super) check: LogCheck,
    pub(super) box_search: BoxSearch,
    pub(super) journaled: Journaled,
    pub(super) roster: RosterState,
    pub(super) planning: Planning,
    pub(super) agreement: Option<Agreement>,
    pub(super) old_clients: OldClients,
    pub(super) title: Option<GroupTitle>,
    pub(super) queries: BTreeMap<QueryNumber, GroupQuery>,
    /// Root keys that another device has shared or a box has given, until the waiting messages are tried with them.
    pub(super) shared_roots: BTreeMap<KeyEventNumber, RootKey>,
    /// Committed messages of this device: id, named key event and hash of the body.
    pub(super) own_hashes: VecDeque<(MessageId, KeyEventNumber, [u8; 32])>,
    /// `true` while messages of the outbox wait for the keys.
    pub(super) has_sends: bool,
    /// `true` if the outbox has settled its last message since the last step.
    pub(super) has_written: bool,
    pub(super) must_announce: bool,
    /// A final refusal that the next step has to report.
    pub(super) refusal: Option<Refusal>,
    /// `true` after a final refusal. The device then writes only if its user does, or after a new key event.
    pub(super) is_refused: bool,
    /// Number of key events that this device has put since it last had nothing to do.
    pub(super) puts: u32,
    /// Number of changes of the group's policy that it has made by itself since then.
    pub(super) policy_changes: u32,
}

/// The values that have changed in this turn.
#[derive(Debug, Default)]
pub(super) struct Unsaved {
    pub(super) record: bool,
    pub(super) admissions: bool,
    pub(super) resets: bool,
    pub(super) opening: bool,
    pub(super) past: bool,
    pub(super) listing: bool,
    pub(super) group: bool,
    pub(super) interrupted: bool,
    pub(super) epochs: BTreeSet<KeyEventNumber>,
    /// Names of values that are to be deleted.
    pub(super) obsolete: Vec<String>,
}

impl Conversation {
    pub(super) fn new(id: ConversationId, target: Target) -> Self {
        Self {
            id,
            target,
            record: Record::default(),
            admissions: None,
            trusted: None,
            known_roots: KnownRoots::default(),
            readers: Readers::default(),
            known_users: KnownUsers::default(),
            boxes: Boxes::default(),
            floors: KnownFloors::default(),
            resets: Resets::default(),
            opening: Opening::default(),
            past: Past::default(),
            listing: Listing::Unknown,
            group: None,
            epochs: BTreeMap::new(),
            own_event: None,
            waiting: WaitingMessages::default(),
            unsaved: Unsaved::default(),
            stored_record: None,
            reading: Reading::default(),
            check: LogCheck::default(),
            box_search: BoxSearch::default(),
            journaled: Journaled::default(),
            roster: RosterState::default(),
            planning: Planning::default(),
            agreement: None,
            old_clients: OldClients::default(),
            title: None,
            queries: BTreeMap::new(),
            shared_roots: BTreeMap::new(),
            own_hashes: VecDeque::new(),
            has_sends: false,
            has_written: false,
            must_announce: false,
            refusal: None,
            is_refused: false,
            puts: 0,
            policy_changes: 0,
        }
    }

    /// Returns the number of the last key event that the device has followed.
    pub(super) fn last(&self) -> KeyEventNumber {
        self.record.followed.map_or(KeyEventNumber::ZERO, |(number, _)| number)
    }

    /// Returns the number of the next key event.
    pub(super) fn next(&self) -> KeyEventNumber {
        KeyEventNumber(self.last().0.saturating_add(1))
    }

    pub(super) fn next_slot<'a>(&self, kind: KeyEventKind, author: &'a UserId) -> Slot<'a> {
        Slot { conversation: self.id, number: self.next(), kind, author }
    }

    /// Returns the record for a change, which is stored at the end of the turn.
    pub(super) fn change(&mut self) -> &mut Record {
        self.unsaved.record = true;
        &mut self.record
    }

    pub(super) fn writes_plain_text(&self) -> bool {
        self.record.allows_plain_text && self.record.encrypted_after.is_none()
    }

    /// Sends a request, unless it is on its way.
    pub(super) fn request(&self, w: &mut Work<'_>, asked: Asked, request: KeyRequest) -> Halt {
        w.cx.requests.ask(Tag::Conversation(self.id, asked), Request::Keys(request));
        Halt::Server
    }

    /// Sends a change of the group, unless it is on its way.
    pub(super) fn change_group(&self, w: &mut Work<'_>, asked: Asked, change: GroupChange) -> Halt {
        let id = MessageId::from_parts(w.cx.time, std::array::from_fn(|_| w.jitter.u8(..)));
        let request = Request::ChangeGroup(ChangeGroup { id, group: self.id, change });
        w.cx.requests.ask(Tag::Conversation(self.id, asked), request);
        Halt::Server
    }
}
