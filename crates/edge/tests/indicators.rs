//! Injected failures and delays change the service level indicators by exactly their number.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;
use std::sync::atomic::Ordering;

use iris_edge::{Clock, IndicatorCounts};
use iris_link::{RestartedVnodes, ToEdge};
use iris_protocol::Versions;
use iris_server_limits::{
    DELIVERY_TARGET_MS, MEASURED_WAIT_AGE_MS_MAX, OVERDUE_SENDS_SCAN_MS, REGION_DELIVERY_TARGET_MS,
    SEND_ANSWER_TARGET_MS,
};
use iris_types::placement::{Cells, VnodeCount};
use iris_types::request::{Answer, RequestId, Sent};
use iris_types::{
    CellId, ConversationId, DeviceId, Durability, ErrorCode, InboxEntry, InboxItem, InboxMessage, Offset,
    Seq, UserId,
};

use crate::support::client::message;
use crate::support::{Client, START, World};

/// Waits for these numbers of good and bad sends, and checks that they stay.
#[track_caller]
fn expect_sends(world: &World, good: u64, bad: u64) {
    expect(world, (good, bad), |counts| (counts.good_sends, counts.bad_sends));
}

#[track_caller]
fn expect_deliveries(world: &World, good: u64, bad: u64) {
    expect(world, (good, bad), |counts| (counts.good_deliveries, counts.bad_deliveries));
}

#[track_caller]
fn expect(world: &World, expected: (u64, u64), read: impl Fn(IndicatorCounts) -> (u64, u64)) {
    // A turn that begins after this call takes everything that the core has delivered.
    world.advance_and_look(0);
    let statistics = world.wait_for("counted", |statistics| {
        let (good, bad) = read(statistics.indicators);
        good + bad >= expected.0 + expected.1
    });
    assert_eq!(read(statistics.indicators), expected);
}

/// Sends the messages with these numbers to bob, and waits until the core has them.
fn submit(world: &World, client: &mut Client, numbers: std::ops::RangeInclusive<u32>) {
    let mut requests = world.core.requests();
    for number in numbers {
        client.send(number, "bob", b"hello");
        requests += 1;
    }
    client.flush();
    world.core.wait_for_requests(requests);
}

fn answer(world: &World, number: u32, answer: Answer) {
    let session = world.core.session_of("alice").unwrap();
    world.core.deliver(ToEdge::Answer { session, id: RequestId(number), answer });
}

fn refusal(code: ErrorCode) -> Answer {
    Answer::Refused { refusal: code.into(), server_time: START }
}

/// Returns the answer for the message with this number, which a worker accepts now.
fn sent(world: &World, number: u32) -> Answer {
    Answer::Sent(Sent {
        id: message("bob", number.into(), b"hello").id,
        conversation: ConversationId([1; 16]),
        seq: Seq(1),
        sent_at: world.clock.now().wall,
        offset: None,
        durability: Durability::Quorum,
    })
}

/// Returns the message with this number, which a worker has accepted `age_ms` ago.
fn accepted(world: &World, from: &UserId, number: u32, age_ms: u64) -> InboxMessage {
    let send = message("bob", number.into(), b"hello");
    InboxMessage {
        conversation: ConversationId([1; 16]),
        seq: Seq(number.into()),
        id: send.id,
        from: from.clone(),
        with: from.clone().into(),
        origin: None,
        sent_at: world.clock.now().wall.minus_millis(age_ms),
        body: send.body,
    }
}

fn push_to_bob(world: &World, message: InboxMessage) {
    let session = world.core.session_of("bob").unwrap();
    let entry = InboxEntry { offset: Offset(message.seq.0), item: InboxItem::Message(message) };
    world.core.deliver(ToEdge::Push { session, entry: Arc::new(entry) });
}

