//! All limits of Iris, with unit and reason.

mod clients;
mod database;
mod defects;
mod links;
mod members;
mod memory;
mod references;
mod restores;

pub use clients::*;
pub use database::*;
pub use defects::*;
pub use links::*;
pub use members::*;
pub use memory::*;
pub use references::*;
pub use restores::*;

// --- names and messages -----------------------------------------------------------------------------------

/// Bytes of the name of a user or device: an e-mail address fits, and rows stay small.
pub const NAME_BYTES_MAX: usize = 64;
/// Bytes of a message body. With all headers, a body of this size still fits one frame of 65,535 bytes.
pub const BODY_BYTES_MAX: usize = 32_768;
/// Greatest size in bytes of all copies of one message's body together, in the inboxes of its recipients. If the copies
/// would be larger, the body is stored only in its conversation, and the inbox entries refer to it. Copies are faster
/// to read. Rows of the conversation list follow the same rule: they contain a preview of the last message, or refer to
/// it.
pub const BODY_COPIES_BYTES_MAX: usize = 4 * 1_024;
/// Milliseconds for which the server recognises a repeated message id and gives the first answer again (7 days).
/// Messages with older ids are refused.
pub const DEDUP_WINDOW_MS: u64 = 7 * 24 * 3_600_000;
/// Milliseconds by which a message id may be dated ahead of the server's clock (5 minutes).
pub const ID_AHEAD_MS_MAX: u64 = 300_000;
/// Milliseconds an inbox entry is kept (30 days).
pub const INBOX_TTL_MS: u64 = 30 * 24 * 3_600_000;
/// Devices of one user.
pub const DEVICES_PER_USER_MAX: usize = 10;
/// Bytes of a device's label, which fits one line on a small screen.
pub const LABEL_BYTES_MAX: usize = 64;
/// Revoked devices of one user that the server remembers, about 70 KiB. With more, the one revoked first is forgotten,
/// once all tokens from before its revocation have expired.
pub const REVOKED_DEVICES_MAX: usize = 1_024;

// --- groups, receipts, presence ---------------------------------------------------------------------------

