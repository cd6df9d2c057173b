//! Handles the request for a ticket to upload a file, and binds the upload to its message.

use iris_types::files::{CreateFile, FileRefusal};
use iris_types::{ErrorCode, FileId, UserId};
use iris_vnode::{Author, ChunkNumber, files};

use super::{NOT_LOADED, answer, has_files, ticket};
use crate::answers::{refuse, refuse_by_state};
use crate::commands::enqueue::conversation_change;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::log::commit::commit;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;

pub(crate) fn create_file(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, create: CreateFile) {
    if !has_files(cx) {
        return answer(cx, &caller, Err(FileRefusal::Off), ChunkNumber::default());
    }
    if cx.admission.is_short_of_disk() {
        return answer(cx, &caller, Err(FileRefusal::DiskFull), ChunkNumber::default());
    }
    let target = create.target.clone();
    conversation_change(vnodes, cx, caller, &target, ConversationCommand::CreateFile(create));
}

pub(crate) fn decide_create_file(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    author: &Author,
    create: &CreateFile,
) {
    let state = vnodes.conversations.get_mut(slot);
    let loaded = state.and_then(|state| Some((state.vnode, state.conversation.as_mut()?)));
    let Some((vnode, conversation)) = loaded else { return cx.defect(NOT_LOADED) };
    let now = cx.clocks.now;
    let seen = conversation.last_change;
    if let Err(code) = conversation.may_write(author) {
        return refuse_by_state(cx, caller, code, seen);
    }
    if let Some(upload) = files::open_upload(conversation, &caller.user, create.file, now) {
        if upload.size != create.size {
            return refuse(cx, caller, ErrorCode::IdConflict, seen);
        }
        let ticket = ticket(cx, &caller.user, upload.stored_in(conversation.id), upload.size, true);
        return answer(cx, caller, Ok(ticket), seen);
    }
    let quota = cx.config.limits.file_quota;
    let allowed = files::check_room(conversation, &caller.user, create.size, quota).and_then(|()| {
        cx.admission.uploaded_bytes.take(&caller.user, create.size, quota.per_user_day, cx.clocks.mono)
    });
    if let Err(refusal) = allowed {
        return answer(cx, caller, Err(refusal), seen);
    }
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let event = files::create(conversation, &caller.user, create, now, chunk);
    let ticket = ticket(cx, &caller.user, event.stored, create.size, true);
    commit(vnodes, cx, vnode, event.into(), None);
    answer(cx, caller, Ok(ticket), chunk);
}

/// Binds an upload to the message that `user` has just appended. `chunk` is the open chunk, which commits both.
#[cold]
pub(crate) fn bind_file(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    user: &UserId,
    file: FileId,
    chunk: ChunkNumber,
) {
    let bound = vnodes.conversations.get_mut(slot).and_then(|state| {
        Some((state.vnode, files::bind(state.conversation.as_mut()?, user, file, cx.clocks.now, chunk)?))
    });
    cx.statistics.files_bound += 1;
    match bound {
        Some((vnode, event)) => commit(vnodes, cx, vnode, event.into(), None),
        None => cx.defect("a message that was accepted without its upload"),
    }
}
