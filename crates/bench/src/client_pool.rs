//! The simulated users of a benchmark. Logs them in and sends their messages.

use std::collections::BTreeMap;

use anyhow::{Context, Result, bail};
use iris_client_core::{ClientCore, Query, Restored};
use iris_stdio::print_error;
use iris_types::{DeviceId, UserId};

use crate::clock::Stopwatch;
use crate::generator::{Access, Generator};
use crate::key_logs;
use crate::progress::Progress;
use crate::report::Report;
use crate::run_seed::{run_name, seed};
use crate::schedule::Schedule;
use crate::tally::{Latency, Tally};
use crate::topology::Topology;
use crate::traffic::{Logins, Traffic};

/// Maximum number of logins that are under way at once, if the options give no login rate.
const LOGINS_AT_ONCE: usize = 128;
/// Number of seconds that a benchmark waits for the next login, acknowledgement or delivery before it gives up.
const STALL_S_MAX: u64 = 60;

/// All simulated users of a benchmark, with the counters of their messages.
pub(crate) struct ClientPool {
    pub(crate) clock: Stopwatch,
    pub(crate) generator: Generator,
    pub(crate) traffic: Traffic,
    pub(crate) progress: Progress,
    /// Random number generator that chooses the sender of each message when messages are sent at a fixed rate.
    pub(crate) random: fastrand::Rng,
    size: usize,
}

/// Counters of what went wrong, by their keys in a report.
#[derive(Clone, Debug, Default)]
pub(crate) struct Faults(pub(crate) BTreeMap<String, u64>);

impl Faults {
    pub(crate) fn of(traffic: &Traffic, generator: &Generator) -> Self {
        let tally = &traffic.tally;
        let unanswered: usize = generator.cores().map(ClientCore::unsettled).sum();
        let counters = [
            ("errors", tally.errors + tally.disconnects),
            ("lost", traffic.lost()),
            ("duplicated", tally.duplicated),
            ("reordered", tally.reordered),
            ("redelivered", tally.redelivered),
            ("unanswered", unanswered as u64),
        ];
        Self(counters.into_iter().map(|(key, count)| (key.to_owned(), count)).collect())
    }

    pub(crate) fn add_to(&self, report: &mut Report) {
        self.0.iter().for_each(|(key, count)| report.add(key, *count));
    }
}

impl ClientPool {
    /// Creates the users of `topology` without logging them in. Their names have never been used before on the server.
    /// `body_bytes` is the length of each message that they will send.
    pub(crate) fn new(access: Access, topology: Topology, body_bytes: usize) -> Result<Self> {
        Self::of_users(access, topology, &new_names(topology.users())?, body_bytes)
    }

    /// Does the same as [`Self::new`] for users with these `names`.
    pub(crate) fn of_users(
        access: Access,
        topology: Topology,
        names: &[UserId],
        body_bytes: usize,
    ) -> Result<Self> {
        let size = topology.users();
        let clock = Stopwatch::start();
        let seed = seed()?;
        let mut generator = Generator::new(access, clock, seed)?;
        add_devices(&mut generator, names)?;
        let mut random = fastrand::Rng::with_seed(seed);
        let traffic = Traffic::new(topology, names, body_bytes, clock, random.u64(..))?;
        Ok(Self { clock, generator, traffic, progress: Progress::new(clock), random, size })
    }

    /// Logs all users in, at `rate` logins per second. Without a rate, logs in as fast as the server allows.
    pub(crate) fn log_in(&mut self, rate: Option<f64>) -> Result<()> {
        self.traffic.logins = Some(Logins { intended_us: vec![None; self.size], latency: Latency::new()? });
        let mut schedule = Schedule::new(rate.unwrap_or(f64::INFINITY), self.clock.micros());
        let (mut started, mut stall) = (0, StallDetector::new(self.clock));
        while self.traffic.synced < self.size {
            let at_once = if rate.is_some() { self.size } else { LOGINS_AT_ONCE };
            while started < self.size && started - self.traffic.synced.min(started) < at_once {
                let Some(intended_us) = schedule.due(self.clock.micros()) else { break };
                // Latencies are measured from the intended time. Without a rate this is the moment at which the login
                // may start.
                let intended_us = if rate.is_some() { intended_us } else { self.clock.micros() };
                if let Some(logins) = &mut self.traffic.logins
                    && let Some(login) = logins.intended_us.get_mut(started)
                {
                    *login = Some(intended_us);
                }
                self.generator.start(started, Restored::default());
                started += 1;
            }
            self.turn(if started < self.size { schedule.wait_us(self.clock.micros()) } else { 100_000 })?;
            let synced = self.traffic.synced;
            let size = self.size;
            self.progress.show_line(|| format!("logged in {synced} of {size}"));
            stall.test(synced as u64, "logins", &self.traffic.tally)?;
        }
        Ok(())
    }

