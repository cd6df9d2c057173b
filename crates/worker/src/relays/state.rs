//! Requests and commands that were passed on and wait for their answers.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::request::{ConnectionId, RequestId};
use iris_types::{Monotonic, VnodeId};

use crate::admin::AdminId;
use crate::config::WorkerIndex;
use crate::ephemeral::{Ephemeral, ReplyTo};

/// Number of the edge in the id of a connection that stands in for a [`ReplyTo`]. No real edge has it.
const STAND_IN_EDGE: u32 = u32::MAX;

/// Requests and commands that were passed on and have no answer yet.
#[derive(Debug, Default)]
pub(crate) struct Relays {
    pub(super) waiting: BTreeMap<u64, Relay>,
    /// Time at which each of them is sent again, the earliest first, with its number.
    pub(super) resends: BTreeSet<(Monotonic, u64)>,
    /// Number that the latest one got.
    pub(crate) last: u64,
    /// Commands of other workers that this worker is running.
    pub(super) running: BTreeMap<AdminId, ReplyTo>,
}

/// A request or command that was passed on.
#[derive(Debug)]
pub(crate) struct Relay {
    pub(super) origin: Origin,
    pub(super) vnode: VnodeId,
    pub(super) message: Ephemeral,
    /// Time after which it is refused.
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
    /// Returns an empty state whose numbers follow `last`. Late answers may still have earlier ones.
    pub(crate) fn after(last: u64) -> Self {
        Self { last, ..Self::default() }
    }

    /// Forgets the requests of a vnode's users, because it leaves. Their edges send them to the next owner.
    pub(crate) fn forget(&mut self, vnode: VnodeId) {
        self.waiting
            .retain(|_, relay| !matches!(relay.origin, Origin::Request { home, .. } if home == vnode));
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.resends.first().map(|(at, _)| *at)
    }
}

impl ReplyTo {
    /// Returns the id of a connection that stands in for the caller, so that the request is decided like any other.
    pub(crate) const fn stand_in(self) -> ConnectionId {
        let [a, b, c, d, e, f, g, h] = self.number.to_be_bytes();
        let (slot, generation) = (u32::from_be_bytes([a, b, c, d]), u32::from_be_bytes([e, f, g, h]));
        ConnectionId { edge: STAND_IN_EDGE, event_loop: self.worker.0, slot, generation }
    }

    /// Returns the caller for whom a connection stands in. `None` for a real connection.
    pub(crate) fn behind(session: ConnectionId) -> Option<Self> {
        (session.edge == STAND_IN_EDGE).then(|| Self {
            worker: WorkerIndex(session.event_loop),
            number: u64::from(session.slot) << 32 | u64::from(session.generation),
        })
    }
}
