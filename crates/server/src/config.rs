//! The server's configuration: reads `iris.toml` and checks every key.

mod backup;
mod cluster;
mod files;
mod named;
mod notifications;
mod provider;
mod regions;
mod release_0_1;
mod storage;
mod traces;
mod worker;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use iris_admin::limits::Limits;
use iris_http::proxy::Network;
use iris_types::pasted;
use iris_worker::Rate;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};

pub use self::backup::{Backup, interval};
pub(crate) use self::cluster::{AUTHORITY_KEY, NODE_NAME_RULE};
pub use self::cluster::{Cluster, Role};
pub(crate) use self::files::{FILES_FOLDER, FilePlace, S3Login};
pub use self::files::{Files, S3};
pub(crate) use self::named::{Acme, OwnAuthority};
pub use self::named::{NAME_RULE, is_server_name};
pub use self::notifications::Notifications;
pub use self::provider::Provider;
pub use self::regions::Region;
pub use self::release_0_1::with_default_logins;
pub(crate) use self::storage::IN_A_DATABASE;
pub use self::storage::{OF_AN_EDGE, Postgres, Storage};
pub use self::traces::Traces;
pub(crate) use self::worker::Sizes;
pub use self::worker::Worker;

/// The configuration that `iris serve --print-config` prints. It contains every key with its default and an
/// explanation.
pub const DEFAULT: &str = include_str!("config/iris.toml");

/// Amount added to the port for native clients to get the default port for browsers.
const WEB_PORT_DISTANCE: u16 = 1_000;

/// The complete configuration of a server. `iris dev` creates it without a file.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Config {
    /// Parts of the server that this process runs. It comes from `--role`, not from the file: see [`Self::with_role`].
    #[serde(skip)]
    pub role: Role,
    /// `true` if 0.1 knows every key of the file, so that it may have been written for that release.
    #[serde(skip)]
    pub has_only_keys_of_0_1: bool,
    /// Name of the server in the DNS. If it is given, all sections have defaults: see [`named`].
    pub name: Option<String>,
    /// Directory in which a named server keeps data, certificates and socket, unless their own keys say otherwise.
    pub state_directory: Option<PathBuf>,
    #[serde(default)]
    pub server: Server,
    /// Settings of the listener for browsers. `None` if the server does not serve browsers.
    pub web: Option<Web>,
    #[serde(default)]
    pub proxies: Proxies,
    /// Certificate and key for connections of clients. Only a core without an edge may leave them out.
    pub tls: Option<Tls>,
    pub acme: Option<Acme>,
    pub own_authority: Option<OwnAuthority>,
    pub tokens: Tokens,
    #[serde(default)]
    pub storage: Storage,
    #[serde(default)]
    pub files: Files,
    /// Absolute path of the file that was read. `None` for `iris dev`, which has none.
    #[serde(skip)]
    pub file: Option<PathBuf>,
    /// Schedule of backups. `None` if the server makes none by itself.
    pub backup: Option<Backup>,
    #[serde(default)]
    pub notifications: Notifications,
    pub admin: Admin,
    /// Providers of single sign-on.
    #[serde(default)]
    pub provider: Vec<Provider>,
    /// Destination of traces. `None` if tracing is off.
    pub traces: Option<Traces>,
    #[serde(default)]
    pub users: Users,
    #[serde(default)]
    pub encryption: Encryption,
    #[serde(default)]
    pub hooks: Hooks,
    #[serde(default)]
    pub limits: Limits,
    #[serde(default)]
    pub worker: Worker,
    /// Settings of this process as a node of a cluster. `None` if this process is the whole server.
    pub cluster: Option<Cluster>,
    /// All regions of the deployment. Empty if it has none.
    #[serde(default)]
    pub regions: Vec<Region>,
}

#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Server {
    pub listen: SocketAddr,
    /// Number of event loops. 0 means one for each processor core.
    #[serde(default)]
    pub event_loops: usize,
    #[serde(default = "both_versions")]
    pub protocol_versions: Vec<u8>,
}

