//! Fills the block cache after a start, so that the first messages do not each wait for several reads.
//!
//! A worker warms up one vnode at a time, while it serves. Errors are left to the requests that need the rows.

use iris_server_limits::INDEX_BLOCK_BYTES;
use iris_tables::Table;
use iris_types::VnodeId;

use crate::calls::call::Work;
use crate::context::Context;
use crate::lifecycle::Phase;
use crate::memory::vnode::Vnode;
use crate::memory::vnodes::Vnodes;
use crate::pending_calls::CallPurpose;

/// Percentage of the block cache that the warm-up fills with blocks below the roots. The rest is left for roots and requests.
const CACHE_PERCENT: usize = 75; // layout

/// Starts the warm-up of the next vnode after `last` that is worth it. Each vnode gets the same share of the cache.
pub(crate) fn warm_up_next(vnodes: &Vnodes, cx: &mut Context, last: Option<VnodeId>) {
    let bytes_max = cx.block_cache.capacity() / 100 * CACHE_PERCENT / cx.config.vnodes.all().count();
    let later = cx.config.vnodes.all().filter(|vnode| Some(*vnode) > last);
    if bytes_max > 0
        && !matches!(cx.lifecycle.phase, Phase::Draining | Phase::Drained)
        && let Some(hosted) = later.filter_map(|vnode| vnodes.get(vnode)).find(|hosted| is_large(hosted))
    {
        cx.call(Work::WarmUp { runs: hosted.runs.clone(), bytes_max }, CallPurpose::WarmUp(hosted.id));
    }
}

/// Counts the roots that the warm-up of a vnode has read, and goes on with the next vnode.
pub(crate) fn warmed_up(vnodes: &mut Vnodes, cx: &mut Context, vnode: VnodeId) {
    vnodes.count_indexes(vnode);
    cx.statistics.index_bytes = vnodes.index_bytes();
    warm_up_next(vnodes, cx, Some(vnode));
}

/// Returns `false` if a vnode has so few users and conversations that its first requests read them all.
fn is_large(hosted: &Vnode) -> bool {
    let runs = hosted.runs.manifest().runs().iter();
    let state = runs.filter(|run| matches!(run.table, Table::Users | Table::Conversations));
    state.map(|run| run.bytes).sum::<u64>() > INDEX_BLOCK_BYTES as u64
}
