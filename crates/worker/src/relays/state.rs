//! State of the requests and admin commands that were passed on to the owner of a vnode and have no answer yet.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::limits::CELLS_MAX;
use iris_types::request::{ConnectionId, Request, RequestId};
use iris_types::{CellId, MessageId, Monotonic, UserId, VnodeId};

use crate::admin::AdminId;
use crate::commands::Caller;
use crate::config::WorkerIndex;
use crate::ephemeral::{Ephemeral, RemoteCaller, ReplyTo};
use crate::memory::refs::ConversationKey;

/// Edge number that no real edge has. A request that another worker has passed on has no connection here, so its
/// [`ReplyTo`] is packed into a [`ConnectionId`] with this number less that of its cell.
const STAND_IN_EDGE: u32 = u32::MAX;

/// Requests and admin commands that this worker has passed on to the owner of a vnode, and admin commands that it runs
/// for other workers. Each is kept until it is answered.
#[derive(Debug, Default)]
pub(crate) struct Relays {
    pub(super) waiting: BTreeMap<u64, Relay>,
    /// Time at which each request or command in `waiting` is sent again, the earliest first, with its number.
    pub(super) resends: BTreeSet<(Monotonic, u64)>,
    /// Key in `waiting` of the request or command that was passed on last. Its answer carries this number. The next one
    /// gets `last + 1`.
    pub(crate) last: u64,
    /// Admin commands that other workers have passed on and this worker is running, each with the address for its
    /// answer.
    pub(super) running: BTreeMap<AdminId, ReplyTo>,
}

/// A request or admin command that was passed on to the owner of `vnode`, kept until its answer arrives.
#[derive(Debug)]
pub(crate) struct Relay {
    pub(super) origin: Origin,
    /// Cell of `vnode`. `None` for this one.
    pub(super) cell: Option<CellId>,
    pub(super) vnode: VnodeId,
    pub(super) message: Ephemeral,
    /// Time after which the request or command is refused with `unavailable` if no answer has arrived.
    pub(super) until: Monotonic,
}

impl Relay {
    /// Returns the author and the id of the relayed message, or `None` if this relay is no client's message.
    pub(super) fn author_and_id(&self) -> Option<(&UserId, MessageId)> {
        match &self.message {
            Ephemeral::Request { asker, request } if let Request::SendMessage(send) = &**request => {
                Some((&asker.user, send.id))
            }
            _ => None,
        }
    }
}

/// The caller that gets the answer to a relayed request or command: a client's session, an operator, or a conversation.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Origin {
    /// The request `id` of a client's `session`. `home` is the vnode of the session's user.
    Request {
        session: ConnectionId,
        id: RequestId,
        home: VnodeId,
    },
    Admin(AdminId),
    /// The worker itself, which does not need the answer.
    Nobody,
    /// The queued command with `number`, which waits for the check of the recipient at this `place` among its recipients.
    Command {
        conversation: ConversationKey,
        number: u64,
        place: usize,
    },
    /// The queued command with `number`, which waits to learn a home.
    Location {
        conversation: ConversationKey,
        number: u64,
    },
}

impl Relays {
    /// Creates an empty `Relays` whose numbering continues after `last`. So a late answer from before a restart of the
    /// worker cannot match a new request.
    pub(crate) fn after(last: u64) -> Self {
        Self { last, ..Self::default() }
    }

    /// Drops the relayed requests of a vnode's users, because the vnode is being released. The users' edges repeat the
    /// requests at the next owner.
    pub(crate) fn forget(&mut self, vnode: VnodeId) {
        self.waiting
            .retain(|_, relay| !matches!(relay.origin, Origin::Request { home, .. } if home == vnode));
    }

    /// Returns a number for a question that neither this worker nor an earlier one has used.
    pub(crate) const fn new_number(&mut self) -> u64 {
        self.last += 1;
        self.last
    }

    /// Returns `true` if another worker has passed the admin command `id` on to this one.
    pub(crate) fn is_running(&self, id: AdminId) -> bool {
        self.running.contains_key(&id)
    }

    pub(crate) fn count(&self) -> usize {
        self.waiting.len()
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.resends.first().map(|(at, _)| *at)
    }

    /// Registers an admin command that another worker has passed on, so that its answer is sent to `reply_to`. Returns
    /// the id under which it runs here, or `None` if it is a repetition of a command that is still running.
    pub(crate) fn run_for(&mut self, reply_to: ReplyTo) -> Option<AdminId> {
        // Members begin to count at random numbers, which are far from the ids that drivers give.
        let id = AdminId(reply_to.number);
        self.running.insert(id, reply_to).is_none().then_some(id)
    }

    /// Ends an admin command that [`Self::run_for`] has registered, and returns the address for its answer. `None` if
    /// no other worker has passed the command on.
    pub(crate) fn finish(&mut self, id: AdminId) -> Option<ReplyTo> {
        self.running.remove(&id)
    }
}

impl RemoteCaller {
    /// Returns the caller under which a relayed request is decided.
    pub(crate) fn into_caller(self, id: RequestId, arrived: Monotonic) -> Caller {
        Caller { session: self.reply_to.stand_in(), id, user: self.user, device: self.device, arrived }
    }
}

impl ReplyTo {
    /// Request id under which an [`Ephemeral::Request`] is decided. Its answer goes back unchanged. Other relays have 0.
    pub(crate) const CLIENT_REQUEST: RequestId = RequestId(1);

    /// Encodes this address as a made-up connection id, so that a request that was passed on is decided and answered
    /// like any other.
    pub(crate) const fn stand_in(self) -> ConnectionId {
        let [a, b, c, d, e, f, g, h] = self.number.to_be_bytes();
        let (slot, generation) = (u32::from_be_bytes([a, b, c, d]), u32::from_be_bytes([e, f, g, h]));
        ConnectionId { edge: STAND_IN_EDGE - self.cell.0 as u32, event_loop: self.worker.0, slot, generation }
    }

    /// Decodes the address that `stand_in` has encoded as a connection id. `None` for the id of a real connection.
    pub(crate) fn behind(session: ConnectionId) -> Option<Self> {
        let cell = STAND_IN_EDGE - session.edge;
        (cell < u32::from(CELLS_MAX)).then(|| Self {
            cell: CellId(cell as u16),
            worker: WorkerIndex(session.event_loop),
            number: u64::from(session.slot) << 32 | u64::from(session.generation),
        })
    }
}
