//! Flushes: the committed rows of memory tables are written as runs, for many vnodes at once.

use std::sync::Arc;

use iris_server_limits::{FLUSH_CYCLE_BYTES_MAX, QUIET_FLUSH_BYTES, QUIET_MS};
use iris_store::StoreError;
use iris_tables::{MemTable, Table, Window, WrittenRun};
use iris_types::planted::{Bug, is_planted};
use iris_types::{Monotonic, Offset, Position, UserId, VnodeId};
use iris_vnode::rows;

use crate::admission::overload::held_bytes;
use crate::calls::call::{Flush, FlushVnode, Work};
use crate::context::Context;
use crate::memory::eviction::forget_conversations;
use crate::memory::refs::{UserKind, UserRef};
use crate::memory::slab::Slab;
use crate::memory::users::CachedUser;
use crate::memory::vnode::{Checkpoint, Vnode};
use crate::memory::vnodes::Vnodes;
use crate::output::StopReason;
use crate::pacing::Backlog;
use crate::pending_calls::CallPurpose;
use crate::storage::Storage;
use crate::storage::manifests::{ManifestChange, ManifestEdit, log_tail_bytes};

/// Milliseconds until a failed flush is repeated.
const RETRY_MS: u64 = iris_server_limits::FLUSH_RETRY_MS;

/// Text of the defect that is reported if a step of a flush is taken while no flush is running.
const NO_FLUSH: &str = "a step of a flush while none is running";

/// Number of times per flush interval that the worker looks for vnodes whose rows are old enough for a flush.
const LOOKS_PER_INTERVAL: u64 = 16;

/// Divisor of the limit of the memory tables. Tables below this fraction of it would make tiny runs and free little memory.
const SMALL_FLUSH_DIVISOR: usize = 8; // layout

/// State of flushing: the running flush, the time of the next check for due vnodes, and the time of the next retry.
#[derive(Debug)]
pub(crate) struct Flusher {
    next_look: Monotonic,
    retry_at: Option<Monotonic>,
    /// End of the pause after the last flush. A flush begins earlier only if it cannot wait: see [`may_pause`].
    pause_end: Monotonic,
    running: Option<RunningFlush>,
}

#[derive(Debug)]
struct RunningFlush {
    vnodes: Vec<FlushVnode>,
    /// Committed position of the log when the flush set the memory tables aside. It becomes the checkpoint of the
    /// flushed vnodes.
    position: Position,
    /// Bytes of the log up to `position`.
    log_bytes: u64,
    began: Monotonic,
    is_publishing: bool,
}

impl Flusher {
    pub(crate) const fn new(mono: Monotonic, interval_ms: u64) -> Self {
        let next_look = mono.plus_millis(look_ms(interval_ms));
        Self { next_look, retry_at: None, pause_end: mono, running: None }
    }
}

const fn look_ms(interval_ms: u64) -> u64 {
    if interval_ms / LOOKS_PER_INTERVAL > 0 { interval_ms / LOOKS_PER_INTERVAL } else { 1 }
}

/// Freezes the vnode's memory table for a flush, and returns the input of that flush. Rows of later commits go to a new
/// memory table. `None` if the vnode is not on this worker.
fn freeze(vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) -> Option<FlushVnode> {
    let committed = cx.log.committed;
    if is_planted(Bug::FlushInFlight) {
        apply_in_flight(vnodes, cx, vnode);
    }
    vnodes.note_flush(vnode);
    let hosted = vnodes.get_mut(vnode)?;
    let before = hosted.active.bytes();
    let mut mem = hosted.take_active();
    hosted.owed_receipts.put_changes(committed, &mut mem);
    let mut with_new_cursors = std::mem::take(&mut hosted.users_with_new_cursors);
    let mut elided = Vec::new();
    for slot in &with_new_cursors {
        elided.extend(elide(&vnodes.users, *slot, vnode, committed, &mut mem));
    }
    // The next flush looks again at cursors that are not committed yet.
    with_new_cursors.retain(|slot| {
        let state = vnodes.users.get(*slot).and_then(|user| user.state.as_ref());
        state.is_some_and(|state| state.devices_last_change > committed)
    });
    cx.admission.dirty_bytes += mem.bytes() - before;
    let mem = Arc::new(mem);
    let hosted = vnodes.get_mut(vnode)?;
    hosted.users_with_new_cursors = with_new_cursors;
    hosted.frozen = Some(Arc::clone(&mem));
    let (age, stream_ends) = (hosted.runs.manifest().next_age(), hosted.stream_ends.clone());
    Some(FlushVnode { vnode, mem, age, elided, stream_ends })
}

