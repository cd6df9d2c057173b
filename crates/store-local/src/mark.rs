//! The durable mark: a file with positions up to which logs and registers are known to be durable.
//!
//! With the mark, a start can detect that whole chunks are missing at the end of a log that otherwise looks valid. That
//! happens if an older copy of the file was restored, or if a disk confirmed a sync that it did not make. The mark is
//! written at intervals, so its positions may be a little too low.
//!
//! # Layout: 9 blocks
//!
//! Blocks 0 and 8 each contain a version of the mark (a *slot*), and are overwritten alternately. They are 4 KiB apart,
//! so that they are in different sectors of every disk. The other blocks are blank. In the block header of a slot, the
//! owner is the store's id with segment number 1, and the position field counts the writes. The slot with the higher
//! count is the current one.
//!
//! A damaged mark does not prevent a start, because it contains no data. The start reports the damage and writes a new
//! mark. Payload of a slot, big-endian:
//!
//! | offset | bytes | field |
//! |---|---|---|
//! | 0 | 4 | magic `IRSM` |
//! | 4 | 2 | format version, 1 |
//! | 6 | 2 | number of logs, at most 16 |
//! | 8 | 8 | position of the register journal |
//! | 16 | 24 each | log id 16, durable position 8 |

use std::sync::Arc;

use iris_server_limits::LOGS_MAX;
use iris_types::LogId;

use crate::block::{self, BLOCK_BYTES, Owner};
use crate::durable;
use crate::frame::VERSION;
use crate::segment;
use crate::{Disk, DiskError, DiskFile, Finding, Reason};

/// Name of the file that contains the durable mark.
pub(crate) const MARK: &str = "mark";

const MAGIC: &[u8; 4] = b"IRSM";
const BLOCKS: u32 = 9;
const SLOTS: [u32; 2] = [0, 8];

/// Contents of the durable mark: the position up to which the register journal and each log are durable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DurablePositions {
    pub(crate) registers: u64,
    pub(crate) logs: Vec<(LogId, u64)>,
}

/// The file of the durable mark, open for writing.
pub(crate) struct Mark {
    file: Arc<dyn DiskFile>,
    owner: Owner,
    sequence: u64,
    written: DurablePositions,
}

impl Mark {
    /// Creates the file of the durable mark without any positions, and replaces an existing one. Its contents are
    /// durable. The caller has to sync the directory, so that the file's name is durable as well.
    pub(crate) fn create(disk: &dyn Disk, store: [u8; 16]) -> Result<Self, DiskError> {
        durable::remove(disk, MARK)?;
        let file = segment::prewrite(disk, MARK, BLOCKS)?;
        let mut mark = Self { file, owner: owner(store), sequence: 0, written: DurablePositions::default() };
        mark.write_both(&DurablePositions::default())?;
        Ok(mark)
    }

    /// Opens the durable mark's file for writing, and writes the positions `now` to it. `found` is the result of
    /// reading the file before. If that reports damage, the file is created anew.
    pub(crate) fn renew(
        disk: &dyn Disk,
        store: [u8; 16],
        found: &FoundMark,
        now: &DurablePositions,
    ) -> Result<Self, DiskError> {
        if found.damage.is_some() {
            let mut mark = Self::create(disk, store)?;
            mark.write_both(now)?;
            durable::sync_directory(disk, "")?;
            return Ok(mark);
        }
        let file = disk.open(MARK)?;
        let mut mark =
            Self { file, owner: owner(store), sequence: found.sequence, written: found.marked.clone() };
        mark.write_both(now)?;
        Ok(mark)
    }

    fn write_both(&mut self, marked: &DurablePositions) -> Result<(), DiskError> {
        self.write_slot(marked)?;
        self.write_slot(marked)
    }

    /// Durably writes the positions `marked` to the mark's file. Does nothing if they have not changed since the last
    /// write.
    pub(crate) fn write(&mut self, marked: &DurablePositions) -> Result<(), DiskError> {
        if *marked == self.written { Ok(()) } else { self.write_slot(marked) }
    }

