//! Handles the request that sets or clears a user's flags for a conversation: muted, pinned, archived, marked as unread.

use iris_types::request::{Answer, Request, SetFlags};
use iris_types::{ErrorCode, Flags, Format};
use iris_vnode::ChunkNumber;

use crate::admission::overload::change_refusal;
use crate::answers::{answer_caller, refuse, refuse_by_state};
use crate::commands::{Caller, UserCommand};
use crate::context::Context;
use crate::delivery::inbox::deliver_conversation_state;
use crate::loading::user_conversations::{change_user_conversation, missing_user_conversation, wait_with};
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;

pub(crate) fn set_flags(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, caller: Caller, set: SetFlags) {
    if let Some(refusal) = change_refusal(cx) {
        return refuse(cx, &caller, refusal, ChunkNumber::default());
    }
    if set.mask.has(Flags::MENTIONS_MUTED) && cx.format < Format::ATTRIBUTES {
        return refuse(cx, &caller, ErrorCode::BadFrame, ChunkNumber::default());
    }
    if (set.mask.is_later() || set.values.is_later()) && cx.format < Format::LATER_FLAGS {
        return refuse(cx, &caller, ErrorCode::UnknownOpcode, ChunkNumber::default());
    }
    let conversation = set.target.conversation(&caller.user);
    if let Some(missing) = missing_user_conversation(vnodes, cx, slot, &[conversation]) {
        let request = Request::SetFlags(set);
        return wait_with(vnodes, cx, slot, missing, UserCommand::Request { caller, request });
    }
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let Some(user) = vnodes.users.get(slot) else {
        return cx.defect("flags of a user who is not in memory");
    };
    let is_listed = user.conversations.get(&conversation).is_some_and(|known| known.listed.is_some());
    if !is_listed {
        return refuse_by_state(cx, &caller, ErrorCode::UnknownConversation, ChunkNumber::default());
    }
    let mut has_changed = false;
    change_user_conversation(vnodes, cx, slot, conversation, chunk, |user_conversation| {
        let flags = user_conversation.flags.changed(set.mask, set.values);
        has_changed = flags != user_conversation.flags;
        user_conversation.flags = flags;
        has_changed
    });
    if has_changed {
        deliver_conversation_state(vnodes, cx, slot, conversation, chunk);
    }
    let seen = vnodes.users.get(slot).and_then(|user| user.state.as_ref()).map(|state| state.last_change);
    answer_caller(cx, &caller, Answer::Done, seen.unwrap_or(chunk));
}
