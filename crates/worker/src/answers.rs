//! Sends answers and refusals of requests. Each is sent only after all state on which it is based is committed.
//! The exception is Accepted, which does not wait for the commit of its message.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, ConnectionId, ConversationPage, Request, RequestId};
use iris_types::{ConversationSummary, ConversationTitle, ErrorCode, MembershipStatus, Policy, Refusal};
use iris_vnode::ChunkNumber;
use iris_vnode::conversation::Conversation;

use crate::admin::{AdminAnswer, AdminId};
use crate::commands::{Caller, UserCommand};
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::regions::cells::state::{TwinStream, is_stand_in};
use crate::routing::{send_reply, take_for_user};
use crate::tasks::{Effect, Task};

pub(crate) fn refuse_attach(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    session: ConnectionId,
    code: ErrorCode,
    chunk: ChunkNumber,
) {
    vnodes.attaching.remove(&session);
    refuse_session(cx, session, RequestId(0), Refusal::new(code), chunk);
}

pub(crate) fn refuse_user_command(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    command: UserCommand,
    code: ErrorCode,
) {
    match command {
        UserCommand::Attach { session, .. } => {
            refuse_attach(vnodes, cx, session, code, ChunkNumber::default())
        }
        // The device logs in again.
        UserCommand::Register { session, .. } => {
            vnodes.attaching.remove(&session);
            cx.push_output(Output::Close { session, code });
        }
        // Typing notices have no request id and get no answer.
        UserCommand::Request { request: Request::Typing { .. }, .. } => {}
        UserCommand::Request { caller, .. } => refuse(cx, &caller, code, ChunkNumber::default()),
        UserCommand::Admin { id, .. } => {
            answer_admin(cx, id, AdminAnswer::Refused(code.into()));
        }
        // A list of groups would be read from the rows that this cell has, although it may not be the home.
        UserCommand::PassOn { message, .. } if let Ephemeral::Admin { reply_to, .. } = *message => {
            let answer =
                Ephemeral::AdminAnswer { number: reply_to.number, answer: AdminAnswer::Refused(code.into()) };
            after_commit(cx, ChunkNumber::default(), Effect::Reply(reply_to, Box::new(answer)));
        }
        // The message is refused in the way of its kind, for the same reason.
        UserCommand::PassOn { message, .. } => take_for_user(cx, message),
        UserCommand::CheckRecipient { reply_to, .. }
        | UserCommand::CheckColleague { reply_to, .. }
        | UserCommand::Locate { reply_to } => {
            answer_relayed(
                cx,
                reply_to,
                Answer::Refused { refusal: code.into(), server_time: cx.clocks.now },
            );
        }
        // No caller waits for these: watches are renewed, unanswered queries are refused after a while, and permits are
        // requested again.
        UserCommand::AskPresence(_) | UserCommand::ShowPresence(_) | UserCommand::Permits { .. } => {}
        // A notification is not worth waiting for, and none may come from a user who is blocked.
        UserCommand::Notify(_) => {}
    }
}

/// Drops a command of a user whose vnode is being released. The edge or vnode that sent it repeats it at the next
/// owner. An admin command is refused with `unavailable`.
pub(crate) fn drop_user_command(vnodes: &mut Vnodes, cx: &mut Context, command: UserCommand) {
    match command {
        UserCommand::Attach { session, .. } | UserCommand::Register { session, .. } => {
            vnodes.attaching.remove(&session);
        }
        UserCommand::Request { .. }
        | UserCommand::CheckRecipient { .. }
        | UserCommand::CheckColleague { .. }
        | UserCommand::Locate { .. }
        | UserCommand::PassOn { .. } => {}
        command => refuse_user_command(vnodes, cx, command, ErrorCode::Unavailable),
    }
}

/// Runs an effect once the chunk is committed, or immediately if it is committed already.
#[inline]
pub(crate) fn after_commit(cx: &mut Context, chunk: ChunkNumber, effect: Effect) {
    if chunk >= cx.log.open_chunk_number() {
        cx.log.cadence.note_work(cx.clocks.mono);
    }
    match cx.log.effects_after(chunk) {
        Some(effects) => effects.push(effect),
        None => run_soon(cx, effect),
    }
}

fn run_soon(cx: &mut Context, effect: Effect) {
    match effect {
        // An answer is sent immediately, so that no later output for the same connection overtakes it.
        Effect::Answer { session, id, answer } => send_answer(cx, session, id, answer),
        effect => cx.tasks.push_back(Task::Run(Box::new(effect))),
    }
}

pub(crate) fn refuse(cx: &mut Context, caller: &Caller, refusal: impl Into<Refusal>, chunk: ChunkNumber) {
    refuse_session(cx, caller.session, caller.id, refusal.into(), chunk);
}

pub(crate) fn refuse_session(
    cx: &mut Context,
    session: ConnectionId,
    id: RequestId,
    refusal: Refusal,
    chunk: ChunkNumber,
) {
    cx.statistics.refusals += 1;
    let answer = Answer::Refused { refusal, server_time: cx.clocks.now };
    after_commit(cx, chunk, Effect::Answer { session, id, answer });
}

pub(crate) fn answer_caller(cx: &mut Context, caller: &Caller, answer: Answer, chunk: ChunkNumber) {
    after_commit(cx, chunk, Effect::Answer { session: caller.session, id: caller.id, answer });
}

/// Sends an answer without waiting for a commit, so the state on which it is based must be committed already. The
/// answer goes to the session or, if another worker has passed the request on, back to that worker.
pub(crate) fn send_answer(cx: &mut Context, session: ConnectionId, id: RequestId, answer: Answer) {
    if is_stand_in(session) {
        answer_stand_in(cx, session, id, answer);
    } else {
        cx.push_output(Output::Answer { session, id, answer });
    }
}

