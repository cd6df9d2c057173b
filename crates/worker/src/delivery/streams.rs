//! Streams between vnodes: queuing forwards, sending them in frames, and confirming and repeating them.

use std::collections::BTreeSet;

use iris_types::planted::{Bug, is_planted};
use iris_types::{CellId, Monotonic, Position, Target, UserId, VnodeId};
use iris_vnode::streams::{Arrival, Incoming, Outgoing};
use iris_vnode::{ChunkNumber, Event, Forward, QueuedForward};

use crate::answers::after_commit;
use crate::commands::{ConversationCommand, QueuedCommand};
use crate::context::Context;
use crate::delivery::members::members_by_vnode;
use crate::log::cadence::ride_along_if;
use crate::log::commit::commit;
use crate::memory::conversations::Participants;
use crate::memory::refs::ConversationRef;
use crate::memory::vnode::Vnode;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::peer_messages::{Addressee, Confirm, StreamFrame, WorkerMessage};
use crate::regions::addresses::address_of;
use crate::regions::cells::state::TwinStream;
use crate::routing::send_to_cell;
use crate::tasks::{Effect, Task};

/// Greatest number of forwards in one frame.
const FRAME_FORWARDS_MAX: usize = iris_server_limits::STREAM_FRAME_FORWARDS_MAX;

/// Milliseconds after which unconfirmed forwards are sent again.
const RESEND_MS: u64 = iris_server_limits::STREAM_RESEND_MS;

/// Greatest number of forwards of one stream that may wait at the destination to be applied. Further ones are dropped
/// on arrival, and the source sends them again later.
const INCOMING_MAX: usize = iris_server_limits::STREAM_INCOMING_MAX;

/// Text of the defect that is reported if a forward is to be sent from a vnode that is not on this worker.
const NO_SOURCE: &str = "a stream whose source is not on this worker";

/// Returns `true` if a receipt marker of `user` can be sent from vnode `source` to the vnode of the conversation
/// `target`, because that stream is not full. If it is full, records the stream, so that held-back markers are retried
/// once it has room.
pub(crate) fn has_room_for_mark(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    user: &UserId,
    target: &Target,
) -> bool {
    let destination = cx.config.vnodes.of_target(user, target);
    let is_full = is_stream_full(vnodes, cx, source, destination);
    if is_full {
        cx.delivery.streams.holding_receipts.insert((source, destination));
    }
    !is_full
}

