//! The worker's commit log: it collects events in chunks, of which one is in flight.

use std::collections::VecDeque;

use bytes::Bytes;
use iris_tables::RowBatch;
use iris_types::keys::KeyEventKind;
use iris_types::{ChunkId, KeyEventNumber, LogId, Monotonic, Offset, Position, Seq, VnodeId};
use iris_vnode::events::VnodeChange;
use iris_vnode::{ChunkNumber, ChunkWriter};

use crate::config::WorkerLimits;
use crate::log::cadence::Cadence;
use crate::log::guarantees::Guarantees;
use crate::memory::refs::{ConversationRef, UserRef};
use crate::tasks::Effect;

/// The worker's log. One chunk is in flight, and the next ones are being filled.
#[derive(Debug)]
pub(crate) struct CommitLog {
    pub(crate) id: LogId,
    /// Position of the last committed chunk in the log.
    pub(crate) position: Position,
    /// Number of the last committed chunk.
    pub(crate) committed: ChunkNumber,
    pub(crate) in_flight: Option<InFlight>,
    /// Full chunks that wait to be appended after the chunk in flight, oldest first.
    pub(super) queued: VecDeque<Chunk>,
    /// The open chunk, which collects the events and effects of new decisions.
    pub(super) open: Chunk,
    /// Bytes of the events in `queued` and `open`.
    pub(super) gathered_bytes: usize,
    /// Estimated bytes that all uncommitted events will add to the memory tables when they are committed.
    pub(crate) row_bytes: usize,
    /// Bytes appended since the log was created.
    pub(crate) bytes: u64,
    /// Time of the last commit.
    pub(crate) last_commit: Monotonic,
    /// Size in bytes of the last committed chunk. The buffer of a new chunk is allocated with this capacity.
    pub(super) last_bytes: usize,
    /// Empty vectors of an earlier chunk, kept so that the next chunk need not allocate new ones.
    spare: ChunkContents,
    pub(crate) cadence: Cadence,
    /// `true` if the next chunk has to be appended even without events, because its commit proves that the log is not
    /// sealed.
    forced: bool,
    /// Number of reads of critical conversations that wait for the open chunk to be appended.
    pub(crate) critical_reads: usize,
    pub(crate) guarantees: Guarantees,
    /// Effects whose chunk has just been committed. The worker runs them in order before it finishes the current input.
    pub(crate) released: Vec<Effect>,
}

/// Events that are committed together, and the effects that wait for the commit.
#[derive(Debug, Default)]
pub(crate) struct Chunk {
    pub(super) number: ChunkNumber,
    pub(super) writer: ChunkWriter,
    /// Approximate bytes of memory that the chunk's events take.
    pub(super) event_bytes: usize,
    pub(super) contents: ChunkContents,
}

/// Events of a chunk, and everything that is done once they are committed.
#[derive(Debug, Default)]
pub(crate) struct ChunkContents {
    pub(crate) events: Vec<EncodedEvent>,
    /// Rows of all events, in their order.
    pub(crate) rows: RowBatch,
    /// Changes that some events make besides their rows.
    pub(crate) changes: Vec<(VnodeId, VnodeChange)>,
    pub(crate) positions: Vec<CommittedPosition>,
    pub(crate) effects: Vec<Effect>,
    pub(crate) arrivals: Vec<Monotonic>,
    /// Estimated bytes that the chunk's events will add to the memory tables when they are committed.
    pub(super) row_bytes: usize,
}

/// An event of a chunk: its vnode, and the number of its rows.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EncodedEvent {
    pub(crate) vnode: VnodeId,
    pub(crate) rows: usize,
}

/// An offset of an inbox, or a seq or key event of a conversation, up to which readers may read once the chunk is
/// committed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum CommittedPosition {
    Entry(UserRef, Offset),
    /// All entries of the user's inbox up to this offset count as deleted, because parked forwards for the user were
    /// dropped. Devices notice the gap. The next entry gets the following offset.
    Skipped(UserRef, Offset),
    Message(ConversationRef, Seq),
    KeyEvent(ConversationRef, KeyEventNumber, KeyEventKind),
}

/// The chunk that is being appended.
#[derive(Debug)]
pub(crate) struct InFlight {
    pub(crate) number: ChunkNumber,
    pub(super) at: Position,
    pub(super) id: ChunkId,
    pub(super) bytes: Bytes,
    pub(crate) contents: ChunkContents,
    pub(crate) doubt: InDoubt,
    /// Time at which the chunk was last given to the engine.
    pub(crate) appended_at: Monotonic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InDoubt {
    /// A call to the engine is under way: it appends the chunk, or checks if an earlier append has written it.
    Asking,
    /// The append failed because the disk was full. The identical chunk is appended again at this time, or as soon as
    /// the disk has room.
    Repeat(Monotonic),
    /// The engine could not say if the chunk was written. It is asked again at this time.
    Resolve(Monotonic),
}

impl ChunkContents {
    fn clear(&mut self) {
        self.events.clear();
        self.rows.clear();
        self.changes.clear();
        self.positions.clear();
        self.effects.clear();
        self.arrivals.clear();
        self.row_bytes = 0;
    }
}

impl CommitLog {
    pub(crate) fn new(id: LogId) -> Self {
        Self {
            id,
            position: Position::ZERO,
            committed: ChunkNumber::default(),
            in_flight: None,
            queued: VecDeque::new(),
            open: Chunk { number: ChunkNumber(1), ..Chunk::default() },
            gathered_bytes: 0,
            row_bytes: 0,
            bytes: 0,
            last_commit: Monotonic::ZERO,
            last_bytes: 0,
            spare: ChunkContents::default(),
            cadence: Cadence::default(),
            forced: false,
            critical_reads: 0,
            guarantees: Guarantees::default(),
            released: Vec::new(),
        }
    }

