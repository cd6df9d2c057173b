//! Test scenarios that use the real binary: `cargo xtask bench backup | cluster | crash | files | fill | gateway | moves | regions | soak | with | document`.
//!
//! They are not part of the product. `iris-bench` generates the load, and `iris-checkers` verifies what
//! clients have received. The `iris` binary has to be in the same directory as this program.

mod backup;
mod chaos;
mod chatters;
mod cluster;
mod gateway;
mod hot_recipient;
// The load generator shares the processors with the server, so it gets the faster allocator of `iris bench`.
#[path = "../../../crates/iris/src/memory.rs"]
mod memory;
mod moves;
mod options;
mod process;
mod recorded_clients;
mod regions;
mod soak;
mod years;

use std::process::ExitCode;

use anyhow::{Context, Result, bail};
use clap::Parser;
use iris_bench::{crash, document, fill};

use crate::options::{Options, Scenario};

fn main() -> ExitCode {
    match run(Options::parse().scenario) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            iris_stdio::print_error!("iris-scenarios: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(scenario: Scenario) -> Result<()> {
    let iris = match &scenario {
        Scenario::Cluster(options::Cluster { iris: Some(iris), .. }) => iris.clone(),
        Scenario::With(options::With { iris: Some(iris), .. }) => iris.clone(),
        Scenario::Soak(options::Soak { iris: Some(iris), .. }) => iris.clone(),
        Scenario::Years(years::Options { iris: Some(iris), .. }) => iris.clone(),
        _ => std::env::current_exe().context("cannot find this program's file")?.with_file_name("iris"),
    };
    if !iris.exists() {
        bail!("{} is missing: build package iris with the same profile", iris.display());
    }
    match scenario {
        Scenario::Backup(mut options) => {
            options.load.program = Some(iris);
            backup::backup(&options)?.publish(options.load.json.as_deref())
        }
        Scenario::Cluster(options) => {
            cluster::cluster(&options, &iris)?.publish(options.load.json.as_deref())
        }
        Scenario::Crash(mut options) => {
            options.load.program = Some(iris);
            crash::run(&options.load, options.kills)
        }
        Scenario::Files(options) => years::many_files::run(&options, &iris),
        Scenario::Fill(options::Fill { mut load, senders, recipients, messages, pairs, rate_share }) => {
            load.program = Some(iris);
            let options = fill::Fill { load, senders, recipients, messages, pairs, rate_share };
            fill::fill(&options)?.publish(options.load.json.as_deref())
        }
        Scenario::HotRecipient(mut options) => {
            options.load.program = Some(iris);
            let report = hot_recipient::hot_recipient(&options)?;
            report.publish(options.load.json.as_deref())?;
            hot_recipient::check(&report)
        }
        Scenario::Regions(mut options) => {
            options.load.program = Some(iris);
            let report = regions::regions(&options)?;
            report.publish(options.load.json.as_deref())?;
            regions::check(&report)
        }
        Scenario::Moves(mut options) => {
            options.load.program = Some(iris.clone());
            let report = moves::moves(&options, &iris)?;
            report.publish(options.load.json.as_deref())?;
            moves::check(&report)
        }
        Scenario::Gateway(options) => gateway::run(&options, &iris),
        Scenario::Soak(options) => soak::run(&options, &iris),
        Scenario::Chaos(options) => chaos::run(&options, &iris),
        Scenario::Years(options) => years::run(&options, &iris),
        Scenario::With(mut options) => {
            let load = options.scenario.load_mut().filter(|load| load.spawn);
            let load = load.context("`with` needs a benchmark that starts its server: add --spawn")?;
            load.program = Some(iris);
            load.settings = format!("[worker]\n{}\n", options.worker.join("\n"));
            load.generator_threads = options.threads;
            load.has_edge_apart = options.edge_apart;
            iris_bench::run(&options.scenario)
        }
        Scenario::Document(options) => document::write(&options),
    }
}
