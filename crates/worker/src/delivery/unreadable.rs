//! Records which rows can be read. Forwards that need unreadable rows are parked.

use bytes::Bytes;
use iris_types::{ConversationId, ErrorCode, VnodeId};
use iris_vnode::rows::{MoveWork, PendingWork};
use iris_vnode::{Forward, Malformed};

use crate::context::Context;
use crate::delivery::parked_forwards::ParkedForward;
use crate::memory::refs::{ConversationKey, NeededRows, UserRef};
use crate::memory::users::CachedUser;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Task;

/// Handles a successful load of a user. If forwards were parked for the user, schedules their delivery, and keeps newer
/// entries out of the inbox until then.
pub(crate) fn user_readable(cx: &mut Context, user: &mut CachedUser) {
    let needed = NeededRows::User(user.user.clone());
    user.has_parked_forwards = cx.delivery.parked.unreadable.get(&needed).is_some_and(|one| !one.is_idle());
    rows_found(cx, &needed);
}

/// Handles a user conversation that was loaded without a read of runs. If forwards were parked because an earlier read
/// of it failed, schedules their delivery.
pub(crate) fn user_conversation_readable(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    conversation: ConversationId,
) {
    if !cx.delivery.parked.is_empty()
        && let Some(user) = vnodes.users.get(slot)
        && let needed = NeededRows::UserConversation(user.user.clone(), conversation)
        && cx.delivery.parked.succeed(&needed)
    {
        cx.delivery.parked.readable.insert(needed);
    }
}

/// Returns `true` if the rows that `needed` returns count as unreadable, so that a forward must not wait for them
/// to be loaded.
pub(super) fn is_given_up(cx: &Context, needed: impl FnOnce() -> NeededRows) -> bool {
    !cx.delivery.parked.is_empty() && is_unreadable(cx, &needed())
}

pub(crate) fn is_unreadable(cx: &Context, needed: &NeededRows) -> bool {
    cx.delivery.parked.is_unreadable(needed, cx.clocks.mono)
}

/// Records that the rows `needed` could not be read. Returns `true` if work that needs the rows should continue
/// without them.
pub(crate) fn rows_failed(cx: &mut Context, needed: &NeededRows, code: ErrorCode) -> bool {
    cx.delivery.parked.fail(needed, code, cx.clocks.mono)
}

/// Records that the rows `needed` were read. Parked forwards that waited for them are delivered before newer ones.
pub(crate) fn rows_found(cx: &mut Context, needed: &NeededRows) {
    if cx.delivery.parked.succeed(needed) {
        cx.tasks.push_back(Task::DeliverParked(needed.clone()));
    }
}

/// Removes the parked forwards of a vnode that is being released from memory. They stay stored for its next owner.
pub(crate) fn forget_parked(cx: &mut Context, vnode: VnodeId) {
    let vnodes = cx.config.vnodes;
    cx.delivery.parked.forget(vnode, |needed, first| match (needed, first.map(|kept| &kept.forward)) {
        (NeededRows::User(user) | NeededRows::UserConversation(user, _), _) => Some(vnodes.of_user(user)),
        (NeededRows::Conversation(_), Some(Forward::ReceiptMarkers { user, target, .. })) => {
            Some(vnodes.of_target(user, target))
        }
        // Nothing waits for the conversation.
        (NeededRows::Conversation(_), _) => None,
    });
    cx.statistics.forwards_parked = cx.delivery.parked.count as u64;
}

/// Restores a parked forward, the record that a user's parked forwards were dropped, or a move, from its stored row when
/// this worker takes over a vnode. Ignores other kinds of pending work.
pub(crate) fn restore_parked(cx: &mut Context, pending: PendingWork, value: Bytes) -> Result<(), Malformed> {
    match pending {
        PendingWork::Parked { user, source, position } => {
            let forward = Forward::decode(value)?;
            let needed = match &forward {
                Forward::ReceiptMarkers { target, .. } => {
                    NeededRows::Conversation(ConversationKey::of(&user, target))
                }
                _ => NeededRows::User(user.clone()),
            };
            cx.delivery.parked.keep(needed, ParkedForward { user, source, position, forward });
            cx.statistics.forwards_parked = cx.delivery.parked.count as u64;
        }
        PendingWork::Dropped(user) => {
            cx.delivery.parked.unreadable.entry(NeededRows::User(user)).or_default().has_dropped = true;
        }
        PendingWork::Move(user) => cx.regions.home_moves.set_work(&user, Some(MoveWork::decode(value)?)),
        PendingWork::Forward { .. } | PendingWork::Receipts(_) | PendingWork::Purge(_) => {}
    }
    Ok(())
}
