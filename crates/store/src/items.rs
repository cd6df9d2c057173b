//! The logs and registers of a store as a sequence of items, with which a backup copies them exactly.
//!
//! The three traits cannot do that: they let no version or position be chosen, and encryption authenticates both.

use bytes::Bytes;
use iris_types::{ChunkId, LogId, Position};

use crate::{LogEnd, Value};

/// A register, a log or a chunk, as an engine stores it. A log comes before its chunks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    Register { key: String, value: Value },
    Log { log: LogId, end: LogEnd, is_sealed: bool },
    Chunk { log: LogId, position: Position, chunk: ChunkId, bytes: Bytes },
}
