//! Deleted and disappearing messages: stubs in the transcript, timers, and restores of the server.

use iris_client_core::{
    Alarm, ClientEvent, Content, ContentError, Draft, EncryptionQuery, NewMessage, Outcome, Reference,
};
use iris_types::limits::BODY_BYTES_MAX;
use iris_types::{Attributes, Body, GroupChange, Policy, RemovedMessage, Seq, Timer};

use super::chat::*;
use super::content::{
    ALICE, BOB, changes, crafted, details, last_attributes, send, world_with_timelines, write,
};
use crate::world::{World, text, user};

const CAROL: usize = 2;
const DAVE: usize = 3;
const HOUR_MS: u64 = 3_600_000;

/// Returns `true` if a device has these words among its keys, which the journal belongs to, or among its messages.
fn has_stored(world: &World, at: usize, words: &str) -> bool {
    let has = |bytes: &[u8]| bytes.windows(words.len()).any(|window| window == words.as_bytes());
    let database = &world.devices[at].database;
    database.restored().keys.iter().any(|(_, value)| has(value))
        || database.messages().values().any(|it| has(it.bytes()))
}

/// Returns for each message between alice and bob if the server has removed it.
fn removed(world: &World) -> Vec<bool> {
    world
        .server
        .history_of(&user("alice"), &user("bob"))
        .iter()
        .map(|entry| entry.body.as_stub().is_some())
        .collect()
}

/// Lets time pass while all devices sleep.
fn sleep(world: &mut World, millis: u64) {
    world.pass_ms(millis);
    world.calm();
}

#[test]
fn device_that_sees_only_the_stub_raises_no_alarm() {
    // The removed message is the first of the conversation, or follows one in its key epoch.
    for has_begun in [false, true] {
        let mut world = world_with_timelines(&["alice", "bob"]);
        if has_begun {
            write(&mut world, BOB, &to("alice"), "hello");
        }
        world.turn_off(BOB);
        let secret = write(&mut world, ALICE, &to("bob"), "password");
        send(&mut world, ALICE, &to("bob"), Draft::edit(secret.clone(), "password 2").unwrap());
        send(&mut world, ALICE, &to("bob"), Draft::deletion(secret).unwrap());
        write(&mut world, ALICE, &to("bob"), "sorry");
        assert_eq!(removed(&world)[usize::from(has_begun)..], [true, true, false, false]);
        world.restart(BOB);
        world.calm();
        write(&mut world, BOB, &to("alice"), "for what?");
        assert_eq!(world.devices[BOB].shown(), ["alice: sorry"]);
        assert!(!has_stored(&world, ALICE, "password"));
        assert_quiet(&world);
    }
}

#[test]
fn stub_of_another_body_contradicts_the_transcript() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "one");
    let stub = world.server.sends.last().unwrap().body.to_stub();
    world.turn_off(BOB);
    write(&mut world, ALICE, &to("bob"), "two");
    write(&mut world, ALICE, &to("bob"), "three");
    world.server.replace(direct(), Seq(2), |_| stub.clone());
    world.restart(BOB);
    world.calm();
    assert!(matches!(world.devices[BOB].alarms()[..], [Alarm::TranscriptMismatch { .. }]));
}

#[test]
fn deletion_by_an_admin_is_announced_only_if_the_server_has_removed_its_target() {
    let mut world = world_with_timelines(&["alice", "bob", "carol"]);
    let (_, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
    let target = write(&mut world, BOB, &group, "rude");
    let Reference::Sent { id, .. } = target else { panic!("it is sent") };
    // A member with a changed client has an own message with the same id removed.
    world.devices[CAROL].has_timeline = false;
    world.restart(CAROL);
    world.calm();
    world.send(CAROL, NewMessage { id: Some(id), ..NewMessage::new(group.clone(), text("decoy")) });
    world.calm();
    let mut attributes = Attributes::new();
    attributes.removes.push(RemovedMessage::new(world.devices[CAROL].seqs_sent()[0], id));
    send(&mut world, CAROL, &group, crafted(&Content::Deletion { target: target.clone() }, &attributes));
    assert_eq!(changes(&world, BOB), []);
    assert!(has_stored(&world, BOB, "rude"));

    send(&mut world, ALICE, &group, Draft::deletion(target.clone()).unwrap());
    assert_eq!(changes(&world, BOB), [Content::Deletion { target }]);
    assert!(!has_stored(&world, BOB, "rude"));
    assert_quiet(&world);
}

#[test]
fn signed_lifetime_holds_although_the_server_strips_all_attributes() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    send(&mut world, BOB, &to("alice"), Draft::timer(Some(3_600)).unwrap());
    assert_eq!(last_attributes(&world).timer, Timer::from_seconds(3_600));
    world.restart(ALICE);
    world.server.strips_attributes = true;
    write(&mut world, ALICE, &to("bob"), "seen in time");
    assert_eq!(details(&world, BOB)[0].expires_at, Some(world.server.now.plus_millis(HOUR_MS)));
    world.turn_off(BOB);
    write(&mut world, ALICE, &to("bob"), "missed");
    sleep(&mut world, HOUR_MS);
    world.restart(BOB);
    world.calm();
    assert_eq!(world.devices[BOB].shown(), ["alice: seen in time"]);
    assert_eq!(history(&mut world, BOB, &to("alice")), [""; 0]);
    for at in [ALICE, BOB] {
        assert!(!has_stored(&world, at, "seen in time") && !has_stored(&world, at, "missed"));
    }
    assert_quiet(&world);
}

