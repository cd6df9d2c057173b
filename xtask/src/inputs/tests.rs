//! Tests of the selection, on a small repository.

use super::Input::{EndToEnd, NodeTest, Program, TestsOf};
use super::*;

const STEPS: &[(&str, Input<'_>)] = &[
    ("types", TestsOf("crates/types/")),
    ("edge", TestsOf("crates/edge/")),
    ("seeds", Program("testing/sim/")),
    ("backup", EndToEnd("backup")),
    ("web", EndToEnd("web")),
    ("sdk", NodeTest("web/tests/sdk.test.mjs")),
    ("browser", NodeTest("web/tests/app.test.mjs")),
];

/// Returns the steps that a change of this file affects.
fn affected(changed: &str) -> String {
    let manifest =
        |name: &str, rest: &str| format!("[package]\nname = \"{name}\"\nversion.workspace = true\n{rest}");
    let on_types = "[dependencies]\niris-types.workspace = true\n";
    let tree = Tree::of(&[
        (changed, ""),
        (
            "crates/types/Cargo.toml",
            &manifest("iris-types", "[dev-dependencies]\niris-kit.workspace = true\n"),
        ),
        ("crates/types/tests/world/mod.rs", ""),
        ("crates/edge/Cargo.toml", &manifest("iris-edge", on_types)),
        ("crates/edge/tests/a.rs", "#[path = \"../../types/tests/world/mod.rs\"]\n// See docs/limits.md\n"),
        ("crates/iris/Cargo.toml", &manifest("iris", "[dependencies]\niris-edge = { workspace = true }\n")),
        ("crates/iris/tests/backup.rs", "use crate::support::guide::{Guide};"),
        ("crates/iris/tests/support/mod.rs", "pub mod guide;"),
        ("crates/iris/tests/support/guide.rs", "include_str!(\"../../docs/cluster.md\")"),
        ("crates/iris/tests/web.rs", "use crate::support::iris;"),
        ("testing/kit/Cargo.toml", &manifest("iris-kit", "")),
        ("testing/sim/Cargo.toml", &manifest("iris-sim", on_types)),
        ("web/tests/sdk.test.mjs", "codeOf('node.md')"),
        ("web/tests/app.test.mjs", "import './browser.mjs';"),
        ("web/tests/browser.mjs", "import 'playwright-core';"),
    ]);
    let steps = STEPS.iter().filter(|(_, input)| files(&tree, &[*input]).contains(changed));
    steps.map(|(name, _)| *name).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_source_affects_all_that_is_built_from_it() {
    assert_eq!(affected("crates/types/src/lib.rs"), "types edge seeds backup web sdk browser");
    assert_eq!(affected("crates/edge/src/schema.sql"), "edge backup web sdk browser");
    assert_eq!(affected("testing/kit/src/lib.rs"), "types");
}

#[test]
fn a_test_affects_itself_and_those_that_use_it() {
    assert_eq!(affected("crates/types/tests/other.rs"), "types");
    assert_eq!(affected("crates/types/tests/world/server.rs"), "types edge");
    assert_eq!(affected("crates/iris/tests/backup/long.rs"), "backup");
    assert_eq!(affected("crates/iris/tests/support/guide.rs"), "backup web");
    assert_eq!(affected("web/tests/sdk.test.mjs"), "sdk");
}

#[test]
fn a_page_affects_only_the_tests_that_read_it() {
    assert_eq!(affected("README.md"), "");
    assert_eq!(affected("docs/limits.md"), "");
    assert_eq!(affected("docs/cluster.md"), "backup");
    assert_eq!(affected("docs/develop/node.md"), "sdk");
}

#[test]
fn the_web_client_affects_only_the_tests_that_load_it() {
    assert_eq!(affected("web/app/dist/index.html"), "web browser");
    assert_eq!(affected("web/sdk/dist/index.js"), "sdk browser");
}

#[test]
fn data_affect_all_tests_and_unknown_files_everything() {
    assert_eq!(affected("releases/0.1/server/killed.tar.gz"), "types edge backup web sdk browser");
    for unknown in ["Cargo.lock", "new/file", "xtask/src/seeds.rs"] {
        assert_eq!(affected(unknown), "types edge seeds backup web sdk browser");
    }
}
