//! Gathers deletions and changes of devices on their way to the backup directories. Users make them at any rate, so they have
//! a queue of their own, and under load many share one write.

use iris_server_limits::{
    FREQUENT_RECORD_WRITES_BURST, FREQUENT_RECORD_WRITES_PER_MINUTE, FREQUENT_RECORDS_WAITING_MAX,
    RESTORED_DELETIONS_MAX,
};
use iris_types::Monotonic;
use iris_worker::{Rate, Revocation, Revoked, TokenBucket};

const WRITES: Rate =
    Rate { per_minute: FREQUENT_RECORD_WRITES_PER_MINUTE, burst: FREQUENT_RECORD_WRITES_BURST };

#[derive(Default)]
pub(super) struct FrequentRecords {
    waiting: Vec<Revocation>,
    /// Sum of the [`weight`] of the waiting records.
    weight: usize,
    writes: TokenBucket,
    /// Number of deletions since the start.
    deletions: usize,
    /// `true` if a record of any kind was dropped, or a restore could soon repeat no more, and no backup has been requested since.
    pub(super) needs_backup: bool,
}

/// Returns `true` if the record is one of those that never take the room of a revocation.
pub(super) const fn is_frequent(record: &Revocation) -> bool {
    matches!(record.revoked, Revoked::Message(_) | Revoked::File(_) | Revoked::Purged(_))
        || record.revoked.is_change_of_devices()
}

/// Returns the room that a record takes in a queue: 1, and 1 more for each KiB of keys.
pub(super) fn weight(record: &Revocation) -> usize {
    if let Revoked::Keys(write) = &record.revoked { 1 + write.bytes.len().div_ceil(1_024) } else { 1 }
}

impl FrequentRecords {
    /// Adds a record, or drops it if the queue is full. Returns `true` if the queue was empty.
    pub(super) fn push(&mut self, record: Revocation) -> bool {
        if !record.revoked.is_change_of_devices() {
            self.deletions += 1;
            self.needs_backup |= self.deletions.is_multiple_of(RESTORED_DELETIONS_MAX / 2);
        }
        if self.weight + weight(&record) <= FREQUENT_RECORDS_WAITING_MAX {
            self.weight += weight(&record);
            self.waiting.push(record);
        } else {
            self.needs_backup = true;
        }
        self.waiting.len() == 1
    }

    /// Returns the records for a write. After many writes it returns none for a while, unless somebody `is_waiting`.
    pub(super) fn take(&mut self, now: Monotonic, is_waiting: bool) -> Vec<Revocation> {
        let is_due = !self.waiting.is_empty() && (is_waiting || self.writes.take(1, WRITES, now) == 1);
        if !is_due {
            return Vec::new();
        }
        self.weight = 0;
        std::mem::take(&mut self.waiting)
    }
}

#[cfg(test)]
pub(super) mod tests {
    use iris_types::hook::notice_author;
    use iris_types::{ConversationId, MessageId, Seq, Timestamp};
    use iris_worker::DeletedMessage;

    use super::*;

    pub(in crate::backup) fn deletion() -> Revocation {
        let at = Timestamp(1);
        let id = MessageId::from_parts(at, [1; 10]);
        let message = DeletedMessage {
            conversation: ConversationId([1; 16]),
            id,
            side: None,
            seq: Seq(1),
            sent_at: at,
        };
        Revocation { user: notice_author(), at, revoked: Revoked::Message(message) }
    }

    #[test]
    fn thousand_deletions_a_second_take_few_writes_and_all_arrive() {
        let mut queue = FrequentRecords::default();
        let mut writes = Vec::new();
        for ms in 1..=60_000 {
            queue.push(deletion());
            writes.push(queue.take(Monotonic(ms), ms == 60_000).len());
        }
        assert_eq!(writes[0], 1, "a single deletion does not wait");
        writes.retain(|count| *count > 0);
        assert!(writes.len() as u32 <= FREQUENT_RECORD_WRITES_BURST + FREQUENT_RECORD_WRITES_PER_MINUTE);
        assert_eq!(writes.iter().sum::<usize>(), 60_000);
        for _ in 0..=FREQUENT_RECORDS_WAITING_MAX {
            assert!(!queue.needs_backup);
            queue.push(deletion());
        }
        assert!(queue.needs_backup);
    }
}
