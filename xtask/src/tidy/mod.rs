//! Checks of structure and style over the text of the repository. They take seconds, and compile nothing.
//!
//! Each check has a file, whose tests contain examples that fail. [`CHECKS`] lists all checks.

mod banned_words;
mod crate_edges;
mod doc_comments;
mod early_exits;
mod exceptions;
mod file_shape;
mod finding;
mod import_cycles;
mod layers;
mod limits;
mod links;
mod named_files;
mod plain_web;
mod planted_feature;
mod pure_crates;
mod python_lock;
mod queues_and_sleeps;
mod requirements;
mod secrets;
mod test_modules;
mod tree;
mod tried_advice;
mod web_client;
mod worker_context;

use std::path::Path;

use anyhow::Result;

use crate::outcome::Outcome;
use finding::Finding;
pub(crate) use tree::{Tree, is_test_file};

type Check = fn(&Tree) -> Vec<Finding>;

/// All checks with their names.
const CHECKS: &[(&str, Check)] = &[
    ("crate edges are those drawn", crate_edges::check),
    ("few files need each other in a circle", import_cycles::check),
    ("planted bugs stay in the simulator", planted_feature::check),
    ("only iris dev serves without TLS", plain_web::check),
    ("bounds are in limits.rs", limits::check),
    ("files and functions are small, crates say what they are", file_shape::check),
    ("doc comments state what things are", doc_comments::check),
    ("pure crates stay pure", pure_crates::check),
    ("exceptions give a reason", exceptions::check),
    ("early exits give a reason", early_exits::check),
    ("queues are bounded, tests do not sleep", queues_and_sleeps::check),
    ("a request has one name in every layer", layers::check),
    ("the worker's context has its methods in one file", worker_context::check),
    ("links lead somewhere", links::check),
    ("files named in documents exist", named_files::check),
    ("each requirement names a test", requirements::check),
    ("each advice of the doctor names a test", tried_advice::check),
    ("each test file is part of a program", test_modules::check),
    ("the committed web client is built from these sources", web_client::check),
    ("the Python package has the versions of the workspace", python_lock::check),
    ("no banned words", banned_words::check),
    ("no keys, tokens or machine paths", secrets::check),
];

/// Runs all checks on the repository and prints the violations.
pub(crate) fn run(root: &Path) -> Result<Outcome> {
    let tree = Tree::read(root)?;
    let (mut passed, mut failed) = (0, 0);
    for (name, check) in CHECKS {
        let findings = check(&tree);
        let errors = findings.iter().filter(|finding| !finding.is_warning).count();
        println!("{} {name}", if errors == 0 { "ok  " } else { "FAIL" });
        findings.iter().for_each(print);
        if errors == 0 { passed += 1 } else { failed += 1 }
    }
    Ok(Outcome::Ran { passed, failed })
}

fn print(finding: &Finding) {
    let kind = if finding.is_warning { "warning: " } else { "" };
    println!("     {}:{}: {kind}{}", finding.path, finding.line, finding.message);
}

/// Returns the errors that a check finds in the given files. For the tests of the checks.
#[cfg(test)]
fn errors(check: Check, files: &[(&str, &str)]) -> Vec<String> {
    let findings = check(&Tree::of(files));
    findings
        .iter()
        .filter(|finding| !finding.is_warning)
        .map(|finding| format!("{}:{}: {}", finding.path, finding.line, finding.message))
        .collect()
}
