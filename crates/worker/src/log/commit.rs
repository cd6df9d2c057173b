//! Commits events: adds them to the open chunk, appends one chunk at a time, and applies what is committed.

use iris_store::{Appended, Doubt, Resolved, StoreError};
use iris_types::VnodeId;
use iris_types::planted::{Bug, is_planted};
use iris_vnode::events::Committable;
use iris_vnode::{ChunkNumber, Event};

use crate::calls::call::Work;
use crate::calls::cell::without_generation;
use crate::context::Context;
use crate::log::state::{Chunk, ChunkContents, CommittedPosition, EncodedEvent, InDoubt, InFlight};
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;
use crate::pending_calls::CallPurpose;

/// Delay in milliseconds before the worker tries again to settle an append that is in doubt, by repeating it or by
/// asking the engine if the chunk was written.
const DOUBT_RETRY_MS: u64 = iris_server_limits::DOUBT_RETRY_MS;

/// Smallest size of a chunk on disk, in bytes.
const CHUNK_BYTES_MIN: usize = 512; // layout

/// Text of the defect that is reported if an append starts or ends although no chunk is in flight.
const NO_APPEND: &str = "an append without a chunk in flight";

/// Adds an event of `vnode` to the open chunk. The event is not durable until that chunk is committed. `positions` are
/// the offsets of the inbox entries and the seqs of the messages that the event adds; they become readable at the
/// commit.
pub(crate) fn commit(
    vnodes: &Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    event: Event,
    positions: impl IntoIterator<Item = CommittedPosition>,
) {
    commit_borrowed(vnodes, cx, vnode, &event, positions);
}

/// Does the same as [`commit`] for an event in any form. The event is encoded at once, also as rows, so that the commit
/// has little left to do before the answers leave.
pub(crate) fn commit_borrowed(
    vnodes: &Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    event: &impl Committable,
    positions: impl IntoIterator<Item = CommittedPosition>,
) {
    let Some(epoch) = vnodes.get(vnode).map(|hosted| hosted.epoch) else {
        return cx.defect("an event of a vnode that is not on this worker");
    };
    cx.regions.home_moves.note(event);
    let mono = cx.clocks.mono;
    let chunk = &mut cx.log.open;
    let before = chunk.writer.len();
    chunk.writer.push(vnode, without_generation(epoch), event);
    let event_bytes = event.bytes().max(chunk.writer.len() - before);
    let row_bytes = event.row_bytes();
    chunk.event_bytes += event_bytes;
    chunk.contents.row_bytes += row_bytes;
    cx.log.gathered_bytes += event_bytes;
    cx.log.row_bytes += row_bytes;
    cx.admission.row_allowance = cx.admission.row_allowance.map(|bytes| bytes.saturating_sub(row_bytes));
    let contents = &mut chunk.contents;
    let rows_before = contents.rows.len();
    event.rows(&mut contents.rows);
    contents.events.push(EncodedEvent { vnode, rows: contents.rows.len() - rows_before });
    if let Some(change) = event.vnode_change() {
        contents.changes.push((vnode, change));
    }
    for position in positions {
        contents.positions.push(position);
    }
    cx.log.cadence.note_work(mono);
}

