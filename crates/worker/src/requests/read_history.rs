//! Handles the request for a page of a conversation's history.

use iris_tables::{Direction, Table};
use iris_types::load::Level;
use iris_types::request::{Answer, HistoryPage, ReadHistory};
use iris_types::{ConversationId, Seq, Target};
use iris_vnode::{read_history, rows};

use crate::answers::{answer_caller, chunk_for_read, refuse_by_state};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::loading::state::{PageKind, RowRange};
use crate::memory::conversations::Participants;
use crate::memory::refs::{ConversationKey, ConversationRef};
use crate::memory::vnodes::Vnodes;
use crate::requests::page::{read_page, shed_page};

pub(crate) fn read_history(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, read: ReadHistory) {
    if cx.admission.level >= Level::ShedsReads && !is_in_memory(vnodes, &caller, &read.with) {
        return shed_page(cx, &caller);
    }
    let target = read.with.clone();
    conversation_command(vnodes, cx, caller, &target, ConversationCommand::ReadHistory(read));
}

fn is_in_memory(vnodes: &Vnodes, caller: &Caller, with: &Target) -> bool {
    let key = match with {
        Target::User(other) => ConversationKey::Direct(ConversationId::direct(&caller.user, other)),
        Target::Group(group) => ConversationKey::Group(*group),
    };
    vnodes.conversation_index.contains_key(&key)
}

/// Reads a page of a conversation's history, once the conversation is loaded and earlier commands are done.
pub(crate) fn run_history(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: Caller,
    read: &ReadHistory,
) {
    let state = vnodes.conversations.get(slot);
    let Some((state, conversation)) = state.and_then(|state| Some((state, state.conversation.as_ref()?)))
    else {
        return cx.defect("a page of the history of a conversation that is not loaded");
    };
    let (id, vnode, seen) = (state.id, state.vnode, conversation.last_change);
    // Pages have committed messages only. The permission to read those of a group has to be committed, too, and
    // so has the timer.
    let needed = conversation.group_change_chunk().max(conversation.timer_chunk());
    let may_read = chunk_for_read(cx, conversation, needed);
    let plan = match read_history::plan(conversation, &caller.user, read) {
        Ok(Some(plan)) => plan,
        Ok(None) => {
            let page = HistoryPage { conversation: id, entries: Vec::new(), more: false };
            return answer_caller(cx, &caller, Answer::HistoryPage(page), may_read);
        }
        Err(code) => return refuse_by_state(cx, &caller, code, seen),
    };
    let names = match &state.participants {
        Participants::Direct { names, .. } => Some(names.clone()),
        Participants::Group { .. } => None,
    };
    let (from, to) = if plan.is_ascending { (plan.first, plan.end) } else { (plan.end, plan.first) };
    let rows = RowRange {
        vnode,
        table: Table::Messages,
        keys: rows::message_key(id, from)..rows::message_key(id, Seq(to.0.saturating_add(1))),
        direction: if plan.is_ascending { Direction::Forward } else { Direction::Backward },
        count: plan.limit,
        first: Some(plan.first.0),
    };
    read_page(vnodes, cx, caller, rows, PageKind::History { plan, conversation: id, names, may_read });
}
