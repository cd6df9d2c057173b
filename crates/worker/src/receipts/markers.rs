//! Receipt markers. A user's vnode creates them from the user's acknowledgements and read markers, and sends them to
//! the conversation's vnode, which stores them and informs the authors.

use iris_tables::{Direction, Limit, Table, TableError, overlay};
use iris_types::limits::{PAGE_BYTES_MAX, PAGE_ITEMS_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::{InboxItem, Offset, Receipt, ReceiptMarkers, Seq, Target, Timestamp, UserId, VnodeId};
use iris_vnode::page::{Row, number_of, take_dense};
use iris_vnode::receipts::{DeliveredUpTo, ReceiptAudience, ReceiptUpdate};
use iris_vnode::{ChunkNumber, Forward, floors, receipts, rows};

use crate::calls::read::{ReadResult, ReadWhat};
use crate::context::Context;
use crate::delivery::inbox::{deliver, push_entry};
use crate::delivery::streams::{has_room_for_mark, is_direct, queue_forward};
use crate::loading::conversations::conversation_of;
use crate::loading::reads::push_read;
use crate::loading::state::LoadPurpose;
use crate::log::commit::commit;
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::users::CachedUser;
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::{schedule_ack, schedule_ack_soon, schedule_group_receipts};
use crate::receipts::state::MarksByConversation;
use crate::regions::cells::arrivals::pass_on_markers;
use crate::requests::mark_read::apply_read_markers;

impl CachedUser {
    /// Returns the offset of the first inbox entry whose receipt was neither sent nor held back because of a full
    /// stream.
    fn first_unhandled_receipt(&self) -> Offset {
        let state = self.state.as_ref();
        let sent = state
            .and_then(|state| state.devices.as_deref())
            .map_or(Offset::ZERO, |one| one.receipts_sent_up_to);
        let trimmed = state.map_or(Offset::ZERO, |state| state.trimmed);
        Offset(sent.max(self.receipts_handled_up_to).max(trimmed).0.saturating_add(1))
    }

    /// Returns the time before which messages get no receipt, because the user had another identity.
    pub(crate) fn reset_at(&self) -> Timestamp {
        self.state.as_ref().map(iris_vnode::UserState::reset_at).unwrap_or_default()
    }

    /// Records that the receipts of all inbox entries up to `last` were handled. `is_held` is `true` if some were held
    /// back instead of sent. Returns `true` if `receipts_sent_up_to` has advanced, so that the caller has to commit the
    /// row of the user's cursors.
    fn note_handled_receipts(&mut self, last: Offset, is_held: bool) -> bool {
        self.holds_receipts |= is_held;
        self.receipts_handled_up_to = self.receipts_handled_up_to.max(last);
        let devices = self.state.as_mut().and_then(|state| state.devices.as_deref_mut());
        match devices {
            Some(devices) if !self.holds_receipts && devices.receipts_sent_up_to < last => {
                devices.receipts_sent_up_to = last;
                true
            }
            _ => false,
        }
    }
}

/// Text of the defect that is reported if a user whose receipts are being sent is not in memory. Such users are not
/// evicted.
const NOT_LOADED: &str = "receipts of a user who is not loaded";

/// Limit on the rows and bytes of one read of acknowledged inbox entries, which finds the messages that need receipts.
const ENTRIES_LIMIT: Limit = Limit { rows: PAGE_ITEMS_MAX, bytes: 2 * PAGE_BYTES_MAX };

/// Sends the receipt markers that result from the user's acknowledgements and read markers to the conversations. If the
/// acknowledged inbox entries are not in memory, starts to read them, and their markers are sent later. Returns `true`
/// if `receipts_sent_up_to` has advanced, so that the caller has to commit the row of the user's cursors.
pub(crate) fn send_receipts(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    chunk: ChunkNumber,
) -> bool {
    let Some(user) = vnodes.users.get(slot) else {
        cx.defect(NOT_LOADED);
        return false;
    };
    let devices = user.state.as_ref().and_then(|state| state.devices.as_deref());
    let (vnode, name, first) = (user.vnode, user.user.clone(), user.first_unhandled_receipt());
    let (handled, furthest) = devices.map_or_else(<_>::default, |devices| {
        (devices.receipts_sent_up_to.max(user.receipts_handled_up_to), devices.greatest_cursor())
    });
    let mut marks = MarksByConversation::new();
    let (mut up_to, mut is_held) = (handled, false);
    if furthest > handled && !user.is_reading_entries {
        if first > furthest {
            up_to = furthest;
        } else if let Some((last, found)) = delivered_messages(vnodes, cx, slot, first, furthest) {
            up_to = last;
            (marks, is_held) = marks_with_room(vnodes, cx, vnode, &name, found);
        }
    }
    apply_read_markers(vnodes, cx, slot, &mut marks, chunk);
    for (target, marks) in marks.into_values() {
        send_mark(vnodes, cx, vnode, &name, target, marks, chunk);
    }
    if up_to < furthest && up_to > handled {
        schedule_ack_soon(vnodes, cx, slot);
    }
    vnodes.users.get_mut(slot).is_some_and(|user| user.note_handled_receipts(up_to, is_held))
}

/// Finds the messages that need a receipt in the user's inbox entries from `first` to `furthest`. Returns the offset of
/// the last entry examined, and the last such message of each conversation. Returns `None` if the entries are not in
/// memory and a read of runs was started.
fn delivered_messages(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    first: Offset,
    furthest: Offset,
) -> Option<(Offset, DeliveredUpTo)> {
    match vnodes.users.get_mut(slot)?.recent_entries.take(first, furthest) {
        Some(delivered) => Some((furthest, delivered)),
        None => read_acknowledged_entries(vnodes, cx, slot, first, furthest),
    }
}

/// Does the work of [`delivered_messages`], with the same result, by reading the rows of the inbox. Used if the entries
/// are not among the user's `recent_entries`. If runs have to be read, starts the read and returns `None`.
fn read_acknowledged_entries(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    first: Offset,
    furthest: Offset,
) -> Option<(Offset, DeliveredUpTo)> {
    let user = vnodes.users.get(slot)?;
    let (vnode, name) = (user.vnode, user.user.clone());
    let hosted = vnodes.get(vnode)?;
    let keys = rows::inbox_key(&name, first)..rows::inbox_key(&name, Offset(furthest.0.saturating_add(1)));
    let range = &keys.start[..]..&keys.end[..];
    let memory = hosted.rows(Table::Inbox, range.clone(), Direction::Forward, ENTRIES_LIMIT.rows);
    let is_covered = memory.first().is_some_and(|(key, _)| number_of(key) == Some(first.0));
    let found = if is_covered {
        Some(Vec::new())
    } else {
        hosted.scan_without_blocks(Table::Inbox, range, Direction::Forward, ENTRIES_LIMIT)
    };
    match found {
        Some(found) => Some(delivered_from_rows(
            overlay(memory, found, Direction::Forward),
            first,
            furthest,
            &name,
            user.reset_at(),
        )),
        None => {
            let what = ReadWhat::behind(&memory, Table::Inbox, keys, Direction::Forward, ENTRIES_LIMIT);
            push_read(
                vnodes,
                cx,
                vnode,
                what,
                LoadPurpose::AcknowledgedEntries { slot, first, furthest, memory },
            );
            if let Some(user) = vnodes.users.get_mut(slot) {
                user.is_reading_entries = true;
            }
            None
        }
    }
}

/// Handles the result of a read of the acknowledged inbox entries from `first` to `furthest`: sends the receipt markers
/// for their messages to the conversations.
pub(crate) fn acknowledged_entries_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    (first, furthest): (Offset, Offset),
    memory: Vec<Row>,
    result: Result<ReadResult, TableError>,
) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NOT_LOADED) };
    user.is_reading_entries = false;
    let reset_at = user.reset_at();
    let (vnode, name) = (user.vnode, user.user.clone());
    // Damaged entries give no receipt. Receipts of later messages include them.
    let found = match result {
        Ok(ReadResult::Rows(found)) => found,
        Err(TableError::Io { .. }) => return schedule_ack(vnodes, cx, slot),
        Ok(ReadResult::Keys(_)) | Err(_) => Vec::new(),
    };
    let (last, marks) =
        delivered_from_rows(overlay(memory, found, Direction::Forward), first, furthest, &name, reset_at);
    let (marks, is_held) = marks_with_room(vnodes, cx, vnode, &name, marks);
    for (target, marks) in marks.into_values() {
        send_mark(vnodes, cx, vnode, &name, target, marks, chunk);
    }
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NOT_LOADED) };
    // If receipts that were held back are now sent again from an earlier entry, these entries will be read once more.
    if first <= user.first_unhandled_receipt() {
        user.note_handled_receipts(last, is_held);
    }
    let first = user.first_unhandled_receipt();
    let Some(state) = user.state.as_mut() else { return cx.defect(NOT_LOADED) };
    // The user may have acknowledged more entries while these were read.
    let is_behind = state.devices.as_deref().is_some_and(|devices| first <= devices.greatest_cursor());
    let event = iris_vnode::attach::cursors_event(state, &name, chunk);
    commit(vnodes, cx, vnode, event, None);
    vnodes.note_unsent_receipts(slot, chunk);
    if is_behind {
        schedule_ack_soon(vnodes, cx, slot);
    }
}

