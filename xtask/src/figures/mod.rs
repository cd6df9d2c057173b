//! `cargo xtask figures`: measures the requirements that have a figure, judges each, and writes the tables of the page on
//! performance.
//!
//! - [`table`]: the measurements, and the figures with their bounds. A new figure is a line there.
//! - [`runs`]: runs the benchmarks, and keeps their reports, so that the command resumes.
//! - [`figure`]: computes a figure from the reports.
//! - [`page`]: puts the figures into the page.

mod figure;
mod page;
mod runs;
mod table;

use std::path::Path;

use anyhow::{Context, Result};

use self::runs::Runs;
use self::table::{MEASUREMENTS, Measurement};
use crate::outcome::Outcome;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Take only these measurements, like `cluster workers`. Without any, the short ones are taken.
    #[arg(conflicts_with = "all")]
    names: Vec<String>,
    /// Take all measurements, which takes hours. Implies --write.
    #[arg(long)]
    all: bool,
    /// With --all, leave these measurements out, like `soak,full-store`. The page keeps their figures.
    #[arg(long, requires = "all", value_delimiter = ',', value_name = "NAMES")]
    except: Vec<String>,
    /// Write the figures and plots of each measurement into docs/reference/ as soon as it ends.
    #[arg(long)]
    write: bool,
    /// Do not resume: measure again what was measured with this build.
    #[arg(long)]
    restart: bool,
}

pub(crate) fn run(root: &Path, arguments: &Arguments) -> Result<Outcome> {
    let measurements = selected(arguments)?;
    let runs = Runs::open(root)?;
    let mut results = Vec::new();
    for measurement in measurements {
        let rounds = runs.take(measurement, arguments.restart)?;
        let judged = measurement.figures.iter().map(|figure| figure.judge(measurement.name, &rounds));
        let judged = judged.collect::<Result<Vec<_>>>()?;
        if arguments.all || arguments.write {
            let report = rounds.first().and_then(|round| round.values().next()).context("no report")?;
            page::write(root, measurement, &judged, &report["machine"], runs.plots(measurement))?;
        }
        results.extend(judged);
    }
    println!("{}", page::table(&results));
    let outcomes =
        results.iter().map(|result| if result.passes() { Outcome::PASSED } else { Outcome::FAILED });
    Ok(outcomes.fold(Outcome::Ran { passed: 0, failed: 0 }, Outcome::and))
}

fn selected(arguments: &Arguments) -> Result<Vec<&'static Measurement>> {
    let named = |name: &String| {
        MEASUREMENTS.iter().find(|it| it.name == name).with_context(|| {
            let known: Vec<&str> = MEASUREMENTS.iter().map(|it| it.name).collect();
            format!("no measurement is named `{name}`: there are {}", known.join(", "))
        })
    };
    if !arguments.names.is_empty() {
        return arguments.names.iter().map(named).collect();
    }
    let left_out = arguments.except.iter().map(|name| Ok(named(name)?.name)).collect::<Result<Vec<_>>>()?;
    let is_wanted = |it: &&Measurement| (arguments.all || it.is_short) && !left_out.contains(&it.name);
    Ok(MEASUREMENTS.iter().filter(is_wanted).collect())
}
