//! The users whom this device has seen leave a group or be removed, and has not seen return.

use std::collections::BTreeSet;

use iris_client_base::StoredKeys;
use iris_e2ee::CollectTree;
use iris_types::limits::JOURNAL_DEPARTURES_MAX;
use iris_types::{Change, ConversationId, MessageId, Seq, Target, Timestamp, UserId};

use super::Work;
use super::place::{OwnEntry, Place};
use super::{Journal, stored};
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::{ClientEvent, Now};

const DEPARTURES: &str = "j/departure/";
const NEWEST_JOIN: &str = "j/joined";

/// A change by which a user stops or begins to be a member.
pub(super) enum Movement {
    Out(UserId),
    In(UserId),
}

#[derive(Debug)]
pub(super) struct Departure {
    number: u64,
    pub(super) group: ConversationId,
    pub(super) user: UserId,
    /// The author of the change: the remover, or the user who has left.
    pub(super) author: UserId,
    pub(super) place: Place,
    /// The latest time of the change and of the joins that the device had seen before it. They differ if the server's clock was
    /// set back, and an earlier join must not be taken for a return then.
    pub(super) latest: Timestamp,
    /// `true` if the server has lost the change and lists the user again, and the application was told.
    pub(super) is_brought_back: bool,
    /// `true` if the user has been invited since. The end of an invitation looks like a departure.
    is_invited: bool,
    /// Stored only as far as it is settled.
    pub(super) inbox_entry: OwnEntry,
}

#[derive(Debug, Default)]
pub(super) struct Departures {
    /// The last departure of each user from each group, the oldest first.
    all: Vec<Departure>,
    /// The latest time at which the inbox has shown anybody join a group.
    newest_join: Timestamp,
}

impl Movement {
    pub(super) fn of(change: Change, author: &UserId) -> Option<Self> {
        match change {
            Change::Removed(user) => Some(Self::Out(user)),
            Change::Left(_) => Some(Self::Out(author.clone())),
            Change::Added(user) => Some(Self::In(user)),
            Change::Joined => Some(Self::In(author.clone())),
            _ => None,
        }
    }
}

impl Departure {
    /// Returns `true` if this departure came before the change at `place`. A restore gives the same `seq` again, but later.
    fn precedes(&self, place: &Place) -> bool {
        self.place.seq < place.seq || self.latest < place.sent_at
    }

    fn store(&self, outputs: &mut TurnOutputs) {
        stored::put(outputs, stored::numbered(DEPARTURES, self.number), |writer| {
            writer
                .u64(self.number)
                .bytes(&self.group.0)
                .name(self.user.as_bytes())
                .name(self.author.as_bytes());
            stored::write_place(writer, &self.place);
            writer.u8(self.is_brought_back.into()).u8(self.is_invited.into()).u64(self.latest.0);
            writer.u8((self.inbox_entry == OwnEntry::Settled).into());
        });
    }
}

impl Departures {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut departures = Vec::new();
        stored::read_all(values, DEPARTURES, &mut |reader| {
            departures.push(Departure {
                number: reader.u64()?,
                group: reader.conversation()?,
                user: reader.user()?,
                author: reader.user()?,
                place: stored::read_place(reader)?,
                is_brought_back: reader.flag()?,
                is_invited: reader.flag()?,
                latest: Timestamp(reader.u64()?),
                inbox_entry: if reader.flag()? { OwnEntry::Settled } else { OwnEntry::Unknown },
            });
            Ok(())
        });
        let mut newest_join = Timestamp::default();
        stored::read_all(values, NEWEST_JOIN, &mut |reader| {
            newest_join = Timestamp(reader.u64()?);
            Ok(())
        });
        Self { all: departures, newest_join }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Departure> {
        self.all.iter()
    }

    /// Awaits the inbox entries of removals that have not come. Returns `false` if there are none. Leaving does not count,
    /// because a user who has declined an invitation has no history in which to look for that.
    pub(super) fn await_entries(&mut self) -> bool {
        let mut awaits = false;
        for removal in
            self.all.iter_mut().filter(|it| it.inbox_entry == OwnEntry::Unknown && it.user != it.author)
        {
            removal.inbox_entry = OwnEntry::Awaited;
            awaits = true;
        }
        awaits
    }

    /// Stops waiting for the inbox entries of some departures.
    pub(super) fn settle(&mut self, is_meant: impl Fn(&Departure) -> bool, outputs: &mut TurnOutputs) {
        for departure in self.all.iter_mut().filter(|it| it.inbox_entry != OwnEntry::Settled && is_meant(it))
        {
            departure.inbox_entry = OwnEntry::Settled;
            departure.store(outputs);
        }
    }

    pub(super) fn of(&self, group: ConversationId) -> impl Iterator<Item = &Departure> {
        self.all.iter().filter(move |departure| departure.group == group)
    }

    pub(super) fn get(&self, group: ConversationId, user: &UserId) -> Option<&Departure> {
        self.of(group).find(|departure| departure.user == *user)
    }
}

