//! Limits of reads of messages to which inbox entries and conversation lists refer.

/// Milliseconds for which a page of an inbox or conversation list waits until the messages are read to which its rows
/// refer. Then it is sent up to the first message that is missing.
pub const REFERENCES_WAIT_MS_MAX: u64 = 1_000;
/// Attempts to read the messages to which the rows of a page refer, if the page would be empty without them. Requests
/// to other workers can be lost, so they are repeated. After the last attempt, unreadable messages count as lost. If
/// the worker of a conversation did not answer, the page is refused, and the device has to try again.
pub const REFERENCES_ATTEMPTS_MAX: u32 = 8;
/// Messages that a worker reads at the same time for pages that refer to them. It is much lower than the number of
/// requests that may wait, so that other reads are not delayed for long, and that the results take at most 32 MiB.
pub const MESSAGE_READS_MAX: usize = 1_024;
/// Queries for referenced messages that wait in a worker because it already reads `MESSAGE_READS_MAX` messages. Further
/// ones are dropped, and are sent again for the pages that need the messages.
pub const HELD_QUERIES_MAX: usize = 1_024;
