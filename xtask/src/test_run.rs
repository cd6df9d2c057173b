//! The command `cargo xtask test`, which runs [`steps`].
#![allow(clippy::disallowed_methods, reason = "a tool: steps are timed, and two run side by side")]

use std::path::Path;
use std::time::Instant;

use anyhow::{Context, Result};

use crate::outcome::Outcome;
use crate::record::{Record, Selection};
use crate::report::{self, Finished};
use crate::steps::{self, PHASES, Phase, Step, Work};
use crate::tier::Tier;
use crate::{build, prerequisites, process, processor_time};

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Run only the checks, and the Rust tests that do not start the binary.
    #[arg(long, conflicts_with = "full")]
    quick: bool,
    /// Run everything, as before a release. It resumes: what has passed with the same files is left out. Some steps need root.
    #[arg(long)]
    full: bool,
    /// Run only what has not passed with the files as they are now.
    #[arg(long, conflicts_with = "restart")]
    changed: bool,
    /// With --full: do not resume.
    #[arg(long, requires = "full")]
    restart: bool,
    /// Run only this step, or several, also if they have passed. Their names are in the table at the end of the output.
    #[arg(long)]
    step: Vec<String>,
}

impl Arguments {
    fn tier(&self) -> Tier {
        match (self.quick, self.full) {
            (true, _) => Tier::Quick,
            (_, true) => Tier::Full,
            _ => Tier::Standard,
        }
    }

    fn selection(&self) -> Selection {
        let resumes = self.full && !self.restart && self.step.is_empty();
        if self.changed || resumes { Selection::Changed } else { Selection::All }
    }
}

/// Runs the steps of a tier, or the named ones. Prints the time of each, and at the end a line `N passed, M failed`.
pub(crate) fn run(root: &Path, arguments: &Arguments) -> Result<Outcome> {
    let start = Instant::now();
    let find = |name: &String| {
        steps::all().find(|step| step.name == name).with_context(|| format!("no step is called {name}"))
    };
    let named = arguments.step.iter().map(find).collect::<Result<Vec<_>>>()?;
    let tier = arguments.tier();
    if let skipped @ Outcome::Skipped(_) = prerequisites::install(root, tier)? {
        return Ok(skipped);
    }
    let record = Record::open(root, process::target_directory(root).join("passed"), arguments.selection())?;
    let run = Run { root, tier, record };
    let finished =
        if named.is_empty() { run.phases() } else { named.into_iter().map(|step| run.step(step)).collect() };
    Ok(report::print(finished, start.elapsed()))
}

struct Run<'a> {
    root: &'a Path,
    tier: Tier,
    record: Record,
}

impl Run<'_> {
    fn phases(&self) -> Vec<Finished> {
        let mut finished = Vec::new();
        for phase in PHASES {
            finished.extend(self.phase(phase));
            // Each later step would only repeat the compiler's errors.
            if !build::is_product_built() {
                break;
            }
        }
        finished
    }

    fn phase(&self, phase: &Phase) -> Vec<Finished> {
        let run_all = |steps: &[Step]| -> Vec<Finished> {
            steps.iter().filter(|step| step.from <= self.tier).map(|step| self.step(step)).collect()
        };
        std::thread::scope(|scope| {
            let beside = scope.spawn(|| {
                if phase.has_real_clocks
                    && let Err(error) = process::yield_to_others()
                {
                    eprintln!("the simulator runs with full priority: {error:#}");
                }
                run_all(phase.beside)
            });
            let mut finished = run_all(phase.main);
            finished.extend(beside.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
            finished
        })
    }

    fn step(&self, step: &Step) -> Finished {
        println!("\n=== {} ===", step.name);
        process::label_lines(step.name);
        let start = Instant::now();
        let (outcome, failure) = match (self.work(step), process::take_failure()) {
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

    fn work(&self, step: &Step) -> Result<Outcome> {
        let Self { root, tier, record } = self;
        match step.work {
            Work::Always(work) => work(root, *tier),
            Work::Fixed(work, inputs) => record.run(step.name, inputs, || work(root)),
            Work::Scaled(work, inputs) => {
                record.run(&format!("{} {tier:?}", step.name), inputs, || work(root, *tier))
            }
            Work::InParts(work) => work(root, *tier, record),
        }
    }
}