pub(crate) fn appended(vnodes: &mut Vnodes, cx: &mut Context, outcome: Appended) {
    match outcome {
        Appended::Committed => committed(vnodes, cx),
        // If the log was sealed after this chunk, the engine returns `Committed`.
        Appended::Sealed(_) => cx.stop(StopReason::Sealed),
        Appended::InDoubt(Doubt::NoSpace) => {
            cx.admission.is_disk_full = true;
            cx.log.set_doubt(InDoubt::Repeat(cx.clocks.mono.plus_millis(DOUBT_RETRY_MS)));
        }
        Appended::InDoubt(Doubt::NoAnswer) => resolve_append(cx),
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
        Ok(Resolved::Open) => repeat_append(cx),
        Err(StoreError::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
        Err(_) => cx.log.set_doubt(InDoubt::Resolve(cx.clocks.mono.plus_millis(DOUBT_RETRY_MS))),
    }
}

fn committed(vnodes: &mut Vnodes, cx: &mut Context) {
    let Some(mut chunk) = cx.log.in_flight.take() else { return cx.defect(NO_APPEND) };
    cx.admission.is_disk_full = false;
    cx.log.position = chunk.at;
    cx.log.committed = chunk.number;
    cx.log.last_commit = cx.clocks.mono;
    cx.log.cadence.committed(chunk.bytes.len(), chunk.appended_at, cx.clocks.mono, &cx.config.limits);
    cx.spans.note_commit(chunk.number, cx.clocks.now);
    // A chunk takes at least one block on disk.
    cx.log.bytes += chunk.bytes.len().max(CHUNK_BYTES_MIN) as u64;
    for arrived in &chunk.contents.arrivals {
        cx.statistics.storage_write.record_ms(cx.clocks.mono.millis_since(*arrived));
    }
    cx.log.row_bytes = cx.log.row_bytes.saturating_sub(chunk.contents.row_bytes);
    apply(vnodes, cx, &chunk.contents);
    for position in &chunk.contents.positions {
        vnodes.mark_committed(*position, chunk.number);
    }
    debug_assert!(cx.log.released.is_empty(), "the effects of the chunk before have run");
    std::mem::swap(&mut cx.log.released, &mut chunk.contents.effects);
    cx.log.last_bytes = chunk.bytes.len();
    cx.log.recycle(chunk.contents);
}

/// Adds the rows of a committed chunk to the memory tables, where reads and flushes find them.
fn apply(vnodes: &mut Vnodes, cx: &mut Context, contents: &ChunkContents) {
    const NOT_HERE: &str = "a committed event of a vnode that is not on this worker";
    let flush_bytes = cx.config.limits.flush_bytes;
    let mut rows = contents.rows.iter();
    for event in &contents.events {
        let Some(hosted) = vnodes.get_mut(event.vnode) else { return cx.defect(NOT_HERE) };
        let before = hosted.active.bytes();
        for row in rows.by_ref().take(event.rows) {
            hosted.active.put_row(row);
        }
        let after = hosted.active.bytes();
        vnodes.note_rows(event.vnode, cx.clocks.mono);
        cx.admission.dirty_bytes += after - before;
        cx.flush_wanted |= after >= flush_bytes;
    }
    for (vnode, change) in &contents.changes {
        let Some(hosted) = vnodes.get_mut(*vnode) else { return cx.defect(NOT_HERE) };
        hosted.apply(*change);
    }
}

/// Appends the next chunk if none is in flight and there is something to commit.
pub(crate) fn start_chunk(cx: &mut Context) {
    // A chunk that takes no more large decisions is as good as full.
    let is_full = !cx.log.queued.is_empty() || !cx.admission.room.awaiting_chunk.is_empty();
    let lingers =
        !is_full && cx.log.cadence.append_due(&cx.config.limits).is_some_and(|due| cx.clocks.mono < due);
    if cx.log.in_flight.is_some() || !cx.log.has_next() || lingers || !cx.lifecycle.has_log {
        return;
    }
    let Some(at) = cx.log.position.next() else {
        return cx.defect("a log without a next position");
    };
    let Chunk { number, writer, contents, .. } = cx.log.next_chunk(cx.clocks.mono, &cx.config.limits);
    let id = cx.names.chunk();
    let bytes = writer.finish();
    cx.statistics.chunks += 1;
    cx.statistics.chunk_bytes += bytes.len() as u64;
    let appended_at = cx.clocks.mono;
    cx.log.in_flight =
        Some(InFlight { number, at, id, bytes, contents, doubt: InDoubt::Asking, appended_at });
    repeat_append(cx);
}

/// Appends the chunk in flight again if its last append failed because the disk was full. Otherwise does nothing.
fn retry_full_append(cx: &mut Context) {
    if cx.log.in_flight.as_ref().is_some_and(|chunk| matches!(chunk.doubt, InDoubt::Repeat(_))) {
        repeat_append(cx);
    }
}

/// Retries an append that is in doubt, once its retry delay has passed: either appends the chunk again, or asks the
/// engine if it was written.
pub(crate) fn retry_doubt(cx: &mut Context) {
    match cx.log.in_flight.as_ref().map(|chunk| chunk.doubt) {
        Some(InDoubt::Repeat(at)) if at <= cx.clocks.mono => repeat_append(cx),
        Some(InDoubt::Resolve(at)) if at <= cx.clocks.mono => resolve_append(cx),
        _ => {}
    }
}

fn repeat_append(cx: &mut Context) {
    let log = cx.log.id;
    let Some(chunk) = cx.log.in_flight.as_mut() else { return cx.defect(NO_APPEND) };
    chunk.doubt = InDoubt::Asking;
    chunk.appended_at = cx.clocks.mono;
    let work = Work::Append { log, at: chunk.at, chunk: chunk.id, bytes: chunk.bytes.clone() };
    cx.call(work, CallPurpose::Append);
}

fn resolve_append(cx: &mut Context) {
    let log = cx.log.id;
    let Some(chunk) = cx.log.in_flight.as_mut() else { return cx.defect(NO_APPEND) };
    chunk.doubt = InDoubt::Asking;
    let work = Work::Resolve { log, at: chunk.at, chunk: chunk.id };
    cx.call(work, CallPurpose::Resolve);
}

pub(crate) fn set_read_only(cx: &mut Context, on: bool) {
    cx.admission.read_only = on;
    if !on {
        retry_full_append(cx);
    }
}

impl Vnodes {
    fn mark_committed(&mut self, position: CommittedPosition, number: ChunkNumber) {
        match position {
            CommittedPosition::Entry(slot, offset) => {
                // A user who is not in memory will be loaded with this entry.
                if let Some(state) = self.users.get_mut(slot).and_then(|user| user.state.as_mut()) {
                    state.committed = state.committed.max(offset);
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
