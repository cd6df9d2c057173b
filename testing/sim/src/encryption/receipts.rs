//! Checks I6: no receipt covers a message that no device could open.
//!
//! A receipt stands for all messages up to a `seq`. So where a user has started over before a message had reached them, its
//! author's line about the new keys has to name that message as not delivered. That ends for good once a member has agreed, and a
//! message from after the agreement has reached the user.

use std::collections::BTreeMap;

use iris_protocol::ServerFrame;
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_types::{InboxEntry, InboxItem, Seq};

use super::people::Device;
use super::{Check, Scenario};
use crate::device::user_name;
use crate::world::World;

impl World {
    /// Records the messages for a user that none of the user's devices has got, if the device `index` is starting over without keys.
    pub(super) fn note_unreached(&mut self, index: usize) {
        let user = self.devices[index].user.clone();
        let scenario = &mut self.encryption;
        if !scenario.devices[index].began_anew || scenario.devices[index].was_ready {
            return;
        }
        let mut last_reached = BTreeMap::new();
        for message in scenario
            .messages
            .encrypted()
            .filter(|message| message.author != user && !scenario.messages.is_from_backup(message))
        {
            let later = (message.conversation, message.seq)..=(message.conversation, Seq(u64::MAX));
            let mut devices =
                self.devices.iter().zip(&scenario.devices).filter(|(process, _)| process.user == user);
            let has_reached = devices.any(|(process, device)| {
                // A device forgets its places in a restore, also those of messages that the server still has.
                device.shown.contains_key(&message.id)
                    || process.database.messages().range(later.clone()).next().is_some()
                    || device.last_shown.get(&message.conversation) >= Some(&message.seq)
                    || device
                        .stubs
                        .get(&message.id)
                        .is_some_and(|offset| *offset <= process.database.server_cursor())
            });
            if has_reached {
                let last = last_reached.entry(message.conversation).or_insert(message);
                if last.seq < message.seq {
                    *last = message;
                }
            } else if scenario.messages.was_member(message.conversation, &user, message.seq) {
                scenario.unreached.insert((user.clone(), message.id));
            }
        }
        scenario.last_reached.extend(last_reached.values().map(|message| (user.clone(), message.id)));
    }
}

impl Device {
    /// Records the stubs in a frame for this device.
    pub(super) fn note_stubs(&mut self, frame: &ServerFrame) {
        let mut note = |entry: &Entry| {
            if let Entry::Whole(InboxEntry { offset, item: InboxItem::Message(message) }) = entry
                && message.body.as_stub().is_some()
            {
                self.stubs.insert(message.id, *offset);
            }
        };
        match frame {
            ServerFrame::Entry(entry) => note(entry),
            ServerFrame::Batch(items) => {
                for item in items {
                    if let BatchItem::Entry(entry) = item {
                        note(entry);
                    }
                }
            }
            _ => {}
        }
    }
}

impl Scenario {
    pub(super) fn check_receipts(&mut self) {
        let lists = self.lists();
        let mut problems = Vec::new();
        let mut count = 0;
        for (user, id) in &self.unreached {
            let Some(message) = self.messages.encrypted().find(|it| it.id == *id) else { continue }; // A restore has lost it.
            let conversation = message.conversation;
            let mut last_reached = self.messages.encrypted().filter(|later| {
                later.conversation == conversation && self.last_reached.contains(&(user.clone(), later.id))
            });
            let floors = lists.floors.get(&conversation);
            if last_reached.any(|later| floors.is_some_and(|it| it.is_agreed_by(later, message, user))) {
                continue;
            }
            let marks = self
                .wire
                .epoch_of(conversation, &message.body)
                .map(|epoch| epoch.marks())
                .unwrap_or_default();
            let is_closed = marks.iter().any(|(named, _)| named == user)
                && floors.is_some_and(|floors| floors.hides_now(message, user));
            let are_members = [user, &message.author].into_iter().all(|member| {
                self.messages.is_member(conversation, member)
                    && !self.messages.is_member_after(conversation, member, message.seq)
            });
            // The author's own new identity gets no lines among messages that it cannot read.
            let is_closed =
                is_closed && !floors.is_some_and(|floors| floors.hides_now(message, &message.author));
            let authors = self
                .live_devices()
                .into_iter()
                .filter(|index| user_name(self.devices[*index].person) == message.author);
            for index in authors.filter(|_| is_closed && are_members && !self.is_change(*id)) {
                let mut lines = self.calm.lines.get(&(index, conversation)).into_iter().flatten();
                let is_named = lines.any(|line| {
                    line.user == *user
                        && line
                            .undelivered_after
                            .is_some_and(|last| last < message.seq && message.seq <= line.after)
                });
                count += 1;
                if !is_named {
                    problems.push(format!("d{index} is not told that {message} has never reached {user}"));
                }
            }
        }
        self.totals.undelivered += count;
        problems.into_iter().for_each(|text| self.problems.add(Check::I6, text));
    }
}
