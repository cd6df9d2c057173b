//! Hashes of the files from which the committed SDK and web client are built.
//!
//! `cargo xtask web` stores them, and `cargo xtask tidy` compares them. So a forgotten build is found without building
//! WebAssembly. `cargo xtask test --full` builds everything and compares the bytes, which also covers pictures and the
//! versions of Rust libraries.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use anyhow::Result;
use sha2::{Digest, Sha256};

use crate::tidy::{Tree, is_test_file};

pub(crate) const FILE: &str = "web/built-from.txt";

/// Files and folders, each of which gets a line in [`FILE`].
const INPUTS: &[&str] = &[
    "crates/client-base/src/",
    "crates/client-core/src/",
    "crates/client-keys/src/",
    "crates/client-timeline/src/",
    "crates/client-json/src/",
    "crates/client-export/src/",
    "crates/client-web/src/",
    "crates/e2ee/src/",
    "crates/media/src/",
    "crates/protocol/src/",
    "crates/types/src/",
    "rust-toolchain.toml",
    "web/app/locales/",
    "web/app/public/",
    "web/app/src/",
    "web/app/worker/",
    "web/bindgen/",
    "web/build.mjs",
    "web/catalogues.mjs",
    "web/emoji.mjs",
    "web/reorder.mjs",
    "web/package-lock.json",
    "web/sdk/src/",
    "web/sdk/tsconfig.json",
];
/// Number of bytes of each hash that are kept. They guard against forgetting, not against an attacker.
const HASH_BYTES: usize = 8;

/// Stores the hashes of the files as they are now.
pub(crate) fn record(root: &Path) -> Result<()> {
    Ok(fs::write(root.join(FILE), hashes(&Tree::read(root)?))?)
}

/// Returns a line for each input, with its hash and its path.
pub(crate) fn hashes(tree: &Tree) -> String {
    let mut lines = String::new();
    for input in INPUTS {
        let mut hash = Sha256::new();
        for (path, text) in tree.files().filter(|(path, _)| path.starts_with(input) && !is_test_file(path)) {
            hash.update(format!("{path} {}\n{text}", text.len()));
        }
        for byte in hash.finalize().iter().take(HASH_BYTES) {
            let _ = write!(lines, "{byte:02x}");
        }
        let _ = writeln!(lines, " {input}");
    }
    lines
}
