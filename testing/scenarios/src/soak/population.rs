//! The users of the soak test. They form a ring, and each one writes to the next.
//!
//! All users and conversations exist before the first sample, so after the warm-up the server needs no more memory.
//! Nobody answers, because the server keeps up to 16 ranges of a user's own messages between unread ones. These would
//! take hours to reach that limit.

use anyhow::{Result, ensure};
use iris_bench::clock::Stopwatch;
use iris_bench::generator::Generator;
use iris_bench::progress::Progress;
use iris_bench::recorder::CrashTally;
use iris_bench::schedule::Schedule;
use iris_checkers::Recording;
use iris_server_limits::TOKEN_LIFETIME_S_MAX;
use iris_types::Target;
use iris_types::limits::PING_INTERVAL_MS;

use super::timings::{Medians, Timed, Timings};
use crate::options::Soak;
use crate::recorded_clients::RecordedClients;

/// Maximum number of first logins that are under way at once.
const LOGINS_AT_ONCE: usize = 32;
/// Time within which all users have to be logged in.
const LOGINS_US_MAX: u64 = 600_000_000;
const MESSAGES_PER_RECONNECT: f64 = 10.0;
/// Longest time that a turn waits.
const TURN_US: u64 = 100_000;

/// The users who chat. In `clients`, those of the planted leak follow them.
pub(super) struct Population {
    clock: Stopwatch,
    clients: RecordedClients,
    timings: Timings,
    random: fastrand::Rng,
    /// Number of users who chat.
    size: usize,
    /// Number of users whose clients have been started.
    started: usize,
    /// Author of the next message, who is typing.
    next_author: usize,
    message_schedule: Schedule,
    reconnect_schedule: Schedule,
    leak_schedule: Schedule,
    pub(super) reconnects: usize,
}

impl Population {
    /// Logs the users in, each of whom writes a first message. `length_us` is the length of the run that follows,
    /// and `rate` its messages per second.
    pub(super) fn log_in(
        generator: Generator,
        clock: Stopwatch,
        seed: u64,
        options: &Soak,
        length_us: u64,
        rate: f64,
    ) -> Result<Self> {
        let size = options.connections as usize;
        let leaked = options.leaked_connections as usize;
        let mut clients = RecordedClients::stopped(generator, clock, seed, size + leaked, rate)?;
        start_ring(&mut clients, clock, size)?;
        // Each user has to reconnect before its token ends.
        let reconnects_min = 2.0 * size as f64 / TOKEN_LIFETIME_S_MAX as f64;
        let now_us = clock.micros();
        Ok(Self {
            clock,
            timings: Timings::new(clock, size + leaked)?,
            clients,
            random: fastrand::Rng::with_seed(seed),
            size,
            started: size,
            next_author: 0,
            message_schedule: Schedule::new(rate, now_us),
            reconnect_schedule: Schedule::new((rate / MESSAGES_PER_RECONNECT).max(reconnects_min), now_us),
            leak_schedule: Schedule::new(leaked as f64 * 1e6 / length_us as f64, now_us),
            reconnects: 0,
        })
    }

    /// Lets the users type, write and reconnect until the clock reaches `until_us`.
    pub(super) fn chat_until(&mut self, until_us: u64) -> Result<()> {
        while self.clock.micros() < until_us {
            let now_us = self.clock.micros();
            while self.reconnect_schedule.due(now_us).is_some() {
                self.clients.restart_one(self.reconnects % self.size);
                self.reconnects += 1;
            }
            // Messages follow the kills, because a client stores a message only in its next turn.
            while self.message_schedule.due(now_us).is_some() {
                self.write(now_us);
            }
            while self.started < self.clients.users.len() && self.leak_schedule.due(now_us).is_some() {
                self.clients.start(self.started);
                self.started += 1;
            }
            let wait_us = self.message_schedule.wait_us(now_us).min(TURN_US);
            let mut timed = Timed { recorder: &mut self.clients.recorder, timings: &mut self.timings };
            self.clients.generator.turn(until_us.min(now_us + wait_us), &mut timed)?;
        }
        Ok(())
    }

    /// Returns the median times since the previous call.
    pub(super) fn take_medians(&mut self) -> Result<Medians> {
        self.timings.take_medians()
    }

    pub(super) const fn acked(&self) -> u64 {
        self.clients.recorder.tally.acked
    }

    /// Waits until all messages have arrived. Then new devices read everything back.
    pub(super) fn finish(mut self) -> Result<(CrashTally, Recording)> {
        for index in self.started..self.clients.users.len() {
            self.clients.start(index);
        }
        self.clients.finish_delivery()?;
        let tally = self.clients.recorder.tally;
        self.clients.stop_devices();
        Ok((tally, self.clients.read_everything()?))
    }

    /// Sends the message that was being typed, and lets a random user begin to type the next one.
    fn write(&mut self, now_us: u64) {
        self.clients.send_between(self.next_author, successor(self.next_author, self.size), now_us);

        let author = self.random.usize(..self.size);
        self.next_author = author;
        let target = Target::from(&self.clients.users[successor(author, self.size)]);
        if let Some(core) = self.clients.generator.core(author) {
            core.typing(&target, true, self.clock.now());
            self.clients.generator.touch(author);
        }
    }
}

/// Starts the first `size` clients, and waits until their first messages have arrived. The starts are spread over one
/// interval of pings, so that later the pings are spread evenly.
fn start_ring(clients: &mut RecordedClients, clock: Stopwatch, size: usize) -> Result<()> {
    let mut schedule = Schedule::new(size as f64 * 1e3 / PING_INTERVAL_MS as f64, clock.micros());
    let mut progress = Progress::new(clock);
    let mut started = 0;
    loop {
        let tally = clients.recorder.tally;
        if tally.synced == size && tally.shown >= tally.attempted {
            return Ok(());
        }
        let now_us = clock.micros();
        ensure!(now_us < LOGINS_US_MAX, "the logins do not finish: {tally:?}");
        while started < size.min(tally.synced + LOGINS_AT_ONCE) && schedule.due(now_us).is_some() {
            clients.start(started);
            clients.send_between(started, successor(started, size), now_us);
            started += 1;
        }
        clients.generator.turn(now_us + schedule.wait_us(now_us).min(TURN_US), &mut clients.recorder)?;
        progress.show_line(|| format!("logged in {} of {size}", tally.synced));
    }
}

const fn successor(index: usize, size: usize) -> usize {
    (index + 1) % size
}
