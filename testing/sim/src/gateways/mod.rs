//! Worlds with many edges, cores and regions, in which every link is a connection with bytes.
//!
//! Workers, routes, relays and the choice of links are the product's machines. The people are simpler than the devices of the
//! other worlds: they talk to the routes of their edge directly, and send one direct message at a time.
//!
//! - [`run`] runs one seed with faults. [`catch`] searches for one of the [`BUGS`].
//! - [`counts`] compares the links, calls and bytes of a small and a large deployment.

pub mod command;
mod core_node;
mod core_sockets;
pub mod counts;
mod edge_node;
mod faults;
mod network;
mod people;
mod process;
mod seed;
mod world;

pub use self::seed::{BUGS, Report, catch, run};
pub use self::world::Shape;
