//! `iris bench fill`: fills a server with many users and messages, and measures its disk space and memory.
//!
//! With `--spawn` it also measures how long the server takes to start after a kill at full load and after a stop. Then
//! it measures a load that needs old data, which is neither in the server's memory nor in that of the system. Last,
//! it compares the throughput of the full server with that of an empty one.

mod restart;

use std::fs;

use anyhow::{Context, Result, bail, ensure};
use iris_client_core::Restored;
use iris_types::{Cursor, DeviceId, UserId};
use serde_json::json;

use crate::clock::Stopwatch;
use crate::filler::{Filler, Recipients};
use crate::generator::Generator;
use crate::options::Load;
use crate::progress::Progress;
use crate::report::Report;
use crate::run_seed::{run_name, seed};
use crate::target::{Target, directory_bytes};
use crate::{load, machine, process};

/// Maximum number of unacknowledged messages of all senders together.
const IN_FLIGHT: usize = 100_000;
/// Number of messages per second after the restart, if the options give no rate. They go to random users.
const RATE: f64 = 10_000.0;
/// Number of equal parts of the messages, for each of which the throughput is reported.
const PARTS: u64 = 10;
const LOGINS_AT_ONCE: usize = 128;
/// Time in microseconds without progress after which the scenario fails.
const WAIT_US_MAX: u64 = 60_000_000;

/// Options of the scenario.
#[derive(Clone, Debug)]
pub struct Fill {
    pub load: Load,
    /// Number of users who send.
    pub senders: u32,
    /// Number of receivers, who never log in.
    pub recipients: u32,
    pub messages: u64,
    /// Number of comparisons between the full server and an empty one.
    pub pairs: usize,
    /// Rate after the restart, as a share of that in the last part of the fill. It replaces the rate of `load`.
    pub rate_share: Option<f64>,
}

/// Fills the server and returns the report.
///
/// # Errors
/// The options are not valid, or the server has failed or stopped answering.
pub fn fill(options: &Fill) -> Result<Report> {
    let load = &options.load;
    load::check_body(load)?;
    if options.recipients == 0 || options.senders == 0 {
        bail!("--senders and --recipients: at least 1");
    }
    let (target, name) = (Target::open(load, "")?, run_name()?);
    let mut run = Run::new(options, target, name.clone(), &[])?;
    let mut report = Report::new("fill");
    let sustained_rate = run.fill(options.messages, &mut report)?;
    if load.spawn {
        run.restart(&mut report)?;
        let rate = options.rate_share.map(|share| share * sustained_rate).or(load.rate).unwrap_or(RATE);
        run.measure_after_restart(load, rate, &mut report)?;
    }
    let tally = &run.filler.tally;
    report
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("recipients", options.recipients)
        .put("errors", tally.errors + tally.disconnects)
        .put("duplicated", run.filler.forgotten)
        .put("refusals", json!(tally.refusals))
        .put("machine", machine::describe(&run.target.ready.data_dir));
    if load.spawn && options.pairs > 0 {
        compare_with_empty(options, run.into_stopped_server()?, &name, &mut report)?;
    }
    Ok(report)
}

/// A server that is stopped, and the cursors that the devices of its senders have stored.
struct StoppedServer {
    target: Target,
    cursors: Vec<Cursor>,
}

/// Sends the same load in turns to a new server and to the stopped server `full`, whose users have `name` in their names.
/// The speed of a machine can change by a third while a server is filled, so only neighbouring runs are compared. With
/// an even number of pairs, the median is the lower of the two middle ratios.
fn compare_with_empty(
    options: &Fill,
    mut full: StoppedServer,
    name: &str,
    report: &mut Report,
) -> Result<()> {
    let measure = |target, cursors: &[Cursor]| -> Result<(f64, StoppedServer)> {
        let mut run = Run::new(options, target, name.to_owned(), cursors)?;
        let rate = run.throughput(options.messages / PARTS)?;
        Ok((rate, run.into_stopped_server()?))
    };
    let (mut pairs, mut ratios) = (Vec::new(), Vec::new());
    for _ in 0..options.pairs {
        let (on_empty, _) = measure(Target::open(&options.load, "")?, &[])?;
        full.target.ready = full.target.own().context("not our own server")?.start()?;
        let on_full;
        (on_full, full) = measure(full.target, &full.cursors)?;
        pairs.push(format!("{on_empty:.0}/{on_full:.0}"));
        ratios.push(on_full / on_empty);
    }
    ratios.sort_by(f64::total_cmp);
    report
        .put("acked_per_second_empty_and_full", pairs.join(" "))
        .put("full_to_empty_median", ratios.get((ratios.len() - 1) / 2).copied());
    Ok(())
}

