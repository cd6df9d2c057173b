//! Limits on the memory use and the network output that one user, or all connections together, can cause.

/// Bytes of output that wait for slow clients, for all connections of a process together. Above this limit the connections
/// with the most waiting output are closed. It is reached by 512 connections with a full push window.
pub const ALL_OUTPUT_BYTES_MAX: usize = 128 * 1_024 * 1_024;
/// Bytes of output that count as one message in a send quota. A message's output is the size of its body times the
/// number of its recipients, so a large one counts as several. At 100 messages a minute, a user can cause about 64 MiB
/// of output a minute.
pub const SEND_QUOTA_UNIT_BYTES: usize = 640 * 1_024;
/// A decision is large if its new rows take at least this many bytes. Smaller ones never wait for memory or for a later chunk.
pub const LARGE_DECISION_BYTES: usize = 128 * 1_024;
/// Bytes of rows from large decisions after which a chunk takes no further ones. That is about ten messages to 500
/// members. Every other message waits until the chunks before it and its own are applied.
pub const LARGE_ROWS_PER_CHUNK_BYTES: usize = 2 * 1_024 * 1_024;
/// Number of a stream's forwards that are examined to find out if most of them are for one recipient.
pub const HOT_RECIPIENT_SAMPLES: usize = 32;
