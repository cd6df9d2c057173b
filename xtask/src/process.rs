//! Runs commands. Prints their output, counts the tests in it, and limits their time.

use std::cell::{Cell, RefCell};
use std::fs;
use std::io::{BufRead, BufReader, PipeReader, pipe};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, sync_channel};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};

use crate::descendants::Descendants;
use crate::outcome::{Outcome, counted};
use crate::processor_time;
use crate::watchdog::{Limit, Watchdog};

/// Maximum number of output lines that wait to be printed.
const LINES_WAITING_MAX: usize = 1_024;
/// Number of a failed command's lines that are kept.
const FAILURE_LINES_MAX: usize = 30;
/// Time between two looks at a command's processes.
const CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// Time without output after which a line shows that a command still runs.
const SILENCE_MAX: Duration = Duration::from_secs(30);

thread_local! {
    /// Name of the step that this thread runs. It is printed before each line of output, because several steps run at
    /// the same time.
    static LABEL: Cell<Option<&'static str>> = const { Cell::new(None) };
    /// The commands of this thread that have failed, each with the end of its output.
    static FAILURE: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Returns and forgets the commands of this thread that have failed, each with the end of its output.
pub(crate) fn take_failure() -> Option<String> {
    FAILURE.take()
}

/// Sets the name that is printed before each line of output of the commands that this thread runs.
pub(crate) fn label_lines(step: &'static str) {
    LABEL.set(Some(step));
}

/// Gives this thread, and all commands that it starts from now on, a lower priority than everything else.
pub(crate) fn yield_to_others() -> Result<()> {
    // On Linux each thread has a priority of its own, and the processes that it starts inherit it.
    let thread = fs::read_link("/proc/thread-self")?;
    let thread = thread.file_name().context("no thread id")?;
    let status =
        Command::new("renice").args(["-n", "10", "-p"]).arg(thread).stdout(Stdio::null()).status()?;
    status.success().then_some(()).context("renice failed")
}

/// Runs a test, which may take `limit` by the clock.
pub(crate) fn run(command: Command, limit: Duration) -> Result<Outcome> {
    run_within(command, Limit::Clock(limit))
}

/// Runs a build, a download or an installation, for as long as it works.
pub(crate) fn run_build(command: Command) -> Result<Outcome> {
    run_within(command, Limit::WhileWorking)
}

/// Runs a command and prints its output. Returns the number of tests in the output, or counts the command itself as one
/// test. If the command passes its limit, ends it with all processes that it has started, and returns an error.
pub(crate) fn run_within(mut command: Command, limit: Limit) -> Result<Outcome> {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let shown = words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ");
    print_labelled(&format!("$ {shown}"));
    let (reader, writer) = pipe()?;
    command.stdout(writer.try_clone()?).stderr(writer).stdin(Stdio::null());
    forget_own_package(&mut command);
    let mut child = command.spawn().with_context(|| format!("cannot start {shown}"))?;
    // `command` keeps the writing end of the pipe open until it is dropped.
    drop(command);
    let mut output = String::new();
    let reason_to_end = show(&lines_of(reader), &child, limit, &mut output);
    if reason_to_end.is_some() {
        Descendants::of(child.id()).kill();
    }
    let outcome = judge(counted(&output), processor_time::wait(&mut child)?.success());
    if outcome.is_failed() {
        let failure = format!("$ {shown}\n{}", about_failure(&output));
        FAILURE.set(Some(FAILURE.take().map(|earlier| earlier + "\n").unwrap_or_default() + &failure));
    }
    match reason_to_end {
        Some(reason) => bail!("ended because {reason}: {shown}"),
        None => Ok(outcome),
    }
}

/// Returns the lines that tell why a command has failed. Node reports a failed test in its place, and others do at the end.
fn about_failure(output: &str) -> String {
    let lines: Vec<&str> = output.lines().collect();
    let failed_test = lines.iter().position(|line| line.trim_start().starts_with("not ok "));
    let first = failed_test.unwrap_or(lines.len().saturating_sub(FAILURE_LINES_MAX));
    Vec::from_iter(lines.into_iter().skip(first).take(FAILURE_LINES_MAX)).join("\n")
}

/// Removes the environment variables that describe this package. `cargo run` has set them (The Cargo Book, "Environment
/// Variables"). A subcommand of cargo that finds them would read its arguments wrongly.
pub(crate) fn forget_own_package(command: &mut Command) {
    for (name, _) in std::env::vars_os() {
        if name.to_string_lossy().starts_with("CARGO_PKG_") {
            command.env_remove(name);
        }
    }
}

fn print_labelled(line: &str) {
    match LABEL.get() {
        Some(step) => println!("[{step}] {line}"),
        None => println!("{line}"),
    }
}

/// Returns the directory into which cargo builds.
pub(crate) fn target_directory(root: &Path) -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), PathBuf::from)
}

