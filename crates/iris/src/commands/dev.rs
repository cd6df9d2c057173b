//! `iris dev`: a server for development. All of its files are in one directory.

pub(crate) mod cluster;
mod databases;
mod network;
mod processes;
mod regions;
mod writeback;

use std::collections::BTreeMap;
use std::fs::{self, File, TryLockError};
use std::net::SocketAddr;
use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_edge::WebAddress;
use iris_server_files::{DevFiles, Ready};
use iris_stdio::print_line;
use iris_types::UserId;
use iris_types::limits::TOKEN_LIFETIME_S_MAX;
use serde::Deserialize;

use crate::admin::create_account;
use crate::cli::{Dev, ServerSelection};
use crate::config::{
    Admin, Backup, Config, Encryption, Limits, Notifications, Postgres, Proxies, Role, Server, Storage, Tls,
    Tokens, Users, Web, Worker,
};
use crate::server::{self, Serving};

/// Settings of `iris dev` that benchmarks and tests can override with a TOML file.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct Overrides {
    protocol_versions: Option<Vec<u8>>,
    event_loops: usize,
    segment_bytes: Option<u64>,
    reserve_bytes: Option<u64>,
    users: Users,
    encryption: Encryption,
    limits: Option<Limits>,
    worker: Worker,
    notifications: Notifications,
    backup: Option<Backup>,
    /// PostgreSQL database in which to store the data. `None` keeps them in the data directory.
    postgres: Option<Postgres>,
}

impl Overrides {
    fn read(file: &Path) -> Result<Self> {
        let text = fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
        let overrides: Self = toml::from_str(&text).with_context(|| format!("in {}", file.display()))?;
        let given = toml::from_str(&text)?;
        Ok(Self { limits: overrides.limits.map(|limits| limits.with_default_logins(&given)), ..overrides })
    }
}

/// Permission to serve the web client without TLS to browsers on this machine, and WebSockets to all of its pages. Only
/// `iris dev` can create it, because the field is private.
pub(crate) struct PlainWeb {
    port: u16,
}

impl PlainWeb {
    pub(crate) fn address(&self) -> WebAddress {
        WebAddress::Loopback { port: self.port }
    }
}

/// Users who get an account, each with its display name. The server prints a link to the web client for each.
const DEMO_USERS: [(&str, &str); 3] =
    [("alice", "Alice Adams"), ("bob", "Bob Brown"), ("carol", "Carol Clark")];

pub(crate) fn run(arguments: &Dev) -> Result<()> {
    let files = DevFiles::new(&arguments.dir)?;
    let _lock = lock(&files.directory)?;
    files.prepare()?;
    Ready::remove(&files.ready())?;
    let plain = PlainWeb { port: arguments.http_port() };
    let mut config = configuration(arguments, &files)?;
    // With a cluster or regions, this process is their edge.
    let start =
        |cores| cluster::DevCluster::start(&files, cores, arguments.overrides.as_deref(), &mut config);
    let cluster = arguments.cluster.map(start).transpose()?;
    let start = |count| regions::DevRegions::start(&files, count, arguments, &mut config);
    let regions = arguments.regions.map(start).transpose()?;
    let result = server::run(&config, Some(&plain), async |serving| {
        // `announce` writes this file, so a first start that was killed before it is a first start again.
        if !arguments.no_accounts && !files.last_address().exists() {
            create_accounts(&arguments.dir).await;
        }
        announce(&files, &config.limits, serving)?;
        cluster.iter().for_each(cluster::DevCluster::show);
        regions.iter().for_each(regions::DevRegions::show);
        Ok(())
    });
    Ready::remove(&files.ready())?;
    result
}

/// Creates the directory of `iris dev`, and locks it against a second `iris dev` until the returned file is dropped.
/// Child processes do not inherit the lock, because the file is closed on exec.
fn lock(directory: &Path) -> Result<File> {
    let shown = directory.display();
    fs::create_dir_all(directory).with_context(|| format!("cannot create {shown}"))?;
    let opened = File::open(directory).with_context(|| format!("cannot open {shown}"))?;
    match opened.try_lock() {
        Ok(()) => Ok(opened),
        Err(TryLockError::WouldBlock) => {
            bail!("another `iris dev` uses {shown}\n  stop it, or give another --dir")
        }
        Err(TryLockError::Error(error)) => Err(error).with_context(|| format!("cannot lock {shown}")),
    }
}

fn configuration(arguments: &Dev, files: &DevFiles) -> Result<Config> {
    let overrides = arguments.overrides.as_deref().map(Overrides::read).transpose()?.unwrap_or_default();
    let mut config = default_configuration(files, arguments.listen, arguments.web_listen());
    config.server.event_loops = overrides.event_loops;
    config.backup = overrides.backup;
    config.encryption = overrides.encryption;
    config.storage.reserve_bytes = overrides.reserve_bytes;
    config.notifications = overrides.notifications;
    (config.users, config.worker) = (overrides.users, overrides.worker);
    if let Some(versions) = overrides.protocol_versions {
        config.server.protocol_versions = versions;
    }
    if let Some(bytes) = overrides.segment_bytes {
        config.storage.segment_bytes = bytes;
    }
    if let Some(postgres) = overrides.postgres {
        (config.storage.directory, config.storage.postgres) = (None, Some(postgres));
    }
    if let Some(limits) = overrides.limits {
        config.limits = limits;
    }
    Ok(config)
}