struct Run {
    clock: Stopwatch,
    target: Target,
    generator: Generator,
    filler: Filler,
    progress: Progress,
    names: Vec<UserId>,
    random: fastrand::Rng,
}

/// Figures of one of the [`PARTS`] of a fill.
struct Part {
    acked_per_second: f64,
    server_cpu_us_per_message: f64,
}

impl Run {
    /// Logs in all senders, whose devices continue at `cursors`. `run` is a part of the names of all users.
    fn new(options: &Fill, target: Target, run: String, cursors: &[Cursor]) -> Result<Self> {
        let load = &options.load;
        let (clock, seed) = (Stopwatch::start(), seed()?);
        let senders = usize::try_from(options.senders)?;
        let names = (0..senders)
            .map(|number| UserId::new(&format!("bench-{run}-{number}")))
            .collect::<Result<Vec<_>, _>>()?;
        let recipients = Recipients { run, count: options.recipients };
        let window = (IN_FLIGHT / senders).clamp(1, load.window.max(1));
        let generator = Generator::new(target.access(load, window)?, clock, seed)?;
        let mut filler = Filler::new(clock, seed, recipients, senders, load.body)?;
        filler.window = window;
        filler.cursors.iter_mut().zip(cursors).for_each(|(stored, cursor)| *stored = *cursor);
        let (progress, random) = (Progress::new(clock), fastrand::Rng::with_seed(seed));
        let mut run = Self { clock, target, generator, filler, progress, names, random };
        run.log_in(senders)?;
        Ok(run)
    }

    /// Returns the messages per second of the last part.
    fn fill(&mut self, messages: u64, report: &mut Report) -> Result<f64> {
        let cpu_before_us = process::cpu_us(self.target.pid())?;
        let stored_before = self.stored_bytes()?;
        let from_us = self.clock.micros();
        self.filler.quota = messages;
        (0..self.names.len()).for_each(|index| self.generator.touch(index));
        let parts = self.fill_in_parts(messages)?;
        let rates: Vec<f64> = parts.iter().map(|part| part.acked_per_second).collect();
        let costs: Vec<_> =
            parts.iter().map(|part| format!("{:.1}", part.server_cpu_us_per_message)).collect();
        self.wait_for_answers()?;
        #[allow(clippy::cast_precision_loss)] // far below 2^52
        let (seconds, acked) = ((self.clock.micros() - from_us) as f64 / 1e6, self.filler.tally.acked as f64);
        #[allow(clippy::cast_precision_loss)] // far below 2^52
        let cpu_us = (process::cpu_us(self.target.pid())? - cpu_before_us) as f64;
        let statistics = self.target.statistics()?;
        let run_bytes = statistics.pointer("/worker/run_bytes").and_then(serde_json::Value::as_f64);
        let stored =
            self.stored_bytes()?.zip(stored_before).map(|(after, before)| after.saturating_sub(before));
        report
            .put("seconds", seconds)
            .put("connections", self.names.len())
            .put("acked", self.filler.tally.acked)
            .put("acked_per_second", acked / seconds)
            .put(
                "acked_per_second_by_tenth",
                rates.iter().map(|rate| format!("{rate:.0}")).collect::<Vec<_>>().join(" "),
            )
            .put("last_tenth_to_first", rates.last().zip(rates.first()).map(|(last, first)| last / first))
            .put("server_cpu_us_per_message", cpu_us / acked.max(1.0))
            .put("server_cpu_us_per_message_by_tenth", costs.join(" "))
            .put("run_bytes_written_per_message", run_bytes.map(|bytes| bytes / acked.max(1.0)))
            .put("stored_bytes_per_message", stored.map(|bytes| bytes as f64 / acked.max(1.0)))
            .put("lost", messages - self.filler.tally.acked)
            .put("filled", self.disk_and_memory()?)
            .put("server", statistics.clone());
        load::put_storage(report, &statistics);
        rates.last().copied().context("the fill has no parts")
    }

    /// Waits until `messages` are acknowledged. Returns the figures of each of [`PARTS`] parts.
    fn fill_in_parts(&mut self, messages: u64) -> Result<Vec<Part>> {
        let mut parts = Vec::new();
        for part in 1..=PARTS {
            let (clock, before) = (Stopwatch::start(), self.filler.tally.acked);
            let cpu_before_us = process::cpu_us(self.target.pid())?;
            self.wait_until(
                "filling",
                |filler| filler.tally.acked + filler.tally.errors >= messages * part / PARTS,
                |filler| format!("{} of {messages} acknowledged", filler.tally.acked),
            )?;
            let acked = (self.filler.tally.acked - before) as f64;
            let cpu_us = (process::cpu_us(self.target.pid())? - cpu_before_us) as f64;
            parts.push(Part {
                acked_per_second: acked / clock.seconds(),
                server_cpu_us_per_message: cpu_us / acked.max(1.0),
            });
        }
        Ok(parts)
    }

