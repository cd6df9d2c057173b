//! The steps of `cargo xtask test`, and the order in which they run.

use std::path::Path;
use std::time::Instant;

use anyhow::{Context, Result};

use crate::outcome::Outcome;
use crate::report::{self, Finished};
use crate::tier::Tier::{self, Full, Quick, Standard};
use crate::{
    build, chaos, dependencies, deployments, fuzz, instructions, interface, lints, openapi, outsiders,
    package, prerequisites, process, processor_time, python, rust_tests, seeds, soak, tidy, web, web_tests,
    wheel,
};

/// Work that a step does. It limits the time of each command that it runs.
enum Work {
    /// The same work in every tier.
    Fixed(fn(&Path) -> Result<Outcome>),
    /// Work that grows with the tier.
    Scaled(fn(&Path, Tier) -> Result<Outcome>),
}

use Work::{Fixed, Scaled};

struct Step {
    name: &'static str,
    /// The smallest tier that has this step.
    from: Tier,
    work: Work,
}

/// Two lists of steps that run at the same time. The steps of each list run one after the other.
struct Phase {
    /// Steps that mostly wait: for downloads, servers or browsers.
    waiting: &'static [Step],
    /// Steps that only compute. They have a lower priority.
    computing: &'static [Step],
}

/// All steps. A phase begins when the one before has ended. Steps that fail quickly come first.
#[rustfmt::skip]
const PHASES: &[Phase] = &[
    Phase {
        waiting: &[
            Step { name: "prerequisites", from: Quick, work: Scaled(prerequisites::install) },
            Step { name: "dependencies", from: Quick, work: Fixed(dependencies::check) },
            Step { name: "typescript types", from: Quick, work: Fixed(web::types) },
            Step { name: "lints of scripts", from: Quick, work: Fixed(lints::scripts) },
        ],
        computing: &[
            Step { name: "format", from: Quick, work: Fixed(lints::format) },
            Step { name: "tidy", from: Quick, work: Fixed(tidy::run) },
            Step { name: "build", from: Quick, work: Fixed(build::product) },
            Step { name: "public interface", from: Standard, work: Fixed(|root| interface::run(root, false)) },
            Step { name: "examples in documentation", from: Standard, work: Fixed(rust_tests::examples) },
        ],
    },
    Phase {
        waiting: &[Step { name: "list of tests", from: Quick, work: Fixed(rust_tests::list) }],
        computing: &[],
    },
    Phase {
        waiting: &[
            Step { name: "tests", from: Quick, work: Scaled(rust_tests::run) },
            Step { name: "python client", from: Standard, work: Fixed(python::run) },
            Step { name: "kills under load", from: Standard, work: Scaled(soak::kills) },
            Step { name: "typescript client", from: Standard, work: Fixed(web_tests::sdk) },
            Step { name: "sdk under node", from: Standard, work: Scaled(web_tests::node) },
            Step { name: "browser", from: Standard, work: Scaled(web_tests::browser) },
            Step { name: "long tests", from: Full, work: Fixed(rust_tests::long) },
            Step { name: "long tests of the gateway", from: Full, work: Fixed(rust_tests::long_of_gateway) },
            Step { name: "openapi descriptions", from: Full, work: Fixed(openapi::run) },
            Step { name: "a week in browsers", from: Full, work: Fixed(web_tests::week) },
            Step { name: "firefox", from: Full, work: Fixed(web_tests::firefox) },
            Step { name: "cuts between regions", from: Full, work: Fixed(soak::cuts) },
            Step { name: "moves between regions", from: Full, work: Fixed(soak::moves) },
            Step { name: "soak with a planted leak", from: Full, work: Fixed(soak::planted_leak) },
            Step { name: "faults in a cluster", from: Full, work: Fixed(chaos::briefly) },
            Step { name: "package on a fresh system", from: Full, work: Fixed(package::try_out) },
            Step { name: "cluster from its guide", from: Full, work: Fixed(deployments::cluster) },
            Step { name: "helm chart", from: Full, work: Fixed(deployments::chart) },
            Step { name: "upgrade of the latest release", from: Full, work: Fixed(rust_tests::previous_release) },
        ],
        computing: &[
            Step { name: "clippy", from: Quick, work: Fixed(lints::clippy) },
            Step { name: "optimised build", from: Standard, work: Fixed(build::optimised) },
            Step { name: "fixed seeds", from: Standard, work: Scaled(seeds::fixed) },
            Step { name: "seeds of this commit", from: Standard, work: Scaled(seeds::of_commit) },
            Step { name: "same seed, same trace", from: Standard, work: Scaled(seeds::determinism) },
            Step { name: "seeds with encryption", from: Standard, work: Scaled(seeds::encryption) },
            Step { name: "seeds with regions", from: Standard, work: Scaled(seeds::regions) },
            Step { name: "seeds with overload", from: Standard, work: Scaled(seeds::overload) },
            Step { name: "seeds with removals", from: Standard, work: Scaled(seeds::removals) },
            Step { name: "planted bugs", from: Full, work: Fixed(seeds::planted_bugs) },
            Step { name: "tests of many worlds", from: Full, work: Fixed(rust_tests::many_worlds) },
            Step { name: "fuzz", from: Full, work: Fixed(fuzz::briefly) },
            Step { name: "instructions", from: Full, work: Fixed(instructions::check) },
            Step { name: "web client as committed", from: Full, work: Fixed(web::check) },
            Step { name: "sdk for macos and windows", from: Full, work: Fixed(outsiders::other_systems) },
            Step { name: "python package", from: Full, work: Fixed(wheel::test) },
            Step { name: "install from git", from: Full, work: Fixed(outsiders::install_from_git) },
            Step { name: "rust sdk from git", from: Full, work: Fixed(outsiders::sdk_from_git) },
        ],
    },
];