/// Returns the configuration of a development server.
pub(crate) fn default_configuration(files: &DevFiles, listen: SocketAddr, web_listen: SocketAddr) -> Config {
    Config {
        role: Role::All,
        has_only_keys_of_0_1: false,
        name: None,
        state_directory: None,
        acme: None,
        own_authority: None,
        server: Server { listen, event_loops: 0, protocol_versions: vec![1, 2] },
        web: Some(Web { listen: Some(web_listen), origins: Vec::new() }),
        proxies: Proxies::default(),
        tls: Some(Tls { certificate_file: files.certificate(), key_file: files.key() }),
        // The links that are printed contain tokens without a device, so that any browser can open them.
        tokens: Tokens { secret_file: files.secret(), accept_unbound: Some(true) },
        storage: Storage {
            directory: Some(files.data()),
            postgres: None,
            master_key_file: Some(files.master_key()),
            master_key_environment: None,
            reserve_bytes: None,
            segment_bytes: iris_types::limits::SEGMENT_BYTES,
        },
        file: None,
        backup: None,
        notifications: Notifications::default(),
        admin: Admin { listen: ([127, 0, 0, 1], 0).into(), socket: files.socket() },
        users: Users::default(),
        encryption: Encryption::default(),
        limits: Limits::HIGH,
        worker: Worker::default(),
        cluster: None,
        regions: Vec::new(),
    }
}

/// Gives the demo users accounts, through the socket of `iris admin`, which also reaches the cores of a cluster. A failure
/// is only logged, because the printed links need no account.
async fn create_accounts(directory: &Path) {
    let server = ServerSelection { config: None, dir: directory.to_owned() };
    let create = move || DEMO_USERS.iter().try_for_each(|(user, name)| create_account(&server, user, name));
    #[allow(clippy::disallowed_methods, reason = "the calling thread has to serve the socket meanwhile")]
    let created = tokio::task::spawn_blocking(create).await;
    if let Err(error) = created.unwrap_or_else(|error| Err(error.into())) {
        tracing::warn!(
            "not all of alice, bob and carol have an account: {error:#}\n  `iris admin invite` makes one"
        );
    }
}

fn announce(files: &DevFiles, limits: &Limits, serving: &Serving) -> Result<()> {
    let (Some(address), Some(web_address), Some(web_https_address)) =
        (serving.address, serving.http_address, serving.https_address)
    else {
        bail!("the web client is not served")
    };
    let web_links = links(files, web_address)?;
    let shown: String = web_links.iter().map(|(user, link)| format!("    {user:<6} {link}\n")).collect();
    Ready {
        address,
        web_address,
        web_https_address,
        web_links,
        limits: limits.to_string(),
        admin_address: serving.admin_address,
        ca_file: files.authority(),
        secret_file: files.secret(),
        data_dir: files.data(),
        pid: std::process::id(),
    }
    .write(&files.ready())?;
    iris_server_files::write_new(&files.last_address(), address.to_string().as_bytes(), 0o644)?;
    let folder = files.directory.display();
    print_line!(
        "Iris is ready at {address} (TLS 1.3); health at http://{}/readyz\n\
         Web client at http://{web_address}/ on this machine, and at https://{web_https_address}/\n\
         Your own app on localhost connects to ws://{web_address}/ws\n\
         Limits: {limits}\n\n\
         Open two of these links in a browser; each is logged in for 24 hours:\n\n\
         {shown}\n\
         Or chat from two more terminals:\n\n\
         \x20   {me} chat --as alice --to bob --dir {folder}\n\
         \x20   {me} chat --as bob --to alice --dir {folder}\n\n\
         Or sign in with a passkey or a password, as an owner who has the console:\n\n\
         \x20   {me} admin invite --user dave --role owner --dir {folder}\n\n\
         Kill this server at any moment and start it again: the chat goes on. Ctrl-C stops it cleanly.",
        serving.admin_address,
        me = own_name(),
    );
    Ok(())
}

/// Returns for each demo user a link to the web client. The token and the recovery key are in the fragment of the link,
/// which browsers do not send to the server.
fn links(files: &DevFiles, web: SocketAddr) -> Result<BTreeMap<String, String>> {
    let link = |name: &str| {
        let token = crate::token::mint(&files.secret(), &UserId::new(name)?, None, TOKEN_LIFETIME_S_MAX)?;
        let recovery = crate::recovery_file::read_or_create(&files.recovery_key(name))?.reveal();
        Ok((name.to_owned(), format!("http://{web}/#user={name}&recovery={}&token={token}", *recovery)))
    };
    DEMO_USERS.into_iter().map(|(name, _)| link(name)).collect()
}

/// Returns the path of this program, for the commands that are printed.
fn own_name() -> String {
    std::env::current_exe().map_or_else(|_| "iris".to_owned(), |path| path.display().to_string())
}
