//! Lets admins open groups and colleagues join them, and checks O1 to O3. The last user is no colleague.

use iris_client_core::{EncryptionQuery, Query};
use iris_e2ee::{EpochHeader, KeyBackup};
use iris_types::{Change, ConversationId, GroupChange, KeyEventNumber, Seq, Target, UserId, everybody};
use iris_vnode::account::{AccountCall, ColleagueCall};
use iris_worker::{AdminCommand, AdminId, Input, Revocation, Revoked};

use super::boxes::key_pairs;
use super::floors::Floors;
use super::holdings::{Holdings, Kind};
use super::messages::Committed;
use super::secrecy::Lists;
use super::swarm::Switch;
use super::thief::Thief;
use super::traffic::SentKeyEvent;
use super::{Check, Joining, Scenario};
use crate::device::user_name;
use crate::world::World;

const CALL: AdminId = AdminId(u64::MAX - 0x6f70_656e);

impl World {
    /// Lets a user try to open, close or join a group. The server refuses much of it.
    pub(super) fn act_in_open_group(&mut self, index: usize) {
        let user = self.devices[index].user.clone();
        let is_colleague = self.encryption.joining.colleagues.contains(&user);
        // The call can fail, so it is repeated now and then.
        if !self.is_stranger(index) && (!is_colleague || self.random.u8(..8) == 0) {
            self.make_colleague(&user);
        }
        let Some(group) = self.random.choice(Vec::from_iter(self.encryption.messages.groups())) else {
            return self.act_in_group(index);
        };
        let scenario = &self.encryption;
        let is_owner = |user: &UserId| scenario.messages.has_always_owned(group, user);
        let of_owner =
            scenario.live_devices().into_iter().filter(|other| is_owner(&self.devices[*other].user));
        let admin = self.random.choice(Vec::from_iter(of_owner)).unwrap_or(index);
        let (actor, change) = match self.random.u8(..16) {
            0 => (admin, GroupChange::SetOpen(false)),
            1 => (admin, GroupChange::ShareHistory),
            2..=12 if scenario.opening(group).is_none() => (admin, GroupChange::SetOpen(true)),
            _ if !scenario.messages.is_member(group, &user) => (index, GroupChange::Join),
            2..=6 if !is_owner(&user) => (index, GroupChange::Leave),
            7 => (index, GroupChange::SetOpen(true)),
            _ => return self.write_text(index, &Target::Group(group)),
        };
        self.ask_noted(actor, Query::ChangeGroup { group, change });
    }

    /// Lets each intruder try to open the groups of its user, and an accomplice ask to join them. The traffic seldom lasts that long.
    pub(super) fn open_by_intruders(&mut self) -> bool {
        let live = self.encryption.live_devices();
        let mut attempts = Vec::new();
        for index in live.iter().filter(|index| self.encryption.intruders.contains(index)) {
            let messages = &self.encryption.messages;
            for group in
                messages.groups().filter(|group| messages.is_member(*group, &self.devices[*index].user))
            {
                let outsider = live.iter().find(|other| {
                    !self.is_stranger(**other) && !messages.is_member(group, &self.devices[**other].user)
                });
                attempts.extend(outsider.map(|accomplice| (group, *index, *accomplice)));
            }
        }
        if !self.encryption.has(Switch::OpenGroups) || attempts.is_empty() {
            return true;
        }
        for (group, intruder, accomplice) in &attempts {
            self.make_colleague(&self.devices[*accomplice].user.clone());
            self.ask_noted(
                *intruder,
                Query::ChangeGroup { group: *group, change: GroupChange::SetOpen(true) },
            );
        }
        if !self.settle() {
            return false;
        }
        for (group, _, accomplice) in attempts {
            self.ask_noted(accomplice, Query::ChangeGroup { group, change: GroupChange::Join });
        }
        self.settle()
    }

    /// Returns `true` for a device of the user who never becomes a colleague. O2 does not note when others became one.
    fn is_stranger(&self, index: usize) -> bool {
        self.encryption.devices[index].person + 1 == self.encryption.people.len()
    }

