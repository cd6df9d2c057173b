//! Cache of the latest inbox entries of users who are online. When a device acknowledges entries, the cache tells which
//! messages need receipts. Reading the rows instead would sort a memory table, which under load costs more than
//! handling the message itself.

use std::collections::VecDeque;

use iris_server_limits::RECENT_ENTRIES_PER_USER_MAX;
use iris_types::{ConversationId, InboxItem, Offset, Seq, Target, Timestamp, UserId};
use iris_vnode::receipts::DeliveredUpTo;
use iris_vnode::{StoredItem, receipts};

/// Cache of the latest consecutive entries of one inbox whose receipts were not sent yet. Receipts for older entries
/// need a read of the inbox's rows.
#[derive(Debug, Default)]
pub(crate) struct RecentEntries {
    /// Inbox offset of the first entry that the cache covers.
    first: Offset,
    /// Inbox offset that follows the last entry that the cache covers.
    end: Offset,
    /// Messages among these entries whose authors get a receipt, ascending by offset.
    messages: VecDeque<RecentMessage>,
}

#[derive(Debug)]
struct RecentMessage {
    offset: Offset,
    conversation: ConversationId,
    target: Target,
    seq: Seq,
}

impl RecentEntries {
    /// Adds the entry at `offset` of the inbox of `user` to the cache. If it does not directly follow the last cached
    /// entry, the cache is emptied first.
    pub(crate) fn add(&mut self, offset: Offset, item: &StoredItem, user: &UserId, reset_at: Timestamp) {
        if offset != self.end {
            *self = Self { first: offset, ..Self::default() };
        }
        self.end = following(offset);
        let InboxItem::Message(message) = item else { return }; // Only messages have receipts.
        if !receipts::needs_receipt(message, user, reset_at) {
            return;
        }
        if self.messages.len() >= RECENT_ENTRIES_PER_USER_MAX
            && let Some(oldest) = self.messages.pop_front()
        {
            self.first = following(oldest.offset);
        }
        let (conversation, seq) = (message.conversation, message.seq);
        let target = message.with.target(conversation);
        self.messages.push_back(RecentMessage { offset, conversation, target, seq });
    }

    /// Returns `true` if the number of messages has reached three quarters of its limit, so that receipts should be
    /// sent soon.
    pub(crate) fn is_nearly_full(&self) -> bool {
        self.messages.len() >= RECENT_ENTRIES_PER_USER_MAX / 4 * 3
    }

    /// Removes the cached entries up to the offset `furthest`. Returns, for each conversation, the last message that
    /// needs a receipt among the entries from `first` to `furthest`. Returns `None`, and removes nothing, if the cache
    /// does not cover that range.
    pub(crate) fn take(&mut self, first: Offset, furthest: Offset) -> Option<DeliveredUpTo> {
        if first < self.first || furthest >= self.end {
            return None;
        }
        let mut delivered = DeliveredUpTo::default();
        while let Some(arrived) = self.messages.pop_front_if(|arrived| arrived.offset <= furthest) {
            if arrived.offset >= first {
                delivered.add(arrived.conversation, arrived.target, arrived.seq);
            }
        }
        self.first = following(furthest);
        if self.messages.is_empty() {
            // The memory is freed, because most users are idle most of the time.
            self.messages = VecDeque::new();
        }
        Some(delivered)
    }
}

const fn following(offset: Offset) -> Offset {
    Offset(offset.0.saturating_add(1))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{Body, BodyKind, ConversationTitle, MessageId};
    use iris_vnode::{EntryBody, StoredMessage};

    use super::*;

    fn user(name: &str) -> UserId {
        UserId::new(name).unwrap()
    }

    fn entry(offset: u64, from: &str, seq: u64) -> (Offset, StoredItem) {
        let message = StoredMessage {
            conversation: ConversationId::direct(&user("alice"), &user("bob")),
            seq: Seq(seq),
            id: MessageId::from_parts(Timestamp(1), [7; 10]),
            from: user(from),
            with: ConversationTitle::User(user("bob")),
            origin: None,
            sent_at: Timestamp(1),
            body: EntryBody::Copy(Body::new(BodyKind::TEXT, "hi".into()).unwrap()),
        };
        (Offset(offset), InboxItem::Message(message))
    }

    fn noted(entries: impl IntoIterator<Item = (Offset, StoredItem)>) -> RecentEntries {
        let mut recent = RecentEntries::default();
        entries
            .into_iter()
            .for_each(|(offset, item)| recent.add(offset, &item, &user("alice"), Timestamp(0)));
        recent
    }

    #[test]
    fn message_that_arrives_after_a_reset_but_was_sent_before_gets_no_receipt() {
        let mut recent = RecentEntries::default();
        let (offset, item) = entry(5, "bob", 1);
        recent.add(offset, &item, &user("alice"), Timestamp(2));
        assert_eq!(seqs(recent.take(offset, offset)), Some(vec![]));
    }

    fn seqs(delivered: Option<DeliveredUpTo>) -> Option<Vec<u64>> {
        delivered.map(|delivered| delivered.into_iter().map(|(_, (_, seq))| seq.0).collect())
    }

    #[test]
    fn last_message_of_others_up_to_the_cursor_is_delivered() {
        let mut recent =
            noted([entry(5, "bob", 1), entry(6, "bob", 2), entry(7, "alice", 3), entry(8, "bob", 4)]);
        assert_eq!(seqs(recent.take(Offset(5), Offset(7))), Some(vec![2]));
        assert_eq!(seqs(recent.take(Offset(8), Offset(8))), Some(vec![4]));
    }

    #[test]
    fn entries_before_a_gap_are_not_in_the_cache() {
        let mut recent = noted([entry(5, "bob", 1), entry(7, "bob", 3)]);
        assert_eq!(seqs(recent.take(Offset(5), Offset(7))), None);
        assert_eq!(seqs(recent.take(Offset(6), Offset(7))), None);
        assert_eq!(seqs(recent.take(Offset(7), Offset(8))), None);
        assert_eq!(seqs(recent.take(Offset(7), Offset(7))), Some(vec![3]));
        assert_eq!(seqs(recent.take(Offset(7), Offset(7))), None, "each entry is returned once");
    }

    #[test]
    fn oldest_message_is_removed_at_the_limit() {
        let last = RECENT_ENTRIES_PER_USER_MAX as u64 + 1;
        let mut recent = noted((1..=last).map(|offset| entry(offset, "bob", offset)));
        assert_eq!(seqs(recent.take(Offset(1), Offset(last))), None);
        assert_eq!(seqs(recent.take(Offset(2), Offset(last))), Some(vec![last]));
    }
}
