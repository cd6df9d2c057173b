//! `iris dev --cluster N`: N cores and three PostgreSQL servers, each a process of its own. This process is the edge.
//!
//! ```text
//! DIR/cluster/certs/     authority and certificates of the nodes, new at each start
//! DIR/cluster/core-N/    configuration, log, pid and socket of a core
//! DIR/cluster/db-N/      data, log, pid and socket of a database server
//! ```

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::thread::JoinHandle;
use std::time::Duration;

use anyhow::{Context, Result};
use iris_admin::client;
use iris_admin::limits::Limits;
use iris_server::config::{self, Config, Role};
use iris_server_files::DevFiles;
use iris_stdio::print_line;
use toml::{Table, toml};

use super::databases;
use super::ports;
use super::processes::{Process, bound_to_this_thread, run};
use super::writeback::Writeback;
use crate::commands::admin::report::summary;

/// Pause between two checks in which the supervisor looks for ended processes and for changes of the cluster.
const PAUSE: Duration = Duration::from_millis(500);
/// Number of the supervisor's checks, `PAUSE` apart, before it restarts a process that has ended. That is 15 seconds,
/// long enough for a developer to watch the fail-over.
const LOOKS_UNTIL_RESTART: u32 = 30;
/// Node name of the `iris dev` process, which is the edge of the development cluster.
const EDGE: &str = "edge";

/// The cores and databases of a development cluster. They are stopped when this value is dropped.
pub(super) struct DevCluster {
    /// Channel to the supervisor thread. A message tells it to begin printing the state of the cluster and restarting
    /// ended processes. Dropping the sender tells it to stop the cluster.
    show: Option<SyncSender<()>>,
    supervisor: Option<JoinHandle<()>>,
}

/// Starts the processes of a development cluster, and restarts those that end. It runs on a thread of its own, and the
/// processes end when that thread does.
struct Supervisor {
    files: DevFiles,
    cores: Vec<Process>,
    databases: Vec<Process>,
    /// Names of the processes that have ended and are not restarted yet, each with the number of checks since its end.
    ended: BTreeMap<String, u32>,
    /// Name, state and number of vnodes of each core when the state of the cluster was last printed, to detect changes.
    shown: Vec<(String, String, usize)>,
}

pub(super) fn directory(files: &DevFiles) -> PathBuf {
    files.directory.join("cluster")
}

/// Returns the administration socket of a running core. `None` if the directory has no running cluster.
pub(crate) fn socket_of_a_core(files: &DevFiles) -> Option<PathBuf> {
    let sockets = (1..=9).map(|number| directory(files).join(format!("core-{number}/admin.sock")));
    sockets.into_iter().find(|path| client::status(path).is_ok())
}

impl DevCluster {
    /// Starts the databases and `cores` cores, and modifies `config` so that this process runs as their edge. If
    /// `overrides` names a TOML file, its tables `[worker]`, `[notifications]` and `[files]` are copied into the configuration of each core.
    pub(super) fn start(
        files: &DevFiles,
        cores: u8,
        overrides: Option<&Path>,
        config: &mut Config,
    ) -> Result<Self> {
        print_line!("Starting three PostgreSQL servers and {cores} cores in {}", directory(files).display());
        let names: Vec<String> = (1..=cores).map(|number| format!("core-{number}")).collect();
        // Each core keeps its port, so that the edge finds the cluster again even if all of them are killed.
        let reserve = |_| Ok(ports::reserve(config.worker.workers_on_database())?.to_string());
        let addresses: Vec<String> = names.iter().map(reserve).collect::<Result<_>>()?;
        let overrides = overrides_of_cores(overrides)?;
        for (name, address) in names.iter().zip(&addresses) {
            let (home, mut table) =
                (directory(files).join(name), core_configuration(files, name, address, config));
            table.extend(overrides.clone());
            fs::create_dir_all(&home).with_context(|| format!("cannot create {}", home.display()))?;
            fs::write(home.join("iris.toml"), table.to_string())?;
        }
        become_edge(config, files, addresses, None);
        let ((show, is_shown), (report, started)) = (sync_channel(1), sync_channel(1));
        let files = DevFiles::new(&files.directory)?;
        let supervise = move || match Supervisor::start(files, &names) {
            Ok(supervisor) => drop(report.send(Ok(())).map(|()| supervisor.run(&is_shown))),
            Err(error) => drop(report.send(Err(error))),
        };
        #[allow(clippy::disallowed_methods, reason = "the binary starts its threads")]
        let supervisor = std::thread::Builder::new().name("supervisor".to_owned()).spawn(supervise)?;
        started.recv()??;
        Ok(Self { show: Some(show), supervisor: Some(supervisor) })
    }

