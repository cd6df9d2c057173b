//! Conversations after the server was restored from a backup.

use iris_client_core::{ClientEvent, EncryptionConfig, EncryptionEvent, EncryptionQuery, NewMessage};
use iris_protocol::Versions;
use iris_types::{Policy, Target};

use super::account::{at_each_store, copy_of};
use super::chat::*;
use super::random::seeds;
use crate::world::server::Server;
use crate::world::{Death, World, text, user};

pub(super) const ALICE: usize = 0;
pub(super) const BOB: usize = 1;

pub(super) fn alice_and_bob(key_backup: bool) -> World {
    let mut world = World::new(Versions::ALL);
    for name in ["alice", "bob"] {
        world.add_encrypted(name, "phone", EncryptionConfig { key_backup, ..EncryptionConfig::default() });
    }
    world.calm();
    world
}

/// Returns a backup that has the message "kept", but neither bob's acknowledgement nor his record of its root key. Bob has
/// then read it, and "lost".
fn backup_before_bob_reads(world: &mut World) -> Server {
    world.turn_off(BOB);
    say(world, ALICE, &to("bob"), "kept");
    let backup = world.server.clone();
    world.restart(BOB);
    say(world, ALICE, &to("bob"), "lost");
    world.calm();
    backup
}

/// Returns the texts that the application has got, from the inbox or late.
pub(super) fn delivered(world: &World, at: usize) -> Vec<String> {
    let words = |event: &ClientEvent| match event {
        ClientEvent::Message { message, .. }
        | ClientEvent::Encryption(EncryptionEvent::Decrypted { message, .. }) => {
            message.body.as_text().map(str::to_owned)
        }
        _ => None,
    };
    world.devices[at].events.iter().filter_map(words).collect()
}

fn undecrypted(world: &mut World, at: usize) -> u64 {
    match world.ask(at, EncryptionQuery::Summary) {
        ClientEvent::Encryption(EncryptionEvent::Summary { undecrypted, .. }) => undecrypted,
        other => panic!("{other:?}"),
    }
}

/// Returns `true` if a device has a root key that the key backup has not confirmed.
pub(super) fn has_root_key(world: &World, at: usize) -> bool {
    world.devices[at].database.restored().keys.iter().any(|(name, _)| name.starts_with("u/root key/"))
}

/// Runs this number of rounds in which each device takes a step, or fewer if nothing is left to do.
pub(super) fn take_steps(world: &mut World, steps: usize) -> bool {
    (0..steps).all(|_| world.step())
}

#[test]
fn decrypted_messages_are_kept_with_and_without_a_key_backup() {
    for key_backup in [true, false] {
        let mut world = alice_and_bob(key_backup);
        let backup = backup_before_bob_reads(&mut world);
        world.turn_off(ALICE);
        world.restore_server(backup.clone());
        world.calm();
        assert_eq!(read(&world, BOB, direct()), ["kept"]);
        world.restart(BOB);
        assert_eq!(history(&mut world, BOB, &to("alice")), ["kept"]);
        assert_eq!(undecrypted(&mut world, BOB), 0);

        world.restart(ALICE);
        say(&mut world, ALICE, &to("bob"), "new");
        world.calm();
        assert_eq!(read(&world, BOB, direct()), ["kept", "lost", "new"]);
        world.restore_server(backup);
        world.calm();
        assert_eq!(history(&mut world, ALICE, &to("bob")), ["kept", "lost", "new"]);
        assert_eq!(history(&mut world, BOB, &to("alice")), ["kept", "lost", "new"]);
        assert_eq!(delivered(&world, BOB), ["kept", "lost", "new"]);
        assert_quiet(&world);
    }
}

#[test]
fn kept_message_survives_a_crash_at_each_store() {
    let mut template = alice_and_bob(false);
    let backup = backup_before_bob_reads(&mut template);
    at_each_store(|doom| {
        let mut world = copy_of(&template);
        world.turn_off(ALICE);
        world.restore_server(backup.clone());
        doom(&mut world, BOB);
        world.calm();
        assert_eq!(read(&world, BOB, direct()), ["kept"]);
        assert_eq!(delivered(&world, BOB), [""; 0]);
        world.devices[BOB].deaths
    });
}

