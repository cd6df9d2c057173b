//! Worlds whose users also reply, edit, react, vote and delete. `timelines.rs` checks them.
//!
//! All users are in one group from its beginning, and keep their identities, so each may read all of their conversations.
//! Devices are added, restored from old storage, or get their keys late. About three worlds in seven restore the server instead.

use std::ops::Range;

use bytes::Bytes;
use iris_client_core::{
    Content, ContentError, Draft, MemoryDatabase, NewGroup, Outcome, Query, Reference, SettledMessage,
    UnsentMessage,
};
use iris_e2ee::ListMark;
use iris_types::limits::JOURNAL_ENTRY_WAIT_MS;
use iris_types::{GroupDescription, GroupTitle, MessageId, Policy, Seq, Target};

use super::Scenario;
use super::deletions::deleted_by;
use super::device_lists::States;
use super::messages::{Committed, Written};
use super::polls;
use crate::canary::CANARY;
use crate::device::user_name;
use crate::world::{Event, World};

impl Scenario {
    pub(super) fn note_content(&mut self, unsent: &UnsentMessage) {
        if let Some((id, content)) = unsent.id.zip(Content::of(&unsent.body))
            && self.messages.encrypted().all(|message| message.id != id)
        {
            self.contents.by_id.insert(id, content);
        }
    }

    /// Returns `true` if the written change `number` may end with this refusal on the device `index`, because its target is
    /// gone.
    pub(super) fn may_lack_target(&self, index: usize, number: usize, error: ContentError) -> bool {
        let is_gone = |target: &usize| {
            let is_target = |id: MessageId| self.messages.number(id) == Some(*target);
            // A crash can lose a text before it is stored. A restore loses it until its author repeats it.
            !self.messages.encrypted().any(|message| is_target(message.id))
                || self.messages.lost.iter().any(|message| is_target(message.id))
                || self.contents.by_id.values().filter_map(deleted_by).any(is_target)
                // A copy of an outbox has no id for an outbox number that the original has sent.
                || self.devices[index].is_copy && self.messages.written[number].is_copied
        };
        error == ContentError::UnknownMessage && self.contents.targets.get(&number).is_some_and(is_gone)
    }

    /// Returns `true` if the written change `number` is for another user's message or is a pin, and its author has left the group since.
    pub(super) fn may_lack_role(&self, number: usize) -> bool {
        let Written { author, conversation, .. } = &self.messages.written[number];
        let target = self.contents.targets.get(&number).map(|target| &self.messages.written[*target]);
        (target.is_some_and(|target| target.author != *author) || self.contents.pins.contains(&number))
            && !self.messages.has_always_owned(*conversation, author)
    }

    /// Returns `true` if the target of the written change `number` has been below a floor of the change's author.
    pub(super) fn may_be_below_floor(&self, number: usize) -> bool {
        let Written { author, conversation, .. } = &self.messages.written[number];
        let lists = self.lists();
        let current = lists.states.get(author).and_then(States::newest).map(ListMark::of);
        let is_target = |message: &&Committed| {
            self.messages.number(message.id).as_ref() == self.contents.targets.get(&number)
        };
        let mut targets = self.messages.encrypted().chain(&self.messages.lost).filter(is_target);
        lists
            .floors
            .get(conversation)
            .is_some_and(|floors| targets.any(|it| floors.has_barred(it, author, current)))
    }

    /// Returns `true` if a device has sent by itself a deletion of a message that a user had deleted.
    pub(super) fn is_further_deletion(&self, settled: &SettledMessage) -> bool {
        let content = settled.id.and_then(|id| self.contents.by_id.get(&id));
        let is_written = |deletion: &Content| {
            self.contents.by_id.iter().any(|(id, it)| it == deletion && self.messages.number(*id).is_some())
        };
        settled.reference.is_none()
            && matches!(settled.outcome, Outcome::Sent { .. })
            && content.is_some_and(|content| deleted_by(content).is_some() && is_written(content))
    }
}

impl World {
    pub(super) fn run_with_content(&mut self) {
        let traffic_ms = self.options.traffic_ms;
        self.add_people();
        while self.can_continue() && self.now < 4 * traffic_ms && self.first_ready_device().is_none() {
            self.pass(self.now + 100);
        }
        self.found_group();
        if self.encryption.choices.has_restore {
            if !self.settle() {
                return;
            }
            self.run_traffic(traffic_ms);
            let backup = self.back_up_server();
            self.run_traffic_with_faults(traffic_ms);
            // Authors who are away miss deletions, and come back before or after those who have deleted.
            self.keep_devices_away(&(traffic_ms..2 * traffic_ms));
            self.run_traffic(traffic_ms);
            self.restore_server(backup);
            self.keep_devices_away(&(0..traffic_ms));
        }
        self.run_traffic_with_faults(traffic_ms);
        if self.encryption.is_restored && self.settle() {
            self.pass(self.now + JOURNAL_ENTRY_WAIT_MS);
        }
        if self.settle() {
            let person = self.random.usize(..self.encryption.people.len());
            self.install(person, None, MemoryDatabase::default(), self.now);
            if self.settle() && self.read_timelines() {
                self.check_timelines();
                self.encryption.check_removed_bodies();
                self.encryption.check_repetitions();
            }
        }
        self.encryption.check_received();
    }

