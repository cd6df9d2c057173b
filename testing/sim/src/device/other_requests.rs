//! Random requests of devices other than messages: groups, read markers, flags, blocks, settings and presence.

use iris_client_core::{NewGroup, Query};
use iris_types::request::{BlockUser, MarkRead, Request, SetFlags};
use iris_types::{
    Audience, ConversationId, Durability, Flags, GroupChange, GroupDescription, GroupTitle, InboxMessage,
    Policy, PresenceTarget, Role, Seq, SettingsChange, Target, UserId,
};

use crate::device::user_name;
use crate::world::World;

/// Maximum number of groups in a simulated world.
const GROUPS_MAX: usize = 5;

impl World {
    /// Makes a random request. The client core may refuse it if too many requests are waiting.
    pub(super) fn act_beyond_messages(&mut self, index: usize) {
        let question = match self.random.u8(..24) {
            _ if let Some(blocker) = self.untried_blocks.remove(&self.devices[index].user) => {
                Some(self.try_block(index, blocker))
            }
            0..=2 if self.groups.len() < GROUPS_MAX => Some(self.new_group(index)),
            0..=9 => self.some_change(index),
            10..=14 => self.some_mark(index),
            15 | 18 if self.options.blocks => {
                let user = self.somebody_else(index);
                Some(Query::Request(Request::BlockUser(BlockUser { user, on: self.random.bool() })))
            }
            15 => self.some_mark(index),
            16 | 17 => self.some_flags(index),
            19 if self.options.settings => {
                Some(Query::Request(Request::ChangeSettings(self.some_settings())))
            }
            20 | 21 => {
                let watched = self.some_watched(index);
                Some(if self.random.bool() || watched.is_empty() {
                    Query::Request(Request::Watch(watched))
                } else {
                    Query::Request(Request::ReadPresence(watched))
                })
            }
            22 => self.some_question(index),
            _ => {
                self.send_typing(index);
                None
            }
        };
        if let Some(question) = question {
            self.ask(index, question);
        }
    }

    pub(crate) fn ask(&mut self, index: usize, question: impl Into<Query>) {
        if let Some(core) = self.devices.get_mut(index).and_then(|process| process.core.as_mut()) {
            let _ = core.ask(question);
        }
    }

    /// Records that the device knows a conversation and its last message.
    pub(super) fn learn(&mut self, index: usize, message: &InboxMessage) {
        let process = &mut self.devices[index];
        let target = message.with.target(message.conversation);
        let last = process.known.entry(target).or_default();
        *last = (*last).max(message.seq);
    }

    pub(super) fn learn_group(&mut self, group: ConversationId) {
        if !self.groups.contains(&group) {
            self.groups.push(group);
        }
    }

    /// Returns a random group that the device knows. Rarely returns a group that it does not know.
    pub(super) fn some_group(&mut self, index: usize) -> Option<ConversationId> {
        let process = self.devices.get(index)?;
        let known = process.known.keys().filter_map(|target| match target {
            Target::Group(group) => Some(*group),
            Target::User(_) => None,
        });
        let known: Vec<ConversationId> = known.collect();
        let from = if known.is_empty() || self.random.u8(..12) == 0 { &self.groups } else { &known };
        (!from.is_empty()).then(|| from[self.random.usize(..from.len())])
    }

    /// Returns all other users, for watching their presence. Each is watched either through the direct conversation or
    /// through a group that the device knows.
    pub(crate) fn other_users(&mut self, index: usize) -> Vec<PresenceTarget> {
        let own = self.devices.get(index).map(|process| process.user.clone());
        let mut watched = Vec::new();
        for number in 0..self.options.users {
            let user = user_name(number.into());
            if Some(&user) != own.as_ref() {
                let group = if self.random.bool() { self.some_group(index) } else { None };
                watched.push(PresenceTarget { user, group });
            }
        }
        watched
    }

    /// Records that a device has shown the block in a direct conversation of its user.
    pub(super) fn block_shown(&mut self, index: usize, conversation: ConversationId) {
        let blocker = self.devices[index].user.clone();
        let mut users = (0..self.options.users).map(|number| user_name(number.into()));
        if let Some(blocked) = users.find(|user| ConversationId::direct(&blocker, user) == conversation) {
            self.untried_blocks.insert(blocked, blocker);
        }
    }

    /// Returns an attempt to put a user into a group who has blocked the user of this device.
    fn try_block(&mut self, index: usize, blocker: UserId) -> Query {
        match self.some_group(index).filter(|_| self.random.bool()) {
            Some(group) if self.random.bool() => {
                Query::ChangeGroup { group, change: GroupChange::Add(blocker) }
            }
            Some(group) => Query::ChangeGroup { group, change: GroupChange::Invite(blocker) },
            None => {
                let (title, description) = self.texts();
                Query::CreateGroup(NewGroup {
                    title,
                    description,
                    policy: self.some_policy(),
                    members: vec![blocker],
                })
            }
        }
    }

    fn new_group(&mut self, index: usize) -> Query {
        let mut members = Vec::new();
        for number in 0..self.options.users {
            if self.random.u8(..3) > 0 {
                members.push(user_name(number.into()));
            }
        }
        let _ = index;
        let (title, description) = self.texts();
        let policy = self.some_policy();
        Query::CreateGroup(NewGroup { title, description, policy, members })
    }

