//! Frames that a client must not send: in a wrong state, with a broken layout, with invalid values, or too slowly.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

mod keys;
mod others;

use std::sync::Arc;

use iris_protocol::authenticate::Authenticate;
use iris_protocol::hello::ClientHello;
use iris_protocol::ping::Ping;
use iris_protocol::refusal::Refused;
use iris_protocol::server::{ACKNOWLEDGE_REQUEST, SYNC_REQUEST, ServerConfig, ServerConnection, ServerEvent};
use iris_protocol::{Capabilities, ClientFrame, DecodeError, ServerFrame, Versions, opcode};
use iris_server_limits::SOCKET_READ_BYTES;
use iris_types::limits::{
    LOGIN_ANSWER_MS_MAX, LOGIN_MS_MAX, LOGIN_PAYLOAD_BYTES_MAX, OUTPUT_BYTES_MAX, PARTIAL_FRAME_MS_MAX,
};
use iris_types::request::{
    CursorCheck, HistoryFrom, ListConversations, ReadHistory, RenameDevice, Request, RequestId, RevokeDevice,
};
use iris_types::{DeviceId, DeviceLabel, ErrorCode, Monotonic, Offset, Timestamp};

use crate::scripted;
use crate::scripted::{login, message, user};

const NOW: Monotonic = Monotonic(1_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Opened,
    Greeted,
    LoggingIn,
    Ready,
}

fn bytes(frame: &ClientFrame) -> Vec<u8> {
    let mut out = Vec::new();
    frame.encode(&mut out).unwrap();
    out
}

fn hello(versions: Versions) -> ClientFrame {
    ClientFrame::Hello(ClientHello { versions, capabilities: Capabilities::ALL })
}

fn authenticate() -> ClientFrame {
    let config = login(Versions::ALL);
    ClientFrame::Authenticate(Authenticate {
        token: config.token,
        device: config.device,
        nonce: config.nonce,
        at: config.at,
    })
}

fn server_in(state: State, versions: Versions) -> ServerConnection {
    let mut server = ServerConnection::new(&Arc::new(ServerConfig::default()), NOW);
    let mut receive = |frame: &ClientFrame| server.receive(&bytes(frame), NOW, &mut Vec::new());
    if state != State::Opened {
        receive(&hello(versions));
    }
    if matches!(state, State::LoggingIn | State::Ready) {
        receive(&authenticate());
    }
    if state == State::Ready {
        server.accept_login(scripted::Core::default().attached());
    }
    server.transmit(&mut Vec::new());
    server
}

fn told(server: &mut ServerConnection) -> Vec<ServerFrame> {
    let mut out = Vec::new();
    server.transmit(&mut out);
    let (mut frames, mut rest) = (Vec::new(), out.as_slice());
    while let Ok(Some(frame)) = iris_protocol::frame::split(rest, 65_535) {
        frames.push(ServerFrame::decode(frame.opcode, frame.payload).unwrap());
        rest = frame.rest;
    }
    assert!(rest.is_empty());
    frames
}

/// Sends bytes in a state. The connection has to close with the expected code, or to stay open.
fn check(state: State, sent: &[u8], expected: Option<ErrorCode>) -> Vec<ServerEvent> {
    let mut server = server_in(state, Versions::ALL);
    let mut events = Vec::new();
    server.receive(sent, NOW, &mut events);
    assert_eq!(server.closed_with(), expected, "{sent:02x?} in {state:?}");
    let closes = events.iter().filter(|event| **event == ServerEvent::Close).count();
    assert_eq!(
        (closes, events.last() == Some(&ServerEvent::Close)),
        match expected {
            Some(_) => (1, true),
            None => (0, false),
        }
    );
    if let Some(code) = expected {
        let frames = told(&mut server);
        assert!(matches!(frames.last(), Some(ServerFrame::Closed(closed)) if closed.refusal.code == code));
        let before = events.len();
        server.receive(&bytes(&hello(Versions::ALL)), NOW, &mut events);
        assert_eq!((events.len(), told(&mut server)), (before, Vec::new()), "nothing is heard any more");
    }
    events
}

fn request(id: u32, request: Request) -> ClientFrame {
    ClientFrame::Request(RequestId(id), request)
}

