//! Copies of a server's data, and the ways back from them: backup, restore, repair, export and import.
//!
//! If a server is running, it makes a backup or a repair itself. Otherwise [`without_server`] opens the store.

pub mod check;
pub mod chosen;
mod database;
mod device_changes;
pub(crate) mod directory;
pub mod export;
mod frequent_records;
pub mod give_up;
pub mod import;
mod label;
pub(crate) mod listed;
pub mod location;
pub(crate) mod lock_wait;
pub(crate) mod part_copies;
mod part_list;
mod parts;
pub(crate) mod recorder;
pub mod rejoin;
pub(crate) mod requests;
pub mod restore;
pub mod retention;
mod revocation_writer;
pub(crate) mod revocations;
pub(crate) mod schedule;
pub(crate) mod since;
pub mod source;
pub(crate) mod stale;
pub(crate) mod state;
mod upgrade;
pub(crate) mod upgrade_files;
pub(crate) mod user_files;
pub mod without_server;
pub(crate) mod writing;
