//! Streams with pending work.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::{Monotonic, Position, UserId, VnodeId};

/// Streams whose next forward has arrived, but cannot be applied yet. Each stream is named by its source and its
/// destination.
#[derive(Debug, Default)]
pub(crate) struct WaitingForwards {
    /// For each stream, the recipients of its next forward. They are not evicted until that forward is applied.
    pub(super) pinned: BTreeMap<(VnodeId, VnodeId), Vec<UserId>>,
    /// Streams whose next forward waits because too many events wait for their commit.
    pub(super) awaiting_log: BTreeSet<(VnodeId, VnodeId)>,
}

/// Streams for which something has to be sent or confirmed. Each stream is named by its source and its destination.
#[derive(Debug, Default)]
pub(crate) struct StreamTransport {
    /// Streams with committed forwards that were not sent.
    pub(super) unsent: BTreeSet<(VnodeId, VnodeId)>,
    /// Streams with forwards that were sent and not confirmed, each with the time since which it waits for a confirm.
    pub(super) unconfirmed: BTreeMap<(VnodeId, VnodeId), Monotonic>,
    /// For each stream, the position that is confirmed to its source at the end of the turn.
    pub(super) confirms: BTreeMap<(VnodeId, VnodeId), Position>,
    /// Bytes of all forwards that are not confirmed, of all streams.
    pub(crate) queued_bytes: usize,
    /// Streams that had too many unconfirmed forwards to take a receipt marker. The worker sends the markers that it
    /// held back once enough forwards are confirmed.
    pub(crate) holding_receipts: BTreeSet<(VnodeId, VnodeId)>,
}
