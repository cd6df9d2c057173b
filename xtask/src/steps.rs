//! The steps of `cargo xtask test`, and the order in which they run.

use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

use crate::build::{FAST, PRODUCT};
use crate::outcome::Outcome;
use crate::prerequisites::{self, WASM_TARGET};
use crate::{build, chaos, dependencies, fuzz, package, process, python, seeds, soak, tidy, tools, web};

/// Work that a step of the tests does.
enum Work {
    /// A function of this tool. It limits the time of each command that it runs.
    Own(fn(&Path) -> Result<Outcome>),
    /// A command of cargo, with its time limit in minutes, its arguments and the selection of packages.
    Cargo(u64, &'static [&'static str], &'static [&'static str]),
}

/// Says if a step runs with `--quick`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum When {
    Always,
    /// The step runs only without `--quick`.
    Full,
    /// The step runs only with `--quick`, in place of a longer one.
    Quick,
}

struct Step {
    name: &'static str,
    when: When,
    work: Work,
}

/// Filter for nextest that leaves out some tests of `iris-core`. They damage each byte of a disk and start a server on
/// it, so they run with optimisation in the step "tests of many worlds".
const BUT_ROT: &str = "not (package(iris-core) & binary(rot))";
const WITHOUT_PROCESSES: &str = "not (package(iris-core) & binary(rot)) & not (package(iris) & kind(test))";

use When::{Always, Full, Quick};
use Work::{Cargo, Own};

/// Checks and builds, which run one after the other. Those that fail quickly come first.
#[rustfmt::skip]
const FIRST: &[Step] = &[
    Step { name: "prerequisites", when: Always, work: Own(prerequisites::install) },
    Step { name: "format", when: Always, work: Cargo(2, &["fmt", "--all", "--check"], &[]) },
    Step { name: "tidy", when: Always, work: Own(tidy::run) },
    Step { name: "dependencies", when: Always, work: Own(dependencies::check) },
    Step { name: "clippy", when: Always, work: Cargo(20, &["clippy", "--workspace", "--all-targets", "--locked", "--quiet", "--", "-D", "warnings"], &[]) },
    Step { name: "build", when: Always, work: Own(build::product) },
    Step { name: "tests without processes", when: Quick, work: Cargo(15, &["nextest", "run", "--no-fail-fast", "--status-level", "slow", "--filterset", WITHOUT_PROCESSES], &PRODUCT) },
    Step { name: "client rules for browsers", when: Quick, work: Cargo(5, &["check", "--package", "iris-client-core", "--target", WASM_TARGET, "--locked", "--quiet"], &[]) },
    Step { name: "packages of the web client", when: Full, work: Own(web::packages) },
];

/// Steps with programs, servers and browsers, which mostly wait for each other. They run one after the other, at the
/// same time as [`COMPUTING`].
#[rustfmt::skip]
const WAITING: &[Step] = &[
    Step { name: "tests", when: Full, work: Cargo(20, &["nextest", "run", "--no-fail-fast", "--status-level", "slow", "--filterset", BUT_ROT], &PRODUCT) },
    Step { name: "examples in documentation", when: Full, work: Cargo(10, &["test", "--doc", "--quiet", "--no-fail-fast"], &PRODUCT) },
    Step { name: "python client", when: Full, work: Own(python::run) },
    Step { name: "20 kills under load", when: Full, work: Own(soak::kills) },
    Step { name: "cuts between regions", when: Full, work: Own(soak::cuts) },
    Step { name: "moves between regions", when: Full, work: Own(soak::moves) },
    Step { name: "faults in a cluster", when: Full, work: Own(chaos::briefly) },
    Step { name: "typescript client", when: Full, work: Own(web::sdk) },
    Step { name: "browser", when: Full, work: Own(web::browser) },
    Step { name: "package on a fresh system", when: Full, work: Own(package::try_out) },
];

