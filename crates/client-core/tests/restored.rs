//! Tests of a server that is restored from a backup while devices remember a later state. The devices miss no new
//! message, and get none twice.

#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use std::collections::BTreeSet;

use iris_client_core::{ClientEvent, StoreOperation};
use iris_protocol::Versions;
use iris_types::request::{MarkRead, Request, SendMessage};
use iris_types::{Durability, ErrorCode, MessageId, Offset, Seq, Timestamp};

use crate::world::{Death, START, World, message, text, user};

/// Sends a message to bob. The sender has no device in this world.
fn write(world: &mut World, line: &str) {
    write_as(world, "carol", line);
}

/// Sends a message to bob whose id follows from its text.
fn write_as(world: &mut World, author: &str, line: &str) {
    let mut random = [0; 10];
    // The fingerprint of an entry is the last part of the message id.
    random.iter_mut().rev().zip(line.bytes()).for_each(|(place, byte)| *place = byte);
    let id = MessageId::from_parts(Timestamp(START), random);
    let send = SendMessage {
        id,
        to: user("bob").into(),
        previous: None,
        body: text(line),
        durability: Durability::Quorum,
    };
    let (_, pushes) = world.server.commit(&user(author), None, &send);
    world.push(&pushes);
}

fn lines(word: &str, count: usize) -> Vec<String> {
    (0..count).map(|number| format!("carol: {number} {word}")).collect()
}

fn write_all(world: &mut World, word: &str, count: usize) {
    (0..count).for_each(|number| write(world, &format!("{number} {word}")));
}

/// Returns how many times the server was restored, as the application has seen it. A crash can repeat the event, which
/// counts once.
fn restores_reported(world: &World, at: usize) -> usize {
    let offset = |event: &ClientEvent| match event {
        ClientEvent::ServerRestored { offset } => Some(*offset),
        _ => None,
    };
    world.devices[at].events.iter().filter_map(offset).collect::<BTreeSet<_>>().len()
}

/// Bob has 4 messages, and `lost` more that the backup does not contain. `new` messages arrive after the server is
/// restored.
fn scenario(lost: usize, new: usize, is_away: bool, mut prepare: impl FnMut(&mut World)) -> World {
    let mut world = World::new(Versions::ALL);
    let bob = world.add("bob", "laptop");
    world.settle();
    write_all(&mut world, "before", 4);
    world.settle();
    let copy = world.server.clone();
    write_all(&mut world, "lost", lost);
    world.settle();
    world.restore_server(copy);
    world.is_down = is_away;
    world.drain();
    prepare(&mut world);
    write_all(&mut world, "after", new);
    world.is_down = false;
    world.settle();
    write(&mut world, "live");
    world.settle();
    assert!(!world.devices[bob].core.is_stopped());
    world
}

#[test]
fn restored_server_delivers_each_new_message_once() {
    for is_away in [false, true] {
        for lost in 0..4 {
            for new in 0..6 {
                let world = scenario(lost, new, is_away, |_| {});
                let told = restores_reported(&world, 0);
                assert_eq!(told, usize::from(lost > 0), "{lost} lost, {new} new, away: {is_away}");
                let expected = [
                    lines("before", 4),
                    lines("lost", lost),
                    lines("after", new),
                    vec!["carol: live".into()],
                ];
                assert_eq!(world.devices[0].shown(), expected.concat());
            }
        }
    }
}

#[test]
fn message_is_not_taken_for_a_lost_one_of_another_author_with_the_same_id() {
    let mut world = World::new(Versions::ALL);
    let bob = world.add("bob", "laptop");
    world.settle();
    let copy = world.server.clone();
    write(&mut world, "hello");
    write(&mut world, "lost");
    world.settle();
    world.restore_server(copy);
    write_as(&mut world, "dave", "hello");
    write(&mut world, "hello");
    world.settle();
    assert_eq!(restores_reported(&world, bob), 1);
    assert_eq!(world.devices[bob].shown(), ["carol: hello", "carol: lost", "dave: hello"]);
}

