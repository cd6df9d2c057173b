//! Several authors use one message id in an encrypted conversation.

use iris_client_core::{NewMessage, Outcome};
use iris_types::{BodyKind, MessageId, Policy, Target};

use super::chat::*;
use crate::world::{World, text};

const ALICE: usize = 0;
const BOB: usize = 1;
const CAROL: usize = 2;

fn send(world: &mut World, at: usize, to: &Target, id: MessageId, words: &str) {
    world.send(at, NewMessage { id: Some(id), ..NewMessage::new(to.clone(), text(words)) });
}

#[test]
fn messages_of_two_authors_with_one_id_are_both_sent_and_read() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, CAROL, Policy::ADMINS_ADD, &["alice", "bob"]);
    say(&mut world, CAROL, &target, "question");
    let id = MessageId::from_parts(world.server.now, [7; 10]);
    // Bob's message is in his outbox when Alice's arrives.
    world.disconnect(BOB);
    send(&mut world, BOB, &target, id, "of bob");
    send(&mut world, ALICE, &target, id, "of alice");
    world.calm();
    say(&mut world, CAROL, &target, "thanks");
    for at in [ALICE, BOB, CAROL] {
        assert_eq!(read(&world, at, group), ["question", "of alice", "of bob", "thanks"]);
        assert_eq!(history(&mut world, at, &target), ["question", "of alice", "of bob", "thanks"]);
    }
    let [alices, bobs] = [ALICE, BOB].map(|at| match world.devices[at].outcomes()[..] {
        [(_, Outcome::Sent { seq, .. })] => seq,
        ref other => panic!("{other:?}"),
    });
    assert_eq!(alices.next(), Some(bobs));
    assert_quiet(&world);
}

#[test]
fn copy_of_a_message_under_its_id_is_rejected_and_the_original_stays() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(&mut world, ALICE, &target, "yes");
    let original = world.server.sends[0].clone();
    world.turn_off(BOB);
    for author in ["bob", "alice"] {
        inject(&mut world, author, &target, Some(original.id), BodyKind::ENCRYPTED, original.body.bytes());
    }
    world.calm();
    say(&mut world, ALICE, &target, "next");
    assert_eq!(read(&world, CAROL, group), ["yes", "(rejected)", "(rejected)", "next"]);
}

/// A reader has deleted the sender key of an overtaken message, and uses the root key unless the message is a repeat.
#[test]
fn overtaken_message_is_no_repeat_of_another_authors_message_with_its_id() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(&mut world, ALICE, &target, "question");
    let id = MessageId::from_parts(world.server.now, [7; 10]);
    send(&mut world, BOB, &target, id, "of bob");
    world.calm();
    world.server.queue = Some(Vec::new());
    send(&mut world, ALICE, &target, id, "overtaken");
    say(&mut world, ALICE, &target, "faster");
    for (user, _, send) in world.server.queue.take().unwrap().into_iter().rev() {
        let (_, pushes) = world.server.commit(&user, None, &send);
        world.push(&pushes);
    }
    world.drain();
    assert_eq!(read(&world, CAROL, group), ["question", "of bob", "faster", "overtaken"]);
    assert_eq!(world.devices[CAROL].alarms(), []);
}
