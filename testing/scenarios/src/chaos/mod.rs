//! `cargo xtask chaos`: a cluster of real processes suffers one fault after the other while clients chat.
//!
//! The crate `iris-checkers` verifies what the clients have seen. Times are reported, and fail a run only on request.
//!
//! - [`machines`]: network namespaces, their processes, and cuts between them.
//! - [`setup`]: certificates and configuration of the databases, cores and edges.
//! - [`cluster`]: starts the nodes, and asks them for their state.
//! - [`plan`] draws the faults, and [`faults`] causes and heals them.
//! - [`clients`] chat in a thread of their own; [`timeline`] has the times of their messages.
//! - [`report`]: the result, as Markdown.

mod clients;
mod cluster;
mod faults;
mod machines;
mod plan;
mod report;
mod setup;
mod timeline;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};
use iris_bench::clock::Stopwatch;
use iris_stdio::{print_error, print_line};

use clients::Shared;
use cluster::Cluster;
use faults::Injector;
use plan::Kind;
use report::Report;

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// Begin no further fault after this number of minutes [default: 10, unless --faults or --only is given]
    #[arg(long)]
    minutes: Option<u64>,
    /// Stop after this number of faults
    #[arg(long)]
    faults: Option<usize>,
    /// Seed from which the faults are drawn [default: a random one]
    #[arg(long)]
    seed: Option<u64>,
    /// Cause these faults in this order, once unless --minutes or --faults asks for more
    #[arg(long, value_delimiter = ',')]
    only: Vec<Kind>,
    /// Messages per second of all clients together
    #[arg(long, default_value_t = 30, value_parser = clap::value_parser!(u32).range(10..))]
    rate: u32,
    /// Also fail if a time is longer than its bound. Use it only on a quiet machine
    #[arg(long)]
    strict_times: bool,
    /// Let commits wait for no standby. With `--only blackout` this loses messages, and shows that the run can fail
    #[arg(long)]
    without_quorum: bool,
    /// Directory for the report and the logs [default: target/chaos]
    #[arg(long, default_value = "target/chaos", hide_default_value = true)]
    out: PathBuf,
    /// Directory with the Python packages of Patroni
    #[arg(long, hide = true)]
    patroni: PathBuf,
    /// The process is already in its own namespaces
    #[arg(long, hide = true)]
    isolated: bool,
}

pub(crate) fn run(options: &Options, iris: &Path) -> Result<()> {
    if !options.isolated {
        return run_isolated();
    }
    let (clock, seed) = (Stopwatch::start(), options.seed.map_or_else(iris_bench::run_seed::seed, Ok)?);
    let out = std::path::absolute(&options.out)?;
    fs::create_dir_all(&out).with_context(|| format!("cannot create {}", out.display()))?;
    print_error!("seed {seed}; the logs are in {}", out.display());
    let cluster = Cluster::start(iris, &options.patroni, &out, !options.without_quorum)?;
    print_error!("the cluster is up after {:.0} s", clock.seconds());
    let (access, shared) = (setup::access()?, Shared::default());
    let mut injector = Injector::new(cluster, &shared, clock);
    let (stopped, recording) = std::thread::scope(|scope| {
        let clients = scope.spawn(|| clients::chat(access, clock, seed, options.rate, &shared));
        let stopped = cause_faults(&mut injector, options, seed, clock);
        shared.finish();
        (stopped, clients.join())
    });
    let Ok(recording) = recording else { bail!("the clients have panicked") };
    let recording = recording?;
    let mut report = Report::new(seed, clock.seconds(), injector.into_outcomes(), &recording);
    report.failures.extend(stopped.err().map(|error| format!("{error:#}")));
    fs::write(out.join("report.md"), report.to_string())?;
    print_line!("{}\nEach fault is in {}", report.summary(), out.join("report.md").display());
    if !report.failures.is_empty() {
        let mut file = std::io::BufWriter::new(fs::File::create(out.join("history.jsonl"))?);
        iris_checkers::json::write(&recording, &mut file)?;
    }
    report.verdict(options.strict_times)
}

/// Runs this program again in new namespaces for processes, mounts and the network. The kernel removes everything in
/// them when this process ends, in whatever way.
fn run_isolated() -> Result<()> {
    let mut command = Command::new("setpriv");
    command.args("--pdeathsig KILL unshare --net --ipc --pid --mount-proc --fork --kill-child".split(' '));
    // The shell is process 1. It collects orphans, which PostgreSQL and Patroni would take for live servers.
    command.args(["sh", "-c", "\"$@\" --isolated; exit $?", "sh"]);
    command.arg(std::env::current_exe()?).args(std::env::args_os().skip(1));
    if !command.status().context("cannot start setpriv, which comes with util-linux")?.success() {
        bail!("the run has failed");
    }
    Ok(())
}

fn cause_faults(injector: &mut Injector<'_>, options: &Options, seed: u64, clock: Stopwatch) -> Result<()> {
    let (minutes, faults) = match (options.minutes, options.faults, options.only.len()) {
        (None, None, 0) => (10, usize::MAX),
        (None, None, listed) => (u64::MAX, listed),
        (minutes, faults, _) => (minutes.unwrap_or(u64::MAX), faults.unwrap_or(usize::MAX)),
    };
    for (number, fault) in (1..).zip(plan::faults(seed, &options.only).take(faults)) {
        if clock.micros() / 60_000_000 >= minutes {
            break;
        }
        let outcome = injector.cause(fault).with_context(|| format!("fault {number}, {}", fault.kind))?;
        print_error!("{}", report::row(number, outcome));
    }
    Ok(())
}
