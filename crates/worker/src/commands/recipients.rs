//! Asks the vnodes of a command's recipients if they exist and are not suspended. [`iris_vnode::recipients`] has the rules.
//! The new members of a group are also asked if they have blocked the command's author. Their own vnodes answer that, too, from
//! the flag that their devices show. A user who joins an open group is asked if they are a colleague instead. And before a
//! group is opened, the same wait lets the index of open groups get its row.
//!
//! The command waits at the head of its queue, so the order of messages is kept. Each question is a relay, which is
//! repeated if it is lost or its vnode moves.
//!
//! In a direct conversation, an answer also serves the author's other commands that were queued before the question. If each
//! took a round trip to another region, a long queue would outlast the time-outs of its senders, and their retries would
//! keep it full forever.

use std::collections::VecDeque;

use iris_server_limits::RECIPIENT_CHECKS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, RequestId};
use iris_types::{ChangeGroup, ConversationId, ErrorCode, Format, GroupChange, Refusal, UserId};
use iris_vnode::account::CellCall;
use iris_vnode::{Author, Conversation, Side, open_group, recipients};

use crate::answers::{after_commit, answer_caller, prove_ownership};
use crate::commands::{
    Caller, ConversationCommand, LookupResult, QueuedCommand, RecipientCheck, UserCommand,
};
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::loading::user_conversations::{find_block, wait_with};
use crate::log::commit::commit;
use crate::memory::refs::{ConversationKey, ConversationRef, UserRef};
use crate::memory::vnodes::Vnodes;
use crate::relays::send::relay_to_user;
use crate::relays::state::Origin;
use crate::requests::cell_call::relay_cell_call;
use crate::tasks::{Effect, Task};

/// Finds out if the first queued command is for a user who does not exist or is suspended: the result is `true` then.
pub(super) fn find_unknown_user(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
) -> LookupResult<bool> {
    let needs_check = vnodes.queued(slot, 0).is_some_and(|(state, front)| {
        state.conversation.as_ref().is_some_and(|loaded| {
            open_group_question(loaded, front).is_some() || !users_to_check(cx, loaded, front).is_empty()
        })
    });
    if needs_check { continue_check(vnodes, cx, slot) } else { LookupResult::Known(false) }
}

/// The question that a change of an open group needs answered.
enum OpenGroupQuestion<'a> {
    Colleague(&'a UserId),
    Index,
}

#[inline]
fn open_group_question<'a>(
    conversation: &Conversation,
    pending: &'a QueuedCommand,
) -> Option<OpenGroupQuestion<'a>> {
    let ConversationCommand::Change(ChangeGroup { change, .. }) = &pending.command else {
        return None; // Most commands are messages.
    };
    let group = conversation.group()?;
    if open_group::needs_index(group, &pending.caller.user, change) {
        return Some(OpenGroupQuestion::Index);
    }
    open_group::needed_colleague(group, &pending.caller.user, change).map(OpenGroupQuestion::Colleague)
}

#[inline]
fn users_to_check<'a>(
    cx: &Context,
    conversation: &'a Conversation,
    pending: &'a QueuedCommand,
) -> &'a [UserId] {
    let refuses_unknown = cx.config.limits.refuses_unknown_users;
    match (&pending.command, &pending.author) {
        (ConversationCommand::Send(send), _) if send.body.attributes().take_back.is_some() => &[],
        (ConversationCommand::Send(_) | ConversationCommand::PutKeyEvent(_), Author::Side(side)) => {
            recipients::to_check(conversation, *side, refuses_unknown).map_or(&[], std::slice::from_ref)
        }
        _ if !refuses_unknown && cx.format < Format::GROUP_BLOCKS => &[],
        (command @ ConversationCommand::Create(_), _) => command.new_members(),
        // A stranger's request is refused anyway, and must not make the group's messages wait.
        (command @ ConversationCommand::Change(_), Author::Member(author))
            if conversation.group().is_some_and(|group| group.role(author).is_some()) =>
        {
            command.new_members()
        }
        _ => &[],
    }
}

