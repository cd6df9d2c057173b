//! Limits that a client names, with unit and reason. The others are in the crate `iris-server-limits`.

mod accounts;
mod cells;
mod clients;
mod content;
mod conversation_keys;
mod conversations;
mod device_keys;
mod e2ee;
mod health;
mod hooks;
mod journal;
mod links;
mod memory;
mod overload;
mod restores;
mod timeline;

pub use accounts::*;
pub use cells::*;
pub use clients::*;
pub use content::*;
pub use conversation_keys::*;
pub use conversations::*;
pub use device_keys::*;
pub use e2ee::*;
pub use health::*;
pub use hooks::*;
pub use journal::*;
pub use links::*;
pub use memory::*;
pub use overload::*;
pub use restores::*;
pub use timeline::*;

// --- names and messages -----------------------------------------------------------------------------------

/// Maximum length in bytes of the name of a user or device. An e-mail address fits, and rows stay small.
pub const NAME_BYTES_MAX: usize = 64;
/// Maximum size in bytes of a message body. With all headers, such a body still fits one frame of 65,535 bytes.
pub const BODY_BYTES_MAX: usize = 32_768;
/// Maximum number of administrators who get one report.
pub const REPORT_RECIPIENTS_MAX: usize = 8;
/// Maximum number of characters that a report quotes of a message, and that its comment has.
pub const REPORT_TEXT_CHARS_MAX: usize = 2_000;
/// Milliseconds for which the server recognises a repeated message id and gives the first answer again (7 days).
/// Messages with older ids are refused.
pub const DEDUP_WINDOW_MS: u64 = 7 * 24 * 3_600_000;
/// Milliseconds by which a message id may be dated ahead of the server's clock (5 minutes).
pub const ID_AHEAD_MS_MAX: u64 = 300_000;
/// Maximum number of registered devices of one user. A further device replaces the one that was offline the longest.
pub const DEVICES_PER_USER_MAX: usize = 10;
/// Maximum length in bytes of a device's label, chosen to fit one line on a small screen.
pub const LABEL_BYTES_MAX: usize = 64;

// --- groups, receipts, presence ---------------------------------------------------------------------------

/// Greatest value that an operator may set for `GROUP_MEMBERS_MAX`. Groups cannot be larger, because a roster is kept
/// in memory, and a message to the group is written to all members in one decision.
pub const GROUP_MEMBERS_HARD_MAX: usize = 2_000;
/// Maximum number of users that one group stores: members, invited users and former members. Former members are stored
/// because they may still read the messages from their time in the group.
pub const GROUP_ROSTER_MAX: usize = 10_000;
/// Maximum length in bytes of a group's title: one line on a small screen, even with three bytes per character.
pub const TITLE_BYTES_MAX: usize = 100;
/// Maximum length in bytes of a group's description.
pub const DESCRIPTION_BYTES_MAX: usize = 512;
/// Maximum length in bytes of the preview of a message in the conversation list. Longer texts are cut.
pub const PREVIEW_BYTES_MAX: usize = 160;
/// Minimum time in milliseconds between two requests of a client to move the read marker of the same conversation.
pub const READ_MARKER_INTERVAL_MS: u64 = 250;
/// Maximum number of users whose presence one connection can watch.
pub const WATCHED_MAX: usize = 256;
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

/// Bytes of the nonce in a login.
pub const NONCE_BYTES: usize = 16;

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
/// Maximum milliseconds for which a busy client collects changes between two commits to its database.
pub const CLIENT_COMMIT_PAUSE_MS_MAX: u64 = 10;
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
/// Size in bytes of a connection's unsent output above which the server stops reading from that connection.
pub const OUTPUT_BYTES_MAX: usize = 512 * 1_024;
/// Milliseconds after which a client that was refused with `busy` may try again.
pub const BUSY_RETRY_AFTER_MS: u32 = 200;
/// Initial capacity in bytes of the buffer in which a batch frame is built.
pub const BATCH_CAPACITY_BYTES: usize = 1_024;

// --- web listeners -----------------------------------------------------------------------------------------

/// Milliseconds within which the head of an HTTP request must arrive, from the time at which the client may send it.
pub const HTTP_HEAD_MS_MAX: u64 = 5_000;
