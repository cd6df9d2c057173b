//! The state of encryption of one conversation, and the order in which it does its work.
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
pub(super) mod resets;
pub(super) mod roster;
pub(super) mod signers;
pub(super) mod waiting;
pub(super) mod writing;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_client_base::{QueryNumber, RetryDelay};
use iris_e2ee::{Admissions, DerivedKeys, KeysRequested, ListMark, Member, MlsGroup, RootKey, Slot};
use iris_types::keys::{KeyEventKind, KeyRequest};
use iris_types::limits::SEND_POLL_MS_MAX;
use iris_types::request::Request;
use iris_types::{
    ConversationId, GroupTitle, KeyEventNumber, MessageId, Monotonic, Refusal, Seq, Target, Timestamp, UserId,
};

use self::box_search::BoxSearch;
use self::boxes::Boxes;
use self::epoch::Epoch;
use self::floors::KnownFloors;
use self::known_users::KnownUsers;
use self::opening::{AdmissionTurn, Opening};
use self::past::Past;
use self::readers::{Journaled, Readers};
use self::reading::{LogCheck, Reading};
use self::resets::Resets;
use self::roster::{GroupQuery, RosterState};
use self::signers::Signers;
use self::waiting::WaitingMessages;
use self::writing::{Agreement, OldClients, OwnKeyEvent, Planning};
use super::halt::{Halt, Step};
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

/// The small stored values of a conversation.
#[derive(Debug, Default)]
pub(super) struct Record {
    /// The last key event that the device has followed, and its fingerprint, or zeros if it begins behind that one.
    /// `None` until it knows where to begin.
    pub(super) followed: Option<(KeyEventNumber, [u8; 32])>,
    /// `seq` of the last message before that key event.
    pub(super) followed_after: Seq,
    /// `true` if the key log may have more.
    pub(super) is_behind: bool,
    /// A flag that only version 0.2 has used. It keeps its place in the stored layout.
    pub(super) reserved: bool,
    /// The key event that began the current key epoch, 0 if there is none.
    pub(super) epoch: KeyEventNumber,
    /// The `seq` after which plain text is not shown.
    pub(super) encrypted_after: Option<Seq>,
    pub(super) allows_plain_text: bool,
    /// `seq` of the change that invited or added this user, if it was the first message of the conversation in the inbox.
    pub(super) entered: Option<Seq>,
    /// `seq` of the last encrypted message that has passed the inbox.
    pub(super) seen: Seq,
    /// `seq` of the last message that has passed the inbox before its key epoch was known.
    pub(super) unplaced: Seq,
    /// The greatest key event that a decrypted message of the inbox has named.
    pub(super) named: KeyEventNumber,
    /// The newest messages that have passed the inbox without sender keys: the named key event, and the beginning of the hash.
    pub(super) outside: VecDeque<(KeyEventNumber, [u8; 8])>,
    /// The greatest known key event that an own or a decrypted message of the inbox has named: see `log_check.rs`.
    pub(super) witnessed: KeyEventNumber,
    /// The greatest key event that a message of the inbox has named and that the device lacks, with its `seq` and author.
    pub(super) ahead: Option<((KeyEventNumber, Seq), UserId)>,
    /// Time of this device's last change of its own keys in the MLS group.
    pub(super) re_keyed_at: Timestamp,
    /// Number of its messages since.
    pub(super) sent_since_re_key: u32,
    pub(super) must_re_key: bool,
    /// Admitted users who get no keys: see `departures.rs`.
    pub(super) departed: BTreeSet<UserId>,
    /// Users whom this user invites or adds, with the `seq` of the change once it is known.
    pub(super) admitting: BTreeMap<UserId, Option<Seq>>,
    /// Those of them whom this device has admitted, with no key event of another device since. It withdraws no other
    /// admission, because an invitation that relies on it may be on its way.
    pub(super) signed: BTreeSet<UserId>,
    /// Users whom this user has just removed. Their unread key events may be from before that.
    pub(super) removed: BTreeSet<UserId>,
    /// Founders whom this user has removed before the key log was read. Its first admissions may still have them.
    pub(super) removed_founders: BTreeSet<UserId>,
    /// This user's choice about open history, until it is signed.
    pub(super) opens_history: Option<bool>,
    /// Users who have signed admissions with an identity that this user has yet to accept.
    pub(super) doubted: BTreeSet<UserId>,
    /// The own device list as the last request of an own device has stated it.
    pub(super) announced: Option<ListMark>,
    pub(super) requests: BTreeMap<KeyEventNumber, OpenRequest>,
    /// The key events for whose root keys this device has asked.
    pub(super) asked_roots: BTreeSet<KeyEventNumber>,
    /// Number of times that it has asked for them again.
    pub(super) repeats: u32,
    /// The key epoch in which the inbox has shown that this device needs a Welcome.
    pub(super) welcome_needed_in: KeyEventNumber,
    /// The key epoch in which it has asked for one.
    pub(super) welcome_asked_in: KeyEventNumber,
    /// Device lists that are newer than the admissions state, and that were known before the next key event was written.
    pub(super) newer_lists: BTreeMap<UserId, ListMark>,
}