#[test]
fn text_without_room_for_its_lifetime_fails_and_holds_up_nothing() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let longest = "a".repeat(BODY_BYTES_MAX);
    assert!(matches!(send(&mut world, ALICE, &to("bob"), text(&longest)), Outcome::Sent { .. }));
    send(&mut world, ALICE, &to("bob"), Draft::timer(Some(3_600)).unwrap());
    world.send(ALICE, NewMessage::new(to("bob"), text("before")));
    let outcome = send(&mut world, ALICE, &to("bob"), text(&longest));
    assert_eq!(outcome, Outcome::Failed(ContentError::TooLong.into()));
    write(&mut world, ALICE, &to("bob"), "after");
    world.restart(ALICE);
    world.calm();
    let received = details(&world, BOB);
    let received = Vec::from_iter(received.iter().map(|it| (it.text.as_str(), it.expires_at.is_some())));
    assert_eq!(received, [(longest.as_str(), false), ("before", true), ("after", true)]);
    assert_quiet(&world);
}

#[test]
fn unsent_timer_counts_for_later_texts_and_a_new_device_learns_the_timer() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let bodies = [Draft::timer(Some(3_600)), Ok(text("brief")), Draft::timer(None), Ok(text("lasting"))];
    for body in bodies.into_iter().chain([Draft::timer(Some(7_200))]) {
        world.send(ALICE, NewMessage::new(to("bob"), body.unwrap()));
    }
    world.calm();
    assert_eq!(Vec::from_iter(details(&world, BOB).iter().map(|it| it.expires_at.is_some())), [true, false]);
    let laptop = approved(&mut world, BOB, "laptop");
    history(&mut world, laptop, &to("alice"));
    world.calm();
    assert_eq!(world.devices[laptop].core.timer(direct()), Some(7_200));
    assert_quiet(&world);
}

#[test]
fn lost_deletion_is_sent_again_and_no_deleted_text_comes_back() {
    // After a reset, texts are not repeated. Deletions are.
    for has_new_reader in [false, true] {
        let mut world = world_with_timelines(&["alice", "bob"]);
        let early = write(&mut world, ALICE, &to("bob"), "secret in the backup");
        let backup = world.server.clone();
        let late = write(&mut world, ALICE, &to("bob"), "secret after the backup");
        for target in [early, late] {
            send(&mut world, ALICE, &to("bob"), Draft::deletion(target).unwrap());
        }
        world.turn_off(ALICE);
        world.restore_server(backup);
        world.calm();
        if has_new_reader {
            world.carry_out(BOB, EncryptionQuery::ResetIdentity);
            world.calm();
        }
        world.restart(ALICE);
        world.calm();
        assert_eq!(removed(&world), [true, false, false]);
        assert_eq!(world.devices[ALICE].core.losses(), []);
        for (at, other) in [(ALICE, "bob"), (BOB, "alice")] {
            assert_eq!(history(&mut world, at, &to(other)), [""; 0]);
            assert!(!has_stored(&world, at, "secret in") && !has_stored(&world, at, "secret after"));
        }
        assert_quiet(&world);
    }
}

