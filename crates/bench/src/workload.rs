//! The loads that people and programs put on a server, and the measurement of one of them on one server.

use std::sync::Barrier;

use anyhow::{Context, Result, anyhow};
use iris_stdio::print_error;

use crate::client_pool::{ClientPool, Faults};
use crate::generator::Access;
use crate::mixed::{self, Habits};
use crate::options::Load;
use crate::process;
use crate::report::Report;
use crate::schedule::Schedule;
use crate::tally::{Signals, Window};
use crate::threads::ThreadTimes;
use crate::topology::Topology;

/// Maximum number of unacknowledged messages of a user when messages are sent at a fixed rate. This is the default of
/// the client core.
const OPEN_WINDOW: usize = 256;
/// Fewest users of one thread of the generator. A ring needs more users than each has peers.
const USERS_PER_THREAD_MIN: usize = 50;
const MINUTE_US: u64 = 60_000_000;

/// A load: who writes to whom, and when.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Workload {
    pub(crate) topology: Topology,
    pub(crate) pace: Pace,
}

/// Rule that decides when a user sends the next message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Pace {
    /// Each user sends a new message whenever fewer than `window` of its messages are unacknowledged.
    Closed { window: usize },
    /// Messages are sent at a fixed rate, even if earlier ones are late.
    Open { per_second: f64 },
    /// The same, with all else that people do: see [`mixed`].
    Mixed { per_second: f64 },
}

/// Processor time in microseconds.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProcessorTime {
    pub(crate) server_us: u64,
    /// The shares of the server's threads.
    pub(crate) threads: ThreadTimes,
    pub(crate) generator_us: u64,
}

/// Results of one load on one server.
pub(crate) struct Phase {
    /// Messages and latencies of the measured period.
    pub(crate) window: Window,
    /// Processor time of the measured period.
    pub(crate) time: ProcessorTime,
    /// Acknowledged messages per second in each whole minute of the measured period.
    pub(crate) by_minute: Vec<f64>,
    /// The remaining fields include the warm-up.
    pub(crate) acked: u64,
    pub(crate) signals: Signals,
    pub(crate) faults: Faults,
}

/// State of a [`Pace`] while it is followed.
enum Driver {
    Windows,
    Schedule(Schedule),
    Habits(Habits),
}

impl Workload {
    /// Returns 100 pairs of programs that keep a window of messages in flight. The options can change all numbers of loads.
    pub(crate) fn batched(load: &Load) -> Self {
        let pace = Pace::Closed { window: load.window.max(1) };
        Self { topology: Topology::pairs(load.connections.unwrap_or(200)), pace }
    }

    /// Returns 1,000 pairs with one message in flight each.
    pub(crate) fn single(load: &Load) -> Self {
        Self {
            topology: Topology::pairs(load.connections.unwrap_or(2_000)),
            pace: Pace::Closed { window: 1 },
        }
    }

    /// Returns the pairs of [`Self::single`], with 5,000 messages a second.
    pub(crate) fn light(load: &Load) -> Self {
        Self { pace: Pace::Open { per_second: load.rate.unwrap_or(5_000.0) }, ..Self::single(load) }
    }

    /// Returns 10,000 people who write 1,000 messages a second.
    pub(crate) fn mixed(load: &Load) -> Self {
        let pace = Pace::Mixed { per_second: load.rate.unwrap_or(1_000.0) };
        Self { topology: mixed::topology(load.connections.unwrap_or(10_000)), pace }
    }

    /// Returns the maximum number of unacknowledged messages of a user.
    pub(crate) const fn window(self) -> usize {
        match self.pace {
            Pace::Closed { window } => window,
            Pace::Open { .. } | Pace::Mixed { .. } => OPEN_WINDOW,
        }
    }

    /// Creates new users, logs them in, and begins their conversations.
    pub(crate) fn prepare(self, access: Access, body_bytes: usize) -> Result<ClientPool> {
        let mut pool = ClientPool::new(access, self.topology, body_bytes)?;
        pool.log_in(None)?;
        if let Pace::Mixed { .. } = self.pace {
            mixed::form_groups(&mut pool)?;
        }
        pool.begin_key_logs()?;
        Ok(pool)
    }

    /// Measures this load with new users, whom several threads share. Each thread has conversations of its own.
    pub(crate) fn measure_in_threads(
        self,
        load: &Load,
        access: impl Fn() -> Result<Access> + Sync,
        sample: impl Fn() -> Result<ProcessorTime> + Sync,
    ) -> Result<Phase> {
        // The other half of the processors is for the server.
        let half = || std::thread::available_parallelism().map_or(1, usize::from) / 2;
        let wanted = load.generator_threads.unwrap_or_else(half);
        let threads = wanted.min(self.topology.users() / USERS_PER_THREAD_MIN).max(1);
        let part = self.part(threads);
        let prepared = Barrier::new(threads);
        let run = || {
            let pool = access().and_then(|access| part.prepare(access, load.body));
            // A thread that has failed waits, too, because the others would otherwise wait for ever.
            prepared.wait();
            part.measure(&mut pool?, load.seconds, &sample)
        };
        let phases: Result<Vec<Phase>> = std::thread::scope(|scope| {
            let running: Vec<_> = (0..threads).map(|_| scope.spawn(run)).collect();
            let ended = running.into_iter().map(|thread| thread.join());
            ended.map(|ended| ended.map_err(|_| anyhow!("a thread of the generator has panicked"))?).collect()
        });
        let mut phases = phases?;
        let mut whole = phases.pop().context("the generator has no thread")?;
        phases.iter().try_for_each(|phase| whole.add(phase))?;
        Ok(whole)
    }

