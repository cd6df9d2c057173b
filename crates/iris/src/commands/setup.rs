//! `iris setup`: writes the configuration and the secrets of a named server, starts it as a service, and invites its
//! first owner. With `--cluster` and `--join` it does the same for the machines of a cluster.
//!
//! It never replaces a secret, and a configuration only at the end of a move. So it can be repeated after any failure.

mod cluster;
mod move_step;
mod moving;
mod owner;

use std::net::{IpAddr, ToSocketAddrs as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Result, bail};
use clap::Args;
use iris_server::config::{Config, NAME_RULE, interval, is_server_name};
use iris_server::setup::files::{self, CertificateSource};
use iris_server::setup::service;
use iris_server::tls::credentials::read_certificate;
use iris_server_files::date;
use iris_stdio::print_line;
use iris_types::UserId;

#[derive(Debug, Args)]
#[command(group = clap::ArgGroup::new("source"))]
pub(crate) struct Setup {
    /// Name under which people reach the server, like chat.example.org. Without further options the certificate comes from
    /// Let's Encrypt, to whose terms you thereby agree
    #[arg(required_unless_present_any = ["join", "move_step"])]
    pub(crate) name: Option<String>,
    /// Make a cluster of the machines with these IP addresses, this one included. Without --database they are three, and also
    /// run PostgreSQL. The command prints a token for the others, and waits for them. On a single server it offers to move the data
    #[arg(long, value_name = "ADDRESSES", value_delimiter = ',', value_parser = address)]
    pub(crate) cluster: Vec<IpAddr>,
    /// Keep the cluster's data in this database: postgresql://USER:PASSWORD@HOST1,HOST2/DATABASE?sslrootcert=FILE. The password
    /// may be in PGPASSWORD instead
    #[arg(long, requires = "cluster", value_name = "URL")]
    pub(crate) database: Option<String>,
    /// For the move of a single server: the cluster's place for the users' files. It is a directory that all machines share, or a
    /// file with the section [files.s3]
    #[arg(long, requires = "cluster", value_name = "PATH")]
    pub(crate) files: Option<PathBuf>,
    /// Move a single server without asking
    #[arg(long, requires = "cluster")]
    pub(crate) yes: bool,
    /// Step of a move that this process takes for its parent, as the server's user
    #[arg(long, hide = true, value_enum, conflicts_with_all = ["name", "join"])]
    move_step: Option<move_step::MoveStep>,
    /// Lifetime of the certificates with which the nodes know each other, like 7d. Unless given, it is 90 days
    #[arg(long, requires = "cluster", value_name = "TIME", value_parser = interval)]
    pub(crate) node_certificate_lifetime: Option<Duration>,
    /// Make this machine a node of the cluster that has made this token. With `-`, the token comes from standard input,
    /// where other users of the machine cannot see it
    #[arg(long, value_name = "TOKEN", conflicts_with_all = ["name", "cluster", "source", "owner", "owner_name"])]
    pub(crate) join: Option<String>,
    /// IP address at which the other nodes reach this one. Unless given, it is the one from which it reaches them
    #[arg(long, requires = "join", conflicts_with = "name", value_parser = address)]
    pub(crate) address: Option<IpAddr>,
    /// Sign the certificates with an own authority, which every device has to trust. This needs no Internet
    #[arg(long, group = "source")]
    pub(crate) own_authority: bool,
    /// Get the certificates from another ACME authority
    #[arg(long, group = "source", value_name = "URL")]
    pub(crate) acme_directory: Option<String>,
    /// Use this certificate, which you renew yourself
    #[arg(long, group = "source", requires = "key_file")]
    pub(crate) certificate_file: Option<PathBuf>,
    /// Private key of that certificate
    #[arg(long, requires = "certificate_file")]
    pub(crate) key_file: Option<PathBuf>,
    /// User name of the first owner. Unless given, it is the name of the person who has run sudo, or else `owner`
    #[arg(long, value_name = "USER")]
    pub(crate) owner: Option<UserId>,
    /// Display name of the first owner, like "Anna Schmidt"
    #[arg(long, value_name = "NAME")]
    pub(crate) owner_name: Option<iris_worker::account::DisplayName>,
    /// Configuration file to write. The secrets are written beside it. With another file, no service is started
    #[arg(long, default_value = Setup::CONFIG)]
    pub(crate) config: PathBuf,
}

