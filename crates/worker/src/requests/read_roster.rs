//! Handles the request for a page of a group's members and invited users.

use iris_types::request::{Answer, ReadRoster};
use iris_types::{ErrorCode, Target};
use iris_vnode::ChunkNumber;
use iris_vnode::read_roster::{self, RosterPart};

use crate::answers::{answer_caller, chunk_for_read, refuse, refuse_by_state};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

pub(crate) fn read_roster(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, read: ReadRoster) {
    let target = Target::Group(read.group);
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::ReadRoster(read, RosterPart::All));
}

pub(crate) fn run_read_roster(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    read: &ReadRoster,
    part: RosterPart,
) {
    let Some(conversation) = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref())
    else {
        return refuse(cx, caller, ErrorCode::Unavailable, ChunkNumber::default());
    };
    let seen = chunk_for_read(cx, conversation, conversation.group_change_chunk());
    match read_roster::page(conversation, &caller.user, read, part) {
        Ok(page) => answer_caller(cx, caller, Answer::Roster(page), seen),
        Err(code) => refuse_by_state(cx, caller, code, seen),
    }
}
