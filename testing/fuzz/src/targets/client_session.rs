//! Tests a client's connection with frames of a server that may behave wrongly, requests of the client, and timers, in
//! any order.

use bytes::Bytes;
use iris_protocol::client::{ClientConfig, ClientConnection, ClientEvent};
use iris_protocol::frame::opcode;
use iris_protocol::{Capabilities, ServerFrame, Versions};
use iris_types::request::{AnswerKind, Request, RequestId};
use iris_types::{BodyKind, Cursor, DeviceId, Fingerprint, Monotonic, Offset, Timestamp};

use super::vectors::{self, From};
use super::{Script, frames};

const RECEIVE: u8 = 0;
const FRAME: u8 = 1;
const WAIT: u8 = 2;
const SEND: u8 = 3;
const SYNC: u8 = 4;
const ACKNOWLEDGE: u8 = 5;
const ASK: u8 = 6;
const TRANSMIT: u8 = 7;

/// A client's connection, and the state with which its behaviour is compared.
struct World {
    connection: ClientConnection,
    now: Monotonic,
    /// Last offset that the connection has reported since the last sync. The next reported offset must follow it.
    last: Option<u64>,
    requests: u32,
    is_closed: bool,
}

pub(crate) fn run(input: &[u8]) {
    let Some(mut world) = World::new() else { panic!("a valid device name is refused") };
    let mut script = Script::new(input);
    while !script.is_over() {
        world.step(&mut script);
    }
}

impl World {
    fn new() -> Option<Self> {
        let config = ClientConfig {
            versions: Versions::ALL,
            capabilities: Capabilities::ALL,
            token: Bytes::from_static(b"header.claims.signature"),
            device: DeviceId::new("phone").ok()?,
            nonce: [3; 16],
            at: Timestamp(1_700_000_000_000),
        };
        let now = Monotonic(1_000);
        let connection = ClientConnection::new(config, now);
        Some(Self { connection, now, last: None, requests: 0, is_closed: false })
    }

    fn step(&mut self, script: &mut Script<'_>) {
        match script.byte() % 8 {
            RECEIVE => {
                let count = script.number() as usize;
                self.receive(script.bytes(count));
            }
            FRAME => {
                let (opcode, count) = (script.byte(), script.number() as usize % 512);
                let payload = script.bytes(count);
                let length = (payload.len() as u16).to_be_bytes();
                self.receive(&[&[opcode | 0x80][..], &length, payload].concat());
            }
            WAIT => self.wait(script.number() * 64),
            SEND => self.send(),
            SYNC => {
                let (request, after) = (self.request(), script.number());
                if self.connection.is_ready() {
                    self.last = Some(after);
                }
                let fingerprint = (after % 2 == 1).then_some(Fingerprint([after as u8; 4]));
                self.connection.sync(request, Cursor { offset: Offset(after), fingerprint });
            }
            ACKNOWLEDGE => self.connection.acknowledge(Offset(script.number())),
            ASK => self.ask(script.byte()),
            TRANSMIT => {
                let mut out = Vec::new();
                let said = self.connection.transmit(&mut out);
                assert_eq!(said, !out.is_empty(), "transmit says whether there was anything");
            }
            _ => unreachable!("a remainder of eight"),
        }
    }

    fn receive(&mut self, bytes: &[u8]) {
        let mut events = Vec::new();
        self.connection.receive(bytes, self.now, &mut events);
        events.into_iter().for_each(|event| self.take(event));
    }

    fn wait(&mut self, milliseconds: u64) {
        self.now = self.now.plus_millis(milliseconds);
        let mut events = Vec::new();
        self.connection.handle_deadline(self.now, &mut events);
        events.into_iter().for_each(|event| self.take(event));
    }

    fn take(&mut self, event: ClientEvent) {
        assert!(!self.is_closed, "something comes after Closed");
        match event {
            ClientEvent::Entries { gap, entries } => {
                self.follow(gap, entries.iter().map(|entry| entry.offset().0))
            }
            ClientEvent::Sent { sent, .. } => {
                let offset = sent.offset.map(|offset| offset.0);
                self.follow(None, offset.into_iter());
            }
            ClientEvent::Closed { .. } => self.is_closed = true,
            _ => {}
        }
    }

