//! Both ends of a link between processes, with a network between them that delivers everything at once or nothing.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use std::sync::Arc;

use bytes::Bytes;
use iris_link::frame::hello::{Greeter, Hello, VERSIONS};
use iris_link::frame::to_edge::Writer;
use iris_link::frame::{kind, put_frame};
use iris_link::{
    BetweenCores, CoreEnd, EdgeEnd, LinkError, LinkId, RestartedVnodes, Routed, Routes, ToCore, ToEdge,
};
use iris_server_limits::{
    CORE_MESSAGE_BYTES_MAX, LINK_GREETING_MS_MAX, LINK_HEARTBEAT_MS, LINK_SILENCE_MS_MAX, LINK_WINDOW_BYTES,
};
use iris_types::load::{Level, Load, LoadReport};
use iris_types::placement::VnodeCount;
use iris_types::request::{
    Answer, Attached, ConnectionId, CursorCheck, Login, Registration, Request, RequestId, SendMessage,
    TokenInfo,
};
use iris_types::{
    Body, BodyKind, ConversationId, DeviceId, Durability, Epoch, ErrorCode, InboxEntry, InboxItem,
    InboxMessage, MessageId, Monotonic, Offset, Presence, PresenceState, PresenceTarget, Seq, Timestamp,
    Typing, UserId, VnodeId,
};

const CLOCK: Timestamp = Timestamp(1_800_000_000_000);
const EDGE: u32 = 7;

fn vnodes() -> VnodeCount {
    VnodeCount::new(8).unwrap()
}

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn session(slot: u32) -> ConnectionId {
    ConnectionId { edge: 0, event_loop: 0, slot, generation: 1 }
}

fn device() -> DeviceId {
    DeviceId::new("phone").unwrap()
}

fn token() -> TokenInfo {
    TokenInfo { id: [1; 16], issued_at: Timestamp(2), expires_at: Timestamp(3), is_bound: true }
}

fn request(slot: u32, id: u32, request: Request) -> ToCore {
    ToCore::Request {
        session: session(slot),
        user: user("alice"),
        device: device(),
        id: RequestId(id),
        request,
        is_bulk: id.is_multiple_of(2),
    }
}

fn login(slot: u32) -> ToCore {
    let login = Login { user: user("alice"), device: device(), token: token(), nonce: [9; 16], at: CLOCK };
    ToCore::Attach { session: session(slot), login }
}

fn registration(slot: u32) -> ToCore {
    let watched = vec![PresenceTarget { user: user("bob"), group: Some(ConversationId([3; 16])) }];
    let registration = Registration {
        user: user("alice"),
        device: device(),
        token: token(),
        logged_in_at: CLOCK,
        acknowledged: Offset(4),
        watched,
    };
    ToCore::Register { session: session(slot), registration }
}

const LINK: LinkId = LinkId(1);

fn serving(epoch: u64) -> ToEdge {
    ToEdge::Serving(vnodes().all().map(|vnode| (vnode, Epoch(epoch))).collect())
}

fn contents(routed: Vec<Routed>) -> Vec<ToCore> {
    routed.into_iter().map(|routed| routed.message).collect()
}

/// An edge with one event loop, and a core.
struct Pair {
    routes: Routes,
    edge: EdgeEnd,
    core: Option<CoreEnd>,
    now: Monotonic,
    to_core: Vec<Routed>,
    to_edge: Vec<ToEdge>,
}

impl Pair {
    /// Returns both ends with an open link.
    fn open() -> Self {
        let now = Monotonic(1_000);
        let (routes, edge) = (Routes::new(vnodes(), 1), EdgeEnd::new([1; 16], 1, CLOCK, now));
        let mut pair = Self { routes, edge, core: None, now, to_core: Vec::new(), to_edge: Vec::new() };
        pair.connect();
        pair.register(Vec::new());
        pair
    }

    fn connect(&mut self) {
        self.edge = EdgeEnd::new([1; 16], 1, CLOCK, self.now);
        self.core = Some(CoreEnd::new([2; 16], EDGE, vnodes(), CLOCK, self.now));
        self.tell(serving(1));
        assert!(matches!(self.to_edge.pop(), Some(ToEdge::RegisterSessions(_))));
    }

    fn tell(&mut self, message: ToEdge) {
        self.core.as_mut().unwrap().send(&mut vec![message]);
        self.run();
    }

    fn register(&mut self, sessions: Vec<ToCore>) {
        self.routes.register(0, sessions);
        self.run();
    }

