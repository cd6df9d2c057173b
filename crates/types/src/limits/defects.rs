//! Limits of restarts after defects.

/// Restarts of a worker after defects within [`DEFECT_WINDOW_MS`]. With one more defect, the process ends. The number
/// is twice what one user can cause.
pub const DEFECTS_MAX: usize = 8;
/// Milliseconds for which a defect of a worker counts towards [`DEFECTS_MAX`].
pub const DEFECT_WINDOW_MS: u64 = 10 * 60_000;
/// Times that one request may stop a worker by a defect. Afterwards the request is isolated.
pub const REQUEST_STOPS_MAX: usize = 2;
/// Times that one forward between vnodes may stop a worker by a defect. Afterwards the forward is dropped, and the
/// devices of its recipients are told of a gap.
pub const FORWARD_STOPS_MAX: usize = 2;
/// Times that one user's requests may stop a worker by a defect. Afterwards the user is isolated.
pub const USER_STOPS_MAX: usize = 4;
/// Number of users whose requests about one conversation have stopped a worker by a defect. Once it is reached, the
/// conversation is isolated. It is 2, so that a single user cannot shut out the others.
pub const CONVERSATION_STOPPERS_MAX: usize = 2;
/// Defects of a worker that are remembered with the requests that caused them, to refuse these requests.
pub const DEFECTS_REMEMBERED_MAX: usize = 64;
/// Isolations that are stored, at most 130 KiB. With one more, the oldest one ends.
pub const ISOLATIONS_MAX: usize = 1_024;
/// Milliseconds after which a core reads the stored isolations again, to learn of those that other processes have added or
/// lifted.
pub const ISOLATIONS_READ_MS: u64 = 2_000;
