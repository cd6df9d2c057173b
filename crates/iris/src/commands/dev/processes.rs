//! Child processes of a development cluster. They end when `iris dev` ends, even if it is killed.

use std::fs::OpenOptions;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use rustix::process::{Pid, Signal, kill_process};

/// Pause between two checks if a process has become ready or has ended.
pub(super) const PAUSE: Duration = Duration::from_millis(100);
/// Maximum number of checks, `PAUSE` apart, while waiting for a process to become ready or to end: about one minute.
const LOOKS: u32 = 600;

/// A server process that can be started again. It is stopped when this value is dropped.
pub(super) struct Process {
    pub(super) name: String,
    command: Command,
    pub(super) log: PathBuf,
    child: Option<Child>,
}

/// Builds a command that runs `program` so that it receives `signal` when the spawning thread ends. `wrapper` is an
/// optional command prefix, such as `unshare` and its arguments.
pub(super) fn bound_to_this_thread(wrapper: &[&str], signal: &str, program: &Path) -> Command {
    let mut words = wrapper.iter().copied().chain(["setpriv", "--pdeathsig", signal, "--"]);
    let mut command = Command::new(words.next().unwrap_or_default());
    // In a group of its own it does not get the terminal's Ctrl-C, so that the processes can be stopped in order.
    command.args(words).arg(program).process_group(0).stdin(Stdio::null());
    command
}

/// Runs a command to completion. If it fails, returns an error with its standard error output.
pub(super) fn run(command: &mut Command) -> Result<()> {
    let output = command.output().with_context(|| cannot_start(command))?;
    if !output.status.success() {
        bail!("{command:?} failed: {}", String::from_utf8_lossy(&output.stderr).trim());
    }
    Ok(())
}

fn cannot_start(command: &Command) -> String {
    format!("cannot start {}; in Debian it comes with util-linux", command.get_program().display())
}

impl Process {
    /// Starts a process, with its output in the file `log`.
    pub(super) fn start(name: String, command: Command, log: PathBuf) -> Result<Self> {
        let mut process = Self { name, command, log, child: None };
        process.restart()?;
        Ok(process)
    }

    pub(super) fn restart(&mut self) -> Result<()> {
        let log = OpenOptions::new().create(true).append(true).open(&self.log);
        let log = log.with_context(|| format!("cannot write {}", self.log.display()))?;
        let child = self.command.stdout(log.try_clone()?).stderr(log).spawn();
        let child = child.with_context(|| cannot_start(&self.command))?;
        let pid = self.child.insert(child).id();
        Ok(std::fs::write(self.log.with_file_name("pid"), pid.to_string())?)
    }

    /// Returns the id of the process. `None` if it has ended.
    pub(super) fn pid(&mut self) -> Option<u32> {
        self.child.take_if(|child| !matches!(child.try_wait(), Ok(None)));
        self.child.as_ref().map(Child::id)
    }

    /// Polls until `is_ready` returns `true`, and fails after about a minute. If the process ends meanwhile, restarts
    /// it if `retries` is set, and fails otherwise.
    pub(super) fn wait_until(&mut self, retries: bool, mut is_ready: impl FnMut() -> bool) -> Result<()> {
        for _ in 0..LOOKS {
            match self.pid() {
                Some(_) if is_ready() => return Ok(()),
                Some(_) => {}
                None if retries => self.restart()?,
                None => break,
            }
            std::thread::park_timeout(PAUSE);
        }
        let log = std::fs::read_to_string(&self.log).unwrap_or_default();
        let mut last: Vec<&str> = log.lines().rev().take(5).collect();
        last.reverse();
        bail!("{} does not start. The end of {}:\n{}", self.name, self.log.display(), last.join("\n"))
    }

    /// Ends the process with SIGKILL, if it runs.
    pub(super) fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            // It may have ended in this moment.
            let _ = child.kill().and_then(|()| child.wait());
        }
    }

    /// Asks the process to stop cleanly, without waiting for it.
    pub(super) fn interrupt(&mut self) {
        if let Some(pid) = self.pid().and_then(|pid| Pid::from_raw(pid.try_into().ok()?)) {
            // It may have ended in this moment, or be frozen.
            let _ = kill_process(pid, Signal::INT).and_then(|()| kill_process(pid, Signal::CONT));
        }
    }

    /// Waits until the process has ended after [`Self::interrupt`]. Kills it if that takes too long.
    pub(super) fn wait(&mut self) {
        let has_ended =
            (0..LOOKS).any(|_| self.pid().inspect(|_| std::thread::park_timeout(PAUSE)).is_none());
        if !has_ended {
            self.kill();
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.interrupt();
        self.wait();
    }
}
