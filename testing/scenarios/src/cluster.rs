//! `cargo xtask bench cluster`: measures a whole cluster on this machine at a fixed rate of messages, or at full load.
//!
//! The cluster is that of `iris dev --cluster`: an edge, some cores, and three PostgreSQL servers of which two must have
//! each commit on disk. The cores refuse a database with `fsync` off or without a synchronous standby.

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use iris_bench::clock::Stopwatch;
use iris_bench::options::Load;
use iris_bench::report::Report;
use iris_bench::target::{OwnServer, Target, directory_bytes, statistics_at};
use iris_bench::{load, machine, process};
use iris_stdio::print_error;
use serde_json::{Map, Value, json};

use crate::options::Cluster;

/// Number of messages per second, if the options give no rate.
const RATE: f64 = 6_000.0;
/// Time in seconds after which the scenario fails if a core has not joined the cluster.
const JOIN_SECONDS_MAX: f64 = 60.0;
/// Names of the database servers. The first is the primary.
const DATABASES: [&str; 3] = ["db-1", "db-2", "db-3"];

/// The processes whose processor time is measured, each with its name.
struct Parts {
    generator: u32,
    /// The edge and the cores.
    nodes: Vec<(String, u32)>,
    /// The administration listeners of the cores.
    pages: Vec<SocketAddr>,
    /// The first process of each database server, which starts the others.
    databases: Vec<(String, u32)>,
}

/// Processor times in microseconds and commits, at one moment or between two.
#[derive(Debug)]
struct Times {
    elapsed_us: u64,
    idle_us: u64,
    /// Number of the chunks that all cores have committed.
    commits: u64,
    parts: Vec<(String, u64)>,
}

/// Runs the scenario with the binary `iris`, and returns the report.
pub(crate) fn cluster(options: &Cluster, iris: &Path) -> Result<Report> {
    let rate = Some(options.load.rate.unwrap_or(RATE));
    let load = Load { program: Some(iris.to_owned()), rate, ..options.load.clone() };
    load::check_body(&load)?;
    let mut server = OwnServer::new(&load, &format!("[worker]\n{}\n", options.worker.join("\n")))?;
    server.processes = Some(format!("--cluster={}", options.cores));
    let directory = server.directory();
    let disk = machine::describe(&directory)["disk"].to_string();
    ensure!(
        !disk.contains("(tmpfs)"),
        "{} is in memory, where a commit costs nothing\n  set TMPDIR to a directory on a disk",
        directory.display()
    );
    let target = Target::start(server)?;
    print_error!("waiting until all vnodes are where they belong");
    let before = status_with_all_cores(iris, &directory, options.cores)?;
    let parts = Parts::find(&directory.join("cluster"), options.cores, target.pid())?;
    let (clock, mut samples) = (Stopwatch::start(), Vec::new());
    let sample = || {
        samples.push(parts.times(clock)?);
        Ok(())
    };
    let measure = if options.batched { load::throughput_of } else { load::latency_of };
    let mut report = measure(&load, &target, sample)?;
    let after = status(iris, &directory)?;
    let used = samples.last().zip(samples.first()).map(|(last, first)| last.since(first));
    put_times(&mut report, &used.context("no processor times")?, &parts);
    report
        .put("scenario", "cluster")
        .put("cores", options.cores)
        .put("worker_settings", json!(options.worker))
        .put("standbys", after["standbys"].clone())
        .put("vnodes_that_changed_owner", changed_vnodes(&before, &after))
        .put("primary_bytes", directory_bytes(&directory.join("cluster").join(DATABASES[0]))?);
    Ok(report)
}

/// Waits until all vnodes are where they belong, and returns the output of `iris admin status --json`.
fn status(iris: &Path, directory: &Path) -> Result<Value> {
    let arguments = ["admin", "status", "--until-settled", "--json", "--dir"];
    let output = Command::new(iris).args(arguments).arg(directory).output()?;
    ensure!(output.status.success(), "`iris admin status`: {}", String::from_utf8_lossy(&output.stderr));
    Ok(serde_json::from_slice(&output.stdout)?)
}

/// Returns [`status`] once all `cores` serve vnodes. The vnodes are also settled while the first core is alone.
fn status_with_all_cores(iris: &Path, directory: &Path, cores: u8) -> Result<Value> {
    let clock = Stopwatch::start();
    loop {
        let status = status(iris, directory)?;
        let serves = |core: &&Value| core["vnodes"].as_u64().is_some_and(|vnodes| vnodes > 0);
        if status["cores"].as_array().into_iter().flatten().filter(serves).count() >= usize::from(cores) {
            return Ok(status);
        }
        ensure!(clock.seconds() < JOIN_SECONDS_MAX, "not all {cores} cores have joined: {}", status["cores"]);
    }
}

