//! Handles the request for a summary of a group: its title, policy and number of members.

use iris_types::request::Answer;
use iris_types::{ConversationId, Target};
use iris_vnode::{ChunkNumber, read_group};

use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

pub(crate) fn read_group(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, group: ConversationId) {
    conversation_command(vnodes, cx, caller, &Target::Group(group), ConversationCommand::ReadGroup);
}

pub(crate) fn run_read_group(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, caller: &Caller) {
    let Some(conversation) = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref())
    else {
        return cx.refuse(caller, iris_types::ErrorCode::Unavailable, ChunkNumber::default());
    };
    let seen = cx.chunk_for_read(conversation, conversation.last_change);
    match read_group::summary(conversation, &caller.user) {
        Ok(summary) => cx.answer(caller, Answer::Group(summary), seen),
        Err(code) => cx.refuse_by_state(caller, code, seen),
    }
}
