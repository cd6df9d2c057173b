//! Checks that pure crates use no clock, no random numbers, no threads, no input or output, and no hash maps with a
//! random order.
//!
//! `clippy.toml` forbids the calls. This check also forbids their names, and libraries that use them. This ensures that
//! the simulator always produces the same trace for the same seed.

use super::finding::Finding;
use super::tree::{Tree, code, is_test_file, rust_lines};

/// The pure crates, which get bytes, time and random numbers as arguments.
pub(super) const PURE: &[&str] = &[
    "crates/types",
    "crates/server-limits",
    "crates/protocol",
    "crates/http",
    "crates/tables",
    "crates/vnode",
    "crates/worker",
    "crates/client-base",
    "crates/client-core",
    "crates/client-keys",
    "crates/client-timeline",
    "crates/client-json",
    "crates/client-export",
    "crates/link",
    "crates/e2ee",
    "crates/media",
    "testing/checkers",
];
/// Names that must not occur in the pure crates, except in tests.
const NAMES: &[&str] = &[
    "std::fs",
    "std::net",
    "std::process",
    "std::env",
    "std::thread",
    "std::io::std",
    "println!",
    "eprintln!",
    "Instant::now",
    "SystemTime",
    "RandomState",
    "tokio::",
    "rustix::",
    "disallowed_methods",
    "disallowed_types",
];
/// Libraries that the pure crates may use.
const LIBRARIES: &[&str] = &[
    "base64",
    "bytes",
    "thiserror",
    "crc32c",
    "foldhash",
    "fastrand",
    "emojis",
    "encoding_rs",
    "percent-encoding",
    "httpdate",
    "lz4_flex",
    "flate2",
    "rawzip",
    "sha1",
    "sha2",
    "uuid",
    "serde",
    "serde_json",
    "zeroize",
    "minicbor",
    "unicode-normalization",
    "aead-stream",
    "chacha20",
    "chacha20poly1305",
    "curve25519-dalek",
    "ed25519-dalek",
    "hkdf",
    "hmac",
    "hpke",
    "mls-rs",
    "mls-rs-core",
];

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    PURE.iter().flat_map(|name| sources(tree, name).into_iter().chain(libraries(tree, name))).collect()
}

fn sources(tree: &Tree, name: &str) -> Vec<Finding> {
    let folder = format!("{name}/src/");
    let files = tree.ending(".rs").filter(|(path, _)| path.starts_with(&folder) && !is_test_file(path));
    files.flat_map(|(path, text)| impurities(path, text)).collect()
}

fn impurities(path: &str, text: &str) -> Vec<Finding> {
    let has_fixed_hasher = text.contains("FixedState") || text.contains("BuildHasherDefault");
    let mut findings = Vec::new();
    for line in rust_lines(path, text).filter(|line| !line.is_test) {
        let code = code(line.text);
        if let Some(banned) = NAMES.iter().find(|banned| code.contains(*banned)) {
            findings.push(Finding::new(path, line.number, format!("a pure crate names `{banned}`")));
        }
        let imports_hashing =
            code.contains("std::collections") && (code.contains("HashMap") || code.contains("HashSet"));
        if imports_hashing && !has_fixed_hasher {
            findings.push(Finding::new(
                path,
                line.number,
                "a pure crate hashes with a random state: fix the hasher",
            ));
        }
    }
    findings
}

fn libraries(tree: &Tree, name: &str) -> Vec<Finding> {
    let path = format!("{name}/Cargo.toml");
    let manifest: toml::Table = tree.text(&path).and_then(|text| text.parse().ok()).unwrap_or_default();
    let dependencies = manifest.get("dependencies").and_then(toml::Value::as_table);
    dependencies
        .into_iter()
        .flat_map(|table| table.keys())
        .filter(|library| !library.starts_with("iris-") && !LIBRARIES.contains(&library.as_str()))
        .map(|library| Finding::new(&path, 0, format!("a pure crate depends on {library}")))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    fn found(text: &str) -> usize {
        errors(check, &[("crates/vnode/src/a.rs", text)]).len()
    }

    #[test]
    fn clocks_files_and_random_hashing_are_found_outside_tests() {
        assert_eq!(found("use std::time::Duration;\n// not std::fs\n"), 0);
        assert_eq!(found("use std::fs;"), 1);
        assert_eq!(found("let now = Instant::now();"), 1);
        assert_eq!(found("#[allow(clippy::disallowed_methods)]"), 1);
        assert_eq!(found("use std::collections::HashMap;"), 1);
        assert_eq!(found("use std::collections::HashMap;\nuse foldhash::fast::FixedState;"), 0);
        assert_eq!(found("#[cfg(test)]\nmod tests {\n    use std::env;\n}"), 0);
        assert_eq!(errors(check, &[("crates/edge/src/a.rs", "use std::fs;")]), [""; 0]);
    }

    #[test]
    fn a_library_that_reaches_the_world_is_found() {
        let manifest = "[dependencies]\nbytes.workspace = true\ntokio.workspace = true\n[dev-dependencies]\ntempfile = \"3\"\n";
        assert_eq!(
            errors(check, &[("crates/worker/Cargo.toml", manifest)]),
            ["crates/worker/Cargo.toml:0: a pure crate depends on tokio"]
        );
    }
}