    /// Returns the number of the chunk for the next decision. Opens a new chunk if the current one is full. All events
    /// of a decision are in one chunk, so a chunk may exceed `chunk_bytes_max` by
    /// [`iris_server_limits::DECISION_BYTES_MAX`].
    pub(crate) fn open_chunk(&mut self, limits: &WorkerLimits) -> ChunkNumber {
        if self.open.writer.len() >= limits.chunk_bytes_max {
            let full = self.replace_open();
            self.queued.push_back(full);
        }
        self.open.number
    }

    /// Opens the next chunk and returns the previous one.
    fn replace_open(&mut self) -> Chunk {
        let contents = std::mem::take(&mut self.spare);
        let writer = self.open.writer.successor(self.last_bytes);
        let next = Chunk { number: ChunkNumber(self.open.number.0 + 1), contents, writer, event_bytes: 0 };
        std::mem::replace(&mut self.open, next)
    }

    /// Keeps the vectors of a committed chunk for reuse by a later chunk, which saves allocations under load. Drops
    /// them if less than a quarter of their capacity was used, or if larger ones are kept already.
    pub(super) fn recycle(&mut self, mut contents: ChunkContents) {
        let is_busy = contents.events.len() >= contents.events.capacity() / 4;
        if is_busy && contents.events.capacity() > self.spare.events.capacity() {
            if contents.rows.is_mostly_unused() {
                contents.rows = RowBatch::default();
            }
            contents.clear();
            self.spare = contents;
        }
    }

    /// Returns the number of the open chunk.
    pub(crate) const fn open_chunk_number(&self) -> ChunkNumber {
        self.open.number
    }

    /// Returns `true` if the events that wait to be appended have reached `gathered_bytes_max`. The worker should then
    /// make no new decisions until the next commit.
    pub(crate) fn is_full(&self, limits: &WorkerLimits) -> bool {
        self.gathered_bytes >= limits.gathered_bytes_max
    }

    /// Returns `true` if nothing waits for a commit.
    pub(crate) fn is_idle(&self) -> bool {
        self.in_flight.is_none() && !self.has_next()
    }

    /// Returns the list of effects that run once the chunk `number` is committed, so that the caller can add one.
    /// `None` means that the chunk is committed already.
    pub(crate) fn effects_after(&mut self, number: ChunkNumber) -> Option<&mut Vec<Effect>> {
        if number <= self.committed {
            return None;
        }
        if let Some(chunk) = self.in_flight.as_mut().filter(|chunk| chunk.number >= number) {
            return Some(&mut chunk.contents.effects);
        }
        let queued = self.queued.iter_mut().find(|chunk| chunk.number >= number);
        Some(&mut queued.unwrap_or(&mut self.open).contents.effects)
    }

    /// Requests an append of the open chunk even without events, because its commit proves that the log is not sealed.
    pub(crate) fn force(&mut self, mono: Monotonic) {
        self.forced = true;
        self.cadence.hurry(mono);
    }

    /// Returns `true` if a chunk waits to be appended.
    pub(crate) fn has_next(&self) -> bool {
        self.forced
            || !self.queued.is_empty()
            || !self.open.writer.is_empty()
            || !self.open.contents.effects.is_empty()
    }

    /// Removes and returns the chunk to append next: the oldest full chunk or, if there is none, the open chunk.
    pub(super) fn next_chunk(&mut self, now: Monotonic, limits: &WorkerLimits) -> Chunk {
        let chunk = match self.queued.pop_front() {
            Some(full) => full,
            None => {
                self.cadence.close_chunk(now, limits);
                self.forced = false;
                self.critical_reads = 0;
                self.replace_open()
            }
        };
        self.gathered_bytes = self.gathered_bytes.saturating_sub(chunk.event_bytes);
        chunk
    }

    /// Records the arrival time of a request whose changes are in the open chunk. When the chunk is committed, the time
    /// since then is added to the histogram of write latencies.
    pub(crate) fn note_arrival(&mut self, arrived: Monotonic) {
        self.open.contents.arrivals.push(arrived);
    }

    pub(super) fn set_doubt(&mut self, doubt: InDoubt) {
        if let Some(chunk) = self.in_flight.as_mut() {
            chunk.doubt = doubt;
        }
    }

    /// Returns the time at which the next chunk is appended, or at which an append that is in doubt is retried.
    pub(crate) fn deadline(&self, limits: &WorkerLimits) -> Option<Monotonic> {
        match self.in_flight.as_ref().map(|chunk| chunk.doubt) {
            Some(InDoubt::Repeat(at) | InDoubt::Resolve(at)) => Some(at),
            Some(InDoubt::Asking) => None,
            None => self.cadence.append_due(limits).filter(|_| self.has_next()),
        }
    }
}
