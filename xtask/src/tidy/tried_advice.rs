//! Checks that each piece of advice of `iris doctor` names the tests that follow it.
//!
//! The pieces are variants of enums. The doc comment of each has to name at least one test as `path::test_name`.

use super::finding::Finding;
use super::requirements::missing;
use super::tree::Tree;

/// Files with the first line of an enum whose variants are advice.
const ENUMS: [(&str, &str); 2] = [
    ("crates/server/src/doctor/advice.rs", "pub(crate) enum Advice {"),
    ("crates/store-postgres/src/check.rs", "pub enum Problem {"),
];

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    ENUMS.iter().flat_map(|(path, opening)| check_enum(tree, path, opening)).collect()
}

fn check_enum(tree: &Tree, path: &str, opening: &str) -> Vec<Finding> {
    let mut lines = (1..).zip(tree.text(path).unwrap_or_default().lines());
    if !lines.any(|(_, line)| line == opening) {
        return vec![Finding::new(path, 0, format!("has no `{opening}`"))];
    }
    let (mut findings, mut has_test) = (Vec::new(), false);
    for (number, line) in lines.take_while(|(_, line)| *line != "}") {
        if let Some(comment) = line.strip_prefix("    ///") {
            for test in comment.split('`').skip(1).step_by(2).filter(|span| span.contains(".rs::")) {
                has_test = true;
                findings.extend(missing(tree, test).map(|message| Finding::new(path, number, message)));
            }
        } else if line.strip_prefix("    ").is_some_and(|text| text.starts_with(char::is_uppercase))
            && !std::mem::take(&mut has_test)
        {
            findings.push(Finding::new(path, number, "this advice names no test that follows it"));
        }
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    #[test]
    fn advice_without_an_existing_test_is_found() {
        let [(advice, opening), (problems, _)] = ENUMS;
        let text = format!(
            "{opening}\n    /// Tried in `a.rs::works`.\n    Tried,\n    Untried {{ a: u8 }},\n    \
             /// Tried in `a.rs::gone`.\n    Stale,\n}}\n    Other\n"
        );
        assert_eq!(
            errors(check, &[(advice, &text), ("a.rs", "#[test]\nfn works() {}\n")]),
            [
                format!("{advice}:4: this advice names no test that follows it"),
                format!("{advice}:5: a.rs has no test gone"),
                format!("{problems}:0: has no `pub enum Problem {{`"),
            ]
        );
    }
}
