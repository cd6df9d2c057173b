//! `cargo xtask bench soak`: tests that a server's memory and latency do not grow while the same users chat for hours.
//!
//! The users chat, type and reconnect, and the server is backed up. At the end the last quarter of the run is compared
//! with the second one, and `iris-checkers` verifies all that the clients have seen.

mod files;
mod population;
mod samples;
mod timings;

use std::fs;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context, Result, anyhow, bail, ensure};
use iris_bench::clock::Stopwatch;
use iris_bench::generator::Generator;
use iris_bench::report::Report;
use iris_bench::run_seed::seed;
use iris_bench::target::{OwnServer, access, statistics};
use iris_bench::{machine, mixed};
use iris_server_files::Ready;
use iris_stdio::print_error;
use iris_types::limits::CLIENT_WINDOW;
use serde_json::json;

use self::population::Population;
use self::samples::{Growth, Sample};
use crate::backup::has_ended;
use crate::options::Soak;
use crate::regions::SHOWN;

/// Settings of the section `[worker]`. Memory tables and caches are small, so that they are full within the first
/// quarter. With the defaults they fill for days at this load, which would look like a leak. There are few vnodes,
/// because the list of each one's runs grows with the data, and is not part of `index_bytes`.
const WORKER: [&str; 7] = [
    "vnodes = 2",
    "flush_bytes = 16384",
    "flush_interval_ms = 10000",
    "log_tail_bytes = 4194304",
    "state_cache_bytes = 131072",
    "block_cache_bytes = 131072",
    "index_cache_bytes = 0",
];
/// Turns the thread caches of jemalloc off. It counts their free objects as allocated, which moves the figure by several
/// percent.
const WITHOUT_THREAD_CACHES: (&str, &str) = ("_RJEM_MALLOC_CONF", "tcache:false");
/// Number of samples of a run, unless they would be closer than [`SAMPLE_US_MIN`].
const SAMPLES: u64 = 240;
const SAMPLE_US_MIN: u64 = 500_000;
/// Number of backups of a run. Each quarter has the same number.
const BACKUPS: u64 = 12;
/// Messages of each user in the first quarter. A connected user's memory grows with the first reconnect, and with the
/// first nine messages received, which would look like a leak later on. Authors are chosen at random, so this is twice that.
const WARM_UP_MESSAGES: f64 = 18.0;
/// Messages per second of a long run.
const RATE_MIN: f64 = 20.0;
const PROTOCOL: u8 = 2;
/// Number of people with the load `mixed`. They are few and write much, so that their state has its size after the first quarter.
const MIXED_USERS: usize = 200;
const MIXED_RATE: f64 = 50.0;

/// Runs the scenario with the binary `iris`, and prints its report.
///
/// # Errors
/// Memory or latency has grown, or a message was lost, refused, doubled or out of order.
pub(crate) fn run(options: &Soak, iris: &Path) -> Result<()> {
    let mut run = Run::start(options, iris)?;
    let mut report = Report::new("soak");
    if options.mixed { run.measure_with_mixed(&mut report) } else { run.measure() }?;
    let Run { server, ready, population, samples, backups, length_us, rate, .. } = run;
    let growth = Growth::of(&samples, length_us as f64 / 1e6);
    report
        .put("seconds", length_us / 1_000_000)
        .put("connections", options.connections)
        .put("leaked_connections", options.leaked_connections)
        .put("rate", rate)
        .put("reconnects", population.reconnects)
        .put("backups", backups)
        .put("quarters", json!(growth))
        .put("memory_factor", growth.as_ref().map(Growth::memory_factor))
        .put("latency_factor", growth.as_ref().map(Growth::latency_factor))
        .put("plot", options.plot.display().to_string());

    print_error!("reading all messages back");
    let (tally, recording) = population.finish()?;
    let violations = iris_checkers::check_all(&recording);
    violations.iter().take(SHOWN).for_each(|violation| print_error!("{violation}"));
    report
        .put("attempted", tally.attempted)
        .put("unanswered", tally.attempted.saturating_sub(tally.acked))
        .put("violations", violations.len())
        .put("machine", machine::describe(&ready.data_dir))
        .put("server", json!({ "samples": samples }));
    drop(server);
    report.publish(options.json.as_deref())?;
    growth.context("the run is too short: a quarter has no delivery or no ping")?.check()
}

struct Run<'a> {
    options: &'a Soak,
    iris: &'a Path,
    clock: Stopwatch,
    server: OwnServer,
    ready: Ready,
    population: Population,
    length_us: u64,
    /// Messages per second.
    rate: f64,
    samples: Vec<Sample>,
    /// The `iris backup` that is running.
    backup: Option<Child>,
    /// Number of backups that were started.
    backups: u64,
}