/// Asks the next users of the first queued command, or returns the result once all have answered or one has refused.
#[cold]
fn continue_check(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef) -> LookupResult<bool> {
    let queued = vnodes
        .conversations
        .get_mut(slot)
        .and_then(|state| Some((state.key, state.conversation.as_ref()?, state.queue.front_mut()?)));
    let Some((conversation, loaded, front)) = queued else {
        cx.defect("a check of recipients without its command");
        return LookupResult::Waiting;
    };
    let mut check = front.recipients.take().unwrap_or_default();
    check.is_unused_copy = false;
    let users = users_to_check(cx, loaded, front);
    if let Some(question) = open_group_question(loaded, front) {
        if !std::mem::replace(&mut check.is_for_open_group, true) && check.refusal.is_none() {
            check.unanswered = 1;
            check.first_later_command = cx.loading.next_pending;
            let origin = Origin::Command { conversation, number: front.number, place: 0 };
            match question {
                OpenGroupQuestion::Index => {
                    relay_cell_call(cx, origin, None, CellCall::IndexOpenGroup { group: loaded.id })
                }
                OpenGroupQuestion::Colleague(user) => {
                    let is_own_request = *user == front.caller.user && !front.caller.is_operator();
                    let question =
                        |reply_to| Ephemeral::CheckColleague { reply_to, user: user.clone(), is_own_request };
                    relay_to_user(cx, origin, user, question);
                }
            }
        }
    } else if check.unanswered == 0 && check.refusal.is_none() {
        let asks_block = matches!(front.author, Author::Member(_)) && cx.format >= Format::GROUP_BLOCKS;
        for (place, user) in users.iter().enumerate().skip(check.asked).take(RECIPIENT_CHECKS_MAX) {
            (check.asked, check.unanswered) = (check.asked + 1, check.unanswered + 1);
            check.first_later_command = cx.loading.next_pending;
            relay_to_user(
                cx,
                Origin::Command { conversation, number: front.number, place },
                user,
                |reply_to| {
                    let user = user.clone();
                    if asks_block {
                        Ephemeral::CheckNewMember { reply_to, user, by: front.caller.user.clone() }
                    } else {
                        Ephemeral::CheckRecipient { reply_to, user }
                    }
                },
            );
        }
    }
    let (refusal, unanswered, is_confirmed) = (check.refusal, check.unanswered, !check.has_unreadable);
    front.recipients = Some(check);
    let author = front.author.clone();
    match refusal {
        Some(ErrorCode::UnknownUser) => LookupResult::Known(true),
        Some(code) => LookupResult::Failed(code),
        None if unanswered > 0 => LookupResult::Waiting,
        None => {
            if let (Author::Side(side), true) = (author, is_confirmed) {
                commit_mark(vnodes, cx, slot, side.other(), false);
            }
            LookupResult::Known(false)
        }
    }
}

/// Answers the question of a conversation's vnode about the user in `slot`. `by` is the user who wants this one in a group.
pub(crate) fn answer_check(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    reply_to: ReplyTo,
    by: Option<UserId>,
) {
    let Some((user, state)) = vnodes.users.get(slot).and_then(|user| Some((user, user.state.as_ref()?)))
    else {
        return cx.defect("a check of a recipient who is not loaded");
    };
    let is_reachable = recipients::is_reachable(state);
    let mut seen = state.devices_last_change;
    let mut refusal = (!is_reachable).then_some(ErrorCode::UnknownUser);
    if let Some(pair) = by.as_ref().map(|by| ConversationId::direct(&user.user, by)) {
        let Some(block) = find_block(vnodes, cx, slot, pair) else {
            return wait_with(vnodes, cx, slot, pair, UserCommand::CheckRecipient { reply_to, by });
        };
        seen = seen.max(block.last_change);
        if block.is_on && !is_planted(Bug::BlockIgnoredInGroups) {
            refusal = Some(ErrorCode::NotAccepted);
        }
    }
    let (answer, after) = if let Some(code) = refusal {
        // The refusal is final, so it must not come from a worker that has lost the vnode without noticing.
        (Answer::Refused { refusal: code.into(), server_time: cx.clocks.now }, prove_ownership(cx))
    } else {
        // This answer overrules a suspension or a block, which a new owner of the vnode may have decided. A full disk would
        // commit no proof.
        let needs_proof = cx.lifecycle.is_member && !cx.admission.is_disk_full;
        (Answer::Done, if needs_proof { prove_ownership(cx) } else { seen })
    };
    after_commit(cx, after, Effect::Answer { session: reply_to.stand_in(), id: RequestId(0), answer });
}

