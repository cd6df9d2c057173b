//! `iris serve`: runs a server with a configuration file.

use std::path::PathBuf;

use anyhow::{Result, bail};
use clap::Args;
use iris_server::config::{Config, DEFAULT};
use iris_server::node;
use iris_server::node::process::Reporter;

use super::role::Role;
use super::waiting::print_waiting;
use crate::log;

#[derive(Debug, Args)]
pub(crate) struct Serve {
    /// Configuration file
    #[arg(long, required_unless_present = "print_config")]
    pub(crate) config: Option<PathBuf>,
    /// Parts of the server that this process runs. `edge` and `core` need the section [cluster], whose `role` can narrow `all`
    #[arg(long, value_enum, default_value_t)]
    pub(crate) role: Role,
    /// Form of the log, which goes to standard error
    #[arg(long, value_enum, env = "IRIS_LOG", default_value_t)]
    pub(crate) log: log::Format,
    /// Print a commented configuration with every key and its default
    #[arg(long)]
    pub(crate) print_config: bool,
}

/// The output of a server beside its log.
pub(super) const REPORTER: Reporter = Reporter { on_wait: print_waiting, on_fatal_error: log::last_error };

pub(crate) fn run(arguments: &Serve) -> Result<()> {
    if arguments.print_config {
        return Ok(iris_stdio::print(format_args!("{DEFAULT}"))?);
    }
    let Some(file) = &arguments.config else {
        bail!("give --config FILE; `iris serve --print-config` prints one")
    };
    node::run(&Config::read(file)?.with_role(arguments.role.into())?, None, REPORTER, async |serving| {
        let clients = serving.address.map(|address| format!(" at {address}"));
        let web = serving.https_address.map(|address| format!("; web client at https://{address}/"));
        let nodes =
            serving.cluster_address.as_ref().map(|address| format!("; edges and cores connect to {address}"));
        let places: String = [clients, web, nodes].into_iter().flatten().collect();
        iris_stdio::print_line!("Iris is ready{places}; health at http://{}/readyz", serving.admin_address);
        Ok(())
    })
}
