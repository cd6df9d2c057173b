//! Handles the collector's question whether a file is still needed, and releases it if it is not.

use iris_types::Target;
use iris_types::files::StoredFile;
use iris_vnode::account::AccountAnswer;
use iris_vnode::{ChunkNumber, files, rows};

use super::NOT_LOADED;
use super::read::read_file;
use super::state::{Collection, Ended, Found, Purpose};
use crate::admin::AdminAnswer;
use crate::answers::after_commit;
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::log::commit::commit;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

pub(crate) fn run_collect_file(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    collection: Collection,
) {
    let Collection { stored, ended } = collection;
    let state = vnodes.conversations.get(slot);
    let Some((state, conversation)) = state.and_then(|state| Some((state, state.conversation.as_ref()?)))
    else {
        return cx.defect(NOT_LOADED);
    };
    if conversation.id != stored.conversation {
        return keep(cx, &caller);
    }
    let vnode = state.vnode;
    if let Some(Ended { size, read_at }) = ended {
        // Another collector may have released this file since the read. Its size must not be given back twice.
        let is_current = vnodes.get(vnode).is_some_and(|hosted| hosted.file_released_in <= read_at);
        return if is_current { release(vnodes, cx, slot, &caller, stored, size) } else { keep(cx, &caller) };
    }
    let unbound =
        files::unbound(conversation).iter().find(|upload| upload.stored_in(conversation.id) == stored);
    match unbound.map(|upload| (upload.is_abandoned(cx.clocks.settled()), upload.size)) {
        Some((true, size)) => release(vnodes, cx, slot, &caller, stored, size),
        Some((false, _)) => keep(cx, &caller),
        None => {
            let keys = rows::file_key(stored)..rows::key_behind_file(stored);
            let purpose = Purpose::Collect { read_at: cx.log.committed };
            read_file(vnodes, cx, caller, vnode, keys, purpose);
        }
    }
}

/// Queues the release of a file whose message is gone. Its conversation may have left the memory during the read.
pub(super) fn finish_collect(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: Caller,
    found: Found,
    read_at: ChunkNumber,
) {
    let Found { stored, row } = found;
    let target = row.other.map_or(Target::Group(stored.conversation), Target::User);
    let collection = Collection { stored, ended: Some(Ended { size: row.size, read_at }) };
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::CollectFile(collection));
}

pub(super) fn keep(cx: &mut Context, caller: &Caller) {
    answer(cx, caller, false, ChunkNumber::default());
}

fn release(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    stored: StoredFile,
    size: u64,
) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let state = vnodes.conversations.get_mut(slot);
    let loaded = state.and_then(|state| Some((state.vnode, state.conversation.as_mut()?)));
    let Some((vnode, conversation)) = loaded else { return cx.defect(NOT_LOADED) };
    let event = files::release(conversation, stored, size, chunk);
    if let Some(hosted) = vnodes.get_mut(vnode) {
        hosted.file_released_in = chunk;
    }
    cx.statistics.files_released += 1;
    commit(vnodes, cx, vnode, event.into(), None);
    answer(cx, caller, true, chunk);
}

fn answer(cx: &mut Context, caller: &Caller, is_released: bool, chunk: ChunkNumber) {
    let Some(reply_to) = ReplyTo::behind(caller.session) else {
        return cx.defect("a collection by no operator");
    };
    let Some(id) = cx.relays.run_for(reply_to) else { return }; // The answer to the same command waits for a commit.
    let answer = AdminAnswer::Account(Box::new(AccountAnswer::Collected { is_released }));
    after_commit(cx, chunk, Effect::Admin { id, answer });
}
