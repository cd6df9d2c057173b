//! The facts against which devices are checked: what users have written, and what the server's logs have committed.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_client_core::{Content, MessageNumber, Restored, TimelinePage, UnsentMessage};
use iris_types::{
    Body, BodyKind, Change, ConversationId, CreateGroup, DeviceId, InboxMessage, MessageId, Policy, Seq,
    Target, Timestamp, UserId,
};
use iris_vnode::Side;
use iris_vnode::events::{Authorship, MessageEvent};

/// Part of a run in which a text is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Phase {
    #[default]
    Traffic,
    /// The victims of thefts write, and so re-key.
    ReKey,
    /// All changes of devices and groups are over, and everybody has had time to learn of them.
    Last,
}

/// A text that a user has written. Its number is its place in `Messages::written`, and the reference of its message.
pub(super) struct Written {
    pub(super) device: usize,
    pub(super) author: UserId,
    pub(super) conversation: ConversationId,
    pub(super) text: Bytes,
    pub(super) at: u64,
    /// The last message of the conversation that the device had shown.
    pub(super) seen: Seq,
    pub(super) phase: Phase,
    /// `true` if the text was in an outbox that was copied. Both copies send it.
    pub(super) is_copied: bool,
}

/// A message in the server's log.
#[derive(Clone)]
pub(super) struct Committed {
    pub(super) conversation: ConversationId,
    pub(super) seq: Seq,
    pub(super) id: MessageId,
    pub(super) author: UserId,
    pub(super) sent_at: Timestamp,
    pub(super) body: Body,
}

impl std::fmt::Display for Committed {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { conversation, seq, author, body, .. } = self;
        write!(f, "message {} of {author} in {conversation}, after {:?}", seq.0, body.key_event())
    }
}

#[derive(Default)]
struct Conversation {
    messages: BTreeMap<Seq, Committed>,
    /// The two users of a direct conversation.
    pair: Option<(UserId, UserId)>,
    /// The last message that a restore of the server has left.
    cut_after: Seq,
}

/// Place of a user in a group. If cells know different ones for the same seq, the later variant counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Standing {
    Member,
    Invited,
    Outside,
}

#[derive(Default)]
pub(super) struct Messages {
    pub(super) phase: Phase,
    pub(super) written: Vec<Written>,
    /// Number of the text that each message has.
    numbers: BTreeMap<MessageId, usize>,
    /// The place that devices have shown for each message.
    pub(super) places: BTreeSet<(MessageId, ConversationId, Seq)>,
    /// The messages that a restore has lost, as they were first committed.
    pub(super) lost: Vec<Committed>,
    /// The messages that a committed deletion has named, also one that was lost since.
    pub(super) removed: BTreeSet<MessageId>,
    /// In the swarm: the messages to which each user had access when the server was restored.
    pub(super) granted: BTreeSet<(UserId, MessageId)>,
    /// Users who have left a group while somebody was adding or inviting them.
    pub(super) overlaps: BTreeSet<(ConversationId, UserId)>,
    /// Users whose departure from a group a restore has lost.
    pub(super) brought_back: BTreeSet<(ConversationId, UserId)>,
    pub(super) groups_asked: usize,
    /// The requests that create groups, because the log's message does not name the first members.
    pub(super) creations: BTreeMap<MessageId, CreateGroup>,
    conversations: BTreeMap<ConversationId, Conversation>,
}

/// The record of the content that devices have sent and shown.
#[derive(Default)]
pub(super) struct Contents {
    /// The content with which each id was committed, or is about to be.
    pub(super) by_id: BTreeMap<MessageId, Content>,
    /// The name of the device that has sent each message.
    pub(super) writers: BTreeMap<MessageId, DeviceId>,
    /// The number of the text that the user has chosen as the target of each written change.
    pub(super) targets: BTreeMap<usize, usize>,
    /// The numbers of the written deletions.
    pub(super) deletions: BTreeSet<usize>,
    /// The numbers of the written changes of pins.
    pub(super) pins: BTreeSet<usize>,
    /// The outbox number and the number of the last text of each device in each conversation.
    pub(super) last_texts: BTreeMap<(usize, ConversationId), (MessageNumber, usize)>,
    /// The messages whose deletion each device has announced.
    pub(super) announced: BTreeSet<(usize, MessageId)>,
    /// The last page that each device has shown of each conversation.
    pub(super) pages: BTreeMap<(usize, ConversationId), TimelinePage>,
}

