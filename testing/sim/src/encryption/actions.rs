//! Things that users do with their applications: they write, change groups, and read histories.

use std::num::NonZeroU64;

use bytes::Bytes;
use iris_client_core::{EncryptionQuery, HistoryQuery, MessageNumber, NewGroup, NewMessage, Query};
use iris_types::request::HistoryFrom;
use iris_types::{
    Body, BodyKind, ConversationId, GroupChange, GroupDescription, GroupTitle, Policy, Seq, Target, UserId,
};

use super::messages::{Phase, Written};
use super::swarm::Switch;
use super::traffic::SentKeyEvent;
use crate::canary::CANARY;
use crate::device::user_name;
use crate::world::World;

/// Maximum number of groups in a world. One more is created while the server attacks.
const GROUPS_MAX: usize = 2;
/// Time in milliseconds for which a user lets messages wait for an admission before acting.
const ADMISSION_PATIENCE_MS: u64 = 60_000;

impl World {
    /// Lets the user of a device do something random.
    pub(crate) fn act_encrypted(&mut self, index: usize) {
        self.attack_now_and_then();
        self.attend(index);
        if self.devices[index].core.is_none() {
            return;
        }
        if self.encryption.choices.swarm.is_some() {
            return self.act_in_swarm(index);
        }
        if self.encryption.choices.has_content {
            return self.act_with_content(index);
        }
        let choices = &self.encryption.choices;
        let (has_changes, has_thefts) =
            (choices.device_changes > 0, !choices.key_backup && !choices.is_hostile());
        if self.random.u8(..100) < choices.groups_per_cent {
            return self.act_in_group(index);
        }
        // The first numbers stand for changes of devices.
        let actions = if choices.is_harsh && has_changes { 13 } else { 20 };
        match self.random.u8(..actions) {
            0..=3 if has_changes => self.change_device(index),
            4..=6 if has_changes => self.copy_storage(index),
            0 | 1 if has_thefts => self.steal(index),
            7 => {
                let with = self.any_target(index);
                self.read_history(index, with);
            }
            8 if self.encryption.people[self.encryption.devices[index].person].recovery_key.is_none() => {
                self.ask_noted(index, EncryptionQuery::CreateRecoveryKey { current: None });
            }
            _ => {
                let to = self.any_target(index);
                for _ in 0..self.random.u64(1..=self.options.burst_max) {
                    self.write(index, &to);
                }
            }
        }
    }

    pub(super) fn write(&mut self, index: usize, to: &Target) {
        let number = self.encryption.messages.written.len();
        let text =
            format!("{CANARY}{number} {}", "x".repeat(self.random.usize(..self.options.body_bytes_max)));
        let text = Bytes::from(text);
        let Ok(body) = Body::new(BodyKind::TEXT, text.clone()) else { unreachable!("a short text") };
        self.write_body(index, to, body, text);
    }

    /// Passes a body with this text to the device, and records it. Returns its outbox number if the device has taken it.
    pub(super) fn write_body(
        &mut self,
        index: usize,
        to: &Target,
        body: Body,
        text: Bytes,
    ) -> Option<MessageNumber> {
        let number = self.encryption.messages.written.len();
        let now = self.device_now(index);
        let reference = Some(Bytes::from(number.to_string()));
        let message = NewMessage { reference, ..NewMessage::new(to.clone(), body) };
        let process = &mut self.devices[index];
        let outbox_number = process.core.as_mut()?.send(message, now).ok()?;
        let (author, conversation) = (process.user.clone(), to.conversation(&process.user));
        let seen = self.encryption.devices[index].last_shown.get(&conversation).copied().unwrap_or_default();
        let (messages, at) = (&mut self.encryption.messages, self.now);
        let phase = messages.phase;
        messages.written.push(Written {
            device: index,
            author,
            conversation,
            text,
            at,
            seen,
            phase,
            is_copied: false,
        });
        self.recorder.note(|| format!("d{index} writes text {number} to {to:?}"));
        self.device_turn(index);
        Some(outbox_number)
    }

