//! A group for tests. After each decision it checks the general rules: the rows contain the state in memory, there is
//! exactly one owner, and all affected users receive the change once.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_server_limits::GROUP_MEMBERS_MAX;
use iris_tables::Table;
use iris_types::request::SendMessage;
use iris_types::{
    ChangeGroup, ConversationId, CreateGroup, Durability, Epoch, ErrorCode, GroupChange, GroupDescription,
    GroupTitle, MembershipStatus, MessageId, Policy, Role, Seq, Target, Timestamp, UserId, VnodeId,
};
use iris_vnode::change_group::{self, DecidedChange, Decision};
use iris_vnode::conversation::AcceptedMessage;
use iris_vnode::events::MessageEvent;
use iris_vnode::group::{LastSent, Membership};
use iris_vnode::rows;
use iris_vnode::send_message::{self, DedupLookup};
use iris_vnode::{
    Author, ChunkNumber, ChunkReader, ChunkWriter, Conversation, Event, Group, Members, create_group,
};

use crate::{NOW, body, user};

pub(crate) struct Sample {
    pub(crate) one: Conversation,
    pub(crate) now: u64,
    pub(crate) members_max: usize,
    /// Commit the chunk of each decision at once.
    pub(crate) commits: bool,
    ids: u64,
    chunk: u64,
    /// Rows of the table Conversations that events have written.
    head: BTreeMap<Bytes, Bytes>,
    accepted: BTreeMap<MessageId, AcceptedMessage>,
}

/// Outcome of a request: the change, the seq of the first answer to a retry, no change, or the refusal.
#[derive(Debug)]
pub(crate) enum Outcome {
    Made(Box<DecidedChange>),
    Duplicate(u64),
    Nothing,
    Refused(ErrorCode),
}

impl Outcome {
    pub(crate) fn seq(&self) -> u64 {
        match self {
            Self::Made(changed) => changed.sent.seq.0,
            other => panic!("not made: {other:?}"),
        }
    }

    pub(crate) fn code(&self) -> ErrorCode {
        match self {
            Self::Refused(code) => *code,
            other => panic!("not refused: {other:?}"),
        }
    }
}

/// The request to join that `letin x` answers.
pub(crate) const ASKED: Seq = Seq(10);

/// Parses `invite x`, `add x`, `remove x`, `accept`, `leave`, `rename x`, `describe x`, `role x admin`, `policy 3`, `open`,
/// `close`, `share`, `join` and `letin x`.
pub(crate) fn change(text: &str) -> GroupChange {
    let words: Vec<&str> = text.split(' ').collect();
    match words[..] {
        ["invite", name] => GroupChange::Invite(user(name)),
        ["add", name] => GroupChange::Add(user(name)),
        ["remove", name] => GroupChange::Remove(user(name)),
        ["accept"] => GroupChange::Accept,
        ["leave"] => GroupChange::Leave,
        ["rename", title] => GroupChange::Rename(GroupTitle::from_bytes(title.as_bytes()).unwrap()),
        ["describe", text] => GroupChange::Describe(GroupDescription::from_bytes(text.as_bytes()).unwrap()),
        ["role", name, role] => GroupChange::SetRole(user(name), Role::from_name(role).unwrap()),
        ["policy", bits] => GroupChange::SetPolicy(Policy::from_bits(bits.parse().unwrap()).unwrap()),
        ["open"] => GroupChange::SetOpen(true),
        ["close"] => GroupChange::SetOpen(false),
        ["share"] => GroupChange::ShareHistory,
        ["join"] => GroupChange::Join,
        ["letin", name] => GroupChange::LetIn { user: user(name), asked: ASKED },
        _ => panic!("no change: {text}"),
    }
}

pub(crate) fn creation(id: MessageId, policy: Policy, members: &[&str]) -> CreateGroup {
    CreateGroup {
        id,
        title: GroupTitle::new("title").unwrap(),
        description: GroupDescription::new("description").unwrap(),
        policy,
        members: members.iter().map(|name| user(name)).collect(),
    }
}

impl Sample {
    /// Returns a group that nobody has created.
    pub(crate) fn unmade() -> Self {
        Self {
            one: Conversation::of(ConversationId([7; 16]), Members::NotCreated, Seq::ZERO),
            now: NOW,
            members_max: GROUP_MEMBERS_MAX,
            commits: true,
            ids: 0,
            chunk: 0,
            head: BTreeMap::new(),
            accepted: BTreeMap::new(),
        }
    }

