//! Tests of the simulator itself. A few seeds pass, a seed always gives the same trace, and planted bugs are detected.
//! The command `iris-sim` runs many more seeds.

use iris_sim::steady_overload::Overload;
use iris_sim::{CELL_SEEDS_FROM, OVERLOAD_SEEDS_FROM, REMOVAL_SEEDS_FROM, campaign, gateways, run};
use iris_types::planted::{Bug, plant};
use iris_types::shedding::Class;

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
fn seed_with_gateways_passes_and_always_gives_the_same_result() {
    let report = gateways::run(4, None);
    assert!(report.problem.is_none() && report.acknowledged > 20, "{report:?}");
    assert_eq!(gateways::run(4, None), report);
}

#[test]
fn seeds_with_overload_pass() {
    let summary = campaign::seeds(OVERLOAD_SEEDS_FROM + 1, 2, None, 2, false);
    assert_eq!(summary.failures, Vec::new());
    assert!(summary.acked > 0 && summary.counters.shed > 0, "{summary:?}");
}

#[test]
fn seeds_with_removals_pass() {
    let summary = campaign::seeds(REMOVAL_SEEDS_FROM + 1, 2, None, 2, false);
    assert_eq!(summary.failures, Vec::new());
    assert!(summary.acked > 0 && summary.counters.purges > 0, "{summary:?}");
}

#[test]
fn each_rule_of_queues_and_levels_is_needed_under_steady_overload() {
    let reads = Overload { flood: Some((Class::Reads, 6)), has_programs: true };
    let programs = Overload { flood: None, has_programs: true };
    assert_eq!([reads.run(1), programs.run(1)], [Ok(()), Ok(())]);
    for (bug, overload, problem) in [
        (Bug::OwnBulkOvertaken, reads, "has overtaken"),
        (Bug::BulkOvertakes, reads, "has overtaken"),
        (Bug::BulkStarved, reads, "starve"),
        (Bug::ShortQueueIsOverload, reads, "a slow worker"),
        (Bug::BulkShedsSends, programs, "has risen to 5"),
        (Bug::LevelHoldConstant, reads, "has changed 11 times"),
        (Bug::LevelNeverFalls, programs, "is still 3"),
        (Bug::ReadsShedFirst, reads, "Reads is shed"),
    ] {
        plant(Some(bug));
        let result = overload.run(1);
        plant(None);
        assert!(result.as_ref().is_err_and(|found| found.contains(problem)), "{bug:?}: {result:?}");
    }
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