    /// Lets about two thirds of the members of each conversation write once more, and waits for the delivery.
    pub(super) fn write_everywhere(&mut self) -> bool {
        self.encryption.messages.phase = Phase::Last;
        for person in 0..self.encryption.people.len() {
            for to in self.encryption.messages.targets_of(&user_name(person), true) {
                let index = self.random.choice(self.encryption.ready_devices(person));
                if let Some(index) = index.filter(|_| self.random.u8(..3) > 0) {
                    self.write(index, &to);
                }
            }
        }
        self.settle()
    }

    /// Lets every device read all its histories. It reads them again if it had to ask for keys.
    pub(super) fn read_histories(&mut self) -> bool {
        let has_key_backup = self.encryption.choices.key_backup;
        (0..2).filter(|_| has_key_backup).all(|round| {
            for index in self.encryption.live_devices() {
                let read = &self.encryption.devices[index].read;
                if round == 0 || read.values().any(|kind| *kind == BodyKind::ENCRYPTED) {
                    for with in self.encryption.messages.targets_of(&self.devices[index].user, false) {
                        self.read_history(index, with);
                    }
                }
            }
            self.settle()
        })
    }

    pub(super) fn ask_summaries(&mut self) -> bool {
        self.encryption
            .live_devices()
            .into_iter()
            .for_each(|index| self.ask_noted(index, EncryptionQuery::Summary));
        self.pass(self.now + 100);
        true
    }

    /// Lets every device read the device lists of all other users.
    pub(super) fn meet_everybody(&mut self) -> bool {
        for index in self.encryption.live_devices() {
            for user in (0..self.encryption.people.len()).map(user_name) {
                if user != self.devices[index].user {
                    self.ask_noted(index, EncryptionQuery::Conversation { with: Target::User(user) });
                }
            }
        }
        self.settle()
    }

    /// Ends the wait of a member whose addition has overlapped with a removal, if the adding device has not admitted them
    /// again. The user asks an admitted member, or leaves the group if all of those have left. Any other wait is a failure.
    pub(super) fn seek_admission(&mut self, index: usize) {
        let (scenario, user) = (&self.encryption, self.devices[index].user.clone());
        let waits = &scenario.devices[index].not_admitted;
        let hopeless = waits.iter().find(|(group, since)| {
            **since + ADMISSION_PATIENCE_MS <= self.now
                && scenario.messages.is_invited(**group, &user)
                && !scenario.lets_in(**group)
        });
        // The page offers to withdraw a request to join a group that is closed, or has no members left.
        if let Some((&group, _)) = hopeless {
            self.encryption.devices[index].not_admitted.insert(group, self.now);
            return self.ask_noted(index, Query::ChangeGroup { group, change: GroupChange::Leave });
        }
        let overdue = scenario.devices[index].not_admitted.iter().find(|(group, since)| {
            **since + ADMISSION_PATIENCE_MS <= self.now
                && scenario.messages.may_lack_admission(**group, &user)
        });
        let Some((&group, _)) = overdue else { return }; // No message has waited that long.
        let admissions =
            scenario.wire.key_log(group).rev().find_map(SentKeyEvent::admissions).unwrap_or_default();
        let helper = scenario.live_devices().into_iter().find(|other| {
            let other = &self.devices[*other].user;
            *other != user
                && admissions.users.contains_key(other)
                && scenario.messages.is_member(group, other)
        });
        self.encryption.devices[index].not_admitted.insert(group, self.now);
        match helper {
            Some(helper) => self.ask_noted(helper, EncryptionQuery::Admit { group, user }),
            None => self.ask_noted(index, Query::ChangeGroup { group, change: GroupChange::Leave }),
        }
    }

