//! Builds that the steps share. Cargo builds libraries again for each other selection of packages, because the packages
//! decide together which features their libraries need. So all steps use one of these selections.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::{Context, Result, bail};

use crate::outcome::Outcome;
use crate::{process, tools};

/// Arguments of cargo that select all packages except the simulator. Only the simulator has the feature `planted-bugs`.
pub(crate) const PRODUCT: [&str; 4] = ["--workspace", "--exclude", "iris-sim", "--locked"];
/// Settings that optimise the crates of this repository in the profile `dev`.
const OPTIMISED_PROFILE: &str = ".config/optimised.toml";
/// Arguments of cargo that optimise the crates of this repository, and take the libraries from the debug build. They
/// select all packages and a test program, because only then the libraries have the features of that build.
pub(crate) const OPTIMISED: [&str; 6] =
    ["--config", OPTIMISED_PROFILE, "--workspace", "--test", "seeds", "--locked"];
/// Commit of the latest release. Tests upgrade a cluster of that release to this tree.
const PREVIOUS_RELEASE: &str = "3b3ee10b";

/// Set when [`product`] has succeeded. Asking cargo again would wait for any other build in the same directory.
static IS_PRODUCT_BUILT: AtomicBool = AtomicBool::new(false);

/// Builds the product, its tests and the tools without optimisation, as developers do.
pub(crate) fn product(root: &Path) -> Result<Outcome> {
    if IS_PRODUCT_BUILT.load(Ordering::Relaxed) {
        return Ok(Outcome::PASSED);
    }
    let mut command = tools::cargo(root);
    command.args(["build", "--all-targets"]).args(PRODUCT);
    let outcome = process::run_build(command)?;
    IS_PRODUCT_BUILT.store(!outcome.is_failed(), Ordering::Relaxed);
    Ok(outcome)
}

/// Builds the simulator with optimisation.
pub(crate) fn optimised(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.args(["build", "--bin", "iris-sim"]).args(OPTIMISED);
    process::run_build(command)
}

/// Builds the binary of the latest release from its commit, with the libraries that it shares with the debug build.
fn previous(root: &Path) -> Result<Outcome> {
    let target = process::target_directory(root);
    let source = target.join("previous/source").join(PREVIOUS_RELEASE);
    if !source.exists() {
        let unfinished = source.with_extension("unfinished");
        fs::create_dir_all(&unfinished)?;
        let mut unpack = Command::new("bash");
        unpack.current_dir(root).args(["-o", "pipefail", "-c", r#"git archive "$0" | tar -x -C "$1""#]);
        unpack.arg(PREVIOUS_RELEASE).arg(&unfinished);
        if process::run_build(unpack)?.is_failed() {
            bail!("this clone lacks the commit {PREVIOUS_RELEASE}: `git fetch --unshallow` brings it");
        }
        fs::rename(unfinished, &source)?;
    }
    let mut command = Command::new("cargo");
    command.current_dir(source).env("CARGO_BUILD_BUILD_DIR", &target).env("CARGO_INCREMENTAL", "0");
    // The test program is small, and gives the libraries the features that they have in the debug build.
    command.args(["build", "--bin", "iris", "--test", "connections"]).args(PRODUCT);
    command.arg("--target-dir").arg(target.join("previous"));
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
    command.args(["build", "--locked", "--config", OPTIMISED_PROFILE]);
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
    built(root, optimised, "debug", "iris-sim")
}

/// Returns the path of the program with the fuzz targets, and builds it if necessary.
pub(crate) fn fuzzer(root: &Path) -> Result<PathBuf> {
    built(root, fuzz_targets, "debug", "iris-fuzz")
}

/// Returns the path of the latest release's binary, and builds it if necessary.
pub(crate) fn previous_release(root: &Path) -> Result<PathBuf> {
    built(root, previous, "previous/debug", "iris")
}

/// Returns the path of a program in its release build, and builds it if necessary.
pub(crate) fn shipped_program(root: &Path, name: &str) -> Result<PathBuf> {
    built(root, shipped, "release", name)
}

/// Returns the path of an example whose instructions are counted, and builds it if necessary.
pub(crate) fn counted_example(root: &Path, name: &str) -> Result<PathBuf> {
    built(root, counted_examples, "release/examples", name)
}

fn built(root: &Path, build: fn(&Path) -> Result<Outcome>, folder: &str, name: &str) -> Result<PathBuf> {
    if build(root)?.is_failed() {
        bail!("{name} does not build");
    }
    Ok(process::target_directory(root).join(folder).join(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_simulator_is_built_with_planted_bugs() {
        assert!(PRODUCT.windows(2).any(|pair| pair == ["--exclude", "iris-sim"]));
        // Without a target of its own this selection would also build the binary, in the place of the product's.
        assert!(OPTIMISED.windows(2).any(|pair| pair == ["--test", "seeds"]));
    }
}
