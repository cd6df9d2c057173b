//! Limits of restarts after defects.

/// Maximum number of restarts of a worker after defects within [`DEFECT_WINDOW_MS`]. One more defect ends the process.
/// It is twice `USER_STOPS_MAX`, so that a single user cannot end the process.
pub const DEFECTS_MAX: usize = 8;
/// Milliseconds for which a defect of a worker counts towards [`DEFECTS_MAX`].
pub const DEFECT_WINDOW_MS: u64 = 10 * 60_000;
/// Number of defects that one request may cause. Afterwards it is isolated: all workers refuse it.
pub const REQUEST_STOPS_MAX: usize = 2;
/// Times that one forward between vnodes may stop a worker by a defect. Afterwards the forward is dropped, and the
/// devices of its recipients are told of a gap.
pub const FORWARD_STOPS_MAX: usize = 2;
/// Number of defects that one user's requests may cause. Afterwards the user is isolated: all workers refuse the user.
pub const USER_STOPS_MAX: usize = 4;
/// Number of different users whose requests about one conversation have to cause defects before the conversation is
/// isolated. It is 2, so that a single user cannot lock the other members out.
pub const CONVERSATION_STOPPERS_MAX: usize = 2;
/// Number of its latest defects that a worker remembers, each with the request that caused it. They show which
/// requests, users and conversations cause defects repeatedly and have to be isolated.
pub const DEFECTS_REMEMBERED_MAX: usize = 64;
/// Maximum number of stored isolations (at most 130 KiB). If one more is added, the oldest is lifted.
pub const ISOLATIONS_MAX: usize = 1_024;
/// Milliseconds after which a core reads the stored isolations again, to learn of those that other processes have added or
/// lifted.
pub const ISOLATIONS_READ_MS: u64 = 2_000;
