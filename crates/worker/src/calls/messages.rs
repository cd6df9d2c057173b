//! Reads the latest messages of a cleanly stopped server, for `iris admin salvage`.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_server_limits::{SALVAGE_CACHE_BYTES, SALVAGE_PAGE_BYTES};
use iris_store::{Engine, StoreError};
use iris_tables::{Blocks, Direction, Limit, Manifest, RunSet, Table};
use iris_types::{ConversationId, HistoryEntry, Target, Timestamp};
use iris_vnode::purge::{Cutoff, PurgeRows};
use iris_vnode::removal::Redaction;
use iris_vnode::rows::{self, MessageRow, PendingWork};

use crate::calls::blocks::{EngineBlocks, SharedCache};
use crate::calls::copy::CopiedVnode;
use crate::calls::cut_log::unreadable;

/// A key that is greater than that of any message and any pending work.
const END: [u8; 25] = [u8::MAX; 25];

const PAGE: Limit = Limit { rows: usize::MAX, bytes: SALVAGE_PAGE_BYTES };

/// A stored message, with its conversation both as an id and as its sender names it.
#[derive(Clone, Debug)]
pub struct FoundMessage {
    pub conversation: ConversationId,
    pub to: Target,
    pub entry: HistoryEntry,
}

/// Iterator over the messages of a vnode that were accepted at or after some time, by conversation and then by seq. It reads
/// all messages of the vnode, a page at a time. It leaves out deleted and expired messages, also before their purge.
pub struct MessagesSince<'a> {
    engine: &'a Engine,
    cache: SharedCache,
    runs: RunSet,
    since: Timestamp,
    now: Timestamp,
    /// `None` before the first read.
    redaction: Option<Redaction>,
    page: VecDeque<(Bytes, Bytes)>,
    /// The least key of the next page.
    next: Vec<u8>,
}

impl<'a> MessagesSince<'a> {
    #[must_use]
    pub fn new(engine: &'a Engine, vnode: &CopiedVnode, since: Timestamp, now: Timestamp) -> Self {
        let runs = RunSet::open(Manifest::default().change(&[], vnode.runs.iter().copied()));
        let cache = SharedCache::new(SALVAGE_CACHE_BYTES);
        Self { engine, cache, runs, since, now, redaction: None, page: VecDeque::new(), next: Vec::new() }
    }

    fn read(&mut self) -> Result<Option<FoundMessage>, StoreError> {
        let blocks = EngineBlocks { runs: self.engine.runs.as_ref(), cache: Some(&self.cache) };
        let malformed = |error: iris_vnode::Malformed| StoreError::Corrupt { what: error.to_string() };
        let redaction = match self.redaction.take() {
            Some(redaction) => redaction,
            None => read_redaction(&self.runs, &blocks, self.now)?,
        };
        let redaction = self.redaction.insert(redaction);
        loop {
            if self.page.is_empty() {
                let page =
                    self.runs.scan(Table::Messages, &self.next, &END, Direction::Forward, PAGE, &blocks);
                self.page = page.map_err(unreadable)?.into();
            }
            let Some((key, value)) = self.page.pop_front() else { return Ok(None) }; // All are read.
            if self.page.is_empty() {
                self.next = [&key[..], &[0]].concat();
            }
            let row = MessageRow::decode(value.clone()).map_err(malformed)?;
            let place = rows::split_message_key(&key).ok_or(iris_vnode::Malformed("message key"));
            let (conversation, seq) = place.map_err(malformed)?;
            if row.sent_at < self.since || redaction.covers((conversation, seq), &row) {
                continue;
            }
            let head = self.runs.get(Table::Conversations, &rows::conversation_key(conversation), &blocks);
            let head =
                head.map_err(unreadable)?.map(rows::read_conversation).transpose().map_err(malformed)?;
            let names = head.and_then(|(_, names)| names);
            let entry = rows::read_message(&key, value, names.as_ref().map(<[_; 2]>::each_ref));
            let entry = entry.map_err(malformed)?;
            let to = match names {
                Some([lower, higher]) => Target::User(if lower == entry.from { higher } else { lower }),
                None => Target::Group(conversation),
            };
            return Ok(Some(FoundMessage { conversation, to, entry }));
        }
    }
}

/// Returns the rules by which the vnode with these runs would hide messages at the time `now`.
fn read_redaction(runs: &RunSet, blocks: &dyn Blocks, now: Timestamp) -> Result<Redaction, StoreError> {
    let mut purge_rows = PurgeRows::default();
    let mut next = Vec::new();
    loop {
        let page = runs.scan(Table::Pending, &next, &END, Direction::Forward, PAGE, blocks);
        let page = page.map_err(unreadable)?;
        let Some((last, _)) = page.last() else {
            return Ok(purge_rows.redaction(Cutoff { now, retention_days: None }));
        };
        next = [&last[..], &[0]].concat();
        for (key, value) in &page {
            if let Ok(PendingWork::Purge(row)) = PendingWork::read(key) {
                purge_rows.set(row, value.is_empty());
            }
        }
    }
}

impl Iterator for MessagesSince<'_> {
    type Item = Result<FoundMessage, StoreError>;

    fn next(&mut self) -> Option<Self::Item> {
        self.read().transpose()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::memory::MemoryEngine;
    use iris_tables::{MemTable, Window};
    use iris_types::{Attributes, Body, BodyKind, MessageId, RunName, Seq, UserId, VnodeId};
    use iris_vnode::Author;
    use iris_vnode::rows::PurgeRow;

    use super::*;
    use crate::calls::execute::put_runs;

    #[test]
    fn deleted_purged_and_expired_messages_are_left_out() {
        let group = ConversationId([1; 16]);
        let id = |seq| MessageId::from_parts(Timestamp(seq), [1; 10]);
        let text = Body::new(BodyKind::TEXT, "text".into()).unwrap();
        let ending = |at| {
            let mut attributes = Attributes::new();
            attributes.expires_at = Some(Timestamp(at));
            text.clone().with_attributes(attributes)
        };
        let mut mem = MemTable::new();
        for (seq, body) in (1..).zip([text.clone(), text.to_stub(), ending(100), ending(101), text.clone()]) {
            let author = Author::Member(UserId::new("alice").unwrap());
            let row = MessageRow { author, id: id(seq), sent_at: Timestamp(seq), body };
            mem.put(Table::Messages, Window(0), &rows::message_key(group, Seq(seq)), &row.encode());
        }
        let removal = PurgeRow::Removal { message: (group, Seq(1)), id: id(1), at: Timestamp(9) };
        mem.put(Table::Pending, Window(0), &PendingWork::Purge(removal).key(), &[1]);
        let mut count = 0;
        let mut next_name = || {
            count += 1;
            RunName([count; 16])
        };
        let built = mem.build_runs(&mut next_name, 1);
        let engine = MemoryEngine::new().engine();
        put_runs(built.iter().map(|run| (VnodeId(0), run)), &engine).unwrap();
        let runs = built.iter().map(|run| run.meta).collect();
        let vnode = CopiedVnode { vnode: VnodeId(0), key: String::new(), entry: Bytes::new(), runs };

        let found = MessagesSince::new(&engine, &vnode, Timestamp(0), Timestamp(100));
        assert_eq!(Vec::from_iter(found.map(|found| found.unwrap().entry.seq)), [Seq(4), Seq(5)]);
    }
}
