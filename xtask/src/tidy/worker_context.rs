//! Checks that only one file gives methods to the worker's `Context`.
//!
//! Nearly every function of the worker receives the context. A method of it can be called without an import, so neither
//! a reader nor the check for cycles would see that one file depends on the file that defines the method.

use super::finding::Finding;
use super::tree::{Tree, code, rust_lines};

const FOLDER: &str = "crates/worker/src/";
const DEFINED_IN: &str = "crates/worker/src/context.rs";
const MESSAGE: &str = "`impl Context` outside context.rs: write a method of one of its parts, or a function";

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let files = tree.ending(".rs").filter(|(path, _)| path.starts_with(FOLDER) && *path != DEFINED_IN);
    let mut findings = Vec::new();
    for (path, text) in files {
        for line in rust_lines(path, text).filter(|line| implements_context(line.text)) {
            findings.push(Finding::new(path, line.number, MESSAGE));
        }
    }
    findings
}

/// Returns `true` if the line opens a block with methods of `Context`: its own, or those of a trait.
fn implements_context(line: &str) -> bool {
    let Some((head, _)) = code(line).split_once('{') else { return false };
    let name = head.trim_end().rsplit([' ', ':']).next();
    head.trim_start().starts_with("impl") && name == Some("Context")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    const OTHER: &str = "crates/worker/src/answers.rs";

    #[test]
    fn methods_in_another_file_of_the_worker_are_found() {
        for text in ["impl Context {", "impl crate::context::Context {", "impl Answers for Context {}"] {
            assert_eq!(errors(check, &[(OTHER, text)]), [format!("{OTHER}:1: {MESSAGE}")]);
        }
    }

    #[test]
    fn its_own_file_other_types_and_other_crates_pass() {
        let files = [
            (DEFINED_IN, "impl Context {"),
            (OTHER, "// impl Context {\nimpl CallContext {\nfn new() -> Context {"),
            ("crates/edge/src/tls.rs", "impl Context {"),
        ];
        assert_eq!(errors(check, &files), [""; 0]);
    }
}
