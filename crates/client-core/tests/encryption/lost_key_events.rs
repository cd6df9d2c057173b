//! Devices that have followed key events which a restore of the server has lost.

use iris_client_core::{ClientEvent, EncryptionEvent, EncryptionQuery, NewMessage, Query};
use iris_types::limits::{BOXED_RE_KEY_MS, JOURNAL_KEPT_MS, KEY_WAIT_MS_MAX};
use iris_types::{ErrorCode, GroupChange, Policy, Refusal, Role};

use super::account::add;
use super::chat::*;
use super::restores::{ALICE, BOB, alice_and_bob, delivered, has_noticed_restore, has_root_key};
use crate::world::{World, text, user};

#[test]
fn message_from_the_outage_is_not_sent_under_a_lost_key_event_whose_number_is_used_again() {
    for has_ciphertext in [false, true] {
        let mut world = alice_and_bob(true);
        let backup = world.server.clone();
        say(&mut world, ALICE, &to("bob"), "lost");
        world.calm();
        if has_ciphertext {
            world.server.refuse_sends.push_back(Some(Refusal::after(ErrorCode::Unavailable, 1_000)));
            say(&mut world, ALICE, &to("bob"), "from the outage");
        }
        world.turn_off(ALICE);
        world.restore_server(backup);
        say(&mut world, BOB, &to("alice"), "new");
        world.calm();
        assert_eq!(world.server.key_log(direct()).kinds(), [CREATED]);
        world.restart(ALICE);
        if !has_ciphertext {
            say(&mut world, ALICE, &to("bob"), "from the outage");
        }
        world.calm();
        assert_eq!(read(&world, BOB, direct()), ["new", "lost", "from the outage"]);
        assert_quiet(&world);
    }
}

#[test]
fn device_without_an_inbox_entry_since_the_backup_sends_nothing_under_a_lost_key_event() {
    for is_restarted in [false, true] {
        let mut world = alice_and_bob(true);
        let backup = world.server.clone();
        world.server.refuse_sends.push_back(Some(Refusal::after(ErrorCode::Unavailable, 1_000)));
        say(&mut world, ALICE, &to("bob"), "from the outage");
        world.restore_server(backup);
        if is_restarted {
            world.turn_off(ALICE);
        }
        world.restart(BOB);
        say(&mut world, BOB, &to("alice"), "new");
        assert_eq!(world.server.key_log(direct()).events[0].0.author, user("bob"));
        if is_restarted {
            world.restart(ALICE);
        }
        world.calm();
        assert_eq!(read(&world, BOB, direct()), ["new", "from the outage"]);
        assert_quiet(&world);
    }
}

#[test]
fn device_without_an_inbox_entry_since_the_backup_uploads_no_root_key_of_a_lost_key_event() {
    let mut world = alice_and_bob(true);
    let backup = world.server.clone();
    world.send(ALICE, NewMessage::new(to("bob"), text("one")));
    world.run_until(|world| has_root_key(world, ALICE));
    world.turn_off(ALICE);
    world.restore_server(backup);
    world.turn_off(BOB);
    // The upload would come before the refusal of the message that shows the loss.
    world.server.refuse_sends.push_back(Some(Refusal::after(ErrorCode::Unavailable, 1_000)));
    world.restart(ALICE);
    world.calm();
    assert_eq!(history(&mut world, ALICE, &to("bob")), ["one"]);
}

