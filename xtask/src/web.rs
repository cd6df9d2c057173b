//! Builds the TypeScript SDK and the web client, compares them with the committed files, and makes the pictures for the
//! README.
//!
//! The built files are committed (`web/sdk/dist`, `web/app/dist`), so that the server can be built without Node and
//! without the WebAssembly target. The result must be the same on every machine. So the versions of all tools are
//! fixed: the compiler in `rust-toolchain.toml`, wasm-bindgen in `web/bindgen/Cargo.lock`, the others in
//! `web/package-lock.json`. Paths of the machine are replaced.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use anyhow::{Context, Result};

use crate::outcome::Outcome;
use crate::prerequisites::{self, WASM_TARGET};
use crate::{build as rust, process, tools, web_inputs};

/// Directories in `web/` with built files that are committed.
const BUILT: &[&str] = &["sdk/dist", "app/dist"];
const MODULE: &str = "iris_client_web.wasm";
/// Folder of the WebAssembly module and its JavaScript, which the sources of the SDK import. It is not committed.
const MODULE_FOLDER: &str = "web/sdk/src/wasm";
/// TypeScript projects, whose types are checked.
const PROJECTS: [&str; 4] = ["web/sdk", "web/app", "web/app/worker", "web/tests"];

/// Builds the SDK and the web client. With `check`, builds them into a temporary directory and compares them with the
/// committed files.
pub(crate) fn build(root: &Path, check: bool) -> Result<Outcome> {
    if let Some(missing) = missing() {
        return Ok(missing);
    }
    let out = if check { root.join("target/web/check") } else { root.join("web") };
    let made = packages(root)?
        .and(module(root, &[], &root.join(MODULE_FOLDER))?)
        .and(node(root, &["web/build.mjs", &out.to_string_lossy()])?);
    if !made.is_passed() {
        return Ok(made);
    }
    if !check {
        web_inputs::record(root)?;
        return Ok(made.and(types(root)?));
    }
    let differences = differences(&root.join("web"), &out)?;
    differences.iter().for_each(|file| println!("not as committed: web/{file} (cargo xtask web builds it)"));
    Ok(made.and(if differences.is_empty() { Outcome::PASSED } else { Outcome::FAILED }))
}

/// Compares the committed files with a new build, as a step of the tests.
pub(crate) fn check(root: &Path) -> Result<Outcome> {
    build(root, true)
}

/// Checks the types of the TypeScript sources, against the committed WebAssembly module.
pub(crate) fn types(root: &Path) -> Result<Outcome> {
    if let Some(missing) = missing() {
        return Ok(missing);
    }
    let declarations = "iris_client_web.d.ts";
    fs::create_dir_all(root.join(MODULE_FOLDER))?;
    fs::copy(root.join("web/sdk/dist/wasm").join(declarations), root.join(MODULE_FOLDER).join(declarations))?;
    let mut all = packages(root)?;
    for project in PROJECTS {
        all = all.and(node(root, &[TSC, "--noEmit", "--project", project])?);
    }
    Ok(all)
}

/// Makes the pictures of the web client for the README and the manual.
pub(crate) fn screenshots(root: &Path) -> Result<Outcome> {
    if let Some(missing) = missing().or_else(no_browser) {
        return Ok(missing);
    }
    let mut command = node_command(root, &["web/tests/screenshots.mjs"]);
    command.env("IRIS_BINARY", rust::program(root, "iris")?);
    Ok(packages(root)?.and(if command.status()?.success() { Outcome::PASSED } else { Outcome::FAILED }))
}

/// The benchmarks of the web client. Each is a script of the same name in `web/tests/`.
pub(crate) const BENCHMARKS: &[&str] =
    &["backlog", "large-group", "long-chat", "long-export", "many-joins", "sending", "worst-texts"];

/// Runs one of [`BENCHMARKS`] with a release build.
pub(crate) fn bench(root: &Path, name: &str, arguments: &[String]) -> Result<Outcome> {
    if let Some(missing) = missing().or_else(no_browser) {
        return Ok(missing);
    }
    let script = format!("web/tests/{name}.mjs");
    let mut command = node_command(root, &[&script]);
    command.args(arguments).env("IRIS_BINARY", rust::shipped_program(root, "iris")?);
    Ok(packages(root)?.and(if command.status()?.success() { Outcome::PASSED } else { Outcome::FAILED }))
}

const TSC: &str = "web/node_modules/typescript/bin/tsc";
const NODE_PACKAGES: &str = "sudo apt-get install --yes nodejs npm";
const CHROMIUM: &str = "sudo apt-get install --yes chromium";

pub(crate) fn missing() -> Option<Outcome> {
    let is_there = process::is_present("node", "--version") && process::is_present("npm", "--version");
    (!is_there).then(|| Outcome::Skipped(NODE_PACKAGES.to_owned()))
}

pub(crate) fn no_browser() -> Option<Outcome> {
    let names = ["chromium", "chromium-browser", "google-chrome"];
    let is_there = names.iter().any(|name| process::is_present(name, "--version"));
    (!is_there).then(|| Outcome::Skipped(CHROMIUM.to_owned()))
}

