//! Limits of the weights of cells, and of a rebalancing.

/// Greatest weight of a cell.
pub const CELL_WEIGHT_MAX: u32 = 1_000;
/// Number of vnodes that are asked at a time if they know a cell.
pub const CELL_CHECKS_MAX: usize = 2_048;
/// Number of users that a rebalancing moves out of one cell in a second, unless the operator gives another.
pub const REBALANCE_USERS_PER_SECOND: u32 = 20;
/// Greatest such number.
pub const REBALANCE_USERS_PER_SECOND_MAX: u32 = 1_000;
/// Milliseconds between two looks at the moves that a rebalancing has ordered.
pub const REBALANCE_POLL_MS: u64 = 250;
/// Number of rows that one call reads to find the users of a vnode. Most users have five.
pub const USER_SCAN_ROWS_MAX: usize = 2_048;