impl Default for Server {
    fn default() -> Self {
        Self { listen: ([0, 0, 0, 0], 7_443).into(), event_loops: 0, protocol_versions: both_versions() }
    }
}

/// The listener for browsers. It uses HTTPS with the certificate in [`Tls`].
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Web {
    /// Address at which browsers are served. If it is `None`, [`Config::web_address`] computes it.
    pub listen: Option<SocketAddr>,
    /// Further origins whose pages may open WebSockets to the server. Each has the form `https://host`, with the port
    /// if it is not 443. One on the browser's own machine may have `http`.
    #[serde(default)]
    pub origins: Vec<String>,
}

/// Networks of the trusted proxies in front of the server. There is one list for each way in which a proxy reports the
/// client's address: the PROXY protocol, the header `X-Forwarded-For`, and the header `Forwarded`.
#[derive(Clone, Debug, Default, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Proxies {
    #[serde(deserialize_with = "networks")]
    pub(crate) proxy_protocol: Vec<Network>,
    #[serde(deserialize_with = "networks")]
    pub(crate) x_forwarded_for: Vec<Network>,
    #[serde(deserialize_with = "networks")]
    pub(crate) forwarded: Vec<Network>,
}

#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Tls {
    pub certificate_file: PathBuf,
    pub key_file: PathBuf,
}

#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Tokens {
    pub secret_file: PathBuf,
    /// File with a secret that verifies tokens, but signs none: see [`Self::previous_secret`].
    pub previous_secret_file: Option<PathBuf>,
    /// `true` if the server accepts unbound tokens. They have no claim `dev` that names a device, so any device can use
    /// them. Without the key, [`crate::storage::accepts_unbound`] decides.
    pub accept_unbound: Option<bool>,
}

impl Tokens {
    /// Returns the file with the previous secret, or `None` if it does not exist. The file has a default name and may be
    /// missing, so that a rotation needs no change of the configuration, and thus no restart.
    pub(crate) fn previous_secret(&self) -> Option<PathBuf> {
        let beside = || self.secret_file.with_added_extension("verify-only");
        Some(self.previous_secret_file.clone().unwrap_or_else(beside)).filter(|file| file.exists())
    }
}

#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct Admin {
    pub listen: SocketAddr,
    /// Path of the Unix socket through which `iris admin` reaches the server. An edge without a core does not open it.
    #[serde(default = "admin_socket")]
    pub socket: PathBuf,
}

#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Users {
    /// `true` if users can be written to only once they have an account or have logged in.
    pub refuse_unknown: bool,
}

#[derive(Clone, Copy, Debug, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Hooks {
    /// `false` if groups can get no incoming webhooks, and posts to those that they have are refused.
    pub enabled: bool,
}

impl Default for Hooks {
    fn default() -> Self {
        Self { enabled: true }
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize, PartialEq)]
#[serde(deny_unknown_fields, default)]
pub struct Encryption {
    /// `true` if messages that are not end-to-end encrypted are refused.
    pub required: bool,
    pub(crate) hold_first_keys: Option<bool>,
    pub(crate) hold_first_keys_in_groups: Option<bool>,
}

impl From<Proxies> for iris_http::proxy::Proxies {
    fn from(Proxies { proxy_protocol, x_forwarded_for, forwarded }: Proxies) -> Self {
        Self { proxy_protocol, x_forwarded_for, forwarded }
    }
}

fn networks<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Network>, D::Error> {
    let texts = Vec::<String>::deserialize(deserializer)?;
    texts.iter().map(|text| text.parse().map_err(D::Error::custom)).collect()
}

fn admin_socket() -> PathBuf {
    "admin.sock".into()
}

fn both_versions() -> Vec<u8> {
    vec![1, 2]
}

/// Reason why a configuration file is refused. Its message names the file and, for an invalid value, the line.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    #[error("cannot read {file}: {error}", file = file.display())]
    Unreadable { file: PathBuf, error: std::io::Error },
    #[error("{file}:{line}: {message}", file = file.display())]
    Invalid { file: PathBuf, line: usize, message: String },
}

