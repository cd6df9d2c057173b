//! Limits of messages with the durability `guaranteed`, and of reads of critical conversations.

/// Milliseconds for which a storage engine waits until a copy that is connected has caught up. A healthy standby needs a
/// few milliseconds.
pub const COPIES_WAIT_MS_MAX: u64 = 2_000;
/// Milliseconds from the commit of a guaranteed message until it is refused with `not_replicated`, whatever the engine
/// does. The time is enough for a wait of the engine that began before the commit, and for the next one.
pub const GUARANTEE_WAIT_MS_MAX: u64 = 2 * COPIES_WAIT_MS_MAX + 1_000;
/// Guaranteed messages of one worker that are committed and wait for their copies. Further ones are refused with
/// `not_replicated` at once. Each needs about 100 bytes.
pub const GUARANTEED_SENDS_MAX: usize = 65_536;
/// Milliseconds after which a client may repeat a message that was refused with `not_replicated`.
pub const NOT_REPLICATED_RETRY_AFTER_MS: u32 = 1_000;
/// Reads of critical conversations that wait for the next chunk of one worker. Further ones are refused with `busy`,
/// because each holds up to one page in memory.
pub const CRITICAL_READS_MAX: usize = 1_024;