    /// Sends `messages` at full load, and returns the messages per second. Fails if one is not acknowledged.
    fn throughput(&mut self, messages: u64) -> Result<f64> {
        let clock = Stopwatch::start();
        self.filler.quota = messages;
        (0..self.names.len()).for_each(|index| self.generator.touch(index));
        self.fill_in_parts(messages)?;
        let acked = self.filler.tally.acked;
        ensure!(acked == messages, "only {acked} of {messages} messages were acknowledged");
        #[allow(clippy::cast_precision_loss)] // far below 2^52
        Ok(acked as f64 / clock.seconds())
    }

    /// Closes all connections, and stops the server.
    fn into_stopped_server(self) -> Result<StoppedServer> {
        let Self { mut target, generator, filler, .. } = self;
        drop(generator);
        target.own().context("not our own server")?.stop()?;
        Ok(StoppedServer { target, cursors: filler.cursors })
    }

    fn wait_for_answers(&mut self) -> Result<()> {
        self.wait_until("waiting for answers", Filler::is_answered, |_| "waiting for answers".to_owned())
    }

    /// Logs in the first `senders` users. Their devices continue at their stored cursors.
    fn log_in(&mut self, senders: usize) -> Result<()> {
        let device = DeviceId::new("bench")?;
        let mut started = 0;
        while self.filler.synced < senders {
            while started < senders && started - self.filler.synced.min(started) < LOGINS_AT_ONCE {
                let Some(name) = self.names.get(started) else { break };
                let index = self.generator.add(name.clone(), device.clone());
                let cursor = self.filler.cursors.get(index).copied().unwrap_or_default();
                self.generator.start(index, Restored { cursor, ..Restored::default() });
                started += 1;
            }
            self.turn(20_000)?;
            let synced = self.filler.synced;
            self.progress.show_line(|| format!("logged in {synced} of {senders}"));
        }
        Ok(())
    }

    fn wait_until(
        &mut self,
        what: &str,
        done: impl Fn(&Filler) -> bool,
        line: impl Fn(&Filler) -> String,
    ) -> Result<()> {
        let mut moved = (0, self.clock.micros());
        // The condition is checked only every 20 ms, because it has to look at every sender.
        while !done(&self.filler) {
            let tick_us = self.clock.micros() + 20_000;
            while self.clock.micros() < tick_us {
                self.turn(20_000)?;
            }
            let filler = &self.filler;
            self.progress.show_line(|| line(filler));
            let progress = filler.tally.acked + filler.pages.count();
            if progress != moved.0 {
                moved = (progress, self.clock.micros());
            }
            if self.clock.micros() - moved.1 > WAIT_US_MAX {
                bail!(
                    "{what}: nothing moved for {} s ({} errors)",
                    WAIT_US_MAX / 1_000_000,
                    filler.tally.errors
                );
            }
        }
        Ok(())
    }

    fn turn(&mut self, wait_us: u64) -> Result<()> {
        self.generator.turn(self.clock.micros() + wait_us, &mut self.filler)
    }

    /// Returns the bytes of the run files, and of the rows that are not flushed to them yet. The log does not count,
    /// because it does not grow with the data. Returns `None` if the data are in a database.
    fn stored_bytes(&self) -> Result<Option<u64>> {
        let statistics = self.target.statistics()?;
        if statistics["store"].is_null() {
            return Ok(None);
        }
        let unflushed = statistics["worker"]["dirty_bytes"].as_u64().unwrap_or(0);
        Ok(Some(directory_bytes(&self.target.ready.data_dir.join("runs"))? + unflushed))
    }

    fn disk_and_memory(&self) -> Result<serde_json::Value> {
        let data = &self.target.ready.data_dir;
        Ok(json!({
            "log_bytes": directory_bytes(&data.join("logs"))?,
            "data_bytes": directory_bytes(data)?,
            "server_resident_bytes": process::resident_bytes(self.target.pid())?,
            "server_resident_bytes_max": resident_bytes_max(self.target.pid())?,
        }))
    }
}

/// Returns the greatest resident memory that a process has had since its start, in bytes.
fn resident_bytes_max(pid: u32) -> Result<u64> {
    let status = fs::read_to_string(format!("/proc/{pid}/status"))?;
    Ok(process::kilobytes(&status, "VmHWM:").context("a strange status file")? * 1_024)
}