/// A request of another device that this one has yet to consider.
#[derive(Debug)]
pub(super) struct OpenRequest {
    pub(super) device: Member,
    /// The wishes that are left for this device.
    pub(super) wishes: KeysRequested,
    /// The key epochs that others have shared.
    pub(super) shared: BTreeSet<KeyEventNumber>,
}

/// Admissions that this device trusts more than a key log that it follows from an unchecked beginning: the members with
/// whom its user has created the group, or the admissions from before the server lost key events.
#[derive(Debug, Default)]
pub(super) struct Trusted {
    pub(super) admissions: Admissions,
    /// The last key event that the device had followed.
    pub(super) last: KeyEventNumber,
    /// `true` once all other users count as departed.
    pub(super) is_applied: bool,
    /// The first key event that this device has signed since. No root key from there on can be one of the lost key log.
    pub(super) own_from: Option<KeyEventNumber>,
}

impl Trusted {
    /// Returns `true` if these are the founders of a group, and the key log has not been compared with them.
    pub(super) fn awaits_first_admissions(&self) -> bool {
        self.last == KeyEventNumber::ZERO && !self.is_applied
    }

    /// Returns the first key epoch whose root key a user may get with the identity `list`, whatever a key log says.
    pub(super) fn first_epoch(&self, user: &UserId, list: Option<ListMark>) -> KeyEventNumber {
        let granted = self.granted_before(user, list);
        self.own_from.map_or(granted, |own| own.min(granted))
    }

    /// Returns the first key epoch of the lost key log that these admissions grant to a user with the identity `list`.
    fn granted_before(&self, user: &UserId, list: Option<ListMark>) -> KeyEventNumber {
        let admission = self.admissions.users.get(user).copied().unwrap_or_default();
        self.or_later(
            admission.since.or(self.admissions.history_from).filter(|_| !admission.has_other_identity(list)),
        )
    }

    /// Takes from `admissions` the grants of root keys that these do not have.
    pub(super) fn limit(&self, admissions: &mut Admissions) {
        for (user, admission) in &mut admissions.users {
            admission.since =
                admission.since.map(|since| since.max(self.granted_before(user, admission.list)));
        }
        admissions.history_from =
            admissions.history_from.map(|from| from.max(self.or_later(self.admissions.history_from)));
    }

    /// Returns `from`, or the first key epoch about which these admissions say nothing if that is earlier.
    fn or_later(&self, from: Option<KeyEventNumber>) -> KeyEventNumber {
        let later = KeyEventNumber(self.last.0.saturating_add(1));
        from.map_or(later, |from| from.min(later))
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
    /// The devices that have signed messages here, by author.
    pub(super) signers: BTreeMap<UserId, Signers>,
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
}

/// The values that have changed in this turn.
#[derive(Debug, Default)]
pub(super) struct Unsaved {
    pub(super) record: bool,
    pub(super) admissions: bool,
    pub(super) resets: bool,
    pub(super) opening: bool,
    pub(super) past: bool,
    pub(super) group: bool,
    pub(super) interrupted: bool,
    pub(super) epochs: BTreeSet<KeyEventNumber>,
    /// Names of values that are to be deleted.
    pub(super) obsolete: Vec<String>,
}

/// Results of a step.
pub(super) struct Progress {
    /// `Ok` if messages can be encrypted now. `None` if nobody has asked.
    pub(super) write: Option<Step>,
    /// The results of the work for others, of the waiting messages, the time of the next poll, and that of the turn to let others in.
    pub(super) rest: [Step; 4],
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
            signers: BTreeMap::new(),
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

    /// Returns `true` if a stored state leaves work for the next start.
    pub(super) fn has_work(&self) -> bool {
        let record = &self.record;
        record.is_behind
            || self.own_event.is_some()
            || !self.waiting.is_empty()
            || !record.requests.is_empty()
            || self.has_own_change()
            || self.opening.has_askers()
    }

