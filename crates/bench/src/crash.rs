//! `iris bench crash`: kills a server again and again under load, even while it starts.
//!
//! Clients are killed, too. All received frames are recorded before the clients remove duplicates. At the end new
//! devices read every inbox from the start and all histories. Then `iris-checkers` verifies the recording.

use std::collections::BTreeMap;
use std::fs;

use anyhow::{Context, Result, bail};
use iris_checkers::{Invariant, Message, Observation, ServerFact, Violation};
use iris_client_core::{ClientCore, Restored};
use iris_server_files::Ready;
use iris_stdio::print_error;
use iris_types::{Body, BodyKind, DeviceId, UserId};
use serde_json::Value;

use crate::clock::Stopwatch;
use crate::generator::Generator;
use crate::message_tag::MessageTag;
use crate::options::Load;
use crate::progress::Progress;
use crate::recorder::Recorder;
use crate::report::Report;
use crate::run_seed::{run_name, seed};
use crate::schedule::Schedule;
use crate::tally::Latency;
use crate::target::{self, OwnServer};
use crate::{load, machine};

const CONNECTIONS: usize = 40;
/// Number of messages per second from all users together, if the options give no rate.
const RATE: f64 = 1_000.0;
const WINDOW: usize = 64;
/// Settings of the server with small limits, so that it constantly creates segments and runs, merges runs, and evicts
/// data from memory.
const OVERRIDES: &str = "\
event_loops = 2
segment_bytes = 131072
[worker]
workers = 2
vnodes = 8
flush_bytes = 8192
flush_interval_ms = 100
log_tail_bytes = 524288
state_cache_bytes = 65536
block_cache_bytes = 262144
index_cache_bytes = 0
";
/// Time between two kills in milliseconds. It is random within this range.
const KILL_AFTER_MS: std::ops::Range<u64> = 150..1_500;
/// Maximum time in microseconds for a start of the server, and for the deliveries at the end.
const WAIT_US_MAX: u64 = 60_000_000;
/// Maximum average duration of the test per kill, in seconds.
const SECONDS_PER_KILL_MAX: f64 = 5.0;
/// Interval, in messages, at which a message is chosen to be sent a second time at the end of the test, with the same
/// id.
const REPEATED: u64 = 50;
const REPEATS_MAX: usize = 2_000;
/// Maximum number of violations of invariants that are printed.
const SHOWN: usize = 20;

/// Kills the server `kills` times. Then checks that no message is lost, duplicated or out of order,
/// and publishes the report.
///
/// # Errors
/// The scenario failed, a guarantee was broken, or the run proves nothing.
pub fn run(load: &Load, kills: u64) -> Result<()> {
    load::check_body(load)?;
    let mut run = Run::start(load)?;
    if kills > 0 {
        run.run_until_files_change()?;
    }
    while run.counters.kills < kills {
        run.run_for_a_while()?;
        run.kill_under_load()?;
        run.restart_some_senders();
        run.restart_server(kills)?;
    }
    run.finish_delivery()?;
    run.read_back()?;
    run.repeat_some()?;
    run.wait_until("the last receipts", |run| run.recorder.have_readers_caught_up())?;
    let report = run.report(load)?;
    report.publish(load.json.as_deref())?;
    shortfall(&report).map_or(Ok(()), |shortfall| bail!(shortfall))
}

/// Counters of the kills, and of the server's work between them.
#[derive(Clone, Copy, Debug, Default)]
struct CrashCounters {
    kills: u64,
    kills_in_recovery: u64,
    sender_restarts: u64,
    rolls: u64,
    runs: u64,
    merges: u64,
}

struct Run {
    clock: Stopwatch,
    server: OwnServer,
    ready: Ready,
    generator: Generator,
    recorder: Recorder,
    schedule: Schedule,
    progress: Progress,
    random: fastrand::Rng,
    users: Vec<UserId>,
    filling: Vec<u8>,
    numbers: BTreeMap<(usize, usize), u32>,
    counters: CrashCounters,
    /// Greatest segment number of each log, from which the number of new segments is counted.
    logs: BTreeMap<String, u64>,
    starts: Latency,
    sending: bool,
    /// Messages to send again at the end, each with the index of its sender, its receiver and its body.
    samples: Vec<(usize, Message, UserId, Body)>,
    protocol: u8,
}

