//! The files and addresses of the server that is being checked.

use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::time::Duration;

use anyhow::Result;
use iris_http::proxy::Proxies;
use iris_server_limits::LINK_CONNECT_MS_MAX;

use super::data;
use super::finding::Finding;
use crate::config::{Backup, Cluster, Config, Storage, Tls, Tokens};
use crate::storage::check_converted;

/// Files and addresses of the server that is being checked.
pub(super) struct Places {
    pub(super) storage: Storage,
    pub(super) backup: Option<Backup>,
    pub(super) workers: u16,
    /// Paths of the TLS certificate and key for client connections. `None` for a core without an edge.
    pub(super) tls: Option<Tls>,
    /// `true` if the server gets and renews that certificate by itself.
    pub(super) renews_certificate: bool,
    /// The name that this certificate has to have, if it is known.
    pub(super) name: Option<String>,
    pub(super) cluster: Option<Cluster>,
    pub(super) tokens: Tokens,
    pub(super) proxies: Proxies,
    /// Addresses for clients, for browsers over HTTPS, and for browsers over plain HTTP. An address is `None` if the
    /// server does not have it.
    pub(super) listen: [Option<SocketAddr>; 3],
    pub(super) is_running: bool,
    /// `true` if the server creates missing files itself, as `iris dev` does.
    pub(super) makes_files: bool,
    /// Finding about data that the server has run with, and that are not there.
    pub(super) missing_data: Option<Finding>,
    pub(super) witness: Option<Finding>,
    /// The error with which other commands refuse data of 0.1. `None` for all other data.
    pub(super) unconverted: Option<anyhow::Error>,
}

impl Places {
    /// `development` is the address for plain HTTP of a development server, and `None` for any other server.
    pub(super) fn of(config: Config, development: Option<SocketAddr>) -> Result<Self> {
        let is_running = if config.storage.is_absent() {
            // An edge has no socket for `iris admin`.
            TcpStream::connect_timeout(&config.admin.listen, Duration::from_millis(LINK_CONNECT_MS_MAX))
                .is_ok()
        } else {
            iris_admin::socket::connect(&config.admin.socket).is_ok()
        };
        let mut storage = config.storage.clone();
        storage.directory = storage.directory.map(std::path::absolute).transpose()?;
        Ok(Self {
            unconverted: check_converted(&storage).err().map(Into::into),
            storage,
            listen: [
                (!config.has_one_port()).then_some(config.server.listen),
                config.web_address(),
                development,
            ]
            .map(|one| config.tls.as_ref().and(one)),
            is_running,
            missing_data: data::missing(&config),
            witness: data::witness(&config),
            renews_certificate: config.renews_certificate(),
            name: crate::tls::certificate::expected_name(&config),
            backup: config.backup,
            workers: config.worker.workers_on_database(),
            tls: config.tls,
            cluster: config.cluster,
            tokens: config.tokens,
            proxies: config.proxies.into(),
            makes_files: development.is_some(),
        })
    }

    /// Returns the data directory, or `None` if a database has the data.
    pub(super) fn data(&self) -> Option<&Path> {
        self.storage.directory.as_deref()
    }

    /// Returns the addresses at which the server accepts clients over TLS, each with `true` if it is the one for
    /// browsers.
    pub(super) fn secured(&self) -> impl Iterator<Item = (SocketAddr, bool)> {
        let [clients, browsers, _] = self.listen;
        [clients.map(|listen| (listen, false)), browsers.map(|listen| (listen, true))].into_iter().flatten()
    }

    /// Returns `true` for a development server that was never started. Its missing files are no problem, because it
    /// creates them at the first start.
    pub(super) fn is_unused(&self) -> bool {
        self.makes_files && !self.data().is_some_and(Path::exists)
    }
}

/// Returns `path`, or its nearest parent that exists. The data directory may not exist yet.
pub(super) fn existing(path: &Path) -> &Path {
    path.ancestors().find(|folder| folder.is_dir()).unwrap_or(Path::new("/"))
}
