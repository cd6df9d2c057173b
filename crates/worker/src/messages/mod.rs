//! Messages between workers, and their bytes between processes. Each may be lost, repeated or overtaken.

mod ephemeral;
pub mod packet;

use iris_types::{Position, RunName, VnodeId};
use iris_vnode::QueuedForward;
use iris_vnode::page::MessageKey;
use iris_vnode::rows::MessageRow;

use crate::config::WorkerIndex;
use crate::engine::members::MemberRecord;
use crate::ephemeral::Ephemeral;

/// A message from one worker to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkerMessage {
    Frame(StreamFrame),
    Confirm(Confirm),
    Ephemeral(Ephemeral),
    MessageQuery(MessageQuery),
    MessageAnswer(MessageAnswer),
    /// Number and current record of a member of a cluster, which it sends so that others need not wait for their next
    /// read of its register.
    Member(WorkerIndex, Box<MemberRecord>),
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

/// Request for messages of conversations on another worker. A page that a user has requested refers to these messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageQuery {
    /// The worker that gets the answer.
    pub asker: WorkerIndex,
    /// Number that the asker has given the page.
    pub page: u64,
    /// Milliseconds for which the asker waits. After that, nothing has to be read for this query.
    pub wait_ms: u64,
    pub part: MessagePart,
    /// Conversation and seq of each wanted message, with the vnode of that conversation.
    pub messages: Vec<(VnodeId, MessageKey)>,
}

/// The part of a message that a page needs.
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
    /// Messages that cannot be read now, each with the run that has it. A later attempt may succeed.
    pub unreadable: Vec<(MessageKey, RunName)>,
}

/// Message to the source of a stream that the destination has committed all forwards up to the position `up_to`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Confirm {
    pub source: VnodeId,
    pub destination: VnodeId,
    pub up_to: Position,
}
