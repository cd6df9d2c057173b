//! `iris bench`: benchmarks, for operators who have to choose a machine.
//!
//! The load generator runs many client cores in one thread over epoll, with real TLS and real tokens ([`generator`]).
//! The scenarios are in [`load`] (throughput, latency), `connections`, `group` and `presence`. The server is always
//! another process ([`target`]).
//!
//! The long-running tests in `soak/` use this crate's public modules, too.

mod client_pool;
pub mod clock;
mod connections;
mod echo;
mod floors;
mod frames;
pub mod generator;
mod group;
mod kernel_memory;
pub mod load;
pub mod machine;
pub mod message_tag;
pub mod options;
mod order;
mod presence;
mod probe;
pub mod process;
mod profile;
pub mod progress;
pub mod report;
pub mod run_seed;
pub mod schedule;
pub mod tally;
pub mod target;
pub mod tls;
mod traffic;
pub mod transport;

use anyhow::Result;

use self::options::{Load, Scenario};
use self::report::Report;

/// Runs a scenario and prints its report. Writes the report to a file, too, if the options name one.
///
/// # Errors
/// The scenario failed, or a message was lost, duplicated or out of order.
pub fn run(scenario: &Scenario) -> Result<()> {
    let (load, measure): (&Load, fn(&Load) -> Result<Report>) = match scenario {
        Scenario::Throughput(load) => (load, load::throughput),
        Scenario::Latency(load) => (load, load::latency),
        Scenario::Connections(load) => (load, connections::connections),
        Scenario::Group(load) => (load, group::group),
        Scenario::Presence(load) => (load, presence::presence),
    };
    measure(load)?.publish(load.json.as_deref())
}
