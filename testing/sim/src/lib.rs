//! The simulator. It runs the production crates in a single thread, controlled by a seed.
//!
//! A [`world`] contains a server process, the devices of a few users, and the network between them. The server consists
//! of edge machines and workers with a storage on a simulated disk. The devices have client cores and local databases.
//! The world has the only event queue, the only clock and the only source of random numbers, so the same seed always
//! gives the same run.
//!
//! A run has three phases. First, devices send messages while faults happen. Then everything has to recover, and all
//! messages have to be delivered within a limited time. At the end, new devices read all inboxes and histories, and
//! send every message again. The crate `iris-checkers` verifies what the devices have recorded. They do not use the
//! product's machines.
//!
//! The simulator is not part of the product. It is the only crate that can plant bugs: see `iris_types::planted`.
//!
//! - [`run()`] runs one seed. [`Options`] contains the choices that depend on the seed, and [`Report`] the result.
//! - [`campaign`] runs many seeds, searches for planted bugs, and checks that a seed always gives the same trace.
//! - [`encryption`] runs worlds whose devices encrypt, also against a hostile server.
//! - [`gateways`] runs worlds with many edges, and counts their links.
//! - [`steady_overload`] runs the queues and levels of one worker for ten minutes.
//! - `world.rs` contains the event loop, `server.rs`, `device.rs` and `network.rs` its parts, `faults.rs` the faults,
//!   and `inventory.rs` the last phase. `removals/` adds deletions, quiet messages and timers.

pub mod campaign;
mod canary;
mod device;
pub mod encryption;
mod faults;
mod frame_recorder;
pub mod gateways;
mod inventory;
mod network;
mod observed_logs;
mod options;
mod planted;
mod quiet_phase;
mod recorder;
mod removals;
mod run;
mod server;
pub mod steady_overload;
mod storage;
mod trace;
pub mod world;

pub use options::{CELL_SEEDS_FROM, OVERLOAD_SEEDS_FROM, Options, REMOVAL_SEEDS_FROM};
pub use run::{Report, run};
