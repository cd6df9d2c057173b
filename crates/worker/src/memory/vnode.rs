//! State of a vnode that this worker owns.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use iris_store::Version;
use iris_tables::{
    BlockError, BlockKind, Blocks, Direction, Limit, MemTable, RunSet, Table, TableError, overlay,
};
use iris_types::{BlockRef, Epoch, Monotonic, Position, Timestamp, VnodeId};
use iris_vnode::events::VnodeChange;
use iris_vnode::page::Row;
use iris_vnode::purge::PurgeRows;
use iris_vnode::stream_ends::StreamEnds;
use iris_vnode::streams::{Incoming, Outgoing};
use iris_vnode::{ChunkNumber, Map};

use crate::calls::blocks::SharedCache;
use crate::memory::refs::UserRef;
use crate::receipts::owed::OwedReceipts;
use crate::rejoin::mark::Restores;

/// A vnode that this worker owns: its committed rows in memory tables and runs, its streams, and the state of its
/// directory entry.
#[derive(Debug)]
pub(crate) struct Vnode {
    pub(crate) id: VnodeId,
    pub(crate) epoch: Epoch,
    /// Time at which this worker claimed the vnode, or zero outside a cluster. Logins that are dated earlier are
    /// refused, because the worker does not know their nonces.
    pub(crate) claimed_at: Monotonic,
    /// Version of the vnode's directory entry, for the next compare-and-set.
    pub(crate) version: Version,
    /// The checkpoint that is stored in the vnode's directory entry. After a crash, the log is replayed from there.
    pub(crate) checkpoint: Checkpoint,
    /// Memory table to which new rows are added. It has the rows that were committed since the last flush began.
    pub(crate) active: MemTable,
    /// Memory table that a flush is writing as runs. `None` if the vnode is not being flushed.
    pub(crate) frozen: Option<Arc<MemTable>>,
    pub(crate) runs: RunSet,
    /// Bytes of memory that the indexes of `runs` took when `runs` last changed.
    pub(crate) index_bytes: u64,
    /// Time from which on the vnode still has the ids of all messages. Older ids were deleted, so a message with an
    /// older id is refused: it could be a retry.
    pub(crate) dedup_horizon: Timestamp,
    /// The vnode's knowledge of restores of cells. It changes only with a claim.
    pub(crate) restores: Restores,
    /// Counter that grows with each change of `runs` but a merge. If it has grown during a read, the read may have missed
    /// rows, and is repeated.
    pub(crate) runs_version: u64,
    /// Time at which the oldest row of `active` was committed. `None` if nothing was committed since the last flush
    /// began.
    pub(crate) oldest: Option<Monotonic>,
    pub(crate) outgoing: Map<VnodeId, Outgoing>,
    pub(crate) incoming: Map<VnodeId, Incoming>,
    /// Committed positions of the streams between this vnode and each other vnode: how far forwards were sent,
    /// confirmed and applied. The next checkpoint stores them.
    pub(crate) stream_ends: StreamEnds,
    /// Users and groups with receipts that are not sent yet.
    pub(crate) owed_receipts: OwedReceipts,
    pub(crate) purge_rows: PurgeRows,
    /// Chunk in which this worker has last released a file of the vnode.
    pub(crate) file_released_in: ChunkNumber,
    /// Chunk in which this worker has last marked a file of the vnode as removed.
    pub(crate) file_removed_in: ChunkNumber,
    /// Users whose cursors or devices have changed since the last flush began. The next flush leaves out the inbox
    /// entries that all devices of such a user have acknowledged.
    pub(crate) users_with_new_cursors: std::collections::BTreeSet<UserRef>,
}

/// Position in the worker's log up to which all events of a vnode are stored in its runs and its directory entry. The
/// vnode no longer needs the log up to there.
#[derive(Clone, Debug, Default)]
pub(crate) struct Checkpoint {
    pub(crate) position: Position,
    /// Bytes that were appended to the log up to `position`.
    pub(crate) log_bytes: u64,
    /// Positions of the vnode's streams after all events up to `position`.
    pub(crate) stream_ends: StreamEnds,
}

impl Checkpoint {
    /// Returns the newer one of two checkpoints of a vnode.
    pub(crate) fn newer<'a>(&'a self, other: &'a Self) -> &'a Self {
        if other.position > self.position { other } else { self }
    }
}

/// Source of run blocks that reports every block as missing. A read that uses it succeeds only if the indexes and
/// filters in memory are enough, so it never waits for the disk.
struct NoBlocks;

impl Blocks for NoBlocks {
    fn read(&self, blocks: &[BlockRef], _kind: BlockKind) -> Vec<Result<Bytes, BlockError>> {
        blocks.iter().map(|_| Err(BlockError::Missing)).collect()
    }
}

/// Result of the look-up of a key that uses only what is in memory. `Known(None)` means that the row does not exist.
pub(crate) enum MemoryLookup {
    Known(Option<Bytes>),
    /// The row may be in a run, so a run block has to be read to find out.
    Unknown,
}

