//! `cargo xtask bench backup`: measures how much `iris backup` delays messages, and checks a restore.
//!
//! Users send at a fixed rate, in alternating periods without and with backups. In a period with backups, one follows
//! the other without a pause. The first one goes to an empty directory, so it copies all data.
//!
//! Then the server is killed, its data is removed, and the last backup is restored. The histories must have every
//! message that was acknowledged when this backup began. The clients have to notice the restore, and to go on.

use std::fs;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use iris_bench::clock::Stopwatch;
use iris_bench::generator::Generator;
use iris_bench::progress::Progress;
use iris_bench::report::Report;
use iris_bench::run_seed::{run_name, seed};
use iris_bench::schedule::Schedule;
use iris_bench::tally::Window;
use iris_bench::target::{OwnServer, access, directory_bytes};
use iris_bench::{load, machine};
use iris_client_core::Restored;
use iris_server_files::Ready;
use iris_stdio::print_error;
use iris_types::{DeviceId, UserId};
use serde_json::json;

use crate::chatters::{Chatters, PEERS};
use crate::options::Backup;

const CONNECTIONS: usize = 1_000;
/// Number of messages per second, if the options give no rate.
const RATE: f64 = 10_000.0;
/// Maximum number of unacknowledged messages of a user.
const WINDOW: usize = 256;
/// Time in microseconds for which users send before the first period, and after the last backup.
const MARGIN_US: u64 = 3_000_000;
/// Time in microseconds after which a wait for the clients fails.
const WAIT_US_MAX: u64 = 120_000_000;

/// Runs the scenario and returns the report.
pub(crate) fn backup(options: &Backup) -> Result<Report> {
    let load = &options.load;
    let mut run = Run::new(options)?;
    let mut report = Report::new("backup");
    run.measure(options, &mut report)?;
    run.restore(load.protocol, &mut report)?;
    let tally = &run.chatters.tally;
    report
        .put("seconds", load.seconds)
        .put("connections", run.chatters.names.len())
        .put("rate", run.rate)
        .put("body_bytes", load.body)
        .put("protocol", load.protocol)
        .put("errors", tally.errors)
        .put("refusals", json!(tally.refusals))
        .put("machine", machine::describe(&run.ready.data_dir));
    Ok(report)
}

struct Run {
    clock: Stopwatch,
    program: PathBuf,
    server: OwnServer,
    ready: Ready,
    generator: Generator,
    chatters: Chatters,
    progress: Progress,
    rate: f64,
    /// Number of messages that were acknowledged when the last backup began.
    expected: u64,
}

impl Run {
    fn new(options: &Backup) -> Result<Self> {
        let load = &options.load;
        load::check_body(load)?;
        let connections = load.connections.unwrap_or(CONNECTIONS);
        ensure!(connections > 2 * PEERS, "--connections: more than {}", 2 * PEERS);
        let mut server = OwnServer::new(load, "")?;
        let ready = server.start()?;
        let (clock, seed, run) = (Stopwatch::start(), seed()?, run_name()?);
        let names = (0..connections).map(|number| UserId::new(&format!("bench-{run}-{number}")));
        let chatters = Chatters::new(names.collect::<Result<_, _>>()?, load.body, seed)?;
        let mut generator = Generator::new(access(&ready, load.protocol, WINDOW)?, clock, seed)?;
        for name in &chatters.names {
            let index = generator.add(name.clone(), DeviceId::new("bench")?);
            generator.start(index, Restored::default());
        }
        let (program, rate) = (load.program.clone().context("no server binary")?, load.rate.unwrap_or(RATE));
        let progress = Progress::new(clock);
        let mut run =
            Self { clock, program, server, ready, generator, chatters, progress, rate, expected: 0 };
        run.wait_until("logins", |chatters| chatters.synced() == connections)?;
        Ok(run)
    }

    /// Measures the 99th percentile of the time from a send to its acknowledgement, in each period.
    fn measure(&mut self, options: &Backup, report: &mut Report) -> Result<()> {
        let period_us = options.load.seconds * 1_000_000;
        let (mut without, mut with, mut backups) = (Vec::new(), Vec::new(), 0);
        self.period(MARGIN_US, |_| Ok(false))?;
        for _ in 0..options.pairs {
            if self.backups().exists() {
                fs::remove_dir_all(self.backups())?;
            }
            without.push(self.period(period_us, |_| Ok(false))?);
            let (mut running, until_us) = (None, self.clock.micros() + period_us);
            with.push(self.period(period_us, |run| {
                if has_ended(&mut running)? && run.clock.micros() < until_us {
                    running = Some(run.start_backup()?);
                    backups += 1;
                }
                Ok(running.is_some())
            })?);
            print_error!("p99 in ms without backups: {}; with backups: {}", listed(&without), listed(&with));
        }
        report
            .put("p99_ms_without_backups", listed(&without))
            .put("p99_ms_with_backups", listed(&with))
            .put("median_p99_factor", median(with) / median(without))
            .put("backups", backups)
            .put("backup_bytes", directory_bytes(&self.backups())?)
            .put("disconnects", self.chatters.tally.disconnects);
        Ok(())
    }

