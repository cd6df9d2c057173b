//! Keeps the settled time of a core: the time by which it destroys data.
//!
//! Each worker continues its own copy of the clock. This one is stored, shown to operators, and read by the server's own tasks.

pub(crate) mod report;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result};
use iris_core_runtime::{Core, CoreClock};
use iris_server_limits::{CLOCK_JUMP_MS, CLOCK_READ_MS, CLOCK_STORE_MS, RETENTION_CAUTION_MS, SETTLING_MS};
use iris_store::Engine;
use iris_types::{Monotonic, Timestamp};
use iris_worker::{Cell, SettledClock, SettledTime, StoredClock};

/// The settled clock of one process.
pub(crate) struct Timekeeper {
    clocks: CoreClock,
    state: Mutex<State>,
}

#[derive(Clone, Debug)]
struct State {
    stored: StoredClock,
    /// The last readings of the two clocks.
    wall: Timestamp,
    mono: Monotonic,
    retention_days: Option<u32>,
    retention_since: Monotonic,
}

impl Timekeeper {
    /// Continues the settled time of the data in `engine`. It writes nothing.
    pub(crate) fn open(engine: &Engine, cell: &Cell, clocks: CoreClock) -> Result<Self> {
        let (wall, mono) = clocks();
        let stored = StoredClock::at_start(engine, cell, wall).context("cannot read the settled time")?;
        let state = State { stored, wall, mono, retention_days: None, retention_since: mono };
        Ok(Self { clocks, state: Mutex::new(state) })
    }

    /// Returns the time by which data may be destroyed.
    pub(crate) fn settled(&self) -> SettledTime {
        self.read().settled()
    }

    /// Returns a copy of the clock for workers that start now.
    pub(crate) fn copy(&self) -> SettledClock {
        self.read().stored.clock.clone()
    }

    /// Records the retention that the workers have just been given.
    pub(crate) fn note_retention(&self, days: Option<u32>) {
        let mut state = self.read();
        if std::mem::replace(&mut state.retention_days, days) != days {
            state.retention_since = state.mono;
        }
    }

    /// Lets the present time of the wall clock count as settled: in `cores`, and through the register in the other cores.
    pub(crate) fn confirm(&self, engine: &Engine, cores: &[Arc<Core>]) -> Result<()> {
        loop {
            let (found, version) = StoredClock::read(engine)?.unzip();
            let State { mut stored, wall, .. } = self.read().clone();
            stored.confirmations = stored.confirmations.max(found.map_or(0, |found| found.confirmations)) + 1;
            stored.clock = SettledClock::new(wall);
            // After a conflict with another core, the next round builds on its value.
            if stored.write(engine, version)? {
                self.adopt(stored, cores);
                return Ok(());
            }
        }
    }

    /// Reads the clocks and stores the settled time, until `stop` is set.
    pub(crate) fn run(&self, engine: &Engine, cores: &[Arc<Core>], stop: &AtomicBool) {
        let mut due = Monotonic::default();
        let mut stored_doubt = None;
        while !stop.load(Ordering::SeqCst) {
            let state = self.read().clone();
            let doubt = state.stored.clock.doubt();
            let writes = state.mono >= due || doubt != stored_doubt;
            let awaits_confirmation = doubt.is_some() || state.lag_ms() > CLOCK_JUMP_MS;
            // The engine's own watch reports its errors. An older value only lets the next start wait for more.
            if (writes || awaits_confirmation) && self.exchange(engine, cores, writes).unwrap_or(false) {
                due = state.mono.plus_millis(CLOCK_STORE_MS);
                stored_doubt = doubt;
            }
            std::thread::park_timeout(Duration::from_millis(CLOCK_READ_MS));
        }
    }

    /// Follows a confirmation at another core, and then stores the clock if `writes` is set. Returns `true` if it is stored.
    fn exchange(&self, engine: &Engine, cores: &[Arc<Core>], writes: bool) -> Result<bool> {
        let (found, version) = StoredClock::read(engine)?.unzip();
        if let Some(found) = found {
            self.adopt(found, cores);
        }
        let stored = self.read().stored.clone();
        Ok(writes && stored.write(engine, version)?)
    }

    /// Goes on from `other` if it has a new confirmation. A wall clock that differs from the confirmed one stays in doubt.
    fn adopt(&self, mut other: StoredClock, cores: &[Arc<Core>]) {
        let mut state = self.read();
        if other.confirmations > state.stored.confirmations {
            other.clock.advance(state.wall, 0, SETTLING_MS);
            for core in cores {
                core.set_clock(&other.clock);
            }
            state.stored = other;
        }
    }

    /// Returns the state after a new reading of the clocks.
    fn read(&self) -> MutexGuard<'_, State> {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let (wall, mono) = (self.clocks)();
        let run_ms = mono.millis_since(state.mono);
        state.stored.clock.advance(wall, run_ms, SETTLING_MS);
        state.wall = wall;
        state.mono = mono;
        state
    }
}

impl std::fmt::Debug for Timekeeper {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.state.fmt(f)
    }
}

impl State {
    fn settled(&self) -> SettledTime {
        self.stored.clock.time(self.wall)
    }

    fn lag_ms(&self) -> u64 {
        self.wall.millis_since(self.settled().get())
    }

    /// Returns for how many more milliseconds the retention only hides messages.
    fn retention_wait_ms(&self) -> u64 {
        self.retention_since.plus_millis(RETENTION_CAUTION_MS).millis_since(self.mono)
    }
}

#[cfg(test)]
mod tests;
