//! Conversations of users whose devices come, go and lose their state, and of a server that is restored.

use iris_client_core::{EncryptionConfig, EncryptionQuery, IdentityChanges, StoreOperation, WaitReason};
use iris_types::limits::DERIVATIONS_PER_TURN_MAX;
use iris_types::{GroupChange, Policy};

use super::account::{add, device};
use super::chat::*;
use crate::world::{message, user};

#[test]
fn new_device_reads_the_history_from_the_key_backup_and_is_added_before_the_next_message() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 0, &to("bob"), "one");
    say(&mut world, 1, &to("alice"), "two");
    world.turn_off(0);
    let laptop = approved(&mut world, 1, "laptop");
    world.turn_off(1);
    assert_eq!(history(&mut world, laptop, &to("alice")), ["one", "two"]);
    world.restart(0);
    say(&mut world, 0, &to("bob"), "three");
    say(&mut world, laptop, &to("alice"), "four");
    world.restart(1);
    world.calm();
    for at in 0..3 {
        assert_eq!(read(&world, at, direct()), ["one", "two", "three", "four"]);
    }
    assert!(!world.server.key_log(direct()).kinds().contains(&SHARED));
    assert_quiet(&world);
}

#[test]
fn new_device_reads_a_long_history_without_deriving_keys_anew_for_each_message() {
    // Derived anew, these keys would use up several turns, between which the clock moves on.
    let count = 4 * DERIVATIONS_PER_TURN_MAX.isqrt();
    let texts: Vec<String> = (0..count).map(|number| number.to_string()).collect();
    let mut world = world_of(&["alice", "bob"]);
    world.server.page_items = texts.len();
    for text in &texts {
        world.send(0, message("bob", text));
    }
    world.calm();
    let laptop = approved(&mut world, 1, "laptop");
    world.calm();
    let began = world.now;
    assert_eq!(history(&mut world, laptop, &to("alice")), texts);
    assert_eq!(world.now, began);
    assert_quiet(&world);
}

#[test]
fn lost_device_decrypts_nothing_after_its_removal() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, 1, "laptop");
    say(&mut world, laptop, &to("alice"), "before");
    world.turn_off(laptop);
    world.carry_out(1, EncryptionQuery::RemoveDevice { device: device("laptop"), is_lost: true });
    world.drain();
    world.turn_off(1);
    say(&mut world, 0, &to("bob"), "after");
    // Bob has announced the removal, and then the new user key.
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED, REQUESTED, REQUESTED, REKEYED]);
    // The server serves the thief, and hides the removal from it.
    let keys = world.server.keys_of(&user("bob"));
    let known = world.devices[laptop].database.restored().keys;
    keys.revoked.clear();
    keys.entries
        .retain(|entry| known.iter().any(|(_, bytes)| bytes.windows(entry.len()).any(|it| it == &entry[..])));
    world.restart(laptop);
    world.run_for_ms(60_000);
    assert!(!read(&world, laptop, direct()).contains(&"after".to_owned()));
    assert!(world.devices[laptop].database.messages().len() == 2);
    assert_eq!(history(&mut world, 0, &to("bob")), ["(doubtful) before", "after"]);
}

#[test]
fn new_identity_waits_for_acceptance_and_gets_no_old_root_keys() {
    let mut world = world_of(&["alice", "bob"]);
    let confirm =
        EncryptionConfig { identity_changes: IdentityChanges::Confirm, ..EncryptionConfig::default() };
    world.devices[0].encryption = Some(confirm);
    world.restart(0);
    say(&mut world, 1, &to("alice"), "old");
    world.turn_off(1);
    let new = add(&mut world, "bob", "new");
    world.code(new);
    world.carry_out(new, EncryptionQuery::ResetIdentity);
    world.calm();
    say(&mut world, 0, &to("bob"), "new");
    assert_eq!(waits(&world, 0), [WaitReason::IdentityChanged { user: user("bob") }]);
    world.carry_out(0, EncryptionQuery::AcceptIdentity { user: user("bob") });
    world.run_for_ms(600_000);
    assert_eq!(read(&world, new, direct()), ["(waiting)", "new"]);
    assert!(!world.server.key_log(direct()).kinds().contains(&SHARED));
    let laptop = approved(&mut world, 0, "laptop");
    assert_eq!(history(&mut world, laptop, &to("bob")), ["old", "new"]);
    assert_quiet(&world);
}

