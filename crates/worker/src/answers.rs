//! Sends answers and refusals of requests. Each is sent only after all state on which it is based is committed.
//! The exception is Accepted, which does not wait for the commit of its message.

use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, ConnectionId, Request, RequestId};
use iris_types::{ErrorCode, Policy, Refusal, VnodeId};
use iris_vnode::ChunkNumber;
use iris_vnode::conversation::Conversation;

use crate::admin::AdminAnswer;
use crate::commands::{Caller, UserCommand};
use crate::config::WorkerIndex;
use crate::context::Context;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::peer_messages::WorkerMessage;
use crate::regions::cells::state::{TwinStream, is_stand_in};
use crate::tasks::{Effect, Task};

pub(crate) fn refuse_attach(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    session: ConnectionId,
    code: ErrorCode,
    chunk: ChunkNumber,
) {
    vnodes.attaching.remove(&session);
    cx.refuse_session(session, RequestId(0), Refusal::new(code), chunk);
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
        UserCommand::Request { caller, .. } => cx.refuse(&caller, code, ChunkNumber::default()),
        UserCommand::Admin { id, .. } => {
            cx.answer_admin(id, AdminAnswer::Refused(code.into()));
        }
        // A list of groups would be read from the rows that this cell has, although it may not be the home.
        UserCommand::PassOn { message, .. } if let Ephemeral::Admin { reply_to, .. } = *message => {
            let answer =
                Ephemeral::AdminAnswer { number: reply_to.number, answer: AdminAnswer::Refused(code.into()) };
            cx.after_commit(ChunkNumber::default(), Effect::Reply(reply_to, Box::new(answer)));
        }
        // The message is refused in the way of its kind, for the same reason.
        UserCommand::PassOn { message, .. } => cx.take_for_user(message),
        UserCommand::CheckRecipient { reply_to } | UserCommand::Locate { reply_to } => {
            cx.answer_relayed(reply_to, Answer::Refused { refusal: code.into(), server_time: cx.now });
        }
        // No caller waits for these: watches are renewed, unanswered queries are refused after a while, and permits are
        // requested again.
        UserCommand::AskPresence(_) | UserCommand::ShowPresence(_) | UserCommand::Permits { .. } => {}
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
        | UserCommand::Locate { .. }
        | UserCommand::PassOn { .. } => {}
        command => refuse_user_command(vnodes, cx, command, ErrorCode::Unavailable),
    }
}

impl Context {
    /// Runs an effect once the chunk is committed, or immediately if it is committed already.
    pub(crate) fn after_commit(&mut self, chunk: ChunkNumber, effect: Effect) {
        match self.log.effects_after(chunk) {
            Some(effects) => effects.push(effect),
            // An answer is sent immediately, so that no later output for the same connection overtakes it.
            None => match effect {
                Effect::Answer { session, id, answer } => self.send_answer(session, id, answer),
                effect => self.tasks.push_back(Task::Run(Box::new(effect))),
            },
        }
    }

    pub(crate) fn refuse(&mut self, caller: &Caller, refusal: impl Into<Refusal>, chunk: ChunkNumber) {
        self.refuse_session(caller.session, caller.id, refusal.into(), chunk);
    }

    pub(crate) fn refuse_session(
        &mut self,
        session: ConnectionId,
        id: RequestId,
        refusal: Refusal,
        chunk: ChunkNumber,
    ) {
        self.statistics.refusals += 1;
        let answer = Answer::Refused { refusal, server_time: self.now };
        self.after_commit(chunk, Effect::Answer { session, id, answer });
    }

    pub(crate) fn answer(&mut self, caller: &Caller, answer: Answer, chunk: ChunkNumber) {
        let (session, id) = (caller.session, caller.id);
        self.after_commit(chunk, Effect::Answer { session, id, answer });
    }

