//! A set of cells in one word.

use iris_types::CellId;
use iris_types::limits::CELLS_MAX;

const _: () = assert!(CELLS_MAX as u32 <= u64::BITS);

/// A set of cells. Bit *n* stands for cell *n*.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CellSet(pub u64);

impl CellSet {
    /// Returns the set with only this cell. It is empty for a number that no cell can have.
    #[must_use]
    pub fn of(cell: CellId) -> Self {
        Self(1_u64.checked_shl(cell.0.into()).unwrap_or(0))
    }

    #[must_use]
    pub fn contains(self, cell: CellId) -> bool {
        self.0 & Self::of(cell).0 != 0
    }

    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    pub fn iter(self) -> impl Iterator<Item = CellId> {
        (0..CELLS_MAX).map(CellId).filter(move |cell| self.contains(*cell))
    }
}

impl FromIterator<CellId> for CellSet {
    fn from_iter<I: IntoIterator<Item = CellId>>(cells: I) -> Self {
        cells.into_iter().map(Self::of).fold(Self::default(), Self::union)
    }
}