    /// Prints the state of the cluster now, and whenever it changes.
    pub(super) fn show(&self) {
        // If the supervisor has ended, it has printed why.
        self.show.iter().for_each(|show| _ = show.try_send(()));
    }
}

impl Drop for DevCluster {
    fn drop(&mut self) {
        self.show = None;
        // A panic of the thread is printed already.
        self.supervisor.take().into_iter().for_each(|thread| _ = thread.join());
    }
}

/// Returns the paths of three files: the CA certificate, the certificate of `node`, and its private key.
pub(super) fn node_files(files: &DevFiles, node: &str) -> [PathBuf; 3] {
    let names = ["ca.pem".to_owned(), format!("nodes/{node}.pem"), format!("nodes/{node}.key")];
    names.map(|name| directory(files).join("certs").join(name))
}

/// Returns the configuration of a core on the databases of the development cluster.
pub(super) fn core_configuration(files: &DevFiles, name: &str, address: &str, config: &Config) -> Table {
    let text = |path: PathBuf| path.display().to_string();
    let ([ca, certificate, key], servers) =
        (node_files(files, name).map(text), databases::addresses(&directory(files)).map(text));
    let (secret, master_key, servers) = (text(files.secret()), text(files.master_key()), servers.to_vec());
    let Limits { messages_per_minute, bot_messages_per_minute, messages_burst, group_members, .. } =
        config.limits;
    let refuse_unknown = config.users.refuse_unknown;
    let required = config.encryption.required;
    let has_hooks = config.hooks.enabled;
    let shared_files = text(config.files.directory.clone().unwrap_or_default());
    toml! {
        [files]
        directory = shared_files

        [tokens]
        secret_file = secret

        [storage]
        master_key_file = master_key

        [storage.postgres]
        servers = servers
        database = "postgres"
        user = "postgres"

        [users]
        refuse_unknown = refuse_unknown

        [encryption]
        required = required

        [hooks]
        enabled = has_hooks

        [limits]
        messages_per_minute = messages_per_minute
        bot_messages_per_minute = bot_messages_per_minute
        messages_burst = messages_burst
        group_members = group_members

        [admin]
        listen = "127.0.0.1:0"
        socket = "admin.sock"

        [cluster]
        node = name
        listen = address
        ca_file = ca
        certificate_file = certificate
        key_file = key
    }
}

/// Modifies `config` so that this process is the edge of the cores at `cores`, or an edge in `region`.
pub(super) fn become_edge(config: &mut Config, files: &DevFiles, cores: Vec<String>, region: Option<String>) {
    config.cluster = Some(config::Cluster { region, cores, ..node_section(files, EDGE) });
    config.role = Role::Edge;
}

/// Returns the section `[cluster]` with the name and certificates of `node`, and without addresses.
pub(super) fn node_section(files: &DevFiles, node: &str) -> config::Cluster {
    let [ca_file, certificate_file, key_file] = node_files(files, node);
    config::Cluster {
        node: node.to_owned(),
        role: Role::All,
        region: None,
        listen: None,
        advertise: None,
        cores: Vec::new(),
        weight: 1,
        ca_file,
        certificate_file,
        key_file,
        certificate_lifetime: None,
        renewed_file: None,
    }
}

/// Returns the tables of the TOML file `overrides` that are copied into the configuration of each core.
pub(super) fn overrides_of_cores(overrides: Option<&Path>) -> Result<Table> {
    let mut overrides: Table = overrides.map(fs::read_to_string).transpose()?.unwrap_or_default().parse()?;
    overrides.retain(|section, _| matches!(section, "worker" | "notifications" | "files"));
    Ok(overrides)
}

/// Makes a new authority, and certificates for the edge and for `cores`.
pub(super) fn issue_certificates(files: &DevFiles, cores: &[String]) -> Result<()> {
    renew_authority(files)?;
    issue_certificate(files, "edge", EDGE)?;
    cores.iter().try_for_each(|name| issue_certificate(files, "core", name))
}

