//! The things that users of the swarm do all the time, and those that an intruder tries.

use bytes::Bytes;
use iris_client_core::{Content, Draft, EncryptionQuery, Query, Reference};
use iris_types::{Attributes, ConversationId, GroupChange, RemovedMessage, Target, UserId};

use super::Switch;
use crate::canary::CANARY;
use crate::device::user_name;
use crate::encryption::polls;
use crate::world::World;

impl World {
    /// Lets the user of a device do something random.
    pub(in crate::encryption) fn act_in_swarm(&mut self, index: usize) {
        let scenario = &self.encryption;
        let device = &scenario.devices[index];
        if scenario.intruders.contains(&index) && device.is_ready() && self.random.bool() {
            return self.intrude(index);
        }
        if scenario.has(Switch::OpenGroups) && self.random.u8(..3) == 0 {
            return self.act_in_open_group(index);
        }
        if scenario.has(Switch::Pins) && self.random.u8(..8) == 0 {
            return self.refer_to_message(index, Switch::Pins);
        }
        let lacks_recovery_key = scenario.people[device.person].recovery_key.is_none();
        let lacks_group = scenario.messages.groups_asked == 0;
        let mut offers =
            if scenario.has(Switch::Agreements) { self.offered_agreements(index) } else { Vec::new() };
        match self.random.u8(..20) {
            0..=9 if lacks_group && scenario.has(Switch::Groups) && device.is_ready() => {
                self.create_group(index);
            }
            0..=3 if scenario.has(Switch::MemberChanges) => self.act_in_group(index),
            4 => {
                let with = self.any_target(index);
                self.read_history(index, with);
            }
            5 if lacks_recovery_key => {
                self.ask_noted(index, EncryptionQuery::CreateRecoveryKey { current: None });
            }
            6..=11 if scenario.has(Switch::Content) => self.refer_to_message(index, Switch::Content),
            12..=13 if scenario.has(Switch::Deletions) => self.refer_to_message(index, Switch::Deletions),
            14..=19 if !offers.is_empty() => {
                let offer = offers.swap_remove(self.random.usize(..offers.len()));
                self.ask_noted(index, offer);
            }
            _ => {
                let to = self.any_target(index);
                self.write_text(index, &to);
            }
        }
    }

    /// Deletes a recent message, with [`Switch::Pins`] pins it, or with [`Switch::Content`] edits it, replies or reacts. Writes a text if there is none.
    fn refer_to_message(&mut self, index: usize, switch: Switch) {
        let to = self.any_target(index);
        let Some((target, target_number)) = self.any_reference(index, &to) else {
            return self.write_text(index, &to);
        };
        let user = &self.devices[index].user;
        let messages = &self.encryption.messages;
        let is_own = messages.written[target_number].author == *user;
        let is_admin = matches!(to, Target::Group(group) if messages.has_always_owned(group, user));
        let number = messages.written.len();
        let text = format!("{CANARY}{number}");
        let is_poll = self.encryption.is_poll(target_number);
        let draft = match self.random.u8(..4) {
            pick if switch == Switch::Pins && (is_admin || matches!(to, Target::User(_))) => {
                Draft::pin(target, pick > 0)
            }
            _ if switch == Switch::Pins => return,
            _ if switch == Switch::Deletions && (is_own || is_admin) => Draft::deletion(target),
            _ if switch == Switch::Deletions => return,
            0 => Draft::message(&text, Some(target), None),
            1 | 2 if is_own && !is_poll => Draft::edit(target, &text),
            _ => {
                let emoji = polls::reactions(is_poll).into_iter().filter(|_| self.random.bool());
                Draft::reaction(target, emoji.map(str::to_owned).collect())
            }
        };
        let Ok(body) = draft else { unreachable!("short and valid content") };
        if self.write_body(index, &to, body, Bytes::from(text)).is_some() {
            self.encryption.contents.targets.insert(number, target_number);
            self.encryption.contents.deletions.extend((switch == Switch::Deletions).then_some(number));
            self.encryption.contents.pins.extend((switch == Switch::Pins).then_some(number));
            self.encryption.acted.insert(switch);
        }
    }

    fn any_outsider(&mut self, group: ConversationId) -> Option<UserId> {
        let users = (0..self.encryption.people.len()).map(user_name);
        let outsiders = Vec::from_iter(users.filter(|user| !self.encryption.messages.is_member(group, user)));
        self.random.choice(outsiders)
    }

    /// Reaches for the past with the keys of a new identity: adds somebody to a group, or changes an earlier message. The
    /// intruder knows all that the server knows, and its client refuses nothing.
    fn intrude(&mut self, index: usize) {
        let to = self.any_target(index);
        if let Target::Group(group) = to
            && self.encryption.has(Switch::OpenGroups)
            && self.random.bool()
        {
            return self.ask_noted(index, Query::ChangeGroup { group, change: GroupChange::SetOpen(true) });
        }
        if let Target::Group(group) = to
            && let Some(outsider) = self.any_outsider(group)
            && self.random.bool()
        {
            let change = GroupChange::Add(outsider);
            return self.ask_noted(index, Query::ChangeGroup { group, change });
        }
        let user = &self.devices[index].user;
        let scenario = &self.encryption;
        let earlier = scenario.messages.encrypted().filter(|message| {
            message.conversation == to.conversation(user)
                && message.author == *user
                && scenario.messages.text(message.id).is_some_and(|text| text.device < index)
                && matches!(scenario.contents.by_id.get(&message.id), Some(Content::Message { .. }))
        });
        let Some(message) = self.random.choice(Vec::from_iter(earlier)) else { return }; // The user has written nothing here.
        let Some(target_number) = scenario.messages.number(message.id) else { return }; // The filter has found its text.
        let target = Reference::Sent { from: user.clone(), id: message.id };
        let number = scenario.messages.written.len();
        let text = format!("{CANARY}{number}");
        let mut attributes = Attributes::new();
        attributes.quiet = true;
        let content = match self.random.u8(..3) {
            0 => Content::Edit { target, version: u64::MAX, text: text.clone() },
            1 => Content::Reaction { target, version: u64::MAX, emoji: vec!["👎".to_owned()] },
            _ => {
                attributes.removes = vec![RemovedMessage::new(message.seq, message.id)];
                Content::Deletion { target }
            }
        };
        let draft = Draft { content, attributes: Some(attributes), is_forwarded: false, poll: None };
        let Ok(body) = draft.to_body() else { unreachable!("short and valid content") };
        if self.write_body(index, &to, body, Bytes::from(text)).is_some() {
            self.encryption.contents.targets.insert(number, target_number);
        }
    }
}
