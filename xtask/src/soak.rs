//! Runs the scenarios of `testing/scenarios/`, which use the real binary.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::tier::Tier;
use crate::{build, process};

/// Names of the scenarios that `cargo xtask bench` has in addition to those of `iris bench`.
pub(crate) const SCENARIOS: [&str; 8] =
    ["backup", "cluster", "crash", "fill", "hot-recipient", "moves", "regions", "document"];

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
