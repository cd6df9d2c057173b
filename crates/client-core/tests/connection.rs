//! Tests of login, reconnect and queries.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::expect_used)]

use std::collections::BTreeSet;
use std::num::NonZeroU64;

use iris_client_core::{
    ClientEvent, ConversationsQuery, HistoryQuery, NewGroup, Now, Output, Query, QueryError, QueryNumber,
};
use iris_protocol::{DrainHint, Versions};
use iris_types::limits::{LOGIN_REPEATS_MAX, PING_INTERVAL_MS, PROBE_MS_MAX, QUERIES_MAX, RETRY_BASE_MS};
use iris_types::request::{HistoryFrom, SendMessage};
use iris_types::{
    Durability, ErrorCode, GroupDescription, GroupTitle, MessageId, Policy, Refusal, Seq, Timestamp,
};

use crate::world::{START, World, message, text, user};

fn connected() -> (World, usize) {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    (world, alice)
}

#[test]
fn ready_and_synced_come_once_per_connection() {
    let (mut world, alice) = connected();
    for _ in 0..3 {
        world.is_down = true;
        world.disconnect(alice);
        world.drain();
        for _ in 0..4 {
            let at = world.devices[alice].core.deadline();
            assert_eq!(at, None, "the driver decides when to connect");
            world.pass_ms(60_000);
            world.drain();
        }
        world.is_down = false;
        world.settle();
    }
    let device = &world.devices[alice];
    assert_eq!(device.count(|event| matches!(event, ClientEvent::Ready)), 4);
    assert_eq!(device.count(|event| matches!(event, ClientEvent::Synced)), 4);
    assert_eq!(device.count(|event| matches!(event, ClientEvent::Disconnected)), 3);
    assert_eq!(world.nonces.iter().collect::<BTreeSet<_>>().len(), world.nonces.len(), "no nonce twice");
}

#[test]
fn login_refused_for_good_is_not_repeated() {
    for code in [
        ErrorCode::BadToken,
        ErrorCode::TokenRevoked,
        ErrorCode::Replaced,
        ErrorCode::InvalidName,
        ErrorCode::TooManyDevices,
        ErrorCode::DeviceRevoked,
        ErrorCode::WrongDevice,
        ErrorCode::UnsupportedVersion,
    ] {
        for live in [false, true] {
            let mut world = World::new(Versions::ALL);
            let alice = world.add("alice", "laptop");
            if live {
                world.settle();
                world.server_sends(alice, |connection| connection.close(code));
            } else {
                world.refuse_logins.push_back(code.into());
            }
            world.run_until(|world| world.devices[0].core.is_stopped());
            world.drain();
            let device = &world.devices[alice];
            assert_eq!(device.connections, 1);
            assert_eq!(device.count(|event| *event == ClientEvent::Stopped(code.into())), 1);
            assert_eq!(device.core.deadline(), None);
        }
    }
}

#[test]
fn login_refused_for_now_is_repeated_after_a_delay() {
    let refusals = [
        ErrorCode::TokenExpired,
        ErrorCode::Busy,
        ErrorCode::RateLimited,
        ErrorCode::Unavailable,
        ErrorCode::DataCorrupt,
    ];
    for code in refusals {
        let mut world = World::new(Versions::ALL);
        let alice = world.add("alice", "laptop");
        world.refuse_logins.extend([Refusal::after(code, 2_000), Refusal::after(code, 2_000)]);
        world.settle();
        assert!(world.now.0 >= 4_000);
        assert_eq!(world.devices[alice].connections, 3);
        assert_eq!(world.devices[alice].count(|event| matches!(event, ClientEvent::Refused(_))), 2);
    }
}

#[test]
fn wrong_clock_is_corrected_at_the_first_refusal() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.devices[alice].skew_ms = 3_600_000;
    world.refuse_logins.push_back(ErrorCode::StaleTimestamp.into());
    world.settle();
    assert_eq!(world.now.0, 0, "without waiting");
    assert_eq!(world.login_times, [Timestamp(START + 3_600_000), Timestamp(START)]);
    assert_eq!(world.devices[alice].connections, 2);
}

#[test]
fn immediate_login_repeats_are_bounded() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.refuse_logins.extend((0..10).map(|_| Refusal::from(ErrorCode::NonceReplayed)));
    world.settle();
    assert!(world.now.0 > 0, "after {LOGIN_REPEATS_MAX} it waits");
    assert_eq!(world.devices[alice].connections, 11);
}

