//! The register `cell`, which says what the stored data are: their format, their cluster, their number of vnodes, and how
//! often they were restored. A process reads it before it starts a worker.
//!
//! Layout: format 2, cell 2, generation 2, cluster id 8, number of vnodes 4, created 8, tagged fields: 1, the number of
//! cells 2 and the id of the region 8, if there are several; 2, the first format 2, if that is 3 or later.

use std::fmt;

use bytes::{BufMut, Bytes};
use iris_store::{Change, Compared, Engine, StoreError, Value};
use iris_types::placement::VnodeCount;
use iris_types::{Epoch, Format, Timestamp};
use iris_vnode::codec::{Malformed, Reader, put_tagged};

use crate::calls::directory::{self, Entry};
use crate::calls::members;

const KEY: &str = "cell";
const CELLS_TAG: u64 = 1;
const FIRST_FORMAT_TAG: u64 = 2;

/// Contents of the register `cell`, which identify the data in a store: their cluster, generation and number of vnodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// Format in which the data are written. It only rises.
    pub format: Format,
    /// Format with which the installation has begun, if that is [`Format::HELD_KEY_DEFAULTS`] or later. Defaults that let the
    /// server read more depend on it, so that no upgrade changes them.
    pub first_format: Option<Format>,
    /// Number of the cell in its cluster. The first one has 0.
    pub number: u16,
    /// Number of cells in the deployment. It only grows.
    pub cells: u16,
    /// Id that follows from the configuration of the regions, and with which the nodes of this cell greet. `None` without regions.
    pub region: Option<ClusterId>,
    pub generation: Generation,
    pub cluster: ClusterId,
    pub vnodes: VnodeCount,
    pub created: Timestamp,
}

/// Random id that a cluster gets at its first start. Restores and imports keep it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClusterId(pub [u8; 8]);

/// Number that begins at 0 and grows with each restore. It is in the upper 16 bits of each epoch, so that owners of
/// restored data have greater epochs than all owners before.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Generation(pub u16);

/// Reason for which the stored data cannot be used by this process. Nothing was changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CellError {
    #[error(
        "the data have format {0}, and this version of Iris knows format {newest}: start the newer version that wrote them, \
         or restore a backup from before the upgrade",
        newest = Format::NEWEST
    )]
    NewerFormat(u16),
    #[error(
        "the data have {stored} vnodes, the configuration {configured}, and the number can never be changed: set \
         vnodes = {stored} in [worker]"
    )]
    OtherVnodeCount { stored: u32, configured: u32 },
    #[error(
        "the data are those of region {number} of {cells}, and were made with other regions than the configuration has: \
         put back [[regions]] and `region` in [cluster]. A new region needs `added = true`, and comes behind the others"
    )]
    OtherRegions { number: u16, cells: u16 },
    #[error("no server has ever started with these data: check that the configuration names the right ones")]
    Missing,
    #[error("another process has changed {0}: stop all servers that use these data, and try again")]
    InUse(String),
    #[error("all {} generations are used", u16::MAX)]
    NoGenerationLeft,
    #[error(transparent)]
    Store(#[from] StoreError),
}

impl Cell {
    /// Reads the register `cell`. `None` if no server has started with this store yet.
    ///
    /// # Errors
    /// [`CellError::NewerFormat`], or the engine's error.
    pub fn read(engine: &Engine) -> Result<Option<Self>, CellError> {
        engine.registers.read(KEY)?.map(|value| Self::decode(value.bytes)).transpose()
    }

    /// Reads the register `cell`, or creates it with the id `cluster` if it does not exist, for data of an earlier
    /// installation. If several processes do so at once, all of them get the same result.
    ///
    /// # Errors
    /// As [`Self::read`], and [`CellError::OtherVnodeCount`].
    pub fn read_or_create(
        engine: &Engine,
        vnodes: VnodeCount,
        cluster: ClusterId,
        now: Timestamp,
    ) -> Result<Self, CellError> {
        let format = Format::NEWEST;
        let generation = Generation(0);
        Self {
            format,
            first_format: None,
            number: 0,
            cells: 1,
            region: None,
            generation,
            cluster,
            vnodes,
            created: now,
        }
        .read_or_store(engine, true)
    }

