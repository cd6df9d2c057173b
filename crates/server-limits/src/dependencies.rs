//! Limits of requests to other services, and of the checks of their health.

/// Maximum number of attempts at a request that may be repeated, unless a command makes it.
pub const OUTGOING_ATTEMPTS_MAX: u32 = 5;
/// Longest pause in milliseconds before the second attempt. It doubles with each further one.
pub const OUTGOING_RETRY_MS: u64 = 100;
/// Longest pause in milliseconds between two attempts, unless the service asks for more.
pub const OUTGOING_RETRY_MS_MAX: u64 = 10_000;
/// Milliseconds for which a long command repeats one request. A signature of S3 is valid three times as long.
pub const OUTGOING_COMMAND_MS_MAX: u64 = 5 * 60_000;
/// Milliseconds after which the next address of a service is tried.
pub const OUTGOING_CONNECT_MS_MAX: u64 = 3_000;
/// Maximum number of idle connections of one client. They count against [`crate::DESCRIPTORS_RESERVED`].
pub const OUTGOING_IDLE_MAX: usize = 32;
/// The same limit for one host.
pub const OUTGOING_IDLE_OF_HOST_MAX: usize = 8;
/// Milliseconds after which an idle connection is not used again, because a firewall may have forgotten it.
pub const OUTGOING_IDLE_MS_MAX: u64 = 15_000;

/// Milliseconds for which requests of one kind may fail or hang before that is a problem.
pub const DEPENDENCY_FAILING_MS_MAX: u64 = 20_000;
/// Milliseconds between two probes of a file store, or of a collector that fails.
pub const DEPENDENCY_PROBE_MS: u64 = 10_000;
/// Milliseconds after which a failure is forgotten if no request has followed it. A push service cannot be probed.
pub const DEPENDENCY_FAILURE_KEPT_MS: u64 = 3_600_000;
/// Maximum number of characters of a failure's reason that a problem or the log repeats.
pub const DEPENDENCY_REASON_CHARACTERS_MAX: usize = 300;

/// Maximum size in bytes of a file with credentials for S3, or with headers for a collector.
pub const SERVICE_CREDENTIALS_BYTES_MAX: usize = 64 * 1_024;
/// Maximum number of configured headers for a collector.
pub const COLLECTOR_HEADERS_MAX: usize = 32;
/// Milliseconds for all attempts to export one batch of spans.
pub const SPAN_EXPORT_MS_MAX: u64 = 60_000;
/// Maximum number of files whose failed deletion a core remembers and repeats. A sweep finds the others.
pub const FILES_UNDELETED_MAX: usize = 4_096;
