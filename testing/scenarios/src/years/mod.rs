//! `cargo xtask years`: the real binary lives through years of an operator's actions and accidents, and a ledger judges it.
//!
//! - [`plan`] has the steps, [`draw`] chooses them by a seed, and [`mod@run`] takes them: [`actions`] and [`accidents`].
//! - [`ledger`] knows what has to exist and what has to be gone, except for an [`allowance`]. [`judge`] looks for a [`fault`].
//! - [`world`] holds the [`site`] with each [`server`] and [`bucket`], the [`backups`], and the [`people`] with each [`device`].
//! - [`clock`] moves the time of each [`process`].
//! - [`many_files`] is a benchmark on the same parts.

mod accidents;
mod actions;
mod allowance;
mod backups;
mod bucket;
mod clock;
mod device;
mod draw;
mod fault;
mod files;
mod judge;
mod ledger;
pub(crate) mod many_files;
mod organisation;
mod people;
mod plan;
mod process;
mod quiet;
mod run;
mod server;
mod site;
mod small_disk;
mod world;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use iris_bench::clock::{Stopwatch, wall};
use iris_stdio::print_line;

use plan::Plan;
use run::Runner;

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// The first seed [default: a new one]
    #[arg(long)]
    seed: Option<u64>,
    /// Number of seeds
    #[arg(long, default_value_t = 1)]
    seeds: u64,
    /// Number of steps of each seed
    #[arg(long, default_value_t = 100)]
    steps: usize,
    /// Draw no steps of these kinds
    #[arg(long, value_delimiter = ',')]
    without: Vec<draw::Kind>,
    /// Run these saved plans instead of seeds
    #[arg(long, num_args = 1.., value_name = "FILE", conflicts_with_all = ["seed", "seeds", "steps", "without"])]
    plan: Vec<PathBuf>,
    /// After a failure, leave out the steps that its last fault does not need. This repeats the run many times
    #[arg(long)]
    shorten: bool,
    /// Print each step, and the sentences of the manual that have excused a message
    #[arg(long)]
    verbose: bool,
    /// Test this binary instead of the one that is built
    #[arg(long)]
    pub(crate) iris: Option<PathBuf>,
    /// Binary of the release from which a plan upgrades [default: the latest release]
    #[arg(long)]
    previous: Option<PathBuf>,
}

pub(crate) fn run(options: &Options, iris: &Path) -> Result<()> {
    let runner = Runner {
        iris: std::path::absolute(iris)?,
        previous: options.previous.as_ref().map(std::path::absolute).transpose()?,
        prints_steps: options.verbose,
    };
    let mut failures = 0;
    for file in &options.plan {
        print_line!("{}", file.display());
        failures += usize::from(!passes(&runner, Plan::read(file)?, options)?);
    }
    if options.plan.is_empty() {
        let first = options.seed.unwrap_or(wall().0);
        for seed in (0..options.seeds).map(|number| first.wrapping_add(number)) {
            print_line!("seed {seed}");
            failures +=
                usize::from(!passes(&runner, draw::plan(seed, options.steps, &options.without), options)?);
        }
    }
    ensure!(failures == 0, "failed runs: {failures}");
    Ok(())
}

/// Runs a plan, and prints the result. Keeps the folder of a failed run, with the plan up to its last fault.
fn passes(runner: &Runner, mut plan: Plan, options: &Options) -> Result<bool> {
    let stopwatch = Stopwatch::start();
    let outcome = runner.run(&plan)?;
    print_line!("  {} days and {} messages in {:.0} s", outcome.days, outcome.messages, stopwatch.seconds());
    for allowance in outcome.allowances.iter().filter(|_| options.verbose) {
        let (page, sentence) = allowance.source();
        print_line!("  allowed by docs/operate/{page}: {sentence}");
    }
    for (step, fault) in &outcome.faults {
        print_line!("  FAULT at step {step}: {fault}");
    }
    let Some((step, fault)) = outcome.faults.last() else { return Ok(true) };
    // Without its upgrade, the plan would begin on another binary.
    let upgrades_later = plan.steps.split_off(*step).contains(&plan::Step::Upgrade);
    plan.steps.extend(upgrades_later.then_some(plan::Step::Upgrade));
    let file = outcome.folder.keep().join("plan.jsonl");
    fs::write(&file, plan.to_text()?)?;
    print_line!("  the logs are beside the plan: cargo xtask years --plan {}", file.display());
    if options.shorten {
        let has_fault =
            |plan: &Plan| Ok(runner.run(plan)?.faults.iter().any(|(_, other)| other.kind == fault.kind));
        let short = plan.shorten(has_fault)?;
        let file = file.with_file_name("short.jsonl");
        fs::write(&file, short.to_text()?)?;
        print_line!("  {} steps are enough: cargo xtask years --plan {}", short.steps.len(), file.display());
    }
    Ok(false)
}