/// Returns `true` if each stream that the first queued command of a conversation may need is below its limit of
/// unconfirmed forwards. For a direct message to a hot recipient, the limit is half as high.
pub(crate) fn has_stream_capacity(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> bool {
    let members = members_by_vnode(vnodes, cx, slot);
    let Some(state) = vnodes.conversations.get(slot) else {
        cx.defect("a command of a conversation that is not in memory");
        return false;
    };
    let source = state.vnode;
    let has_room_for_queued = |cell| {
        let is_queued =
            state.queue.front().is_some_and(|front| TwinStream::behind(front.caller.session).is_some());
        is_queued && cx.regions.has_room_for_queued(cell, &cx.config.limits)
    };
    let has_room = |destination: VnodeId| {
        !is_stream_full(vnodes, cx, source, destination)
            || cx.config.cells.behind(destination).is_some_and(has_room_for_queued)
    };
    match &state.participants {
        Participants::Direct { names, homes } => {
            // A message from another cell is exempt, because its refusal would hold up a whole stream.
            let is_new_message = state.queue.front().is_some_and(|front| {
                matches!(front.command, ConversationCommand::Send(_))
                    && TwinStream::behind(front.caller.session).is_none()
            });
            names.iter().zip(homes).all(|(name, home)| {
                let must_yield = is_new_message && is_hot_recipient(vnodes, cx, source, home.vnode, name);
                !must_yield && has_room(home.vnode)
            })
        }
        Participants::Group { .. } => {
            let mut members = members.iter().flat_map(|homes| homes.iter());
            let mut named = state.queue.front().into_iter().flat_map(QueuedCommand::affected_users);
            members.all(|(home, _)| has_room(*home))
                && named.all(|user| has_room(address_of(cx, state.homes.as_deref(), user).vnode))
        }
    }
}

/// Returns `true` if a stream within this cell is half full, and most of its forwards are for `user`. The other half is
/// kept for the other users of the destination.
fn is_hot_recipient(
    vnodes: &Vnodes,
    cx: &Context,
    source: VnodeId,
    destination: VnodeId,
    user: &UserId,
) -> bool {
    let outgoing = vnodes.get(source).and_then(|hosted| hosted.outgoing.get(&destination));
    outgoing.is_some_and(|outgoing| {
        2 * outgoing.backlog() >= cx.config.limits.stream_backlog_max
            && cx.config.cells.behind(destination).is_none()
            && outgoing.is_mostly_for(user)
    })
}

pub(crate) fn is_stream_full(vnodes: &Vnodes, cx: &Context, source: VnodeId, destination: VnodeId) -> bool {
    match cx.config.cells.behind(destination) {
        Some(cell) => !cx.regions.has_room_for_new(cell, &cx.config.limits),
        None => vnodes.backlog(source, destination) >= cx.config.limits.stream_backlog_max,
    }
}

/// Returns `true` if a change from vnode `source` can be applied at vnode `destination` directly, without a forward.
/// This requires that both vnodes are on this worker, and that all earlier forwards of their stream are applied. Both
/// vnodes then commit the change in the same chunk, so it needs no position in the stream.
pub(crate) fn is_direct(vnodes: &Vnodes, cx: &mut Context, source: VnodeId, destination: VnodeId) -> bool {
    // One of the vnodes is on another worker.
    let (Some(from), Some(to)) = (vnodes.get(source), vnodes.get(destination)) else { return false };
    let is_direct = vnodes.leaving.is_empty() || vnodes.accepts(source) && vnodes.accepts(destination);
    let is_direct = is_direct
        && match (from.outgoing.get(&destination), to.incoming.get(&source)) {
            (None, _) => true,
            (Some(outgoing), Some(incoming)) => incoming.is_caught_up(outgoing),
            (Some(outgoing), None) => Incoming::default().is_caught_up(outgoing),
        };
    cx.statistics.shortcuts += u64::from(is_direct && source != destination);
    is_direct
}

pub(crate) fn set_watermark(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
    position: Position,
    chunk: ChunkNumber,
) {
    let Some(hosted) = vnodes.get_mut(destination) else {
        return cx.defect("a forward for a vnode that is not on this worker");
    };
    let incoming = hosted.incoming.entry(source).or_default();
    incoming.watermark = position;
    incoming.last_change = chunk;
}

pub(crate) fn queue_forward(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
    forward: Forward,
    chunk: ChunkNumber,
) {
    let Some(hosted) = vnodes.get_mut(source) else { return cx.defect(NO_SOURCE) };
    let outgoing = hosted.outgoing.entry(destination).or_default();
    let cell = cx.config.cells.behind(destination);
    let queued = if cell.is_some() { forward.for_other_cell() } else { Some(QueuedForward::from(forward)) };
    let Some(queued) = queued else { return cx.defect("a message for another cell without its body") };
    let forward = queued.bytes.clone();
    let Some(position) = outgoing.push(queued) else {
        return cx.defect("a stream without a next position");
    };
    let confirmed = outgoing.confirmed;
    count_queued(cx, source, destination, forward.len());
    cx.statistics.forwards += 1;
    commit(vnodes, cx, source, Event::Forward { destination, position, confirmed, forward }, None);
    after_commit(cx, chunk, Effect::Forwarded { source, destination, position });
}

pub(crate) fn forward_committed(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
    position: Position,
) {
    let hosted = vnodes.get_mut(source);
    let Some(outgoing) = hosted.and_then(|hosted| hosted.outgoing.get_mut(&destination)) else {
        return cx.defect("a committed forward of an unknown stream");
    };
    outgoing.committed = outgoing.committed.max(position);
    cx.delivery.streams.unsent.insert((source, destination));
}

/// Schedules the sending of a stream's unconfirmed forwards, after they were restored from their rows because this
/// worker has taken over the source vnode.
pub(crate) fn schedule_stream(vnodes: &mut Vnodes, cx: &mut Context, source: VnodeId, destination: VnodeId) {
    cx.delivery.streams.unsent.insert((source, destination));
    let outgoing = vnodes.get(source).and_then(|hosted| hosted.outgoing.get(&destination));
    count_queued(cx, source, destination, outgoing.map_or(0, |outgoing| outgoing.queued_bytes));
    begin_probing(cx, source, destination);
}

/// Sends committed forwards, and repeats those that were not confirmed in time.
pub(crate) fn send_frames(vnodes: &mut Vnodes, cx: &mut Context) {
    if !cx.lifecycle.is_serving() {
        return;
    }
    resend(vnodes, cx);
    if cx.delivery.streams.unsent.is_empty() {
        return;
    }
    // Forwards to vnodes of this worker may create more forwards, which are sent in the next turn.
    for (source, destination) in std::mem::take(&mut cx.delivery.streams.unsent) {
        while let Some(frame) = next_frame(vnodes, cx, source, destination) {
            send_frame(vnodes, cx, frame);
        }
    }
}

fn next_frame(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
) -> Option<StreamFrame> {
    if !vnodes.accepts(source) {
        return None;
    }
    let outgoing = vnodes.get_mut(source)?.outgoing.get_mut(&destination)?;
    let window = match cx.config.cells.behind(destination) {
        Some(cell) => cx.regions.streams.window(source, cell, outgoing),
        None => Some(FRAME_FORWARDS_MAX),
    };
    let (first, forwards) = outgoing.unsent(window.unwrap_or(0));
    // An empty frame asks for a confirm: the stream is probing, or a stored forward could not be read, which the destination
    // may have applied before.
    let asks = window.is_none() || !outgoing.is_complete();
    if forwards.is_empty() && (!asks || cx.delivery.streams.unconfirmed.contains_key(&(source, destination)))
    {
        return None;
    }
    outgoing.sent = Position(outgoing.sent.0 + forwards.len() as u64);
    // Later frames do not delay the repetition of earlier ones.
    let due = if forwards.is_empty() {
        cx.clocks.mono.plus_millis(RESEND_MS)
    } else {
        confirm_due(cx, destination)
    };
    cx.delivery.streams.unconfirmed.entry((source, destination)).or_insert(due);
    Some(StreamFrame { source, destination, first, forwards })
}

fn send_frame(vnodes: &mut Vnodes, cx: &mut Context, frame: StreamFrame) {
    if let Some(cell) = cx.config.cells.behind(frame.destination) {
        return send_to_cell(cx, cell, Addressee::Vnode(frame.source), WorkerMessage::Frame(frame));
    }
    match cx.owners.of(frame.destination) {
        Some(to) if to == cx.config.index => take_frame(vnodes, cx, frame),
        Some(to) => cx.push_output(Output::ToWorker { to, message: WorkerMessage::Frame(frame) }),
        None => {} // The forwards are sent again when the destination has an owner.
    }
}

fn resend(vnodes: &mut Vnodes, cx: &mut Context) {
    let mono = cx.clocks.mono;
    let late = |(_, due): &(&(VnodeId, VnodeId), &Monotonic)| **due <= mono;
    let late = cx.delivery.streams.unconfirmed.iter().filter(late).map(|(stream, _)| *stream).collect();
    rewind(vnodes, cx, late);
}

/// Sends the unconfirmed forwards whose destination is in `moved` again, because these vnodes have new owners.
pub(crate) fn resend_to_new_owners(vnodes: &mut Vnodes, cx: &mut Context, moved: &BTreeSet<VnodeId>) {
    let streams =
        cx.delivery.streams.unconfirmed.keys().filter(|(_, to)| moved.contains(to)).copied().collect();
    rewind(vnodes, cx, streams);
}

/// Schedules all unconfirmed forwards of these streams to be sent again. Each stream is given as (source vnode,
/// destination vnode).
fn rewind(vnodes: &mut Vnodes, cx: &mut Context, streams: Vec<(VnodeId, VnodeId)>) {
    for (source, destination) in streams {
        cx.delivery.streams.unconfirmed.remove(&(source, destination));
        if let Some(hosted) = vnodes.get_mut(source)
            && let Some(outgoing) = hosted.outgoing.get_mut(&destination)
        {
            outgoing.sent = outgoing.confirmed;
            begin_probing(cx, source, destination);
            cx.delivery.streams.unsent.insert((source, destination));
        }
    }
}

/// Queues the forwards of a received frame at their destination, to be applied in order. If a frame's worth of forwards
/// is waiting already, drops the message bodies that came with the new ones, to save memory. Their inbox entries then
/// cannot be pushed, and connected devices are told to sync.
pub(crate) fn take_frame(vnodes: &mut Vnodes, cx: &mut Context, frame: StreamFrame) {
    let (source, destination) = (frame.source, frame.destination);
    // The source keeps the forwards and sends them again.
    if !cx.lifecycle.is_serving() || !vnodes.accepts(destination) {
        return;
    }
    let Some(hosted) = vnodes.get_mut(destination) else { return cx.defect("a vnode without its state") };
    let incoming = hosted.incoming.entry(source).or_default();
    let mut needs_confirm = frame.forwards.is_empty();
    let mut position = frame.first;
    for mut forward in frame.forwards {
        match incoming.arrival(position) {
            Arrival::Next if incoming.queue.len() < INCOMING_MAX => {
                if incoming.queue.len() >= FRAME_FORWARDS_MAX {
                    forward.body = None;
                }
                incoming.queue.push_back((position, forward));
            }
            Arrival::Next | Arrival::Gap => {}
            Arrival::Duplicate => needs_confirm = true,
        }
        position = Position(position.0 + 1);
    }
    if needs_confirm {
        confirm_watermark(vnodes, cx, source, destination);
    }
    cx.tasks.push_back(Task::ApplyForwards { source, destination });
}

/// Confirms the stream's watermark to its source, once the chunk that applied the last forward is committed.
pub(crate) fn confirm_watermark(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    destination: VnodeId,
) {
    let hosted = vnodes.get(destination);
    let Some(incoming) = hosted.and_then(|hosted| hosted.incoming.get(&source)) else {
        return cx.defect("a confirm of a stream without forwards");
    };
    let confirm = Confirm { source, destination, up_to: incoming.watermark };
    let chunk = incoming.last_change;
    let chunk = if is_planted(Bug::ConfirmBeforeCommit) { ChunkNumber::default() } else { chunk };
    after_commit(cx, chunk, Effect::Confirm(confirm));
}

pub(crate) fn send_confirms(vnodes: &mut Vnodes, cx: &mut Context) {
    if cx.delivery.streams.confirms.is_empty() {
        return;
    }
    for ((source, destination), up_to) in std::mem::take(&mut cx.delivery.streams.confirms) {
        let confirm = Confirm { source, destination, up_to };
        if let Some(cell) = cx.config.cells.behind(source) {
            send_to_cell(cx, cell, Addressee::Vnode(destination), WorkerMessage::Confirm(confirm));
            continue;
        }
        match cx.owners.of(source) {
            Some(to) if to == cx.config.index => confirmed(vnodes, cx, confirm),
            Some(to) => cx.push_output(Output::ToWorker { to, message: WorkerMessage::Confirm(confirm) }),
            None => {} // The next owner of the source sends the forwards again, and gets its confirm then.
        }
    }
}

/// Handles a confirm at the source of a stream: removes the forwards up to the confirmed position, and commits that
/// position.
pub(crate) fn confirmed(vnodes: &mut Vnodes, cx: &mut Context, confirm: Confirm) {
    let Confirm { source, destination, up_to } = confirm;
    // The next owner of the source sends the forwards again.
    if !cx.lifecycle.is_serving() || !vnodes.accepts(source) {
        return;
    }
    // This is a new decision, which may need a new chunk.
    let _ = cx.log.open_chunk(&cx.config.limits);
    let outgoing = vnodes.get_mut(source).and_then(|hosted| hosted.outgoing.get_mut(&destination));
    let Some(outgoing) = outgoing else { return }; // No forward was sent, so there is nothing to confirm.
    let (before, was_complete) = (outgoing.queued_bytes, outgoing.is_complete());
    if let Some(cell) = cx.config.cells.behind(destination)
        && !twin_has_answered(cx, source, cell, outgoing, up_to)
    {
        return;
    }
    if !outgoing.confirm(up_to) {
        return;
    }
    if !was_complete && outgoing.is_complete() {
        cx.statistics.streams_stopped = cx.statistics.streams_stopped.saturating_sub(1);
    }
    let freed = before - outgoing.queued_bytes;
    let (last, confirmed) = (outgoing.last, outgoing.confirmed);
    let is_sent = outgoing.sent > confirmed;
    count_freed(cx, source, destination, freed, last == confirmed);
    if is_sent {
        cx.delivery.streams.unconfirmed.insert((source, destination), confirm_due(cx, destination));
    } else {
        cx.delivery.streams.unconfirmed.remove(&(source, destination));
    }
    ride_along_if(true, cx, |cx| {
        commit(vnodes, cx, source, Event::Stream { destination, last, confirmed }, None)
    });
}

impl Vnodes {
    /// Returns the number of unconfirmed forwards of a stream.
    pub(crate) fn backlog(&self, source: VnodeId, destination: VnodeId) -> u64 {
        let outgoing = self.get(source).and_then(|hosted| hosted.outgoing.get(&destination));
        outgoing.map_or(0, Outgoing::backlog)
    }
}

/// Drops the stream work of a vnode that this worker has released: the frames and confirms that it still had to
/// send, and the record of its held-back receipts.
pub(crate) fn forget_streams(cx: &mut Context, vnode: &Vnode) {
    let transport = &mut cx.delivery.streams;
    transport.unsent.retain(|(source, _)| *source != vnode.id);
    transport.unconfirmed.retain(|(source, _), _| *source != vnode.id);
    transport.confirms.retain(|(_, destination), _| *destination != vnode.id);
    transport.holding_receipts.retain(|(source, _)| *source != vnode.id);
    for (destination, outgoing) in &vnode.outgoing {
        count_freed(cx, vnode.id, *destination, outgoing.queued_bytes, true);
    }
}

/// Returns the time by which `destination` has to confirm forwards that are sent now.
fn confirm_due(cx: &Context, destination: VnodeId) -> Monotonic {
    let is_remote = cx.config.cells.behind(destination).is_some();
    cx.clocks.mono.plus_millis(if is_remote { iris_server_limits::CELL_RESEND_MS } else { RESEND_MS })
}

/// Counts `bytes` of new forwards of a stream. Those for other cells have a limit of their own, so that a cut link does
/// not take the memory of messages within this cell.
fn count_queued(cx: &mut Context, source: VnodeId, destination: VnodeId, bytes: usize) {
    match cx.config.cells.behind(destination) {
        Some(cell) => cx.regions.streams.add(source, cell, bytes),
        None => cx.delivery.streams.queued_bytes += bytes,
    }
}

/// Undoes [`count_queued`]. `is_empty` is `true` if the stream has no further forwards.
fn count_freed(cx: &mut Context, source: VnodeId, destination: VnodeId, bytes: usize, is_empty: bool) {
    let local = &mut cx.delivery.streams.queued_bytes;
    match cx.config.cells.behind(destination) {
        Some(cell) => cx.regions.streams.remove(source, cell, bytes, is_empty),
        None => *local = local.saturating_sub(bytes),
    }
}

/// Lets the stream from `source` to `cell` go on, because a confirm shows that the link works, and may have made room
/// in the window. Returns `false` if the confirm must not be used.
fn twin_has_answered(
    cx: &mut Context,
    source: VnodeId,
    cell: CellId,
    stream: &Outgoing,
    up_to: Position,
) -> bool {
    if up_to > stream.committed && cx.regions.streams.note_ahead(cell) {
        cx.warn(format!(
            "region {cell} has had messages of which this one knows nothing, so nothing more is sent to it: \
             unless this core has just lost its vnodes, the data of this region were replaced by older ones"
        ));
    }
    if cx.regions.streams.is_ahead(cell) {
        return false;
    }
    if !is_planted(Bug::CellStreamNotResumed) {
        // A stream with an unreadable forward keeps its timer, because it would ask again at once.
        if cx.regions.streams.end_probing(source, cell) && stream.is_complete() {
            cx.delivery.streams.unconfirmed.remove(&(source, cell.twin()));
        }
        cx.delivery.streams.unsent.insert((source, cell.twin()));
    }
    true
}

/// Makes a stream to another cell wait for a confirm before it sends forwards. Other streams do not probe.
fn begin_probing(cx: &mut Context, source: VnodeId, destination: VnodeId) {
    if let Some(cell) = cx.config.cells.behind(destination) {
        cx.regions.streams.begin_probing(source, cell);
    }
}
