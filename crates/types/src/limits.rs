//! All limits of Iris, with unit and reason.

mod accounts;
mod bot_gateway;
mod bots;
mod breakers;
mod cells;
mod clients;
mod content;
mod conversation_keys;
mod conversations;
mod database;
mod defects;
mod device_keys;
mod directory;
mod durability;
mod e2ee;
mod enrolment;
mod files;
mod health;
mod hooks;
mod journal;
mod key_rotation;
mod links;
mod members;
mod memory;
mod notifications;
mod operation;
mod overload;
mod purge;
mod references;
mod restores;
mod runs;
mod service_levels;
mod sign_on;
mod storage;
mod timeline;
mod upgrades;
mod weights;

pub use accounts::*;
pub use bot_gateway::*;
pub use bots::*;
pub use breakers::*;
pub use cells::*;
pub use clients::*;
pub use content::*;
pub use conversation_keys::*;
pub use conversations::*;
pub use database::*;
pub use defects::*;
pub use device_keys::*;
pub use directory::*;
pub use durability::*;
pub use e2ee::*;
pub use enrolment::*;
pub use files::*;
pub use health::*;
pub use hooks::*;
pub use journal::*;
pub use key_rotation::*;
pub use links::*;
pub use members::*;
pub use memory::*;
pub use notifications::*;
pub use operation::*;
pub use overload::*;
pub use purge::*;
pub use references::*;
pub use restores::*;
pub use runs::*;
pub use service_levels::*;
pub use sign_on::*;
pub use storage::*;
pub use timeline::*;
pub use upgrades::*;
pub use weights::*;

// --- names and messages -----------------------------------------------------------------------------------

/// Maximum length in bytes of the name of a user or device. An e-mail address fits, and rows stay small.
pub const NAME_BYTES_MAX: usize = 64;
/// Maximum size in bytes of a message body. With all headers, such a body still fits one frame of 65,535 bytes.
pub const BODY_BYTES_MAX: usize = 32_768;
/// Maximum total size in bytes of the copies of one message's body in the inboxes of its recipients. Above it, the body
/// is stored only in its conversation, and inbox entries and conversation lists refer to it. Copies take more space
/// than references, but are faster to read.
pub const BODY_COPIES_BYTES_MAX: usize = 4 * 1_024;
/// Milliseconds for which the server recognises a repeated message id and gives the first answer again (7 days).
/// Messages with older ids are refused.
pub const DEDUP_WINDOW_MS: u64 = 7 * 24 * 3_600_000;
/// Milliseconds by which a message id may be dated ahead of the server's clock (5 minutes).
pub const ID_AHEAD_MS_MAX: u64 = 300_000;
/// Milliseconds after which an inbox entry expires and is deleted (30 days).
pub const INBOX_TTL_MS: u64 = 30 * 24 * 3_600_000;
/// Maximum number of registered devices of one user. A further device replaces the one that was offline the longest.
pub const DEVICES_PER_USER_MAX: usize = 10;
/// Maximum length in bytes of a device's label, chosen to fit one line on a small screen.
pub const LABEL_BYTES_MAX: usize = 64;
/// Maximum number of revoked devices that the server remembers for one user (about 70 KiB). To make room, the device
/// that was revoked first is forgotten, but only once all tokens from before its revocation have expired.
pub const REVOKED_DEVICES_MAX: usize = 1_024;

// --- groups, receipts, presence ---------------------------------------------------------------------------