    fn write_slot(&mut self, marked: &DurablePositions) -> Result<(), DiskError> {
        let sequence = self.sequence + 1;
        let number = SLOTS[(sequence % 2) as usize];
        let mut bytes = [0; BLOCK_BYTES];
        block::write(&mut bytes, number, self.owner, sequence, [&marked.encode(), &[]]);
        self.file.write_at(segment::offset(number), &bytes)?;
        durable::sync_data(&*self.file)?;
        self.sequence = sequence;
        self.written = marked.clone();
        Ok(())
    }
}

/// Contents of the durable mark's file when the store is opened.
#[derive(Clone, Default)]
pub(crate) struct FoundMark {
    pub(crate) sequence: u64,
    pub(crate) marked: DurablePositions,
    pub(crate) store: [u8; 16],
    pub(crate) damage: Option<Finding>,
}

impl FoundMark {
    /// Reads the file of the durable mark. A missing or damaged file is reported in the result's field `damage`. A
    /// crash cannot cause such damage, because each write changes a single block.
    pub(crate) fn read(disk: &dyn Disk) -> Result<Self, DiskError> {
        let damage = match segment::read(disk, MARK) {
            Err(DiskError::NotFound) => {
                Finding::new(Reason::MissingFile, MARK, 0, "there is no durable mark")
            }
            bytes => match bytes? {
                Ok(bytes) => return Ok(Self::parse(&bytes)),
                Err(finding) => finding,
            },
        };
        Ok(Self { damage: Some(damage), ..Self::default() })
    }

    /// Decodes the file of the durable mark, which contains the last two versions of the mark. Returns the newest
    /// intact version, with a finding in `damage` if a part of the file is damaged.
    fn parse(bytes: &[u8]) -> Self {
        let mut found = Self::default();
        if bytes.len() as u64 != segment::offset(BLOCKS) {
            found.damage = Some(Finding::new(Reason::CorruptMark, MARK, bytes.len() as u64, "wrong length"));
        }
        for number in 0..BLOCKS {
            let block = block::read(block::at(bytes, number), number);
            let slot = block.filter(|block| SLOTS.contains(&number) || block.owner == Owner::default());
            let marked = slot.as_ref().and_then(|slot| match SLOTS.contains(&number) {
                true => DurablePositions::decode(slot.payload),
                false => Some(DurablePositions::default()),
            });
            match slot.zip(marked) {
                Some((slot, marked)) if slot.position > found.sequence => {
                    found = Self { sequence: slot.position, marked, store: slot.owner.log, ..found };
                }
                Some(_) => {}
                None => {
                    let damage =
                        || Finding::new(Reason::CorruptMark, MARK, segment::offset(number), "damaged block");
                    found.damage = found.damage.or_else(|| Some(damage()));
                }
            }
        }
        found
    }
}

impl DurablePositions {
    fn encode(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(16 + 24 * LOGS_MAX);
        out.extend_from_slice(MAGIC);
        out.extend_from_slice(&VERSION.to_be_bytes());
        let logs = self.logs.len().min(LOGS_MAX);
        out.extend_from_slice(&(logs as u16).to_be_bytes());
        out.extend_from_slice(&self.registers.to_be_bytes());
        for (log, position) in self.logs.iter().take(LOGS_MAX) {
            out.extend_from_slice(&log.0);
            out.extend_from_slice(&position.to_be_bytes());
        }
        out
    }

    fn decode(payload: &[u8]) -> Option<Self> {
        let (head, rest) = payload.split_first_chunk::<16>()?;
        if &head[..4] != MAGIC || head[4..6] != VERSION.to_be_bytes() {
            return None;
        }
        let count = u16::from_be_bytes([head[6], head[7]]) as usize;
        let entry = |bytes: &[u8; 24]| {
            let (log, position) = bytes.split_first_chunk::<16>()?;
            Some((LogId(*log), u64::from_be_bytes(position.try_into().ok()?)))
        };
        let logs = rest.get(..count * 24)?.as_chunks().0.iter().map(entry).collect::<Option<_>>()?;
        Some(Self { registers: u64::from_be_bytes(head[8..].try_into().ok()?), logs })
    }
}

fn owner(store: [u8; 16]) -> Owner {
    Owner { log: store, segment: 1 }
}