    /// Reads the register `cell`, or stores this value if it does not exist. The id of the region has to be the stored one,
    /// and no cell may be missing. Added cells are stored. Data without regions become a region if `is_first_home_of_all` says that
    /// no user would be looked for elsewhere.
    ///
    /// # Errors
    /// As [`Self::read_or_create`], and [`CellError::OtherRegions`].
    pub fn read_or_store(self, engine: &Engine, is_first_home_of_all: bool) -> Result<Self, CellError> {
        let vnodes = self.vnodes;
        let cell = match Self::read(engine)? {
            Some(cell) => cell,
            None => self.create(engine)?,
        };
        if cell.vnodes != vnodes {
            return Err(CellError::OtherVnodeCount { stored: cell.vnodes.get(), configured: vnodes.get() });
        }
        let is_same = cell.region == self.region || cell.region.is_none() && is_first_home_of_all;
        if !is_same || self.cells < cell.cells {
            return Err(CellError::OtherRegions { number: cell.number + 1, cells: cell.cells });
        }
        if self.cells == cell.cells {
            return Ok(cell);
        }
        let Value { version, bytes } = engine.registers.read(KEY)?.ok_or(CellError::Missing)?;
        if Self::decode(bytes)? == cell {
            let bytes = Self { cells: self.cells, region: self.region, ..cell }.encode();
            engine.registers.compare_and_set(&[Change {
                key: KEY.to_owned(),
                expected: Some(version),
                bytes,
            }])?;
        }
        // Either this process or another one has changed the register.
        self.read_or_store(engine, is_first_home_of_all)
    }

    /// Stores this value in the register `cell`, unless another process has created it first. Returns the stored value.
    /// If directory entries exist already, their number is stored as the number of vnodes.
    fn create(self, engine: &Engine) -> Result<Self, CellError> {
        // If there are directory entries without the register, they say the number. Entries that a faster process is
        // writing may be incomplete, but it has created the register before.
        let entries = u32::try_from(engine.registers.scan(directory::PREFIX)?.len()).ok();
        let cell = Self { vnodes: entries.and_then(VnodeCount::new).unwrap_or(self.vnodes), ..self };
        let change = Change { key: KEY.to_owned(), expected: None, bytes: cell.encode() };
        match engine.registers.compare_and_set(&[change])? {
            Compared::Set => Ok(cell),
            Compared::Conflict { .. } => Self::read(engine)?.ok_or(CellError::Missing),
        }
    }

    /// Raises the stored format to [`Format::NEWEST`], unless it is that already. From the same moment on, members that
    /// do not know this format can neither write heartbeats nor claim vnodes.
    ///
    /// # Errors
    /// As [`Self::read`], and [`CellError::Missing`]. After an error of the engine the format may have risen.
    pub fn raise_format(engine: &Engine) -> Result<(), CellError> {
        // A conflict means that another process has raised the format or added a region, so the loop ends.
        loop {
            let Value { version, bytes } = engine.registers.read(KEY)?.ok_or(CellError::Missing)?;
            let cell = Self::decode(bytes)?;
            if cell.format == Format::NEWEST {
                return Ok(());
            }
            let bytes = Self { format: Format::NEWEST, ..cell }.encode();
            let raised = Change { key: KEY.to_owned(), expected: Some(version), bytes };
            let required = members::require_format(engine, Format::NEWEST)?;
            if engine.registers.compare_and_set(&[raised, required])? == Compared::Set {
                return Ok(());
            }
        }
    }

    /// Returns the generation for a restore: one more than the greater of this cell's generation and `used`. `used` is
    /// the greatest generation that the cluster is known to have had.
    ///
    /// # Errors
    /// [`CellError::NoGenerationLeft`].
    pub fn generation_after(&self, used: Generation) -> Result<Generation, CellError> {
        self.generation.max(used).0.checked_add(1).map(Generation).ok_or(CellError::NoGenerationLeft)
    }