impl Run {
    fn start(load: &Load) -> Result<Self> {
        let seed = seed()?;
        let (clock, run) = (Stopwatch::start(), run_name()?);
        let mut server = OwnServer::new(load, OVERRIDES)?;
        let ready = server.start()?;
        let access = target::access(&ready, load.protocol, WINDOW)?;
        let mut generator = Generator::new(access, clock, seed)?;
        let mut recorder = Recorder::new(clock);
        recorder.server(ServerFact::Started);
        recorder.server(ServerFact::Ready);
        let device = DeviceId::new("bench")?;
        let users = (0..load.connections.unwrap_or(CONNECTIONS).max(2))
            .map(|number| UserId::new(&format!("bench-{run}-{number}")))
            .collect::<Result<Vec<_>, _>>()?;
        for user in &users {
            recorder.add(user, &device);
            let index = generator.add(user.clone(), device.clone());
            generator.start(index, Restored::default());
        }
        let rate = load.rate.unwrap_or(RATE);
        Ok(Self {
            clock,
            server,
            ready,
            generator,
            recorder,
            schedule: Schedule::new(rate, clock.micros()),
            progress: Progress::new(clock),
            random: fastrand::Rng::with_seed(seed),
            users,
            filling: vec![b'.'; load.body],
            numbers: BTreeMap::new(),
            counters: CrashCounters::default(),
            logs: BTreeMap::new(),
            starts: Latency::new()?,
            sending: true,
            samples: Vec::new(),
            protocol: load.protocol,
        })
    }

    /// Lets the server work under load until it has begun a new log segment and merged runs. Otherwise a few early
    /// kills, or a slow machine, could end the test before the server has done either.
    fn run_until_files_change(&mut self) -> Result<()> {
        while self.clock.micros() < WAIT_US_MAX {
            self.run_for_a_while()?;
            self.count_segments()?;
            if self.counters.rolls > 0 && self.worker_counter("merges")? > 0 {
                break;
            }
        }
        Ok(())
    }

    /// Lets the server work under load for a random time.
    fn run_for_a_while(&mut self) -> Result<()> {
        let until_us = self.clock.micros() + self.random.u64(KILL_AFTER_MS) * 1_000;
        while self.clock.micros() < until_us {
            self.turn(until_us - self.clock.micros())?;
            self.server_must_run()?;
        }
        Ok(())
    }

    fn kill_under_load(&mut self) -> Result<()> {
        self.counters.runs += self.worker_counter("runs")?;
        self.counters.merges += self.worker_counter("merges")?;
        self.count_segments()?;
        self.kill()
    }

    /// Returns a counter of the workers, which begins at zero with each start of the server.
    fn worker_counter(&self, name: &str) -> Result<u64> {
        let statistics = target::statistics(&self.ready)?;
        Ok(statistics.pointer(&format!("/worker/{name}")).and_then(Value::as_u64).unwrap_or(0))
    }

    fn kill(&mut self) -> Result<()> {
        self.server.kill()?;
        self.counters.kills += 1;
        self.recorder.server(ServerFact::Killed);
        Ok(())
    }

    /// Starts the server again. As long as there are kills left, kills about half of the starts before the server is
    /// ready, and each of them until one such kill has succeeded.
    fn restart_server(&mut self, kills: u64) -> Result<()> {
        loop {
            self.recorder.server(ServerFact::Started);
            self.server.launch()?;
            let launched_us = self.clock.micros();
            let is_needed = self.counters.kills_in_recovery == 0;
            let dies = self.counters.kills < kills && (is_needed || self.random.bool());
            let killed_at_us = dies.then(|| launched_us + self.moment_of_a_start());
            loop {
                self.turn(1_000)?;
                self.server_must_run()?;
                if let Some(ready) = self.server.ready() {
                    self.starts.record_us(self.clock.micros() - launched_us);
                    return self.serve_again(ready);
                }
                if killed_at_us.is_some_and(|at| at <= self.clock.micros()) {
                    self.kill()?;
                    self.counters.kills_in_recovery += 1;
                    break;
                }
                if self.clock.micros() - launched_us > WAIT_US_MAX {
                    bail!("the server does not come back:\n{}", self.server.log_tail());
                }
            }
        }
    }

    fn serve_again(&mut self, ready: Ready) -> Result<()> {
        self.recorder.server(ServerFact::Ready);
        let access = target::access(&ready, self.protocol, WINDOW)?;
        self.generator.server_is_back(access.endpoint);
        self.ready = ready;
        Ok(())
    }