/// Installs Node and the packages in `web/package-lock.json`, unless they are already installed.
pub(crate) fn packages(root: &Path) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = tools::install_node(root)? {
        return Ok(skipped);
    }
    let age = |path: &str| fs::metadata(root.join(path)).and_then(|data| data.modified()).ok();
    if age("web/node_modules/.package-lock.json") >= age("web/package-lock.json") {
        return Ok(Outcome::PASSED);
    }
    let mut command = tools::command(root, "npm");
    command.current_dir(root.join("web")).args(["ci", "--ignore-scripts"]);
    process::run_build(command)
}

/// Locked while the WebAssembly module is built. Two steps may need it with different features, but there is only one
/// place for it.
static MODULE_IN_USE: Mutex<()> = Mutex::new(());

/// Compiles the client's rules to WebAssembly, and generates the JavaScript around the module.
pub(crate) fn module(root: &Path, features: &[&str], out: &Path) -> Result<Outcome> {
    if let skipped @ Outcome::Skipped(_) = prerequisites::install_target(root, WASM_TARGET) {
        return Ok(skipped);
    }
    let _in_use = MODULE_IN_USE.lock().unwrap_or_else(PoisonError::into_inner);
    let target = root.join("target/web/web");
    let mut compile = Command::new("cargo");
    compile
        .current_dir(root)
        .env("RUSTFLAGS", remapped(root)?)
        .args(["build", "--locked", "--package", "iris-client-web", "--profile", "web"])
        .args(["--target", WASM_TARGET, "--target-dir"])
        .arg(&target)
        .args(features);
    let compiled = process::run_build(compile)?;
    let mut bind = Command::new("cargo");
    bind.current_dir(root)
        .args(["run", "--locked", "--manifest-path", "web/bindgen/Cargo.toml", "--target-dir"])
        .arg(root.join("target/web/bindgen"))
        .arg("--")
        .arg(target.join(WASM_TARGET).join("web").join(MODULE))
        .arg(out);
    fs::create_dir_all(out)?;
    Ok(compiled.and(process::run_build(bind)?))
}

/// Returns compiler options that replace the paths of this machine by fixed names.
fn remapped(root: &Path) -> Result<String> {
    let sysroot = Command::new("rustc").current_dir(root).args(["--print", "sysroot"]).output()?;
    let sysroot = String::from_utf8(sysroot.stdout)?;
    let home = std::env::var("CARGO_HOME").map(PathBuf::from).or_else(|_| {
        std::env::var("HOME").map(|home| PathBuf::from(home).join(".cargo")).context("no home directory")
    })?;
    let paths = [(root, "iris"), (&home, "cargo"), (Path::new(sysroot.trim()), "rust")];
    let flags = paths.iter().map(|(path, name)| format!("--remap-path-prefix={}={name}", path.display()));
    Ok(flags.collect::<Vec<_>>().join(" "))
}

fn node(root: &Path, arguments: &[&str]) -> Result<Outcome> {
    process::run_build(node_command(root, arguments))
}

pub(crate) fn node_command(root: &Path, arguments: &[&str]) -> Command {
    let mut command = tools::command(root, "node");
    command.args(arguments);
    command
}

/// Returns the names of the files that differ between the committed and the new build.
fn differences(committed: &Path, built: &Path) -> Result<Vec<String>> {
    let (mut one, mut other) = (BTreeMap::new(), BTreeMap::new());
    for directory in BUILT {
        read(committed, Path::new(directory), &mut one)?;
        read(built, Path::new(directory), &mut other)?;
    }
    let names = one.keys().chain(other.keys().filter(|name| !one.contains_key(*name)));
    Ok(names.filter(|name| one.get(*name) != other.get(*name)).cloned().collect())
}

fn read(base: &Path, directory: &Path, files: &mut BTreeMap<String, Vec<u8>>) -> Result<()> {
    let Ok(entries) = fs::read_dir(base.join(directory)) else { return Ok(()) };
    for entry in entries {
        let path = directory.join(entry?.file_name());
        if base.join(&path).is_dir() {
            read(base, &path, files)?;
        } else {
            files.insert(path.to_string_lossy().into_owned(), fs::read(base.join(&path))?);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_differs_or_is_only_in_one_is_found() -> Result<()> {
        let base = std::env::temp_dir().join(format!("iris-web-differences-{}", std::process::id()));
        let write = |path: &str, text: &str| -> Result<()> {
            let path = base.join(path);
            fs::create_dir_all(path.parent().context("has one")?)?;
            Ok(fs::write(path, text)?)
        };
        for (side, changed) in [("a", "one"), ("b", "two")] {
            write(&format!("{side}/app/dist/index.html"), "same")?;
            write(&format!("{side}/app/dist/assets/iris.js"), changed)?;
            write(&format!("{side}/sdk/dist/only-{side}.js"), "")?;
        }
        let found = differences(&base.join("a"), &base.join("b"))?;
        fs::remove_dir_all(&base)?;
        assert_eq!(found, ["app/dist/assets/iris.js", "sdk/dist/only-a.js", "sdk/dist/only-b.js"]);
        Ok(())
    }
}
