//! The clocks of the processes under test, which `clock.c` shifts, and the waits of the test itself, in real time.

use std::fs::{self, File};
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use iris_bench::clock::Stopwatch;

pub(super) const HOUR_S: i64 = 3_600;
pub(super) const DAY_S: i64 = 24 * HOUR_S;
/// Real time after which a process that has not done its work counts as stuck.
pub(super) const PATIENCE: Duration = Duration::from_secs(60);
/// Real time within which a waiting thread notices a shift of its clock.
const SLICE: Duration = Duration::from_millis(40);

/// The clock of one or more machines.
#[derive(Clone)]
pub(super) struct Clock {
    library: PathBuf,
    file: PathBuf,
}

impl Clock {
    /// Creates a clock with the right time. Compiles the library into `directory`, unless it is there.
    pub(super) fn new(directory: &Path, name: &str) -> Result<Self> {
        let clock =
            Self { library: directory.join("clock.so"), file: directory.join(name).with_extension("clock") };
        if !clock.library.exists() {
            let source = directory.join("clock.c");
            fs::write(&source, include_str!("clock.c"))?;
            let mut compiler = Command::new("cc");
            compiler.args(["-shared", "-fPIC", "-O2", "-Wall", "-Wextra", "-Werror"]);
            compiler.arg(format!("-DSLICE_MS={}", SLICE.as_millis()));
            compiler.arg(source).arg("-o").arg(&clock.library);
            ensure!(compiler.status().context("cannot run cc")?.success(), "clock.c does not compile");
        }
        fs::write(&clock.file, [0; 16])?;
        Ok(clock)
    }

    /// Lets `passed_s` have passed since the clock's creation, and makes its date wrong by `error_s`.
    pub(super) fn set(&self, passed_s: i64, error_s: i64) -> Result<()> {
        let shift = [(passed_s + error_s).to_ne_bytes(), passed_s.to_ne_bytes()].concat();
        // Processes have mapped the file, so it must never be shorter.
        Ok(File::options().write(true).open(&self.file)?.write_all_at(&shift, 0)?)
    }

    /// Returns a command whose process reads this clock.
    pub(super) fn command(&self, program: &Path) -> Command {
        let mut command = Command::new(program);
        command.envs(self.environment());
        command
    }

    /// Returns the variables with which a process reads this clock.
    pub(super) fn environment(&self) -> Vec<(&'static str, PathBuf)> {
        vec![("LD_PRELOAD", self.library.clone()), ("IRIS_YEARS_CLOCK", self.file.clone())]
    }
}

/// Calls `is_done` until it returns `true`. Returns `false` if that takes longer than `limit`.
pub(super) fn poll(limit: Duration, mut is_done: impl FnMut() -> Result<bool>) -> Result<bool> {
    let stopwatch = Stopwatch::start();
    while !is_done()? {
        let waited = Duration::from_micros(stopwatch.micros());
        if waited > limit {
            return Ok(false);
        }
        #[allow(clippy::disallowed_methods, reason = "the test polls other processes")]
        std::thread::sleep(SLICE + waited / 8);
    }
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn process_reads_the_shifted_date() -> Result<()> {
        let folder = tempfile::tempdir()?;
        let clock = Clock::new(folder.path(), "test")?;
        let read = || -> Result<i64> {
            let output = clock.command(Path::new("date")).arg("+%s").output()?;
            Ok(String::from_utf8(output.stdout)?.trim().parse()?)
        };
        let before = read()?;
        clock.set(400 * DAY_S, -30 * DAY_S)?;
        assert_eq!((read()? - before) / DAY_S, 370);
        Ok(())
    }
}
