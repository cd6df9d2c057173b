//! Limits of the rotation of the keys that encrypt stored data.

/// Milliseconds between two rounds in which a core looks for changed keys, and continues a rotation of the data key. The
/// interval decides only how soon a rotation ends, because a core that meets an unknown key reads the keys at once.
pub const ROTATION_ROUND_MS: u64 = 1_000;
/// Number of runs whose data key one round finds out. Each takes a read, and a stop of the server waits for the round.
pub const ROTATION_ROUND_RUNS_MAX: usize = 1_024;
