//! Limits for reading referenced messages. Inbox entries and rows of the conversation list can refer to a message
//! instead of containing its body. That message has to be read from its conversation before a page can be sent.

/// Milliseconds that a page of an inbox or conversation list waits for the messages to which its rows refer. Then the
/// page is sent, cut off before the first message that has not been read yet.
pub const REFERENCES_WAIT_MS_MAX: u64 = 1_000;
/// Maximum number of attempts to read the referenced messages without which a page would be empty. After the last
/// attempt, unreadable messages count as lost. If the worker of a message's conversation never answered, the page is
/// refused instead, and the device has to try again.
pub const REFERENCES_ATTEMPTS_MAX: u32 = 8;
/// Maximum number of referenced messages that a worker reads at the same time for pages of inboxes and conversation
/// lists. It keeps these reads from delaying others, and limits their results to 32 MiB.
pub const MESSAGE_READS_MAX: usize = 1_024;
/// Maximum number of queries for referenced messages that wait in a worker because it is already reading
/// `MESSAGE_READS_MAX` messages. Further queries are dropped, and their senders repeat them.
pub const HELD_QUERIES_MAX: usize = 1_024;
