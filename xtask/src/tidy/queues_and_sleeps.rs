//! Checks that all queues of the product are bounded, and that tests wait for events instead of sleeping.

use super::finding::Finding;
use super::tree::{Tree, code, rust_lines};

/// Calls that create a queue without a limit.
const UNBOUNDED: &[&str] =
    &["unbounded_channel", "mpsc::channel()", "mpsc::channel::<", "unbounded()", "unbounded::<"];
const SLEEPS: &[&str] = &["thread::sleep", "time::sleep"];
/// Comment that allows a sleep. It is on the same line or above it, and says that the code waits for another process
/// with a time limit.
const POLL: &str = "// poll";

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let ours = tree.ending(".rs").filter(|(path, _)| !path.starts_with("xtask/"));
    ours.flat_map(|(path, text)| judge(path, text)).collect()
}

fn judge(path: &str, text: &str) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut above = "";
    for line in rust_lines(path, text) {
        let code = code(line.text);
        if let Some(queue) = UNBOUNDED.iter().find(|queue| !line.is_test && is_unbounded(code, queue)) {
            findings.push(Finding::new(
                path,
                line.number,
                format!("`{queue}` makes a queue without a bound"),
            ));
        }
        let is_poll = line.text.contains(POLL) || above.contains(POLL);
        if line.is_test && !is_poll && SLEEPS.iter().any(|sleep| code.contains(sleep)) {
            findings.push(Finding::new(
                path,
                line.number,
                "a test sleeps: wait for the event, with a deadline",
            ));
        }
        above = line.text;
    }
    findings
}

/// Returns `true` if the call creates a queue without a limit. `mpsc::channel::<T>(bound)` of tokio has one.
fn is_unbounded(code: &str, queue: &str) -> bool {
    code.contains(queue) && (queue != "mpsc::channel::<" || code.contains(">()"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    #[test]
    fn unbounded_queues_are_found() {
        let found = |text| errors(check, &[("crates/core-runtime/src/a.rs", text)]).len();
        assert_eq!(found("let (a, b) = mpsc::channel();"), 1);
        assert_eq!(found("let (a, b) = mpsc::channel::<u8>();"), 1);
        assert_eq!(found("let (a, b) = mpsc::unbounded_channel();"), 1);
        assert_eq!(found("let (a, b) = mpsc::channel::<u8>(8);"), 0);
        assert_eq!(found("let (a, b) = mpsc::sync_channel(8);"), 0);
    }

    #[test]
    fn sleeping_tests_are_found() {
        let found = |text| errors(check, &[("crates/core-runtime/tests/a.rs", text)]).len();
        assert_eq!(found("std::thread::sleep(second);"), 1);
        assert_eq!(found("// poll: another process writes the file\nstd::thread::sleep(second);"), 0);
        assert_eq!(
            errors(check, &[("crates/core-runtime/src/a.rs", "std::thread::sleep(second);")]),
            [""; 0]
        );
    }
}
