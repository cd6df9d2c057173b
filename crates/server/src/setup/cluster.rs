//! `iris setup --cluster`: checks the machines and the database, and writes the files of the first machine.

use std::io::ErrorKind;
use std::net::{IpAddr, SocketAddr, TcpListener};
use std::path::Path;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail, ensure};
use iris_link_tls::NodeRole;
use iris_server_files::{hexadecimal, new_certificate_key, random, read_pem};
use iris_store_postgres::{OpenError, Password, Problem};
use rcgen::PublicKeyData as _;
use toml::Value;

use super::database_url::DatabaseUrl;
use super::files::{self, CertificateSource, GROUP, is_own_address, write_public, write_secret};
use super::first_joins::FirstJoins;
use super::patroni::{self, Entry};
use crate::config::{Cluster, Config, Role};
use crate::enrolment::node_files::{NODE_CERTIFICATE, NODE_KEY};
use crate::enrolment::open_tokens::Grant;
use crate::storage::database::fit::check_fit;
use crate::storage::missing_data;
use crate::tls::cluster_authority::new_authority;
use crate::tls::cluster_authority::signer::{HOW_TO_DELEGATE, Signer};
use crate::tls::credentials::read_certificate;

/// Port at which the nodes reach each other.
pub(super) const PORT: u16 = 7_450;
/// Number of machines on which `iris setup` configures a database.
const DATABASE_MACHINES: usize = 3;
/// Names of the files with which the cores log in to the database.
const DATABASE_PASSWORD: &str = "database.password";
const DATABASE_AUTHORITY: &str = "database-ca.pem";

/// The cluster that an operator asks for.
pub struct NewCluster<'a> {
    pub name: &'a str,
    pub source: CertificateSource<'a>,
    /// Addresses of all its machines, this one included.
    pub machines: &'a [IpAddr],
    /// `None` if the machines run the database themselves.
    pub database: Option<DatabaseUrl>,
    /// Lifetime of the certificates of nodes, if it is not the usual one.
    pub certificate_lifetime: Option<Duration>,
}

