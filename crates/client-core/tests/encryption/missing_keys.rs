//! Devices that lack keys although everybody is honest. The simulator has found most of these cases.

use iris_client_core::{ClientEvent, EncryptionConfig, EncryptionEvent, EncryptionQuery, Query};
use iris_types::limits::KEY_WAIT_MS_MAX;
use iris_types::{BodyKind, GroupChange, KeyEventNumber, Policy, Role, Target};

use super::account::{add, add_without_secrets, create_recovery_key, secrets, stored};
use super::chat::*;
use super::groups::admitted;
use crate::world::{World, message, user};

/// Returns the kind with which the history has the last message, and the number of waiting messages afterwards.
fn last_kind(world: &mut World, at: usize, with: &Target) -> (BodyKind, u64) {
    history(world, at, with);
    let kind = world.devices[at].events.iter().rev().find_map(|event| match event {
        ClientEvent::HistoryPage { entries, .. } => {
            entries.iter().max_by_key(|it| it.seq).map(|it| it.body.kind())
        }
        _ => None,
    });
    match world.ask(at, EncryptionQuery::Summary) {
        ClientEvent::Encryption(EncryptionEvent::Summary { undecrypted, .. }) => (kind.unwrap(), undecrypted),
        other => panic!("{other:?}"),
    }
}

#[test]
fn own_commit_from_before_a_restore_of_the_database_raises_no_alarm() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    world.calm();
    let copy = world.devices[0].database.clone();
    let invitation = Query::ChangeGroup { group, change: GroupChange::Invite(user("carol")) };
    world.devices[0].core.ask(invitation).unwrap();
    // The inbox has not moved, so the device cannot notice the restore.
    world.run_until(|world| world.server.key_logs[&group].kinds().contains(&REKEYED));
    world.devices[0].database = copy;
    world.restart(0);
    say(&mut world, 1, &target, "hello");
    world.calm();
    assert_eq!(read(&world, 0, group), ["hello"]);
    assert_quiet(&world);
}

#[test]
fn abandoned_invitation_does_not_withdraw_the_admission_that_another_member_has_signed() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    change(&mut world, 0, group, GroupChange::SetRole(user("bob"), Role::Admin));
    world.calm();
    let invitation = Query::ChangeGroup { group, change: GroupChange::Invite(user("carol")) };
    // Alice's device stores its intention, and stops before it has signed anything.
    world.server.key_log(group).is_stalled = true;
    world.devices[0].core.ask(invitation.clone()).unwrap();
    world.drain();
    world.turn_off(0);
    world.server.key_log(group).is_stalled = false;
    // Bob's admission is signed, and his invitation is slow.
    world.devices[1].core.ask(invitation).unwrap();
    world.run_until(|world| world.server.key_logs[&group].kinds().contains(&REKEYED));
    world.turn_off(1);
    world.restart(0);
    say(&mut world, 0, &target, "hello");
    assert_eq!(admitted(&mut world, group), ["alice", "bob", "carol"]);
}

#[test]
fn own_removal_before_the_first_key_epoch_does_not_cancel_a_later_admission() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let plain = world.add("alice", "plain");
    let (group, target) = create_group(&mut world, plain, Policy::ADMINS_ADD, &["bob", "carol"]);
    change(&mut world, plain, group, GroupChange::SetRole(user("bob"), Role::Admin));
    world.calm();
    (1..=plain).for_each(|at| world.turn_off(at));
    world.server.key_log(group).is_stalled = true;
    change(&mut world, 0, group, GroupChange::Remove(user("carol")));
    // Alice's first page has only the removal. Her second has Bob's new admission of Carol.
    world.server.key_log(group).is_stalled = false;
    world.run_until(|world| world.server.key_logs[&group].read > 0);
    world.server.key_log(group).is_stalled = true;
    world.drain();
    world.is_down = true;
    world.disconnect(0);
    world.drain();
    (world.is_down, world.server.key_log(group).is_stalled) = (false, false);
    world.restart(1);
    world.carry_out(1, EncryptionQuery::Admit { group, user: user("alice") });
    change(&mut world, 1, group, GroupChange::Add(user("carol")));
    world.restart(2);
    world.calm();
    world.carry_out(0, EncryptionQuery::Admit { group, user: user("bob") });
    say(&mut world, 0, &target, "hello");
    world.calm();
    assert_eq!(read(&world, 2, group), ["hello"]);
    assert_quiet(&world);
}