    /// Loses the connection. Returns the messages that end the edge's sessions in the core.
    fn cut(&mut self) -> Vec<ToCore> {
        self.routes.link_lost(LINK, self.now);
        contents(self.core.take().unwrap().end())
    }

    /// Passes all bytes to the other end, until neither has any.
    fn run(&mut self) {
        let core = self.core.as_mut().unwrap();
        loop {
            let (mut up, mut down, mut received) = (Vec::new(), Vec::new(), Vec::new());
            self.edge.transmit(&mut up, self.now, || self.routes.next(LINK));
            core.transmit(&mut down, self.now);
            if up.is_empty() && down.is_empty() {
                return;
            }
            // Frames arrive in pieces of any length.
            for piece in up.chunks(1_021) {
                core.receive(piece, self.now).unwrap();
            }
            self.edge.receive(&down, self.now, &mut received).unwrap();
            received.into_iter().for_each(|message| self.routes.receive(LINK, message, self.now));
            core.take_messages(&mut self.to_core);
            self.routes.take_messages(&mut self.to_edge);
        }
    }

    /// Sends messages from the core to the edge's end. Returns the bytes on the way, and what has arrived.
    fn carry(&mut self, mut messages: Vec<ToEdge>) -> (usize, Vec<ToEdge>) {
        let (core, mut bytes) = (self.core.as_mut().unwrap(), Vec::new());
        core.send(&mut messages);
        core.transmit(&mut bytes, self.now);
        self.edge.receive(&bytes, self.now, &mut messages).unwrap();
        (bytes.len(), messages)
    }

    fn submit(&mut self, messages: Vec<ToCore>) -> usize {
        let mut batch = messages;
        self.routes.submit(&mut batch, self.now);
        batch.len()
    }

    /// Returns the ids of the requests that the core has got since the last call.
    fn asked(&mut self) -> Vec<u32> {
        let id = |message| match message {
            ToCore::Request { id, .. } => Some(id.0),
            _ => None,
        };
        contents(std::mem::take(&mut self.to_core)).into_iter().filter_map(id).collect()
    }

    fn answer(&mut self, slot: u32, id: u32) {
        let answer = Answer::Done;
        let session = ConnectionId { edge: EDGE, ..session(slot) };
        let mut messages = vec![ToEdge::Answer { session, id: RequestId(id), answer }];
        self.core.as_mut().unwrap().send(&mut messages);
        self.run();
    }
}

#[test]
fn every_message_to_the_core_arrives_unchanged_with_its_edge() {
    let mut pair = Pair::open();
    let sync = Request::ReadInbox { after: Offset(5), check: CursorCheck::PreviousPage };
    let requests = Request::samples().into_iter().chain([sync]);
    let mut messages: Vec<ToCore> = requests.zip(1..).map(|(sample, id)| request(1, id, sample)).collect();
    messages.extend([login(2), registration(3)]);
    messages.push(ToCore::Detach { session: session(2), user: user("alice") });
    // Sessions that the core knows already are registered in the same way.
    let sent = format!("{messages:?}").replace("edge: 0", "edge: 7");
    assert_eq!(pair.submit(messages), 0);
    pair.run();
    assert_eq!(format!("{:?}", contents(pair.to_core.clone())), sent);
    let ended = format!("{:?}", pair.cut());
    let alice = ToCore::Detach { session: ConnectionId { edge: EDGE, ..session(3) }, user: user("alice") };
    assert_eq!(ended, format!("{:?}", [alice]));
}

fn push(slot: u32, offset: u64, body: &Body) -> ToEdge {
    let from = user("alice");
    let message = InboxMessage {
        conversation: ConversationId([1; 16]),
        seq: Seq(offset),
        id: MessageId::from_parts(CLOCK, [4; 10]),
        with: from.clone().into(),
        from,
        origin: Some(device()),
        sent_at: CLOCK,
        body: body.clone(),
    };
    let entry = Arc::new(InboxEntry { offset: Offset(offset), item: InboxItem::Message(message) });
    ToEdge::Push { session: session(slot), entry }
}

