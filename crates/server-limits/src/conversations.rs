//! Limits of attributes, edits, reactions, disappearing messages and files.

/// Shortest retention that an organisation can set, in days. Inbox entries live that long.
pub const RETENTION_DAYS_MIN: u32 = 30;
/// Maximum number of removal rows of one vnode, which are kept in memory. The purge starts at half of it.
pub const REMOVAL_ROWS_MAX: usize = 16_384;

/// Number of open groups that a user may ask to join at once. Each join makes the members' devices re-key.
pub const JOINS_BURST: u32 = 30;
/// Number of further ones in each minute.
pub const JOINS_PER_MINUTE: u32 = 1;
/// Maximum number of groups that one page of the open groups looks at. Each of them is loaded for that.
pub const OPEN_GROUPS_PAGE_MAX: usize = 32;
/// Maximum number of default groups.
pub const DEFAULT_GROUPS_MAX: usize = 16;
