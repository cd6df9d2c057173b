//! Placement of users and conversations in cells and vnodes.
//!
//! The results of these functions must never change. Otherwise existing data would be looked for in the wrong vnode.

use crate::limits::CELLS_MAX;
use crate::{CellId, ConversationId, Target, UserId, VnodeId};

/// Returns the bucket of a key in `0..buckets` by jump consistent hash (Lamping and Veach, 2014). If one bucket is
/// added, about 1 / `buckets` of the keys move.
#[must_use]
pub fn jump_hash(mut key: u64, buckets: u32) -> u32 {
    let (mut bucket, mut next) = (0_i64, 0_i64);
    while next < i64::from(buckets) {
        bucket = next;
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        // The paper uses 31 bits of the key as a fraction. Both operands are exact in f64.
        #[allow(clippy::cast_precision_loss, clippy::cast_possible_truncation)]
        {
            next = ((bucket + 1) as f64 * ((1_u64 << 31) as f64 / ((key >> 33) + 1) as f64)) as i64;
        }
    }
    u32::try_from(bucket).unwrap_or(0)
}

/// Hashes a user's name or a group's id, to choose its vnode. The hash is FNV-1a followed by the finaliser of
/// SplitMix64, which spreads short names over all bits.
#[must_use]
pub fn name_hash(bytes: &[u8]) -> u64 {
    let fnv = bytes.iter().fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3)
    });
    let mut mixed = fnv;
    mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    mixed ^ (mixed >> 31)
}

/// Number of vnodes of a deployment, 1 to 65,536. It is fixed when the deployment is created.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VnodeCount(u32);

impl VnodeCount {
    /// Returns the number as a [`VnodeCount`]. `None` if it is not in 1 to 65,536.
    #[must_use]
    pub const fn new(count: u32) -> Option<Self> {
        if count >= 1 && count <= 65_536 { Some(Self(count)) } else { None }
    }

    #[must_use]
    pub const fn get(self) -> u32 {
        self.0
    }

    pub fn all(self) -> impl Iterator<Item = VnodeId> {
        (0..self.0).filter_map(|index| u16::try_from(index).ok().map(VnodeId))
    }

    /// Returns the vnode of a user.
    #[must_use]
    pub fn of_user(self, user: &UserId) -> VnodeId {
        let bucket = jump_hash(name_hash(user.as_bytes()), self.0);
        VnodeId(u16::try_from(bucket).unwrap_or(0))
    }

    /// Returns the vnode of a direct conversation: that of the member whose name sorts first.
    #[must_use]
    pub fn of_direct(self, one: &UserId, other: &UserId) -> VnodeId {
        self.of_user(if one <= other { one } else { other })
    }

    /// Returns the vnode of a group.
    #[must_use]
    pub fn of_group(self, group: ConversationId) -> VnodeId {
        let bucket = jump_hash(name_hash(&group.0), self.0);
        VnodeId(u16::try_from(bucket).unwrap_or(0))
    }

    /// Returns the vnode of the conversation that `target` names in a request of `user`.
    #[must_use]
    pub fn of_target(self, user: &UserId, target: &Target) -> VnodeId {
        match target {
            Target::User(other) => self.of_direct(user, other),
            Target::Group(group) => self.of_group(*group),
        }
    }
}

/// The cells of a deployment, as one of them sees them. Every cell has the same number of vnodes, and vnodes with the
/// same number are *twins*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cells {
    own: CellId,
    count: u16,
    /// Number of the first cells, over which the hash of a name places users. The others were added later.
    hashed: u16,
}

impl Cells {
    /// A deployment without regions.
    pub const SINGLE: Self = Self { own: CellId(0), count: 1, hashed: 1 };

    /// Returns the view of the cell `own` among `count` cells. `None` if there is no such cell, if there are more than
    /// [`CELLS_MAX`], or if the vnodes would leave no ids for [`CellId::twin`].
    #[must_use]
    pub const fn new(own: CellId, count: u16, vnodes: VnodeCount) -> Option<Self> {
        let has_ids = count == 1 || vnodes.0 + CELLS_MAX as u32 <= 65_536;
        if own.0 < count && count <= CELLS_MAX && has_ids {
            Some(Self { own, count, hashed: count })
        } else {
            None
        }
    }

    /// Returns the same cells, of which the last `added` have only users who were moved there. `None` if no other is left.
    #[must_use]
    pub const fn with_added(self, added: u16) -> Option<Self> {
        if added < self.count { Some(Self { hashed: self.count - added, ..self }) } else { None }
    }

