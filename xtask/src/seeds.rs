//! Runs the simulator as a step of the tests. Some seeds are always the same. A full run adds others that depend
//! on the id of the commit: nobody has run them before, and everybody who tests this commit runs the same ones.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use anyhow::{Context, Result};

use crate::outcome::Outcome;
use crate::tier::Tier;
use crate::watchdog::Limit;
use crate::{build, process};

/// Number of simulator seeds that belong to each commit.
const SEEDS: u64 = 1_000;
/// Lowest simulator seed that belongs to a commit. Lower seeds are run at every commit.
const FIRST: u64 = 1_000_000;
/// First seed of the worlds with replies, edits, reactions and deletions.
const CONTENT_FROM: &str = "900000000000000000";
const LIMIT: Limit = Limit::Processor(Duration::from_secs(2_400));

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
pub(crate) fn fixed(root: &Path, tier: Tier) -> Result<Outcome> {
    simulate(root, &["--seeds", tier.choose("200", "1000")])
}

/// Plants each bug in turn. The simulator's checkers have to detect all of them.
pub(crate) fn planted_bugs(root: &Path) -> Result<Outcome> {
    simulate_each(
        root,
        &[
            &["--planted"],
            &["--encryption", "--planted"],
            &["--swarm", "--planted"],
            &["--regions", "--planted"],
            &["--gateways", "--planted"],
            &["--overload", "--planted"],
            &["--removals", "--planted"],
        ],
    )
}

/// Runs some seeds twice. Both runs must have the same trace.
pub(crate) fn determinism(root: &Path, tier: Tier) -> Result<Outcome> {
    simulate_each(
        root,
        &[
            &["--determinism", "--seeds", tier.choose("10", "100")],
            &["--determinism", "--encryption", "--seeds", tier.choose("1", "5")],
            &["--determinism", "--swarm", "--seeds", tier.choose("2", "10")],
        ],
    )
}

/// Runs worlds whose devices encrypt: with an honest server, with regions, with restored regions, and with a hostile server.
pub(crate) fn encryption(root: &Path, tier: Tier) -> Result<Outcome> {
    simulate_each(
        root,
        &[
            &["--encryption", "--seeds", tier.choose("12", "120")],
            &["--encryption", "--from", CONTENT_FROM, "--seeds", tier.choose("4", "40")],
            &["--encryption", "--regions", "--seeds", tier.choose("4", "60")],
            &["--encryption", "--rejoin", "--seeds", tier.choose("6", "100")],
            &["--encryption", "--hostile", "--seeds", tier.choose("4", "40")],
        ],
    )
}

/// Runs the swarm. In the full tier each pair of switches has to act together.
pub(crate) fn swarm(root: &Path, tier: Tier) -> Result<Outcome> {
    let size: &[&str] = tier.choose(&["--seeds", "30"], &["--seeds", "1000", "--all-pairs"]);
    simulate(root, &[&["--swarm"], size].concat())
}

/// Runs worlds with several cells, and worlds with gateways. The full tier also counts the links of 20 regions.
pub(crate) fn regions(root: &Path, tier: Tier) -> Result<Outcome> {
    let runs: [&[&str]; 3] = [
        &["--regions", "--seeds", tier.choose("20", "100")],
        &["--gateways", "--seeds", tier.choose("7", "140")],
        &["--gateways", "--counts", "20"],
    ];
    simulate_each(root, &runs[..tier.choose(2, 3)])
}

/// Runs worlds whose server is overloaded.
pub(crate) fn overload(root: &Path, tier: Tier) -> Result<Outcome> {
    simulate(root, &["--overload", "--seeds", tier.choose("20", "100")])
}

/// Runs worlds with deletions, quiet messages and timers, with one cell and with several.
pub(crate) fn removals(root: &Path, tier: Tier) -> Result<Outcome> {
    simulate_each(
        root,
        &[
            &["--removals", "--seeds", tier.choose("16", "100")],
            &["--removals", "--regions", "--seeds", tier.choose("4", "40")],
        ],
    )
}

/// Runs the simulator once with each list of arguments.
fn simulate_each(root: &Path, runs: &[&[&str]]) -> Result<Outcome> {
    runs.iter().try_fold(Outcome::NOTHING, |all, arguments| Ok(all.and(simulate(root, arguments)?)))
}

fn simulate(root: &Path, arguments: &[&str]) -> Result<Outcome> {
    let mut command = Command::new(simulator_for(root, arguments)?);
    command.current_dir(root).args(arguments);
    process::run_within(command, LIMIT)
}

/// Returns the build of the simulator that these arguments need.
pub(crate) fn simulator_for(root: &Path, arguments: &[impl AsRef<str>]) -> Result<PathBuf> {
    let plants =
        arguments.iter().map(AsRef::as_ref).any(|word| word == "--planted" || word.starts_with("--bug"));
    if plants { build::planting_simulator(root) } else { build::simulator(root) }
}

/// Returns the id of the checked-out commit, or `None` without a git repository.
pub(crate) fn commit(root: &Path) -> Option<String> {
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
