//! Further devices, which a device in the list approves by their codes.

use bytes::Bytes;
use iris_client_core::{
    ClientEvent, DeviceState, EncryptionEvent, EncryptionFailure, EncryptionQuery, EncryptionStatus,
    MemoryDatabase,
};
use iris_e2ee::{DeviceKey, DeviceList, ListChange, Random, Signer};
use iris_types::limits::APPROVER_WAIT_MS;

use super::account::{
    add, alice_at_each_store, alice_with, assert_in_order, device, device_key, failure, list, listed, secrets,
};
use crate::world::{World, user};

fn states(world: &mut World, at: usize) -> Vec<(String, DeviceState)> {
    match world.ask(at, EncryptionQuery::Devices) {
        ClientEvent::Encryption(EncryptionEvent::Devices { items, .. }) => {
            items.into_iter().map(|item| (item.device.to_string(), item.state)).collect()
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn new_device_waits_without_its_inbox_until_its_code_is_typed() {
    let mut world = alice_with(&["phone"]);
    let (laptop, _) = (add(&mut world, "alice", "laptop"), world.add("alice", "script"));
    let code = world.code(laptop);
    world.calm();
    let approvers = vec![device("phone")];
    let waiting =
        EncryptionStatus::WaitingForApproval { code: code.clone(), approvers, has_recovery_key: false };
    assert_eq!(*world.devices[laptop].status(), waiting);
    assert!(!world.devices[laptop].events.contains(&ClientEvent::Synced));
    let asked = EncryptionEvent::ApprovalRequested { device: device("laptop") };
    assert_eq!(world.devices[0].encryption_events().filter(|event| **event == asked).count(), 1);
    let expected = [
        ("laptop", DeviceState::AsksForApproval),
        ("phone", DeviceState::Approved),
        ("script", DeviceState::WithoutKeys),
    ];
    assert_eq!(states(&mut world, 0), expected.map(|(name, state)| (name.to_owned(), state)));

    let approve = |code: &str| EncryptionQuery::Approve { code: code.to_owned() };
    assert_eq!(failure(&mut world, 0, approve("0000-0000-0000")), EncryptionFailure::WrongCode);
    assert_eq!(failure(&mut world, laptop, approve(&code)), EncryptionFailure::NotApproved);
    world.carry_out(0, approve(&code.to_lowercase()));
    // The answer means that the server has all that the new device needs.
    world.turn_off(0);
    world.calm();
    assert_in_order(&world, &[laptop]);
    assert!(secrets(&world, 0).includes(&secrets(&world, laptop)));
    assert!(world.devices[laptop].events.contains(&ClientEvent::Synced));
}

#[test]
fn code_does_not_approve_a_key_that_the_server_has_swapped() {
    let mut world = alice_with(&["phone"]);
    let laptop = add(&mut world, "alice", "laptop");
    let code = world.code(laptop);
    world.turn_off(laptop);
    let impostor = add(&mut world, "alice", "laptop");
    assert_ne!(world.code(impostor), code);
    assert_eq!(failure(&mut world, 0, EncryptionQuery::Approve { code }), EncryptionFailure::WrongCode);
    assert_eq!(listed(&world, "alice"), ["phone"]);
}

#[test]
fn refused_device_is_revoked_and_leaves_nothing_behind() {
    let mut world = alice_with(&["phone"]);
    let thief = add(&mut world, "alice", "thief");
    world.code(thief);
    let refuse = |name| EncryptionQuery::Refuse { device: device(name) };
    assert_eq!(failure(&mut world, 0, refuse("phone")), EncryptionFailure::NoSuchDevice);
    world.carry_out(0, refuse("thief"));
    world.calm();
    assert!(world.devices[thief].core.is_stopped());
    let names: Vec<&Bytes> = world.server.keys[&user("alice")].values.keys().collect();
    assert_eq!(names, ["copy/phone", "device/phone", "user/key"]);
}

#[test]
fn approval_survives_a_crash_of_either_device_at_each_store() {
    for victim in [0, 1] {
        alice_at_each_store(&["phone"], |world, doom| {
            let laptop = add(world, "alice", "laptop");
            doom(world, victim);
            // The user types the code again if nothing happens.
            for _ in 0..2 {
                if !world.devices[laptop].has_keys() {
                    let code = world.code(laptop);
                    world.devices[0].core.ask(EncryptionQuery::Approve { code }).unwrap();
                    world.run_for_ms(3_000);
                }
            }
            assert_in_order(world, &[0, laptop]);
            assert_eq!(secrets(world, laptop).secret_count(), 1);
        });
    }
}

#[test]
fn device_whose_storage_was_deleted_needs_approval_and_replaces_its_old_key() {
    let mut world = alice_with(&["phone", "browser"]);
    let old = device_key(&world, 1);
    world.devices[1].database = MemoryDatabase::default();
    world.restart(1);
    world.code(1);
    assert_eq!(states(&mut world, 0)[0], ("browser".to_owned(), DeviceState::AsksForApproval));
    world.approve(0, 1);
    // A new connection before the first sync is not taken for a restored database.
    world.restart(1);
    world.calm();
    assert_in_order(&world, &[0, 1]);
    let list = super::account::list(&world, "alice");
    assert!(!list.has(old.member()));
    let renewals = list.changes().filter(|(change, _)| matches!(change, ListChange::Renew(_)));
    assert_eq!(renewals.count(), 1);
}

#[test]
fn server_cannot_approve_a_device_in_a_list_of_its_own() {
    let mut world = alice_with(&[]);
    let phone = add(&mut world, "alice", "phone");
    let spy = DeviceKey::generate(user("alice"), device("spy"), &mut Random::from_seed(&[2; 32]));
    let forged = DeviceList::create(&spy, world.server.now);
    world.change_keys("alice", |keys| keys.entries.push(forged.entries()[0].clone().into()));
    let code = world.code(phone);
    let credential = device_key(&world, phone).credential();
    let request = world.server.keys[&user("alice")].values[b"device/phone".as_slice()]
        .slice(4 + credential.encode().len()..);
    let added =
        forged.next_entry(ListChange::Add(credential), Signer::Device(&spy), world.server.now).unwrap();
    world.change_keys("alice", |keys| {
        keys.entries.push(added.into());
        keys.values.insert(Bytes::from_static(b"answer/phone"), request.slice(..32));
    });
    world.calm();
    assert!(!world.devices[phone].has_keys());
    let query = EncryptionQuery::Approve { code: code.clone() };
    assert!(
        !format!("{:?} {:?} {query:?}", world.devices[phone].events, world.devices[phone].core)
            .contains(&code)
    );

    world.carry_out(phone, EncryptionQuery::ResetIdentity);
    assert_eq!(listed(&world, "alice"), ["phone"]);
}

#[test]
fn overwritten_answer_is_made_up_for_by_the_code_or_the_recovery_key() {
    for has_key in [false, true] {
        let mut world = alice_with(&["phone"]);
        let key = super::account::create_recovery_key(&mut world, 0, None);
        let laptop = add(&mut world, "alice", "laptop");
        let code = world.code(laptop);
        world.turn_off(laptop);
        world.carry_out(0, EncryptionQuery::Approve { code });
        world.change_keys("alice", |keys| assert!(keys.values.remove(b"answer/laptop".as_slice()).is_some()));
        world.restart(laptop);
        world.calm();
        assert!(!world.devices[laptop].has_keys());
        if has_key {
            world.carry_out(laptop, EncryptionQuery::Recover { key });
        } else {
            world.approve(0, laptop);
        }
        world.calm();
        assert_in_order(&world, &[0, laptop]);
    }
}

#[test]
fn approved_device_is_not_ready_while_its_approver_may_still_bring_the_secrets() {
    for comes_back in [true, false] {
        let mut world = alice_with(&["phone"]);
        let laptop = add(&mut world, "alice", "laptop");
        let code = world.code(laptop);
        world.devices[0].core.ask(EncryptionQuery::Approve { code }).unwrap();
        world.run_until(|world| list(world, "alice").device(&device("laptop")).is_some());
        world.turn_off(0);
        world.run_for_ms(APPROVER_WAIT_MS / 2);
        assert!(!world.devices[laptop].has_keys());
        if comes_back {
            world.restart(0);
            world.run_until(|world| world.devices[laptop].has_keys());
            assert!(secrets(&world, laptop).includes(&secrets(&world, 0)));
        } else {
            world.run_for_ms(APPROVER_WAIT_MS);
            assert!(world.devices[laptop].has_keys());
        }
    }
}
