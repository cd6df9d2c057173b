//! Thieves, hostile servers and bad luck against a user's device list and the secrets of the key backup.

use bytes::Bytes;
use iris_client_core::{Alarm, EncryptionQuery, EncryptionStatus, RecoveryKey, Trust};
use iris_e2ee::{DeviceKey, DeviceList, KeyBackup, ListChange, Random, Signer};
use iris_types::limits::FORMER_IDENTITIES_MAX;

use super::account::{
    add, add_without_secrets, alice_with, assert_in_order, create_recovery_key, device, device_key, list,
    secrets, stored,
};
use super::contacts::{compare, contact};
use super::removal::lose;
use crate::world::{World, user};

fn entries(world: &World) -> Vec<Bytes> {
    world.server.keys[&user("alice")].entries.clone()
}

fn set_entries(world: &mut World, entries: Vec<Bytes>) {
    world.change_keys("alice", |keys| keys.entries = entries);
}

/// Appends an entry to alice's list at the server, with the key of the device `by`.
fn append(world: &mut World, by: usize, change: ListChange) {
    let key = device_key(world, by);
    let entry = list(world, "alice").next_entry(change, Signer::Device(&key), world.server.now).unwrap();
    world.change_keys("alice", |keys| keys.entries.push(entry.into()));
}

/// Returns the first entry of an identity that somebody else has made for alice.
pub(crate) fn false_identity(world: &World, seed: usize) -> Bytes {
    let spy = DeviceKey::generate(user("alice"), device("spy"), &mut Random::from_seed(&[seed as u8; 32]));
    DeviceList::create(&spy, world.server.now).entries()[0].clone().into()
}

fn unknown_secrets() -> KeyBackup {
    KeyBackup::generate(user("alice"), &mut Random::from_seed(&[7; 32]))
}

/// Adds a device by the recovery key after all others are gone, and returns its secrets.
fn recover_alone(world: &mut World, key: RecoveryKey) -> KeyBackup {
    (0..world.devices.len()).for_each(|at| world.turn_off(at));
    world.change_keys("alice", |keys| keys.sessions.clear());
    let desk = add(world, "alice", "desk");
    world.carry_out(desk, EncryptionQuery::Recover { key });
    world.calm();
    assert_in_order(world, &[desk]);
    secrets(world, desk)
}

#[test]
fn answer_does_not_approve_a_device_in_the_list_that_a_removed_thief_has_continued() {
    let mut world = alice_with(&["phone", "stolen"]);
    let short = entries(&world);
    world.carry_out(0, lose("stolen"));
    world.turn_off(0);
    let whole = entries(&world);

    set_entries(&mut world, short.clone());
    let laptop = add(&mut world, "alice", "laptop");
    let code = world.code(laptop);
    world.turn_off(laptop);
    set_entries(&mut world, whole);
    world.restart(0);
    world.carry_out(0, EncryptionQuery::Approve { code });
    world.turn_off(0);

    set_entries(&mut world, short);
    let added = ListChange::Add(device_key(&world, laptop).credential());
    append(&mut world, 1, added);
    world.restart(laptop);
    world.calm();
    assert!(!world.devices[laptop].has_keys());
}

#[test]
fn device_that_a_thief_has_removed_keeps_the_secrets_for_a_reset() {
    let mut world = alice_with(&["phone", "stolen"]);
    let old = secrets(&world, 0);
    world.turn_off(1);
    append(&mut world, 1, ListChange::Remove { device: device("phone"), is_lost: true });
    world.calm();
    assert_eq!(*world.devices[0].status(), EncryptionStatus::Removed { is_identity_reset: false });
    world.carry_out(0, EncryptionQuery::ResetIdentity);
    world.calm();
    assert_in_order(&world, &[0]);
    assert!(secrets(&world, 0).includes(&old) && !old.includes(&secrets(&world, 0)));
}

#[test]
fn recovery_key_opens_the_history_if_the_last_device_was_lost_before_it_renewed_the_copy() {
    let mut world = alice_with(&["phone"]);
    let key = create_recovery_key(&mut world, 0, None);
    world.turn_off(0);
    append(&mut world, 0, unknown_secrets().list_change());
    assert!(recover_alone(&mut world, key).includes(&secrets(&world, 0)));
}

