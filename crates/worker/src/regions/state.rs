//! State of the work between regions, and the room in the queues for other cells.

use std::collections::BTreeSet;

use iris_server_limits::PASSED_ON_BYTES_MAX;
use iris_types::{CellId, VnodeId};

use crate::config::WorkerLimits;
use crate::regions::cells::state::CellStreams;
use crate::regions::homes::state::HomeMoves;
use crate::rejoin::RestoreMark;

/// Streams to other cells, and moves of users between cells.
#[derive(Debug, Default)]
pub(crate) struct Regions {
    pub(crate) streams: CellStreams,
    pub(crate) home_moves: HomeMoves,
    /// Cells to which this core has no link. Reads that need one of them are refused at once.
    pub(crate) silent: BTreeSet<CellId>,
    /// The mark of restores that vnodes get when this worker claims them.
    pub(crate) mark: RestoreMark,
}

impl Regions {
    /// Returns `true` if a new message may add forwards for `cell`.
    pub(crate) fn has_room_for_new(&self, cell: CellId, limits: &WorkerLimits) -> bool {
        self.streams.queued_bytes(cell) < limits.cell_queue_bytes_max && !self.streams.is_ahead(cell)
    }

    /// Returns `true` if a message that another cell has queued may add forwards for `cell`. It gets twice the room of new
    /// ones, because after a long cut both directions are full.
    pub(crate) fn has_room_for_queued(&self, cell: CellId, limits: &WorkerLimits) -> bool {
        self.streams.queued_bytes(cell) / 2 < limits.cell_queue_bytes_max
    }

    /// Returns `true` if a forward for a user who has left may be added to the stream from `vnode` to `cell`. Otherwise the
    /// stream that brings it waits. Such waits could form a circle, so a full queue causes one only while `cell` is silent.
    pub(crate) fn has_room_to_pass_on(&self, vnode: VnodeId, cell: CellId, limits: &WorkerLimits) -> bool {
        let is_answering = !self.streams.is_probing(vnode, cell);
        self.has_room_for_queued(cell, limits)
            || is_answering && self.streams.queued_bytes(cell) < PASSED_ON_BYTES_MAX
    }
}
