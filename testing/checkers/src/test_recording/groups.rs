//! Adds records about groups, receipts and presence.

use iris_types::{ConversationId, UserId};

use super::{TestRecording, body};
use crate::group_change::GroupChange;
use crate::notifications::{Notification, RequestKind};
use crate::record::{
    Conversation, ConversationState, Device, Fact, HistoryFact, MessageTarget, Seen, SendFact, User,
};

impl TestRecording {
    pub(crate) fn named(&self, name: &str) -> User {
        self.recording.clone().user(&UserId::new(name).expect("a name"))
    }

    pub(crate) fn direct(&self, one: &str, other: &str) -> Conversation {
        let (one, other) = (UserId::new(one).expect("a name"), UserId::new(other).expect("a name"));
        self.recording.clone().conversation(ConversationId::direct(&one, &other))
    }

    /// Requests to create a group with these further members. The user of the device becomes the owner.
    pub(crate) fn found(mut self, device: &str, group: &str, policy: u8, founders: &[&str]) -> Self {
        // All users are added first and in this order, so that the numbers that [`Self::named`] returns remain right.
        for name in ["alice", "bob", "carol"] {
            self.user(name);
        }
        let (message, conversation) = (self.message(&format!("{group}1")), self.group(group));
        let hash = self.change(GroupChange::Created);
        let fact = SendFact::Invoke { message, to: MessageTarget::Group(conversation), body: hash };
        let mut recording = self
            .put(device, Fact::Send(fact))
            .put(device, Fact::GroupCreation { message, group: conversation, policy });
        for founder in founders {
            let user = recording.user(founder);
            recording = recording.put(device, Fact::InitialMember { message, user });
        }
        recording
    }

    /// Delivers a change of a group to a device, at the next offset of its inbox.
    pub(crate) fn change_seen(
        self,
        device: &str,
        group: &str,
        seq: u64,
        author: &str,
        change: GroupChange,
    ) -> Self {
        let mut recording = self;
        let offset = recording.next_offset(device);
        let (conversation, from) = (recording.group(group), recording.user(author));
        let (message, body) = (recording.message(&format!("{group}{seq}")), recording.change(change));
        recording.put(device, Fact::Delivered(Seen { offset, conversation, seq, message, from, body }))
    }

    /// Delivers the message that announces a new group to a device, at this offset of its inbox.
    pub(crate) fn founding_seen(mut self, device: &str, group: &str, offset: u64) -> Self {
        let (conversation, from) = (self.group(group), self.user("alice"));
        let (message, body) = (self.message(&format!("{group}1")), self.change(GroupChange::Created));
        self.put(device, Fact::Delivered(Seen { offset, conversation, seq: 1, message, from, body }))
    }

    pub(crate) fn group_send(mut self, device: &str, word: &str, group: &str) -> Self {
        let (message, to) = (self.message(word), MessageTarget::Group(self.group(group)));
        self.put(device, Fact::Send(SendFact::Invoke { message, to, body: body(word) }))
    }

    pub(crate) fn group_ok(mut self, device: &str, word: &str, group: &str, seq: u64) -> Self {
        let (message, conversation) = (self.message(word), self.group(group));
        self.put(device, Fact::Send(SendFact::Ok { message, conversation, seq, sent_at: 0 }))
    }

    /// Delivers a message from alice to a group. `at` contains its offset and its `seq`.
    pub(crate) fn group_delivered(mut self, device: &str, word: &str, group: &str, at: (u64, u64)) -> Self {
        let (conversation, message, from) = (self.group(group), self.message(word), self.user("alice"));
        let (offset, seq) = at;
        let seen = Seen { offset, conversation, seq, message, from, body: body(word) };
        self.put(device, Fact::Delivered(seen))
    }

    /// Reads the complete history of a group. `seqs` are the messages that the server returns.
    pub(crate) fn page(mut self, device: &str, group: &str, seqs: &[u64]) -> Self {
        let (reading, conversation) = (self.readings, self.group(group));
        self.readings += 1;
        let with = MessageTarget::Group(conversation);
        let from = self.user("alice");
        let mut recording = self.put(device, Fact::History(HistoryFact::Invoke { reading, with }));
        for seq in seqs {
            let message = recording.message(&format!("{group}{seq}"));
            let seen = Seen { offset: 0, conversation, seq: *seq, message, from, body: 0 };
            recording = recording.put(device, Fact::History(HistoryFact::Row { reading, seen }));
        }
        recording.put(device, Fact::History(HistoryFact::Ok { reading, conversation, complete: true }))
    }

    /// Reads the members of a group. `lines` contains users with their role, which is 0 for an invited one, and the
    /// `seq` since which they have it.
    pub(crate) fn roster(mut self, device: &str, group: &str, lines: &[(&str, u8, u64)]) -> Self {
        let group = self.group(group);
        for (user, role, since) in lines {
            let user = self.user(user);
            self = self.put(device, Fact::RosterMember { group, user, role: *role, since: *since });
        }
        self.put(device, Fact::RosterEnd { group })
    }

