//! The users whom this device has seen leave a group or be removed, and has not seen return.

use std::collections::BTreeSet;

use iris_e2ee::CollectTree;
use iris_types::limits::JOURNAL_DEPARTURES_MAX;
use iris_types::{Change, ConversationId, Target, UserId};

use super::{Journal, Place, stored};
use crate::encryption::StoredKeys;
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::{ClientCore, Notice};

const DEPARTURES: &str = "j/departure/";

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
    /// `true` if the server has lost the change and lists the user again, and the application was told.
    pub(super) is_brought_back: bool,
    /// `true` if the user has been invited since. The end of an invitation looks like a departure.
    is_invited: bool,
}

/// The last departure of each user from each group, the oldest first.
#[derive(Debug, Default)]
pub(super) struct Departures(Vec<Departure>);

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
    fn store(&self, outputs: &mut TurnOutputs) {
        stored::put(outputs, stored::numbered(DEPARTURES, self.number), |writer| {
            writer
                .u64(self.number)
                .bytes(&self.group.0)
                .name(self.user.as_bytes())
                .name(self.author.as_bytes());
            stored::write_place(writer, &self.place);
            writer.u8(self.is_brought_back.into()).u8(self.is_invited.into());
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
            });
            Ok(())
        });
        Self(departures)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Departure> {
        self.0.iter()
    }

    pub(super) fn of(&self, group: ConversationId) -> impl Iterator<Item = &Departure> {
        self.0.iter().filter(move |departure| departure.group == group)
    }

    pub(super) fn get(&self, group: ConversationId, user: &UserId) -> Option<&Departure> {
        self.of(group).find(|departure| departure.user == *user)
    }
}

impl Journal {
    /// Returns the users whose place in a group's roster a restore explains, or may turn out to explain.
    pub(crate) fn brought_back(&self, to: &Target) -> BTreeSet<UserId> {
        let Target::Group(group) = to else { return BTreeSet::new() }; // Nobody leaves a direct conversation.
        let is_repaired = self.repairs.has(to);
        let departures = self.departures.of(*group).filter(|it| it.is_brought_back || is_repaired);
        departures.map(|departure| departure.user.clone()).collect_tree()
    }
}

impl ClientCore {
    /// Records a departure, unless the journal has a later one of the user. The inbox brings old changes again after a restore.
    pub(super) fn record_departure(
        &mut self,
        group: ConversationId,
        user: UserId,
        author: UserId,
        place: Place,
    ) {
        if self.journal.departures.get(group, &user).is_some_and(|known| !known.place.is_before(&place)) {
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
        let is_own_user = user == self.config.user;
        let obsolete = self
            .journal
            .departures
            .of(group)
            .filter(|it| it.user == user || is_own_user && it.is_brought_back);
        for user in Vec::from_iter(obsolete.map(|departure| departure.user.clone())) {
            self.forget_departure(group, &user);
        }
        if let Some(oldest) = self.journal.departures.0.first()
            && self.journal.departures.0.len() >= JOURNAL_DEPARTURES_MAX
        {
            self.forget_departure(oldest.group, &oldest.user.clone());
        }
        let departures = &mut self.journal.departures.0;
        let number = departures.last().map_or(1, |last| last.number + 1);
        let departure =
            Departure { number, group, user, author, place, is_brought_back: false, is_invited: false };
        departure.store(&mut self.outputs);
        departures.push(departure);
    }

    /// Records that a user who has left is invited again.
    pub(super) fn record_invitation(&mut self, group: ConversationId, user: &UserId, place: &Place) {
        let departure = self.journal.departures.0.iter_mut().find(|it| it.group == group && it.user == *user);
        if let Some(departure) = departure.filter(|it| it.place.is_before(place)) {
            departure.is_invited = true;
            departure.store(&mut self.outputs);
        }
    }

    pub(super) fn forget_departure(&mut self, group: ConversationId, user: &UserId) {
        for departure in self.journal.departures.0.extract_if(.., |it| it.group == group && it.user == *user)
        {
            stored::delete(&mut self.outputs, stored::numbered(DEPARTURES, departure.number));
            if departure.is_brought_back {
                self.outputs.then(AfterStored::Notice(Notice::loss_ended(Target::Group(group))));
            }
        }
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
        let departure = self.journal.departures.0.iter_mut().find(|it| it.group == group && it.user == *user);
        if let Some(departure) = departure.filter(|departure| !departure.is_brought_back) {
            departure.is_brought_back = true;
            departure.store(&mut self.outputs);
            let notice = Notice::brought_back(group, user.clone(), departure.place.sent_at, is_encrypted);
            self.outputs.then(AfterStored::Notice(notice));
        }
    }
}
