//! The routes of an edge to many cores, without bytes: single cases here, and random schedules in `schedules`.
#![allow(clippy::unwrap_used, clippy::panic)]

mod cells;
mod loads;
mod schedules;
mod stalls;

use iris_link::{AccountBytes, LinkId, Routes, ToCore, ToEdge};
use iris_protocol::server::SYNC_REQUEST;
use iris_server_limits::{CUT_OFF_HEARTBEATS, HEARTBEAT_MS, LINK_ITEMS_MAX, LINK_LOSS_MS_MAX};
use iris_types::limits::HELD_REQUEST_MS_MAX;
use iris_types::placement::VnodeCount;
use iris_types::request::{
    Answer, Attached, ConnectionId, CursorCheck, InboxPage, Login, Registration, Request, RequestId,
    TokenInfo,
};
use iris_types::{DeviceId, Epoch, ErrorCode, Monotonic, Offset, Timestamp, UserId, VnodeId};

const VNODES: u32 = 4;
const TOKEN: TokenInfo =
    TokenInfo { id: [1; 16], issued_at: Timestamp(2), expires_at: Timestamp(3), is_bound: true };
const ATTACHED: Answer = Answer::Attached(Attached {
    cursor: Offset(0),
    last: Offset(0),
    server_time: Timestamp(1),
    fingerprint: None,
});
const START: Monotonic = Monotonic(0);
const A: LinkId = LinkId(1);
const B: LinkId = LinkId(2);

fn vnodes() -> VnodeCount {
    VnodeCount::new(VNODES).unwrap()
}

fn session(slot: u32) -> ConnectionId {
    ConnectionId { edge: 0, event_loop: 0, slot, generation: 1 }
}

/// Returns the vnode of a connection's user.
fn home(session: ConnectionId) -> VnodeId {
    VnodeId((session.slot % VNODES) as u16)
}

fn user(session: ConnectionId) -> UserId {
    let mut users = (0..).map(|number| UserId::new(&format!("user{number}")).unwrap());
    users.find(|user| vnodes().of_user(user) == home(session)).unwrap()
}

fn device() -> DeviceId {
    DeviceId::new("phone").unwrap()
}

fn login(session: ConnectionId) -> ToCore {
    let login =
        Login { user: user(session), device: device(), token: TOKEN, nonce: [9; 16], at: Timestamp(1) };
    ToCore::Attach { session, login }
}

fn registration(session: ConnectionId) -> ToCore {
    let (logged_in_at, acknowledged, watched) = (Timestamp(1), Offset(0), Vec::new());
    let (user, device) = (user(session), device());
    let registration = Registration { user, device, token: TOKEN, logged_in_at, acknowledged, watched };
    ToCore::Register { session, registration }
}

fn request(session: ConnectionId, id: u32, request: Request) -> ToCore {
    ToCore::Request {
        session,
        user: user(session),
        device: device(),
        id: RequestId(id),
        request,
        is_bulk: false,
    }
}

/// An edge with one event loop. The connections 0 and 1 are logged in at the vnodes 0 and 1, which core A serves.
struct Edge(Routes);

impl Edge {
    fn new() -> Self {
        let mut edge = Self(Routes::new(vnodes(), 1));
        edge.serving(A, &[(0, 5), (1, 5)], START);
        edge.0.register(0, Vec::new());
        for slot in [0, 1] {
            edge.submit(login(session(slot)));
            edge.sent(A);
            edge.answer(A, slot, 0, ATTACHED);
        }
        edge.heard();
        edge
    }

    fn serving(&mut self, link: LinkId, list: &[(u16, u64)], now: Monotonic) {
        let list = list.iter().map(|(vnode, epoch)| (VnodeId(*vnode), Epoch(*epoch))).collect();
        self.0.receive(link, ToEdge::Serving(list), now);
    }

    /// Opens a link to the core that serves both vnodes, and sends what waits for it.
    fn link(&mut self, link: LinkId, now: Monotonic) {
        self.serving(link, &[(0, 5), (1, 5)], now);
        self.0.register(0, vec![registration(session(0)), registration(session(1))]);
        self.sent(link);
        assert_eq!(self.heard(), ["register [0, 1]"]);
    }

