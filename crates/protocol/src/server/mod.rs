//! The server's side of a client connection.

mod answer;
mod notices;
mod over_quota;
mod push_flow;
mod receive;

use std::sync::Arc;

use bytes::Bytes;
use iris_types::limits::{
    LOGIN_ANSWER_MS_MAX, LOGIN_MS_MAX, NONCE_BYTES, OUTPUT_BYTES_MAX, PARTIAL_FRAME_MS_MAX,
};
use iris_types::request::{Answer, Attached, Cost, CursorCheck, Request, RequestId};
use iris_types::{DeviceId, ErrorCode, InboxEntry, Monotonic, Offset, Presence, Refusal, Timestamp, Typing};

use self::notices::{DeferredPresences, TypingRateLimit};
use self::over_quota::OverQuota;
use self::push_flow::{Interrupted, PushDecision, PushFlow};
use crate::authenticate::Ready;
use crate::drain::{Closed, Drain};
use crate::entry::EntryEncoder;
use crate::framing::PartialFrame;
use crate::load::Load;
use crate::output::Output;
use crate::read_inbox::SyncNeeded;
use crate::refusal::Refused;
use crate::{Capabilities, DrainHint, ServerLimits, Versions};

/// Settings that all connections of a server share.
#[derive(Clone, Debug)]
pub struct ServerConfig {
    /// Protocol versions that the server accepts: [`Versions::ALL`] unless an operator allows only version 1.
    pub versions: Versions,
    pub capabilities: Capabilities,
    pub limits: ServerLimits,
}

impl Default for ServerConfig {
    fn default() -> Self {
        Self { versions: Versions::ALL, capabilities: Capabilities::ALL, limits: ServerLimits::default() }
    }
}

/// An event that a `ServerConnection` reports after it has received bytes, and on which the edge has to act.
#[derive(Clone, PartialEq, Eq)]
pub enum ServerEvent {
    /// The client wants to log in. The edge verifies the token, and then calls [`ServerConnection::accept_login`] or
    /// [`ServerConnection::refuse_login`]. Occurs at most once.
    Authenticate { token: Bytes, device: DeviceId, nonce: [u8; NONCE_BYTES], at: Timestamp },
    /// A request for the core. If the core answers, the edge passes the answer to [`ServerConnection::answer`] with the
    /// same id. The id is the client's, except for [`SYNC_REQUEST`] for pages of a sync, and [`ACKNOWLEDGE_REQUEST`]
    /// for acknowledgements and typing notices.
    Request { id: RequestId, request: Request },
    /// The client has violated the protocol. The edge sends the remaining bytes of [`ServerConnection::transmit`], and
    /// then closes the transport. Occurs once, as the last event.
    Close,
}

/// Reserved request id with which the edge requests the pages of a sync from the core. The connection remembers the
/// client's own id for the sync, and uses it in the frames to the client.
pub const SYNC_REQUEST: RequestId = RequestId(u32::MAX);
/// Request id of logins, acknowledgements and typing notices, whose frames contain no id. The core answers
/// acknowledgements only if it refuses them, and typing notices never.
pub const ACKNOWLEDGE_REQUEST: RequestId = RequestId(0);

/// State machine of the server's side of a client connection. It takes and returns unencrypted bytes; the caller
/// handles the socket and TLS. An idle connection uses no memory on the heap.
#[derive(Debug)]
pub struct ServerConnection {
    config: Arc<ServerConfig>,
    stage: Stage,
    /// Protocol version in use, 0 until the client has sent its Hello.
    version: u8,
    /// Capabilities that both sides have, none until the client has sent its Hello. Attributes are among them even if the
    /// server has not offered them yet, because its upgrade may be finished while the connection is open.
    capabilities: Capabilities,
    /// Overload level that the client knows of.
    reported_level: u8,
    is_draining: bool,
    closed_with: Option<ErrorCode>,
    /// Device that the client has named in its login. `None` until the Authenticate frame arrives.
    device: Option<DeviceId>,
    opened_at: Monotonic,
    last_received_at: Monotonic,
    partial: PartialFrame,
    output: Output,
    flow: PushFlow,
    /// Number of requests from the client that wait for an answer.
    in_flight: u32,
    /// Ids of the unanswered requests that read a page of rows or are about keys. They are expensive, so each of these
    /// costs has a lower limit of its own, besides counting in `in_flight`.
    costly_in_flight: Vec<(RequestId, Cost)>,
    deferred: DeferredPresences,
    typing: TypingRateLimit,
    over_quota: OverQuota,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The client has connected. The server waits for its Hello.
    Opened,
    /// The client has sent its Hello. The server waits for its login, the frame Authenticate.
    Greeted,
    /// The client has sent its login, which the edge and the core have not yet accepted or refused.
    LoggingIn,
    Ready,
    /// The server has closed the connection, and ignores further input.
    Closing,
}

