//! Checks that only few files of a crate import each other in a circle. To understand one file of a circle, one has to
//! read all of them.
//!
//! A file imports the files that define the items it names. A `mod` line or a `pub use` alone imports nothing. The
//! check knows no types, so it does not see in which file a called method is implemented.

mod modules;
mod resolve;
mod tokens;

use std::collections::{BTreeMap, BTreeSet};

use super::finding::Finding;
use super::tree::Tree;
use resolve::Imports;

/// Maximum number of files that may import each other in a circle.
const CYCLE_FILES_MAX: usize = 10;

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let mut findings = Vec::new();
    for root in ["lib.rs", "main.rs"] {
        let folders = tree.files().filter_map(|(path, _)| path.strip_suffix(root));
        for folder in folders.filter(|folder| folder.ends_with("/src/")) {
            let modules = modules::read(tree, folder, root);
            let cycles = cycles(&resolve::imports(&modules));
            for cycle in cycles.iter().filter(|cycle| cycle.len() > CYCLE_FILES_MAX) {
                let message =
                    format!("{} files need each other in a circle: {}", cycle.len(), cycle.join(", "));
                findings.push(Finding::new(folder, 0, message));
            }
        }
    }
    findings
}

/// Returns the groups of files in which each file imports all others, directly or not.
fn cycles<'a>(imports: &Imports<'a>) -> BTreeSet<Vec<&'a str>> {
    let reached: BTreeMap<&str, BTreeSet<&str>> =
        imports.keys().map(|file| (*file, reached_from(file, imports))).collect();
    let needs = |file: &str, other: &str| reached.get(file).is_some_and(|found| found.contains(other));
    let cycle = |file: &&str| -> Vec<&'a str> {
        imports.keys().copied().filter(|other| needs(file, other) && needs(other, file)).collect()
    };
    imports.keys().map(cycle).collect()
}

fn reached_from<'a>(file: &'a str, imports: &Imports<'a>) -> BTreeSet<&'a str> {
    let mut reached = BTreeSet::new();
    let mut next = vec![file];
    while let Some(file) = next.pop() {
        next.extend(imports.get(file).into_iter().flatten().filter(|other| reached.insert(**other)));
    }
    reached
}

#[cfg(test)]
mod tests {
    use super::super::errors;
    use super::*;

    /// Returns the errors for a crate with one circle of files for each of these sizes.
    fn errors_of_circles(sizes: &[usize]) -> Vec<String> {
        let mut root = String::new();
        let mut files = Vec::new();
        for (circle, size) in sizes.iter().enumerate() {
            for number in 0..*size {
                let next = (number + 1) % size;
                let text = format!("use super::part{circle}_{next}::Part as Next;\npub struct Part;\n");
                files.push((format!("crates/a/src/part{circle}_{number}.rs"), text));
                root.push_str(&format!("mod part{circle}_{number};\n"));
            }
        }
        files.push(("crates/a/src/lib.rs".to_owned(), root));
        let files: Vec<(&str, &str)> =
            files.iter().map(|(path, text)| (path.as_str(), text.as_str())).collect();
        errors(check, &files)
    }

    #[test]
    fn large_circle_is_an_error_and_a_small_one_is_not() {
        assert!(errors_of_circles(&[CYCLE_FILES_MAX, CYCLE_FILES_MAX]).is_empty());
        assert_eq!(errors_of_circles(&[CYCLE_FILES_MAX + 1]).len(), 1);
    }

    #[test]
    fn each_large_circle_of_a_crate_is_reported() {
        assert_eq!(errors_of_circles(&[CYCLE_FILES_MAX + 2, 2, CYCLE_FILES_MAX + 1]).len(), 2);
    }
}
