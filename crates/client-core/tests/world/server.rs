//! A simple server that follows the rules of the domain.

#[path = "attributes.rs"]
mod attributes;
#[path = "groups.rs"]
mod groups;
#[path = "key_log.rs"]
mod key_log;
#[path = "standing.rs"]
mod standing;
#[path = "user_keys.rs"]
pub(crate) mod user_keys;

use std::collections::{BTreeMap, VecDeque};
use std::ops::RangeInclusive;
use std::sync::Arc;

use iris_types::keys::RevocationCause;
use iris_types::limits::{DEDUP_WINDOW_MS, ID_AHEAD_MS_MAX};
use iris_types::request::{
    Answer, Attached, ConversationPage, CursorCheck, HistoryFrom, HistoryPage, InboxPage, ListConversations,
    ReadHistory, RenameDevice, Request, RevokeDevice, SendMessage, Sent,
};
use iris_types::{
    Body, ConversationId, ConversationSummary, ConversationTitle, DeviceId, DeviceSummary, Durability,
    ErrorCode, HistoryEntry, InboxEntry, InboxItem, InboxMessage, MembershipStatus, MessageId, Offset,
    Presence, Preview, Refusal, Seq, Settings, Target, Timestamp, UserId,
};

use groups::Group;
use key_log::KeyLog;
use standing::ReceivedRequests;
use user_keys::UserKeys;

type Key = (ConversationId, UserId, MessageId);
/// Entries to push to the devices of their users.
pub(crate) type Pushes = Vec<(UserId, Arc<InboxEntry>)>;

#[derive(Clone, Default)]
#[allow(dead_code, reason = "each test program looks at some of it")]
pub(crate) struct Server {
    pub(crate) now: Timestamp,
    inboxes: BTreeMap<UserId, Vec<Arc<InboxEntry>>>,
    pub(crate) trimmed_to: BTreeMap<UserId, u64>,
    cursors: BTreeMap<(UserId, DeviceId), Offset>,
    pub(crate) history: BTreeMap<ConversationId, Vec<HistoryEntry>>,
    members: BTreeMap<ConversationId, [UserId; 2]>,
    pub(crate) groups: BTreeMap<ConversationId, Group>,
    /// Messages of groups that the asking user may not see, by seq.
    pub(crate) hidden: BTreeMap<ConversationId, RangeInclusive<u64>>,
    /// Messages that the server has lost by damage, by seq. A page of history that has one is refused.
    pub(crate) damaged: Option<RangeInclusive<u64>>,
    /// Number of pages of history that were read.
    pub(crate) history_reads: usize,
    dedup: BTreeMap<Key, (Sent, Body)>,
    /// Refusals of the next sends. `None` accepts one.
    pub(crate) refuse_sends: VecDeque<Option<Refusal>>,
    /// Refusals of the next queries and syncs.
    pub(crate) refuse_reads: VecDeque<Refusal>,
    /// `true` if the next sync is refused as after a restore.
    pub(crate) refuses_next_cursor: bool,
    /// `true` if the server makes an invitation key when a writer asks for one.
    pub(crate) holds_first_keys: bool,
    /// `true` while all syncs are refused with `busy`.
    pub(crate) refuses_syncs: bool,
    /// `true` while all changes of groups are refused with `busy`.
    pub(crate) refuses_changes: bool,
    /// `true` while changes of a group's policy are confirmed, but not made.
    pub(crate) ignores_policies: bool,
    /// Sends that were answered with Queued. `None` if sends are decided at once.
    pub(crate) queue: Option<Vec<(UserId, DeviceId, SendMessage)>>,
    /// The devices of every user.
    pub(crate) devices: Vec<DeviceSummary>,
    pub(crate) revoked: Vec<DeviceId>,
    /// Number of entries in one page.
    pub(crate) page_items: usize,
    /// `true` if the answers to sends have no inbox offset.
    pub(crate) hides_offsets: bool,
    pub(crate) settings: BTreeMap<UserId, Settings>,
    pub(crate) presence: Vec<Presence>,
    /// All sends that arrived.
    pub(crate) sends: Vec<SendMessage>,
    pub(crate) received: ReceivedRequests,
    pub(crate) acknowledged: Vec<(DeviceId, Offset)>,
    /// Keys and sessions of the users who have a device that encrypts.
    pub(crate) keys: BTreeMap<UserId, UserKeys>,
    /// The group's id or the refusal with which a creation is answered, although it is committed.
    pub(crate) false_creation: Option<Result<ConversationId, ErrorCode>>,
    /// `true` while the server does not know the requests about keys.
    pub(crate) is_old: bool,
    /// `true` while the server drops the attributes of new messages.
    pub(crate) strips_attributes: bool,
    pub(crate) key_logs: BTreeMap<ConversationId, KeyLog>,
}

