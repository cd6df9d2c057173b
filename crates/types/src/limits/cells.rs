//! Limits between cells.

/// Maximum number of cells in a deployment.
pub const CELLS_MAX: u16 = 64;
/// Bytes of unconfirmed forwards that one worker keeps for one other cell. Further messages that need this cell are
/// refused with `busy`. That is about a million short messages.
pub const CELL_QUEUE_BYTES_MAX: usize = 256 * 1_024 * 1_024;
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
/// with their commits. The stream then asks for a confirm every [`super::STREAM_RESEND_MS`].
pub const CELL_RESEND_MS: u64 = 3_000;
