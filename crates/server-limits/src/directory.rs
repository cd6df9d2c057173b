//! Limits of the user directory, and of the calls that ask all cells.

/// Number of shards of the user directory in each cell. A search asks all of them. Stored rows depend on it.
pub const DIRECTORY_SHARDS: u8 = 4;
/// Maximum number of users in one answer of a shard. It is more than a page of the HTTP API.
pub const DIRECTORY_ANSWER_USERS_MAX: usize = 64;
/// Bytes of a word that are in the key of its row. The rest is compared with the row's value.
pub const DIRECTORY_KEY_WORD_BYTES: usize = 32;
/// Number of the longest words of a text under which a search reads rows. It ends with the rarest of them.
pub const SEARCH_WORDS_MAX: usize = 3;
/// Number of rows that a search reads in its first call to a shard. Each further call reads twice as many.
pub const SEARCH_FIRST_ROWS: u32 = 256;
/// Maximum number of rows that one such call reads, so that a worker compares names for less than a millisecond.
pub const SEARCH_CALL_ROWS_MAX: u32 = 4_096;
/// Number of rows under one word of one shard after which a search gives up.
pub const SEARCH_WORD_ROWS_MAX: u32 = 131_072;
/// Milliseconds for which a search, a list or the audit log waits for another cell before it goes on without it.
pub const CELL_ANSWER_MS_MAX: u64 = 3_000;
/// Milliseconds for which a search then waits for the account of each user, who may be at home in that cell.
pub const DOUBTFUL_ACCOUNT_MS_MAX: u64 = 1_000;
/// Milliseconds after which the conversion of the user directory of format 1 tries again.
pub const DIRECTORY_CONVERSION_RETRY_MS: u64 = 2_000;
/// Milliseconds after which it looks again at a directory that was empty or has damaged rows.
pub const DIRECTORY_CONVERSION_PAUSE_MS: u64 = 60_000;
/// Maximum number of users whose roles an edge reads to find the administrators. Those later in the alphabet get no reports.
pub const ADMINISTRATOR_SEARCH_USERS_MAX: usize = 20_000;
/// Time for which an edge uses the result of that search, so that no user can keep it searching.
pub const ADMINISTRATOR_SEARCH_KEPT_MS: u64 = 60_000;