/// Adds the rows of the chunk in flight to the memory table as if they were committed. Only a planted bug calls this.
fn apply_in_flight(vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) {
    // No chunk is in flight.
    let (Some(chunk), Some(hosted)) = (&cx.log.in_flight, vnodes.get_mut(vnode)) else { return };
    let owners = chunk.contents.events.iter().flat_map(|event| std::iter::repeat_n(event.vnode, event.rows));
    for (_, row) in owners.zip(chunk.contents.rows.iter()).filter(|(of, _)| *of == vnode) {
        hosted.active.put_row(row);
    }
    for (_, change) in chunk.contents.changes.iter().filter(|(of, _)| *of == vnode) {
        hosted.apply(*change);
    }
}

/// Finds the inbox entries that all devices of the user have acknowledged, so that the flush can leave them out, and merges can
/// drop those that are in runs already. Returns the user and the last such offset, and adds that offset to `mem` as the user's
/// trimmed-to offset. `None` if there are no new such entries.
fn elide(
    users: &Slab<UserKind, CachedUser>,
    slot: UserRef,
    vnode: VnodeId,
    committed: iris_vnode::ChunkNumber,
    mem: &mut MemTable,
) -> Option<(UserId, Offset)> {
    let user = users.get(slot).filter(|user| user.vnode == vnode)?;
    let state = user.state.as_ref()?;
    let cursor = state.delivered_to_all(committed)?;
    let up_to = Some(cursor.min(state.committed)).filter(|up_to| *up_to > state.trimmed)?;
    let name = &user.user;
    let key = rows::trimmed_key(name.as_bytes());
    mem.put(Table::Users, Window::default(), &key, &rows::offset_value(up_to));
    Some((name.clone(), up_to))
}

/// Returns `true` if flushes must not be paced, because a stop or a move of a vnode waits for them, or because the tail
/// of the log has reached its limit.
fn is_urgent(vnodes: &Vnodes, cx: &Context) -> bool {
    let tail_max = cx.config.limits.log_tail_bytes_max;
    cx.lifecycle.is_draining() || !vnodes.leaving.is_empty() || log_tail_bytes(vnodes, cx) >= tail_max
}

/// Returns the backlog of flushes, measured by the tail of the log. They are overdue at three quarters of its limit, so
/// that small flushes can catch up before they become urgent.
fn backlog(vnodes: &Vnodes, cx: &Context) -> Backlog {
    let tail_max = cx.config.limits.log_tail_bytes_max;
    Backlog { size: log_tail_bytes(vnodes, cx), due: tail_max / 2, overdue: tail_max / 4 * 3 }
}

/// Returns `true` if the pause after a flush is kept.
fn may_pause(vnodes: &Vnodes, cx: &Context) -> bool {
    !is_urgent(vnodes, cx) && !backlog(vnodes, cx).is_overdue()
}

impl Storage {
    pub(crate) fn flush_deadline(&self, cx: &Context) -> Option<Monotonic> {
        match (&self.flush.running, self.flush.retry_at) {
            (Some(_), retry_at) => retry_at,
            (None, _) if cx.lifecycle.is_serving() => Some(self.next_flush_look(cx)),
            (None, _) => None,
        }
    }

