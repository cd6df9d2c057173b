//! Runs one target under libFuzzer. `cargo xtask fuzz` starts it with the arguments for libFuzzer.
//!
//! The environment variable `FUZZ_TARGET` names the target. Its valid inputs are first written to the folder in
//! `FUZZ_SEEDS`, from which libFuzzer reads them.

#![no_main]

use std::path::Path;
use std::sync::LazyLock;
use std::{env, fs};

use iris_fuzz::{Target, targets};

/// A target that fails for inputs that begin with `needle`. It tests the fuzzer itself: if libFuzzer sees which
/// branches an input reaches, it finds one letter after the other. Otherwise it would have to guess all six at once.
const HAYSTACK: Target = Target { name: "haystack", run: find_needle, seeds: Vec::new };

static TARGET: LazyLock<&Target> = LazyLock::new(|| {
    let name = env::var("FUZZ_TARGET").unwrap_or_default();
    let mut all = targets::ALL.iter().chain([&HAYSTACK]);
    all.find(|target| target.name == name).unwrap_or_else(|| panic!("no target is called {name:?}"))
});

libfuzzer_sys::fuzz_target!(init: write_seeds(), |input: &[u8]| TARGET.check(input));

fn find_needle(input: &[u8]) {
    let has = |place: usize| std::hint::black_box(input.get(place) == b"needle".get(place));
    // Each letter needs a branch of its own: libFuzzer counts four to seven rounds of a loop as the same.
    let is_found = has(0) && has(1) && has(2) && has(3) && has(4) && has(5);
    assert!(!is_found, "the input begins with the word");
}

fn write_seeds() {
    let Some(folder) = env::var_os("FUZZ_SEEDS") else { return };
    for (number, seed) in (TARGET.seeds)().iter().enumerate() {
        let path = Path::new(&folder).join(format!("seed-{number}"));
        fs::write(&path, seed).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    }
}
