//! `iris setup`: writes the configuration and the secrets of a named server, starts it as a service, and invites its
//! first owner.
//!
//! It never replaces a configuration or a secret, so it can be repeated after any failure.

mod files;
mod owner;
mod service;

use std::net::{IpAddr, ToSocketAddrs as _, UdpSocket};
use std::path::Path;

use anyhow::{Result, bail};
use iris_stdio::print_line;

use crate::cli::Setup;
use crate::clock::date;
use crate::config::{Config, NAME_RULE, is_server_name};
use crate::credentials::read_certificate;

pub(crate) fn run(arguments: &Setup) -> Result<()> {
    let (name, file) = (&arguments.name, std::path::absolute(&arguments.config)?);
    if !is_server_name(name) {
        bail!("`{name}` is not {NAME_RULE}");
    }
    let config = files::write(arguments, &file)?;
    let directory = file.parent().unwrap_or(&file).display();
    print_line!("ok       files        configuration and secrets are in {directory}");
    print_name(name);
    if file == Path::new(Setup::CONFIG) && service::is_installed() {
        service::start(&config)?;
        print_line!("ok       running      now and after every boot");
        print_certificate(&config)?;
    } else {
        print_line!("to do    start        iris serve --config {}", file.display());
    }
    print_line!(
        "\nCopy {directory} to a safe place now. No backup can be read without the master key in it."
    );
    if config.backup.is_none() {
        print_line!("There are no backups yet: add the section [backup] to {}.", file.display());
    }
    if let Some(authority) = &config.own_authority {
        print_line!("Every device has to trust {}.", authority.certificate_file.display());
    }
    owner::print_link(arguments, &file)
}

/// Prints where the name leads. Another address is no error, because a router may forward it to this machine.
fn print_name(name: &str) {
    let addresses: Vec<IpAddr> =
        (name, 443).to_socket_addrs().into_iter().flatten().map(|address| address.ip()).collect();
    let foreign = addresses.iter().find(|address| UdpSocket::bind((**address, 0)).is_err());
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