    /// Reads an entry of the list of conversations: membership, last `seq`, read marker, unread count and flags.
    pub(crate) fn listed_state(
        mut self,
        device: &str,
        group: &str,
        standing: u8,
        (last, read, unread, flags): (u64, u64, u64, u8),
    ) -> Self {
        let conversation = self.group(group);
        self.put(
            device,
            Fact::ListedState(ConversationState { conversation, last, read, unread, flags, standing }),
        )
    }

    pub(crate) fn direct_listed_state(
        mut self,
        device: &str,
        with: &str,
        (last, read, unread, flags): (u64, u64, u64, u8),
    ) -> Self {
        let conversation = self.conversation(owner(device), with);
        let standing = ConversationState { conversation, last, read, unread, flags, standing: 0 };
        self.put(device, Fact::ListedState(standing))
    }

    pub(crate) fn noticed(self, device: &str, offset: u64, notice: Notification) -> Self {
        self.put(device, Fact::Noticed { offset, notice })
    }

    /// Delivers a receipt to a device, about the user `of` in their direct conversation. `marks` contains the last
    /// delivered and the last read message.
    pub(crate) fn receipt(mut self, device: &str, offset: u64, of: &str, marks: (u64, u64)) -> Self {
        let (conversation, user) = (self.conversation(owner(device), of), self.user(of));
        let (delivered, read) = marks;
        self.noticed(device, offset, Notification::Receipt { conversation, user, delivered, read })
    }

    /// Delivers a receipt for a message in a group: its `seq`, and the number of members who have received it, who have
    /// read it, and in total.
    pub(crate) fn group_receipt(
        mut self,
        device: &str,
        group: &str,
        offset: u64,
        (seq, delivered, read, members): (u64, u32, u32, u32),
    ) -> Self {
        let group = self.group(group);
        self.noticed(device, offset, Notification::GroupReceipt { group, seq, delivered, read, members })
    }

    /// Delivers the state of a direct conversation: its read marker and its flags. No checker looks at the unread
    /// count.
    pub(crate) fn state(mut self, device: &str, with: &str, offset: u64, (read, flags): (u64, u8)) -> Self {
        let conversation = self.conversation(owner(device), with);
        self.noticed(device, offset, Notification::State { conversation, read, unread: 0, flags })
    }

    pub(crate) fn request_sent(self, device: &str, number: u32, kind: RequestKind) -> Self {
        self.put(device, Fact::RequestSent { number, kind })
    }

    pub(crate) fn answered(self, device: &str, number: u32) -> Self {
        self.put(device, Fact::Answered { number, code: 0 })
    }

    /// Marks messages as read, and records the confirmation.
    pub(crate) fn mark_read(mut self, device: &str, with: &str, up_to: u64) -> Self {
        let conversation = self.conversation(owner(device), with);
        let number = self.recording.records.len() as u32 + 1_000;
        self.request_sent(device, number, RequestKind::MarkRead { conversation, up_to })
            .answered(device, number)
    }

    pub(crate) fn mark_group_read(mut self, device: &str, group: &str, up_to: u64) -> Self {
        let conversation = self.group(group);
        let number = self.recording.records.len() as u32 + 1_000;
        self.request_sent(device, number, RequestKind::MarkRead { conversation, up_to })
            .answered(device, number)
    }

    /// Watches the presence of users through their direct conversations, and records the confirmation.
    pub(crate) fn watch(self, device: &str, number: u32, users: &[&str]) -> Self {
        let mut recording = self.request_sent(device, number, RequestKind::Watch);
        for user in users {
            let user = recording.user(user);
            recording = recording.put(device, Fact::Watching { number, user, group: None });
        }
        recording.answered(device, number)
    }

    pub(crate) fn presence(mut self, device: &str, user: &str, state: u8) -> Self {
        let user = self.user(user);
        self.put(device, Fact::Presence { user, state, last_seen: 0 })
    }

    pub(crate) fn closed(self, device: &str) -> Self {
        self.put(device, Fact::Login(crate::record::LoginFact::Closed))
    }

    pub(crate) fn group(&mut self, word: &str) -> Conversation {
        let mut id = [7; 16];
        id[..word.len()].copy_from_slice(word.as_bytes());
        self.recording.conversation(ConversationId(id))
    }

    fn change(&mut self, change: GroupChange) -> u64 {
        let hash = crate::recording::body_hash(0, format!("{change:?}").as_bytes());
        self.recording.add_group_change(hash, change);
        hash
    }

    fn next_offset(&mut self, device: &str) -> u64 {
        let device: Device = self.device(device);
        let entries = self.recording.records.iter().filter(|record| record.process == device);
        entries.filter_map(|record| record.fact.offset()).max().unwrap_or_default() + 1
    }
}

fn owner(device: &str) -> &str {
    device.split('/').next().unwrap_or_default()
}
