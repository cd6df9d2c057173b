//! The parts of the command `iris-sim` for the swarm. Each prints its results, and returns `true` if it has passed.

use super::campaign::{BUGS, Campaign};
use super::run;

/// Runs the seeds of a campaign. With `shrinks`, the command for a failing seed has only the switches that the failure needs.
#[must_use]
pub fn seeds(campaign: &Campaign, shrinks: bool, needs_all_pairs: bool) -> bool {
    let summary = campaign.run(|seed, report| {
        let Some((check, text)) = report.problems.first() else { return }; // A seed that fails has a problem.
        let switches = if shrinks { campaign.shrink(seed, *check) } else { campaign.switches_of(seed) };
        let bug = campaign.bug.map(|bug| format!(" --bug {bug:?}")).unwrap_or_default();
        println!(
            "seed {seed}: {check:?}: {text}\n  replay: cargo xtask sim --swarm --replay {seed}{bug} --switches {switches}"
        );
    });
    let missed = campaign.missed_pairs(&summary);
    println!("{}\n{} pairs of switches have not acted together", summary.totals, missed.len());
    for (one, other) in missed.iter().filter(|_| needs_all_pairs) {
        println!("  {one} and {other}");
    }
    println!("{} seeds failed", summary.totals.failed);
    summary.totals.failed == 0 && (missed.is_empty() || !needs_all_pairs)
}

/// Runs one seed, and prints its last `lines_max` events.
#[must_use]
pub fn replay(campaign: &Campaign, seed: u64, lines_max: usize) -> bool {
    let report = run(seed, &campaign.switches_of(seed), campaign.bug, lines_max);
    print!("{report}");
    report.problems.is_empty()
}

/// Plants each bug in turn, and checks that one of the first `seeds_max` seeds finds it.
#[must_use]
pub fn planted(campaign: Campaign, seeds_max: u64) -> bool {
    let campaign = Campaign { seeds: 1..seeds_max + 1, ..campaign };
    let missed = BUGS.iter().filter(|(bug, check, needed)| {
        let caught = campaign.catch(*bug, *check, needed);
        match &caught {
            Some((seed, problem)) => println!("{bug:?}: caught by seed {seed}: {check:?}: {problem}"),
            None => println!("{bug:?}: NOT caught within {seeds_max} seeds"),
        }
        caught.is_none()
    });
    missed.count() == 0
}

/// Runs each seed twice, and compares the traces.
#[must_use]
pub fn determinism(campaign: &Campaign) -> bool {
    let trace = |seed, lines_max| run(seed, &campaign.switches_of(seed), None, lines_max).trace;
    let different = Vec::from_iter(campaign.seeds.clone().filter(|seed| trace(*seed, 0) != trace(*seed, 9)));
    println!("seeds whose two runs differ: {different:?}");
    different.is_empty()
}
