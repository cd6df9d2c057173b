//! A single commit log: its segments, its end, and appends to it.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use iris_store::{Appended, Doubt, LogEnd};
use iris_types::{ChunkId, LogId, Position};

use crate::block::Owner;
use crate::durable::{self, lock};
use crate::engine::Shared;
use crate::frame::{self, Header, Kind};
use crate::segment::{self, SegmentHeader};
use crate::spares::{ReserveUse, Spare};
use crate::{DiskError, DiskFile};

/// A commit log of the engine on files. An append holds the lock of `state` while it waits for the disk. So the last
/// durable position and the sealed flag are also kept in atomics, which other threads can read without waiting.
pub(crate) struct Log {
    pub(crate) id: LogId,
    /// `true` if this process has created the log. Only these logs accept appends, until they are sealed.
    pub(crate) is_own: bool,
    pub(crate) state: Mutex<LogState>,
    durable: AtomicU64,
    sealed: AtomicBool,
}

/// The mutable state of a log: its end, its segments and its open file. Each append holds the lock on it.
pub(crate) struct LogState {
    pub(crate) sealed: bool,
    pub(crate) last: Position,
    pub(crate) last_chunk: Option<ChunkId>,
    chain: u64,
    /// Chunk whose append is in doubt. Only this chunk can be appended next.
    pending: Option<ChunkId>,
    /// Segments that are not trimmed, in ascending order.
    pub(crate) segments: Vec<Segment>,
    /// Segment to which new chunks are written. `None` in a log that accepts no appends.
    active: Option<Active>,
    /// Blank segment in which the log continues with its next chunk: see [`Log::renew`].
    blank: Option<Spare>,
    /// Number of the first segment that may be reused after a trim. Earlier ones are removed.
    pub(crate) first_reusable: u32,
    buffer: Vec<u8>,
}

/// A log segment, which contains the chunks at the positions `first` to `last`. In a segment without chunks, `last` is
/// `first - 1`. `number` is the segment's place in its log, and `blocks` is the size of its file in log blocks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Segment {
    pub(crate) number: u32,
    pub(crate) blocks: u32,
    pub(crate) first: u64,
    pub(crate) last: u64,
}

struct Active {
    file: Arc<dyn DiskFile>,
    number: u32,
    blocks: u32,
    tail: u32,
}

impl Log {
    /// Creates a log and writes its first segment. The caller has to record the log in the register journal.
    pub(crate) fn create(shared: &Shared, id: LogId) -> Result<Self, DiskError> {
        let mut log = LogState::new(None, Position::ZERO, None, Vec::new());
        log.activate(shared, id, 1, 1, ReserveUse::Allowed)?;
        Ok(Self::new(id, true, log))
    }

    /// Creates the in-memory state of a log that accepts no appends: a log that an earlier process has left on the
    /// disk, or the empty log that results from sealing an unknown id. `sealed` is `None` if the log is not sealed.
    pub(crate) fn found(id: LogId, sealed: Option<LogEnd>, end: LogEnd, segments: Vec<Segment>) -> Self {
        Self::new(id, false, LogState::new(sealed, end.last, end.chunk, segments))
    }

    fn new(id: LogId, is_own: bool, state: LogState) -> Self {
        let durable = AtomicU64::new(state.last.0);
        Self { id, is_own, durable, sealed: AtomicBool::new(state.sealed), state: Mutex::new(state) }
    }

    /// Returns the position of the log's last durable chunk, without waiting for an append that is under way.
    pub(crate) fn durable(&self) -> Position {
        Position(self.durable.load(Ordering::Acquire))
    }

    /// Returns `true` if the log is not sealed, without waiting for an append that is under way.
    pub(crate) fn is_open(&self) -> bool {
        !self.sealed.load(Ordering::Acquire)
    }

    pub(crate) fn set_sealed(&self, state: &mut LogState) {
        state.sealed = true;
        state.active = None;
        state.buffer = Vec::new();
        self.sealed.store(true, Ordering::Release);
    }