/// Checks that are separate commands and not steps: benchmarks with limits, because a busy machine must not make the tests
/// fail.
pub(crate) const COMMANDS: &[&str] =
    &["figures", "bench gateway", "bench soak", "bench hot-recipient", "bench overload", "bench reconnect"];

fn all_steps() -> impl Iterator<Item = &'static Step> {
    PHASES.iter().flat_map(|phase| phase.waiting.iter().chain(phase.computing))
}

/// Returns the names of all steps. A check compares them with the names in documents.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    all_steps().map(|step| step.name)
}

/// Runs all steps of a tier. Prints the time of each, and at the end a line `N passed, M failed`.
#[allow(clippy::disallowed_methods, reason = "a tool: the whole run is timed")]
pub(crate) fn test(root: &Path, tier: Tier) -> Outcome {
    let start = Instant::now();
    let finished = PHASES.iter().flat_map(|phase| run_phase(phase, root, tier)).collect();
    report::print(finished, start.elapsed())
}

/// Runs the named steps one after the other, for example again after they have failed.
#[allow(clippy::disallowed_methods, reason = "a tool: the whole run is timed")]
pub(crate) fn test_some(root: &Path, tier: Tier, names: &[String]) -> Result<Outcome> {
    let find = |name: &String| {
        all_steps().find(|step| step.name == name).with_context(|| format!("no step is called {name}"))
    };
    let steps = names.iter().map(find).collect::<Result<Vec<_>>>()?;
    let start = Instant::now();
    let finished = steps.into_iter().map(|step| run(step, root, tier)).collect();
    Ok(report::print(finished, start.elapsed()))
}

#[allow(clippy::disallowed_methods, reason = "a tool: two steps run side by side")]
fn run_phase(phase: &Phase, root: &Path, tier: Tier) -> Vec<Finished> {
    let run_all = |steps: &[Step]| -> Vec<Finished> {
        steps.iter().filter(|step| step.from <= tier).map(|step| run(step, root, tier)).collect()
    };
    std::thread::scope(|scope| {
        let computing = scope.spawn(|| {
            if let Err(error) = process::yield_to_others() {
                eprintln!("builds and the simulator run with full priority: {error:#}");
            }
            run_all(phase.computing)
        });
        let mut finished = run_all(phase.waiting);
        finished.extend(computing.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        finished
    })
}

#[allow(clippy::disallowed_methods, reason = "a tool: each step is timed")]
fn run(step: &Step, root: &Path, tier: Tier) -> Finished {
    println!("\n=== {} ===", step.name);
    process::label_lines(step.name);
    let start = Instant::now();
    let result = match step.work {
        Fixed(work) => work(root),
        Scaled(work) => work(root, tier),
    };
    let (outcome, failure) = match (result, process::take_failure()) {
        (Ok(outcome), failure) if outcome.is_failed() => (outcome, failure),
        (Ok(outcome), _) => (outcome, None),
        (Err(error), failure) => {
            eprintln!("{}: error: {error:#}", step.name);
            (Outcome::FAILED, Some(format!("error: {error:#}\n{}", failure.unwrap_or_default())))
        }
    };
    let taken = start.elapsed();
    println!("=== {}: {} in {:.1} s", step.name, report::word(&outcome), taken.as_secs_f64());
    Finished { name: step.name, outcome, taken, processor_time: processor_time::take(), failure }
}
