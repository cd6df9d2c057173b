//! Processes frames from the client, and checks that the state of the connection allows them.

use iris_types::limits::{
    BUSY_RETRY_AFTER_MS, FRAME_PAYLOAD_BYTES_MAX, KEY_REQUESTS_IN_FLIGHT_MAX, LOGIN_PAYLOAD_BYTES_MAX,
    OUTPUT_BYTES_MAX, PAGE_REQUESTS_IN_FLIGHT_MAX,
};
use iris_types::request::{Cost, CursorCheck, Request, RequestId};
use iris_types::{ErrorCode, Monotonic, Offset, Refusal};

use super::{ACKNOWLEDGE_REQUEST, SYNC_REQUEST, ServerConnection, ServerEvent, Stage};
use crate::Capabilities;
use crate::authenticate::Authenticate;
use crate::frame::{ClientFrame, opcode};
use crate::framing::each_frame;
use crate::hello::{ClientHello, ServerHello};
use crate::ping::Pong;
use crate::refusal::Refused;
use crate::wire::{DecodeError, RefusedRequest};

pub(super) fn receive(
    connection: &mut ServerConnection,
    bytes: &[u8],
    now: Monotonic,
    events: &mut Vec<ServerEvent>,
) {
    if connection.stage == Stage::Closing {
        return;
    }
    connection.last_received_at = now;
    let mut turn = FrameHandler { acknowledged: None, now, events };
    let framed = each_frame(
        connection,
        |connection| &mut connection.partial,
        payload_bytes_max,
        bytes,
        now,
        |connection, opcode, payload| {
            turn.frame(connection, opcode, payload);
            connection.stage != Stage::Closing
        },
    );
    turn.flush_acknowledged();
    if framed.is_err() {
        connection.close(ErrorCode::BadFrame);
    }
    if connection.stage == Stage::Closing {
        events.push(ServerEvent::Close);
    }
}

fn payload_bytes_max(connection: &ServerConnection) -> usize {
    if connection.stage == Stage::Ready { FRAME_PAYLOAD_BYTES_MAX } else { LOGIN_PAYLOAD_BYTES_MAX }
}

/// Handles the frames in the bytes of one call of [`ServerConnection::receive`].
struct FrameHandler<'a> {
    /// Highest inbox offset that the frames of this call have acknowledged and that is not yet passed on to the core,
    /// or `None`. It lets several Acknowledge frames become one request.
    acknowledged: Option<Offset>,
    now: Monotonic,
    events: &'a mut Vec<ServerEvent>,
}

