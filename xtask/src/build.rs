//! Builds that the steps share. Cargo builds libraries again for each other selection of packages, because the packages
//! decide together which features their libraries need. So all steps use one of these selections.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context, Result, bail};

use crate::outcome::Outcome;
use crate::{process, tools};

/// Arguments of cargo that select all packages.
pub(crate) const PRODUCT: [&str; 2] = ["--workspace", "--locked"];
/// Wrapper for rustc that optimises the busiest of our libraries.
const OPTIMISER: &str = ".config/optimise.sh";
/// Further arguments that select a small test program. Only with one do the libraries have the features of [`product`].
const SMALL_TEST: [&str; 2] = ["--test", "connections"];
/// Further arguments that select the simulator and its tests, with planted bugs.
const PLANTED: [&str; 4] = ["--features", "iris-sim/planted-bugs", "--test", "seeds"];
/// The releases that tests upgrade to this tree: the variable that names each binary, and its commit. Only 0.2 can show that
/// format 1 is still written as it expects.
pub(crate) const RELEASES: [(&str, &str); 2] =
    [("IRIS_PREVIOUS", "3b3ee10b"), ("IRIS_RELEASE_0_2", "dea595cf")];

/// Set when [`product`] has succeeded. Asking cargo again would wait for any other build in the same directory.
static IS_PRODUCT_BUILT: AtomicBool = AtomicBool::new(false);

/// Returns a command whose calls of cargo share the build of [`product`].
pub(crate) fn command(root: &Path, program: impl Into<OsString>) -> Command {
    let mut command = tools::command(root, program);
    command.env("RUSTC_WORKSPACE_WRAPPER", root.join(OPTIMISER));
    command
}

/// Builds the product, its tests, the simulator and the tools, with all assertions.
pub(crate) fn product(root: &Path) -> Result<Outcome> {
    if is_product_built() {
        return Ok(Outcome::PASSED);
    }
    let mut command = command(root, "cargo");
    command.args(["build", "--all-targets"]).args(PRODUCT);
    let outcome = process::run_build(command)?;
    IS_PRODUCT_BUILT.store(!outcome.is_failed(), Ordering::Relaxed);
    Ok(outcome)
}

pub(crate) fn is_product_built() -> bool {
    IS_PRODUCT_BUILT.load(Ordering::Relaxed)
}

/// Returns a command of cargo for the simulator with planted bugs. Its programs have a folder of their own, so that none takes
/// the place of the product's.
pub(crate) fn planted_cargo(root: &Path, subcommand: &str) -> Command {
    let target = process::target_directory(root);
    let mut command = command(root, "cargo");
    command.arg(subcommand).args(PRODUCT).args(PLANTED).arg("--target-dir").arg(target.join("planted"));
    command.env("CARGO_BUILD_BUILD_DIR", target);
    command
}

/// Builds the simulator and its tests so that bugs can be planted.
pub(crate) fn with_planted_bugs(root: &Path) -> Result<Outcome> {
    process::run_build(planted_cargo(root, "build"))
}

/// Builds only the simulator of [`product`].
fn simulator_alone(root: &Path) -> Result<Outcome> {
    if is_product_built() {
        return Ok(Outcome::PASSED);
    }
    let mut command = command(root, "cargo");
    command.args(["build", "--bin", "iris-sim"]).args(SMALL_TEST).args(PRODUCT);
    process::run_build(command)
}