/// Members and invited users of one group, unless an operator sets another number.
pub const GROUP_MEMBERS_MAX: usize = 500;
/// Greatest value that an operator may set for [`GROUP_MEMBERS_MAX`]. A roster is kept in memory, and a message to the
/// group is written to all members in one decision.
pub const GROUP_MEMBERS_HARD_MAX: usize = 2_000;
/// Users that one group remembers, including former members. These may still read the history of their time in the
/// group.
pub const GROUP_ROSTER_MAX: usize = 10_000;
/// Bytes of the rows of all users that one group remembers.
pub const GROUP_ROSTER_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// User conversations of one user that stay in memory while nobody uses them. For each user whose presence this user
/// watches, one more can stay.
pub const USER_CONVERSATIONS_CACHED_MAX: usize = 32;
/// User conversations of one user that stay in memory while one more is loaded from storage: about 500 KiB. Some
/// commands need two at the same time, and with a lower limit, loading the second could evict the first.
pub const USER_CONVERSATIONS_WHILE_READING_MAX: usize = 4_096;
/// Periods of membership of one user in one group whose history the user may read. If the user joins once more, the
/// earliest period is dropped.
pub const MEMBERSHIP_PERIODS_MAX: usize = 32;
/// Bytes of a group's title, which fits one line on a small screen, also in scripts with three bytes per character.
pub const TITLE_BYTES_MAX: usize = 100;
/// Bytes of a group's description.
pub const DESCRIPTION_BYTES_MAX: usize = 512;
/// Bytes of the text of a message that the conversation list shows.
pub const PREVIEW_BYTES_MAX: usize = 160;
/// Ranges of `seq` that a user conversation stores for the user's own messages after the read marker, which do not
/// count as unread. If there are more ranges, only the number of messages is stored for the oldest.
pub const OWN_RANGES_MAX: usize = 16;
/// Least time in milliseconds between two reports of a client to the server about the read marker of the same
/// conversation.
pub const READ_MARKER_INTERVAL_MS: u64 = 250;
/// Least interval in milliseconds at which the acknowledgements and read markers of a user are committed together. The
/// receipts that follow from them are sent at the same time.
pub const ACKNOWLEDGE_INTERVAL_MS_MIN: u64 = 250;
/// Greatest interval in milliseconds at which the acknowledgements of a user are committed together. The interval
/// doubles up to this value while acknowledgements keep coming.
pub const ACKNOWLEDGE_INTERVAL_MS_MAX: u64 = 2_000;
/// Recent inbox entries of a connected user that are kept in memory, to find the authors who get a receipt when a
/// device acknowledges entries. If it acknowledges older entries, these are read from storage.
pub const RECENT_ENTRIES_PER_USER_MAX: usize = 256;
/// Milliseconds for which changes of receipt markers in a group are collected before the authors get their receipts.
pub const GROUP_RECEIPT_INTERVAL_MS: u64 = 1_000;
/// Users whose presence one connection can watch.
pub const WATCHED_MAX: usize = 256;
/// Milliseconds after which a watch ends if it is not renewed, for example because the watcher crashed.
pub const WATCH_LEASE_MS: u64 = 20_000;
/// Watchers of one user who are notified at each change. Further ones see the change when they renew their watch.
pub const WATCHERS_MAX: usize = 10_000;
/// Watchers of one user from which on further ones are not recorded if they may not see the user's presence. Only
/// recorded watchers are notified as soon as they may see it.
pub const HIDDEN_WATCHERS_MAX: usize = 256;
/// Presence queries that wait for their results in one worker. Further ones are refused with `busy`.
pub const PRESENCE_QUERIES_MAX: usize = 65_536;
/// Milliseconds that a request for the presence of users waits for the vnodes of these users. Then it is refused.
pub const PRESENCE_QUERY_MS_MAX: u64 = 2_000;
/// Milliseconds in which repeated typing notices of a user in one conversation are not passed on.
pub const TYPING_INTERVAL_MS: u64 = 1_000;
/// Least time in milliseconds between two stored updates of the time at which a user was last seen.
pub const LAST_SEEN_INTERVAL_MS: u64 = 60_000;
/// Milliseconds without a typing notice after which a user no longer counts as typing.
pub const TYPING_MS: u64 = 6_000;
/// Milliseconds in which a connection may send [`TYPING_PER_INTERVAL_MAX`] typing notices.
pub const TYPING_RATE_INTERVAL_MS: u64 = 1_000;
/// Typing notices that one connection may send in [`TYPING_RATE_INTERVAL_MS`]. Further ones are dropped. They are
/// counted apart, because the limit of requests in flight does not apply to requests without an answer.
pub const TYPING_PER_INTERVAL_MAX: usize = 8;
/// Bytes waiting to be sent to one connection above which typing notices are dropped. They are the least important
/// data.
pub const TYPING_OUTPUT_BYTES_MAX: usize = 64 * 1_024;
/// Bytes waiting to be sent to one connection above which only the latest presence of each user is kept.
pub const PRESENCE_OUTPUT_BYTES_MAX: usize = 256 * 1_024;

/// Messages and changes of groups that one user may send per minute, from all devices together, unless an operator sets
/// another number.
pub const MESSAGES_PER_MINUTE: u32 = 100;
/// Messages that a user may send without a pause after sending none for a while.
pub const MESSAGES_BURST: u32 = 100;
/// Greatest number of permits that a user's worker grants to another worker at a time. Each lets that worker accept one
/// message of the user without asking about the send quota.
pub const SEND_QUOTA_AHEAD: u32 = 16;
/// Milliseconds after which a worker asks again for permits to accept an author's messages, if it got no answer.
pub const SEND_QUOTA_RETRY_MS: u64 = 1_000;
/// Authors for whom a worker keeps permits to accept messages, because other workers count their send quotas.
pub const SEND_QUOTA_GRANTS_MAX: usize = 65_536;

