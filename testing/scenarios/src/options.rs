//! Command-line options of the scenarios. Their comments are the help texts that users read.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand};
use iris_bench::options::{Document, Load};

#[derive(Debug, Parser)]
#[command(name = "cargo xtask bench", about = "Scenarios of the repository against the real binary")]
pub(crate) struct Options {
    #[command(subcommand)]
    pub(crate) scenario: Scenario,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Scenario {
    /// Measure how much backups delay messages, then restore the last backup and check that nothing is missing
    Backup(Backup),
    /// Measure a cluster on this machine at a given rate: latencies, and the processor time of each of its processes
    Cluster(Cluster),
    /// Kill a server repeatedly under load, and check that no message is lost, duplicated or out of order
    Crash(Crash),
    /// Measure how the cost of a backup and of a verification grows with the number of files
    Files(crate::years::many_files::Options),
    /// Fill a server with many users and messages. With --spawn, also measure it after a restart
    Fill(Fill),
    /// Measure `iris gateway`: its rate against `iris chat --json`, and its memory and start time with many groups
    Gateway(Gateway),
    /// Send many messages to one offline user across three kills, then catch up: losses, peak memory and round trips
    HotRecipient(HotRecipient),
    /// Delay and cut the links between regions under load: latency, how fast a backlog drains, and that nothing is lost
    Regions(Regions),
    /// Move the homes of 10,000 connected users to other regions under load, and check that no send fails
    Moves(Moves),
    /// Let the same users chat for hours, and check that the server's memory and latency do not grow
    Soak(Soak),
    /// Run a benchmark of `iris bench` with --spawn against another binary, or with other settings
    With(With),
    /// Write a document from the JSON results of benchmarks
    Document(Document),
    /// Cause faults in a cluster of real processes, and check that no message is lost, duplicated or out of order
    #[command(hide = true, override_usage = "cargo xtask chaos [OPTIONS]")]
    Chaos(crate::chaos::Options),
    /// Mix years of an operator's actions and accidents, and check that nothing is lost and nothing removed returns
    #[command(hide = true, override_usage = "cargo xtask years [OPTIONS]")]
    Years(crate::years::Options),
}

#[derive(Debug, Args)]
#[command(mut_arg("seconds", |seconds| seconds.default_value("60").help("Length of each period in seconds")))]
pub(crate) struct Backup {
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of pairs of periods, one without backups and one with them
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) pairs: u32,
}

#[derive(Debug, Args)]
pub(crate) struct Cluster {
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of cores
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..=9))]
    pub(crate) cores: u8,
    /// Let each connection keep --window messages in flight, instead of sending at a rate
    #[arg(long, conflicts_with = "rate")]
    pub(crate) batched: bool,
    /// A line for the section [worker] of the cores, like `linger_ms = 20`. Can be repeated
    #[arg(long, value_name = "SETTING")]
    pub(crate) worker: Vec<String>,
    /// The `iris` binary to measure, instead of the one beside this program
    #[arg(long)]
    pub(crate) iris: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct With {
    /// A line for the section [worker] of the server, like `workers = 4`. Can be repeated
    #[arg(long, value_name = "SETTING")]
    pub(crate) worker: Vec<String>,
    /// The `iris` binary to measure, instead of the one beside this program
    #[arg(long)]
    pub(crate) iris: Option<PathBuf>,
    /// Number of the generator's threads in `single`, `batched`, `light` and `mixed` [default: one for every two processors]
    #[arg(long)]
    pub(crate) threads: Option<usize>,
    /// In `overload`, connect to an edge apart from the core, which alone is slowed down
    #[arg(long)]
    pub(crate) edge_apart: bool,
    #[command(subcommand)]
    pub(crate) scenario: iris_bench::options::Scenario,
}

#[derive(Debug, Args)]
pub(crate) struct Gateway {
    /// Number of messages in each of the three rounds of each sender
    #[arg(long, default_value_t = 3_000, value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) messages: u32,
    /// Number of messages that each sender has in flight
    #[arg(long, default_value_t = 16, value_parser = clap::value_parser!(u32).range(1..=128))]
    pub(crate) window: u32,
    /// Number of groups of the bot. It is also measured with a tenth of them
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(10..))]
    pub(crate) groups: u32,
    /// Also write the result to this file, as JSON
    #[arg(long)]
    pub(crate) json: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Crash {
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of kills
    #[arg(long, default_value_t = 20)]
    pub(crate) kills: u64,
}