    fn submit(&mut self, message: ToCore) -> bool {
        let mut batch = vec![message];
        self.0.submit(&mut batch, START);
        batch.is_empty()
    }

    fn ask(&mut self, slot: u32, id: u32) -> bool {
        self.submit(request(session(slot), id, Request::ListDevices))
    }

    fn answer(&mut self, link: LinkId, slot: u32, id: u32, answer: Answer) {
        self.0.receive(link, ToEdge::Answer { session: session(slot), id: RequestId(id), answer }, START);
    }

    /// Returns the messages for a core as text, with their epochs.
    fn sent(&mut self, link: LinkId) -> Vec<String> {
        let routed = std::iter::from_fn(|| self.0.next(link));
        let text = routed.map(|routed| match routed.message {
            ToCore::Request { id, .. } => format!("request {} in {}", id.0, routed.epoch.0),
            ToCore::Attach { session, .. } => format!("attach {}", session.slot),
            ToCore::Register { session, .. } => format!("register {}", session.slot),
            ToCore::Account { session, .. } => format!("account {}", session.slot),
            ToCore::Detach { session, .. } => format!("detach {}", session.slot),
        });
        text.collect()
    }

    /// Returns the messages for the event loop as text.
    fn heard(&mut self) -> Vec<String> {
        let mut messages = Vec::new();
        self.0.take_messages(&mut messages);
        let text = messages.into_iter().map(|message| match message {
            ToEdge::Answer { id, answer: Answer::Refused { refusal, .. }, .. } => {
                format!("{} {}", refusal.code.name(), id.0)
            }
            ToEdge::Answer { id, .. } => format!("answer {}", id.0),
            ToEdge::Account { session, .. } => format!("account {}", session.slot),
            ToEdge::Redirect { session, .. } => format!("redirect {}", session.slot),
            ToEdge::Close { session, .. } => format!("close {}", session.slot),
            ToEdge::RegisterSessions(asked) => {
                format!("register {:?}", asked.vnodes.iter().map(|vnode| vnode.0).collect::<Vec<_>>())
            }
            other => panic!("{other:?}"),
        });
        text.collect()
    }
}

const NOTHING: [&str; 0] = [];

#[test]
fn new_owner_gets_sessions_then_unanswered_requests_and_other_vnodes_go_on() {
    let mut edge = Edge::new();
    for id in 1..=3 {
        edge.ask(0, id);
    }
    edge.sent(A);
    edge.answer(A, 0, 2, Answer::Done);
    edge.serving(B, &[(0, 6)], START);
    assert_eq!(edge.heard(), ["answer 2", "register [0]"]);
    edge.ask(0, 4);
    edge.ask(1, 5);
    assert_eq!(edge.sent(A), ["request 5 in 5"]);
    assert_eq!(edge.sent(B), NOTHING);
    edge.0.register(0, vec![registration(session(0))]);
    edge.submit(ToCore::Detach { session: session(0), user: user(session(0)) });
    assert_eq!(
        edge.sent(B),
        ["register 0", "request 1 in 6", "request 3 in 6", "request 4 in 6", "detach 0"]
    );
}

#[test]
fn restored_data_hear_nothing_of_the_connections_from_before() {
    let (mut edge, restored) = (Edge::new(), 1 << Epoch::COUNT_BITS);
    let acknowledge = || request(session(0), 0, Request::Acknowledge { up_to: Offset(9) });
    edge.ask(0, 1);
    edge.sent(A);
    edge.submit(acknowledge());
    edge.serving(B, &[(0, restored)], START);
    assert_eq!(edge.heard(), ["close 0", "close 1", "register [0]"]);
    edge.submit(acknowledge());
    edge.0.register(0, vec![registration(session(0))]);
    assert_eq!(edge.sent(B), NOTHING);
    // One user logs in at the restored data, and another at a vnode that the old core still serves.
    for (link, slot) in [(B, 4), (A, 5)] {
        edge.submit(login(session(slot)));
        edge.sent(link);
        edge.answer(link, slot, 0, ATTACHED);
    }
    edge.serving(B, &[(0, restored), (1, restored)], START);
    assert_eq!(edge.heard(), ["answer 0", "answer 0", "close 5", "register [1]"]);
}