    /// Lets the log continue in a blank segment with its next chunk, and keeps its present segments from being reused.
    pub(crate) fn renew(&self, shared: &Shared) -> Result<(), DiskError> {
        if lock(&self.state).blank.is_some() {
            return Ok(());
        }
        // Written without the lock, so that appends do not wait for it.
        let blocks = segment::blocks_of(shared.config.segment_bytes);
        let blank = shared.spares.write(shared, blocks, ReserveUse::Forbidden)?;
        let mut state = lock(&self.state);
        // A chunk in doubt may be written in part, and has to be repeated in the same place.
        if state.pending.is_some() {
            drop(state);
            return durable::remove(&*shared.disk, &blank.name);
        }
        state.first_reusable = state.segments.last().map_or(0, |segment| segment.number.saturating_add(1));
        state.blank = Some(blank);
        Ok(())
    }

    /// Appends a chunk at the next position durably. The caller has to check first that [`LogState::refuse`] returns
    /// `None`.
    pub(crate) fn append(
        &self,
        shared: &Shared,
        state: &mut LogState,
        chunk: ChunkId,
        bytes: &[u8],
    ) -> Result<(), Doubt> {
        state.pending = Some(chunk);
        match state.write_chunk(shared, self.id, chunk, bytes) {
            Ok(()) => {
                state.pending = None;
                self.durable.store(state.last.0, Ordering::Release);
                Ok(())
            }
            // Possibly a part of the chunk was written. When the caller repeats the same chunk, it is overwritten.
            Err(DiskError::NoSpace | DiskError::TooManyFiles) => Err(Doubt::NoSpace),
            Err(error) => Err(Doubt::Poisoned(shared.health.poison(&error))),
        }
    }
}

impl LogState {
    fn new(sealed: Option<LogEnd>, last: Position, chunk: Option<ChunkId>, segments: Vec<Segment>) -> Self {
        Self {
            sealed: sealed.is_some(),
            last,
            last_chunk: chunk,
            chain: 0,
            pending: None,
            segments,
            active: None,
            blank: None,
            first_reusable: 0,
            buffer: Vec::new(),
        }
    }

    pub(crate) fn end(&self) -> LogEnd {
        LogEnd { last: self.last, chunk: self.last_chunk }
    }

    /// Returns the number of the segment to which chunks are written, and the number of its blocks that are in use.
    /// `None` if the log accepts no appends.
    pub(crate) fn active_blocks(&self) -> Option<(u32, u32)> {
        self.active.as_ref().map(|active| (active.number, active.tail))
    }

    pub(crate) fn is_last(&self, at: Position, chunk: ChunkId) -> bool {
        at == self.last && self.last_chunk == Some(chunk)
    }

    /// Checks if `chunk` may be written at position `at`, and returns `None` if so. Otherwise returns the outcome that
    /// the append has to report without writing: the chunk is already committed, the log is sealed, or the caller has
    /// broken a rule of `Logs::append`.
    pub(crate) fn refuse(&self, at: Position, chunk: ChunkId) -> Option<Appended> {
        let misuse = |what: &str| Some(Appended::InDoubt(Doubt::Misuse(what.to_owned())));
        if self.is_last(at, chunk) {
            return Some(Appended::Committed);
        }
        if self.sealed {
            return Some(Appended::Sealed(self.end()));
        }
        if at.0 != self.last.0 + 1 {
            return misuse("the position is not the next");
        }
        if self.active.is_none() {
            return misuse("the log is of an earlier process: a log is one incarnation");
        }
        match self.pending {
            Some(pending) if pending != chunk => misuse("another chunk is in doubt at the position"),
            _ => None,
        }
    }

