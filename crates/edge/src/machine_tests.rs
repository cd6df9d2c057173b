#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use bytes::Bytes;
use iris_protocol::client::{ClientConfig, ClientConnection, ClientEvent};
use iris_protocol::server::SYNC_REQUEST;
use iris_protocol::{Capabilities, Versions};
use iris_types::request::{Attached, InboxPage, SendMessage};
use iris_types::{
    Body, BodyKind, ConversationId, Durability, MessageId, Offset, Presence, PresenceState, Typing,
};

use super::*;

const START: Now = Now { wall: Timestamp(1_800_000_000_000), monotonic: Monotonic(5_000) };
/// Lifetime of the token. It is shorter than the silence after which a connection is closed.
const TOKEN_MS: u64 = 20_000;
/// Offset of the last entry in the inbox at login.
const LAST: u64 = 1;

fn after(millis: u64) -> Now {
    Now { wall: START.wall.plus_millis(millis), monotonic: START.monotonic.plus_millis(millis) }
}

/// Accepts "good" as a token of alice that is valid for [`TOKEN_MS`], and refuses all others.
fn check(token: &[u8], _: &DeviceId, now: Timestamp) -> TokenResult<ErrorCode> {
    if token != b"good" {
        return Err(ErrorCode::BadToken);
    }
    let expires_at = START.wall.plus_millis(TOKEN_MS);
    let info = TokenInfo { id: [1; 16], issued_at: now, expires_at, is_bound: true };
    Ok(VerifiedToken { user: UserId::new("alice").unwrap(), info, secret: SecretStatus::default() })
}

/// Client and server without a transport between them.
struct Pair {
    server: EdgeMachine,
    client: ClientConnection,
    core_batch: CoreBatch,
    heard: Vec<ClientEvent>,
    now: Now,
}

impl Pair {
    fn new(token: &str) -> Self {
        let session = ConnectionId { edge: 0, event_loop: 3, slot: 4, generation: 5 };
        let config = ClientConfig {
            versions: Versions::ALL,
            capabilities: Capabilities::ALL,
            token: Bytes::copy_from_slice(token.as_bytes()),
            device: DeviceId::new("phone").unwrap(),
            nonce: [9; 16],
            at: START.wall,
        };
        let mut pair = Self {
            server: EdgeMachine::new(&Arc::default(), session, START),
            client: ClientConnection::new(config, Monotonic(0)),
            core_batch: CoreBatch::default(),
            heard: Vec::new(),
            now: START,
        };
        pair.run();
        pair
    }

    /// Passes bytes between both until neither has output.
    fn run(&mut self) {
        loop {
            let (mut up, mut down) = (Vec::new(), Vec::new());
            self.client.transmit(&mut up);
            self.server.receive(&up, self.now, &check, &mut self.core_batch);
            self.server.transmit(&mut down);
            self.client.receive(&down, Monotonic(0), &mut self.heard);
            if up.is_empty() && down.is_empty() {
                return;
            }
        }
    }

    fn asked(&mut self) -> Vec<ToCore> {
        std::mem::take(&mut self.core_batch.to_core)
    }

    fn answer(&mut self, id: RequestId, answer: Answer) {
        let session = self.server.session();
        self.server.handle(ToEdge::Answer { session, id, answer });
        self.run();
    }

    fn logged_in() -> Self {
        let mut pair = Self::new("good");
        assert!(matches!(pair.asked().as_slice(), [ToCore::Attach { .. }]));
        let attached =
            Attached { cursor: Offset(0), last: Offset(LAST), server_time: START.wall, fingerprint: None };
        pair.answer(RequestId(0), Answer::Attached(attached));
        assert!(pair.server.is_ready());
        pair
    }

    fn send(&mut self) {
        let message = SendMessage {
            id: MessageId::from_parts(START.wall, [0; 10]),
            to: UserId::new("bob").unwrap().into(),
            previous: None,
            body: Body::new(BodyKind::TEXT, Bytes::from_static(b"hi")).unwrap(),
            durability: Durability::Quorum,
        };
        self.client.send(RequestId(8), &message);
        self.run();
    }

