//! `iris bench throughput` and `iris bench latency`: measure direct messages between many users.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_stdio::print_error;
use serde_json::{Value, json};

use crate::client_pool::ClientPool;
use crate::floors;
use crate::machine;
use crate::message_tag::MessageTag;
use crate::options::Load;
use crate::profile::Profile;
use crate::report::Report;
use crate::target::Target;
use crate::threads;
use crate::topology::Topology;
use crate::traffic::PEERS;
use crate::workload::{Pace, Phase, ProcessorTime, Workload};

const CONNECTIONS: usize = 1_000;
/// Number of messages per second that `latency` sends if the options give no rate.
const RATE: f64 = 10_000.0;

/// Measures how many messages per second the server can make durable.
pub(crate) fn throughput(load: &Load) -> Result<Report> {
    check_body(load)?;
    throughput_of(load, &Target::open(load, "")?, || Ok(()))
}

/// Runs the scenario `throughput` against `target`. Calls `sample` when the measured period begins, and when it ends.
///
/// # Errors
/// The server or `sample` has failed.
pub fn throughput_of(load: &Load, target: &Target, sample: impl FnMut() -> Result<()>) -> Result<Report> {
    run(load, target, "throughput", Pace::Closed { window: load.window.max(1) }, sample)
}

/// Sends messages at a fixed rate. Measures how long it takes until the server acknowledges them, and until their
/// recipients get them.
pub(crate) fn latency(load: &Load) -> Result<Report> {
    check_body(load)?;
    latency_of(load, &Target::open(load, "")?, || Ok(()))
}

/// Runs the scenario `latency` against `target`. Calls `sample` when the measured period begins, and when it ends.
pub fn latency_of(load: &Load, target: &Target, sample: impl FnMut() -> Result<()>) -> Result<Report> {
    run(load, target, "latency", Pace::Open { per_second: load.rate.unwrap_or(RATE) }, sample)
}

fn run(
    load: &Load,
    target: &Target,
    scenario: &str,
    pace: Pace,
    mut sample: impl FnMut() -> Result<()>,
) -> Result<Report> {
    let connections = load.connections.unwrap_or(CONNECTIONS).max(1);
    let workload = Workload { topology: Topology::ring(connections, PEERS), pace };
    let mut pool = workload.prepare(target.access(load, workload.window())?, load.body)?;
    let mut profile = None;
    let phase = workload.measure(&mut pool, load.seconds, || {
        if load.profile && profile.is_none() {
            profile = Some(Profile::start(target.pid(), load.seconds)?);
        }
        sample()?;
        ProcessorTime::of_process(target.pid())
    })?;

    let mut report = Report::new(scenario);
    let statistics = target.statistics()?;
    put_load(&mut report, load, &pool, &statistics);
    report
        .put("server_cpu_us_per_message", phase.server_us_per_message())
        .put("generator_cpu_us_per_message", phase.generator_us_per_message());
    threads::put(&mut report, std::slice::from_ref(&phase));
    pace.put(&mut report);
    put_by_minute(&mut report, &phase);
    if let Some(profile) = profile {
        report.put("profile", profile.finish()?);
    }
    report.put("server", statistics);
    drop(pool);
    put_surroundings(&mut report, target, load, phase.acked_per_second(), connections)?;
    Ok(report)
}

/// Adds the rate of each minute to the report, if the phase has lasted at least two.
pub(crate) fn put_by_minute(report: &mut Report, phase: &Phase) {
    if let Some(ratio) = phase.last_minute_to_first() {
        let rates: Vec<_> = phase.by_minute.iter().map(|rate| format!("{rate:.0}")).collect();
        report.put("acked_per_second_by_minute", rates.join(" ")).put("last_minute_to_first", ratio);
    }
}

/// Adds the counters of the load generator and the latency of the server's storage to the report.
pub(crate) fn put_load(report: &mut Report, load: &Load, pool: &ClientPool, statistics: &Value) {
    let (tally, connections) = (&pool.traffic.tally, pool.generator.cores().count());
    let window = &tally.window;
    report
        .put("seconds", window.seconds())
        .put("connections", connections)
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("acked_per_second", window.per_second(window.acked))
        .put("delivered_per_second", window.per_second(window.shown))
        .put("send_to_ack_ms", window.send_to_ack.json())
        .put("send_to_receive_ms", window.send_to_receive.json())
        .put("acked", tally.acked)
        .put("delivered", tally.shown);
    put_faults(report, pool);
    put_storage(report, statistics);
}

pub(crate) fn put_faults(report: &mut Report, pool: &ClientPool) {
    pool.faults().add_to(report);
    report.put("refusals", json!(pool.traffic.tally.refusals));
}

/// Copies the storage latency from the server's `statistics` to the report. This is the time from the arrival of a
/// request at its worker until the request's change is durable, over all requests since the server's start.
pub fn put_storage(report: &mut Report, statistics: &Value) {
    let mut figures = statistics.pointer("/worker/storage_write_ms").cloned().unwrap_or(Value::Null);
    if let Value::Object(figures) = &mut figures {
        figures.remove("count");
    }
    report.put("storage_write_ms", figures);
}

/// Adds a description of the machine to the report, and measures how fast the machine itself makes data durable, sends
/// over TCP and encrypts. `rate` (messages per second) and `connections` are for the TCP test. The server has to be
/// idle during this call.
pub(crate) fn put_surroundings(
    report: &mut Report,
    target: &Target,
    load: &Load,
    rate: f64,
    connections: usize,
) -> Result<()> {
    // The parent of the data directory is on the same disk, and test files in it do not mix with the data.
    let disk = target.ready.data_dir.parent().unwrap_or(Path::new("/")).to_owned();
    print_error!("measuring the machine's floors");
    let floors = floors::measure(&disk, load.body, rate, connections).context("the machine's floors")?;
    report.put("floors", floors).put("machine", machine::describe(&disk));
    Ok(())
}

pub fn check_body(load: &Load) -> Result<()> {
    let most = iris_types::limits::BODY_BYTES_MAX;
    if !(MessageTag::BYTES..=most).contains(&load.body) {
        bail!("--body: {} to {most} bytes; the first {0} tell messages apart", MessageTag::BYTES);
    }
    Ok(())
}