/// Returns the number of the text that has this reference.
pub(super) fn number_of(reference: Option<&Bytes>) -> Option<usize> {
    std::str::from_utf8(reference?).ok()?.parse().ok()
}

impl Messages {
    pub(super) fn note_unsent(&mut self, unsent: &UnsentMessage) {
        self.numbers.extend(unsent.id.zip(number_of(unsent.reference.as_ref())));
    }

    pub(super) fn note_copy(&mut self, storage: &Restored) {
        for number in storage.unsent.iter().filter_map(|unsent| number_of(unsent.reference.as_ref())) {
            self.written[number].is_copied = true;
        }
    }

    pub(super) fn note_committed(&mut self, event: MessageEvent) {
        let MessageEvent { conversation, authorship, seq, id, sent_at, body, .. } = event;
        let known = self.conversations.entry(conversation).or_default();
        let author = match authorship {
            Authorship::Group { author } => author,
            Authorship::Direct { lower, higher, side } => {
                known.pair = Some((lower.clone(), higher.clone()));
                if side == Side::Lower { lower } else { higher }
            }
        };
        self.removed.extend(body.attributes().removes.iter().map(|removed| removed.id));
        known.messages.insert(seq, Committed { conversation, seq, id, author, sent_at, body });
    }

    /// Returns the last `seq` of each conversation.
    pub(super) fn ends(&self) -> BTreeMap<ConversationId, Seq> {
        self.conversations
            .iter()
            .filter_map(|(id, known)| Some((*id, *known.messages.last_key_value()?.0)))
            .collect()
    }

    /// Removes and returns the messages of some conversations behind their `ends`, as a restore does.
    pub(super) fn cut(&mut self, ends: &BTreeMap<ConversationId, Seq>) -> Vec<Committed> {
        let mut lost = Vec::new();
        for (id, known) in &mut self.conversations {
            let Some(end) = ends.get(id) else { continue }; // Its cell has gone on.
            known.cut_after = *end;
            lost.extend(known.messages.split_off(&Seq(known.cut_after.0 + 1)).into_values());
        }
        self.conversations.retain(|_, known| !known.messages.is_empty());
        self.lost.extend(lost.iter().cloned());
        lost
    }

    /// Undoes [`Self::cut`] for one message of a conversation that is left.
    pub(super) fn put_back(&mut self, message: Committed) {
        self.conversations.entry(message.conversation).or_default().messages.insert(message.seq, message);
    }

    /// Returns the messages that were committed after [`Self::cut`].
    pub(super) fn since_cut(&self, conversation: ConversationId) -> impl Iterator<Item = &Committed> {
        let known = self.conversations.get(&conversation).into_iter();
        known.flat_map(|known| known.messages.values().filter(|message| message.seq > known.cut_after))
    }

    /// Returns `true` if a restore has kept this message.
    pub(super) fn is_from_backup(&self, message: &Committed) -> bool {
        self.conversations.get(&message.conversation).is_some_and(|known| message.seq <= known.cut_after)
    }

    /// Returns `true` if the author of a message has been no member of its conversation at some time since the backup.
    pub(super) fn was_out(&self, message: &Committed) -> bool {
        let Committed { conversation, author, .. } = message;
        let cut = self.conversations.get(conversation).map(|known| known.cut_after).unwrap_or_default();
        let mut seqs = self.since_cut(*conversation).map(|later| later.seq).chain([cut]);
        seqs.any(|seq| !self.was_member(*conversation, author, seq))
            || self.brought_back.contains(&(*conversation, author.clone()))
    }

