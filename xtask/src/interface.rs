//! Compares the public interface, with the types of the Rust SDK, with that of each release.

use std::path::Path;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::{build, process};

/// Fails if the interface breaks a release. Also fails if it differs from the listing in `releases/current/`, unless
/// `update` says to write that listing anew.
pub(crate) fn run(root: &Path, update: bool) -> Result<Outcome> {
    let mut command = build::command(root, build::program(root, "iris-interface")?);
    command.args(update.then_some("--update"));
    // With the selection of the debug build, cargo compiles nothing and only names the libraries.
    command.args(["--", "--quiet", "--all-targets"]).args(build::PRODUCT);
    process::run_build(command)
}
