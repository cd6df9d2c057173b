//! Cache of the latest inbox entries of users who are online. When a device acknowledges entries, the cache tells which
//! messages need receipts. Reading the rows instead would sort a memory table, which under load costs more than
//! handling the message itself.

use std::collections::VecDeque;
use std::ops::Range;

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
    series: VecDeque<Series>,
}

/// Messages that follow each other both in the inbox and in their conversation. A program can send more of them between two
/// receipts than the cache could hold one by one.
#[derive(Debug)]
struct Series {
    offsets: Range<Offset>,
    conversation: ConversationId,
    target: Target,
    /// `seq` of the first message.
    seq: Seq,
}

impl Series {
    /// Returns the `seq` of the message at `offset`, which is in the series or directly follows it.
    const fn seq_at(&self, offset: Offset) -> Seq {
        Seq(self.seq.0.saturating_add(offset.0.saturating_sub(self.offsets.start.0)))
    }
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
        let conversation = message.conversation;
        if let Some(last) = self.series.back_mut()
            && last.conversation == conversation
            && last.offsets.end == offset
            && last.seq_at(offset) == message.seq
        {
            last.offsets.end = self.end;
            return;
        }
        if self.series.len() >= RECENT_ENTRIES_PER_USER_MAX
            && let Some(oldest) = self.series.pop_front()
        {
            self.first = oldest.offsets.end;
        }
        let target = message.with.target(conversation);
        self.series.push_back(Series { offsets: offset..self.end, conversation, target, seq: message.seq });
    }

    /// Returns `true` if the messages would fill three quarters of the cache without series, so that receipts should be sent
    /// soon. Those in a series count too, because a flush leaves out only entries whose receipts were sent.
    pub(crate) fn is_nearly_full(&self) -> bool {
        let messages: u64 = self.series.iter().map(|it| it.offsets.end.0 - it.offsets.start.0).sum();
        messages >= RECENT_ENTRIES_PER_USER_MAX as u64 / 4 * 3
    }

    /// Removes the cached entries up to the offset `furthest`. Returns, for each conversation, the last message that
    /// needs a receipt among the entries from `first` to `furthest`. Returns `None`, and removes nothing, if the cache
    /// does not cover that range.
    pub(crate) fn take(&mut self, first: Offset, furthest: Offset) -> Option<DeliveredUpTo> {
        if first < self.first || furthest >= self.end {
            return None;
        }
        let mut delivered = DeliveredUpTo::default();
        self.first = following(furthest);
        while let Some(series) = self.series.pop_front_if(|series| series.offsets.start <= furthest) {
            let last = furthest.min(Offset(series.offsets.end.0.saturating_sub(1)));
            if last >= first {
                delivered.add(series.conversation, series.target.clone(), series.seq_at(last));
            }
            if self.first < series.offsets.end {
                let seq = series.seq_at(self.first);
                self.series.push_front(Series { offsets: self.first..series.offsets.end, seq, ..series });
            }
        }
        if self.series.is_empty() {
            // The memory is freed, because most users are idle most of the time.
            self.series = VecDeque::new();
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
        let mut recent = noted((1..=last).map(|offset| entry(offset, "bob", 2 * offset)));
        assert_eq!(seqs(recent.take(Offset(1), Offset(last))), None);
        assert_eq!(seqs(recent.take(Offset(2), Offset(last))), Some(vec![2 * last]));
    }

    #[test]
    fn series_of_any_length_fits_and_is_taken_in_parts() {
        let mut recent = noted((1..=5_000).map(|offset| entry(offset, "bob", 100 + offset)));
        assert_eq!(seqs(recent.take(Offset(1), Offset(7))), Some(vec![107]));
        assert!(recent.is_nearly_full());
        assert_eq!(seqs(recent.take(Offset(20), Offset(4_999))), Some(vec![5_099]));
        assert!(!recent.is_nearly_full());
        assert_eq!(seqs(recent.take(Offset(5_000), Offset(5_000))), Some(vec![5_100]));
    }

    #[test]
    fn cache_gives_what_the_entries_say() {
        for seed in 0..200 {
            let mut random = fastrand::Rng::with_seed(seed);
            let mut seq = 0;
            let entries = Vec::from_iter((1..=100).map(|offset| {
                seq += 1 + u64::from(random.u8(..8) == 0);
                (offset, if random.u8(..8) == 0 { "alice" } else { "bob" }, seq)
            }));
            let mut recent = noted(entries.iter().map(|&(offset, from, seq)| entry(offset, from, seq)));
            let mut first = 1;
            while first <= 90 {
                let furthest = first + random.u64(..10);
                let last = entries.iter().rfind(|it| (first..=furthest).contains(&it.0) && it.1 == "bob");
                let expected = Vec::from_iter(last.map(|it| it.2));
                assert_eq!(seqs(recent.take(Offset(first), Offset(furthest))), Some(expected), "{seed}");
                first = furthest + random.u64(1..4);
            }
        }
    }
}
