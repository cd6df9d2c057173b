//! `iris dev --edges N`: this process is a whole server, and N − 1 further processes are edges of its core.
//!
//! ```text
//! DIR/cluster/certs/     authority and certificates of the nodes, new at each start
//! DIR/cluster/edge-N/    configuration, log and pid of a further edge
//! ```

use std::fs;
use std::net::SocketAddr;
use std::path::PathBuf;

use anyhow::{Context, Result};
use iris_admin::limits::Limits;
use iris_http_client::blocking::read_page;
use iris_server::config::{Config, Server};
use iris_server_files::{DevFiles, FurtherEdge};
use toml::{Table, toml};

use super::cluster::{directory, issue_certificate, node_files, node_section, renew_authority};
use super::ports;
use super::processes::{PAUSE, Process, bound_to_this_thread};

/// Node name of the `iris dev` process.
const SERVER: &str = "server";

/// A further edge of a development server. It is stopped when this value is dropped.
pub(super) struct DevEdge {
    process: Process,
    /// Address for clients.
    address: SocketAddr,
    /// Address of the pages for operators.
    pages: SocketAddr,
}

/// Starts the edges with the numbers 2 to `count`, and modifies `config` so that the core of this process serves them.
/// They end with the calling thread.
pub(super) fn start_all(files: &DevFiles, count: u8, config: &mut Config) -> Result<Vec<DevEdge>> {
    renew_authority(files)?;
    issue_certificate(files, "all", SERVER)?;
    let core = ports::reserve(config.worker.workers_on_database())?;
    let mut section = node_section(files, SERVER);
    section.listen = Some(core);
    config.cluster = Some(section);
    (2..=count).map(|number| DevEdge::start(files, format!("edge-{number}"), core, config)).collect()
}

impl DevEdge {
    /// Starts an edge with a port for clients, and one for operators.
    fn start(files: &DevFiles, name: String, core: SocketAddr, config: &Config) -> Result<Self> {
        let address = ports::reserve(1)?;
        let pages = ports::reserve(1)?;
        let home = directory(files).join(&name);
        fs::create_dir_all(&home).with_context(|| format!("cannot create {}", home.display()))?;
        let table = configuration(files, &name, [address, pages, core], config);
        fs::write(home.join("iris.toml"), table.to_string())?;
        issue_certificate(files, "edge", &name)?;

        let mut command = bound_to_this_thread(&[], "KILL", &std::env::current_exe()?);
        command.args(["serve", "--role", "edge", "--config"]).arg(home.join("iris.toml"));
        Ok(Self { process: Process::start(name, command, home.join("log"))?, address, pages })
    }

    /// Waits until the edge takes clients, which it does once the core has answered.
    pub(super) fn wait_until_ready(&mut self) -> Result<FurtherEdge> {
        let pages = self.pages;
        let is_ready = || read_page(pages, "/readyz", PAUSE).is_ok_and(|page| page.status() == 200);
        self.process.wait_until(false, is_ready)?;
        let pid = self.process.pid().with_context(|| format!("{} has ended", self.process.name))?;
        Ok(FurtherEdge { address: self.address, pid })
    }
}

/// Returns the configuration of an edge. `addresses` are those for its clients, of its pages, and of the core.
fn configuration(files: &DevFiles, name: &str, addresses: [SocketAddr; 3], config: &Config) -> Table {
    let text = |path: PathBuf| path.display().to_string();
    let [clients, pages, core] = addresses.map(|address| address.to_string());
    let [ca, node_certificate, node_key] = node_files(files, name).map(text);
    let [certificate, key, secret] = [files.certificate(), files.key(), files.secret()].map(text);
    let Limits { connections_per_minute, logins_per_minute, failed_logins_per_hour, .. } = config.limits;
    let Server { event_loops, protocol_versions, .. } = config.server.clone();
    toml! {
        [server]
        listen = clients
        event_loops = event_loops
        protocol_versions = protocol_versions

        [tls]
        certificate_file = certificate
        key_file = key

        [tokens]
        secret_file = secret
        accept_unbound = true

        [limits]
        connections_per_minute = connections_per_minute
        logins_per_minute = logins_per_minute
        failed_logins_per_hour = failed_logins_per_hour

        [admin]
        listen = pages

        [cluster]
        node = name
        cores = [core]
        ca_file = ca
        certificate_file = node_certificate
        key_file = node_key
    }
}
