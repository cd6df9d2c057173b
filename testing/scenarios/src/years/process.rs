//! A child process that does not outlive its owner.

use std::process::{Child, ExitStatus};
use std::time::Duration;
use std::{fmt, fs};

use anyhow::{Context, Result};
use rustix::process::{Pid, Signal, kill_process};

use super::clock::{PATIENCE, poll};

/// The unit of processor time in `/proc`.
const TICKS_PER_SECOND: f64 = 100.0;

/// A process that is killed when this value is dropped.
pub(super) struct Process(pub(super) Child);

/// The resources that a process has used.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cost {
    pub(super) processor_s: f64,
    /// The peak of its resident memory.
    pub(super) peak_mib: f64,
}

impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.2} s and {:.0} MiB", self.processor_s, self.peak_mib)
    }
}

impl Process {
    pub(super) fn signal(&self, signal: Signal) -> Result<()> {
        Ok(kill_process(Pid::from_child(&self.0), signal)?)
    }

    pub(super) fn has_ended(&mut self) -> Result<bool> {
        Ok(self.0.try_wait()?.is_some())
    }

    pub(super) fn wait(&mut self) -> Result<ExitStatus> {
        poll(PATIENCE, || self.has_ended())?;
        self.0.try_wait()?.context("the process does not end")
    }

    /// Waits for the end of the process, however long that takes.
    pub(super) fn measure(self) -> Result<Cost> {
        let read = |name| fs::read_to_string(format!("/proc/{}/{name}", self.0.id()));
        let mut peak_kib = 0.0;
        // A process that has ended has no memory, but keeps its times until it is waited for.
        while let Some((_, rest)) = read("status")?.split_once("VmHWM:") {
            peak_kib = rest.split_whitespace().next().context("no peak of memory")?.parse()?;
            #[allow(clippy::disallowed_methods, reason = "the benchmark polls another process")]
            std::thread::sleep(Duration::from_millis(2));
        }
        let stat = read("stat")?;
        let ticks = stat.split(' ').skip(13).take(2).map(str::parse::<f64>).sum::<Result<f64, _>>()?;
        Ok(Cost { processor_s: ticks / TICKS_PER_SECOND, peak_mib: peak_kib / 1_024.0 })
    }

    /// Returns `true` if a thread runs, or waits for a processor or a disk.
    pub(super) fn is_busy(&self) -> bool {
        let threads = fs::read_dir(format!("/proc/{}/task", self.0.id())).into_iter().flatten().flatten();
        let mut states = threads.filter_map(|thread| fs::read_to_string(thread.path().join("stat")).ok());
        states.any(|stat| stat.contains(") R ") || stat.contains(") D "))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Both fail only if the process has ended already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