fn send() -> ClientFrame {
    request(1, Request::SendMessage(message(1, "hi")))
}

fn sync(id: u32, after: u64) -> ClientFrame {
    request(id, Request::ReadInbox { after: Offset(after), check: CursorCheck::Claimed(None) })
}

fn acknowledge(up_to: u64) -> Vec<u8> {
    bytes(&ClientFrame::Request(ACKNOWLEDGE_REQUEST, Request::Acknowledge { up_to: Offset(up_to) }))
}

/// Returns one frame of each kind. The first two belong before the login.
fn every_frame() -> Vec<ClientFrame> {
    let batch = ClientFrame::SendBatch(vec![(RequestId(1), Ok(message(1, "hi")))]);
    let others = [hello(Versions::ALL), authenticate(), ClientFrame::Ping(Ping { token: 1 }), batch];
    others.into_iter().chain(Request::samples().into_iter().map(|sample| request(1, sample))).collect()
}

#[test]
fn frame_in_a_wrong_state_closes_the_connection() {
    for state in [State::Opened, State::Greeted, State::LoggingIn, State::Ready] {
        for frame in every_frame() {
            let is_allowed = match frame {
                ClientFrame::Hello(_) => state == State::Opened,
                ClientFrame::Authenticate(_) => state == State::Greeted,
                _ => state == State::Ready,
            };
            let expected = if is_allowed { None } else { Some(ErrorCode::WrongState) };
            let events = check(state, &bytes(&frame), expected);
            let requests = events.iter().filter(|event| matches!(event, ServerEvent::Request { .. })).count();
            assert!(requests == 0 || state == State::Ready, "{frame:?} in {state:?}");
        }
    }
}

/// Returns a filter for opcodes that one side's decoder does not know.
fn unknown<F>(side: impl Fn(u8, &[u8]) -> Result<F, DecodeError>) -> impl Fn(&u8) -> bool {
    move |opcode| matches!(side(*opcode, &[]), Err(DecodeError::UnknownOpcode(_)))
}

#[test]
fn server_frame_from_a_client_closes_the_connection() {
    let is_later = |opcode: &u8| opcode::LATER_ENTRIES.contains(opcode) && !opcode::is_of_server(*opcode);
    let is_unknown = unknown(ServerFrame::decode);
    for opcode in (0..=u8::MAX).filter(|opcode| !is_unknown(opcode) && !is_later(opcode)) {
        check(State::Ready, &[opcode, 0, 0], Some(ErrorCode::WrongState));
    }
}

#[test]
fn unknown_opcode_is_answered_and_the_connection_lives() {
    let is_later = |opcode: &u8| opcode::LATER_ENTRIES.contains(opcode) && !opcode::is_of_server(*opcode);
    let (to_client, to_server) = (unknown(ServerFrame::decode), unknown(ClientFrame::decode));
    let opcodes = (0..=u8::MAX).filter(|opcode| to_server(opcode) && (to_client(opcode) || is_later(opcode)));
    for opcode in opcodes {
        let mut server = server_in(State::Ready, Versions::ALL);
        let mut events = Vec::new();
        let sent = [&[opcode, 0, 2, 1, 2][..], &bytes(&ClientFrame::Ping(Ping { token: 5 }))].concat();
        server.receive(&sent, NOW, &mut events);
        let frames = told(&mut server);
        let expected = |frame: &ServerFrame| {
            matches!(frame, ServerFrame::Refused(Refused { request: RequestId(0), refusal, opcode: named, .. })
                if refusal.code == ErrorCode::UnknownOpcode && *named == Some(opcode))
        };
        assert!(expected(&frames[0]), "{frames:?}");
        assert!(matches!(frames[1], ServerFrame::Pong(_)) && events.is_empty());
    }
}

#[test]
fn unknown_opcode_before_the_login_closes_the_connection() {
    for state in [State::Opened, State::Greeted, State::LoggingIn] {
        check(state, &[0x7f, 0, 0], Some(ErrorCode::WrongState));
    }
}

