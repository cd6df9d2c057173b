//! Run files. Each contains several runs and is written once. Its contents are a header, an index, and the runs in the
//! order of the index. Checksums and parity follow: see `parity.rs`.
//!
//! # Header, 56 bytes, big-endian
//!
//! | offset | bytes | field |
//! |---|---|---|
//! | 0 | 4 | magic `IRSR` |
//! | 4 | 2 | format version, 1 |
//! | 6 | 2 | minimum number of parity pages: 257, or 0 |
//! | 8 | 16 | id of the store |
//! | 24 | 8 | position of the register journal when the file was written |
//! | 32 | 4 | number of runs |
//! | 36 | 4 | bytes of the index |
//! | 40 | 8 | bytes of the contents |
//! | 48 | 4 | CRC32C of the index |
//! | 52 | 4 | CRC32C of bytes 0 to 52 |
//!
//! # Index: for each run vnode 2, name 16, number of blocks 4, bytes 8
//!
//! # Runs: for each block its bytes, then a CRC32C over the run's name, the block's number (4) and these bytes
//!
//! A reader passes the offset and length of each block that it wants, so the file needs no list of blocks.

use bytes::Bytes;
use iris_store::NewRun;
use iris_types::{BlockRef, RunName, VnodeId};

use crate::frame::VERSION;
use crate::parity::{Layout, Pages};
use crate::{Disk, DiskError, Finding, Reason};

/// Name of the directory of run files.
pub(crate) const RUNS: &str = "runs";
/// Name of a run file while it is being written.
pub(crate) const NEW: &str = "runs/new";

const MAGIC: &[u8; 4] = b"IRSR";
/// Length of a run file's header in bytes.
pub(crate) const HEADER_BYTES: usize = 56;
/// Number of bytes that a start reads from each run file. In most files they contain the whole header and index.
const FIRST_READ_BYTES: u64 = iris_server_limits::RUN_FILE_FIRST_READ_BYTES;
/// Maximum length in bytes of a run file's index, which lists the runs in the file. It is enough for half a million
/// runs, and a flush writes far fewer.
const INDEX_BYTES_MAX: usize = iris_server_limits::RUN_FILE_INDEX_BYTES_MAX;

/// Length in bytes of the checksum that follows each block in a run file.
pub(crate) const CHECKSUM_BYTES: u32 = 4; // layout
/// Length in bytes of an entry in the index of a run file.
pub(crate) const INDEX_ENTRY_BYTES: usize = 30; // layout

/// A run as the index of its run file lists it: its vnode and name, and where it is in the file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct IndexedRun {
    pub(crate) vnode: VnodeId,
    pub(crate) name: RunName,
    /// Number of blocks in the run.
    pub(crate) blocks: u32,
    /// Byte offset of the run's first block in the run file.
    pub(crate) offset: u64,
    /// Total length in bytes of the run's blocks with their checksums.
    pub(crate) bytes: u64,
}

/// A run that is ready to be written to a run file, with a checksum after each of its blocks.
#[derive(Clone, Debug)]
pub(crate) struct StoredRun {
    pub(crate) vnode: VnodeId,
    pub(crate) name: RunName,
    /// Number of blocks in the run.
    pub(crate) blocks: u32,
    /// Buffers whose concatenation is the run as it is stored: each block, followed by its checksum. The boundaries
    /// between the buffers have no meaning.
    pub(crate) pieces: Vec<Bytes>,
}

impl From<&NewRun> for StoredRun {
    fn from(run: &NewRun) -> Self {
        let mut pieces = Vec::with_capacity(2 * run.blocks.len());
        for (place, block) in run.places().zip(&run.blocks) {
            pieces.push(block.clone());
            pieces.push(Bytes::copy_from_slice(&checksum(place, block).to_be_bytes()));
        }
        Self { vnode: run.vnode, name: run.name, blocks: (pieces.len() / 2) as u32, pieces }
    }
}

/// Returns the checksum with which a block is stored. It also depends on the name of the run and the number of the
/// block, so that a block at a wrong position is noticed.
pub(crate) fn checksum(place: BlockRef, block: &[u8]) -> u32 {
    let sum = crc32c::crc32c_append(crc32c::crc32c(&place.run.0), &place.number.to_be_bytes());
    crc32c::crc32c_append(sum, block)
}

/// Decoded header and index of a run file. The index lists the runs in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RunIndex {
    pub(crate) store: [u8; 16],
    pub(crate) registers: u64,
    /// Total length in bytes of the file's header, index and runs. The checksum and parity pages after them do not
    /// count.
    pub(crate) bytes: u64,
    pub(crate) layout: Layout,
    pub(crate) runs: Vec<IndexedRun>,
    /// `true` if the file needs a repair: its header or index had to be restored from parity, or its length is wrong.
    pub(crate) is_damaged: bool,
}

