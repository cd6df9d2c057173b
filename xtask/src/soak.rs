//! Runs the scenarios of `testing/scenarios/`, which use the real binary.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::outcome::Outcome;
use crate::tier::Tier;
use crate::{build, process};

/// Names of the scenarios that `cargo xtask bench` has in addition to those of `iris bench`.
pub(crate) const SCENARIOS: [&str; 12] = [
    "backup",
    "cluster",
    "crash",
    "files",
    "fill",
    "gateway",
    "hot-recipient",
    "moves",
    "regions",
    "soak",
    "with",
    "document",
];

const LIMIT: Duration = Duration::from_secs(300);

/// Kills a server several times, under load and while it starts, and checks that no message is lost.
pub(crate) fn kills(root: &Path, tier: Tier) -> Result<Outcome> {
    let mut command = Command::new(build::program(root, "iris-scenarios")?);
    command.current_dir(root).args(["crash", "--kills", tier.choose("5", "20")]);
    process::run(command, LIMIT)
}

/// Cuts the links between three regions under load, and checks that no message is lost.
pub(crate) fn cuts(root: &Path) -> Result<Outcome> {
    let mut command = Command::new(build::program(root, "iris-scenarios")?);
    let arguments = "regions --connections 30 --rate 100 --seconds 1 --cut-seconds 6 --short-cuts 3";
    command.current_dir(root).args(arguments.split(' '));
    process::run(command, LIMIT)
}

/// Moves the homes of users between three regions while they chat, and checks that no send fails.
pub(crate) fn moves(root: &Path) -> Result<Outcome> {
    let mut command = Command::new(build::program(root, "iris-scenarios")?);
    command.current_dir(root).args("moves --connections 100 --rate 100 --seconds 2".split(' '));
    process::run(command, LIMIT)
}

/// Runs a short soak test with a planted leak. The test has to fail because of the memory, and to lose no message.
pub(crate) fn planted_leak(root: &Path) -> Result<Outcome> {
    let folder = std::env::temp_dir().join(format!("iris-soak-{}", std::process::id()));
    let result = folder.join("soak.json");
    let mut command = Command::new(build::program(root, "iris-scenarios")?);
    let arguments = "soak --minutes 1 --connections 100 --rate 20 --leaked-connections 600";
    command.current_dir(root).args(arguments.split(' '));
    command.arg("--plot").arg(folder.join("soak.svg")).arg("--json").arg(&result);
    let has_failed = process::run(command, LIMIT)?.is_failed();
    let report: Value = serde_json::from_slice(&fs::read(&result).context("the soak test has no result")?)?;
    fs::remove_dir_all(&folder)?;
    let has_grown = report["memory_factor"].as_f64().is_some_and(|factor| factor > 1.01);
    let is_whole = report["violations"] == 0 && report["unanswered"] == 0;
    Ok(if has_failed && has_grown && is_whole { Outcome::PASSED } else { Outcome::FAILED })
}
