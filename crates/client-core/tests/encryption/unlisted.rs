//! Direct conversations that are in no conversation list, so that a change of a device list is not announced there.

use iris_client_core::{Content, NewMessage, Reference};
use iris_types::{Attributes, Body, BodyKind, ErrorCode, KeyEventNumber, MessageId, Refusal, Timestamp};

use super::chat::*;
use super::content::crafted;
use super::restores::{ALICE, BOB};
use crate::world::{World, message, user};

/// Returns a quiet message of an application's own kind, and a deletion, which has its attributes in its draft.
fn quiet_bodies() -> [Body; 2] {
    let mut quiet = Attributes::new();
    quiet.quiet = true;
    let target = Reference::Sent { from: user("bob"), id: MessageId::from_parts(Timestamp(1), [1; 10]) };
    let deletion = crafted(&Content::Deletion { target }, &quiet);
    [Body::new(BodyKind(9), "quiet".into()).unwrap().with_attributes(quiet), deletion]
}

/// Gives Bob a new identity on a device whose inbox is empty, and turns that off.
fn start_over_unseen(world: &mut World) -> usize {
    world.server.trimmed_to.insert(user("bob"), world.server.last(&user("bob")).0);
    let new = start_over(world, BOB);
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED], "the announcement has found the chat");
    world.turn_off(new);
    new
}

/// Checks that Alice's next text is encrypted to Bob's device `new`, in a key epoch that his former one is not in.
#[track_caller]
fn assert_reaches_only(world: &mut World, new: usize) {
    say(world, ALICE, &to("bob"), "secret");
    assert_eq!(world.server.sends.last().unwrap().body.key_event(), Some(KeyEventNumber(2)));
    world.turn_off(ALICE);
    world.restart(new);
    world.calm();
    assert_eq!(history(world, new, &to("alice")).last().unwrap(), "secret");
}

#[test]
fn text_reaches_a_new_identity_in_a_chat_with_only_quiet_messages() {
    for (body, restarts) in quiet_bodies().into_iter().flat_map(|it| [(it.clone(), false), (it, true)]) {
        let mut world = world_of(&["alice", "bob"]);
        for _ in 0..2 {
            world.send(ALICE, NewMessage::new(to("bob"), body.clone()));
            world.calm();
        }
        let new = start_over_unseen(&mut world);
        if restarts {
            world.restart(ALICE);
        }
        assert_reaches_only(&mut world, new);
    }
}

#[test]
fn second_text_reaches_an_identity_that_began_while_the_first_was_on_its_way() {
    let mut world = world_of(&["alice", "bob"]);
    world.server.refuse_sends.push_back(Some(Refusal::after(ErrorCode::Unavailable, 1_000)));
    world.send(ALICE, message("bob", "first"));
    world.run_until(|world| !world.server.sends.is_empty());
    world.turn_off(ALICE);
    let new = start_over_unseen(&mut world);
    world.restart(ALICE);
    world.calm();
    assert_reaches_only(&mut world, new);
}

#[test]
fn message_in_a_listed_chat_reads_no_device_list_after_a_restart() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, ALICE, &to("bob"), "one");
    world.calm();
    for (at, name, other) in [(ALICE, "alice", "bob"), (BOB, "bob", "alice")] {
        world.restart(at);
        world.calm();
        let before = world.server.keys[&user(name)].requests;
        say(&mut world, at, &to(other), "two");
        assert_eq!(world.server.keys[&user(name)].requests, before);
    }
}
