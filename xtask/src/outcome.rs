//! Result of a step.

use std::process::ExitCode;

/// Result of a step: the number of its passed and failed tests, or the reason for which it was skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Ran {
        passed: u64,
        failed: u64,
    },
    /// The step was skipped because something is missing. The text is the command that installs it.
    Skipped(String),
}

impl Outcome {
    /// Result without any test, to which others are added.
    pub(crate) const NOTHING: Self = Self::Ran { passed: 0, failed: 0 };
    pub(crate) const PASSED: Self = Self::Ran { passed: 1, failed: 0 };
    pub(crate) const FAILED: Self = Self::Ran { passed: 0, failed: 1 };

    pub(crate) fn exit_code(&self) -> ExitCode {
        match self {
            Self::Ran { failed: 0, .. } => ExitCode::SUCCESS,
            Self::Ran { .. } => ExitCode::from(1),
            Self::Skipped(missing) => {
                eprintln!("Something is missing. This needs:\n{missing}");
                ExitCode::from(2)
            }
        }
    }

    /// Turns the failure of an installation into a skip, which names what is `missing`.
    pub(crate) fn or_skipped(self, missing: String) -> Self {
        if self.is_failed() { Self::Skipped(missing) } else { self }
    }

    pub(crate) const fn is_passed(&self) -> bool {
        matches!(self, Self::Ran { failed: 0, .. })
    }

    pub(crate) const fn is_failed(&self) -> bool {
        matches!(self, Self::Ran { failed: 1.., .. })
    }

    /// Combines the results of two steps. If one has failed, the result is a failure. Otherwise, if one was skipped,
    /// the result is skipped.
    pub(crate) fn and(self, other: Self) -> Self {
        match (self, other) {
            (Self::Ran { passed, failed }, Self::Ran { passed: p, failed: f }) => {
                Self::Ran { passed: passed + p, failed: failed + f }
            }
            (failure @ Self::Ran { failed: 1.., .. }, _) | (_, failure @ Self::Ran { failed: 1.., .. }) => {
                failure
            }
            (skipped @ Self::Skipped(_), _) | (_, skipped @ Self::Skipped(_)) => skipped,
        }
    }
}

/// Returns the number of passed and failed tests in the output of a test program. It understands three programs:
///
/// - `cargo test`: `test result: ok. 12 passed; 0 failed; 1 ignored; ...`
/// - `node --test`: `# pass 12` and `# fail 0`
/// - nextest: `Summary [ 12.3s] 14 tests run: 12 passed (1 slow), 1 failed, 1 timed out, 3 skipped`
pub(crate) fn counted(output: &str) -> (u64, u64) {
    output.lines().filter_map(counted_line).fold((0, 0), |sum, line| (sum.0 + line.0, sum.1 + line.1))
}

fn counted_line(line: &str) -> Option<(u64, u64)> {
    let node = |word| line.strip_prefix(word).and_then(|count| count.parse().ok());
    if let Some(passed) = node("# pass ") {
        return Some((passed, 0));
    }
    if let Some(failed) = node("# fail ").or_else(|| node("# cancelled ")) {
        return Some((0, failed));
    }
    if line.trim_start().starts_with("Summary [") {
        let (_, counts) = line.split_once(" run: ")?;
        let count = |word| {
            let named = |part: &str| number(part.split(" (").next()?, word);
            counts.split(", ").find_map(named).unwrap_or(0)
        };
        return Some((count("passed"), count("failed") + count("timed out")));
    }
    let (_, counts) = line.strip_prefix("test result: ")?.split_once(". ")?;
    let mut parts = counts.split("; ");
    Some((number(parts.next()?, "passed")?, number(parts.next()?, "failed")?))
}

fn number(part: &str, word: &str) -> Option<u64> {
    part.strip_suffix(word)?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_are_summed_over_test_binaries() {
        let output = "running 3 tests\ntest result: ok. 3 passed; 0 failed; 0 ignored; 0 measured\n\
                      noise 9 passed; 9 failed\ntest result: FAILED. 1 passed; 2 failed; 0 ignored\n";
        assert_eq!(counted(output), (4, 2));
    }

    #[test]
    fn counts_of_node_are_taken() {
        let output = "ok 1 - a\n# tests 3\n# pass 2\n# fail 1\n# cancelled 1\n# skipped 0\n";
        assert_eq!(counted(output), (2, 2));
    }

    #[test]
    fn counts_of_nextest_are_taken() {
        let output = "     Summary [   5.091s] 14/15 tests run: 11 passed (1 slow, 1 leaky), 2 failed, 1 timed out, 3 skipped\n";
        assert_eq!(counted(output), (11, 3));
        assert_eq!(counted("     Summary [   0.011s] 2 tests run: 2 passed, 0 skipped"), (2, 0));
    }

    #[test]
    fn a_failure_outweighs_a_skip_and_a_skip_a_pass() {
        let skipped = || Outcome::Skipped("strace".to_owned());
        assert_eq!(skipped().and(Outcome::FAILED), Outcome::FAILED);
        assert_eq!(Outcome::PASSED.and(skipped()), skipped());
        assert_eq!(Outcome::PASSED.and(Outcome::FAILED), Outcome::Ran { passed: 1, failed: 1 });
    }
}