    /// Returns `true` if this device has to bring the MLS group up to date.
    pub(super) fn has_to_write(&self, w: &Work<'_>) -> bool {
        let has_duty = self.has_own_change()
            || self.planning.is_regular
            || !self.planning.entered.is_empty()
            || self.opening.unstored.turn == AdmissionTurn::Mine
            || self.is_handing_over()
            || self.owes_re_key(w);
        let is_free = !self.is_refused && !self.writes_plain_text() && !self.is_put_off();
        self.is_asked_to_write() || has_duty && is_free
    }

    /// Returns `true` if a message or a query waits for the MLS group.
    pub(super) fn is_asked_to_write(&self) -> bool {
        self.has_sends || self.queries.values().any(GroupQuery::needs_re_key)
    }

    /// Does all that can be done now.
    pub(super) fn step(&mut self, w: &mut Work<'_>) -> Progress {
        if self.own_event.is_some() || self.has_to_write(w) {
            self.check_key_log();
            // A refusal has compared nothing, and the user may have become a member since.
            if self.refusal.is_none() && std::mem::take(&mut self.check.was_refused) {
                self.read_key_log();
            }
        }
        let followed = self.follow(w).and_then(|()| self.send_own_event(w));
        if let Err(halt) = followed {
            return Progress {
                write: self.has_to_write(w).then(|| Err(halt.clone())),
                rest: [Err(halt), Ok(()), Ok(()), Ok(())],
            };
        }
        let retried = self.retry_waiting(w);
        let mut turn = if self.is_following() { Ok(()) } else { self.await_turn(w) };
        let entered = if self.is_following() { Ok(()) } else { self.await_entry(w) };
        if self.is_following() {
            return Progress { write: None, rest: [Err(Halt::Server), Ok(()), Ok(()), Ok(())] };
        }
        // A regular re-key follows the last message of a burst, because it would have the others refused.
        if std::mem::take(&mut self.has_written) && self.is_re_key_due(w) {
            (self.planning.is_regular, self.planning.ready) = (true, None);
        }
        let mut write = self.has_to_write(w).then(|| entered.clone().and_then(|()| self.prepare_to_write(w)));
        // A message that the outbox is about to bring must not be reported as waiting.
        write.take_if(|_| self.is_put_off() && !self.is_asked_to_write());
        let mut helped = self.answer_state_queries(w).and(self.read_earlier_askers(w));
        if self.opening.unstored.turn == AdmissionTurn::NotPlanned && !self.opening.askers.is_empty() {
            turn = self.await_turn(w); // The roster has just shown them.
        }
        let replayed = if self.reading.replay.is_wanted { self.complete_floors(w) } else { Ok(()) };
        if self.own_event.is_none() && !self.is_refused && !self.is_following() {
            // Root keys are shared by the new admissions, so the re-key comes first.
            helped = helped.and(match write {
                _ if entered.is_err() => entered,
                Some(Err(Halt::Server)) => Ok(()),
                _ if w.users.may_be_unlisted() => Err(Halt::Server),
                Some(Err(Halt::Until(_))) => self.ask_for_keys(w),
                _ => self.answer_requests(w).and_then(|()| self.ask_for_keys(w)),
            });
        }
        if self.own_event.is_some() {
            helped = self.send_own_event(w);
            write = write.map(|_| Err(Halt::Server));
        } else if helped.is_ok() && write.as_ref().is_none_or(Result::is_ok) {
            self.puts = 0;
        }
        Progress { write, rest: [helped, retried.and_then(|()| self.waiting.pause()), replayed, turn] }
    }

    /// Ends all work after a final refusal of the server. A read of the key log begins again unless it was refused itself,
    /// because a former member may read, and the inbox may wait for that.
    pub(super) fn give_up(&mut self, w: &mut Work<'_>) {
        let (id, reads_again) = (self.id, self.is_following() && !self.reading.is_refused);
        w.cx.requests.cancel_if(|tag| tag.conversation() == Some(id));
        self.drop_own_event(w);
        (self.reading, self.planning) = Default::default();
        self.roster.forget();
        self.end_turn();
        self.unsaved.opening |= std::mem::take(&mut self.opening.lacks_earlier_askers);
        self.opening.unstored.adding.clear();
        self.past.unstored = Default::default();
        // A closing has been reported as done, so no refusal ends it.
        self.end_wish_to_open();
        (self.has_sends, self.must_announce, self.is_refused, self.refusal) = (false, false, true, None);
        let record = self.change();
        (record.is_behind, record.opens_history) = (false, None);
        record.admitting.clear();
        record.removed.clear();
        record.requests.clear();
        if reads_again {
            self.read_key_log();
        }
    }
}
