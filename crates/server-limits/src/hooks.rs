//! Limits of incoming webhooks.

/// Maximum length in bytes of the text that is made of a post in Slack's format. A longer one is cut, with a mark, because
/// the sender of an alert cannot shorten it and try again.
pub const NOTICE_TEXT_BYTES_MAX: usize = 4_000;
/// Maximum number of webhooks of one group. They are stored in the group's own row.
pub const GROUP_HOOKS_MAX: usize = 10;
/// Number of posts that one webhook takes in a minute, and at once after a rest.
pub const HOOK_POSTS_PER_MINUTE: u32 = 60;
/// Maximum length in bytes of the header `Idempotency-Key` of a post.
pub const HOOK_IDEMPOTENCY_KEY_BYTES_MAX: usize = 255;
