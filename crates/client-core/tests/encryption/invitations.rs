//! Invitation keys: their way into the key backup and the device list.

use bytes::Bytes;
use iris_client_core::{EncryptionConfig, InvitationSecret};
use iris_e2ee::KeyBackup;
use iris_protocol::Versions;
use iris_types::keys::HELD_SECRET_VALUE;
use iris_types::limits::KEY_BACKUP_SECRETS_MAX;

use super::account::{add, alice_with, assert_in_order, at_each_store, list, secrets, stored, with_key};
use crate::world::{World, user};

fn secret(byte: u8) -> InvitationSecret {
    InvitationSecret::from_bytes(&[byte; 32])
}

fn id(secret: &InvitationSecret) -> Option<[u8; 32]> {
    Some(secret.invitation(false).id())
}

/// Adds a device of `name` that has the secret of a link.
fn add_invited(world: &mut World, name: &str, config: EncryptionConfig, secret: &InvitationSecret) -> usize {
    let at = world.add_encrypted(name, "invited", config);
    world.devices[at].invitation = Some(secret.clone());
    world.restart(at);
    at
}

fn hold(world: &mut World, secret: &InvitationSecret) {
    let values = &mut world.server.keys_of(&user("alice")).values;
    values.insert(HELD_SECRET_VALUE.into(), Bytes::copy_from_slice(secret.bytes()));
}

fn is_held(world: &World, name: &str) -> bool {
    world.server.keys[&user(name)].values.contains_key(HELD_SECRET_VALUE.as_bytes())
}

/// Checks that the device has the secret, and that the secret does not open what the device encrypts.
#[track_caller]
fn assert_only_decrypts(world: &World, at: usize, secret: &InvitationSecret) {
    let backup = secrets(world, at);
    let alone = KeyBackup::from_invitation(user("alice"), secret);
    assert!(backup.includes(&alone), "the secret is missing");
    let value = backup.encrypt_value(b"", b"text", &mut iris_e2ee::Random::from_seed(&[1; 32]));
    assert!(alone.decrypt_value(b"", &value).is_none(), "the secret is still in use");
}

#[test]
fn secret_of_the_link_is_named_first_and_reaches_a_device_that_has_only_the_recovery_key() {
    let mut world = World::new(Versions::ALL);
    let phone = add_invited(&mut world, "alice", with_key(1), &secret(7));
    world.calm();
    assert_eq!(list(&world, "alice").first_key_backup(), id(&secret(7)));
    assert!(stored(&world, phone, "u/invitation").is_none());
    let entries = list(&world, "alice").newest();
    world.restart(phone);
    world.calm();
    assert_eq!(list(&world, "alice").newest(), entries, "giving the secret again changes nothing");
    world.turn_off(phone);

    let laptop = world.add_encrypted("alice", "laptop", with_key(1));
    world.calm();
    assert_in_order(&world, &[laptop]);
    assert_only_decrypts(&world, laptop, &secret(7));
}

#[test]
fn crash_at_any_store_loses_neither_the_secret_of_a_link_nor_a_held_one() {
    at_each_store(|doom| {
        let mut world = World::new(Versions::ALL);
        hold(&mut world, &secret(8));
        let phone = add_invited(&mut world, "alice", EncryptionConfig::default(), &secret(7));
        doom(&mut world, phone);
        world.run_until(|world| world.devices[phone].has_keys());
        world.devices[phone].invitation = None;
        world.calm();
        assert_eq!(
            list(&world, "alice").first_key_backup(),
            id(&secret(7)),
            "the server's key is not confirmed"
        );
        assert_only_decrypts(&world, phone, &secret(7));
        assert_only_decrypts(&world, phone, &secret(8));
        assert!(secrets(&world, phone).is_current(&list(&world, "alice")) && !is_held(&world, "alice"));
        world.devices[phone].deaths
    });
}

#[test]
fn held_secret_is_named_and_deleted_only_after_the_recovery_key_has_its_copy() {
    let mut world = World::new(Versions::ALL);
    hold(&mut world, &secret(8));
    let phone = world.add_encrypted("alice", "phone", with_key(1));
    world.run_until(|world| !is_held(world, "alice"));
    world.turn_off(phone);
    assert_eq!(list(&world, "alice").first_key_backup(), id(&secret(8)));

    let laptop = world.add_encrypted("alice", "laptop", with_key(1));
    world.calm();
    assert_only_decrypts(&world, laptop, &secret(8));
}

#[test]
fn secret_that_comes_late_is_taken_but_not_named() {
    let mut world = alice_with(&["phone"]);
    let first = list(&world, "alice").first_key_backup();
    let invited = add_invited(&mut world, "alice", EncryptionConfig::default(), &secret(7));
    world.approve(0, invited);
    world.calm();
    assert_in_order(&world, &[0, invited]);
    assert_only_decrypts(&world, 0, &secret(7));
    assert_eq!(list(&world, "alice").first_key_backup(), first);
}

#[test]
fn server_that_offers_one_secret_after_the_other_leaves_room_in_the_key_backup() {
    let mut world = World::new(Versions::ALL);
    let phone = add(&mut world, "alice", "phone");
    world.calm();
    for number in 0..KEY_BACKUP_SECRETS_MAX as u16 / 16 {
        let mut bytes = [0; 32];
        bytes[..2].copy_from_slice(&number.to_be_bytes());
        hold(&mut world, &InvitationSecret::from_bytes(&bytes));
        world.change_keys("alice", |_| ());
        world.drain();
    }
    assert!(is_held(&world, "alice"));
    assert!(secrets(&world, phone).secret_count() <= KEY_BACKUP_SECRETS_MAX / 32 + 1);
}
