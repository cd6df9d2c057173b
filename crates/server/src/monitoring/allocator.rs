//! Reads the statistics of jemalloc, which is the memory allocator of the `iris` binary.

use tikv_jemalloc_ctl::{epoch, stats};

/// Returns the bytes that the process has allocated and not freed, or `None` if the allocator does not tell them.
///
/// Unlike the resident memory, this number does not depend on fragmentation or huge pages, so it shows a small leak.
pub(super) fn allocated_bytes() -> Option<u64> {
    // jemalloc refreshes its statistics only when the epoch advances.
    epoch::advance().ok()?;
    stats::allocated::read().ok().map(|bytes| bytes as u64)
}
