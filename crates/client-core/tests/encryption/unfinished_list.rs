//! A first device that ends before its configured recovery key has signed the device list.

use bytes::Bytes;
use iris_client_core::{EncryptionConfig, EncryptionQuery, EncryptionStatus, RecoveryKey};
use iris_e2ee::{DeviceKey, DeviceList, Endorsement, Random};
use iris_protocol::Versions;
use iris_types::limits::SHARED_VALUES_MAX;

use super::account::{add, assert_in_order, device, device_key, list, listed, secrets, with_key};
use crate::world::{World, user};

fn key(byte: u8) -> RecoveryKey {
    RecoveryKey::from_bytes(&[byte; 32])
}

fn entries(world: &World) -> usize {
    world.server.keys.get(&user("bot")).map_or(0, |keys| keys.entries.len())
}

fn endorsement(world: &World) -> Option<Bytes> {
    world.server.keys.get(&user("bot"))?.values.get(b"endorsement/one".as_slice()).cloned()
}

/// Returns a world in which the first device was turned off as soon as `is_due` held.
fn interrupted(is_due: impl Fn(&World) -> bool) -> World {
    let mut world = World::new(Versions::ALL);
    world.add_encrypted("bot", "one", with_key(1));
    while !is_due(&world) {
        assert!(world.step(), "the device has nothing more to write");
    }
    world.turn_off(0);
    world
}

/// Lets the server begin a list with a device of its own. `value` returns that device's endorsement.
fn begin_other_list(world: &mut World, value: impl FnOnce(Endorsement) -> Vec<u8>) {
    let spy = DeviceKey::generate(user("bot"), device("spy"), &mut Random::from_seed(&[2; 32]));
    let first = DeviceList::create(&spy, world.server.now).entries()[0].clone();
    let endorsement = Endorsement::new(&spy, &key(1), world.server.now).unwrap();
    world.change_keys("bot", |keys| {
        keys.entries.extend([first, endorsement.entry().to_vec()].map(Bytes::from));
        keys.values.insert("endorsement/spy".into(), value(endorsement).into());
    });
}

#[test]
fn later_device_approves_itself_whichever_write_of_the_first_was_its_last() {
    for writes in 1.. {
        println!("after {writes} writes");
        let values = |world: &World| world.server.keys.get(&user("bot")).map_or(0, |keys| keys.values.len());
        let mut world = interrupted(|world| entries(world) + values(world) >= writes);
        let is_finished = entries(&world) > 0 && list(&world, "bot").user_key_entry().is_some();
        let later = world.add_encrypted("bot", "two", with_key(1));
        world.run_for_ms(20_000);
        assert_in_order(&world, &[later]);
        assert_eq!(*world.devices[later].status(), EncryptionStatus::Ready { has_recovery_key: true });

        world.restart(0);
        world.run_for_ms(20_000);
        assert_in_order(&world, &[0, later]);
        assert_eq!(list(&world, "bot").entries().len(), entries(&world), "there was only one identity");
        if is_finished {
            break;
        }
    }
}

#[test]
fn first_device_that_starts_again_without_the_key_leaves_its_secrets_to_that_key() {
    let mut world = interrupted(|world| entries(world) == 1);
    world.devices[0].encryption = Some(EncryptionConfig::default());
    world.restart(0);
    world.calm();
    world.turn_off(0);
    let later = add(&mut world, "bot", "two");
    world.carry_out(later, EncryptionQuery::Recover { key: key(1) });
    world.calm();
    assert_in_order(&world, &[later]);
    assert!(secrets(&world, later).includes(&secrets(&world, 0)));
}

#[test]
fn slower_first_device_gives_up_the_key_of_its_endorsed_list() {
    let mut world = interrupted(|world| endorsement(world).is_some());
    let first_key = device_key(&world, 0).member().key;
    let faster = world.add_encrypted("bot", "two", with_key(1));
    world.calm();
    world.change_keys("bot", |keys| drop(keys.values.remove(b"endorsement/one".as_slice())));
    world.restart(0);
    world.run_for_ms(20_000);
    assert_in_order(&world, &[0, faster]);
    assert_ne!(device_key(&world, 0).member().key, first_key);
}

#[test]
fn device_begins_the_endorsed_list_although_the_server_hides_the_endorsement() {
    for config in [with_key(1), with_key(2), EncryptionConfig::default()] {
        let mut world = interrupted(|world| endorsement(world).is_some());
        let hidden = Endorsement::decode(&endorsement(&world).unwrap()).unwrap();
        world.change_keys("bot", |keys| drop(keys.values.remove(b"endorsement/one".as_slice())));
        world.run_for_ms(20_000);
        world.devices[0].encryption = Some(config);
        world.restart(0);
        while entries(&world) == 0 {
            assert!(world.step(), "the device begins no list");
        }
        assert!(hidden.fits(&list(&world, "bot")));
    }
}

#[test]
fn another_key_does_not_finish_the_list() {
    let mut world = interrupted(|world| entries(world) == 1);
    let later = world.add_encrypted("bot", "two", with_key(2));
    world.calm();
    assert!(matches!(world.devices[later].status(), EncryptionStatus::WaitingForApproval { .. }));
    assert_eq!(entries(&world), 1);
}

#[test]
fn endorsement_of_the_true_list_does_not_serve_a_false_one() {
    let world = interrupted(|world| entries(world) == 1);
    let true_one = &world.server.keys[&user("bot")].values[b"endorsement/one".as_slice()];
    for copied in [true_one.len(), 64] {
        let mut world = World::new(Versions::ALL);
        let later = world.add_encrypted("bot", "two", with_key(1));
        // The server copies all of it, or only the signature.
        begin_other_list(&mut world, |own| {
            let from = true_one.len() - copied;
            [&own.encode()[..from], &true_one[from..]].concat()
        });
        world.calm();
        assert!(matches!(world.devices[later].status(), EncryptionStatus::WaitingForApproval { .. }));
        assert_eq!(listed(&world, "bot"), ["spy"]);
    }
}

#[test]
fn endorsement_leads_no_device_into_a_second_identity() {
    let mut world = World::new(Versions::ALL);
    let bot = world.add_encrypted("bot", "one", with_key(1));
    world.calm();
    begin_other_list(&mut world, |endorsement| endorsement.encode());
    world.calm();
    assert_eq!(*world.devices[bot].status(), EncryptionStatus::Removed { is_identity_reset: true });
    assert_eq!(listed(&world, "bot"), ["spy"]);
}

#[test]
fn list_begins_although_junk_leaves_no_room_for_its_endorsement() {
    let mut world = World::new(Versions::ALL);
    let bot = world.add_encrypted("bot", "one", with_key(1));
    let junk = (0..SHARED_VALUES_MAX).map(|number| (Bytes::from(format!("junk/{number}")), Bytes::from("x")));
    world.change_keys("bot", |keys| keys.values.extend(junk));
    world.calm();
    assert_in_order(&world, &[bot]);
}
