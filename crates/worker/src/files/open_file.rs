//! Handles the request for a ticket to download a file.

use iris_types::files::{FileRefusal, OpenFile};
use iris_vnode::{ChunkNumber, read_history, rows};

use super::read::read_file;
use super::state::{Found, Purpose};
use super::{NOT_LOADED, answer, has_files, ticket};
use crate::answers::{chunk_for_read, prove_ownership, refuse_by_state};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

pub(crate) fn open_file(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, open: OpenFile) {
    if !has_files(cx) {
        return answer(cx, &caller, Err(FileRefusal::Off), ChunkNumber::default());
    }
    let target = open.target.clone();
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::OpenFile(open));
}

pub(crate) fn run_open_file(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    open: &OpenFile,
) {
    let state = vnodes.conversations.get(slot);
    let Some((vnode, conversation)) =
        state.and_then(|state| Some((state.vnode, state.conversation.as_ref()?)))
    else {
        return cx.defect(NOT_LOADED);
    };
    let visible = match read_history::visible(conversation, &caller.user) {
        Ok(visible) => visible,
        Err(code) => return refuse_by_state(cx, &caller, code, conversation.last_change),
    };
    let may_read = chunk_for_read(cx, conversation, conversation.group_change_chunk());
    let keys = rows::file_keys(conversation.id, open.file);
    read_file(vnodes, cx, caller, vnode, keys, Purpose::Open { visible, may_read });
}

/// Answers with the ticket for `found`, the file of a message that the caller may read. `None` if there is no such file.
pub(super) fn finish_open(cx: &mut Context, caller: &Caller, found: Option<&Found>, may_read: ChunkNumber) {
    match found {
        Some(found) => {
            let ticket = ticket(cx, &caller.user, found.stored, found.row.size, false);
            answer(cx, caller, Ok(ticket), may_read);
        }
        None => {
            // A worker that was replaced does not know the newest files.
            let proof = prove_ownership(cx);
            answer(cx, caller, Err(FileRefusal::Gone), proof);
        }
    }
}
