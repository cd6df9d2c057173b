//! Restored servers, restored databases, and values that a thief of the token has overwritten.

use bytes::Bytes;
use iris_client_core::{Alarm, EncryptionFailure, EncryptionQuery, EncryptionStatus};
use iris_e2ee::{DeviceKey, ListChange, Random, Signer};
use iris_types::limits::SHARED_VALUES_MAX;

use super::account::{
    add, add_without_secrets, alice_at_each_store, alice_with, assert_in_order, create_recovery_key, device,
    device_key, failure, list, listed, secrets,
};
use crate::world::{World, user};

/// Lets the device receive and acknowledge an entry, so that earlier copies of its database are behind the server.
fn move_cursor(world: &mut World) {
    world.change_keys("alice", |_| {});
    world.calm();
}

#[test]
fn overwritten_values_are_repaired_even_if_junk_takes_all_the_room() {
    let mut world = alice_with(&["phone", "laptop"]);
    let key = create_recovery_key(&mut world, 0, None);
    world.calm();
    world.turn_off(0);
    world.server.page_items = 40;
    world.change_keys("alice", |keys| {
        keys.values.values_mut().for_each(|value| *value = Bytes::from(value[..value.len() - 1].to_vec()));
        keys.values.remove(b"recovery/copy".as_slice());
        let junk = (keys.values.len()..SHARED_VALUES_MAX).map(|number| Bytes::from(format!("junk {number}")));
        keys.values.extend(junk.map(|name| (name.clone(), name)));
    });
    world.calm();
    world.turn_off(1);
    let desk = add(&mut world, "alice", "desk");
    world.carry_out(desk, EncryptionQuery::Recover { key });
    world.calm();
    assert_in_order(&world, &[desk]);
    assert_eq!(secrets(&world, desk).secret_count(), 1);
}

#[test]
fn device_that_never_gets_the_secrets_makes_its_own_and_both_are_merged_later() {
    let mut world = alice_with(&["phone"]);
    let laptop = add_without_secrets(&mut world);
    assert_in_order(&world, &[laptop]);
    let (old, new) = (secrets(&world, 0), secrets(&world, laptop));
    assert!(!new.includes(&old));

    world.restart(0);
    world.calm();
    assert_in_order(&world, &[0, laptop]);
    assert!(secrets(&world, laptop).includes(&old) && secrets(&world, 0).includes(&new));
}

#[test]
fn restored_database_gets_a_new_key_even_with_a_crash_at_each_store() {
    alice_at_each_store(&["phone"], |world, doom| {
        let (copy, old) = (world.devices[0].database.clone(), device_key(world, 0));
        move_cursor(world);
        world.devices[0].database = copy;
        world.restart(0);
        doom(world, 0);
        world.calm();
        assert_in_order(world, &[0]);
        let list = list(world, "alice");
        assert!(!list.has(old.member()));
        assert_eq!(list.changes().filter(|(change, _)| matches!(change, ListChange::Renew(_))).count(), 1);
    });
}

#[test]
fn original_of_a_copied_database_finds_its_key_replaced() {
    let mut world = alice_with(&["phone"]);
    let copy = world.devices[0].database.clone();
    move_cursor(&mut world);
    world.turn_off(0);
    let other = add(&mut world, "alice", "phone");
    world.devices[other].database = copy;
    world.restart(other);
    world.calm();
    world.turn_off(other);
    world.restart(0);
    world.calm();
    assert_eq!(*world.devices[0].status(), EncryptionStatus::Removed { is_identity_reset: false });
    world.turn_off(0);
    world.restart(other);
    world.calm();
    assert_in_order(&world, &[other]);
}

#[test]
fn restored_server_gets_entries_values_and_prekeys_again_and_no_device_is_removed() {
    for has_list in [false, true] {
        let mut world = alice_with(if has_list { &["phone"] } else { &[] });
        let mut backup = world.server.clone();
        backup.keys_of(&user("alice"));
        if !has_list {
            add(&mut world, "alice", "phone");
            world.calm();
        }
        let laptop = add(&mut world, "alice", "laptop");
        world.approve(0, laptop);
        let key = create_recovery_key(&mut world, 0, None);
        world.calm();
        let entries = list(&world, "alice").entries().to_vec();

        world.turn_off(laptop);
        world.restore_server(backup);
        world.run_for_ms(120_000);
        assert_eq!(list(&world, "alice").entries(), entries);
        world.restart(laptop);
        world.calm();
        assert_in_order(&world, &[0, laptop]);
        assert_eq!(list(&world, "alice").entries(), entries);
        [0, laptop].into_iter().for_each(|at| world.turn_off(at));
        let desk = add(&mut world, "alice", "desk");
        world.carry_out(desk, EncryptionQuery::Recover { key });
        assert!(secrets(&world, desk).includes(&secrets(&world, 0)));
    }
}

#[test]
fn server_that_keeps_dropping_own_entries_raises_one_alarm_and_no_flood() {
    let mut world = alice_with(&["phone", "laptop"]);
    world.turn_off(1);
    let before = world.server.keys[&user("alice")].requests;
    world.change_keys("alice", |keys| {
        keys.entries.pop();
        keys.drops_entries = true;
    });
    world.run_for_ms(60_000);
    assert_eq!(world.devices[0].alarms(), [Alarm::DeviceListCut { user: user("alice") }]);
    assert!(world.devices[0].has_keys() && world.server.keys[&user("alice")].requests < before + 20);
}

#[test]
fn server_that_drops_every_new_entry_slows_the_device_down() {
    let mut world = alice_with(&[]);
    add(&mut world, "alice", "phone");
    world.change_keys("alice", |keys| keys.drops_entries = true);
    world.run_for_ms(60_000);
    assert_eq!(*world.devices[0].status(), EncryptionStatus::SettingUp);
    assert!(world.server.keys[&user("alice")].requests < 150);
}

#[test]
fn forked_own_list_raises_an_alarm_and_only_a_reset_changes_it() {
    let mut world = alice_with(&["phone", "stolen"]);
    let (short, mut entries) = (list(&world, "alice"), world.server.keys[&user("alice")].entries.clone());
    world.carry_out(0, EncryptionQuery::RemoveDevice { device: device("stolen"), is_lost: true });
    let spy = DeviceKey::generate(user("alice"), device("spy"), &mut Random::from_seed(&[2; 32]));
    let by = device_key(&world, 1);
    entries.push(
        short
            .next_entry(ListChange::Add(spy.credential()), Signer::Device(&by), world.server.now)
            .unwrap()
            .into(),
    );
    world.change_keys("alice", |keys| keys.entries = entries);
    let create = EncryptionQuery::CreateRecoveryKey { current: None };
    assert_eq!(failure(&mut world, 0, create), EncryptionFailure::DeviceListUnusable);
    assert_eq!(world.devices[0].alarms(), [Alarm::DeviceListForked { user: user("alice") }]);
    world.carry_out(0, EncryptionQuery::ResetIdentity);
    assert_eq!(listed(&world, "alice"), ["phone"]);
}