impl<'a> Run<'a> {
    /// Starts a server, and logs all users in.
    fn start(options: &'a Soak, iris: &'a Path) -> Result<Self> {
        let minutes = options.minutes.unwrap_or(options.hours * 60.0);
        ensure!(minutes.is_finite() && minutes > 0.0, "--hours and --minutes: give a number above 0");
        let rate = options.rate.unwrap_or_else(|| default_rate(options.connections, minutes));
        ensure!(rate.is_finite() && rate > 0.0, "--rate: give a number above 0");
        let length_us = (minutes * 60e6) as u64;
        write_plot(&options.plot, &[])?;
        let mut server = OwnServer::of_program(iris.to_owned(), &overrides(&options.worker))?;
        server.environment.push(WITHOUT_THREAD_CACHES);
        let ready = server.start()?;
        let clock = Stopwatch::start();
        let seed = seed()?;
        let generator = Generator::new(access(&ready, PROTOCOL, CLIENT_WINDOW)?, clock, seed)?;
        let population = Population::log_in(generator, clock, seed, options, length_us, rate)?;
        let samples = Vec::new();
        Ok(Self {
            options,
            iris,
            clock,
            server,
            ready,
            population,
            length_us,
            rate,
            samples,
            backup: None,
            backups: 0,
        })
    }

    /// Lets the users chat until the end of the run. Takes the samples and starts the backups.
    fn measure(&mut self) -> Result<()> {
        let start_us = self.clock.micros();
        let interval_us = (self.length_us / SAMPLES).max(SAMPLE_US_MIN);
        for number in 1..=self.length_us / interval_us {
            let elapsed_us = number * interval_us;
            self.population.chat_until(start_us + elapsed_us)?;
            self.sample(elapsed_us)?;
            let is_due = self.backups < BACKUPS && self.backups * self.length_us / BACKUPS <= elapsed_us;
            if has_ended(&mut self.backup)? && is_due {
                self.start_backup()?;
            }
        }
        while !has_ended(&mut self.backup)? {
            self.population.chat_until(self.clock.micros() + SAMPLE_US_MIN)?;
        }
        Ok(())
    }

    /// Does the same beside the load `mixed` and an exchange of files, whose numbers it adds to the report.
    #[allow(clippy::disallowed_methods, reason = "each load has a thread")]
    fn measure_with_mixed(&mut self, report: &mut Report) -> Result<()> {
        let access = access(&self.ready, PROTOCOL, CLIENT_WINDOW)?;
        let directory = self.server.directory();
        let iris = self.iris;
        let is_over = AtomicBool::new(false);
        std::thread::scope(|scope| {
            let chatting = scope.spawn(|| mixed::chat(access, MIXED_USERS, MIXED_RATE, &is_over));
            let exchanging = scope.spawn(|| files::exchange(iris, &directory, &is_over));
            let measured = self.measure();
            is_over.store(true, Ordering::Relaxed);
            measured?;
            for (key, thread) in [("mixed_messages", chatting), ("files", exchanging)] {
                report.put(key, thread.join().map_err(|_| anyhow!("the thread for {key} has panicked"))??);
            }
            Ok(())
        })
    }

    /// Takes a sample, prints it, and draws the plot anew.
    fn sample(&mut self, elapsed_us: u64) -> Result<()> {
        if let Some(status) = self.server.ended()? {
            bail!("the server has ended ({status}):\n{}", self.server.log_tail());
        }
        let medians = self.population.take_medians()?;
        let sample = Sample::new(elapsed_us as f64 / 1e6, &statistics(&self.ready)?, medians)?;
        let percent = elapsed_us * 100 / self.length_us;
        let acked = self.population.acked();
        let reconnects = self.population.reconnects;
        print_error!(
            "{percent:>3} %  {sample}  messages {acked}  reconnects {reconnects}  backups {}",
            self.backups
        );
        self.samples.push(sample);
        write_plot(&self.options.plot, &self.samples)
    }

    fn start_backup(&mut self) -> Result<()> {
        let directory = self.server.directory();
        let mut command = Command::new(self.iris);
        command.args(["backup", "--keep", "2", "--to"]).arg(directory.with_file_name("backups"));
        command.arg("--dir").arg(directory).stdout(Stdio::null());
        self.backup = Some(command.spawn().context("cannot start `iris backup`")?);
        self.backups += 1;
        Ok(())
    }
}

/// Returns the messages per second with which the first quarter warms all users up.
fn default_rate(connections: u32, minutes: f64) -> f64 {
    let quarter_seconds = minutes * 60.0 / 4.0;
    RATE_MIN.max(WARM_UP_MESSAGES * f64::from(connections) / quarter_seconds)
}

/// Returns the server's settings as TOML: [`WORKER`], with the lines in `given` instead of those for the same keys.
fn overrides(given: &[String]) -> String {
    let is_given = |line: &str| given.iter().any(|other| key_of(other) == key_of(line));
    let mut lines = vec!["[worker]"];
    lines.extend(WORKER.into_iter().filter(|line| !is_given(line)));
    lines.extend(given.iter().map(String::as_str));
    lines.join("\n")
}

fn key_of(setting: &str) -> &str {
    setting.split('=').next().unwrap_or_default().trim()
}

fn write_plot(path: &Path, samples: &[Sample]) -> Result<()> {
    let context = || format!("cannot write {}", path.display());
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).with_context(context)?;
    }
    fs::write(path, samples::plot(samples)).with_context(context)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shorter_run_has_a_higher_rate() {
        assert_eq!([default_rate(5_000, 60.0), default_rate(5_000, 24.0 * 60.0)], [100.0, 20.0]);
    }

    #[test]
    fn given_setting_replaces_the_one_with_its_key() {
        let text = overrides(&["vnodes=64".to_owned()]);
        assert_eq!(text.lines().filter(|line| line.starts_with("vnodes")).collect::<Vec<_>>(), ["vnodes=64"]);
        assert_eq!(text.lines().count(), 1 + WORKER.len());
    }
}