#[allow(dead_code, reason = "each test program uses some of it")]
impl Server {
    pub(crate) fn new(now: Timestamp, page_items: usize) -> Self {
        Self { now, page_items, ..Self::default() }
    }

    pub(crate) fn attach(&self, user: &UserId, device: &DeviceId) -> Attached {
        let cursor = self.cursors.get(&(user.clone(), device.clone())).copied().unwrap_or_default();
        let fingerprint = self.entry(user, cursor).map(|entry| entry.item.fingerprint());
        Attached { cursor, last: self.last(user), server_time: self.now, fingerprint }
    }

    /// Forgets the acknowledgements of all devices.
    pub(crate) fn forget_cursors(&mut self) {
        self.cursors.clear();
    }

    /// Removes the last entry of an inbox, whose offset the next one gets.
    pub(crate) fn drop_last_entry(&mut self, user: &UserId) {
        self.inboxes.get_mut(user).and_then(Vec::pop);
    }

    fn entry(&self, user: &UserId, offset: Offset) -> Option<&Arc<InboxEntry>> {
        self.inboxes.get(user)?.iter().find(|entry| entry.offset == offset)
    }

    /// Handles a request. Returns the answer and the entries to push.
    pub(crate) fn handle(
        &mut self,
        user: &UserId,
        device: &DeviceId,
        request: Request,
    ) -> (Option<Answer>, Pushes) {
        let mut pushes = Vec::new();
        let answer = match request {
            Request::SendMessage(send) => return self.send(user, device, send),
            Request::Acknowledge { up_to } => return (self.acknowledge(user, device, up_to), Vec::new()),
            Request::Typing { target, on } => {
                self.received.typing.push((target, on));
                return (None, pushes);
            }
            _ if !self.refuse_reads.is_empty() => self
                .refuse_reads
                .pop_front()
                .map_or_else(|| self.refused(ErrorCode::Busy), |r| self.refused(r)),
            Request::ReadInbox { .. } if self.refuses_syncs => self.refused(ErrorCode::Busy),
            Request::ChangeGroup(_) if self.refuses_changes => self.refused(ErrorCode::Busy),
            Request::ReadInbox { .. } if std::mem::take(&mut self.refuses_next_cursor) => {
                self.refused(ErrorCode::CursorInvalid)
            }
            Request::ReadInbox { after, check: CursorCheck::Claimed(Some(fingerprint)) }
                if after.0 > self.trimmed_to.get(user).copied().unwrap_or(0)
                    && self
                        .entry(user, after)
                        .is_none_or(|entry| entry.item.fingerprint() != fingerprint) =>
            {
                self.refused(ErrorCode::CursorInvalid)
            }
            Request::ReadInbox { after, .. } => self.page(user, after),
            Request::ReadHistory(read) => self.read_history(user, &read),
            Request::ListConversations(list) => Answer::Conversations(self.conversations(user, list)),
            Request::Keys(_) if self.is_old => self.refused(ErrorCode::UnknownOpcode),
            Request::Keys(request) => self.key_request(user, device, request, &mut pushes),
            Request::ListDevices if self.keys.contains_key(user) => Answer::Devices(self.sessions(user)),
            Request::RevokeDevice(revoke) if self.keys.contains_key(user) => {
                let cause = if revoke.device == *device {
                    RevocationCause::Retired
                } else {
                    RevocationCause::Unknown
                };
                self.revoke(user, &revoke.device, cause, &mut pushes)
            }
            Request::ListDevices => Answer::Devices(self.devices.clone()),
            Request::RenameDevice(RenameDevice { device, label }) => self.change(&device, |known| {
                known.label = Some(label);
            }),
            Request::RevokeDevice(RevokeDevice { device }) if self.revoked.contains(&device) => Answer::Done,
            Request::RevokeDevice(RevokeDevice { device }) => {
                let answer = self.change(&device, |_| {});
                self.devices.retain(|known| known.device != device);
                self.revoked.extend((answer == Answer::Done).then_some(device));
                answer
            }
            Request::CreateGroup(create) => self.create_group(user, create, &mut pushes),
            Request::ChangeGroup(change) => self.change_group(user, change, &mut pushes),
            Request::ReadGroup { group } => self.group_summary(user, group),
            Request::ReadRoster(read) => self.roster(user, &read, false),
            Request::ListAskers(read) => self.roster(user, &read, true),
            standing => self.stand(user, standing, &mut pushes),
        };
        (Some(answer), pushes)
    }