    fn next_flush_look(&self, cx: &Context) -> Monotonic {
        let quiet_at = cx.log.last_commit.plus_millis(QUIET_MS);
        // Vnodes that an expiry holds back are flushed after it.
        let is_free = !self.expiring.holds_any();
        let is_worth_it = is_free && cx.log.is_idle() && cx.admission.dirty_bytes >= QUIET_FLUSH_BYTES;
        if is_worth_it { self.flush.next_look.min(quiet_at) } else { self.flush.next_look }
    }

    /// Starts a flush when one is due and none is running. Repeats one that failed.
    pub(crate) fn maintain_flush(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        if self.flush.running.is_some() {
            if self.flush.retry_at.is_some_and(|at| at <= cx.clocks.mono) {
                self.write_frozen(cx);
            }
            return;
        }
        let is_pressed = cx.admission.room.is_wanted() || is_short_of_memory(cx);
        let is_quiet = is_quiet(cx);
        let is_due = cx.flush_wanted || is_pressed || is_quiet || self.flush.next_look <= cx.clocks.mono;
        if !is_due && !cx.lifecycle.is_draining() {
            return;
        }
        let is_pressed = is_pressed || is_quiet;
        if cx.clocks.mono < self.flush.pause_end && !is_pressed && may_pause(vnodes, cx) {
            self.flush.next_look = self.flush.pause_end;
            return;
        }
        cx.flush_wanted = false;
        self.flush.next_look = cx.clocks.mono.plus_millis(look_ms(cx.config.limits.flush_interval_ms));
        self.begin_flush(vnodes, cx, is_pressed);
        if is_quiet {
            forget_conversations(vnodes, cx);
        }
    }

    /// Returns `true` if every committed row is in a run and every change of the directory is stored. The next start
    /// then needs nothing of the log.
    pub(crate) fn is_clean(&self, vnodes: &Vnodes, cx: &Context) -> bool {
        let is_flushed = self.flush.running.is_none() && vnodes.unflushed().next().is_none();
        let is_behind = |(_, at, _): (u64, Position, VnodeId)| at < cx.log.position;
        is_flushed && self.publishing.is_idle() && !vnodes.checkpoints().next().is_some_and(is_behind)
    }

    fn begin_flush(&mut self, vnodes: &mut Vnodes, cx: &mut Context, is_pressed: bool) {
        let (position, log_bytes) = (cx.log.position, cx.log.bytes);
        let due = self.due_vnodes(vnodes, cx, is_pressed);
        self.advance_idle_checkpoints(vnodes, cx);
        if due.is_empty() {
            return;
        }
        let frozen: Vec<FlushVnode> = due.into_iter().filter_map(|vnode| freeze(vnodes, cx, vnode)).collect();
        self.flush.running = Some(RunningFlush {
            vnodes: frozen,
            position,
            log_bytes,
            began: cx.clocks.mono,
            is_publishing: false,
        });
        if is_planted(Bug::CheckpointMovedEarly) {
            self.publish_flush(cx, Vec::new());
        }
        self.write_frozen(cx);
    }

    /// Returns the vnodes to flush next, those with the oldest rows first. If `is_pressed` is `true`, memory should be
    /// freed, and vnodes with few or recent rows are included. The result is cut off to bound the size of a
    /// write and its memory, and the remaining vnodes follow in the next flush.
    fn due_vnodes(&mut self, vnodes: &mut Vnodes, cx: &mut Context, is_pressed: bool) -> Vec<VnodeId> {
        let is_due =
            |one: &&Vnode| self.is_flush_due(cx, one, is_pressed || vnodes.leaving.contains(&one.id));
        let due = vnodes.unflushed().filter(is_due);
        let mut due: Vec<_> = due.map(|one| (one.oldest, one.id, one.active.bytes())).collect();
        due.sort_unstable();
        // The table of a very busy vnode would grow to many flushes' worth before its turn, and no memory is freed while it is
        // written. It comes on top of the others, so that it cannot keep them waiting.
        let oversized = due.iter().position(|(_, _, size)| *size >= FLUSH_CYCLE_BYTES_MAX);
        let oversized = oversized.map(|index| due.remove(index).1);
        let is_paced = !is_pressed && !is_urgent(vnodes, cx);
        let bytes_max = if is_paced { cx.config.limits.pacing.flush_bytes } else { FLUSH_CYCLE_BYTES_MAX };
        let mut bytes = 0;
        let fits = |(_, _, size): &&(Option<Monotonic>, VnodeId, usize)| {
            let is_first = bytes == 0;
            bytes += size;
            is_first || bytes <= bytes_max
        };
        let mut taken: Vec<VnodeId> = due.iter().take_while(fits).map(|(_, vnode, _)| *vnode).collect();
        cx.flush_wanted |= taken.len() < due.len();
        taken.extend(oversized);
        taken
    }