/// Default for the maximum number of members and invited users of one group. An operator can set another number.
pub const GROUP_MEMBERS_MAX: usize = 500;
/// Greatest value that an operator may set for [`GROUP_MEMBERS_MAX`]. Groups cannot be larger, because a roster is kept
/// in memory, and a message to the group is written to all members in one decision.
pub const GROUP_MEMBERS_HARD_MAX: usize = 2_000;
/// Maximum number of users that one group stores: members, invited users and former members. Former members are stored
/// because they may still read the messages from their time in the group.
pub const GROUP_ROSTER_MAX: usize = 10_000;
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
/// Maximum length in bytes of a group's title: one line on a small screen, even with three bytes per character.
pub const TITLE_BYTES_MAX: usize = 100;
/// Maximum length in bytes of a group's description.
pub const DESCRIPTION_BYTES_MAX: usize = 512;
/// Maximum length in bytes of the preview of a message in the conversation list. Longer texts are cut.
pub const PREVIEW_BYTES_MAX: usize = 160;
/// Maximum number of `seq` ranges in which a user conversation stores the user's own messages after the read marker, to
/// leave them out of the unread count. Older ranges are replaced by the number of their messages.
pub const OWN_RANGES_MAX: usize = 16;
/// Minimum time in milliseconds between two requests of a client to move the read marker of the same conversation.
pub const READ_MARKER_INTERVAL_MS: u64 = 250;
/// Shortest interval of the ack timer in milliseconds. The acknowledgements and read markers of a user are collected
/// for one interval, and then committed together with the receipts that they cause.
pub const ACKNOWLEDGE_INTERVAL_MS_MIN: u64 = 250;
/// Longest interval of the ack timer in milliseconds, which collects a user's acknowledgements for one commit. The
/// interval doubles up to this value while acknowledgements keep coming.
pub const ACKNOWLEDGE_INTERVAL_MS_MAX: u64 = 2_000;
/// Recent inbox entries of a connected user that are kept in memory, to find the authors who get a receipt when a
/// device acknowledges entries. If it acknowledges older entries, these are read from storage.
pub const RECENT_ENTRIES_PER_USER_MAX: usize = 256;
/// Milliseconds for which changes of receipt markers in a group are collected before the authors get their receipts.
pub const GROUP_RECEIPT_INTERVAL_MS: u64 = 1_000;
/// Maximum number of users whose presence one connection can watch.
pub const WATCHED_MAX: usize = 256;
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
/// Milliseconds without a typing notice after which a user no longer counts as typing.
pub const TYPING_MS: u64 = 6_000;
/// Milliseconds in which a connection may send [`TYPING_PER_INTERVAL_MAX`] typing notices.
pub const TYPING_RATE_INTERVAL_MS: u64 = 1_000;
/// Maximum number of typing notices from one connection in [`TYPING_RATE_INTERVAL_MS`]. Further ones are dropped. They
/// need their own limit, because they get no answer and so never count as requests in flight.
pub const TYPING_PER_INTERVAL_MAX: usize = 8;
/// Size in bytes of a connection's unsent output above which typing notices for that connection are dropped.
pub const TYPING_OUTPUT_BYTES_MAX: usize = 64 * 1_024;
/// Size in bytes of a connection's unsent output above which presence updates for that connection are held back. Only
/// the latest one for each watched user is kept.
pub const PRESENCE_OUTPUT_BYTES_MAX: usize = 256 * 1_024;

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

// --- protocol ---------------------------------------------------------------------------------------------

/// Maximum size in bytes of a frame's payload: the largest value of the two-byte length field.
pub const FRAME_PAYLOAD_BYTES_MAX: usize = 65_535;
/// Maximum size in bytes of a frame's payload before the client has logged in. A login is little more than a token.
pub const LOGIN_PAYLOAD_BYTES_MAX: usize = 4_096;
/// Maximum length in bytes of the token (a JWT) in a login.
pub const TOKEN_BYTES_MAX: usize = 2_048;
/// Maximum number of items, such as messages, in one batch frame.
pub const BATCH_ITEMS_MAX: usize = 1_024;
/// Maximum number of items in one page of an inbox, of a conversation's history, of a group's members, or of receipts.
pub const PAGE_ITEMS_MAX: usize = 256;
/// Maximum number of conversations in a page of the conversation list, so that the page fits one frame.
pub const LIST_ITEMS_MAX: usize = 100;
/// Maximum size in bytes of the items in a page of an inbox or a history, so that the page fits one frame.
pub const PAGE_BYTES_MAX: usize = 48 * 1_024;
/// Maximum number of unanswered requests of one connection. Further ones are refused with `busy`.
pub const REQUESTS_IN_FLIGHT_MAX: usize = 1_024;
/// Maximum number of unanswered requests for pages on one connection. It is low, because each answer can be large.
pub const PAGE_REQUESTS_IN_FLIGHT_MAX: usize = 8;
/// Maximum size in bytes of the inbox entries that are pushed to a device but not yet acknowledged. Above this, pushes
/// stop and the device is told to sync.
pub const PUSH_WINDOW_BYTES_MAX: usize = 256 * 1_024;
/// Maximum number of inbox entries that are pushed to a device but not yet acknowledged. Above this, pushes stop and
/// the device is told to sync.
pub const PUSH_WINDOW_ENTRIES_MAX: usize = 4_096;

