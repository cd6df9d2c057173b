//! The interface of storage engines: logs, runs, registers.
//!
//! The three traits use plain data only, and know nothing of messages. Their calls block. Every engine passes the
//! conformance tests of `iris-testkit`.
//!
//! - [`Logs`]: commit logs with one writer each, sealed once.
//! - [`Runs`]: immutable blocks of derived state, written once.
//! - [`Registers`]: small values changed by compare-and-set, several at once.
//! - [`Item`]: logs and registers as a backup copies them.
//! - [`memory`]: an engine in memory.
//! - [`encryption`]: encryption at rest, as a layer over any engine.
//! - [`keys`]: the data key, wrapped by the operator's master key.
//! - [`key_ring`]: the data keys of a store, of which there are two during a rotation.

#![forbid(unsafe_code)]

pub mod encryption;
pub mod error;
pub mod items;
pub mod key_ring;
pub mod keys;
pub mod logs;
pub mod memory;
pub mod registers;
pub mod runs;

pub use error::StoreError;
pub use items::Item;
pub use logs::{Appended, Copies, Doubt, LogChunk, LogEnd, LogInfo, Logs, Resolved};
pub use registers::{Change, Compared, Registers, Value, Version};
pub use runs::{NewRun, RunInfo, Runs};

/// A storage engine: one implementation of each of the three traits.
#[derive(Clone)]
pub struct Engine {
    pub logs: std::sync::Arc<dyn Logs>,
    pub runs: std::sync::Arc<dyn Runs>,
    pub registers: std::sync::Arc<dyn Registers>,
}
