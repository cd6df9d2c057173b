//! Runs the tests in `web/tests/` against a real server: those of the SDK in Node, and those of the web client in
//! Chromium, Firefox and `WebKitGTK`.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Result, ensure};

use crate::inputs::Input;
use crate::outcome::Outcome;
use crate::record::Record;
use crate::tier::Tier;
use crate::{build, process, web};

const FOLDER: &str = "web/tests";
const TEST: &str = ".test.mjs";
const BROWSER_TEST: &str = ".browser.test.mjs";
/// Test in Node that needs a WebAssembly module with the feature `vectors`, as one of the browser tests does. Only a full
/// run builds that module.
const VECTORS: &str = "vectors.test.mjs";
/// Test of the web client in Firefox. Only a full run has it.
const FIREFOX: &str = "firefox.test.mjs";
/// Test of the web client in `WebKitGTK`. Only a full run has it.
const WEBKIT: &str = "webkit.test.mjs";
/// Browser test that lives a week with nine people. It is a step of its own in a full run.
const WEEK: &str = "week.browser.test.mjs";
/// Browser tests that run without `--full`: each file with a part of their names. `.` stands for all.
const STANDARD: &[(&str, &str)] = &[
    ("app.browser.test.mjs", "."),
    ("history.browser.test.mjs", "."),
    ("chatting.browser.test.mjs", "people reply, react, edit and delete"),
    ("files.browser.test.mjs", "a turned photo arrives upright"),
    ("files.browser.test.mjs", "a file that is not drawn again"),
    ("viewer.browser.test.mjs", "photos form an album"),
    ("phone.browser.test.mjs", "a draft keeps its quote"),
    ("alerts.browser.test.mjs", "on a phone"),
    ("catching-up.browser.test.mjs", "on a phone"),
    ("polls-gallery-export.browser.test.mjs", "on a desktop"),
    ("habits.browser.test.mjs", "a chat follows the keyboard"),
    ("habits.browser.test.mjs", "a pasted list is corrected"),
    ("releases.browser.test.mjs", "unsent messages, the draft and the theme are there"),
    ("accounts.browser.test.mjs", "an invited person chooses a password"),
    ("sign-on.browser.test.mjs", "the five lines of the manual"),
    ("encryption.browser.test.mjs", "two browsers, a terminal and a bot talk"),
];
/// Tests of the state directory. They need a Node with SQLite.
const NODE: &[&str] = &["node/stores.test.mjs", "node/state-directory.test.mjs", "node/releases.test.mjs"];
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
/// Browser test that loads the module of [`VECTORS`].
const TABS: &str = "tabs.browser.test.mjs";
/// Browser test that runs the binaries of releases.
const PASSWORDS: &str = "passwords.browser.test.mjs";
/// Time limit of one file.
const LIMIT: Duration = Duration::from_secs(900);
const WEEK_LIMIT: Duration = Duration::from_secs(1_200);

/// The way in which files of tests run. Each file is a part of its own in the record.
struct Tests<'a> {
    root: &'a Path,
    tier: Tier,
    record: &'a Record,
    store: Store,
}

/// The place in which the clients keep their state.
#[derive(Debug, PartialEq, Eq)]
enum Store {
    IndexedDb,
    Sqlite,
}

/// Tests the SDK in Node.
pub(crate) fn sdk(root: &Path, _: Tier, record: &Record) -> Result<Outcome> {
    let mut files = files_ending(root, TEST)?;
    files
        .retain(|file| !file.ends_with(BROWSER_TEST) && ![VECTORS, FIREFOX, WEBKIT].contains(&file.as_str()));
    Tests { root, tier: Tier::Standard, record, store: Store::IndexedDb }.run_whole(&files)
}

/// Tests the SDK with its keys in SQLite.
pub(crate) fn node(root: &Path, tier: Tier, record: &Record) -> Result<Outcome> {
    let full = [NODE, BOTH_STORES, &[NODE_BOT]].concat();
    Tests { root, tier, record, store: Store::Sqlite }.run_whole(tier.choose(NODE, &full))
}