#[test]
fn flood_of_unknown_opcodes_closes_the_connection() {
    let mut server = server_in(State::Ready, Versions::ALL);
    let frames = [0x7f, 0, 0].repeat(SOCKET_READ_BYTES / 3);
    server.receive(&frames, NOW, &mut Vec::new());
    assert_eq!(server.closed_with(), Some(ErrorCode::Busy));
    assert!(server.pending_output_bytes() < OUTPUT_BYTES_MAX + 100);
    // A client that reads the answers may go on.
    let mut server = server_in(State::Ready, Versions::ALL);
    for part in frames.chunks(3 * 1_000) {
        server.receive(part, NOW, &mut Vec::new());
        assert_eq!(told(&mut server).len(), part.len() / 3);
    }
    assert!(server.is_ready());
}

#[test]
fn batch_is_an_unknown_opcode_in_version_1() {
    let mut server = server_in(State::Ready, Versions::ONLY_1);
    let mut events = Vec::new();
    let batch = ClientFrame::SendBatch(vec![(RequestId(1), Ok(message(1, "hi")))]);
    server.receive(&bytes(&batch), NOW, &mut events);
    assert!(matches!(&told(&mut server)[..], [ServerFrame::Refused(refused)]
        if refused.opcode == Some(opcode::SEND_BATCH)));
    assert!(events.is_empty() && server.is_ready());
}

#[test]
fn truncated_or_overlong_payload_closes_the_connection() {
    let states = [State::Opened, State::Greeted];
    for (at, frame) in every_frame().iter().enumerate() {
        let state = states.get(at).copied().unwrap_or(State::Ready);
        let whole = bytes(frame);
        // A message is complete without its last 4 bytes if they are the tagged field with its durability.
        let has_durability = whole[0] == opcode::SEND_MESSAGE && whole.ends_with(&[1, 0, 1, 2]);
        for length in (0..whole.len() - 3).filter(|length| !has_durability || 3 + length + 4 != whole.len()) {
            let mut cut = whole[..3 + length].to_vec();
            cut[1..3].copy_from_slice(&(length as u16).to_be_bytes());
            check(state, &cut, Some(ErrorCode::BadFrame));
        }
        // A single further byte is no tagged field. An unknown tagged field is skipped.
        check(state, &with_tail(&whole, &[9]), Some(ErrorCode::BadFrame));
        check(state, &with_tail(&whole, &[9, 0, 2, 1]), Some(ErrorCode::BadFrame));
        check(state, &with_tail(&whole, &[9, 0, 2, 1, 1, 200, 0, 0]), None);
    }
}

fn with_tail(frame: &[u8], tail: &[u8]) -> Vec<u8> {
    let mut longer = [frame, tail].concat();
    let length = (longer.len() - 3) as u16;
    longer[1..3].copy_from_slice(&length.to_be_bytes());
    longer
}

#[test]
fn impossible_field_value_closes_the_connection() {
    let sync = bytes(&sync(1, 0));
    for reserved in [0, u32::MAX] {
        let mut bad = sync.clone();
        bad[3..7].copy_from_slice(&reserved.to_be_bytes());
        check(State::Ready, &bad, Some(ErrorCode::BadFrame));
    }
    let mut send = bytes(&send());
    send[3 + 20] = 2;
    check(State::Ready, &send, Some(ErrorCode::BadFrame));
    check(State::Ready, &[opcode::SEND_BATCH, 0, 2, 0, 0], Some(ErrorCode::BadFrame));
}

/// Checks that only the request is refused, that the core does not get it, and that the connection stays open.
fn refuses(sent: &[u8], code: ErrorCode) {
    let mut server = server_in(State::Ready, Versions::ALL);
    let mut events = Vec::new();
    server.receive(sent, NOW, &mut events);
    assert!(
        matches!(&told(&mut server)[..], [ServerFrame::Refused(refused)]
            if refused.refusal.code == code && refused.request == RequestId(1)),
        "{code}"
    );
    assert!(events.is_empty() && server.is_ready());
}

