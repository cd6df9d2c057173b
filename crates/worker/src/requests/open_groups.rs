//! The parts of open groups that are no ordinary change of a group: the check of a colleague, the description for those
//! outside, and the closing that a restore has undone.

use iris_server_limits::{JOINS_BURST, JOINS_PER_MINUTE};
use iris_types::hook::notice_author;
use iris_types::request::{Answer, RequestId};
use iris_types::{ConversationId, ErrorCode, Timestamp};
use iris_vnode::account::AccountAnswer;
use iris_vnode::revocation::{Revocation, Revoked};
use iris_vnode::token_bucket::Rate;
use iris_vnode::{ChunkNumber, open_group};

use crate::admin::AdminAnswer;
use crate::answers::{after_commit, answer_caller, prove_ownership};
use crate::commands::Caller;
use crate::context::Context;
use crate::ephemeral::ReplyTo;
use crate::log::commit::commit;
use crate::memory::refs::{ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::tasks::Effect;

const JOIN_RATE: Rate = Rate { per_minute: JOINS_PER_MINUTE, burst: JOINS_BURST };

/// Tells the vnode of a group if the user in `slot` is a colleague. The user's own requests to join are counted here.
pub(crate) fn answer_colleague_check(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    reply_to: ReplyTo,
    is_own_request: bool,
) {
    let Some(user) = vnodes.users.get_mut(slot) else {
        return cx.defect("a check of a colleague who is not in memory");
    };
    let account = user.state.as_ref().and_then(|state| state.account.as_ref());
    let refusal = if !account.is_some_and(|account| account.is_colleague()) {
        Some(ErrorCode::NotAllowed)
    } else if is_own_request && user.joins.take(1, JOIN_RATE, cx.clocks.mono) == 0 {
        Some(ErrorCode::RateLimited)
    } else {
        None
    };
    let answer = refusal
        .map_or(Answer::Done, |code| Answer::Refused { refusal: code.into(), server_time: cx.clocks.now });
    // A new owner of the vnode may have decided otherwise.
    let after = prove_ownership(cx);
    after_commit(cx, after, Effect::Answer { session: reply_to.stand_in(), id: RequestId(0), answer });
}

/// Describes an open group to the caller, who need not be in it.
pub(crate) fn run_read_open_group(vnodes: &Vnodes, cx: &mut Context, slot: ConversationRef, caller: &Caller) {
    let conversation = vnodes.conversations.get(slot).and_then(|state| state.conversation.as_ref());
    let (Some(conversation), Some(reply_to)) = (conversation, ReplyTo::behind(caller.session)) else {
        return cx.defect("the description of a group that is not loaded, or for no relay");
    };
    let Some(id) = cx.relays.run_for(reply_to) else { return }; // The answer to the same command waits for a commit.
    let group = open_group::describe(conversation, &caller.user, cx.config.limits.group_members_max);
    let answer = AdminAnswer::Account(Box::new(AccountAnswer::OpenGroup(group)));
    after_commit(cx, conversation.last_change, Effect::Admin { id, answer });
}

/// Reports the closing of a group once `chunk` is committed, so that a restore does not open the group again.
pub(crate) fn report_closing(cx: &mut Context, group: ConversationId, at: Timestamp, chunk: ChunkNumber) {
    let revocation = Revocation { user: notice_author(), at, revoked: Revoked::OpenGroup(group) };
    after_commit(cx, chunk, Effect::Revoked(Box::new(revocation)));
}

/// Closes a group again after a restore.
pub(crate) fn close_again(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    closed_at: Timestamp,
) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let state = vnodes.conversations.get_mut(slot);
    let Some((vnode, conversation)) =
        state.and_then(|state| Some((state.vnode, state.conversation.as_mut()?)))
    else {
        return cx.defect("the closing of a group that is not loaded");
    };
    if let Some(event) = open_group::close_again(conversation, closed_at, chunk) {
        commit(vnodes, cx, vnode, event, None);
    }
    let after = prove_ownership(cx);
    answer_caller(cx, caller, Answer::Done, after);
}
