//! Machines: network namespaces on one bridge, with their processes. The clients are on the bridge itself.

use std::collections::BTreeMap;
use std::fmt;
use std::fs::{self, File};
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_bench::clock::Stopwatch;
use rustix::process::{Pid, Signal, kill_process};

/// Pause between two looks at other processes, which tell of no event.
const PAUSE: Duration = Duration::from_millis(100);
/// Time after which a wait for the cluster fails. It is far above every bound, so a busy machine does not reach it.
pub(super) const PATIENCE_S: u64 = 180;

/// A machine, by its role and its number from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Machine {
    Database(u8),
    Core(u8),
    Edge(u8),
}

use Machine::{Core, Database, Edge};

pub(super) const DATABASES: [Machine; 3] = [Database(1), Database(2), Database(3)];
pub(super) const CORES: [Machine; 3] = [Core(1), Core(2), Core(3)];
pub(super) const EDGES: [Machine; 2] = [Edge(1), Edge(2)];
/// A core that runs only while it joins and leaves.
pub(super) const FOURTH_CORE: Machine = Core(4);

/// Returns the machines that run between the faults.
pub(super) fn regular() -> impl Iterator<Item = Machine> {
    DATABASES.into_iter().chain(CORES).chain(EDGES)
}

impl Machine {
    pub(super) const fn address(self) -> Ipv4Addr {
        let host = match self {
            Database(number) => 10 + number,
            Core(number) => 20 + number,
            Edge(number) => 30 + number,
        };
        Ipv4Addr::new(10, 0, 0, host)
    }

    /// Returns a command that runs on this machine. `line` has its first words.
    pub(super) fn command(self, line: &str) -> Command {
        command(&format!("ip netns exec {self} {line}"))
    }

    /// Drops the packets that arrive from `sender`, without telling it.
    pub(super) fn ignore(self, sender: Machine) -> Result<()> {
        run(&mut self.command(&format!("nft add rule ip cuts in ip saddr {} drop", sender.address())))
    }

    /// Drops all packets from and to other machines.
    pub(super) fn unplug(self) -> Result<()> {
        run(self.command("nft").arg("add rule ip cuts in iif eth0 drop; add rule ip cuts out oif eth0 drop"))
    }

    /// Ends [`Self::ignore`] and [`Self::unplug`].
    pub(super) fn reconnect(self) -> Result<()> {
        run(&mut self.command("nft flush table ip cuts"))
    }

    /// Sends a signal to all processes of the machine. Returns their number.
    pub(super) fn signal(self, signal: Signal) -> Result<usize> {
        let listed = output(&mut command(&format!("ip netns pids {self}")))?;
        let pids = listed.lines().filter_map(|line| Pid::from_raw(line.parse().ok()?));
        // A process may have ended since it was listed.
        Ok(pids.filter(|pid| kill_process(*pid, signal).is_ok()).count())
    }
}

impl fmt::Display for Machine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Database(number) => write!(f, "db-{number}"),
            Core(number) => write!(f, "core-{number}"),
            Edge(number) => write!(f, "edge-{number}"),
        }
    }
}

/// Creates the bridge and all machines. It needs a private `/run`, where `ip` keeps the namespaces.
pub(super) fn create_network() -> Result<()> {
    script(
        "ip link set lo up\nip link add lan type bridge\nip address add 10.0.0.1/24 dev lan\nip link set lan up",
    )?;
    for machine in regular().chain([FOURTH_CORE]) {
        let address = machine.address();
        script(&format!(
            "ip netns add {machine}
             ip link add {machine} type veth peer name eth0 netns {machine}
             ip link set {machine} master lan up
             ip -n {machine} address add {address}/24 dev eth0
             ip -n {machine} link set eth0 up
             ip -n {machine} link set lo up"
        ))?;
        run(machine.command("nft").arg(
            "add table ip cuts; add chain ip cuts in { type filter hook input priority 0; }; \
             add chain ip cuts out { type filter hook output priority 0; }",
        ))?;
    }
    Ok(())
}

