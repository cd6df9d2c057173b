//! Outputs of a worker.

use std::sync::Arc;

use iris_types::request::{Answer, ConnectionId, RequestId};
use iris_types::{
    CellId, ConversationId, ConversationTitle, DeviceId, ErrorCode, InboxEntry, Offset, Presence, Seq,
    Typing, UserId,
};
use iris_vnode::revocation::Revocation;

use crate::admin::{AdminAnswer, AdminId};
use crate::calls::call::{Call, CallId};
use crate::calls::members::ServedVnodes;
use crate::cluster::membership::status::ClusterStatus;
use crate::config::WorkerIndex;
use crate::peer_messages::WorkerMessage;

/// An output of a worker. The driver carries outputs out in order. Calls run on other threads and may finish in any
/// order.
#[derive(Debug)]
pub enum Output {
    /// Work for the engine. Run it with [`crate::calls::execute::execute()`], and return the result with
    /// [`crate::input::Input::Done`].
    Call {
        id: CallId,
        call: Call,
    },
    Answer {
        session: ConnectionId,
        id: RequestId,
        answer: Answer,
    },
    /// A committed inbox entry to push to a session. Entries are output in the order of their offsets. If the session
    /// itself sent the message, the edge omits the body.
    Push {
        session: ConnectionId,
        entry: Arc<InboxEntry>,
    },
    /// An order to close a session, for example because a newer login has replaced it or its token is revoked. `code`
    /// is the reason. No further output for the session follows.
    Close {
        session: ConnectionId,
        code: ErrorCode,
    },
    /// The answer to a login of a user who is at home in `cell`. The edge repeats the login there.
    Redirect {
        session: ConnectionId,
        cell: CellId,
    },
    /// The session's device has to sync, because the entry at `offset` cannot be pushed: its body is not in memory.
    SyncNeeded {
        session: ConnectionId,
        offset: Offset,
    },
    /// A committed message for a user who has subscribed to notifications.
    Arrival(Box<Arrival>),
    /// The presence of a user whom the session watches has changed.
    Presence {
        session: ConnectionId,
        presence: Presence,
    },
    /// Somebody is typing in a conversation of the session's user, or has stopped.
    Typing {
        session: ConnectionId,
        typing: Arc<Typing>,
    },
    /// A message for the worker `to`, which gets it as [`crate::input::Input::FromWorker`].
    ToWorker {
        to: WorkerIndex,
        message: WorkerMessage,
    },
    /// A message for the cell `to`. Any worker there can take it as [`crate::input::Input::FromWorker`].
    ToCell {
        to: CellId,
        message: WorkerMessage,
    },
    Admin {
        id: AdminId,
        answer: AdminAnswer,
    },
    /// The login of the new device `added` would have exceeded the user's limit of devices, so the least recently used
    /// device, `removed`, was removed. The driver logs this.
    DeviceRemoved {
        user: UserId,
        removed: DeviceId,
        added: DeviceId,
    },
    /// A revocation was committed. The driver reports it, so that it can be repeated after a backup is restored. This
    /// output precedes the answer to the request that revoked.
    Revoked(Revocation),
    /// The takeover is finished, and requests are served.
    Ready,
    /// The complete list of the vnodes that the worker serves from now on, with their epochs. Edges in other processes
    /// use it to route requests.
    Serving(ServedVnodes),
    /// The cluster as this member sees it now.
    Cluster(Arc<ClusterStatus>),
    /// Text about a failure of work that the worker will try again. The driver logs it.
    Warning(String),
    /// [`crate::input::Input::Drain`] is done: all decisions are committed and flushed. A request that was not
    /// decided may be left without an answer, and its client repeats it.
    Drained,
    /// The worker has stopped and returns no further output. [`crate::worker::Worker::restart`] may start it again. If
    /// that is not possible, the process has to exit, and its next start takes over.
    Stop {
        reason: StopReason,
    },
}

/// A message in the inbox of a user whose devices may have to be notified. It has nothing of the message's body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrival {
    pub user: UserId,
    pub conversation: ConversationId,
    /// Seq of the message or, for a deletion, of the deleted one.
    pub seq: Seq,
    /// `true` if the message deletes an unread one, whose text a notification may still show.
    pub is_deletion: bool,
    /// Offset of the message in the user's inbox.
    pub offset: Offset,
    /// Seq of this message if it mentions the user, otherwise 0.
    pub mention: Seq,
    pub from: UserId,
    pub with: ConversationTitle,
    /// `true` if a device of the user was connected when the message arrived.
    pub is_user_connected: bool,
}

impl Arrival {
    /// Returns `true` if one notification can stand for both. A deletion is shown without a sound, so it stands for no message.
    #[must_use]
    pub fn shares_notification(&self, other: &Self) -> bool {
        self.conversation == other.conversation && self.is_deletion == other.is_deletion
    }
}

/// Reason for which a worker stopped.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StopReason {
    /// A write or a sync of the storage engine failed. Everything that was acknowledged before is durable.
    #[error("the log cannot be written: {0}")]
    Poisoned(String),
    /// Another process sealed the worker's log and now owns its vnodes.
    #[error("the log of this worker was sealed by another process")]
    Sealed,
    /// Another process changed the directory entry of one of this worker's vnodes.
    #[error("the directory entry {key} was changed by another process")]
    Superseded { key: String },
    /// This member of a cluster could not reach the engine for so long that it has stopped serving its vnodes.
    #[error("the store did not answer for a long time")]
    CutOff,
    /// Another cell was restored from a backup, and needs this worker to begin again from its stored state.
    #[error("another region rejoins after its restore")]
    Rejoin,
    /// Another process has joined the cluster under the name of this member, or has taken its register after it had gone.
    #[error(
        "another core has started with the name {name}: give each core its own (cluster.node); if none has, this core \
         was away for so long that a new one has taken its place: start it again"
    )]
    Replaced { name: String },
    /// The takeover found damaged or missing data. Nothing was changed.
    #[error("the start is refused: {0}")]
    StartRefused(String),
    /// An impossible state, a panic, or a call that violates the engine's contract: a defect of Iris. Everything that
    /// was acknowledged is durable.
    #[error("defect: {0}")]
    Defect(String),
}