    /// Cuts all connections at once, and waits until all users are logged in again. These cuts do not count as faults.
    pub(crate) fn reconnect_all(&mut self) -> Result<()> {
        let intended_us = vec![Some(self.clock.micros()); self.size];
        self.traffic.logins = Some(Logins { intended_us, latency: Latency::new()? });
        (0..self.size).for_each(|index| self.cut(index));
        self.wait_for("reconnected users", self.size, |traffic| traffic.synced)
    }

    /// Cuts the connection of a user, who then connects again. This does not count as a fault.
    pub(crate) fn cut(&mut self, index: usize) {
        let disconnects = self.traffic.tally.disconnects;
        self.generator.cut(index, &mut self.traffic);
        self.traffic.tally.disconnects = disconnects;
    }

    /// Runs the users until the number that `count` returns has reached `wanted`. `what` says what is counted.
    pub(crate) fn wait_for(&mut self, what: &str, wanted: usize, count: fn(&Traffic) -> usize) -> Result<()> {
        let mut stall = StallDetector::new(self.clock);
        while count(&self.traffic) < wanted {
            self.turn(100_000)?;
            let reached = count(&self.traffic);
            self.progress.show_line(|| format!("{what}: {reached} of {}", self.size));
            stall.test(reached as u64, what, &self.traffic.tally)?;
        }
        Ok(())
    }

    /// Begins the key logs of all conversations. The server refuses the users' messages until then.
    pub(crate) fn begin_key_logs(&mut self) -> Result<()> {
        let conversations = self.traffic.conversations();
        key_logs::begin(&mut self.generator, &mut self.traffic, conversations)
    }

    /// Lets the users send and receive messages until the benchmark's clock reaches `until_us` microseconds. If there
    /// is a `schedule`, a random user sends a message whenever one is due. `phase` is the label for the progress lines.
    pub(crate) fn run(
        &mut self,
        phase: &str,
        until_us: u64,
        mut schedule: Option<&mut Schedule>,
    ) -> Result<()> {
        self.run_with(phase, until_us, |pool, now_us| {
            let schedule = schedule.as_mut()?;
            while let Some(intended_us) = schedule.due(now_us) {
                let index = pool.traffic.topology.random_writer(&mut pool.random);
                pool.send_from(index, intended_us);
            }
            Some(schedule.wait_us(now_us))
        })
    }

    /// Does the same as [`Self::run`], but calls `act` with the time before each turn. It returns the microseconds until
    /// it has more to do, or `None` if it sends nothing.
    pub(crate) fn run_with(
        &mut self,
        phase: &str,
        until_us: u64,
        mut act: impl FnMut(&mut Self, u64) -> Option<u64>,
    ) -> Result<()> {
        let mut stall = StallDetector::new(self.clock);
        loop {
            let now_us = self.clock.micros();
            if now_us >= until_us {
                return Ok(());
            }
            let next_us = act(self, now_us);
            self.turn((until_us - now_us).min(next_us.unwrap_or(u64::MAX)).min(100_000))?;
            self.progress.show(phase, &self.traffic.tally);
            if next_us.is_some() || self.traffic.window.is_some() {
                stall.test(self.traffic.tally.acked, "messages", &self.traffic.tally)?;
            }
        }
    }

    /// Begins the conversations, sends one message from each user, and waits until all are delivered.
    pub(crate) fn one_message_each(&mut self) -> Result<()> {
        self.begin_key_logs()?;
        for index in 0..self.size {
            self.send_from(index, self.clock.micros());
        }
        self.drain()
    }