impl ServerConnection {
    /// Creates the state machine. The client has to log in within a limited time from now on.
    #[must_use]
    pub fn new(config: &Arc<ServerConfig>, now: Monotonic) -> Self {
        Self {
            config: Arc::clone(config),
            stage: Stage::Opened,
            version: 0,
            capabilities: Capabilities::default(),
            reported_level: 0,
            is_draining: false,
            closed_with: None,
            device: None,
            opened_at: now,
            last_received_at: now,
            partial: PartialFrame::default(),
            output: Output::default(),
            flow: PushFlow::new(),
            in_flight: 0,
            costly_in_flight: Vec::new(),
            deferred: DeferredPresences::default(),
            typing: TypingRateLimit::default(),
            over_quota: OverQuota::default(),
        }
    }

    /// Processes bytes from the client, and appends the resulting events to `events`. An incomplete frame at the end is
    /// buffered until the next call.
    pub fn receive(&mut self, bytes: &[u8], now: Monotonic, events: &mut Vec<ServerEvent>) {
        receive::receive(self, bytes, now, events);
    }

    /// Accepts the login and sends Ready. The edge calls it once the user's vnode has accepted the login.
    pub fn accept_login(&mut self, attached: Attached) {
        if self.stage != Stage::LoggingIn {
            return;
        }
        self.stage = Stage::Ready;
        self.flow.attach(attached.cursor, attached.last);
        Ready { attached, limits: self.config.limits }.encode(self.output.frames());
    }

    /// Refuses the login and closes the connection.
    pub fn refuse_login(&mut self, refusal: Refusal, server_time: Timestamp) {
        if matches!(self.stage, Stage::Ready | Stage::Closing) {
            return;
        }
        Refused { request: ACKNOWLEDGE_REQUEST, refusal, server_time, opcode: None }
            .encode(self.output.frames());
        self.close(refusal);
    }

    /// Passes the core's answer to request `id` on to the client. Answers may come in any order. While a login is
    /// pending, `Attached` accepts it and a refusal refuses it. Answers that are no longer needed are dropped, such as
    /// a page of an abandoned sync.
    pub fn answer(&mut self, id: RequestId, answer: Answer) {
        answer::answer(self, id, answer);
    }

    /// Does the work that follows from earlier input. The edge calls it after [`Self::receive`] and [`Self::answer`].
    ///
    /// Starts the wait that a `rate_limited` has named. Returns the request for the next page of a sync, with the id
    /// [`SYNC_REQUEST`], if that page is to be sent ahead of the device's acknowledgement.
    pub fn follow_up(&mut self, now: Monotonic) -> Option<Request> {
        self.over_quota.start_wait(now);
        if self.stage != Stage::Ready || !self.capabilities.contains(Capabilities::LOAD) {
            return None;
        }
        let after = self.flow.read_ahead(&self.config.limits)?;
        Some(Request::ReadInbox { after, check: CursorCheck::PreviousPage })
    }

    /// Pushes a committed inbox entry to the device, without the body if this device sent the message. If an earlier
    /// entry was not sent or the push window is full, stops pushing and tells the device to sync. Drops the entry if
    /// the device already has it, or will get it by a sync.
    pub fn push(&mut self, entry: &Arc<InboxEntry>) {
        if self.stage != Stage::Ready {
            return;
        }
        if self.hides(entry) {
            // Only a page can have a gap.
            return self.need_sync(entry.offset);
        }
        let outgoing = EntryEncoder::of(entry, self.device.as_ref(), self.capabilities);
        if self.decide_push(entry.offset, outgoing.len()) == PushDecision::Push {
            answer::put_entry(&mut self.output, self.version, &outgoing);
        }
    }