/// Returns the path of run file `number`, relative to the data directory.
pub(crate) fn name(number: u64) -> String {
    format!("{RUNS}/{number:016x}.runs")
}

/// Returns the number of a run file from its name without directory, or `None` if `short` is no run file's name.
pub(crate) fn parse_name(short: &str) -> Option<u64> {
    let number = short.strip_suffix(".runs")?;
    (number.len() == 16).then(|| u64::from_str_radix(number, 16).ok())?
}

/// Returns the number of a run file from its name with directory, or `None` if `name` is no run file's name.
pub(crate) fn parse_path(name: &str) -> Option<u64> {
    parse_name(name.strip_prefix(RUNS)?.strip_prefix('/')?)
}

/// Encodes the header and index of a new run file that will contain `runs`. Returns the bytes to write, and the same
/// data as a `RunIndex`. `registers` is the current position of the register journal, and `parity_min` the
/// minimum number of parity pages. Returns `None` if one file cannot contain so many runs.
pub(crate) fn encode(
    store: [u8; 16],
    registers: u64,
    parity_min: u16,
    runs: &[StoredRun],
) -> Option<(Vec<u8>, RunIndex)> {
    let index_length = runs.len() * INDEX_ENTRY_BYTES;
    if index_length > INDEX_BYTES_MAX {
        return None;
    }
    let mut out = vec![0; HEADER_BYTES];
    let mut offset = (HEADER_BYTES + index_length) as u64;
    let mut indexed = Vec::with_capacity(runs.len());
    for run in runs {
        let bytes: u64 = run.pieces.iter().map(|piece| piece.len() as u64).sum();
        out.extend_from_slice(&run.vnode.0.to_be_bytes());
        out.extend_from_slice(&run.name.0);
        out.extend_from_slice(&run.blocks.to_be_bytes());
        out.extend_from_slice(&bytes.to_be_bytes());
        indexed.push(IndexedRun { vnode: run.vnode, name: run.name, blocks: run.blocks, offset, bytes });
        offset += bytes;
    }
    let index_checksum = crc32c::crc32c(out.get(HEADER_BYTES..)?);
    let bytes = offset;
    let header = out.get_mut(..HEADER_BYTES)?;
    header[..4].copy_from_slice(MAGIC);
    header[4..6].copy_from_slice(&VERSION.to_be_bytes());
    header[6..8].copy_from_slice(&parity_min.to_be_bytes());
    header[8..24].copy_from_slice(&store);
    header[24..32].copy_from_slice(&registers.to_be_bytes());
    header[32..36].copy_from_slice(&u32::try_from(runs.len()).ok()?.to_be_bytes());
    header[36..40].copy_from_slice(&u32::try_from(index_length).ok()?.to_be_bytes());
    header[40..48].copy_from_slice(&bytes.to_be_bytes());
    header[48..52].copy_from_slice(&index_checksum.to_be_bytes());
    let checksum = crc32c::crc32c(&header[..52]);
    header[52..].copy_from_slice(&checksum.to_be_bytes());
    let layout = Layout::of_contents(bytes, parity_min);
    Some((out, RunIndex { store, registers, bytes, layout, runs: indexed, is_damaged: false }))
}

/// Asks the disk for the beginning of run file `number`, without waiting for it. Errors are left to [`read`].
pub(crate) fn announce_read(disk: &dyn Disk, number: u64) {
    if let Ok(file) = disk.open(&name(number)) {
        file.will_read(0, FIRST_READ_BYTES);
    }
}

/// Reads header and index of a run file. Restores them from parity if they are damaged, and returns a finding if that
/// is impossible.
pub(crate) fn read(disk: &dyn Disk, name: &str) -> Result<Result<RunIndex, Finding>, DiskError> {
    let opened = disk.open(name).and_then(|file| file.length().map(|length| (file, length)));
    let (file, length) = match Finding::of_read(name, opened)? {
        Ok(opened) => opened,
        Err(finding) => return Ok(Err(finding)),
    };
    let read = |offset, length| {
        let mut bytes = vec![0; length];
        file.read_at(offset, &mut bytes).map(|()| bytes)
    };
    let damage = match Finding::of_read(name, read_index(name, length, &read))?.flatten() {
        Err(damage) if matches!(damage.reason, Reason::CorruptRuns | Reason::Unreadable) => damage,
        Ok(index) => {
            let is_damaged = index.layout.file_bytes() != length;
            return Ok(Ok(RunIndex { is_damaged, ..index }));
        }
        found => return Ok(found),
    };
    let Some(pages) = Pages::without_header(&file, length) else { return Ok(Err(damage)) };
    let read = |offset, length| pages.read(offset, length).ok_or(DiskError::Short);
    let found = read_index(name, pages.layout.contents_bytes(), &read);
    Ok(found.ok().and_then(Result::ok).map(|index| RunIndex { is_damaged: true, ..index }).ok_or(damage))
}

