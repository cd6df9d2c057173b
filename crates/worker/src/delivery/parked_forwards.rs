//! Rows that cannot be read, and the forwards that wait for them.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_server_limits::{
    PARKED_BYTES_MAX, PARKED_FOR_SAME_ROWS_BYTES_MAX, PARKED_FOR_SAME_ROWS_MAX, UNREADABLE_AFTER_MS,
    UNREADABLE_RETRY_MS,
};
use iris_types::{ErrorCode, InboxItem, Monotonic, Position, UserId, VnodeId};
use iris_vnode::Forward;

use crate::memory::refs::NeededRows;

/// Estimated bytes of memory that a parked forward takes, not counting its message body.
const OVERHEAD_BYTES: usize = 256; // layout

/// Rows that cannot be read, and the forwards that wait for them.
#[derive(Debug, Default)]
pub(crate) struct Parked {
    pub(super) unreadable: BTreeMap<NeededRows, Unreadable>,
    /// Bytes of all parked forwards.
    bytes: usize,
    pub(super) count: usize,
    /// Rows that can be read again, but whose forwards are not delivered yet, because too many events wait for a
    /// commit.
    pub(super) readable: BTreeSet<NeededRows>,
}

#[derive(Debug, Default)]
pub(super) struct Unreadable {
    failure: Option<Failure>,
    /// Forwards that are parked until these rows can be read, in the order of their arrival.
    pub(super) forwards: VecDeque<ParkedForward>,
    pub(super) bytes: usize,
    /// `true` if forwards for the user's inbox were dropped, and the gap that tells the user's devices was not made
    /// yet.
    pub(super) has_dropped: bool,
}

/// A series of failed reads of the same rows: the times of the first and the last failure, and whether the last one
/// found damaged data.
#[derive(Clone, Copy, Debug)]
struct Failure {
    first: Monotonic,
    last: Monotonic,
    is_damage: bool,
}

/// A parked forward for one user, with the stream and the position from which it came.
#[derive(Debug)]
pub(crate) struct ParkedForward {
    pub(super) user: UserId,
    pub(super) source: VnodeId,
    pub(super) position: Position,
    pub(super) forward: Forward,
}

impl Failure {
    /// Returns `true` if the rows count as unreadable, so that forwards are parked instead of waiting for them. Damaged
    /// rows count as unreadable at once, others after their reads have failed for [`UNREADABLE_AFTER_MS`]. This state
    /// expires `UNREADABLE_RETRY_MS` after the last failure, so that the read is tried again.
    fn is_lasting(&self, mono: Monotonic) -> bool {
        let is_fresh = mono.millis_since(self.last) < UNREADABLE_RETRY_MS;
        is_fresh && (self.is_damage || self.last.millis_since(self.first) >= UNREADABLE_AFTER_MS)
    }
}

impl Unreadable {
    pub(super) fn is_idle(&self) -> bool {
        self.forwards.is_empty() && !self.has_dropped
    }

    /// Removes and returns the oldest parked forward that may be dropped, or `None` if there is none. Forwards that
    /// block, unblock or move a user are never dropped, because nothing would make up for their loss.
    fn drop_oldest(&mut self) -> Option<ParkedForward> {
        let place = self
            .forwards
            .iter()
            .position(|one| !matches!(one.forward, Forward::Block { .. } | Forward::Move(_)))?;
        let kept = self.forwards.remove(place)?;
        self.bytes = self.bytes.saturating_sub(bytes_of(&kept.forward));
        Some(kept)
    }
}

impl Parked {
    pub(crate) fn is_empty(&self) -> bool {
        self.unreadable.is_empty()
    }

    pub(crate) fn is_unreadable(&self, needed: &NeededRows, mono: Monotonic) -> bool {
        let failure = self.unreadable.get(needed).and_then(|one| one.failure);
        failure.is_some_and(|failure| failure.is_lasting(mono))
    }