    pub(super) fn read_history(&mut self, index: usize, with: Target) {
        let (from, limit) = (HistoryFrom::After(Seq(0)), NonZeroU64::MAX);
        self.ask_noted(index, Query::History(HistoryQuery { with, from, limit }));
    }

    pub(super) fn act_in_group(&mut self, index: usize) {
        let own = self.devices[index].user.clone();
        if self.encryption.is_accomplice(&own) {
            return;
        }
        let may_create = self.encryption.messages.groups_asked
            < GROUPS_MAX + usize::from(self.encryption.attacker.is_active);
        let group = self.any_group(index);
        let Some(group) = group.filter(|_| !may_create || self.random.u8(..6) > 0) else {
            if may_create {
                self.create_group(index);
            }
            return;
        };
        let other = self.any_honest_user();
        let change = match self.random.u8(..16) {
            _ if self.encryption.messages.is_invited(group, &own) && self.random.u8(..6) > 0 => {
                GroupChange::Accept
            }
            0..=2 => GroupChange::Invite(other),
            3..=6 => GroupChange::Add(other),
            7..=9 => GroupChange::Remove(other),
            10 => GroupChange::Leave,
            11 if self.random.bool() => GroupChange::SetPolicy(self.any_policy()),
            _ => return self.write(index, &Target::Group(group)),
        };
        self.ask_noted(index, Query::ChangeGroup { group, change });
    }

    pub(super) fn create_group(&mut self, index: usize) {
        self.encryption.messages.groups_asked += 1;
        let members = (0..self.random.usize(1..=3)).map(|_| self.any_honest_user()).collect();
        let (Ok(title), Ok(description)) = (GroupTitle::new("tea"), GroupDescription::new("")) else {
            unreachable!("plain short texts")
        };
        let policy = self.any_policy();
        self.ask_noted(index, Query::CreateGroup(NewGroup { title, description, policy, members }));
    }

    fn any_policy(&mut self) -> Policy {
        let mut adds = self.random.u8(..4) > 0;
        let mut is_open = self.random.u8(..3) == 0;
        if self.encryption.choices.swarm.is_some() {
            // Only the changes of members include accepting an invitation.
            adds |= !self.encryption.has(Switch::MemberChanges);
            is_open = self.encryption.has(Switch::OpenHistory) && !is_open;
        }
        let adding = if adds { Policy::MEMBERS_ADD } else { Policy::default() };
        let history = if is_open { Policy::OPEN_HISTORY } else { Policy::default() };
        Policy::MEMBERS_INVITE.with(adding).with(history)
    }

    /// Returns a group of which the user is a member, or to which the user is invited. Rarely returns another one.
    fn any_group(&mut self, index: usize) -> Option<ConversationId> {
        let (messages, user) = (&self.encryption.messages, &self.devices[index].user);
        let takes_any = self.random.u8(..12) == 0;
        let is_known = |group: &ConversationId| {
            takes_any || messages.is_member(*group, user) || messages.is_invited(*group, user)
        };
        self.random.choice(messages.groups().filter(is_known).collect::<Vec<_>>())
    }

    pub(super) fn any_target(&mut self, index: usize) -> Target {
        if let Some(group) = self.any_group(index).filter(|_| self.random.u8(..3) > 0) {
            return Target::Group(group);
        }
        // Most messages go to the next user, so that conversations get long. Some go to the author.
        let (own, count) = (self.encryption.devices[index].person, self.encryption.people.len());
        let peer = if self.random.bool() { (own ^ 1).min(count - 1) } else { self.random.usize(..count) };
        let peer = if peer == own && self.random.u8(..4) > 0 { (own + 1) % count } else { peer };
        Target::User(user_name(peer))
    }

    pub(super) fn any_honest_user(&mut self) -> UserId {
        let count = self.encryption.people.len() - usize::from(self.encryption.choices.is_hostile());
        user_name(self.random.usize(..count))
    }
}