impl FrameHandler<'_> {
    fn frame(&mut self, connection: &mut ServerConnection, opcode: u8, payload: &[u8]) {
        // Before the client's Hello no version is chosen, and frames that only version 2 has count as unknown.
        let frame = if opcode::is_in_version(opcode, connection.version) {
            ClientFrame::decode(opcode, payload)
        } else {
            Err(DecodeError::UnknownOpcode(opcode))
        };
        match frame {
            Ok(frame) => self.known_frame(connection, frame),
            Err(DecodeError::UnknownOpcode(opcode)) if opcode::is_of_server(opcode) => {
                connection.close(ErrorCode::WrongState);
            }
            Err(DecodeError::UnknownOpcode(unknown)) => unknown_frame(connection, unknown),
            Err(DecodeError::Refused(refused)) => self.refused_frame(connection, opcode, refused),
            Err(DecodeError::Truncated | DecodeError::Tail | DecodeError::Value) => {
                connection.close(ErrorCode::BadFrame);
            }
        }
    }

    fn refused_frame(&mut self, connection: &mut ServerConnection, opcode: u8, refused: RefusedRequest) {
        match (opcode, connection.stage) {
            (opcode::AUTHENTICATE, Stage::Greeted) => {
                connection.refuse_login(Refusal::new(refused.code), iris_types::Timestamp(0));
            }
            (opcode::AUTHENTICATE, _) => connection.close(ErrorCode::WrongState),
            // A typing notice is never answered. The client would take a refusal for that of an acknowledgement.
            (opcode::TYPING, Stage::Ready) => {}
            (_, Stage::Ready) => refuse(connection, refused.request, refused.code),
            _ => connection.close(ErrorCode::WrongState),
        }
    }

    fn known_frame(&mut self, connection: &mut ServerConnection, frame: ClientFrame) {
        match (connection.stage, frame) {
            (Stage::Opened, ClientFrame::Hello(hello)) => greet(connection, hello),
            (Stage::Greeted, ClientFrame::Authenticate(login)) => self.authenticate(connection, login),
            (Stage::Ready, frame) => self.ready_frame(connection, frame),
            _ => connection.close(ErrorCode::WrongState),
        }
    }

    fn ready_frame(&mut self, connection: &mut ServerConnection, frame: ClientFrame) {
        match frame {
            ClientFrame::Hello(_) | ClientFrame::Authenticate(_) => {
                connection.close(ErrorCode::WrongState);
            }
            ClientFrame::Ping(ping) => Pong { token: ping.token }.encode(connection.output.frames()),
            ClientFrame::Request(id, request) => self.request(connection, id, request),
            ClientFrame::SendBatch(items) => {
                for (id, send) in items {
                    match send {
                        Ok(send) => self.submit(connection, id, Request::SendMessage(send)),
                        Err(code) => refuse(connection, id, code),
                    }
                }
            }
        }
    }

    fn request(&mut self, connection: &mut ServerConnection, id: RequestId, request: Request) {
        match request {
            Request::ReadInbox { after, check } => self.sync(connection, id, after, check),
            Request::Acknowledge { up_to } => self.acknowledge(connection, up_to),
            Request::Typing { .. } => self.typing(connection, request),
            Request::Watch(_) => {
                // The client does not watch the former users any more, so their waiting presences are dropped.
                connection.forget_presences();
                self.submit(connection, id, request);
            }
            // The core may still be of a release that does not know the request.
            _ if is_of_format_3(&request)
                && !connection.config.capabilities.contains(Capabilities::FORMAT_3) =>
            {
                refuse(connection, id, ErrorCode::UnknownOpcode);
            }
            Request::SendMessage(send)
                if (send.body.attributes().take_back.is_some() || send.body.attributes().pin.is_some())
                    && !connection.config.capabilities.contains(Capabilities::FORMAT_3) =>
            {
                refuse(connection, id, ErrorCode::InvalidBody);
            }
            request => self.submit(connection, id, request),
        }
    }

    fn authenticate(&mut self, connection: &mut ServerConnection, login: Authenticate) {
        let Authenticate { token, device, nonce, at } = login;
        connection.stage = Stage::LoggingIn;
        connection.device = Some(device.clone());
        self.events.push(ServerEvent::Authenticate { token, device, nonce, at });
    }

    /// Passes a request on to the core. Refuses it if too many requests wait for their answers, or if it is a message
    /// and the user is known to be over the send quota.
    fn submit(&mut self, connection: &mut ServerConnection, id: RequestId, request: Request) {
        let is_message = matches!(request, Request::SendMessage(_));
        if is_message && let Some(refusal) = connection.over_quota.refusal(self.now) {
            return refuse(connection, id, refusal);
        }
        let cost = request.properties().cost;
        let in_flight_max = match cost {
            Cost::Small => None,
            Cost::Page => Some(PAGE_REQUESTS_IN_FLIGHT_MAX),
            Cost::Keys => Some(KEY_REQUESTS_IN_FLIGHT_MAX),
        };
        let in_flight = || connection.costly_in_flight.iter().filter(|(_, other)| *other == cost).count();
        if in_flight_max.is_some_and(|most| in_flight() >= most) {
            return refuse(connection, id, Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS));
        }
        if has_room(connection, id) {
            if in_flight_max.is_some() {
                connection.costly_in_flight.push((id, cost));
            }
            if is_message {
                connection.over_quota.passed(id);
            }
            connection.in_flight += 1;
            self.events.push(ServerEvent::Request { id, request });
        }
    }

    /// Passes a typing notice on to the core. Drops it silently if the client exceeds its rate limit or the server is
    /// draining, because typing notices are never answered.
    fn typing(&mut self, connection: &mut ServerConnection, request: Request) {
        if !connection.is_draining && connection.typing.may_pass(self.now) {
            self.events.push(ServerEvent::Request { id: ACKNOWLEDGE_REQUEST, request });
        }
    }

    fn sync(&mut self, connection: &mut ServerConnection, id: RequestId, after: Offset, check: CursorCheck) {
        if connection.is_draining {
            return refuse(connection, id, ErrorCode::Draining);
        }
        if connection.flow.is_syncing() {
            return refuse(connection, id, ErrorCode::WrongState);
        }
        connection.flow.sync(id, after);
        self.read_inbox(after, check);
    }

    fn acknowledge(&mut self, connection: &mut ServerConnection, up_to: Offset) {
        if connection.flow.is_ahead(up_to) {
            if connection.flow.acknowledge_ahead(up_to) {
                // The core will refuse this acknowledgement, so it is passed on separately from valid ones.
                self.flush_acknowledged();
                self.acknowledged = Some(up_to);
                self.flush_acknowledged();
            }
            return;
        }
        let acknowledged = connection.flow.acknowledge(up_to);
        if acknowledged.is_new {
            self.acknowledged = Some(up_to);
        }
        if let Some(after) = acknowledged.next_page_after {
            self.read_inbox(after, CursorCheck::PreviousPage);
        }
    }

    fn read_inbox(&mut self, after: Offset, check: CursorCheck) {
        self.flush_acknowledged();
        let request = Request::ReadInbox { after, check };
        self.events.push(ServerEvent::Request { id: SYNC_REQUEST, request });
    }

    fn flush_acknowledged(&mut self) {
        if let Some(up_to) = self.acknowledged.take() {
            let request = Request::Acknowledge { up_to };
            self.events.push(ServerEvent::Request { id: ACKNOWLEDGE_REQUEST, request });
        }
    }
}

