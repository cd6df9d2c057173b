//! Limits of attributes, edits, reactions, disappearing messages and files.

/// Shortest retention that an organisation can set, in days. Inbox entries live that long.
pub const RETENTION_DAYS_MIN: u32 = 30;
/// Maximum number of removal rows of one vnode, which are kept in memory. The purge starts at half of it.
pub const REMOVAL_ROWS_MAX: usize = 16_384;
