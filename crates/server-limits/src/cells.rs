//! Limits between cells.

/// Bytes of unconfirmed forwards that one worker keeps for one other cell. Further messages that need this cell are
/// refused with `busy`. That is about a million short messages.
pub const CELL_QUEUE_BYTES_MAX: usize = 256 * 1_024 * 1_024;
/// Bytes of unconfirmed forwards for one other cell up to which a worker passes on those for users who have moved there.
pub const PASSED_ON_BYTES_MAX: usize = 3 * CELL_QUEUE_BYTES_MAX;
/// Bytes of forwards that one worker sends to one other cell before it waits for confirms. With a round trip of 300 ms
/// that allows 13 MB a second, and it keeps a backlog from displacing the requests of the other cell's own users.
pub const CELL_WINDOW_BYTES: usize = 4 * 1_024 * 1_024;
/// Number of waiting relays from which on a worker refuses requests for other cells with `busy`, so that a cell that
/// does not answer leaves room for the others.
pub const CELL_RELAYS_MAX: usize = 16_384;
/// Bytes from which on a request for another cell counts as large.
pub const LARGE_RELAY_BYTES: usize = 2 * 1_024;
/// The same as [`CELL_RELAYS_MAX`] for large requests, which stay in memory until they are answered.
pub const LARGE_RELAYS_MAX: usize = 1_024;
/// Milliseconds after which a stream to another cell takes its unconfirmed forwards for lost. It is several round trips
/// with their commits. The stream then asks for a confirm every [`crate::STREAM_RESEND_MS`].
pub const CELL_RESEND_MS: u64 = 3_000;
/// Number of times that one user's home can be moved. A region keeps four bytes for each time that the user has left it.
pub const HOME_MOVES_MAX: u16 = 1_000;
/// Number of users whose rows one worker copies to one other cell at a time, and whose old rows it deletes at a time.
pub const HOME_MOVES_RUNNING_MAX: usize = 64;
/// Number of further moves to one cell that wait on one worker. More are refused with `busy`.
pub const HOME_MOVES_WAITING_MAX: usize = 65_536;
/// Number of a moving user's rows that are read at a time.
pub const HOME_MOVE_PAGE_ROWS: usize = 64;
/// Size in bytes at which a forward with a moving user's rows is full.
pub const HOME_MOVE_FORWARD_BYTES: usize = 64 * 1_024;
/// Bytes of unconfirmed forwards in a stream to another cell from which on moves add nothing to it, so that they do not
/// hold up messages.
pub const HOME_MOVE_WINDOW_BYTES: usize = 256 * 1_024;
/// Bytes of a moving user's changed rows that may wait to be copied. Beyond that the copy begins again.
pub const HOME_MOVE_CHANGES_BYTES_MAX: usize = 1_024 * 1_024;
/// Milliseconds after which a move repeats a read that has failed.
pub const HOME_MOVE_RETRY_MS: u64 = 1_000;
/// Number of times that a login or a request for a user is passed on to another cell. More are needed only while a move
/// ends, and the caller then gets `unavailable`.
pub const HOME_REDIRECTS_MAX: u8 = 5;
/// Milliseconds after which a conversation takes its probe for lost, and may send another one to the same member.
pub const HOME_PROBE_MS_MAX: u64 = 10_000;
/// Number of messages that one worker reads at a time for rows and forwards that go to another cell. Others wait.
pub const FETCHED_MESSAGES_MAX: usize = 256;
/// Number of users that `iris admin home` asks the server about at a time.
pub const HOME_REQUEST_USERS_MAX: usize = 1_000;
/// Milliseconds for which the server then waits for the regions of these users, once for their homes and once for a change.
pub const HOME_ANSWER_MS_MAX: u64 = 3_000;
/// Milliseconds without progress after which `iris admin home` stops waiting for moves.
pub const HOME_PATIENCE_MS: u64 = 60_000;
/// Milliseconds between two looks of a standby core at the recovery copy and at the regions.
pub const STANDBY_LOOK_MS: u64 = 500;
/// Milliseconds without such a look after which it declares no loss until the copy is up to date again.
pub const STANDBY_LOOK_GAP_MS_MAX: u64 = 10_000;
/// Greatest age in milliseconds of the last commit of a recovery copy that counts as up to date.
pub const COPY_BEHIND_MS_MAX: i64 = 10_000;
/// Least value of `take_over_after_seconds`. A shorter silence could be a pause between two commits.
pub const TAKE_OVER_SECONDS_MIN: u64 = 5;
/// Greatest value of `take_over_after_seconds`.
pub const TAKE_OVER_SECONDS_MAX: u64 = 3_600;
/// Milliseconds after which a region with a recovery copy records the time again, so that the copy knows when it has ended.
pub const RECOVERY_TIME_INTERVAL_MS: u64 = 2_000;
/// Milliseconds before that time from which on `iris admin salvage` looks at messages, because clocks differ and commits take time.
pub const SALVAGE_MARGIN_MS: u64 = 30_000;
/// Bytes of a lost region's messages that are read at a time.
pub const SALVAGE_PAGE_BYTES: usize = 1_024 * 1_024;
/// Bytes of the cache of blocks meanwhile.
pub const SALVAGE_CACHE_BYTES: usize = 32 * 1_024 * 1_024;
/// Number of messages that `iris admin salvage` gives the server at a time.
pub const SALVAGE_REQUEST_MESSAGES_MAX: usize = 100;
/// Bytes of their bodies, unless the first is longer.
pub const SALVAGE_REQUEST_BYTES: usize = 48 * 1_024;
/// Milliseconds for which the server works on them before it answers.
pub const SALVAGE_ANSWER_MS_MAX: u64 = 3_000;
/// Milliseconds without progress after which `iris admin salvage` gives up.
pub const SALVAGE_PATIENCE_MS: u64 = 120_000;
