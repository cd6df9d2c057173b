//! The clients. They write to each other at a fixed rate, and record all that they send and receive.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

use anyhow::Result;
use iris_bench::clock::Stopwatch;
use iris_bench::generator::{Access, Generator};
use iris_bench::message_tag::MessageTag;
use iris_bench::schedule::Schedule;
use iris_client_core::{ClientCore, Restored};
use iris_history::{Fact, Observation, Recording};
use iris_types::{DeviceId, UserId};

use super::machines::EDGES;
use super::setup::CLIENT_PORT;
use super::timeline::Timeline;
use crate::recorder::Recorder;

pub(super) const USERS: usize = 20;
const FILLING: [u8; 100] = [b'.'; 100];
/// Longest time for which the clients wait without looking at [`Shared`].
const TURN_US: u64 = 20_000;
/// Time after the last fault within which all messages have to arrive, and time without progress after which reading
/// them back is given up.
const END_MS: u64 = 60_000;

/// State that the clients share with the thread that causes the faults.
#[derive(Default)]
pub(super) struct Shared {
    timeline: Mutex<Timeline>,
    wants_restart: AtomicBool,
    is_finished: AtomicBool,
}

impl Shared {
    pub(super) fn timeline(&self) -> MutexGuard<'_, Timeline> {
        self.timeline.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Kills and starts all clients. Then each edge has half of them again.
    pub(super) fn restart_clients(&self) {
        self.wants_restart.store(true, Ordering::Relaxed);
    }

    /// Tells the clients that no further fault comes.
    pub(super) fn finish(&self) {
        self.is_finished.store(true, Ordering::Relaxed);
    }
}

pub(super) struct Clients {
    clock: Stopwatch,
    generator: Generator,
    recorder: Recorder,
    schedule: Schedule,
    random: fastrand::Rng,
    users: Vec<UserId>,
}

impl Clients {
    pub(super) fn new(access: Access, clock: Stopwatch, seed: u64, rate: u32) -> Result<Self> {
        let (mut generator, mut recorder) = (Generator::new(access, clock, seed)?, Recorder::new(clock));
        generator.spread_over(EDGES.map(|edge| (edge.address(), CLIENT_PORT).into()).to_vec());
        let users =
            (0..USERS).map(|number| UserId::new(&format!("user-{number}"))).collect::<Result<Vec<_>, _>>()?;
        let device = DeviceId::new("phone")?;
        for user in &users {
            recorder.add(user, &device);
            let index = generator.add(user.clone(), device.clone());
            generator.start(index, Restored::default());
        }
        let (schedule, random) = (Schedule::new(rate.into(), clock.micros()), fastrand::Rng::with_seed(seed));
        Ok(Self { clock, generator, recorder, schedule, random, users })
    }

    /// Chats until [`Shared::finish`] is called. Then new devices read everything back.
    pub(super) fn run(mut self, shared: &Shared) -> Result<Recording> {
        let mut known = 0;
        while !shared.is_finished.load(Ordering::Relaxed) {
            if shared.wants_restart.swap(false, Ordering::Relaxed) {
                for index in 0..USERS {
                    self.generator.kill(index, &mut self.recorder);
                    self.generator.start(index, self.recorder.restart(index));
                }
            }
            let now_us = self.clock.micros();
            while let Some(intended_us) = self.schedule.due(now_us) {
                self.send(intended_us);
            }
            self.generator.turn(now_us + self.schedule.wait_us(now_us).min(TURN_US), &mut self.recorder)?;
            let (records, mut timeline) = (&self.recorder.history.records, shared.timeline());
            records[std::mem::replace(&mut known, records.len())..]
                .iter()
                .for_each(|record| timeline.add(record));
        }
        self.finish_delivery()?;
        self.read_back()?;
        Ok(self.recorder.history)
    }

    /// Sends a message from a random user to another one.
    fn send(&mut self, intended_us: u64) {
        let from = self.random.usize(..USERS);
        let to = &self.users[(from + self.random.usize(1..USERS)) % USERS];
        // The time makes each body different.
        let (body, now) =
            (MessageTag { intended_us, sender: 0, number: 0 }.body(&FILLING), self.generator.now());
        if let (Some(body), Some(core)) = (body, self.generator.core(from)) {
            self.recorder.send(from, core, to, &body, now);
            self.generator.touch(from);
        }
    }

    fn finish_delivery(&mut self) -> Result<()> {
        self.recorder.observe(Observation::Healed { bound_ms: END_MS });
        self.turn_until(|clients| {
            let tally = clients.recorder.tally;
            tally.synced == USERS
                && tally.shown >= tally.acked
                && clients.generator.cores().all(ClientCore::is_idle)
        })?;
        self.recorder.observe(Observation::Converged);
        for index in 0..USERS {
            let count = self.generator.core(index).map_or(0, |core| core.unsettled()) as u64;
            self.recorder.observe(Observation::OutboxLeft { count });
            self.recorder.inbox_complete(index);
        }
        Ok(())
    }

    /// Lets a new device of each user read the whole inbox and all histories.
    fn read_back(&mut self) -> Result<()> {
        let name = DeviceId::new("fresh")?;
        for user in &self.users {
            self.recorder.add_reader(user, &name);
            let index = self.generator.add(user.clone(), name.clone());
            self.generator.start(index, Restored::default());
        }
        self.turn_until(|clients| clients.recorder.has_read_all())?;
        (USERS..self.recorder.devices()).for_each(|index| self.recorder.inbox_complete(index));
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
