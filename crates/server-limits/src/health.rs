//! Limits of the checks with which a server finds its problems, and of the files with keys and certificates.

/// Milliseconds between two searches of a node for its problems, for the log and for other nodes.
pub const HEALTH_CHECK_MS: u64 = 500;
/// Milliseconds between two exchanges of health reports between a node and one core.
pub const HEALTH_EXCHANGE_MS: u64 = 2_000;
/// Milliseconds for which the report of another node counts. A region that gives none for so long counts as cut off.
pub const HEALTH_REPORT_MS_MAX: u64 = 10_000;
/// Milliseconds after which a core of release 0.2 is asked again. It gives no report, and logs each connection.
pub const HEALTH_OLD_CORE_MS: u64 = 60_000;
/// Maximum number of other nodes whose reports a node keeps. It is also the number that a core answers at once.
pub const HEALTH_NODES_MAX: usize = 1_024;
/// Maximum number of problems in a report and in a list for operators. The most severe ones come first.
pub const HEALTH_PROBLEMS_MAX: usize = 64;
/// Milliseconds for which the queue for other regions may grow or stand still before it counts as stuck.
pub const REGION_QUEUE_STILL_MS_MAX: u64 = 30_000;
/// Milliseconds from which on a commit of the database is reported as slow.
pub const SLOW_COMMIT_MS: u64 = 1_000;
/// Number of members above which a cell is reported as too large, because each of them reads the heartbeats of all.
pub const ADVISED_MEMBERS_MAX: usize = 64;
/// Milliseconds before the end of the database's certificate from which it is reported (180 days). Nothing renews it.
pub const DATABASE_CERTIFICATE_NOTICE_MS: u64 = 180 * 86_400_000;

/// Maximum number of certificates in the chain of a server. Public authorities issue up to four.
pub const CHAIN_CERTIFICATES_MAX: usize = 256;