#[test]
fn lost_message_that_comes_again_has_its_text_but_another_author_with_its_id_does_not() {
    let mut world = alice_and_bob(false);
    let backup = backup_before_bob_reads(&mut world);
    let lost = world.server.history_of(&user("alice"), &user("bob")).pop().unwrap();
    world.turn_off(ALICE);
    world.restore_server(backup);
    world.calm();
    for (from, other) in [("alice", "bob"), ("bob", "alice")] {
        inject(&mut world, from, &to(other), Some(lost.id), lost.body.kind(), lost.body.bytes());
    }
    assert_eq!(history(&mut world, BOB, &to("alice")), ["kept", "lost", "(waiting)"]);
    assert_eq!(delivered(&world, BOB), ["kept", "lost"]);
}

#[test]
fn key_backup_gets_the_root_key_of_a_kept_message_from_its_box_again() {
    let mut world = alice_and_bob(true);
    let backup = backup_before_bob_reads(&mut world);
    world.restore_server(backup);
    world.calm();
    world.turn_off(ALICE);
    let laptop = approved(&mut world, BOB, "laptop");
    assert_eq!(history(&mut world, laptop, &to("alice")), ["kept", "lost"]);
    let kinds = world.server.key_log(direct()).kinds();
    assert_eq!(kinds.iter().filter(|kind| **kind == SHARED).count(), 0, "{kinds:?}");
}

#[test]
fn root_key_that_was_on_its_way_takes_no_place_of_another_and_comes_from_its_box() {
    for has_key_event in [true, false] {
        let mut world = alice_and_bob(true);
        let mut backup = world.server.clone();
        world.turn_off(ALICE);
        move_cursors(&mut world);
        world.calm();
        world.send(BOB, NewMessage::new(to("alice"), text("one")));
        world.run_until(|world| has_root_key(world, BOB));
        world.turn_off(BOB);
        if has_key_event {
            backup.key_logs = world.server.key_logs.clone();
        }
        world.restore_server(backup);
        world.restart(BOB);
        world.calm();
        let laptop = approved(&mut world, BOB, "laptop");
        assert_eq!(history(&mut world, laptop, &to("alice")), ["one"], "{has_key_event}");
        assert_quiet(&world);
    }
}

#[test]
fn own_message_that_the_inbox_settles_after_a_restore_is_stored_as_encrypted() {
    let mut world = alice_and_bob(true);
    say(&mut world, ALICE, &to("bob"), "one");
    world.calm();
    world.send(ALICE, NewMessage::new(to("bob"), text("two")));
    world.holds_decisions = 1;
    world.drain();
    assert_eq!(world.devices[ALICE].core.unsettled(), 1);
    // A hostile server refuses the cursor, although it has lost nothing.
    world.server.refuses_next_cursor = true;
    world.restart(ALICE);
    world.calm();
    assert!(!world.server.refuses_next_cursor);
    assert_eq!(read(&world, ALICE, direct()).pop().unwrap(), "two");
}

/// Checks that the devices have each message of the server that they have had, and that new ones arrive.
#[track_caller]
fn assert_recovered(world: &mut World, targets: &[[Target; 2]], written: &[(usize, String)]) {
    for at in [ALICE, BOB] {
        let mut had = delivered(world, at);
        had.extend(written.iter().filter(|(by, _)| *by == at).map(|(_, words)| words.clone()));
        for (number, target) in targets.iter().enumerate() {
            // A device that has not noticed a restore has to ask the author for a root key that the key backup has lost.
            history(world, at, &target[at]);
            world.calm();
            let lines = history(world, at, &target[at]);
            assert!(lines.iter().all(|line| had.contains(line)), "{at}: {lines:?}, but had {had:?}");
            let words = format!("last {at} {number}");
            say(world, at, &target[at], &words);
            world.calm();
            assert!(delivered(world, 1 - at).contains(&words), "{words}");
        }
    }
    assert_quiet(world);
}

