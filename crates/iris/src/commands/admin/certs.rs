//! Arguments of `iris admin certs`. The comments are the help texts that users read.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use iris_types::limits::NODE_CERTIFICATE_DAYS;

use crate::config::Role;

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
}

/// Selects the certificate authority that a command is about.
#[derive(Debug, Args)]
pub(crate) struct AuthoritySelection {
    /// Directory of the authority, and of the certificates that it has issued
    #[arg(long, default_value = "iris-certs")]
    pub(crate) dir: PathBuf,
}