    /// Records a failed read of the rows `needed`. Returns `true` if they count as unreadable now, so that forwards are
    /// parked instead of waiting for them.
    pub(super) fn fail(&mut self, needed: &NeededRows, code: ErrorCode, mono: Monotonic) -> bool {
        if !self.unreadable.contains_key(needed) && self.unreadable.len().is_power_of_two() {
            let is_fresh = |failure: Failure| mono.millis_since(failure.last) < UNREADABLE_RETRY_MS;
            self.unreadable.retain(|_, one| !one.is_idle() || one.failure.is_some_and(is_fresh));
        }
        let one = self.unreadable.entry(needed.clone()).or_default();
        let before = one.failure.filter(|failure| mono.millis_since(failure.last) < UNREADABLE_RETRY_MS);
        let first = before.map_or(mono, |failure| failure.first);
        let failure = Failure { first, last: mono, is_damage: code == ErrorCode::DataCorrupt };
        one.failure = Some(failure);
        failure.is_lasting(mono)
    }

    /// Records that the rows `needed` were read successfully, so that they no longer count as unreadable. Returns
    /// `true` if parked forwards, or a gap for dropped ones, have to be delivered now.
    pub(super) fn succeed(&mut self, needed: &NeededRows) -> bool {
        let Some(one) = self.unreadable.get_mut(needed) else { return false }; // No earlier read failed.
        one.failure = None;
        if one.is_idle() {
            self.unreadable.remove(needed);
            return false;
        }
        true
    }

    pub(super) fn keep(&mut self, needed: NeededRows, kept: ParkedForward) {
        let bytes = bytes_of(&kept.forward);
        let one = self.unreadable.entry(needed).or_default();
        one.forwards.push_back(kept);
        one.bytes += bytes;
        self.bytes += bytes;
        self.count += 1;
    }

    /// Removes and returns the oldest forward that is parked for the rows `needed`, if a limit on parked forwards is
    /// exceeded. Returns `None` otherwise, or if only forwards that block a user are left.
    pub(super) fn drop_surplus(&mut self, needed: &NeededRows) -> Option<ParkedForward> {
        let one = self.unreadable.get_mut(needed)?;
        let is_over = one.forwards.len() > PARKED_FOR_SAME_ROWS_MAX
            || one.bytes > PARKED_FOR_SAME_ROWS_BYTES_MAX
            || self.bytes > PARKED_BYTES_MAX;
        let kept = is_over.then(|| one.drop_oldest())??;
        one.has_dropped |= matches!(needed, NeededRows::User(_));
        self.bytes = self.bytes.saturating_sub(bytes_of(&kept.forward));
        self.count = self.count.saturating_sub(1);
        Some(kept)
    }

    /// Removes the parked forwards of `vnode` from memory. They stay stored for the vnode's next owner. `home` is
    /// called with each set of unreadable rows and the first forward parked for it, and must return the vnode to which
    /// those rows belong.
    pub(super) fn forget(
        &mut self,
        vnode: VnodeId,
        home: impl Fn(&NeededRows, Option<&ParkedForward>) -> Option<VnodeId>,
    ) {
        self.unreadable.retain(|needed, one| {
            let stays = home(needed, one.forwards.front()) != Some(vnode);
            if !stays {
                self.bytes = self.bytes.saturating_sub(one.bytes);
                self.count = self.count.saturating_sub(one.forwards.len());
                self.readable.remove(needed);
            }
            stays
        });
    }

    pub(super) fn take_front(&mut self, needed: &NeededRows) -> Option<ParkedForward> {
        let one = self.unreadable.get_mut(needed)?;
        let kept = one.forwards.pop_front()?;
        let bytes = bytes_of(&kept.forward);
        one.bytes = one.bytes.saturating_sub(bytes);
        self.bytes = self.bytes.saturating_sub(bytes);
        self.count = self.count.saturating_sub(1);
        Some(kept)
    }
}

fn bytes_of(forward: &Forward) -> usize {
    let message = match forward {
        Forward::Entry { item: InboxItem::Message(message), .. } | Forward::Group { message, .. } => {
            message.body.stored_bytes()
        }
        Forward::PassedOn(forward) => return bytes_of(forward),
        Forward::Move(step) => step.step.bytes(),
        _ => 0,
    };
    OVERHEAD_BYTES + message
}