#[test]
fn conversation_goes_on_whenever_the_backup_was_made() {
    let template = alice_and_bob(true);
    for steps in 0.. {
        println!("{steps} steps");
        let mut world = copy_of(&template);
        world.send(ALICE, NewMessage::new(to("bob"), text("kept")));
        let is_early = take_steps(&mut world, steps);
        let (backup, was_read) = (world.server.clone(), !delivered(&world, BOB).is_empty());
        world.drain();
        say(&mut world, ALICE, &to("bob"), "lost");
        world.restore_server(backup);
        say(&mut world, ALICE, &to("bob"), "new");
        world.calm();
        assert_eq!(delivered(&world, BOB), ["kept", "lost", "new"]);
        // An earlier backup gives out bob's used prekey again, so that the message comes before its key.
        assert!(!was_read || world.devices[BOB].shown().ends_with(&["alice: new".to_owned()]));
        let written = ["kept", "lost", "new"].map(|words| (ALICE, words.to_owned()));
        assert_recovered(&mut world, &[[to("bob"), to("alice")]], &written);
        if !is_early {
            return assert!(steps > 8);
        }
    }
}

/// Adds an entry to both inboxes, so that the cursors of the devices reveal a restore.
fn move_cursors(world: &mut World) {
    world.pass_ms(1);
    ["alice", "bob"].into_iter().for_each(|name| world.change_keys(name, |_| {}));
}

#[test]
fn devices_lose_no_text_in_random_restores() {
    let template = alice_and_bob(true);
    for seed in seeds(8) {
        println!("run {seed}");
        let (mut world, mut random) = (copy_of(&template), fastrand::Rng::with_seed(seed));
        let (_, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
        let targets = [[to("bob"), to("alice")], [group.clone(), group]];
        let (mut backup, mut written) = (world.server.clone(), Vec::new());
        for number in 0..40 {
            let at = random.usize(..2);
            let store = world.devices[at].stores_seen() + random.usize(1..8);
            match random.u32(..12) {
                0..5 => {
                    let (target, words) = (targets[random.usize(..2)][at].clone(), number.to_string());
                    world.send(at, NewMessage::new(target, text(&words)));
                    written.push((at, words));
                }
                5 => backup = world.server.clone(),
                6 => world.restore_server(backup.clone()),
                7 => world.turn_off(at),
                8 | 9 => world.restart(at),
                10 => world.pass_ms(25 * 3_600_000),
                _ => world.devices[at].dies = Some(Death::AfterStore(store)),
            }
            if random.bool() {
                world.run_for_ms(random.u64(..3_000));
            } else {
                take_steps(&mut world, random.usize(..12));
            }
        }
        for at in [ALICE, BOB] {
            world.devices[at].dies = None;
            world.restart(at);
        }
        world.run_for_ms(300_000);
        assert_recovered(&mut world, &targets, &written);
    }
}

pub(super) fn has_noticed_restore(world: &World, at: usize) -> bool {
    world.devices[at].events.iter().any(|event| matches!(event, ClientEvent::ServerRestored { .. }))
}

#[test]
fn restore_is_noticed_if_the_expired_entries_end_exactly_at_the_cursor() {
    let mut world = alice_and_bob(true);
    say(&mut world, BOB, &to("alice"), "kept");
    world.calm();
    world.turn_off(BOB);
    let backup = world.server.clone();
    say(&mut world, ALICE, &to("bob"), "lost");
    world.calm();
    world.turn_off(ALICE);
    let cursor = world.devices[ALICE].database.cursor();
    world.restore_server(backup);
    world.server.keys.values_mut().for_each(|keys| keys.generation += 1);
    world.restart(BOB);
    say(&mut world, BOB, &to("alice"), "expires");
    world.calm();
    assert_eq!(world.server.last(&user("alice")), cursor);
    world.pass_ms(31 * 86_400_000);
    world.server.trimmed_to.insert(user("alice"), cursor.0);
    world.restart(ALICE);
    world.calm();
    assert!(has_noticed_restore(&world, ALICE));
    assert_quiet(&world);
}
