//! Installs the tools that some steps call: cargo-deny, cargo-machete and cargo-nextest. They are installed once, into
//! a folder of the target directory.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::Result;

use crate::outcome::Outcome;
use crate::process;

const TOOLS: [&str; 3] = ["cargo-deny", "cargo-machete", "cargo-nextest"];

/// Installs the missing tools: as packages of conda-forge if `micromamba` is available, and otherwise from their
/// source.
pub(crate) fn install(root: &Path) -> Result<Outcome> {
    let missing: Vec<&str> = TOOLS.into_iter().filter(|tool| !is_present(root, tool)).collect();
    if missing.is_empty() {
        return Ok(Outcome::PASSED);
    }
    if process::is_present("micromamba", "--version") {
        let mut packages = Command::new("micromamba");
        packages.args(["create", "--yes", "--channel", "conda-forge", "--prefix"]);
        packages.arg(directory(root)).args(TOOLS);
        if process::run_build(packages)? == Outcome::PASSED {
            return Ok(Outcome::PASSED);
        }
    }
    let mut source = Command::new("cargo");
    source.current_dir(root).args(["install", "--locked", "--root"]).arg(directory(root)).args(&missing);
    let by_hand = format!("cargo install --locked {}", missing.join(" "));
    Ok(if process::run_build(source)?.is_failed() { Outcome::Skipped(by_hand) } else { Outcome::PASSED })
}

/// Installs `otel-tui`, which contains the OpenTelemetry Collector, unless it is there. Debian has no collector.
pub(crate) fn install_collector(root: &Path) -> Result<Outcome> {
    install_package("otel-tui", &collector_directory(root), || is_present(root, "otel-tui"))
}

/// Installs SeaweedFS, a real S3 service for the tests of files, unless it is there. Debian does not have it.
pub(crate) fn install_seaweedfs(root: &Path) -> Result<Outcome> {
    // The tests start it with the options of this version.
    install_package("seaweedfs=4.18", &seaweedfs_directory(root), || has_seaweedfs(root))
}

/// Installs the oldest Node that the SDK supports with SQLite, unless the system's has that module. That of Debian 12 lacks it.
pub(crate) fn install_node(root: &Path) -> Result<Outcome> {
    let has_sqlite = || {
        let mut command = node(root);
        command.args(["--eval", "require('node:sqlite')"]).stdout(Stdio::null()).stderr(Stdio::null());
        command.status().is_ok_and(|status| status.success())
    };
    install_package("nodejs=22.13", &node_directory(root), has_sqlite)
}

/// Returns the command `node` of [`install_node`]. The programs that it starts find the same one.
pub(crate) fn node(root: &Path) -> Command {
    let mut path = node_directory(root).join("bin").into_os_string();
    path.push(":");
    path.push(env::var_os("PATH").unwrap_or_default());
    let mut command = Command::new("node");
    command.current_dir(root).env("PATH", path).env("NODE_NO_WARNINGS", "1");
    command
}

/// Installs Helm and the servers of Kubernetes, unless they are there. Debian has neither.
pub(crate) fn install_kubernetes(root: &Path) -> Result<Outcome> {
    let directory = kubernetes_directory(root);
    let is_there =
        || ["helm", "kubectl", "kube-apiserver"].iter().all(|name| directory.join("bin").join(name).exists());
    install_package("kubernetes-server=1.34 kubernetes-client kubernetes-helm=4", &directory, is_there)
}

/// Installs packages of conda-forge, separated by spaces, into `directory`, unless their program `is_there`.
fn install_package(package: &str, directory: &Path, is_there: impl Fn() -> bool) -> Result<Outcome> {
    if !is_there() && process::is_present("micromamba", "--version") {
        let mut command = Command::new("micromamba");
        command.args(["create", "--yes", "--channel", "conda-forge", "--prefix"]);
        command.arg(directory).args(package.split(' '));
        // The next look tells if it has worked.
        let _ = process::run_build(command)?;
    }
    Ok(if is_there() {
        Outcome::PASSED
    } else {
        Outcome::Skipped(format!("install {package}, for example from conda-forge"))
    })
}

/// Returns the command `cargo`, which finds the tools as its subcommands.
pub(crate) fn cargo(root: &Path) -> Command {
    let mut command = Command::new("cargo");
    command.current_dir(root).env("PATH", search_path(root));
    command
}

pub(crate) fn is_present(root: &Path, tool: &str) -> bool {
    succeeds(root, tool, "--version")
}

pub(crate) fn has_seaweedfs(root: &Path) -> bool {
    succeeds(root, "weed", "version")
}

fn succeeds(root: &Path, tool: &str, argument: &str) -> bool {
    let mut command = Command::new(tool);
    command.arg(argument).env("PATH", search_path(root)).stdout(Stdio::null()).stderr(Stdio::null());
    command.status().is_ok_and(|status| status.success())
}

fn directory(root: &Path) -> PathBuf {
    process::target_directory(root).join("tools")
}

pub(crate) fn promtool_directory(root: &Path) -> PathBuf {
    process::target_directory(root).join("promtool")
}

pub(crate) fn kubernetes_directory(root: &Path) -> PathBuf {
    process::target_directory(root).join("kubernetes")
}

fn node_directory(root: &Path) -> PathBuf {
    process::target_directory(root).join("node")
}

fn collector_directory(root: &Path) -> PathBuf {
    process::target_directory(root).join("collector")
}

fn seaweedfs_directory(root: &Path) -> PathBuf {
    process::target_directory(root).join("seaweedfs")
}

fn search_path(root: &Path) -> OsString {
    let mut path = directory(root).join("bin").into_os_string();
    path.push(":");
    path.push(promtool_directory(root));
    path.push(":");
    path.push(collector_directory(root).join("bin"));
    path.push(":");
    path.push(seaweedfs_directory(root).join("bin"));
    path.push(":");
    path.push(env::var_os("PATH").unwrap_or_default());
    path
}
