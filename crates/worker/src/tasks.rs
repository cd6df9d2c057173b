//! Work that is done later. An effect, such as an answer, results from a decision and waits for the commit of its
//! chunk. A task continues work that the current input has made possible. Parts of the worker add tasks instead of
//! calling each other, so that calls go in one direction. The worker runs all tasks before it accepts the next input.

use std::collections::VecDeque;

use iris_types::request::{Answer, ConnectionId, RequestId, TokenInfo};
use iris_types::{CellId, DeviceId, ErrorCode, Offset, Position, Refusal, UserId, VnodeId};
use iris_vnode::deliver::NewEntry;
use iris_vnode::home::Home;
use iris_vnode::revocation::Revocation;

use crate::admin::AdminAnswer;
use crate::admin::AdminId;
use crate::commands::Waiter;
use crate::ephemeral::{Ephemeral, ReplyTo};
use crate::log::guarantees::GuaranteedSend;
use crate::memory::refs::{ConversationKey, ConversationRef, NeededRows, UserRef};
use crate::output::Arrival;
use crate::peer_messages::{Confirm, MessageAnswer, MessageQuery};
use crate::regions::cells::state::{RefusedMessage, TwinStream};

#[derive(Debug)]
pub(crate) enum Effect {
    Answer {
        session: ConnectionId,
        id: RequestId,
        answer: Answer,
    },
    /// Lets the answer to a guaranteed message wait until every copy of the store has the message.
    AwaitCopies(Box<GuaranteedSend>),
    /// Adds the session of an accepted login to its user's sessions, and answers the login. `cursor` is the device's
    /// cursor.
    Attach {
        user: UserId,
        session: ConnectionId,
        device: DeviceId,
        token: TokenInfo,
        cursor: Offset,
    },
    /// Pushes a new inbox entry to all sessions of the user in `slot`, other than the session `except`.
    Push {
        slot: UserRef,
        entry: NewEntry,
        except: Option<ConnectionId>,
    },
    /// Reports a committed message to the driver, which may notify devices of it.
    Arrival(Box<Arrival>),
    /// Checks again who may see the presence of the user in `slot`, and whose presence that user may see. If `about` is
    /// set, only that other user is checked.
    ReevaluatePresence {
        slot: UserRef,
        about: Option<UserId>,
    },
    /// Closes the user's sessions whose tokens are revoked. `except` is the session that requested the revocation,
    /// which stays open, or `None` if an operator did.
    Revoke {
        user: UserId,
        except: Option<ConnectionId>,
    },
    /// Reports a committed revocation to the driver, so that it can be repeated after a backup is restored.
    Revoked(Box<Revocation>),
    /// Closes a connection that an edge wanted to register, because its token or device is revoked, or its device is unknown.
    Close {
        session: ConnectionId,
        code: ErrorCode,
    },
    /// Closes the session of a revoked device.
    CloseDeviceConnection {
        user: UserId,
        device: DeviceId,
    },
    Admin {
        id: AdminId,
        answer: AdminAnswer,
    },
    /// Continues with the requests about the keys of this user, which have waited for the commit of earlier ones.
    ResumeKeyRequests(UserRef),
    /// Marks a forward as committed, so that its source may send it.
    Forwarded {
        source: VnodeId,
        destination: VnodeId,
        position: Position,
    },
    /// Tells the source of a stream up to which position the destination has committed its forwards.
    Confirm(Confirm),
    /// Records that the refusal of a message from another cell can be found in its row.
    RefusalStored(Box<RefusedMessage>),
    /// Closes the connections of a user who was handed over to another cell.
    Left(UserId),
    /// Continues with the commands of a conversation, which have waited for the choice of its home.
    ResumeCommands(ConversationKey),
    /// Sends an ephemeral message to the owner of `vnode` in `cell`, or in this cell if that is `None`.
    Send {
        cell: Option<CellId>,
        vnode: VnodeId,
        message: Box<Ephemeral>,
    },
    /// Sends the answer to a relay.
    Reply(ReplyTo, Box<Ephemeral>),
}

#[derive(Debug)]
pub(crate) enum Task {
    /// Decides a conversation's queued commands in order, up to the first that still has to wait.
    RunCommands(ConversationRef),
    /// Applies the forwards that have arrived on a stream in order, up to the first whose state is not loaded.
    ApplyForwards { source: VnodeId, destination: VnodeId },
    /// Delivers the parked forwards that need these rows, which can be read again.
    DeliverParked(NeededRows),
    /// Resumes the waiter, because the user or the user conversation that it waited for is loaded now.
    Wake(UserRef, Waiter),
    /// Tells work that waited for the rows `needed` that they cannot be read. Requests are refused with `code`, and
    /// forwards may continue without the rows.
    Refuse { waiter: Waiter, code: ErrorCode, needed: NeededRows },
    /// Gives a queued command, named by its conversation and number, the answer about its recipient at `place`.
    RecipientChecked { command: (ConversationKey, u64), place: usize, result: Result<(), Refusal> },
    /// Handles the refusal of the queued message at the front of a stream, which its conversation has not decided.
    QueuedRefused(TwinStream, ErrorCode),
    /// Gives a queued command the answer about the home of `user`, or about that of its group if that is `None`.
    Located { command: (ConversationKey, u64), user: Option<UserId>, answer: Result<Option<Home>, Refusal> },
    /// Continues moves of homes, and the forwards that wait for a message to be read.
    ResumeMoves,
    /// Runs an effect whose decision is committed.
    Run(Box<Effect>),
    /// Processes an ephemeral message that one vnode of this worker has sent to another.
    Take(Box<Ephemeral>),
    /// Looks up the messages to which a page of an inbox or a conversation list refers. This is used instead of a query
    /// to another worker if this worker owns both the page's user and the messages' conversations.
    FindMessages(Box<MessageQuery>),
    /// Adds the result of `FindMessages` to the page that waits for these messages.
    AddMessages(MessageAnswer),
}

/// Queue of tasks: follow-up work that the worker runs, in order, before it takes the next input.
pub(crate) type Tasks = VecDeque<Task>;
