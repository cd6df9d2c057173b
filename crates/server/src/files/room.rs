//! The room that the disk of a directory has left for parts, between two looks at it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Counters of bytes that only grow, so that a look at the disk needs no lock.
#[derive(Default)]
pub(super) struct DiskRoom {
    /// Bytes of all parts that were accepted.
    accepted: AtomicU64,
    /// Bytes of those that are written, or were given up.
    ended: AtomicU64,
    /// Value up to which `accepted` may grow.
    limit: AtomicU64,
}

/// The room of one accepted part, which a look at the disk may not see until this value is dropped.
pub(super) struct Claim {
    room: Arc<DiskRoom>,
    bytes: u64,
}

impl DiskRoom {
    /// Returns the value for [`Self::set`]. It has to be read before the look at the disk.
    pub(super) fn ended(&self) -> u64 {
        self.ended.load(Ordering::SeqCst)
    }

    /// Records that `free_bytes` were left for parts after [`Self::ended`] had returned `ended`.
    pub(super) fn set(&self, ended: u64, free_bytes: u64) {
        self.limit.store(ended.saturating_add(free_bytes), Ordering::SeqCst);
    }

    pub(super) fn is_used_up(&self) -> bool {
        self.accepted.load(Ordering::SeqCst) >= self.limit.load(Ordering::SeqCst)
    }

    /// Subtracts a part at once. Returns `None` if there is no room left. The last part may exceed the room.
    pub(super) fn claim(self: &Arc<Self>, bytes: u64) -> Option<Claim> {
        let add = |accepted| (accepted < self.limit.load(Ordering::SeqCst)).then_some(accepted + bytes);
        self.accepted.try_update(Ordering::SeqCst, Ordering::SeqCst, add).ok()?;
        Some(Claim { room: Arc::clone(self), bytes })
    }
}

impl Drop for Claim {
    fn drop(&mut self) {
        self.room.ended.fetch_add(self.bytes, Ordering::SeqCst);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn part_counts_from_its_acceptance_until_a_look_at_the_disk_has_seen_it() {
        let room = Arc::new(DiskRoom::default());
        room.set(room.ended(), 30);
        let claims: Vec<Claim> = std::iter::from_fn(|| room.claim(10)).collect();
        assert_eq!(claims.len(), 3);
        room.set(room.ended(), 30);
        assert!(room.is_used_up(), "they are not written yet");
        drop(claims);
        assert!(room.is_used_up(), "they may be written");
        room.set(room.ended(), 20);
        assert_eq!(std::iter::from_fn(|| room.claim(10)).count(), 2);
    }
}
