//! The cases of gateways that the simulator does not reach: full links, unreadable messages, and single steps of a choice.
#![allow(clippy::unwrap_used)]

use bytes::Bytes;
use iris_server_limits::{
    GATEWAY_PATIENCE_MS, GATEWAY_RETURN_MS, LINK_LOSS_MS_MAX, RELAY_QUEUE_BYTES, RELAY_QUEUES_BYTES_MAX,
};
use iris_types::placement::VnodeCount;
use iris_types::request::{Answer, Attached, ConnectionId, Login, RequestId, TokenInfo};
use iris_types::{CellId, DeviceId, Epoch, ErrorCode, Monotonic, Offset, Timestamp, UserId, VnodeId};

use super::{CellSet, EdgeNumbers, GatewayChoice, LinkState, OwnerEnd, Peer, PortId, Relay, RelayEnd};
use crate::frame::relayed::{EdgeId, Relayed, RouteId, put_carried};
use crate::frame::to_core::put_message;
use crate::frame::{kind, split};
use crate::{ACCOUNT_REQUEST, AccountBytes, LinkError, LinkId, Routed, Routes, ToCore, ToEdge};

const NOW: Monotonic = Monotonic(0);
const SESSION: ConnectionId = ConnectionId { edge: 0, event_loop: 0, slot: 1, generation: 1 };

fn vnodes() -> VnodeCount {
    VnodeCount::new(1).unwrap()
}

fn serving() -> ToEdge {
    ToEdge::Serving([(VnodeId(0), Epoch(1))].into())
}

fn alice() -> UserId {
    UserId::new("alice").unwrap()
}

fn call(bytes: usize) -> ToCore {
    ToCore::Account { session: SESSION, user: alice(), call: AccountBytes(Bytes::from(vec![7; bytes])) }
}

fn bytes_of(frame: &Relayed<'_>) -> Vec<u8> {
    let mut bytes = Vec::new();
    frame.put(&mut bytes);
    bytes
}

fn carried(route: RouteId, edge: u64, message: ToCore) -> Vec<u8> {
    let mut bytes = Vec::new();
    let routed = Routed { epoch: Epoch(1), message };
    put_carried(&mut bytes, route, EdgeId(edge), |out| put_message(out, VnodeId(0), &routed));
    bytes
}

fn feed(relay: &mut Relay, port: PortId, bytes: &[u8]) -> Result<(), LinkError> {
    let frame = split(bytes).unwrap().unwrap();
    relay.receive(port, frame.kind, frame.payload)
}

fn read(bytes: &[u8]) -> Relayed<'_> {
    let frame = split(bytes).unwrap().unwrap();
    Relayed::read(frame.kind, frame.payload, vnodes()).unwrap()
}

/// Opens a link to an owner in `cell`. Returns it, and its route as the link `edge` knows it.
fn offer(relay: &mut Relay, cell: u16, edge: PortId) -> (PortId, RouteId) {
    let port = relay.open(Some(CellId(cell)));
    let offer = Relayed::Offer { route: RouteId(0), cell: CellId(0), message: serving() };
    feed(relay, port, &bytes_of(&offer)).unwrap();
    match read(&relay.next(edge).unwrap()) {
        Relayed::Offer { route, cell: named, .. } if named == CellId(cell) => (port, route),
        other => unreachable!("{other:?}"),
    }
}

#[test]
fn full_link_refuses_its_requests_but_keeps_the_ends_of_sessions_and_holds_up_no_other_cell() {
    let mut relay = Relay::outward(vnodes());
    let edge = relay.open(None);
    let (slow, slow_route) = offer(&mut relay, 1, edge);
    let (fast, fast_route) = offer(&mut relay, 2, edge);
    let calls = 2 * RELAY_QUEUE_BYTES / 30_000;
    for _ in 0..calls {
        feed(&mut relay, edge, &carried(slow_route, 0, call(30_000))).unwrap();
    }
    feed(&mut relay, edge, &carried(slow_route, 0, ToCore::Detach { session: SESSION, user: alice() }))
        .unwrap();
    feed(&mut relay, edge, &carried(fast_route, 0, call(1))).unwrap();

    assert!(matches!(read(&relay.next(fast).unwrap()), Relayed::Carried { kind: kind::ACCOUNT_CALL, .. }));
    let [passed, refused] =
        [slow, edge].map(|port| std::iter::from_fn(|| relay.next(port)).collect::<Vec<_>>());
    assert!(matches!(read(passed.last().unwrap()), Relayed::Carried { kind: kind::DETACH, .. }));
    assert!(refused.iter().all(|frame| matches!(read(frame), Relayed::Busy { id: ACCOUNT_REQUEST, .. })));
    assert_eq!(passed.len() - 1 + refused.len(), calls);
    assert!((calls / 4..=calls / 2 + 1).contains(&(passed.len() - 1)), "{} of {calls}", passed.len());
}

