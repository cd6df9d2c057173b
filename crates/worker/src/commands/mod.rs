//! Commands: requests and internal work for a user or a conversation, kept until all state that they need is loaded.

pub(crate) mod enqueue;
pub(crate) mod ids;
pub(crate) mod queue;
pub(crate) mod recipients;
pub(crate) mod run;

use iris_types::files::{CreateFile, OpenFile};
use iris_types::hook::{ChangeHook, HookHash};
use iris_types::keys::{PutKeyEvent, PutKeyEventPart, ReadKeyEvent, ReadKeyLog};
use iris_types::request::{
    BlockUser, ConnectionId, Login, ReadHistory, ReadReceipts, ReadRoster, Registration, Request, RequestId,
    SendMessage,
};
use iris_types::{
    ChangeGroup, CreateGroup, DeviceId, ErrorCode, GroupChange, MessageId, Monotonic, PresenceTarget,
    Timestamp, UserId, VnodeId,
};
use iris_vnode::Author;
use iris_vnode::message_ids::IdUse;
use iris_vnode::picture::PictureCall;
use iris_vnode::read_roster::RosterPart;
use iris_vnode::removal::RemovalTarget;

use crate::admin::{AdminCommand, AdminId};
use crate::calls::isolation::ADMIN;
use crate::config::WorkerIndex;
use crate::ephemeral::{Ephemeral, PresenceQueryItem, ReplyTo, WatchPresence};
use crate::files::state::{Collection, FileCommand};
use crate::memory::refs::{ConversationKey, NeededRows, UserRef};
use crate::output::Arrival;
use crate::regions::cells::state::TwinStream;

/// A user's request for the presence of the user `watched`. The asking user's vnode checks the request, and then passes
/// it to the vnode of `watched`. `lookup` identifies a one-time query, and is `None` for a watch.
#[derive(Debug)]
pub(crate) struct PresenceRequest {
    pub(crate) watched: PresenceTarget,
    pub(crate) lookup: Option<PresenceQueryItem>,
}

/// The user and device that made a request, with the connection and request id to which the answer is sent.
#[derive(Clone, Debug)]
pub(crate) struct Caller {
    pub(crate) session: ConnectionId,
    pub(crate) id: RequestId,
    pub(crate) user: UserId,
    pub(crate) device: DeviceId,
    pub(crate) arrived: Monotonic,
}

impl Caller {
    /// Returns `true` for a client's request that another cell has queued or relayed, after it has checked device and quota.
    pub(crate) fn is_passed_on(&self) -> bool {
        TwinStream::behind(self.session).is_some()
            || self.id == ReplyTo::CLIENT_REQUEST && ReplyTo::behind(self.session).is_some()
    }

    /// Returns `true` for an operator's command, which no client knows of.
    pub(crate) fn is_operator(&self) -> bool {
        self.id != ReplyTo::CLIENT_REQUEST && ReplyTo::behind(self.session).is_some()
    }
}

/// Work that is suspended until a user or a user conversation is loaded.
#[derive(Debug)]
pub(crate) enum Waiter {
    /// The queued commands of this conversation wait to be decided.
    Conversation(ConversationKey),
    /// The forwards that have arrived at `destination` from `source` wait to be applied.
    Stream {
        source: VnodeId,
        destination: VnodeId,
    },
    Command(Box<UserCommand>),
    /// The forwards that were parked because these rows could not be read wait to be delivered.
    Parked(Box<NeededRows>),
}

impl Waiter {
    /// Returns `true` if both waiters continue the same work, so that one of them is enough.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Conversation(one), Self::Conversation(other)) => one == other,
            (Self::Stream { source, destination }, Self::Stream { source: from, destination: to }) => {
                (source, destination) == (from, to)
            }
            (Self::Parked(one), Self::Parked(other)) => one == other,
            _ => false,
        }
    }
}

/// A command for a user's vnode.
#[derive(Debug)]
pub(crate) enum UserCommand {
    Attach {
        session: ConnectionId,
        login: Login,
    },
    Register {
        session: ConnectionId,
        registration: Registration,
    },
    Request {
        caller: Caller,
        request: Request,
    },
    Admin {
        id: AdminId,
        command: AdminCommand,
    },
    /// Asks another user's vnode for that user's presence, on behalf of this user.
    AskPresence(PresenceRequest),
    /// Answers another user's request for this user's presence.
    ShowPresence(WatchPresence),
    /// Grants permits from this user's send quota to the worker `reply_to`, which has asked for them.
    Permits {
        reply_to: WorkerIndex,
    },
    /// Tells the vnode of a conversation if this user exists and is not suspended, and has not blocked the user `by`.
    CheckRecipient {
        reply_to: ReplyTo,
        by: Option<UserId>,
    },
    /// Tells the vnode of a group if this user is a colleague.
    CheckColleague {
        reply_to: ReplyTo,
        is_own_request: bool,
    },
    /// Reports a committed message of a group for a notification, unless this user has blocked its author.
    Notify(Box<Arrival>),
    /// Tells the vnode of a conversation where this user is at home.
    Locate {
        reply_to: ReplyTo,
    },
    /// Brings a message to this user's home. `hops` cells have passed it on so far.
    PassOn {
        hops: u8,
        message: Box<Ephemeral>,
    },
}