    /// Sends an answer without waiting for a commit, so the state on which it is based must be committed already. The
    /// answer goes to the session or, if another worker has passed the request on, back to that worker.
    pub(crate) fn send_answer(&mut self, session: ConnectionId, id: RequestId, answer: Answer) {
        if is_stand_in(session) {
            self.answer_stand_in(session, id, answer);
        } else {
            self.push_output(Output::Answer { session, id, answer });
        }
    }

    #[cold]
    fn answer_stand_in(&mut self, session: ConnectionId, id: RequestId, answer: Answer) {
        match (ReplyTo::behind(session), TwinStream::behind(session), answer) {
            (Some(reply_to), _, answer) if id == ReplyTo::CLIENT_REQUEST => {
                self.reply(reply_to, Ephemeral::Answer { number: reply_to.number, answer: Box::new(answer) });
            }
            (Some(reply_to), _, answer) => self.answer_relayed(reply_to, answer),
            (None, Some(stream), Answer::Refused { refusal, .. }) => {
                self.tasks.push_back(Task::QueuedRefused(stream, refusal.code))
            }
            // The result of a queued message is committed with its decision.
            (None, ..) => {}
        }
    }

    /// Sends an ephemeral message to the worker that owns `vnode`. The message is dropped if no owner is known.
    pub(crate) fn send_ephemeral(&mut self, vnode: VnodeId, ephemeral: Ephemeral) {
        if let Some(owner) = self.owners.of(vnode) {
            self.send_ephemeral_to(owner, ephemeral);
        }
    }

    pub(crate) fn send_ephemeral_to(&mut self, to: WorkerIndex, ephemeral: Ephemeral) {
        if to == self.config.index {
            self.tasks.push_back(Task::Take(Box::new(ephemeral)));
        } else {
            self.push_output(Output::ToWorker { to, message: WorkerMessage::Ephemeral(ephemeral) });
        }
    }

    /// Refuses a request, but sends the refusal only after the next commit, which proves that this worker's log is not
    /// sealed. Otherwise a worker that has lost its vnodes without noticing could refuse a valid request because of
    /// outdated state.
    pub(crate) fn refuse_after_ownership_check(&mut self, caller: &Caller, refusal: Refusal) {
        let chunk = self.prove_ownership();
        self.refuse(caller, refusal, chunk);
    }

    /// Returns a chunk that is appended after this call, even if it has no events. Its commit proves that no other worker
    /// had taken over this worker's vnodes at the time of the call.
    pub(crate) fn prove_ownership(&mut self) -> ChunkNumber {
        let chunk = self.log.open_chunk(&self.config.limits);
        self.log.force(self.mono);
        chunk
    }

    /// Returns `true` if the messages and reads of a conversation have to be linearizable.
    pub(crate) fn is_critical(&self, conversation: &Conversation) -> bool {
        match conversation.group() {
            Some(group) => group.info.policy.allows(Policy::CRITICAL),
            None => self.config.limits.critical_direct_conversations,
        }
    }

    /// Returns the chunk after whose commit an answer that reports the state of a conversation may leave. This is `seen`,
    /// the last chunk whose changes the answer contains. For a critical conversation it is a later chunk that proves the
    /// ownership, because a worker that was replaced without noticing has an old state.
    pub(crate) fn chunk_for_read(&mut self, conversation: &Conversation, seen: ChunkNumber) -> ChunkNumber {
        if !self.is_critical(conversation) || is_planted(Bug::CriticalReadUnproven) {
            return seen;
        }
        self.log.critical_reads += 1;
        self.prove_ownership()
    }

    /// Refuses a request. If `code` depends on the state of a conversation, which a new owner may have changed, the
    /// refusal waits until a commit shows that this worker's log is not sealed. Otherwise it waits for the commit of
    /// `seen`, the last chunk whose changes the decision has used.
    pub(crate) fn refuse_by_state(&mut self, caller: &Caller, code: ErrorCode, seen: ChunkNumber) {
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
            self.refuse_after_ownership_check(caller, Refusal::new(code));
        } else {
            self.refuse(caller, code, seen);
        }
    }
}
