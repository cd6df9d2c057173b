//! Checks the dependencies: cargo-deny finds forbidden licences and sources and known vulnerabilities, and
//! cargo-machete finds dependencies that are not used.

use std::path::Path;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::{process, tools, wheel};

/// Checks the rules in `deny.toml`, and that every dependency is used. Needs no network.
pub(crate) fn check(root: &Path) -> Result<Outcome> {
    let installed = tools::install(root)?;
    if installed != Outcome::PASSED {
        return Ok(installed);
    }
    let mut rules = tools::cargo(root);
    rules.args(["deny", "--locked", "check", "bans", "licenses", "sources"]);
    // This also fails if a crate has got a dependency that the package's lock file lacks. `tidy/python_lock.rs` has the remedy.
    let mut python = tools::cargo(root);
    python.args(["deny", "--locked", "--log-level", "error", "--manifest-path", wheel::MANIFEST]);
    python.args(["check", "bans", "licenses", "sources"]);
    let mut unused = tools::cargo(root);
    unused.args(["machete", "."]);
    Ok(process::run_build(rules)?.and(process::run_build(python)?).and(process::run_build(unused)?))
}

/// Checks the dependencies for known vulnerabilities. Needs the network.
pub(crate) fn advisories(root: &Path) -> Result<Outcome> {
    let installed = tools::install(root)?;
    if installed != Outcome::PASSED {
        return Ok(installed);
    }
    let mut known = tools::cargo(root);
    known.args(["deny", "--locked", "check", "advisories"]);
    process::run_build(known)
}