#[test]
fn every_message_to_the_edge_arrives_unchanged() {
    let mut pair = Pair::open();
    let session = session(1);
    let attached = Attached { cursor: Offset(1), last: Offset(2), server_time: CLOCK, fingerprint: None };
    let typing = Typing { conversation: ConversationId([1; 16]), user: user("bob"), on: true };
    let vnodes = vnodes().all().take(3).collect();
    let messages = vec![
        ToEdge::Answer { session, id: RequestId(0), answer: Answer::Attached(attached) },
        push(1, 1, &Body::new(BodyKind::TEXT, Bytes::from_static(b"hi")).unwrap()),
        ToEdge::SyncNeeded { session, offset: Offset(9) },
        ToEdge::Presence { session, presence: Presence { user: user("bob"), state: PresenceState::Online } },
        ToEdge::Typing { session, typing: Arc::new(typing) },
        ToEdge::Close { session, code: ErrorCode::Replaced },
        ToEdge::Redirect { session, cell: iris_types::CellId(3) },
        serving(7),
        ToEdge::Cores(["one:1".to_owned(), "[::1]:2".to_owned()].into()),
        ToEdge::Format(iris_types::Format::ATTRIBUTES),
        ToEdge::Load(LoadReport {
            load: Load { level: Level::ShedsSends, refused_percent: 9, wait_ms: 70 },
            room: 8,
        }),
    ];
    assert_eq!(format!("{:?}", pair.carry(messages.clone()).1), format!("{messages:?}"));
    let restarted = Arc::new(RestartedVnodes::new(vnodes, self::vnodes()));
    assert_eq!(pair.carry(vec![ToEdge::VnodesRestarted(restarted)]).0, 0, "new epochs say that");
}

#[test]
fn large_body_is_sent_once_to_many_connections() {
    let mut pair = Pair::open();
    let body = |byte| Body::new(BodyKind(9), Bytes::from(vec![byte; 32_768])).unwrap();
    let (first, second) = (body(1), body(2));
    let bodies = [&first, &first, &second, &first, &first];
    let messages: Vec<ToEdge> = bodies.iter().zip(1..).map(|(body, slot)| push(slot, 1, body)).collect();
    let sent = format!("{messages:?}");
    let (bytes, arrived) = pair.carry(messages);
    assert!((3 * 32_768..3 * 32_768 + 1_000).contains(&bytes), "{bytes}");
    assert_eq!(format!("{arrived:?}"), sent);
    let got = |message: &ToEdge| match message {
        ToEdge::Push { entry, .. } => match &entry.item {
            InboxItem::Message(message) => message.body.clone(),
            other => panic!("{other:?}"),
        },
        other => panic!("{other:?}"),
    };
    assert!(arrived.iter().map(got).eq(bodies.into_iter().cloned()));
}

#[test]
fn requests_without_an_answer_follow_the_registrations_on_the_next_link() {
    let mut pair = Pair::open();
    pair.submit(vec![login(1), login(2)]);
    pair.submit((1..=3).map(|id| request(1, id, Request::ListDevices)).collect());
    pair.run();
    pair.answer(1, 0);
    pair.answer(2, 0);
    pair.answer(1, 2);
    assert_eq!(pair.asked(), [1, 2, 3]);
    assert_eq!(pair.cut().len(), 2, "the core forgets the sessions");
    // What clients ask meanwhile is held, but no typing notices, and no requests of those who leave.
    let typing = Request::Typing { target: user("bob").into(), on: true };
    pair.submit(vec![request(1, 4, Request::ListDevices), request(1, 0, typing)]);
    pair.submit(vec![request(2, 5, Request::ListDevices)]);
    pair.submit(vec![ToCore::Detach { session: session(2), user: user("alice") }]);
    pair.connect();
    pair.submit(vec![request(1, 6, Request::ListDevices)]);
    pair.run();
    assert!(pair.to_core.is_empty(), "the core does not know the sessions yet");
    pair.register(vec![registration(1)]);
    assert!(matches!(pair.to_core[0].message, ToCore::Register { .. }));
    assert_eq!(pair.asked(), [1, 3, 4, 6]);
}

#[test]
fn messages_with_another_epoch_do_not_reach_the_core() {
    let mut pair = Pair::open();
    pair.submit(vec![request(1, 1, Request::ListDevices)]);
    pair.tell(serving(2));
    assert_eq!(pair.asked(), [0; 0], "the request and the list have crossed");
    pair.register(Vec::new());
    assert_eq!(pair.to_core[0].epoch, Epoch(2));
    assert_eq!(pair.asked(), [1]);
}

#[test]
fn sessions_are_ended_when_their_vnode_leaves_the_core() {
    let mut pair = Pair::open();
    pair.submit(vec![registration(1)]);
    pair.run();
    pair.tell(serving(1));
    assert_eq!(pair.to_core.len(), 1, "the vnode stays");
    pair.tell(ToEdge::Serving([].into()));
    let got = contents(std::mem::take(&mut pair.to_core));
    assert!(matches!(got[..], [ToCore::Register { .. }, ToCore::Detach { .. }]), "{got:?}");
    assert!(pair.cut().is_empty());
}