/// NFR-9.
#[test]
fn each_failed_send_counts_once_and_an_invalid_one_not_at_all() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    submit(&world, &mut alice, 1..=5);
    expect_sends(&world, 5, 0);

    world.core.is_full.store(true, Ordering::SeqCst);
    for number in 6..=8 {
        alice.send(number, "bob", b"hello");
    }
    alice.flush();
    expect_sends(&world, 5, 3);
    world.core.is_full.store(false, Ordering::SeqCst);

    world.core.is_silent.store(true, Ordering::SeqCst);
    submit(&world, &mut alice, 9..=16);
    answer(&world, 9, refusal(ErrorCode::StorageFull));
    answer(&world, 10, refusal(ErrorCode::Unavailable));
    answer(&world, 11, refusal(ErrorCode::NotMember));
    answer(&world, 12, refusal(ErrorCode::RateLimited));
    answer(&world, 13, Answer::Queued(message("bob", 13, b"hello").id));
    expect_sends(&world, 6, 5);

    world.advance_and_look(SEND_ANSWER_TARGET_MS);
    answer(&world, 14, sent(&world, 14));
    expect_sends(&world, 7, 5);
    world.advance_and_look(1);
    answer(&world, 15, sent(&world, 15));
    expect_sends(&world, 7, 6);
    world.advance_and_look(OVERDUE_SENDS_SCAN_MS);
    expect_sends(&world, 7, 7);
    answer(&world, 16, sent(&world, 16));
    expect_sends(&world, 7, 7);
}

#[test]
fn send_that_a_restart_loses_has_failed_but_one_whose_client_leaves_has_not() {
    let world = World::new();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    let mut carol = Client::login(&world, "carol", Versions::ALL);
    world.core.is_silent.store(true, Ordering::SeqCst);
    submit(&world, &mut carol, 1..=3);
    drop(carol);
    world.core.wait_for_detach("carol");
    world.advance_and_look(SEND_ANSWER_TARGET_MS + 1);
    expect_sends(&world, 0, 0);

    submit(&world, &mut alice, 1..=2);
    let count = VnodeCount::new(1).unwrap();
    world.core.deliver(ToEdge::VnodesRestarted(Arc::new(RestartedVnodes::new(count.all().collect(), count))));
    expect_sends(&world, 0, 2);
}

/// NFR-9. The workers of this test accept and commit each message in no time, so only the edge can see the delay.
#[test]
fn delivery_is_timed_from_the_edge_and_not_from_the_worker() {
    let world = World::new();
    let from = UserId::new("alice").unwrap();
    let mut alice = Client::login(&world, "alice", Versions::ALL);
    let _bob = Client::live(&world, "bob", Versions::ALL);
    world.core.is_silent.store(true, Ordering::SeqCst);
    submit(&world, &mut alice, 1..=3);
    world.advance_and_look(DELIVERY_TARGET_MS);
    push_to_bob(&world, accepted(&world, &from, 1, 0));
    expect_deliveries(&world, 1, 0);
    world.advance_and_look(1);
    push_to_bob(&world, accepted(&world, &from, 2, 0));
    let own_copy = InboxMessage { origin: DeviceId::new("laptop").ok(), ..accepted(&world, &from, 3, 0) };
    push_to_bob(&world, own_copy);
    expect_deliveries(&world, 1, 1);

    // These come from another edge. They have waited like the last send of this one, as long as that is recent.
    push_to_bob(&world, accepted(&world, &from, 4, 0));
    answer(&world, 3, sent(&world, 3));
    push_to_bob(&world, accepted(&world, &from, 5, 0));
    expect_deliveries(&world, 2, 2);
    world.advance_and_look(MEASURED_WAIT_AGE_MS_MAX + 1);
    push_to_bob(&world, accepted(&world, &from, 6, 0));
    expect_deliveries(&world, 3, 2);
}

#[test]
fn delivery_from_another_region_has_more_time() {
    let cells = Cells::new(CellId(0), 2, VnodeCount::new(1).unwrap()).unwrap();
    let world = World::in_region(cells);
    let _bob = Client::live(&world, "bob", Versions::ALL);
    let mut users = (0..100).map(|number| UserId::new(&format!("user{number}")).unwrap());
    let near = users.find(|user| cells.other_of_user(user).is_none()).unwrap();
    let far = users.find(|user| cells.other_of_user(user).is_some()).unwrap();
    push_to_bob(&world, accepted(&world, &far, 1, REGION_DELIVERY_TARGET_MS));
    expect_deliveries(&world, 1, 0);
    push_to_bob(&world, accepted(&world, &far, 2, REGION_DELIVERY_TARGET_MS + 1));
    push_to_bob(&world, accepted(&world, &near, 3, DELIVERY_TARGET_MS + 1));
    expect_deliveries(&world, 1, 2);
}

#[test]
fn message_for_a_device_that_has_not_synced_is_no_live_delivery() {
    let world = World::new();
    let _bob = Client::login(&world, "bob", Versions::ALL);
    push_to_bob(&world, accepted(&world, &UserId::new("alice").unwrap(), 1, 0));
    expect_deliveries(&world, 0, 0);
}