    /// Returns a random time, in microseconds after a start, at which most starts are not finished yet.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    fn moment_of_a_start(&mut self) -> u64 {
        let usual_us =
            if self.starts.count() == 0 { 50_000 } else { (self.starts.quantile_ms(0.5) * 1_000.0) as u64 };
        self.random.u64(..usual_us.max(1))
    }

    fn restart_some_senders(&mut self) {
        for _ in 0..self.random.u64(0..=3) {
            let index = self.random.usize(..self.users.len());
            self.generator.kill(index, &mut self.recorder);
            let restored = self.recorder.restart(index);
            self.generator.start(index, restored);
            self.counters.sender_restarts += 1;
        }
    }

    fn server_must_run(&mut self) -> Result<()> {
        if let Some(status) = self.server.ended()? {
            bail!("the server ended by itself ({status}):\n{}", self.server.log_tail());
        }
        Ok(())
    }

    /// Counts the new log segments.
    fn count_segments(&mut self) -> Result<()> {
        for entry in fs::read_dir(self.ready.data_dir.join("logs")).context("no logs")? {
            let name = entry?.file_name();
            let parts = name.to_str().and_then(|name| name.strip_suffix(".seg")?.rsplit_once('-'));
            let Some((log, number)) = parts.filter(|(log, _)| *log != "spare") else { continue };
            let Ok(number) = u64::from_str_radix(number, 16) else { continue };
            let known = self.logs.entry(log.to_owned()).or_default();
            *known = (*known).max(number);
        }
        self.counters.rolls = self.logs.values().map(|last| last.saturating_sub(1)).sum();
        Ok(())
    }

    fn turn(&mut self, wait_us: u64) -> Result<()> {
        let now_us = self.clock.micros();
        let mut wait_us = wait_us.min(50_000);
        if self.sending {
            while let Some(intended_us) = self.schedule.due(now_us) {
                self.send(intended_us);
            }
            wait_us = wait_us.min(self.schedule.wait_us(now_us));
        }
        self.generator.turn(now_us + wait_us, &mut self.recorder)?;
        let (counters, tally) = (self.counters, self.recorder.tally);
        self.progress.show_line(|| {
            format!(
                "kills {} ({} in recovery)  sender restarts {}  rolls {}  runs {}  merges {}  acked {} of {}  shown {}",
                counters.kills,
                counters.kills_in_recovery,
                counters.sender_restarts,
                counters.rolls,
                counters.runs,
                counters.merges,
                tally.acked,
                tally.attempted,
                tally.shown
            )
        });
        Ok(())
    }

    /// Sends a message from a random user to another random user.
    fn send(&mut self, intended_us: u64) {
        let from = self.random.usize(..self.users.len());
        let to = (from + self.random.usize(1..self.users.len())) % self.users.len();
        let number = self.numbers.entry((from, to)).or_default();
        let sender = u32::try_from(from).unwrap_or(u32::MAX);
        let tag = MessageTag { intended_us, sender, number: *number };
        let (Some(to_user), Some(body)) = (self.users.get(to).cloned(), tag.body(&self.filling)) else {
            return;
        };
        let now = self.generator.now();
        let Some(core) = self.generator.core(from) else { return };
        let Some(message) = self.recorder.send(from, core, &to_user, &body, now) else { return };
        *number += 1;
        self.generator.touch(from);
        if self.recorder.tally.attempted.is_multiple_of(REPEATED) && self.samples.len() < REPEATS_MAX {
            self.samples.push((from, message, to_user, body));
        }
    }

    /// Stops sending messages, and waits until all messages are delivered.
    fn finish_delivery(&mut self) -> Result<()> {
        self.sending = false;
        self.recorder.observe(Observation::Healed { bound_ms: WAIT_US_MAX / 1_000 });
        let users = self.users.len();
        self.wait_until("the rest", |run| {
            let tally = &run.recorder.tally;
            tally.synced == users && run.generator.cores().all(ClientCore::is_idle) && tally.is_delivered()
        })?;
        self.recorder.observe(Observation::Converged);
        for index in 0..users {
            let left = self.generator.core(index).map_or(0, |core| core.unsettled());
            self.recorder.observe(Observation::OutboxLeft { count: left as u64 });
            self.recorder.inbox_complete(index);
        }
        let tally = self.recorder.tally;
        self.recorder.observe(Observation::Counted {
            attempted: tally.attempted,
            acked: tally.acked,
            refused: tally.refused,
            indeterminate: tally.attempted - tally.acked - tally.refused,
        });
        Ok(())
    }

    /// Logs in a new device of each user, and lets it read the whole inbox, the list of conversations and all
    /// histories.
    fn read_back(&mut self) -> Result<()> {
        let name = DeviceId::new("fresh")?;
        for user in self.users.clone() {
            self.recorder.add_reader(&user, &name);
            let index = self.generator.add(user, name.clone());
            self.generator.start(index, Restored::default());
        }
        self.wait_until("reading everything back", |run| run.recorder.has_read_all())?;
        (self.users.len()..self.recorder.devices()).for_each(|index| self.recorder.inbox_complete(index));
        Ok(())
    }

    /// Sends some messages again with the same ids. The server must recognise them. Every second one has a different
    /// body, and the server must refuse it.
    fn repeat_some(&mut self) -> Result<()> {
        for (number, (from, message, to, body)) in std::mem::take(&mut self.samples).into_iter().enumerate() {
            let body = if number % 2 == 0 { body } else { Body::new(BodyKind(3), body.bytes().clone())? };
            // The messages are sent from another device of the same user, because message ids are unique per user and
            // not per device.
            let index = self.users.len() + from;
            let now = self.generator.now();
            if let Some(core) = self.generator.core(index) {
                self.recorder.repeat(index, core, (message, &to, &body), now);
                self.generator.touch(index);
            }
        }
        self.wait_until("repeats", |run| run.generator.cores().all(ClientCore::is_idle))
    }

    fn wait_until(&mut self, what: &str, mut done: impl FnMut(&Self) -> bool) -> Result<()> {
        let mut moved = (0, self.clock.micros());
        while !done(self) {
            self.turn(10_000)?;
            self.server_must_run()?;
            let records = self.recorder.history.records.len();
            if records != moved.0 {
                moved = (records, self.clock.micros());
            }
            if self.clock.micros() - moved.1 > WAIT_US_MAX {
                // The missing messages do not cause an error here, because the checkers report them.
                print_error!("{what}: nothing moved for {} s", WAIT_US_MAX / 1_000_000);
                return Ok(());
            }
        }
        Ok(())
    }

    /// Prints the violations with the records that prove them. If there are any, keeps the recording and the server's
    /// files.
    fn show(&mut self, violations: &[Violation]) -> Result<()> {
        let records = &self.recorder.history.records;
        for violation in violations.iter().take(SHOWN) {
            print_error!("{violation}");
            for (number, record) in violation.records.iter().filter_map(|at| Some((at, records.get(*at)?))) {
                print_error!("    {number}: {record:?}");
            }
        }
        if !violations.is_empty() {
            let folder = self.server.keep();
            let path = folder.join("history.jsonl");
            let mut file = std::io::BufWriter::new(fs::File::create(&path)?);
            iris_checkers::json::write(&self.recorder.history, &mut file)?;
            print_error!("kept: {} and the server's files beside it", path.display());
        }
        Ok(())
    }

    fn report(mut self, load: &Load) -> Result<Report> {
        let seconds = self.clock.seconds();
        print_error!("checking {} records", self.recorder.history.records.len());
        let violations = iris_checkers::check_all(&self.recorder.history);
        self.show(&violations)?;
        let (counters, tally) = (self.counters, self.recorder.tally);
        let of = |which: &[Invariant]| count(&violations, which);
        let mut report = Report::new("crash");
        report
            .put("seconds", seconds)
            .put("connections", self.users.len())
            .put("body_bytes", load.body)
            .put("protocol", load.protocol)
            .put("kills", counters.kills)
            .put("kills_in_recovery", counters.kills_in_recovery)
            .put("sender_restarts", counters.sender_restarts)
            .put("rolls", counters.rolls)
            .put("runs", counters.runs)
            .put("merges", counters.merges)
            .put("start_ms", self.starts.json())
            .put("seconds_per_kill", seconds_per_kill(seconds, counters.kills))
            .put("attempted", tally.attempted)
            .put("acked", tally.acked)
            .put("delivered", tally.shown)
            .put("errors", tally.refused)
            .put("lost", of(&[Invariant::AckedLoss, Invariant::SyncFromZero, Invariant::Density]))
            .put("duplicated", of(&[Invariant::DoubleShown, Invariant::Dedup, Invariant::Divergence]))
            .put("reordered", of(&[Invariant::CommonOrder, Invariant::SenderOrder, Invariant::RealTimeOrder]))
            .put("violations", violations.len())
            .put("records", self.recorder.history.records.len())
            .put("machine", machine::describe(self.server.directory().as_path()));
        Ok(report)
    }
}

/// Returns a reason for which the test proves nothing, for example that no runs were merged. Returns `None` if it is
/// conclusive.
fn shortfall(report: &Report) -> Option<String> {
    let slow = report.number("seconds_per_kill").filter(|seconds| *seconds > SECONDS_PER_KILL_MAX);
    if let Some(seconds) = slow {
        return Some(format!("{seconds:.1} s per kill, allowed are {SECONDS_PER_KILL_MAX}"));
    }
    let missing = ["kills", "kills_in_recovery", "rolls", "runs", "merges", "acked"]
        .into_iter()
        .find(|key| report.count(key) == 0);
    missing.map(|key| format!("{key}: 0, so the run proves nothing about them"))
}

#[allow(clippy::cast_precision_loss)] // far below 2^52
fn seconds_per_kill(seconds: f64, kills: u64) -> f64 {
    seconds / kills.max(1) as f64
}

fn count(violations: &[Violation], which: &[Invariant]) -> usize {
    violations.iter().filter(|violation| which.contains(&violation.invariant)).count()
}
