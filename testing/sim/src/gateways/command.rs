//! The parts of the command `iris-sim` for these worlds. Each prints its results, and returns `true` if it has passed.

use std::ops::Range;

use iris_types::planted::Bug;

use super::counts::{REGIONS_OF_50, measure};
use super::seed::{BUGS, catch, run};
use super::world::Shape;

/// People in each cell of a counted deployment. With fewer, chance alone makes one cell much busier than the mean.
const PEOPLE_OF_CELL: usize = 60;

/// Runs seeds with faults.
#[must_use]
pub fn seeds(seeds: Range<u64>, bug: Option<Bug>) -> bool {
    let mut failed = 0;
    let mut acknowledged = 0;
    let mut revocation_ms_max = 0;
    for seed in seeds {
        let report = run(seed, bug);
        acknowledged += report.acknowledged;
        revocation_ms_max = report.revocation_ms_max.max(revocation_ms_max);
        if let Some(problem) = report.problem {
            failed += 1;
            println!("seed {seed}: {problem}\n  faults: {}", report.faults.join(", "));
        }
    }
    println!(
        "{acknowledged} acknowledged sends; the slowest revocation took {revocation_ms_max} ms\n{failed} seeds failed"
    );
    failed == 0
}

/// Plants each bug in turn, and checks that one of the first `seeds_max` seeds finds it.
#[must_use]
pub fn planted(seeds_max: u64) -> bool {
    let missed = BUGS.iter().filter(|(bug, expected)| {
        let caught = catch(*bug, expected, seeds_max);
        match &caught {
            Some((seed, problem)) => println!("{bug:?}: caught by seed {seed}: {problem}"),
            None => println!("{bug:?}: NOT caught within {seeds_max} seeds"),
        }
        caught.is_none()
    });
    missed.count() == 0
}

/// Compares 2 regions of 50 nodes with this number of `regions`.
///
/// # Errors
/// The problem that has ended a run.
pub fn counts(regions: u16) -> Result<bool, String> {
    let small = measure(REGIONS_OF_50, PEOPLE_OF_CELL)?;
    println!("{small}");
    let large = measure(Shape { regions, ..REGIONS_OF_50 }, PEOPLE_OF_CELL)?;
    let exceeded = large.exceeded(&small);
    println!("{large}\nexceeded bounds: {exceeded:?}");
    Ok(exceeded.is_empty())
}