#[test]
fn messages_between_cores_arrive_whole_and_in_order() {
    let now = Monotonic(0);
    let [mut one, mut other] = [1, 2].map(|process| BetweenCores::new([process; 16], CLOCK, now));
    let lengths = [0, 1, CORE_MESSAGE_BYTES_MAX, 300_000, CORE_MESSAGE_BYTES_MAX, CORE_MESSAGE_BYTES_MAX, 5];
    let sent: Vec<Vec<u8>> = lengths.into_iter().zip(1..).map(|(length, byte)| vec![byte; length]).collect();
    let (mut waiting, mut got) = (sent.clone().into_iter(), Vec::new());
    let mut exchange = |next: &mut dyn FnMut() -> Option<Vec<u8>>| {
        let (mut there, mut back) = (Vec::new(), Vec::new());
        one.transmit(&mut there, now, next);
        let received = other.receive(&there, now, |message| got.push(message));
        other.transmit(&mut back, now, || None);
        one.receive(&back, now, drop).and(received)
    };
    (0..=lengths.len()).for_each(|_| exchange(&mut || waiting.next()).unwrap());
    assert!(exchange(&mut || Some(vec![0; CORE_MESSAGE_BYTES_MAX + 1])).is_err());
    assert!(got == sent);
}

#[test]
fn core_that_processes_nothing_makes_the_edge_refuse_requests() {
    let mut pair = Pair::open();
    let body = Body::new(BodyKind(9), Bytes::from(vec![0; 32_768])).unwrap();
    let send = |id| {
        let message = SendMessage {
            id: MessageId::from_parts(CLOCK, [4; 10]),
            to: user("bob").into(),
            previous: None,
            body: body.clone(),
            durability: Durability::Quorum,
        };
        request(1, id, Request::SendMessage(message))
    };
    let (mut sent, mut taken) = (Vec::new(), 0);
    while pair.submit(vec![send(taken + 1)]) == 0 {
        pair.edge.transmit(&mut sent, pair.now, || pair.routes.next(LINK));
        taken += 1;
    }
    let window = LINK_WINDOW_BYTES / 32_768;
    // The first refusal hits a bulk request, which leaves an eighth of the queue free.
    let most = 2 * window - window / 8;
    assert!((most - 8..=most).contains(&(taken as usize)), "{taken}: sent and waiting");
    assert!(sent.len() < LINK_WINDOW_BYTES + 40_000);
    // Whatever is full: an ended connection is always accepted.
    assert_eq!(pair.submit(vec![send(0), ToCore::Detach { session: session(9), user: user("alice") }]), 1);
    let core = pair.core.as_mut().unwrap();
    core.receive(&sent, pair.now).unwrap();
    core.take_messages(&mut pair.to_core);
    pair.run();
    assert_eq!((pair.submit(vec![send(0)]), pair.asked().len()), (0, taken as usize));
}

#[test]
fn messages_for_which_the_core_has_no_room_are_refused_as_busy() {
    let mut pair = Pair::open();
    let acknowledge = request(1, 0, Request::Acknowledge { up_to: Offset(5) });
    pair.submit(vec![login(2), request(1, 8, Request::ListDevices), acknowledge]);
    pair.run();
    let refused = std::mem::take(&mut pair.to_core);
    let core = pair.core.as_mut().unwrap();
    core.refuse(refused, pair.now);
    assert!(core.deadline() > pair.now);
    pair.run();
    let codes = pair.to_edge.iter().map(|message| match message {
        ToEdge::Answer { id, answer: Answer::Refused { refusal, .. }, .. } => (id.0, refusal.code),
        other => panic!("{other:?}"),
    });
    assert_eq!(codes.collect::<Vec<_>>(), [(0, ErrorCode::Busy), (8, ErrorCode::Busy)]);
    let core = pair.core.as_mut().unwrap();
    core.take_messages(&mut pair.to_core);
    assert_eq!(pair.asked(), [0], "the acknowledgement is offered again");
    assert_eq!(pair.cut().len(), 0, "a refused login leaves no session");
}

