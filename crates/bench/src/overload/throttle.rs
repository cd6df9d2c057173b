//! Slows a server down by stopping and continuing its process, so that a load generator on the same machine can offer a
//! multiple of its capacity. Unlike a processor quota, this needs no privileges.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use rustix::process::{Pid, Signal, kill_process};

use crate::clock::Stopwatch;

/// Microseconds in which the server runs once and is stopped once.
const PERIOD_US: u64 = 10_000;
/// Longest stop in microseconds. A longer one would look like a standing queue to the server.
const STOP_US_MAX: u64 = 15_000;

/// Lets the process run for `run_percent` of the time until `is_over` is set, and leaves it running. It has to be a child
/// that nobody has waited for, so that its id stays its own.
pub(super) fn run(pid: u32, run_percent: u8, is_over: &AtomicBool) -> Result<()> {
    if run_percent >= 100 {
        return Ok(());
    }
    let pid = Pid::from_raw(i32::try_from(pid)?).context("the server has no process id")?;
    let run_percent = u64::from(run_percent.max(1));
    let mut owed_us = 0;
    while !is_over.load(Ordering::Relaxed) {
        let running = Stopwatch::start();
        pause(PERIOD_US * run_percent / 100);
        kill_process(pid, Signal::STOP).context("cannot stop the server")?;
        // On busy processors this thread wakes late. The next stops are then longer, so that the share stays the same.
        owed_us += running.micros() * (100 - run_percent) / run_percent;
        let stopped = Stopwatch::start();
        pause(owed_us.min(STOP_US_MAX));
        owed_us = owed_us.saturating_sub(stopped.micros());
        kill_process(pid, Signal::CONT).context("cannot continue the server")?;
    }
    Ok(())
}

#[allow(clippy::disallowed_methods, reason = "the time itself is the purpose, and no event ends it")]
fn pause(micros: u64) {
    std::thread::sleep(Duration::from_micros(micros));
}