/// Replaces the authority of the nodes by a new one, and removes their certificates.
pub(super) fn renew_authority(files: &DevFiles) -> Result<()> {
    let certs = directory(files).join("certs");
    if certs.exists() {
        fs::remove_dir_all(&certs)?;
    }
    run_certs(files, &["init"])
}

pub(super) fn issue_certificate(files: &DevFiles, role: &str, node: &str) -> Result<()> {
    run_certs(files, &["issue", "--role", role, "--node", node])
}

fn run_certs(files: &DevFiles, arguments: &[&str]) -> Result<()> {
    let mut command = Command::new(std::env::current_exe()?);
    run(command.args(["admin", "certs"]).args(arguments).arg("--dir").arg(directory(files).join("certs")))
}

/// Starts the core whose configuration is in the folder `name`. It ends with the calling thread.
pub(super) fn start_core(files: &DevFiles, name: &str) -> Result<Process> {
    let (home, mut command) =
        (directory(files).join(name), bound_to_this_thread(&[], "KILL", &std::env::current_exe()?));
    command.args(["serve", "--role", "core", "--config"]).arg(home.join("iris.toml"));
    Process::start(name.to_owned(), command, home.join("log"))
}

impl Supervisor {
    /// Starts the databases and the cores, and waits until the cores have joined the cluster.
    fn start(files: DevFiles, names: &[String]) -> Result<Self> {
        issue_certificates(&files, names)?;
        let databases = databases::start(&directory(&files))?;
        let mut supervisor =
            Self { files, cores: Vec::new(), databases, ended: BTreeMap::new(), shown: Vec::new() };
        for name in names {
            supervisor.cores.push(start_core(&supervisor.files, name)?);
        }
        for core in &mut supervisor.cores {
            let socket = core.log.with_file_name("admin.sock");
            core.wait_until(false, || client::status(&socket).is_ok())?;
        }
        Ok(supervisor)
    }

    fn run(mut self, is_shown: &Receiver<()>) {
        if is_shown.recv().is_err() {
            return; // The edge has not started.
        }
        let named =
            |process: &mut Process| format!("{} {}", process.name.clone(), process.pid().unwrap_or(0));
        let processes: Vec<String> = self.cores.iter_mut().chain(&mut self.databases).map(named).collect();
        print_line!(
            "\nThis process is the edge. The others are: {}.\n\
             Kill any of them, or freeze it with `kill -STOP`: the chat goes on. What is killed starts again after 15 s.\n\
             Only while db-1, the primary, is away do messages wait.",
            processes.join(", ")
        );
        let (homes, mut writeback) = (databases::addresses(&directory(&self.files)), Writeback::default());
        loop {
            homes.iter().for_each(|home| _ = writeback.start(home));
            self.restart_ended();
            self.show_changes();
            if is_shown.recv_timeout(PAUSE) == Err(RecvTimeoutError::Disconnected) {
                return;
            }
        }
    }

    fn restart_ended(&mut self) {
        for process in self.cores.iter_mut().chain(&mut self.databases) {
            if process.pid().is_some() {
                continue;
            }
            let looks = self.ended.entry(process.name.clone()).or_default();
            *looks += 1;
            if *looks == 1 {
                print_line!("\n{} has ended; its log is {}", process.name, process.log.display());
            } else if *looks > LOOKS_UNTIL_RESTART {
                self.ended.remove(&process.name);
                match process.restart().map(|()| process.pid().unwrap_or(0)) {
                    Ok(pid) => print_line!("\n{} has started again, as process {pid}", process.name),
                    Err(error) => print_line!("\n{error:#}"),
                }
            }
        }
    }

    /// Prints the state of the cluster if cores or their numbers of vnodes have changed.
    fn show_changes(&mut self) {
        let sockets = self.cores.iter().map(|core| core.log.with_file_name("admin.sock"));
        let Some(report) = sockets.into_iter().find_map(|socket| client::status(&socket).ok()) else {
            return; // All are away.
        };
        let now: Vec<_> =
            report.cores.iter().map(|core| (core.name.clone(), core.state.clone(), core.vnodes)).collect();
        if now != self.shown {
            self.shown = now;
            print_line!("\n{}", summary(&report));
        }
    }
}

impl Drop for Supervisor {
    /// Stops the cores together, so that they do not pass vnodes to each other first. The databases stop after them.
    fn drop(&mut self) {
        self.cores.iter_mut().for_each(Process::interrupt);
        self.cores.iter_mut().for_each(Process::wait);
    }
}
