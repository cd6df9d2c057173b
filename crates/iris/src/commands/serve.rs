//! `iris serve`: runs a server with a configuration file.

use anyhow::{Result, bail};

use crate::cli::Serve;
use crate::config::{Config, DEFAULT};
use crate::server;

pub(crate) fn run(arguments: &Serve) -> Result<()> {
    if arguments.print_config {
        return Ok(iris_stdio::print(format_args!("{DEFAULT}"))?);
    }
    let Some(file) = &arguments.config else {
        bail!("give --config FILE; `iris serve --print-config` prints one")
    };
    server::run(&Config::read(file)?.with_role(arguments.role)?, None, async |serving| {
        let clients = serving.address.map(|address| format!(" at {address}"));
        let web = serving.https_address.map(|address| format!("; web client at https://{address}/"));
        let nodes =
            serving.cluster_address.as_ref().map(|address| format!("; edges and cores connect to {address}"));
        let places: String = [clients, web, nodes].into_iter().flatten().collect();
        iris_stdio::print_line!("Iris is ready{places}; health at http://{}/readyz", serving.admin_address);
        Ok(())
    })
}
