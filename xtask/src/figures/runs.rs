//! Runs the benchmarks of a measurement in alternating order. Their reports stay in a folder that is named after the build.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use sha2::{Digest, Sha256};

use super::figure::Round;
use super::table::Measurement;
use crate::{build, process, soak};

/// The word in a command that stands for the binary of the last release.
const PREVIOUS: &str = "PREVIOUS";
/// The beginning of a word in a command that names a plot.
pub(super) const PLOTS: &str = "PLOTS/";

pub(super) struct Runs<'a> {
    root: &'a Path,
    iris: PathBuf,
    scenarios: PathBuf,
    folder: PathBuf,
}

impl<'a> Runs<'a> {
    /// Builds the programs, and opens the folder of their reports. It gets copies of them, which no later build replaces.
    pub(super) fn open(root: &'a Path) -> Result<Self> {
        let built = build::shipped_program(root, "iris")?;
        let folder = process::target_directory(root).join("figures").join(short_hash(&fs::read(&built)?));
        fs::create_dir_all(&folder)?;
        let iris = copy_program(&built, &folder.join("iris"))?;
        let scenarios =
            copy_program(&built.with_file_name("iris-scenarios"), &folder.join("iris-scenarios"))?;
        Ok(Self { root, iris, scenarios, folder })
    }

    /// Returns the plots that the runs of a measurement draw.
    pub(super) fn plots(&self, measurement: &Measurement) -> impl Iterator<Item = PathBuf> {
        let words = measurement.runs.iter().flat_map(|(_, command)| command.split(' '));
        words.filter_map(|word| Some(self.folder.join(word.strip_prefix(PLOTS)?)))
    }

    /// Returns the reports of all rounds. Every second round takes the runs in reverse, so that a machine that slows down favours
    /// none. A round that was interrupted is taken again as a whole, because its runs are compared with each other.
    pub(super) fn take(&self, measurement: &Measurement, restart: bool) -> Result<Vec<Round>> {
        let commands = short_hash(format!("{:?}", measurement.runs).as_bytes());
        let mut rounds = Vec::new();
        for number in 1..=measurement.rounds {
            let file =
                |label| self.folder.join(format!("{}-{commands}-{number}-{label}.json", measurement.name));
            let done = file("done");
            if restart || !done.exists() {
                let _ = fs::remove_file(&done); // It need not exist.
                let mut runs = measurement.runs.to_vec();
                if number.is_multiple_of(2) {
                    runs.reverse();
                }
                for (label, command) in runs {
                    println!("=== {}, round {number} of {}: {command}", measurement.name, measurement.rounds);
                    self.run(command, &file(label))?;
                }
                fs::write(done, "{}")?;
            }
            let report = |(label, _): &(&'static str, &str)| {
                Ok((*label, serde_json::from_slice(&fs::read(file(label))?)?))
            };
            rounds.push(measurement.runs.iter().map(report).collect::<Result<Round>>()?);
        }
        Ok(rounds)
    }

    /// Runs `cargo xtask bench` with the arguments in `line`.
    fn run(&self, line: &str, report: &Path) -> Result<()> {
        let scenario = line.split(' ').next().context("a run without a command")?;
        let is_own = soak::SCENARIOS.contains(&scenario);
        let mut command = Command::new(if is_own { &self.scenarios } else { &self.iris });
        command.current_dir(self.root).args((!is_own).then_some("bench"));
        for word in line.split(' ') {
            match word.strip_prefix(PLOTS) {
                Some(name) => command.arg(self.folder.join(name)),
                None if word == PREVIOUS => command.arg(build::shipped_release(self.root)?),
                None => command.arg(word),
            };
        }
        let _ = fs::remove_file(report); // It need not exist.
        let status = command.arg("--json").arg(report).status()?;
        let text =
            fs::read(report).with_context(|| format!("`{line}` has ended without a report ({status})"))?;
        // A benchmark also fails for a bound of its own, which the figures judge. A broken promise ends everything.
        let values: serde_json::Value = serde_json::from_slice(&text)?;
        for promise in ["lost", "duplicated", "reordered", "unanswered", "violations"] {
            ensure!(values[promise].as_u64().unwrap_or(0) == 0, "`{line}`: {promise} is {}", values[promise]);
        }
        Ok(())
    }
}

/// Copies a program by way of another name, because a file cannot be written while it runs. Returns `to`.
fn copy_program(from: &Path, to: &Path) -> Result<PathBuf> {
    let unfinished = to.with_extension("unfinished");
    fs::copy(from, &unfinished)?;
    fs::rename(unfinished, to)?;
    Ok(to.to_owned())
}

fn short_hash(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().take(4).map(|byte| format!("{byte:02x}")).collect()
}
