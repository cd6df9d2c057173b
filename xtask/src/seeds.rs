//! Runs the simulator as a step of the tests. Half of the seeds are always the same. The others depend on the id of the
//! commit: nobody has run them before, and everybody who tests this commit runs the same ones.

use std::path::Path;
use std::process::Command;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::{Context, Result};

use crate::outcome::Outcome;
use crate::{build, process};

/// Number of simulator seeds that belong to each commit.
const SEEDS: u64 = 1_000;
/// Lowest simulator seed that belongs to a commit. Lower seeds are run at every commit.
const FIRST: u64 = 1_000_000;
const LIMIT: Duration = Duration::from_secs(1_200);

/// Runs the seeds that belong to the checked-out commit.
pub(crate) fn of_commit(root: &Path) -> Result<Outcome> {
    let from = match commit(root) {
        Some(commit) => {
            println!("the seeds of commit {commit}");
            first_seed(&commit)?
        }
        #[allow(clippy::disallowed_methods, reason = "any seed will do, and it is printed")]
        None => {
            println!("no git repository here: seeds by the clock");
            FIRST + SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs() * SEEDS
        }
    };
    println!("base seed {from}");
    simulate(root, &["--from", &from.to_string(), "--seeds", &SEEDS.to_string()])
}

/// Runs the seeds that are the same for every commit.
pub(crate) fn fixed(root: &Path) -> Result<Outcome> {
    simulate(root, &["--seeds", "1000"])
}

/// Plants each bug in turn. The simulator's checkers have to detect all of them.
pub(crate) fn planted_bugs(root: &Path) -> Result<Outcome> {
    simulate(root, &["--planted"])
}

/// Runs some seeds twice. Both runs must have the same trace.
pub(crate) fn determinism(root: &Path) -> Result<Outcome> {
    simulate(root, &["--determinism"])
}

/// Runs worlds whose devices encrypt: with an honest and with a hostile server, with planted bugs, and twice.
pub(crate) fn encryption(root: &Path) -> Result<Outcome> {
    let runs: [&[&str]; 4] = [
        &["--seeds", "120"],
        &["--regions", "--seeds", "60"],
        &["--hostile", "--seeds", "40"],
        &["--determinism", "--seeds", "5"],
    ];
    for arguments in runs {
        let outcome = simulate(root, &[&["--encryption"], arguments].concat())?;
        if outcome.is_failed() {
            return Ok(outcome);
        }
    }
    simulate(root, &["--encryption", "--planted"])
}

/// Runs worlds with several cells: as they are, and with planted bugs.
pub(crate) fn regions(root: &Path) -> Result<Outcome> {
    let outcome = simulate(root, &["--regions", "--seeds", "100"])?;
    if outcome.is_failed() { Ok(outcome) } else { simulate(root, &["--regions", "--planted"]) }
}

fn simulate(root: &Path, arguments: &[&str]) -> Result<Outcome> {
    let mut command = Command::new(build::simulator(root)?);
    command.current_dir(root).args(arguments);
    process::run(command, LIMIT)
}

/// Returns the id of the checked-out commit, or `None` without a git repository.
fn commit(root: &Path) -> Option<String> {
    let output = Command::new("git").current_dir(root).args(["rev-parse", "HEAD"]).output().ok()?;
    let id = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| id.trim().to_owned())
}

/// Returns the first seed that belongs to a commit. It is computed from the first 32 bits of the commit's id.
fn first_seed(commit: &str) -> Result<u64> {
    let bits = commit.get(..8).and_then(|digits| u32::from_str_radix(digits, 16).ok());
    let bits = bits.with_context(|| format!("{commit} is no id of a commit"))?;
    Ok(FIRST + u64::from(bits) * SEEDS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commits_have_seeds_of_their_own() -> Result<()> {
        assert_eq!(first_seed("00000000ff")?, FIRST);
        assert_eq!(first_seed("00000001ff")?, FIRST + SEEDS);
        assert!(first_seed("ffffffff00")? > FIRST && first_seed("").is_err() && first_seed("HEAD").is_err());
        Ok(())
    }
}
