//! Conversations after the server was restored from a backup.

use iris_client_core::{ClientEvent, EncryptionConfig, EncryptionEvent, EncryptionQuery, NewMessage, Query};
use iris_protocol::Versions;
use iris_types::limits::{BOXED_RE_KEY_MS, JOURNAL_KEPT_MS, KEY_WAIT_MS_MAX};
use iris_types::{ErrorCode, GroupChange, Policy, Refusal, Role, Target};

use super::account::{add, at_each_store, copy_of};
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
fn has_root_key(world: &World, at: usize) -> bool {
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

fn has_noticed_restore(world: &World, at: usize) -> bool {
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
