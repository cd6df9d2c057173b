//! Handles the request for a page of those who have asked to join a group. `read_roster.rs` answers it.

use iris_types::request::ReadRoster;
use iris_types::{ErrorCode, Format, Target};
use iris_vnode::ChunkNumber;
use iris_vnode::read_roster::RosterPart;

use crate::answers::refuse;
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::memory::vnodes::Vnodes;

pub(crate) fn list_askers(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, read: ReadRoster) {
    // The group's cell may not know the request yet.
    if cx.format < Format::OPEN_GROUPS {
        return refuse(cx, &caller, ErrorCode::UnknownOpcode, ChunkNumber::default());
    }
    let target = Target::Group(read.group);
    conversation_command(
        vnodes,
        cx,
        caller,
        &target,
        ConversationCommand::ReadRoster(read, RosterPart::Askers),
    );
}
