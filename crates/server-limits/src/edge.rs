//! Limits of logins, connections and web listeners.

// --- protocol ---------------------------------------------------------------------------------------------

/// Maximum number of conversations in a page of the conversation list, so that the page fits one frame.
pub const LIST_ITEMS_MAX: usize = 100;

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

/// Minimum time in milliseconds that a new connection gets to send its TLS ClientHello: one slow round trip. After
/// that, it may be closed to make room for another connection if the server has none.
pub const HELLO_MS_MIN: u64 = 500;
/// TLS handshakes that one event loop can have in progress on the smallest machine. A further ClientHello waits, or replaces the
/// oldest one that is incomplete.
pub const HANDSHAKES_IN_FLIGHT_MIN: usize = 256;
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