impl UserCommand {
    /// Returns the worker that asks, if the command is a request for permits.
    pub(crate) const fn permits_for(&self) -> Option<WorkerIndex> {
        if let Self::Permits { reply_to } = self { Some(*reply_to) } else { None }
    }
}

/// A command in the queue of a conversation. It is decided after the commands before it, once the state that it needs
/// is loaded.
#[derive(Debug)]
pub(crate) struct QueuedCommand {
    pub(crate) number: u64,
    pub(crate) caller: Caller,
    pub(crate) author: Author,
    pub(crate) command: ConversationCommand,
    /// Look-up of the command's id among committed messages, which finds out if the command is a retry.
    pub(crate) own_id: LookupState<IdUse>,
    /// Look-up of the message that the command names as its predecessor: the one that the client sent before. The
    /// result is `true` if the same author has a committed message with that id.
    pub(crate) previous_id: LookupState<bool>,
    /// Look-up of the messages that the command removes.
    pub(crate) targets: LookupState<Vec<RemovalTarget>>,
    /// Users who are protected from eviction until the command is decided. `None` until the command is first in the
    /// queue and has to wait.
    pub(crate) pinned: Option<Vec<UserRef>>,
    /// Questions to the vnodes of the command's recipients. `None` for most commands, which need none.
    pub(crate) recipients: Option<Box<RecipientCheck>>,
    /// Questions about the homes of the conversation or its new members. `None` for most commands, which need none.
    pub(crate) location: Option<Location>,
    /// `true` once the homes that the command needs are known.
    pub(crate) is_located: bool,
}

/// Progress of the questions about homes that a command needs.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Location {
    pub(crate) asked: u16,
    pub(crate) unanswered: u16,
    pub(crate) has_failed: bool,
}

/// Progress of the questions if the recipients of a command exist and are not suspended, and accept its author.
#[derive(Clone, Debug, Default)]
pub(crate) struct RecipientCheck {
    /// `true` if the question is about an open group. Only a clear yes then lets the command pass.
    is_for_open_group: bool,
    /// Number of the command's recipients, in their order, that were asked.
    asked: usize,
    unanswered: usize,
    refusal: Option<ErrorCode>,
    /// The new members of a group who have blocked the command's author.
    blockers: Vec<UserId>,
    /// `true` if the rows of a recipient are damaged, so that nothing is known of that user.
    has_unreadable: bool,
    /// Number of the first command that arrived after the question was sent. The answer may be too old for it.
    first_later_command: u64,
    /// `true` for the copy of an earlier command's answer, until this command needs it.
    is_unused_copy: bool,
}

#[derive(Debug)]
pub(crate) enum ConversationCommand {
    Send(SendMessage),
    Create(CreateGroup),
    Change(ChangeGroup),
    ReadHistory(ReadHistory),
    ReadGroup,
    ReadRoster(ReadRoster, RosterPart),
    /// Requests the members who have received and read a message. The second value is `true` if the caller sends read
    /// receipts, and may therefore see those of others.
    ReadReceipts(ReadReceipts, bool),
    Block(BlockUser),
    /// Records in a direct conversation that the caller is suspended. Only an operator's command becomes this one.
    MarkSuspended,
    /// Reads a group for an operator, with the members behind this one.
    ReadOverview(Option<UserId>),
    /// Leaves a group for an operator, and makes this member its owner. The id is that of the message about it.
    HandOver(MessageId, UserId),
    PutKeyEvent(Box<PutKeyEvent>),
    PutKeyEventPart(Box<PutKeyEventPart>),
    ReadKeyLog(ReadKeyLog),
    ReadKeyEvent(ReadKeyEvent),
    CreateFile(CreateFile),
    OpenFile(OpenFile),
    /// Releases a file if it is no longer needed. Only the collector's command becomes this one.
    CollectFile(Collection),
    File(Box<FileCommand>),
    ChangeHook(ChangeHook),
    ListHooks,
    /// Posts a notice. Its caller has the fixed name of the author of notices, and is no user.
    Post(Box<iris_vnode::hooks::Post>),
    /// Removes a webhook again after a restore. Its caller is that of a post.
    RevokeHook(HookHash),
    /// Repeats the closing of a group at this date after a restore. Its caller is that of a post.
    CloseAgain(Timestamp),
    /// Describes an open group to the caller, who need not be in it.
    ReadOpenGroup,
    ReadPins,
    /// Reads or changes the picture of a group for a user who need not be in it.
    Picture(PictureCall),
    /// Reads or changes the webhooks for an operator. Its caller is that of a post.
    OperateHooks(iris_vnode::hooks::HookCall),
}