impl Config {
    /// Reads and checks a configuration file. Relative paths in it refer to the directory of the file.
    pub fn read(file: &Path) -> Result<Self, ConfigError> {
        let text = std::fs::read_to_string(file)
            .map_err(|error| ConfigError::Unreadable { file: file.to_owned(), error })?;
        Self::of_text(&text, file)
    }

    /// Checks the text that `file` has or will have, as [`Self::read`] does.
    pub(crate) fn of_text(text: &str, file: &Path) -> Result<Self, ConfigError> {
        let mut config = Self::parse(text, file)?;
        config.file = std::path::absolute(file).ok();
        if let Some(folder) = config.file.as_deref().and_then(Path::parent).map(Path::to_owned) {
            config.resolve(&folder);
        }
        Ok(config)
    }

    /// Returns the address for browsers, or `None` if they are not served. By default it is the address for other
    /// clients with a port that is 1,000 higher, so that several servers on one machine do not collide. A named
    /// server uses the same port.
    pub fn web_address(&self) -> Option<SocketAddr> {
        let mut address = self.server.listen;
        if address.port() != 0 && self.name.is_none() {
            address.set_port(address.port().saturating_add(WEB_PORT_DISTANCE));
        }
        self.web.as_ref().map(|web| web.listen.unwrap_or(address))
    }

    /// Returns `true` if browsers and other clients share a listener.
    pub(crate) fn has_one_port(&self) -> bool {
        // Two addresses with port 0 usually stand for two free ports.
        self.web_address() == Some(self.server.listen)
            && (self.server.listen.port() != 0 || self.name.is_some())
    }

    fn parse(text: &str, file: &Path) -> Result<Self, ConfigError> {
        let invalid = |line, message| ConfigError::Invalid { file: file.to_owned(), line, message };
        let mut config = named::deserialize(text).map_err(|error| {
            let line = error.span().map_or(1, |span| line_of(text, span.start));
            let advice = text.lines().nth(line - 1).and_then(pasted::advice_on_lookalike).unwrap_or_default();
            invalid(line, with_nearest_key(error.message()) + &advice)
        })?;
        config.apply_name().and_then(|()| config.check()).map_err(|(key, message)| {
            let line =
                text.lines().position(|line| line.trim_start().starts_with(key)).map_or(1, |at| at + 1);
            invalid(line, format!("{key}: {message}"))
        })?;
        Ok(config)
    }

    /// Checks the values that parsing alone does not validate, such as ranges. An error is the name of the offending
    /// key and an explanation.
    fn check(&self) -> Result<(), (&'static str, String)> {
        let versions = &self.server.protocol_versions;
        if versions.is_empty() || versions.iter().any(|version| ![1, 2].contains(version)) {
            return Err(("protocol_versions", "one or both of 1 and 2".to_owned()));
        }
        let rates = [
            ("connections_per_minute", self.limits.connections_per_minute),
            ("logins_per_minute", self.limits.logins_per_minute),
            ("failed_logins_per_hour", self.limits.failed_logins_per_hour),
        ];
        let most = iris_server_limits::RATE_MAX;
        if let Some((key, _)) = rates.into_iter().find(|(_, rate)| !(1..=most).contains(rate)) {
            return Err((key, format!("1 to {most}")));
        }
        let most = Rate::GENEROUS;
        if !(1..=most.per_minute).contains(&self.limits.messages_per_minute) {
            return Err(("messages_per_minute", format!("1 to {}", most.per_minute)));
        }
        if !(1..=most.per_minute).contains(&self.limits.bot_messages_per_minute) {
            return Err(("bot_messages_per_minute", format!("1 to {}", most.per_minute)));
        }
        if !(1..=most.burst).contains(&self.limits.messages_burst) {
            return Err(("messages_burst", format!("1 to {}", most.burst)));
        }
        let most = iris_types::limits::GROUP_MEMBERS_HARD_MAX as u32;
        if !(2..=most).contains(&self.limits.group_members) {
            return Err(("group_members", format!("2 to {most}")));
        }
        let has_port = self.name.is_some() || u16::MAX - self.server.listen.port() >= WEB_PORT_DISTANCE;
        if self.web.as_ref().is_some_and(|web| web.listen.is_none()) && !has_port {
            return Err(("[web]", "give `listen`: no port is 1000 higher than that of [server]".to_owned()));
        }
        let origins = self.web.iter().flat_map(|web| &web.origins);
        if let Some(origin) = origins.into_iter().find(|origin| !is_origin(origin)) {
            return Err((
                "origins",
                format!("`{origin}` is not https://HOST, https://HOST:PORT or http://localhost:PORT"),
            ));
        }
        match &self.cluster {
            Some(cluster) => cluster.check()?,
            None if self.tls.is_none() => return Err(("[tls]", "the section is missing".to_owned())),
            None if self.storage.is_absent() => {
                return Err(("[storage]", "the section is missing".to_owned()));
            }
            None => {}
        }
        if !self.storage.is_absent() {
            self.storage.check()?;
        }
        self.check_files()?;
        self.notifications.check()?;
        Provider::check_all(&self.provider)?;
        self.traces.iter().try_for_each(Traces::check)?;
        self.backup.iter().try_for_each(|backup| backup.check(&self.storage))?;
        self.worker.check()?;
        self.check_regions()
    }