const fn is_of_format_3(request: &Request) -> bool {
    match request {
        Request::ListBlocked(_)
        | Request::ListAskers(_)
        | Request::ReadPins(_)
        | Request::ReadQuietHours
        | Request::ChangeQuietHours(_) => true,
        Request::ChangeGroup(change) => change.change.is_of_open_groups(),
        Request::SetFlags(set) => set.mask.is_later() || set.values.is_later(),
        _ => false,
    }
}

fn greet(connection: &mut ServerConnection, hello: ClientHello) {
    let Some(version) = connection.config.versions.best_common(hello.versions) else {
        return connection.close(ErrorCode::UnsupportedVersion);
    };
    let capabilities: Capabilities = connection.config.capabilities.common(hello.capabilities);
    connection.version = version;
    connection.capabilities =
        Capabilities(capabilities.0 | hello.capabilities.common(Capabilities::ATTRIBUTES).0);
    connection.stage = Stage::Greeted;
    ServerHello { version, capabilities }.encode(connection.output.frames());
}

/// Refuses a frame with an unknown opcode. Closes the connection instead if the client has not logged in, or if too
/// much output is waiting. Otherwise a client that never reads could fill the server's memory with refusals.
fn unknown_frame(connection: &mut ServerConnection, unknown: u8) {
    if connection.stage != Stage::Ready {
        return connection.close(ErrorCode::WrongState);
    }
    if connection.output.len() > OUTPUT_BYTES_MAX {
        return connection.close(Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS));
    }
    let refused = Refused::of(RequestId(0), ErrorCode::UnknownOpcode);
    Refused { opcode: Some(unknown), ..refused }.encode(connection.output.frames());
}

/// Returns `true` if the connection can accept another request. If the server is draining or too many requests are
/// unanswered, sends a refusal for `id` and returns `false`.
fn has_room(connection: &mut ServerConnection, id: RequestId) -> bool {
    if connection.is_draining {
        refuse(connection, id, ErrorCode::Draining);
        return false;
    }
    if connection.in_flight >= u32::from(connection.config.limits.requests_in_flight_max) {
        refuse(connection, id, Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS));
        return false;
    }
    true
}

fn refuse(connection: &mut ServerConnection, id: RequestId, refusal: impl Into<Refusal>) {
    Refused::of(id, refusal).encode(connection.output.frames());
}
