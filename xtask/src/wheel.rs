//! Builds the Python package as its page of the manual says, and tests it outside the checkout.

use std::path::Path;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::{build, process, tools, web};

pub(crate) const MANIFEST: &str = "python/Cargo.toml";
pub(crate) const TEST: &str = "python/tests/package.test.mjs";

/// Lints the native part, and runs the tests. The builds are not optimised, and take those libraries from the debug build that
/// have the same features there.
pub(crate) fn test(root: &Path) -> Result<Outcome> {
    if let Some(missing) = web::missing() {
        return Ok(missing);
    }
    if let skipped @ Outcome::Skipped(_) = tools::install_python(root)? {
        return Ok(skipped);
    }
    let target = process::target_directory(root);
    let place = target.join("python");
    let profile = build::write_debug_profile(root, &place)?;

    let mut clippy = tools::cargo(root);
    clippy.args(["clippy", "--locked", "--manifest-path", MANIFEST, "--config"]).arg(&profile);
    clippy.args(["--", "-D", "warnings"]);
    let mut tests = web::node_command(root, &["--test", "--test-reporter=tap", TEST]);
    tests.env("IRIS_BINARY", build::program(root, "iris")?);
    tests.env("MATURIN_PEP517_ARGS", format!("--profile dev --config '{}'", profile.display()));
    for command in [&mut clippy, &mut tests] {
        command.env("CARGO_TARGET_DIR", &place).env("CARGO_BUILD_BUILD_DIR", &target);
        command.env("CARGO_INCREMENTAL", "0");
    }
    Ok(web::packages(root)?.and(process::run_build(clippy)?).and(process::run_build(tests)?))
}