impl Vnode {
    pub(crate) fn new(
        id: VnodeId,
        epoch: Epoch,
        version: Version,
        checkpoint: Checkpoint,
        runs: RunSet,
    ) -> Self {
        let stream_ends = checkpoint.stream_ends.clone();
        Self {
            id,
            epoch,
            claimed_at: Monotonic::ZERO,
            version,
            checkpoint,
            active: MemTable::new(),
            frozen: None,
            runs,
            index_bytes: 0,
            dedup_horizon: Timestamp(0),
            restores: Restores::default(),
            runs_version: 1,
            oldest: None,
            outgoing: Map::default(),
            incoming: Map::default(),
            stream_ends,
            owed_receipts: OwedReceipts::default(),
            purge_rows: PurgeRows::default(),
            file_released_in: ChunkNumber::default(),
            file_removed_in: ChunkNumber::default(),
            users_with_new_cursors: std::collections::BTreeSet::new(),
        }
    }

    /// Returns the committed value of a key if it is in a memory table.
    pub(crate) fn in_memory(&self, table: Table, key: &[u8]) -> Option<Bytes> {
        let frozen = || self.frozen.as_ref().and_then(|frozen| frozen.get(table, key));
        self.active.get(table, key).or_else(frozen).map(|value| Bytes::copy_from_slice(&value))
    }

    /// Looks up the committed value of a key without reading from the engine. Uses only the memory tables, and the
    /// indexes and filters of runs that are in memory. Returns `Unknown` if these are not enough.
    pub(crate) fn find(&self, table: Table, key: &[u8]) -> MemoryLookup {
        if let Some(value) = self.in_memory(table, key) {
            return MemoryLookup::Known((!table.is_removed(&value)).then_some(value));
        }
        match self.runs.get(table, key, &NoBlocks) {
            Ok(value) => MemoryLookup::Known(value),
            Err(TableError::Missing { .. } | TableError::Corrupt { .. } | TableError::Io { .. }) => {
                MemoryLookup::Unknown
            }
        }
    }

    /// Returns the committed rows in memory tables whose keys consist of `prefix` and one more byte, ascending by key. See
    /// [`MemTable::state_rows`].
    pub(crate) fn state_rows(&self, table: Table, prefix: &[u8]) -> Vec<Row> {
        let frozen = self.frozen.as_ref().map(|frozen| frozen.state_rows(table, prefix));
        overlay(self.active.state_rows(table, prefix), frozen.unwrap_or_default(), Direction::Forward)
    }

    /// Returns at most `count` committed rows of a range from the memory tables.
    pub(crate) fn rows(
        &self,
        table: Table,
        range: Range<&[u8]>,
        direction: Direction,
        count: usize,
    ) -> Vec<Row> {
        let copy = |(key, value): (&[u8], Cow<'_, [u8]>)| {
            (Bytes::copy_from_slice(key), Bytes::copy_from_slice(&value))
        };
        let rows =
            |mem: &MemTable| mem.range(table, range.clone(), direction).take(count).map(copy).collect();
        let frozen: Vec<Row> = self.frozen.as_ref().map(|frozen| rows(frozen)).unwrap_or_default();
        let mut rows = overlay(rows(&self.active), frozen, direction);
        rows.truncate(count);
        rows
    }

    /// Returns the rows of a key range in the runs, if all blocks that are needed are in the block cache. Returns `None`
    /// if a block has to be read from the engine.
    pub(crate) fn scan_cached(
        &self,
        table: Table,
        range: Range<&[u8]>,
        limit: Limit,
        cache: &SharedCache,
    ) -> Option<Vec<Row>> {
        self.runs.scan(table, range.start, range.end, Direction::Forward, limit, cache).ok()
    }

    /// Returns the rows of a key range in the runs, if that is possible without reading from the engine, for example
    /// because the indexes in memory show that there are none. Returns `None` if a run block has to be read.
    pub(crate) fn scan_without_blocks(
        &self,
        table: Table,
        range: Range<&[u8]>,
        direction: Direction,
        limit: Limit,
    ) -> Option<Vec<Row>> {
        self.runs.scan(table, range.start, range.end, direction, limit, &NoBlocks).ok()
    }

    /// Makes the change that a committed event causes besides its rows.
    pub(crate) fn apply(&mut self, change: VnodeChange) {
        match change {
            VnodeChange::Stream(progress) => self.stream_ends.record(progress),
            VnodeChange::Purge { row, is_done } => self.purge_rows.set(row, is_done),
        }
    }

    /// Returns the memory table with all rows since the last flush began, and starts an empty one.
    pub(crate) fn take_active(&mut self) -> MemTable {
        self.oldest = None;
        std::mem::take(&mut self.active)
    }

    /// Returns `true` if the vnode has no rows for a new flush, because nothing was committed since the last flush
    /// began.
    pub(crate) const fn is_flushed(&self) -> bool {
        self.oldest.is_none()
    }
}