#[test]
fn repeated_message_at_the_cursor_hides_no_new_one() {
    for restarts in [false, true] {
        let mut world = World::new(Versions::ALL);
        let bob = world.add("bob", "laptop");
        world.settle();
        let copy = world.server.clone();
        write(&mut world, "lost");
        write(&mut world, "repeated");
        world.settle();
        world.restore_server(copy);
        world.is_down = true;
        world.drain();
        if restarts {
            world.restart(bob);
        }
        world.pass_ms(1_000);
        write(&mut world, "new");
        write(&mut world, "repeated");
        world.is_down = false;
        world.settle();
        assert_eq!(restores_reported(&world, bob), 1);
        assert_eq!(world.devices[bob].shown(), ["carol: lost", "carol: repeated", "carol: new"]);
    }
}

#[test]
fn crash_during_a_restore_misses_no_message() {
    for death in [Death::BeforeStore, Death::AfterStore] {
        for number in 1..12 {
            let world = scenario(3, 5, true, |world| {
                let seen = world.devices[0].stores_seen();
                world.devices[0].dies = Some(death(seen + number));
            });
            assert_eq!(restores_reported(&world, 0), 1, "{number}");
            let (mut shown, mut seen) = (world.devices[0].shown(), BTreeSet::new());
            shown.retain(|line| seen.insert(line.clone()));
            let expected =
                [lines("before", 4), lines("lost", 3), lines("after", 5), vec!["carol: live".into()]];
            assert_eq!(shown, expected.concat(), "{number}");
        }
    }
}

#[test]
fn entry_unacknowledged_in_the_backup_is_not_delivered_again() {
    let mut world = World::new(Versions::ALL);
    let bob = world.add("bob", "laptop");
    world.settle();
    write_all(&mut world, "before", 4);
    world.settle();
    let mut copy = world.server.clone();
    copy.forget_cursors();
    write_all(&mut world, "lost", 2);
    world.settle();
    world.restore_server(copy);
    write_all(&mut world, "after", 5);
    world.settle();
    assert_eq!(restores_reported(&world, bob), 1);
    let expected = [lines("before", 4), lines("lost", 2), lines("after", 5)].concat();
    assert_eq!(world.devices[bob].shown(), expected);
    world.restart(bob);
    world.settle();
    assert_eq!(world.devices[bob].shown(), expected, "nor after a restart");
}

#[test]
fn send_succeeds_after_the_restore_lost_its_predecessor() {
    let mut world = World::new(Versions::ALL);
    let alice = world.add("alice", "laptop");
    world.settle();
    let copy = world.server.clone();
    world.send(alice, message("bob", "lost"));
    world.settle();
    world.is_down = true;
    world.disconnect(alice);
    world.send(alice, message("bob", "waits"));
    world.drain();
    world.restore_server(copy);
    world.is_down = false;
    world.settle();
    let history = world.server.history_of(&user("alice"), &user("bob"));
    assert_eq!(
        history.iter().filter_map(|entry| entry.body.as_text()).collect::<Vec<_>>(),
        ["lost", "waits"]
    );
    assert_eq!(world.devices[alice].outcomes().len(), 2);
    assert_eq!(restores_reported(&world, alice), 1);
}

#[test]
fn read_marker_of_a_lost_message_is_not_applied_to_another() {
    let mut world = World::new(Versions::ALL);
    let bob = world.add("bob", "laptop");
    world.settle();
    let copy = world.server.clone();
    write_all(&mut world, "lost", 3);
    world.settle();
    world.is_down = true;
    world.disconnect(bob);
    let mark = MarkRead { target: user("carol").into(), up_to: Seq(3) };
    let query = world.devices[bob].core.ask(Request::MarkRead(mark)).unwrap();
    world.drain();
    world.restore_server(copy);
    write_all(&mut world, "after", 5);
    world.is_down = false;
    world.settle();
    assert_eq!(world.server.received.marks, [], "nothing was read");
    let refusal = ErrorCode::CursorInvalid.into();
    assert_eq!(world.devices[bob].count(|event| *event == ClientEvent::QueryFailed { query, refusal }), 1);
}

#[test]
fn cursor_behind_a_gap_starts_over_if_it_is_ahead() {
    let mut world = World::new(Versions::ALL);
    let bob = world.add("bob", "laptop");
    world.settle();
    world.devices[bob].database.apply(vec![StoreOperation::SetCursor(Offset(9).into())]);
    write_all(&mut world, "after", 2);
    world.restart(bob);
    world.settle();
    assert_eq!(restores_reported(&world, bob), 1);
    assert_eq!(world.devices[bob].shown(), lines("after", 2));
}