/// Reads and decodes the header and index of the run file `name`, which is `length` bytes long. `read` returns bytes of
/// the file by offset and length. Returns a finding if the header or the index is invalid.
fn read_index(
    name: &str,
    length: u64,
    read: &dyn Fn(u64, usize) -> Result<Vec<u8>, DiskError>,
) -> Result<Result<RunIndex, Finding>, DiskError> {
    let mut bytes = read(0, length.min(FIRST_READ_BYTES) as usize)?;
    let header = match Header::decode(name, &bytes, length) {
        Ok(header) => header,
        Err(finding) => return Ok(Err(finding)),
    };
    let need = HEADER_BYTES + header.index_bytes;
    if bytes.len() < need {
        bytes.extend(read(bytes.len() as u64, need - bytes.len())?);
    }
    Ok(header.index(name, bytes.get(HEADER_BYTES..need).unwrap_or_default()))
}

struct Header {
    parity_min: u16,
    store: [u8; 16],
    registers: u64,
    runs: u32,
    index_bytes: usize,
    bytes: u64,
    index_checksum: u32,
}

impl Header {
    fn decode(name: &str, bytes: &[u8], length: u64) -> Result<Self, Finding> {
        let bad = |detail: &str| Finding::new(Reason::CorruptRuns, name, 0, detail);
        let bytes: &[u8; HEADER_BYTES] = bytes.first_chunk().ok_or_else(|| bad("shorter than a header"))?;
        let word = |at: usize| bytes[at..].first_chunk().map_or(0, |word| u32::from_be_bytes(*word));
        let long = |at: usize| bytes[at..].first_chunk().map_or(0, |long| u64::from_be_bytes(*long));
        if &bytes[..4] != MAGIC || crc32c::crc32c(&bytes[..52]) != word(52) {
            return Err(bad("the header is damaged"));
        }
        if bytes[4..6] != VERSION.to_be_bytes() {
            return Err(Finding::new(Reason::TooNew, name, 0, "the file has another format version"));
        }
        let header = Self {
            parity_min: u16::from_be_bytes([bytes[6], bytes[7]]),
            store: bytes[8..].first_chunk().copied().unwrap_or_default(),
            registers: long(24),
            runs: word(32),
            index_bytes: word(36) as usize,
            bytes: long(40),
            index_checksum: word(48),
        };
        // Offsets are computed from this length, so an impossible one is refused here.
        if i64::try_from(header.bytes).is_err() {
            return Err(bad("the contents are longer than any file"));
        }
        let fits =
            header.index_bytes <= INDEX_BYTES_MAX && (HEADER_BYTES + header.index_bytes) as u64 <= length;
        if !fits {
            return Err(bad("the file is shorter than its index"));
        }
        Ok(header)
    }

    fn index(self, name: &str, bytes: &[u8]) -> Result<RunIndex, Finding> {
        let bad = |detail: &str| Finding::new(Reason::CorruptRuns, name, HEADER_BYTES as u64, detail);
        if crc32c::crc32c(bytes) != self.index_checksum {
            return Err(bad("the index is damaged"));
        }
        let mut from = bytes;
        let mut offset = (HEADER_BYTES + bytes.len()) as u64;
        let runs = (0..self.runs).map(|_| indexed_run(&mut from, &mut offset)).collect::<Option<Vec<_>>>();
        let runs = runs.ok_or_else(|| bad("the index is too short"))?;
        if offset != self.bytes || !from.is_empty() {
            return Err(bad("the index does not add up to the contents"));
        }
        let Self { store, registers, bytes, parity_min, .. } = self;
        let layout = Layout::of_contents(bytes, parity_min);
        Ok(RunIndex { store, registers, bytes, layout, runs, is_damaged: false })
    }
}

fn indexed_run(from: &mut &[u8], offset: &mut u64) -> Option<IndexedRun> {
    let (entry, rest) = from.split_first_chunk::<INDEX_ENTRY_BYTES>()?;
    *from = rest;
    let run = IndexedRun {
        vnode: VnodeId(u16::from_be_bytes(*entry.first_chunk()?)),
        name: RunName(*entry.get(2..)?.first_chunk()?),
        blocks: u32::from_be_bytes(*entry.get(18..)?.first_chunk()?),
        offset: *offset,
        bytes: u64::from_be_bytes(*entry.last_chunk()?),
    };
    *offset = offset.checked_add(run.bytes)?;
    Some(run)
}