#[test]
fn device_without_the_secrets_does_not_destroy_the_recovery_keys_copy() {
    let mut world = alice_with(&["phone"]);
    let key = create_recovery_key(&mut world, 0, None);
    let laptop = add_without_secrets(&mut world);
    let (old, new) = (secrets(&world, 0), secrets(&world, laptop));
    assert!(!new.includes(&old));
    let recovered = recover_alone(&mut world, key);
    assert!(recovered.includes(&old) && recovered.includes(&new));
}

#[test]
fn copy_with_secrets_that_no_entry_has_named_is_not_taken() {
    let mut world = alice_with(&["phone"]);
    let key = create_recovery_key(&mut world, 0, None);
    let (mut fork, planted) = (list(&world, "alice"), unknown_secrets());
    let by = device_key(&world, 0);
    fork.append(&fork.next_entry(planted.list_change(), Signer::Device(&by), world.server.now).unwrap())
        .unwrap();
    let copy =
        planted.copy_for_recovery_key(&fork, &key.x_wing_key(), &mut Random::from_seed(&[3; 32])).unwrap();
    let value = [&(copy.len() as u32).to_be_bytes()[..], &copy].concat();
    world.change_keys("alice", |keys| drop(keys.values.insert("recovery/copy/1".into(), value.into())));
    assert!(!recover_alone(&mut world, key).includes(&planted));
}

#[test]
fn device_with_a_forked_list_leaves_the_shared_values_alone() {
    let mut world = alice_with(&["phone", "laptop", "tablet"]);
    let key = create_recovery_key(&mut world, 0, None);
    let short = entries(&world);
    world.turn_off(1);
    world.carry_out(0, lose("tablet"));
    world.turn_off(0);
    set_entries(&mut world, short);
    world.restart(1);
    world.carry_out(1, lose("tablet"));
    world.turn_off(1);
    world.restart(0);
    world.calm();
    assert_eq!(world.devices[0].alarms(), [Alarm::DeviceListForked { user: user("alice") }]);
    assert!(recover_alone(&mut world, key).includes(&secrets(&world, 1)));
}

#[test]
fn device_does_not_give_a_thiefs_identity_back_to_a_restored_server() {
    let mut world = alice_with(&["phone"]);
    let (before, thief) = (entries(&world), false_identity(&world, 1));
    world.change_keys("alice", |keys| keys.entries.push(thief));
    world.calm();
    set_entries(&mut world, before.clone());
    world.restart(0);
    world.calm();
    assert_eq!(entries(&world), before);
    world.carry_out(0, EncryptionQuery::ResetIdentity);
    world.calm();
    assert_in_order(&world, &[0]);
}

#[test]
fn server_cannot_put_a_former_identity_before_the_known_one() {
    let mut world = alice_with(&["phone"]);
    world.turn_off(0);
    let bob = add(&mut world, "bob", "desk");
    let known = contact(&mut world, bob, "alice");
    let invented = false_identity(&world, 1);
    world.change_keys("alice", |keys| keys.entries.insert(0, invented.clone()));
    assert_eq!(contact(&mut world, bob, "alice"), known);
    world.drain();
    let kept = stored(&world, bob, "u/list/alice").unwrap();
    assert!(!kept.windows(invented.len()).any(|bytes| bytes == &invented[..]));
}

#[test]
fn many_resets_do_not_bring_back_a_compared_identity_without_its_removals() {
    let mut world = alice_with(&["phone", "stolen"]);
    let short = entries(&world);
    world.carry_out(0, lose("stolen"));
    world.turn_off(0);
    let bob = add(&mut world, "bob", "desk");
    let safety_number = contact(&mut world, bob, "alice").safety_number;
    world.carry_out(bob, compare(&safety_number));
    let resets: Vec<_> = (0..=FORMER_IDENTITIES_MAX).map(|seed| false_identity(&world, seed)).collect();
    for more in [resets, short] {
        world.change_keys("alice", |keys| keys.entries.extend(more));
        assert_eq!(contact(&mut world, bob, "alice").trust, Trust::Changed { blocks_sending: true });
    }
}
