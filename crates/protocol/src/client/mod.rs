//! The client's end of a connection.

mod event;
mod receive;
mod requests;

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_types::limits::{
    LOGIN_ANSWER_MS_MAX, NONCE_BYTES, PING_INTERVAL_MS, PONG_MS_MAX, PROBE_MS_MAX, WAITING_PING_INTERVAL_MS,
};
use iris_types::request::{AnswerKind, RequestId};
use iris_types::{Cursor, DeviceId, ErrorCode, HistoryEntry, Monotonic, Offset, Refusal, Timestamp};

pub use self::event::ClientEvent;
use crate::authenticate::Authenticate;
pub use crate::entry::Entry;
use crate::framing::PartialFrame;
use crate::hello::ClientHello;
use crate::output::Output;
use crate::ping::Ping;
use crate::read_inbox::encode_sync;
use crate::{Capabilities, Versions, acknowledge};

/// Protocol versions that a client offers, and the data of its login.
#[derive(Clone)]
pub struct ClientConfig {
    pub versions: Versions,
    pub capabilities: Capabilities,
    pub token: Bytes,
    pub device: DeviceId,
    /// Random bytes, new for each connection. The server refuses a login with a repeated nonce.
    pub nonce: [u8; NONCE_BYTES],
    /// Current time, which the client sends with its login: the device's clock, corrected by its difference to the
    /// server's clock if that is known.
    pub at: Timestamp,
}

/// State machine of the client's side of a connection. It takes and returns unencrypted bytes; the caller handles the
/// socket and TLS. Its first output contains the frames Hello and Authenticate.
#[derive(Debug)]
pub struct ClientConnection {
    stage: Stage,
    versions: Versions,
    /// Protocol version in use, 0 until the server has sent its Hello.
    version: u8,
    capabilities: Capabilities,
    closed_with: Option<ErrorCode>,
    opened_at: Monotonic,
    last_received_at: Monotonic,
    pinged_at: Monotonic,
    /// Time at which the connection times out unless the server sends something. Sending a ping sets it, and any
    /// received bytes reset it to `None`.
    pong_deadline: Option<Monotonic>,
    pings: u64,
    partial: PartialFrame,
    output: Output,
    /// Offset of the last received inbox entry, which the next entry has to follow. Starting a sync resets it to the
    /// offset after which entries are requested.
    last: Offset,
    /// Inbox offset up to which no more Acknowledge frames have to be written. It is `last` once the device has stored
    /// all that it has received.
    acknowledged: Offset,
    /// Highest inbox offset whose acknowledgement is still to be written to `output`, so that one frame covers many
    /// entries. `None` if there is none, and always in protocol version 1, which writes acknowledgements at once.
    to_acknowledge: Option<Offset>,
    /// Request id of the current sync, `None` if there is none.
    sync_request: Option<RequestId>,
    /// `true` if the sync page that is being received has contained an entry or a gap so far. If it stays empty and is
    /// not the last page, the connection acknowledges it by itself.
    page_has_content: bool,
    sends_unanswered: u32,
    /// Messages received so far for each unanswered ReadHistory request. A page of history arrives in several frames.
    history_pages: BTreeMap<RequestId, Vec<HistoryEntry>>,
    /// Expected kind of answer for each unanswered request, to detect a wrong answer from the server. Syncs, history
    /// requests and sent messages are tracked in `sync_request`, `history_pages` and `sends_unanswered` instead.
    expected_answers: BTreeMap<RequestId, ExpectedAnswer>,
}

#[derive(Clone, Copy, Debug)]
struct ExpectedAnswer {
    kind: AnswerKind,
    /// Opcode of the request. A server that does not know it names only the opcode in its refusal.
    opcode: Option<u8>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The client waits for the server's Hello.
    Opened,
    /// The client waits for Ready, the server's answer to the login.
    LoggingIn,
    Ready,
    Closed,
}

impl ClientConnection {
    #[must_use]
    pub fn new(config: ClientConfig, now: Monotonic) -> Self {
        let ClientConfig { versions, capabilities, token, device, nonce, at } = config;
        let mut output = Output::default();
        ClientHello { versions, capabilities }.encode(output.frames());
        Authenticate { token, device, nonce, at }.encode(output.frames());
        Self {
            stage: Stage::Opened,
            versions,
            version: 0,
            capabilities,
            closed_with: None,
            opened_at: now,
            last_received_at: now,
            pinged_at: now,
            pong_deadline: None,
            pings: 0,
            partial: PartialFrame::default(),
            output,
            last: Offset::ZERO,
            acknowledged: Offset::ZERO,
            to_acknowledge: None,
            sync_request: None,
            page_has_content: false,
            sends_unanswered: 0,
            history_pages: BTreeMap::new(),
            expected_answers: BTreeMap::new(),
        }
    }

    /// Processes bytes from the server, and appends the resulting events to `events`. An incomplete frame at the end is
    /// buffered until the next call.
    pub fn receive(&mut self, bytes: &[u8], now: Monotonic, events: &mut Vec<ClientEvent>) {
        receive::receive(self, bytes, now, events);
    }