/// Sends a member's receipt markers to the conversation. The caller has checked that the stream has room.
fn send_mark(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    user: &UserId,
    target: Target,
    marks: ReceiptMarkers,
    chunk: ChunkNumber,
) {
    let destination = cx.config.vnodes.of_target(user, &target);
    let state = vnodes.user_index.get(user).and_then(|slot| vnodes.users.get(*slot)?.state.as_ref());
    let identity = state.and_then(iris_vnode::UserState::later_identity);
    let slot = conversation_of(vnodes, cx, user, &target).filter(|slot| vnodes.is_conversation_loaded(*slot));
    match slot {
        Some(slot) if is_direct(vnodes, cx, source, destination) => {
            apply_receipt(vnodes, cx, slot, user, identity, marks, chunk);
        }
        _ if is_planted(Bug::ReceiptMarkerDropped) => {}
        _ => {
            let forward = Forward::ReceiptMarkers { user: user.clone(), target, marks, identity };
            queue_forward(vnodes, cx, source, destination, forward, chunk);
        }
    }
}

/// Turns `delivered` into receipt markers, leaving out those whose streams are full. Returns the markers, and `true` if
/// any were left out. The markers are not counted against each other, so together they may exceed a stream's limit.
/// Otherwise each retry would send the same first markers again, and never the others.
fn marks_with_room(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    source: VnodeId,
    user: &UserId,
    delivered: DeliveredUpTo,
) -> (MarksByConversation, bool) {
    let mut marks = MarksByConversation::new();
    let mut is_held = false;
    for (conversation, (target, seq)) in delivered {
        if has_room_for_mark(vnodes, cx, source, user, &target) {
            marks.insert(conversation, (target, ReceiptMarkers { delivered: seq, read: Seq::ZERO }));
        } else {
            is_held = true;
        }
    }
    (marks, is_held)
}

