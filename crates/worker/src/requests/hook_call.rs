//! Reads, removes and takes over the webhooks of a group for an operator.

use iris_types::Target;
use iris_types::hook::notice_author;
use iris_types::request::Answer;
use iris_vnode::account::AccountAnswer;
use iris_vnode::change_group::Decision;
use iris_vnode::hooks::{self, HookAction, HookCall};
use iris_vnode::send_message::DedupLookup;

use crate::admin::AdminAnswer;
use crate::answers::{after_commit, answer_caller, prove_ownership, refuse_by_state};
use crate::commands::enqueue::{conversation_change, conversation_command};
use crate::commands::{Caller, ConversationCommand};
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::log::commit::commit;
use crate::memory::refs::ConversationRef;
use crate::memory::vnodes::Vnodes;
use crate::requests::change_group::act_on_change;
use crate::requests::hooks::report_removal;
use crate::tasks::Effect;

pub(crate) fn queue_hook_call(vnodes: &mut Vnodes, cx: &mut Context, caller: Caller, call: HookCall) {
    let target = Target::Group(call.group);
    let caller = Caller { user: notice_author(), ..caller };
    if call.action == HookAction::Read {
        conversation_command(vnodes, cx, caller, &target, ConversationCommand::OperateHooks(call));
    } else {
        conversation_change(vnodes, cx, caller, &target, ConversationCommand::OperateHooks(call));
    }
}

pub(crate) fn run_hook_call(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    action: HookAction,
    lookups: &DedupLookup,
) {
    let state = vnodes.conversations.get_mut(slot);
    let loaded = state.and_then(|state| Some((state.vnode, state.conversation.as_mut()?)));
    let (Some((vnode, conversation)), Some(reply_to)) = (loaded, ReplyTo::behind(caller.session)) else {
        return cx.defect("a call about the webhooks of a group that is not loaded, or for no operator");
    };
    match action {
        HookAction::Read => match hooks::details(conversation) {
            Ok((title, hooks)) => {
                let Some(id) = cx.relays.run_for(reply_to) else { return }; // The answer to the same command waits for a commit.
                let answer = AdminAnswer::Account(Box::new(AccountAnswer::Hooks { title, hooks }));
                after_commit(cx, conversation.last_change, Effect::Admin { id, answer });
            }
            Err(code) => refuse_by_state(cx, caller, code, conversation.last_change),
        },
        HookAction::Remove { name, id } => {
            let times = (cx.clocks.now, cx.log.open_chunk(&cx.config.limits));
            let hash = hooks::hash_of(conversation, &name);
            let decision = hooks::remove(conversation, &name, id, lookups, times);
            if let (Decision::New(_), Some(hash)) = (&decision, hash) {
                report_removal(cx, conversation.id, hash, times);
            }
            act_on_change(vnodes, cx, slot, caller, decision);
        }
        HookAction::TakeOver { name } => {
            let chunk = cx.log.open_chunk(&cx.config.limits);
            if let Some(event) = hooks::take_over(conversation, &name, chunk) {
                commit(vnodes, cx, vnode, event, None);
            }
            let after = prove_ownership(cx);
            answer_caller(cx, caller, Answer::Done, after);
        }
    }
}
