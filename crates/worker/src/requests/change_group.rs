//! Creates and changes groups: decides, commits, and delivers the change to all users concerned.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::Answer;
use iris_types::{
    ChangeGroup, ConversationId, CreateGroup, ErrorCode, Format, GroupChange, MessageId, Target, UserId,
};
use iris_vnode::change_group::{DecidedChange, Decision};
use iris_vnode::send_message::DedupLookup;
use iris_vnode::{ChunkNumber, Event, change_group, create_group, open_group};

use crate::admission::send_quota::consume_quota;
use crate::answers::{answer_caller, chunk_for_read, refuse, refuse_by_state};
use crate::commands::enqueue::conversation_change;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::delivery::group::deliver_group_message;
use crate::delivery::inbox::push_entry;
use crate::key_log::put::key_log_position;
use crate::log::commit::commit;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::requests::open_groups::report_closing;

pub(crate) fn create_group(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, create: CreateGroup) {
    let group = ConversationId::group(&caller.user, create.id);
    conversation_change(vnodes, cx, caller, &Target::Group(group), ConversationCommand::Create(create));
}

pub(crate) fn change_group(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, change: ChangeGroup) {
    if change.change.is_of_open_groups() && cx.format < Format::OPEN_GROUPS {
        return refuse(cx, &caller, ErrorCode::UnknownOpcode, ChunkNumber::default());
    }
    let target = Target::Group(change.group);
    conversation_change(vnodes, cx, caller, &target, ConversationCommand::Change(change));
}

pub(crate) fn decide_creation(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    create: &CreateGroup,
    lookups: DedupLookup,
) {
    let times = (cx.clocks.now, cx.log.open_chunk(&cx.config.limits));
    let members_max = cx.config.limits.group_members_max;
    let state = vnodes.conversations.get_mut(slot);
    let Some(conversation) = state.and_then(|state| state.conversation.as_mut()) else {
        return cx.defect("the creation of a group that is not loaded");
    };
    let decision = create_group::decide(conversation, &caller.user, create, members_max, lookups, times);
    act_on_change(vnodes, cx, slot, caller, decision);
}

pub(crate) fn decide_change(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    change: &ChangeGroup,
    lookups: DedupLookup,
) {
    let times = (cx.clocks.now, cx.log.open_chunk(&cx.config.limits));
    let members_max = cx.config.limits.group_members_max;
    let state = vnodes.conversations.get_mut(slot);
    let Some(conversation) = state.and_then(|state| state.conversation.as_mut()) else {
        return cx.defect("a change of a group that is not loaded");
    };
    let open_since = |conversation: &iris_vnode::Conversation| {
        conversation.group().filter(|group| group.info.policy.is_open()).map(|group| group.info.opened_at)
    };
    let opened_at = open_since(conversation);
    let is_for_default_group = change.change == GroupChange::Join && caller.is_operator();
    let decide = if is_for_default_group { open_group::join_once } else { change_group::decide };
    let decision = decide(conversation, &caller.user, change, members_max, lookups, times);
    if let (Some(opened_at), None) = (opened_at, open_since(conversation)) {
        let (now, chunk) = times;
        report_closing(cx, change.group, now.max(opened_at), chunk);
    }
    act_on_change(vnodes, cx, slot, caller, decision);
}

/// Decides an operator's request to replace the caller, a group's owner, by `successor`.
pub(crate) fn decide_hand_over(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    (id, successor): (MessageId, &UserId),
    lookups: DedupLookup,
) {
    let times = (cx.clocks.now, cx.log.open_chunk(&cx.config.limits));
    let state = vnodes.conversations.get_mut(slot);
    let Some(conversation) = state.and_then(|state| state.conversation.as_mut()) else {
        return cx.defect("a new owner of a group that is not loaded");
    };
    let decision = change_group::hand_over(conversation, (&caller.user, successor), id, lookups, times);
    act_on_change(vnodes, cx, slot, caller, decision);
}

pub(crate) fn act_on_change(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    decision: Decision,
) {
    match decision {
        Decision::New(changed) => {
            let answer = Answer::Sent(changed.sent);
            commit_change(vnodes, cx, slot, caller, changed, answer);
        }
        Decision::Duplicate { sent, after } => {
            cx.statistics.duplicates += 1;
            answer_caller(cx, caller, Answer::Sent(sent), after);
        }
        Decision::Nothing { after } => {
            let conversation = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref());
            let after = conversation.map_or(after, |conversation| chunk_for_read(cx, conversation, after));
            answer_caller(cx, caller, Answer::Done, after);
        }
        Decision::Refused { code, after } => refuse_by_state(cx, caller, code, after),
    }
}

/// Commits and delivers a change, and gives the caller `answer` after that.
pub(crate) fn commit_change(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    changed: DecidedChange,
    answer: Answer,
) {
    let Some(vnode) = vnodes.conversations.get(slot).map(|state| state.vnode) else {
        return cx.defect("a change of a group that is not in memory");
    };
    let DecidedChange { event, events, recipients, .. } = changed;
    let chunk = cx.log.open_chunk_number();
    cx.statistics.sends += 1;
    cx.log.note_arrival(caller.arrived);
    consume_quota(vnodes, cx, &caller.user, 0);
    let delivered = deliver_group_message(vnodes, cx, slot, None, event, Some(recipients), chunk);
    for event in events {
        let is_left_out = matches!(event, Event::Member { .. }) && is_planted(Bug::MemberNotStored);
        if !is_left_out {
            let position = key_log_position(slot, &event);
            commit(vnodes, cx, vnode, event, position);
        }
    }
    answer_caller(cx, caller, answer, chunk);
    for delivered in delivered {
        push_entry(cx, delivered, None, chunk);
    }
}
