//! Starts the systemd units of the packages, and waits until the server can serve clients.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use iris_edge::{Clock, SystemClock};
use iris_server_limits::{ACME_ORDER_MS_MAX, ACME_REQUEST_MS_MAX, NEW_DATABASE_MS_MAX};

use crate::config::Config;
use crate::monitoring::health::read_page;
use crate::storage::check_database;
use crate::tls::credentials::{NO_CERTIFICATE_YET, NO_NEW_CERTIFICATE};

/// Interval at which the server is asked if it is ready.
const PAUSE: Duration = Duration::from_millis(200);
/// The units of the package `iris-database`.
const DATABASE_UNITS: [&str; 2] = ["iris-etcd.service", "iris-patroni.service"];
/// Advice for an operator whose new database does not start.
pub(super) const SEE_DATABASE: &str = "the three machines have to reach each other at the ports 2379, 2380, 5432 and 8008. \
    `journalctl --unit 'iris*'` on each says more; afterwards repeat this command";
pub(super) const SEE_LOG: &str = "`journalctl --unit iris` says why; afterwards repeat this command";

/// Returns `true` if systemd runs on this machine and has the unit.
pub fn is_installed() -> bool {
    Path::new("/run/systemd/system").is_dir() && systemctl(&["cat", "iris.service"]).is_ok()
}

/// Fails unless this machine can run a server of the database.
pub fn check_database_installed() -> Result<()> {
    ensure!(
        DATABASE_UNITS.iter().all(|unit| systemctl(&["cat", unit]).is_ok()),
        "this machine has to run a server of the database, but lacks the package iris-database\n  install it, and repeat this \
         command. A cluster that begins with --database does not need it"
    );
    Ok(())
}

/// Starts etcd and Patroni now and at every boot.
pub fn start_database() -> Result<()> {
    DATABASE_UNITS.iter().try_for_each(|unit| systemctl(&["enable", "--now", unit]))
}

/// Starts the server now and at every boot, without waiting for it. It tries again and again until its database works.
pub fn start_in_background() -> Result<()> {
    systemctl(&["enable", "--now", "--no-block", "iris.service"])
}

/// Returns when a core could start on the database. One that `is_own` gets some time to choose a primary and a standby.
pub fn wait_for_database(config: &Config, is_own: bool) -> Result<()> {
    let postgres = config.storage.postgres.as_ref().context("the configuration names no database")?;
    let clock = SystemClock::new();
    let deadline = clock.now().monotonic.plus_millis(NEW_DATABASE_MS_MAX);
    loop {
        match check_database(postgres) {
            Ok(_) => return Ok(()),
            Err(_) if is_own && clock.now().monotonic < deadline => std::thread::park_timeout(5 * PAUSE),
            Err(error) if is_own => bail!("the database does not start: {error:#}\n  {SEE_DATABASE}"),
            Err(error) => {
                bail!("{error:#}\n  let this machine log in to the database, and repeat this command")
            }
        }
    }
}

/// Starts the server now and at every boot. Returns when it serves, perhaps still without a certificate.
pub fn start_node() -> Result<()> {
    systemctl(&["enable", "iris.service"])?;
    if systemctl(&["restart", "iris.service"]).is_err() {
        bail!("the server does not start\n  {SEE_LOG}");
    }
    Ok(())
}

pub fn stop() -> Result<()> {
    systemctl(&["stop", "iris.service"])
}

/// Fails unless the unit lets the server write to `directory`.
pub(super) fn check_writable(directory: &Path) -> Result<()> {
    let listed = systemctl_output(&["show", "--value", "--property", "ReadWritePaths", "iris.service"])?;
    let mut allowed =
        listed.split_whitespace().map(|path| path.trim_start_matches(['-', '+'])).chain(["/var/lib/iris"]);
    ensure!(
        allowed.any(|path| directory.starts_with(path)),
        "the unit does not let the server write to {0}\n  run `systemctl edit iris`, add `ReadWritePaths={0}` in [Service], and \
         repeat this command",
        directory.display()
    );
    Ok(())
}

/// Does the same as [`start_node`], and returns when the server is ready and has a certificate.
pub fn start(config: &Config) -> Result<()> {
    start_node()?;
    let clock = SystemClock::new();
    // The server gives up an order before this, and then says why.
    let deadline = clock.now().monotonic.plus_millis(ACME_ORDER_MS_MAX + ACME_REQUEST_MS_MAX);
    while clock.now().monotonic < deadline {
        let (code, answer) = read_page(config.admin.listen, "/readyz")
            .with_context(|| format!("the server does not answer\n  {SEE_LOG}"))?;
        let mut problems = answer.lines().filter_map(|line| line.rsplit_once(" -> "));
        if let Some((failure, _)) = problems.find(|(text, _)| text.starts_with(NO_NEW_CERTIFICATE)) {
            bail!(
                "{failure}\n  remove the cause and repeat this command; the server keeps trying, too. Without Internet, \
                 `--own-authority` is the way"
            );
        }
        if code == 200 && !answer.lines().any(|line| line.starts_with(NO_CERTIFICATE_YET)) {
            return Ok(());
        }
        std::thread::park_timeout(PAUSE);
    }
    bail!("the server does not get ready\n  {SEE_LOG}")
}

fn systemctl(arguments: &[&str]) -> Result<()> {
    systemctl_output(arguments).map(drop)
}

fn systemctl_output(arguments: &[&str]) -> Result<String> {
    let output = Command::new("systemctl")
        .args(arguments)
        .stdin(Stdio::null())
        .output()
        .context("cannot run systemctl")?;
    if !output.status.success() {
        bail!(
            "`systemctl {}` has failed: {}",
            arguments.join(" "),
            String::from_utf8_lossy(&output.stderr).trim()
        );
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}
