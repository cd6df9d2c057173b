//! Events that a client's connection reports.

use iris_types::request::{Answer, Attached, RequestId, Sent};
use iris_types::{Offset, Presence, Refusal, Timestamp, Typing};

use crate::entry::Entry;
use crate::{Capabilities, DrainHint, ServerLimits};

/// An event that a client's connection reports after it has received bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientEvent {
    /// The server has accepted the login. The client can send messages, and gets entries after it has called
    /// [`super::ClientConnection::sync`].
    Ready {
        attached: Attached,
        version: u8,
        capabilities: Capabilities,
        limits: ServerLimits,
    },
    /// The server has refused the login. The event `Closed` follows.
    LoginRefused {
        refusal: Refusal,
        server_time: Timestamp,
    },
    /// The server has committed a message, or a change of a group, that this device has sent. If `sent` has an offset,
    /// the device gets no separate inbox entry for the message: this event counts as the entry at that offset, and has
    /// to be acknowledged like one.
    /// `Sent` and `Entries` events are reported in the order of their offsets.
    Sent {
        request: RequestId,
        sent: Sent,
    },
    /// The server has refused a request. The request id is 0 if it refused an acknowledgement, or a frame with an
    /// opcode that it does not know. `server_time` is 0 if the refusal contains no time.
    Refused {
        request: RequestId,
        refusal: Refusal,
        server_time: Timestamp,
    },
    /// New inbox entries with consecutive offsets. If `gap` is `None`, they directly follow the previously received
    /// entry. Otherwise they follow the gap, which is the first and last offset of entries that expired before the
    /// device got them.
    Entries {
        gap: Option<(Offset, Offset)>,
        entries: Vec<Entry>,
    },
    /// The end of a page of a sync. `last` is the offset of the last entry received so far, `log_end` that of the
    /// newest entry in the inbox. If `live` is `true`, the server pushes new entries from now on. Otherwise it sends
    /// the next page, at the latest when the device has stored and acknowledged this one.
    PageEnd {
        request: RequestId,
        last: Offset,
        log_end: Offset,
        live: bool,
    },
    /// The server has stopped pushing entries. The client has to acknowledge all that it has received, and then to call
    /// [`super::ClientConnection::sync`] again.
    SyncNeeded,
    /// The answer to any request except a sync or one that is answered by `Sent`.
    /// [`iris_types::request::Request::properties`] tells which kind of answer each request gets.
    /// The answers [`Answer::Accepted`] and [`Answer::Queued`] to a message are reported by this event, too.
    Answered {
        request: RequestId,
        answer: Answer,
    },
    /// The presence of a watched user has changed.
    Presence(Presence),
    /// A user has started or stopped typing in a conversation. If no further event follows, the user counts as having
    /// stopped after [`iris_types::limits::TYPING_MS`].
    Typing(Typing),
    /// The server is about to stop, and refuses new requests. The client reconnects after the time in the hint.
    Drain(DrainHint),
    /// The server's overload level has changed. Each connection begins at level 0.
    Load {
        level: u8,
    },
    Pong,
    /// The connection has ended, and the transport has to be closed. This is always the last event. If `by_server` is
    /// `false`, the client ended it, because the server violated the protocol (`bad_frame`, `wrong_state`) or was
    /// silent for too long (`timed_out`).
    Closed {
        refusal: Refusal,
        by_server: bool,
    },
}
