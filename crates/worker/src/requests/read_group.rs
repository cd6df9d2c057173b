//! Handles the request for a summary of a group: its title, policy and number of members.

use iris_types::request::Answer;
use iris_types::{ConversationId, ErrorCode, Target, UserId};
use iris_vnode::account::{AccountAnswer, GroupOverview};
use iris_vnode::{ChunkNumber, read_group};

use crate::admin::AdminAnswer;
use crate::answers::{after_commit, answer_caller, chunk_for_read, refuse, refuse_by_state};
use crate::commands::enqueue::conversation_command;
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

pub(crate) fn read_group(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, group: ConversationId) {
    conversation_command(vnodes, cx, caller, &Target::Group(group), ConversationCommand::ReadGroup);
}

pub(crate) fn run_read_group(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, caller: &Caller) {
    let Some(conversation) = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref())
    else {
        return refuse(cx, caller, iris_types::ErrorCode::Unavailable, ChunkNumber::default());
    };
    let seen = chunk_for_read(cx, conversation, conversation.group_change_chunk());
    match read_group::summary(conversation, &caller.user) {
        Ok(summary) => answer_caller(cx, caller, Answer::Group(summary), seen),
        Err(code) => refuse_by_state(cx, caller, code, seen),
    }
}

/// Answers an operator's request for the title and members of a group.
pub(crate) fn run_overview(
    vnodes: &Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    after: Option<&UserId>,
) {
    let conversation = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref());
    let (Some(conversation), Some(reply_to)) = (conversation, ReplyTo::behind(caller.session)) else {
        return cx.defect("an overview of a group that is not loaded, or for no operator");
    };
    let Some(group) = conversation.group() else {
        return refuse_by_state(cx, caller, ErrorCode::UnknownConversation, conversation.last_change);
    };
    let Some(id) = cx.relays.run_for(reply_to) else { return }; // The answer to the same command waits for a commit.
    let answer = AdminAnswer::Account(Box::new(AccountAnswer::Group(GroupOverview::of(group, after))));
    after_commit(cx, conversation.group_change_chunk(), Effect::Admin { id, answer });
}
