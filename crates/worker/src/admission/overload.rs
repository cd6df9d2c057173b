//! Limits of the work that the worker accepts.

use iris_server_limits::{RESERVE_DELETION_BYTES_MAX, WAITING_BYTES_MAX};
use iris_types::shedding::Class;
use iris_types::{Body, ErrorCode, Refusal};

use crate::context::Context;

/// Milliseconds after which a client should repeat a request that was refused with `busy`.
pub(crate) const BUSY_RETRY_MS: u32 = iris_types::limits::BUSY_RETRY_AFTER_MS;

const STORAGE_FULL_RETRY_MS: u32 = iris_server_limits::STORAGE_FULL_RETRY_AFTER_MS;

/// Returns `true`, and counts the case, if the worker's level of overload sheds work of `class`.
pub(crate) fn sheds(cx: &mut Context, class: Class) -> bool {
    let is_shed = class.is_shed_at(cx.admission.level);
    if is_shed {
        cx.statistics.shed.count(class);
    }
    is_shed
}

pub(crate) fn has_room_to_wait(cx: &Context) -> bool {
    cx.loading.waiting < cx.config.limits.waiting_max && cx.loading.waiting_bytes < WAITING_BYTES_MAX
}

/// Returns the reason to refuse a change of a user's devices, settings, flags or read markers: the disk is full, or
/// too many events wait for their commit. `None` if the change is accepted.
pub(crate) fn change_refusal(cx: &Context) -> Option<Refusal> {
    if cx.admission.is_disk_full {
        return Some(Refusal::after(ErrorCode::StorageFull, iris_server_limits::STORAGE_FULL_RETRY_AFTER_MS));
    }
    let is_busy = cx.log.is_full(&cx.config.limits);
    is_busy.then_some(Refusal::after(ErrorCode::Busy, iris_types::limits::BUSY_RETRY_AFTER_MS))
}

/// Returns the reason to refuse a message before it is queued: the disk is full, too much data is in memory, or too
/// many requests wait. Returns `None` if the worker is not overloaded.
pub(crate) fn overload_refusal(cx: &Context) -> Option<Refusal> {
    if cx.admission.is_short_of_disk() {
        return Some(Refusal::after(ErrorCode::StorageFull, STORAGE_FULL_RETRY_MS));
    }
    let is_busy = is_overloaded(cx) || !has_room_to_wait(cx);
    is_busy.then_some(Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS))
}

/// Returns `true` for a deletion that is accepted although the disk is nearly full, because it may free the room of a file.
#[cold]
pub(crate) fn may_use_reserve(cx: &Context, body: &Body) -> bool {
    let is_deletion =
        !body.attributes().removes.is_empty() && body.bytes().len() <= RESERVE_DELETION_BYTES_MAX;
    let has_memory = held_bytes(cx) < cx.config.limits.dirty_bytes_max;
    is_deletion && cx.admission.read_only && has_memory && change_refusal(cx).is_none()
}

/// Returns the reason to refuse a deletion that has passed [`may_use_reserve`], but is not known to remove something. Returns
/// `None` for other messages, and while the disk has room.
pub(crate) fn deletion_refusal(cx: &Context, body: &Body) -> Option<Refusal> {
    let needs_reserve = cx.admission.read_only && !body.attributes().removes.is_empty();
    needs_reserve.then(|| Refusal::after(ErrorCode::StorageFull, STORAGE_FULL_RETRY_MS))
}

/// Returns `true` if messages are refused with `busy`, because too many changes wait for a commit, a flush or a
/// merge. The driver may hold requests back until this returns `false`. Returns `false` while the disk is full,
/// because waiting would not help then.
#[must_use]
pub(crate) fn is_overloaded(cx: &Context) -> bool {
    let limits = &cx.config.limits;
    let is_full = held_bytes(cx) >= limits.dirty_bytes_max
        || cx.log.is_full(limits)
        || cx.admission.row_allowance == Some(0);
    is_full && !cx.admission.is_short_of_disk()
}

/// Returns the size in bytes of all decided changes that are in memory and not yet in runs.
pub(crate) fn held_bytes(cx: &Context) -> usize {
    cx.admission.dirty_bytes + cx.log.row_bytes + cx.delivery.streams.queued_bytes
}
