//! The threads and the memory that a server takes of its machine, unless they are configured.

use crate::{
    BLOCK_CACHE_BYTES, DIRTY_BYTES_MAX, FLUSH_BYTES, HANDSHAKES_IN_FLIGHT_MIN, INDEX_CACHE_BYTES,
    LOG_TAIL_BYTES_MAX, LOGS_MAX, STATE_CACHE_BYTES,
};

/// Fewest processors with which a server has several workers. Between two workers a message needs a second commit, which pays
/// only where one worker would be full.
pub const SEVERAL_WORKERS_PROCESSORS_MIN: usize = 8;
/// Processors for each worker. Workers have about a third of a server's work.
pub const PROCESSORS_PER_WORKER: usize = 3;
/// Bytes of a machine's memory for each *share*. One share is the smallest size of the memory tables and caches, 274 MiB together.
pub const MEMORY_PER_SHARE_BYTES: u64 = 2 * 1_024 * 1_024 * 1_024;
/// Most shares that the caches take. Beyond that the system's page cache serves as well.
pub const CACHE_SHARES_MAX: usize = 16;
/// Most shares that the memory tables of a worker take. A start replays as much of the log as these hold.
pub const TABLE_SHARES_MAX: usize = 4;
/// Threads for each processor in each of the two pools that read runs. There is more than one, because they mostly wait for the disk.
pub const READERS_PER_PROCESSOR: usize = 2;
/// Fewest threads in each of those pools.
pub const READERS_MIN: usize = 4;
/// Most threads in each of them.
pub const READERS_MAX: usize = 128;
/// Bytes of a machine's memory for each TLS handshake in progress. A hostile one takes about 48 KiB, so all together take at most
/// a sixteenth.
pub const MEMORY_PER_HANDSHAKE_BYTES: u64 = 16 * 48 * 1_024;
/// Most TLS handshakes in progress, in all event loops together.
pub const HANDSHAKES_IN_FLIGHT_MAX: usize = 65_536;

/// The processors and the memory that a process may use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Machine {
    pub processors: usize,
    pub memory_bytes: u64,
}

/// The sizes of a core's memory. The workers share the caches of blocks and indexes, and each has the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemorySizes {
    pub flush_bytes: usize,
    pub dirty_bytes: usize,
    pub log_tail_bytes: u64,
    pub state_cache_bytes: usize,
    pub block_cache_bytes: usize,
    pub index_cache_bytes: usize,
}

impl Machine {
    /// Returns the number of workers for a server that has its data on files. Each gets at least one share of memory.
    #[must_use]
    pub fn workers(self) -> usize {
        if self.processors < SEVERAL_WORKERS_PROCESSORS_MIN {
            return 1;
        }
        (self.processors / PROCESSORS_PER_WORKER).min(self.shares()).min(LOGS_MAX)
    }

    /// Returns the number of threads in each pool of readers.
    #[must_use]
    pub fn readers(self) -> usize {
        self.processors.saturating_mul(READERS_PER_PROCESSOR).clamp(READERS_MIN, READERS_MAX)
    }

    /// Returns the number of TLS handshakes that all event loops together have in progress.
    #[must_use]
    pub fn handshakes(self) -> usize {
        let fitting = usize::try_from(self.memory_bytes / MEMORY_PER_HANDSHAKE_BYTES).unwrap_or(usize::MAX);
        fitting.clamp(HANDSHAKES_IN_FLIGHT_MIN, HANDSHAKES_IN_FLIGHT_MAX)
    }

    /// Returns the sizes for a core with these workers. On a database the memory tables keep one share, because another core has
    /// to replay them before it can take over.
    #[must_use]
    pub fn memory_sizes(self, workers: usize, is_on_files: bool) -> MemorySizes {
        let caches = self.shares().min(CACHE_SHARES_MAX);
        let of_worker = (caches / workers.max(1)).max(1);
        let tables = if is_on_files { of_worker.min(TABLE_SHARES_MAX) } else { 1 };
        MemorySizes {
            flush_bytes: tables * FLUSH_BYTES,
            dirty_bytes: tables * DIRTY_BYTES_MAX,
            log_tail_bytes: tables as u64 * LOG_TAIL_BYTES_MAX,
            state_cache_bytes: of_worker * STATE_CACHE_BYTES,
            block_cache_bytes: caches * BLOCK_CACHE_BYTES,
            index_cache_bytes: caches * INDEX_CACHE_BYTES,
        }
    }

    fn shares(self) -> usize {
        usize::try_from(self.memory_bytes / MEMORY_PER_SHARE_BYTES).unwrap_or(usize::MAX).max(1)
    }
}

impl MemorySizes {
    /// Returns the bytes that the memory tables and caches of a core take when all are full.
    #[must_use]
    pub const fn total_bytes(self, workers: usize) -> usize {
        workers * (self.dirty_bytes + self.state_cache_bytes)
            + self.block_cache_bytes
            + self.index_cache_bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1_024 * 1_024;

    #[test]
    fn workers_follow_the_processors_as_far_as_the_memory_goes() {
        let workers = |(processors, gib): (usize, u64)| {
            Machine { processors, memory_bytes: gib * 1_024 * MIB }.workers()
        };
        assert_eq!(
            [(1, 1), (7, 64), (8, 16), (16, 32), (16, 4), (16, 0), (256, 512)].map(workers),
            [1, 1, 2, 5, 2, 1, 16]
        );
    }

    #[test]
    fn memory_is_one_share_or_less_than_a_seventh_of_the_machine() {
        for processors in [1, 2, 8, 16, 64, 256] {
            for mib in [512, 2_048, 4_096, 7_900, 24_000, 65_536, 1_048_576] {
                let machine = Machine { processors, memory_bytes: mib * MIB };
                let workers = machine.workers();
                let total = machine.memory_sizes(workers, true).total_bytes(workers) as u64;
                assert!(total <= (274 * MIB).max(machine.memory_bytes / 7), "{machine:?}: {total}");
            }
        }
    }

    #[test]
    fn memory_tables_grow_only_on_files() {
        let machine = Machine { processors: 4, memory_bytes: 32_768 * MIB };
        assert_eq!(machine.memory_sizes(1, true).dirty_bytes, 4 * DIRTY_BYTES_MAX);
        assert_eq!(machine.memory_sizes(1, false).dirty_bytes, DIRTY_BYTES_MAX);
        assert_eq!(machine.memory_sizes(1, false).block_cache_bytes, 16 * BLOCK_CACHE_BYTES);
    }
}
