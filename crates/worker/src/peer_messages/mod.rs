//! Messages between workers, and their encoding for the network. Any message may be lost, duplicated or reordered.

mod ephemeral;
pub mod packet;

use iris_types::{CellId, Position, RunName, VnodeId};
use iris_vnode::QueuedForward;
use iris_vnode::page::MessageKey;
use iris_vnode::rows::MessageRow;

use crate::calls::members::MemberRecord;
use crate::config::WorkerIndex;
use crate::ephemeral::Ephemeral;

/// A message from one worker to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkerMessage {
    Frame(StreamFrame),
    Confirm(Confirm),
    Ephemeral(Ephemeral),
    MessageQuery(MessageQuery),
    MessageAnswer(MessageAnswer),
    /// Index and current record of the sending member of a cluster. It announces a change before the others next read
    /// its register.
    Member(WorkerIndex, Box<MemberRecord>),
    Cell(Box<CellMessage>),
}

/// A frame, a confirm or an ephemeral message from one cell to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CellMessage {
    pub from: CellId,
    pub to: CellId,
    pub addressee: Addressee,
    /// `true` if a worker of the cell `to` has passed the message on to its addressee.
    pub is_passed_on: bool,
    pub message: WorkerMessage,
}

/// Receiver of a [`CellMessage`] within its cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Addressee {
    /// The owner of this vnode.
    Vnode(VnodeId),
    Worker(WorkerIndex),
}

/// Forwards of one stream, at the positions `first`, `first + 1` and so on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamFrame {
    pub source: VnodeId,
    pub destination: VnodeId,
    pub first: Position,
    /// Encoded forwards. The module `iris_vnode::forward` defines their layout.
    pub forwards: Vec<QueuedForward>,
}

/// Request to another worker for stored messages of its conversations. The sender needs them to complete a page for a
/// user, such as an inbox page whose entries only refer to their bodies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageQuery {
    /// The worker that sends the query and gets the answers.
    pub asker: WorkerIndex,
    /// Number by which the asking worker identifies the page that needs the messages. Each answer repeats it.
    pub page: u64,
    /// Milliseconds for which the asking worker waits for answers. After that time the receiver may drop the query.
    pub wait_ms: u64,
    pub part: MessagePart,
    /// Conversation and seq of each wanted message, with the vnode of that conversation.
    pub messages: Vec<(VnodeId, MessageKey)>,
}

/// Selects whether a `MessageQuery` asks for whole messages or only for previews.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessagePart {
    Whole,
    /// The message with a shortened body, which is enough for a preview.
    Preview,
}

/// Answer to a [`MessageQuery`], with some of the wanted messages. Further answers may bring the others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageAnswer {
    pub page: u64,
    /// The messages, each with its conversation and seq. `None` means that the message's row is missing or damaged.
    pub messages: Vec<(MessageKey, Option<MessageRow>)>,
    /// Messages that cannot be read now, each with the run whose read failed. A later query may succeed.
    pub unreadable: Vec<(MessageKey, RunName)>,
}

/// Message to the source of a stream that the destination has committed all forwards up to the position `up_to`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Confirm {
    pub source: VnodeId,
    pub destination: VnodeId,
    pub up_to: Position,
}
