//! Limits of incoming webhooks.

/// Maximum length in bytes of the text that is made of a post in Slack's format. A longer one is cut, with a mark, because
/// the sender of an alert cannot shorten it and try again.
pub const NOTICE_TEXT_BYTES_MAX: usize = 4_000;