/// Returns `true` if `program` is installed and succeeds with `argument`.
pub(crate) fn is_present(program: &str, argument: &str) -> bool {
    let quiet = Command::new(program).arg(argument).stdout(Stdio::null()).stderr(Stdio::null()).status();
    quiet.is_ok_and(|status| status.success())
}

fn judge((passed, failed): (u64, u64), success: bool) -> Outcome {
    match (passed + failed, success) {
        (0, true) => Outcome::PASSED,
        (_, true) => Outcome::Ran { passed, failed },
        (_, false) => Outcome::Ran { passed, failed: failed.max(1) },
    }
}

#[allow(clippy::disallowed_methods, reason = "a tool: reads a pipe while it watches the clock")]
fn lines_of(reader: PipeReader) -> Receiver<String> {
    let (sender, receiver) = sync_channel(LINES_WAITING_MAX);
    std::thread::spawn(move || {
        for line in BufReader::new(reader).split(b'\n').map_while(Result::ok) {
            if sender.send(String::from_utf8_lossy(&line).into_owned()).is_err() {
                return;
            }
        }
    });
    receiver
}

/// Prints and collects the lines of a command until they end, or until it passes its limit. Then returns the reason to end it.
#[allow(clippy::disallowed_methods, reason = "a tool: steps are bounded in time")]
fn show(lines: &Receiver<String>, child: &Child, limit: Limit, output: &mut String) -> Option<String> {
    let start = Instant::now();
    let mut watchdog = Watchdog::new(limit);
    let mut next_check = CHECK_INTERVAL;
    let mut last_printed = Duration::ZERO;
    loop {
        match lines.recv_timeout(CHECK_INTERVAL) {
            Ok(line) => {
                last_printed = start.elapsed();
                watchdog.note_line(last_printed, &line);
                print_labelled(&line);
                output.push_str(&line);
                output.push('\n');
            }
            Err(RecvTimeoutError::Disconnected) => return None,
            Err(RecvTimeoutError::Timeout) => {}
        }
        let now = start.elapsed();
        if now < next_check {
            continue;
        }
        next_check = now + CHECK_INTERVAL;
        let processes = Descendants::of(child.id());
        if let Some(reason) = watchdog.check(now, processes.work()) {
            return Some(reason);
        }
        if now >= last_printed + SILENCE_MAX {
            last_printed = now;
            print_progress(now, &processes);
        }
    }
}

fn print_progress(taken: Duration, processes: &Descendants) {
    let crates = processes.crates();
    let activity =
        if crates.is_empty() { "running".to_owned() } else { format!("compiling {}", crates.join(", ")) };
    let used = processes.work().processor_time.as_secs();
    print_labelled(&format!("still {activity} after {} s, with {used} s of processor time", taken.as_secs()));
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_failed_command_fails_even_when_its_tests_passed() {
        assert_eq!(judge((3, 0), false), Outcome::Ran { passed: 3, failed: 1 });
        assert_eq!(judge((0, 0), true), Outcome::PASSED);
        assert_eq!(judge((3, 0), true), Outcome::Ran { passed: 3, failed: 0 });
    }

    #[test]
    fn a_command_that_takes_too_long_is_ended_with_what_it_started() {
        let mut command = Command::new("sh");
        command.args(["-c", "sleep 1000 & wait"]);
        let error = run(command, Duration::from_secs(1)).unwrap_err();
        assert_eq!(error.to_string(), "ended because it has run for 1 s: sh -c sleep 1000 & wait");
    }

    #[test]
    fn commands_do_not_see_the_package_of_this_program() -> Result<()> {
        assert!(std::env::var_os("CARGO_PKG_NAME").is_some(), "cargo sets it for its tests, too");
        let mut command = Command::new("sh");
        command.args(["-c", "test -z \"$CARGO_PKG_NAME\""]);
        assert_eq!(run(command, Duration::from_secs(20))?, Outcome::PASSED);
        Ok(())
    }

    #[test]
    fn part_of_the_output_is_kept_only_after_a_failure() -> Result<()> {
        let failure = |script| {
            let mut command = Command::new("sh");
            command.args(["-c", script]);
            run(command, Duration::from_secs(20)).map(|_| take_failure())
        };
        let kept = failure("seq 40; false")?.context("no failure")?;
        assert!(kept.starts_with("$ sh -c seq 40; false\n11\n") && kept.ends_with("\n40"), "{kept}");
        let kept = failure("seq 5; echo not ok 1; seq 40; false")?.context("no failure")?;
        assert!(kept.contains("false\nnot ok 1\n1\n") && kept.ends_with("\n29"), "{kept}");
        assert_eq!(failure("seq 40")?, None);
        Ok(())
    }

    #[test]
    fn exit_codes_count_as_failures() -> Result<()> {
        let mut command = Command::new("sh");
        command.args(["-c", "echo 'test result: ok. 2 passed; 0 failed; 0 ignored'; exit 3"]);
        assert_eq!(run(command, Duration::from_secs(20))?, Outcome::Ran { passed: 2, failed: 1 });
        Ok(())
    }
}