/// Advances the receipt markers of the member `user` in a loaded conversation to `marks`, and commits the change. In a
/// direct conversation, sends a receipt to the other member; in a group, schedules receipts for the authors. Does
/// nothing if the markers are not newer, or are from an `identity` that the conversation has yet to admit.
pub(crate) fn apply_receipt(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    user: &UserId,
    identity: Option<[u8; 16]>,
    marks: ReceiptMarkers,
    chunk: ChunkNumber,
) {
    if vnodes
        .conversations
        .get(slot)
        .is_some_and(|state| state.remote_home.is_some() || state.is_unknown_group())
    {
        return pass_on_markers(vnodes, cx, slot, user, identity, marks, chunk);
    }
    let at = cx.clocks.now;
    let loaded = vnodes.conversations.get_mut(slot).and_then(|state| {
        let loaded = state.conversation.as_mut()?;
        Some((state.vnode, state.id, loaded))
    });
    let Some((vnode, conversation, loaded)) = loaded else {
        return cx.defect("a receipt marker for a conversation that is not loaded");
    };
    if identity.is_some_and(|identity| floors::admits_other_identity(loaded, user, identity)) {
        return; // They would cover the messages that the former identity has missed.
    }
    // The markers are not new, or the user is not a member.
    let Some(ReceiptUpdate { event, audience }) = receipts::merge_markers(loaded, user, marks, chunk) else {
        return;
    };
    commit(vnodes, cx, vnode, event, None);
    match audience {
        ReceiptAudience::Member(other, marks) => {
            let home = vnodes.address_for_entry(cx, slot, &other);
            let item = InboxItem::Receipt(Receipt { conversation, user: user.clone(), marks, at });
            if let Some(delivered) = deliver(vnodes, cx, vnode, (&other, home), item, chunk) {
                push_entry(cx, delivered, None, chunk);
            }
        }
        ReceiptAudience::Authors => schedule_group_receipts(vnodes, cx, slot),
    }
}

/// Finds the messages that need a receipt in the inbox rows `found`, using only consecutive entries from the offset
/// `first` on. Returns the offset of the last entry used (`furthest` if there is none), and the last such message of
/// each conversation.
fn delivered_from_rows(
    found: Vec<Row>,
    first: Offset,
    furthest: Offset,
    user: &UserId,
    reset_at: Timestamp,
) -> (Offset, DeliveredUpTo) {
    let found = take_dense(found, first.0, true, ENTRIES_LIMIT.rows);
    // Without readable entries there are no markers. Those of later entries include them.
    let last = found.last().and_then(|(key, _)| number_of(key)).map_or(furthest, Offset);
    (last, DeliveredUpTo::read(found, user, reset_at).unwrap_or_default())
}