    /// Tells the server that the device has stored all inbox entries up to `up_to`. Protocol version 1 sends one frame
    /// per entry, version 2 one frame for all. An offset may be acknowledged again, because a server that crashed may
    /// have lost the earlier acknowledgement.
    pub fn acknowledge(&mut self, up_to: Offset) {
        if self.stage != Stage::Ready {
            return;
        }
        if self.version >= 2 {
            self.acknowledged = self.acknowledged.max(up_to.min(self.last));
            self.to_acknowledge = self.to_acknowledge.max(Some(up_to));
            return;
        }
        let is_repeated = up_to <= self.acknowledged;
        while self.acknowledged < up_to.min(self.last) {
            self.acknowledged.0 += 1;
            acknowledge::encode(self.acknowledged, self.output.frames());
        }
        if is_repeated || up_to > self.last {
            acknowledge::encode(up_to, self.output.frames());
        }
    }

    /// Starts a sync: requests all inbox entries after the cursor `after`. The server sends them in pages, and then
    /// pushes new ones.
    pub fn sync(&mut self, id: RequestId, after: impl Into<Cursor>) {
        if self.stage != Stage::Ready {
            return;
        }
        self.flush_acknowledgement();
        self.sync_request = Some(id);
        self.page_has_content = false;
        let after = after.into();
        self.last = after.offset;
        self.acknowledged = after.offset;
        encode_sync(id, after, self.output.frames());
    }

    /// Sends a ping. [`Self::handle_deadline`] also does this at regular intervals.
    pub fn ping(&mut self, now: Monotonic) {
        self.send_ping(now, PONG_MS_MAX);
    }

    /// Sends a ping with a short timeout, for a caller that suspects a broken connection, for example after a change of
    /// network. Further calls do not extend the timeout.
    pub fn probe(&mut self, now: Monotonic) {
        self.send_ping(now, PROBE_MS_MAX);
    }

    /// Moves all waiting output to `out`. Returns `true` if there was any.
    pub fn transmit(&mut self, out: &mut Vec<u8>) -> bool {
        self.flush_acknowledgement();
        self.output.transmit(out)
    }

    /// Returns the number of bytes that wait for [`Self::transmit`], not counting a pending acknowledgement, which is
    /// encoded only during that call.
    #[must_use]
    pub fn pending_output_bytes(&self) -> usize {
        self.output.len()
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called, or `None` once the connection is closed.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        match self.stage {
            Stage::Closed => None,
            Stage::Opened | Stage::LoggingIn => Some(self.opened_at.plus_millis(LOGIN_ANSWER_MS_MAX)),
            Stage::Ready => Some(self.pong_deadline.unwrap_or_else(|| self.ping_at())),
        }
    }

    /// Sends a ping if one is due. Closes with `timed_out` if the server has been silent for too long.
    pub fn handle_deadline(&mut self, now: Monotonic, events: &mut Vec<ClientEvent>) {
        if self.deadline().is_none_or(|deadline| deadline > now) {
            return;
        }
        if self.stage == Stage::Ready && self.pong_deadline.is_none() {
            self.ping(now);
        } else {
            self.end_connection(ErrorCode::TimedOut.into(), false, events);
        }
    }

    /// Returns `true` if the login was accepted and the connection is not closed.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.stage == Stage::Ready
    }

    /// Returns the protocol version that the server has chosen, `None` until it has sent its Hello.
    #[must_use]
    pub fn version(&self) -> Option<u8> {
        Some(self.version).filter(|version| *version != 0)
    }

    /// Returns the reason why the connection was closed, `None` while it is open.
    #[must_use]
    pub fn closed_with(&self) -> Option<ErrorCode> {
        self.closed_with
    }

    fn send_ping(&mut self, now: Monotonic, limit_ms: u64) {
        if self.stage != Stage::Ready {
            return;
        }
        let pong_deadline = now.plus_millis(limit_ms);
        self.pong_deadline =
            Some(self.pong_deadline.map_or(pong_deadline, |former| former.min(pong_deadline)));
        self.pings += 1;
        self.pinged_at = now;
        Ping { token: self.pings }.encode(self.output.frames());
    }

    /// Returns the time at which the next ping is due. Pings are sent at a regular interval, and sooner if a request is
    /// unanswered and the server is silent.
    fn ping_at(&self) -> Monotonic {
        let regular = self.pinged_at.plus_millis(PING_INTERVAL_MS);
        let is_waiting = self.sends_unanswered > 0
            || self.sync_request.is_some()
            || !self.history_pages.is_empty()
            || !self.expected_answers.is_empty();
        if !is_waiting {
            return regular;
        }
        let quiet_since = self.last_received_at.max(self.pinged_at);
        regular.min(quiet_since.plus_millis(WAITING_PING_INTERVAL_MS))
    }

    fn acknowledge_empty_page(&mut self, last: Offset) {
        self.flush_acknowledgement();
        acknowledge::encode(last, self.output.frames());
    }

    fn flush_acknowledgement(&mut self) {
        if let Some(up_to) = self.to_acknowledge.take() {
            acknowledge::encode(up_to, self.output.frames());
        }
    }

    fn end_connection(&mut self, refusal: Refusal, by_server: bool, events: &mut Vec<ClientEvent>) {
        if self.stage == Stage::Closed {
            return;
        }
        self.stage = Stage::Closed;
        self.closed_with = Some(refusal.code);
        events.push(ClientEvent::Closed { refusal, by_server });
    }
}
