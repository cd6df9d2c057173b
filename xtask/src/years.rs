//! Runs the scenario `years` of `testing/scenarios/`, with the build of the tests.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::{build, process};

const PLANS: &str = "testing/scenarios/plans";
const LIMIT: Duration = Duration::from_secs(1_800);

/// Runs the scenario with the user's `arguments`. Builds the latest release, from which some seeds upgrade, unless they name one.
pub(crate) fn run(root: &Path, arguments: &[String]) -> Result<Outcome> {
    let mut command = scenario(root)?;
    command.args(arguments);
    if !arguments.iter().any(|argument| argument.starts_with("--previous") || argument == "--help") {
        command.arg("--previous").arg(latest_release(root)?);
    }
    Ok(if command.status()?.success() { Outcome::PASSED } else { Outcome::FAILED })
}

/// Runs all saved plans as a step of the tests.
pub(crate) fn saved_plans(root: &Path) -> Result<Outcome> {
    let plans = fs::read_dir(root.join(PLANS))?.map(|entry| Ok(entry?.path()));
    let mut command = scenario(root)?;
    command.arg("--previous").arg(latest_release(root)?);
    command.arg("--plan").args(plans.collect::<Result<BTreeSet<_>>>()?);
    process::run(command, LIMIT)
}

/// Runs two fixed seeds as a step of the tests.
pub(crate) fn seeds(root: &Path) -> Result<Outcome> {
    let mut command = scenario(root)?;
    command.args(["--seed", "1", "--seeds", "2", "--previous"]).arg(latest_release(root)?);
    process::run(command, LIMIT)
}

fn latest_release(root: &Path) -> Result<PathBuf> {
    let (_, latest) = build::RELEASES[0];
    build::previous_release(root, latest)
}

fn scenario(root: &Path) -> Result<Command> {
    let mut command = Command::new(build::program(root, "iris-scenarios")?);
    command.current_dir(root).arg("years");
    Ok(command)
}