/// Tests the SDK and the web client in Chromium.
pub(crate) fn browser(root: &Path, tier: Tier, record: &Record) -> Result<Outcome> {
    let tests = Tests { root, tier, record, store: Store::IndexedDb };
    if tier == Tier::Full {
        let mut files = files_ending(root, BROWSER_TEST)?;
        files.retain(|file| file != WEEK);
        files.push(VECTORS.to_owned());
        return tests.run_whole(&files);
    }
    STANDARD.iter().try_fold(Outcome::NOTHING, |all, (file, pattern)| Ok(all.and(tests.run(file, pattern)?)))
}

/// Lives a week with nine people in Chromium.
pub(crate) fn week(root: &Path, _: Tier, record: &Record) -> Result<Outcome> {
    Tests { root, tier: Tier::Full, record, store: Store::IndexedDb }.run_whole(&[WEEK])
}

/// Tests the web client in Debian's Firefox.
pub(crate) fn firefox(root: &Path, _: Tier, record: &Record) -> Result<Outcome> {
    if !process::is_present("firefox-esr", "--version") {
        return Ok(Outcome::Skipped("sudo apt-get install --yes firefox-esr".to_owned()));
    }
    Tests { root, tier: Tier::Full, record, store: Store::IndexedDb }.run_whole(&[FIREFOX])
}

/// Tests the web client in Debian's `WebKitGTK`.
pub(crate) fn webkit(root: &Path, _: Tier, record: &Record) -> Result<Outcome> {
    if !Path::new("/usr/bin/WebKitWebDriver").exists() {
        return Ok(Outcome::Skipped(
            "sudo apt-get install --yes webkit2gtk-driver xvfb xauth dbus-x11".to_owned(),
        ));
    }
    Tests { root, tier: Tier::Full, record, store: Store::IndexedDb }.run_whole(&[WEBKIT])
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

impl Tests<'_> {
    fn run_whole(&self, files: &[impl AsRef<str>]) -> Result<Outcome> {
        files.iter().try_fold(Outcome::NOTHING, |all, file| Ok(all.and(self.run(file.as_ref(), ".")?)))
    }

    /// Runs those tests of a file whose names match `pattern`.
    fn run(&self, file: &str, pattern: &str) -> Result<Outcome> {
        let Self { root, tier, record, store } = self;
        let path = format!("{FOLDER}/{file}");
        // Node passes when a pattern matches no test.
        ensure!(
            record.tree().text(&path).is_some_and(|text| text.contains(pattern)),
            "{file} has no test {pattern}"
        );
        let needs_vectors = [VECTORS, TABS].contains(&file);
        let mut inputs = vec![Input::NodeTest(&path)];
        inputs.extend(needs_vectors.then_some(Input::TestsOf("crates/client-web/")));
        record.run(&format!("{file} {pattern} {tier:?} {store:?}"), &inputs, || {
            let mut prepared = web::packages(root)?;
            if needs_vectors {
                prepared = prepared.and(web::module(
                    root,
                    &["--features", "vectors"],
                    &root.join("target/web/vectors"),
                )?);
            }
            if !prepared.is_passed() {
                return Ok(prepared);
            }
            process::run(self.command(&path, pattern)?, if file == WEEK { WEEK_LIMIT } else { LIMIT })
        })
    }

    fn command(&self, path: &str, pattern: &str) -> Result<Command> {
        let mut command = web::node_command(self.root, &[]);
        if self.store == Store::Sqlite {
            command.env("IRIS_STORE", "sqlite");
        }
        command.args(["--test", "--test-reporter=tap", &format!("--test-name-pattern={pattern}"), path]);
        command.env("IRIS_BINARY", build::program(self.root, "iris")?);
        if path.ends_with(PASSWORDS) {
            for (variable, commit) in build::RELEASES {
                command.env(variable, build::previous_release(self.root, commit)?);
            }
        }
        command.env("IRIS_TEST_TIER", self.tier.choose("standard", "full"));
        Ok(command)
    }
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
