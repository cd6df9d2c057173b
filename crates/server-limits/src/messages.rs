//! Limits of messages, devices, groups, receipts and presence.

// --- names and messages -----------------------------------------------------------------------------------

/// Maximum total size in bytes of the copies of one message's body in the inboxes of its recipients. Above it, the body
/// is stored only in its conversation, and inbox entries and conversation lists refer to it. Copies take more space
/// than references, but are faster to read.
pub const BODY_COPIES_BYTES_MAX: usize = 4 * 1_024;
/// Milliseconds after which an inbox entry expires and is deleted (30 days).
pub const INBOX_TTL_MS: u64 = 30 * 24 * 3_600_000;
/// Maximum number of revoked devices that the server remembers for one user (about 70 KiB). To make room, the device
/// that was revoked first is forgotten, but only once all tokens from before its revocation have expired.
pub const REVOKED_DEVICES_MAX: usize = 1_024;

// --- groups, receipts, presence ---------------------------------------------------------------------------

/// Default for the maximum number of members and invited users of one group. An operator can set another number.
pub const GROUP_MEMBERS_MAX: usize = 500;
/// Maximum number of bytes that are read to load one group, with the rows of all its current and former members.
pub const GROUP_ROSTER_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Maximum number of user conversations (read marker and flags) that are cached for one user while they are not in use.
/// The limit grows by one for each user whose presence this user watches.
pub const USER_CONVERSATIONS_CACHED_MAX: usize = 16;
/// Maximum number of user conversations that are cached for one user while another is being loaded (about 500 KiB). It
/// is high, because some commands need two at once, and loading the second must not evict the first.
pub const USER_CONVERSATIONS_WHILE_READING_MAX: usize = 4_096;
/// Maximum number of periods of membership that a group stores for one user. If the user joins once more, the earliest
/// period is dropped, and the user can no longer read its messages.
pub const MEMBERSHIP_PERIODS_MAX: usize = 32;
/// Maximum number of `seq` ranges in which a user conversation stores the user's own messages after the read marker, to
/// leave them out of the unread count. Older ranges are replaced by the number of their messages.
pub const OWN_RANGES_MAX: usize = 16;
/// Shortest interval of the ack timer in milliseconds. The acknowledgements and read markers of a user are collected
/// for one interval, and then committed together with the receipts that they cause.
pub const ACKNOWLEDGE_INTERVAL_MS_MIN: u64 = 250;
/// Longest interval of the ack timer in milliseconds, which collects a user's acknowledgements for one commit. The
/// interval doubles up to this value while acknowledgements keep coming.
pub const ACKNOWLEDGE_INTERVAL_MS_MAX: u64 = 2_000;
/// Recent inbox entries of a connected user that are kept in memory, to find the authors who get a receipt when a
/// device acknowledges entries. If it acknowledges older entries, these are read from storage. Messages that follow each
/// other in one conversation count as one.
pub const RECENT_ENTRIES_PER_USER_MAX: usize = 256;
/// Milliseconds for which changes of receipt markers in a group are collected before the authors get their receipts.
pub const GROUP_RECEIPT_INTERVAL_MS: u64 = 1_000;
/// Milliseconds after which a watch ends if it is not renewed, for example because the watcher crashed.
pub const WATCH_LEASE_MS: u64 = 20_000;
/// Maximum number of watchers who are notified when one user's presence changes. Further watchers see the change only
/// when they renew their watch.
pub const WATCHERS_MAX: usize = 10_000;
/// Limit for watchers who may not see a user's presence: they are recorded only while the user has fewer watchers than
/// this. A recorded watcher is notified as soon as the presence becomes visible, others at their next renewal.
pub const HIDDEN_WATCHERS_MAX: usize = 256;
/// Maximum number of unanswered requests for presence in one worker. Further ones are refused with `busy`.
pub const PRESENCE_QUERIES_MAX: usize = 65_536;
/// Milliseconds that a request for the presence of users waits for the vnodes of these users. Then it is refused.
pub const PRESENCE_QUERY_MS_MAX: u64 = 2_000;
/// Least time in milliseconds between two notices that a user is typing in one conversation. The server drops others.
pub const TYPING_INTERVAL_MS: u64 = 1_000;
/// Least time in milliseconds between two stored updates of the time at which a user was last seen.
pub const LAST_SEEN_INTERVAL_MS: u64 = 60_000;

/// Messages and changes of groups that one user may send per minute, from all devices together, unless an operator sets
/// another number.
pub const MESSAGES_PER_MINUTE: u32 = 100;
/// Burst size of the send quota: number of messages that a user who has been idle may send at once.
pub const MESSAGES_BURST: u32 = 100;
/// Greatest number of permits that a user's worker grants to another worker at a time. Each lets that worker accept one
/// message of the user without asking about the send quota.
pub const SEND_QUOTA_AHEAD: u32 = 16;
/// Milliseconds after which a worker asks again for permits to accept an author's messages, if it got no answer.
pub const SEND_QUOTA_RETRY_MS: u64 = 1_000;
/// Maximum number of users for whom a worker keeps permits to send, which the workers of these users have granted.
pub const SEND_QUOTA_GRANTS_MAX: usize = 65_536;