#[test]
fn draining_server_is_left_at_the_time_it_names() {
    let (mut world, alice) = connected();
    let hint = DrainHint { reconnect_after_ms: 5_000, jitter_ms: 1_000 };
    world.server_sends(alice, |connection| connection.drain(hint));
    world.drain();
    let before = world.now;
    world.send(alice, message("bob", "hello"));
    world.settle();
    let waited = world.now.millis_since(before);
    assert!((5_000..=6_000).contains(&waited), "{waited}");
    assert_eq!(world.devices[alice].connections, 2);
    assert_eq!(world.devices[alice].seqs_sent(), [Seq(1)]);
}

#[test]
fn quiet_connection_is_kept_alive() {
    let (mut world, alice) = connected();
    let carried = world.carried;
    let end = world.now.plus_millis(10 * PING_INTERVAL_MS);
    world.run_until(|world| world.now >= end);
    assert_eq!(world.devices[alice].connections, 1);
    assert!(world.carried > carried);
}

#[test]
fn probed_connection_that_stays_silent_is_replaced() {
    let (mut world, alice) = connected();
    let now = world.now_of(alice);
    let core = &mut world.devices[alice].core;
    core.probe(now);
    let late = Now { monotonic: now.monotonic.plus_millis(PROBE_MS_MAX), ..now };
    assert_eq!(core.deadline(), Some(late.monotonic));
    let mut outputs = Vec::new();
    core.turn(late, &mut outputs);
    let soon = late.monotonic.plus_millis(RETRY_BASE_MS);
    assert!(outputs.iter().any(|output| matches!(output, Output::Connect { at } if *at <= soon)));
}

#[test]
fn new_database_of_a_known_device_gets_all_entries() {
    let (mut world, alice) = connected();
    fill(&mut world, 10);
    world.settle();
    assert_eq!(world.devices[alice].shown().len(), 10);
    world.devices[alice].database = iris_client_core::MemoryDatabase::default();
    world.devices[alice].events.clear();
    world.restart(alice);
    world.settle();
    assert_eq!(world.devices[alice].shown().len(), 10);
}

/// Sends `count` messages from bob to alice.
fn fill(world: &mut World, count: u64) {
    for number in 0..count {
        let mut random = [0; 10];
        random[2..].copy_from_slice(&number.to_be_bytes());
        let id = MessageId::from_parts(Timestamp(START), random);
        let send = SendMessage {
            id,
            to: user("alice").into(),
            previous: None,
            body: text(&number.to_string()),
            durability: Durability::Quorum,
        };
        let (_, pushes) = world.server.commit(&user("bob"), None, &send);
        world.push(&pushes);
    }
}

fn ask(world: &mut World, at: usize, from: HistoryFrom, limit: u64) -> QueryNumber {
    let limit = NonZeroU64::new(limit).unwrap();
    world.devices[at].core.history(HistoryQuery { with: user("bob").into(), from, limit }).unwrap()
}

/// Returns the `seq`s of all history pages that answer a query, and `count` and `more` of the final event.
fn answer(world: &World, at: usize, number: QueryNumber) -> (Vec<u64>, Option<(u64, bool)>) {
    let mut seqs = Vec::new();
    let mut end = None;
    for event in &world.devices[at].events {
        match event {
            ClientEvent::HistoryPage { query, entries, .. } if *query == number => {
                assert_eq!(end, None);
                seqs.extend(entries.iter().map(|entry| entry.seq.0));
            }
            ClientEvent::HistoryEnd { query, count, more, .. } if *query == number => {
                assert_eq!(end.replace((*count, *more)), None, "one end");
            }
            _ => {}
        }
    }
    (seqs, end)
}

#[test]
fn history_of_any_length_is_read_in_both_directions() {
    let (mut world, alice) = connected();
    fill(&mut world, 20);
    use HistoryFrom::{After, Before, Latest};
    for (from, limit, first, last, more) in [
        (Latest, 1, 20, 20, true),
        (Latest, 3, 18, 20, true),
        (Latest, 7, 14, 20, true),
        (Latest, 20, 1, 20, false),
        (Latest, u64::MAX, 1, 20, false),
        (Before(Seq(15)), 2, 13, 14, true),
        (Before(Seq(15)), 14, 1, 14, false),
        (Before(Seq(15)), 10, 5, 14, true),
        (Before(Seq(99)), 4, 17, 20, true),
        (After(Seq(0)), 20, 1, 20, false),
        (After(Seq(0)), 5, 1, 5, true),
        (After(Seq(17)), 50, 18, 20, false),
        (After(Seq(12)), 8, 13, 20, false),
    ] {
        let number = ask(&mut world, alice, from, limit);
        world.settle();
        let (seqs, end) = answer(&world, alice, number);
        assert_eq!(seqs, (first..=last).collect::<Vec<u64>>(), "{from:?} {limit}");
        assert_eq!(end, Some((last - first + 1, more)), "{from:?} {limit}");
    }
    for from in [After(Seq(20)), Before(Seq(1))] {
        let number = ask(&mut world, alice, from, 5);
        world.settle();
        assert_eq!(answer(&world, alice, number), (vec![], Some((0, false))));
    }
}

