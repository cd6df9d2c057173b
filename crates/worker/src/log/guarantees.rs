//! Committed messages with the durability `guaranteed`, whose answers wait until every copy of the store has them.
//!
//! The log does not wait for them, so a missing copy delays only these answers. One call to the engine is under way at a
//! time. It decides about all messages that were committed before it began.

use std::collections::VecDeque;

use iris_types::request::{ConnectionId, RequestId, Sent};
use iris_types::{Monotonic, VnodeId};

/// Guaranteed messages that wait for their answers.
#[derive(Debug, Default)]
pub(crate) struct Guarantees {
    /// Messages that were committed before the call that is under way began, oldest first.
    pub(super) covered: VecDeque<GuaranteedSend>,
    /// Messages that wait for the next call, oldest first.
    pub(super) next: VecDeque<GuaranteedSend>,
    /// `true` while a call to the engine is under way.
    pub(super) is_asking: bool,
    /// Reason why the last call failed, `None` if it succeeded. The operator is warned when the reason changes.
    pub(super) failure: Option<String>,
}

/// A guaranteed message, and the request that waits for its answer.
#[derive(Debug)]
pub(crate) struct GuaranteedSend {
    pub(crate) session: ConnectionId,
    pub(crate) id: RequestId,
    /// Vnode of the message's conversation.
    pub(crate) vnode: VnodeId,
    pub(crate) sent: Sent,
    /// Time at which the message is refused. It is set when the message is committed.
    pub(crate) deadline: Monotonic,
}

impl Guarantees {
    /// Returns the time at which the oldest message has waited too long, `None` if no message waits.
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.covered.front().or(self.next.front()).map(|send| send.deadline)
    }

    /// Returns `true` if no message waits.
    pub(crate) fn is_empty(&self) -> bool {
        self.covered.is_empty() && self.next.is_empty()
    }

    /// Drops the messages of a vnode that is released, without answers. The edges repeat them at the next owner.
    pub(crate) fn forget(&mut self, vnode: VnodeId) {
        self.covered.retain(|send| send.vnode != vnode);
        self.next.retain(|send| send.vnode != vnode);
    }
}
