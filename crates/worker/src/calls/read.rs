//! The reads of rows that a call does in a vnode's runs, and their results.

use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::BACKLOG_ENTRIES_MIN;
use iris_tables::{Direction, Limit, RunSet, Table};
use iris_types::limits::PAGE_BYTES_MAX;
use iris_vnode::message_ids::MessageName;
use iris_vnode::page::{MessageKey, Row};
use iris_vnode::rows::split_inbox_key;

/// A read of rows from a vnode's runs. `runs` is a snapshot, so later flushes and merges do not affect the read.
#[derive(Debug)]
pub(crate) struct Read {
    pub(crate) runs: RunSet,
    pub(crate) what: ReadWhat,
    /// Number of the newest messages to read into the block cache, if `what` is the state of their conversation. The page
    /// that waits for the state then needs no call of its own. 0 for all other reads.
    pub(crate) prefetched_messages: usize,
}

#[derive(Debug)]
pub(crate) enum ReadWhat {
    /// Looks up a message id in a conversation, and reads the message with that id, so that a retry can be recognised.
    /// The result has the two rows of [`MessageName::find_rows`]. A damaged message counts as missing.
    MessageWithId(MessageName),
    /// Reads one message of a conversation.
    Message(MessageKey),
    /// Looks up single keys. The result has one item for each.
    Keys { table: Table, keys: Vec<Bytes> },
    Range {
        table: Table,
        from: Bytes,
        to: Bytes,
        direction: Direction,
        limit: Limit,
        /// `true` if the rows of the range are numbered without gaps, by offset or seq. Then only the few runs that
        /// contain them are read ([`RunSet::scan_dense`]).
        is_dense: bool,
    },
}

impl ReadWhat {
    /// Returns an ascending read of the range `keys`, for rows that are not numbered by offset or seq, such as the
    /// state of a user.
    pub(crate) fn state(table: Table, keys: Range<Bytes>, limit: Limit) -> Self {
        let Range { start: from, end: to } = keys;
        Self::Range { table, from, to, direction: Direction::Forward, limit, is_dense: false }
    }

    /// Returns a read that completes `memory`, the rows of the range `keys` that were found in memory tables, with the
    /// older rows from runs. The rows have to be numbered without gaps, like inbox entries and messages.
    pub(crate) fn behind(
        memory: &[Row],
        table: Table,
        keys: Range<Bytes>,
        direction: Direction,
        limit: Limit,
    ) -> Self {
        let to = end_in_runs(memory, &keys.end, direction).clone();
        Self::Range { table, from: keys.start, to, direction, limit, is_dense: true }
    }

    /// Returns `true` if this reads the beginning of a long range of inbox entries.
    pub(crate) fn is_backlog(&self) -> bool {
        let Self::Range { table: Table::Inbox, from, to, .. } = self else { return false }; // Only inboxes have one.
        let offset = |key: &Bytes| split_inbox_key(key).map(|(_, offset)| offset.0);
        offset(from).zip(offset(to)).is_some_and(|(from, to)| to.saturating_sub(from) >= BACKLOG_ENTRIES_MIN)
    }
}

/// Returns the limit for the read of a page of at most `rows` rows.
pub(crate) const fn page_limit(rows: usize) -> Limit {
    Limit { rows, bytes: 2 * PAGE_BYTES_MAX }
}

/// Returns the key before which a range of numbered rows is in runs. The range ends at `end`, and `memory` has its rows from
/// memory tables, in `direction`.
pub(crate) fn end_in_runs<'a>(memory: &'a [Row], end: &'a Bytes, direction: Direction) -> &'a Bytes {
    let oldest = if direction == Direction::Forward { memory.first() } else { memory.last() };
    oldest.map_or(end, |(key, _)| key)
}

#[derive(Debug)]
pub(crate) enum ReadResult {
    Keys(Vec<Option<Bytes>>),
    Rows(Vec<Row>),
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{Offset, UserId};
    use iris_vnode::rows::inbox_key;

    use super::*;

    #[test]
    fn only_a_long_range_of_an_inbox_is_a_backlog() {
        let bob = UserId::new("bob").unwrap();
        let is_backlog = |table, entries| {
            let keys = inbox_key(&bob, Offset(7))..inbox_key(&bob, Offset(7 + entries));
            ReadWhat::behind(&[], table, keys, Direction::Forward, page_limit(100)).is_backlog()
        };
        assert!(is_backlog(Table::Inbox, BACKLOG_ENTRIES_MIN));
        assert!(!is_backlog(Table::Inbox, BACKLOG_ENTRIES_MIN - 1));
        assert!(!is_backlog(Table::Messages, BACKLOG_ENTRIES_MIN));
    }
}
