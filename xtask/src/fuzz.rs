//! Runs the fuzz targets under libFuzzer: with `cargo xtask fuzz`, and for a short time in the tests.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context, Result};

use crate::outcome::Outcome;
use crate::{build, process};

/// Folder with the inputs of the fuzz targets. It has a subfolder for each target.
const CORPUS: &str = "testing/fuzz/corpus";
/// Arguments of libFuzzer for the tests. With them every run on a machine tries the same inputs. Two functions that
/// would depend on memory addresses or on the clock are switched off.
const BRIEFLY: [&str; 4] = ["-runs=5000", "-seed=1", "-use_cmp=0", "-reload=0"];
/// Beginning of the names of the targets for end-to-end encryption. One of their inputs can take 20 milliseconds.
const SLOW: &str = "e2ee_";
/// Argument of libFuzzer that replaces the number of inputs in [`BRIEFLY`] for the [`SLOW`] targets.
const FEWER_RUNS: &str = "-runs=500";
/// Arguments of libFuzzer that choose inputs for the corpus. There should be few and small ones, because they are
/// committed.
const KEEP: [&str; 3] = ["-set_cover_merge=1", "-use_counters=0", "-max_len=4096"];
/// Exit code of libFuzzer if an input has failed.
const FOUND: i32 = 77;
const LIMIT: Duration = Duration::from_secs(120);

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Run only this target: a folder in `testing/fuzz/corpus/`.
    #[arg(long)]
    target: Option<String>,
    /// Number of seconds for each target.
    #[arg(long, default_value_t = 60)]
    seconds: u64,
    /// Run a single input again that has failed.
    #[arg(long, requires = "target", value_name = "FILE")]
    replay: Option<PathBuf>,
    /// Add inputs to `testing/fuzz/corpus/` that reach more code than the valid ones.
    #[arg(long)]
    keep: bool,
}

/// Runs the fuzz targets for the time in the arguments, to find inputs that fail. With `--replay`, runs a single input
/// again.
pub(crate) fn run(root: &Path, arguments: &Arguments) -> Result<Outcome> {
    let program = build::fuzzer(root)?;
    if let (Some(target), Some(input)) = (&arguments.target, &arguments.replay) {
        let mut command = libfuzzer(root, &program, target);
        command.arg(input);
        return process::run(command, LIMIT);
    }
    let time = format!("-max_total_time={}", arguments.seconds);
    let limit = LIMIT + Duration::from_secs(arguments.seconds);
    let mut all = Outcome::Ran { passed: 0, failed: 0 };
    for target in arguments.target.clone().map_or_else(|| targets(root), |only| Ok(vec![only]))? {
        all = all.and(search(root, &program, &target, &[&time, "-print_final_stats=1"], limit)?);
        if arguments.keep {
            all = all.and(keep(root, &program, &target, limit)?);
        }
    }
    Ok(all)
}

/// Runs each fuzz target for a short time, as a step of the tests: on its corpus and on up to 5,000 further inputs.
pub(crate) fn briefly(root: &Path) -> Result<Outcome> {
    let program = build::fuzzer(root)?;
    let mut all = find_needle(root, &program)?;
    for target in targets(root)? {
        let mut arguments = BRIEFLY.to_vec();
        if target.starts_with(SLOW) {
            arguments.push(FEWER_RUNS);
        }
        all = all.and(search(root, &program, &target, &arguments, LIMIT)?);
    }
    Ok(all)
}

/// Checks that the fuzzer sees which branches an input reaches, with a target whose failure it could not find
/// otherwise.
fn find_needle(root: &Path, program: &Path) -> Result<Outcome> {
    let mut command = libfuzzer(root, program, "haystack");
    let status = command.args(BRIEFLY).arg("-runs=200000").stderr(Stdio::null()).status()?;
    if status.code() == Some(FOUND) {
        return Ok(Outcome::PASSED);
    }
    println!("the fuzzer does not see which branches an input reaches ({status})");
    Ok(Outcome::FAILED)
}

/// Runs a fuzz target on its corpus, and on the inputs that libFuzzer derives from it.
fn search(root: &Path, program: &Path, target: &str, arguments: &[&str], limit: Duration) -> Result<Outcome> {
    let found = found(root, target);
    empty(&found)?;
    let mut command = libfuzzer(root, program, target);
    command.env("FUZZ_SEEDS", &found).args(arguments).args([found, root.join(CORPUS).join(target)]);
    let outcome = process::run(command, limit)?;
    if outcome.is_failed() {
        println!("again: cargo xtask fuzz --target {target} --replay testing/fuzz/artifacts/{target}");
    }
    Ok(outcome)
}

/// Replaces the corpus of a fuzz target. Keeps the old and new inputs that reach more code than the valid inputs.
fn keep(root: &Path, program: &Path, target: &str, limit: Duration) -> Result<Outcome> {
    let (corpus, chosen) = (root.join(CORPUS).join(target), found(root, "chosen"));
    empty(&chosen)?;
    let mut command = libfuzzer(root, program, target);
    command.env("FUZZ_SEEDS", &chosen).args(KEEP).args([&chosen, &corpus, &found(root, target)]);
    let outcome = process::run(command, limit)?;
    if !outcome.is_failed() {
        empty(&corpus)?;
        for file in fs::read_dir(chosen)? {
            let file = file?;
            let name = file.file_name();
            // One valid input is always kept, because git does not store empty folders.
            if name == "seed-0" || !name.to_string_lossy().starts_with("seed-") {
                fs::copy(file.path(), corpus.join(name))?;
            }
        }
    }
    Ok(outcome)
}

/// Creates an empty folder. Removes an existing one with its contents.
fn empty(folder: &Path) -> Result<()> {
    let _ = fs::remove_dir_all(folder);
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())
}

/// Returns the command that runs a fuzz target. If an input fails, it is written to `testing/fuzz/artifacts/`.
fn libfuzzer(root: &Path, program: &Path, target: &str) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root).env("FUZZ_TARGET", target);
    // An input may be a little longer than the largest frame. The time limit is 20 seconds, because the machine may be
    // busy.
    command.args([
        "-verbosity=0",
        "-print_funcs=0",
        "-max_len=70000",
        "-timeout=20",
        "-create_missing_dirs=1",
    ]);
    command.arg(format!("-exact_artifact_path=testing/fuzz/artifacts/{target}"));
    command
}

/// Returns the folder for new inputs of a fuzz target.
fn found(root: &Path, target: &str) -> PathBuf {
    process::target_directory(root).join("fuzz").join(target)
}

/// Returns the names of all fuzz targets, which are the subfolders of the corpus.
fn targets(root: &Path) -> Result<Vec<String>> {
    let folders = fs::read_dir(root.join(CORPUS)).context(CORPUS)?;
    let mut names: Vec<String> = folders
        .map(|folder| Ok(folder?.file_name().to_string_lossy().into_owned()))
        .collect::<Result<_>>()?;
    names.sort();
    Ok(names)
}