// --- protocol ---------------------------------------------------------------------------------------------

/// Bytes of a frame's payload: the largest length that fits its two length bytes.
pub const FRAME_PAYLOAD_BYTES_MAX: usize = 65_535;
/// Bytes of a frame's payload before login. A login contains little more than a token.
pub const LOGIN_PAYLOAD_BYTES_MAX: usize = 4_096;
/// Bytes of a token.
pub const TOKEN_BYTES_MAX: usize = 2_048;
/// Items in one batch frame.
pub const BATCH_ITEMS_MAX: usize = 1_024;
/// Rows in one page of an inbox, of a conversation's history, of a group's members, or of receipts.
pub const PAGE_ITEMS_MAX: usize = 256;
/// Conversations in one page of the conversation list. With titles and previews they fit one frame.
pub const LIST_ITEMS_MAX: usize = 100;
/// Bytes of message bodies in one page, so that the page fits one frame.
pub const PAGE_BYTES_MAX: usize = 48 * 1_024;
/// Requests of one connection that wait for their answers. Further ones are refused with `busy`.
pub const REQUESTS_IN_FLIGHT_MAX: usize = 1_024;
/// Requests for pages that one connection may have in flight: few, because an answer can have tens of kilobytes.
pub const PAGE_REQUESTS_IN_FLIGHT_MAX: usize = 8;
/// Bytes that are pushed to a device before it acknowledges them. Above this, pushes stop and the device is told to
/// sync.
pub const PUSH_WINDOW_BYTES_MAX: usize = 256 * 1_024;
/// Entries that are pushed to a device before it acknowledges them. Above this, pushes stop and the device is told to
/// sync.
pub const PUSH_WINDOW_ENTRIES_MAX: usize = 4_096;

// --- tokens and logins ------------------------------------------------------------------------------------

/// Seconds from the issue of a token to its expiry (24 hours).
pub const TOKEN_LIFETIME_S_MAX: u64 = 86_400;
/// Milliseconds by which the time in a login may differ from the server's clock, in either direction.
pub const LOGIN_SKEW_MS_MAX: u64 = 60_000;
/// Milliseconds by which a token may be dated ahead of the server's clock, because synchronised clocks differ a little.
/// The revocation of all tokens of a user includes tokens that are dated ahead. Therefore the server answers such a
/// revocation only after this time, so that tokens issued after the answer are valid.
pub const TOKEN_AHEAD_MS_MAX: u64 = 1_000;
/// Least number of bytes in the shared secret of tokens: the length of the hash (RFC 7518 section 3.2).
pub const TOKEN_SECRET_BYTES_MIN: usize = 32;
/// Milliseconds before the expiry of a certificate from which on operators are reminded: 14 days, so that a weekly
/// check sees the reminder twice.
pub const CERTIFICATE_NOTICE_MS: u64 = 14 * 86_400_000;
/// Connections that one address may open per minute without logging in, unless configured otherwise. An address is an
/// IPv4 address or an IPv6 /64 network.
pub const CONNECTIONS_PER_MINUTE: u32 = 5;
/// Logins of one device per minute, unless configured otherwise: enough for a page that is reloaded often, or an
/// unstable network.
pub const LOGINS_PER_MINUTE: u32 = 10;
/// Logins per account and hour with a wrongly signed token, unless configured otherwise. More get `rate_limited`.
pub const FAILED_LOGINS_PER_HOUR: u32 = 10;
/// Greatest value that an operator may set for a rate limit. It is as good as no limit.
pub const RATE_MAX: u32 = 1_000_000;
/// An address that exceeds [`CONNECTIONS_PER_MINUTE`] may open further connections, up to this multiple of the limit.
/// Each of them has only [`LOGIN_TRIAL_MS_MAX`] for its login. This helps an office whose members all return at the
/// same time. Above that, connections are closed before the TLS handshake, because a handshake costs processor time.
pub const RATE_TRIALS_FACTOR: u32 = 20;
/// Milliseconds that a connection has for its login if its address has exceeded [`CONNECTIONS_PER_MINUTE`]: enough for
/// a few round trips.
pub const LOGIN_TRIAL_MS_MAX: u64 = 2_000;
/// Connections that browsers may open per minute from one address, as a multiple of [`CONNECTIONS_PER_MINUTE`]. Each
/// page opens several, and an office may load its pages at the same time.
pub const RATE_VISITS_FACTOR: u32 = 120;
/// Connections that a browser is assumed to open to load the web client. After a login from the web client, this many
/// are taken off the connections that count against the rate limit of its IP address.
pub const VISITS_PER_PAGE: u32 = 6;
/// Greatest number of addresses, devices or accounts that one rate limit remembers, in a table of about 8 MiB. When it
/// is full, those that have used the least of their limit are forgotten.
pub const RATE_ENTRIES_MAX: usize = 65_536;
/// Bytes of the nonce in a login.
pub const NONCE_BYTES: usize = 16;
/// Login nonces of one user that are remembered, each for four minutes. Further logins are refused with `busy`. The
/// number is enough for [`LOGINS_PER_MINUTE`] on all devices of a user.
pub const NONCES_PER_USER_MAX: usize = 512;
/// Milliseconds for which the revocation of a token is remembered after the token has expired (30 days). If the clock
/// is set back for a while, the token must not become valid again.
pub const REVOKED_TOKENS_KEPT_MS: u64 = 30 * 24 * 3_600_000;
/// Login nonces of one user that are stored, so that the server also recognises repeated ones after a restart.
pub const NONCES_STORED_MAX: usize = 64;
/// Milliseconds by which the clock has to go back before the server treats it as set back. Smaller differences occur
/// between two readings of a clock that runs normally.
pub const CLOCK_STEP_MS: u64 = 100;

