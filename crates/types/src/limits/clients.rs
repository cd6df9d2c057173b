//! Limits of the clients.

/// Upper limit in milliseconds of the random wait before the first retry of a connection, or of a refused message. The
/// limit doubles with each further retry.
pub const RETRY_BASE_MS: u64 = 500;
/// Upper limit in milliseconds of the random wait before a client connects again. It is long, because all clients
/// reconnect after an outage, and each login costs the server a handshake.
pub const RETRY_CAP_MS: u64 = 60_000;
/// Upper limit in milliseconds of the random wait before a client with unsent messages or unanswered queries connects
/// again. Few clients have any, and their users are waiting.
pub const RETRY_AWAITED_CAP_MS: u64 = 10_000;
/// Upper limit in milliseconds of the random wait before a connected client repeats a request that the server has
/// refused temporarily.
pub const REQUEST_RETRY_CAP_MS: u64 = 4_000;
/// Milliseconds that a connection has to last before the client starts again with the shortest wait between retries.
pub const STABLE_CONNECTION_MS: u64 = 10_000;
/// Maximum number of logins that a client repeats without a delay because the server refused their time or their nonce.
/// Further ones wait like any retry.
pub const LOGIN_REPEATS_MAX: u32 = 3;
/// Milliseconds that a request may stay unanswered although the connection works. Afterwards the client connects again.
pub const ANSWER_MS_MAX: u64 = 60_000;
/// Maximum number of messages in a device's outbox. A message counts until the server has answered it and the
/// application has processed the result. Further messages are refused.
pub const OUTBOX_SENDS_MAX: usize = 65_536;
/// Maximum total size in bytes of the message bodies in a device's outbox. Further messages are refused.
pub const OUTBOX_BYTES_MAX: usize = 64 * 1_024 * 1_024;
/// Maximum length in bytes of the `ref` that an application can attach to a message, to recognise the message in the
/// client's events.
pub const REFERENCE_BYTES_MAX: usize = 1_024;
/// Maximum number of an application's unanswered queries, for example for history or conversation lists. Further ones
/// are refused. Requests to mark a conversation as read are counted separately, with the same limit.
pub const QUERIES_MAX: usize = 256;
/// Maximum number of conversations whose read marker a device still has to send to the server. It is enough for someone
/// who reads many conversations offline.
pub const READ_MARKERS_MAX: usize = 1_024;
/// Maximum size in bytes of the messages that a client buffers while it pages backward through a group's history to the
/// first message of a query. Above this, the newest messages are dropped from the buffer, and read again later.
pub const HISTORY_HELD_BYTES_MAX: usize = 256 * 1_024;
/// Maximum number of typing indicators, one per user and conversation, that a device shows at the same time. Further
/// typing notices are ignored.
pub const TYPING_SHOWN_MAX: usize = 1_024;
/// Maximum number of conversations in which a device sends typing notices at the same time.
pub const TYPING_SENT_MAX: usize = 64;
/// Maximum number of inbox entries that the application has received but not processed. With more, the device stops
/// acknowledging, so the server stops pushing.
pub const UNDELIVERED_ENTRIES_MAX: usize = 4_096;
/// Milliseconds by which a device delays an acknowledgement, to combine it with others or with a request.
pub const ACKNOWLEDGE_DELAY_MS: u64 = 100;
/// Messages that a device sends without waiting for answers, unless configured otherwise. Further ones wait in the
/// outbox.
pub const CLIENT_WINDOW: usize = 256;
/// Milliseconds that an application should wait before it repeats a call which the client library has refused because
/// too many calls were waiting.
pub const CLIENT_BUSY_RETRY_AFTER_MS: u32 = 1_000;
/// Maximum number of an application's calls that are queued for the client library. Further callers wait until there is
/// room.
pub const CLIENT_CALLS_MAX: usize = 256;
/// Minimum time between two additions of entropy to a client's keys during a connection.
pub const ENTROPY_INTERVAL_MS: u64 = 60_000;
/// Maximum number of events about the connection, presence and typing that wait for the application. With more, the
/// oldest are dropped, presence and typing first. The number is twice that of the users whose presence a connection can
/// watch.
pub const DROPPABLE_EVENTS_MAX: usize = 512;
/// Maximum number of alarms that a client stores until its application has recorded them. With more, the oldest are dropped,
/// as in the queue of events.
pub const KEPT_ALARMS_MAX: usize = DROPPABLE_EVENTS_MAX;
/// Number of items of the open conversation that the full screen holds. Half of them fill the tallest terminal.
pub const SCREEN_MESSAGES_MAX: usize = 256;
/// Maximum number of warnings that the full-screen terminal client keeps until the user dismisses them.
pub const SCREEN_WARNINGS_MAX: usize = 64;
/// Maximum number of hits of a search on the full screen.
pub const SCREEN_HITS_MAX: usize = 200;
/// Maximum number of previews that the full screen reads before one drawing, so that a long list does not delay keys.
pub const SCREEN_PREVIEW_READS_MAX: usize = 16;
/// Maximum number of lines in the input history of the full-screen terminal client.
pub const SCREEN_LINES_MAX: usize = 100;
/// Milliseconds between two updates of the screen in the full-screen terminal client.
pub const SCREEN_DRAW_MS: u64 = 30;
/// Size in bytes of the page cache of a client's local database.
pub const CLIENT_CACHE_BYTES: usize = 8 * 1_024 * 1_024;
/// Bytes that a client reads from its socket with one call.
pub const CLIENT_READ_BYTES: usize = 64 * 1_024;
/// Milliseconds that a client has to write its remaining output before it closes the connection.
pub const DISCONNECT_MS_MAX: u64 = 1_000;
/// Maximum number of uploads and downloads that wait or run in a client.
pub const TRANSFERS_MAX: usize = 256;
/// Maximum time in milliseconds for which a request of a transfer moves no byte. The system may take a whole part of 1 MiB into
/// its buffer at once, which then needs that long at 28 kbit/s.
pub const FILE_REQUEST_MS_MAX: u64 = 300_000;
/// Maximum number of times that an upload asks which parts the server lacks. The second answer is normally empty. A third
/// is needed if the server has collected the upload during a long interruption.
pub const UPLOAD_ROUNDS_MAX: u32 = 3;
/// Maximum number of names that a download tries in a folder: `a.txt`, `a (2).txt` and so on.
pub const SAVED_NAMES_MAX: u32 = 1_000;
/// Milliseconds for which a server certainly keeps an inbox entry that a device has not acknowledged (29 days).
pub const INBOX_ENTRY_KEPT_MS: u64 = 29 * 24 * 3_600_000;
