//! The configuration of a development server, which has no file.

use std::fs;
use std::net::SocketAddr;
use std::path::Path;

use anyhow::{Context, Result};
use iris_admin::limits::Limits;
use iris_server::config::{
    Admin, Backup, Config, Encryption, Files, Hooks, Notifications, Postgres, Provider, Proxies, Role,
    Server, Storage, Tls, Tokens, Users, Web, Worker, with_default_logins,
};
use iris_server_files::DevFiles;
use serde::Deserialize;

use super::arguments::Dev;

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
    hooks: Hooks,
    limits: Option<Limits>,
    worker: Worker,
    notifications: Notifications,
    provider: Vec<Provider>,
    backup: Option<Backup>,
    files: Option<Files>,
    /// PostgreSQL database in which to store the data. `None` keeps them in the data directory.
    postgres: Option<Postgres>,
}

impl Overrides {
    fn read(file: &Path) -> Result<Self> {
        let text = fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
        let overrides: Self = toml::from_str(&text).with_context(|| format!("in {}", file.display()))?;
        let given = toml::from_str(&text)?;
        Ok(Self { limits: overrides.limits.map(|limits| with_default_logins(limits, &given)), ..overrides })
    }
}

pub(super) fn configuration(arguments: &Dev, files: &DevFiles) -> Result<Config> {
    let overrides = arguments.overrides.as_deref().map(Overrides::read).transpose()?.unwrap_or_default();
    let mut config = default_configuration(files, arguments.listen, arguments.web_listen());
    config.server.event_loops = overrides.event_loops;
    config.backup = overrides.backup;
    config.provider = overrides.provider;
    config.encryption = overrides.encryption;
    config.hooks = overrides.hooks;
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
    if let Some(section) = overrides.files {
        config.files = section;
    } else if arguments.cluster.is_some()
        || arguments.regions.is_some()
        || arguments.edges.is_some()
        || config.storage.postgres.is_some()
    {
        config.files.directory = Some(files.directory.join("files"));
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
        tokens: Tokens {
            secret_file: files.secret(),
            previous_secret_file: None,
            accept_unbound: Some(true),
        },
        storage: Storage {
            directory: Some(files.data()),
            postgres: None,
            master_key_file: Some(files.master_key()),
            master_key_environment: None,
            previous_master_key_file: None,
            reserve_bytes: None,
            segment_bytes: iris_server_limits::SEGMENT_BYTES,
        },
        file: None,
        files: Files::default(),
        backup: None,
        notifications: Notifications::default(),
        admin: Admin { listen: ([127, 0, 0, 1], 0).into(), socket: files.socket() },
        provider: Vec::new(),
        traces: None,
        users: Users::default(),
        encryption: Encryption::default(),
        hooks: Hooks::default(),
        limits: Limits::HIGH,
        worker: Worker::default(),
        cluster: None,
        regions: Vec::new(),
    }
}
