//! A child process that does not outlive its owner.

use std::fs;
use std::process::{Child, ExitStatus};

use anyhow::{Context, Result};
use rustix::process::{Pid, Signal, kill_process};

use super::clock::{PATIENCE, poll};

/// A process that is killed when this value is dropped.
pub(super) struct Process(pub(super) Child);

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
