//! Direct conversations: sending, receiving and history.

use std::collections::BTreeMap;

use iris_client_core::{
    ClientEvent, EncryptionConfig, EncryptionEvent, EncryptionFailure, EncryptionQuery, NewMessage, Outcome,
    WaitReason,
};
use iris_protocol::Versions;
use iris_types::limits::{BODY_BYTES_MAX, DEDUP_WINDOW_MS, GENERATIONS_MAX};
use iris_types::{Body, BodyKind, ErrorCode, MessageId, Seq};

use super::account::{add, at_each_store, failure};
use super::chat::*;
use crate::world::{World, message, user};

#[test]
fn two_users_exchange_texts_that_the_server_cannot_read() {
    let mut world = world_of(&["alice", "bob"]);
    let long = "x".repeat(BODY_BYTES_MAX);
    say(&mut world, 0, &to("bob"), "canary");
    say(&mut world, 1, &to("alice"), &long);
    world.send(0, NewMessage::new(to("bob"), Body::new(BodyKind(9), "other".into()).unwrap()));
    world.drain();
    for at in 0..2 {
        assert_eq!(read(&world, at, direct()), ["canary", &long, "(kind 9) b\"other\""]);
        assert_eq!(history(&mut world, at, &to(["bob", "alice"][at])), read(&world, at, direct()));
        let is_notice =
            |event: &&EncryptionEvent| matches!(event, EncryptionEvent::Encrypted { from: Seq(1), .. });
        assert_eq!(world.devices[at].encryption_events().filter(is_notice).count(), 1);
    }
    assert!(!world.server.sends[0].body.bytes().windows(6).any(|bytes| bytes == b"canary"));
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED]);
    assert_quiet(&world);
}

#[test]
fn user_writes_to_themselves() {
    let mut world = world_of(&["alice"]);
    let laptop = approved(&mut world, 0, "laptop");
    say(&mut world, 0, &to("alice"), "note");
    assert_eq!(read(&world, laptop, to("alice").conversation(&user("alice"))), ["note"]);
    assert_quiet(&world);
}

#[test]
fn of_two_first_messages_at_once_both_arrive_in_one_mls_group() {
    let mut world = world_of(&["alice", "bob"]);
    world.send(0, message("bob", "a"));
    say(&mut world, 1, &to("alice"), "b");
    assert_eq!(read(&world, 0, direct()).len(), 2);
    assert_eq!(read(&world, 0, direct()), read(&world, 1, direct()));
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED]);
    assert_quiet(&world);
}

#[test]
fn message_waits_for_a_user_without_keys() {
    let mut world = world_of(&["alice"]);
    say(&mut world, 0, &to("bob"), "early");
    say(&mut world, 0, &to("bob"), "later");
    world.run_for_ms(600_000);
    assert_eq!(waits(&world, 0), vec![WaitReason::NoKeys { user: user("bob") }; 2]);
    assert!(world.server.keys[&user("alice")].requests < 150);
    let bob = add(&mut world, "bob", "phone");
    world.run_for_ms(16_000);
    assert_eq!(read(&world, bob, direct()), ["early", "later"]);
    assert_quiet(&world);
}

#[test]
fn plain_text_is_sent_only_by_choice_and_only_until_there_is_an_mls_group() {
    let mut world = world_of(&["alice"]);
    say(&mut world, 0, &to("bob"), "waits");
    let allow = EncryptionQuery::AllowPlainText { with: to("bob"), is_allowed: true };
    world.carry_out(0, allow.clone());
    world.restart(0);
    say(&mut world, 0, &to("bob"), "chosen");
    let bob = add(&mut world, "bob", "phone");
    world.calm();
    world.turn_off(0);
    say(&mut world, bob, &to("alice"), "secret");
    world.restart(0);
    say(&mut world, 0, &to("bob"), "secret, too");
    for at in 0..2 {
        assert_eq!(read(&world, at, direct()), ["(plain) waits", "(plain) chosen", "secret", "secret, too"]);
    }
    assert_eq!(failure(&mut world, 0, allow), EncryptionFailure::AlreadyEncrypted);
}

