//! Commits events: adds them to the open chunk, appends one chunk at a time, and applies what is committed.

use iris_store::{Appended, Doubt, Resolved, StoreError};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Monotonic, VnodeId};
use iris_vnode::{ChunkNumber, Event};

use crate::calls::call::Work;
use crate::calls::cell::without_generation;
use crate::context::{CallPurpose, Context};
use crate::log::state::{Chunk, CommittedPosition, InDoubt, InFlight};
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;

/// Delay in milliseconds before the worker tries again to settle an append that is in doubt, by repeating it or by
/// asking the engine if the chunk was written.
const DOUBT_RETRY_MS: u64 = iris_types::limits::DOUBT_RETRY_MS;

/// Smallest size of a chunk on disk, in bytes.
const CHUNK_BYTES_MIN: usize = 512; // layout

/// Text of the defect that is reported if an append starts or ends although no chunk is in flight.
const NO_APPEND: &str = "an append without a chunk in flight";

/// Adds an event of `vnode` to the open chunk. The event is not durable until that chunk is committed. `positions` are
/// the offsets of the inbox entries and the seqs of the messages that the event adds; they become readable at the
/// commit.
pub(crate) fn commit(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    event: Event,
    positions: impl IntoIterator<Item = CommittedPosition>,
) {
    let Some(epoch) = vnodes.get(vnode).map(|hosted| hosted.epoch) else {
        return cx.defect("an event of a vnode that is not on this worker");
    };
    cx.home_moves.note(&event);
    let mono = cx.mono;
    let chunk = &mut cx.log.open;
    let before = chunk.writer.len();
    chunk.writer.push(vnode, without_generation(epoch), &event);
    let event_bytes = event.bytes().max(chunk.writer.len() - before);
    let row_bytes = event.row_bytes();
    chunk.event_bytes += event_bytes;
    chunk.contents.row_bytes += row_bytes;
    cx.log.gathered_bytes += event_bytes;
    cx.log.row_bytes += row_bytes;
    cx.row_allowance = cx.row_allowance.map(|bytes| bytes.saturating_sub(row_bytes));
    chunk.contents.events.push((vnode, event));
    chunk.contents.positions.extend(positions);
    cx.log.since.get_or_insert(mono);
}

