//! Restoration of a vnode's streams and of its pending work, when a worker begins to serve it.

use bytes::Bytes;
use iris_types::{Position, VnodeId};
use iris_vnode::codec::Malformed;
use iris_vnode::rows::PendingWork;
use iris_vnode::streams::{Incoming, Outgoing};

use crate::calls::call::PendingRows;
use crate::context::Context;
use crate::delivery::streams::schedule_stream;
use crate::delivery::unreadable::restore_parked;
use crate::memory::vnode::Vnode;
use crate::memory::vnodes::Vnodes;
use crate::receipts::schedule::restore_unsent_receipts;

/// Rows of a vnode's pending work other than unconfirmed forwards, such as parked forwards and unsent receipts. Each is
/// its decoded key and its value.
type OtherWork = Vec<(PendingWork, Bytes)>;

/// Restores the streams and the pending work of a vnode.
///
/// # Errors
/// Returns the reason for which the vnode cannot be served.
pub(crate) fn restore(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    vnode: VnodeId,
    pending: PendingRows,
) -> Result<(), String> {
    let malformed = |error: Malformed| format!("pending work of vnode {}: {error}", vnode.0);
    let hosted = vnodes.get_mut(vnode).ok_or_else(|| format!("vnode {} is not here", vnode.0))?;
    hosted.restore_streams();
    let others = restore_forwards(hosted, pending).map_err(malformed)?;
    let stopped = hosted.outgoing.values().filter(|outgoing| !outgoing.is_complete()).count();
    cx.statistics.streams_stopped += stopped as u64;
    let mut unconfirmed: Vec<VnodeId> =
        hosted.outgoing.iter().filter(|(_, outgoing)| outgoing.backlog() > 0).map(|(to, _)| *to).collect();
    unconfirmed.sort_unstable();
    for (work, value) in others {
        match work {
            PendingWork::Receipts(receipts) => restore_unsent_receipts(vnodes, cx, vnode, receipts),
            work => restore_parked(cx, work, value).map_err(malformed)?,
        }
    }
    unconfirmed.into_iter().for_each(|destination| schedule_stream(vnodes, cx, vnode, destination));
    Ok(())
}

/// Adds the unconfirmed forwards in `pending` to their streams, and takes the rows of the purge. Returns the pending work of
/// other kinds.
fn restore_forwards(hosted: &mut Vnode, pending: PendingRows) -> Result<OtherWork, Malformed> {
    let mut others = Vec::new();
    for (key, value) in pending.rows {
        match PendingWork::read(&key)? {
            PendingWork::Forward { destination, position } => {
                let outgoing =
                    hosted.outgoing.get_mut(&destination).ok_or(Malformed("forward of an unknown stream"))?;
                if position > outgoing.confirmed {
                    outgoing.add(position, value.into());
                }
            }
            PendingWork::Purge(row) if !value.is_empty() => hosted.purge_rows.set(row, false),
            // An empty value means that the work is done.
            work => others.extend((!value.is_empty()).then_some((work, value))),
        }
    }
    if pending.is_damaged || hosted.outgoing.values().all(Outgoing::is_complete) {
        Ok(others)
    } else {
        Err(Malformed("forwards are missing"))
    }
}

impl Vnode {
    /// Restores the positions of the vnode's streams, as its directory entry has them.
    fn restore_streams(&mut self) {
        for (other, end) in self.stream_ends.iter() {
            if end.sent > Position::ZERO {
                self.outgoing.insert(other, Outgoing::new(end.sent, end.confirmed));
            }
            if end.applied > Position::ZERO {
                self.incoming.insert(other, Incoming { watermark: end.applied, ..Incoming::default() });
            }
        }
    }
}
