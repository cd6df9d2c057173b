//! The recovery key, and the identity reset for users without one.

use bytes::Bytes;
use iris_client_core::{
    ClientEvent, EncryptionEvent, EncryptionFailure, EncryptionQuery, EncryptionStatus, RecoveryKey,
};
use iris_e2ee::{DeviceKey, DeviceList, ListChange, Random, Signer};
use iris_protocol::Versions;

use super::account::{
    add, alice_at_each_store, alice_with, assert_in_order, create_recovery_key, device, device_key, failure,
    list, listed, secrets, stored, with_key,
};
use crate::world::{World, user};

fn recover(key: &RecoveryKey) -> EncryptionQuery {
    EncryptionQuery::Recover { key: key.clone() }
}

#[test]
fn recovery_key_approves_a_device_and_gives_it_the_key_backup_without_any_other() {
    let mut world = alice_with(&["phone"]);
    let (laptop, wrong) = (add(&mut world, "alice", "laptop"), RecoveryKey::from_bytes(&[9; 32]));
    assert_eq!(failure(&mut world, laptop, recover(&wrong)), EncryptionFailure::NoRecoveryKey);
    let key = create_recovery_key(&mut world, 0, None);
    world.drain();
    assert_eq!(*world.devices[0].status(), EncryptionStatus::Ready { has_recovery_key: true });
    assert_eq!(stored(&world, 0, "u/recovery key"), None);
    world.turn_off(0);

    assert_eq!(failure(&mut world, laptop, recover(&wrong)), EncryptionFailure::WrongRecoveryKey);
    world.carry_out(laptop, recover(&RecoveryKey::parse(&key.reveal()).unwrap()));
    assert!(world.devices[laptop].has_keys());
    world.calm();
    assert_in_order(&world, &[laptop]);
    assert!(secrets(&world, 0).includes(&secrets(&world, laptop)));
    let shown = format!("{:?} {:?} {:?}", world.devices[0].events, world.devices[laptop].core, recover(&key));
    assert!(!shown.contains(&key.reveal()[..9]));
}

#[test]
fn chosen_key_is_installed_and_approves_a_device_without_a_request_to_the_others() {
    let mut world = alice_with(&["phone"]);
    let [first, second] = [1, 2].map(|byte| RecoveryKey::from_bytes(&[byte; 32]));
    for (chosen, current) in [(&first, None), (&second, Some(first.clone()))] {
        let query = world.devices[0].core.install_recovery_key(chosen.clone(), current).unwrap();
        let expected = EncryptionEvent::RecoveryKey { query, key: chosen.clone() };
        assert_eq!(world.await_answer(0, query), ClientEvent::Encryption(expected));
    }
    world.drain();
    assert_eq!(stored(&world, 0, "u/recovery key"), None);

    let laptop = add(&mut world, "alice", "laptop");
    world.carry_out(laptop, recover(&second));
    world.calm();
    assert_in_order(&world, &[0, laptop]);
    let is_request =
        |event| matches!(event, &ClientEvent::Encryption(EncryptionEvent::ApprovalRequested { .. }));
    assert!(!world.devices[0].events.iter().any(is_request));
}

#[test]
fn only_the_recovery_key_replaces_itself_and_the_old_one_decrypts_nothing_new() {
    let mut world = alice_with(&["phone"]);
    let old = create_recovery_key(&mut world, 0, None);
    let create = |current| EncryptionQuery::CreateRecoveryKey { current };
    assert_eq!(failure(&mut world, 0, create(None)), EncryptionFailure::HasRecoveryKey);
    let wrong = Some(RecoveryKey::from_bytes(&[9; 32]));
    assert_eq!(failure(&mut world, 0, create(wrong)), EncryptionFailure::WrongRecoveryKey);
    let new = create_recovery_key(&mut world, 0, Some(old.clone()));
    assert_eq!(secrets(&world, 0).secret_count(), 2);
    world.turn_off(0);

    let laptop = add(&mut world, "alice", "laptop");
    assert_eq!(failure(&mut world, laptop, recover(&old)), EncryptionFailure::WrongRecoveryKey);
    world.carry_out(laptop, recover(&new));
    world.calm();
    assert_in_order(&world, &[laptop]);
}

#[test]
fn crash_at_any_store_leaves_no_recovery_key_that_the_user_has_not_got() {
    alice_at_each_store(&["phone"], |world, doom| {
        doom(world, 0);
        world.devices[0].core.ask(EncryptionQuery::CreateRecoveryKey { current: None }).unwrap();
        world.calm();
        world.devices[0].dies = None;
        let shown = world.devices[0].encryption_events().find_map(|event| match event {
            iris_client_core::EncryptionEvent::RecoveryKey { key, .. } => Some(key.clone()),
            _ => None,
        });
        let key = shown.unwrap_or_else(|| {
            assert_eq!(*world.devices[0].status(), EncryptionStatus::Ready { has_recovery_key: false });
            create_recovery_key(world, 0, None)
        });
        world.turn_off(0);
        let laptop = add(world, "alice", "laptop");
        world.carry_out(laptop, recover(&key));
        assert!(secrets(world, 0).includes(&secrets(world, laptop)));
    });
}

