//! Copies in memory of the newest chunks of the logs to which this process appends.
//!
//! A fail-over can lose acknowledged commits: if the primary and the standby that has them fail at the same time,
//! another standby may be promoted without them. The engine then appends the lost chunks again from these copies.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;
use iris_server_limits::DATABASE_KEPT_BYTES_MAX;
use iris_types::{ChunkId, LogId, Position};

use crate::check::WalPosition;

/// Copies in memory of the newest chunks of each log to which this process appends. They are appended again if the
/// database loses them in a fail-over.
#[derive(Default)]
pub(crate) struct KeptChunks {
    logs: BTreeMap<LogId, KeptLog>,
}

/// Copies in memory of the newest chunks of one log, in ascending order and without gaps. The append of the last chunk
/// may still be under way or in doubt.
#[derive(Default)]
pub(crate) struct KeptLog {
    pub(crate) chunks: VecDeque<KeptChunk>,
    /// Position of the last chunk that the database has acknowledged.
    pub(crate) acknowledged: Position,
    /// Position of a chunk, and a position of the write-ahead log that is not before the end of its commit.
    located: Option<(Position, WalPosition)>,
    bytes: usize,
}

#[derive(Clone)]
pub(crate) struct KeptChunk {
    pub(crate) at: Position,
    pub(crate) chunk: ChunkId,
    pub(crate) bytes: Bytes,
}

impl KeptChunks {
    /// Stores the copy of a chunk that is about to be appended. Drops the oldest copies of the log if they take too
    /// much memory.
    pub(crate) fn keep(&mut self, log: LogId, kept: KeptChunk) {
        self.logs.entry(log).or_default().keep(kept);
    }

    pub(crate) fn acknowledge(&mut self, log: LogId, at: Position) {
        let kept = self.logs.entry(log).or_default();
        kept.acknowledged = kept.acknowledged.max(at);
    }

    /// Records a position of the write-ahead log that is not before the commit of the chunk at `at`, if one is known.
    pub(crate) fn locate(&mut self, log: LogId, at: Position, end: Option<WalPosition>) {
        if let Some(kept) = self.logs.get_mut(&log) {
            kept.located = end.map(|end| (at, end));
        }
    }

    /// Returns a position of the write-ahead log that is not before the commit of the chunk at `at`, if one is known.
    pub(crate) fn commit_end(&self, log: LogId, at: Position) -> Option<WalPosition> {
        let (located, end) = self.logs.get(&log)?.located.as_ref()?;
        (*located >= at).then(|| end.clone())
    }

    /// Returns the position of the last chunk of the log that the database has acknowledged to this process.
    pub(crate) fn acknowledged(&self, log: LogId) -> Position {
        self.logs.get(&log).map_or(Position::ZERO, |kept| kept.acknowledged)
    }

    pub(crate) fn logs(&self) -> impl Iterator<Item = (LogId, &KeptLog)> {
        self.logs.iter().map(|(log, kept)| (*log, kept))
    }

    pub(crate) fn first_log(&self) -> Option<(LogId, &KeptLog)> {
        self.logs.first_key_value().map(|(log, kept)| (*log, kept))
    }

    /// Drops the copies of a log's chunks. Called once the log is sealed.
    pub(crate) fn forget(&mut self, log: LogId) {
        self.logs.remove(&log);
    }
}

impl KeptLog {
    fn keep(&mut self, kept: KeptChunk) {
        // The same chunk may be appended again, after a doubt.
        while let Some(last) = self.chunks.pop_back_if(|last| last.at >= kept.at) {
            self.bytes -= last.bytes.len();
        }
        self.bytes += kept.bytes.len();
        self.chunks.push_back(kept);
        while self.bytes > DATABASE_KEPT_BYTES_MAX && self.chunks.len() > 1 {
            self.bytes -= self.chunks.pop_front().map_or(0, |oldest| oldest.bytes.len());
        }
    }

    /// Returns the copies of the acknowledged chunks after position `last`. These have to be appended again if the log
    /// in the database ends at `last`. Returns `None` if one of the copies was already dropped to save memory.
    pub(crate) fn after(&self, last: Position) -> Option<impl Iterator<Item = &KeptChunk>> {
        let first = self.chunks.front().map_or(Position::ZERO, |oldest| oldest.at);
        let range = move |kept: &&KeptChunk| kept.at > last && kept.at <= self.acknowledged;
        (last >= self.acknowledged || first.0 <= last.0 + 1).then(|| self.chunks.iter().filter(range))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const LOG: LogId = LogId([1; 16]);

    fn chunk(at: u64, bytes: usize) -> KeptChunk {
        KeptChunk { at: Position(at), chunk: ChunkId([at as u8; 16]), bytes: Bytes::from(vec![0; bytes]) }
    }

    fn after(kept: &KeptChunks, last: u64) -> Option<Vec<u64>> {
        let log = kept.logs.get(&LOG).unwrap();
        log.after(Position(last)).map(|chunks| chunks.map(|kept| kept.at.0).collect())
    }

    #[test]
    fn acknowledged_chunks_are_kept_up_to_a_size() {
        let mut kept = KeptChunks::default();
        let quarter = DATABASE_KEPT_BYTES_MAX / 4;
        for at in 1..=6 {
            kept.keep(LOG, chunk(at, quarter));
            kept.keep(LOG, chunk(at, quarter));
            if at < 6 {
                kept.acknowledge(LOG, Position(at));
            }
        }
        assert_eq!(kept.acknowledged(LOG), Position(5));
        assert_eq!(after(&kept, 5), Some(vec![]));
        assert_eq!(after(&kept, 3), Some(vec![4, 5]));
        assert_eq!(after(&kept, 2), Some(vec![3, 4, 5]));
        assert_eq!(after(&kept, 1), None);
        kept.keep(LOG, chunk(7, 10 * quarter));
        assert_eq!((after(&kept, 5), after(&kept, 4)), (Some(vec![]), None));
        kept.forget(LOG);
        assert_eq!(kept.acknowledged(LOG), Position(0));
    }
}