/// The running programs, by machine and name. Each has a log that continues over its restarts.
pub(super) struct Processes {
    logs: PathBuf,
    running: BTreeMap<(Machine, &'static str), Child>,
}

impl Processes {
    /// Removes the logs of an earlier run from the directory `logs`.
    pub(super) fn new(logs: &Path) -> Result<Self> {
        for machine in regular().chain([FOURTH_CORE]) {
            for program in ["iris", "etcd", "patroni"] {
                // Each machine has only some of these.
                let _ = fs::remove_file(logs.join(format!("{machine}.{program}.log")));
            }
        }
        Ok(Self { logs: logs.canonicalize()?, running: BTreeMap::new() })
    }

    pub(super) fn start(
        &mut self,
        machine: Machine,
        program: &'static str,
        command: &mut Command,
    ) -> Result<()> {
        let log = File::options()
            .create(true)
            .append(true)
            .open(self.logs.join(format!("{machine}.{program}.log")))?;
        let child = command.current_dir("/").stdout(log.try_clone()?).stderr(log).spawn();
        self.running.insert((machine, program), child.with_context(|| format!("cannot start {command:?}"))?);
        Ok(())
    }

    /// Kills all processes of a machine, and waits until they have ended.
    pub(super) fn kill(&mut self, machine: Machine) -> Result<()> {
        wait_until(&format!("{machine} is dead"), || Ok(machine.signal(Signal::KILL)? == 0))?;
        for (_, mut child) in self.running.extract_if(.., |(of, _), _| *of == machine) {
            child.wait()?;
        }
        Ok(())
    }

    /// Returns a process that has ended by itself, and forgets it.
    pub(super) fn take_ended(&mut self) -> Option<(Machine, std::process::ExitStatus)> {
        let (key, status) =
            self.running.iter_mut().find_map(|(key, child)| Some((*key, child.try_wait().ok()??)))?;
        self.running.remove(&key);
        Some((key.0, status))
    }

    /// Returns `true` if a core or edge has an established TCP connection with `other`.
    pub(super) fn is_connected(&self, machine: Machine, other: Machine) -> Result<bool> {
        let child =
            self.running.get(&(machine, "iris")).with_context(|| format!("{machine} does not run"))?;
        let remote = format!("{:08X}:", u32::from_ne_bytes(other.address().octets()));
        // The columns are: number, local address, remote address, state (proc_net(5)).
        Ok(fs::read_to_string(format!("/proc/{}/net/tcp", child.id()))?.lines().any(|line| {
            let mut columns = line.split_whitespace().skip(2);
            columns.next().is_some_and(|address| address.starts_with(&remote)) && columns.next() == Some("01")
        }))
    }
}

/// Asks `holds` again and again, until it returns `true` or `limit_s` have passed. Returns its last answer.
pub(super) fn wait_at_most(limit_s: u64, mut holds: impl FnMut() -> Result<bool>) -> Result<bool> {
    let clock = Stopwatch::start();
    while !holds()? {
        if clock.micros() >= limit_s * 1_000_000 {
            return Ok(false);
        }
        std::thread::park_timeout(PAUSE);
    }
    Ok(true)
}

/// Waits until `holds` returns `true`. `what` describes that state.
pub(super) fn wait_until(what: &str, holds: impl FnMut() -> Result<bool>) -> Result<()> {
    if !wait_at_most(PATIENCE_S, holds)? {
        bail!("waited in vain for {PATIENCE_S} s until {what}");
    }
    Ok(())
}

/// Returns the command with the words of `line`. It gets nothing of this process's environment.
pub(super) fn command(line: &str) -> Command {
    let mut words = line.split_whitespace();
    let mut command = Command::new(words.next().unwrap_or_default());
    command.args(words).stdin(Stdio::null());
    command.env_clear().env("PATH", "/usr/sbin:/usr/bin:/sbin:/bin").env("LC_ALL", "C.UTF-8");
    command
}

/// Runs a command, and returns its output.
pub(super) fn output(command: &mut Command) -> Result<String> {
    let output = command.output().with_context(|| format!("cannot start {command:?}"))?;
    if !output.status.success() {
        bail!("{command:?} failed: {}", String::from_utf8_lossy(&output.stderr).trim());
    }
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

pub(super) fn run(command: &mut Command) -> Result<()> {
    output(command).map(drop)
}

/// Runs each line as a command, without a shell.
pub(super) fn script(lines: &str) -> Result<()> {
    lines.lines().try_for_each(|line| run(&mut command(line)))
}