    pub(crate) fn made(creator: &str, policy: Policy, members: &[&str]) -> Self {
        let mut sample = Self::unmade();
        let id = sample.id();
        assert_eq!(sample.create(creator, &creation(id, policy, members)).seq(), 1);
        sample
    }

    pub(crate) fn id(&mut self) -> MessageId {
        self.ids += 1;
        let mut random = [7; 10];
        random[2..].copy_from_slice(&self.ids.to_be_bytes());
        MessageId::from_parts(Timestamp(self.now), random)
    }

    pub(crate) fn group(&self) -> &Group {
        self.one.group().unwrap()
    }

    pub(crate) fn membership(&self, name: &str) -> Membership {
        self.group().membership(&user(name))
    }

    pub(crate) fn create(&mut self, who: &str, create: &CreateGroup) -> Outcome {
        let (lookups, times) = (self.lookups(who, create.id), self.times());
        let before = Memberships::default();
        let decision =
            create_group::decide(&mut self.one, &user(who), create, self.members_max, lookups, times);
        self.settle(decision, &before)
    }

    /// Requests a change with a new id.
    pub(crate) fn act(&mut self, who: &str, text: &str) -> Outcome {
        let id = self.id();
        self.act_as(who, id, change(text))
    }

    pub(crate) fn act_as(&mut self, who: &str, id: MessageId, change: GroupChange) -> Outcome {
        let (lookups, times) = (self.lookups(who, id), self.times());
        let before = self.memberships();
        let request = ChangeGroup { id, group: self.one.id, change };
        let decision =
            change_group::decide(&mut self.one, &user(who), &request, self.members_max, lookups, times);
        self.settle(decision, &before)
    }

    /// Sends a message as the worker does.
    pub(crate) fn send(&mut self, who: &str, text: &str) -> Result<u64, ErrorCode> {
        let id = self.id();
        let send = SendMessage {
            id,
            to: Target::Group(self.one.id),
            previous: None,
            body: body(text),
            durability: Durability::Quorum,
        };
        let (lookups, (now, chunk)) = (self.lookups(who, id), self.times());
        let author = Author::Member(user(who));
        match send_message::decide(&mut self.one, &author, &send, lookups, now, chunk) {
            send_message::Decision::New { event, sent } => {
                let group = self.one.group_mut().unwrap();
                group.roster.get_mut(&user(who)).unwrap().last_sent =
                    LastSent { seq: sent.seq, ..LastSent::default() };
                self.accepted.insert(id, accepted(&event));
                self.take(&[Event::Message(event)]);
                self.one.commit(sent.seq, chunk);
                self.check();
                Ok(sent.seq.0)
            }
            send_message::Decision::Duplicate { sent, .. } => Ok(sent.seq.0),
            send_message::Decision::Refused { code, .. } => Err(code),
        }
    }

    fn times(&mut self) -> (Timestamp, ChunkNumber) {
        self.chunk += 1;
        (Timestamp(self.now), ChunkNumber(self.chunk))
    }

    fn lookups(&self, who: &str, id: MessageId) -> DedupLookup {
        let first = self.accepted.get(&id).filter(|_| self.commits);
        let accepted = first.filter(|first| first.message.author == Author::Member(user(who)));
        let is_id_taken = first.is_some() && accepted.is_none();
        DedupLookup {
            accepted: accepted.cloned().map(Box::new),
            is_id_taken,
            has_open_groups: true,
            ..DedupLookup::default()
        }
    }

    fn settle(&mut self, decision: Decision, before: &Memberships) -> Outcome {
        match decision {
            Decision::New(changed) => {
                self.accepted.insert(changed.event.id, accepted(&changed.event));
                let mut events = vec![Event::Message(changed.event.clone())];
                events.extend(changed.events.clone());
                self.take(&events);
                if self.commits {
                    self.one.commit(changed.sent.seq, self.one.last_change);
                }
                self.check();
                self.check_recipients(&changed, before);
                Outcome::Made(Box::new(changed))
            }
            Decision::Duplicate { sent, .. } => Outcome::Duplicate(sent.seq.0),
            Decision::Nothing { .. } => Outcome::Nothing,
            Decision::Refused { code, .. } => Outcome::Refused(code),
        }
    }

    /// Encodes the events as a chunk, decodes them and stores their rows.
    fn take(&mut self, events: &[Event]) {
        let mut writer = ChunkWriter::default();
        events.iter().for_each(|event| writer.push(VnodeId(1), Epoch(2), event));
        let mut reader = ChunkReader::new(writer.finish()).unwrap();
        for event in events {
            assert_eq!(reader.next_event().unwrap().unwrap(), (VnodeId(1), Epoch(2), event.clone()));
            event.replayed_rows(&mut |table, _, key, value| {
                if table == Table::Conversations {
                    self.head.insert(Bytes::copy_from_slice(key), Bytes::copy_from_slice(value));
                }
            });
        }
        assert_eq!(reader.next_event(), Ok(None));
    }

