//! The storage engine on local files. It accesses them through the `Disk` trait, so that tests can simulate the disk.
//!
//! It has a commit log, a register journal and run files of its own. Every stored byte is covered by a checksum, and
//! every repair is reported. The engine starts no threads: its user regularly calls [`LocalEngine::prepare_segment`],
//! [`LocalEngine::write_mark`] and [`Scrub::turn`]. It does not encrypt: `iris_store::encryption` does this in a layer
//! above. The engine does not know the meaning of the data.
//!
//! - [`LocalEngine`]: opens a directory, or refuses to, and implements the three traits of `iris-store`.
//! - [`Disk`], [`RealDisk`], [`SimDisk`]: the functions that the engine needs of a disk, the disk of the operating
//!   system, and a simulated one that tears writes, loses data and fails.
//! - [`OpenError`], [`Finding`]: the reason for which a store cannot be opened, and the damaged place.
//! - [`verify()`], [`quarantine()`]: functions for operators with damaged data.
//! - [`Scrub`]: reads and repairs run files while the server runs.
//! - [`LocalEngine::back_up`], [`Backup`]: copies a store while it is in use, and restores the copy.
//!
//! To understand the code, read first `block.rs` (all files consist of blocks), `frame.rs` (all logs consist of
//! frames), and `scan.rs` (it distinguishes a torn tail from damage).

#![forbid(unsafe_code)]

mod backup;
mod block;
mod catalog;
mod compaction;
mod config;
mod disk;
mod durable;
mod engine;
mod erase;
mod error;
mod found_log;
mod frame;
mod hold;
mod inspect;
mod journal;
mod log;
mod logs;
mod lossy_files;
mod mark;
mod open;
mod parity;
mod quarantine;
mod quarantine_directory;
mod real;
mod record;
mod registers;
mod restore;
mod restore_from_backups;
mod run_file;
mod run_repair;
mod runs;
mod scan;
mod scrub;
mod segment;
mod sha256;
pub mod simulated;
mod spares;
mod verify;

pub use backup::{BackupError, BackupFile, BackupReport, BackupTarget};
pub use config::Config;
pub use disk::{Disk, DiskError, DiskFile, Space};
pub use engine::{FreeSpace, LocalEngine};
pub use error::{Finding, OpenError, Reason};
pub use lossy_files::LossyFiles;
pub use quarantine::{QuarantineError, QuarantineReport, quarantine};
pub use real::RealDisk;
pub use registers::{read_registers, read_store_id};
pub use restore::{Backup, RestoreError};
pub use restore_from_backups::{NeededRuns, RestoreReport};
pub use scrub::{Damage, Scrub, ScrubStatistics, Turn};
pub use simulated::SimDisk;
pub use verify::{Report, verify};
