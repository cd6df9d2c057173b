//! Moves a user's read marker in a conversation. The user's own devices always learn it, the other members only if
//! the user shares read receipts, and the conversation has a message from the time of the user's identity.

use iris_types::limits::PAGE_ITEMS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, MarkRead};
use iris_types::{ConversationId, ErrorCode, ReceiptMarkers, Refusal, Seq};
use iris_vnode::ChunkNumber;

use crate::admission::overload::{BUSY_RETRY_MS, change_refusal};
use crate::answers::{answer_caller, refuse, refuse_by_state};
use crate::commands::{Caller, UserCommand};
use crate::context::Context;
use crate::delivery::inbox::deliver_conversation_state;
use crate::delivery::streams::has_room_for_mark;
use crate::loading::user_conversations::{change_user_conversation, missing_user_conversation, wait_with};
use crate::memory::refs::UserRef;
use crate::memory::users::PendingReadMarker;
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::schedule_ack_soon;
use crate::receipts::state::MarksByConversation;

/// Text of the defect that is reported if the user of a read marker is not in memory.
const NO_USER: &str = "a read marker of a user who is not in memory";

/// Handles a request to move the user's read marker in a conversation. The marker is kept in memory and committed when
/// the user's ack timer fires; the request is answered then. Of several markers for one conversation, the highest
/// counts.
pub(crate) fn mark_read(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: Caller,
    mark: MarkRead,
) {
    if let Some(refusal) = change_refusal(cx) {
        return refuse(cx, &caller, refusal, ChunkNumber::default());
    }
    let conversation = mark.target.conversation(&caller.user);
    if let Some(missing) = missing_user_conversation(vnodes, cx, slot, &[conversation]) {
        let request = iris_types::request::Request::MarkRead(mark);
        return wait_with(vnodes, cx, slot, missing, UserCommand::Request { caller, request });
    }
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NO_USER) };
    let last = user.conversations.get(&conversation).and_then(|known| known.listed).map(|one| one.last);
    if last.is_none_or(|last| mark.up_to > last) {
        return refuse_by_state(cx, &caller, ErrorCode::UnknownConversation, ChunkNumber::default());
    }
    let read = user.pending_read_markers.entry(conversation).or_insert_with(|| PendingReadMarker {
        target: mark.target,
        up_to: Seq::ZERO,
        callers: Vec::new(),
    });
    read.up_to = read.up_to.max(mark.up_to);
    read.callers.push(caller);
    schedule_ack_soon(vnodes, cx, slot);
}

/// Commits the user's pending read markers and answers their requests. One call handles at most `PAGE_ITEMS_MAX`
/// conversations, and sets the ack timer again for the rest. Adds the resulting receipt markers to `marks`, for the
/// caller to send.
pub(crate) fn apply_read_markers(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    marks: &mut MarksByConversation,
    chunk: ChunkNumber,
) {
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NO_USER) };
    let shows = user.state.as_ref().is_some_and(|state| state.settings.read_receipts)
        || is_planted(Bug::ReceiptSwitchIgnored);
    let (vnode, name) = (user.vnode, user.user.clone());
    let mut reads = std::mem::take(&mut user.pending_read_markers);
    if let Some(later) = reads.keys().nth(PAGE_ITEMS_MAX).copied() {
        user.pending_read_markers = reads.split_off(&later);
        schedule_ack_soon(vnodes, cx, slot);
    }
    for (conversation, PendingReadMarker { target, up_to, callers }) in reads {
        if !has_room_for_mark(vnodes, cx, vnode, &name, &target) {
            let refusal = Refusal::after(ErrorCode::Busy, BUSY_RETRY_MS);
            callers.iter().for_each(|caller| refuse(cx, caller, refusal, ChunkNumber::default()));
            continue;
        }
        let mut has_changed = false;
        change_user_conversation(vnodes, cx, slot, conversation, chunk, |user_conversation| {
            has_changed = user_conversation.mark_read(up_to);
            has_changed
        });
        if has_changed {
            deliver_conversation_state(vnodes, cx, slot, conversation, chunk);
        }
        if has_changed && !is_before_identity(vnodes, slot, conversation) {
            // Without read receipts, the marker still proves that the messages were delivered.
            let read = if shows { up_to } else { Seq::ZERO };
            let mark = marks.entry(conversation).or_insert((target, ReceiptMarkers::default()));
            mark.1 = mark.1.merged(ReceiptMarkers { delivered: up_to, read });
        }
        let seen = vnodes.users.get(slot).and_then(|user| user.state.as_ref()).map(|state| state.last_change);
        for caller in callers {
            answer_caller(cx, &caller, Answer::Done, seen.unwrap_or(chunk));
        }
    }
}

/// Returns `true` if all messages of a conversation are from before the user's identity, which may be unable to open them.
fn is_before_identity(vnodes: &Vnodes, slot: UserRef, conversation: ConversationId) -> bool {
    vnodes.users.get(slot).is_some_and(|user| {
        let listed = user.conversations.get(&conversation).and_then(|known| known.listed);
        user.state.as_ref().zip(listed).is_some_and(|(state, listed)| listed.sent_at < state.reset_at())
    })
}