    fn resolve(&mut self, folder: &Path) {
        self.state_directory = self.state_directory.take().map(|directory| folder.join(directory));
        let own = [&mut self.tokens.secret_file, &mut self.admin.socket];
        let tls = self.tls.iter_mut().flat_map(|tls| [&mut tls.certificate_file, &mut tls.key_file]);
        let cluster = self.cluster.iter_mut().flat_map(Cluster::paths);
        let backup = self.backup.iter_mut().map(|backup| &mut backup.directory);
        let acme = self.acme.iter_mut().flat_map(|acme| &mut acme.ca_file);
        let authority =
            self.own_authority.iter_mut().flat_map(|own| [&mut own.certificate_file, &mut own.key_file]);
        let own = own.into_iter().chain(&mut self.tokens.previous_secret_file);
        let tls = tls.chain(acme).chain(authority).chain(&mut self.notifications.ca_file);
        let tls = tls.chain(self.traces.iter_mut().flat_map(Traces::paths));
        let own = own.chain(self.provider.iter_mut().flat_map(Provider::paths));
        for path in
            own.chain(tls).chain(backup).chain(cluster).chain(self.storage.paths()).chain(self.files.paths())
        {
            *path = folder.join(&*path);
        }
        self.place_renewed_certificate();
    }
}

/// Returns `true` if `text` is an origin in the form in which browsers send it, without a path or a final slash.
/// Origins are compared as text.
fn is_origin(text: &str) -> bool {
    let is_of_host = |byte: u8| byte.is_ascii_alphanumeric() || b".-_:[]".contains(&byte);
    let is_secure =
        text.strip_prefix("https://").is_some_and(|host| !host.is_empty() && host.bytes().all(is_of_host));
    is_secure || iris_http::AllowedOrigins::is_local(text)
}

fn line_of(text: &str, at: usize) -> usize {
    text.bytes().take(at).filter(|byte| *byte == b'\n').count() + 1
}

/// Converts serde's message "unknown field `a`, expected one of `b`, `c`" to one that suggests only the most similar
/// key.
fn with_nearest_key(message: &str) -> String {
    let mut names = message.split('`').skip(1).step_by(2);
    let (true, Some(unknown)) = (message.starts_with("unknown field"), names.next()) else {
        return message.to_owned();
    };
    match names.max_by(|a, b| strsim::jaro_winkler(a, unknown).total_cmp(&strsim::jaro_winkler(b, unknown))) {
        Some(nearest) => format!("unknown key `{unknown}`; did you mean `{nearest}`?"),
        None => format!("unknown key `{unknown}`"),
    }
}

#[cfg(test)]
mod tests;