    fn closed_with(&self) -> Option<ErrorCode> {
        self.heard.iter().find_map(|event| {
            if let ClientEvent::Closed { refusal, .. } = event { Some(refusal.code) } else { None }
        })
    }
}

#[test]
fn login_is_attached_with_the_tokens_user() {
    let mut pair = Pair::new("good");
    let [ToCore::Attach { session, login }] = &pair.asked()[..] else { panic!("no attach") };
    assert_eq!(*session, ConnectionId { edge: 0, event_loop: 3, slot: 4, generation: 5 });
    assert_eq!((login.user.as_str(), login.device.as_str()), ("alice", "phone"));
    assert_eq!((login.nonce, login.at), ([9; 16], START.wall));
    assert_eq!(login.token.expires_at, START.wall.plus_millis(TOKEN_MS));
    assert!(!pair.server.is_ready());
}

#[test]
fn redirected_login_is_repeated_unchanged_but_not_for_ever() {
    let mut pair = Pair::new("good");
    let first = format!("{:?}", pair.asked().pop());
    for _ in 0..HOME_REDIRECTS_MAX {
        assert_eq!(format!("{:?}", pair.server.redirect(START)), first);
    }
    assert!(pair.server.redirect(START).is_none());
    pair.run();
    assert_eq!(pair.closed_with(), Some(ErrorCode::Unavailable));
    assert!(pair.server.detach().is_none() && Pair::logged_in().server.redirect(START).is_none());
}

#[test]
fn login_with_a_bad_token_does_not_reach_the_core() {
    let mut pair = Pair::new("stolen");
    assert!(pair.asked().is_empty() && pair.server.is_closing());
    assert_eq!(pair.closed_with(), Some(ErrorCode::BadToken));
    assert!(pair.server.detach().is_none());
}

#[test]
fn registered_connection_stays_open_and_is_told_to_sync() {
    let mut pair = Pair::logged_in();
    pair.client.sync(RequestId(7), Offset(LAST));
    pair.run();
    let page = InboxPage { after: Offset(LAST), gap: None, entries: Vec::new(), last: Offset(LAST) };
    pair.answer(SYNC_REQUEST, Answer::InboxPage(page));
    let count = iris_types::placement::VnodeCount::new(2).unwrap();
    let home = count.of_user(&UserId::new("alice").unwrap());
    let others = RestartedVnodes::new(count.all().filter(|vnode| *vnode != home).collect(), count);
    assert!(pair.server.register(&others).is_none(), "the user's vnode has the same owner");
    let vnodes = RestartedVnodes::new([home].into(), count);
    let register = |pair: &mut Pair| {
        pair.heard.clear();
        let message = pair.server.register(&vnodes);
        pair.run();
        message
    };
    let Some(ToCore::Register { registration, .. }) = register(&mut pair) else { panic!("not registered") };
    assert_eq!((registration.user.as_str(), registration.logged_in_at), ("alice", START.wall));
    assert!(matches!(pair.heard[..], [ClientEvent::SyncNeeded]), "{:?}", pair.heard);
    assert!(register(&mut pair).is_some() && pair.heard.is_empty(), "said once");
    // The page that was requested from the lost core is not awaited any more.
    pair.client.sync(RequestId(9), Offset(LAST));
    pair.run();
    register(&mut pair);
    let refusal = Refusal::new(ErrorCode::Unavailable);
    let expected = ClientEvent::Refused { request: RequestId(9), refusal, server_time: Timestamp(0) };
    assert_eq!(pair.heard, [expected]);
    assert!(Pair::new("good").server.register(&vnodes).is_none(), "not logged in yet");
}