#[test]
fn account_call_follows_its_vnode_and_is_answered_once() {
    let (mut edge, session, bytes) = (Edge::new(), session(4), AccountBytes(vec![7].into()));
    edge.submit(ToCore::Account { session, user: user(session), call: bytes.clone() });
    assert_eq!(edge.sent(A), ["account 4"]);
    edge.serving(B, &[(0, 6)], START);
    edge.0.register(0, Vec::new());
    assert_eq!((edge.sent(B), edge.heard()), (vec!["account 4".to_owned()], vec!["register [0]".to_owned()]));
    for (link, expected) in [(A, &NOTHING[..]), (B, &["account 4"]), (B, &NOTHING)] {
        edge.0.receive(link, ToEdge::Account { session, answer: bytes.clone() }, START);
        assert_eq!(edge.heard(), expected);
    }
}

#[test]
fn earlier_owner_is_heard_only_until_there_is_a_new_one() {
    let mut edge = Edge::new();
    edge.ask(0, 1);
    edge.ask(0, 2);
    edge.sent(A);
    edge.serving(A, &[(1, 5)], START);
    edge.answer(A, 0, 1, Answer::Done);
    assert_eq!(edge.heard(), ["answer 1"], "a core finishes requests while it releases a vnode");
    edge.serving(B, &[(0, 6)], START);
    edge.0.register(0, Vec::new());
    assert_eq!(edge.sent(B), ["request 2 in 6"]);
    edge.heard();
    edge.answer(A, 0, 2, Answer::Done);
    for slot in [0, 1] {
        edge.0.receive(A, ToEdge::Close { session: session(slot), code: ErrorCode::Draining }, START);
    }
    assert_eq!(edge.heard(), ["close 1"]);
    (0..2).for_each(|_| edge.answer(B, 0, 2, Answer::Done));
    assert_eq!(edge.heard(), ["answer 2"]);
}

#[test]
fn vnode_without_an_owner_refuses_its_requests_and_then_closes_its_users() {
    let mut edge = Edge::new();
    edge.ask(0, 1);
    edge.sent(A);
    let lost = START.plus_millis(60_000);
    edge.serving(A, &[(1, 5)], lost);
    for (after_ms, heard) in [(HELD_REQUEST_MS_MAX, "unavailable 1"), (LINK_LOSS_MS_MAX, "close 0")] {
        assert_eq!(edge.0.deadline(), Some(lost.plus_millis(after_ms)));
        edge.0.handle_deadline(lost.plus_millis(after_ms - 1));
        assert_eq!(edge.heard(), NOTHING);
        edge.0.handle_deadline(lost.plus_millis(after_ms));
        assert_eq!(edge.heard(), [heard]);
    }
    edge.answer(A, 0, 1, Answer::Done);
    assert_eq!((edge.heard().len(), edge.0.deadline()), (0, None));
}

#[test]
fn request_is_held_through_a_fail_over_of_the_database_that_takes_30_s() {
    let mut edge = Edge::new();
    edge.ask(0, 1);
    edge.sent(A);
    edge.serving(A, &[], START.plus_millis(CUT_OFF_HEARTBEATS * HEARTBEAT_MS));
    edge.0.handle_deadline(START.plus_millis(30_000));
    assert_eq!(edge.heard(), NOTHING);
}

#[test]
fn links_that_break_again_and_again_extend_no_bound() {
    for life_ms in [200, 5_000] {
        let (mut edge, mut heard) = (Edge::new(), Vec::new());
        edge.ask(0, 1);
        edge.0.link_lost(A, START);
        for (number, lost_ms) in (10..).zip((life_ms..=LINK_LOSS_MS_MAX).step_by(life_ms as usize)) {
            edge.link(LinkId(number), START.plus_millis(lost_ms - life_ms));
            edge.0.handle_deadline(START.plus_millis(lost_ms));
            edge.0.link_lost(LinkId(number), START.plus_millis(lost_ms));
            heard.extend(edge.heard().into_iter().map(|text| format!("{text} at {lost_ms}")));
        }
        let refused = format!("unavailable 1 at {}", HELD_REQUEST_MS_MAX.next_multiple_of(life_ms));
        heard.sort();
        assert_eq!(heard, ["close 0 at 20000", "close 1 at 20000", &refused]);
    }
}

