//! Limits of the ownership of file stores and backup directories.

/// Milliseconds between two beats of a line in one place.
pub const LINE_BEAT_MS: u64 = 10 * 60_000;
/// Milliseconds after its start in which a server deletes no shared files. A clone of its data has shown itself by then.
pub const LINE_START_MS: u64 = 2 * LINE_BEAT_MS;
/// Milliseconds for which another line counts as running after its last beat.
pub const LINE_ALIVE_MS: u64 = 3_600_000;
/// Milliseconds of silence after which a successor becomes the owner. That outlasts a weekend.
pub const LINE_TAKE_OVER_MS: u64 = 72 * 3_600_000;
/// Most milliseconds of silence that one look can show, because the machine may have been suspended.
pub const LINE_LOOK_MS_MAX: u64 = 12 * 3_600_000;
/// Milliseconds for which a start or a command waits for the places. One that hangs catches up by itself.
pub const LINE_WAIT_MS: u64 = 3_000;
/// Number of notes in a place above which its owner removes those of the oldest copies.
pub const LINE_NOTES_MAX: usize = 64;
/// Greatest number of orders that wait for the thread of one place.
pub const LINE_ORDERS_MAX: usize = 8;
