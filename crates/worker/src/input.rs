//! Inputs of a worker.

use iris_types::request::{ConnectionId, Login, Registration, Request, RequestId};
use iris_types::{DeviceId, UserId};

use crate::admin::{AdminCommand, AdminId};
use crate::config::WorkerIndex;
use crate::engine::call::{CallId, CallResult};
use crate::engine::isolation::Isolation;
use crate::messages::WorkerMessage;

/// An input for a worker.
#[derive(Debug)]
pub enum Input {
    /// A verified login, sent to the worker that holds the user. The answer is `Attached` or a refusal, under
    /// [`RequestId`] 0.
    Attach {
        session: ConnectionId,
        login: Login,
    },
    /// A logged-in connection that this worker does not know, because the worker or the link to the edge has restarted,
    /// or the user's vnode has moved here. There is no answer unless the connection has to be closed.
    Register {
        session: ConnectionId,
        registration: Registration,
    },
    /// The connection was closed.
    Detach {
        session: ConnectionId,
        user: UserId,
    },
    /// A request. Those about messages and groups go to the worker that holds the conversation, all others to the one
    /// that holds the user.
    Request {
        session: ConnectionId,
        user: UserId,
        device: DeviceId,
        id: RequestId,
        request: Request,
    },
    /// Result of an [`crate::output::Output::Call`]. Calls may finish in any order.
    Done {
        call: CallId,
        result: CallResult,
    },
    /// A message that another worker has returned as [`crate::output::Output::ToWorker`].
    FromWorker(WorkerMessage),
    /// The address of another member of the cluster has refused a connection, so its process may have ended.
    Unreachable(WorkerIndex),
    Admin {
        id: AdminId,
        command: AdminCommand,
    },
    /// The complete list of the isolations in the store. Those that were in the previous list and are not in this one
    /// were lifted.
    Isolations(Vec<Isolation>),
    /// The disk is nearly full (`true`), or has room again (`false`).
    ReadOnly(bool),
    /// Accept no new requests, commit and flush everything, then return [`crate::output::Output::Drained`]. A member of
    /// a cluster first releases its vnodes, and serves each until then.
    Drain,
    /// Nothing has happened, but the time of [`crate::worker::Worker::deadline`] is reached.
    Tick,
}