    /// Returns one of `parts` equal shares of the users and of their rate.
    fn part(self, parts: usize) -> Self {
        let pace = match self.pace {
            Pace::Closed { .. } => self.pace,
            Pace::Open { per_second } => Pace::Open { per_second: per_second / parts as f64 },
            Pace::Mixed { per_second } => Pace::Mixed { per_second: per_second / parts as f64 },
        };
        Self { topology: self.topology.part(parts), pace }
    }

    /// Warms the server up, measures for `seconds`, and waits for the last messages. Calls `sample` when the measured
    /// period begins, and when it ends.
    pub(crate) fn measure(
        self,
        pool: &mut ClientPool,
        seconds: u64,
        mut sample: impl FnMut() -> Result<ProcessorTime>,
    ) -> Result<Phase> {
        let mut driver = self.start(pool);
        let from_us = pool.clock.micros() + (seconds / 10).clamp(2, 10) * 1_000_000;
        let until_us = from_us + seconds * 1_000_000;
        pool.traffic.tally.window = Window::new(from_us, until_us)?;
        driver.run(pool, "warm-up", from_us)?;

        let before = sample()?;
        let mut by_minute = Vec::new();
        for minute in 1..=seconds / 60 {
            let acked_before = pool.traffic.tally.window.acked;
            driver.run(pool, "measuring", from_us + minute * MINUTE_US)?;
            by_minute.push((pool.traffic.tally.window.acked - acked_before) as f64 / 60.0);
        }
        driver.run(pool, "measuring", until_us)?;
        let after = sample()?;
        pool.drain()?;

        let tally = &pool.traffic.tally;
        if tally.window.acked == 0 {
            print_error!("no message was acknowledged in the measured period: raise --seconds or --rate");
        }
        let time = ProcessorTime {
            server_us: after.server_us.saturating_sub(before.server_us),
            threads: after.threads.since(&before.threads),
            generator_us: after.generator_us.saturating_sub(before.generator_us),
        };
        let window = tally.window.clone();
        Ok(Phase {
            window,
            time,
            by_minute,
            acked: tally.acked,
            signals: tally.signals,
            faults: pool.faults(),
        })
    }

    fn start(self, pool: &mut ClientPool) -> Driver {
        match self.pace {
            Pace::Closed { window } => {
                pool.keep_sending(window);
                Driver::Windows
            }
            Pace::Open { per_second } => Driver::Schedule(Schedule::new(per_second, pool.clock.micros())),
            Pace::Mixed { per_second } => Driver::Habits(Habits::new(pool, per_second)),
        }
    }
}

impl Pace {
    pub(crate) fn put(self, report: &mut Report) {
        match self {
            Self::Closed { window } => report.put("window", window),
            Self::Open { per_second } | Self::Mixed { per_second } => report.put("rate", per_second),
        };
    }
}

impl Driver {
    fn run(&mut self, pool: &mut ClientPool, label: &str, until_us: u64) -> Result<()> {
        match self {
            Self::Windows => pool.run(label, until_us, None),
            Self::Schedule(schedule) => pool.run(label, until_us, Some(schedule)),
            Self::Habits(habits) => {
                pool.run_with(label, until_us, |pool, now_us| Some(habits.act(pool, now_us)))
            }
        }
    }
}

impl ProcessorTime {
    /// Returns the time that the server with this process id and the generator have used so far.
    pub(crate) fn of_process(pid: u32) -> Result<Self> {
        Ok(Self {
            server_us: process::cpu_us(pid)?,
            threads: process::thread_times(pid)?,
            generator_us: process::cpu_us(std::process::id())?,
        })
    }
}

impl Phase {
    /// Adds the messages of another thread of the generator, which has measured the same period.
    fn add(&mut self, other: &Self) -> Result<()> {
        self.window.add(&other.window)?;
        for (rate, theirs) in self.by_minute.iter_mut().zip(&other.by_minute) {
            *rate += theirs;
        }
        self.acked += other.acked;
        self.signals.add(other.signals);
        for (key, count) in &other.faults.0 {
            *self.faults.0.entry(key.clone()).or_default() += count;
        }
        Ok(())
    }

    pub(crate) fn acked_per_second(&self) -> f64 {
        self.window.per_second(self.window.acked)
    }

    /// Divides microseconds of the measured period by its acknowledged messages.
    pub(crate) fn per_message(&self, us: u64) -> f64 {
        us as f64 / self.window.acked.max(1) as f64
    }

    pub(crate) fn server_us_per_message(&self) -> f64 {
        self.per_message(self.time.server_us)
    }

    pub(crate) fn generator_us_per_message(&self) -> f64 {
        self.per_message(self.time.generator_us)
    }

    /// Returns the median time from the moment at which a message was due until its recipient had it.
    pub(crate) fn median_ms(&self) -> f64 {
        self.window.send_to_receive.quantile_ms(0.5)
    }

    /// Returns the rate of the last whole minute, relative to that of the first. `None` without two minutes.
    pub(crate) fn last_minute_to_first(&self) -> Option<f64> {
        let [first, .., last] = self.by_minute.as_slice() else { return None };
        Some(last / first)
    }
}
