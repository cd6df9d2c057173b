//! The parts of the routes that only owners behind gateways need.

use iris_types::request::{ConnectionId, RequestId};
use iris_types::{Epoch, ErrorCode, Monotonic, VnodeId};

use super::{LinkId, Routes};
use crate::ToEdge;
use crate::edge_sessions::refusal;

impl Routes {
    /// Returns the id for a new route through gateways. From now on new owners are trusted later, because the loss of such a
    /// route shows later than that of a link.
    pub(crate) const fn new_route(&mut self) -> LinkId {
        self.owners.is_relayed = true;
        self.new_link()
    }

    /// Refuses a request with `busy` for which a gateway had no room. Unlike an answer, that does not prove that the owner has
    /// the sessions, so it renews no lease.
    pub(crate) fn refuse_for_gateway(
        &mut self,
        link: LinkId,
        session: ConnectionId,
        id: RequestId,
        now: Monotonic,
    ) {
        self.resume(link);
        let message = refusal(session, id, ErrorCode::Busy);
        if let ToEdge::Answer { answer, .. } = &message
            && self.outgoing.answered(link, session, id, answer, now).is_some()
        {
            self.note_answer(session, id, answer);
            self.to_edge.push(message);
        }
    }

    /// Returns `true` if [`Self::next`] has a message for some link.
    #[must_use]
    pub fn has_any_next(&self) -> bool {
        self.outgoing.has_any_queued() || !self.registrations.is_empty()
    }

    /// Returns the epoch of the vnode's owner, if it has one.
    #[must_use]
    pub fn epoch_of(&self, vnode: VnodeId) -> Option<Epoch> {
        self.owners.of(vnode).map(|owner| owner.epoch)
    }
}
