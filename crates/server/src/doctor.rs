//! `iris doctor`: checks the machine, the configuration and the data, and prints advice.

mod address;
mod advice;
mod backups;
mod checks;
mod connections;
mod credentials;
mod data;
mod running;
mod served;
mod verify;

use std::fmt;
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::time::Duration;

use anyhow::{Result, bail};
use iris_http::proxy::Proxies;
use iris_server_files::{DevFiles, Ready};
use iris_types::limits::LINK_CONNECT_MS_MAX;

use crate::cli::{Dev, Doctor, ServerSelection};
use crate::config::{Backup, Cluster, Config, Storage, Tls, Tokens};
use crate::dev::default_configuration;
use crate::storage::check_converted;
use advice::{Advice, Server};

pub(crate) use verify::quarantine;

/// Result of a single check of `iris doctor`.
#[derive(Clone, Debug)]
pub(crate) struct Finding {
    pub(crate) what: &'static str,
    pub(crate) verdict: Verdict,
    /// Text that describes what the check has observed, such as a measured latency or an error.
    pub(crate) seen: String,
    /// Advice on how to solve the problem. `None` if there is no problem.
    pub(crate) advice: Option<Advice>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Verdict {
    Good,
    Warning,
    Bad,
}

impl Finding {
    pub(crate) fn good(what: &'static str, seen: impl Into<String>) -> Self {
        Self { what, verdict: Verdict::Good, seen: seen.into(), advice: None }
    }

    pub(crate) fn warning(what: &'static str, seen: impl Into<String>, advice: Advice) -> Self {
        Self { what, verdict: Verdict::Warning, seen: seen.into(), advice: Some(advice) }
    }

    pub(crate) fn bad(what: &'static str, seen: impl Into<String>, advice: Advice) -> Self {
        Self { what, verdict: Verdict::Bad, seen: seen.into(), advice: Some(advice) }
    }

    /// Returns a bad finding for an error with which a server would refuse to start. The first line of the error
    /// describes the problem, and a second line is its advice. `otherwise` is the advice if there is no second line.
    pub(crate) fn of_error(what: &'static str, error: &anyhow::Error, otherwise: Advice) -> Self {
        let text = error.to_string();
        let (seen, advice) = match text.split_once('\n') {
            Some((seen, advice)) => (seen, Advice::OfStartError(advice.trim().to_owned())),
            None => (text.as_str(), otherwise),
        };
        let cause = error.chain().skip(1).last().map(|cause| format!(": {cause}"));
        Self::bad(what, seen.to_owned() + &cause.unwrap_or_default(), advice)
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = match self.verdict {
            Verdict::Good => "ok     ",
            Verdict::Warning => "warning",
            Verdict::Bad => "bad    ",
        };
        write!(f, "{mark}  {:<14} {}", self.what, self.seen)?;
        if let Some(advice) = &self.advice {
            write!(f, "\n         {:<14} -> {advice}", "")?;
        }
        Ok(())
    }
}

/// Files and addresses of the server that is being checked.
pub(crate) struct Places {
    pub(crate) storage: Storage,
    backup: Option<Backup>,
    /// Paths of the TLS certificate and key for client connections. `None` for a core without an edge.
    pub(crate) tls: Option<Tls>,
    /// `true` if the server gets and renews that certificate by itself.
    renews_certificate: bool,
    /// The name that this certificate has to have, if it is known.
    name: Option<String>,
    pub(crate) cluster: Option<Cluster>,
    pub(crate) tokens: Tokens,
    pub(crate) proxies: Proxies,
    /// Addresses for clients, for browsers over HTTPS, and for browsers over plain HTTP. An address is `None` if the
    /// server does not have it.
    pub(crate) listen: [Option<SocketAddr>; 3],
    pub(crate) is_running: bool,
    /// `true` if the server creates missing files itself, as `iris dev` does.
    makes_files: bool,
    /// Finding about data that the server has run with, and that are not there.
    missing_data: Option<Finding>,
    witness: Option<Finding>,
    /// The error with which other commands refuse data of 0.1. `None` for all other data.
    unconverted: Option<anyhow::Error>,
}

impl Places {
    fn of(server: &ServerSelection) -> Result<Self> {
        let (config, http, makes_files) = match &server.config {
            Some(file) => (Config::read(file)?, None, false),
            None => {
                let files = DevFiles::new(&server.dir)?;
                let [listen, https, http] = Ready::read(&files.ready())
                    .map_or(Dev::DEFAULT_ADDRESSES, |ready| {
                        [ready.address, ready.web_https_address, ready.web_address]
                    });
                (default_configuration(&files, listen, https), Some(http), true)
            }
        };
        let is_running = if config.storage.is_absent() {
            // An edge has no socket for `iris admin`.
            TcpStream::connect_timeout(&config.admin.listen, Duration::from_millis(LINK_CONNECT_MS_MAX))
                .is_ok()
        } else {
            crate::socket::connect(&config.admin.socket).is_ok()
        };
        let mut storage = config.storage.clone();
        storage.directory = storage.directory.map(std::path::absolute).transpose()?;
        Ok(Self {
            unconverted: check_converted(&storage).err().map(Into::into),
            storage,
            listen: [(!config.has_one_port()).then_some(config.server.listen), config.web_address(), http]
                .map(|one| config.tls.as_ref().and(one)),
            is_running,
            missing_data: data::missing(&config),
            witness: data::witness(&config),
            renews_certificate: config.renews_certificate(),
            name: crate::certificate::expected_name(&config),
            backup: config.backup,
            tls: config.tls,
            cluster: config.cluster,
            tokens: config.tokens,
            proxies: config.proxies.into(),
            makes_files,
        })
    }

