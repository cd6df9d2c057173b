//! Checks that each early exit without a value has a comment with its reason.
//!
//! `let Some(user) = … else { return };` silently ignores that something is missing, and a reader cannot know if this
//! is right. A comment on the statement or above it has to say why it can happen. If it cannot happen, the code has to
//! report a defect instead.

use super::finding::Finding;
use super::tree::{Tree, rust_lines};

/// Folders in which early exits are checked.
const CHECKED: &[&str] = &[
    "crates/admin/",
    "crates/client-commands/",
    "crates/client-base/",
    "crates/client-core/",
    "crates/client-keys/",
    "crates/client-timeline/",
    "crates/client-json/",
    "crates/client-export/",
    "crates/client-web/",
    "crates/client/",
    "crates/link/",
    "crates/core-runtime/",
    "crates/e2ee/",
    "crates/edge/",
    "crates/gateway/",
    "crates/http/",
    "crates/http-api/",
    "crates/http-client/",
    "crates/iris/",
    "crates/link-tls/",
    "crates/protocol/",
    "crates/server/",
    "crates/store-local/",
    "crates/store/",
    "crates/tables/",
    "crates/terminal/",
    "crates/vnode/",
    "crates/web-push/",
    "crates/worker/",
    "testing/checkers/",
    "testing/sim/",
];
const EXITS: &[&str] = &["return", "return false", "return Ok(())", "continue", "break"];
/// Maximum number of lines between a `let` and its `else`.
const STATEMENT_LINES_MAX: usize = 10;

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let checked =
        tree.ending(".rs").filter(|(path, _)| CHECKED.iter().any(|folder| path.starts_with(folder)));
    checked.flat_map(|(path, text)| silent_exits(path, text)).collect()
}

fn silent_exits(path: &str, text: &str) -> Vec<Finding> {
    let lines: Vec<&str> =
        rust_lines(path, text).take_while(|line| !line.is_test).map(|line| line.text).collect();
    let silent = (0..lines.len()).filter(|at| is_silent_exit(&lines, *at));
    silent.map(|at| Finding::new(path, at + 1, "an early exit without a reason in a comment")).collect()
}

/// Returns `true` if this line contains the `else` of a `let`, the exit has no value, and no comment explains it.
fn is_silent_exit(lines: &[&str], at: usize) -> bool {
    let Some((_, exit)) = lines[at].split_once("else {") else { return false };
    let exit = if exit.trim().is_empty() { lines.get(at + 1).copied().unwrap_or_default() } else { exit };
    let exit = exit.split("//").next().unwrap_or_default().trim_matches([' ', ';', '}']);
    let earliest = at.saturating_sub(STATEMENT_LINES_MAX);
    let start = (earliest..=at).rev().find(|line| lines[*line].trim_start().starts_with("let "));
    let Some(start) = start.filter(|_| EXITS.contains(&exit)) else { return false };
    let pattern = lines[start..=at].concat();
    let pattern = pattern.split(" = ").next().unwrap_or_default();
    // A pattern that names one kind of records or events needs no comment, because it already says which ones are
    // wanted.
    let selects = exit == "continue" && !pattern.contains("Some(") && !pattern.contains("Ok(");
    let has_comment =
        lines[start.saturating_sub(1)..(at + 2).min(lines.len())].iter().any(|line| line.contains("//"));
    !selects && !has_comment
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    fn found(line: &str) -> usize {
        errors(check, &[("testing/sim/src/a.rs", line)]).len()
    }

    #[test]
    fn exit_without_a_reason_is_found() {
        assert_eq!(found("let Some(a) = b else { return };"), 1);
        assert_eq!(found("let Ok(a) = b\n    .c()\nelse {\n    continue;\n};"), 1);
        assert_eq!(found("let State::Open(a) = b else { return false };"), 1);
        assert_eq!(errors(check, &[("web/a.rs", "let Some(a) = b else { return };")]), [""; 0]);
    }

    #[test]
    fn exit_with_a_reason_a_value_or_a_selection_is_permitted() {
        assert_eq!(found("// It is gone.\nlet Some(a) = b else { return };"), 0);
        assert_eq!(found("let Some(a) = b else { return }; // it is gone"), 0);
        assert_eq!(found("// It is gone.\nlet Some(a) = b\n    .c()\nelse {\n    return;\n};"), 0);
        assert_eq!(found("let Some(a) = b else { return None };"), 0);
        assert_eq!(found("let Fact::Sent(a) = b else { continue };"), 0);
        assert_eq!(found("#[cfg(test)]\nmod tests {\n    let Some(a) = b else { return };"), 0);
    }
}
