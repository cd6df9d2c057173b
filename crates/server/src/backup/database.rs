//! Backups of a database. They share the directory's layout with those of files (`directory.rs`).
//!
//! Each run is a file in `runs/`. The folder of a backup has the key ring, and the file `database` with all logs and
//! registers. Everything stays encrypted as the database has it, so a restore keeps the data key, which shared runs and
//! recorded revocations need.

pub(super) mod items_file;
pub(super) mod opened;
pub(super) mod restore;
mod run_file;
pub(super) mod source;
