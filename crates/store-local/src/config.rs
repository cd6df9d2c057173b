//! Configuration of the engine on files.

use iris_server_limits as limits;

use crate::parity::PARITY_PAGES_MIN;

/// Sizes and limits of the engine's files.
#[derive(Clone, Debug)]
pub struct Config {
    /// Random id for a new store. It is ignored if the store exists.
    pub store_id: [u8; 16],
    /// Size of a log segment in bytes. For a chunk that is too large for such a segment, a larger segment is created.
    pub segment_bytes: u64,
    /// Size in bytes of each of the register journal's two files. A full file is replaced by a new one, which is larger
    /// than this if the registers and the other stored state need more room.
    pub journal_bytes: u64,
    /// Amount of free disk space, in bytes, that is kept in reserve. Below it no new segment is created, and
    /// [`FreeSpace::low`](crate::FreeSpace) is set. The reserve is never more than 5 % of the disk.
    pub reserve_bytes: u64,
    /// Maximum number of unused log segments that are kept to be used again.
    pub spares_max: usize,
    /// `true` if even the smallest new run file gets enough parity to survive a damaged MiB. Otherwise the parity is
    /// always a sixteenth of the file.
    pub has_minimum_parity: bool,
}

impl Config {
    /// Returns the configuration with the file sizes for production. `store_id` is used only if a new store is created.
    #[must_use]
    pub fn new(store_id: [u8; 16]) -> Self {
        Self {
            store_id,
            segment_bytes: limits::SEGMENT_BYTES,
            journal_bytes: 8 * 1_024 * 1_024,
            reserve_bytes: limits::DISK_RESERVE_BYTES,
            spares_max: 4,
            has_minimum_parity: true,
        }
    }

    /// Returns a configuration with small files, so that tests and the simulator often reach the end of a segment or of
    /// the journal.
    #[must_use]
    pub fn small(store_id: [u8; 16]) -> Self {
        Self {
            store_id,
            segment_bytes: 16 * 1_024,
            journal_bytes: 16 * 1_024,
            reserve_bytes: 0,
            spares_max: 2,
            has_minimum_parity: false,
        }
    }

    /// Returns the number of parity pages that a new run file gets at least.
    pub(crate) const fn parity_pages_min(&self) -> u16 {
        if self.has_minimum_parity { PARITY_PAGES_MIN } else { 0 }
    }
}