#[test]
fn device_with_a_bad_prekey_is_left_out_and_gets_the_root_key_later() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, 1, "laptop");
    world.turn_off(1);
    world.turn_off(laptop);
    let prekeys = world.server.keys_of(&user("bob")).prekeys.get_mut(&device("laptop")).unwrap();
    let mut damaged = prekeys.one_time[0].to_vec();
    *damaged.last_mut().unwrap() ^= 1;
    prekeys.one_time[0] = damaged.into();
    say(&mut world, 0, &to("bob"), "one");
    world.run_for_ms(10);
    say(&mut world, 0, &to("bob"), "two");
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED]);
    world.restart(laptop);
    world.drain();
    assert_eq!(read(&world, laptop, direct()), ["one", "two"]);
    // The root key is from the box, and the request is for a Welcome.
    assert_eq!(world.server.key_log(direct()).kinds(), [CREATED, REQUESTED]);
    assert_quiet(&world);
}

#[test]
fn damaged_value_harms_no_other_conversation_and_is_repaired() {
    for end in ["record", "admissions", "group", "epoch/1", "epoch/1/0"] {
        let mut world = world_of(&["alice", "bob"]);
        let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
        say(&mut world, 0, &to("bob"), "one");
        say(&mut world, 0, &target, "one");
        let name = format!("c/{:032x}/{end}", u128::from_be_bytes(direct().0));
        assert!(world.devices[1].database.restored().keys.iter().any(|(stored, _)| *stored == name));
        world.devices[1]
            .database
            .apply(vec![StoreOperation::PutKeys { name, bytes: Some(vec![1; 40].into()) }]);
        world.restart(1);
        for (at, target) in [(0, to("bob")), (1, to("alice")), (0, target.clone()), (1, target)] {
            say(&mut world, at, &target, "more");
        }
        for (at, conversation) in [(0, direct()), (1, direct()), (0, group), (1, group)] {
            assert_eq!(read(&world, at, conversation), ["one", "more", "more"], "{end}");
        }
        assert_eq!(world.server.key_log(group).kinds(), [CREATED]);
        assert_quiet(&world);
    }
}

#[test]
fn conversations_go_on_after_a_restore_and_a_removed_member_stays_out() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(&mut world, 0, &target, "kept");
    let backup = world.server.clone();
    change(&mut world, 0, group, GroupChange::Remove(user("carol")));
    say(&mut world, 0, &target, "lost");
    say(&mut world, 0, &to("bob"), "lost");
    world.restore_server(backup);
    world.calm();
    for (at, target) in [(1, to("alice")), (0, to("bob")), (1, target.clone()), (0, target.clone())] {
        say(&mut world, at, &target, "new");
    }
    world.calm();
    assert_eq!(history(&mut world, 0, &target), ["kept", "lost", "new", "new"]);
    assert_eq!(history(&mut world, 1, &to("alice")), ["lost", "new", "new"]);
    assert_eq!(read(&world, 0, direct()), ["lost", "new", "new"]);
    assert!(!world.server.is_member(group, &user("carol")));
    assert_eq!(read(&world, 2, group), [""; 0]);
}

#[test]
fn device_without_a_key_backup_reads_its_inbox_over_several_key_epochs() {
    let mut world = world_of(&["alice"]);
    let bob = world.add_encrypted(
        "bob",
        "phone",
        EncryptionConfig { key_backup: false, ..EncryptionConfig::default() },
    );
    world.calm();
    world.turn_off(bob);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    for name in ["carol", "dave", "erin"] {
        say(&mut world, 0, &target, name);
        change(&mut world, 0, group, GroupChange::Add(user(name)));
    }
    world.turn_off(0);
    world.restart(bob);
    say(&mut world, bob, &target, "own");
    assert_eq!(read(&world, bob, group), ["carol", "dave", "erin", "own"]);
    assert_eq!(history(&mut world, bob, &target), ["(waiting)"; 4]);
    assert_quiet(&world);
}

#[test]
fn idle_device_is_left_out_at_a_regular_re_key_and_catches_up_when_it_returns() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, 1, "laptop");
    say(&mut world, 0, &to("bob"), "one");
    (1..=laptop).for_each(|at| world.turn_off(at));
    world.server.keys_of(&user("bob")).prekeys.remove(&device("laptop"));
    world.pass_ms(25 * 3_600_000);
    world.calm();
    say(&mut world, 0, &to("bob"), "two");
    say(&mut world, 0, &to("bob"), "three");
    world.restart(laptop);
    world.run_for_ms(60_000);
    assert_eq!(read(&world, laptop, direct()), ["one", "two", "three"]);
    assert!(!world.server.key_log(direct()).kinds().contains(&SHARED));
    assert_quiet(&world);
}
