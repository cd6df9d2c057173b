//! State of delivery, with the lists of streams that have forwards to send, to apply or to confirm.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::{Monotonic, Position, UserId, VnodeId};

use crate::delivery::parked_forwards::Parked;
use crate::peer_messages::Confirm;
use crate::receipts::state::{DueAcks, GroupReceipts};

/// Forwards, acknowledgements and receipts that are on their way.
#[derive(Debug, Default)]
pub(crate) struct Delivery {
    pub(crate) streams: StreamTransport,
    pub(crate) forwards: WaitingForwards,
    pub(crate) parked: Parked,
    pub(crate) due_acks: DueAcks,
    pub(crate) group_receipts: GroupReceipts,
}

/// Streams whose next forward has arrived, but cannot be applied yet. Each stream is named by its source and its
/// destination.
#[derive(Debug, Default)]
pub(crate) struct WaitingForwards {
    /// For each stream, the users that its next forward needs. They are protected from eviction until that forward is
    /// applied.
    pub(super) pinned: BTreeMap<(VnodeId, VnodeId), Vec<UserId>>,
    /// Streams whose next forward waits because too many events wait for their commit, or for other room.
    pub(super) awaiting_log: BTreeSet<(VnodeId, VnodeId)>,
}

/// Streams for which something has to be sent or confirmed. Each stream is named by its source and its destination.
#[derive(Debug, Default)]
pub(crate) struct StreamTransport {
    /// Streams with committed forwards that were not sent.
    pub(super) unsent: BTreeSet<(VnodeId, VnodeId)>,
    /// Streams with forwards that were sent and not confirmed, each with the time at which it stops waiting for a confirm.
    pub(super) unconfirmed: BTreeMap<(VnodeId, VnodeId), Monotonic>,
    /// For each stream that ends at this worker, the committed position that the worker will confirm to the source at
    /// the end of the turn.
    pub(super) confirms: BTreeMap<(VnodeId, VnodeId), Position>,
    /// Bytes of all forwards that are not confirmed, of all streams.
    pub(crate) queued_bytes: usize,
    /// Streams for which receipt markers are held back, because they have too many unconfirmed forwards. The worker
    /// sends the markers once enough forwards are confirmed.
    pub(crate) holding_receipts: BTreeSet<(VnodeId, VnodeId)>,
}

impl WaitingForwards {
    /// Lets a stream try its next forward again in the worker's next turn.
    pub(crate) fn resume_in_next_turn(&mut self, source: VnodeId, destination: VnodeId) {
        self.awaiting_log.insert((source, destination));
    }
}

impl StreamTransport {
    /// Returns `mono` if something has to be sent, or else the time at which a stream stops waiting for a confirm.
    pub(crate) fn deadline(&self, mono: Monotonic) -> Option<Monotonic> {
        if !self.unsent.is_empty() || !self.confirms.is_empty() {
            return Some(mono);
        }
        self.unconfirmed.values().min().copied()
    }

    /// Records a confirm that is sent at the end of the turn.
    pub(crate) fn confirm(&mut self, confirm: Confirm) {
        let up_to = self.confirms.entry((confirm.source, confirm.destination)).or_default();
        *up_to = confirm.up_to.max(*up_to);
    }
}