    /// Stores the next generation (see `generation_after`) in restored data, and returns it. The register `cell` and
    /// the epochs of all directory entries change atomically. No server may use the data meanwhile.
    ///
    /// # Errors
    /// Any [`CellError`] except [`CellError::OtherVnodeCount`].
    pub fn take_next_generation(engine: &Engine, used: Generation) -> Result<Generation, CellError> {
        let Value { version, bytes } = engine.registers.read(KEY)?.ok_or(CellError::Missing)?;
        let cell = Self::decode(bytes)?;
        let generation = cell.generation_after(used)?;
        let bytes = Self { generation, ..cell }.encode();
        let mut changes = vec![Change { key: KEY.to_owned(), expected: Some(version), bytes }];
        for (key, value) in engine.registers.scan(directory::PREFIX)? {
            let entry = Entry::decode(value.bytes).map_err(|error| error.of_register(&key))?;
            let bytes = Entry { epoch: generation.with_count_of(entry.epoch), ..entry }.encode();
            changes.push(Change { key, expected: Some(value.version), bytes });
        }
        match engine.registers.compare_and_set(&changes)? {
            Compared::Set => Ok(generation),
            Compared::Conflict { key, .. } => Err(CellError::InUse(key)),
        }
    }

    fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        bytes.put_u16(self.format.0);
        bytes.put_u16(self.number);
        bytes.put_u16(self.generation.0);
        bytes.put_slice(&self.cluster.0);
        bytes.put_u32(self.vnodes.get());
        bytes.put_u64(self.created.0);
        if let Some(region) = self.region {
            put_tagged(&mut bytes, CELLS_TAG, &[&self.cells.to_be_bytes()[..], &region.0].concat());
        }
        if let Some(format) = self.first_format {
            put_tagged(&mut bytes, FIRST_FORMAT_TAG, &format.0.to_be_bytes());
        }
        bytes.into()
    }

    fn decode(bytes: Bytes) -> Result<Self, CellError> {
        let mut reader = Reader::new(bytes, "register cell");
        let corrupt = |error: Malformed| CellError::Store(StoreError::Corrupt { what: error.to_string() });
        match Format(reader.u16().map_err(corrupt)?) {
            format if format < Format::FIRST => Err(corrupt(reader.malformed())),
            format if format > Format::NEWEST => Err(CellError::NewerFormat(format.0)),
            format => Self::read_fields(format, reader).map_err(corrupt),
        }
    }

    fn read_fields(format: Format, mut reader: Reader) -> Result<Self, Malformed> {
        let (number, generation) = (reader.u16()?, Generation(reader.u16()?));
        let cluster = ClusterId(reader.array()?);
        let vnodes = VnodeCount::new(reader.u32()?).ok_or(reader.malformed())?;
        let created = Timestamp(reader.u64()?);
        let mut tagged = reader.tagged();
        let (cells, region) = match tagged.take(CELLS_TAG)? {
            Some(mut field) => (field.u16()?, Some(ClusterId(field.array()?))),
            None => (1, None),
        };
        let first_format =
            tagged.take(FIRST_FORMAT_TAG)?.map(|mut field| field.u16()).transpose()?.map(Format);
        tagged.end()?;
        Ok(Self { format, first_format, number, cells, region, generation, cluster, vnodes, created })
    }
}

impl Generation {
    /// Returns the generation in which a vnode has got `epoch`.
    pub(crate) const fn of(epoch: Epoch) -> Self {
        Self(epoch.generation())
    }

    /// Returns `epoch` with its upper 16 bits replaced by this generation. The lower bits, which count the vnode's
    /// owners, stay.
    const fn with_count_of(self, epoch: Epoch) -> Epoch {
        Epoch((self.0 as u64) << Epoch::COUNT_BITS | without_generation(epoch).0)
    }
}

/// Returns `epoch` without its generation bits, which is how chunks store it. This keeps chunks small, and lets a start
/// replay a log that was written before a restore. The remaining bits are still unique within one log.
pub(crate) const fn without_generation(epoch: Epoch) -> Epoch {
    Epoch(epoch.0 & ((1 << Epoch::COUNT_BITS) - 1))
}

