//! Checks that each file beside the `main.rs` of a test program is one of its modules. Cargo would ignore any other file
//! without a word, and its tests would never run.

use super::finding::Finding;
use super::tree::Tree;

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let files =
        tree.ending(".rs").filter(|(path, _)| path.contains("/tests/") && !path.ends_with("/main.rs"));
    files
        .filter(|(path, _)| is_left_out(tree, path) == Some(true))
        .map(|(path, _)| Finding::new(path, 0, "is not declared with `mod` in the `main.rs` of its tests"))
        .collect()
}

/// Returns `true` if a file is neither a module of the `main.rs` beside it nor a program that the manifest names. `None`
/// if there is no such `main.rs`.
fn is_left_out(tree: &Tree, path: &str) -> Option<bool> {
    let module = path.strip_suffix("/mod.rs").or_else(|| path.strip_suffix(".rs"))?;
    let (folder, name) = module.rsplit_once('/')?;
    let main = tree.text(&format!("{folder}/main.rs"))?;
    let (package, _) = path.split_once("/tests/")?;
    let manifest = tree.text(&format!("{package}/Cargo.toml")).unwrap_or_default();
    Some(!main.contains(&format!("mod {name};")) && !manifest.contains(&format!("name = \"{name}\"")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    #[test]
    fn file_that_no_program_contains_is_found() {
        let found = errors(
            check,
            &[
                ("crates/a/Cargo.toml", "[[test]]\nname = \"apart\"\n"),
                ("crates/a/tests/main.rs", "mod declared;\nmod support;\n"),
                ("crates/a/tests/declared.rs", ""),
                ("crates/a/tests/support/mod.rs", ""),
                ("crates/a/tests/apart.rs", ""),
                ("crates/a/tests/forgotten.rs", ""),
                ("crates/b/tests/found_by_cargo.rs", ""),
            ],
        );
        assert_eq!(
            found,
            ["crates/a/tests/forgotten.rs:0: is not declared with `mod` in the `main.rs` of its tests"]
        );
    }
}
