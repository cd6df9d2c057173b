//! Installs programs that the tests need besides the Rust toolchain.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::process::is_present;
use crate::tier::Tier;
use crate::tools;

/// Programs that some step needs. Each has an argument with which it succeeds if it is installed, and the Debian
/// package that contains it.
const PROGRAMS: &[(&str, &str, &str)] = &[
    ("make", "--version", "make"),
    ("git", "--version", "git"),
    ("strace", "--version", "strace"),
    // `iris doctor` advises this program.
    ("ss", "--version", "iproute2"),
    // This library gives `iris doctor` a wrong clock.
    ("ls", "/usr/share/doc/libfaketime", "libfaketime"),
    ("python3", "--version", "python3"),
    ("pip3", "--version", "python3-pip"),
    ("shellcheck", "--version", "shellcheck"),
    ("node", "--version", "nodejs"),
    ("npm", "--version", "npm"),
    ("chromium", "--version", "chromium"),
    ("ls", "/usr/bin/chromium-headless-shell", "chromium-headless-shell"),
    // Real database servers are started by tests. This program comes with them.
    ("pg_lsclusters", "--help", "postgresql"),
    // A real connection pooler, which Iris has to refuse in transaction mode.
    ("ls", "/usr/sbin/pgbouncer", "pgbouncer"),
    // A real ACME authority, made for tests.
    ("ls", "/usr/bin/pebble", "pebble"),
    ("curl", "--version", "curl"),
    // A second opinion on the certificates that the server makes.
    ("openssl", "version", "openssl"),
    // This package also installs nginx.
    ("ls", "/usr/lib/nginx/modules/ngx_stream_module.so", "libnginx-mod-stream"),
];

/// Further programs for `--full`: libFuzzer is compiled with `g++`, the web client runs in a second browser, valgrind
/// counts instructions, and the Python package is installed into a virtual environment.
const FULL_PROGRAMS: &[(&str, &str, &str)] = &[
    ("g++", "--version", "g++"),
    ("firefox-esr", "--version", "firefox-esr"),
    ("valgrind", "--version", "valgrind"),
    ("python3", "-cimport ensurepip", "python3-venv"),
];

/// Compilation target for browsers.
pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Installs the missing programs. If that is not allowed, returns the command that installs them.
pub(crate) fn install(root: &Path, tier: Tier) -> Result<Outcome> {
    let programs = install_programs(&[PROGRAMS, tier.choose(&[], FULL_PROGRAMS)].concat());
    let tools = tools::install(root)?.and(install_promtool(root)?);
    let collector = if tier == Tier::Full { tools::install_collector(root)? } else { Outcome::PASSED };
    let seaweedfs = if tier == Tier::Quick { Outcome::PASSED } else { tools::install_seaweedfs(root)? };
    Ok(programs.and(install_target(root, WASM_TARGET)).and(tools).and(collector).and(seaweedfs))
}

/// Unpacks `promtool` from its Debian package, unless it is there. Installing the package would start a Prometheus.
fn install_promtool(root: &Path) -> Result<Outcome> {
    if tools::is_present(root, "promtool") {
        return Ok(Outcome::PASSED);
    }
    if is_root() {
        let _ = apt(&["update", "--quiet"]);
    }
    let directory = tools::promtool_directory(root);
    std::fs::create_dir_all(&directory)?;
    // Debian 12 has the program in the package of the server, and later versions in one of its own.
    let script = "(apt-get download promtool || apt-get download prometheus) && \
                  dpkg-deb --fsys-tarfile ./*.deb | tar --extract --strip-components=3 ./usr/bin/promtool; rm -f ./*.deb";
    Command::new("sh").current_dir(directory).args(["-c", script]).status()?;
    Ok(if tools::is_present(root, "promtool") {
        Outcome::PASSED
    } else {
        Outcome::Skipped("sudo apt-get install --yes prometheus".to_owned())
    })
}

/// Installs those programs of a list like [`PROGRAMS`] that are missing.
pub(crate) fn install_programs(programs: &[(&str, &str, &str)]) -> Outcome {
    let packages: Vec<&str> = programs
        .iter()
        .filter(|(name, ask, _)| !is_present(name, ask))
        .map(|(_, _, package)| *package)
        .collect();
    if packages.is_empty() { Outcome::PASSED } else { install_packages(&packages) }
}

fn install_packages(packages: &[&str]) -> Outcome {
    let by_hand = format!("sudo apt-get install --yes {}", packages.join(" "));
    if !is_root() {
        return Outcome::Skipped(by_hand);
    }
    let _ = apt(&["update", "--quiet"]);
    let arguments: Vec<&str> =
        ["install", "--yes", "--no-install-recommends"].iter().chain(packages).copied().collect();
    if apt(&arguments) { Outcome::PASSED } else { Outcome::Skipped(by_hand) }
}

fn apt(arguments: &[&str]) -> bool {
    let status = Command::new("apt-get").env("DEBIAN_FRONTEND", "noninteractive").args(arguments).status();
    status.is_ok_and(|status| status.success())
}

fn is_root() -> bool {
    let answer = Command::new("id").arg("-u").output();
    answer.is_ok_and(|output| output.stdout.trim_ascii() == b"0")
}

/// Installs the standard library for a compilation target, unless it is there.
pub(crate) fn install_target(root: &Path, target: &str) -> Outcome {
    let status = Command::new("rustup").current_dir(root).args(["target", "add", target]).status();
    if status.is_ok_and(|status| status.success()) {
        Outcome::PASSED
    } else {
        Outcome::Skipped(format!("rustup target add {target}"))
    }
}