impl fmt::Display for ClusterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", u64::from_be_bytes(self.0))
    }
}

impl fmt::Display for Generation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_store::Version;
    use iris_store::memory::MemoryEngine;
    use iris_types::{LogId, Position, VnodeId};

    use super::*;
    use crate::calls::directory::Owner;

    fn start(engine: &Engine, vnodes: u32, id: u8) -> Result<Cell, CellError> {
        Cell::read_or_create(engine, VnodeCount::new(vnodes).unwrap(), ClusterId([id; 8]), Timestamp(9))
    }

    fn add_entry(engine: &Engine, vnode: u16, epoch: u64) {
        let entry = Entry {
            epoch: Epoch(epoch),
            owner: Owner { log: LogId([1; 16]), checkpoint: Position(1), is_released: false },
            ..Entry::unowned()
        };
        let change = Change { key: directory::key(VnodeId(vnode)), expected: None, bytes: entry.encode() };
        engine.registers.compare_and_set(&[change]).unwrap();
    }

    #[test]
    fn register_has_its_documented_layout() {
        let engine = MemoryEngine::new().engine();
        start(&engine, 256, 7).unwrap();
        let expected = [&[0, 3, 0, 0, 0, 0][..], &[7; 8], &[0, 0, 1, 0], &[0, 0, 0, 0, 0, 0, 0, 9]].concat();
        assert_eq!(engine.registers.read(KEY).unwrap().unwrap().bytes, expected);
    }

    #[test]
    fn first_format_is_that_of_the_first_start_through_upgrades_and_restores() {
        let new = Cell {
            first_format: Some(Format::NEWEST),
            ..start(&MemoryEngine::new().engine(), 4, 1).unwrap()
        };
        for first in [new, Cell { format: Format::FIRST, first_format: None, ..new }] {
            let engine = MemoryEngine::new().engine();
            first.read_or_store(&engine, true).unwrap();
            Cell::raise_format(&engine).unwrap();
            Cell::take_next_generation(&engine, Generation(0)).unwrap();
            assert_eq!(new.read_or_store(&engine, true).unwrap().first_format, first.first_format);
        }
    }

    #[test]
    fn process_that_loses_the_race_to_create_the_register_gets_the_value_of_the_winner() {
        let engine = MemoryEngine::new().engine();
        let winner = start(&engine, 4, 1).unwrap();
        add_entry(&engine, 0, 1);
        assert_eq!(Cell { cluster: ClusterId([2; 8]), ..winner }.create(&engine), Ok(winner));
        assert_eq!(start(&engine, 4, 3), Ok(winner));
    }

    #[test]
    fn other_number_of_vnodes_is_refused_and_not_stored() {
        let engine = MemoryEngine::new().engine();
        (0..2).for_each(|vnode| add_entry(&engine, vnode, 1));
        for _ in 0..2 {
            assert_eq!(start(&engine, 8, 1), Err(CellError::OtherVnodeCount { stored: 2, configured: 8 }));
        }
        assert!(start(&engine, 2, 1).is_ok());
    }

    #[test]
    fn data_are_served_only_with_the_regions_with_which_they_were_made() {
        let (single, engine) = (MemoryEngine::new().engine(), MemoryEngine::new().engine());
        let second =
            Cell { number: 1, cells: 3, region: Some(ClusterId([2; 8])), ..start(&single, 4, 1).unwrap() };
        assert_eq!(
            second.read_or_store(&single, false),
            Err(CellError::OtherRegions { number: 1, cells: 1 })
        );
        (0..2).for_each(|_| assert_eq!(second.read_or_store(&engine, false), Ok(second)));
        let refused = Err(CellError::OtherRegions { number: 2, cells: 3 });
        assert_eq!(start(&engine, 4, 1), refused);
        assert_eq!(Cell { region: Some(ClusterId([3; 8])), ..second }.read_or_store(&engine, true), refused);
    }

    #[test]
    fn regions_can_be_added_but_not_removed() {
        let engine = MemoryEngine::new().engine();
        let single = start(&engine, 4, 1).unwrap();
        let first_of = |cells| Cell { cells, region: Some(ClusterId([2; 8])), ..single };
        for cells in [2, 3] {
            assert_eq!(
                Cell { cluster: ClusterId([9; 8]), ..first_of(cells) }.read_or_store(&engine, true),
                Ok(first_of(cells))
            );
        }
        assert_eq!(
            first_of(2).read_or_store(&engine, true),
            Err(CellError::OtherRegions { number: 1, cells: 3 })
        );
    }

    #[test]
    fn older_format_outlasts_starts_and_restores_until_it_is_raised() {
        let engine = MemoryEngine::new().engine();
        let newest = start(&MemoryEngine::new().engine(), 4, 1).unwrap();
        Cell { format: Format::FIRST, ..newest }.read_or_store(&engine, true).unwrap();
        let region = Cell { cells: 2, region: Some(ClusterId([2; 8])), ..newest };
        assert_eq!(region.read_or_store(&engine, true), Ok(Cell { format: Format::FIRST, ..region }));
        let generation = Cell::take_next_generation(&engine, Generation(0)).unwrap();
        assert_eq!(Cell::read(&engine), Ok(Some(Cell { format: Format::FIRST, generation, ..region })));
        for _ in 0..2 {
            Cell::raise_format(&engine).unwrap();
            assert_eq!(Cell::read(&engine), Ok(Some(Cell { generation, ..region })));
        }
        assert!(members::read_members(&engine).unwrap().records.is_empty());
    }

    #[test]
    fn member_that_does_not_know_the_required_format_cannot_read_the_others() {
        let engine = MemoryEngine::new().engine();
        let required = members::require_format(&engine, Format(Format::NEWEST.0 + 1)).unwrap();
        // Release 0.2 takes the register for the record of a member.
        assert!(members::MemberRecord::read(&mut Reader::new(required.bytes.clone(), "record")).is_err());
        engine.registers.compare_and_set(&[required]).unwrap();
        let error = members::read_members(&engine).unwrap_err().to_string();
        assert!(error.contains("start the newer version"), "{error}");
    }

    #[test]
    fn newer_format_is_refused_whatever_follows_its_number() {
        let engine = MemoryEngine::new().engine();
        let bytes = Bytes::copy_from_slice(&(Format::NEWEST.0 + 1).to_be_bytes());
        engine.registers.compare_and_set(&[Change { key: KEY.to_owned(), expected: None, bytes }]).unwrap();
        let refused = CellError::NewerFormat(Format::NEWEST.0 + 1);
        assert_eq!(start(&engine, 4, 1), Err(refused.clone()));
        assert_eq!(Cell::take_next_generation(&engine, Generation(0)), Err(refused));
        assert_eq!(engine.registers.read(KEY).unwrap().unwrap().version, Version(1));
    }

    #[test]
    fn next_generation_is_above_the_used_one_and_in_every_epoch() {
        let engine = MemoryEngine::new().engine();
        assert_eq!(Cell::take_next_generation(&engine, Generation(0)), Err(CellError::Missing));
        let cell = start(&engine, 2, 1).unwrap();
        add_entry(&engine, 0, 5);
        add_entry(&engine, 1, 6);
        for (used, next) in [(0, 1), (0, 2), (7, 8)] {
            assert_eq!(Cell::take_next_generation(&engine, Generation(used)), Ok(Generation(next)));
            assert_eq!(start(&engine, 2, 9), Ok(Cell { generation: Generation(next), ..cell }));
            let entries = engine.registers.scan(directory::PREFIX).unwrap().into_iter();
            let epochs: Vec<u64> =
                entries.map(|(_, one)| Entry::decode(one.bytes).unwrap().epoch.0).collect();
            assert_eq!(epochs, [5, 6].map(|count| u64::from(next) << 48 | count));
        }
        let last = Cell::take_next_generation(&engine, Generation(u16::MAX));
        assert_eq!(last, Err(CellError::NoGenerationLeft));
    }
}