    pub(crate) fn history_of(&self, one: &UserId, other: &UserId) -> Vec<HistoryEntry> {
        self.history.get(&ConversationId::direct(one, other)).cloned().unwrap_or_default()
    }

    pub(crate) fn last(&self, user: &UserId) -> Offset {
        Offset(self.inboxes.get(user).map_or(0, |inbox| inbox.len() as u64))
    }

    pub(crate) fn entries_after(&self, user: &UserId, after: Offset) -> Vec<Arc<InboxEntry>> {
        let inbox = self.inboxes.get(user).map_or(&[][..], Vec::as_slice);
        inbox.iter().filter(|entry| entry.offset > after).cloned().collect()
    }

    /// Commits a message. `device` is `None` if it comes from no device of this world.
    pub(crate) fn commit(
        &mut self,
        from: &UserId,
        device: Option<&DeviceId>,
        send: &SendMessage,
    ) -> (Sent, Pushes) {
        let SendMessage { id, to, body, .. } = send.clone();
        let conversation = to.conversation(from);
        let body = self.act_on_attributes(conversation, &body);
        let owners = match &to {
            Target::User(to) => {
                self.members.insert(conversation, [from.clone(), to.clone()]);
                let mut owners = vec![(from.clone(), ConversationTitle::User(to.clone()), device.cloned())];
                // A message to oneself has one entry, as on the real server.
                owners
                    .extend((to != from).then(|| (to.clone(), ConversationTitle::User(from.clone()), None)));
                owners
            }
            Target::Group(group) => self.group_owners(*group, from, device),
        };
        let (seq, sent_at) = (self.write(conversation, from, id, body.clone()), self.now);
        let mut pushes = Vec::new();
        let mut offset = None;
        for (owner, with, origin) in owners {
            let is_own = owner == *from;
            let (from, body) = (from.clone(), body.clone());
            let message = InboxMessage { conversation, seq, id, from, with, origin, sent_at, body };
            let place = self.append(&owner, InboxItem::Message(message), &mut pushes);
            offset = offset.or(is_own.then_some(place));
        }
        let sent = Sent { id, conversation, seq, sent_at, offset: None, durability: Durability::Quorum };
        self.dedup.insert((conversation, from.clone(), id), (sent, send.body.clone()));
        // Only the entry tells the author that a message mentions all members.
        let replaces_entry = !self.hides_offsets && !body.attributes().mentions_all;
        (Sent { offset: offset.filter(|_| replaces_entry), ..sent }, pushes)
    }

    /// Appends texts to a direct conversation, as if they had left the inboxes long ago.
    pub(crate) fn fill(&mut self, from: &str, to: &str, texts: impl Iterator<Item = String>) {
        let members = [super::user(from), super::user(to)];
        let conversation = ConversationId::direct(&members[0], &members[1]);
        for words in texts {
            let mut random = [0; 10];
            let count = self.history.get(&conversation).map_or(0, Vec::len) as u32;
            random[6..].copy_from_slice(&count.to_be_bytes());
            let body = Body::new(iris_types::BodyKind::TEXT, words.into()).unwrap();
            self.write(conversation, &members[0], MessageId::from_parts(self.now, random), body);
            self.members.insert(conversation, members.clone());
        }
    }

