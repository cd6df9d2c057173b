//! A client program that a scenario drives through its input and output.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, ChildStdout, Command, Stdio};

use anyhow::{Context, Result, ensure};

/// A process that is killed when this value is dropped.
pub(crate) struct Process {
    pub(crate) child: Child,
    output: BufReader<ChildStdout>,
}

impl Process {
    pub(crate) fn start(command: &mut Command) -> Result<Self> {
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let output = BufReader::new(child.stdout.take().context("no output")?);
        Ok(Self { child, output })
    }

    pub(crate) fn line(&mut self) -> Result<String> {
        let mut line = String::new();
        ensure!(self.output.read_line(&mut line)? > 0, "a program has ended");
        Ok(line)
    }

    /// Waits for an event of `iris chat --json`, and returns its line.
    pub(crate) fn event(&mut self, name: &str) -> Result<String> {
        loop {
            let line = self.line()?;
            ensure!(!line.starts_with("{\"error\""), "iris chat: {line}");
            if line.starts_with(&format!("{{\"{name}\"")) {
                return Ok(line);
            }
        }
    }

    pub(crate) fn stop(mut self) -> Result<()> {
        rustix::process::kill_process(
            rustix::process::Pid::from_child(&self.child),
            rustix::process::Signal::TERM,
        )?;
        ensure!(self.child.wait()?.success(), "a program has not stopped cleanly");
        Ok(())
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}