    fn is_flush_due(&self, cx: &Context, hosted: &Vnode, is_pressed: bool) -> bool {
        let limits = &cx.config.limits;
        let interval = limits.flush_interval_ms;
        // The next look would come too late for these rows.
        let is_old = hosted
            .oldest
            .is_some_and(|at| cx.clocks.mono.millis_since(at) >= interval.saturating_sub(look_ms(interval)));
        let is_large = hosted.active.bytes() >= limits.flush_bytes / 2;
        let holds_tail = cx.log.bytes - hosted.checkpoint.log_bytes > limits.log_tail_bytes_max / 2;
        let is_wanted = hosted.checkpoint.position < self.least_checkpoint();
        let is_free = !self.expiring.holds(hosted.id);
        is_free && (is_old || is_large || holds_tail || is_wanted || is_pressed || cx.lifecycle.is_draining())
    }

    /// Moves the checkpoints of vnodes that have nothing to flush to the end of the log, so that the log can be
    /// trimmed. This is done for checkpoints that are far behind, and for all at the end of a drain, in a
    /// rotation of the data key, and for the purge.
    fn advance_idle_checkpoints(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        let (start, bytes) = (cx.log.position, cx.log.bytes);
        let is_last = cx.lifecycle.is_draining() && cx.log.is_idle() && self.publishing.is_idle();
        let tail_max = cx.config.limits.log_tail_bytes_max;
        let is_idle = |vnode: &VnodeId| {
            let hosted = vnodes.get(*vnode);
            hosted.is_some_and(|hosted| hosted.is_flushed() && hosted.frozen.is_none())
        };
        let least = self.least_checkpoint();
        let behind = vnodes
            .checkpoints()
            .take_while(|(of, at, _)| (bytes - of > tail_max / 8 || is_last || *at < least) && *at < start);
        let idle: Vec<VnodeId> = behind.map(|(_, _, vnode)| vnode).filter(is_idle).collect();
        for vnode in idle {
            let Some(hosted) = vnodes.get(vnode) else { return cx.defect("a checkpoint without its vnode") };
            let stream_ends = hosted.stream_ends.clone();
            let checkpoint = Some(Checkpoint { position: start, log_bytes: bytes, stream_ends });
            let change = ManifestChange { checkpoint, ..ManifestChange::default() };
            self.publishing.push(ManifestEdit { vnode, change });
        }
    }

    fn write_frozen(&mut self, cx: &mut Context) {
        self.flush.retry_at = None;
        let Some(running) = self.flush.running.as_ref() else { return cx.defect(NO_FLUSH) };
        let share = |one: &FlushVnode| FlushVnode {
            vnode: one.vnode,
            mem: Arc::clone(&one.mem),
            age: one.age,
            elided: one.elided.clone(),
            stream_ends: one.stream_ends.clone(),
        };
        let vnodes = running.vnodes.iter().map(share).collect();
        // New names for each attempt, because a failed one may have written runs under its names.
        let names = cx.names.fork();
        let cached_run_bytes_max = cx.config.limits.pacing.cached_run_bytes_max;
        cx.call(Work::Flush(Flush { vnodes, names, cached_run_bytes_max }), CallPurpose::Flush);
    }