    /// Lets users send for `length_us` microseconds, and longer while `is_busy` returns `true`. Waits until all messages
    /// are acknowledged, and returns the 99th percentile of this time in milliseconds.
    fn period(&mut self, length_us: u64, mut is_busy: impl FnMut(&mut Self) -> Result<bool>) -> Result<f64> {
        let from_us = self.clock.micros();
        self.chatters.tally.window = Window::new(from_us, u64::MAX)?;
        let mut schedule = Schedule::new(self.rate, from_us);
        while is_busy(self)? || self.clock.micros() < from_us + length_us {
            let now_us = self.clock.micros();
            while let Some(intended_us) = schedule.due(now_us) {
                let index = self.chatters.anybody();
                self.send(index, intended_us)?;
            }
            self.generator.turn(now_us + schedule.wait_us(now_us), &mut self.chatters)?;
            self.progress.show("measuring", &self.chatters.tally);
        }
        self.wait_until("acknowledgements", |chatters| chatters.unsettled() == 0)?;
        Ok(self.chatters.tally.window.send_to_ack.quantile_ms(0.99))
    }

    fn start_backup(&mut self) -> Result<Child> {
        self.expected = self.chatters.expect_acknowledged();
        let mut command = self.command(&["backup", "--keep", "2", "--to"]);
        command.spawn().context("cannot start `iris backup`")
    }

    /// Replaces the server's data by the last backup, and checks the histories and the clients.
    fn restore(&mut self, protocol: u8, report: &mut Report) -> Result<()> {
        // The backup lacks these messages, so the clients are ahead of the restored server.
        self.period(MARGIN_US, |_| Ok(false))?;
        self.server.kill()?;
        self.wait_until("disconnections", |chatters| chatters.synced() == 0)?;
        fs::remove_dir_all(&self.ready.data_dir)?;
        let clock = Stopwatch::start();
        ensure!(self.command(&["restore"]).status()?.success(), "`iris restore` failed");
        self.ready = self.server.start()?;
        let seconds = clock.seconds();
        self.generator.server_is_back(access(&self.ready, protocol, WINDOW)?.endpoint);
        let users = self.chatters.names.len();
        self.wait_until("logins after the restore", |chatters| chatters.synced() == users)?;
        self.read_histories()?;
        let (acked, shown) = (self.chatters.tally.acked, self.chatters.tally.shown);
        for index in 0..users {
            self.send(index, self.clock.micros())?;
        }
        self.wait_until("a new message of each user", |chatters| {
            chatters.tally.acked >= acked + users as u64 && chatters.tally.shown >= shown + users as u64
        })?;
        let restored = json!({
            "seconds_until_ready": seconds,
            "acked_when_the_backup_began": self.expected,
            "found_in_histories": self.chatters.found,
            "clients_that_noticed": self.chatters.told_of_restore(),
        });
        report.put("restore", restored).put("lost", self.expected.saturating_sub(self.chatters.found));
        report.put("violations", users - self.chatters.told_of_restore());
        Ok(())
    }

    fn read_histories(&mut self) -> Result<()> {
        for peer in 0..PEERS {
            for index in 0..self.chatters.names.len() {
                self.chatters.read_history(index, peer, self.generator.core(index).context("no client")?)?;
                self.generator.touch(index);
            }
            self.wait_until("histories", |chatters| chatters.reading() == 0)?;
        }
        Ok(())
    }

    fn send(&mut self, index: usize, intended_us: u64) -> Result<()> {
        let now = self.generator.now();
        self.chatters.send(index, self.generator.core(index).context("no client")?, intended_us, now);
        self.generator.touch(index);
        Ok(())
    }

    fn wait_until(&mut self, what: &str, is_done: impl Fn(&Chatters) -> bool) -> Result<()> {
        let until_us = self.clock.micros() + WAIT_US_MAX;
        while !is_done(&self.chatters) {
            if self.clock.micros() > until_us {
                bail!("waited in vain for {what}:\n{}", self.server.log_tail());
            }
            self.generator.turn(self.clock.micros() + 20_000, &mut self.chatters)?;
            self.progress.show_line(|| format!("waiting for {what}"));
        }
        Ok(())
    }

    /// Returns a command of `iris` for this server. The directory of the backups follows the arguments.
    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(&self.program);
        command.args(arguments).arg(self.backups()).arg("--dir").arg(self.server.directory());
        command.stdout(Stdio::null());
        command
    }

    fn backups(&self) -> PathBuf {
        self.server.directory().with_file_name("backups")
    }
}

/// Returns `true` if no `iris backup` is running any more, and an error if the last one has failed.
pub(crate) fn has_ended(running: &mut Option<Child>) -> Result<bool> {
    if let Some(status) = running.as_mut().map(Child::try_wait).transpose()?.flatten() {
        ensure!(status.success(), "`iris backup` failed");
        *running = None;
    }
    Ok(running.is_none())
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}

fn listed(values: &[f64]) -> String {
    values.iter().map(|value| format!("{value:.2}")).collect::<Vec<_>>().join(" ")
}