    /// Checks that the connection reports offsets in ascending order without holes, whatever the server sends.
    fn follow(&mut self, gap: Option<(Offset, Offset)>, offsets: impl Iterator<Item = u64>) {
        if let Some((first, last)) = gap {
            assert!(first <= last, "a gap that ends before it begins");
            assert!(
                self.last.is_none_or(|known| first.0 == known + 1),
                "a gap does not follow the last entry"
            );
            self.last = Some(last.0);
        }
        for offset in offsets {
            assert!(
                self.last.is_none_or(|known| offset == known + 1),
                "offset {offset} after {:?}",
                self.last
            );
            self.last = Some(offset);
        }
    }

    fn send(&mut self) {
        let request = self.request();
        if let Some(send) = frames::send(BodyKind::TEXT, b"hello") {
            self.connection.send(request, &send);
        }
    }

    fn ask(&mut self, what: u8) {
        let id = self.request();
        let mut samples = Request::samples();
        let request = samples.swap_remove(usize::from(what) % samples.len());
        match request {
            // These requests have separate steps, which remember the allowed answers.
            Request::SendMessage(_) | Request::ReadInbox { .. } | Request::Acknowledge { .. } => {}
            request => assert_eq!(self.connection.request(id, &request), Ok(()), "samples fit a frame"),
        }
    }

    fn request(&mut self) -> RequestId {
        self.requests += 1;
        RequestId(self.requests)
    }
}

/// Returns inputs that log in with each version of the protocol. Some continue with a request and its answers, others
/// with a frame of the test vectors.
pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let mut seeds = Vec::new();
    for version in [1, 2] {
        let mut script = received(&[opcode::SERVER_HELLO, 0, 5, version, 0, 0, 0, 0]);
        script.extend(received(&[&[opcode::READY, 0, 44][..], &[0; 44]].concat()));
        for (kind, request) in (0..).zip(Request::samples()) {
            for frame in answers(&request) {
                seeds.push([&script[..], &[ASK, kind], &received(&frame)].concat());
            }
        }
        script.extend([SYNC, 0, 0, SEND, ASK, 3, ASK, 4, ASK, 5, ACKNOWLEDGE, 0, 0, TRANSMIT]);
        for frame in vectors::frames(From::Server) {
            seeds.push([script.clone(), received(&frame), vec![WAIT, 0xff, 0xff, TRANSMIT]].concat());
        }
    }
    seeds
}

/// Returns the frames of the test vectors that may answer a request, with the request id 1. A page of a history needs
/// two frames.
fn answers(request: &Request) -> Vec<Vec<u8>> {
    let with_id = |mut frame: Vec<u8>| {
        if let Some(id) = frame.get_mut(3..7) {
            id.copy_from_slice(&[0, 0, 0, 1]);
        }
        frame
    };
    let frames: Vec<_> = vectors::frames(From::Server).into_iter().map(with_id).collect();
    let kind = request.properties().answer;
    if kind == AnswerKind::HistoryPage {
        let of = |opcode: u8| frames.iter().find(move |frame| frame.first() == Some(&opcode)).cloned();
        let page = [opcode::HISTORY_ENTRY, opcode::HISTORY_END].map(|opcode| of(opcode).unwrap_or_default());
        return vec![page.concat()];
    }
    let is_answer = |frame: &Vec<u8>| {
        let payload = frame.get(3..).unwrap_or_default();
        let decoded = frame.first().map(|opcode| ServerFrame::decode(*opcode, payload));
        matches!(decoded, Some(Ok(ServerFrame::Answer(_, answer))) if kind.includes(&answer))
    };
    frames.into_iter().filter(is_answer).collect()
}

fn received(frame: &[u8]) -> Vec<u8> {
    let length = (frame.len() as u16).to_be_bytes();
    [&[RECEIVE][..], &length, frame].concat()
}