/// Stores the answer of a recipient's vnode in the queued command with `number`, and resumes the conversation's queue.
pub(crate) fn recipient_checked(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    (conversation, number): (ConversationKey, u64),
    place: usize,
    result: Result<(), Refusal>,
) {
    let slot = vnodes.conversation_index.get(&conversation).copied();
    let front = slot.and_then(|slot| vnodes.conversations.get_mut(slot)?.queue.front_mut());
    // The command was refused, or its vnode was released.
    let (Some(slot), Some(front)) = (slot, front.filter(|front| front.number == number)) else { return };
    let new_member = front.command.new_members().get(place);
    let Some(check) = front.recipients.as_mut() else { return }; // The command has asked nobody.
    check.unanswered = check.unanswered.saturating_sub(1);
    match result.map_err(|refusal| refusal.code) {
        Ok(()) => {}
        Err(code) if check.is_for_open_group => check.refusal = Some(code),
        Err(ErrorCode::NotAccepted) => check.blockers.extend(new_member.cloned()),
        // Such a server has asked only for the sake of blocks.
        Err(ErrorCode::UnknownUser) if new_member.is_some() && !cx.config.limits.refuses_unknown_users => {}
        // The message is accepted, and parked until the rows of its recipient can be read.
        Err(ErrorCode::DataCorrupt) => check.has_unreadable = true,
        Err(code) => check.refusal = Some(code),
    }
    let check = RecipientCheck { blockers: Vec::new(), ..**check };
    if let Some(state) = vnodes.conversations.get_mut(slot) {
        share_answer(&mut state.queue, &check);
    }
    cx.tasks.push_back(Task::RunCommands(slot));
}

/// Copies the answered `check` of a queue's first command to the other commands for which it is valid.
fn share_answer(queue: &mut VecDeque<QueuedCommand>, check: &RecipientCheck) {
    let mut commands = queue.iter_mut().take_while(|command| command.number < check.first_later_command);
    // The commands of a group ask about different users, so they share only a time-out, after which clients retry.
    let is_valid = |first: &&mut QueuedCommand| {
        matches!(first.author, Author::Side(_)) || check.refusal == Some(ErrorCode::Unavailable)
    };
    let Some(first) = commands.next().filter(is_valid) else { return }; // Each command asks for itself.
    for command in commands.filter(|command| command.author == first.author) {
        command.recipients = Some(Box::new(RecipientCheck { is_unused_copy: true, ..check.clone() }));
    }
}

impl ConversationCommand {
    /// Returns the users whom the command puts into a group, as members or as invited ones.
    fn new_members(&self) -> &[UserId] {
        match self {
            Self::Create(create) => &create.members,
            Self::Change(ChangeGroup {
                change: GroupChange::Add(user) | GroupChange::Invite(user), ..
            }) => std::slice::from_ref(user),
            _ => &[],
        }
    }
}

impl QueuedCommand {
    /// Returns the new members of a group who have blocked the author of this command.
    pub(super) fn blockers(&self) -> Vec<UserId> {
        self.recipients.as_ref().map_or_else(Vec::new, |check| check.blockers.clone())
    }

    /// Returns the check of recipients on which the decision of this command depends, if there is one.
    pub(super) fn recipient_check(&self) -> Option<&RecipientCheck> {
        self.recipients.as_deref().filter(|check| !check.is_unused_copy)
    }
}

/// Records in a direct conversation that the caller is suspended.
pub(super) fn mark_suspended(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: ConversationRef,
    caller: &Caller,
    author: &Author,
) {
    let Author::Side(side) = author else { return cx.defect("the mark of a suspension in a group") };
    commit_mark(vnodes, cx, slot, *side, true);
    let chunk = prove_ownership(cx);
    answer_caller(cx, caller, Answer::Done, chunk);
}

fn commit_mark(vnodes: &mut Vnodes, cx: &mut Context, slot: ConversationRef, member: Side, on: bool) {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    let marked = vnodes.conversations.get_mut(slot).and_then(|state| {
        Some((state.vnode, recipients::mark(state.conversation.as_mut()?, member, on, chunk)?))
    });
    if let Some((vnode, event)) = marked {
        commit(vnodes, cx, vnode, event, None);
    }
}