#[test]
fn silent_link_is_lost_and_a_quiet_one_is_not() {
    let mut pair = Pair::open();
    for _ in 0..10 {
        pair.now = pair.now.plus_millis(LINK_HEARTBEAT_MS);
        pair.edge.handle_deadline(pair.now).unwrap();
        pair.core.as_mut().unwrap().handle_deadline(pair.now).unwrap();
        pair.run();
    }
    let lost = pair.now.plus_millis(LINK_SILENCE_MS_MAX);
    assert_eq!(pair.edge.handle_deadline(lost), Err(LinkError::Silent));
    assert_eq!(pair.core.as_mut().unwrap().handle_deadline(lost), Err(LinkError::Silent));
    let mut mute = CoreEnd::new([2; 16], EDGE, vnodes(), CLOCK, pair.now);
    let late = pair.now.plus_millis(LINK_GREETING_MS_MAX);
    assert_eq!(mute.handle_deadline(late), Err(LinkError::Silent));
}

#[test]
fn stranger_gets_nothing_but_a_greeting() {
    let (now, end) = (Monotonic(0), || CoreEnd::new([2; 16], EDGE, vnodes(), CLOCK, Monotonic(0)));
    let hello = Hello {
        versions: VERSIONS,
        process: [1; 16],
        clock: CLOCK,
        window: 1,
        event_loops: 1,
        vnodes: 0,
        cluster: None,
        build: None,
    };
    let check = |bytes: &dyn Fn(&mut Vec<u8>)| {
        let mut out = Vec::new();
        bytes(&mut out);
        end().receive(&out, now)
    };
    assert_eq!(check(&|out| put_frame(out, kind::REQUEST, |_| ())), Err(LinkError::Greeting));
    let newer = Hello { versions: (VERSIONS.1 + 1, VERSIONS.1 + 1), ..hello };
    assert!(matches!(check(&|out| newer.encode(out)), Err(LinkError::Version { .. })));
    let then = |kind| {
        check(&|out: &mut Vec<u8>| {
            hello.encode(out);
            put_frame(out, kind, |_| ());
        })
    };
    assert_eq!(then(kind::HELLO), Err(LinkError::Greeting));
    assert!(matches!(then(kind::PUSH), Err(LinkError::Frame(_))), "only cores send pushes");
    assert_eq!(then(200), Ok(()), "a later version may send it");
    let (mut edge, mut greeting) = (EdgeEnd::new([1; 16], 1, CLOCK, now), Vec::new());
    hello.encode(&mut greeting);
    assert_eq!(edge.receive(&greeting, now, &mut Vec::new()), Err(LinkError::Greeting), "an edge is no core");
}

#[test]
fn ends_with_another_placement_of_users_refuse_each_other() {
    let now = Monotonic(0);
    let mut edge = EdgeEnd::new([1; 16], 1, CLOCK, now);
    let mut core = CoreEnd::new([2; 16], EDGE, vnodes(), CLOCK, now);
    let (mut up, mut down) = (Vec::new(), Vec::new());
    CoreEnd::new([2; 16], EDGE, VnodeCount::new(5_000).unwrap(), CLOCK, now).transmit(&mut down, now);
    edge.receive(&down, now, &mut Vec::new()).unwrap();
    let mut next = Some(Routed { epoch: Epoch(1), message: registration(1) });
    edge.transmit(&mut up, now, || next.take());
    assert_eq!(core.receive(&up, now), Err(LinkError::Placement));
    down.clear();
    Writer::default().put(&mut down, &ToEdge::Serving([(VnodeId(5_000), Epoch(1))].into()));
    assert_eq!(edge.receive(&down, now, &mut Vec::new()), Err(LinkError::Placement));
}

#[test]
fn nodes_of_two_clusters_refuse_each_other() {
    let now = Monotonic(0);
    let of = |cluster: Option<u8>| Greeter { cluster: cluster.map(|id| [id; 8]), ..[1; 16].into() };
    for (other, expected) in [(Some(1), Ok(())), (None, Ok(())), (Some(2), Err(LinkError::OtherCluster))] {
        let mut core = CoreEnd::new(of(Some(1)), EDGE, vnodes(), CLOCK, now);
        let mut edge = EdgeEnd::new(of(other), 1, CLOCK, now);
        let (mut up, mut down, mut across) = (Vec::new(), Vec::new(), Vec::new());
        core.transmit(&mut down, now);
        edge.transmit(&mut up, now, || None);
        BetweenCores::new(of(other), CLOCK, now).transmit(&mut across, now, || None);
        assert_eq!(core.receive(&up, now), expected);
        assert_eq!(edge.receive(&down, now, &mut Vec::new()), expected);
        assert_eq!(BetweenCores::new(of(Some(1)), CLOCK, now).receive(&across, now, drop), expected);
    }
}