impl Journal {
    /// Returns the users whose place in a group's roster a restore explains, or may turn out to explain.
    pub(crate) fn brought_back(&self, to: &Target) -> BTreeSet<UserId> {
        let Target::Group(group) = to else { return BTreeSet::new() }; // Nobody leaves a direct conversation.
        let is_unchecked = self.repairs.checks_removals(to);
        let may_be_lost =
            |it: &&Departure| it.is_brought_back || is_unchecked || it.inbox_entry == OwnEntry::Awaited;
        let departures = self.departures.of(*group).filter(may_be_lost);
        departures.map(|departure| departure.user.clone()).collect_tree()
    }
}

impl Work<'_> {
    /// Records a departure, unless the journal has a later one of the user. The inbox brings old changes again after a restore.
    pub(super) fn record_departure(
        &mut self,
        group: ConversationId,
        user: UserId,
        author: UserId,
        place: Place,
    ) {
        if self.journal.departures.get(group, &user).is_some_and(|known| !known.precedes(&place)) {
            return;
        }
        let is_repaired = self.journal.repairs.has(&Target::Group(group));
        if self
            .journal
            .departures
            .get(group, &user)
            .is_some_and(|it| it.is_invited && !it.is_brought_back && !is_repaired)
        {
            return; // Only an invitation has ended. The departure before it is the one to repeat.
        }
        let is_own_user = user == *self.me;
        let obsolete = self
            .journal
            .departures
            .of(group)
            .filter(|it| it.user == user || is_own_user && it.is_brought_back);
        for user in Vec::from_iter(obsolete.map(|departure| departure.user.clone())) {
            self.forget_departure(group, &user);
        }
        if let Some(oldest) = self.journal.departures.all.first()
            && self.journal.departures.all.len() >= JOURNAL_DEPARTURES_MAX
        {
            self.forget_departure(oldest.group, &oldest.user.clone());
        }
        let latest = place.sent_at.max(self.journal.departures.newest_join);
        let departures = &mut self.journal.departures.all;
        let number = departures.last().map_or(1, |last| last.number + 1);
        let departure = Departure {
            number,
            group,
            user,
            author,
            place,
            latest,
            is_brought_back: false,
            is_invited: false,
            inbox_entry: OwnEntry::Unknown,
        };
        departure.store(self.outputs);
        departures.push(departure);
    }

    /// Records that a user has become a member, and forgets the departure before that.
    pub(super) fn record_join(&mut self, group: ConversationId, user: &UserId, place: &Place) {
        if place.sent_at > self.journal.departures.newest_join {
            self.journal.departures.newest_join = place.sent_at;
            stored::put(self.outputs, NEWEST_JOIN.to_owned(), |writer| _ = writer.u64(place.sent_at.0));
        }
        if self.journal.departures.get(group, user).is_some_and(|it| it.precedes(place)) {
            self.forget_departure(group, user);
        }
    }

    /// Records that a user who has left is invited again.
    pub(super) fn record_invitation(&mut self, group: ConversationId, user: &UserId, place: &Place) {
        let departure =
            self.journal.departures.all.iter_mut().find(|it| it.group == group && it.user == *user);
        if let Some(departure) = departure.filter(|it| it.precedes(place)) {
            departure.is_invited = true;
            departure.store(self.outputs);
        }
    }

    pub(super) fn forget_departure(&mut self, group: ConversationId, user: &UserId) {
        for departure in
            self.journal.departures.all.extract_if(.., |it| it.group == group && it.user == *user)
        {
            stored::delete(self.outputs, stored::numbered(DEPARTURES, departure.number));
            if departure.is_brought_back {
                self.outputs.then(AfterStored::Event(ClientEvent::LossEnded { with: Target::Group(group) }));
            }
        }
    }

    /// Records and reports that a restore has brought back a user whose departure the inbox has not shown before it.
    pub(crate) fn record_return(&mut self, group: ConversationId, user: UserId, now: Now) {
        if self.journal.departures.get(group, &user).is_none() {
            // The true place is unknown. Every change that the inbox shows comes after this one.
            let sent_at = self.clock.read(now);
            let id = MessageId::from_parts(sent_at, [0; 10]);
            let place = Place { id, seq: Seq::ZERO, sent_at, after_entry: self.inbox.cursor() };
            self.record_departure(group, user.clone(), user.clone(), place);
        }
        self.report_brought_back(group, &user);
    }

    /// Forgets the departure of a user who was brought back, because a member has admitted the user anew.
    pub(crate) fn end_brought_back(&mut self, group: ConversationId, user: &UserId) {
        if self.journal.departures.get(group, user).is_some_and(|departure| departure.is_brought_back) {
            self.forget_departure(group, user);
        }
    }

    /// Tells the application, once, that the server has lost a departure and lists the user again.
    pub(super) fn report_brought_back(&mut self, group: ConversationId, user: &UserId) {
        let is_encrypted = self.is_encrypted(group);
        let departure =
            self.journal.departures.all.iter_mut().find(|it| it.group == group && it.user == *user);
        if let Some(departure) = departure.filter(|departure| !departure.is_brought_back) {
            departure.is_brought_back = true;
            departure.store(self.outputs);
            let notice = ClientEvent::BroughtBack {
                group,
                user: user.clone(),
                at: departure.place.sent_at,
                is_encrypted,
            };
            self.outputs.then(AfterStored::Event(notice));
        }
    }
}
