//! Events that wake the thread of a worker.

use iris_cluster::{Routed, ToCore};
use iris_types::request::Request;
use iris_worker::{AdminCommand, AdminId, CallId, CallQueue, CallResult, WorkerIndex, WorkerMessage};

use crate::mailbox::{Item, Precedence};

/// An event for a worker. It wakes the worker's thread.
pub(crate) enum Event {
    FromEdge(ToCore),
    /// A message from an edge in another process, with the epoch that the edge knows for the message's vnode.
    Routed(Routed),
    Done {
        call: CallId,
        queue: CallQueue,
        result: CallResult,
    },
    /// Messages from another member of the cluster, and the size in bytes of the packet in which they came.
    Packet(Vec<WorkerMessage>, usize),
    FromWorker(WorkerMessage),
    Unreachable(WorkerIndex),
    Admin {
        id: AdminId,
        command: AdminCommand,
    },
    Isolations(Vec<iris_worker::Isolation>),
    /// New rate of messages, and new greatest size of groups.
    Limits(iris_worker::Rate, usize),
    ReadOnly(bool),
    Drain,
}

impl From<ToCore> for Event {
    fn from(item: ToCore) -> Self {
        Self::FromEdge(item)
    }
}

impl From<Routed> for Event {
    fn from(routed: Routed) -> Self {
        Self::Routed(routed)
    }
}

impl Item for Event {
    fn bytes(&self) -> usize {
        let more = match self {
            Self::FromEdge(ToCore::Request { request, .. })
            | Self::Routed(Routed { message: ToCore::Request { request, .. }, .. }) => request.heap_bytes(),
            Self::FromEdge(ToCore::Account { call, .. })
            | Self::Routed(Routed { message: ToCore::Account { call, .. }, .. }) => call.0.len(),
            _ => 0,
        };
        size_of::<Self>() + more
    }

    /// A page of a history has only committed messages, so it does not depend on the requests that wait before it. Changes
    /// of groups are the exception, because they decide who may read, and so are registrations, which end revoked sessions.
    /// While one of those waits, no page of any user overtakes.
    fn precedence(&self) -> Precedence {
        match self {
            Self::FromEdge(ToCore::Request { request, .. })
            | Self::Routed(Routed { message: ToCore::Request { request, .. }, .. }) => match request {
                Request::ReadHistory(_) => Precedence::Overtakes,
                Request::CreateGroup(_) | Request::ChangeGroup(_) => Precedence::Barrier,
                _ => Precedence::InOrder,
            },
            Self::FromEdge(ToCore::Register { .. })
            | Self::Routed(Routed { message: ToCore::Register { .. }, .. }) => Precedence::Barrier,
            _ => Precedence::InOrder,
        }
    }
}
