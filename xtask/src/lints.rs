//! Runs formatter, linters and the type checker for Python: rustfmt and Clippy, Biome for TypeScript and JavaScript, Ruff
//! and mypy for Python, and ShellCheck.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result};

use crate::outcome::Outcome;
use crate::tidy::{Tree, is_test_file};
use crate::{process, tools, web, wheel};

/// List of the scripts that are older than their linter, and are not checked. It never grows.
const EXEMPT: &str = ".config/lint-exempt.txt";
/// Packages with the tools for Python.
const PYTHON_TOOLS: [&str; 2] = ["ruff==0.17.9", "mypy==2.5.0"];
const BIOME: &str = "web/node_modules/@biomejs/biome/bin/biome";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Language {
    /// TypeScript or JavaScript.
    Web,
    Python,
    Shell,
}

/// Checks the format of the Rust files.
pub(crate) fn format(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.args(["fmt", "--all", "--check"]);
    let mut python = tools::cargo(root);
    python.args(["fmt", "--check", "--manifest-path", wheel::MANIFEST]);
    Ok(process::run_build(command)?.and(process::run_build(python)?))
}

/// Checks all Rust code with Clippy.
pub(crate) fn clippy(root: &Path) -> Result<Outcome> {
    let mut command = tools::cargo(root);
    command.args(["clippy", "--workspace", "--all-targets", "--locked", "--", "-D", "warnings"]);
    process::run_build(command)
}

/// Checks the workflows of GitHub Actions.
pub(crate) fn workflows(root: &Path) -> Result<Outcome> {
    match tools::install_actionlint(root)? {
        skipped @ Outcome::Skipped(_) => Ok(skipped),
        Outcome::Ran { .. } => process::run_build(tools::command(root, "actionlint")),
    }
}

/// Checks the files in other languages than Rust that are not exempt.
pub(crate) fn scripts(root: &Path) -> Result<Outcome> {
    let tree = Tree::read(root)?;
    let web = biome(root, &checked_files(&tree, Language::Web))?;
    let python = python(root, &checked_files(&tree, Language::Python))?;
    let shell = run_on(root, Command::new("shellcheck"), &checked_files(&tree, Language::Shell))?;
    Ok(web.and(python).and(shell))
}

fn biome(root: &Path, files: &[&str]) -> Result<Outcome> {
    if let Some(missing) = web::missing() {
        return Ok(missing);
    }
    let command = web::node_command(root, &[BIOME, "lint", "--error-on-warnings", "--colors=off"]);
    Ok(web::packages(root)?.and(run_on(root, command, files)?))
}

/// Checks all files with Ruff, and the types of those that are not tests with mypy.
fn python(root: &Path, files: &[&str]) -> Result<Outcome> {
    if files.is_empty() {
        return Ok(Outcome::NOTHING);
    }
    let Some(tools) = install_python_packages(root, &PYTHON_TOOLS)? else {
        return Ok(Outcome::Skipped(format!(
            "{} from PyPI, which pip could not install",
            PYTHON_TOOLS.join(" ")
        )));
    };
    let mut ruff = Command::new(tools.join("bin/ruff"));
    ruff.args(["check", "--no-cache"]);
    let mut mypy = Command::new("python3");
    // Imported files are read for their types, but may be exempt.
    mypy.env("PYTHONPATH", &tools).args(["-m", "mypy", "--strict", "--follow-imports=silent", "--cache-dir"]);
    mypy.arg(tools.join("cache"));
    let sources: Vec<&str> = files.iter().copied().filter(|path| !is_test_file(path)).collect();
    Ok(run_on(root, ruff, files)?.and(run_on(root, mypy, &sources)?))
}

/// Installs packages from PyPI into the target directory. Returns their directory, or `None` if pip fails.
pub(crate) fn install_python_packages(root: &Path, packages: &[&str]) -> Result<Option<PathBuf>> {
    let name = packages.join("-").replace("==", "-");
    let directory = process::target_directory(root).join(&name);
    if !directory.exists() {
        let unfinished = directory.with_file_name(format!("{name}-unfinished"));
        let mut pip = Command::new("python3");
        pip.args(["-m", "pip", "install", "--upgrade", "--no-compile", "--target"]);
        pip.arg(&unfinished).args(packages);
        if process::run_build(pip)?.is_failed() {
            return Ok(None);
        }
        fs::rename(unfinished, &directory).context("cannot keep the tools for Python")?;
    }
    Ok(Some(directory))
}

/// Runs a tool on the files. Without files it does not run, because some tools would then check all.
fn run_on(root: &Path, mut tool: Command, files: &[&str]) -> Result<Outcome> {
    if files.is_empty() {
        return Ok(Outcome::NOTHING);
    }
    tool.current_dir(root).args(files);
    process::run_build(tool)
}

/// Returns the files in a language that are neither exempt nor built from others.
fn checked_files(tree: &Tree, wanted: Language) -> Vec<&str> {
    let exempt = tree.text(EXEMPT).unwrap_or_default();
    let is_checked = |path: &str| !path.contains("/dist/") && !exempt.lines().any(|line| line == path);
    tree.files()
        .filter(|(path, text)| language(path, text) == Some(wanted) && is_checked(path))
        .map(|(path, _)| path)
        .collect()
}

/// Returns the language of a file, by its ending or else by the interpreter in its first line.
fn language(path: &str, text: &str) -> Option<Language> {
    let interpreter = text.lines().next().filter(|line| line.starts_with("#!/")).unwrap_or_default();
    match Path::new(path).extension().and_then(|ending| ending.to_str()) {
        Some("ts" | "tsx" | "mts" | "cts" | "js" | "jsx" | "mjs" | "cjs") => Some(Language::Web),
        Some("py" | "pyi") => Some(Language::Python),
        Some("sh" | "bash") => Some(Language::Shell),
        None if interpreter.contains("python") => Some(Language::Python),
        None if interpreter.contains("sh") => Some(Language::Shell),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_files_are_checked_and_exempt_or_built_ones_are_not() {
        let tree = Tree::of(&[
            (EXEMPT, "# Older files.\nweb/old.ts\n"),
            ("web/old.ts", ""),
            ("web/old.tsx", ""),
            ("web/tests/new.test.mjs", ""),
            ("web/sdk/dist/built.js", ""),
            ("deploy/postinst", "#!/bin/sh\n"),
            ("examples/tool", "#!/usr/bin/env python3\n"),
            ("LICENSE", "wash\n"),
        ]);
        assert_eq!(checked_files(&tree, Language::Web), ["web/old.tsx", "web/tests/new.test.mjs"]);
        assert_eq!(checked_files(&tree, Language::Shell), ["deploy/postinst"]);
        assert_eq!(checked_files(&tree, Language::Python), ["examples/tool"]);
    }
}
