//! The three sizes of the test command.

/// Size of a run of `cargo xtask test`. Each contains everything of the one before.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tier {
    /// `--quick`: the checks, and the Rust tests that do not start the binary.
    Quick,
    /// The run that every change has to pass.
    Standard,
    /// `--full`: everything.
    Full,
}

impl Tier {
    /// Returns `full` in a full run, and `standard` in the others.
    pub(crate) fn choose<T>(self, standard: T, full: T) -> T {
        if self == Self::Full { full } else { standard }
    }
}
