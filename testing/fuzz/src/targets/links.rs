//! Tests all ends of links between processes. No input causes a panic or a large allocation, and each message that was
//! read can be written and read again.

use iris_link::frame::hello::{Build, Hello, VERSIONS};
use iris_link::frame::to_core::{FromEdge, put_message, read_message};
use iris_link::frame::to_edge::{MessageReader, Writer};
use iris_link::frame::{Envelope, kind, put_frame, split};
use iris_link::gateways::{CellSet, EdgeNumbers, GatewayEnd, OwnerEnd, PacketEnd, Relay, RelayEnd};
use iris_link::{BetweenCores, CoreEnd, EdgeEnd, LinkId, Routed, Routes, ToCore, ToEdge};
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, ConnectionId, Login, Registration, Request, RequestId, TokenInfo};
use iris_types::{CellId, DeviceId, Epoch, ErrorCode, Monotonic, Offset, Timestamp, UserId, VnodeId};

const NOW: Monotonic = Monotonic(1_000);
const EDGE: u32 = 1;
const HELLO: Hello = Hello {
    versions: VERSIONS,
    process: [1; 16],
    clock: Timestamp(5),
    window: 1_000_000,
    event_loops: 1,
    vnodes: 1,
    cluster: Some([1; 8]),
    build: Some(Build { version: [0, 3, 0], fingerprint: [1; 4] }),
};

pub(crate) fn run(input: &[u8]) {
    read_to_core(input);
    read_to_edge(input);
    let mut greeting = Vec::new();
    HELLO.encode(&mut greeting);
    let (mut out, mut edge) = (Vec::new(), EdgeEnd::new([2; 16], 1, Timestamp(5), NOW));
    let mut received = Vec::new();
    assert_eq!(edge.receive(&greeting, NOW, &mut received), Ok(()));
    let _ = edge.receive(input, NOW, &mut received);
    let mut other = BetweenCores::new([4; 16], Timestamp(5), NOW);
    assert_eq!(other.receive(&greeting, NOW, drop), Ok(()));
    let _ = other.receive(input, NOW, drop);
    // One vnode, so that every message names the right one if it names the first.
    let Some(vnodes) = VnodeCount::new(1) else { unreachable!("a constant") };
    let mut routes = Routes::new(vnodes, 1);
    let mut messages = messages_to_core();
    routes.submit(&mut messages, NOW);
    received.into_iter().for_each(|message| routes.receive(LinkId(0), message, NOW));
    routes.register(0, Vec::new());
    edge.transmit(&mut out, NOW, || routes.next(LinkId(0)));
    let mut core = CoreEnd::new([3; 16], EDGE, vnodes, Timestamp(5), NOW);
    core.send(&mut vec![serving()]);
    assert_eq!(core.receive(&greeting, NOW), Ok(()));
    let _ = core.receive(input, NOW);
    let mut messages = Vec::new();
    core.take_messages(&mut messages);
    core.refuse(messages, NOW);
    core.transmit(&mut out, NOW);
    drop(core.end());
    through_gateway(input, &greeting, vnodes);
}

/// Gives each new edge the next number.
struct Numbers(u32);

impl EdgeNumbers for Numbers {
    fn connect(&mut self) -> u32 {
        self.0 += 1;
        self.0
    }

    fn disconnect(&mut self, _edge: u32) {}
}

/// Gives the input to both sides of a gateway, and to the edge and the owner at its other ends.
fn through_gateway(input: &[u8], greeting: &[u8], vnodes: VnodeCount) {
    let input = [greeting, input].concat();
    let mut out = Vec::new();
    let mut relay = Relay::inward(vnodes);
    let mut ends =
        [Some(CellId(1)), None].map(|cell| RelayEnd::new(&relay, cell, [5; 16], Timestamp(5), NOW));
    for end in &mut ends {
        let _ = end.receive(&mut relay, &input, NOW);
    }
    for end in &mut ends {
        end.transmit(&mut relay, &mut out, NOW);
        end.close(&mut relay);
    }
    let mut routes = Routes::new(vnodes, 1);
    let mut edge = GatewayEnd::new([6; 16], CellSet(u64::MAX), Timestamp(5), NOW);
    let _ = edge.receive(&input, NOW);
    edge.deliver(|_, work| work(&mut routes, NOW));
    edge.close(|_, work| work(&mut routes, NOW));
    let mut owner = OwnerEnd::new([7; 16], vnodes, Timestamp(5), NOW);
    let mut numbers = Numbers(0);
    owner.send(&mut vec![serving()]);
    let _ = owner.receive(&input, NOW, &mut numbers);
    owner.transmit(&mut out, NOW);
    drop(owner.end(&mut numbers));
    let _ = PacketEnd::new([8; 16], Timestamp(5), NOW).receive_packets(&input, NOW, |_, _| ());
    let _ = PacketEnd::new([8; 16], Timestamp(5), NOW).receive_reach(&input, NOW);
}

