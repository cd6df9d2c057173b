/** Bounds of this SDK. Those of the protocol are in the WebAssembly module. */

/** Bytes of a WebSocket message, as the protocol says. */
export const WEBSOCKET_MESSAGE_BYTES_MAX = 128 * 1024;
/** Bytes that wait in the browser's socket before more are given to it. */
export const SOCKET_BUFFER_BYTES_MAX = 256 * 1024;
/** Milliseconds between two looks at a socket whose buffer is full. */
export const SOCKET_BUFFER_LOOK_MS = 20;
/** Milliseconds until a WebSocket has to be open, or a token to be there. */
export const CONNECT_MS_MAX = 15_000;
/** Milliseconds between two attempts that something outside (network, page shown) asks for. */
export const NUDGE_MS_MIN = 1_000;
/** Milliseconds after which an attempt to connect is given up for a new one when something outside asks for it. */
export const ATTEMPT_MS_MIN = 3_000;
/** Milliseconds by which a timer has to be late to show that the device slept. */
export const SLEPT_MS_MIN = 5_000;
/** Milliseconds after which a machine that is at work gets new randomness. */
export const ENTROPY_MS = 60_000;
/** Longest wait of one timer: browsers cut longer ones to 32 bits. */
export const TIMER_MS_MAX = 60_000;
/** News without a mark that wait for listeners; the oldest make room. */
export const PASSING_EVENTS_MAX = 256;
/** Bytes of JSON that an application may give along with a send. The machine keeps them together with a key. */
export const REFERENCE_BYTES_MAX = 900;
/** Entries of one page of history, as the protocol says. */
export const PAGE_ITEMS_MAX = 256;
/** Bytes of the start of a text in the list of conversations, as the protocol says. */
export const PREVIEW_BYTES_MAX = 160;
/** Sends whose key and outcome are remembered after they are settled. */
export const SETTLED_KEYS_MAX = 1_024;
/** Outcomes that a tab remembers to have told. */
export const TOLD_OUTCOMES_MAX = 4_096;
/** Events of an async iterator that wait for its reader; beyond it the reader is told that it missed some. */
export const ITERATOR_EVENTS_MAX = 4_096;
/** Calls of one tab that wait for their answers. */
export const CALLS_MAX = 1_024;
/** Milliseconds between two questions of a visible tab to the leader, and the unanswered ones after which it takes over. */
export const LEADER_CHECK_MS = 1_000;
export const LEADER_CHECKS_MAX = 3;
/** Starts in a row that a leader tries if the database is lost during each. */
export const LEADER_STARTS_MAX = 3;
/** Rows that the conversion of an earlier layout, or another pass over all messages, has in memory at once. */
export const CONVERSION_ROWS_MAX = 512;
/** Milliseconds for which a tab of an earlier release is expected to answer after the conversion. */
export const OLD_TAB_MS_MAX = 10_000;
/** Items of a window on a timeline, unless the application chooses. */
export const WINDOW_ITEMS = 120;
/** Bytes of a thumbnail, as the content of messages allows. */
export const THUMBNAIL_BYTES_MAX = 16 * 1024;
/** Bytes of each encrypted part of a file but the last, as the content of messages says. */
export const FILE_PART_BYTES = 1024 * 1024;
/** Uploads that have not ended. */
export const UPLOADS_MAX = 32;
/** Times that an upload asks for the stored parts: at its start, at its end, and once more if the server has dropped it meanwhile. */
export const UPLOAD_ROUNDS_MAX = 3;
/** Requests for tickets and parts that a tab's uploads, and its downloads, have under way. The server allows a user 4. */
export const FILE_REQUESTS_MAX = 2;
/** Milliseconds without progress after which such a request is repeated. */
export const FILE_STALL_MS_MAX = 60_000;
/** Bytes a second at which the network may take what an upload has handed to it. Two requests on a line of 64 kbit/s have more. */
export const FILE_BYTES_PER_SECOND_MIN = 3_000;
/** Milliseconds between two reports of a transfer's progress within a part. */
export const FILE_PROGRESS_MS_MIN = 250;
/** Milliseconds before the first repetition of such a request. They double, up to the second value. */
export const FILE_RETRY_MS_MIN = 500;
export const FILE_RETRY_MS_MAX = 15_000;
/** Bytes and number of the local copies of files, without unfinished uploads. Those used longest ago make room. */
export const COPIES_BYTES_MAX = 512 * 1024 * 1024;
export const COPIES_MAX = 2_048;
/** Searches of all tabs that run at a time. The oldest makes room. */
export const SEARCHES_MAX = 4;
