//! Ephemeral messages between vnodes. They are not stored. If one is lost, it is sent or asked for again.

use std::sync::Arc;

use iris_types::keys::KeyRequest;
use iris_types::placement::Cells;
use iris_types::request::{Access, Answer, ReadReceipts, Request};
use iris_types::{
    CellId, ConversationId, DeviceId, PresenceState, ReceiptPage, Refusal, Target, Typing, UserId,
};
use iris_vnode::home::Home;

use crate::admin::AdminAnswer;
use crate::admin::AdminCommand;
use crate::config::WorkerIndex;

/// A message from one vnode to another, possibly on another worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ephemeral {
    /// Asks the vnode of a conversation which members have received or read a message. The answer is
    /// [`Self::ReceiptsAnswer`].
    Receipts {
        asker: RemoteCaller,
        read: ReadReceipts,
        /// `true` if the asking user sends read receipts, and may therefore see the read receipts of others.
        shows_reads: bool,
    },
    /// Answer to a [`Self::Receipts`] request. `number` is copied from the request's `ReplyTo`, and identifies the
    /// request.
    ReceiptsAnswer { number: u64, answer: Result<ReceiptPage, Refusal> },
    /// Passes an operator's command on to the vnode of its user.
    Admin { reply_to: ReplyTo, command: AdminCommand },
    /// Answer to a [`Self::Admin`] command. `number` is copied from the command's `ReplyTo`, and identifies the
    /// command.
    AdminAnswer { number: u64, answer: AdminAnswer },
    /// Asks a user's vnode for the user's presence.
    Watch(WatchPresence),
    /// Reports the presence of the user `of` to the user `to`, who has asked for it. `group` is the common group that
    /// `to` named in the request, or `None` if the request relies on their direct conversation. `lookup` identifies the
    /// one-time query that this answers, and is `None` for a watch.
    Presence {
        to: UserId,
        of: UserId,
        group: Option<ConversationId>,
        state: PresenceState,
        lookup: Option<PresenceQueryItem>,
    },
    /// Tells the vnode of the conversation `target` that `user` is typing (`on` is `true`) or has stopped.
    Typing { user: UserId, target: Target, on: bool },
    /// Asks a user's vnode for permits to send messages. `reply_to` is the asking worker, which owns a conversation in
    /// which the user is writing.
    AskPermits { user: UserId, reply_to: WorkerIndex },
    /// Answer to [`Self::AskPermits`]: the asking worker may accept `granted` more messages from `user`.
    Permits {
        user: UserId,
        granted: u32,
        /// Milliseconds until the user's send quota allows another message, if no permits were granted. Otherwise 0.
        retry_after_ms: u32,
    },
    /// Asks a user's vnode if the user exists and is not suspended. The answer is [`Self::AdminAnswer`] if so, and
    /// otherwise a [`Self::ReceiptsAnswer`] with a refusal, as for every relayed request.
    CheckRecipient { reply_to: ReplyTo, user: UserId },
    /// Asks the same as [`Self::CheckRecipient`], and also if the user has blocked `by`, who wants the user in a group.
    CheckNewMember { reply_to: ReplyTo, user: UserId, by: UserId },
    /// Asks a user's vnode if the user is a colleague. It is answered like [`Self::CheckRecipient`].
    CheckColleague { reply_to: ReplyTo, user: UserId, is_own_request: bool },
    /// Passes a typing notice to the users `to`, who are members of the conversation and all belong to the receiving
    /// worker.
    ShowTyping { to: Vec<UserId>, typing: Arc<Typing> },
    /// Passes a typing notice to the users `to`, who all belong to the receiving cell.
    SpreadTyping { to: Vec<UserId>, typing: Arc<Typing> },
    /// Passes the request of a client on to the cell that decides it.
    Request { asker: RemoteCaller, request: Box<Request> },
    /// Answer to a [`Self::Request`]. `number` is copied from its `ReplyTo`.
    Answer { number: u64, answer: Box<Answer> },
    /// Brings a message to the home of `user`. `hops` counts the cells that have passed it on.
    ForUser { user: UserId, hops: u8, message: Box<Self> },
    /// Asks a user's vnode in the own cell for the user's home. The answer is [`Self::Located`].
    LocateUser { reply_to: ReplyTo, user: UserId },
    /// Asks a twin for the home of a group. The answer is [`Self::Located`].
    LocateGroup { reply_to: ReplyTo, group: ConversationId },
    /// Answer with a home, `None` for a group that the twin does not know. `number` is copied from the question's `ReplyTo`.
    Located { number: u64, home: Option<Home> },
    /// Tells the conversation which `user` names as `target` that the user has left the home with `version`.
    MemberLeft { user: UserId, target: Target, version: u16 },
    /// Tells a cell that it is the home of the direct conversation which `user` names as `target`.
    Chosen { user: UserId, target: Target },
    /// Answer to the probe `number` of the conversation which `user` names as `target`.
    MemberFound { user: UserId, target: Target, number: u64, home: Home },
}

impl Ephemeral {
    /// Returns the message in the form in which the vnode of `user` in any of the `cells` brings it to the user's home.
    pub(crate) fn for_user(self, user: &UserId, cells: Cells) -> Self {
        if cells.count() > 1 {
            Self::ForUser { user: user.clone(), hops: 0, message: Box::new(self) }
        } else {
            self
        }
    }

    /// Returns the address for the answer if this message relays a read that does not wait for a silent cell.
    pub(crate) fn reader(&self) -> Option<ReplyTo> {
        match self {
            Self::Request { asker, request } if request.properties().access == Access::Read => {
                Some(asker.reply_to)
            }
            Self::Receipts { asker, .. } => Some(asker.reply_to),
            Self::Admin { reply_to, command: AdminCommand::Account { call, .. } }
                if call.skips_silent_cell() =>
            {
                Some(*reply_to)
            }
            Self::ForUser { message, .. } => message.reader(),
            _ => None,
        }
    }

    /// Returns `false` for a relay that is sent only once. A late copy of a block could undo a later request, and each copy
    /// of a claim would use up a prekey.
    pub(crate) fn may_repeat(&self) -> bool {
        let request = match self {
            Self::ForUser { message, .. } => return message.may_repeat(),
            Self::Request { request, .. } => request,
            _ => return true,
        };
        request.properties().access == Access::Read
            || matches!(
                **request,
                Request::SendMessage(_)
                    | Request::Keys(KeyRequest::PutKeyEvent(_) | KeyRequest::PutKeyEventPart(_))
            )
    }
}

/// Return address of a request between workers: the worker that waits for the answer, and the number by which it
/// recognises the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplyTo {
    pub cell: CellId,
    pub worker: WorkerIndex,
    pub number: u64,
}

/// User and device of a request that another worker has passed on, and the address for the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemoteCaller {
    pub reply_to: ReplyTo,
    pub user: UserId,
    pub device: DeviceId,
}

/// Request for a user's presence, once or for the duration of a watch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchPresence {
    pub watcher: UserId,
    pub user: UserId,
    /// Common group through which the watcher claims to be a contact of the user. `None` if the claim relies on their
    /// direct conversation.
    pub group: Option<ConversationId>,
    pub lookup: Option<PresenceQueryItem>,
}

/// Identifies the part of a one-time presence query that is about one user. `number` identifies the query, and `place`
/// is the index of the user in the query's list of users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PresenceQueryItem {
    pub number: u64,
    pub place: u16,
}