// --- tokens and logins ------------------------------------------------------------------------------------

/// Maximum lifetime of a token in seconds, from its issue to its expiry (24 hours).
pub const TOKEN_LIFETIME_S_MAX: u64 = 86_400;
/// Milliseconds by which the time in a login may differ from the server's clock, in either direction.
pub const LOGIN_SKEW_MS_MAX: u64 = 60_000;
/// Maximum number of milliseconds by which a token's issue time may be ahead of the server's clock. Revoking all tokens
/// of a user also revokes those that are dated this far ahead. The server therefore delays its answer to such a
/// revocation by this time, so that tokens issued after the answer are valid.
pub const TOKEN_AHEAD_MS_MAX: u64 = 1_000;
/// Minimum length in bytes of the secret that signs tokens: the size of a SHA-256 hash (RFC 7518 section 3.2).
pub const TOKEN_SECRET_BYTES_MIN: usize = 32;
/// Milliseconds before a TLS certificate expires at which warnings to the operators begin. It is 14 days, so that a
/// weekly check sees the warning twice.
pub const CERTIFICATE_NOTICE_MS: u64 = 14 * 86_400_000;
/// Connections that one address may open per minute without logging in, unless configured otherwise. An address is an
/// IPv4 address or an IPv6 /64 network.
pub const CONNECTIONS_PER_MINUTE: u32 = 5;
/// Logins of one device per minute, unless configured otherwise: enough for a page that is reloaded often, or an
/// unstable network.
pub const LOGINS_PER_MINUTE: u32 = 10;
/// Logins per account and hour with a wrongly signed token, unless configured otherwise. More get `rate_limited`.
pub const FAILED_LOGINS_PER_HOUR: u32 = 10;
/// Greatest value that an operator may set for a rate limit. In practice it switches the limit off.
pub const RATE_MAX: u32 = 1_000_000;
/// Multiple of [`CONNECTIONS_PER_MINUTE`] up to which an address that exceeds that limit may still connect, for example
/// an office whose users all reconnect at once. Each such connection has to log in within [`LOGIN_TRIAL_MS_MAX`].
/// Further connections are closed before the TLS handshake, to save processor time.
pub const RATE_TRIALS_FACTOR: u32 = 20;
/// Milliseconds that a connection has for its login if its address has exceeded [`CONNECTIONS_PER_MINUTE`]: enough for
/// a few round trips.
pub const LOGIN_TRIAL_MS_MAX: u64 = 2_000;
/// Connections that browsers may open per minute from one address, as a multiple of [`CONNECTIONS_PER_MINUTE`]. Each
/// page opens several, and an office may load its pages at the same time.
pub const RATE_VISITS_FACTOR: u32 = 120;
/// Number of connections that a browser is assumed to open to load the web client. After a login from the web client,
/// this many are refunded to the rate limit of its IP address.
pub const VISITS_PER_PAGE: u32 = 6;
/// Greatest number of addresses, devices or accounts that one rate limit remembers, in a table of about 8 MiB. When it
/// is full, those that have used the least of their limit are forgotten.
pub const RATE_ENTRIES_MAX: usize = 65_536;
/// Bytes of the nonce in a login.
pub const NONCE_BYTES: usize = 16;
/// Maximum number of login nonces in memory for one user, each kept for four minutes to detect replays. Further logins
/// are refused with `busy`. The number is enough for [`LOGINS_PER_MINUTE`] on all devices of a user.
pub const NONCES_PER_USER_MAX: usize = 512;
/// Milliseconds for which the revocation of a token is remembered after the token has expired (30 days). If the clock
/// is set back for a while, the token must not become valid again.
pub const REVOKED_TOKENS_KEPT_MS: u64 = 30 * 24 * 3_600_000;
/// Maximum number of login nonces that are stored for one user, to detect replayed logins after a restart.
pub const NONCES_STORED_MAX: usize = 64;
/// Milliseconds by which the clock has to go back before the server treats it as set back. Smaller differences occur
/// between two readings of a clock that runs normally.
pub const CLOCK_STEP_MS: u64 = 100;

