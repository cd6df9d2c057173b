//! Clients that write to each other at a fixed rate, and record all that they send and receive.

use anyhow::Result;
use iris_bench::clock::Stopwatch;
use iris_bench::generator::Generator;
use iris_bench::message_tag::MessageTag;
use iris_bench::recorder::Recorder;
use iris_bench::schedule::Schedule;
use iris_checkers::{Fact, Observation, Recording};
use iris_client_core::{ClientCore, Restored};
use iris_types::{DeviceId, UserId};

const FILLING: [u8; 100] = [b'.'; 100];
/// Longest time that a turn waits.
const TURN_US: u64 = 20_000;
/// Time after the last fault within which all messages have to arrive, and time without progress after which reading
/// them back is given up.
const END_MS: u64 = 60_000;

/// Users with one device each, whose index in generator and recorder is that of the user.
pub(crate) struct RecordedClients {
    clock: Stopwatch,
    pub(crate) generator: Generator,
    pub(crate) recorder: Recorder,
    schedule: Schedule,
    random: fastrand::Rng,
    pub(crate) users: Vec<UserId>,
}

impl RecordedClients {
    /// Starts `count` users, at least two, who together send `rate` messages a second.
    pub(crate) fn new(
        generator: Generator,
        clock: Stopwatch,
        seed: u64,
        count: usize,
        rate: f64,
    ) -> Result<Self> {
        let mut clients = Self::stopped(generator, clock, seed, count, rate)?;
        for index in 0..count {
            clients.start(index);
        }
        Ok(clients)
    }

    /// Creates the users without starting their clients.
    pub(crate) fn stopped(
        mut generator: Generator,
        clock: Stopwatch,
        seed: u64,
        count: usize,
        rate: f64,
    ) -> Result<Self> {
        let users =
            (0..count).map(|number| UserId::new(&format!("user-{number}"))).collect::<Result<Vec<_>, _>>()?;
        let (mut recorder, device) = (Recorder::new(clock), DeviceId::new("phone")?);
        for user in &users {
            recorder.add(user, &device);
            generator.add(user.clone(), device.clone());
        }
        let (schedule, random) = (Schedule::new(rate, clock.micros()), fastrand::Rng::with_seed(seed));
        Ok(Self { clock, generator, recorder, schedule, random, users })
    }

    /// Starts a client for the first time.
    pub(crate) fn start(&mut self, index: usize) {
        self.generator.start(index, Restored::default());
    }

    /// Kills and starts all clients.
    pub(crate) fn restart(&mut self) {
        for index in 0..self.users.len() {
            self.restart_one(index);
        }
    }

    /// Kills and starts one client.
    pub(crate) fn restart_one(&mut self, index: usize) {
        self.generator.kill(index, &mut self.recorder);
        self.generator.start(index, self.recorder.restart(index));
    }

    /// Sends the messages that are due, and runs the clients for a moment.
    pub(crate) fn turn(&mut self) -> Result<()> {
        let now_us = self.clock.micros();
        while let Some(intended_us) = self.schedule.due(now_us) {
            self.send(intended_us);
        }
        self.generator.turn(now_us + self.schedule.wait_us(now_us).min(TURN_US), &mut self.recorder)
    }

    /// Waits until all messages have arrived. Then new devices read everything back.
    pub(crate) fn finish(mut self) -> Result<Recording> {
        self.finish_delivery()?;
        self.read_everything()
    }

    /// Lets new devices read everything back.
    pub(crate) fn read_everything(mut self) -> Result<Recording> {
        self.read_back()?;
        Ok(self.recorder.history)
    }

    /// Sends a message from a random user to another one.
    fn send(&mut self, intended_us: u64) {
        let from = self.random.usize(..self.users.len());
        let to = (from + self.random.usize(1..self.users.len())) % self.users.len();
        self.send_between(from, to, intended_us);
    }

    /// Sends a message from the user with the index `from` to the one with the index `to`.
    pub(crate) fn send_between(&mut self, from: usize, to: usize, intended_us: u64) {
        let to = &self.users[to];
        // The time makes each body different.
        let (body, now) =
            (MessageTag { intended_us, sender: 0, number: 0 }.body(&FILLING), self.generator.now());
        if let (Some(body), Some(core)) = (body, self.generator.core(from)) {
            self.recorder.send(from, core, to, &body, now);
            self.generator.touch(from);
        }
    }

    /// Waits until all messages have arrived.
    pub(crate) fn finish_delivery(&mut self) -> Result<()> {
        self.recorder.observe(Observation::Healed { bound_ms: END_MS });
        self.turn_until(|clients| {
            let tally = clients.recorder.tally;
            tally.synced == clients.users.len()
                && tally.is_delivered()
                && clients.generator.cores().all(ClientCore::is_idle)
        })?;
        self.recorder.observe(Observation::Converged);
        for index in 0..self.users.len() {
            let count = self.generator.core(index).map_or(0, |core| core.unsettled()) as u64;
            self.recorder.observe(Observation::OutboxLeft { count });
            self.recorder.inbox_complete(index);
        }
        Ok(())
    }

    /// Ends the devices that have chatted, so that as many new ones get file descriptors.
    pub(crate) fn stop_devices(&mut self) {
        (0..self.users.len()).for_each(|index| self.generator.kill(index, &mut self.recorder));
    }

    /// Lets a new device of each user read the whole inbox and all histories.
    fn read_back(&mut self) -> Result<()> {
        let name = DeviceId::new("fresh")?;
        for user in &self.users {
            self.recorder.add_reader(user, &name);
            let index = self.generator.add(user.clone(), name.clone());
            self.generator.start(index, Restored::default());
        }
        self.turn_until(|clients| {
            clients.recorder.has_read_all() && clients.recorder.have_readers_caught_up()
        })?;
        (self.users.len()..self.recorder.devices()).for_each(|index| self.recorder.inbox_complete(index));
        Ok(())
    }

    /// Runs the clients until `is_done` holds, or until no message has arrived for long. The checkers report what is
    /// missing then.
    fn turn_until(&mut self, is_done: impl Fn(&Self) -> bool) -> Result<()> {
        let (mut known, mut progress_us) = (self.recorder.history.records.len(), self.clock.micros());
        while !is_done(self) && self.clock.micros() - progress_us <= END_MS * 1_000 {
            self.generator.turn(self.clock.micros() + TURN_US, &mut self.recorder)?;
            let records = &self.recorder.history.records;
            let mut new = records[std::mem::replace(&mut known, records.len())..].iter();
            if new.any(|record| matches!(record.fact, Fact::Shown(_) | Fact::History(_))) {
                progress_us = self.clock.micros();
            }
        }
        Ok(())
    }
}
