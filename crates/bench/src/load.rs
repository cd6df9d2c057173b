//! `iris bench throughput` and `iris bench latency`: measure direct messages between many users.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_client_core::ClientCore;
use iris_stdio::print_error;
use serde_json::{Value, json};

use crate::client_pool::ClientPool;
use crate::floors;
use crate::machine;
use crate::message_tag::MessageTag;
use crate::options::Load;
use crate::process;
use crate::profile::Profile;
use crate::report::Report;
use crate::schedule::Schedule;
use crate::tally::Window;
use crate::target::Target;

const CONNECTIONS: usize = 1_000;
/// Number of messages per second that `latency` sends if the options give no rate.
const RATE: f64 = 10_000.0;
/// Maximum number of unacknowledged messages of a user when messages are sent at a fixed rate. This is the default of
/// the client core.
const OPEN_WINDOW: usize = 256;

/// Rule that decides when a user sends the next message.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Pace {
    /// Each user sends a new message whenever fewer than `window` of its messages are unacknowledged.
    Closed { window: usize },
    /// Messages are sent at a fixed rate, even if earlier ones are late.
    Open { per_second: f64 },
}

/// Measures how many messages per second the server can make durable.
pub(crate) fn throughput(load: &Load) -> Result<Report> {
    check_body(load)?;
    let pace = Pace::Closed { window: load.window.max(1) };
    run(load, &Target::open(load, "")?, "throughput", pace, || Ok(()))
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
    let window = if let Pace::Closed { window } = pace { window } else { OPEN_WINDOW };
    let mut pool = ClientPool::new(target.access(load, window)?, connections, load.body)?;
    pool.log_in(None)?;

    let start_us = pool.clock.micros();
    let mut schedule = None;
    match pace {
        Pace::Closed { window } => pool.keep_sending(window),
        Pace::Open { per_second } => schedule = Some(Schedule::new(per_second, start_us)),
    }
    let from_us = start_us + warm_up_seconds(load.seconds) * 1_000_000;
    let until_us = from_us + load.seconds * 1_000_000;
    pool.traffic.tally.window = Window::new(from_us, until_us)?;
    pool.run("warm-up", from_us, schedule.as_mut())?;
    let cpu_before_us = (process::cpu_us(target.pid())?, process::cpu_us(std::process::id())?);
    let profile = load.profile.then(|| Profile::start(target.pid(), load.seconds)).transpose()?;
    sample()?;
    pool.run("measuring", until_us, schedule.as_mut())?;
    sample()?;
    let server_cpu_us = process::cpu_us(target.pid())? - cpu_before_us.0;
    let generator_cpu_us = process::cpu_us(std::process::id())? - cpu_before_us.1;
    pool.drain()?;

    let mut report = Report::new(scenario);
    let statistics = target.statistics()?;
    put_load(&mut report, load, &pool, &statistics);
    let acked = pool.traffic.tally.window.acked;
    #[allow(clippy::cast_precision_loss)] // far below 2^52
    let per_message = |cpu_us: u64| cpu_us as f64 / acked.max(1) as f64;
    report
        .put("server_cpu_us_per_message", per_message(server_cpu_us))
        .put("generator_cpu_us_per_message", per_message(generator_cpu_us));
    match pace {
        Pace::Closed { window } => report.put("window", window),
        Pace::Open { per_second } => report.put("rate", per_second),
    };
    if let Some(profile) = profile {
        report.put("profile", profile.finish()?);
    }
    report.put("server", statistics);
    let rate = pool.traffic.tally.window.per_second(acked);
    drop(pool);
    put_surroundings(&mut report, target, load, rate, connections)?;
    Ok(report)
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
    let tally = &pool.traffic.tally;
    report
        .put("errors", tally.errors + tally.disconnects)
        .put("lost", pool.traffic.lost())
        .put("duplicated", tally.duplicated)
        .put("reordered", tally.reordered)
        .put("redelivered", tally.redelivered)
        .put("refusals", json!(tally.refusals))
        .put("unanswered", pool.generator.cores().map(ClientCore::unsettled).sum::<usize>());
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

fn warm_up_seconds(seconds: u64) -> u64 {
    (seconds / 10).clamp(2, 10)
}