#[test]
fn owner_that_stays_resets_both_bounds() {
    for lost_ms in [14_000, 60_000] {
        let mut edge = Edge::new();
        edge.ask(0, 1);
        edge.0.link_lost(A, START);
        edge.link(B, START.plus_millis(1_000));
        let lost = START.plus_millis(lost_ms);
        edge.0.handle_deadline(lost);
        edge.0.link_lost(B, lost);
        edge.0.handle_deadline(lost.plus_millis(HELD_REQUEST_MS_MAX - 1));
        assert_eq!(edge.heard(), NOTHING);
    }
}

#[test]
fn late_owner_keeps_the_connections_of_the_vnodes_for_which_it_answers() {
    let mut edge = Edge::new();
    edge.ask(1, 1);
    edge.sent(A);
    edge.serving(A, &[], START);
    // An answer of the earlier owner proves nothing.
    edge.answer(A, 1, 1, Answer::Done);
    edge.heard();
    edge.link(B, START.plus_millis(LINK_LOSS_MS_MAX - 100));
    edge.ask(0, 2);
    edge.sent(B);
    edge.answer(B, 0, 2, Answer::Done);
    edge.0.handle_deadline(START.plus_millis(LINK_LOSS_MS_MAX));
    assert_eq!(edge.heard(), ["answer 2", "close 1"]);
}

#[test]
fn lower_epoch_is_followed_only_after_the_connections_are_closed() {
    let mut edge = Edge::new();
    edge.serving(B, &[(0, 4)], START);
    edge.0.link_lost(A, START);
    assert_eq!((edge.heard().len(), edge.0.owned()), (0, 0));
    edge.0.handle_deadline(START.plus_millis(LINK_LOSS_MS_MAX));
    assert_eq!(edge.heard(), ["close 0", "close 1", "register [0]"]);
}

#[test]
fn second_link_to_the_same_core_is_used_when_the_first_is_lost() {
    let (mut edge, second) = (Edge::new(), LinkId(0));
    edge.serving(second, &[(0, 5), (1, 5)], START);
    assert_eq!(edge.heard(), NOTHING);
    edge.0.link_lost(A, START);
    assert_eq!((edge.heard(), edge.0.deadline()), (vec!["register [0, 1]".to_owned()], None));
}

#[test]
fn each_page_of_a_sync_is_awaited_until_the_device_is_told_to_sync_again() {
    let mut edge = Edge::new();
    let read = |slot, after| {
        request(
            session(slot),
            SYNC_REQUEST.0,
            Request::ReadInbox { after: Offset(after), check: CursorCheck::PreviousPage },
        )
    };
    let page = |after| {
        Answer::InboxPage(InboxPage { after: Offset(after), gap: None, entries: Vec::new(), last: Offset(9) })
    };
    for message in [read(0, 1), read(0, 2), read(0, 3), read(1, 1)] {
        edge.submit(message);
    }
    edge.sent(A);
    for (after, count) in [(2, 1), (2, 0), (1, 1)] {
        edge.answer(A, 0, SYNC_REQUEST.0, page(after));
        assert_eq!(edge.heard().len(), count);
    }
    edge.serving(B, &[(0, 6)], START);
    edge.0.register(0, Vec::new());
    assert_eq!((edge.sent(B).len(), edge.heard().len()), (0, 1));
    edge.answer(A, 1, SYNC_REQUEST.0, page(1));
    assert_eq!(edge.heard().len(), 1, "the other vnode is not disturbed");
}

#[test]
fn vnode_without_an_owner_leaves_room_for_the_others() {
    let mut edge = Edge::new();
    let held = request(session(2), 1, Request::ListDevices);
    let taken = (0..LINK_ITEMS_MAX).take_while(|_| edge.submit(held.clone())).count();
    assert!((1_000..=LINK_ITEMS_MAX / 2).contains(&taken), "{taken}");
    assert!(edge.ask(0, 1));
}