#[test]
fn query_survives_lost_connections_and_refusals() {
    for cut in (0..600).step_by(20) {
        let (mut world, alice) = connected();
        fill(&mut world, 20);
        world.settle();
        world.server.refuse_reads.extend([ErrorCode::Busy, ErrorCode::Unavailable].map(Refusal::from));
        let history = ask(&mut world, alice, HistoryFrom::Latest, 20);
        let list = world.devices[alice].core.conversations().unwrap();
        world.cut_after = Some(world.carried + cut);
        world.settle();
        assert_eq!(world.cut_after, None, "the connection broke");
        assert_eq!(answer(&world, alice, history), ((1..=20).collect(), Some((20, false))));
        let lists =
            |event: &ClientEvent| matches!(event, ClientEvent::Conversations { query, .. } if *query == list);
        assert_eq!(world.devices[alice].count(lists), 1);
    }
}

#[test]
fn next_history_page_waits_until_the_last_one_is_processed() {
    let (mut world, alice) = connected();
    fill(&mut world, 9);
    world.settle();
    world.devices[alice].reports_events = false;
    let number = ask(&mut world, alice, HistoryFrom::After(Seq(0)), 9);
    world.drain();
    assert_eq!(answer(&world, alice, number), (vec![1, 2, 3], None));
    world.devices[alice].take(iris_client_core::HandledUpTo::Query(number));
    world.drain();
    assert_eq!(answer(&world, alice, number), (vec![1, 2, 3, 4, 5, 6], None));
}

#[test]
fn conversation_list_of_many_pages_arrives_complete() {
    let (mut world, alice) = connected();
    for number in 0..10 {
        world.send(alice, message(&format!("user{number}"), "hello"));
    }
    world.settle();
    let number = world.devices[alice].core.conversations().unwrap();
    world.settle();
    let items = world.devices[alice].events.iter().find_map(|event| match event {
        ClientEvent::Conversations { query, items, next: None } if *query == number => Some(items),
        _ => None,
    });
    let items = items.unwrap();
    assert_eq!(items.len(), 10);
    assert!(items.is_sorted_by_key(|item| item.conversation));
}

#[test]
fn read_ends_after_its_last_attempt_and_a_change_is_repeated() {
    let (mut world, alice) = connected();
    world.devices[alice].read_attempts = Some(3);
    world.restart(alice);
    world.settle();
    let refusal = Refusal::from(ErrorCode::Unavailable);
    let list = Query::Conversations(ConversationsQuery::default());

    world.server.refuse_reads.extend([refusal; 2]);
    assert!(matches!(world.ask(alice, list.clone()), ClientEvent::Conversations { .. }));
    world.server.refuse_reads.extend([refusal; 3]);
    let ended = world.ask(alice, list);
    assert!(matches!(ended, ClientEvent::QueryFailed { refusal: last, .. } if last.code == refusal.code));
    assert!(world.server.refuse_reads.is_empty());

    world.server.refuse_reads.extend([refusal; 5]);
    let group = NewGroup {
        title: GroupTitle::new("Tea").unwrap(),
        description: GroupDescription::new("").unwrap(),
        policy: Policy::default(),
        members: Vec::new(),
    };
    assert!(matches!(world.ask(alice, Query::CreateGroup(group)), ClientEvent::GroupCreated { .. }));
}

#[test]
fn query_refused_for_good_is_reported() {
    let (mut world, alice) = connected();
    world.server.refuse_reads.push_back(ErrorCode::NotMember.into());
    let number = ask(&mut world, alice, HistoryFrom::Latest, 20);
    world.settle();
    let failed = ClientEvent::QueryFailed { query: number, refusal: ErrorCode::NotMember.into() };
    assert_eq!(world.devices[alice].events.last(), Some(&failed));
    let core = &mut world.devices[alice].core;
    for _ in 0..QUERIES_MAX {
        core.conversations().unwrap();
    }
    assert_eq!(core.conversations(), Err(QueryError::TooMany));
}
