//! Checks that `cargo xtask web` has run since the sources of the SDK and the web client last changed.

use super::finding::Finding;
use super::tree::Tree;
use crate::web_inputs::{self, FILE};

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let stored = tree.text(FILE).unwrap_or_default();
    let current = web_inputs::hashes(tree);
    let changed = current.lines().filter(|line| !stored.lines().any(|stored| stored == *line));
    changed
        .filter_map(|line| line.split_once(' '))
        .map(|(_, input)| Finding::new(FILE, 0, format!("{input} has changed: run `cargo xtask web`")))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    #[test]
    fn changed_source_is_found_and_changed_test_is_not() {
        let source = ("crates/types/src/a.rs", "one");
        let stored = web_inputs::hashes(&Tree::of(&[source]));
        assert_eq!(errors(check, &[(FILE, &stored), source, ("crates/types/src/tests.rs", "new")]), [""; 0]);
        assert_eq!(
            errors(check, &[(FILE, &stored), (source.0, "two")]),
            [format!("{FILE}:0: crates/types/src/ has changed: run `cargo xtask web`")]
        );
    }
}