// --- connections ------------------------------------------------------------------------------------------

/// Milliseconds within which a new connection has to complete its TLS handshake. Otherwise it is closed.
pub const HANDSHAKE_MS_MAX: u64 = 5_000;
/// Milliseconds after which a client also tries the server's next address if the first has not answered (RFC 8305).
pub const CONNECT_ATTEMPT_DELAY_MS: u64 = 250;
/// Milliseconds after which a client also tries the server's next address if the first one has answered, but has not
/// finished the TLS handshake.
pub const SECURE_ATTEMPT_DELAY_MS: u64 = 2_000;
/// Milliseconds between two checks by which a client notices that the device was asleep. Timers stop during sleep.
pub const SLEEP_CHECK_INTERVAL_MS: u64 = 5_000;
/// Minimum time in milliseconds that a new connection gets to send its TLS ClientHello: one slow round trip. After
/// that, it may be closed to make room for another connection if too many handshakes are in progress.
pub const HELLO_MS_MIN: u64 = 500;
/// Milliseconds after the TLS handshake within which a client has to log in. Otherwise the connection is closed.
pub const LOGIN_MS_MAX: u64 = 5_000;
/// Milliseconds within which the rest of a frame must follow its first byte.
pub const PARTIAL_FRAME_MS_MAX: u64 = 10_000;
/// Milliseconds without data from a client after which its connection is closed and its user counts as offline. Clients
/// ping more often.
pub const IDLE_MS_MAX: u64 = 30_000;
/// Milliseconds between a client's pings when it sends nothing else.
pub const PING_INTERVAL_MS: u64 = 10_000;
/// Milliseconds that a client waits for any data after a ping. After that, the connection counts as lost.
pub const PONG_MS_MAX: u64 = 20_000;
/// Milliseconds that a client waits for any data if it doubts that the connection still works, because the device slept
/// or the network changed.
pub const PROBE_MS_MAX: u64 = 3_000;
/// Milliseconds of silence from the server after which a client with an unanswered request sends a ping.
pub const WAITING_PING_INTERVAL_MS: u64 = 5_000;
/// Milliseconds a client waits for the answer to its login.
pub const LOGIN_ANSWER_MS_MAX: u64 = 15_000;
/// TLS handshakes that one event loop has in progress. Further connections wait in the listen queue of the socket, or
/// replace the oldest connection that has not sent a ClientHello.
pub const HANDSHAKES_IN_FLIGHT_MAX: usize = 256;
/// Size in bytes of a connection's unsent output above which the server stops reading from that connection.
pub const OUTPUT_BYTES_MAX: usize = 512 * 1_024;
/// Milliseconds after which a client that was refused with `busy` may try again.
pub const BUSY_RETRY_AFTER_MS: u32 = 200;
/// Maximum total size in bytes of the TLS handshake messages in one direction of a connection. A ClientHello with a
/// hybrid key exchange has about 1,800 bytes.
pub const HANDSHAKE_BYTES_MAX: usize = 32 * 1_024;
/// Milliseconds that the socket of a closed connection stays open, so that the client can read the reason.
pub const LINGER_MS_MAX: u64 = 2_000;
/// Greatest pause in milliseconds between two turns of an event loop under load. During the pause, answers and pushes
/// gather that are then written together.
pub const LOOP_REST_MS_MAX: u64 = 5;
/// Minimum pause in milliseconds after a turn in which an event loop wrote to many connections, to batch writes.
pub const LOOP_REST_MS_MIN: u64 = 2;
/// Number of file descriptors that connections may not use, so that logs, run files and administration have enough.
pub const DESCRIPTORS_RESERVED: u64 = 512;
/// Milliseconds for which no connection is accepted, or no file scrubbed, after the process ran out of file descriptors
/// or memory.
pub const ACCEPT_PAUSE_MS: u64 = 100;
/// Size of an event loop's cache of initialised TLS ciphers, one per key (up to 2.4 MiB). It must be a power of two.
pub const CIPHER_CONTEXTS_MAX: usize = 4_096;
/// Calls to rustls after a failed handshake to get the TLS alert for the client. Several can be needed, because rustls
/// returns its earlier output first.
pub const ALERT_STEPS_MAX: usize = 8;
/// Number of TLS records after which the server updates its sending key. RFC 8446 (5.5) allows 2^24.5 for AES-GCM.
pub const RECORDS_PER_KEY_MAX: u64 = 1 << 23;
/// Maximum number of TLS key updates that a client may send without data in between. One more ends the connection.
pub const KEY_UPDATES_IN_A_ROW_MAX: u8 = 16;
/// Milliseconds between two checks of an event loop for timeouts. Each check covers a quarter of its connections.
pub const DEADLINE_SCAN_PART_MS: u64 = 250;
/// Bytes that are read from one socket in one turn, including the beginning of a TLS record that an earlier turn read.
pub const SOCKET_READ_BYTES: usize = 128 * 1_024;
/// Initial capacity in bytes of the buffer in which a batch frame is built.
pub const BATCH_CAPACITY_BYTES: usize = 1_024;

