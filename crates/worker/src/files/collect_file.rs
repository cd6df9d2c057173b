//! Handles the collector's question whether a file is still needed, and releases it if it is not.

use iris_types::files::StoredFile;
use iris_vnode::account::AccountAnswer;
use iris_vnode::{ChunkNumber, files, rows};

use super::NOT_LOADED;
use super::read::read_file;
use super::state::{Found, Purpose};
use crate::admin::AdminAnswer;
use crate::answers::after_commit;
use crate::commands::Caller;
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::log::commit::commit;
use crate::memory::refs::{ConversationKey, ConversationRef};
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

pub(crate) fn run_collect_file(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    stored: StoredFile,
) {
    let state = vnodes.conversations.get(slot);
    let Some((state, conversation)) = state.and_then(|state| Some((state, state.conversation.as_ref()?)))
    else {
        return cx.defect(NOT_LOADED);
    };
    if conversation.id != stored.conversation {
        return keep(cx, &caller);
    }
    let unbound =
        files::unbound(conversation).iter().find(|upload| upload.stored_in(conversation.id) == stored);
    match unbound.map(|upload| (upload.is_expired(cx.clocks.now), upload.size)) {
        Some((true, size)) => release(vnodes, cx, slot, &caller, stored, size),
        Some((false, _)) => keep(cx, &caller),
        None => {
            let vnode = state.vnode;
            let purpose = Purpose::Collect { conversation: state.key, read_at: cx.log.committed };
            read_file(
                vnodes,
                cx,
                caller,
                vnode,
                rows::file_key(stored)..rows::key_behind_file(stored),
                purpose,
            );
        }
    }
}

/// Releases `ended`, a file whose message is gone. Its row was read when `read_at` was the last committed chunk.
///
/// If the conversation's files have changed since, another collector may have released this one. It is then left for the
/// next collection, so that its size is not given back twice.
pub(super) fn finish_collect(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    caller: &Caller,
    conversation: ConversationKey,
    read_at: ChunkNumber,
    ended: &Found,
) {
    let slot = vnodes.conversation_index.get(&conversation).copied().filter(|slot| {
        let state = vnodes.conversations.get(*slot).filter(|state| vnodes.accepts(state.vnode));
        let loaded = state.and_then(|state| state.conversation.as_ref());
        loaded
            .is_some_and(|loaded| loaded.uploads.as_ref().is_none_or(|uploads| uploads.changed_in <= read_at))
    });
    match slot {
        Some(slot) => release(vnodes, cx, slot, caller, ended.stored, ended.row.size),
        None => keep(cx, caller),
    }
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