    #[must_use]
    pub const fn own(self) -> CellId {
        self.own
    }

    #[must_use]
    pub const fn count(self) -> u16 {
        self.count
    }

    /// Returns the cells besides the own one.
    pub fn others(self) -> impl Iterator<Item = CellId> {
        (0..self.count).map(CellId).filter(move |cell| *cell != self.own)
    }

    /// Returns `true` if `cell` exists and is not the own one.
    #[must_use]
    pub const fn is_other(self, cell: CellId) -> bool {
        cell.0 < self.count && cell.0 != self.own.0
    }

    /// Returns the cell in which a user is at home until the first move. It always knows where the user has gone.
    #[must_use]
    pub fn of_user(self, user: &UserId) -> CellId {
        // The name is hashed twice, so that the cell says nothing about the vnode.
        let key = name_hash(&name_hash(user.as_bytes()).to_be_bytes());
        CellId(u16::try_from(jump_hash(key, self.hashed.into())).unwrap_or(0))
    }

    /// Returns [`Self::of_user`] if that is another cell, and `None` if it is the own one.
    #[inline]
    #[must_use]
    pub fn other_of_user(self, user: &UserId) -> Option<CellId> {
        if self.count == 1 { None } else { self.other(self.of_user(user)) }
    }

    /// Returns `cell` unless it is the own one.
    #[inline]
    #[must_use]
    pub const fn other(self, cell: CellId) -> Option<CellId> {
        if cell.0 == self.own.0 { None } else { Some(cell) }
    }

    /// Returns the cell at the other end of a stream whose end is named `end`. `None` for a vnode of the own cell.
    #[inline]
    #[must_use]
    pub const fn behind(self, end: VnodeId) -> Option<CellId> {
        let cell = CellId(u16::MAX - end.0);
        if self.is_other(cell) { Some(cell) } else { None }
    }
}

impl CellId {
    /// Returns the id by which a vnode names its twin in this cell as the other end of a stream. Only twins have streams
    /// between cells, so the cell is enough to name it.
    #[must_use]
    pub const fn twin(self) -> VnodeId {
        VnodeId(u16::MAX - self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn jump_hash_is_unchanged() {
        // The first two columns are values that the reference implementation has published.
        let vectors =
            [(1, 1, 0), (42, 57, 43), (0xDEAD_10CC, 1, 0), (0xDEAD_10CC, 666, 361), (256, 1024, 520)];
        for (key, buckets, expected) in vectors {
            assert_eq!(jump_hash(key, buckets), expected, "key {key}, {buckets} buckets");
        }
    }

    #[test]
    fn every_cell_but_the_added_ones_has_users_in_every_vnode() -> Result<(), crate::InvalidName> {
        let (vnodes, cells) = (VnodeCount(5), Cells { own: CellId(0), count: 7, hashed: 5 });
        let mut users = [0; 25];
        for number in 0..5_000 {
            let user = UserId::new(&format!("user{number}"))?;
            users[usize::from(cells.of_user(&user).0 * 5 + vnodes.of_user(&user).0)] += 1;
        }
        assert!(users.iter().all(|count| (150..250).contains(count)), "{users:?}");
        // Data on disk depend on these values, so they must never change.
        assert_eq!(users[..5], [204, 217, 202, 198, 199]);
        Ok(())
    }

    #[test]
    fn no_vnode_is_taken_for_a_twin() {
        assert_eq!(Cells::new(CellId(0), 2, VnodeCount(65_473)), None);
        assert_eq!(Cells::SINGLE.behind(VnodeId(u16::MAX)), None);
        let cells = Cells { own: CellId(1), count: CELLS_MAX, hashed: 2 };
        assert_eq!(cells.behind(VnodeId(65_471)), None);
        assert!(cells.others().all(|cell| cells.behind(cell.twin()) == Some(cell)));
    }

    #[test]
    fn new_bucket_takes_its_share_and_other_keys_stay() {
        let (mut moved, keys) = (0, 20_000_u64);
        for key in 0..keys {
            let hash = name_hash(&key.to_be_bytes());
            let (before, after) = (jump_hash(hash, 10), jump_hash(hash, 11));
            if before != after {
                assert_eq!(after, 10);
                moved += 1;
            }
        }
        assert!((1_600..2_050).contains(&moved), "{moved} of {keys} moved");
    }
}