impl ConversationCommand {
    /// Returns the name of the kind of request from which this command was made, such as `send_message`. It equals
    /// `Request::name`.
    pub(crate) const fn name(&self) -> &'static str {
        match self {
            Self::Send(_) => "send_message",
            Self::Create(_) => "create_group",
            Self::Change(_) => "change_group",
            Self::ReadHistory(_) => "read_history",
            Self::ReadGroup => "read_group",
            Self::ReadRoster(_, RosterPart::All) => "read_roster",
            Self::ReadRoster(_, RosterPart::Askers) => "list_askers",
            Self::ReadOpenGroup => "read_open_group",
            Self::ReadPins => "read_pins",
            Self::Picture(_) => "group_picture",
            Self::ReadReceipts(..) => "read_receipts",
            Self::Block(_) => "block_user",
            Self::MarkSuspended => "mark_suspended",
            Self::ReadOverview(_) => "read_overview",
            Self::HandOver(..) => "hand_over",
            Self::PutKeyEvent(_) => "put_key_event",
            Self::PutKeyEventPart(_) => "put_key_event_part",
            Self::ReadKeyLog(_) => "read_key_log",
            Self::ReadKeyEvent(_) => "read_key_event",
            Self::CreateFile(_) => "create_file",
            Self::OpenFile(_) => "open_file",
            Self::CollectFile(_) => "collect_file",
            Self::File(_) => "file_call",
            Self::ChangeHook(_) => "change_hook",
            Self::ListHooks => "list_hooks",
            Self::Post(_) => "post_notice",
            Self::OperateHooks(_) => "operate_hooks",
            // The author of notices is isolated until this command is done.
            Self::RevokeHook(_) | Self::CloseAgain(_) => ADMIN,
        }
    }

    /// Returns `true` if the user who sent the command has to be loaded before it is decided. That is so for all
    /// requests of users that change something, except key events, which change nothing of their author.
    pub(crate) const fn needs_author(&self) -> bool {
        match self {
            Self::Send(_)
            | Self::Create(_)
            | Self::Change(_)
            | Self::Block(_)
            | Self::HandOver(..)
            | Self::ChangeHook(_) => true,
            Self::ReadHistory(_)
            | Self::ListHooks
            | Self::Post(_)
            | Self::RevokeHook(_)
            | Self::CloseAgain(_)
            | Self::OperateHooks(_)
            | Self::ReadGroup
            | Self::ReadRoster(..)
            | Self::ReadOpenGroup
            | Self::ReadPins
            | Self::Picture(_)
            | Self::ReadReceipts(..)
            | Self::MarkSuspended
            | Self::ReadOverview(_)
            | Self::PutKeyEvent(_)
            | Self::PutKeyEventPart(_)
            | Self::CreateFile(_)
            | Self::OpenFile(_)
            | Self::CollectFile(_)
            | Self::File(_)
            | Self::ReadKeyLog(_)
            | Self::ReadKeyEvent(_) => false,
        }
    }

    /// Returns `true` if the command may store something in its conversation.
    pub(crate) const fn is_change(&self) -> bool {
        self.needs_author()
            || matches!(
                self,
                Self::MarkSuspended
                    | Self::PutKeyEvent(_)
                    | Self::PutKeyEventPart(_)
                    | Self::CreateFile(_)
                    | Self::Post(_)
                    | Self::RevokeHook(_)
                    | Self::CloseAgain(_)
            )
            || matches!(self, Self::Picture(call) if call.is_change())
            || matches!(self, Self::OperateHooks(call) if !matches!(call.action, iris_vnode::hooks::HookAction::Read))
    }

    /// Returns the message id by which a retry of the command is recognised. `None` for commands that only read, for
    /// key events, and for a command that blocks or unblocks a user.
    pub(crate) const fn id(&self) -> Option<MessageId> {
        match self {
            Self::Send(send) => Some(send.id),
            Self::Create(create) => Some(create.id),
            Self::Change(change) => Some(change.id),
            Self::HandOver(id, _) => Some(*id),
            Self::ChangeHook(change) => Some(change.id),
            Self::Post(post) => Some(post.id),
            Self::OperateHooks(call) => call.id(),
            Self::ReadHistory(_)
            | Self::ListHooks
            | Self::RevokeHook(_)
            | Self::CloseAgain(_)
            | Self::ReadGroup
            | Self::ReadRoster(..)
            | Self::ReadOpenGroup
            | Self::ReadPins
            | Self::Picture(_)
            | Self::ReadReceipts(..)
            | Self::Block(_)
            | Self::MarkSuspended
            | Self::ReadOverview(_)
            | Self::PutKeyEvent(_)
            | Self::PutKeyEventPart(_)
            | Self::CreateFile(_)
            | Self::OpenFile(_)
            | Self::CollectFile(_)
            | Self::File(_)
            | Self::ReadKeyLog(_)
            | Self::ReadKeyEvent(_) => None,
        }
    }

    /// Returns the id of an earlier message by the same author, on whose existence the decision depends.
    pub(crate) const fn previous(&self) -> Option<MessageId> {
        match self {
            Self::Send(send) => send.previous,
            Self::Post(post) => post.earlier_id,
            _ => None,
        }
    }
}

