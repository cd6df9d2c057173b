//! The server that a benchmark measures. It is already running, or the benchmark starts it.

use std::fs::{self, File};
use std::io::Write as _;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_edge::TokenSecret;
use iris_http_client::blocking::{read_page, status_line};
use iris_protocol::Versions;
use iris_server_files::{DevFiles, Ready, hexadecimal, random, read_token_secret};
use iris_stdio::print_error;
use serde_json::Value;

use crate::clock::Stopwatch;
use crate::generator::Access;
use crate::options::Load;
use crate::tls;
use crate::transport::Endpoint;

/// Maximum number of seconds to wait until a server that the benchmark has started is ready, or has stopped.
const START_S_MAX: f64 = 60.0;
/// Interval at which the benchmark polls while it waits for the server's process to become ready or to exit.
const LOOK: Duration = Duration::from_millis(2);
/// Maximum time to wait for an answer of the server's administration listener.
const STATS_MAX: Duration = Duration::from_secs(2);

/// The server that a benchmark measures.
pub struct Target {
    pub ready: Ready,
    own: Option<OwnServer>,
}

impl Target {
    /// Returns the server that the options name, which is already running. With `--spawn`, starts a new one with the
    /// settings in `overrides`, which is TOML.
    pub fn open(load: &Load, overrides: &str) -> Result<Self> {
        if !load.spawn {
            return Ok(Self { ready: Ready::read(&DevFiles::new(&load.dir)?.ready())?, own: None });
        }
        Self::start(OwnServer::new(load, overrides)?)
    }

    /// Starts `own`, and waits until it is ready.
    pub fn start(mut own: OwnServer) -> Result<Self> {
        let ready = own.start()?;
        Ok(Self { ready, own: Some(own) })
    }

    pub fn access(&self, load: &Load, window: usize) -> Result<Access> {
        access(&self.ready, load.protocol, window)
    }

    /// Returns the server process that this benchmark has started, or `None` if the server was already running.
    pub fn own(&mut self) -> Option<&mut OwnServer> {
        self.own.as_mut()
    }

    /// Returns the directory of the server, as `--dir` names it.
    pub(crate) fn directory(&self) -> Result<&Path> {
        self.ready.ca_file.parent().context("the server's authority is in no directory")
    }

    pub fn pid(&self) -> u32 {
        self.ready.pid
    }

    /// Returns the sum of a figure over the server's process and those of its further edges.
    pub(crate) fn sum(&self, figure: fn(u32) -> Result<u64>) -> Result<u64> {
        let further = self.ready.further_edges.iter().map(|edge| edge.pid);
        std::iter::once(self.pid()).chain(further).map(figure).sum()
    }

    /// Returns the number of the server's edge processes.
    pub(crate) fn edges(&self) -> usize {
        1 + self.ready.further_edges.len()
    }

    /// Makes clients connect to the edge with this number. The server's own process has the number 0.
    pub(crate) fn use_edge(&mut self, number: usize) {
        if let Some(edge) = number.checked_sub(1).and_then(|index| self.ready.further_edges.get(index)) {
            self.ready.address = edge.address;
        }
    }

    /// Returns the server's statistics from `/stats`.
    pub fn statistics(&self) -> Result<Value> {
        statistics(&self.ready)
    }
}

/// Returns the settings with which simulated devices connect and log in to the server that `ready` describes.
/// `protocol` is the highest protocol version that they offer, and `window` is their send window.
pub fn access(ready: &Ready, protocol: u8, window: usize) -> Result<Access> {
    Ok(Access {
        endpoint: Endpoint { address: ready.address, tls: tls::client_config(&ready.ca_file)? },
        secret: read_token_secret(&ready.secret_file, TokenSecret::new)?,
        versions: if protocol == 1 { Versions::ONLY_1 } else { Versions::ALL },
        window,
    })
}

/// Reads the statistics of a server from `/stats`.
pub fn statistics(ready: &Ready) -> Result<Value> {
    statistics_at(ready.admin_address)
}

/// Does the same for the process whose administration listener has this address.
pub fn statistics_at(address: SocketAddr) -> Result<Value> {
    let page = read_page(address, "/stats", STATS_MAX).context("the admin listener does not answer")?;
    if page.status() != 200 {
        bail!("GET /stats: {}", status_line(&page));
    }
    serde_json::from_str(page.body()).context("/stats is no JSON")
}

/// A server process that this benchmark has started, with a directory of its own. When this value is dropped, the
/// process is killed and the directory is removed, unless [`Self::keep`] was called.
pub struct OwnServer {
    program: PathBuf,
    folder: PathBuf,
    child: Option<Child>,
    kept: bool,
    /// Argument with which `iris dev` starts further processes, like `--cluster=3`. `None` for a single server.
    pub processes: Option<String>,
    /// Further environment variables of the server, each with its value.
    pub environment: Vec<(&'static str, &'static str)>,
}

impl OwnServer {
    /// Creates the server's directory without starting the process. `overrides` contains settings of the server as
    /// TOML.
    ///
    /// # Errors
    /// The directory cannot be created.
    pub fn new(load: &Load, overrides: &str) -> Result<Self> {
        let program = match &load.program {
            Some(program) => program.clone(),
            None => std::env::current_exe().context("cannot find this program's file")?,
        };
        Self::of_program(program, if overrides.is_empty() { &load.settings } else { overrides })
    }

