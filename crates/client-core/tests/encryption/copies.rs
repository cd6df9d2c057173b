//! Conversations in which a device goes on from an older copy of its database.

use iris_client_core::{Draft, NewMessage, Outcome, Reference};
use iris_types::{ErrorCode, Refusal};

use super::chat::*;
use super::content::{world_with_timelines, write};
use super::restores::{ALICE, BOB, alice_and_bob, delivered, take_steps};
use crate::world::{text, user};

#[test]
fn message_of_a_copy_of_the_device_raises_no_alarm() {
    for steps in 0.. {
        println!("{steps} steps");
        let mut world = alice_and_bob(true);
        world.send(ALICE, NewMessage::new(to("bob"), text("one")));
        world.step();
        if !take_steps(&mut world, steps) || !world.server.sends.is_empty() {
            return assert!(steps > 4);
        }
        let original = world.devices[ALICE].database.clone();
        // The copy stops before it acknowledges anything, so that the original does not notice it.
        world.run_until(|world| !world.server.sends.is_empty());
        world.devices[ALICE].database = original;
        world.restart(ALICE);
        world.drain();
        say(&mut world, ALICE, &to("bob"), "two");
        say(&mut world, BOB, &to("alice"), "three");
        world.calm();
        assert_eq!(read(&world, BOB, direct()), ["one", "two", "three"]);
        assert_quiet(&world);
    }
}

#[test]
fn message_that_two_copies_of_the_device_have_encrypted_in_one_key_epoch_raises_no_alarm() {
    let mut world = alice_and_bob(true);
    world.send(ALICE, NewMessage::new(to("bob"), text("one")));
    world.send(ALICE, NewMessage::new(to("bob"), text("two")));
    world.run_until(|world| world.devices[ALICE].database.restored().unsent.len() == 2);
    let copy = world.devices[ALICE].database.clone();
    world.turn_off(ALICE);
    // Bob begins the key epoch, so that both copies can write in it.
    say(&mut world, BOB, &to("alice"), "hello");
    // The original sends "one", so the copy encrypts "two" with another sender key.
    world.server.refuse_sends.extend([None, Some(Refusal::after(ErrorCode::Unavailable, 1_000))]);
    world.restart(ALICE);
    world.drain();
    let original = std::mem::replace(&mut world.devices[ALICE].database, copy);
    // The acknowledgements of each copy are lost, so that the other does not notice it.
    world.server.forget_cursors();
    world.restart(ALICE);
    world.run_until(|world| world.server.history_of(&user("alice"), &user("bob")).len() == 3);
    world.server.forget_cursors();
    world.devices[ALICE].database = original;
    world.restart(ALICE);
    world.drain();
    say(&mut world, BOB, &to("alice"), "three");
    world.calm();
    let [_, _, of_original, .., of_copy, _] = &world.server.sends[..] else {
        panic!("{:?}", world.server.sends)
    };
    assert_eq!((of_original.id, of_original.body.key_event()), (of_copy.id, of_copy.body.key_event()));
    assert_ne!(of_original.body, of_copy.body);
    assert_eq!(delivered(&world, ALICE).last().unwrap(), "three");
    assert_quiet(&world);
}

#[test]
fn message_that_a_copy_of_the_device_has_encrypted_again_raises_no_alarm() {
    let mut world = alice_and_bob(true);
    say(&mut world, ALICE, &to("bob"), "one");
    world.calm();
    world.server.refuse_sends.push_back(Some(Refusal::after(ErrorCode::Unavailable, 1_000)));
    say(&mut world, ALICE, &to("bob"), "two");
    let original = world.devices[ALICE].database.clone();
    world.turn_off(ALICE);
    // Bob's new device causes a re-key.
    approved(&mut world, BOB, "laptop");
    world.calm();
    world.restart(ALICE);
    world.run_until(|world| world.server.history_of(&user("alice"), &user("bob")).len() == 2);
    // The copy's acknowledgements are lost, so that the original does not notice it.
    world.server.forget_cursors();
    world.devices[ALICE].database = original;
    world.restart(ALICE);
    world.drain();
    say(&mut world, BOB, &to("alice"), "three");
    world.calm();
    let bodies = world.server.history_of(&user("alice"), &user("bob"));
    assert!(bodies[1].body.key_event() > bodies[0].body.key_event());
    assert_eq!(delivered(&world, ALICE), ["three"]);
    assert_quiet(&world);
}

#[test]
fn device_whose_own_database_is_set_back_writes_in_a_new_key_epoch_and_its_copy_reads_no_more() {
    let mut world = alice_and_bob(true);
    say(&mut world, BOB, &to("alice"), "one");
    let copy = world.devices[BOB].database.clone();
    say(&mut world, BOB, &to("alice"), "two");
    say(&mut world, ALICE, &to("bob"), "three");
    world.calm();
    let original = std::mem::replace(&mut world.devices[BOB].database, copy);
    world.restart(BOB);
    say(&mut world, BOB, &to("alice"), "four");
    world.calm();
    say(&mut world, ALICE, &to("bob"), "five");
    assert_eq!(read(&world, ALICE, direct()), ["one", "two", "three", "four", "five"]);
    let lines = history(&mut world, BOB, &to("alice"));
    assert_eq!(lines, ["one", "two", "three", "four", "five"]);
    let bodies = world.server.history_of(&user("alice"), &user("bob"));
    assert!(bodies[3].body.key_event() > bodies[1].body.key_event(), "a sender key was used twice");
    assert_quiet(&world);

    world.devices[BOB].database = original;
    world.restart(BOB);
    world.calm();
    assert_eq!(read(&world, BOB, direct()), ["one", "two", "three"]);
    assert!(!world.devices[BOB].has_keys());
}

#[test]
fn edit_that_a_copy_of_the_device_has_sent_for_its_own_text_is_not_reported_as_sent() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "before");
    // Without a connection the text gets no id, so each copy draws its own.
    world.is_down = true;
    world.disconnect(ALICE);
    let first = Reference::Unsent(world.send(ALICE, NewMessage::new(to("bob"), text("helo"))));
    world.drain();
    world.is_down = false;
    world.server.key_log(direct()).is_stalled = true;
    world.restart(ALICE);
    world.run_until(|world| world.devices[ALICE].core.is_ready());
    let edit = world.send(ALICE, NewMessage::new(to("bob"), Draft::edit(first, "hello").unwrap()));
    world.run_until(|world| world.devices[ALICE].database.restored().unsent.len() == 2);
    let copy = world.devices[ALICE].database.clone();
    assert!(matches!(world.devices[ALICE].ids_unsent()[..], [None, Some(_)]));
    world.server.key_log(direct()).is_stalled = false;
    world.calm();

    world.server.forget_cursors();
    world.devices[ALICE].database = copy;
    world.restart(ALICE);
    world.calm();
    assert_eq!(history(&mut world, BOB, &to("alice")), ["before", "hello", "helo"]);
    let outcomes = world.devices[ALICE].outcomes();
    assert_eq!(outcomes.last(), Some(&(edit, Outcome::Failed(ErrorCode::IdConflict.into()))));
}
