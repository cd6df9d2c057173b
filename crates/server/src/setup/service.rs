//! Starts the systemd unit of the package, and waits until the server can serve clients.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_edge::{Clock, SystemClock};
use iris_types::limits::{ACME_ORDER_MS_MAX, ACME_REQUEST_MS_MAX};

use crate::config::Config;
use crate::monitoring::health::read_page;
use crate::tls::credentials::NO_NEW_CERTIFICATE;

/// Interval at which the server is asked if it is ready.
const PAUSE: Duration = Duration::from_millis(200);
const SEE_LOG: &str = "`journalctl --unit iris` says why; afterwards repeat this command";

/// Returns `true` if systemd runs on this machine and has the unit.
pub fn is_installed() -> bool {
    Path::new("/run/systemd/system").is_dir() && systemctl(&["cat", "iris.service"]).is_ok()
}

/// Starts the server now and at every boot. Returns when it is ready and has a certificate.
pub fn start(config: &Config) -> Result<()> {
    systemctl(&["enable", "iris.service"])?;
    if systemctl(&["restart", "iris.service"]).is_err() {
        bail!("the server does not start\n  {SEE_LOG}");
    }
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
        if code == 200 {
            return Ok(());
        }
        std::thread::park_timeout(PAUSE);
    }
    bail!("the server does not get ready\n  {SEE_LOG}")
}

fn systemctl(arguments: &[&str]) -> Result<()> {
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
    Ok(())
}
