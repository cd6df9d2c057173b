//! Messages between edge and core.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use iris_types::load::{Load, LoadReport};
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, ConnectionId, Login, Registration, Request, RequestId};
use iris_types::{
    CellId, DeviceId, Epoch, ErrorCode, Format, InboxEntry, Offset, Presence, Typing, UserId, VnodeId,
};

/// Request id with which a [`ToCore::Account`] is refused.
pub const ACCOUNT_REQUEST: RequestId = RequestId(1);

/// An encoded call about an account, or its answer. The link does not know their layouts.
#[derive(Clone)]
pub struct AccountBytes(pub Bytes);

/// Shows only the length, because the bytes contain hashes of passwords.
impl std::fmt::Debug for AccountBytes {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "AccountBytes({} bytes)", self.0.len())
    }
}

/// Message from an edge to a core. It goes to the worker that owns the vnode returned by [`ToCore::home`].
#[derive(Clone, Debug)]
pub enum ToCore {
    /// A client wants to log in. The worker answers with `Attached` or a refusal, both with [`RequestId`] 0.
    Attach { session: ConnectionId, login: Login },
    /// Registers a session whose connection stayed open while the core lost track of it, for example after a restart or
    /// a lost link. There is no answer, but the worker closes the connection if its device or token was revoked
    /// meanwhile.
    Register { session: ConnectionId, registration: Registration },
    /// The connection of a session has ended.
    Detach { session: ConnectionId, user: UserId },
    Request {
        session: ConnectionId,
        user: UserId,
        device: DeviceId,
        id: RequestId,
        request: Request,
        /// `true` if the connection has many requests in flight, as a program has and a person has not. Requests of
        /// other connections may then overtake this one.
        is_bulk: bool,
    },
    /// A call of the HTTP API about a user's account. `session` belongs to no connection, and is used for this call
    /// alone. The answer is a [`ToEdge::Account`], or a refusal with the id [`ACCOUNT_REQUEST`].
    Account { session: ConnectionId, user: UserId, call: AccountBytes },
}

impl ToCore {
    /// Returns the vnode that processes the message.
    #[must_use]
    pub fn home(&self, vnodes: VnodeCount) -> VnodeId {
        match self {
            Self::Attach { login, .. } => vnodes.of_user(&login.user),
            Self::Register { registration, .. } => vnodes.of_user(&registration.user),
            Self::Detach { user, .. } | Self::Account { user, .. } => vnodes.of_user(user),
            Self::Request { user, request, .. } => request.home(user, vnodes),
        }
    }

    /// Returns the user whom the message is about.
    #[must_use]
    pub const fn user(&self) -> &UserId {
        match self {
            Self::Attach { login, .. } => &login.user,
            Self::Register { registration, .. } => &registration.user,
            Self::Detach { user, .. } | Self::Account { user, .. } | Self::Request { user, .. } => user,
        }
    }

    /// Returns `true` for a request that belongs in a worker's bulk queue.
    #[must_use]
    pub const fn is_bulk(&self) -> bool {
        matches!(self, Self::Request { is_bulk: true, .. })
    }

    /// Returns the session that has sent the message.
    #[must_use]
    pub const fn session(&self) -> ConnectionId {
        match self {
            Self::Attach { session, .. }
            | Self::Register { session, .. }
            | Self::Detach { session, .. }
            | Self::Account { session, .. }
            | Self::Request { session, .. } => *session,
        }
    }
}

/// Message from an edge in another process, with the epoch of its vnode as the edge knows it. A core drops it silently
/// unless it serves the vnode under exactly this epoch. The edge sends dropped requests again once a
/// [`ToEdge::Serving`] has told it the vnode's new owner or epoch.
#[derive(Clone, Debug)]
pub struct Routed {
    pub epoch: Epoch,
    pub message: ToCore,
}

impl Borrow<ToCore> for Routed {
    fn borrow(&self) -> &ToCore {
        &self.message
    }
}

/// Message from a core to an edge. An event loop drops a message whose session has ended.
#[derive(Clone, Debug)]
pub enum ToEdge {
    Answer {
        session: ConnectionId,
        id: RequestId,
        answer: Answer,
    },
    /// Answer to a [`ToCore::Account`].
    Account {
        session: ConnectionId,
        answer: AccountBytes,
    },
    /// An entry was committed to the inbox of the session's user. The entries of a session are sent in the order of
    /// their offsets.
    Push {
        session: ConnectionId,
        entry: Arc<InboxEntry>,
    },
    /// The inbox of the session's user has a new entry at `offset` that cannot be pushed, for example because its body
    /// is not in memory. The event loop tells the device to sync.
    SyncNeeded {
        session: ConnectionId,
        offset: Offset,
    },
    /// The presence of a user whom the session watches has changed. Only the newest message about each user matters.
    Presence {
        session: ConnectionId,
        presence: Presence,
    },
    /// A user has started or stopped writing. Under load, these messages are dropped first.
    Typing {
        session: ConnectionId,
        typing: Arc<Typing>,
    },
    /// The edge has to close the session, because a newer login replaced it, the device or token was revoked, or the
    /// server is stopping.
    Close {
        session: ConnectionId,
        code: ErrorCode,
    },
    /// The answer to a login of a user who is at home in `cell`. The event loop repeats the login there, with
    /// [`CoreLink::submit_to`].
    Redirect {
        session: ConnectionId,
        cell: CellId,
    },
    /// The worker that owns these vnodes has restarted. Each event loop closes the sessions of the vnodes' users, and
    /// all sessions that wait for an answer, so that the clients reconnect and repeat their requests. Edges in other
    /// processes do not get this message, because they see the new epochs instead.
    VnodesRestarted(Arc<RestartedVnodes>),
    /// The owners of these vnodes do not know this edge's sessions, because the owner has changed or the link was lost.
    /// Each event loop passes the sessions of the vnodes' users to [`CoreLink::register`], and keeps their connections
    /// open. This message comes from [`crate::Routes`], never from a core.
    RegisterSessions(Arc<RestartedVnodes>),
    /// All vnodes that the sending core serves now, with their epochs. A core sends the list to edges in other
    /// processes when they link, and whenever it changes. Once a vnode is new in the list or has a new epoch, the core
    /// must not answer earlier requests for it, because the edge sends them again.
    Serving(Arc<[(VnodeId, Epoch)]>),
    /// Network addresses of all cores that are members of the cluster now. An edge in another process links to each of
    /// them.
    Cores(Arc<[String]>),
    /// Load and room of the sending core, for edges in other processes. Edges of release 0.2 skip it.
    Load(LoadReport),
    /// Format of the data, for edges in other processes. A core sends it unless that is the first format.
    Format(Format),
}

