//! A recording: records, with tables of the names and ids in them.

use std::collections::{BTreeMap, HashMap};

use foldhash::fast::FixedState;
use iris_types::{Body, BodyKind, ConversationId, DeviceId, InboxItem, MessageId, Target, UserId};

use crate::group_change::GroupChange;
use crate::notifications::{Notification, PrivacySettings};
use crate::record::{Conversation, Device, Fact, Message, MessageTarget, Record, User};

/// The records of a test run, oldest first. Records refer to names and ids by numbers, so that a record needs only
/// about 80 bytes.
#[derive(Clone, Debug, Default)]
pub struct Recording {
    pub records: Vec<Record>,
    users: Table<UserId>,
    devices: Table<(User, DeviceId)>,
    fresh: Vec<bool>,
    conversations: Table<[u8; 16]>,
    messages: Table<MessageName>,
    /// Changes of groups that messages contain, by the hash of the message's body.
    group_changes: BTreeMap<u64, GroupChange>,
}

/// The id of a message and its author, because several authors may use one id. The author is `None` while a message has no
/// id, and in recordings that name no authors.
type MessageName = ([u8; 16], Option<UserId>);

/// The user and the name of a device.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeviceInfo {
    pub user: User,
    pub name: DeviceId,
    /// `true` for a device that is created at the end of a test run to read everything from the start. The checkers
    /// compare the other devices with it.
    pub fresh: bool,
}

impl Recording {
    pub fn push(&mut self, t: u64, process: Device, incarnation: u32, fact: Fact) {
        self.records.push(Record { t, process, incarnation, fact });
    }

    pub fn user(&mut self, name: &UserId) -> User {
        User(self.users.number(name))
    }

    pub fn device(&mut self, user: &UserId, name: &DeviceId) -> Device {
        self.device_of(user, name, false)
    }

    /// Returns the number of a device that is created at the end of the test run and reads everything from the start.
    pub fn fresh_device(&mut self, user: &UserId, name: &DeviceId) -> Device {
        self.device_of(user, name, true)
    }

    pub fn conversation(&mut self, id: ConversationId) -> Conversation {
        Conversation(self.conversations.number(&id.0))
    }

    /// Returns the recipient of a message with its number.
    pub fn target(&mut self, target: &Target) -> MessageTarget {
        match target {
            Target::User(user) => MessageTarget::User(self.user(user)),
            Target::Group(group) => MessageTarget::Group(self.conversation(*group)),
        }
    }

    /// Returns the hash of a message's body. If the message is a change of a group, also stores the change for the
    /// checkers.
    pub fn body(&mut self, body: &Body) -> u64 {
        let hash = body_hash(body.kind().0, body.bytes());
        if body.kind() == BodyKind::CHANGE
            && let Some(change) = GroupChange::of(body, self)
        {
            self.group_changes.insert(hash, change);
        }
        hash
    }

    /// Returns the contents of an inbox entry, or `None` if the entry is a message.
    pub fn notification(&mut self, item: &InboxItem) -> Option<Notification> {
        Some(match item {
            InboxItem::Message(_) => return None,
            InboxItem::Receipt(receipt) => Notification::Receipt {
                conversation: self.conversation(receipt.conversation),
                user: self.user(&receipt.user),
                delivered: receipt.marks.delivered.0,
                read: receipt.marks.read.0,
            },
            InboxItem::GroupReceipt(receipt) => Notification::GroupReceipt {
                group: self.conversation(receipt.group),
                seq: receipt.seq.0,
                delivered: receipt.delivered,
                read: receipt.read,
                members: receipt.members,
            },
            InboxItem::State(state) => Notification::State {
                conversation: self.conversation(state.conversation),
                read: state.read.0,
                unread: state.unread,
                flags: recorded_flags(state.flags),
            },
            InboxItem::Settings(settings, _) => Notification::Settings(PrivacySettings {
                read_receipts: settings.read_receipts,
                last_seen: settings.last_seen.number(),
                typing: settings.typing,
            }),
            InboxItem::Keys(_) => Notification::Keys,
            InboxItem::Queued(_) => Notification::QueuedResult,
        })
    }

    /// Returns the change of a group that the message with this body hash contains, or `None` if it is another message.
    #[must_use]
    pub fn group_change(&self, body: u64) -> Option<GroupChange> {
        self.group_changes.get(&body).copied()
    }

