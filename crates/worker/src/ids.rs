//! Generator for the names of logs, chunks and runs, which derives them from a seed and a counter.

use iris_types::{ChunkId, LogId, RunName};
use sha2::{Digest, Sha256};

/// Generator for the names of logs, chunks and runs. Generators with different seeds never return the same name.
#[derive(Clone, Debug)]
pub(crate) struct IdGenerator {
    seed: [u8; 32],
    count: u64,
    /// Id of the last chunk, as a number. `None` before the first.
    last_chunk: Option<u128>,
}

impl IdGenerator {
    pub(crate) const fn new(seed: [u8; 32]) -> Self {
        Self { seed, count: 0, last_chunk: None }
    }

    pub(crate) fn log(&mut self) -> LogId {
        LogId(self.next_16())
    }

    /// Returns the id of the next chunk. Only the first is a hash, which would otherwise take a tenth of the time of a small
    /// commit. The others count on in their first bytes, which are a part of the nonce for encryption at rest.
    pub(crate) fn chunk(&mut self) -> ChunkId {
        let id = self.last_chunk.unwrap_or_else(|| u128::from_le_bytes(self.next_16())).wrapping_add(1);
        self.last_chunk = Some(id);
        ChunkId(id.to_le_bytes())
    }

    pub(crate) fn run(&mut self) -> RunName {
        RunName(self.next_16())
    }

    /// Returns a random id for this process. A member of a cluster uses it to detect that another process has joined
    /// under the same name.
    pub(crate) fn process(&mut self) -> [u8; 16] {
        self.next_16()
    }

    /// Returns a random starting value for the numbers of the queries that a member of a cluster sends to other
    /// workers. This keeps a late answer to an earlier process with the same name from matching a new query.
    pub(crate) fn first_number(&mut self) -> u64 {
        let [a, b, c, d, e, f, g, ..] = self.next_16();
        u64::from_be_bytes([1, a, b, c, d, e, f, g])
    }

    /// Returns an independent generator for work on another thread.
    pub(crate) fn fork(&mut self) -> Self {
        Self::new(self.seed())
    }

    /// Returns a seed for another generator.
    pub(crate) fn seed(&mut self) -> [u8; 32] {
        self.next()
    }

    fn next_16(&mut self) -> [u8; 16] {
        let digest = self.next();
        let mut name = [0; 16];
        name.copy_from_slice(&digest[..16]);
        name
    }

    fn next(&mut self) -> [u8; 32] {
        self.count += 1;
        let mut hash = Sha256::new();
        hash.update(self.seed);
        hash.update(self.count.to_be_bytes());
        hash.finalize().into()
    }
}