    /// Returns the group as its rows describe it.
    pub(crate) fn stored(&self) -> Option<Group> {
        let found = self.head.range(rows::conversation_range(self.one.id));
        let found = found.map(|(key, value)| (key.clone(), value.clone())).collect();
        match rows::read_members(found, None).unwrap().0 {
            Members::Group(group) => Some(*group),
            Members::NotCreated | Members::Direct(_) => None,
        }
    }

    fn check(&self) {
        let (group, stored) = (self.group(), self.stored().unwrap());
        assert_eq!((&group.info, &group.roster), (&stored.info, &stored.roster));
        assert_eq!((group.joined, group.invited), (stored.joined, stored.invited));
        let head = self.head.get(&rows::conversation_key(self.one.id)).cloned().unwrap();
        assert_eq!(rows::read_conversation(head), Ok((self.one.last, None)));
        let memberships = || group.roster.values().map(|member| member.membership);
        let owners =
            memberships().filter(|membership| *membership == Membership::Joined(Role::Owner)).count();
        assert_eq!(owners, usize::from(group.joined > 0), "one owner as long as there is a member");
        assert_eq!(
            memberships().filter(|membership| matches!(membership, Membership::Joined(_))).count(),
            group.joined
        );
        assert_eq!(
            memberships().filter(|membership| *membership == Membership::Invited).count(),
            group.invited
        );
        for (user, member) in &group.roster {
            let is_open = |last: Option<Seq>| last.is_none();
            let open = member.periods.iter().filter(|one| is_open(one.last)).count();
            assert_eq!(open, usize::from(matches!(member.membership, Membership::Joined(_))), "{user}");
            assert!(member.periods.iter().rev().skip(1).all(|one| one.last.is_some()), "{user}");
            assert!(member.periods.iter().all(|one| one.last.is_none_or(|last| one.first <= last)));
            let is_behind =
                |pair: &[iris_vnode::group::MembershipPeriod]| pair[0].last.unwrap() < pair[1].first;
            assert!(member.periods.windows(2).all(is_behind), "{user}");
            assert!(member.since <= self.one.last && member.last_sent.seq <= self.one.last);
        }
    }

    fn memberships(&self) -> Memberships {
        let roster = self.one.group().map(|group| &group.roster);
        roster.into_iter().flatten().map(|(user, member)| (user.clone(), member.membership)).collect()
    }

    /// Checks that exactly the members, and the users whose membership changes, receive the change, each once.
    fn check_recipients(&self, changed: &DecidedChange, before: &Memberships) {
        let after = self.memberships();
        let was = |user: &UserId| before.get(user).copied().unwrap_or_default();
        let is_concerned = |user: &UserId| {
            let (was, is) = (was(user), after[user]);
            was != is || matches!(is, Membership::Joined(_))
        };
        let expected: BTreeSet<&UserId> = after.keys().filter(|user| is_concerned(user)).collect();
        let found: Vec<&UserId> = changed.recipients.iter().map(|one| &one.user).collect();
        assert_eq!((found.len(), found.into_iter().collect::<BTreeSet<_>>()), (expected.len(), expected));
        for one in &changed.recipients {
            let (standing, begins) = match (was(&one.user), after[&one.user]) {
                (Membership::Joined(_), Membership::Joined(_)) => (MembershipStatus::Member, false),
                (_, Membership::Joined(_)) => (MembershipStatus::Member, true),
                (_, Membership::Invited) => (MembershipStatus::Invited, true),
                (Membership::Joined(_), Membership::Gone) => (MembershipStatus::Gone, false),
                // The messages since the invitation never were in the user's list.
                (_, Membership::Gone) => (MembershipStatus::Gone, true),
            };
            assert_eq!(
                (one.standing, one.is_joining, &one.origin),
                (standing, begins, &None),
                "{}",
                one.user
            );
        }
    }
}

/// Returns a message as later requests with its id are compared with it.
pub(crate) fn accepted(event: &MessageEvent) -> AcceptedMessage {
    let MessageEvent { seq, id, sent_at, ref body, .. } = *event;
    let message = rows::MessageRow { author: event.authorship.author(), id, sent_at, body: body.clone() };
    AcceptedMessage { seq, message }
}

type Memberships = BTreeMap<UserId, Membership>;
