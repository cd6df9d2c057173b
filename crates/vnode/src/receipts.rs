//! Receipts. Receipt markers come from the vnodes of the recipients, are merged into the conversation, and are then
//! sent to the authors.

use std::collections::BTreeMap;

use iris_types::planted::{Bug, is_planted};
use iris_types::{
    ConversationId, ConversationTitle, GroupReceipt, InboxItem, ReceiptMarkers, Seq, Target, Timestamp,
    UserId,
};

use crate::codec::Malformed;
use crate::conversation::{Conversation, Members, Side};
use crate::entry_body::StoredMessage;
use crate::events::Event;
use crate::group::{Group, LastSent, Member, Membership};
use crate::page::Row;
use crate::{ChunkNumber, rows};

/// Delivery receipts that a user's acknowledgements cause. For each conversation, it has the seq of the last
/// acknowledged message that another user wrote.
#[derive(Debug, Default)]
pub struct DeliveredUpTo(BTreeMap<ConversationId, (Target, Seq)>);

impl DeliveredUpTo {
    pub fn add(&mut self, conversation: ConversationId, target: Target, seq: Seq) {
        let last = self.0.entry(conversation).or_insert((target, seq));
        last.1 = last.1.max(seq);
    }

    /// Returns, for each conversation, the last message that needs a delivery receipt. `found` are the rows of inbox
    /// entries that `user` has acknowledged. `reset_at` is as for [`needs_receipt`].
    ///
    /// # Errors
    /// [`Malformed`] for a row that cannot be read.
    pub fn read(found: Vec<Row>, user: &UserId, reset_at: Timestamp) -> Result<Self, Malformed> {
        let mut delivered = Self::default();
        for (key, value) in found {
            let entry = rows::read_inbox(&key, value, user)?;
            if let InboxItem::Message(message) = &entry.item
                && needs_receipt(message, user, reset_at)
            {
                let target = message.with.target(message.conversation);
                delivered.add(message.conversation, target, message.seq);
            }
        }
        Ok(delivered)
    }
}

