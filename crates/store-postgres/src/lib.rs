//! The storage engine on PostgreSQL.
//!
//! With a primary and two standbys, of which one has to confirm each commit, all data that this engine has acknowledged
//! is on the disks of two machines. The engine does not perform fail-overs; Patroni or a managed service does that. The
//! engine finds the new primary by itself, and does not rely on an answer that a former primary could have given.
//!
//! It does not encrypt: `iris_store::encryption` does this in a layer above. The engine does not know the meaning of the
//! data.
//!
//! - [`PostgresEngine`]: connects to a database, or refuses to, and implements the three traits of `iris-store`.
//! - [`Config`], [`ServerAddress`]: the servers of the database, and how to log in.
//! - [`OpenError`], [`Problem`]: the reason for which a database is not used, with what to do about it.
//! - [`ReplicationWatch`]: tells operators how the primary and its standbys are.
//! - [`RecoveryCopy`]: tells how far the standby in another region is. [`StandbyServer`]: watches and promotes it there.
//! - [`BackupReader`]: reads the database for a backup.
//! - [`SCHEMA`]: the first tables, as SQL. [`Migration`]: a later addition to them.
//!
//! To understand the code, read first `session.rs` and `proof.rs` (when an answer of the database can be trusted),
//! `monitor.rs` and `pool.rs` (how long it is awaited), then `schema.sql` and `logs.rs`.

#![forbid(unsafe_code)]

mod activity;
mod append;
mod backup;
mod check;
mod config;
mod connector;
mod copies;
mod engine;
mod error;
mod kept;
mod lease;
mod logs;
mod migrations;
mod monitor;
mod pool;
mod pooler;
mod proof;
mod registers;
mod replication;
mod restore;
mod runs;
mod runtime;
mod schema;
mod servers;
mod session;
mod standby;
mod wait;

pub use backup::{BackupReader, StoredRun};
pub use check::{CLOCK_DIFFERENCE_MS, Problem};
pub use config::{Config, Password, ServerAddress};
pub use copies::RecoveryCopy;
pub use engine::PostgresEngine;
pub use error::OpenError;
pub use lease::Lease;
pub use migrations::{Migration, whole_schema};
pub use replication::{Commits, Replication, ReplicationWatch};
pub use schema::SCHEMA;
pub use standby::{StandbyServer, StandbyState};