pub(crate) fn appended(vnodes: &mut Vnodes, cx: &mut Context, outcome: Appended) {
    match outcome {
        Appended::Committed => committed(vnodes, cx),
        // If the log was sealed after this chunk, the engine returns `Committed`.
        Appended::Sealed(_) => cx.stop(StopReason::Sealed),
        Appended::InDoubt(Doubt::NoSpace) => {
            cx.is_full = true;
            cx.set_doubt(InDoubt::Repeat(cx.mono.plus_millis(DOUBT_RETRY_MS)));
        }
        Appended::InDoubt(Doubt::NoAnswer) => cx.resolve(),
        Appended::InDoubt(Doubt::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
        Appended::InDoubt(Doubt::Misuse(what)) => cx.stop(StopReason::Defect(what)),
    }
}

pub(crate) fn resolved(vnodes: &mut Vnodes, cx: &mut Context, outcome: Result<Resolved, StoreError>) {
    match outcome {
        Ok(Resolved::Committed) => committed(vnodes, cx),
        Ok(Resolved::Sealed(_)) => cx.stop(StopReason::Sealed),
        Ok(Resolved::Open) if is_planted(Bug::InDoubtPositionReused) => {
            cx.log.in_flight = None;
        }
        // The chunk may still be written, so only the identical chunk may follow.
        Ok(Resolved::Open) => cx.repeat_append(),
        Err(StoreError::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
        Err(_) => cx.set_doubt(InDoubt::Resolve(cx.mono.plus_millis(DOUBT_RETRY_MS))),
    }
}

fn committed(vnodes: &mut Vnodes, cx: &mut Context) {
    let Some(mut chunk) = cx.log.in_flight.take() else { return cx.defect(NO_APPEND) };
    cx.is_full = false;
    cx.log.position = chunk.at;
    cx.log.committed = chunk.number;
    cx.log.last_commit = cx.mono;
    // A chunk takes at least one block on disk.
    cx.log.bytes += chunk.bytes.len().max(CHUNK_BYTES_MIN) as u64;
    for arrived in &chunk.contents.arrivals {
        cx.statistics.storage_write.record_ms(cx.mono.millis_since(*arrived));
    }
    cx.log.row_bytes = cx.log.row_bytes.saturating_sub(chunk.contents.row_bytes);
    for (vnode, event) in &chunk.contents.events {
        apply(vnodes, cx, *vnode, event);
    }
    for position in &chunk.contents.positions {
        vnodes.mark_committed(*position, chunk.number);
    }
    cx.released.append(&mut chunk.contents.effects);
    cx.log.last_bytes = chunk.bytes.len();
    cx.log.recycle(chunk.contents);
}

/// Adds the rows of a committed event to the memory table, where reads and flushes find them.
fn apply(vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId, event: &Event) {
    let (mono, flush_bytes) = (cx.mono, cx.config.limits.flush_bytes);
    let Some(hosted) = vnodes.get_mut(vnode) else {
        return cx.defect("a committed event of a vnode that is not on this worker");
    };
    let before = hosted.active.bytes();
    hosted.apply(event);
    let after = hosted.active.bytes();
    vnodes.note_rows(vnode, mono);
    cx.dirty_bytes = (cx.dirty_bytes + after).saturating_sub(before);
    cx.flush_wanted |= after >= flush_bytes;
}

impl Context {
    /// Records the arrival time of a request whose changes are in the open chunk. When the chunk is committed, the time
    /// since then is added to the histogram of write latencies.
    pub(crate) fn note_arrival(&mut self, arrived: Monotonic) {
        self.log.open.contents.arrivals.push(arrived);
    }

    /// Appends the next chunk if none is in flight and there is something to commit.
    pub(crate) fn start_chunk(&mut self) {
        let lingers = self.log.queued.is_empty() && self.append_due().is_some_and(|due| self.mono < due);
        if self.log.in_flight.is_some() || !self.log.has_next() || lingers || !self.may_append() {
            return;
        }
        let Some(at) = self.log.position.next() else {
            return self.defect("a log without a next position");
        };
        let Chunk { number, writer, contents, .. } = self.log.next_chunk();
        let (id, bytes) = (self.names.chunk(), writer.finish());
        self.log.next_append = self.config.limits.pacing.next_append(bytes.len(), self.mono);
        self.statistics.chunks += 1;
        self.statistics.chunk_bytes += bytes.len() as u64;
        self.log.in_flight = Some(InFlight { number, at, id, bytes, contents, doubt: InDoubt::Asking });
        self.repeat_append();
    }

    /// Appends the chunk in flight again if its last append failed because the disk was full. Otherwise does nothing.
    pub(crate) fn retry_full_append(&mut self) {
        if self.log.in_flight.as_ref().is_some_and(|chunk| matches!(chunk.doubt, InDoubt::Repeat(_))) {
            self.repeat_append();
        }
    }

    /// Retries an append that is in doubt, once its retry delay has passed: either appends the chunk again, or asks the
    /// engine if it was written.
    pub(crate) fn retry_doubt(&mut self) {
        match self.log.in_flight.as_ref().map(|chunk| chunk.doubt) {
            Some(InDoubt::Repeat(at)) if at <= self.mono => self.repeat_append(),
            Some(InDoubt::Resolve(at)) if at <= self.mono => self.resolve(),
            _ => {}
        }
    }

    pub(crate) fn chunk_deadline(&self) -> Option<Monotonic> {
        match self.log.in_flight.as_ref().map(|chunk| chunk.doubt) {
            Some(InDoubt::Repeat(at) | InDoubt::Resolve(at)) => Some(at),
            Some(InDoubt::Asking) => None,
            None => self.append_due().filter(|_| self.log.has_next()),
        }
    }

    /// Returns the time from which on the open chunk is appended although it is not full. `None` if it is empty.
    fn append_due(&self) -> Option<Monotonic> {
        Some(self.log.since?.plus_millis(self.config.limits.linger_ms).max(self.log.next_append))
    }

    fn set_doubt(&mut self, doubt: InDoubt) {
        if let Some(chunk) = self.log.in_flight.as_mut() {
            chunk.doubt = doubt;
        }
    }

    fn repeat_append(&mut self) {
        let log = self.log.id;
        let Some(chunk) = self.log.in_flight.as_mut() else { return self.defect(NO_APPEND) };
        chunk.doubt = InDoubt::Asking;
        let work = Work::Append { log, at: chunk.at, chunk: chunk.id, bytes: chunk.bytes.clone() };
        self.call(work, CallPurpose::Append);
    }

    fn resolve(&mut self) {
        let log = self.log.id;
        let Some(chunk) = self.log.in_flight.as_mut() else { return self.defect(NO_APPEND) };
        chunk.doubt = InDoubt::Asking;
        let work = Work::Resolve { log, at: chunk.at, chunk: chunk.id };
        self.call(work, CallPurpose::Resolve);
    }

    pub(crate) fn set_read_only(&mut self, on: bool) {
        self.read_only = on;
        if !on {
            self.retry_full_append();
        }
    }
}

impl Vnodes {
    fn mark_committed(&mut self, position: CommittedPosition, number: ChunkNumber) {
        match position {
            CommittedPosition::Entry(slot, offset) => {
                // A user who is not in memory will be loaded with this entry.
                let Some(user) = self.users.get_mut(slot) else { return };
                if let Some(state) = user.state.as_mut() {
                    state.committed = state.committed.max(offset);
                }
                let hosted = self.by_id.get(usize::from(user.vnode.0)).and_then(Option::as_ref);
                let memtable_number = hosted.map_or(0, |hosted| hosted.memtable_number);
                if user.first_unflushed.0 != memtable_number {
                    user.first_unflushed = (memtable_number, offset);
                }
            }
            CommittedPosition::Skipped(slot, offset) => {
                if let Some(state) = self.users.get_mut(slot).and_then(|user| user.state.as_mut()) {
                    state.committed = state.committed.max(offset);
                    state.trimmed = state.trimmed.max(offset);
                }
            }
            CommittedPosition::Message(slot, seq) => {
                let conversation = self.conversations.get_mut(slot);
                if let Some(conversation) = conversation.and_then(|slot| slot.conversation.as_mut()) {
                    conversation.commit(seq, number);
                }
            }
            CommittedPosition::KeyEvent(slot, key_event, kind) => {
                let conversation =
                    self.conversations.get_mut(slot).and_then(|slot| slot.conversation.as_mut());
                if let Some(log) = conversation.and_then(|conversation| conversation.key_log.as_mut()) {
                    log.committed.advance(key_event, kind);
                }
            }
        }
    }
}
