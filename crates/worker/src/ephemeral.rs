//! Ephemeral messages between vnodes. They are not stored. If one is lost, it is sent or asked for again.

use std::sync::Arc;

use iris_types::request::ReadReceipts;
use iris_types::{ConversationId, DeviceId, PresenceState, ReceiptPage, Refusal, Target, Typing, UserId};

use crate::admin::AdminAnswer;
use crate::admin::AdminCommand;
use crate::config::WorkerIndex;

/// A message from one vnode to another, possibly on another worker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ephemeral {
    /// Asks a conversation who has received a message. The answer is [`Self::ReceiptsAnswer`].
    Receipts {
        asker: RemoteCaller,
        read: ReadReceipts,
        /// The asker sends read receipts, and may therefore see those of others.
        shows_reads: bool,
    },
    /// Answer to the [`Self::Receipts`] whose `ReplyTo` had this `number`.
    ReceiptsAnswer { number: u64, answer: Result<ReceiptPage, Refusal> },
    /// Passes an operator's command on to the vnode of its user.
    Admin { reply_to: ReplyTo, command: AdminCommand },
    /// Answer to the [`Self::Admin`] whose `ReplyTo` had this `number`.
    AdminAnswer { number: u64, answer: AdminAnswer },
    /// Asks a user's vnode for the user's presence.
    Watch(WatchPresence),
    /// Tells the watcher `to` the presence of the user `of`. `group` is a group that both are in, or `None` if they
    /// know each other by their direct conversation. `lookup` names the one-time query that this answers, and is `None`
    /// for a watch.
    Presence {
        to: UserId,
        of: UserId,
        group: Option<ConversationId>,
        state: PresenceState,
        lookup: Option<PresenceQueryItem>,
    },
    /// Tells a conversation that a member is typing, or has stopped.
    Typing { user: UserId, target: Target, on: bool },
    /// Asks a user's vnode how many messages the user may send. The worker `reply_to` asks, because it holds a
    /// conversation in which the user writes.
    AskPermits { user: UserId, reply_to: WorkerIndex },
    /// Answers [`Self::AskPermits`].
    Permits {
        user: UserId,
        granted: u32,
        /// Milliseconds until the user may send another message. 0 if `granted` is not 0.
        retry_after_ms: u32,
    },
    /// Tells members of a conversation that somebody is typing. These members are all on one worker.
    ShowTyping { to: Vec<UserId>, typing: Arc<Typing> },
}

/// The worker that waits for an answer, and the number that it has given its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplyTo {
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
    /// Group that both users are in. `None` means that they know each other by their direct conversation.
    pub group: Option<ConversationId>,
    pub lookup: Option<PresenceQueryItem>,
}

/// One user of a presence query about several users. `number` is that of the query, and `place` the user's index in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PresenceQueryItem {
    pub number: u64,
    pub place: u16,
}
