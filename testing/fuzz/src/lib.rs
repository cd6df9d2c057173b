//! Fuzz targets for every decoder, and for whole connections with their frames and timers.
//!
//! A target is a function that gets bytes and panics if a property does not hold. libFuzzer searches for such bytes: it
//! changes inputs and keeps those that reach new branches of the code. `cargo xtask fuzz` starts `main.rs` once for
//! each target. This crate is not part of the product.
//!
//! - [`targets::ALL`]: the list of targets. A new decoder needs a line there, a file, and a folder in `testing/fuzz/corpus/`.
//! - [`memory`]: measures the memory that a target allocates for one input.

pub mod memory;
pub mod targets;

/// Maximum number of bytes that a fuzz target may allocate for one input.
const ALLOCATED_BYTES_MAX: usize = 64 << 20;

/// A fuzz target: a decoder or state machine, with checks of its results.
pub struct Target {
    /// Name of the target. Its folder in `testing/fuzz/corpus/` has the same name.
    pub name: &'static str,
    /// Tests one input. Panics if a property that must always hold does not.
    pub run: fn(&[u8]),
    /// Returns valid inputs, with which the fuzzer begins in addition to the corpus.
    pub seeds: fn() -> Vec<Vec<u8>>,
}

impl Target {
    /// Tests one input. Panics if a property does not hold, or if the target allocates too much memory.
    pub fn check(&self, input: &[u8]) {
        let ((), bytes) = memory::allocated_by(|| (self.run)(input));
        assert!(bytes <= ALLOCATED_BYTES_MAX, "allocated {bytes} bytes for {} of input", input.len());
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::panic::catch_unwind;
    use std::path::Path;

    use super::*;

    #[test]
    fn every_target_passes_its_seeds_and_its_corpus() -> std::io::Result<()> {
        for target in targets::ALL {
            let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("corpus").join(target.name);
            let kept =
                fs::read_dir(folder)?.map(|file| fs::read(file?.path())).collect::<Result<Vec<_>, _>>()?;
            for input in (target.seeds)().iter().chain(&kept) {
                assert!(catch_unwind(|| target.check(input)).is_ok(), "{}: {input:02x?}", target.name);
            }
        }
        Ok(())
    }

    #[test]
    #[should_panic(expected = "allocated")]
    fn allocation_beyond_the_bound_is_a_failure() {
        let run = |_: &[u8]| drop(Vec::<u8>::with_capacity(ALLOCATED_BYTES_MAX + 1));
        Target { name: "greedy", run, seeds: Vec::new }.check(&[]);
    }
}
