//! Messages between edge and core.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::sync::Arc;

use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, ConnectionId, Login, Registration, Request, RequestId};
use iris_types::{DeviceId, Epoch, ErrorCode, InboxEntry, Offset, Presence, Typing, UserId, VnodeId};

/// Message from an edge to a worker: the one that holds the vnode which [`ToCore::home`] returns.
#[derive(Clone, Debug)]
pub enum ToCore {
    /// A client wants to log in. The worker answers with `Attached` or a refusal, both with [`RequestId`] 0.
    Attach {
        session: ConnectionId,
        login: Login,
    },
    /// Tells the core of a session that it has lost, by a restart or a lost link, while the connection stayed open.
    /// There is no answer, but the worker closes the connection if its device or token was revoked meanwhile.
    Register {
        session: ConnectionId,
        registration: Registration,
    },
    /// The connection of a session has ended.
    Detach {
        session: ConnectionId,
        user: UserId,
    },
    Request {
        session: ConnectionId,
        user: UserId,
        device: DeviceId,
        id: RequestId,
        request: Request,
    },
}

impl ToCore {
    /// Returns the vnode that processes the message.
    #[must_use]
    pub fn home(&self, vnodes: VnodeCount) -> VnodeId {
        match self {
            Self::Attach { login, .. } => vnodes.of_user(&login.user),
            Self::Register { registration, .. } => vnodes.of_user(&registration.user),
            Self::Detach { user, .. } => vnodes.of_user(user),
            Self::Request { user, request, .. } => request.home(user, vnodes),
        }
    }

    /// Returns the session that has sent the message.
    #[must_use]
    pub const fn session(&self) -> ConnectionId {
        match self {
            Self::Attach { session, .. }
            | Self::Register { session, .. }
            | Self::Detach { session, .. }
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

/// Message from a worker to an event loop. The event loop drops it if the session has ended.
#[derive(Clone, Debug)]
pub enum ToEdge {
    Answer {
        session: ConnectionId,
        id: RequestId,
        answer: Answer,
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
    /// The worker that holds these vnodes has restarted. Each event loop closes the sessions of their users, and all
    /// sessions that wait for an answer, so that the clients reconnect and repeat their requests. It is not
    /// sent to edges in other processes: they see new epochs.
    VnodesRestarted(Arc<RestartedVnodes>),
    /// The owners of these vnodes do not know the sessions of this edge, because they are new or the link was lost. Each
    /// event loop calls [`CoreLink::register`] with the logged-in connections of their users, which stay open. This
    /// message comes from [`crate::Routes`], never from a core.
    RegisterSessions(Arc<RestartedVnodes>),
    /// All vnodes that the sending core serves now, with their epochs. A core sends the list to edges in other
    /// processes when they link, and whenever it changes. Once a vnode is new in the list or has a new epoch, the core
    /// must not answer earlier requests for it, because the edge sends them again.
    Serving(Arc<[(VnodeId, Epoch)]>),
    /// Network addresses of all cores that are members of the cluster now. An edge in another process links to each of
    /// them.
    Cores(Arc<[String]>),
}

impl ToEdge {
    /// Returns the session for which the message is, `None` if it is for all sessions.
    #[must_use]
    pub const fn session(&self) -> Option<ConnectionId> {
        match self {
            Self::Answer { session, .. }
            | Self::Push { session, .. }
            | Self::SyncNeeded { session, .. }
            | Self::Presence { session, .. }
            | Self::Typing { session, .. }
            | Self::Close { session, .. } => Some(*session),
            Self::VnodesRestarted(_) | Self::RegisterSessions(_) | Self::Serving(_) | Self::Cores(_) => None,
        }
    }
}

/// Vnodes whose worker has restarted, or that have a new owner. Their sessions and unanswered requests are lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestartedVnodes {
    pub vnodes: BTreeSet<VnodeId>,
    /// Number of vnodes in the whole deployment.
    pub count: VnodeCount,
}

impl RestartedVnodes {
    /// Returns `true` if one of these vnodes holds the user.
    #[must_use]
    pub fn include_home_of(&self, user: &UserId) -> bool {
        self.vnodes.contains(&self.count.of_user(user))
    }
}

/// Sends messages from an edge to the core.
pub trait CoreLink: Send + Sync {
    /// Sends the messages of one turn, in their order. Messages for which the core has no room stay in `batch`, and the
    /// edge refuses them with `busy`. Never blocks.
    fn submit(&self, batch: &mut Vec<ToCore>);

    /// Sends a [`ToCore::Register`] for each session of an event loop, after [`ToEdge::RegisterSessions`]. Never blocks,
    /// and the core has room for all of them.
    fn register(&self, _event_loop: u16, mut sessions: Vec<ToCore>) {
        self.submit(&mut sessions);
    }
}

/// A core to which edges in other processes link.
pub trait LinkedCore: Send + Sync {
    /// Adds an edge, to which the workers send through `link`, beginning with the latest [`ToEdge::Serving`] and
    /// [`ToEdge::Cores`]. Returns the edge's number for [`ConnectionId::edge`].
    fn connect_edge(&self, link: Arc<dyn EdgeLink>) -> u32;

    /// Removes an edge whose link is lost. The caller still has to submit a [`ToCore::Detach`] for each of its sessions.
    fn disconnect_edge(&self, edge: u32);

    /// Takes messages as [`CoreLink::submit`] does. Those for which the core has no room stay in `batch`, but never a
    /// [`ToCore::Detach`] or [`ToCore::Register`].
    fn submit_routed(&self, batch: &mut Vec<Routed>);
}

/// Receiver of the core's messages for one event loop, or for a whole edge in another process.
pub trait EdgeLink: Send + Sync {
    /// Sends answers and pushes in their order, wakes the event loop, and leaves `batch` empty. Never blocks. The
    /// number of waiting messages is limited by the requests in flight, the push windows, and the numbers of watched
    /// users.
    fn deliver(&self, batch: &mut Vec<ToEdge>);
}
