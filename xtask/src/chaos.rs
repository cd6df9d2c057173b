//! Installs what the scenario `chaos` of `testing/scenarios/` needs, and runs it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::{build, prerequisites, process};

/// Programs and files that a run needs, each with an argument that shows if it is installed, and its Debian package.
const PROGRAMS: &[(&str, &str, &str)] = &[
    ("pg_lsclusters", "--help", "postgresql"),
    ("etcd", "--version", "etcd-server"),
    ("ip", "-Version", "iproute2"),
    ("nft", "--version", "nftables"),
    ("openssl", "version", "openssl"),
    ("ls", "/usr/share/doc/libfaketime", "libfaketime"),
    ("ls", "/usr/lib/python3/dist-packages/pip", "python3-pip"),
    ("ls", "/usr/lib/python3/dist-packages/psycopg2", "python3-psycopg2"),
];
/// Version of Patroni. That of Debian 12 has no `synchronous_mode: quorum`.
const PATRONI: &str = "4.1.6";
/// All libraries that Patroni needs with etcd. pip adds none, so a commit always tests and packages the same code.
/// Patroni accepts no newer ydiff.
const LIBRARIES: &str = "click==8.5.1 dnspython==2.9.2 prettytable==3.19.0 psutil==7.2.2 python-dateutil==4.0.0 \
                         python-etcd==0.4.5 pyyaml==6.0.5 tzdata==2026.6 urllib3==2.8.1 wcwidth==0.9.7 ydiff==1.4.2";
/// File of an installation with the [`LIBRARIES`] that it has.
const INSTALLED: &str = "libraries.txt";
/// Succeeds if this user can create namespaces, mounts, a bridge and rules for packets.
const PROBE: &str = "mount -t tmpfs run /run && ip netns add one && ip link add lan type bridge && ip link add type veth \
                     && nft add table ip cuts";
/// Arguments of the run in the test command. Only one of its faults causes a fail-over, because that takes long.
const BRIEF: &str = "--seed 1 --only kill-edge,cut-edge,kill-core,kill-standby,drop-standbys --out";
const LIMIT: Duration = Duration::from_secs(600);

/// Runs the scenario with the user's arguments.
pub(crate) fn run(root: &Path, arguments: &[String]) -> Result<Outcome> {
    prepared(root, |mut command| {
        Ok(if command.args(arguments).status()?.success() { Outcome::PASSED } else { Outcome::FAILED })
    })
}

/// Runs a few faults. No time can fail this run.
pub(crate) fn briefly(root: &Path) -> Result<Outcome> {
    prepared(root, |mut command| {
        command.args(BRIEF.split(' ')).arg(process::target_directory(root).join("chaos-test"));
        process::run(command, LIMIT)
    })
}

/// Calls `work` with the command of the scenario, unless something is missing.
fn prepared(root: &Path, work: impl FnOnce(Command) -> Result<Outcome>) -> Result<Outcome> {
    let not_permitted = || {
        Outcome::Skipped(
            "root, with the right to create namespaces, bridges and nftables (in Docker: --privileged)"
                .to_owned(),
        )
    };
    if !succeeds_in_namespaces("true") {
        return Ok(not_permitted());
    }
    if let skipped @ Outcome::Skipped(_) = prerequisites::install_programs(PROGRAMS) {
        return Ok(skipped);
    }
    if !succeeds_in_namespaces(PROBE) {
        return Ok(not_permitted());
    }
    let Some(patroni) = install_patroni(root)? else {
        return Ok(Outcome::Skipped(format!("Patroni {PATRONI} from PyPI, which pip could not install")));
    };
    let mut command = Command::new(build::program(root, "iris-scenarios")?);
    command.current_dir(root).args(["chaos", "--patroni"]).arg(patroni);
    work(command)
}

fn succeeds_in_namespaces(script: &str) -> bool {
    let mut command = Command::new("unshare");
    command
        .args(["--net", "--ipc", "--pid", "--mount-proc", "--fork", "sh", "-c", script])
        .stderr(Stdio::null());
    command.status().is_ok_and(|status| status.success())
}

/// Installs Patroni for the system's Python into the target directory. Returns its directory, or `None` if pip fails.
pub(crate) fn install_patroni(root: &Path) -> Result<Option<PathBuf>> {
    let directory = process::target_directory(root).join(format!("patroni-{PATRONI}"));
    if !fs::read_to_string(directory.join(INSTALLED)).is_ok_and(|installed| installed == LIBRARIES) {
        let unfinished = directory.with_file_name("patroni-unfinished");
        let mut pip = Command::new("/usr/bin/python3");
        pip.args(["-m", "pip", "install", "--upgrade", "--no-deps", "--root-user-action=ignore", "--target"]);
        pip.arg(&unfinished).arg(format!("patroni=={PATRONI}")).args(LIBRARIES.split(' '));
        if process::run_build(pip)?.is_failed() {
            return Ok(None);
        }
        fs::write(unfinished.join(INSTALLED), LIBRARIES)?;
        if directory.exists() {
            fs::remove_dir_all(&directory)?;
        }
        fs::rename(unfinished, &directory)?;
    }
    Ok(Some(directory))
}
