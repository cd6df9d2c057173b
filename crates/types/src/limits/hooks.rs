//! Limits of incoming webhooks.

/// Maximum length in bytes of a webhook's name. It leaves more than half of a preview for the text.
pub const HOOK_NAME_BYTES_MAX: usize = 64;
