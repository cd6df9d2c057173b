//! Tests of a client whose server is overloaded.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use iris_client_core::{ClientEvent, QueryNumber};
use iris_protocol::Versions;
use iris_types::limits::PING_INTERVAL_MS;
use iris_types::request::Request;
use iris_types::{ErrorCode, Presence, PresenceState, PresenceTarget, Refusal, Seq};

use crate::world::{World, message, user};

const ALICE: usize = 0;
const BUSY: Refusal = Refusal::after(ErrorCode::Busy, 2_000);

fn connected() -> World {
    let mut world = World::new(Versions::ALL);
    world.add("alice", "laptop");
    world.settle();
    world
}

/// Changes the server's level, and waits for the pong with which an idle client learns of it.
fn set_level(world: &mut World, level: u8) {
    world.level = level;
    world.run_for_ms(PING_INTERVAL_MS);
}

fn list(name: &str) -> Vec<PresenceTarget> {
    vec![PresenceTarget { user: user(name), group: None }]
}

fn watch(world: &mut World, name: &str) -> QueryNumber {
    let query = world.devices[ALICE].core.ask(Request::Watch(list(name))).unwrap();
    world.drain();
    query
}

fn push_online(world: &mut World) {
    let presence = Presence { user: user("bob"), state: PresenceState::Online };
    world.server_sends(ALICE, |connection| connection.push_presence(&presence));
    world.drain();
}

fn presences(world: &World) -> Vec<PresenceState> {
    let state = |event: &ClientEvent| match event {
        ClientEvent::Presence(presence) => Some(presence.state),
        _ => None,
    };
    world.devices[ALICE].events.iter().filter_map(state).collect()
}

#[test]
fn application_is_told_each_level_and_that_it_ends_with_the_connection() {
    let mut world = connected();
    for level in [3, 4, 4, 200] {
        set_level(&mut world, level);
    }
    world.level = 0;
    world.disconnect(ALICE);
    world.settle();
    let notices = &world.devices[ALICE].notices;
    let levels = [(3, false), (4, true), (200, true), (0, false)];
    assert_eq!(*notices, levels.map(|(level, is_busy)| ClientEvent::Load { level, is_busy }));
}

#[test]
fn no_typing_notice_is_sent_during_an_overload() {
    let mut world = connected();
    for (level, notices) in [(1, 0), (5, 0), (0, 1)] {
        set_level(&mut world, level);
        let now = world.now_of(ALICE);
        world.devices[ALICE].core.typing(&user("bob").into(), true, now);
        world.drain();
        assert_eq!(world.server.received.typing.len(), notices, "level {level}");
    }
}

#[test]
fn presence_is_unknown_from_level_2_and_watched_again_afterwards() {
    use PresenceState::{Hidden, Online};
    let mut world = connected();
    watch(&mut world, "bob");
    set_level(&mut world, 1);
    push_online(&mut world);
    set_level(&mut world, 2);
    push_online(&mut world);
    set_level(&mut world, 3);
    assert_eq!(presences(&world), [Online, Hidden]);
    assert_eq!(world.server.received.watched.len(), 1);
    set_level(&mut world, 1);
    assert_eq!(world.server.received.watched, [list("bob"), list("bob")]);
    push_online(&mut world);
    assert_eq!(presences(&world), [Online, Hidden, Online]);
}

#[test]
fn watch_during_an_overload_is_answered_at_once_and_sent_afterwards() {
    let mut world = connected();
    // The client learns the level with the refusal of the first list.
    world.level = 2;
    world.server.refuse_reads.push_back(BUSY);
    for name in ["bob", "carol"] {
        let query = watch(&mut world, name);
        assert_eq!(world.devices[ALICE].count(|event| *event == ClientEvent::Done { query }), 1);
    }
    world.run_for_ms(60_000);
    assert!(world.server.received.watched.is_empty() && world.devices[ALICE].core.is_idle());
    set_level(&mut world, 0);
    assert_eq!(world.server.received.watched, [list("carol")]);
}

#[test]
fn all_that_gets_busy_is_repeated_whether_or_not_the_server_reports_its_level() {
    for is_old in [false, true] {
        let mut world = World::new(Versions::ALL);
        if is_old {
            world.drop_capabilities();
        }
        world.add("alice", "laptop");
        world.level = 5;
        world.refuse_logins.extend([BUSY; 3]);
        world.server.refuse_reads.extend([BUSY; 20]);
        world.server.refuse_sends.extend([Some(BUSY); 20]);
        for text in ["one", "two", "three"] {
            world.send(ALICE, message("bob", text));
        }
        world.devices[ALICE].core.conversations().unwrap();
        world.devices[ALICE].core.ask(Request::ListDevices).unwrap();
        world.settle();
        assert!(world.server.refuse_reads.is_empty() && world.server.refuse_sends.is_empty());
        let device = &world.devices[ALICE];
        assert_eq!(device.seqs_sent(), [Seq(1), Seq(2), Seq(3)]);
        let history = world.server.history_of(&user("alice"), &user("bob"));
        let texts: Vec<_> = history.iter().map(|entry| entry.body.as_text().unwrap()).collect();
        assert_eq!(texts, ["one", "two", "three"]);
        assert_eq!(device.count(|event| matches!(event, ClientEvent::Conversations { .. })), 1);
        assert_eq!(device.count(|event| matches!(event, ClientEvent::Devices { .. })), 1);
        assert_eq!(device.notices.is_empty(), is_old);
    }
}
