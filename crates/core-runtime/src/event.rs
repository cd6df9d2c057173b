//! Events that wake the thread of a worker.

use iris_link::{Routed, ToCore};
use iris_worker::{AdminCommand, AdminId, CallId, CallQueue, CallResult, WorkerIndex, WorkerMessage};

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
    /// New rates of messages, and new greatest size of groups.
    Limits {
        messages: iris_worker::Rate,
        bot_messages: iris_worker::Rate,
        group_members_max: usize,
    },
    FileQuota(iris_worker::FileQuota),
    /// Days for which messages are kept.
    Retention(Option<u32>),
    Clock(iris_worker::SettledClock),
    Format(iris_types::Format),
    SilentCells(std::collections::BTreeSet<iris_types::CellId>),
    Restores(iris_worker::rejoin::RestoreMark),
    Rekey(iris_worker::Rekey),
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
