//! A worker's part in a rotation of the data key: it stops needing the chunks that it has appended under the previous key,
//! publishes the directory entries of all its vnodes again, and lets merges rewrite the old runs.
//!
//! The worker then *confirms* its log. This promises that it will never again publish a run, a directory entry or a
//! checkpoint that needs the previous key, apart from old runs that a manifest names already.

use std::collections::BTreeSet;
use std::sync::Arc;

use iris_store::keys::KeyEpoch;
use iris_types::{Position, RunName};

use crate::calls::call::CallId;
use crate::context::Context;
use crate::memory::vnodes::Vnodes;

/// The order to stop using the previous data key. It is repeated until the rotation ends.
#[derive(Clone, Debug)]
pub struct Rekey {
    /// Epoch of the key with which the worker's engine writes already.
    pub epoch: KeyEpoch,
    /// Runs of all vnodes that are known to be encrypted with the previous key.
    pub old_runs: Arc<BTreeSet<RunName>>,
}

/// A worker's progress in the latest rotation.
#[derive(Debug, Default)]
pub(crate) struct Rekeying {
    epoch: Option<KeyEpoch>,
    pub(super) old_runs: Arc<BTreeSet<RunName>>,
    /// `None` once the log is confirmed.
    barrier: Option<Barrier>,
}

/// The point from which on the worker is known to write with the new key.
#[derive(Clone, Copy, Debug)]
struct Barrier {
    first_call: CallId,
    /// Position of the first chunk that is certain to have the new key.
    position: Position,
    /// `true` if a flush has to be asked for as soon as that chunk is committed.
    needs_flush: bool,
}

impl Rekeying {
    pub(super) fn take_order(&mut self, cx: &mut Context, order: Rekey) {
        self.old_runs = order.old_runs;
        if self.epoch.replace(order.epoch) != Some(order.epoch) {
            // No checkpoint has reached this chunk, so every vnode gets a new directory entry.
            let position = Position(cx.log.position.0 + u64::from(cx.log.in_flight.is_some()) + 1);
            cx.log.force(cx.clocks.mono);
            self.barrier = Some(Barrier { first_call: cx.calls.next_id(), position, needs_flush: true });
        }
        // The last flush may have left out vnodes, for example during their expiry.
        if let Some(barrier) = &mut self.barrier {
            barrier.needs_flush = true;
        }
    }

    /// Returns the position that all checkpoints have to reach.
    pub(super) fn least_checkpoint(&self) -> Position {
        self.barrier.map_or(Position::ZERO, |barrier| barrier.position)
    }

    /// Asks for the flush, and confirms the log when that is done. `has_unpublished` means that the worker may have written
    /// runs that it has yet to put into a manifest.
    pub(crate) fn proceed(&mut self, vnodes: &Vnodes, cx: &mut Context, has_unpublished: bool) {
        let committed = cx.log.position;
        // Usually there is no rotation.
        let Some(barrier) = self.barrier.as_mut().filter(|barrier| barrier.position <= committed) else {
            return;
        };
        if vnodes.checkpoints().next().is_some_and(|(_, position, _)| position < barrier.position) {
            cx.flush_wanted |= std::mem::take(&mut barrier.needs_flush);
        } else if !has_unpublished && !cx.calls.has_any_before(barrier.first_call) {
            self.barrier = None;
            cx.statistics.rekeyed_log = self.epoch.map(|epoch| (epoch, cx.log.id));
        }
    }
}