#[test]
fn invalid_field_refuses_only_its_request() {
    let device = DeviceId::new("phone").unwrap();
    let rename = RenameDevice { device: device.clone(), label: DeviceLabel::new("Büro").unwrap() };
    let read = ReadHistory { with: user("bob").into(), from: HistoryFrom::Latest, limit: 1 };
    let (send, read) = (bytes(&send()), bytes(&request(1, Request::ReadHistory(read))));
    let list = ListConversations { after: None, limit: 1 };
    let list = bytes(&request(1, Request::ListConversations(list)));
    let rename = bytes(&request(1, Request::RenameDevice(rename)));
    let revoke = bytes(&request(1, Request::RevokeDevice(RevokeDevice { device })));
    let with = |frame: &[u8], at: usize, byte: u8| {
        let mut sent = frame.to_vec();
        sent[at] = byte;
        sent
    };
    let with_last = |frame: &[u8], byte| with(frame, frame.len() - 1, byte);
    refuses(&with(&send, 3 + 10, 0x41), ErrorCode::InvalidId);
    refuses(&with(&send, 3 + 22, b'/'), ErrorCode::InvalidName);
    refuses(&with_last(&send, 0xff), ErrorCode::InvalidBody);
    refuses(&with(&read, 3 + 5, b' '), ErrorCode::InvalidName);
    refuses(&with(&read, 3 + 8, 3), ErrorCode::BadFrame);
    refuses(&with_last(&read, 0), ErrorCode::BadFrame);
    refuses(&with_last(&list, 0), ErrorCode::BadFrame);
    refuses(&with(&rename, 3 + 5, b' '), ErrorCode::InvalidName);
    refuses(&with(&rename, 3 + 11, 0x1b), ErrorCode::InvalidName);
    refuses(&with_last(&rename, 0xff), ErrorCode::InvalidName);
    refuses(&with(&revoke, 3 + 5, b'/'), ErrorCode::InvalidName);
    // Empty and overlong labels, which the layout allows.
    for label in [String::new(), "x".repeat(65)] {
        let front = &rename[..3 + 10];
        let frame = [front, &[label.len() as u8], label.as_bytes()].concat();
        refuses(&with_tail(&frame, &[]), ErrorCode::InvalidName);
    }
}

#[test]
fn message_that_looks_like_a_group_change_is_refused() {
    let mut send = bytes(&send());
    let kind_at = 3 + 21 + 4;
    assert_eq!(send[kind_at], 1);
    send[kind_at] = 0;
    refuses(&send, ErrorCode::InvalidBody);
}

#[test]
fn invalid_login_field_refuses_and_closes() {
    let mut sent = bytes(&authenticate());
    let device_at = 3 + 2 + scripted::TOKEN.len() + 1;
    sent[device_at] = b'/';
    let mut server = server_in(State::Greeted, Versions::ALL);
    let mut events = Vec::new();
    server.receive(&sent, NOW, &mut events);
    assert_eq!(events, [ServerEvent::Close]);
    assert!(matches!(&told(&mut server)[..], [ServerFrame::Refused(refused), ServerFrame::Closed(_)]
        if refused.refusal.code == ErrorCode::InvalidName));
}

#[test]
fn second_sync_during_a_sync_is_refused() {
    let mut server = server_in(State::Ready, Versions::ALL);
    let mut events = Vec::new();
    for id in [1, 2] {
        server.receive(&bytes(&sync(id, 0)), NOW, &mut events);
    }
    assert_eq!(events.len(), 1);
    assert!(matches!(&told(&mut server)[..], [ServerFrame::Refused(refused)]
        if refused.request == RequestId(2) && refused.refusal.code == ErrorCode::WrongState));
}

