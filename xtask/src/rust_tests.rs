//! Runs the tests that are written in Rust.
//!
//! The name of a test's module decides its tier. Tests in a module `long` run only with `--full`. So do those in
//! `previous_release`, which need the binary of the latest release.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Result, bail};

use crate::build::{self, OPTIMISED, PRODUCT};
use crate::outcome::Outcome;
use crate::tier::Tier;
use crate::{process, tools};

/// Tests that damage a disk in many ways and start a server on each result. They run in [`many_worlds`], with
/// optimisation.
const DAMAGED_DISKS: &str = "(binary_id(iris-core-runtime::rot) & not test(/^formats/))";
const LONG: &str = "test(/(^|::)long::/)";
const GATEWAY: &str = "test(/^bot_gateway::/)";
const PREVIOUS_RELEASE: &str = "test(/(^|::)previous_release::/)";
const END_TO_END: &str = "binary_id(iris::end_to_end)";
/// Tests that need SeaweedFS. Without it they are left out, and the step that installs it is reported as skipped.
const S3: &str = "test(/^files::s3::/)";

/// The tests need up to half an hour of processor time. nextest ends a single test that hangs much earlier.
const LIMIT: Duration = Duration::from_secs(1_800);

/// Set when [`list`] has succeeded.
static IS_LISTED: AtomicBool = AtomicBool::new(false);

/// Builds the test programs and writes their list, once. With it nextest does not call cargo, which would wait for the
/// builds of other steps.
pub(crate) fn list(root: &Path) -> Result<Outcome> {
    if IS_LISTED.load(Ordering::Relaxed) {
        return Ok(Outcome::PASSED);
    }
    fs::create_dir_all(process::target_directory(root))?;
    let mut command = tools::cargo(root);
    command.args(["nextest", "list", "--list-type", "binaries-only", "--message-format", "json"]);
    command.arg("--cargo-quiet").args(PRODUCT).stdout(File::create(list_file(root))?);
    process::forget_own_package(&mut command);
    if !command.status()?.success() {
        bail!("the test programs do not build");
    }
    IS_LISTED.store(true, Ordering::Relaxed);
    Ok(Outcome::PASSED)
}

/// Runs the tests of a tier.
pub(crate) fn run(root: &Path, tier: Tier) -> Result<Outcome> {
    let left_out = match tier {
        Tier::Quick => &[DAMAGED_DISKS, PREVIOUS_RELEASE, LONG, END_TO_END][..],
        Tier::Standard | Tier::Full => &[DAMAGED_DISKS, PREVIOUS_RELEASE, LONG],
    };
    process::run(nextest(root, &format!("not ({})", left_out.join(" | ")))?, LIMIT)
}

/// Runs the tests in modules `long`, except those of the gateway.
pub(crate) fn long(root: &Path) -> Result<Outcome> {
    let filter = format!("{LONG} & not ({DAMAGED_DISKS} | {PREVIOUS_RELEASE} | {GATEWAY})");
    process::run(nextest(root, &filter)?, LIMIT)
}

/// Runs the gateway's tests in modules `long`. They keep all processors busy, which would starve the other long tests.
pub(crate) fn long_of_gateway(root: &Path) -> Result<Outcome> {
    process::run(nextest(root, &format!("{LONG} & {GATEWAY}"))?, LIMIT)
}

/// Runs the tests that upgrade the latest release to this tree.
pub(crate) fn previous_release(root: &Path) -> Result<Outcome> {
    let mut command = nextest(root, PREVIOUS_RELEASE)?;
    command.env("IRIS_PREVIOUS", build::previous_release(root)?);
    process::run(command, LIMIT)
}

/// Runs the examples in doc comments.
pub(crate) fn examples(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.args(["test", "--doc", "--quiet", "--no-fail-fast"]).args(PRODUCT);
    process::run(command, LIMIT)
}

/// Runs the tests of the simulator itself and those with damaged disks, with optimisation.
pub(crate) fn many_worlds(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.args(["test", "--quiet", "--no-fail-fast", "--test", "rot"]).args(OPTIMISED);
    process::run(command, LIMIT)
}

fn nextest(root: &Path, filter: &str) -> Result<Command> {
    list(root)?;
    let filter =
        if tools::has_seaweedfs(root) { filter.to_owned() } else { format!("({filter}) & not {S3}") };
    let mut command = tools::cargo(root);
    command.args(["nextest", "run", "--no-fail-fast", "--status-level", "slow", "--filterset", &filter]);
    command.arg("--binaries-metadata").arg(list_file(root));
    Ok(command)
}

fn list_file(root: &Path) -> PathBuf {
    process::target_directory(root).join("test-programs.json")
}
