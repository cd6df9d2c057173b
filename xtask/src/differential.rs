//! Compares the crate `iris-e2ee` with other implementations: its MLS groups with OpenMLS, and its own layouts with a
//! program in Python.
//!
//! It is not a step of the tests, because OpenMLS brings more than a hundred further crates.

use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::Result;

use crate::outcome::Outcome;
use crate::process;

const FOLDER: &str = "crates/e2ee/differential";
const VECTORS: &str = "crates/e2ee/tests/vectors/iris.json";
/// Python code that fails if the library is too old for X-Wing.
const PROBE: &str = "from cryptography.hazmat.primitives.hpke import MLKEM768X25519PrivateKey";

pub(crate) fn run(root: &Path) -> Result<Outcome> {
    let mut groups = Command::new("cargo");
    groups.current_dir(root).args(["test", "--locked", "--manifest-path"]);
    groups.arg(format!("{FOLDER}/Cargo.toml")).arg("--target-dir");
    groups.arg(process::target_directory(root).join("differential"));
    Ok(layouts(root)?.and(process::run_build(groups)?))
}

fn layouts(root: &Path) -> Result<Outcome> {
    let probed = Command::new("python3").args(["-c", PROBE]).stderr(Stdio::null()).status();
    if !probed.is_ok_and(|status| status.success()) {
        return Ok(Outcome::Skipped("python3 -m pip install 'cryptography>=48'".to_owned()));
    }
    let mut command = Command::new("python3");
    command.current_dir(root).arg(format!("{FOLDER}/layouts.py")).arg(VECTORS);
    process::run_build(command)
}
