//! The end of the test command's output: failures, a table of the steps, and the number of tests.

use std::time::Duration;

use crate::outcome::Outcome;

/// A step that has run.
pub(crate) struct Finished {
    pub(crate) name: &'static str,
    pub(crate) outcome: Outcome,
    pub(crate) taken: Duration,
    pub(crate) processor_time: Duration,
    /// The error, or the failed command with the end of its output. `None` if the step has not failed in either way.
    pub(crate) failure: Option<String>,
}

/// Prints the report of a run that has taken `taken`, and returns its result.
pub(crate) fn print(steps: Vec<Finished>, taken: Duration) -> Outcome {
    print_failures(&steps);
    print_table(&steps, taken);
    total(steps.into_iter().map(|step| step.outcome))
}

/// Describes a result in a few words.
pub(crate) fn word(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Ran { passed: 0, failed: 0 } => "passed before".to_owned(),
        Outcome::Ran { passed, failed: 0 } => format!("{passed} ok"),
        Outcome::Ran { passed, failed } => format!("{passed} ok, {failed} FAILED"),
        Outcome::Skipped(missing) => format!("SKIPPED, needs: {missing}"),
    }
}

/// Repeats why steps have failed, because thousands of lines from other steps may have followed.
fn print_failures(report: &[Finished]) {
    for step in report {
        if let Some(failure) = &step.failure {
            println!("\n=== {} failed ===\n{failure}", step.name);
        }
    }
}

fn print_table(report: &[Finished], all: Duration) {
    println!("\n{:<30} {:>8} {:>12}  result", "step", "seconds", "CPU seconds");
    for step in report {
        let taken = step.taken.as_secs_f64();
        let used = step.processor_time.as_secs_f64();
        println!("{:<30} {taken:>8.1} {used:>12.1}  {}", step.name, word(&step.outcome));
    }
    let used: Duration = report.iter().map(|step| step.processor_time).sum();
    println!("\n{:.1} minutes, {:.1} CPU minutes", all.as_secs_f64() / 60.0, used.as_secs_f64() / 60.0);
}

/// Combines the results of all steps, and prints the number of passed and failed tests. A skipped step does not change
/// these numbers, but the result is then not a pass.
fn total(outcomes: impl Iterator<Item = Outcome>) -> Outcome {
    let (mut passed, mut failed, mut sum) = (0, 0, Outcome::Ran { passed: 0, failed: 0 });
    for outcome in outcomes {
        if let Outcome::Ran { passed: p, failed: f } = outcome {
            passed += p;
            failed += f;
        }
        sum = sum.and(outcome);
    }
    println!("\n{passed} passed, {failed} failed");
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skip_among_passes_is_a_skip_and_failure_anywhere_fails() {
        let skipped = || Outcome::Skipped("x".to_owned());
        assert_eq!(total([Outcome::PASSED, skipped(), Outcome::PASSED].into_iter()), skipped());
        assert!(matches!(total([skipped(), Outcome::FAILED].into_iter()), Outcome::Ran { failed: 1, .. }));
    }
}
