//! Limits of the content of messages, which only devices can read.

/// Maximum length in bytes of the name of a file. File systems allow 255, and a terminal may add a number.
pub const FILE_NAME_BYTES_MAX: usize = 200;
/// Maximum length in bytes of the media type of a file, with its parameters.
pub const MEDIA_TYPE_BYTES_MAX: usize = 128;
/// Maximum length in bytes of the language after the fence of a code block. A longer word is shown as code.
pub const CODE_LANGUAGE_BYTES_MAX: usize = 24;
/// Maximum number of styled spans, blocks, quotes, links and mentions in one text. The rest stays as it was typed. Each makes at
/// most two pieces, so this bounds the memory of a text and the elements of a page.
pub const TEXT_STYLES_MAX: usize = 200;
/// Maximum size in bytes of the edits that a history query keeps for the messages that it has yet to read (16 MiB).
/// Beyond it, messages are returned as they were first sent.
pub const HISTORY_EDITS_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Maximum number of conversations whose edits are kept between history queries, within that size for all. An application can
/// page through so many in turn, and each history is read only once.
pub const HISTORY_EDITS_CONVERSATIONS_MAX: usize = 256;
/// Maximum number of deletions by admins, and of changes by users with floors, that a device has yet to check before it
/// announces them. Further ones still reach the timeline.
pub const UNCHECKED_CHANGES_MAX: usize = 256;
/// Number of fences without an end after which no other is tried, because each such try goes through the rest of the text.
pub const OPEN_FENCES_MAX: usize = 3;