// --- connections ------------------------------------------------------------------------------------------

/// Milliseconds for the TLS handshake.
pub const HANDSHAKE_MS_MAX: u64 = 5_000;
/// Milliseconds after which a client also tries the server's next address if the first has not answered (RFC 8305).
pub const CONNECT_ATTEMPT_DELAY_MS: u64 = 250;
/// Milliseconds after which a client also tries the server's next address if the first one has answered, but has not
/// finished the TLS handshake.
pub const SECURE_ATTEMPT_DELAY_MS: u64 = 2_000;
/// Milliseconds between two checks by which a client notices that the device was asleep. Timers stop during sleep.
pub const SLEEP_CHECK_INTERVAL_MS: u64 = 5_000;
/// Milliseconds that a client has at least to send its ClientHello: a round trip over a slow network. Afterwards
/// another connection may take its place if too many handshakes are in progress.
pub const HELLO_MS_MIN: u64 = 500;
/// Milliseconds from the end of the handshake to the end of the login.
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
/// Milliseconds without data from the server after which a client pings if it waits for an answer.
pub const WAITING_PING_INTERVAL_MS: u64 = 5_000;
/// Milliseconds a client waits for the answer to its login.
pub const LOGIN_ANSWER_MS_MAX: u64 = 15_000;
/// TLS handshakes that one event loop has in progress. Further connections wait in the listen queue of the socket, or
/// replace the oldest connection that has not sent a ClientHello.
pub const HANDSHAKES_IN_FLIGHT_MAX: usize = 256;
/// Bytes waiting to be sent to one connection above which the server reads no more from it.
pub const OUTPUT_BYTES_MAX: usize = 512 * 1_024;
/// Milliseconds after which a client that was refused with `busy` may try again.
pub const BUSY_RETRY_AFTER_MS: u32 = 200;
/// Bytes of handshake messages that are accepted in one direction. A ClientHello with a hybrid key exchange has about
/// 1,800.
pub const HANDSHAKE_BYTES_MAX: usize = 32 * 1_024;
/// Milliseconds that the socket of a closed connection stays open, so that the client can read the reason.
pub const LINGER_MS_MAX: u64 = 2_000;
/// Greatest pause in milliseconds between two turns of an event loop under load. During the pause, answers and pushes
/// gather that are then written together.
pub const LOOP_REST_MS_MAX: u64 = 5;
/// Least pause in milliseconds of an event loop that has just written to many connections.
pub const LOOP_REST_MS_MIN: u64 = 2;
/// File descriptors that are kept free of connections, for the log, run files, merges and administration.
pub const DESCRIPTORS_RESERVED: u64 = 512;
/// Milliseconds for which no connection is accepted, or no file scrubbed, after the process ran out of file descriptors
/// or memory.
pub const ACCEPT_PAUSE_MS: u64 = 100;
/// Keys of TLS connections that one event loop keeps ready for use, a power of two. They take up to 2.4 MiB.
pub const CIPHER_CONTEXTS_MAX: usize = 4_096;
/// Calls to rustls after a failed handshake to get the TLS alert for the client. Several can be needed, because rustls
/// returns its earlier output first.
pub const ALERT_STEPS_MAX: usize = 8;
/// TLS records that are encrypted with one key. RFC 8446 section 5.5 allows 2^24.5 for AES-GCM.
pub const RECORDS_PER_KEY_MAX: u64 = 1 << 23;
/// TLS key updates that a client may send without data between them.
pub const KEY_UPDATES_IN_A_ROW_MAX: u8 = 16;
/// Milliseconds after which an event loop checks the next quarter of its connections for deadlines that have passed.
pub const DEADLINE_SCAN_PART_MS: u64 = 250;
/// Bytes that are read from one socket in one turn, including the beginning of a TLS record that an earlier turn read.
pub const SOCKET_READ_BYTES: usize = 128 * 1_024;
/// Bytes of memory that a new batch frame reserves.
pub const BATCH_CAPACITY_BYTES: usize = 1_024;