/// Returns the folder with the source of a release, and unpacks it if necessary.
fn previous_source(root: &Path, commit: &str) -> Result<PathBuf> {
    let source = process::target_directory(root).join("previous/source").join(commit);
    if !source.exists() {
        let unfinished = source.with_extension("unfinished");
        fs::create_dir_all(&unfinished)?;
        let mut unpack = Command::new("bash");
        unpack.current_dir(root).args(["-o", "pipefail", "-c", r#"git archive "$0" | tar -x -C "$1""#]);
        unpack.arg(commit).arg(&unfinished);
        if process::run_build(unpack)?.is_failed() {
            bail!("this clone lacks the commit {commit}: `git fetch --unshallow` brings it");
        }
        fs::rename(unfinished, &source)?;
    }
    Ok(source)
}

/// Builds the binary of a release from its commit, with the libraries that it shares with the debug build.
fn previous(root: &Path, commit: &str) -> Result<Outcome> {
    let target = process::target_directory(root);
    let source = previous_source(root, commit)?;
    let mut command = Command::new("cargo");
    command.current_dir(source).env("CARGO_BUILD_BUILD_DIR", &target).env("CARGO_INCREMENTAL", "0");
    command.args(["build", "--bin", "iris", "--exclude", "iris-sim"]).args(SMALL_TEST).args(PRODUCT);
    command.arg("--target-dir").arg(target.join("previous").join(commit));
    command.arg("--config").arg(write_debug_profile(root, &target.join("previous"))?);
    process::run_build(command)
}

/// Builds the release binary, and the scenarios of `testing/scenarios/` that measure it.
fn shipped(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.args(["build", "--release", "--locked", "--package", "iris", "--package", "iris-scenarios"]);
    process::run_build(command)
}

/// Builds the examples whose instructions are counted, with the profile of releases.
fn counted_examples(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.args(["build", "--release", "--locked", "--examples"]);
    command.args(["--package", "iris-worker", "--package", "iris-edge"]);
    // Without this feature rustix looks for the clock in a library of the kernel that valgrind has unmapped.
    command.args(["--features", "rustix/use-libc-auxv"]);
    process::run_build(command)
}

/// Builds the fuzz targets with libFuzzer. Only the crates of this repository get instrumentation. No other program may
/// be selected, because instrumented code links only with libFuzzer.
fn fuzz_targets(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.env("RUSTC_WORKSPACE_WRAPPER", root.join("testing/fuzz/instrument.sh"));
    command.args(["build", "--locked"]);
    command.args(["--package", "iris-fuzz", "--bin", "iris-fuzz", "--features", "libfuzzer"]);
    process::run_build(command)
}

/// Writes the profile `dev` into `folder` as a configuration file of Cargo, and returns its path. With that, a build outside the
/// workspace can share libraries with the debug build.
pub(crate) fn write_debug_profile(root: &Path, folder: &Path) -> Result<PathBuf> {
    let manifest: toml::Table = fs::read_to_string(root.join("Cargo.toml"))?.parse()?;
    let mut profiles =
        manifest.get("profile").and_then(toml::Value::as_table).context("no profiles")?.clone();
    profiles.retain(|name, _| name == "dev");
    let file = folder.join("profile.toml");
    fs::create_dir_all(folder)?;
    fs::write(&file, toml::Table::from_iter([("profile".to_owned(), profiles.into())]).to_string())?;
    Ok(file)
}

/// Returns the path of a program of [`PRODUCT`], and builds it if necessary.
pub(crate) fn program(root: &Path, name: &str) -> Result<PathBuf> {
    built(root, product, "debug", name)
}

/// Returns the path of the simulator, and builds it if necessary.
pub(crate) fn simulator(root: &Path) -> Result<PathBuf> {
    built(root, simulator_alone, "debug", "iris-sim")
}

/// Returns the path of the simulator that can plant bugs, and builds it if necessary.
pub(crate) fn planting_simulator(root: &Path) -> Result<PathBuf> {
    built(root, with_planted_bugs, "planted/debug", "iris-sim")
}

/// Returns the path of the program with the fuzz targets, and builds it if necessary.
pub(crate) fn fuzzer(root: &Path) -> Result<PathBuf> {
    built(root, fuzz_targets, "debug", "iris-fuzz")
}

/// Returns the path of a release's binary, and builds it if necessary.
pub(crate) fn previous_release(root: &Path, commit: &str) -> Result<PathBuf> {
    built(root, |root| previous(root, commit), &format!("previous/{commit}/debug"), "iris")
}

/// Returns the path of a program in its release build, and builds it if necessary.
pub(crate) fn shipped_program(root: &Path, name: &str) -> Result<PathBuf> {
    built(root, shipped, "release", name)
}

/// Returns the path of the last release's binary in its release build, and builds it if necessary.
pub(crate) fn shipped_release(root: &Path) -> Result<PathBuf> {
    let [(_, commit), ..] = RELEASES;
    let build = |root: &Path| {
        let target = process::target_directory(root);
        let mut command = Command::new("cargo");
        command.current_dir(previous_source(root, commit)?).env("CARGO_BUILD_BUILD_DIR", &target);
        command.args(["build", "--release", "--locked", "--package", "iris"]);
        command.arg("--target-dir").arg(target.join("previous").join(commit));
        process::run_build(command)
    };
    built(root, build, &format!("previous/{commit}/release"), "iris")
}

/// Returns the path of an example whose instructions are counted, and builds it if necessary.
pub(crate) fn counted_example(root: &Path, name: &str) -> Result<PathBuf> {
    built(root, counted_examples, "release/examples", name)
}

fn built(root: &Path, build: impl Fn(&Path) -> Result<Outcome>, folder: &str, name: &str) -> Result<PathBuf> {
    if build(root)?.is_failed() {
        bail!("{name} does not build");
    }
    Ok(process::target_directory(root).join(folder).join(name))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn only_the_simulator_is_built_with_planted_bugs() {
        let root = crate::repository_root();
        let has_feature = |further: &[&str]| {
            let mut tree = tools::cargo(&root);
            tree.args(["tree", "--invert", "iris-types", "--depth", "0", "--format", "{f}"]);
            let output = tree.args(PRODUCT).args(further).output().unwrap();
            assert!(output.status.success());
            String::from_utf8_lossy(&output.stdout).contains("planted-bugs")
        };
        assert!(!has_feature(&[]) && has_feature(&PLANTED[..2]));
        // The binary of that build must not take the place of the product's.
        assert!(planted_cargo(&root, "build").get_args().any(|argument| argument == "--target-dir"));
    }
}