#[test]
fn message_stays_deleted_if_its_author_has_missed_the_deletion_and_repeats_it() {
    for (is_by_admin, is_author_first) in [(false, false), (false, true), (true, false), (true, true)] {
        let mut world = world_with_timelines(&["alice", "bob"]);
        let laptop = approved(&mut world, BOB, "laptop");
        let (deleter, witness) = if is_by_admin { (ALICE, laptop) } else { (laptop, ALICE) };
        let (conversation, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
        write(&mut world, BOB, &group, "kept");
        world.calm();
        let backup = world.server.clone();
        let target = write(&mut world, BOB, &group, "password");
        let Reference::Sent { id, .. } = target else { panic!("it is sent") };
        world.calm();
        world.turn_off(BOB);
        send(&mut world, deleter, &group, Draft::deletion(target).unwrap());
        world.calm();
        world.turn_off(deleter);
        world.restore_server(backup);
        world.restart(witness);
        world.calm();
        write(&mut world, witness, &group, "new");
        for at in if is_author_first { [BOB, deleter] } else { [deleter, BOB] } {
            world.restart(at);
            world.calm();
            assert_eq!(world.server.has_body(conversation, id), is_author_first && at == BOB);
            assert_eq!(history(&mut world, witness, &group), ["kept", "new"]);
        }
        assert!(!world.devices[witness].notices.iter().any(|it| matches!(it, ClientEvent::Repeated { .. })));
        for at in [ALICE, BOB, laptop] {
            assert!(!has_stored(&world, at, "password"));
        }
        assert_quiet(&world);
    }
}

/// A server that has recorded a deletion makes a stub of the repeated message by itself.
#[test]
fn admins_deletion_reaches_the_author_although_the_server_has_only_a_stub_of_the_repeated_message() {
    // With one new message and the deletion before it, the repeated message gets the `seq` that it had.
    for (new_messages, is_author_first) in (0..3).flat_map(|count| [(count, false), (count, true)]) {
        let mut world = world_with_timelines(&["alice", "bob", "carol", "dave"]);
        let (conversation, group) =
            create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol", "dave"]);
        write(&mut world, BOB, &group, "kept");
        world.calm();
        let backup = world.server.clone();
        write(&mut world, DAVE, &group, "lost");
        write(&mut world, DAVE, &group, "lost, too");
        let target = write(&mut world, BOB, &group, "password");
        let Reference::Sent { id, .. } = target else { panic!("it is sent") };
        world.calm();
        world.turn_off(DAVE);
        world.turn_off(BOB);
        send(&mut world, ALICE, &group, Draft::deletion(target).unwrap());
        world.calm();
        world.turn_off(ALICE);
        world.restore_server(backup);
        world.calm();
        for _ in 0..new_messages {
            write(&mut world, CAROL, &group, "new");
        }
        // Bob's repeat is under way: had he seen the deletion, he would repeat nothing.
        world.server.queue = Some(Vec::new());
        world.restart(BOB);
        world.calm();
        let under_way = world.server.queue.take().unwrap();
        if !is_author_first {
            world.restart(ALICE);
            world.calm();
            world.turn_off(ALICE);
        }
        for (user, _, send) in under_way {
            let (_, pushes) = world.server.commit(&user, None, &send);
            world.push(&pushes);
        }
        world.calm();
        let seq = world.server.seq_of(conversation, id);
        world.server.replace(conversation, seq, Body::to_stub);
        // A deletion that overtakes the answer to the repeat still finds the message under its former `seq`.
        assert_eq!(has_stored(&world, BOB, "password"), is_author_first);

        world.restart(ALICE);
        world.calm();
        let last = world.server.sends.last().unwrap();
        assert_eq!(last.body.attributes().removes, [RemovedMessage::new(seq, id)]);
        assert!(!has_stored(&world, BOB, "password"), "{new_messages} {is_author_first}");
        assert!(!world.devices[BOB].database.contains(b"password"));
    }
}

#[test]
fn admins_deletion_that_is_in_the_backup_is_not_sent_again() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let (_, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    let target = write(&mut world, BOB, &group, "password");
    send(&mut world, ALICE, &group, Draft::deletion(target).unwrap());
    world.calm();
    let backup = world.server.clone();
    let sends = backup.sends.len();
    write(&mut world, BOB, &group, "lost");
    world.calm();
    world.turn_off(BOB);
    world.restore_server(backup);
    world.calm();
    assert!(world.devices[ALICE].events.iter().any(|it| matches!(it, ClientEvent::ServerRestored { .. })));
    assert_eq!(world.server.sends.len(), sends);
}

#[test]
fn history_has_no_deleted_text_while_the_deletion_is_lost() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let target = write(&mut world, ALICE, &to("bob"), "password");
    let backup = world.server.clone();
    send(&mut world, ALICE, &to("bob"), Draft::deletion(target).unwrap());
    world.turn_off(ALICE);
    world.restore_server(backup);
    world.restart(BOB);
    world.calm();
    assert_eq!(removed(&world), [false]);
    assert_eq!(history(&mut world, BOB, &to("alice")), [""; 0]);
}

