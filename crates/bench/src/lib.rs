//! `iris bench`: benchmarks, for operators who have to choose a machine.
//!
//! The load generator runs many client cores in each of its threads over epoll, with real TLS and real tokens ([`generator`]).
//! The scenarios are in `comparison` (single, batched, light, mixed), `curve`, [`load`] (throughput, latency),
//! `connections`, `reconnect`, `group`, `cells`, `presence`, `overload`, [`crash`] and
//! [`fill`]. The server is always another process ([`target`]). Its floor is the `relay`.
//! [`document`] turns results into a page of Markdown.
//! [`plan`] turns them into a number of machines.
//!
//! The long-running tests in `testing/scenarios/` use this crate's public modules, too.

#![forbid(unsafe_code)]

mod cells;
pub mod chart;
mod client_pool;
pub mod clock;
mod comparison;
mod connections;
pub mod crash;
mod curve;
pub mod document;
mod echo;
pub mod fill;
mod filler;
mod floors;
mod frames;
pub mod generator;
mod group;
mod holder;
mod kernel_memory;
mod key_logs;
pub mod load;
pub mod machine;
pub mod message_tag;
pub mod mixed;
pub mod options;
mod order;
mod overload;
mod page_reader;
pub mod plan;
mod presence;
mod probe;
pub mod process;
mod profile;
pub mod progress;
mod reconnect;
pub mod recorder;
mod relay;
pub mod report;
pub mod run_seed;
pub mod schedule;
mod subject;
pub mod tally;
pub mod target;
mod threads;
pub mod tls;
mod topology;
mod traffic;
pub mod transport;
mod workload;

use anyhow::Result;

use self::fill::Fill;
use self::options::{Arguments, Load, Scenario};
use self::report::Report;
use self::workload::Workload;

/// Runs a scenario and prints its report. Writes the report to a file, too, if the options name one.
///
/// # Errors
/// The scenario failed, or a message was lost, duplicated or out of order.
pub fn run(scenario: &Scenario) -> Result<()> {
    let publish = |Arguments { load, .. }: &Arguments, measure: fn(&Load) -> Result<Report>| {
        measure(load)?.publish(load.json.as_deref())
    };
    match scenario {
        Scenario::Single(options) => comparison::run("single", options, Workload::single(&options.load)),
        Scenario::Batched(options) => comparison::run("batched", options, Workload::batched(&options.load)),
        Scenario::Light(options) => comparison::run("light", options, Workload::light(&options.load)),
        Scenario::Mixed(options) => comparison::run("mixed", options, Workload::mixed(&options.load)),
        Scenario::Curve(options) => curve::run(options),
        Scenario::Throughput(arguments) => publish(arguments, load::throughput),
        Scenario::Latency(arguments) => publish(arguments, load::latency),
        Scenario::Connections(options) => {
            connections::connections(options)?.publish(options.arguments.load.json.as_deref())
        }
        Scenario::Reconnect(arguments) => publish(arguments, reconnect::reconnect),
        Scenario::Group(arguments) => publish(arguments, group::group),
        Scenario::Cells(arguments) => publish(arguments, cells::cells),
        Scenario::Presence(arguments) => publish(arguments, presence::presence),
        Scenario::Overload(options) => overload::run(options),
        Scenario::Crash(arguments) => crash::run(&arguments.load, arguments.kills),
        Scenario::Fill(arguments) => {
            let Arguments { load, senders, recipients, messages, .. } = arguments.clone();
            let options = Fill { load, senders, recipients, messages, pairs: 0, rate_share: None };
            fill::fill(&options)?.publish(options.load.json.as_deref())
        }
        Scenario::Document(arguments) => document::write(arguments),
        Scenario::Hold(options) => holder::hold(options),
    }
}