    /// Appends a message to a conversation.
    fn write(&mut self, conversation: ConversationId, from: &UserId, id: MessageId, body: Body) -> Seq {
        let history = self.history.entry(conversation).or_default();
        let (seq, sent_at) = (Seq(history.len() as u64 + 1), self.now);
        history.push(HistoryEntry { seq, id, from: from.clone(), sent_at, body });
        seq
    }

    /// Appends an entry to an inbox.
    pub(crate) fn append(&mut self, owner: &UserId, item: InboxItem, pushes: &mut Pushes) -> Offset {
        let inbox = self.inboxes.entry(owner.clone()).or_default();
        let offset = Offset(inbox.len() as u64 + 1);
        let entry = Arc::new(InboxEntry { offset, item });
        inbox.push(Arc::clone(&entry));
        pushes.push((owner.clone(), entry));
        offset
    }

    fn send(&mut self, user: &UserId, device: &DeviceId, send: SendMessage) -> (Option<Answer>, Pushes) {
        if let Some(queue) = &mut self.queue {
            queue.push((user.clone(), device.clone(), send.clone()));
            return (Some(Answer::Queued(send.id)), Vec::new());
        }
        self.sends.push(send.clone());
        if let Some(Some(refusal)) = self.refuse_sends.pop_front() {
            return (Some(self.refused(refusal)), Vec::new());
        }
        if let Target::Group(group) = &send.to
            && !self.is_member(*group, user)
        {
            return (Some(self.refused(ErrorCode::NotMember)), Vec::new());
        }
        let conversation = send.to.conversation(user);
        let known = |id| self.dedup.get(&(conversation, user.clone(), id));
        let oldest = self.now.minus_millis(DEDUP_WINDOW_MS);
        if send.id.timestamp() < oldest {
            return (Some(self.refused(ErrorCode::IdTooOld)), Vec::new());
        }
        if let Some((sent, body)) = known(send.id) {
            let same = *body == send.body;
            return (
                Some(if same { Answer::Sent(*sent) } else { self.refused(ErrorCode::IdConflict) }),
                Vec::new(),
            );
        }
        if send.id.timestamp() > self.now.plus_millis(ID_AHEAD_MS_MAX) {
            return (Some(self.refused(ErrorCode::IdInFuture)), Vec::new());
        }
        if let Some(code) = self.key_refusal(conversation, &send.body) {
            return (Some(self.refused(code)), Vec::new());
        }
        if send.previous.is_some_and(|previous| known(previous).is_none()) {
            return (Some(self.refused(ErrorCode::OutOfOrder)), Vec::new());
        }
        let (sent, pushes) = self.commit(user, Some(device), &send);
        (Some(Answer::Sent(sent)), pushes)
    }

    fn change(&mut self, device: &DeviceId, change: impl FnOnce(&mut DeviceSummary)) -> Answer {
        match self.devices.iter_mut().find(|known| known.device == *device) {
            Some(known) => {
                change(known);
                Answer::Done
            }
            None => self.refused(ErrorCode::UnknownDevice),
        }
    }

    fn acknowledge(&mut self, user: &UserId, device: &DeviceId, up_to: Offset) -> Option<Answer> {
        self.acknowledged.push((device.clone(), up_to));
        if up_to > self.last(user) {
            return Some(self.refused(ErrorCode::CursorAhead));
        }
        let cursor = self.cursors.entry((user.clone(), device.clone())).or_default();
        *cursor = up_to.max(*cursor);
        None
    }