/// Returns the number of vnodes with another owner or epoch. It is 0 unless an overloaded core was taken for dead.
fn changed_vnodes(before: &Value, after: &Value) -> usize {
    let vnodes = |status: &Value| status["vnodes"].as_array().cloned().unwrap_or_default();
    vnodes(before).into_iter().zip(vnodes(after)).filter(|(before, after)| before != after).count()
}

/// Adds the processor time of each part to the report: as a share of the whole machine, and per message.
#[allow(clippy::cast_precision_loss)] // far below 2^52
fn put_times(report: &mut Report, used: &Times, parts: &Parts) {
    let processors = std::thread::available_parallelism().map_or(1, usize::from) as u64;
    let whole_us = used.elapsed_us * processors;
    let messages = report.number("acked_per_second").unwrap_or(0.0) * used.elapsed_us as f64 / 1e6;
    let per_message = |us: u64| us as f64 / messages.max(1.0);
    let of = |processes: &[(String, u32)]| -> u64 {
        let is_listed = |name: &String| processes.iter().any(|(listed, _)| listed == name);
        used.parts.iter().filter(|(name, _)| is_listed(name)).map(|(_, us)| us).sum()
    };
    let named_us = used.parts.iter().map(|(_, us)| us).sum::<u64>() + used.idle_us;
    let rest = [("idle".to_owned(), used.idle_us), ("other".to_owned(), whole_us.saturating_sub(named_us))];
    let share = |(name, us): &(String, u64)| (name.clone(), json!(100.0 * *us as f64 / whole_us as f64));
    report
        .put("server_cpu_us_per_message", per_message(of(&parts.nodes)))
        .put("commits_per_message", per_message(used.commits))
        .put("database_cpu_us_per_message", per_message(of(&parts.databases)))
        .put("cpu_percent_of_machine", used.parts.iter().chain(&rest).map(share).collect::<Map<_, _>>());
}

impl Parts {
    /// Reads the ids of the processes from the files that `iris dev --cluster` writes below `directory`.
    fn find(directory: &Path, cores: u8, edge: u32) -> Result<Self> {
        let read = |name: String| -> Result<(String, u32)> {
            let path = directory.join(&name).join("pid");
            let text =
                fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
            Ok((name, text.parse()?))
        };
        let cores: Vec<_> =
            (1..=cores).map(|number| read(format!("core-{number}"))).collect::<Result<_>>()?;
        Ok(Self {
            generator: std::process::id(),
            pages: cores.iter().map(|(_, pid)| pages_of(*pid)).collect::<Result<_>>()?,
            nodes: [("edge".to_owned(), edge)].into_iter().chain(cores).collect(),
            databases: DATABASES.map(str::to_owned).into_iter().map(read).collect::<Result<_>>()?,
        })
    }

    fn times(&self, clock: Stopwatch) -> Result<Times> {
        let mut parts = vec![("generator".to_owned(), process::cpu_us(self.generator)?)];
        for (name, pid) in &self.nodes {
            parts.push((name.clone(), process::cpu_us(*pid).with_context(|| format!("{name} has ended"))?));
        }
        for (name, pid) in &self.databases {
            parts.push((
                name.clone(),
                process::family_cpu_us(*pid).with_context(|| format!("{name} has ended"))?,
            ));
        }
        let mut commits = 0;
        for address in &self.pages {
            commits +=
                statistics_at(*address)?["worker"]["chunks"].as_u64().context("a core counts no chunks")?;
        }
        Ok(Times { elapsed_us: clock.micros(), idle_us: process::idle_us()?, commits, parts })
    }
}

/// Returns the address of a core's administration listener. The system chooses its port, and no file names that.
fn pages_of(pid: u32) -> Result<SocketAddr> {
    let mut addresses = process::listening_ports(pid)?.into_iter().map(|port| ([127, 0, 0, 1], port).into());
    addresses.find(|address| statistics_at(*address).is_ok()).context("a core has no page /stats")
}

impl Times {
    fn since(&self, earlier: &Self) -> Self {
        let pairs = self.parts.iter().zip(&earlier.parts);
        Self {
            elapsed_us: self.elapsed_us - earlier.elapsed_us,
            idle_us: self.idle_us.saturating_sub(earlier.idle_us),
            commits: self.commits.saturating_sub(earlier.commits),
            parts: pairs.map(|((name, now), (_, then))| (name.clone(), now.saturating_sub(*then))).collect(),
        }
    }
}
