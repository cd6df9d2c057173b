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
    /// Time of the login by the device's clock, corrected by the server's time if that is known.
    pub at: Timestamp,
}

/// State machine of a connection on the client's side. It takes and returns bytes without TLS. Its first output
/// contains the frames Hello and Authenticate.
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
    /// Time by which the server has to answer a ping. `None` if no ping waits for its answer.
    pong_deadline: Option<Monotonic>,
    pings: u64,
    partial: PartialFrame,
    output: Output,
    /// Offset of the last received inbox entry. When a sync begins, the offset after which it begins.
    last: Offset,
    /// Highest offset for which an acknowledgement was written to `output`.
    acknowledged: Offset,
    /// Offset to acknowledge with the next output. `None` if there is nothing new, and always in version 1.
    to_acknowledge: Option<Offset>,
    /// Request id of the current sync, `None` if there is none.
    sync_request: Option<RequestId>,
    /// `true` if the current page of the sync has contained an entry or a gap.
    page_has_content: bool,
    sends_unanswered: u32,
    /// Requested pages of history, with the messages received so far.
    history_pages: BTreeMap<RequestId, Vec<HistoryEntry>>,
    /// Kind of the answer that each unanswered request will get. Syncs, pages of history and sent messages are not
    /// included: they are in `sync_request`, `history_pages` and `sends_unanswered`.
    expected_answers: BTreeMap<RequestId, AnswerKind>,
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

    /// Processes received bytes, and keeps only an incomplete frame at their end.
    pub fn receive(&mut self, bytes: &[u8], now: Monotonic, events: &mut Vec<ClientEvent>) {
        receive::receive(self, bytes, now, events);
    }

    /// Acknowledges all entries up to an offset. The device must have stored them. In version 1 each entry gets a
    /// frame, in version 2 the next output contains one frame for all. Offsets from before the sync can be acknowledged
    /// again, because a server that crashed may have lost the acknowledgement.
    pub fn acknowledge(&mut self, up_to: Offset) {
        if self.stage != Stage::Ready {
            return;
        }
        if self.version >= 2 {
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

    /// Requests all entries after a cursor. The server sends them in pages, and then pushes new ones.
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

    /// Sends a ping that has to be answered soon, because the connection may be broken. Further calls do not extend the
    /// time for the answer.
    pub fn probe(&mut self, now: Monotonic) {
        self.send_ping(now, PROBE_MS_MAX);
    }

    /// Moves all waiting output to `out`. Returns `true` if there was any.
    pub fn transmit(&mut self, out: &mut Vec<u8>) -> bool {
        self.flush_acknowledgement();
        self.output.transmit(out)
    }

    /// Returns the number of bytes that wait for [`Self::transmit`]. That call may add an acknowledgement.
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

    /// Returns the time at which the next ping is due: at a regular interval, or earlier if the client waits for an
    /// answer.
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
