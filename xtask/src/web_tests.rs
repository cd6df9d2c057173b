//! Runs the tests in `web/tests/` against a real server: those of the SDK in Node, and those of the web client in
//! Chromium and Firefox without a window.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::Result;

use crate::outcome::Outcome;
use crate::tier::Tier;
use crate::{build, process, tools, web};

const FOLDER: &str = "web/tests";
const TEST: &str = ".test.mjs";
const BROWSER_TEST: &str = ".browser.test.mjs";
/// Test in Node that needs a WebAssembly module with the feature `vectors`, as one of the browser tests does. Only a full
/// run builds that module.
const VECTORS: &str = "vectors.test.mjs";
/// Test of the web client in Firefox. Only a full run has it.
const FIREFOX: &str = "firefox.test.mjs";
/// Browser test that lives a week with eight people. It is a step of its own in a full run.
const WEEK: &str = "week.browser.test.mjs";
/// Browser tests that run without `--full`: each file with a part of their names. `.` stands for all.
const STANDARD: &[(&str, &str)] = &[
    ("app.browser.test.mjs", "."),
    ("history.browser.test.mjs", "."),
    ("chatting.browser.test.mjs", "people reply, react, edit and delete"),
    ("files.browser.test.mjs", "a turned photo arrives upright"),
    ("habits.browser.test.mjs", "a chat follows the keyboard"),
    ("habits.browser.test.mjs", "a pasted list is corrected"),
    ("releases.browser.test.mjs", "unsent messages, the draft and the theme are there"),
    ("accounts.browser.test.mjs", "an invited person chooses a password"),
    ("sign-on.browser.test.mjs", "the five lines of the manual"),
    ("encryption.browser.test.mjs", "two browsers, a terminal and a bot talk"),
];
/// Tests of the state directory. They need a Node with SQLite.
const NODE: &[&str] = &["node/stores.test.mjs", "node/state-directory.test.mjs"];
/// Test of the manual's bot for Node, outside the checkout. Only a full run has it.
const NODE_BOT: &str = "node/bot.test.mjs";
/// Tests of the SDK that a full run repeats with SQLite in place of `IndexedDB`.
const BOTH_STORES: &[&str] = &[
    "encryption.test.mjs",
    "queued.test.mjs",
    "scenarios.test.mjs",
    "sdk.test.mjs",
    "timeline.test.mjs",
    "transfers.test.mjs",
];
const LIMIT: Duration = Duration::from_secs(900);
const WEEK_LIMIT: Duration = Duration::from_secs(1_200);

/// Tests the SDK in Node.
pub(crate) fn sdk(root: &Path) -> Result<Outcome> {
    if let Some(missing) = web::missing() {
        return Ok(missing);
    }
    let mut files = files_ending(root, TEST)?;
    files.retain(|file| !file.ends_with(BROWSER_TEST) && file != VECTORS && file != FIREFOX);
    Ok(web::packages(root)?.and(run(root, Tier::Standard, &files, ".")?))
}

/// Tests the SDK with its keys in SQLite.
pub(crate) fn node(root: &Path, tier: Tier) -> Result<Outcome> {
    let full = [NODE, BOTH_STORES, &[NODE_BOT]].concat();
    with_sqlite(root, tier, tier.choose(NODE, &full))
}

/// Runs tests whose clients have state directories, under a Node that has SQLite.
fn with_sqlite(root: &Path, tier: Tier, files: &[&str]) -> Result<Outcome> {
    if let Some(missing) = web::missing() {
        return Ok(missing);
    }
    if let skipped @ Outcome::Skipped(_) = tools::install_node(root)? {
        return Ok(skipped);
    }
    let files: Vec<String> = files.iter().map(|file| (*file).to_owned()).collect();
    let mut command = with_tests(tools::node(root), root, tier, &files, ".")?;
    command.env("IRIS_STORE", "sqlite");
    Ok(web::packages(root)?.and(process::run(command, LIMIT)?))
}

/// Tests the SDK and the web client in Chromium.
pub(crate) fn browser(root: &Path, tier: Tier) -> Result<Outcome> {
    if let Some(missing) = web::missing().or_else(web::no_browser) {
        return Ok(missing);
    }
    let mut all = web::packages(root)?;
    if tier == Tier::Full {
        all = all.and(web::module(root, &["--features", "vectors"], &root.join("target/web/vectors"))?);
        all = all.and(run(root, tier, &[VECTORS.to_owned()], ".")?);
        for file in files_ending(root, BROWSER_TEST)?.into_iter().filter(|file| file != WEEK) {
            all = all.and(run(root, tier, &[file], ".")?);
        }
        return Ok(all);
    }
    for (file, pattern) in STANDARD {
        all = all.and(run(root, tier, &[(*file).to_owned()], pattern)?);
    }
    Ok(all)
}

/// Lives a week with eight people in Chromium.
pub(crate) fn week(root: &Path) -> Result<Outcome> {
    if let Some(missing) = web::missing().or_else(web::no_browser) {
        return Ok(missing);
    }
    let command = test_command(root, Tier::Full, &[WEEK.to_owned()], ".")?;
    Ok(web::packages(root)?.and(process::run(command, WEEK_LIMIT)?))
}

/// Tests the web client in Debian's Firefox.
pub(crate) fn firefox(root: &Path) -> Result<Outcome> {
    if let Some(missing) = web::missing() {
        return Ok(missing);
    }
    if !process::is_present("firefox-esr", "--version") {
        return Ok(Outcome::Skipped("sudo apt-get install --yes firefox-esr".to_owned()));
    }
    Ok(web::packages(root)?.and(run(root, Tier::Full, &[FIREFOX.to_owned()], ".")?))
}

/// Returns the sorted names of the files in [`FOLDER`] that have this ending.
fn files_ending(root: &Path, ending: &str) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(root.join(FOLDER))? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| name.ends_with(ending));
    names.sort();
    Ok(names)
}

/// Runs those tests of the files whose names match `pattern`.
fn run(root: &Path, tier: Tier, files: &[String], pattern: &str) -> Result<Outcome> {
    process::run(test_command(root, tier, files, pattern)?, LIMIT)
}

fn test_command(root: &Path, tier: Tier, files: &[String], pattern: &str) -> Result<Command> {
    with_tests(web::node_command(root, &[]), root, tier, files, pattern)
}

/// Makes a command `node` run those tests of the files whose names match `pattern`.
fn with_tests(
    mut command: Command,
    root: &Path,
    tier: Tier,
    files: &[String],
    pattern: &str,
) -> Result<Command> {
    command.args(["--test", "--test-reporter=tap", "--test-concurrency=1"]);
    command.arg(format!("--test-name-pattern={pattern}"));
    command.args(files.iter().map(|file| format!("{FOLDER}/{file}")));
    command.env("IRIS_BINARY", build::program(root, "iris")?);
    command.env("IRIS_TEST_TIER", tier.choose("standard", "full"));
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Node passes when a pattern matches no test.
    #[test]
    fn each_pattern_matches_a_test_of_its_file() -> Result<()> {
        for (file, pattern) in STANDARD {
            let text = fs::read_to_string(crate::repository_root().join(FOLDER).join(file))?;
            assert!(text.contains(pattern), "{file} has no test {pattern}");
        }
        Ok(())
    }
}