    fn make_colleague(&mut self, user: &UserId) {
        self.encryption.joining.colleagues.insert(user.clone());
        let call = Box::new(AccountCall::Colleague(ColleagueCall::Set { is_colleague: true }));
        let command = AdminCommand::Account { user: user.clone(), call };
        self.tell_as_operator(user, Input::Admin { id: CALL, command });
    }
}

impl Joining {
    /// Notes the closings among the records that a restore repeats.
    pub(super) fn note_restore(&mut self, records: &[Revocation]) {
        let groups = records.iter().filter_map(|record| match record.revoked {
            Revoked::OpenGroup(group) => Some(group),
            _ => None,
        });
        self.closed_again = groups.collect();
    }

    /// Records a query if it brings a user into a group by hand.
    pub(super) fn note_choice(&mut self, query: &Query) {
        if let Query::ChangeGroup { group, change: GroupChange::Add(user) | GroupChange::Invite(user) }
        | Query::Encryption(EncryptionQuery::Admit { group, user }) = query
        {
            self.chosen.insert((*group, user.clone()));
        }
    }
}

impl Scenario {
    /// Checks all that holds at any time: O1, O2, and the boxes of O3.
    pub(super) fn check_admissions(&mut self) {
        let lists = self.lists();
        let mut problems = Vec::new();
        for (group, floors) in self.floors() {
            for (user, seq) in self.requests_to_join(group) {
                self.totals.asked_to_join += 1;
                let fault = self.fault_of_request(group, &user, seq);
                problems
                    .extend(fault.map(|fault| (Check::O2, format!("{user} asks to join {group} {fault}"))));
            }
            for event in self.wire.key_log(group) {
                for user in self.admitted_without_right(event, &floors) {
                    let text = format!("{} admits {user} to the closed {group} by itself", event.author);
                    problems.push((Check::O1, text));
                }
                for (user, is_readable, message) in self.handover(event, &floors, &lists) {
                    self.totals.handed_over += 1;
                    problems.extend(
                        (!is_readable).then(|| (Check::O3, format!("{user} has no box for {message}"))),
                    );
                }
            }
        }
        for (check, text) in problems {
            self.problems.add(check, text);
        }
    }

    /// Checks that nobody waits in front of an open group when all devices rest.
    pub(super) fn check_askers(&mut self) {
        for group in Vec::from_iter(self.messages.groups().filter(|group| self.lets_in(*group))) {
            for (user, seq) in self.requests_to_join(group) {
                if self.messages.last_standing(group, &user) == Some(seq) {
                    self.problems.add(Check::O3, format!("nobody lets {user} into {group}"));
                }
            }
        }
    }

    /// Returns `true` if the group is open, and has an admitted member with a device.
    pub(super) fn lets_in(&self, group: ConversationId) -> bool {
        let last = self.wire.key_log(group).rev().find_map(SentKeyEvent::admissions).unwrap_or_default();
        let has_helper = self.live_devices().into_iter().any(|index| {
            let user = user_name(self.devices[index].person);
            self.messages.is_member(group, &user) && last.users.contains_key(&user)
        });
        has_helper && self.opening(group).is_some()
    }

    /// Returns the change by which the server calls the group open now.
    fn opening(&self, group: ConversationId) -> Option<&Committed> {
        self.opening_before(group, Seq(u64::MAX)).filter(|opening| !self.is_closed_again(opening))
    }

    fn is_closed_again(&self, opening: &Committed) -> bool {
        self.joining.closed_again.contains(&opening.conversation) && self.messages.is_from_backup(opening)
    }

    fn requests_to_join(&self, group: ConversationId) -> Vec<(UserId, Seq)> {
        let requests = self
            .messages
            .changes(group)
            .filter(|(message, change)| matches!(change, Change::Invited(user) if *user == message.author));
        requests.map(|(message, _)| (message.author.clone(), message.seq)).collect()
    }

    /// Returns the change by which the server has called the group open at a message, `None` if it was closed.
    fn opening_before(&self, group: ConversationId, seq: Seq) -> Option<&Committed> {
        let mut opening: Option<&Committed> = None;
        for (message, change) in self.messages.changes(group).filter(|(message, _)| message.seq < seq) {
            if let Change::Policy(policy) = change {
                let lasting = opening.filter(|earlier| !self.is_closed_again(earlier));
                opening = policy.is_open().then(|| lasting.unwrap_or(message));
            }
        }
        opening
    }