    /// Returns all changes of groups, each with the hash of the message's body.
    pub(crate) fn group_changes(&self) -> impl Iterator<Item = (u64, GroupChange)> + '_ {
        self.group_changes.iter().map(|(body, change)| (*body, *change))
    }

    pub(crate) fn add_group_change(&mut self, body: u64, change: GroupChange) {
        self.group_changes.insert(body, change);
    }

    pub fn message(&mut self, author: &UserId, id: MessageId) -> Message {
        self.message_bytes(id.to_bytes(), Some(author.clone()))
    }

    /// Returns `true` if `author` has given this id to a message.
    #[must_use]
    pub fn has_message(&self, author: &UserId, id: MessageId) -> bool {
        self.messages.numbers.contains_key(&(id.to_bytes(), Some(author.clone())))
    }

    /// Adds a message whose id is not known yet, because the client creates the id at the first attempt.
    pub fn unnamed_message(&mut self) -> Message {
        let number = u32::try_from(self.messages.values.len()).unwrap_or(u32::MAX);
        self.messages.values.push(([0; 16], None));
        Message(number)
    }

    /// Sets the id of a message. A message can get several ids, and all of them lead to it. [`Self::message_id`]
    /// returns the last one.
    pub fn name_message(&mut self, message: Message, author: &UserId, id: MessageId) {
        if let Some(known) = self.messages.values.get_mut(message.index()) {
            *known = (id.to_bytes(), Some(author.clone()));
            self.messages.numbers.insert(known.clone(), message.0);
        }
    }

    pub(crate) fn message_bytes(&mut self, id: [u8; 16], author: Option<UserId>) -> Message {
        Message(self.messages.number(&(id, author)))
    }

    #[must_use]
    pub fn user_name(&self, user: User) -> Option<&UserId> {
        self.users.values.get(user.index())
    }

    /// Returns the direct conversation of two users, or `None` if no record mentions it. It may have no messages.
    #[must_use]
    pub fn direct(&self, one: User, other: User) -> Option<Conversation> {
        let id = ConversationId::direct(self.user_name(one)?, self.user_name(other)?);
        self.conversations.numbers.get(&id.0).copied().map(Conversation)
    }

    #[must_use]
    pub fn device_info(&self, device: Device) -> Option<DeviceInfo> {
        let (user, name) = self.devices.values.get(device.index())?.clone();
        Some(DeviceInfo { user, name, fresh: self.is_fresh(device) })
    }

    /// Returns the user of a device, or `None` for [`Device::NOBODY`].
    #[must_use]
    pub fn user_of(&self, device: Device) -> Option<User> {
        self.devices.values.get(device.index()).map(|(user, _)| *user)
    }

    /// Returns all records that devices have written, each with its index and the device's user.
    pub(crate) fn of_devices(&self) -> impl Iterator<Item = (usize, User, &Record)> + '_ {
        self.records
            .iter()
            .enumerate()
            .filter_map(|(number, record)| Some((number, self.user_of(record.process)?, record)))
    }

    #[must_use]
    pub fn is_fresh(&self, device: Device) -> bool {
        self.fresh.get(device.index()).copied().unwrap_or(false)
    }

    #[must_use]
    pub fn conversation_bytes(&self, conversation: Conversation) -> Option<[u8; 16]> {
        self.conversations.values.get(conversation.index()).copied()
    }

    #[must_use]
    pub fn message_id(&self, message: Message) -> Option<[u8; 16]> {
        self.messages.values.get(message.index()).map(|(id, _)| *id)
    }

    /// Returns the author of a message, or `None` if the message has no id.
    #[must_use]
    pub fn message_author(&self, message: Message) -> Option<&UserId> {
        self.messages.values.get(message.index())?.1.as_ref()
    }

    #[must_use]
    pub fn users(&self) -> usize {
        self.users.values.len()
    }

    #[must_use]
    pub fn devices(&self) -> usize {
        self.devices.values.len()
    }

    #[must_use]
    pub fn conversations(&self) -> usize {
        self.conversations.values.len()
    }

    #[must_use]
    pub fn messages(&self) -> usize {
        self.messages.values.len()
    }

    fn device_of(&mut self, user: &UserId, name: &DeviceId, fresh: bool) -> Device {
        let user = self.user(user);
        let device = Device(self.devices.number(&(user, name.clone())));
        if device.index() == self.fresh.len() {
            self.fresh.push(fresh);
        }
        device
    }
}

/// Returns a hash of the kind and the bytes of a message, which distinguishes the messages of a recording. It is never
/// 0. The algorithm is FNV-1a over eight bytes at a time.
#[must_use]
pub fn body_hash(kind: u8, bytes: &[u8]) -> u64 {
    let change = |hash: u64, word: u64| (hash ^ word).wrapping_mul(0x0100_0000_01b3).rotate_left(29);
    let start = change(0xcbf2_9ce4_8422_2325, u64::from(kind) << 32 | bytes.len() as u64);
    let hash = bytes.chunks(8).fold(start, |hash, chunk| {
        let mut word = [0; 8];
        word[..chunk.len()].copy_from_slice(chunk);
        change(hash, u64::from_le_bytes(word))
    });
    hash.max(1)
}

/// A table that gives each value a number: 0 for the first one that appears, 1 for the second, and so on.
#[derive(Clone, Debug)]
struct Table<T> {
    values: Vec<T>,
    numbers: HashMap<T, u32, FixedState>,
}

impl<T> Default for Table<T> {
    fn default() -> Self {
        Self { values: Vec::new(), numbers: HashMap::with_hasher(FixedState::default()) }
    }
}

impl<T: Clone + Eq + std::hash::Hash> Table<T> {
    fn number(&mut self, value: &T) -> u32 {
        if let Some(number) = self.numbers.get(value) {
            return *number;
        }
        let number = u32::try_from(self.values.len()).unwrap_or(u32::MAX);
        self.values.push(value.clone());
        self.numbers.insert(value.clone(), number);
        number
    }
}

/// Returns the bits of flags, and 64 for a mute with an end.
#[must_use]
pub fn recorded_flags(flags: iris_types::Flags) -> u8 {
    flags.bits() | flags.mute_end().map_or(0, |_| 64)
}
