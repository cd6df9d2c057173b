//! Handles the request for the pinned messages of a conversation.

use iris_types::request::Answer;
use iris_types::{ErrorCode, Format, Target};
use iris_vnode::{ChunkNumber, pins};

use crate::answers::{answer_caller, chunk_for_read, refuse, refuse_by_state};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

pub(crate) fn read_pins(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, with: &Target) {
    // The conversation's cell may not know the request yet.
    if cx.format < Format::PINS {
        return refuse(cx, &caller, ErrorCode::UnknownOpcode, ChunkNumber::default());
    }
    conversation_command(vnodes, cx, caller, with, ConversationCommand::ReadPins);
}

pub(crate) fn run_read_pins(vnodes: &Vnodes, cx: &mut Context, slot: ConversationRef, caller: &Caller) {
    let Some(conversation) = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref())
    else {
        return cx.defect("the pins of a conversation that is not loaded");
    };
    let seen = chunk_for_read(cx, conversation, conversation.last_change);
    match pins::read(conversation, &caller.user, cx.clocks.now) {
        Ok(pins) => answer_caller(cx, caller, Answer::Pins(pins), seen),
        Err(code) => refuse_by_state(cx, caller, code, seen),
    }
}
