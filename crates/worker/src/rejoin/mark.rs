//! The record of restores: in the register `restores` of each cell, and in the directory entries of its vnodes.
//!
//! Layout of a [`RestoreMark`]: round 4, era 2, two times 8 each. Of the register: mark, rejoining 1, tagged fields. Of [`Restores`]:
//! mark, number of cells, each: cell 2, position.

use std::collections::BTreeMap;

use bytes::BufMut;
use iris_store::{Change, Engine, StoreError, Value, Version};
use iris_types::{CellId, Position, Timestamp};
use iris_vnode::codec::{Malformed, Reader, put_varint};
use iris_vnode::home::read_cell;

pub(super) const KEY: &str = "restores";

/// The state to which the restores of cells have brought the inboxes of one cell. All its fields only grow.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RestoreMark {
    /// Number of times that a rejoin has asked the cell's workers to restart.
    pub(crate) round: u32,
    /// The era of all inboxes.
    pub(crate) era: u16,
    /// Time before which all messages were sent that restores have lost. The entry of an earlier one that is still on its
    /// way becomes a gap.
    pub(crate) lost_before: Timestamp,
    /// Time at which the cell has learnt that, by its own clock.
    pub(crate) marked_at: Timestamp,
}

/// A vnode's knowledge of restores.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Restores {
    /// The cell's mark when the vnode was last claimed.
    pub(crate) mark: RestoreMark,
    /// For each other cell, the position up to which it had filled its stream to this vnode when this cell last rejoined.
    pub(crate) queued_before: BTreeMap<CellId, Position>,
}

/// Contents of the register.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Stored {
    pub(super) mark: RestoreMark,
    /// `true` while the cell is restored and has not rejoined. No worker runs then, and the runs have all rows.
    pub(super) is_rejoining: bool,
}

impl RestoreMark {
    /// Returns the mark in the cell's register, or `None` if no cell was ever restored. It may be outdated, but does not
    /// wait for a commit.
    ///
    /// # Errors
    /// Any [`StoreError`].
    pub fn peek(engine: &Engine) -> Result<Option<Self>, StoreError> {
        let found = engine.registers.peek(KEY)?.into_iter().find(|(key, _)| key == KEY);
        found.map(|(_, value)| Ok(Stored::decode(value)?.mark)).transpose()
    }

    /// Raises each field to that of `other`.
    pub(crate) fn merge(&mut self, other: Self) {
        self.round = self.round.max(other.round);
        self.era = self.era.max(other.era);
        self.lost_before = self.lost_before.max(other.lost_before);
        self.marked_at = self.marked_at.max(other.marked_at);
    }

    fn put(self, bytes: &mut Vec<u8>) {
        bytes.put_u32(self.round);
        bytes.put_u16(self.era);
        bytes.put_u64(self.lost_before.0);
        bytes.put_u64(self.marked_at.0);
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        Ok(Self {
            round: reader.u32()?,
            era: reader.u16()?,
            lost_before: Timestamp(reader.u64()?),
            marked_at: Timestamp(reader.u64()?),
        })
    }
}

impl Restores {
    pub(crate) fn encode(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        self.mark.put(&mut bytes);
        put_varint(&mut bytes, self.queued_before.len() as u64);
        for (cell, position) in &self.queued_before {
            bytes.put_u16(cell.0);
            put_varint(&mut bytes, position.0);
        }
        bytes
    }

    pub(crate) fn read(mut reader: Reader) -> Result<Self, Malformed> {
        let mark = RestoreMark::read(&mut reader)?;
        let mut queued_before = BTreeMap::new();
        for _ in 0..reader.count()? {
            queued_before.insert(read_cell(&mut reader)?, reader.position()?);
        }
        reader.end()?;
        Ok(Self { mark, queued_before })
    }
}

impl Stored {
    /// Reads the register. The version is `None` if it does not exist.
    pub(super) fn read(engine: &Engine) -> Result<(Option<Version>, Self), StoreError> {
        match engine.registers.read(KEY)? {
            Some(value) => Ok((Some(value.version), Self::decode(value)?)),
            None => Ok((None, Self::default())),
        }
    }

    /// Returns the change that stores this value in the place of the one with the version `expected`.
    pub(super) fn change(self, expected: Option<Version>) -> Change {
        let mut bytes = Vec::new();
        self.mark.put(&mut bytes);
        bytes.put_u8(self.is_rejoining.into());
        Change { key: KEY.to_owned(), expected, bytes: bytes.into() }
    }

    fn decode(value: Value) -> Result<Self, StoreError> {
        let reader = Reader::new(value.bytes, "register restores");
        Self::read_from(reader).map_err(|error| StoreError::Corrupt { what: error.to_string() })
    }

    fn read_from(mut reader: Reader) -> Result<Self, Malformed> {
        let stored = Self { mark: RestoreMark::read(&mut reader)?, is_rejoining: reader.flag()? };
        reader.tagged().end()?;
        Ok(stored)
    }
}

/// Returns the latest time that a lost message is believed to have. A clock that was far ahead must not turn all entries up
/// to its time into gaps.
pub(super) const fn latest(now: Timestamp) -> Timestamp {
    now.plus_millis(iris_types::limits::ID_AHEAD_MS_MAX)
}
