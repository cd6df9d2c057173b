//! Starts the nodes of the cluster, and asks them for their state.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use serde::Deserialize;
use serde_json::Value;

use super::machines::{self, CORES, DATABASES, EDGES, Machine, Processes, output, wait_at_most, wait_until};
use super::setup;

/// Time that a node has to answer a question.
const ANSWER_LIMIT: Duration = Duration::from_secs(3);

pub(super) struct Cluster {
    pub(super) processes: Processes,
    iris: PathBuf,
    /// `true` if commits wait for a standby.
    quorum: bool,
}

/// The parts of `iris admin status --json` that a run needs.
#[derive(Debug, Deserialize)]
pub(super) struct Status {
    cores: Vec<CoreStatus>,
    pub(super) vnodes: Vec<Ownership>,
    pub(super) unsettled: usize,
    in_doubt: bool,
    pub(super) primary: Option<String>,
}

#[derive(Debug, Deserialize)]
struct CoreStatus {
    name: String,
    state: String,
}

#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
pub(super) struct Ownership {
    pub(super) owner: Option<String>,
    pub(super) epoch: Option<u64>,
}

impl Status {
    /// Asks a core. Returns `None` if it does not answer.
    pub(super) fn of(core: Machine) -> Option<Self> {
        let mut stream = UnixStream::connect(setup::path(core, "admin.sock")).ok()?;
        stream.set_read_timeout(Some(ANSWER_LIMIT)).ok()?;
        stream.write_all(b"\"status\"\n").ok()?;
        let mut line = String::new();
        BufReader::new(stream).read_line(&mut line).ok()?;
        serde_json::from_str(serde_json::from_str::<Value>(&line).ok()?.pointer("/done/text")?.as_str()?).ok()
    }

    pub(super) fn is_active(&self, core: Machine) -> bool {
        self.cores.iter().any(|one| one.name == core.to_string() && one.state == "active")
    }

    pub(super) fn has_vnodes(&self, core: Machine) -> bool {
        self.vnodes.iter().any(|vnode| vnode.owner == Some(core.to_string()))
    }

    fn is_whole(&self) -> bool {
        let all_served = self.vnodes.iter().all(|vnode| vnode.owner.is_some());
        !self.in_doubt && all_served && CORES.into_iter().all(|core| self.is_active(core))
    }
}

impl Cluster {
    /// Creates all machines, and starts their nodes. `logs` is the directory for their output.
    pub(super) fn start(iris: &Path, patroni: &Path, logs: &Path, quorum: bool) -> Result<Self> {
        setup::create(iris, patroni, quorum)?;
        machines::create_network()?;
        let mut cluster = Self { processes: Processes::new(logs)?, iris: iris.to_owned(), quorum };
        DATABASES.into_iter().try_for_each(|machine| cluster.boot(machine))?;
        setup::create_database(cluster.primary()?)?;
        CORES.into_iter().chain(EDGES).try_for_each(|machine| cluster.boot(machine))?;
        cluster.wait_until_whole()?;
        Ok(cluster)
    }

    /// Starts the programs of a machine.
    pub(super) fn boot(&mut self, machine: Machine) -> Result<()> {
        machine.reconnect()?;
        if let Machine::Database(_) = machine {
            self.processes.start(machine, "etcd", &mut setup::etcd(machine))?;
            return self.processes.start(machine, "patroni", &mut setup::patroni(machine));
        }
        self.processes.start(machine, "iris", &mut setup::iris(machine, &self.iris)?)
    }

    /// Fails if a process has ended by itself.
    pub(super) fn must_run(&mut self) -> Result<()> {
        match self.processes.take_ended() {
            Some((machine, status)) => {
                bail!("a process of {machine} has ended by itself ({status}); see its log")
            }
            None => Ok(()),
        }
    }

    /// Waits until a database server has both others as standbys, and returns it.
    pub(super) fn primary(&mut self) -> Result<Machine> {
        let state = if self.quorum { "quorum" } else { "async" };
        let question = format!(
            "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = '{state}'"
        );
        let has_both =
            |machine: &Machine| output(&mut setup::psql(*machine, &question)).is_ok_and(|count| count == "2");
        let mut found = None;
        wait_until("the database has a primary with two standbys", || {
            self.must_run()?;
            found = DATABASES.into_iter().find(has_both);
            // Each question starts two processes, so they are asked seldom.
            wait_at_most(1, || Ok(found.is_some()))
        })?;
        found.context("no primary")
    }

    /// Waits until the status of the first core is as `holds` wants it, and returns that status.
    pub(super) fn wait_for_status(&mut self, what: &str, holds: impl Fn(&Status) -> bool) -> Result<Status> {
        let mut found = None;
        wait_until(what, || {
            self.must_run()?;
            found = Status::of(CORES[0]).filter(&holds);
            Ok(found.is_some())
        })?;
        found.context("no status")
    }

    /// Waits until each core sees all cores active and all vnodes served, and both edges accept connections.
    pub(super) fn wait_until_whole(&mut self) -> Result<()> {
        let accepts = |edge: Machine| {
            TcpStream::connect_timeout(&(edge.address(), setup::CLIENT_PORT).into(), ANSWER_LIMIT).is_ok()
        };
        wait_until("all cores are active, all vnodes are served, and the edges listen", || {
            self.must_run()?;
            let is_whole = |core| Status::of(core).is_some_and(|status| status.is_whole());
            Ok(CORES.into_iter().all(is_whole) && EDGES.into_iter().all(accepts))
        })
    }
}
