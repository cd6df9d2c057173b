//! Limits of notifications by Web Push.

/// Milliseconds between two notifications of one device. Messages that come meanwhile are told together.
pub const NOTIFICATION_INTERVAL_MS: u64 = 5_000;
/// Milliseconds for which a notification waits while a device of its user is connected, because the message may be
/// received or read there.
pub const NOTIFICATION_DELAY_MS: u64 = 10_000;
/// Seconds for which a push service keeps a notification for a device that is switched off: 3 days.
pub const NOTIFICATION_TTL_S: u64 = 3 * 24 * 3_600;
/// Bytes to a multiple of which a notification is padded, so that its size tells nothing about the names in it.
pub const NOTIFICATION_PADDED_BYTES: usize = 1_024;
/// Maximum length in bytes of each URL in a subscription. UnifiedPush allows 1,000, and browsers need fewer.
pub const SUBSCRIPTION_URL_BYTES_MAX: usize = 1_024;

/// Maximum number of messages that one process remembers for notifications (about 30 MB), and of their users. Further
/// ones cause none.
pub const ARRIVALS_MAX: usize = 65_536;
/// The same limit for one user. The oldest message makes room for the newest.
pub const ARRIVALS_OF_USER_MAX: usize = 32;
/// Maximum number of users whose subscriptions one process reads at a time.
pub const SUBSCRIPTION_READS_MAX: usize = 256;
/// Milliseconds for which a notification waits for the display name of its sender. Then it has the user name.
pub const SENDER_NAME_MS_MAX: u64 = 2_000;

/// Maximum number of connections of one process to push services. They count against [`crate::DESCRIPTORS_RESERVED`].
pub const WEB_PUSH_CONNECTIONS_MAX: usize = 128;
/// The same limit for one push service, so that a slow one leaves room for the others.
pub const WEB_PUSH_CONNECTIONS_OF_HOST_MAX: usize = 32;
/// The same limit for one user, who can name any number of slow hosts.
pub const WEB_PUSH_CONNECTIONS_OF_USER_MAX: usize = 4;
/// Maximum number of notifications that are being sent or wait for a connection, as a multiple of the limit on
/// connections for the process or for one push service. Further ones are dropped.
pub const WEB_PUSH_WAITING_FACTOR: usize = 128;
/// Maximum number of one user's notifications that are being sent or wait for a connection: two for each device.
pub const WEB_PUSH_WAITING_OF_USER_MAX: usize = 2 * iris_types::limits::DEVICES_PER_USER_MAX;
/// Milliseconds for which a notification waits for a connection before it is dropped.
pub const WEB_PUSH_WAIT_MS_MAX: u64 = 60_000;
/// The same limit for a test, whose result a person waits for.
pub const WEB_PUSH_TEST_WAIT_MS_MAX: u64 = 3_000;
/// Milliseconds in which a push service has to answer, from the look-up of its name on.
pub const WEB_PUSH_REQUEST_MS_MAX: u64 = 10_000;
/// Milliseconds after which the next address of a push service is tried.
pub const WEB_PUSH_CONNECT_MS_MAX: u64 = 3_000;
/// Maximum size in bytes of the body of a push service's answer.
pub const WEB_PUSH_ANSWER_BYTES_MAX: usize = 64 * 1_024;
/// Maximum number of characters of a push service's explanation that the log repeats.
pub const WEB_PUSH_REASON_CHARACTERS_MAX: usize = 200;
/// Maximum number of push services whose reasons for failures are logged in one minute.
pub const WEB_PUSH_REASONS_MAX: usize = 8;

/// Maximum number of attempts to send one notification to a push service that is busy or cannot be reached.
pub const WEB_PUSH_ATTEMPTS_MAX: u32 = 6;
/// Milliseconds before the second attempt, unless the service names a time. Each further pause is three times as long, so
/// all attempts span ten minutes.
pub const WEB_PUSH_RETRY_MS: u64 = 5_000;
/// Minimum of that pause in milliseconds, whatever the service names.
pub const WEB_PUSH_RETRY_MS_MIN: u64 = 1_000;
/// Maximum of that pause in milliseconds.
pub const WEB_PUSH_RETRY_MS_MAX: u64 = 3_600_000;
/// Maximum number of notifications of one process that wait for another attempt (about 10 MB), and of their subscriptions.
pub const WEB_PUSH_RETRIES_MAX: usize = 16_384;

/// Maximum number of topics in the notifications of one device. Google's push service keeps no more for a device that is away.
pub const WEB_PUSH_TOPICS_MAX: u8 = 4;
/// Milliseconds after its last notification for which a conversation keeps its topic.
pub const WEB_PUSH_TOPIC_MS: u64 = 3_600_000;

/// Maximum number of signatures for push services that one process keeps.
pub const VAPID_SIGNATURES_MAX: usize = 1_024;
/// Seconds for which a signature is used. Apple asks for at least an hour.
pub const VAPID_REUSE_S: u64 = 2 * 3_600;
/// Seconds for which the signature of a request to a push service is valid. RFC 8292 allows 24 hours, and half of that
/// tolerates a wrong clock in both directions.
pub const VAPID_SIGNATURE_S: u64 = 12 * 3_600;
