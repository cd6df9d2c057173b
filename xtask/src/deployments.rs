//! Follows the guides for several machines: with the Debian packages, and with the Helm chart.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::{build, package, process, tools};

/// Further programs that both tests need, each with an argument that shows if it is installed, and its Debian package.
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
/// The dependencies of the package `iris-database`. The test's machines reach no mirror, so they have these already.
const DATABASE_DEPENDENCIES: &str = "postgresql-15,etcd-server,etcd-client,python3,python3-psycopg2";
const LIMIT: Duration = Duration::from_secs(1_500);

/// Runs `deploy/test/cluster.sh`.
pub(crate) fn cluster(root: &Path) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = package::prepare_test(&[PROGRAMS, FOR_PACKAGES].concat())? {
        return Ok(skipped);
    }
    let Some(system) = package::debian_system(root, "debian-12-database.tar", DATABASE_DEPENDENCIES)? else {
        return Ok(Outcome::Skipped("a minimal Debian 12, which mmdebstrap could not download".to_owned()));
    };
    let directory = process::target_directory(root).join("package-cluster-test");
    let package =
        package::write(root, &build::program(root, "iris")?, &directory, package::TEST_COMPRESSION)?;
    if package::write_database(root, &package)?.is_none() {
        return Ok(Outcome::Skipped(package::NO_PATRONI.to_owned()));
    }
    let mut script = Command::new(root.join("deploy/test/cluster.sh"));
    script.arg(directory).arg(system);
    process::run(script, LIMIT)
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
