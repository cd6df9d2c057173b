//! A storage engine in memory, for tests, the simulator and the start of a server on a backup. It is the reference for the behaviour of the three traits.
//!
//! Its contents exist as long as any clone of the [`MemoryEngine`]. So a test restarts a worker by creating a new
//! worker with the same engine. Calls fail only if a test asks for it: see [`MemoryEngine::doubt_next_append`] and
//! [`MemoryEngine::fail_next`].

mod faults;
mod logs;
mod registers;
mod runs;

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

pub use faults::{DoubtOutcome, Operation};

use crate::{Doubt, Engine, Item, StoreError};

/// An engine in memory. Clones share their contents.
#[derive(Clone, Default)]
pub struct MemoryEngine {
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    logs: logs::LogMap,
    runs: runs::RunMap,
    registers: registers::RegisterMap,
    faults: faults::Faults,
}

impl MemoryEngine {
    /// Creates an empty engine.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns an `Engine` whose logs, runs and registers are stored in this engine in memory.
    #[must_use]
    pub fn engine(&self) -> Engine {
        Engine {
            logs: Arc::new(self.clone()),
            runs: Arc::new(self.clone()),
            registers: Arc::new(self.clone()),
        }
    }

    /// Stores a register, a log or a chunk as it is, and replaces an earlier one.
    pub fn load(&self, item: Item) {
        let mut state = self.state();
        match item {
            Item::Register { key, value } => drop(state.registers.insert(key, value)),
            Item::Log { log, end, is_sealed } => state.logs.entry(log).or_default().set_end(end, is_sealed),
            Item::Chunk { log, position, chunk, bytes } => {
                state.logs.entry(log).or_default().set_chunk(position, chunk, bytes.into());
            }
        }
    }

    /// Returns all registers, logs and chunks.
    #[must_use]
    pub fn items(&self) -> Vec<Item> {
        let state = self.state();
        let registers = state
            .registers
            .iter()
            .map(|(key, value)| Item::Register { key: key.clone(), value: value.clone() });
        registers.chain(state.logs.iter().flat_map(|(id, log)| log.items(*id))).collect()
    }

    /// Makes the next append return `Appended::InDoubt` with the reason `doubt`. `outcome` says if and when the chunk
    /// gets into the log nevertheless. Repeated calls are queued, and each affects one append.
    pub fn doubt_next_append(&self, outcome: DoubtOutcome, doubt: Doubt) {
        self.state().faults.appends.push_back(faults::AppendFault::Doubt { outcome, doubt });
    }

    /// Makes the next append find the log sealed, as if another process had sealed it just before. Repeated calls are
    /// queued, and each affects one append.
    pub fn seal_before_next_append(&self) {
        self.state().faults.appends.push_back(faults::AppendFault::SealedBefore);
    }

    /// Makes the next call of `operation` fail with `error`, without changing anything.
    pub fn fail_next(&self, operation: Operation, error: StoreError) {
        self.state().faults.failures.push((operation, error));
    }

    /// Makes [`crate::Logs::await_copies`] report a missing copy from now on, or no longer.
    pub fn set_copy_missing(&self, is_missing: bool) {
        self.state().faults.is_copy_missing = is_missing;
    }

    fn state(&self) -> MutexGuard<'_, State> {
        // A panic of another thread cannot leave half a change, because every change is a single step.
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