#[test]
fn refused_burst_is_encrypted_again_in_its_order_without_a_pause() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 0, &to("bob"), "first");
    say(&mut world, 0, &to("bob"), "second");
    approved(&mut world, 1, "laptop");
    let (texts, before): (Vec<String>, _) = ((0..80).map(|number| number.to_string()).collect(), world.now);
    texts.iter().for_each(|text| _ = world.send(0, message("bob", text)));
    world.drain();
    assert_eq!(world.now, before);
    for at in 1..3 {
        assert_eq!(read(&world, at, direct())[2..], texts);
    }
    let mut bodies = BTreeMap::<MessageId, usize>::new();
    world.server.sends.iter().for_each(|send| *bodies.entry(send.id).or_default() += 1);
    assert_eq!((bodies.len(), bodies.values().max()), (82, Some(&2)));
    assert_quiet(&world);
}

#[test]
fn crash_at_any_store_loses_no_message_and_changes_no_bytes() {
    for victim in 0..2 {
        at_each_store(|doom| {
            let mut world = world_of(&["alice", "bob"]);
            world.turn_off(0);
            world.restart(0);
            world.is_down = true;
            say(&mut world, 0, &to("bob"), "one");
            say(&mut world, 0, &to("bob"), "two");
            world.is_down = false;
            doom(&mut world, victim);
            world.calm();
            let deaths = world.devices[victim].deaths;
            world.devices[victim].dies = None;
            say(&mut world, 1, &to("alice"), "three");
            for at in 0..2 {
                assert_eq!(read(&world, at, direct()), ["one", "two", "three"]);
            }
            let sends = &world.server.sends;
            assert!(
                sends
                    .iter()
                    .all(|one| sends.iter().all(|other| one.id != other.id || one.body == other.body))
            );
            assert_eq!(world.server.key_log(direct()).kinds(), [CREATED]);
            assert_quiet(&world);
            deaths
        });
    }
}

#[test]
fn message_in_doubt_is_found_by_its_ciphertext_and_a_lost_one_gets_a_new_ciphertext() {
    for is_committed in [true, false] {
        let mut world = world_of(&["alice", "bob"]);
        say(&mut world, 0, &to("bob"), "first");
        if !is_committed {
            world.server.refuse_sends.push_back(Some(ErrorCode::Busy.into()));
        }
        world.send(0, message("bob", "in doubt"));
        world.run_until(|world| world.server.sends.len() == 2);
        world.devices[0].holds_stores = true;
        world.turn_off(0);
        world.devices[0].holds_stores = false;
        world.server.trimmed_to.insert(user("alice"), world.server.last(&user("alice")).0);
        world.pass_ms(2 * DEDUP_WINDOW_MS);
        world.restart(0);
        world.calm();
        for at in 0..2 {
            assert_eq!(read(&world, at, direct()), ["first", "in doubt"]);
        }
        assert_quiet(&world);
    }
}

#[test]
fn chosen_id_that_is_sent_twice_is_one_message_unless_the_text_differs() {
    let mut world = world_of(&["alice", "bob"]);
    let id = Some(MessageId::from_parts(world.server.now, [7; 10]));
    for words in ["once", "once", "other"] {
        world.send(0, NewMessage { id, ..message("bob", words) });
        world.drain();
    }
    let outcomes: Vec<Outcome> =
        world.devices[0].outcomes().into_iter().map(|(_, outcome)| outcome).collect();
    assert_eq!(outcomes[1..], [outcomes[0], Outcome::Failed(ErrorCode::IdConflict.into())]);
    say(&mut world, 0, &to("bob"), "next");
    assert_eq!(read(&world, 1, direct()), ["once", "next"]);
    assert_quiet(&world);
}