#[test]
fn restarted_vnodes_close_only_connections_that_they_forgot() {
    let count = iris_types::placement::VnodeCount::new(2).unwrap();
    let home = count.of_user(&UserId::new("alice").unwrap());
    let restarted = |is_home: bool| {
        let vnodes = count.all().filter(|vnode| (*vnode == home) == is_home).collect();
        ToEdge::VnodesRestarted(Arc::new(RestartedVnodes::new(vnodes, count)))
    };
    for (is_home, has_asked, closed) in [
        (true, false, Some(ErrorCode::Unavailable)),
        (false, true, Some(ErrorCode::Unavailable)),
        (false, false, None),
    ] {
        let mut pair = Pair::logged_in();
        if has_asked {
            pair.send();
        }
        pair.server.handle(restarted(is_home));
        pair.run();
        assert_eq!(pair.closed_with(), closed, "home {is_home}, request {has_asked}");
    }
}

#[test]
fn requests_carry_session_user_and_device() {
    let mut pair = Pair::logged_in();
    pair.send();
    match &pair.asked()[..] {
        [ToCore::Request { session, user, device, id, request: Request::SendMessage(_), is_bulk: false }] => {
            assert_eq!((*session, *id), (pair.server.session(), RequestId(8)));
            assert_eq!((user.as_str(), device.as_str()), ("alice", "phone"));
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn requests_are_bulk_once_many_are_in_flight() {
    let mut pair = Pair::logged_in();
    for _ in 0..DEFERRABLE_REQUESTS_MIN {
        pair.send();
    }
    assert_eq!(pair.asked().iter().map(ToCore::is_bulk).collect::<Vec<_>>(), [false, false, false, true]);
}

#[test]
fn presence_and_typing_reach_the_client() {
    let mut pair = Pair::logged_in();
    let (session, bob) = (pair.server.session(), UserId::new("bob").unwrap());
    let presence = Presence { user: bob.clone(), state: PresenceState::Online };
    let typing = Typing { conversation: ConversationId([7; 16]), user: bob.clone(), on: true };
    pair.client.send_typing(&bob.into(), true);
    pair.heard.clear();
    pair.server.handle(ToEdge::Presence { session, presence: presence.clone() });
    pair.server.handle(ToEdge::Typing { session, typing: Arc::new(typing.clone()) });
    pair.run();
    assert_eq!(pair.heard, [ClientEvent::Presence(presence), ClientEvent::Typing(typing)]);
    assert!(matches!(&pair.asked()[..], [ToCore::Request { request: Request::Typing { on: true, .. }, .. }]));
}

#[test]
fn session_known_to_the_core_is_detached_once() {
    let mut waiting = Pair::new("good");
    assert!(matches!(waiting.server.detach(), Some(ToCore::Detach { user, .. }) if user.as_str() == "alice"));
    assert!(waiting.server.detach().is_none());
    let mut refused = Pair::new("good");
    let refusal = Refusal::new(ErrorCode::TokenRevoked);
    refused.answer(RequestId(0), Answer::Refused { refusal, server_time: START.wall });
    assert_eq!(refused.closed_with(), Some(ErrorCode::TokenRevoked));
    assert!(refused.server.detach().is_none());
    assert!(Pair::logged_in().server.detach().is_some());
}

#[test]
fn closing_connection_is_detached_after_a_refused_acknowledgement() {
    let refused = || {
        let refusal = Refusal::new(ErrorCode::CursorAhead);
        Answer::Refused { refusal, server_time: START.wall }
    };
    let mut pair = Pair::logged_in();
    pair.server.close(ErrorCode::Replaced);
    pair.answer(ACKNOWLEDGE_REQUEST, refused());
    assert!(pair.server.detach().is_some());
    // The token expires before the core answers the login.
    let mut late = Pair::new("good");
    late.server.close(ErrorCode::TimedOut);
    let attached =
        Attached { cursor: Offset(0), last: Offset(0), server_time: START.wall, fingerprint: None };
    late.answer(RequestId(0), Answer::Attached(attached));
    late.answer(ACKNOWLEDGE_REQUEST, refused());
    assert!(late.server.detach().is_some());
}

#[test]
fn request_after_the_token_expired_is_not_submitted() {
    let mut pair = Pair::logged_in();
    pair.now = after(TOKEN_MS - 1);
    pair.send();
    assert_eq!(pair.asked().len(), 1);
    // The token also expires when the wall clock is set forward.
    pair.now = Now { wall: START.wall.plus_millis(TOKEN_MS), monotonic: START.monotonic };
    pair.send();
    assert!(pair.asked().is_empty());
    assert_eq!(pair.closed_with(), Some(ErrorCode::TokenExpired));
    assert!(pair.server.detach().is_some());
}

#[test]
fn connection_closes_when_its_token_expires() {
    let mut pair = Pair::logged_in();
    assert_eq!(pair.server.deadline(), Some(after(TOKEN_MS).monotonic));
    pair.server.handle_deadline(after(TOKEN_MS - 1));
    assert!(!pair.server.is_closing());
    // The token also expires when the wall clock is set back.
    pair.server.handle_deadline(Now { wall: START.wall, monotonic: after(TOKEN_MS).monotonic });
    pair.run();
    assert_eq!(pair.closed_with(), Some(ErrorCode::TokenExpired));
    assert_eq!(pair.server.deadline(), None);
}

#[test]
fn withdrawn_secret_ends_a_connection_at_its_next_request_or_deadline() {
    let [mut writer, mut reader] = [Pair::logged_in(), Pair::logged_in()];
    for pair in [&writer, &reader] {
        pair.server.login.as_ref().unwrap().secret.withdraw();
    }
    writer.send();
    assert!(writer.asked().is_empty());
    assert_eq!(writer.closed_with(), Some(ErrorCode::TokenExpired));
    assert!(reader.server.deadline().unwrap() <= START.monotonic);
    reader.server.handle_deadline(START);
    reader.run();
    assert_eq!(reader.closed_with(), Some(ErrorCode::TokenExpired));
}

#[test]
fn full_core_means_busy_and_loses_no_acknowledgement_or_detach() {
    let mut pair = Pair::logged_in();
    pair.send();
    let request = pair.asked().remove(0);
    assert!(!pair.server.refuse(&request, START));
    pair.run();
    let is_busy = |event: &ClientEvent| matches!(event, ClientEvent::Refused { refusal, .. } if *refusal == Refusal::after(ErrorCode::Busy, BUSY_RETRY_AFTER_MS));
    assert!(pair.heard.iter().any(is_busy));
    let (session, user) = (pair.server.session(), UserId::new("alice").unwrap());
    let acknowledgement = |up_to| ToCore::Request {
        session,
        user: user.clone(),
        device: DeviceId::new("phone").unwrap(),
        id: ACKNOWLEDGE_REQUEST,
        request: Request::Acknowledge { up_to: Offset(up_to) },
        is_bulk: false,
    };
    assert!(pair.server.refuse(&acknowledgement(LAST), START));
    assert!(!pair.server.refuse(&acknowledgement(LAST + 1), START), "the core would refuse it");
    pair.run();
    assert_eq!(pair.heard.iter().filter(|event| is_busy(event)).count(), 2);
    let typing = ToCore::Request {
        session,
        user: user.clone(),
        device: DeviceId::new("phone").unwrap(),
        id: ACKNOWLEDGE_REQUEST,
        request: Request::Typing { target: UserId::new("bob").unwrap().into(), on: true },
        is_bulk: false,
    };
    assert!(!pair.server.refuse(&typing, START), "nobody is told");
    pair.run();
    assert_eq!(pair.heard.iter().filter(|event| is_busy(event)).count(), 2);
    assert!(pair.server.refuse(&ToCore::Detach { session, user }, START));
    assert!(!pair.server.is_closing());

    let mut login = Pair::new("good");
    let attach = login.asked().remove(0);
    assert!(!login.server.refuse(&attach, START));
    login.run();
    assert_eq!(login.closed_with(), Some(ErrorCode::Busy));
    assert!(login.server.detach().is_none());
}
