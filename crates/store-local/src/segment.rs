//! Segments: files that consist of a header block, frames, and unused blocks.
//!
//! A new segment file is filled with blank blocks in advance, and a reused file keeps its old blocks until they are
//! overwritten. So an append only overwrites existing bytes, and its sync does not have to write metadata of the file
//! system. Each file of the register journal is a segment, too.
//!
//! # Payload of block 0, big-endian, owner and position 0 as in every block
//!
//! | offset | bytes | field |
//! |---|---|---|
//! | 0 | 4 | magic `IRSS` |
//! | 4 | 2 | format version, 1 |
//! | 6 | 2 | zero |
//! | 8 | 16 | id of the store |
//! | 24 | 4 | blocks of the file |
//! | 28 | 8 | position of the first chunk in this segment |
//! | 36 | 8 | chain: the value of `chain` in the first frame |
//! | 44 | 8 | position of the register journal when the segment was added to its log |

use std::sync::Arc;

use iris_types::LogId;

use crate::block::{self, BLOCK_BYTES, Owner};
use crate::frame::VERSION;
use crate::{Disk, DiskError, DiskFile, Finding, Reason};

/// Name of the directory that contains the log segments.
pub(crate) const LOGS: &str = "logs";

const MAGIC: &[u8; 4] = b"IRSS";
const HEADER_BYTES: usize = 52;
/// Size in bytes of the largest physical sector that disks have. After a read error, a file is read again in pieces of
/// this size, so that only its bad sectors are lost.
const SECTOR_BYTES: usize = 4_096; // layout
/// Number of bytes that are written at a time when a segment is created.
const STRIDE_BYTES: usize = iris_server_limits::SEGMENT_STRIDE_BYTES;

/// Header of a log segment, which is its first block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SegmentHeader {
    pub(crate) store: [u8; 16],
    pub(crate) owner: Owner,
    pub(crate) blocks: u32,
    pub(crate) first: u64,
    pub(crate) chain: u64,
    pub(crate) registers: u64,
}

impl SegmentHeader {
    /// Encodes the header as the first block of a segment.
    pub(crate) fn encode(&self) -> [u8; BLOCK_BYTES] {
        let mut payload = [0; HEADER_BYTES];
        payload[..4].copy_from_slice(MAGIC);
        payload[4..6].copy_from_slice(&VERSION.to_be_bytes());
        payload[8..24].copy_from_slice(&self.store);
        payload[24..28].copy_from_slice(&self.blocks.to_be_bytes());
        payload[28..36].copy_from_slice(&self.first.to_be_bytes());
        payload[36..44].copy_from_slice(&self.chain.to_be_bytes());
        payload[44..52].copy_from_slice(&self.registers.to_be_bytes());
        let mut bytes = [0; BLOCK_BYTES];
        block::write(&mut bytes, 0, self.owner, 0, [&payload, &[]]);
        bytes
    }

    /// Decodes a segment's header from the first block in `bytes`. `name` is the name of the file, for findings, and
    /// `length` is its length in bytes. Returns a finding if the header is invalid or states another length.
    pub(crate) fn decode(name: &str, bytes: &[u8], length: u64) -> Result<Self, Finding> {
        let bad = |reason, detail: &str| Finding::new(reason, name, 0, detail);
        let block = block::read(block::at(bytes, 0), 0);
        let block = block.ok_or_else(|| bad(Reason::CorruptBlock, "the header is damaged"))?;
        let payload: &[u8; HEADER_BYTES] =
            block.payload.first_chunk().ok_or_else(|| bad(Reason::CorruptFrame, "no header"))?;
        if &payload[..4] != MAGIC {
            return Err(bad(Reason::CorruptFrame, "the first block is no header"));
        }
        if payload[4..6] != VERSION.to_be_bytes() {
            return Err(bad(Reason::TooNew, "the segment has another format version"));
        }
        let long = |at: usize| payload[at..].first_chunk().map_or(0, |long| u64::from_be_bytes(*long));
        let header = Self {
            store: payload[8..].first_chunk().copied().unwrap_or_default(),
            owner: block.owner,
            blocks: payload[24..].first_chunk().map_or(0, |word| u32::from_be_bytes(*word)),
            first: long(28),
            chain: long(36),
            registers: long(44),
        };
        if u64::from(header.blocks) * BLOCK_BYTES as u64 != length {
            return Err(Finding::new(
                Reason::CorruptBlock,
                name,
                length,
                "the file has another length than it says",
            ));
        }
        Ok(header)
    }
}

/// Returns the name of a log's segment, with its directory.
pub(crate) fn name(log: LogId, number: u32) -> String {
    format!("{LOGS}/{}", short_name(log, number))
}