#[test]
fn acknowledgements_of_a_turn_are_combined_except_invalid_ones() {
    let mut server = server_in(State::Ready, Versions::ALL);
    let mut core = scripted::Core { page_items: 10, ..scripted::Core::default() };
    (1..=5).for_each(|number| drop(core.receive(number, "hi")));
    let mut events = Vec::new();
    server.receive(&bytes(&sync(1, 0)), NOW, &mut events);
    let page =
        core.handle(Request::ReadInbox { after: Offset(0), check: CursorCheck::PreviousPage }).0.unwrap();
    server.answer(SYNC_REQUEST, page);
    events.clear();
    let sent = [1, 2, 3, 900, 4, 901, 5, 902, 5].map(acknowledge).concat();
    server.receive(&sent, NOW, &mut events);
    let asked: Vec<_> = events
        .iter()
        .map(|event| match event {
            ServerEvent::Request { request: Request::Acknowledge { up_to }, .. } => up_to.0,
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(asked, [3, 900, 5]);
    events.clear();
    server.receive(&acknowledge(903), NOW, &mut events);
    assert_eq!(events, [], "one ahead waits for its refusal");
    let refused = core.handle(Request::Acknowledge { up_to: Offset(900) }).0.unwrap();
    server.answer(ACKNOWLEDGE_REQUEST, refused);
    server.receive(&acknowledge(904), NOW, &mut events);
    assert_eq!(events.len(), 1);
}

#[test]
fn sync_from_an_unknown_offset_does_not_allow_its_acknowledgement() {
    let mut server = server_in(State::Ready, Versions::ALL);
    let mut events = Vec::new();
    server.receive(&bytes(&sync(1, 900)), NOW, &mut events);
    for up_to in 1..900 {
        server.receive(&acknowledge(up_to), NOW, &mut events);
    }
    assert_eq!(events.len(), 2, "the page and one acknowledgement");
}

#[test]
fn long_frame_before_the_login_closes_the_connection() {
    let length = (LOGIN_PAYLOAD_BYTES_MAX + 1) as u16;
    let [high, low] = length.to_be_bytes();
    for state in [State::Opened, State::Greeted, State::LoggingIn] {
        check(state, &[opcode::AUTHENTICATE, high, low], Some(ErrorCode::BadFrame));
    }
    let mut server = server_in(State::Ready, Versions::ALL);
    server.receive(&[opcode::SEND_BATCH, 0xff, 0xff], NOW, &mut Vec::new());
    assert!(server.is_ready() && server.heap_bytes() < 64, "memory follows the bytes that came");
}

#[test]
fn slow_client_times_out_in_every_state() {
    for (state, limit_ms) in [
        (State::Opened, LOGIN_MS_MAX),
        (State::Greeted, LOGIN_MS_MAX),
        (State::LoggingIn, LOGIN_ANSWER_MS_MAX),
    ] {
        let mut server = server_in(state, Versions::ALL);
        // Single bytes do not extend the time for the login.
        server.receive(&[opcode::PING], NOW.plus_millis(limit_ms - 1), &mut Vec::new());
        assert_eq!(server.deadline(), Some(NOW.plus_millis(limit_ms)));
        server.handle_deadline(NOW.plus_millis(limit_ms - 1));
        assert!(!server.is_closing());
        server.handle_deadline(NOW.plus_millis(limit_ms));
        assert_eq!(server.closed_with(), Some(ErrorCode::TimedOut));
    }
    let mut server = server_in(State::Ready, Versions::ALL);
    let begun = NOW.plus_millis(50);
    let due = begun.plus_millis(PARTIAL_FRAME_MS_MAX);
    for (step, byte) in bytes(&ClientFrame::Ping(Ping { token: 1 }))[..10].iter().enumerate() {
        server.receive(&[*byte], begun.plus_millis(step as u64 * 900), &mut Vec::new());
        assert_eq!(server.deadline(), Some(due), "a partial frame has one deadline, however it trickles");
    }
    server.handle_deadline(due);
    assert_eq!(server.closed_with(), Some(ErrorCode::TimedOut));
}

#[test]
fn debug_output_hides_tokens_and_messages() {
    let mut server = server_in(State::Greeted, Versions::ALL);
    let mut events = Vec::new();
    server.receive(&bytes(&authenticate()), NOW, &mut events);
    let mut client = iris_protocol::client::ClientConnection::new(login(Versions::ALL), NOW);
    client.ping(NOW);
    let shown = format!("{events:?} {server:?} {client:?} {:?}", authenticate());
    let hidden = format!("{:?}", scripted::TOKEN);
    assert!(!shown.contains("eyJ") && !shown.contains(hidden.trim_matches(['[', ']'])), "{shown}");
    assert_eq!(events.len(), 1);
    assert!(matches!(events[0], ServerEvent::Authenticate { at: Timestamp(scripted::START), .. }));
}
