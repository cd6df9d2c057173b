//! Limits of restores: of the record of revocations that is kept beside backups, and of the rejoin of a restored cell.

/// Number of offsets that an inbox has in each era. No user gets this many entries between two restores of a cell.
pub const ERA_OFFSETS: u64 = 1 << 36;