    /// Does the same as [`Self::new`] for the binary `program`.
    ///
    /// # Errors
    /// The directory cannot be created.
    pub fn of_program(program: PathBuf, overrides: &str) -> Result<Self> {
        let name = format!("iris-bench-{}", &hexadecimal(&random::<6>()?[..])[..]);
        let folder = std::env::temp_dir().join(name);
        fs::create_dir(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
        let own =
            Self { program, folder, child: None, kept: false, processes: None, environment: Vec::new() };
        fs::write(own.overrides(), overrides)?;
        Ok(own)
    }

    /// Returns the directory for the server's files, which is passed to it with `iris dev --dir`.
    pub fn directory(&self) -> PathBuf {
        self.folder.join("server")
    }

    /// Starts the server's process and waits until it is ready. Returns the contents of its `ready.json`, with its
    /// addresses.
    pub fn start(&mut self) -> Result<Ready> {
        self.launch()?;
        let clock = Stopwatch::start();
        loop {
            if let Some(ready) = self.ready() {
                // The limits are printed because they are much higher than normal: all simulated users have the same
                // address.
                print_error!("limits of the server: {}", ready.limits);
                return Ok(ready);
            }
            if let Some(status) = self.ended()? {
                bail!("the server ended at its start ({status}):\n{}", self.log_tail());
            }
            if clock.seconds() > START_S_MAX {
                bail!("the server is not ready after {START_S_MAX} s:\n{}", self.log_tail());
            }
            // Waits for a file that another process writes, by checking again and again.
            std::thread::park_timeout(LOOK);
        }
    }

    /// Starts the process without waiting until the server is ready.
    pub fn launch(&mut self) -> Result<()> {
        let directory = self.directory();
        Ready::remove(&DevFiles::new(&directory)?.ready())?;
        let log = File::options().create(true).append(true).open(self.log())?;
        let child = Command::new(&self.program)
            .arg("dev")
            .arg("--dir")
            .arg(&directory)
            .args(["--listen", "127.0.0.1:0", "--no-accounts", "--overrides"])
            .arg(self.overrides())
            .args(&self.processes)
            .envs(self.environment.iter().copied())
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(log)
            .spawn()
            .with_context(|| format!("cannot start {}", self.program.display()))?;
        self.child = Some(child);
        Ok(())
    }

    /// Returns the contents of the server's `ready.json`, with its addresses. Returns `None` until the process that was
    /// started last has written that file.
    pub fn ready(&self) -> Option<Ready> {
        let path = DevFiles::new(&self.directory()).ok()?.ready();
        let ready = if path.exists() { Ready::read(&path).ok()? } else { return None };
        (Some(ready.pid) == self.child.as_ref().map(Child::id)).then_some(ready)
    }

    /// Returns the exit status of the server's process if it has exited. Returns `None` if it is still running, was
    /// never started, or was ended by `kill` or `stop`.
    pub fn ended(&mut self) -> Result<Option<ExitStatus>> {
        Ok(match &mut self.child {
            Some(child) => child.try_wait()?,
            None => None,
        })
    }

    /// Gives the running process a command, as an operator of `iris dev --regions` would type it.
    pub fn command(&mut self, line: &str) -> Result<()> {
        let input = self.child.as_mut().and_then(|child| child.stdin.as_mut());
        Ok(writeln!(input.context("the server is not running")?, "{line}")?)
    }

    /// Kills the process with SIGKILL and waits until it has ended.
    pub fn kill(&mut self) -> Result<()> {
        if let Some(mut child) = self.child.take() {
            child.kill().context("cannot kill the server")?;
            child.wait()?;
        }
        Ok(())
    }

    /// Stops the server's process with SIGTERM and waits for it. Kills it if it has not exited after `START_S_MAX`
    /// seconds.
    pub fn stop(&mut self) -> Result<()> {
        let Some(child) = &mut self.child else { return Ok(()) }; // Killed before.
        if child.try_wait()?.is_some() {
            return self.kill(); // The id of an ended process may be another one's by now.
        }
        let pid = rustix::process::Pid::from_child(child);
        rustix::process::kill_process(pid, rustix::process::Signal::TERM)?;
        let clock = Stopwatch::start();
        while child.try_wait()?.is_none() && clock.seconds() < START_S_MAX {
            // Waits for the end of another process, by checking again and again.
            std::thread::park_timeout(LOOK);
        }
        self.kill()
    }

    /// Keeps the server's directory when this value is dropped, so that somebody can investigate it. Returns its path.
    pub fn keep(&mut self) -> &Path {
        self.kept = true;
        &self.folder
    }

    /// Returns the last 20 lines that the server has written to standard error, for error messages.
    pub fn log_tail(&self) -> String {
        let text = fs::read_to_string(self.log()).unwrap_or_default();
        let lines: Vec<_> = text.lines().collect();
        lines.get(lines.len().saturating_sub(20)..).unwrap_or_default().join("\n")
    }

    /// Returns the path of the file with the settings for the next start of the server.
    pub fn overrides(&self) -> PathBuf {
        self.folder.join("overrides.toml")
    }

    fn log(&self) -> PathBuf {
        self.folder.join("server.log")
    }
}

impl Drop for OwnServer {
    fn drop(&mut self) {
        // An error is ignored, because `drop` cannot return it.
        // The databases of a killed cluster would still write to the directory while it is removed.
        let _ = if self.processes.is_some() { self.stop() } else { self.kill() };
        if !self.kept {
            let _ = fs::remove_dir_all(&self.folder);
        }
    }
}

/// Returns the total size of all files in a directory and its subdirectories, in bytes.
pub fn directory_bytes(folder: &Path) -> Result<u64> {
    let mut sum = 0;
    for entry in fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))? {
        let entry = entry?;
        // The file was removed after the directory was listed.
        let Ok(metadata) = entry.metadata() else { continue };
        sum += if metadata.is_dir() { directory_bytes(&entry.path())? } else { metadata.len() };
    }
    Ok(sum)
}
