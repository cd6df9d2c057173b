//! `iris admin certs`: makes and renews the certificates with which the nodes of a cluster know each other.

use std::io::{IsTerminal as _, Read as _};
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use clap::{Args, Subcommand};
use iris_server::config::Config;
use iris_server::tls::cluster_authority::{NewAuthority, NodeFile, init, issue, renew, signer};
use iris_server_files::date;
use iris_server_limits::NODE_CERTIFICATE_DAYS;
use iris_stdio::print_line;
use iris_types::limits::KEY_FILE_BYTES_MAX;

use crate::commands::role::Role;

#[derive(Debug, Subcommand)]
pub(crate) enum Certs {
    /// Make the certificate authority of a new cluster
    Init {
        #[command(flatten)]
        authority: AuthoritySelection,
    },
    /// Make key and certificate of a node
    Issue {
        /// Name of the node, as in its configuration
        #[arg(long)]
        node: String,
        /// Role that the node may have
        #[arg(long, value_enum)]
        role: Role,
        /// Days for which the certificate is valid
        #[arg(long, default_value_t = NODE_CERTIFICATE_DAYS, value_parser = clap::value_parser!(u16).range(1..))]
        days: u16,
        #[command(flatten)]
        authority: AuthoritySelection,
    },
    /// Make new certificates with the same keys and roles. A running node reads its own at SIGHUP
    Renew {
        /// Name of the node [default: all nodes]
        #[arg(long)]
        node: Option<String>,
        /// Days for which the certificates are valid
        #[arg(long, default_value_t = NODE_CERTIFICATE_DAYS, value_parser = clap::value_parser!(u16).range(1..))]
        days: u16,
        #[command(flatten)]
        authority: AuthoritySelection,
    },
    /// Give this core the authority's key from standard input. Then nodes renew their certificates, and machines can join
    Delegate {
        /// Configuration file of the core
        #[arg(long)]
        config: PathBuf,
    },
}

/// Selects the certificate authority that a command is about.
#[derive(Debug, Args)]
pub(crate) struct AuthoritySelection {
    /// Directory of the authority, and of the certificates that it has issued
    #[arg(long, default_value = "iris-certs")]
    pub(crate) dir: PathBuf,
}

pub(super) fn run(command: &Certs) -> Result<()> {
    match command {
        Certs::Init { authority } => {
            let NewAuthority { certificate_file, key_file, ends_at } = init(&authority.dir)?;
            print_line!(
                "{}: valid until {}; every node needs it\n{}: keep it secret; whoever has it can join the cluster",
                certificate_file.display(),
                date(ends_at),
                key_file.display()
            );
            Ok(())
        }
        Certs::Issue { node, role, days, authority } => {
            issue(&authority.dir, node, (*role).into(), *days, &print_file)
        }
        Certs::Renew { node, days, authority } => renew(&authority.dir, node.as_deref(), *days, &print_file),
        Certs::Delegate { config } => delegate(config),
    }
}

fn delegate(config: &Path) -> Result<()> {
    let config = Config::read(config)?;
    let input = std::io::stdin();
    ensure!(
        !input.is_terminal(),
        "the key comes from standard input\n  add `< iris-certs/ca.key` to the command"
    );
    let mut key = Vec::new();
    input.take(KEY_FILE_BYTES_MAX as u64 + 1).read_to_end(&mut key)?;
    let file = signer::delegate(&config, &key)?;
    print_line!("{}: this core signs the certificates of nodes from now on", file.display());
    Ok(())
}

fn print_file(written: NodeFile<'_>) {
    match written {
        NodeFile::Key { file, node } => print_line!("{}: new key of {node}", file.display()),
        NodeFile::Certificate { file, ends_at } => {
            print_line!("{}: valid until {}", file.display(), date(ends_at))
        }
    }
}