fn read_to_core(input: &[u8]) {
    let mut rest = input;
    while let Ok(Some(Envelope { kind, payload, rest: behind })) = split(rest) {
        if let Ok(FromEdge::Message { vnode, routed: message }) = read_message(kind, payload, EDGE) {
            let mut out = Vec::new();
            put_message(&mut out, vnode, &message);
            let again = split(&out).ok().flatten().map(|frame| read_message(frame.kind, frame.payload, EDGE));
            let Some(Ok(FromEdge::Message { routed: again, .. })) = again else { panic!("{message:?}") };
            assert_eq!(format!("{again:?}"), format!("{message:?}"));
        }
        rest = behind;
    }
}

fn read_to_edge(input: &[u8]) {
    let (mut rest, mut reader) = (input, MessageReader::default());
    while let Ok(Some(Envelope { kind, payload, rest: behind })) = split(rest) {
        if let Ok(message) = reader.read(kind, payload) {
            let mut out = Vec::new();
            Writer::default().put(&mut out, &message);
            let again = split(&out).ok().flatten();
            let again = again.map(|frame| MessageReader::default().read(frame.kind, frame.payload));
            let Some(Ok(again)) = again else { panic!("{message:?}") };
            assert_eq!(format!("{again:?}"), format!("{message:?}"));
        }
        rest = behind;
    }
}

fn serving() -> ToEdge {
    ToEdge::Serving([(VnodeId(0), Epoch(1))].into())
}

fn messages_to_core() -> Vec<ToCore> {
    let (Ok(user), Ok(device)) = (UserId::new("alice"), DeviceId::new("phone")) else { return Vec::new() };
    let session = ConnectionId { edge: 0, event_loop: 0, slot: 1, generation: 1 };
    let token = TokenInfo { id: [1; 16], issued_at: Timestamp(2), expires_at: Timestamp(3), is_bound: true };
    let login = Login { user: user.clone(), device: device.clone(), token, nonce: [9; 16], at: Timestamp(5) };
    let registration = Registration {
        user: user.clone(),
        device: device.clone(),
        token,
        logged_in_at: Timestamp(4),
        acknowledged: Offset(4),
        watched: Vec::new(),
    };
    let mut messages = vec![
        ToCore::Attach { session, login },
        ToCore::Register { session, registration },
        ToCore::Detach { session, user: user.clone() },
        ToCore::Account { session, user: user.clone(), call: iris_link::AccountBytes(vec![7].into()) },
    ];
    messages.extend(Request::samples().into_iter().zip(1..).map(|(request, id)| {
        let (user, device) = (user.clone(), device.clone());
        ToCore::Request { session, user, device, id: RequestId(id), request, is_bulk: id == 1 }
    }));
    messages
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let session = ConnectionId { edge: 0, event_loop: 0, slot: 1, generation: 1 };
    let mut seeds: Vec<Vec<u8>> = messages_to_core()
        .into_iter()
        .map(|message| {
            let mut out = Vec::new();
            put_message(&mut out, VnodeId(0), &Routed { epoch: Epoch(1), message });
            out
        })
        .collect();
    let answer = ToEdge::Answer { session, id: RequestId(1), answer: Answer::Done };
    let cores = ToEdge::Cores(["core.example.org:7450".to_owned()].into());
    let load = ToEdge::Load(iris_types::load::LoadReport::IDLE);
    let mut out = Vec::new();
    for message in [serving(), cores, load, answer, ToEdge::Close { session, code: ErrorCode::Busy }] {
        Writer::default().put(&mut out, &message);
    }
    seeds.push(out);
    let mut out = Vec::new();
    for is_last in [0, 1] {
        put_frame(&mut out, kind::MESSAGE_PART, |out| out.extend([is_last, 0, 0, 0, 2, 7, 7]));
    }
    seeds.push(out);
    // The frames so far as a gateway carries them, and an offer of vnodes. All routes and edges have the number 0.
    let mut list = Vec::new();
    Writer::default().put(&mut list, &serving());
    for frames in seeds.clone() {
        let mut out = Vec::new();
        put_frame(&mut out, kind::OFFER, |out| out.extend([0; 10].iter().chain(&list)));
        put_frame(&mut out, kind::CARRIED, |out| out.extend([0; 16].iter().chain(&frames)));
        seeds.push(out);
    }
    // A frame of each kind whose payload consists of ascending bytes.
    seeds.extend((0..=40).map(|kind| {
        let mut out = Vec::new();
        put_frame(&mut out, kind, |out| out.extend(1..=96));
        out
    }));
    seeds
}