#[test]
fn edge_that_takes_nothing_loses_its_link_and_the_others_keep_theirs() {
    let mut relay = Relay::outward(vnodes());
    let stuck = relay.open(None);
    let (owner, route) = offer(&mut relay, 1, stuck);
    let other = relay.open(None);
    feed(&mut relay, stuck, &carried(route, 0, call(1))).unwrap();
    let Relayed::Carried { edge, .. } = read(&relay.next(owner).unwrap()) else { unreachable!() };
    let page = bytes_of(&Relayed::Carried {
        route: RouteId(0),
        edge,
        kind: kind::ANSWER,
        payload: &vec![0; 1 << 20],
    });
    for _ in 0..RELAY_QUEUES_BYTES_MAX >> 20 {
        feed(&mut relay, owner, &page).unwrap();
    }
    assert_eq!([stuck, other, owner].map(|port| relay.is_open(port)), [false, true, true]);
    assert!(relay.take_woken().contains(&stuck));
    assert!(matches!(read(&relay.next(owner).unwrap()), Relayed::EdgeEnded { edge: ended } if ended == edge));
}

#[test]
fn edge_can_neither_offer_routes_nor_speak_for_a_second_edge() {
    let mut relay = Relay::outward(vnodes());
    let edge = relay.open(None);
    let (_, route) = offer(&mut relay, 1, edge);
    assert_eq!(feed(&mut relay, edge, &carried(route, 0, call(1))), Ok(()));
    assert_eq!(feed(&mut relay, edge, &carried(route, 1, call(1))), Err(LinkError::Crowded));
    let offer = Relayed::Offer { route, cell: CellId(1), message: serving() };
    assert!(matches!(feed(&mut relay, edge, &bytes_of(&offer)), Err(LinkError::Frame(_))));
}

/// The edges that are connected to a core.
#[derive(Default)]
struct Edges {
    last: u32,
    connected: Vec<u32>,
}

impl EdgeNumbers for Edges {
    fn connect(&mut self) -> u32 {
        self.last += 1;
        self.connected.push(self.last);
        self.last
    }

    fn disconnect(&mut self, edge: u32) {
        self.connected.retain(|other| *other != edge);
    }
}

#[test]
fn owner_rejects_an_edge_that_it_cannot_read_and_serves_the_others_of_the_link() {
    let mut relay = Relay::inward(vnodes());
    let far = relay.open(None);
    let mut gateway = RelayEnd::new(&relay, Some(CellId(0)), [1; 16], Timestamp(1), NOW);
    let mut owner = OwnerEnd::new([2; 16], vnodes(), Timestamp(1), NOW);
    let mut edges = Edges::default();
    owner.send(&mut vec![serving()]);
    let mut exchange = |relay: &mut Relay| {
        let mut up = Vec::new();
        gateway.transmit(relay, &mut up, NOW);
        owner.receive(&up, NOW, &mut edges).unwrap();
        let mut down = Vec::new();
        owner.transmit(&mut down, NOW);
        gateway.receive(relay, &down, NOW).unwrap();
    };
    exchange(&mut relay);
    let Relayed::Offer { route, .. } = read(&relay.next(far).unwrap()) else { unreachable!() };
    let unreadable = Relayed::Carried { route, edge: EdgeId(7), kind: kind::REQUEST, payload: &[1, 2, 3] };
    for frame in [bytes_of(&unreadable), carried(route, 7, call(1)), carried(route, 8, call(1))] {
        feed(&mut relay, far, &frame).unwrap();
    }
    exchange(&mut relay);

    assert!(matches!(read(&relay.next(far).unwrap()), Relayed::EdgeEnded { edge: EdgeId(7) }));
    let mut taken = Vec::new();
    owner.take_messages(&mut taken, NOW);
    assert_eq!(taken.iter().map(|routed| routed.message.session().edge).collect::<Vec<_>>(), [2]);
    assert_eq!(edges.connected, [2]);
}

