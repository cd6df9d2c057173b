//! Derives the configuration of a new node from that of a core, and gathers the files that it names.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use toml::{Table, Value};

use super::open_tokens::Grant;
use crate::config::{AUTHORITY_KEY, Config, Role};

/// Names of the files with the certificate and the key that a node gets when it joins.
pub(crate) const NODE_CERTIFICATE: &str = "node.pem";
pub(crate) const NODE_KEY: &str = "node.key";
/// First line of a configuration that `iris setup` writes.
pub(crate) const FIRST_LINE: &str = "# `iris serve --print-config` explains all keys.\n";
/// The sections that an edge gets. Any other may name secrets of the cores.
const OF_EDGES: [&str; 21] = [
    "name",
    "state_directory",
    "server",
    "web",
    "proxies",
    "tls",
    "acme",
    "own_authority",
    "tokens",
    "files",
    "notifications",
    "provider",
    "admin",
    "traces",
    "users",
    "encryption",
    "hooks",
    "limits",
    "worker",
    "cluster",
    "regions",
];

/// The configuration of a new node, and the files that belong beside it.
pub(crate) struct NodeFiles {
    pub(crate) configuration: String,
    /// Contents in Base64, by the file's name.
    pub(crate) files: BTreeMap<String, String>,
}

/// The files of a core that a new node gets: their paths here, by their names there.
struct Sources<'a> {
    directory: &'a Path,
    paths: BTreeMap<String, PathBuf>,
}

/// Returns the files for the node of `grant` at the address `machine`. `file` is the configuration of this core, and
/// `cores` are the addresses that a new edge contacts first.
pub(crate) fn for_node(file: &Path, grant: &Grant, machine: IpAddr, cores: &[String]) -> Result<NodeFiles> {
    let text = std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
    let config = Config::of_text(&text, file)?;
    check_role(&config, grant.role)?;
    let cluster = config.cluster.as_ref().context("the core's configuration has no [cluster]")?;
    let listen = cluster.listen.context("the core's configuration has no `listen` in [cluster]")?;
    let mut table: Table = toml::from_str(&text)?;
    name_default_files(&mut table, &config)?;
    keep_role(&mut table, grant.role)?;
    move_listeners(&mut table, listen.ip(), machine);

    let own = section(&mut table, "cluster")?;
    own.retain(|key, _| ["region", "ca_file", "certificate_lifetime"].contains(&key));
    let mut sources = Sources { directory: file.parent().unwrap_or(file), paths: BTreeMap::new() };
    sources.gather(&mut table)?;
    sources.add_previous(&table, "tokens", "secret_file", "verify-only");
    sources.add_previous(&table, "storage", "master_key_file", "previous");

    let own = section(&mut table, "cluster")?;
    own.insert("node".to_owned(), grant.node.as_str().into());
    own.insert("role".to_owned(), Value::try_from(grant.role)?);
    own.insert("certificate_file".to_owned(), NODE_CERTIFICATE.into());
    own.insert("key_file".to_owned(), NODE_KEY.into());
    if grant.role.has_core() {
        own.insert("listen".to_owned(), SocketAddr::new(machine, listen.port()).to_string().into());
        sources.paths.insert(AUTHORITY_KEY.to_owned(), cluster.authority_key_file());
    } else {
        own.insert("cores".to_owned(), cores.to_vec().into());
    }
    Ok(NodeFiles { configuration: format!("{FIRST_LINE}{table}"), files: sources.read()? })
}

/// Fails if a core with this configuration cannot equip a node with this role.
pub(crate) fn check_role(config: &Config, role: Role) -> Result<()> {
    ensure!(
        !role.has_core() || config.storage.postgres.is_some(),
        "the data are in a directory, which no further core can share\n  give --role edge, or move the data to PostgreSQL"
    );
    ensure!(
        !role.has_edge() || config.tls.is_some() || config.renews_certificate(),
        "this core has no certificate for clients to pass on\n  make the token on a node with both roles, or add [tls] to \
         this core's configuration"
    );
    Ok(())
}

/// Writes the files into `table` that `config` has by default.
fn name_default_files(table: &mut Table, config: &Config) -> Result<()> {
    let own = config.own_authority.as_ref();
    for (name, key, path) in [
        ("tokens", "secret_file", Some(&config.tokens.secret_file)),
        ("storage", "master_key_file", config.storage.master_key_file.as_ref()),
        ("own_authority", "certificate_file", own.map(|own| &own.certificate_file)),
        ("own_authority", "key_file", own.map(|own| &own.key_file)),
    ] {
        if let Some(path) = path {
            section(table, name)?.insert(key.to_owned(), Value::try_from(path)?);
        }
    }
    Ok(())
}

/// Removes all that a node with this role does not need.
fn keep_role(table: &mut Table, role: Role) -> Result<()> {
    if !role.has_edge() {
        table.retain(|name, _| !["tls", "web"].contains(&name));
    }
    if !role.has_core() {
        table.retain(|name, _| OF_EDGES.contains(&name));
        // The cores sign the certificate for clients.
        if table.contains_key("own_authority") {
            section(table, "own_authority")?.clear();
        }
    }
    Ok(())
}

/// Gives the listeners that are bound to the address of this core the address of the new machine.
fn move_listeners(table: &mut Table, from: IpAddr, to: IpAddr) {
    for listen in table.iter_mut().filter_map(|(_, section)| section.get_mut("listen")) {
        let address = listen.as_str().and_then(|text| text.parse::<SocketAddr>().ok());
        if let Some(address) = address.filter(|address| address.ip() == from && !from.is_unspecified()) {
            *listen = SocketAddr::new(to, address.port()).to_string().into();
        }
    }
}

