//! Run files of 0.1: a header, an index, and all blocks in the order of the index.
//!
//! Header: magic 4, version 2, zero 2, id of the store 16, position of the register journal 8, number of runs 4, bytes of
//! the index 4, bytes of the file 8, CRC32C of the index 4, CRC32C of the header 4.
//!
//! Index, for each run: vnode 2, name 16, number of blocks 4, and for each block: length 4, CRC32C 4. The checksums of
//! blocks are not needed, because decryption verifies a block, its run and its number.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_server_limits::RUN_FILE_INDEX_BYTES_MAX;
use iris_store::{NewRun, RunInfo, Runs, StoreError};
use iris_store_local::{Disk as _, DiskError, DiskFile, RealDisk};
use iris_types::{BlockRef, RunName, VnodeId};
use iris_vnode::Malformed;
use iris_vnode::codec::Reader;

use super::read_only::refused;
use crate::ConversionError;

pub(super) const RUNS: &str = "runs";
const QUARANTINE: &str = "quarantine";
const HEADER_BYTES: usize = 56;

/// All run files of a data directory.
pub(super) struct RunFiles {
    disk: RealDisk,
    runs: BTreeMap<RunName, Place>,
    /// Files whose index cannot be read, each with the reason. They do harm only if a run is missing.
    unreadable: Vec<String>,
    quarantined: Quarantined,
}

/// The runs of the files in the quarantine.
#[derive(Default)]
struct Quarantined {
    names: BTreeSet<RunName>,
    /// `true` if the index of one of the files cannot be read, so that it may have had any run.
    is_partly_unknown: bool,
}

/// The file of a run, and the offsets at which its blocks begin, followed by the end of the last.
struct Place {
    vnode: VnodeId,
    file: String,
    offsets: Vec<u64>,
}

impl RunFiles {
    /// Reads the index of each run file.
    pub(super) fn open(disk: RealDisk) -> Result<Self, ConversionError> {
        let mut runs = BTreeMap::new();
        let mut unreadable = Vec::new();
        for short in disk.list(RUNS)?.iter().filter(|short| short.ends_with(".runs")) {
            let name = format!("{RUNS}/{short}");
            match read_index(&*disk.open(&name)?, &name) {
                Ok(found) => runs.extend(found),
                Err(error) => unreadable.push(format!("{name}: {error}")),
            }
        }
        let quarantined = read_quarantine(&disk)?;
        Ok(Self { disk, runs, unreadable, quarantined })
    }

    /// Returns `true` if a run is missing because the operator has moved its file to the quarantine.
    pub(super) fn is_given_up(&self, run: RunName) -> bool {
        // If a file in `runs` is unreadable, too, the run may be in that one, whose loss nobody has accepted.
        let is_in_unknown_file = self.quarantined.is_partly_unknown && self.unreadable.is_empty();
        !self.runs.contains_key(&run) && (self.quarantined.names.contains(&run) || is_in_unknown_file)
    }

    /// Returns the name of the file that has a run.
    pub(super) fn name_of(&self, run: RunName) -> Result<&str, ConversionError> {
        let place = self.runs.get(&run).ok_or_else(|| {
            let reasons: String = self.unreadable.iter().map(|reason| format!("; {reason}")).collect();
            ConversionError::Damaged(format!("no file in `{RUNS}` has the run {run}{reasons}"))
        })?;
        Ok(&place.file)
    }

    fn read_block(&self, BlockRef { run, number, .. }: BlockRef) -> Result<Bytes, StoreError> {
        let place = self.runs.get(&run).ok_or(StoreError::NoSuchRun(run))?;
        let corrupt = |why: &str| StoreError::Corrupt { what: format!("run {run}, block {number}: {why}") };
        let ends = place.offsets.get(number as usize..).and_then(<[u64]>::first_chunk);
        let [start, end] = *ends.ok_or_else(|| corrupt("the run has no such block"))?;
        let file = self.disk.open(&place.file)?;
        read(&*file, start, (end - start) as usize).map_err(|error| corrupt(&error.to_string()))
    }
}

/// Blocks are found by their numbers alone.
impl Runs for RunFiles {
    fn get(&self, blocks: &[BlockRef]) -> Vec<Result<Bytes, StoreError>> {
        blocks.iter().map(|block| self.read_block(*block)).collect()
    }

    fn list(&self) -> Result<Vec<RunInfo>, StoreError> {
        let info = |(name, Place { vnode, offsets, .. }): (&RunName, &Place)| {
            let bytes = offsets.last().zip(offsets.first()).map_or(0, |(end, start)| end - start);
            RunInfo { vnode: *vnode, name: *name, blocks: offsets.len() as u32 - 1, bytes }
        };
        Ok(self.runs.iter().map(info).collect())
    }

    fn put(&self, _runs: Vec<NewRun>) -> Result<(), StoreError> {
        Err(refused())
    }

    fn drop_runs(&self, _names: &[RunName]) -> Result<(), StoreError> {
        Err(refused())
    }
}

/// Finds the runs of the files in the quarantine. A number follows the name of a file there if the name was taken.
fn read_quarantine(disk: &RealDisk) -> Result<Quarantined, DiskError> {
    let mut found = Quarantined::default();
    for short in disk.list(QUARANTINE)?.iter().filter(|short| short.split('.').nth(1) == Some("runs")) {
        let name = format!("{QUARANTINE}/{short}");
        match read_index(&*disk.open(&name)?, &name) {
            Ok(runs) => found.names.extend(runs.into_iter().map(|(run, _)| run)),
            Err(_) => found.is_partly_unknown = true,
        }
    }
    Ok(found)
}

fn read_index(file: &dyn DiskFile, name: &str) -> Result<Vec<(RunName, Place)>, Box<dyn std::error::Error>> {
    let header = read(file, 0, HEADER_BYTES)?;
    let mut fields = Reader::new(header.slice(32..), "header");
    let count = fields.u32()?;
    let index_bytes = fields.u32()? as usize;
    let file_bytes = fields.u64()?;
    let index_checksum = fields.u32()?;
    if fields.u32()? != crc32c::crc32c(&header[..HEADER_BYTES - 4]) || index_bytes > RUN_FILE_INDEX_BYTES_MAX
    {
        return Err(fields.malformed().into());
    }
    let index = read(file, HEADER_BYTES as u64, index_bytes)?;
    if crc32c::crc32c(&index) != index_checksum {
        return Err(Malformed("index").into());
    }
    let mut index = Reader::new(index, "index");
    let mut offset = (HEADER_BYTES + index_bytes) as u64;
    let mut runs = Vec::new();
    for _ in 0..count {
        let vnode = index.vnode()?;
        let run = RunName(index.array()?);
        let mut offsets = vec![offset];
        for _ in 0..index.u32()? {
            offset += u64::from(index.u32()?);
            offsets.push(offset);
            let _checksum = index.u32()?;
        }
        runs.push((run, Place { vnode, file: name.to_owned(), offsets }));
    }
    if offset != file_bytes || offset > file.length()? {
        return Err(DiskError::Short.into());
    }
    Ok(runs)
}

fn read(file: &dyn DiskFile, offset: u64, length: usize) -> Result<Bytes, DiskError> {
    let mut bytes = vec![0; length];
    file.read_at(offset, &mut bytes)?;
    Ok(bytes.into())
}
