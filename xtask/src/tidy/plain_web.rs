//! Checks that only `iris dev` creates the permission to serve the web client without TLS.

use super::finding::Finding;
use super::tree::{Tree, code, rust_lines};

/// The only constructor of the permission.
const CONSTRUCTOR: &str = "PlainWeb::on_loopback";
/// The file of `iris dev`.
const ALLOWED_IN: &str = "crates/iris/src/commands/dev.rs";

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let mut findings = Vec::new();
    let others = tree.ending(".rs").filter(|(path, _)| path.starts_with("crates/") && *path != ALLOWED_IN);
    for (path, text) in others {
        for line in rust_lines(path, text) {
            if code(line.text).contains(CONSTRUCTOR) {
                findings.push(Finding::new(path, line.number, "only `iris dev` may serve without TLS"));
            }
        }
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    #[test]
    fn constructor_is_found_outside_iris_dev() {
        let found = |path| errors(check, &[(path, "let plain = PlainWeb::on_loopback(80);")]).len();
        assert_eq!(found("crates/iris/src/commands/serve.rs"), 1);
        assert_eq!(found(ALLOWED_IN), 0);
    }
}