    pub(crate) fn flushed(
        &mut self,
        cx: &mut Context,
        result: Result<Vec<(VnodeId, Vec<WrittenRun>)>, StoreError>,
    ) {
        match result {
            Ok(built) => self.publish_flush(cx, built),
            Err(StoreError::Poisoned(what)) => cx.stop(StopReason::Poisoned(what)),
            Err(_) => self.flush.retry_at = Some(cx.clocks.mono.plus_millis(RETRY_MS)),
        }
    }

    /// Queues the changes of the directory entries after a flush: the new runs `built`, and the new checkpoints. Must
    /// not be called before the runs are durable.
    fn publish_flush(&mut self, cx: &mut Context, built: Vec<(VnodeId, Vec<WrittenRun>)>) {
        let Some(running) = self.flush.running.as_mut() else { return cx.defect(NO_FLUSH) };
        let (position, log_bytes) = (running.position, running.log_bytes);
        let is_early = built.is_empty();
        running.is_publishing |= !is_early;
        let mut built: std::collections::BTreeMap<VnodeId, Vec<WrittenRun>> = built.into_iter().collect();
        let mut edits = Vec::with_capacity(running.vnodes.len());
        for one in &mut running.vnodes {
            let added = built.remove(&one.vnode).unwrap_or_default();
            let trimmed = if is_early { Vec::new() } else { std::mem::take(&mut one.elided) };
            let stream_ends = one.stream_ends.clone();
            let checkpoint = Some(Checkpoint { position, log_bytes, stream_ends });
            let unfreezes = !is_early;
            let change =
                ManifestChange { added, checkpoint, trimmed, unfreezes, ..ManifestChange::default() };
            edits.push(ManifestEdit { vnode: one.vnode, change });
        }
        cx.statistics.flushes += u64::from(!is_early);
        edits.into_iter().for_each(|edit| self.publishing.push(edit));
    }

    /// Ends the running flush if the directory names the new runs of all its vnodes, and frees the flushed memory
    /// tables.
    pub(crate) fn flush_published(&mut self, vnodes: &mut Vnodes, cx: &mut Context) {
        if !self.flush.running.as_ref().is_some_and(|running| running.is_publishing) {
            return;
        }
        let is_frozen =
            |one: &FlushVnode| vnodes.get(one.vnode).is_some_and(|hosted| hosted.frozen.is_some());
        let still = self.flush.running.iter().flat_map(|running| &running.vnodes).any(is_frozen);
        if let Some(running) = self.flush.running.take_if(|_| !still) {
            self.flush.pause_end =
                cx.config.limits.pacing.pause_end(running.began, cx.clocks.mono, backlog(vnodes, cx));
            let tables = running.vnodes.into_iter().map(|one| one.mem).collect();
            // On another thread, because dropping large tables takes a while.
            cx.call(Work::Discard(tables), CallPurpose::Discard);
        }
    }
}

/// Returns `true` if the memory tables take two thirds of their limit. An earlier flush would write smaller runs. The last
/// third takes the rows that are committed during the flush.
///
/// Forwards count towards the same limit. If it is reached with them, smaller tables are flushed, so that messages wait
/// only for that flush.
fn is_short_of_memory(cx: &Context) -> bool {
    let max = cx.config.limits.dirty_bytes_max;
    cx.admission.dirty_bytes > max / 3 * 2
        || (cx.admission.dirty_bytes > max / SMALL_FLUSH_DIVISOR && held_bytes(cx) >= max)
}

/// Returns `true` if the worker is idle and memory holds enough rows to be worth a flush.
fn is_quiet(cx: &Context) -> bool {
    cx.log.is_idle()
        && cx.clocks.mono.millis_since(cx.log.last_commit) >= QUIET_MS
        && cx.admission.dirty_bytes >= QUIET_FLUSH_BYTES
}
