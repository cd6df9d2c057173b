//! Tables of derived state: memory tables, sorted runs, manifests, merging.
//!
//! This crate is pure: it reads blocks through [`Blocks`] and returns new ones in [`BuiltRun`]. It writes no files, does
//! not encrypt, and knows of keys only which part names a user or conversation (`prefix.rs`). `iris-vnode` defines keys
//! and values.
//!
//! - [`Table`], [`Window`]: the tables, and the days whose rows expire together.
//! - [`MemTable`]: sorted rows that are only in the log so far. They become [`BuiltRun`]s.
//! - [`RowBatch`]: rows that wait for their commit.
//! - [`RunMeta`], [`Manifest`]: the list of a vnode's runs.
//! - [`RunSet`]: a snapshot of these runs for reading. Newer runs take precedence.
//! - [`plan_merges`], [`RunMerger`]: merging of runs. [`expired`]: runs whose window has expired.
//! - [`BlockCache`]: blocks that were read recently.
//!
//! A run consists of blocks of rows (`block.rs`), an index (`index.rs`) and a root (`root.rs`). Only a part of the root
//! stays in memory, so memory does not grow with the number of blocks. Blocks have no checksum of their own: whoever
//! stores them verifies them. Invalid blocks cause a [`TableError`], never a panic.

#![forbid(unsafe_code)]

mod arena;
mod batch;
mod block;
mod build;
mod cache;
mod codec;
mod compression;
mod cursor;
mod dense;
mod error;
mod filter;
mod index;
mod key;
mod manifest;
mod mem;
mod merge;
mod merged;
mod plan;
mod prefix;
mod root;
mod row_blocks;
mod run;
mod salvage;
mod scan;
mod sequence;
mod set;
mod table;

pub use batch::{BatchRow, RowBatch};
pub use build::BuiltRun;
pub use cache::BlockCache;
pub use compression::unpack;
pub use dense::DensePage;
pub use error::{BlockError, BlockKind, Blocks, ManifestError, TableError};
pub use manifest::{Manifest, RunMeta};
pub use mem::{MemRange, MemTable};
pub use merge::{KeepRow, RowFate, RunMerger};
pub use plan::{MergePlan, expired, plan_merges, plan_merges_rewriting};
pub use run::WrittenRun;
pub use salvage::{salvage, visit_readable_rows};
pub use scan::{Direction, Limit, overlay};
pub use set::RunSet;
pub use table::{Table, Window};
