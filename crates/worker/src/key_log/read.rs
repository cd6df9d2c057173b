//! Handles the requests for a page of a key log, and for a range of one key event.

use iris_tables::{Direction, Table};
use iris_types::ErrorCode;
use iris_types::keys::{KeyAnswer, ReadKeyEvent, ReadKeyLog};
use iris_types::request::Answer;
use iris_vnode::conversation::KeyLogEnd;
use iris_vnode::read_key_log::{Plan, visible_end};

use crate::answers::{answer_caller, chunk_for_read, prove_ownership, refuse_by_state};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::loading::state::{KeyLogRead, PageKind, RowRange};
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::requests::page::read_page;

pub(crate) fn read_key_log(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, read: ReadKeyLog) {
    let target = read.target.clone();
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::ReadKeyLog(read));
}

pub(crate) fn read_key_event(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, read: ReadKeyEvent) {
    let target = read.target.clone();
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::ReadKeyEvent(read));
}

pub(crate) fn run_read_key_log(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    read: &ReadKeyLog,
) {
    read_heads(vnodes, cx, slot, caller, |end| Ok(Plan::new(end, read)), None);
}

/// Reads the head of the key event first, because the keys of its pieces contain its hash.
pub(crate) fn run_read_key_event(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    read: ReadKeyEvent,
) {
    let number = read.number;
    read_heads(vnodes, cx, slot, caller, |end| Plan::of_one(end, number), Some(read));
}

/// Reads the heads that `plan` chooses from the key log as the caller may see it. `range` is `None` for a page.
fn read_heads(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    plan: impl FnOnce(KeyLogEnd) -> Result<Plan, ErrorCode>,
    range: Option<ReadKeyEvent>,
) {
    let state = vnodes.conversations.get(slot);
    let Some((vnode, loaded)) = state.and_then(|state| Some((state.vnode, state.conversation.as_ref()?)))
    else {
        return cx.defect("a read of the key log of a conversation that is not loaded");
    };
    let plan = match visible_end(loaded, &caller.user).and_then(plan) {
        Ok(plan) => plan,
        Err(code) => return refuse_by_state(cx, &caller, code, loaded.last_change),
    };
    // The key events are committed. The permission to read those of a group has to be committed, too.
    let conversation = loaded.id;
    let may_read = chunk_for_read(cx, loaded, loaded.group_change_chunk());
    if plan.count == 0
        && let Ok(page) = plan.page(Vec::new())
    {
        // The device may know of later key events, and takes an empty page for a loss or a lie. A replaced worker must not
        // cause that.
        let proof = prove_ownership(cx);
        return answer_caller(cx, &caller, Answer::Keys(KeyAnswer::KeyLog(page)), proof);
    }
    let rows = RowRange {
        vnode,
        table: Table::KeyEvents,
        keys: plan.keys(conversation),
        direction: if plan.is_ascending { Direction::Forward } else { Direction::Backward },
        count: plan.count,
        first: Some(plan.first.0),
    };
    let read = match range {
        Some(request) => KeyLogRead::Head { plan, conversation, request },
        None => KeyLogRead::Page { plan, undelivered: iris_vnode::floors::undelivered(loaded, &caller.user) },
    };
    read_page(vnodes, cx, caller, rows, PageKind::KeyLog { read: Box::new(read), may_read });
}