/// Returns the name of a log's segment, without its directory.
pub(crate) fn short_name(log: LogId, number: u32) -> String {
    format!("{log}-{number:08x}.seg")
}

/// Returns the log and the number of a segment from its file name without directory. Returns `None` if `short` is not
/// the name of a log's segment.
pub(crate) fn parse_name(short: &str) -> Option<(LogId, u32)> {
    let (log, number) = short.strip_suffix(".seg")?.split_once('-')?;
    if log.len() != 32 || number.len() != 8 {
        return None;
    }
    let mut id = [0; 16];
    for (index, byte) in id.iter_mut().enumerate() {
        *byte = u8::from_str_radix(log.get(index * 2..index * 2 + 2)?, 16).ok()?;
    }
    Some((LogId(id), u32::from_str_radix(number, 16).ok()?))
}

/// Returns the name of spare segment `number`, with its directory.
pub(crate) fn spare_name(number: u64) -> String {
    format!("{LOGS}/spare-{number:08x}.seg")
}

/// Returns `true` if `short`, a name without directory, belongs to a spare segment.
pub(crate) fn is_spare(short: &str) -> bool {
    short.starts_with("spare-")
}

/// Returns the number of blocks in a segment of `bytes` bytes. It is at least three: a header, a frame and a closing
/// frame.
pub(crate) fn blocks_of(bytes: u64) -> u32 {
    u32::try_from(bytes / BLOCK_BYTES as u64).unwrap_or(u32::MAX).max(3)
}

/// Creates a file with `blocks` blank blocks. Its contents are durable, but the caller has to make its name durable.
/// After an error the file may exist.
pub(crate) fn prewrite(disk: &dyn Disk, name: &str, blocks: u32) -> Result<Arc<dyn DiskFile>, DiskError> {
    let file = disk.create(name)?;
    let stride = (STRIDE_BYTES / BLOCK_BYTES) as u32;
    let mut buffer = vec![0; STRIDE_BYTES.min(blocks as usize * BLOCK_BYTES)];
    let mut number = 0;
    while number < blocks {
        let count = stride.min(blocks - number);
        let bytes = buffer.get_mut(..count as usize * BLOCK_BYTES).unwrap_or_default();
        block::write_blank(bytes, number);
        file.write_at(offset(number), bytes)?;
        number += count;
        if number == blocks || offset(number).is_multiple_of(iris_server_limits::UNSYNCED_BYTES_MAX) {
            file.sync_data()?;
        }
    }
    Ok(file)
}

/// Returns the offset in bytes at which block `number` begins in its file.
pub(crate) fn offset(number: u32) -> u64 {
    u64::from(number) * BLOCK_BYTES as u64
}

/// Reads a whole file that consists of log blocks. Sectors that the disk cannot read are filled with zeros, so that
/// their blocks count as damaged. Returns a finding if no sector at all can be read.
pub(crate) fn read(disk: &dyn Disk, name: &str) -> Result<Result<Vec<u8>, Finding>, DiskError> {
    match read_all(disk, name) {
        Err(DiskError::Io(error)) => {
            Ok(read_sectors(disk, name)?.ok_or_else(|| Finding::new(Reason::Unreadable, name, 0, error)))
        }
        bytes => bytes.map(Ok),
    }
}

/// Reads those sectors of a file that the disk can read, and fills the others with zeros. Returns `None` if it can read
/// none.
fn read_sectors(disk: &dyn Disk, name: &str) -> Result<Option<Vec<u8>>, DiskError> {
    let file = match disk.open(name) {
        Err(DiskError::Io(_)) => return Ok(None),
        file => file?,
    };
    let mut bytes = vec![0; usize::try_from(file.length()?).map_err(|_| DiskError::Short)?];
    let mut found = false;
    for (number, part) in (0..).zip(bytes.chunks_mut(SECTOR_BYTES)) {
        match file.read_at(number * SECTOR_BYTES as u64, part) {
            Ok(()) => found = true,
            Err(_) => part.fill(0),
        }
    }
    Ok(found.then_some(bytes))
}

/// Reads a whole file. Fails if the disk cannot read a part of it.
pub(crate) fn read_all(disk: &dyn Disk, name: &str) -> Result<Vec<u8>, DiskError> {
    let file = disk.open(name)?;
    let length = usize::try_from(file.length()?).map_err(|_| DiskError::Short)?;
    let mut bytes = vec![0; length];
    file.read_at(0, &mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn segment_name_can_be_parsed() {
        let log = LogId([0xab; 16]);
        let name = name(log, 17);
        assert_eq!(name.strip_prefix("logs/").and_then(parse_name), Some((log, 17)));
        assert_eq!(parse_name("spare-00000001.seg"), None);
        assert_eq!(parse_name("README"), None);
    }
}