    /// Stops pushing and tells the device to sync, because the core cannot push the inbox entry at `offset`. Does
    /// nothing if that entry was already sent, or if the device is not receiving pushes at present.
    pub fn need_sync(&mut self, offset: Offset) {
        if self.stage == Stage::Ready {
            self.decide_push_with(offset, 0, false);
        }
    }

    /// Makes the device sync again after the core has lost the session, for example because the user's vnode has a new
    /// owner. The core may have committed inbox entries meanwhile without pushing them. A sync in progress is refused,
    /// but other unanswered requests stay valid.
    pub fn resume(&mut self) {
        let interrupted =
            if self.stage == Stage::Ready { self.flow.interrupt() } else { Interrupted::Nothing };
        match interrupted {
            Interrupted::Nothing => {}
            Interrupted::Pushes => SyncNeeded { last: self.flow.last() }.encode(self.output.frames()),
            Interrupted::Sync(request) => {
                Refused::of(request, ErrorCode::Unavailable).encode(self.output.frames());
            }
        }
    }

    /// Returns the highest inbox offset that the device has acknowledged. It is reset to 0 when the core refuses an
    /// acknowledgement.
    #[must_use]
    pub fn acknowledged(&self) -> Offset {
        self.flow.acknowledged()
    }

    /// Pushes the presence of a watched user to the client. While more than
    /// [`iris_types::limits::PRESENCE_OUTPUT_BYTES_MAX`] bytes wait to be sent, presences are held back, and only the
    /// latest one of each user is sent after that output.
    pub fn push_presence(&mut self, presence: &Presence) {
        if self.stage == Stage::Ready {
            notices::put_presence(&mut self.output, &mut self.deferred, presence);
        }
    }

    /// Pushes a typing notice to the client. Drops the notice while more than
    /// [`iris_types::limits::TYPING_OUTPUT_BYTES_MAX`] bytes wait to be sent.
    pub fn push_typing(&mut self, typing: &Typing) {
        if self.stage == Stage::Ready {
            notices::put_typing(&mut self.output, typing);
        }
    }

    /// Closes the connection, and queues a Closed frame that tells the client the reason. Does nothing if the
    /// connection is already closed.
    pub fn close(&mut self, why: impl Into<Refusal>) {
        if self.stage == Stage::Closing {
            return;
        }
        let refusal = why.into();
        Closed { refusal }.encode(self.output.frames());
        self.stage = Stage::Closing;
        self.closed_with = Some(refusal.code);
        self.partial = PartialFrame::default();
        self.deferred.forget();
    }

    /// Asks the client to reconnect later, and refuses its new requests with `draining`. If the client has not logged
    /// in, closes the connection.
    pub fn drain(&mut self, hint: DrainHint) {
        match self.stage {
            Stage::Ready => {
                self.is_draining = true;
                Drain { hint }.encode(self.output.frames());
            }
            _ => self.close(Refusal::after(ErrorCode::Draining, hint.reconnect_after_ms)),
        }
    }

    /// Tells the client the overload level if it has changed, but only together with other output, so that a change
    /// wakes no idle device. The edge calls it before [`Self::transmit`].
    pub fn report_load(&mut self, level: u8) {
        let is_due = level != self.reported_level && self.output.len() > 0;
        if is_due && self.stage == Stage::Ready && self.capabilities.contains(Capabilities::LOAD) {
            self.reported_level = level;
            Load { level }.encode(self.output.frames());
        }
    }

    /// Moves all waiting output to `out`. Returns `true` if there was any.
    pub fn transmit(&mut self, out: &mut Vec<u8>) -> bool {
        // Presences are deferred only while the output is not empty, so they follow it.
        self.output.transmit(out) | self.deferred.transmit(out)
    }

    /// Returns the number of bytes that wait for [`Self::transmit`].
    #[must_use]
    pub fn pending_output_bytes(&self) -> usize {
        self.output.len()
    }

