//! Reads the latest messages of a cleanly stopped server, for `iris admin salvage`.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_store::{Engine, StoreError};
use iris_tables::{Direction, Limit, Manifest, RunSet, Table};
use iris_types::limits::{SALVAGE_CACHE_BYTES, SALVAGE_PAGE_BYTES};
use iris_types::{ConversationId, HistoryEntry, Target, Timestamp};
use iris_vnode::rows::{self, MessageRow};

use crate::calls::blocks::{EngineBlocks, SharedCache};
use crate::calls::copy::CopiedVnode;
use crate::calls::cut_log::unreadable;

/// A key that is greater than that of any message.
const END: [u8; 25] = [u8::MAX; 25];

/// A stored message, with its conversation both as an id and as its sender names it.
#[derive(Clone, Debug)]
pub struct FoundMessage {
    pub conversation: ConversationId,
    pub to: Target,
    pub entry: HistoryEntry,
}

/// Iterator over the messages of a vnode that were accepted at or after some time, by conversation and then by seq. It reads
/// all messages of the vnode, a page at a time.
pub struct MessagesSince<'a> {
    engine: &'a Engine,
    cache: SharedCache,
    runs: RunSet,
    since: Timestamp,
    page: VecDeque<(Bytes, Bytes)>,
    /// The least key of the next page.
    next: Vec<u8>,
}

impl<'a> MessagesSince<'a> {
    #[must_use]
    pub fn new(engine: &'a Engine, vnode: &CopiedVnode, since: Timestamp) -> Self {
        let runs = RunSet::open(Manifest::default().change(&[], vnode.runs.iter().copied()));
        let cache = SharedCache::new(SALVAGE_CACHE_BYTES);
        Self { engine, cache, runs, since, page: VecDeque::new(), next: Vec::new() }
    }

    fn read(&mut self) -> Result<Option<FoundMessage>, StoreError> {
        let blocks = EngineBlocks { runs: self.engine.runs.as_ref(), cache: Some(&self.cache) };
        let malformed = |error: iris_vnode::Malformed| StoreError::Corrupt { what: error.to_string() };
        loop {
            if self.page.is_empty() {
                let limit = Limit { rows: usize::MAX, bytes: SALVAGE_PAGE_BYTES };
                let page =
                    self.runs.scan(Table::Messages, &self.next, &END, Direction::Forward, limit, &blocks);
                self.page = page.map_err(unreadable)?.into();
            }
            let Some((key, value)) = self.page.pop_front() else { return Ok(None) }; // All are read.
            if self.page.is_empty() {
                self.next = [&key[..], &[0]].concat();
            }
            if MessageRow::decode(value.clone()).map_err(malformed)?.sent_at < self.since {
                continue;
            }
            let id = key.first_chunk().ok_or(iris_vnode::Malformed("message key")).map_err(malformed)?;
            let conversation = ConversationId(*id);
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

impl Iterator for MessagesSince<'_> {
    type Item = Result<FoundMessage, StoreError>;

    fn next(&mut self) -> Option<Self::Item> {
        self.read().transpose()
    }
}