    /// Lets the user of a device do something random.
    pub(super) fn act_with_content(&mut self, index: usize) {
        let has_changes =
            self.encryption.choices.device_changes > 0 && self.encryption.devices[index].is_ready();
        if has_changes && self.encryption.devices[index].old_storage.is_none() && self.random.bool() {
            self.copy_storage(index);
        }
        let to = self.any_target(index);
        let chosen = self.any_reference(index, &to);
        let target = chosen.as_ref().map(|(reference, _)| reference.clone());
        let conversation = to.conversation(&self.devices[index].user);
        let user = &self.devices[index].user;
        let is_own =
            target.as_ref().is_some_and(|it| !matches!(it, Reference::Sent { from, .. } if from != user));
        let is_admin = matches!(to, Target::Group(_))
            && self.encryption.messages.at(conversation, Seq(1)).is_some_and(|first| first.author == *user);
        let is_poll = chosen.as_ref().is_some_and(|(_, target)| self.encryption.is_poll(*target));
        let last_deleting = if self.encryption.choices.has_restore { 14 } else { 11 };
        let number = self.encryption.messages.written.len();
        let text = format!("{CANARY}{number}");
        let draft = match (self.random.u8(..20), target) {
            (0..=2, _) if has_changes => return self.add_or_restore_device(index),
            (3, _) => return self.read_history(index, to),
            (4..=5, Some(target)) => Draft::message(&text, Some(target), None),
            (6..=9, Some(target)) if is_own && !is_poll => Draft::edit(target, &text),
            (roll @ 10.., Some(target)) if roll <= last_deleting && (is_own || is_admin) => {
                Draft::deletion(target)
            }
            (12..=15, Some(target)) => {
                let emoji = polls::reactions(is_poll).into_iter().filter(|_| self.random.bool());
                Draft::reaction(target, emoji.map(str::to_owned).collect())
            }
            _ => return self.write_text(index, &to),
        };
        let Ok(body) = draft else { unreachable!("short and valid content") };
        self.encryption.contents.targets.extend(chosen.map(|(_, target)| (number, target)));
        self.write_body(index, &to, body, Bytes::from(text));
    }

    /// Writes a text or a poll, to which the next message of the device can refer before it is sent.
    pub(super) fn write_text(&mut self, index: usize, to: &Target) {
        let conversation = to.conversation(&self.devices[index].user);
        let number = self.encryption.messages.written.len();
        let text = format!("{CANARY}{number}");
        let (draft, text) = match polls::poll_for(number, &text) {
            Some(poll) => (Draft::poll(&poll), poll.text()),
            None => (Draft::message(&text, None, None), text),
        };
        let Ok(body) = draft else { unreachable!("a short text") };
        if let Some(outbox_number) = self.write_body(index, to, body, Bytes::from(text)) {
            self.encryption.contents.last_texts.insert((index, conversation), (outbox_number, number));
        }
    }

    fn run_traffic_with_faults(&mut self, duration_ms: u64) {
        self.plan_faults();
        self.run_traffic(duration_ms);
        self.heal();
    }

    pub(super) fn keep_devices_away(&mut self, duration_ms: &Range<u64>) {
        for index in self.encryption.live_devices() {
            if self.random.u8(..3) == 0 {
                let back_in_ms = self.random.u64(duration_ms.clone());
                self.crash_device(index, back_in_ms);
            }
        }
    }

    fn first_ready_device(&self) -> Option<usize> {
        self.encryption.devices.iter().position(|device| device.is_ready())
    }

    fn found_group(&mut self) {
        let Some(founder) = self.first_ready_device() else { return }; // Nobody has signed in, so the world has only direct chats.
        let (Ok(title), Ok(description)) = (GroupTitle::new("tea"), GroupDescription::new("")) else {
            unreachable!("plain short texts")
        };
        let users = (0..self.encryption.people.len()).map(user_name);
        let members = users.filter(|user| *user != self.devices[founder].user).collect();
        let policy = Policy::MEMBERS_INVITE.with(Policy::MEMBERS_ADD);
        self.ask_noted(founder, Query::CreateGroup(NewGroup { title, description, policy, members }));
    }

    /// Returns one of the last messages that the device has shown, or its own last text by the outbox number. The second value
    /// is the number of that text.
    pub(super) fn any_reference(&mut self, index: usize, to: &Target) -> Option<(Reference, usize)> {
        let scenario = &self.encryption;
        let conversation = to.conversation(&self.devices[index].user);
        if self.random.u8(..4) == 0 {
            let (outbox_number, number) = *scenario.contents.last_texts.get(&(index, conversation))?;
            return Some((Reference::Unsent(outbox_number), number));
        }
        let shown = scenario.messages.encrypted().filter(|message| {
            message.conversation == conversation
                && scenario.devices[index].shown.contains_key(&message.id)
                && matches!(scenario.contents.by_id.get(&message.id), Some(Content::Message { .. }))
        });
        let shown = Vec::from_iter(shown);
        let message = self.random.choice(&shown[shown.len().saturating_sub(3)..])?;
        let reference = Reference::Sent { from: message.author.clone(), id: message.id };
        Some((reference, scenario.messages.number(message.id)?))
    }

    fn add_or_restore_device(&mut self, index: usize) {
        self.encryption.choices.device_changes -= 1;
        let at = self.now + self.random.u64(..1_000);
        let device = &mut self.encryption.devices[index];
        let person = device.person;
        let new = match device.old_storage.take_if(|_| self.random.u8(..3) > 0) {
            Some(storage) => {
                self.switch_off(index);
                self.install_copy(index, storage, at)
            }
            None => self.install(person, None, MemoryDatabase::default(), at),
        };
        self.schedule(at, Event::Act { device: new });
    }
}