    /// Returns `true` if the user can be a member whom nobody has admitted, with an honest server.
    pub(super) fn may_lack_admission(&self, group: ConversationId, user: &UserId) -> bool {
        self.overlaps.contains(&(group, user.clone())) || self.dropped_after_restore(group).contains(user)
    }

    /// Returns the users whom a device has to drop from a group if it has seen more than the restored server: those whose
    /// departure is lost, the former members who have entered since, and those whom any of them has brought in.
    pub(super) fn dropped_after_restore(&self, group: ConversationId) -> BTreeSet<UserId> {
        let cut = self.conversations.get(&group).map(|known| known.cut_after).unwrap_or_default();
        let brought_back = self.brought_back.iter().filter(|(of, _)| *of == group);
        let mut dropped = BTreeSet::from_iter(brought_back.map(|(_, user)| user.clone()));
        for (message, change) in self.changes(group).filter(|(it, _)| cut > Seq::ZERO && it.seq > cut) {
            let (Change::Added(user) | Change::Invited(user)) = change else { continue }; // It admits nobody.
            let has_left = |(at, standing)| at < message.seq && standing == Standing::Outside;
            if dropped.contains(&message.author) || self.standings(group, &user).any(has_left) {
                dropped.insert(user);
            }
        }
        dropped
    }

    /// Returns `true` if the user has created the group, and has never left it.
    pub(super) fn has_always_owned(&self, group: ConversationId, user: &UserId) -> bool {
        self.at(group, Seq(1)).is_some_and(|first| first.author == *user)
            && self.standings(group, user).count() == 1
    }

    pub(super) fn number(&self, id: MessageId) -> Option<usize> {
        self.numbers.get(&id).copied()
    }

    pub(super) fn text(&self, id: MessageId) -> Option<&Written> {
        self.written.get(self.number(id)?)
    }

    pub(super) fn at(&self, conversation: ConversationId, seq: Seq) -> Option<&Committed> {
        self.conversations.get(&conversation)?.messages.get(&seq)
    }

    /// Returns the committed encrypted messages, by conversation and `seq`.
    pub(super) fn encrypted(&self) -> impl Iterator<Item = &Committed> {
        let all = self.conversations.values().flat_map(|conversation| conversation.messages.values());
        all.filter(|message| message.body.kind() == BodyKind::ENCRYPTED)
    }