/// Steps that only compute. They run at the same time as [`WAITING`], with a lower priority.
#[rustfmt::skip]
const COMPUTING: &[Step] = &[
    Step { name: "web client as committed", when: Full, work: Own(web::check) },
    Step { name: "fast build", when: Full, work: Own(build::fast) },
    Step { name: "tests of many worlds", when: Full, work: Cargo(15, &["test", "--quiet", "--no-fail-fast"], &FAST) },
    Step { name: "fuzz", when: Full, work: Own(fuzz::briefly) },
    Step { name: "1,000 seeds", when: Full, work: Own(seeds::fixed) },
    Step { name: "seeds of this commit", when: Full, work: Own(seeds::of_commit) },
    Step { name: "planted bugs", when: Full, work: Own(seeds::planted_bugs) },
    Step { name: "same seed, same trace", when: Full, work: Own(seeds::determinism) },
    Step { name: "seeds with encryption", when: Full, work: Own(seeds::encryption) },
    Step { name: "seeds with regions", when: Full, work: Own(seeds::regions) },
];

/// Checks that are separate commands and not steps: benchmarks with limits, because a busy machine must not make the tests
/// fail.
pub(crate) const COMMANDS: &[&str] = &["figures"];

/// Time that all steps together should take at most on two cores. A longer run ends with a warning.
const ALL_BUDGET: Duration = Duration::from_secs(60 * 60);
/// Time after which all steps are ended. It is above the budget, because the speed of a shared machine varies twofold.
const ALL_LIMIT: Duration = Duration::from_secs(85 * 60);
/// Number of steps that are named at the end because they took longest.
const SLOWEST: usize = 5;

/// A step that has run.
struct Finished {
    name: &'static str,
    outcome: Outcome,
    taken: Duration,
    /// The error, or the failed command with the end of its output. `None` if the step has not failed in either way.
    failure: Option<String>,
}

/// Returns the names of all steps. A check compares them with the names in documents.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    [FIRST, WAITING, COMPUTING].into_iter().flatten().map(|step| step.name)
}

/// Runs all steps. Prints the duration of each, and at the end a line `N passed, M failed`.
#[allow(clippy::disallowed_methods, reason = "a tool: two steps run side by side, and the whole is timed")]
pub(crate) fn test(root: &Path, quick: bool) -> Outcome {
    let start = Instant::now();
    process::end_all_after(ALL_LIMIT);
    let unwanted = if quick { Full } else { Quick };
    let run_all = |steps: &'static [Step]| -> Vec<Finished> {
        steps.iter().filter(|step| step.when != unwanted).map(|step| run(step, root)).collect()
    };
    let mut report = run_all(FIRST);
    let (waiting, computing) = std::thread::scope(|scope| {
        let computing = scope.spawn(|| {
            if let Err(error) = process::yield_to_others() {
                eprintln!("the simulator runs with full priority: {error:#}");
            }
            run_all(COMPUTING)
        });
        (run_all(WAITING), computing.join())
    });
    report.extend(waiting);
    report.extend(computing.unwrap_or_else(|_| {
        vec![Finished {
            name: "simulator and fuzzing",
            outcome: Outcome::FAILED,
            taken: Duration::ZERO,
            failure: None,
        }]
    }));
    print_failures(&report);
    print_table(&report, start.elapsed());
    total(report.into_iter().map(|step| step.outcome))
}

/// Runs a single step, for example again after it has failed.
pub(crate) fn test_one(root: &Path, name: &str) -> Result<Outcome> {
    let mut steps = [FIRST, WAITING, COMPUTING].into_iter().flatten();
    let step = steps.find(|step| step.name == name).with_context(|| format!("no step is called {name}"))?;
    Ok(total(std::iter::once(run(step, root).outcome)))
}