impl IntoIterator for DeliveredUpTo {
    type Item = (ConversationId, (Target, Seq));
    type IntoIter = std::collections::btree_map::IntoIter<ConversationId, (Target, Seq)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

/// Returns `true` if `message`, which is in the inbox of `user`, causes a delivery receipt for its author. The user's
/// own messages cause none. Nor do those from before `reset_at`, when the user has replaced an identity, even if they were still on
/// their way then.
#[must_use]
pub fn needs_receipt(message: &StoredMessage, user: &UserId, reset_at: Timestamp) -> bool {
    message.sent_at >= reset_at
        && message.from != *user
        && !matches!(&message.with, ConversationTitle::User(with) if with == user)
}

/// Result of a change of receipt markers: the event to commit, and the users to notify.
#[derive(Debug)]
pub struct ReceiptUpdate {
    pub event: Event,
    pub audience: ReceiptAudience,
}

/// Users who have to be told of new receipt markers.
#[derive(Debug, PartialEq, Eq)]
pub enum ReceiptAudience {
    Member(UserId, ReceiptMarkers),
    /// All members who have written in the group. Their receipts are delayed, so that several changes are combined into
    /// one. See [`take_group_receipts`].
    Authors,
}

/// Advances a member's receipt markers in the conversation to `marks`. Returns the event to commit and the users to
/// notify. Returns `None` if the markers do not advance, if `user` is not a member, or for a direct conversation that
/// is blocked or has only one user.
pub fn merge_markers(
    conversation: &mut Conversation,
    user: &UserId,
    marks: ReceiptMarkers,
    chunk: ChunkNumber,
) -> Option<ReceiptUpdate> {
    let (id, last) = (conversation.id, conversation.last);
    let marks = ReceiptMarkers { delivered: marks.delivered.min(last), read: marks.read.min(last) };
    let update = match &mut conversation.members {
        Members::Direct(direct) => {
            let side = direct.side_of(user)?;
            if direct.is_blocked() || direct.lower == direct.higher {
                return None;
            }
            let state = &mut direct.members[usize::from(side.number())];
            let merged =
                if is_planted(Bug::ReceiptMarkerMovesBack) { marks } else { state.marks.merged(marks) };
            if merged == state.marks {
                return None;
            }
            state.marks = merged;
            let other = match side.other() {
                Side::Lower => direct.lower.clone(),
                Side::Higher => direct.higher.clone(),
            };
            let event =
                Event::DirectMembers { conversation: id, members: rows::direct_members_value(direct) };
            ReceiptUpdate { event, audience: ReceiptAudience::Member(other, merged) }
        }
        Members::Group(group) => {
            let member = group.roster.get_mut(user)?;
            let merged = member.marks.merged(marks);
            if merged == member.marks || !matches!(member.membership, Membership::Joined(_)) {
                return None;
            }
            member.marks = merged;
            let event = Event::Member { group: id, user: user.clone(), member: member.encode() };
            ReceiptUpdate { event, audience: ReceiptAudience::Authors }
        }
        Members::NotCreated => return None,
    };
    conversation.last_change = chunk;
    Some(update)
}

/// Returns the receipts that are due in a group, and marks them as sent. A receipt is due for a member's last message
/// if its counts have changed since the previous receipt. Each comes with the member to send it to, and with the event
/// that records it as sent.
pub fn take_group_receipts(
    conversation: &mut Conversation,
    now: Timestamp,
    chunk: ChunkNumber,
) -> Vec<(UserId, GroupReceipt, Event)> {
    let id = conversation.id;
    let Some(group) = conversation.group_mut() else { return Vec::new() };
    let counts = Counts::of(group);
    let mut due = Vec::new();
    for (user, member) in &mut group.roster {
        // The member has written nothing, or has left.
        let Some(receipt) = counts.receipt(id, member, now) else { continue };
        let sent = LastSent { seq: receipt.seq, delivered: receipt.delivered, read: receipt.read };
        if sent != member.last_sent {
            member.last_sent = sent;
            due.push((user.clone(), receipt, Event::LastSent { group: id, user: user.clone(), sent }));
        }
    }
    if !due.is_empty() {
        conversation.last_change = chunk;
    }
    due
}

/// Returns `true` if [`take_group_receipts`] would return receipts.
#[must_use]
pub fn has_group_receipts(group: &Group) -> bool {
    let counts = Counts::of(group);
    let is_due = |member: &Member| {
        let receipt = counts.receipt(ConversationId([0; 16]), member, Timestamp(0))?;
        (receipt.delivered != member.last_sent.delivered || receipt.read != member.last_sent.read)
            .then_some(())
    };
    group.roster.values().any(|member| is_due(member).is_some())
}

/// Index for counting, by binary search, the members of a group who have received or read a message. It has three
/// sorted lists of seqs: where the memberships begin, and the members' `delivered` and `read` markers.
struct Counts {
    firsts: Vec<Seq>,
    delivered: Vec<Seq>,
    read: Vec<Seq>,
}

impl Counts {
    fn of(group: &Group) -> Self {
        let members: Vec<&Member> = group.members().map(|(_, member)| member).collect();
        let sorted = |of: fn(&Member) -> Seq| {
            let mut all: Vec<Seq> = members.iter().map(|member| of(member)).collect();
            all.sort_unstable();
            all
        };
        let first = |member: &Member| member.periods.last().map_or(Seq::ZERO, |one| one.first);
        Self {
            firsts: sorted(first),
            delivered: sorted(|member| member.marks.delivered),
            read: sorted(|member| member.marks.read),
        }
    }

    /// Returns the receipt for the last message of `member`. `None` for a former member, and for one who has written
    /// nothing.
    fn receipt(&self, group: ConversationId, member: &Member, at: Timestamp) -> Option<GroupReceipt> {
        let seq = member.last_sent.seq;
        if !matches!(member.membership, Membership::Joined(_)) || seq == Seq::ZERO {
            return None;
        }
        let from = |sorted: &[Seq], seq: Seq| sorted.len() - sorted.partition_point(|one| *one < seq);
        // Members who joined later have markers beyond the message, but did not receive it.
        let later = self.firsts.len() - self.firsts.partition_point(|first| *first <= seq);
        let count = |sorted: &[Seq], own: Seq| {
            let others = from(sorted, seq) - later.min(from(sorted, seq));
            u32::try_from(others - usize::from(own >= seq && others > 0)).unwrap_or(u32::MAX)
        };
        let least = |sorted: &[Seq], own: Seq| {
            let index = usize::from(sorted.first() == Some(&own));
            sorted.get(index).copied().unwrap_or(own)
        };
        let marks = member.marks;
        Some(GroupReceipt {
            group,
            seq,
            delivered: count(&self.delivered, marks.delivered),
            read: count(&self.read, marks.read),
            members: u32::try_from((self.firsts.len() - later).saturating_sub(1)).unwrap_or(u32::MAX),
            all_members: ReceiptMarkers {
                delivered: least(&self.delivered, marks.delivered),
                read: least(&self.read, marks.read),
            },
            at,
        })
    }
}