// --- web listeners -----------------------------------------------------------------------------------------

/// Different reasons for refused connections and logins that an edge counts for its next summary in the log. They need
/// a limit, because a reason can contain the address of a proxy.
pub const REFUSAL_REASONS_MAX: usize = 256;
/// Bytes of a PROXY protocol header: addresses, and optional data such as the name in the certificate of a client.
pub const PROXY_HEADER_BYTES_MAX: usize = 2 * 1_024;
/// Bytes of the head of an HTTP request. There is room for cookies of other servers on the same host.
pub const HTTP_HEAD_BYTES_MAX: usize = 8 * 1_024;
/// Number of headers in an HTTP request. Browsers send about 20.
pub const HTTP_HEADERS_MAX: usize = 64;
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
/// Bytes of a WebSocket message in either direction: two frames of the largest size.
pub const WEBSOCKET_MESSAGE_BYTES_MAX: usize = 128 * 1_024;
/// Bytes of answers to WebSocket pings that wait to be sent. With more, only the latest ping is answered.
pub const WEBSOCKET_PONG_BYTES_MAX: usize = 4 * 1_024;

// --- log and derived state --------------------------------------------------------------------------------

/// Bytes of events after which a chunk is complete. The last decision of a chunk may exceed it.
pub const CHUNK_BYTES_MAX: usize = 1_024 * 1_024;
/// Bytes of events that are decided but not committed. Above this, requests are refused with `busy`.
pub const UNCOMMITTED_BYTES_MAX: usize = 32 * CHUNK_BYTES_MAX;
/// Logs to which one server appends at the same time. Each worker has one, so this is also the greatest number of
/// workers. The positions of all logs have to fit one block of the durable mark.
pub const LOGS_MAX: usize = 16;
/// Bytes of a log segment.
pub const SEGMENT_BYTES: u64 = 16 * 1_024 * 1_024;
/// Bytes of a log after the oldest checkpoint of a vnode. Above this, vnodes are flushed, the one with the oldest
/// checkpoint first.
pub const LOG_TAIL_BYTES_MAX: u64 = 128 * 1_024 * 1_024;
/// Bytes of a vnode's memory tables above which the vnode is flushed.
pub const FLUSH_BYTES: usize = 1_024 * 1_024;
/// Milliseconds after which a vnode with rows only in memory is flushed (15 minutes). The time is long, because fewer
/// runs result, and entries that are acknowledged in the meantime are never written. [`LOG_TAIL_BYTES_MAX`] limits the
/// replay at a start.
pub const FLUSH_INTERVAL_MS: u64 = 900_000;
/// Bytes of memory tables that are flushed together. During a flush, their rows are in memory several times.
pub const FLUSH_CYCLE_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Milliseconds without a commit after which a worker counts as idle.
pub const QUIET_MS: u64 = 2_000;
/// Bytes of memory tables above which an idle worker flushes, to free memory and shorten the next start.
pub const QUIET_FLUSH_BYTES: usize = 4 * 1_024 * 1_024;
/// Bytes of all memory tables of a worker. Above this, new work waits for a flush.
pub const DIRTY_BYTES_MAX: usize = 128 * 1_024 * 1_024;
/// Divisor for the free part of [`DIRTY_BYTES_MAX`]: the rows of one decision may take at most a quarter of it.
/// Decisions with more rows wait for a flush.
pub const FREE_MEMORY_DIVISOR: usize = 4;
/// Bytes of messages that wait until state is loaded or memory is free. Above this, messages are refused with `busy`.
pub const WAITING_BYTES_MAX: usize = 64 * 1_024 * 1_024;
/// Bytes of a block in runs whose rows are read one by one. It is small, because a whole block is read and decrypted
/// for one row.
pub const POINT_BLOCK_BYTES: usize = 8 * 1_024;
/// Bytes of a block in runs whose rows are read in ranges (history, inbox, streams).
pub const SCAN_BLOCK_BYTES: usize = 32 * 1_024;
/// Bytes of a block in the index of a run. Such a block lists hundreds of others.
pub const INDEX_BLOCK_BYTES: usize = 16 * 1_024;
/// Bytes up to which a block is compressed. A larger block has a single row, and is stored uncompressed. Readers refuse
/// compressed blocks that claim to be larger.
pub const COMPRESSED_BLOCK_BYTES_MAX: usize = 256 * 1_024;
/// Number of blocks that a scan reads with one call. Only the first block is read alone.
pub const READ_AHEAD_BLOCKS: usize = 4;
/// Bits in a run's Bloom filter for each user or conversation that has rows in the run. With 10 bits, about one in a
/// hundred lookups of a user or conversation without rows in the run reads a block in vain.
pub const FILTER_BITS_PER_PREFIX: usize = 10;
/// Greatest size in bytes of a run's filter that stays in memory. Runs with such small filters are new, and are read
/// most often.
pub const ROOT_FILTER_BYTES_MAX: usize = 4 * 1_024;
/// Bytes after which a run ends and the next run of the sequence begins. All blocks of a new run are in memory until it
/// is written.
pub const RUN_BYTES_MAX: u64 = 32 * 1_024 * 1_024;
/// Number of sequences of runs with the same level from which on they are merged, in tables whose rows are replaced by
/// newer ones. It is low, because a user or conversation that changes often has rows in each sequence.
pub const REPLACED_MERGE_RUNS_MIN: usize = 4;
/// Number of sequences of runs with the same level from which on they are merged, in tables whose rows are written
/// once. With 4, merges would write a message seven times within a month instead of five.
pub const APPENDED_MERGE_RUNS_MIN: usize = 8;
/// Sequences of runs that one merge reads. A few blocks of each are in memory at the same time.
pub const MERGE_RUNS_MAX: usize = 32;
/// Bytes that one merge of a time window reads after the window is over. Until the old runs are deleted, the merged
/// ones need the same space a second time. A server that stops may have to wait for the merge. Sequences above half of
/// this size are not merged any more.
pub const MERGE_BYTES_MAX: u64 = 512 * 1_024 * 1_024;
/// Ratio of sizes for merges of tables whose rows are replaced by newer ones. The oldest runs are merged with all newer
/// runs if they are at most this many times as large as the newer runs together. Then replaced rows need at most half
/// as much space as current ones.
pub const REPLACED_MERGE_RATIO_MAX: u64 = 2;
/// Bytes that merges or expiries of several vnodes read in one call. A single merge may read more.
pub const MERGE_BATCH_BYTES: u64 = 16 * 1_024 * 1_024;
/// Bytes of decoded run blocks that are kept in memory.
pub const BLOCK_CACHE_BYTES: usize = 64 * 1_024 * 1_024;
/// Bytes of loaded users and conversations that a worker keeps in memory. Above this, unchanged ones are evicted.
pub const STATE_CACHE_BYTES: usize = 64 * 1_024 * 1_024;
/// Free bytes on the disk below which the server refuses writes. On a small disk the limit is 5 % of its size.
pub const DISK_RESERVE_BYTES: u64 = 1_024 * 1_024 * 1_024;
/// Bytes that a start reads first of each run file. They contain the header and the index of most files.
pub const RUN_FILE_FIRST_READ_BYTES: u64 = 16 * 1_024;
/// Bytes of the index in a run file, which lists the file's runs. There is room for far more runs than a flush writes.
pub const RUN_FILE_INDEX_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Run files that are kept open for later reads.
pub const RUN_FILES_OPEN_MAX: usize = 256;
/// Bytes of runs that are copied together out of old run files, so that files with mostly deleted runs can go.
pub const COMPACT_BYTES: u64 = 16 * 1_024 * 1_024;
/// Bytes that a scrub reads per second: 600 GB a week, without a noticeable load.
pub const SCRUB_BYTES_PER_S: u64 = 1_024 * 1_024;
/// Bytes that a scrub reads in one step. A server that stops may have to wait for them.
pub const SCRUB_TURN_BYTES: u64 = 256 * 1_024;
/// Least time in milliseconds from the start of one scrub to the start of the next, so that a small store is not read
/// all the time.
pub const SCRUB_ROUND_MS_MIN: u64 = 24 * 3_600_000;
/// Milliseconds between two searches for run files that have to be repaired, because a read has found damage.
pub const REPAIR_INTERVAL_MS: u64 = 1_000;
/// Milliseconds until a failed repair of a run file is tried again. It can fail because the disk is full.
pub const REPAIR_RETRY_MS: u64 = 60_000;
/// Milliseconds that a backup may take. While it runs, files that are no longer needed stay on the disk.
pub const BACKUP_MS_MAX: u64 = 3_600_000;
/// Milliseconds that a backup gets to end after it has taken too long, or after the server's disk has become nearly
/// full. Then the server assumes that the backup's disk does not answer, and gives the backup up.
pub const BACKUP_HANGS_MS: u64 = 60_000;
/// Bytes that are written with one call when a new log segment is created and filled with blank blocks.
pub const SEGMENT_STRIDE_BYTES: usize = 256 * 1_024;
/// Ratio of sizes for merges within a time window that is over. An old run is merged with all newer runs if it is at
/// most this many times as large as the newer runs together.
pub const CLOSED_MERGE_RATIO_MAX: u64 = 4;
/// Bytes of a run file that are written with one call.
pub const RUN_FILE_WRITE_BYTES: usize = 1_024 * 1_024;
/// Ciphers for logs and runs that are kept in memory. Each needs about 600 bytes.
pub const CIPHERS_MAX: usize = 1_024;
/// Milliseconds until a worker checks again if an append in doubt was written.
pub const DOUBT_RETRY_MS: u64 = 1_000;
/// Bytes that one decision can add to a chunk. The largest are the creation of a group with [`GROUP_MEMBERS_HARD_MAX`]
/// members and a message to it, with each member in another vnode: a test measures 722,776 bytes.
pub const DECISION_BYTES_MAX: usize = 1_024 * 1_024;
/// Milliseconds until a failed flush is tried again.
pub const FLUSH_RETRY_MS: u64 = 1_000;
/// Milliseconds between two searches for expired data.
pub const EXPIRY_CHECK_INTERVAL_MS: u64 = 10_000;
/// Milliseconds by which the clock must jump ahead before the deletion of expired data pauses: more than any correction
/// of a working clock, and less than a time window.
pub const CLOCK_JUMP_MS: u64 = 12 * 3_600_000;
/// Milliseconds for which expiry pauses after the clock jumped ahead, so that an operator can correct a wrong clock.
/// Expired data is deleted for ever.
pub const EXPIRY_CAUTION_MS: u64 = 3_600_000;
/// Milliseconds for which expiry pauses after a start, so that the system can correct a wrong clock. If it were longer,
/// a server that was off for days would keep too much expired data.
pub const EXPIRY_START_CAUTION_MS: u64 = 10_000;
/// Milliseconds until a merge, or the deletion of merged runs, is tried again after a failure.
pub const MERGE_RETRY_MS: u64 = 10_000;
/// Milliseconds until a worker reads the vnode directory again, if it does not know whether its change was written.
pub const DIRECTORY_RETRY_MS: u64 = 1_000;
/// Milliseconds after which a client may try again whose request was refused with `storage_full`.
pub const STORAGE_FULL_RETRY_AFTER_MS: u32 = 5_000;
/// Forwards in one frame of a stream.
pub const STREAM_FRAME_FORWARDS_MAX: usize = 256;
/// Milliseconds after which the source of a stream sends unconfirmed forwards again.
pub const STREAM_RESEND_MS: u64 = 1_000;
/// Milliseconds after which rows that could not be read are read again, because forwards wait for them.
pub const UNREADABLE_RETRY_MS: u64 = 10_000;
/// Milliseconds for which rows must be unreadable, but not damaged, before the forwards that need them are parked.
pub const UNREADABLE_AFTER_MS: u64 = 5_000;
/// Parked forwards that wait for the same rows, which cannot be read. With more, the oldest are dropped.
pub const PARKED_FOR_SAME_ROWS_MAX: usize = 1_024;
/// Bytes of parked forwards of one user whose rows cannot be read. With more, the oldest are dropped.
pub const PARKED_FOR_SAME_ROWS_BYTES_MAX: usize = 1_024 * 1_024;
/// Bytes of all parked forwards that a worker keeps in memory.
pub const PARKED_BYTES_MAX: usize = 16 * 1_024 * 1_024;
/// Groups and users that are loaded together after a start, to send the receipts that were due before it.
pub const UNSENT_RECEIPT_LOADS_MAX: usize = 32;
/// Milliseconds between two loads of [`UNSENT_RECEIPT_LOADS_MAX`] groups and users, whose receipts were not sent before
/// the last start.
pub const UNSENT_RECEIPT_LOADS_MS: u64 = 250;
/// Forwards that wait at the destination of a stream until their recipients are loaded. Further ones are dropped, and
/// the source sends them again later.
pub const STREAM_INCOMING_MAX: usize = 4_096;
/// Bytes of rows that are in memory while a start replays the logs.
pub const RECOVER_BYTES_MAX: usize = 32 * 1_024 * 1_024;
/// Greatest size in bytes of a sealed log that counts as trimmed. A start trims larger ones again.
pub const TRIMMED_LOG_BYTES: u64 = 64 * 1_024;
/// Bytes of a stored chunk: [`CHUNK_BYTES_MAX`], the last decision, which may exceed it, and the overhead of
/// encryption.
pub const STORED_CHUNK_BYTES_MAX: usize = 4 * CHUNK_BYTES_MAX;
/// Bytes of the key of a register.
pub const REGISTER_KEY_BYTES_MAX: usize = 256;
/// Bytes of the value of a register. The manifest of a vnode with tens of thousands of runs fits.
pub const REGISTER_BYTES_MAX: usize = 4 * 1_024 * 1_024;
/// Bytes of an entry in the vnode directory: the value of a register without the overhead of encryption.
pub const DIRECTORY_ENTRY_BYTES_MAX: usize = REGISTER_BYTES_MAX - 1_024;