pub(crate) fn section<'a>(table: &'a mut Table, name: &str) -> Result<&'a mut Table> {
    let value = table.entry(name).or_insert_with(|| Table::new().into());
    value.as_table_mut().with_context(|| format!("`{name}` is no section"))
}

impl Sources<'_> {
    /// Takes the file of each key that ends in `_file`, and lets the key name the copy.
    fn gather(&mut self, table: &mut Table) -> Result<()> {
        for (key, value) in table.iter_mut() {
            match value {
                Value::Table(inner) => self.gather(inner)?,
                Value::Array(sections) if key == "provider" => {
                    sections
                        .iter_mut()
                        .filter_map(Value::as_table_mut)
                        .try_for_each(|one| self.gather(one))?;
                }
                Value::String(text) if key.ends_with("_file") => {
                    let path = self.directory.join(&*text);
                    *text = self.name_for(&path)?;
                    // The file of a previous secret is there only during a rotation.
                    if path.exists() || !key.starts_with("previous_") {
                        self.paths.insert(text.clone(), path);
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Returns the name of a file on the new machine: its name here, with a number if another file has that.
    fn name_for(&self, path: &Path) -> Result<String> {
        let base = path.file_name().and_then(|name| name.to_str());
        let base = base.with_context(|| format!("{} names no file", path.display()))?;
        let is_free = |name: &String| {
            ![NODE_CERTIFICATE, NODE_KEY, AUTHORITY_KEY].contains(&name.as_str())
                && self.paths.get(name).is_none_or(|other| other == path)
        };
        let mut names =
            std::iter::once(base.to_owned()).chain((2..).map(|number| format!("{number}-{base}")));
        names.find(is_free).context("no name is free")
    }

    /// Takes the previous secret that lies beside the file of a key during a rotation, if the new node has that key.
    fn add_previous(&mut self, table: &Table, section: &str, key: &str, extension: &str) {
        let name = table.get(section).and_then(|section| section.get(key)?.as_str());
        let path =
            name.and_then(|name| self.paths.get(name)).map(|path| path.with_added_extension(extension));
        if let Some((name, path)) = name.zip(path.filter(|path| path.exists())) {
            self.paths.insert(format!("{name}.{extension}"), path);
        }
    }

    fn read(self) -> Result<BTreeMap<String, String>> {
        let read = |(name, path): (String, PathBuf)| {
            let bytes =
                std::fs::read(&path).with_context(|| format!("the core cannot read {}", path.display()))?;
            Ok((name, BASE64_STANDARD.encode(bytes)))
        };
        self.paths.into_iter().map(read).collect()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const CORE: &str = "name = 'chat.example.org'
        server.listen = '10.0.0.1:8443'
        backup.directory = '/backups'
        own_authority = {}
        provider = [{ name = 'Org', issuer = 'https://org.test', client_id = 'iris', client_secret_file = 'org.secret' }]
        traces = { endpoint = 'https://traces.test/v1/traces', ca_file = 'other/ca.pem' }
        [storage.postgres]
        servers = ['db']
        database = 'iris'
        user = 'iris'
        password_file = 'database.password'
        ca_file = 'database-ca.pem'
        [cluster]
        node = 'core-1'
        listen = '10.0.0.1:7450'
        advertise = 'one.test:7450'
        ca_file = 'ca.pem'
        certificate_file = 'one.pem'
        key_file = 'one.key'";
    const OF_ALL: [&str; 5] =
        ["2-ca.pem", "ca.pem", "org.secret", "tokens.secret", "tokens.secret.verify-only"];
    const OF_CORES: [&str; 7] = [
        "authority.key",
        "authority.pem",
        "database-ca.pem",
        "database.password",
        AUTHORITY_KEY,
        "master.key",
        "master.key.previous",
    ];

    fn derive(role: Role) -> (Config, Vec<String>) {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("iris.toml");
        std::fs::write(&file, CORE).unwrap();
        std::fs::create_dir(folder.path().join("other")).unwrap();
        for name in OF_ALL.iter().chain(&OF_CORES).chain(&["other/ca.pem", "one.pem", "one.key"]) {
            std::fs::write(folder.path().join(name), name).unwrap();
        }
        let grant = Grant { node: "new".to_owned(), role, machine: None };
        let new = for_node(&file, &grant, [10, 0, 0, 4].into(), &["one.test:7450".to_owned()]).unwrap();
        let config = Config::of_text(&new.configuration, Path::new("/etc/iris/iris.toml")).unwrap();
        (config.with_role(Role::All).unwrap(), new.files.into_keys().collect())
    }

    #[test]
    fn edge_gets_no_secret_of_the_cores() {
        let (config, files) = derive(Role::Edge);
        assert_eq!(files, OF_ALL);
        assert!(config.role == Role::Edge && config.storage.is_absent() && config.has_one_port());
        assert_eq!(config.server.listen.to_string(), "10.0.0.4:8443");
        assert_eq!(config.cluster.unwrap().cores, ["one.test:7450"]);
    }

    #[test]
    fn core_gets_all_but_the_key_of_this_node() {
        let (config, files) = derive(Role::Core);
        let mut expected = [&OF_ALL[..], &OF_CORES].concat();
        expected.sort_unstable();
        assert_eq!(files, expected);
        assert!(
            config.is_member() && config.backup.is_some() && config.web.is_none() && config.tls.is_none()
        );
        assert_eq!(config.storage.master_key_file.unwrap(), Path::new("/etc/iris/master.key"));
        let cluster = config.cluster.unwrap();
        assert_eq!(
            (cluster.listen.unwrap().to_string(), cluster.advertise),
            ("10.0.0.4:7450".to_owned(), None)
        );
    }
}