/// Lets alice and bob write to each other once a day.
fn chat_daily(world: &mut World, days: usize) {
    for _ in 0..days {
        world.pass_ms(24 * 3_600_000);
        world.calm();
        say(world, 1, &to("alice"), "x");
        say(world, 0, &to("bob"), "x");
    }
}

#[test]
fn chat_in_which_everybody_has_a_box_gets_a_regular_re_key_once_a_week() {
    let mut world = world_of(&["alice", "bob"]);
    (0..101).for_each(|_| say(&mut world, 0, &to("bob"), "x"));
    chat_daily(&mut world, 6);
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED]);
    chat_daily(&mut world, 22);
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED, REKEYED, REKEYED, REKEYED, REKEYED]);
    assert_quiet(&world);
}

#[test]
fn chat_with_a_member_without_a_box_gets_a_regular_re_key_after_a_day() {
    let mut world = world_of(&["alice"]);
    world.add_encrypted(
        "bob",
        "phone",
        EncryptionConfig { key_backup: false, ..EncryptionConfig::default() },
    );
    world.calm();
    say(&mut world, 0, &to("bob"), "x");
    world.pass_ms(24 * 3_600_000);
    world.calm();
    say(&mut world, 0, &to("bob"), "x");
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED, REKEYED]);
    assert_quiet(&world);
}

#[test]
fn device_without_a_key_backup_re_keys_after_a_hundred_messages_and_after_a_day() {
    let mut world = World::new(Versions::ALL);
    for name in ["alice", "bob"] {
        world.add_encrypted(
            name,
            "phone",
            EncryptionConfig { key_backup: false, ..EncryptionConfig::default() },
        );
    }
    world.calm();
    (0..99).for_each(|_| say(&mut world, 0, &to("bob"), "x"));
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED]);
    say(&mut world, 0, &to("bob"), "x");
    say(&mut world, 1, &to("alice"), "x");
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED, REKEYED]);
    world.pass_ms(24 * 3_600_000);
    world.calm();
    say(&mut world, 1, &to("alice"), "x");
    say(&mut world, 0, &to("bob"), "x");
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED, REKEYED, REKEYED, REKEYED]);
    assert_eq!(read(&world, 1, direct()), vec!["x"; 103]);
    let keys = world.devices[0].database.restored().keys;
    assert_eq!(keys.iter().filter(|(name, _)| name.contains("/epoch/") && name.ends_with("/0")).count(), 1);
    assert_quiet(&world);
}

#[test]
fn entries_wait_in_order_for_ten_seconds_and_the_message_is_decrypted_later() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    world.turn_off(1);
    say(&mut world, 0, &to("bob"), "slow");
    say(&mut world, 2, &to("bob"), "behind");
    world.server.key_log(direct()).is_stalled = true;
    world.restart(1);
    say(&mut world, 1, &to("carol"), "own");
    let before = world.now;
    world.run_until(|world| !world.devices[1].shown().is_empty());
    assert_eq!(world.now.millis_since(before), 10_000);
    assert_eq!(world.devices[1].shown(), ["alice: ?", "carol: behind"]);
    world.restart(1);
    world.server.key_log(direct()).is_stalled = false;
    world.calm();
    assert_eq!(read(&world, 1, direct()), ["slow"]);
    let is_late =
        |event: &ClientEvent| matches!(event, ClientEvent::Encryption(EncryptionEvent::Decrypted { .. }));
    assert_eq!(world.devices[1].count(is_late), 1);
    assert_quiet(&world);
}

#[test]
fn burst_beyond_the_last_generation_goes_on_in_a_new_key_epoch() {
    let mut world = world_of(&["alice", "bob"]);
    world.turn_off(1);
    (0..=GENERATIONS_MAX).for_each(|_| _ = world.send(0, message("bob", "x")));
    world.drain();
    assert_eq!(
        world.devices[0].seqs_sent(),
        (1..=u64::from(GENERATIONS_MAX) + 1).map(Seq).collect::<Vec<_>>()
    );
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED, REKEYED]);
}
