//! Runs the scenario `years` of `testing/scenarios/`, with the build of the tests.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::{build, process};

/// The saved plans whose faults are repaired.
const PLANS: [&str; 3] = ["empty-database", "failing-bucket", "leaked-secret"];
const LIMIT: Duration = Duration::from_secs(600);

/// Runs the scenario with the user's `arguments`. Builds the latest release, from which some seeds upgrade, unless they name one.
pub(crate) fn run(root: &Path, arguments: &[String]) -> Result<Outcome> {
    let mut command = scenario(root)?;
    command.args(arguments);
    if !arguments.iter().any(|argument| argument.starts_with("--previous") || argument == "--help") {
        let (_, latest) = build::RELEASES[0];
        command.arg("--previous").arg(build::previous_release(root, latest)?);
    }
    Ok(if command.status()?.success() { Outcome::PASSED } else { Outcome::FAILED })
}

/// Runs [`PLANS`] as a step of the tests.
pub(crate) fn saved_plans(root: &Path) -> Result<Outcome> {
    let mut command = scenario(root)?;
    command.arg("--plan").args(PLANS.map(|name| format!("testing/scenarios/plans/{name}.jsonl")));
    process::run(command, LIMIT)
}

fn scenario(root: &Path) -> Result<Command> {
    let mut command = Command::new(build::program(root, "iris-scenarios")?);
    command.current_dir(root).arg("years");
    Ok(command)
}