#[test]
fn root_key_gets_a_spare_place_if_the_secret_of_its_record_is_lost() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 1, &to("alice"), "hello");
    let laptop = add_without_secrets(&mut world);
    assert!(!secrets(&world, laptop).includes(&secrets(&world, 0)));
    history(&mut world, laptop, &to("bob"));
    world.calm();

    world.turn_off(1);
    let tablet = approved(&mut world, laptop, "tablet");
    world.turn_off(laptop);
    assert_eq!(history(&mut world, tablet, &to("bob")), ["hello"]);
    assert!(stored(&world, laptop, &format!("u/root key/{}/1", direct())).is_none());
}

#[test]
fn root_key_stays_on_the_device_if_junk_has_all_its_places() {
    let mut world = world_of(&["alice", "bob"]);
    let junk = (0..8).map(|spare| ((direct(), KeyEventNumber(spare << 61 | 1)), "junk".into()));
    world.change_keys("alice", |keys| keys.backup.extend(junk));
    say(&mut world, 1, &to("alice"), "hello");
    world.turn_off(1);
    world.restart(0);
    world.calm();
    assert_eq!(history(&mut world, 0, &to("bob")), ["hello"]);
    assert_quiet(&world);
}

#[test]
fn device_is_not_idle_while_its_key_event_pauses() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 1, &to("alice"), "hello");
    world.server.key_log(direct()).is_contended = true;
    let laptop = approved(&mut world, 0, "laptop");
    world.calm();
    assert!(!world.devices[laptop].core.is_idle());
    world.server.key_log(direct()).is_contended = false;
    world.run_for_ms(30_000);
    assert_eq!(world.server.key_log(direct()).kinds()[..2], [CREATED, REQUESTED]);
    assert_quiet(&world);
}

#[test]
fn message_for_a_former_identity_is_not_said_to_wait() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 1, &to("alice"), "old");
    world.turn_off(0);
    let laptop = add(&mut world, "alice", "laptop");
    world.code(laptop);
    world.carry_out(laptop, EncryptionQuery::ResetIdentity);
    world.calm();
    assert_eq!(last_kind(&mut world, laptop, &to("bob")), (BodyKind::NO_KEY, 0));
}

#[test]
fn message_is_said_to_wait_only_while_the_device_asks_and_a_late_answer_still_counts() {
    let mut world = world_of(&["alice"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, 0, &target, "before");
    world.turn_off(0);
    let bob = add(&mut world, "bob", "phone");
    world.run_for_ms(3 * 3_600_000);
    assert_eq!(last_kind(&mut world, bob, &target), (BodyKind::ENCRYPTED, 1));
    world.run_for_ms(3_600_000);
    assert_eq!(last_kind(&mut world, bob, &target), (BodyKind::NO_KEY, 0));
    world.restart(0);
    world.calm();
    assert_eq!(read(&world, bob, group), ["before"]);
}

#[test]
fn message_that_waits_for_a_device_list_keeps_its_key_when_a_later_one_arrives() {
    let mut world = world_of(&["alice"]);
    let bob =
        world.add_encrypted("bob", "phone", EncryptionConfig { key_backup: false, ..Default::default() });
    world.calm();
    say(&mut world, 0, &to("bob"), "one");
    create_recovery_key(&mut world, 0, None);
    world.calm();
    let sends = world.server.sends.len();
    world.send(0, message("bob", "two"));
    world.run_until(|world| world.server.sends.len() > sends);
    // Bob's device asks for the entry with the recovery key.
    world.holds_decisions = 1;
    world.run_for_ms(KEY_WAIT_MS_MAX + 1_000);
    assert_eq!(read(&world, bob, direct()), ["one", "(waiting)"]);
    say(&mut world, 0, &to("bob"), "three");
    // A read of the key log holds up the next try of the waiting messages, but not the inbox.
    world.server.key_log(direct()).is_stalled = true;
    world.devices[bob].core.ask(EncryptionQuery::Conversation { with: to("alice") }).unwrap();
    world.drain();
    world.answer_held();
    world.drain();
    world.turn_off(0);
    world.server.key_log(direct()).is_stalled = false;
    world.run_for_ms(60_000);
    assert_eq!(read(&world, bob, direct()), ["one", "two", "three"]);
    assert_quiet(&world);
}