impl ToEdge {
    /// Returns the session to which the message is addressed. `None` if the message is for the edge as a whole.
    #[must_use]
    pub const fn session(&self) -> Option<ConnectionId> {
        match self {
            Self::Answer { session, .. }
            | Self::Account { session, .. }
            | Self::Push { session, .. }
            | Self::SyncNeeded { session, .. }
            | Self::Presence { session, .. }
            | Self::Typing { session, .. }
            | Self::Redirect { session, .. }
            | Self::Close { session, .. } => Some(*session),
            Self::VnodesRestarted(_)
            | Self::RegisterSessions(_)
            | Self::Serving(_)
            | Self::Cores(_)
            | Self::Format(_)
            | Self::Load(_) => None,
        }
    }
}

/// Vnodes whose worker has restarted, or that have a new owner. Their sessions and unanswered requests are lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestartedVnodes {
    pub vnodes: BTreeSet<VnodeId>,
    /// Number of vnodes in each cell.
    pub count: VnodeCount,
    /// The cell of these vnodes.
    pub cell: CellId,
    /// The connections whose logins have gone to these vnodes, if the edge links to several cells.
    pub sessions: Option<BTreeSet<ConnectionId>>,
}

impl RestartedVnodes {
    /// Returns the `vnodes` of a deployment with one cell, which has `count` in all.
    #[must_use]
    pub const fn new(vnodes: BTreeSet<VnodeId>, count: VnodeCount) -> Self {
        Self { vnodes, count, cell: CellId(0), sessions: None }
    }

    /// Returns `true` if the connection `session` of `user` has logged in at one of these vnodes.
    #[must_use]
    pub fn include_home_of(&self, user: &UserId, session: ConnectionId) -> bool {
        self.vnodes.contains(&self.count.of_user(user))
            && self.sessions.as_ref().is_none_or(|sessions| sessions.contains(&session))
    }
}

/// Sends messages from an edge to the core.
pub trait CoreLink: Send + Sync {
    /// Sends the messages of one turn of an event loop to the core, in order. Messages for which the core has no room
    /// stay in `batch`, and the edge refuses them with `busy`. Never blocks.
    fn submit(&self, batch: &mut Vec<ToCore>);

    /// Does the same as [`Self::submit`] for logins that were redirected to `cell`. A link to one cell has room for none.
    fn submit_to(&self, _cell: CellId, _batch: &mut Vec<ToCore>) {}

    /// Returns the number of further bulk requests that the core can take before they wait too long. An event loop uses
    /// it to slow down clients that send much. [`Self::submit`] takes more than this.
    fn room(&self) -> usize {
        usize::MAX
    }

    /// Returns the format of the data, which decides the capabilities that clients are offered. An event loop asks once
    /// in each turn.
    fn format(&self) -> Format {
        Format::NEWEST
    }

    /// Returns the highest load among all workers. An event loop asks once in each turn.
    fn highest_load(&self) -> Load {
        Load::default()
    }

    /// Returns the load of the worker that would get `message`. It may take a lock, so an event loop asks only about
    /// messages that [`Self::highest_load`] would shed.
    fn load_for(&self, _message: &ToCore) -> Load {
        self.highest_load()
    }

    /// Sends `sessions`, the [`ToCore::Register`] messages with which an event loop answers
    /// [`ToEdge::RegisterSessions`] for a cell. Never blocks, and none of them is refused for lack of room.
    fn register(&self, _event_loop: u16, _cell: CellId, mut sessions: Vec<ToCore>) {
        self.submit(&mut sessions);
    }
}

/// Interface through which the links from edges in other processes reach the workers of a core.
pub trait LinkedCore: Send + Sync {
    /// Adds a newly connected edge. The workers send their messages for it to `link`, beginning with the latest
    /// [`ToEdge::Serving`] and [`ToEdge::Cores`]. Returns the edge's number for [`ConnectionId::edge`].
    fn connect_edge(&self, link: Arc<dyn EdgeLink>) -> u32;

    /// Removes an edge whose link is lost. The caller still has to submit a [`ToCore::Detach`] for each of its sessions.
    fn disconnect_edge(&self, edge: u32);

    /// Passes messages from an edge to the workers, as [`CoreLink::submit`] does. Those for which the core has no room
    /// stay in `batch`. A [`ToCore::Detach`] or [`ToCore::Register`] is always taken.
    fn submit_routed(&self, batch: &mut Vec<Routed>);
}

/// Receiver of the core's messages for one event loop, or for a whole edge in another process.
pub trait EdgeLink: Send + Sync {
    /// Sends answers and pushes in their order, wakes the event loop, and leaves `batch` empty. Never blocks. The
    /// number of waiting messages is limited by the requests in flight, the push windows, and the numbers of watched
    /// users.
    fn deliver(&self, batch: &mut Vec<ToEdge>);
}