#[allow(clippy::disallowed_methods, reason = "a tool: each step is timed")]
fn run(step: &Step, root: &Path) -> Finished {
    println!("\n=== {} ===", step.name);
    process::label_lines((!FIRST.iter().any(|first| first.name == step.name)).then_some(step.name));
    let start = Instant::now();
    let (outcome, failure) = match (work(step, root), process::take_failure()) {
        (Ok(outcome), failure) if outcome.is_failed() => (outcome, failure),
        (Ok(outcome), _) => (outcome, None),
        (Err(error), failure) => {
            eprintln!("{}: error: {error:#}", step.name);
            (Outcome::FAILED, Some(format!("error: {error:#}\n{}", failure.unwrap_or_default())))
        }
    };
    println!("=== {}: {} in {:.1} s", step.name, word(&outcome), start.elapsed().as_secs_f64());
    Finished { name: step.name, outcome, taken: start.elapsed(), failure }
}

fn work(step: &Step, root: &Path) -> Result<Outcome> {
    match step.work {
        Own(work) => work(root),
        Cargo(minutes_max, arguments, packages) => {
            let mut command: Command = tools::cargo(root);
            command.args(arguments).args(packages);
            process::run(command, Duration::from_secs(60 * minutes_max))
        }
    }
}

fn word(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Ran { passed, failed: 0 } => format!("{passed} ok"),
        Outcome::Ran { passed, failed } => format!("{passed} ok, {failed} FAILED"),
        Outcome::Skipped(missing) => format!("SKIPPED, needs: {missing}"),
    }
}

/// Repeats why steps have failed, because thousands of lines from other steps may have followed.
fn print_failures(report: &[Finished]) {
    for step in report {
        if let Some(failure) = &step.failure {
            println!("\n=== {} failed ===\n{failure}", step.name);
        }
    }
}

fn print_table(report: &[Finished], all: Duration) {
    println!("\n{:<28} {:>8}  result", "step", "seconds");
    for Finished { name, outcome, taken, .. } in report {
        println!("{name:<28} {:>8.1}  {}", taken.as_secs_f64(), word(outcome));
    }
    let mut slowest: Vec<&Finished> = report.iter().collect();
    slowest.sort_by_key(|step| std::cmp::Reverse(step.taken));
    let named: Vec<String> = slowest
        .iter()
        .take(SLOWEST)
        .map(|Finished { name, taken, .. }| format!("{name} {:.0} s", taken.as_secs_f64()))
        .collect();
    println!("\n{:.1} minutes; slowest: {}", all.as_secs_f64() / 60.0, named.join(", "));
    if all > ALL_BUDGET {
        println!("warning: that is more than the budget of {} minutes", ALL_BUDGET.as_secs() / 60);
    }
}

/// Combines the results of all steps, and prints the number of passed and failed tests. A skipped step does not change
/// these numbers, but the result is then not a pass.
fn total(outcomes: impl Iterator<Item = Outcome>) -> Outcome {
    let (mut passed, mut failed, mut sum) = (0, 0, Outcome::Ran { passed: 0, failed: 0 });
    for outcome in outcomes {
        if let Outcome::Ran { passed: p, failed: f } = outcome {
            passed += p;
            failed += f;
        }
        sum = sum.and(outcome);
    }
    println!("\n{passed} passed, {failed} failed");
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skip_among_passes_is_a_skip_and_failure_anywhere_fails() {
        let skipped = || Outcome::Skipped("x".to_owned());
        assert_eq!(total([Outcome::PASSED, skipped(), Outcome::PASSED].into_iter()), skipped());
        assert!(matches!(total([skipped(), Outcome::FAILED].into_iter()), Outcome::Ran { failed: 1, .. }));
    }

    #[test]
    fn only_the_simulator_is_built_with_planted_bugs() {
        assert!(PRODUCT.windows(2).any(|pair| pair == ["--exclude", "iris-sim"]));
        for step in [FIRST, WAITING, COMPUTING].into_iter().flatten() {
            if let Cargo(_, arguments, packages) = step.work {
                let builds = !["fmt", "clippy", "check"].iter().any(|checks| arguments.contains(checks));
                assert!(!builds || packages == PRODUCT || packages == FAST, "{}", step.name);
            }
        }
    }
}