    fn fault_of_request(&self, group: ConversationId, user: &UserId, seq: Seq) -> Option<&'static str> {
        let mut is_removed = false;
        for (message, change) in self.messages.changes(group).filter(|(message, _)| message.seq < seq) {
            match change {
                // Only an admin can remove a member.
                Change::Removed(other) if other == *user => {
                    is_removed = self.messages.was_member(group, user, Seq(message.seq.0 - 1));
                }
                Change::Added(other) | Change::Invited(other) if other == *user => is_removed = false,
                _ => {}
            }
        }
        if !self.joining.colleagues.contains(user) {
            Some("without being a colleague")
        } else if self.opening_before(group, seq).is_none() {
            Some("while it is closed")
        } else {
            is_removed.then_some("after a removal")
        }
    }

    /// Returns the users whom a key event admits although nobody has chosen them, and the group is not open.
    fn admitted_without_right(&self, event: &SentKeyEvent, floors: &Floors) -> Vec<UserId> {
        let Some((next, before)) = event.admissions().zip(event.admissions_before(&self.wire)) else {
            return Vec::new(); // It begins no key epoch, or has the founders.
        };
        let group = event.conversation;
        let founders =
            self.messages.at(group, Seq(1)).and_then(|first| self.messages.creations.get(&first.id));
        let is_unexplained = |user: &UserId| {
            *user != everybody()
                && !before.users.contains_key(user)
                && !floors.is_open_at(KeyEventNumber(event.number.0 - 1))
                && !self.joining.chosen.contains(&(group, user.clone()))
                && founders.is_some_and(|creation| !creation.members.contains(user))
                && !self.lost_floors.get(&group).is_some_and(|lost| lost.has_admitted(user))
        };
        next.users.into_keys().filter(is_unexplained).collect()
    }

    /// For each user who enters an open group with a key event, tells if the boxes alone open the earlier messages that the
    /// signing device has written. It has had their root keys for certain, unless it has changed its key or met a restore.
    fn handover(&self, event: &SentKeyEvent, floors: &Floors, lists: &Lists) -> Vec<(UserId, bool, String)> {
        let group = event.conversation;
        let is_open =
            floors.is_open_at(event.number) && floors.is_open_at(KeyEventNumber(event.number.0 - 1));
        let admissions = event.admissions().zip(event.admissions_before(&self.wire));
        let header = EpochHeader::decode(event.slot(), &event.bytes).ok();
        let Some(((next, before), header)) =
            admissions.zip(header).filter(|_| is_open && self.choices.key_backup && !self.is_restored)
        else {
            return Vec::new(); // Nothing is promised.
        };
        let is_signer = |index: usize| {
            Thief::new(self.devices[index].holdings.clone()).members() == [header.signer().clone()]
        };
        let earlier = Vec::from_iter(self.messages.encrypted().filter(|message| {
            let epoch = self.wire.epoch_of(group, &message.body).map(|epoch| epoch.number);
            message.conversation == group
                && next.history_from <= epoch
                && epoch < Some(event.number)
                && self
                    .messages
                    .text(message.id)
                    .is_some_and(|text| !text.is_copied && is_signer(text.device))
        }));
        let mut found = Vec::new();
        for person in 0..self.people.len() {
            let user = user_name(person);
            let is_entering = before.users.get(&user).is_some_and(|terms| terms.since.is_none())
                && next.users.get(&user).is_some_and(|terms| terms.since.is_some());
            let pairs = key_pairs(&self.holdings_of(person).parsed(Kind::KeyBackup, KeyBackup::from_stored));
            if !is_entering || user == event.author || event.own_box(&pairs).is_none() {
                continue;
            }
            let mut thief = Thief::new(Holdings::default());
            thief.user_keys = pairs;
            thief.follow(self.wire.key_log(group));
            let mut keys = thief.keys(group);
            for message in &earlier {
                let author = lists.states.get(&message.author).and_then(|states| states.newest());
                let is_readable = author.is_none_or(|author| keys.decrypt(message.id, author, &message.body));
                found.push((user.clone(), is_readable, message.to_string()));
            }
        }
        found
    }
}
