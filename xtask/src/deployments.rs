//! Follows the guides for several machines: with the Debian packages, and with the Helm chart.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::package::{DEBIAN_12, DEBIAN_13};
use crate::{build, package, process, tools};

/// Further programs that these tests need, each with an argument that shows if it is installed, and its Debian package.
const PROGRAMS: &[(&str, &str, &str)] = &[
    ("ls", "/usr/bin/pebble", "pebble"),
    ("ip", "-Version", "iproute2"),
    ("curl", "--version", "curl"),
    ("openssl", "version", "openssl"),
];
const FOR_PACKAGES: &[(&str, &str, &str)] = &[
    ("mmdebstrap", "--version", "mmdebstrap"),
    ("pgrep", "--version", "procps"),
    ("ls", "/usr/lib/nginx/modules/ngx_stream_module.so", "libnginx-mod-stream"),
];
const FOR_CHART: &[(&str, &str, &str)] =
    &[("pg_lsclusters", "--help", "postgresql"), ("etcd", "--version", "etcd-server")];
const LIMIT: Duration = Duration::from_secs(1_500);

/// Runs `deploy/test/cluster.sh`.
pub(crate) fn cluster(root: &Path) -> Result<Outcome> {
    on_three_machines(root, "cluster")
}

/// Runs `deploy/test/standby.sh`.
pub(crate) fn standby(root: &Path) -> Result<Outcome> {
    on_three_machines(root, "standby")
}

/// Runs `deploy/test/move.sh`.
pub(crate) fn move_to_cluster(root: &Path) -> Result<Outcome> {
    on_three_machines(root, "move")
}

/// Runs the script `name` of `deploy/test/` with both packages, and a Debian that has their dependencies.
fn on_three_machines(root: &Path, name: &str) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = package::prepare_test(&[PROGRAMS, FOR_PACKAGES].concat())? {
        return Ok(skipped);
    }
    // The test's machines reach no mirror, so they have these already.
    let dependencies = dependencies(&std::fs::read_to_string(root.join("deploy/database/control"))?);
    let Some(system) = package::debian_system(root, DEBIAN_12, &dependencies)? else {
        return Ok(Outcome::Skipped(package::NO_DEBIAN.to_owned()));
    };
    let Some(packages) = write_packages(root, &format!("package-{name}-test"))? else {
        return Ok(Outcome::Skipped(package::NO_PATRONI.to_owned()));
    };
    let mut script = Command::new(root.join(format!("deploy/test/{name}.sh")));
    script.arg(packages).arg(system);
    process::run(script, LIMIT)
}

/// Runs `deploy/test/install.sh`, which installs both packages in a fresh Debian 12 and 13.
pub(crate) fn fresh_debian(root: &Path) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = package::prepare_test(&[PROGRAMS, FOR_PACKAGES].concat())? {
        return Ok(skipped);
    }
    let Some(packages) = write_packages(root, "package-install-test")? else {
        return Ok(Outcome::Skipped(package::NO_PATRONI.to_owned()));
    };
    let mut script = Command::new(root.join("deploy/test/install.sh"));
    script.arg(packages);
    for release in [DEBIAN_12, DEBIAN_13] {
        let Some(system) = package::debian_system(root, release, "")? else {
            return Ok(Outcome::Skipped(package::NO_DEBIAN.to_owned()));
        };
        script.arg(system);
    }
    // Most of its time goes to apt, and each of its waits has a limit of its own.
    process::run_build(script)
}

/// Writes both packages into `folder` of the target directory, and returns its path. Returns `None` without Patroni.
fn write_packages(root: &Path, folder: &str) -> Result<Option<PathBuf>> {
    let binary = build::program(root, "iris")?;
    let directory = process::target_directory(root).join(folder);
    let package = package::write(root, &binary, &directory, package::TEST_COMPRESSION)?;
    Ok(package::write_database(root, &package)?.map(|_| directory))
}

/// Returns the packages that a control file depends on, with commas between them. Of alternatives it takes the first.
fn dependencies(control: &str) -> String {
    let all =
        control.lines().filter_map(|line| line.strip_prefix("Depends:")).flat_map(|line| line.split(','));
    Vec::from_iter(all.filter_map(|dependency| dependency.split_whitespace().next())).join(",")
}

/// Runs `deploy/test/chart.py`.
pub(crate) fn chart(root: &Path) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = package::prepare_test(&[PROGRAMS, FOR_CHART].concat())? {
        return Ok(skipped);
    }
    if let skipped @ Outcome::Skipped(_) = tools::install_kubernetes(root)? {
        return Ok(skipped);
    }
    let mut script = Command::new("python3");
    script.arg("-B").arg(root.join("deploy/test/chart.py"));
    script.arg(build::program(root, "iris")?).arg(tools::kubernetes_directory(root).join("bin"));
    process::run(script, LIMIT)
}