    /// Returns the data directory, or `None` if a database has the data.
    pub(crate) fn data(&self) -> Option<&Path> {
        self.storage.directory.as_deref()
    }

    /// Returns the addresses at which the server accepts clients over TLS, each with `true` if it is the one for
    /// browsers.
    pub(crate) fn secured(&self) -> impl Iterator<Item = (SocketAddr, bool)> {
        let [clients, browsers, _] = self.listen;
        [clients.map(|listen| (listen, false)), browsers.map(|listen| (listen, true))].into_iter().flatten()
    }

    /// Returns `true` for a development server that was never started. Its missing files are no problem, because it
    /// creates them at the first start.
    pub(crate) fn is_unused(&self) -> bool {
        self.makes_files && !self.data().is_some_and(Path::exists)
    }
}

pub(crate) fn run(arguments: &Doctor) -> Result<()> {
    let places = Places::of(&arguments.server)?;
    let mut findings = checks::machine(&places);
    findings.extend(address::check(&arguments.server));
    findings.extend(places.backup.iter().flat_map(backups::check));
    findings.extend(places.witness.clone());
    findings.extend(places.missing_data.clone());
    match places.data() {
        _ if places.missing_data.is_some() => {}
        Some(_) if let Some(error) = &places.unconverted => {
            let finding = Finding::of_error("data", error, Advice::StartServer);
            findings.push(Finding { verdict: Verdict::Warning, ..finding });
        }
        Some(data) if arguments.verify => {
            findings.extend(verify::data(&Server {
                data: data.to_owned(),
                arguments: arguments.server.as_arguments(),
            }));
        }
        Some(data) if data.exists() => {
            let seen = format!("{} (add --verify to read it all)", data.display());
            findings.push(Finding::good("data", seen));
        }
        Some(_) => {}
        None if arguments.verify && places.storage.is_absent() => {
            findings.push(Finding::good("data", "an edge has none"));
        }
        None if arguments.verify => {
            findings.push(Finding::bad(
                "data",
                "not read, because --verify is for files",
                Advice::VerifyDatabase,
            ));
        }
        None => {}
    }
    running::add_problems(&mut findings, &arguments.server.configuration()?, places.is_running);
    for finding in &findings {
        iris_stdio::print(format_args!("{finding}\n"))?;
    }
    let bad = findings.iter().filter(|finding| finding.verdict == Verdict::Bad).count();
    if bad > 0 {
        bail!("{bad} of {} findings need attention", findings.len());
    }
    Ok(())
}

/// Returns `path`, or its nearest parent that exists. The data directory may not exist yet.
pub(crate) fn existing(path: &Path) -> &Path {
    path.ancestors().find(|folder| folder.is_dir()).unwrap_or(Path::new("/"))
}
