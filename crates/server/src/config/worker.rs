//! The section `[worker]`, and the sizes that follow from it and from the machine.

use iris_server_limits::{FLUSH_INTERVAL_MS, LOGS_MAX, Machine, MemorySizes, READERS_MAX};
use serde::Deserialize;

use super::Config;

/// Settings of the workers for batching, flushing and caching. One that is `None` follows the machine.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Worker {
    pub(crate) workers: Option<u16>,
    readers: Option<usize>,
    pub vnodes: u32,
    flush_bytes: Option<usize>,
    pub(crate) flush_interval_ms: u64,
    dirty_bytes: Option<usize>,
    log_tail_bytes: Option<u64>,
    state_cache_bytes: Option<usize>,
    block_cache_bytes: Option<usize>,
    index_cache_bytes: Option<usize>,
    /// Time in milliseconds for which a chunk waits for further events, even if no other chunk is being written.
    pub(crate) linger_ms: u64,
    /// `true` if the messages and reads of all direct conversations are linearizable.
    pub(crate) critical_direct_conversations: bool,
}

/// The threads and the memory of a core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Sizes {
    pub(crate) workers: u16,
    pub(crate) readers: usize,
    pub(crate) memory: MemorySizes,
}

impl Default for Worker {
    fn default() -> Self {
        Self {
            workers: None,
            readers: None,
            vnodes: 256,
            flush_bytes: None,
            flush_interval_ms: FLUSH_INTERVAL_MS,
            dirty_bytes: None,
            log_tail_bytes: None,
            state_cache_bytes: None,
            block_cache_bytes: None,
            index_cache_bytes: None,
            linger_ms: 0,
            critical_direct_conversations: false,
        }
    }
}

impl Worker {
    /// Returns the number of workers of a core on PostgreSQL. It never follows the machine, because each worker takes connections
    /// to the database, and in a cluster a port.
    #[must_use]
    pub fn workers_on_database(&self) -> u16 {
        self.workers.unwrap_or(1)
    }

    /// Returns the number of workers of a server on files. It does not follow the machine if that would multiply a given size.
    fn workers_on_files(&self, machine: Machine) -> u16 {
        let has_size_of_each =
            self.dirty_bytes.is_some() || self.log_tail_bytes.is_some() || self.state_cache_bytes.is_some();
        let suitable = if has_size_of_each { 1 } else { machine.workers().min(self.vnodes as usize) };
        self.workers.unwrap_or_else(|| u16::try_from(suitable).unwrap_or(1))
    }

    pub(super) fn check(&self) -> Result<(), (&'static str, String)> {
        if iris_types::placement::VnodeCount::new(self.vnodes).is_none() {
            return Err(("vnodes", "1 to 65536".to_owned()));
        }
        let is_allowed =
            |workers| (1..=LOGS_MAX).contains(&usize::from(workers)) && u32::from(workers) <= self.vnodes;
        if !self.workers.is_none_or(is_allowed) {
            return Err(("workers", format!("1 to {LOGS_MAX}, and not more than vnodes")));
        }
        if self.readers.is_some_and(|readers| !(1..=READERS_MAX).contains(&readers)) {
            return Err(("readers", format!("1 to {READERS_MAX}")));
        }
        Ok(())
    }
}

impl Config {
    /// Returns the configured sizes of the core, and for the others those that suit `machine`.
    pub(crate) fn sizes(&self, machine: Machine) -> Sizes {
        let worker = &self.worker;
        let is_on_files = self.storage.postgres.is_none();
        let workers =
            if is_on_files { worker.workers_on_files(machine) } else { worker.workers_on_database() };
        let memory = machine.memory_sizes(workers.into(), is_on_files);
        Sizes {
            workers,
            readers: worker.readers.unwrap_or_else(|| machine.readers()),
            memory: MemorySizes {
                flush_bytes: worker.flush_bytes.unwrap_or(memory.flush_bytes),
                dirty_bytes: worker.dirty_bytes.unwrap_or(memory.dirty_bytes),
                log_tail_bytes: worker.log_tail_bytes.unwrap_or(memory.log_tail_bytes),
                state_cache_bytes: worker.state_cache_bytes.unwrap_or(memory.state_cache_bytes),
                block_cache_bytes: worker.block_cache_bytes.unwrap_or(memory.block_cache_bytes),
                index_cache_bytes: worker.index_cache_bytes.unwrap_or(memory.index_cache_bytes),
            },
        }
    }
}