impl Setup {
    /// Configuration file that the systemd unit uses.
    pub(crate) const CONFIG: &str = "/etc/iris/iris.toml";

    fn certificate_source(&self) -> CertificateSource<'_> {
        match self {
            Self { own_authority: true, .. } => CertificateSource::OwnAuthority,
            Self { acme_directory: Some(url), .. } => CertificateSource::Acme(url),
            Self { certificate_file: Some(certificate), key_file: Some(key), .. } => {
                CertificateSource::Files { certificate, key }
            }
            Self { .. } => CertificateSource::LetsEncrypt,
        }
    }
}

pub(crate) fn run(arguments: &Setup) -> Result<()> {
    let file = std::path::absolute(&arguments.config)?;
    if let Some(step) = arguments.move_step {
        return step.take(&file);
    }
    if let Some(token) = &arguments.join {
        return cluster::join(token, arguments.address, &file);
    }
    let name = arguments.name.as_deref().unwrap_or_default();
    if !is_server_name(name) {
        bail!("`{name}` is not {NAME_RULE}");
    }
    let config = if arguments.cluster.is_empty() {
        let config = files::write(name, arguments.certificate_source(), &file)?;
        print_files(&file);
        print_name(name);
        config
    } else {
        cluster::begin(arguments, name, &file)?
    };
    let directory = file.parent().unwrap_or(&file).display();
    if is_service(&file) {
        service::start(&config)?;
        print_line!("ok       running      now and after every boot");
        print_certificate(&config)?;
    } else {
        print_line!("to do    start        iris serve --config {}", file.display());
    }
    if let Some(data) = iris_server::setup::moving::former_data(&file) {
        return moving::finish(&config, &file, &data);
    }
    print_line!(
        "\nCopy {directory} to a safe place now. No backup can be read without the master key in it."
    );
    if config.backup.is_none() {
        let place = if config.cluster.is_some() { " on each machine" } else { "" };
        print_line!("There are no backups yet: add the section [backup] to {}{place}.", file.display());
    }
    if let Some(authority) = &config.own_authority {
        print_line!("Every device has to trust {}.", authority.certificate_file.display());
    }
    owner::print_link(arguments, &file)
}

fn address(text: &str) -> Result<IpAddr, &'static str> {
    let bare = text.trim().trim_start_matches('[').trim_end_matches(']');
    bare.parse().map_err(|_| "give an IP address like 10.0.0.1, without a port")
}

/// Returns `true` if systemd runs the server with the configuration `file`.
fn is_service(file: &Path) -> bool {
    file == Path::new(Setup::CONFIG) && service::is_installed()
}

fn print_files(file: &Path) {
    print_line!(
        "ok       files        configuration and secrets are in {}",
        file.parent().unwrap_or(file).display()
    );
}

/// Prints where the name leads. Another address is no error, because a router may forward it to this machine.
fn print_name(name: &str) {
    let addresses: Vec<IpAddr> =
        (name, 443).to_socket_addrs().into_iter().flatten().map(|address| address.ip()).collect();
    let foreign = addresses.iter().find(|address| !files::is_own_address(**address));
    match (foreign, addresses.first()) {
        (Some(address), _) => print_line!(
            "warning  name         leads to {address}, which has to forward port 443 to this machine"
        ),
        (None, Some(address)) => print_line!("ok       name         leads to this machine ({address})"),
        (None, None) => {
            print_line!("warning  name         is not in the DNS: nobody finds the server under it")
        }
    }
}

fn print_certificate(config: &Config) -> Result<()> {
    if let Some((_, Some(validity))) = config.tls.as_ref().map(read_certificate).transpose()? {
        let renewal = if config.renews_certificate() { "the server renews it" } else { "renew it yourself" };
        print_line!("ok       certificate  valid until {}; {renewal}", date(validity.ends_at));
    }
    Ok(())
}
