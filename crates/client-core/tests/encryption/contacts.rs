//! Device lists of other users, safety numbers and new identities.

use bytes::Bytes;
use iris_client_core::{
    Alarm, ClientEvent, Contact, EncryptionConfig, EncryptionEvent, EncryptionFailure, EncryptionQuery,
    IdentityChanges, Trust,
};
use iris_e2ee::{DeviceKey, ListChange, Random, Signer};

use super::account::{add, alice_with, device, device_key, failure, list};
use crate::world::{World, user};

#[track_caller]
pub(crate) fn contact(world: &mut World, at: usize, name: &str) -> Contact {
    match world.ask(at, EncryptionQuery::Contact { user: user(name) }) {
        ClientEvent::Encryption(EncryptionEvent::Contact { contact, .. }) => contact,
        other => panic!("{other:?}"),
    }
}

pub(crate) fn compare(safety_number: &str) -> EncryptionQuery {
    EncryptionQuery::SetCompared {
        user: user("alice"),
        safety_number: safety_number.to_owned(),
        is_compared: true,
    }
}

fn has(world: &World, at: usize, event: &EncryptionEvent) -> bool {
    world.devices[at].encryption_events().any(|seen| seen == event)
}

#[test]
fn safety_number_is_the_same_for_both_and_survives_a_new_device() {
    let mut world = alice_with(&["phone"]);
    let bob = add(&mut world, "bob", "desk");
    let before = contact(&mut world, bob, "alice");
    assert_eq!(before.safety_number, contact(&mut world, 0, "bob").safety_number);
    assert_eq!(
        failure(&mut world, bob, EncryptionQuery::Contact { user: user("carol") }),
        EncryptionFailure::NoKeys
    );

    let laptop = add(&mut world, "alice", "laptop");
    world.approve(0, laptop);
    world.restart(bob);
    let devices = vec![device("phone"), device("laptop")];
    assert_eq!(contact(&mut world, bob, "alice"), Contact { devices, ..before });
    let (added, removed, trust) = (vec![device("laptop")], vec![], Trust::NotCompared);
    assert!(has(
        &world,
        bob,
        &EncryptionEvent::ContactDevicesChanged { user: user("alice"), added, removed, trust }
    ));
}

#[test]
fn new_identity_is_reported_and_blocks_as_the_settings_say() {
    for (identity_changes, blocks_sending) in
        [(IdentityChanges::Notice, false), (IdentityChanges::Confirm, true)]
    {
        let mut world = alice_with(&["phone"]);
        let bob =
            world.add_encrypted("bob", "desk", EncryptionConfig { identity_changes, ..Default::default() });
        let before = contact(&mut world, bob, "alice");
        world.carry_out(0, EncryptionQuery::ResetIdentity);
        assert_ne!(contact(&mut world, bob, "alice").safety_number, before.safety_number);
        assert!(has(&world, bob, &EncryptionEvent::IdentityChanged { user: user("alice"), blocks_sending }));
        world.restart(bob);
        assert_eq!(contact(&mut world, bob, "alice").trust, Trust::Changed { blocks_sending });
        assert_eq!(
            failure(&mut world, bob, compare(&before.safety_number)),
            EncryptionFailure::SafetyNumberChanged
        );
        world.carry_out(bob, EncryptionQuery::AcceptIdentity { user: user("alice") });
        assert_eq!(contact(&mut world, bob, "alice").trust, Trust::NotCompared);
    }
}

#[test]
fn comparison_reaches_later_devices_and_protects_their_first_contact() {
    let mut world = alice_with(&["phone"]);
    let desk = add(&mut world, "bob", "desk");
    let safety_number = contact(&mut world, desk, "alice").safety_number;
    world.carry_out(desk, compare(&safety_number));
    assert_eq!(contact(&mut world, desk, "alice").trust, Trust::Compared);
    world.calm();
    let value = &world.server.keys[&user("bob")].values[b"compared".as_slice()];
    assert!(!value.windows(5).any(|bytes| bytes == b"alice"));

    world.carry_out(0, EncryptionQuery::ResetIdentity);
    let tablet = add(&mut world, "bob", "tablet");
    world.approve(desk, tablet);
    for at in [desk, tablet] {
        assert_eq!(contact(&mut world, at, "alice").trust, Trust::Changed { blocks_sending: true });
    }
    world.carry_out(tablet, EncryptionQuery::AcceptIdentity { user: user("alice") });
    world.calm();
    assert_eq!(contact(&mut world, desk, "alice").trust, Trust::NotCompared);
}

#[test]
fn cut_or_forked_list_raises_an_alarm_and_does_not_replace_the_stored_one() {
    let mut world = alice_with(&["phone", "stolen"]);
    let (short, entries) = (list(&world, "alice"), world.server.keys[&user("alice")].entries.clone());
    world.carry_out(0, EncryptionQuery::RemoveDevice { device: device("stolen"), is_lost: true });
    world.turn_off(0);
    let bob = add(&mut world, "bob", "desk");
    let known = contact(&mut world, bob, "alice");

    world.change_keys("alice", |keys| keys.entries = entries);
    assert_eq!(
        (contact(&mut world, bob, "alice"), contact(&mut world, bob, "alice")),
        (known.clone(), known.clone())
    );
    assert_eq!(world.devices[bob].alarms(), [Alarm::DeviceListCut { user: user("alice") }]);

    let spy = DeviceKey::generate(user("alice"), device("spy"), &mut Random::from_seed(&[2; 32]));
    let by = device_key(&world, 1);
    let entry =
        short.next_entry(ListChange::Add(spy.credential()), Signer::Device(&by), world.server.now).unwrap();
    world.change_keys("alice", |keys| keys.entries.extend([entry.into(), Bytes::from_static(b"junk")]));
    assert_eq!(contact(&mut world, bob, "alice"), known);
    assert_eq!(world.devices[bob].alarms()[1..], [Alarm::DeviceListForked { user: user("alice") }]);
}

#[test]
fn invalid_entries_and_copies_of_a_former_identity_have_no_effect() {
    let mut world = alice_with(&["phone"]);
    let former = world.server.keys[&user("alice")].entries.clone();
    world.carry_out(0, EncryptionQuery::ResetIdentity);
    let bob = add(&mut world, "bob", "desk");
    let known = contact(&mut world, bob, "alice");
    world.change_keys("alice", |keys| {
        keys.entries.extend(former.iter().cloned().chain([Bytes::from_static(b"junk")]))
    });
    let laptop = add(&mut world, "alice", "laptop");
    world.approve(0, laptop);
    let known = Contact { devices: vec![device("phone"), device("laptop")], ..known };
    assert_eq!((contact(&mut world, bob, "alice"), world.devices[bob].alarms()), (known.clone(), vec![]));

    // Bob has never seen the former identity as the current one, and still does not go back to it.
    [0, laptop].into_iter().for_each(|at| world.turn_off(at));
    world.change_keys("alice", |keys| keys.entries = former);
    assert_eq!(contact(&mut world, bob, "alice"), known);
    assert_eq!(world.devices[bob].alarms(), [Alarm::DeviceListCut { user: user("alice") }]);
}