    fn write_chunk(
        &mut self,
        shared: &Shared,
        log: LogId,
        chunk: ChunkId,
        bytes: &[u8],
    ) -> Result<(), DiskError> {
        let count = frame::blocks(bytes.len());
        if self.blank.is_some() || !self.active.as_ref().is_some_and(|active| active.has_room(count)) {
            self.start_new_segment(shared, log, count)?;
        }
        let header = self.header(shared, log, Kind::Chunk, self.last.0 + 1, chunk);
        let active = self.active.as_mut().ok_or(DiskError::NotFound)?;
        let link = active.write(log, &header, bytes, &mut self.buffer)?;
        active.tail += count;
        self.chain = link;
        self.last = Position(header.position);
        self.last_chunk = Some(chunk);
        if let Some(segment) = self.segments.last_mut() {
            segment.last = self.last.0;
        }
        Ok(())
    }

    /// Continues the log in a new segment with room for a frame of `count` blocks. When the new segment is durable,
    /// ends the previous segment with a closing frame, which contains the new segment's number.
    fn start_new_segment(&mut self, shared: &Shared, log: LogId, count: u32) -> Result<(), DiskError> {
        let full = self.active.as_ref().map(|active| (Arc::clone(&active.file), active.number, active.tail));
        let number = full.as_ref().map_or(1, |(_, number, _)| number + 1);
        let before = self.active.take();
        if let Err(error) = self.activate(shared, log, number, count, ReserveUse::Forbidden) {
            self.active = before;
            return Err(error);
        }
        let header = self.header(shared, log, Kind::Close, self.last.0, ChunkId([0; 16]));
        let Some(mut full) = before else { return Ok(()) }; // This is the first segment of the log.
        full.write(log, &header, &number.to_be_bytes(), &mut self.buffer).map(drop).map_err(durable::fatal)
    }

    fn activate(
        &mut self,
        shared: &Shared,
        log: LogId,
        number: u32,
        count: u32,
        reserve: ReserveUse,
    ) -> Result<(), DiskError> {
        // The segment also needs a block for its header and one for the closing frame.
        let blocks = count.saturating_add(2);
        let spare = match self.blank.take_if(|blank| blank.blocks >= blocks) {
            Some(blank) => blank,
            None => shared.spares.take(shared, blocks, reserve)?,
        };
        let header = SegmentHeader {
            store: shared.store,
            owner: Owner { log: log.0, segment: number },
            blocks: spare.blocks,
            first: self.last.0 + 1,
            chain: self.chain,
            registers: shared.registers_position(),
        };
        spare.file.write_at(0, &header.encode()).map_err(durable::fatal)?;
        durable::sync_data(&*spare.file)?;
        shared.disk.rename(&spare.name, &segment::name(log, number)).map_err(durable::fatal)?;
        durable::sync_directory(&*shared.disk, segment::LOGS)?;
        self.segments.push(Segment { number, blocks: spare.blocks, first: header.first, last: self.last.0 });
        self.active = Some(Active { file: spare.file, number, blocks: spare.blocks, tail: 1 });
        Ok(())
    }

    fn header(&self, shared: &Shared, log: LogId, kind: Kind, position: u64, chunk: ChunkId) -> Header {
        Header {
            kind,
            store: shared.store,
            log: log.0,
            position,
            chunk,
            chain: self.chain,
            durable: self.last.0,
            registers: shared.registers_position(),
        }
    }
}

impl Active {
    /// Returns `true` if the segment has room for a frame of `count` blocks and for the closing frame, which ends the
    /// segment and contains the number of the next one.
    fn has_room(&self, count: u32) -> bool {
        self.blocks - self.tail > count
    }

    fn write(
        &mut self,
        log: LogId,
        header: &Header,
        body: &[u8],
        buffer: &mut Vec<u8>,
    ) -> Result<u64, DiskError> {
        let owner = Owner { log: log.0, segment: self.number };
        let link = frame::write(buffer, owner, self.tail, header, body);
        self.file.write_at(segment::offset(self.tail), buffer)?;
        durable::sync_data(&*self.file)?;
        Ok(link)
    }
}