    fn page(&self, user: &UserId, after: Offset) -> Answer {
        if after > self.last(user) {
            return self.refused(ErrorCode::CursorAhead);
        }
        let trimmed_to = self.trimmed_to.get(user).copied().unwrap_or(0);
        let start = after.0.max(trimmed_to);
        let gap = (start > after.0).then(|| (Offset(after.0 + 1), Offset(start)));
        let inbox = self.inboxes.get(user).map_or(&[][..], Vec::as_slice);
        let entries = inbox.iter().skip(start as usize).take(self.page_items).cloned().collect();
        Answer::InboxPage(InboxPage { after, gap, entries, last: self.last(user) })
    }

    fn read_history(&mut self, user: &UserId, read: &ReadHistory) -> Answer {
        self.history_reads += 1;
        let page = self.history_page(user, read);
        let is_lost =
            |entry: &HistoryEntry| self.damaged.as_ref().is_some_and(|lost| lost.contains(&entry.seq.0));
        if page.entries.iter().any(is_lost) {
            self.refused(ErrorCode::DataCorrupt)
        } else {
            Answer::HistoryPage(page)
        }
    }

    fn history_page(&self, user: &UserId, read: &ReadHistory) -> HistoryPage {
        let conversation = read.with.conversation(user);
        let hidden = self.hidden.get(&conversation);
        let seen = |entry: &&HistoryEntry| hidden.is_none_or(|hidden| !hidden.contains(&entry.seq.0));
        let all: Vec<_> = self.history.get(&conversation).into_iter().flatten().filter(seen).collect();
        let limit = usize::from(read.limit).min(self.page_items);
        let (range, more) = match read.from {
            HistoryFrom::After(seq) => {
                let start = all.partition_point(|entry| entry.seq <= seq);
                let end = (start + limit).min(all.len());
                (start..end, end < all.len())
            }
            HistoryFrom::Latest => (all.len().saturating_sub(limit)..all.len(), all.len() > limit),
            HistoryFrom::Before(seq) => {
                let end = all.partition_point(|entry| entry.seq < seq);
                (end.saturating_sub(limit)..end, end > limit)
            }
        };
        let entries = all[range].iter().map(|entry| (*entry).clone()).collect();
        HistoryPage { conversation, entries, more }
    }

    fn conversations(&self, user: &UserId, list: ListConversations) -> ConversationPage {
        let is_listed = |id| self.history[id].iter().any(|entry| !entry.body.attributes().quiet);
        let direct = self.members.iter().filter(|(id, members)| members.contains(user) && is_listed(*id));
        let direct = direct.map(|(id, [one, other])| {
            (*id, ConversationTitle::User(if one == user { other } else { one }.clone()))
        });
        let groups =
            self.groups.iter().filter(|(id, _)| self.is_member(**id, user) || self.is_invited(**id, user));
        let groups = groups.map(|(id, group)| (*id, ConversationTitle::Group(group.title.clone())));
        let all: BTreeMap<_, _> = direct.chain(groups).collect();
        let behind = all.into_iter().filter(|(id, _)| list.after.is_none_or(|after| *id > after));
        let items: Vec<_> = behind.map(|(id, with)| self.summary(user, id, with)).collect();
        let limit = self.page_items.min(usize::from(list.limit));
        let more = items.len() > limit;
        ConversationPage { items: items.into_iter().take(limit).collect(), more }
    }

    fn summary(
        &self,
        user: &UserId,
        conversation: ConversationId,
        with: ConversationTitle,
    ) -> ConversationSummary {
        let last = self.history.get(&conversation).and_then(|all| all.last());
        let preview = |entry: &HistoryEntry| Preview::of(entry.from.clone(), entry.sent_at, &entry.body);
        let state = self.state(user, conversation);
        ConversationSummary {
            conversation,
            with,
            standing: if self.is_invited(conversation, user) {
                MembershipStatus::Invited
            } else {
                MembershipStatus::Member
            },
            last_seq: last.map(|entry| entry.seq).unwrap_or_default(),
            read: state.read,
            unread: state.unread,
            flags: state.flags,
            last: last.map(preview).expect("a conversation has a message"),
        }
    }

    fn refused(&self, refusal: impl Into<Refusal>) -> Answer {
        Answer::Refused { refusal: refusal.into(), server_time: self.now }
    }
}
