//! Inputs of a worker.

use iris_types::load::Level;
use std::collections::BTreeSet;

use iris_types::request::{ConnectionId, Login, Registration, Request, RequestId};
use iris_types::{CellId, DeviceId, Format, UserId};

use crate::admin::{AdminCommand, AdminId};
use crate::calls::call::{CallId, CallResult};
use crate::calls::isolation::Isolation;
use crate::config::WorkerIndex;
use crate::peer_messages::WorkerMessage;
use crate::rejoin::RestoreMark;
use crate::storage::rekey::Rekey;

/// An input for a worker.
#[derive(Debug)]
pub enum Input {
    /// A login whose token the edge has verified, for the worker that owns the user's vnode. The worker answers with
    /// `Attached` or a refusal, using [`RequestId`] 0.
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
    /// The connection `session` of `user` was closed, so the worker removes its session.
    Detach {
        session: ConnectionId,
        user: UserId,
    },
    /// A request of a logged-in device. Requests about messages and groups go to the worker that owns the conversation,
    /// all others to the worker that owns the user.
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
    /// A message from another worker, which has output it as [`crate::output::Output::ToWorker`].
    FromWorker(WorkerMessage),
    /// The address of another member of the cluster has refused a connection, so its process may have ended.
    Unreachable(WorkerIndex),
    Admin {
        id: AdminId,
        command: AdminCommand,
    },
    /// The complete list of stored isolations, which replaces the list that the worker got before. Isolations that are
    /// no longer listed count as lifted.
    Isolations(Vec<Isolation>),
    /// New values of the limits that an organisation can change. They replace those of [`crate::WorkerLimits`].
    Limits {
        messages: iris_vnode::token_bucket::Rate,
        bot_messages: iris_vnode::token_bucket::Rate,
        group_members_max: usize,
    },
    /// New quotas for files. They replace those of [`crate::WorkerLimits`].
    FileQuota(iris_vnode::files::FileQuota),
    /// The organisation keeps messages for this many days from now on, or for ever.
    Retention(Option<u32>),
    /// An operator has confirmed the wall clock. This replaces the settled clock.
    Clock(iris_vnode::settled::SettledClock),
    /// The format of the data has risen to this one, because an upgrade is finished.
    Format(Format),
    /// The complete list of the cells to which this core has had no link for a while.
    SilentCells(BTreeSet<CellId>),
    /// The mark of restores that the cell's register has. A worker with a vnode that lacks it restarts.
    Restores(RestoreMark),
    /// The data key is being rotated.
    Rekey(Rekey),
    /// The disk is nearly full (`true`), or has room again (`false`).
    ReadOnly(bool),
    /// The worker's level of overload has changed to this one.
    Level(Level),
    /// An order to drain: the worker accepts no new requests, commits and flushes everything, then outputs
    /// [`crate::output::Output::Drained`]. A member of a cluster first releases its vnodes, and serves each one until
    /// it is released.
    Drain,
    /// Nothing has happened, but the time of [`crate::worker::Worker::deadline`] is reached.
    Tick,
}
