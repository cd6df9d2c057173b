//! Command-line options of `iris bench`. The comments of the options are the help texts that users read.

use std::path::PathBuf;

use clap::{Arg, Args, Subcommand};

/// Scenarios of `iris bench`.
#[derive(Debug, Subcommand)]
pub enum Scenario {
    /// Measure people's traffic at its limit: pairs with one message in flight each
    #[command(mut_arg("seconds", seconds_of_a_phase))]
    Single(Comparison),
    /// Measure programs' traffic at its limit: pairs with many messages in flight each
    #[command(mut_arg("seconds", seconds_of_a_phase), mut_arg("window", window_of_batched))]
    Batched(Comparison),
    /// Measure pairs who send 5,000 messages a second, or --rate
    #[command(mut_arg("seconds", seconds_of_a_phase))]
    Light(Comparison),
    /// Measure a population with direct and group messages, receipts, typing, presence and reconnects
    #[command(mut_arg("seconds", seconds_of_a_phase))]
    Mixed(Comparison),
    /// Measure latency and processor time at five rates, up to the capacity for single messages or --rate
    #[command(mut_arg("seconds", seconds_of_a_phase))]
    Curve(Curve),
    /// Measure the maximum throughput of durable messages
    Throughput(Arguments),
    /// Measure how long messages take at a given rate, from the time at which each was to be sent
    Latency(Arguments),
    /// Measure connect time and memory of idle connections
    Connections(Connections),
    /// Measure how fast all clients are back after they have lost their connections at once
    Reconnect(Arguments),
    /// Measure messages to a group whose members are all connected
    Group(Arguments),
    /// Measure how much more processor time a message takes between two cells than within one. Needs --spawn
    Cells(Arguments),
    /// Measure how long it takes to learn that a user is online or offline
    Presence(Arguments),
    /// Measure goodput and a person's latency while programs offer up to five times the server's capacity
    #[command(mut_arg("seconds", seconds_of_overload), mut_arg("window", window_of_overload))]
    Overload(Overload),
    /// Kill a server again and again under load, and check that no message is lost, duplicated or out of order
    #[command(hide = true, mut_arg("kills", shown))]
    Crash(Arguments),
    /// Fill a server with many users and messages. With --spawn, also measure it after a restart
    #[allow(clippy::duplicated_attributes, reason = "each `shown` belongs to another argument")]
    #[command(mut_arg("senders", shown), mut_arg("recipients", shown), mut_arg("messages", shown))]
    Fill(Arguments),
    /// Write a document from the JSON results of benchmarks
    #[command(hide = true)]
    Document(Document),
    /// Hold idle connections for `connections`, until the input ends
    #[command(hide = true)]
    Hold(Hold),
}

impl Scenario {
    /// Returns the options that all scenarios share, `None` if this one puts no load on a server.
    pub const fn load_mut(&mut self) -> Option<&mut Load> {
        Some(match self {
            Self::Single(options) | Self::Batched(options) | Self::Light(options) | Self::Mixed(options) => {
                &mut options.load
            }
            Self::Throughput(options)
            | Self::Latency(options)
            | Self::Reconnect(options)
            | Self::Group(options)
            | Self::Cells(options)
            | Self::Presence(options)
            | Self::Crash(options)
            | Self::Fill(options) => &mut options.load,
            Self::Curve(options) => &mut options.load,
            Self::Connections(options) => &mut options.arguments.load,
            Self::Overload(options) => &mut options.load,
            Self::Document(_) | Self::Hold(_) => return None,
        })
    }
}

/// Makes a hidden option appear in the help.
fn shown(option: Arg) -> Arg {
    option.hide(false)
}

/// Options of a scenario of `iris bench`. Every scenario accepts those of `crash` and `fill`, because scripts for
/// release 0.1 may pass them to all.
#[derive(Clone, Debug, Args)]
pub struct Arguments {
    #[command(flatten)]
    pub load: Load,
    /// Number of kills
    #[arg(long, hide = true, default_value_t = 20)]
    pub kills: u64,
    /// Number of users who send
    #[arg(long, hide = true, default_value_t = 10_000)]
    pub senders: u32,
    /// Number of receivers, who never log in
    #[arg(long, hide = true, default_value_t = 500_000)]
    pub recipients: u32,
    /// Number of messages
    #[arg(long, hide = true, default_value_t = 5_000_000)]
    pub messages: u64,
}

