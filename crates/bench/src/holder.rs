//! Further processes of the generator that hold idle connections, because one process has too few file descriptors for
//! 100,000.
//!
//! A holder writes one line when its users are idle. When its input ends, it writes its faults as a second line, and
//! exits. So it never outlives the benchmark.

use std::io::{BufRead, BufReader};
use std::process::{Child, ChildStdout, Command, Stdio};

use anyhow::{Context, Result, ensure};
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::process::{Resource, getrlimit};

use crate::client_pool::{ClientPool, Faults};
use crate::options::{Hold, Load};
use crate::target::Target;
use crate::topology::Topology;
use crate::transport::CONNECTIONS_PER_SOURCE;

/// Number of file descriptors that a process of the generator keeps for other things than its users.
const DESCRIPTORS_SPARE: usize = 64;
/// Maximum number of unacknowledged messages of a user. Each user sends only one message.
const WINDOW: usize = 1;
/// Microseconds between two looks of a holder at its input.
const LOOK_US: u64 = 200_000;

/// A process that holds connections.
pub(crate) struct Holder {
    child: Child,
    lines: BufReader<ChildStdout>,
}

/// Returns the number of connections that one process of the generator can have.
pub(crate) fn connections_per_process() -> usize {
    let limit = getrlimit(Resource::Nofile).current.and_then(|limit| usize::try_from(limit).ok());
    limit.unwrap_or(usize::MAX).saturating_sub(DESCRIPTORS_SPARE).clamp(1, CONNECTIONS_PER_SOURCE)
}

/// Returns the number of connections that each process of the generator takes. Each process uses one edge.
pub(crate) fn share_of(connections: usize, target: &Target) -> usize {
    let processes = connections.div_ceil(connections_per_process()).next_multiple_of(target.edges());
    connections.div_ceil(processes)
}

/// Creates users who will each send one message to the next one, and then rest. They are not logged in yet.
pub(crate) fn idle_users(load: &Load, target: &Target, connections: usize) -> Result<ClientPool> {
    ClientPool::new(target.access(load, WINDOW)?, Topology::ring(connections, 1), load.body)
}

impl Holder {
    /// Starts as many holders as `connections` need, with at most `each` for one. Starts one after the other, and waits until
    /// all their users are idle.
    pub(crate) fn start_all(
        load: &Load,
        target: &Target,
        connections: usize,
        each: usize,
        rate: f64,
    ) -> Result<Vec<Self>> {
        let start = |(index, first): (usize, usize)| {
            Self::start(load, target, index + 1, each.min(connections - first), rate)
        };
        (0..connections).step_by(each).enumerate().map(start).collect()
    }

    /// Starts one holder. `number` counts from 1, and selects its source address and its edge.
    fn start(load: &Load, target: &Target, number: usize, connections: usize, rate: f64) -> Result<Self> {
        let mut child = Command::new(std::env::current_exe().context("cannot find this program's file")?)
            .args(["bench", "hold", "--dir"])
            .arg(target.directory()?)
            .arg(format!("--connections={connections}"))
            .arg(format!("--number={number}"))
            .arg(format!("--rate={rate}"))
            .arg(format!("--body={}", load.body))
            .arg(format!("--protocol={}", load.protocol))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .context("cannot start a further process of the generator")?;
        let lines = BufReader::new(child.stdout.take().context("no output")?);
        let mut holder = Self { child, lines };
        holder.read_line()?;
        Ok(holder)
    }

    /// Closes the holder's connections, and returns what went wrong on them.
    pub(crate) fn finish(mut self) -> Result<Faults> {
        drop(self.child.stdin.take());
        Ok(Faults(serde_json::from_str(&self.read_line()?)?))
    }

    fn read_line(&mut self) -> Result<String> {
        let mut line = String::new();
        ensure!(
            self.lines.read_line(&mut line)? > 0,
            "a further process of the generator has failed: see above"
        );
        Ok(line)
    }
}

impl Drop for Holder {
    fn drop(&mut self) {
        // This closes the holder's input first. An error is ignored, because `drop` cannot return it.
        let _ = self.child.wait();
    }
}

/// Runs a holder.
pub(crate) fn hold(options: &Hold) -> Result<()> {
    let load = &options.load;
    let mut target = Target::open(load, "")?;
    target.use_edge(usize::from(options.number) % target.edges());
    let mut pool = idle_users(load, &target, load.connections.unwrap_or(1).max(1))?;
    pool.generator.number_connections_from(usize::from(options.number) * CONNECTIONS_PER_SOURCE);
    pool.log_in(load.rate)?;
    pool.one_message_each()?;
    iris_stdio::print(format_args!("idle\n"))?;
    while !has_input_ended()? {
        pool.turn(LOOK_US)?;
    }
    Ok(iris_stdio::print(format_args!("{}\n", serde_json::to_string(&pool.faults().0)?))?)
}

fn has_input_ended() -> Result<bool> {
    let input = std::io::stdin();
    Ok(poll(&mut [PollFd::new(&input, PollFlags::IN)], Some(&Timespec::default()))? > 0)
}