#[test]
fn recovery_key_is_not_used_on_a_list_in_which_the_server_has_only_named_it() {
    let mut world = World::new(Versions::ALL);
    let bot = world.add_encrypted("bot", "one", with_key(1));
    let spy = DeviceKey::generate(user("bot"), device("spy"), &mut Random::from_seed(&[2; 32]));
    let forged = DeviceList::create(&spy, world.server.now);
    let key = RecoveryKey::from_bytes(&[1; 32]);
    let named = forged.next_entry(key.list_change(), Signer::Device(&spy), world.server.now).unwrap();
    world.change_keys("bot", |keys| {
        keys.entries = [forged.entries()[0].clone(), named].map(Bytes::from).into()
    });
    assert_eq!(failure(&mut world, bot, recover(&key)), EncryptionFailure::WrongRecoveryKey);
    assert_eq!(listed(&world, "bot"), ["spy"]);
}

#[test]
fn bots_on_short_lived_machines_do_not_fill_the_device_list() {
    let mut world = World::new(Versions::ALL);
    world.server.page_items = 40;
    for number in 0..35 {
        let bot = world.add_encrypted("bot", &format!("machine-{number}"), with_key(1));
        world.run_until(|world| {
            world.devices[bot].status() == &EncryptionStatus::Ready { has_recovery_key: true }
        });
        world.drain();
        world.turn_off(bot);
        world.change_keys("bot", |keys| keys.sessions.clear());
    }
    assert_eq!(listed(&world, "bot").len(), 32);
    assert!(secrets(&world, 34).includes(&secrets(&world, 0)));
}

#[test]
fn identity_reset_removes_the_other_devices_until_their_user_brings_them_back() {
    let mut world = alice_with(&["phone"]);
    let (before, old_secrets) = (list(&world, "alice").identity(), secrets(&world, 0));
    let laptop = add(&mut world, "alice", "laptop");
    world.carry_out(laptop, EncryptionQuery::ResetIdentity);
    world.calm();
    assert_in_order(&world, &[laptop]);
    assert_ne!(list(&world, "alice").identity(), before);
    world.restart(0);
    world.calm();
    assert_eq!(*world.devices[0].status(), EncryptionStatus::Removed { is_identity_reset: true });
    assert!(
        world.devices[laptop]
            .encryption_events()
            .all(|event| { !matches!(event, iris_client_core::EncryptionEvent::ApprovalRequested { .. }) })
    );

    world.carry_out(0, EncryptionQuery::RequestApproval);
    world.approve(laptop, 0);
    world.calm();
    assert_in_order(&world, &[0, laptop]);
    assert!(!secrets(&world, laptop).includes(&old_secrets), "a new identity gets no old secrets");
}

#[test]
fn device_that_has_missed_its_approval_and_a_reset_can_be_approved_again() {
    let mut world = alice_with(&["phone"]);
    let laptop = add(&mut world, "alice", "laptop");
    let code = world.code(laptop);
    world.turn_off(laptop);
    world.carry_out(0, EncryptionQuery::Approve { code });
    world.carry_out(0, EncryptionQuery::ResetIdentity);
    world.restart(laptop);
    world.calm();
    assert_eq!(*world.devices[laptop].status(), EncryptionStatus::Removed { is_identity_reset: true });
    world.carry_out(laptop, EncryptionQuery::RequestApproval);
    world.approve(0, laptop);
    world.calm();
    assert_in_order(&world, &[0, laptop]);
}

#[test]
fn user_takes_the_account_back_from_a_thief_and_keeps_the_key_backup() {
    let mut world = alice_with(&["phone"]);
    let old_secrets = secrets(&world, 0);
    let thief = add(&mut world, "alice", "thief");
    world.carry_out(thief, EncryptionQuery::ResetIdentity);
    world.calm();
    world.carry_out(0, EncryptionQuery::ResetIdentity);
    world.calm();
    assert_in_order(&world, &[0]);
    assert!(secrets(&world, 0).includes(&old_secrets) && !secrets(&world, thief).includes(&old_secrets));
    assert_eq!(listed(&world, "alice"), ["phone"]);
}

#[test]
fn identity_reset_survives_a_crash_at_each_store() {
    alice_at_each_store(&["phone"], |world, doom| {
        let old_secrets = secrets(world, 0);
        doom(world, 0);
        world.devices[0].core.ask(EncryptionQuery::ResetIdentity).unwrap();
        world.calm();
        assert_in_order(world, &[0]);
        assert!(secrets(world, 0).includes(&old_secrets));
    });
}

#[test]
fn device_does_not_follow_into_an_identity_that_has_copied_its_credential() {
    let mut world = alice_with(&["phone"]);
    let old_secrets = secrets(&world, 0);
    let spy = DeviceKey::generate(user("alice"), device("spy"), &mut Random::from_seed(&[2; 32]));
    let mut forged = DeviceList::create(&spy, world.server.now);
    let added = ListChange::Add(device_key(&world, 0).credential());
    forged.append(&forged.next_entry(added, Signer::Device(&spy), world.server.now).unwrap()).unwrap();
    world.change_keys("alice", |keys| keys.entries.extend(forged.entries().iter().cloned().map(Bytes::from)));
    world.calm();
    assert_eq!(*world.devices[0].status(), EncryptionStatus::Removed { is_identity_reset: true });
    assert_eq!(list(&world, "alice").entries(), forged.entries());
    assert!(secrets(&world, 0).includes(&old_secrets));
}

#[test]
fn configured_key_gives_a_device_the_secrets_only_once_it_is_listed() {
    let mut world = World::new(Versions::ALL);
    world.add_encrypted("bot", "first", with_key(1));
    world.calm();
    let second = world.add_encrypted("bot", "second", with_key(1));
    world.run_until(|world| listed(world, "bot").len() == 2);
    assert_eq!(stored(&world, second, "u/backup"), None);
    world.calm();
    assert_in_order(&world, &[0, second]);
}