/// Options that all scenarios share.
#[derive(Clone, Debug, Args)]
pub struct Load {
    /// Length of the measurement in seconds
    #[arg(long, default_value_t = 30)]
    pub seconds: u64,
    /// Number of connections, with one user each
    #[arg(long)]
    pub connections: Option<usize>,
    /// Messages (or connects) per second over all connections
    #[arg(long)]
    pub rate: Option<f64>,
    /// Bytes of a message, without the 8 that name its key event
    #[arg(long, default_value_t = 200)]
    pub body: usize,
    /// Unacknowledged messages per connection (only for `throughput`)
    #[arg(long, default_value_t = 32)]
    pub window: usize,
    /// Protocol version of the clients
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u8).range(1..=2))]
    pub protocol: u8,
    /// Directory of a running `iris dev` server
    #[arg(long, default_value = "iris-dev")]
    pub dir: PathBuf,
    /// Start a server in a temporary directory
    #[arg(long, conflicts_with = "dir")]
    pub spawn: bool,
    /// Binary that `--spawn` starts. `None` means the program that is running this code.
    #[arg(skip)]
    pub program: Option<PathBuf>,
    /// Settings as TOML for the server that `--spawn` starts, unless the scenario has its own.
    #[arg(skip)]
    pub settings: String,
    /// `true` if the clients of `overload` connect to an edge in another process than the one that is slowed down.
    #[arg(skip)]
    pub has_edge_apart: bool,
    /// Number of the generator's threads in a comparison. `None` means one for every two processors.
    #[arg(skip)]
    pub generator_threads: Option<usize>,
    /// Number of members of the group (only for `group`)
    #[arg(long)]
    pub members: Option<usize>,
    /// Write the result to this file, as JSON
    #[arg(long)]
    pub json: Option<PathBuf>,
    /// Sample the server's processor time with `perf` (only for `throughput` and `latency`)
    #[arg(long)]
    pub profile: bool,
}

/// Options that choose the servers with which this one is compared.
#[derive(Clone, Debug, Args)]
pub struct Subjects {
    /// Also measure the server of this other `iris` binary, in alternating phases
    #[arg(long, value_name = "BINARY")]
    pub compare: Option<PathBuf>,
    /// Leave out the relay, a server that keeps nothing and shows what the machine can do at best
    #[arg(long)]
    pub no_relay: bool,
}

/// Options of `single`, `batched`, `light` and `mixed`.
#[derive(Debug, Args)]
pub struct Comparison {
    #[command(flatten)]
    pub load: Load,
    #[command(flatten)]
    pub subjects: Subjects,
    /// Number of times that each server is measured
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u8).range(1..))]
    pub pairs: u8,
}

/// Options of `curve`.
#[derive(Debug, Args)]
pub struct Curve {
    #[command(flatten)]
    pub load: Load,
    #[command(flatten)]
    pub subjects: Subjects,
    /// Draw the result into this file, as SVG
    #[arg(long)]
    pub svg: Option<PathBuf>,
}

/// Options of `connections`.
#[derive(Debug, Args)]
pub struct Connections {
    #[command(flatten)]
    pub arguments: Arguments,
    /// Spread the connections over this many edge processes of the server of --spawn, if one has too few file descriptors
    #[arg(long, requires = "spawn", value_parser = clap::value_parser!(u8).range(1..=32))]
    pub edges: Option<u8>,
}

/// Options of `hold`.
#[derive(Debug, Args)]
pub struct Hold {
    #[command(flatten)]
    pub load: Load,
    /// Number of this process among those that hold connections
    #[arg(long)]
    pub number: u8,
}

fn seconds_of_a_phase(option: Arg) -> Arg {
    option.default_value("10").help("Seconds of measurement in each phase")
}

fn window_of_batched(option: Arg) -> Arg {
    option.default_value("16").help("Unacknowledged messages of each sender")
}

/// Options of `overload`.
#[derive(Debug, Args)]
pub struct Overload {
    #[command(flatten)]
    pub load: Load,
    /// Number of times that each load is compared with the capacity
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u8).range(1..))]
    pub pairs: u8,
    /// Percentage of the time in which the server of --spawn may run, so that this machine can overload it
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u8).range(5..=100))]
    pub run_percent: u8,
    /// Draw the result into this file, as SVG
    #[arg(long)]
    pub svg: Option<PathBuf>,
}

fn seconds_of_overload(option: Arg) -> Arg {
    option.default_value("10").help("Seconds of measurement at each load, over all pairs")
}

fn window_of_overload(option: Arg) -> Arg {
    option.help("Unacknowledged messages per connection while the capacity is measured")
}

/// Options of `document`.
#[derive(Debug, Args)]
pub struct Document {
    /// JSON files, in the order of the document
    #[arg(required = true)]
    pub results: Vec<PathBuf>,
    /// File to write
    #[arg(long, default_value = "docs/performance.md")]
    pub to: PathBuf,
}
