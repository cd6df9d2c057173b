//! Worlds whose users also reply, edit, react and delete. `timelines.rs` checks them.
//!
//! All users are in one group from its beginning, and keep their identities, so each may read all of their conversations.
//! Devices are added, restored from old storage, or get their keys late. Some worlds restore the server instead.

use bytes::Bytes;
use iris_client_core::{
    Content, ContentError, Draft, MemoryDatabase, NewGroup, Query, Reference, UnsentMessage,
};
use iris_types::limits::JOURNAL_ENTRY_WAIT_MS;
use iris_types::{GroupDescription, GroupTitle, Policy, Refusal, Seq, Target};

use super::Scenario;
use crate::device::{CANARY, user_name};
use crate::world::{Event, World};

impl Scenario {
    pub(super) fn note_content(&mut self, unsent: &UnsentMessage) {
        if let Some((id, content)) = unsent.id.zip(Content::of(&unsent.body))
            && self.messages.encrypted().all(|message| message.id != id)
        {
            self.contents.by_id.insert(id, content);
        }
    }

    /// Returns `true` if the written change `number` may end with this refusal, because its target can be gone.
    pub(super) fn may_lack_target(&self, number: usize, refusal: Refusal) -> bool {
        let is_gone = |target: &Reference| {
            let deletion = Content::Deletion { target: target.clone() };
            // A crash can lose the message that an outbox number names.
            matches!(target, Reference::Unsent(_))
                || self.is_restored
                || self.contents.by_id.values().any(|it| *it == deletion)
        };
        ContentError::of_refusal(refusal) == Some(ContentError::UnknownMessage)
            && self.contents.targets.get(&number).is_some_and(is_gone)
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
            self.restore_server(backup);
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
        let target = self.any_reference(index, &to);
        let conversation = to.conversation(&self.devices[index].user);
        let user = &self.devices[index].user;
        let is_own =
            target.as_ref().is_some_and(|it| !matches!(it, Reference::Sent { from, .. } if from != user));
        // An admin's deletion names a `seq`, so it misses a message that its author repeats after a restore.
        let is_admin = matches!(to, Target::Group(_))
            && self.encryption.messages.at(conversation, Seq(1)).is_some_and(|first| first.author == *user)
            && !self.encryption.choices.has_restore;
        let text = format!("{CANARY}{}", self.encryption.messages.written.len());
        let draft = match (self.random.u8(..20), target.clone()) {
            (0..=2, _) if has_changes => return self.add_or_restore_device(index),
            (3, _) => return self.read_history(index, to),
            (4..=5, Some(target)) => Draft::message(&text, Some(target), None),
            (6..=9, Some(target)) if is_own => Draft::edit(target, &text),
            (10..=11, Some(target)) if is_own || is_admin => Draft::deletion(target),
            (12..=15, Some(target)) => {
                let emoji = ["👍", "🎉"].into_iter().filter(|_| self.random.bool());
                Draft::reaction(target, emoji.map(str::to_owned).collect())
            }
            _ => {
                let Ok(body) = Draft::message(&text, None, None) else { unreachable!("a short text") };
                let number = self.write_body(index, &to, body, Bytes::from(text));
                return self
                    .encryption
                    .contents
                    .last_texts
                    .extend(number.map(|it| ((index, conversation), it)));
            }
        };
        let Ok(body) = draft else { unreachable!("short and valid content") };
        let number = self.encryption.messages.written.len();
        self.encryption.contents.targets.extend(target.map(|target| (number, target)));
        self.write_body(index, &to, body, Bytes::from(text));
    }

    fn run_traffic_with_faults(&mut self, duration_ms: u64) {
        self.plan_faults();
        self.run_traffic(duration_ms);
        self.heal();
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

    /// Returns one of the last messages that the device has shown, or its own last text by the outbox number.
    fn any_reference(&mut self, index: usize, to: &Target) -> Option<Reference> {
        let scenario = &self.encryption;
        let conversation = to.conversation(&self.devices[index].user);
        if self.random.u8(..4) == 0 {
            return scenario.contents.last_texts.get(&(index, conversation)).copied().map(Reference::Unsent);
        }
        let shown = scenario.messages.encrypted().filter(|message| {
            message.conversation == conversation
                && scenario.devices[index].shown.contains_key(&message.id)
                && matches!(scenario.contents.by_id.get(&message.id), Some(Content::Message { .. }))
        });
        let shown = Vec::from_iter(shown);
        let message = self.random.choice(&shown[shown.len().saturating_sub(3)..])?;
        Some(Reference::Sent { from: message.author.clone(), id: message.id })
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