    /// Returns the committed encrypted messages, and the statements that take a message back.
    pub(super) fn signed(&self) -> impl Iterator<Item = &Committed> {
        let all = self.conversations.values().flat_map(|conversation| conversation.messages.values());
        all.filter(|message| {
            message.body.kind() == BodyKind::ENCRYPTED || message.body.as_take_back().is_some()
        })
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = ConversationId> {
        self.conversations.iter().filter(|(_, known)| known.pair.is_none()).map(|(group, _)| *group)
    }

    /// Returns the conversations of which the user is a member, and also those of the past unless `is_current` is set.
    pub(super) fn targets_of(&self, user: &UserId, is_current: bool) -> Vec<Target> {
        let target = |(id, known): (&ConversationId, &Conversation)| match &known.pair {
            Some((one, other)) if one == user => Some(Target::User(other.clone())),
            Some((one, other)) => (other == user).then(|| Target::User(one.clone())),
            None if is_current => self.is_member(*id, user).then_some(Target::Group(*id)),
            None => self.is_member_after(*id, user, Seq(0)).then_some(Target::Group(*id)),
        };
        self.conversations.iter().filter_map(target).collect()
    }

    pub(super) fn is_member(&self, conversation: ConversationId, user: &UserId) -> bool {
        self.was_member(conversation, user, Seq(u64::MAX))
    }

    pub(super) fn is_invited(&self, group: ConversationId, user: &UserId) -> bool {
        self.standings(group, user).last().is_some_and(|(_, standing)| standing == Standing::Invited)
    }

    /// Returns the message that has last changed the user's place in a group.
    pub(super) fn last_standing(&self, group: ConversationId, user: &UserId) -> Option<Seq> {
        self.standings(group, user).last().map(|(seq, _)| seq)
    }

    /// Returns `true` if the user was a member when the message `seq` was committed.
    pub(super) fn was_member(&self, conversation: ConversationId, user: &UserId, seq: Seq) -> bool {
        if let Some((one, other)) =
            self.conversations.get(&conversation).and_then(|known| known.pair.as_ref())
        {
            return user == one || user == other;
        }
        let before = self.standings(conversation, user).take_while(|(at, _)| *at <= seq);
        before.last().is_some_and(|(_, standing)| standing == Standing::Member)
    }

    /// Returns `true` if the user has become a member of the group after the message `seq`.
    pub(super) fn is_member_after(&self, group: ConversationId, user: &UserId, seq: Seq) -> bool {
        self.standings(group, user).any(|(at, standing)| at > seq && standing == Standing::Member)
    }

    /// Returns `true` if the user was a member at a message, or has joined later a group whose history was ever open.
    pub(super) fn had_access(&self, user: &UserId, message: &Committed) -> bool {
        let Committed { conversation, seq, id, .. } = *message;
        self.was_member(conversation, user, seq)
            || self.is_member_after(conversation, user, seq)
                && self.open_histories(conversation).contains(&true)
            || self.granted.contains(&(user.clone(), id))
    }

    /// Returns for each policy that the group has had if its history is open. A direct conversation has none.
    pub(super) fn open_histories(&self, group: ConversationId) -> Vec<bool> {
        let policies = self.changes(group).filter_map(|(message, change)| match change {
            Change::Created(_) => self.creations.get(&message.id).map(|creation| creation.policy),
            Change::Policy(policy) => Some(policy),
            _ => None,
        });
        policies.map(|policy| policy.allows(Policy::OPEN_HISTORY)).collect()
    }

    pub(super) fn all_of(&self, conversation: ConversationId) -> impl Iterator<Item = &Committed> {
        self.conversations.get(&conversation).into_iter().flat_map(|known| known.messages.values())
    }

    pub(super) fn changes(&self, group: ConversationId) -> impl Iterator<Item = (&Committed, Change)> {
        self.all_of(group).filter_map(|message| Some((message, Change::from_body(&message.body).ok()?)))
    }

    /// Returns each change of the user's place in a group.
    fn standings(&self, group: ConversationId, user: &UserId) -> impl Iterator<Item = (Seq, Standing)> {
        self.changes(group).filter_map(move |(message, change)| {
            let is_author = message.author == *user;
            let standing = match change {
                Change::Created(_) | Change::Joined if is_author => Standing::Member,
                Change::Created(_) => {
                    let creation =
                        self.creations.get(&message.id).filter(|asked| asked.members.contains(user))?;
                    let adds = [Policy::ADMINS_ADD, Policy::MEMBERS_ADD]
                        .iter()
                        .any(|bit| creation.policy.allows(*bit));
                    if adds { Standing::Member } else { Standing::Invited }
                }
                Change::Added(other) if other == *user => Standing::Member,
                Change::Invited(other) if other == *user => Standing::Invited,
                Change::Removed(other) if other == *user => Standing::Outside,
                Change::Left(_) if is_author => Standing::Outside,
                _ => return None,
            };
            Some((message.seq, standing))
        })
    }
}

/// A message as an application gets it.
pub(super) struct Sighting<'a> {
    pub(super) conversation: ConversationId,
    pub(super) seq: Seq,
    pub(super) id: MessageId,
    pub(super) from: &'a UserId,
    pub(super) body: &'a Body,
}

impl<'a> Sighting<'a> {
    pub(super) const fn of(message: &'a InboxMessage) -> Self {
        let InboxMessage { conversation, seq, id, from, body, .. } = message;
        Self { conversation: *conversation, seq: *seq, id: *id, from, body }
    }
}
