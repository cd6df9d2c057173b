//! Budgets of instructions for one message in the worker and in the edge. Unlike times, these counts do not depend on the
//! load of the machine.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::outcome::Outcome;
use crate::{build, process};

/// An example that sends messages through one part of the server. Its last arguments are the number of messages, and the
/// number in one turn.
struct Example {
    name: &'static str,
    /// Patterns of functions. Entering or leaving one switches the counting on or off.
    toggles: &'static [&'static str],
}

/// The greatest number of instructions that a message may take.
struct Budget {
    example: Example,
    /// Arguments of the example before the numbers.
    arguments: &'static [&'static str],
    per_turn: u64,
    instructions_max: u64,
}

const WORKER: Example = Example { name: "message_cost", toggles: &["*message_cost*measured*"] };
const EDGE: Example =
    Example { name: "edge_message_cost", toggles: &["*EventLoop*::turn", "*FakeCore*::submit"] };

/// Each budget is at most 5 % above its count on x86-64, which `docs/reference/performance.md` has. Lower it after a gain.
const BUDGETS: &[Budget] = &[
    Budget { example: WORKER, arguments: &["direct"], per_turn: 32, instructions_max: 17_400 },
    Budget { example: WORKER, arguments: &["direct"], per_turn: 1, instructions_max: 23_900 },
    Budget { example: WORKER, arguments: &["group"], per_turn: 32, instructions_max: 29_400 },
    Budget { example: WORKER, arguments: &["group"], per_turn: 1, instructions_max: 35_100 },
    Budget { example: EDGE, arguments: &[], per_turn: 32, instructions_max: 6_250 },
    Budget { example: EDGE, arguments: &[], per_turn: 1, instructions_max: 17_000 },
];

const MESSAGES: u64 = 1_024;
const LIMIT: Duration = Duration::from_secs(300);

/// Counts the instructions for each budget, and fails if one is exceeded.
pub(crate) fn check(root: &Path) -> Result<Outcome> {
    if !cfg!(target_arch = "x86_64") {
        println!("there are budgets only for x86-64");
        return Ok(Outcome::NOTHING);
    }
    BUDGETS.iter().try_fold(Outcome::NOTHING, |all, budget| Ok(all.and(budget.check(root)?)))
}

impl Budget {
    fn check(&self, root: &Path) -> Result<Outcome> {
        // A run without messages has the cost of the start, such as the handshakes.
        let start = self.count(root, 0)?;
        let counted = self.count(root, MESSAGES)?.saturating_sub(start) / MESSAGES;
        let name = [&[self.example.name], self.arguments].concat().join(" ");
        // A pattern that matches no function would pass every budget.
        ensure!(
            counted > 0,
            "nothing is counted in {name}: has a function of {:?} another name?",
            self.example.toggles
        );
        let is_kept = counted <= self.instructions_max;
        let word = if is_kept { "ok  " } else { "FAIL" };
        let Self { per_turn, instructions_max, .. } = self;
        println!("{word} {name}, {per_turn} in a turn: {counted} instructions, at most {instructions_max}");
        Ok(if is_kept { Outcome::PASSED } else { Outcome::FAILED })
    }

    /// Runs the example under callgrind, and returns the number of instructions.
    fn count(&self, root: &Path, messages: u64) -> Result<u64> {
        let program = build::counted_example(root, self.example.name)?;
        let profile =
            program.with_extension(format!("{}{}.callgrind", self.arguments.concat(), self.per_turn));
        let mut command = Command::new("valgrind");
        command.args(["--quiet", "--tool=callgrind", "--collect-atstart=no"]);
        command.arg(format!("--callgrind-out-file={}", profile.display()));
        command.args(self.example.toggles.iter().map(|pattern| format!("--toggle-collect={pattern}")));
        command.arg(program).args(self.arguments).args([messages.to_string(), self.per_turn.to_string()]);
        ensure!(!process::run(command, LIMIT)?.is_failed(), "{} has failed", self.example.name);
        total(&fs::read_to_string(&profile)?).with_context(|| format!("{} has no total", profile.display()))
    }
}

/// Returns the number of instructions in a profile of callgrind.
fn total(profile: &str) -> Option<u64> {
    profile.lines().find_map(|line| line.strip_prefix("totals:"))?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn total_is_read_from_the_end_of_a_profile() {
        assert_eq!(total("events: Ir\nsummary: 0\nfn=(1) turn\n12 40\n\ntotals: 40\n"), Some(40));
        assert_eq!(total("events: Ir\n"), None);
    }
}