impl QueuedCommand {
    /// Returns the bytes of message bodies that this command holds in memory: the body or key event that it sends
    /// and, if the command is a retry, the body of the stored message with the same id.
    pub(crate) fn bytes(&self) -> usize {
        let sent = match &self.command {
            ConversationCommand::Send(send) => send.body.bytes().len(),
            ConversationCommand::Post(post) => post.size(),
            ConversationCommand::PutKeyEvent(put) => put.rest.len(),
            ConversationCommand::PutKeyEventPart(put) => put.bytes.len(),
            _ => 0,
        };
        let accepted = match &self.own_id {
            LookupState::Answered { found: IdUse::Accepted(accepted), .. } => accepted.message.body.size(),
            _ => 0,
        };
        sent + accepted
    }

    /// Returns the caller, and the users whom the command adds to a group, invites, removes or gives a role. These may
    /// get an inbox entry even if they are not members of the conversation.
    pub(crate) fn affected_users(&self) -> impl Iterator<Item = &UserId> {
        let named: &[UserId] = match &self.command {
            ConversationCommand::Create(create) => &create.members,
            ConversationCommand::Change(change) => match &change.change {
                GroupChange::Invite(user)
                | GroupChange::Add(user)
                | GroupChange::LetIn { user, .. }
                | GroupChange::Remove(user)
                | GroupChange::SetRole(user, _) => std::slice::from_ref(user),
                _ => &[],
            },
            _ => &[],
        };
        self.user().into_iter().chain(named)
    }

    /// Returns the user who has sent the command. A post comes from no user, so it loads none and has no send quota.
    pub(crate) fn user(&self) -> Option<&UserId> {
        let is_of_hook = matches!(
            self.command,
            ConversationCommand::Post(_)
                | ConversationCommand::RevokeHook(_)
                | ConversationCommand::CloseAgain(_)
                | ConversationCommand::OperateHooks(_)
        );
        (!is_of_hook).then_some(&self.caller.user)
    }
}

/// Progress of a read that searches the runs for a message id, to find out if a message with that id was accepted.
#[derive(Clone, Debug)]
pub(crate) enum LookupState<T> {
    Unasked,
    Asked,
    /// The read has finished with the result `found`. `runs_version` is the version that the vnode's runs had when the
    /// read began. If they have changed since, the id is looked up again.
    Answered {
        found: T,
        runs_version: u64,
    },
    Failed(ErrorCode),
}

/// Result of a search for a committed message by its id: known, still waiting for a read of runs, or failed.
pub(crate) enum LookupResult<T> {
    Known(T),
    Waiting,
    Failed(ErrorCode),
}

impl<T: Clone> LookupState<T> {
    /// Returns the outcome of the look-up so far: found, failed or under way. `None` means that a read has to be
    /// started: none was made yet, or the runs that it read are older than `runs_version`.
    pub(crate) fn result(&self, runs_version: u64) -> Option<LookupResult<T>> {
        match self {
            Self::Answered { found, runs_version: then } if *then == runs_version => {
                Some(LookupResult::Known(found.clone()))
            }
            Self::Failed(code) => Some(LookupResult::Failed(*code)),
            Self::Asked => Some(LookupResult::Waiting),
            Self::Unasked | Self::Answered { .. } => None,
        }
    }
}
