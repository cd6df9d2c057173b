//! `cargo xtask figures`: measures the requirements that have a figure, judges each, and writes the table of the page on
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
    /// Take all measurements, which takes hours, and write their table and plots into docs/reference/.
    #[arg(long)]
    all: bool,
    /// Do not resume: measure again what was measured with this build.
    #[arg(long)]
    restart: bool,
}

pub(crate) fn run(root: &Path, arguments: &Arguments) -> Result<Outcome> {
    let measurements = selected(arguments)?;
    let runs = Runs::open(root)?;
    let mut results = Vec::new();
    let mut machine = serde_json::Value::Null;
    for measurement in measurements {
        let rounds = runs.take(measurement, arguments.restart)?;
        machine =
            rounds.first().and_then(|round| round.values().next()).context("no report")?["machine"].clone();
        for figure in measurement.figures {
            results.push(figure.judge(measurement.name, &rounds)?);
        }
    }
    let table = page::table(&results);
    println!("{table}");
    if arguments.all {
        page::write(root, &table, &machine, runs.plots())?;
    }
    let outcomes =
        results.iter().map(|result| if result.passes() { Outcome::PASSED } else { Outcome::FAILED });
    Ok(outcomes.fold(Outcome::Ran { passed: 0, failed: 0 }, Outcome::and))
}

fn selected(arguments: &Arguments) -> Result<Vec<&'static Measurement>> {
    if arguments.names.is_empty() {
        return Ok(MEASUREMENTS.iter().filter(|it| arguments.all || it.is_short).collect());
    }
    let named = |name: &String| {
        MEASUREMENTS.iter().find(|it| it.name == name).with_context(|| {
            let known: Vec<&str> = MEASUREMENTS.iter().map(|it| it.name).collect();
            format!("no measurement is named `{name}`: there are {}", known.join(", "))
        })
    };
    arguments.names.iter().map(named).collect()
}