    /// Returns the time at which [`Self::handle_deadline`] has to be called, `None` once the connection is closed. Each
    /// call of [`Self::receive`] can change it to an earlier or a later time.
    #[must_use]
    pub fn deadline(&self) -> Option<Monotonic> {
        if self.stage == Stage::Closing {
            return None;
        }
        let idle = self.last_received_at.plus_millis(u64::from(self.config.limits.idle_ms_max));
        // A client that has sent its login waits for the core, whose commits may be slow.
        let login_ms = if self.stage == Stage::LoggingIn { LOGIN_ANSWER_MS_MAX } else { LOGIN_MS_MAX };
        let login = (self.stage != Stage::Ready).then(|| self.opened_at.plus_millis(login_ms));
        let partial = self.partial.begun_at().map(|begun| begun.plus_millis(PARTIAL_FRAME_MS_MAX));
        [Some(idle), login, partial].into_iter().flatten().min()
    }

    /// Closes the connection with `timed_out` if the login or the rest of a frame takes too long, or if the client has
    /// sent nothing for too long.
    pub fn handle_deadline(&mut self, now: Monotonic) {
        if self.deadline().is_some_and(|deadline| deadline <= now) {
            self.close(ErrorCode::TimedOut);
        }
    }

    /// Returns `true` if the connection is closed and ignores further input. The caller has to close the transport
    /// after it has sent the last bytes of [`Self::transmit`].
    #[must_use]
    pub fn is_closing(&self) -> bool {
        self.stage == Stage::Closing
    }

    /// Returns the reason why the connection was closed, `None` while it is open.
    #[must_use]
    pub fn closed_with(&self) -> Option<ErrorCode> {
        self.closed_with
    }

    /// Returns `true` if a login was accepted and the connection is not closing.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.stage == Stage::Ready
    }

    /// Returns the number of the client's requests that wait for [`Self::answer`].
    #[must_use]
    pub fn requests_in_flight(&self) -> u32 {
        self.in_flight
    }

    /// Returns the protocol version in use, `None` until the client has sent its Hello.
    #[must_use]
    pub fn version(&self) -> Option<u8> {
        Some(self.version).filter(|version| *version != 0)
    }

    /// Returns `true` if `up_to` is above the newest inbox offset that this connection knows of. The core is expected
    /// to refuse such an acknowledgement.
    #[must_use]
    pub fn is_ahead(&self, up_to: Offset) -> bool {
        self.flow.is_ahead(up_to)
    }

    /// Returns the number of bytes that the connection uses on the heap.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.output.heap_bytes()
            + self.partial.heap_bytes()
            + self.flow.heap_bytes()
            + self.deferred.heap_bytes()
            + self.over_quota.heap_bytes()
            + self.costly_in_flight.capacity() * size_of::<(RequestId, Cost)>()
    }

    /// Returns `true` if the client gets a gap in place of `entry`, because that has a stub and the client knows none.
    fn hides(&self, entry: &InboxEntry) -> bool {
        !self.capabilities.contains(Capabilities::ATTRIBUTES)
            && EntryEncoder::of(entry, self.device.as_ref(), self.capabilities).is_stub()
    }

    fn forget_presences(&mut self) {
        self.deferred.forget();
    }

    /// Decides whether the new inbox entry at `offset`, of `bytes` bytes, is sent to the device now. If the decision is
    /// to stop pushing, also queues the frame that tells the device to sync.
    fn decide_push(&mut self, offset: Offset, bytes: usize) -> PushDecision {
        self.decide_push_with(offset, bytes, self.output.len() <= OUTPUT_BYTES_MAX)
    }

    fn decide_push_with(&mut self, offset: Offset, bytes: usize, has_room: bool) -> PushDecision {
        let verdict = self.flow.push(offset, bytes, has_room, &self.config.limits);
        if verdict == PushDecision::Stop {
            SyncNeeded { last: self.flow.last() }.encode(self.output.frames());
        }
        verdict
    }
}

/// Hides the token and the nonce.
impl std::fmt::Debug for ServerEvent {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Authenticate { device, at, .. } => {
                f.debug_struct("Authenticate").field("device", device).field("at", at).finish_non_exhaustive()
            }
            Self::Request { id, request } => {
                f.debug_struct("Request").field("id", id).field("request", request).finish()
            }
            Self::Close => f.write_str("Close"),
        }
    }
}