    /// Stops sending, and waits until all messages are acknowledged and delivered. Gives up after `STALL_S_MAX` seconds
    /// without an acknowledgement or delivery. Acknowledged messages that are then undelivered count as lost.
    pub(crate) fn drain(&mut self) -> Result<()> {
        self.traffic.window = None;
        let mut stall = StallDetector::new(self.clock);
        while !(self.traffic.is_delivered() && self.generator.cores().all(ClientCore::is_idle)) {
            self.turn(20_000)?;
            self.progress.show("draining", &self.traffic.tally);
            let tally = &self.traffic.tally;
            if stall.test(tally.acked + tally.shown, "the rest", tally).is_err() {
                print_error!("no progress for {STALL_S_MAX} s: what is missing now counts as lost");
                break;
            }
        }
        Ok(())
    }

    /// From now on, lets each user send a new message whenever fewer than `window` of its own messages are
    /// unacknowledged.
    pub(crate) fn keep_sending(&mut self, window: usize) {
        self.traffic.window = Some(window);
        (0..self.size).for_each(|index| self.generator.touch(index));
    }

    pub(crate) fn faults(&self) -> Faults {
        Faults::of(&self.traffic, &self.generator)
    }

    pub(crate) fn ask(&mut self, index: usize, query: Query) -> Result<()> {
        self.generator.core(index).context("the user is not logged in")?.ask(query)?;
        self.generator.touch(index);
        Ok(())
    }

    pub(crate) fn begin_typing(&mut self, index: usize, lane: usize) {
        let now = self.generator.now();
        if let Some((core, target)) = self.generator.core(index).zip(self.traffic.target(index, lane)) {
            core.typing(&target, true, now);
            self.generator.touch(index);
        }
    }

    pub(crate) fn send_in(&mut self, index: usize, lane: usize, intended_us: u64) {
        let now = self.generator.now();
        if let Some(core) = self.generator.core(index) {
            self.traffic.send_in(index, lane, core, intended_us, now);
            self.generator.touch(index);
        }
    }

    fn send_from(&mut self, index: usize, intended_us: u64) {
        let now = self.generator.now();
        if let Some(core) = self.generator.core(index) {
            self.traffic.send(index, core, intended_us, now);
            self.generator.touch(index);
        }
    }

    pub(crate) fn turn(&mut self, wait_us: u64) -> Result<()> {
        self.generator.turn(self.clock.micros() + wait_us, &mut self.traffic)
    }
}

/// Reports an error if a counter of a benchmark, for example of acknowledged messages, does not change for
/// [`STALL_S_MAX`] seconds.
pub(crate) struct StallDetector {
    clock: Stopwatch,
    moved: (u64, u64),
}

impl StallDetector {
    pub(crate) fn new(clock: Stopwatch) -> Self {
        Self { clock, moved: (clock.micros(), 0) }
    }

    pub(crate) fn test(&mut self, progress: u64, what: &str, tally: &Tally) -> Result<()> {
        let now_us = self.clock.micros();
        if progress != self.moved.1 {
            self.moved = (now_us, progress);
        }
        if now_us - self.moved.0 > STALL_S_MAX * 1_000_000 {
            bail!(
                "{what}: nothing moved for {STALL_S_MAX} s ({} errors, {} disconnects)",
                tally.errors,
                tally.disconnects
            );
        }
        Ok(())
    }
}

/// Adds `size` users, each with one device, to the load generator, and returns their names. The names have never been
/// used before on the server. The users are not logged in yet.
pub(crate) fn add_users(generator: &mut Generator, size: usize) -> Result<Vec<UserId>> {
    let names = new_names(size)?;
    add_devices(generator, &names)?;
    Ok(names)
}

fn new_names(size: usize) -> Result<Vec<UserId>> {
    let run = run_name()?;
    (0..size).map(|number| Ok(UserId::new(&format!("bench-{run}-{number}"))?)).collect()
}

fn add_devices(generator: &mut Generator, names: &[UserId]) -> Result<()> {
    let device = DeviceId::new("bench")?;
    for name in names {
        generator.add(name.clone(), device.clone());
    }
    Ok(())
}