#[test]
fn edit_that_crosses_a_deletion_is_removed_by_one_further_deletion() {
    for deleter in [ALICE, BOB] {
        let mut world = world_with_timelines(&["alice", "bob", "carol"]);
        let (conversation, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
        let target = write(&mut world, BOB, &group, "first");
        send(&mut world, deleter, &group, Draft::deletion(target.clone()).unwrap());
        world.turn_off(ALICE);
        let sends = world.server.sends.len();
        let mut quiet = Attributes::new();
        quiet.quiet = true;
        let edit = Content::Edit { target, version: 1, text: "password".to_owned() };
        send(&mut world, BOB, &group, crafted(&edit, &quiet));
        world.calm();
        assert!(!has_stored(&world, BOB, "password"), "a restore would repeat the edit");
        world.restart(ALICE);
        world.calm();
        assert_eq!(world.server.sends.len(), sends + 2);
        assert!(!world.server.has_body(conversation, world.server.sends[sends].id));
        assert!(!changes(&world, CAROL).contains(&edit));
        assert_quiet(&world);
    }
}

#[test]
fn repetition_ends_if_its_message_expires_in_the_outbox() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    send(&mut world, ALICE, &to("bob"), Draft::timer(Some(3_600)).unwrap());
    let backup = world.server.clone();
    write(&mut world, ALICE, &to("bob"), "brief");
    world.turn_off(BOB);
    world.restore_server(backup.clone());
    // The repetition and its answer are lost as well.
    world.run_until(|world| removed(world).len() == 2);
    world.restore_server(backup);
    sleep(&mut world, 2 * HOUR_MS);
    assert_eq!(removed(&world).len(), 1);
    assert_eq!(world.devices[ALICE].core.losses(), []);
}

#[test]
fn restore_neither_repeats_an_expired_message_nor_extends_a_lifetime() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    send(&mut world, ALICE, &to("bob"), Draft::timer(Some(3_600)).unwrap());
    let backup = world.server.clone();
    write(&mut world, ALICE, &to("bob"), "expired");
    sleep(&mut world, HOUR_MS * 2 / 3);
    write(&mut world, ALICE, &to("bob"), "alive");
    let end = details(&world, BOB)[1].expires_at;
    sleep(&mut world, HOUR_MS * 2 / 3);
    world.restore_server(backup);
    world.calm();
    assert_eq!(removed(&world).len(), 2);
    assert_eq!(last_attributes(&world).expires_at, end);
    assert_eq!(history(&mut world, BOB, &to("alice")), ["alive"]);
    assert_eq!(world.devices[ALICE].core.losses(), []);
    assert_quiet(&world);
}

#[test]
fn member_who_comes_back_does_not_keep_the_former_timer() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let (id, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    send(&mut world, ALICE, &group, Draft::timer(Some(3_600)).unwrap());
    assert_eq!(world.devices[BOB].core.timer(id), Some(3_600));
    change(&mut world, ALICE, id, GroupChange::Remove(user("bob")));
    send(&mut world, ALICE, &group, Draft::timer(None).unwrap());
    change(&mut world, ALICE, id, GroupChange::Add(user("bob")));
    world.calm();
    assert_eq!(world.devices[BOB].core.timer(id), None);
}

#[test]
fn lost_deletion_that_a_new_identity_may_not_send_is_reported() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let target = write(&mut world, ALICE, &to("bob"), "secret");
    let backup = world.server.clone();
    send(&mut world, ALICE, &to("bob"), Draft::deletion(target).unwrap());
    world.carry_out(ALICE, EncryptionQuery::ResetIdentity);
    world.calm();
    let outcomes = world.devices[ALICE].outcomes();
    world.restore_server(backup);
    world.calm();
    assert_eq!(world.devices[ALICE].outcomes(), outcomes, "the application has sent nothing more");
    world.restart(ALICE);
    world.calm();
    let [ClientEvent::Lost(lost)] = &world.devices[ALICE].core.losses()[..] else { panic!("no single loss") };
    assert_eq!(lost.number, outcomes[1].0);
    assert_eq!(world.devices[ALICE].outcomes(), outcomes);
}