// --- web listeners -----------------------------------------------------------------------------------------

/// Maximum number of distinct reasons for refused connections and logins that an edge counts between two summaries in
/// its diagnostic log. A limit is needed, because a reason can contain the address of a proxy.
pub const REFUSAL_REASONS_MAX: usize = 256;
/// Maximum size in bytes of a PROXY protocol header, in which a proxy passes on the address of its client.
pub const PROXY_HEADER_BYTES_MAX: usize = 2 * 1_024;
/// Maximum size in bytes of an HTTP request's line and headers, with room for cookies of other servers in the domain.
pub const HTTP_HEAD_BYTES_MAX: usize = 32 * 1_024;
/// Maximum number of headers in an HTTP request. Browsers send about 20, and each proxy adds some.
pub const HTTP_HEADERS_MAX: usize = 100;
/// Maximum size in bytes of all chunk extensions and trailers of a chunked body, which the server ignores.
pub const HTTP_CHUNK_METADATA_BYTES_MAX: usize = 4 * 1_024;
/// Milliseconds within which the head of an HTTP request must arrive, from the time at which the client may send it.
pub const HTTP_HEAD_MS_MAX: u64 = 5_000;
/// HTTP responses that wait to be sent to one client. With more, the connection is closed. Browsers wait for each
/// response before they send the next request.
pub const HTTP_RESPONSES_MAX: usize = 8;
/// Milliseconds that an HTTP connection may last: enough for a megabyte at 10 kB/s. It does not apply to a WebSocket.
pub const HTTP_CONNECTION_MS_MAX: u64 = 120_000;
/// Bytes of a response that are encrypted and written together: one TLS record. A client that reads nothing costs this
/// much memory.
pub const HTTP_WRITE_BYTES: usize = 16 * 1_024;
/// Bytes of HTTP responses that are written to one client in one turn of the event loop, so that other clients do not
/// wait.
pub const HTTP_TURN_BYTES_MAX: usize = 256 * 1_024;
/// Maximum size in bytes of a WebSocket message in either direction: room for two of the largest Iris frames.
pub const WEBSOCKET_MESSAGE_BYTES_MAX: usize = 128 * 1_024;
/// Maximum size in bytes of the unsent WebSocket pongs of a connection. Above it, only the latest ping is answered.
pub const WEBSOCKET_PONG_BYTES_MAX: usize = 4 * 1_024;
