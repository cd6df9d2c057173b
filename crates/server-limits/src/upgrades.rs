//! Limits of upgrades.

/// Milliseconds after which a core with data of an older format reads their format again. `iris upgrade --finish` tells
/// the cores at once, so this matters only for a core that has missed it.
pub const FORMAT_READ_MS: u64 = 2_000;
/// Milliseconds in which a core has to answer the question of another core about an upgrade or a rejoin, connection included.
pub const CORE_QUESTION_MS_MAX: u64 = 5_000;
/// Maximum size in bytes of such a question, and of its answer. An answer lists all members and all linked nodes.
pub const CORE_QUESTION_BYTES_MAX: u64 = 1_024 * 1_024;
/// Number of backups from before upgrades that a server without a backup directory keeps on its data disk. A new one is
/// complete before the oldest is removed.
pub const UPGRADE_BACKUPS_MAX: u32 = 2;