/// Returns routes with one session, which has logged in over the first of two routes to the same owner.
fn logged_in() -> (Routes, [LinkId; 2]) {
    let mut routes = Routes::new(vnodes(), 1);
    let links = [routes.new_route(), routes.new_route()];
    links.into_iter().for_each(|link| routes.receive(link, serving(), NOW));
    routes.register(0, Vec::new());
    let token = TokenInfo { id: [1; 16], issued_at: Timestamp(1), expires_at: Timestamp(2), is_bound: true };
    let login = Login {
        user: alice(),
        device: DeviceId::new("phone").unwrap(),
        token,
        nonce: [1; 16],
        at: Timestamp(1),
    };
    routes.submit(&mut vec![ToCore::Attach { session: SESSION, login }], NOW);
    routes.next(links[0]).unwrap();
    let attached =
        Attached { cursor: Offset(0), last: Offset(0), server_time: Timestamp(1), fingerprint: None };
    routes.receive(
        links[0],
        ToEdge::Answer { session: SESSION, id: RequestId(0), answer: Answer::Attached(attached) },
        NOW,
    );
    (routes, links)
}

#[test]
fn only_the_answer_of_an_owner_proves_a_second_route() {
    for is_answered in [false, true] {
        let (mut routes, [first, second]) = logged_in();
        routes.link_lost(first, NOW);
        routes.register(0, Vec::new());
        routes.submit(&mut vec![call(1)], NOW);
        routes.next(second).unwrap();
        if is_answered {
            routes.receive(
                second,
                ToEdge::Answer { session: SESSION, id: ACCOUNT_REQUEST, answer: Answer::Done },
                NOW,
            );
        } else {
            routes.refuse_for_gateway(second, SESSION, ACCOUNT_REQUEST, NOW);
        }
        routes.link_lost(second, Monotonic(9_000));
        routes.handle_deadline(Monotonic(LINK_LOSS_MS_MAX));
        let mut heard = Vec::new();
        routes.take_messages(&mut heard);
        let is_busy = |answer: &Answer| matches!(answer, Answer::Refused { refusal, .. } if refusal.code == ErrorCode::Busy);
        assert_eq!(
            heard.iter().any(|one| matches!(one, ToEdge::Answer { answer, .. } if is_busy(answer))),
            !is_answered
        );
        assert_eq!(heard.iter().any(|one| matches!(one, ToEdge::Close { .. })), !is_answered);
    }
}

#[test]
fn node_tries_all_gateways_while_none_reaches_all_cells_and_returns_to_its_preferred_one() {
    let peers = ["a", "b", "c"].map(|address| Peer { cell: CellId(0), address: address.to_owned() });
    let mut choice = GatewayChoice::new(peers.to_vec(), 4, CellSet(0b110));
    let whole = LinkState::Open(CellSet(0b111));
    let partial = LinkState::Open(CellSet(0b010));
    for (at, [a, b, c], wanted, way) in [
        (0, [whole, partial, whole], "b", "b"),
        (GATEWAY_PATIENCE_MS, [whole, partial, whole], "bca", "b"),
        (10_000, [LinkState::Open(CellSet(0b100)), partial, partial], "bca", "a"),
        (11_000, [partial, partial, whole], "bc", "c"),
        (12_000, [whole, whole, whole], "bc", "c"),
        (12_000 + GATEWAY_RETURN_MS, [whole, whole, whole], "b", "b"),
        (20_000, [whole, LinkState::Failed, whole], "bca", "b"),
    ] {
        choice.update(|peer| [a, b, c][peers.iter().position(|one| one == peer).unwrap()], Monotonic(at));
        let found: String = choice.wanted().map(|peer| peer.address.as_str()).collect();
        assert_eq!(
            (found.as_str(), choice.way_to(CellId(2)).unwrap().address.as_str()),
            (wanted, way),
            "at {at}"
        );
    }
}
