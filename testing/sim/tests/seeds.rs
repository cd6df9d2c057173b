//! Tests of the simulator itself. A few seeds pass, a seed always gives the same trace, and planted bugs are detected.
//! The command `iris-sim` runs many more seeds.

use iris_sim::{CELL_SEEDS_FROM, campaign, run};
use iris_types::planted::Bug;

#[test]
fn seeds_without_planted_bugs_pass() {
    let summary = campaign::seeds(1, 4, None, 2, false);
    assert_eq!(summary.failures, Vec::new());
    assert!(summary.acked > 100 && summary.counters.flushes > 0, "{summary:?}");
}

#[test]
fn seeds_with_several_cells_pass() {
    let summary = campaign::seeds(CELL_SEEDS_FROM + 1, 4, None, 2, false);
    assert_eq!(summary.failures, Vec::new());
    assert!(summary.counters.queued > 20, "{summary:?}");
}

#[test]
fn seed_always_gives_the_same_trace() {
    assert_eq!(campaign::nondeterministic(5, 2), Vec::<u64>::new());
    assert_ne!(run(5, None, 0).trace, run(6, None, 0).trace);
}

#[test]
fn planted_bug_is_found() {
    for bug in [Bug::AckBeforeCommit, Bug::ClientAcksBeforeStore] {
        let caught = campaign::catch(bug, 5, 1);
        assert!(caught.is_some(), "{bug:?} was not found");
    }
}

#[test]
fn worker_restarts_after_a_defect_unnoticed() {
    let summary = campaign::seeds(1, 12, Some(Bug::ImpossibleState), 2, false);
    assert_eq!(summary.failures, Vec::new());
    assert!(summary.counters.restarts > 0, "{summary:?}");
    assert!(campaign::catch(Bug::DefectIgnored, 12, 2).is_some(), "a skipped defect is found");
}

#[test]
fn every_planted_bug_is_found_by_its_name() {
    for bug in campaign::BUGS.iter().chain(campaign::SURVIVED) {
        assert_eq!(campaign::bug_named(&format!("{bug:?}")), Some(*bug));
    }
    assert_eq!(campaign::bug_named("NoSuchBug"), None);
}
