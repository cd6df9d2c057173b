//! Requests and commands that were passed on and wait for their answers.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::request::{ConnectionId, RequestId};
use iris_types::{Monotonic, VnodeId};

use crate::admin::AdminId;
use crate::config::WorkerIndex;
use crate::ephemeral::{Ephemeral, ReplyTo};

/// Edge number that no real edge has. A request that another worker has passed on has no connection here, so its
/// [`ReplyTo`] is packed into a [`ConnectionId`] with this number.
const STAND_IN_EDGE: u32 = u32::MAX;

/// Requests and commands that were passed on and have no answer yet.
#[derive(Debug, Default)]
pub(crate) struct Relays {
    pub(super) waiting: BTreeMap<u64, Relay>,
    /// Time at which each request or command in `waiting` is sent again, the earliest first, with its number.
    pub(super) resends: BTreeSet<(Monotonic, u64)>,
    /// Number of the request or command that was passed on last. The next one gets the following number.
    pub(crate) last: u64,
    /// Admin commands that other workers have passed on and this worker is running, each with the address for its
    /// answer.
    pub(super) running: BTreeMap<AdminId, ReplyTo>,
}

/// A request or admin command that was passed on to the owner of `vnode`, kept until its answer arrives.
#[derive(Debug)]
pub(crate) struct Relay {
    pub(super) origin: Origin,
    pub(super) vnode: VnodeId,
    pub(super) message: Ephemeral,
    /// Time after which the request or command is refused with `unavailable` if no answer has arrived.
    pub(super) until: Monotonic,
}

/// The caller who waits for the answer.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Origin {
    /// A request of a user of the vnode `home`.
    Request {
        session: ConnectionId,
        id: RequestId,
        home: VnodeId,
    },
    Admin(AdminId),
}

impl Relays {
    /// Returns an empty state whose requests and commands get numbers after `last`, so that a late answer to an earlier
    /// one matches none of them.
    pub(crate) fn after(last: u64) -> Self {
        Self { last, ..Self::default() }
    }

    /// Drops the passed-on requests of a vnode's users, because the vnode is being released. Their edges send them to
    /// the next owner.
    pub(crate) fn forget(&mut self, vnode: VnodeId) {
        self.waiting
            .retain(|_, relay| !matches!(relay.origin, Origin::Request { home, .. } if home == vnode));
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.resends.first().map(|(at, _)| *at)
    }
}

impl ReplyTo {
    /// Encodes this address as a made-up connection id, so that a request that was passed on is decided and answered
    /// like any other.
    pub(crate) const fn stand_in(self) -> ConnectionId {
        let [a, b, c, d, e, f, g, h] = self.number.to_be_bytes();
        let (slot, generation) = (u32::from_be_bytes([a, b, c, d]), u32::from_be_bytes([e, f, g, h]));
        ConnectionId { edge: STAND_IN_EDGE, event_loop: self.worker.0, slot, generation }
    }

    /// Decodes the address that `stand_in` has encoded as a connection id. `None` for the id of a real connection.
    pub(crate) fn behind(session: ConnectionId) -> Option<Self> {
        (session.edge == STAND_IN_EDGE).then(|| Self {
            worker: WorkerIndex(session.event_loop),
            number: u64::from(session.slot) << 32 | u64::from(session.generation),
        })
    }
}