impl NewCluster<'_> {
    /// Writes the missing files of this machine, unless something does not fit. `file` is the absolute path of its
    /// configuration. Returns that, and the joins that are to come. Those are `None` if this machine's core runs already.
    pub fn write(&self, file: &Path) -> Result<(Config, Option<FirstJoins>)> {
        let own = self.own_address()?;
        let text = self.text(own)?;
        let wanted = Config::of_text(&text, file)?;
        let is_repeated = file.exists();
        let config = if is_repeated { existing(file, &wanted)? } else { wanted };
        let listener = match TcpListener::bind((own, PORT)) {
            Err(error) if error.kind() == ErrorKind::AddrInUse && is_repeated => None,
            bound => Some(
                bound.with_context(|| format!("cannot listen on port {PORT} of {own}, which nodes need"))?,
            ),
        };
        if !is_repeated {
            files::check_directory(file)?;
            missing_data::check_new_cluster(&config)?;
            self.check(&config, file)?;
            let _lock = files::lock_directory(file)?;
            self.write_secrets(&config, file, own)?;
            write_public(file, &text)?;
        }
        let joins = listener.map(|listener| self.joins(&config, file, listener)).transpose()?;
        Ok((config, joins))
    }

    /// Returns the joins of all other machines.
    pub(super) fn joins(&self, config: &Config, file: &Path, listener: TcpListener) -> Result<FirstJoins> {
        let own = self.own_address()?;
        let others = self.machines.iter().filter(|machine| **machine != own);
        let grant =
            |machine: &IpAddr| Grant { node: self.node(*machine), role: Role::All, machine: Some(*machine) };
        let database = patroni::read(file)?.filter(|_| self.database.is_none());
        FirstJoins::new(config, listener, others.map(grant).collect(), database)
    }

    /// Returns the first of the addresses that this machine has.
    pub(super) fn own_address(&self) -> Result<IpAddr> {
        let machines = self.machines;
        for (position, machine) in machines.iter().enumerate() {
            ensure!(!machines[..position].contains(machine), "--cluster names {machine} twice");
            ensure!(
                !machine.is_unspecified() && !machine.is_multicast(),
                "{machine} is not the address of a machine"
            );
        }
        ensure!(
            self.database.is_some() || machines.len() == DATABASE_MACHINES,
            "the database needs exactly {DATABASE_MACHINES} machines, and --cluster names {}\n  further ones can join later. \
             With --database any number works",
            machines.len()
        );
        machines.iter().copied().find(|machine| is_own_address(*machine)).context(
            "this machine has none of the addresses in --cluster\n  run the command on one of them, with the addresses that \
             `ip address` shows",
        )
    }

    fn node(&self, machine: IpAddr) -> String {
        format!("core-{}", 1 + self.machines.iter().take_while(|other| **other != machine).count())
    }

    pub(super) fn text(&self, own: IpAddr) -> Result<String> {
        let mut text = files::text(self.name, self.source)?;
        if matches!(self.source, CertificateSource::LetsEncrypt) {
            text += "\n[acme]\n";
        }
        let mut postgres = toml::Table::new();
        let mut set = |key: &str, value: Value, is_needed: bool| {
            postgres.extend(is_needed.then(|| (key.to_owned(), value)));
        };
        let url = self.database.as_ref();
        let own_servers = || self.machines.iter().map(IpAddr::to_string).collect();
        set("servers", url.map_or_else(own_servers, |url| url.servers.clone()).into(), true);
        set("database", url.map_or("iris", |url| &url.database).into(), true);
        set("user", url.map_or("iris", |url| &url.user).into(), true);
        set("password_file", DATABASE_PASSWORD.into(), url.is_none_or(|url| url.password.is_some()));
        set("ca_file", DATABASE_AUTHORITY.into(), url.is_none_or(|url| url.ca_file.is_some()));
        set("single_database", true.into(), url.is_some_and(|url| url.single_database));
        set("replicated_storage", true.into(), url.is_some_and(|url| url.replicated_storage));
        text += &format!(
            "\n[storage.postgres]\n{postgres}\n[cluster]\nnode = \"{}\"\nlisten = \"{}\"\nca_file = \"cluster-ca.pem\"\n\
             certificate_file = \"{NODE_CERTIFICATE}\"\nkey_file = \"{NODE_KEY}\"\n",
            self.node(own),
            SocketAddr::new(own, PORT)
        );
        if let Some(lifetime) = self.certificate_lifetime {
            text += &format!("certificate_lifetime = \"{}s\"\n", lifetime.as_secs());
        }
        Ok(text)
    }

    /// Checks all that a new cluster takes from elsewhere. The database comes last, because it gets tables if it fits.
    pub(super) fn check(&self, config: &Config, file: &Path) -> Result<()> {
        if let Some(tls) = config.tls.as_ref().filter(|_| !config.renews_certificate()) {
            read_certificate(tls)?;
        }
        let cluster = section(config)?;
        ensure!(
            !cluster.ca_file.exists() || Signer::read(cluster)?.is_some(),
            "{} is left from another cluster\n  move it away",
            cluster.ca_file.display()
        );
        let Some(url) = &self.database else {
            patroni::check_path(file)?;
            ensure!(
                patroni::read(file)?.is_none_or(|secrets| secrets.machines == self.machines),
                "{} is that of a database on other machines\n  give the same addresses as before. To begin anew, move it and \
                 /var/lib/iris-database away",
                patroni::directory(file).display()
            );
            return Ok(());
        };
        let mut postgres = config.storage.postgres.clone().context("the configuration names no database")?;
        postgres.password_file = None;
        postgres.ca_file.clone_from(&url.ca_file);
        let password = url.password.clone().map(Password::new);
        check_fit(&config.storage, &postgres, password, self.machines.len()).map_err(|error| {
            let lacks_standby =
                matches!(error.downcast_ref(), Some(OpenError::Unsafe { problem: Problem::NoStandby, .. }));
            let hint = if lacks_standby {
                "\n  these two are also options of the URL, like ?single_database=true"
            } else {
                ""
            };
            anyhow!("the database does not fit, and nothing is changed: {error:#}{hint}")
        })
    }

    pub(super) fn write_secrets(&self, config: &Config, file: &Path, own: IpAddr) -> Result<()> {
        for secret in config.storage.master_key_file.iter().chain([&config.tokens.secret_file]) {
            write_secret(secret, hexadecimal(&*random::<32>()?).as_bytes(), GROUP)?;
        }
        config.own_authority.iter().try_for_each(|files| files::write_authority(files, self.name))?;
        write_identity(section(config)?)?;
        let (password, authority) = match &self.database {
            Some(url) => (url.password.clone(), url.ca_file.as_deref().map(read_pem).transpose()?),
            None => {
                let secrets = patroni::read(file)?.map_or_else(|| patroni::new_secrets(self.machines), Ok)?;
                patroni::write(file, &secrets, own, Entry::WithTheOthers)?;
                (Some(secrets.iris_password.into()), Some(secrets.authority.into()))
            }
        };
        for (name, text) in [(DATABASE_PASSWORD, password), (DATABASE_AUTHORITY, authority)] {
            text.iter()
                .try_for_each(|text| files::replace_secret(&file.with_file_name(name), text.as_bytes()))?;
        }
        Ok(())
    }
}

/// Reads a configuration that is there already. Refuses it unless it is that of the wanted cluster.
fn existing(file: &Path, wanted: &Config) -> Result<Config> {
    let config = files::existing(file, wanted)?;
    let places = |config: &Config| {
        let database =
            config.storage.postgres.as_ref().map(|one| (one.servers.clone(), one.database.clone()));
        (config.cluster.as_ref().map(|cluster| (cluster.node.clone(), cluster.listen)), database)
    };
    if places(&config) != places(wanted) {
        bail!(
            "{} is the configuration of a single server on PostgreSQL, or of a cluster with other machines or another database\n  give the \
             same arguments as before, or rename the file; secrets and data stay as they are",
            file.display()
        );
    }
    Ok(config)
}

pub(super) fn section(config: &Config) -> Result<&Cluster> {
    config.cluster.as_ref().context("the configuration has no [cluster]")
}

/// Makes the cluster's authority unless it exists, and the certificate of this node.
fn write_identity(cluster: &Cluster) -> Result<()> {
    if !cluster.ca_file.exists() {
        let (certificate, key, _) = new_authority()?;
        files::replace_secret(&cluster.authority_key_file(), key.as_bytes())?;
        write_public(&cluster.ca_file, &certificate)?;
    }
    let signer = Signer::read(cluster)?.context(HOW_TO_DELEGATE)?;
    let key = new_certificate_key()?;
    files::replace_secret(&cluster.key_file, key.serialize_pem().as_bytes())?;
    let roles = [NodeRole::Edge, NodeRole::Core];
    write_public(&cluster.certificate_file, &signer.sign(&cluster.node, &roles, key.der_bytes())?)
}
