//! Limits of attributes, edits, reactions, disappearing messages, quiet hours and files.

/// Maximum number of messages that one message removes. A message with all its edits fits.
pub const REMOVES_MAX: usize = 32;
/// Maximum number of edits of one message, so that one deletion can name them all.
pub const EDITS_MAX: usize = 30;
/// Maximum number of users whom one message notifies through a mute.
pub const MENTIONS_MAX: usize = 32;
/// Maximum size of a group in which each member can mention all others. In a larger one only admins can.
pub const MENTION_OF_ALL_MEMBERS_MAX: usize = 32;
/// Maximum number of one user's reactions to one message.
pub const REACTIONS_MAX: usize = 8;
/// Maximum length in bytes of one reaction. The longest emoji sequences fit.
pub const REACTION_BYTES_MAX: usize = 64;
/// Maximum number of options of a poll. Each needs a reaction of its own.
pub const POLL_OPTIONS_MAX: usize = REACTIONS_MAX;
/// Maximum length in characters of a poll's question, so that the question and its options fit a phone's screen.
pub const POLL_QUESTION_CHARS_MAX: usize = 300;
/// Maximum length in characters of one option of a poll, for the same reason.
pub const POLL_OPTION_CHARS_MAX: usize = 100;
/// Shortest timer for disappearing messages, in seconds (1 hour). Time counts from sending, so recipients who are
/// offline would miss most messages with a shorter one.
pub const TIMER_SECONDS_MIN: u32 = 3_600;
/// Longest timer for disappearing messages, in seconds (90 days).
pub const TIMER_SECONDS_MAX: u32 = 90 * 24 * 3_600;

/// Maximum number of quiet spans in a user's week: three for each day.
pub const QUIET_SPANS_MAX: usize = 21;
/// Maximum number of offsets of a user's time zone. Two years of any zone fit.
pub const ZONE_OFFSETS_MAX: usize = 16;
/// Maximum length in bytes of the name of a time zone. The longest known one has half of that.
pub const ZONE_NAME_BYTES_MAX: usize = 64;

/// Maximum size in bytes of a file before it is encrypted (100 MiB).
pub const FILE_BYTES_MAX: u64 = 100 * 1_024 * 1_024;
/// Size in bytes of each encrypted part of a file but the last, including its authentication tag (1 MiB).
pub const FILE_PART_BYTES: usize = 1_024 * 1_024;
/// Maximum size in bytes of a thumbnail, which travels inside its message.
pub const THUMBNAIL_BYTES_MAX: usize = 16 * 1_024;
/// Maximum number of pixels of a picture that a device decodes.
pub const PICTURE_PIXELS_MAX: u64 = 50_000_000;
/// Maximum number of pinned messages in a conversation. A further one takes the place of the one that was pinned first.
pub const PINS_MAX: usize = 16;
/// Maximum size of the picture of a user or a group.
pub const PICTURE_BYTES_MAX: usize = 32 * 1_024;
/// Maximum width and height of such a picture, so that a small file cannot fill a reader's memory.
pub const PICTURE_SIDE_MAX: u16 = 512;