#[derive(Debug, Args)]
pub(crate) struct Fill {
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of users who send
    #[arg(long, default_value_t = 10_000)]
    pub(crate) senders: u32,
    /// Number of receivers, who never log in
    #[arg(long, default_value_t = 500_000)]
    pub(crate) recipients: u32,
    /// Number of messages
    #[arg(long, default_value_t = 10_000_000)]
    pub(crate) messages: u64,
    /// Number of times that a tenth of the messages is sent to an empty server and to the full one (only with `--spawn`)
    #[arg(long, default_value_t = 5)]
    pub(crate) pairs: usize,
    /// Rate after the restart as a share of that in the last tenth of the fill, like 0.5
    #[arg(long, conflicts_with = "rate")]
    pub(crate) rate_share: Option<f64>,
}

#[derive(Debug, Args)]
#[command(mut_arg("window", |window| window.help("Unacknowledged messages per connection")))]
pub(crate) struct HotRecipient {
    #[command(flatten)]
    pub(crate) load: Load,
    /// Number of messages. From a million on, the peak of memory is judged, too
    #[arg(long, default_value_t = 1_000_000)]
    pub(crate) messages: u64,
    /// Milliseconds of a round trip of the recipient
    #[arg(long, default_value_t = 50)]
    pub(crate) round_trip_ms: u64,
}

#[derive(Debug, Args)]
pub(crate) struct Regions {
    #[command(flatten)]
    pub(crate) load: Load,
    #[command(flatten)]
    pub(crate) network: Network,
    /// Seconds for which one region is cut off from the others
    #[arg(long, default_value_t = 600)]
    pub(crate) cut_seconds: u64,
    /// Number of cuts of up to 4 seconds that follow
    #[arg(long, default_value_t = 100)]
    pub(crate) short_cuts: u32,
}

#[derive(Debug, Args)]
pub(crate) struct Moves {
    #[command(flatten)]
    pub(crate) load: Load,
    #[command(flatten)]
    pub(crate) network: Network,
}

#[derive(Debug, Args)]
pub(crate) struct Soak {
    /// Length of the run in hours
    #[arg(long, default_value_t = 1.0)]
    pub(crate) hours: f64,
    /// Length of the run in minutes. A short run needs few connections, or its warm-up overloads the server
    #[arg(long, conflicts_with = "hours")]
    pub(crate) minutes: Option<f64>,
    /// Number of connections, with one user each
    #[arg(long, default_value_t = 5_000, value_parser = clap::value_parser!(u32).range(3..))]
    pub(crate) connections: u32,
    /// Messages per second over all connections. After every tenth message a user reconnects [default: enough for 18
    /// messages of each user in a quarter of the run, and at least 20]
    #[arg(long)]
    pub(crate) rate: Option<f64>,
    /// Add 200 people with the load `mixed`, and two who exchange files
    #[arg(long)]
    pub(crate) mixed: bool,
    /// Plant a leak: open so many further connections in the course of the run, and never close them
    #[arg(long, default_value_t = 0, value_name = "COUNT")]
    pub(crate) leaked_connections: u32,
    /// A line for the section [worker] of the server, like `vnodes = 256`. Can be repeated
    #[arg(long, value_name = "SETTING")]
    pub(crate) worker: Vec<String>,
    /// The `iris` binary to test, instead of the one beside this program
    #[arg(long)]
    pub(crate) iris: Option<PathBuf>,
    /// Draw memory and latency into this file, as SVG. It is updated during the run
    #[arg(long, default_value = "target/soak.svg")]
    pub(crate) plot: PathBuf,
    /// Write the result and all samples to this file, as JSON
    #[arg(long)]
    pub(crate) json: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Network {
    /// Number of regions
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(2..=5))]
    pub(crate) regions: u8,
    /// Delay in each direction between all regions, in milliseconds
    #[arg(long, default_value_t = 150)]
    pub(crate) delay_ms: u16,
}