    fn texts(&mut self) -> (GroupTitle, GroupDescription) {
        let number = self.random.u16(..);
        let title = GroupTitle::new(&format!("canary-{number}"));
        let description = GroupDescription::new(&"canary- ".repeat(usize::from(number % 8)));
        match (title, description) {
            (Ok(title), Ok(description)) => (title, description),
            _ => unreachable!("plain short texts"),
        }
    }

    /// Returns the durability of a device's next message. The repetitions at the end of a run need `seq` in their answers.
    pub(super) fn some_durability(&mut self, index: usize) -> Durability {
        let is_free = self.options.durabilities && self.devices[index].inventory.is_none();
        if is_free { Durability::ALL[self.random.usize(..3)] } else { Durability::Quorum }
    }

    fn some_policy(&mut self) -> Policy {
        // Most groups get a policy by which members may be added, so that memberships change often.
        let bits = self.random.u8(..64) | self.random.u8(..4);
        let quiet = if self.random.u8(..4) == 0 { Policy::ONLY_ADMINS_WRITE.bits() } else { 0 };
        let bits = bits & !Policy::ONLY_ADMINS_WRITE.bits() | quiet;
        let policy = Policy::from_bits(bits).unwrap_or_default();
        if self.options.durabilities && self.random.u8(..3) == 0 {
            policy.with(Policy::CRITICAL)
        } else {
            policy
        }
    }

    fn some_change(&mut self, index: usize) -> Option<Query> {
        let group = self.some_group(index)?;
        let other = self.anybody();
        let change = match self.random.u8(..20) {
            0..=2 => GroupChange::Invite(other),
            3..=6 => GroupChange::Add(other),
            7..=9 => GroupChange::Remove(other),
            10..=12 => GroupChange::Accept,
            13 => GroupChange::Leave,
            14 | 15 => GroupChange::Rename(self.texts().0),
            16 => GroupChange::Describe(self.texts().1),
            17 | 18 => {
                let role = [Role::Member, Role::Admin, Role::Admin, Role::Owner][self.random.usize(..4)];
                GroupChange::SetRole(other, role)
            }
            _ => GroupChange::SetPolicy(self.some_policy()),
        };
        Some(Query::ChangeGroup { group, change })
    }

    fn some_known(&mut self, index: usize) -> Option<(Target, Seq)> {
        let count = self.devices.get(index)?.known.len();
        if count == 0 {
            return None;
        }
        let at = self.random.usize(..count);
        let known = self.devices.get(index)?.known.iter().nth(at);
        known.map(|(target, last)| (target.clone(), *last))
    }

    fn some_mark(&mut self, index: usize) -> Option<Query> {
        let (target, last) = self.some_known(index)?;
        let up_to = if self.random.bool() { last } else { Seq(self.random.u64(0..=last.0 + 1)) };
        Some(Query::Request(Request::MarkRead(MarkRead { target, up_to })))
    }

    fn some_flags(&mut self, index: usize) -> Option<Query> {
        let (target, _) = self.some_known(index)?;
        let bits = |bits| Flags::from_bits(bits).unwrap_or_default();
        let mask = self.random.u8(1..8);
        let drawn = self.random.u8(..8);
        // The drawn bits that the mask leaves out choose the later flags.
        let spare = drawn & !mask;
        let mark = if spare & 2 == 0 { 0 } else { Flags::MARKED_UNREAD.bits() };
        let values = bits(drawn & mask | if drawn & 4 == 0 { 0 } else { mark });
        // No run lasts until that end.
        let has_end = values.has(Flags::MUTED) && spare & 4 != 0;
        let values = if has_end { values.muted_until(iris_types::Timestamp(u64::MAX)) } else { values };
        Some(Query::Request(Request::SetFlags(SetFlags { target, mask: bits(mask | mark), values })))
    }

    fn some_settings(&mut self) -> SettingsChange {
        let audiences = [Audience::Everybody, Audience::Contacts, Audience::Nobody];
        match self.random.u8(..4) {
            0 | 1 => SettingsChange { read_receipts: Some(self.random.bool()), ..SettingsChange::default() },
            2 => SettingsChange {
                last_seen: Some(audiences[self.random.usize(..3)]),
                ..SettingsChange::default()
            },
            _ => SettingsChange { typing: Some(self.random.bool()), ..SettingsChange::default() },
        }
    }

    fn some_watched(&mut self, index: usize) -> Vec<PresenceTarget> {
        let mut watched = self.other_users(index);
        watched.retain(|_| self.random.bool());
        watched
    }

    fn some_question(&mut self, index: usize) -> Option<Query> {
        let (target, last) = self.some_known(index)?;
        Some(match (self.random.u8(..3), &target) {
            (0, Target::Group(group)) => Query::Request(Request::ReadGroup { group: *group }),
            (1, _) => Query::Request(Request::ReadSettings),
            _ => Query::Receipts { target, seq: last },
        })
    }

    fn send_typing(&mut self, index: usize) {
        // The device knows no conversation yet.
        let Some((target, _)) = self.some_known(index) else { return };
        let (now, on) = (self.device_now(index), self.random.u8(..4) > 0);
        if let Some(core) = self.devices.get_mut(index).and_then(|process| process.core.as_mut()) {
            core.typing(&target, on, now);
        }
    }

    fn anybody(&mut self) -> UserId {
        user_name(self.random.usize(..usize::from(self.options.users)))
    }

    fn somebody_else(&mut self, index: usize) -> UserId {
        let own = self.devices.get(index).map(|process| process.user.clone());
        let somebody = self.anybody();
        // Users cannot block themselves, so a second choice makes this rare.
        if Some(&somebody) == own.as_ref() { self.anybody() } else { somebody }
    }
}