#[test]
fn device_without_an_inbox_entry_since_the_backup_builds_on_no_lost_key_event() {
    let mut world = world_of(&["alice", "bob", "carol", "dave"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    change(&mut world, ALICE, group, GroupChange::SetRole(user("bob"), Role::Admin));
    say(&mut world, BOB, &target, "kept");
    world.calm();
    let backup = world.server.clone();
    // Each signs an invitation as the second key event, and stops before it is sent.
    for (at, name) in [(ALICE, "carol"), (BOB, "dave")] {
        world.restore_server(backup.clone());
        world.restart(at);
        let invitation = Query::ChangeGroup { group, change: GroupChange::Invite(user(name)) };
        world.devices[at].core.ask(invitation).unwrap();
        world.run_until(|world| has_root_key(world, at));
        world.turn_off(at);
    }
    world.restart(ALICE);
    say(&mut world, ALICE, &target, "new");
    world.restart(BOB);
    world.calm();
    assert_eq!(delivered(&world, BOB), ["new"]);
    assert_quiet(&world);
}

#[test]
fn key_event_is_made_anew_after_a_restore_that_the_inbox_does_not_show() {
    let mut world = alice_and_bob(false);
    let backup = world.server.clone();
    world.send(ALICE, NewMessage::new(to("bob"), text("hello")));
    world.run_until(|world| world.server.key_logs.get(&direct()).is_some_and(|log| !log.events.is_empty()));
    world.turn_off(ALICE);
    // Bob uses up the prekey that the key event names.
    say(&mut world, BOB, &to("alice"), "lost");
    world.calm();
    let lost = world.server.key_log(direct()).events[0].0.hash;
    world.turn_off(BOB);
    world.restore_server(backup);
    // A real server drops the one-time prekeys in a restore, and counts that.
    for keys in world.server.keys.values_mut() {
        keys.prekeys.values_mut().for_each(|prekeys| prekeys.one_time.clear());
        keys.generation += 1;
    }
    world.restart(ALICE);
    world.calm();
    assert_ne!(world.server.key_log(direct()).events[0].0.hash, lost);
    world.restart(BOB);
    world.calm();
    assert_eq!(delivered(&world, BOB), ["hello"]);
}

#[test]
fn lost_key_event_raises_no_alarm_before_the_first_sync_has_shown_the_restore() {
    let mut world = alice_and_bob(true);
    let backup = world.server.clone();
    world.turn_off(BOB);
    say(&mut world, ALICE, &to("bob"), "lost");
    world.turn_off(ALICE);
    // Bob gets the message, but not the key event that it names.
    world.server.key_log(direct()).is_stalled = true;
    world.restart(BOB);
    world.run_for_ms(KEY_WAIT_MS_MAX + 1_000);
    world.turn_off(BOB);
    world.restore_server(backup);
    world.server.refuses_syncs = true;
    world.restart(BOB);
    world.run_for_ms(5_000);
    world.server.refuses_syncs = false;
    world.calm();
    assert!(has_noticed_restore(&world, BOB));
    assert_quiet(&world);
}

#[test]
fn message_that_comes_before_the_restored_key_log_is_not_tried_with_the_keys_of_the_lost_one() {
    let mut world = alice_and_bob(false);
    say(&mut world, ALICE, &to("bob"), "kept");
    world.calm();
    let backup = world.server.clone();
    world.pass_ms(BOXED_RE_KEY_MS);
    say(&mut world, ALICE, &to("bob"), "causes a re-key");
    world.calm();
    say(&mut world, ALICE, &to("bob"), "lost");
    world.calm();
    // These become too old to be repeated, so "one" gets the place of "lost" among the sender keys.
    world.pass_ms(JOURNAL_KEPT_MS + 1);
    world.calm();
    world.turn_off(BOB);
    world.restore_server(backup);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "one");
    say(&mut world, ALICE, &to("bob"), "two");
    world.calm();
    world.turn_off(ALICE);
    world.server.key_log(direct()).is_stalled = true;
    world.restart(BOB);
    world.run_for_ms(KEY_WAIT_MS_MAX / 4);
    world.server.key_log(direct()).is_stalled = false;
    world.calm();
    assert_eq!(delivered(&world, BOB), ["kept", "causes a re-key", "lost", "one", "two"]);
    let is_late =
        |event: &&ClientEvent| matches!(event, ClientEvent::Encryption(EncryptionEvent::Decrypted { .. }));
    assert_eq!(world.devices[BOB].events.iter().find(is_late), None);
    assert_quiet(&world);
}

#[test]
fn messages_that_outwait_the_restored_key_log_are_not_called_forged() {
    let mut world = alice_and_bob(true);
    let backup = world.server.clone();
    say(&mut world, ALICE, &to("bob"), "lost");
    world.calm();
    world.turn_off(BOB);
    world.restore_server(backup);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "one");
    say(&mut world, ALICE, &to("bob"), "two");
    world.calm();
    world.turn_off(ALICE);
    world.server.key_log(direct()).is_stalled = true;
    world.restart(BOB);
    world.run_for_ms(4 * KEY_WAIT_MS_MAX);
    world.server.key_log(direct()).is_stalled = false;
    world.calm();
    assert_eq!(read(&world, BOB, direct()), ["lost", "one", "two"]);
    assert_quiet(&world);
}

#[test]
fn new_identity_gets_the_root_key_of_its_first_key_epoch_whose_number_a_lost_one_had() {
    let mut world = alice_and_bob(true);
    let laptop = approved(&mut world, ALICE, "laptop");
    say(&mut world, ALICE, &to("bob"), "kept");
    world.calm();
    let backup = world.server.clone();
    for _ in 0..5 {
        world.pass_ms(BOXED_RE_KEY_MS + 1);
        world.calm();
        say(&mut world, ALICE, &to("bob"), "lost");
        world.calm();
    }
    let lost = world.server.key_log(direct()).events.len();
    world.restore_server(backup);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "after the restore");
    world.calm();

    // Bob's new identity is interrupted before it has a key for boxes.
    world.turn_off(BOB);
    let new = add(&mut world, "bob", "new");
    world.code(new);
    let entries = |world: &World| world.server.keys[&user("bob")].entries.len();
    let before = entries(&world);
    world.devices[new].core.ask(EncryptionQuery::ResetIdentity).unwrap();
    while entries(&world) == before {
        assert!(world.step());
    }
    world.turn_off(new);
    world.restart(ALICE);
    world.pass_ms(BOXED_RE_KEY_MS + 1);
    world.calm();
    say(&mut world, ALICE, &to("bob"), "before Alice has seen the new identity");
    world.calm();
    say(&mut world, ALICE, &to("bob"), "for the new identity");
    world.calm();
    assert!(world.server.key_log(direct()).events.len() <= lost);
    world.turn_off(ALICE);

    world.restart(new);
    world.calm();
    history(&mut world, new, &to("alice"));
    world.calm();
    world.turn_off(laptop);
    let mut read = history(&mut world, new, &to("alice"));
    read.retain(|line| !line.starts_with('('));
    assert_eq!(read, ["for the new identity"]);
}