#[cold]
fn answer_stand_in(cx: &mut Context, session: ConnectionId, id: RequestId, answer: Answer) {
    match (ReplyTo::behind(session), TwinStream::behind(session), answer) {
        (Some(reply_to), _, answer) if id == ReplyTo::CLIENT_REQUEST => {
            send_reply(cx, reply_to, Ephemeral::Answer { number: reply_to.number, answer: Box::new(answer) });
        }
        (Some(reply_to), _, answer) => answer_relayed(cx, reply_to, answer),
        (None, Some(stream), Answer::Refused { refusal, .. }) => {
            cx.tasks.push_back(Task::QueuedRefused(stream, refusal.code))
        }
        // The result of a queued message is committed with its decision.
        (None, ..) => {}
    }
}

/// Refuses a request, but sends the refusal only after the next commit, which proves that this worker's log is not
/// sealed. Otherwise a worker that has lost its vnodes without noticing could refuse a valid request because of
/// outdated state.
pub(crate) fn refuse_after_ownership_check(cx: &mut Context, caller: &Caller, refusal: Refusal) {
    let chunk = prove_ownership(cx);
    refuse(cx, caller, refusal, chunk);
}

/// Returns a chunk that is appended after this call, even if it has no events. Its commit proves that no other worker
/// had taken over this worker's vnodes at the time of the call.
pub(crate) fn prove_ownership(cx: &mut Context) -> ChunkNumber {
    let chunk = cx.log.open_chunk(&cx.config.limits);
    cx.log.force(cx.clocks.mono);
    chunk
}

/// Returns `true` if the messages and reads of a conversation have to be linearizable.
pub(crate) fn is_critical(cx: &Context, conversation: &Conversation) -> bool {
    match conversation.group() {
        Some(group) => group.info.policy.allows(Policy::CRITICAL),
        None => cx.config.limits.critical_direct_conversations,
    }
}

/// Returns the chunk after whose commit an answer that reports the state of a conversation may leave. This is `seen`,
/// the last chunk whose changes the answer contains. For a critical conversation it is a later chunk that proves the
/// ownership, because a worker that was replaced without noticing has an old state.
pub(crate) fn chunk_for_read(
    cx: &mut Context,
    conversation: &Conversation,
    seen: ChunkNumber,
) -> ChunkNumber {
    if !is_critical(cx, conversation) || is_planted(Bug::CriticalReadUnproven) {
        return seen;
    }
    cx.log.critical_reads += 1;
    prove_ownership(cx)
}

/// Refuses a request. If `code` depends on the state of a conversation, which a new owner may have changed, the
/// refusal waits until a commit shows that this worker's log is not sealed. Otherwise it waits for the commit of
/// `seen`, the last chunk whose changes the decision has used.
pub(crate) fn refuse_by_state(cx: &mut Context, caller: &Caller, code: ErrorCode, seen: ChunkNumber) {
    let is_by_state = matches!(
        code,
        ErrorCode::NotMember
            | ErrorCode::GroupFull
            | ErrorCode::NotAllowed
            | ErrorCode::UnknownMember
            | ErrorCode::UnknownUser
            | ErrorCode::NotAccepted
            | ErrorCode::UnknownConversation
            | ErrorCode::KeysChanged
            | ErrorCode::EncryptionRequired
    );
    if is_by_state {
        refuse_after_ownership_check(cx, caller, Refusal::new(code));
    } else {
        refuse(cx, caller, code, seen);
    }
}

/// Sends the answer to an admin command to the operator, or to the worker that has passed the command on.
pub(crate) fn answer_admin(cx: &mut Context, id: AdminId, answer: AdminAnswer) {
    match cx.relays.finish(id) {
        Some(reply_to) => {
            send_reply(cx, reply_to, Ephemeral::AdminAnswer { number: reply_to.number, answer })
        }
        None => cx.push_output(Output::Admin { id, answer }),
    }
}

/// Sends the answer to a request for receipts, a command about groups or the check of a recipient back to the worker that
/// has asked.
fn answer_relayed(cx: &mut Context, reply_to: ReplyTo, answer: Answer) {
    let number = reply_to.number;
    let answer = match answer {
        Answer::Receipts(page) => Ok(page),
        Answer::Refused { refusal, .. } => Err(refusal),
        Answer::Sent(sent) => {
            let answer = AdminAnswer::Sent { at: sent.sent_at };
            return send_reply(cx, reply_to, Ephemeral::AdminAnswer { number, answer });
        }
        Answer::Done => {
            return send_reply(cx, reply_to, Ephemeral::AdminAnswer { number, answer: AdminAnswer::Done });
        }
        Answer::Conversations(page) => {
            return send_reply(cx, reply_to, Ephemeral::AdminAnswer { number, answer: groups_of(&page) });
        }
        _ => return cx.defect("an answer of the wrong kind to a relayed request"),
    };
    send_reply(cx, reply_to, Ephemeral::ReceiptsAnswer { number, answer });
}

fn groups_of(page: &ConversationPage) -> AdminAnswer {
    let is_present = |item: &&ConversationSummary| {
        matches!(item.with, ConversationTitle::Group(_)) && item.standing != MembershipStatus::Gone
    };
    let groups = page.items.iter().filter(is_present).map(|item| item.conversation).collect();
    let other = |item: &ConversationSummary| match &item.with {
        ConversationTitle::User(other) => Some(other.clone()),
        ConversationTitle::Group(_) => None,
    };
    AdminAnswer::Groups {
        groups,
        others: page.items.iter().filter_map(other).collect(),
        next: page.items.last().filter(|_| page.more).map(|item| item.conversation),
    }
}
