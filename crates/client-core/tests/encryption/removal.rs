//! Devices that leave the device list.

use iris_client_core::{ClientEvent, EncryptionFailure, EncryptionQuery, EncryptionStatus};
use iris_protocol::Versions;
use iris_types::ErrorCode;
use iris_types::keys::RevocationCause;
use iris_types::request::{Request, RevokeDevice};

use super::account::{
    add, alice_at_each_store, alice_with, assert_in_order, create_recovery_key, device, failure, list,
    listed, removals, secrets, stored, with_key,
};
use crate::world::World;

pub(crate) fn lose(name: &str) -> EncryptionQuery {
    EncryptionQuery::RemoveDevice { device: device(name), is_lost: true }
}

fn revoke(name: &str) -> Request {
    Request::RevokeDevice(RevokeDevice { device: device(name) })
}

#[test]
fn lost_device_is_revoked_and_all_others_get_a_new_secret_even_while_they_are_off() {
    let mut world = alice_with(&["phone", "laptop", "tablet"]);
    let key = create_recovery_key(&mut world, 0, None);
    world.turn_off(1);
    world.carry_out(0, lose("tablet"));
    world.turn_off(0);
    assert_eq!(removals(&world), [("tablet".to_owned(), true)]);
    assert!(world.devices[2].core.is_stopped());
    assert!(!secrets(&world, 2).is_current(&list(&world, "alice")));

    let desk = add(&mut world, "alice", "desk");
    world.carry_out(desk, EncryptionQuery::Recover { key });
    world.turn_off(desk);
    world.restart(1);
    world.calm();
    assert_in_order(&world, &[1]);
    for at in [1, desk] {
        assert!(
            secrets(&world, at).includes(&secrets(&world, 2))
                && secrets(&world, 0).includes(&secrets(&world, at))
        );
    }
}

#[test]
fn removal_as_lost_survives_a_crash_at_each_store() {
    alice_at_each_store(&["phone", "laptop", "tablet"], |world, doom| {
        doom(world, 0);
        world.devices[0].core.ask(lose("tablet")).unwrap();
        world.run_for_ms(90_000);
        assert_in_order(world, &[0, 1]);
        // Either nothing has happened, or all of it.
        let is_revoked = world.devices[2].core.is_stopped();
        assert_eq!(removals(world), Vec::from_iter(is_revoked.then(|| ("tablet".to_owned(), true))));
        assert_eq!(secrets(world, 1).secret_count(), 1 + usize::from(is_revoked));
    });
}

#[test]
fn device_that_is_removed_during_its_removal_of_a_lost_one_says_so_and_completes_it_when_it_is_back() {
    let mut world = alice_with(&["phone", "laptop", "tablet"]);
    let key = create_recovery_key(&mut world, 0, None);
    world.calm();
    world.turn_off(1);
    world.change_keys("alice", |keys| assert!(keys.sessions.remove(&device("laptop"))));
    world.run_for_ms(70_000);
    world.turn_off(0);
    world.restart(1);
    assert_eq!(failure(&mut world, 1, lose("tablet")), EncryptionFailure::NotApproved);
    assert_eq!(listed(&world, "alice"), ["phone", "tablet"]);

    world.restart(1);
    world.carry_out(1, EncryptionQuery::Recover { key });
    world.calm();
    assert!(world.devices[2].core.is_stopped());
    assert_eq!(removals(&world), [("laptop".to_owned(), false), ("tablet".to_owned(), true)]);
    assert_in_order(&world, &[1]);
}

#[test]
fn plain_revocation_also_removes_from_the_list() {
    let mut world = alice_with(&["phone", "laptop"]);
    world.carry_out(0, revoke("laptop"));
    assert_eq!(removals(&world), [("laptop".to_owned(), false)]);
    let answer = world.ask(0, revoke("nothing"));
    assert!(
        matches!(answer, ClientEvent::QueryFailed { refusal, .. } if refusal.code == ErrorCode::UnknownDevice)
    );
}

#[test]
fn device_that_is_not_approved_can_revoke_but_not_mark_as_lost() {
    let mut world = alice_with(&["phone"]);
    let laptop = add(&mut world, "alice", "laptop");
    world.code(laptop);
    assert_eq!(failure(&mut world, laptop, lose("phone")), EncryptionFailure::NotApproved);
    world.devices[laptop].core.ask(revoke("laptop")).unwrap();
    world.calm();
    assert!(world.devices[laptop].core.is_stopped());
    assert_eq!(listed(&world, "alice"), ["phone"]);
}

#[test]
fn device_that_signs_out_leaves_the_list_and_keeps_no_keys() {
    let mut world = World::new(Versions::ALL);
    let [one, two] = ["one", "two"].map(|name| world.add_encrypted("alice", name, with_key(1)));
    world.calm();
    world.turn_off(one);
    world.carry_out(two, revoke("two"));
    world.calm();
    assert!(world.devices[two].core.is_stopped());
    assert_eq!(*world.devices[two].status(), EncryptionStatus::Removed { is_identity_reset: false });
    assert_eq!(
        ["u/device key", "u/prekeys", "u/backup"].map(|name| stored(&world, two, name)),
        [None, None, None]
    );
    assert_eq!(listed(&world, "alice"), ["one"]);
    world.restart(one);
    world.calm();
    assert_in_order(&world, &[one]);
    assert_eq!(secrets(&world, one).secret_count(), 2);
}

#[test]
fn device_whose_session_the_server_has_ended_is_retired_after_a_minute() {
    let mut world = alice_with(&["phone", "laptop"]);
    world.turn_off(1);
    world.change_keys("alice", |keys| assert!(keys.sessions.remove(&device("laptop"))));
    world.run_for_ms(50_000);
    assert_eq!(removals(&world), []);
    world.run_for_ms(20_000);
    assert_eq!(removals(&world), [("laptop".to_owned(), false)]);
    assert_eq!(secrets(&world, 0).secret_count(), 2);

    world.restart(1);
    world.calm();
    assert_eq!(*world.devices[1].status(), EncryptionStatus::Removed { is_identity_reset: false });
    world.carry_out(1, EncryptionQuery::RequestApproval);
    world.approve(0, 1);
    world.calm();
    assert_in_order(&world, &[0, 1]);
}

fn revoke_at_server(world: &mut World, name: &str, cause: RevocationCause) {
    world.change_keys("alice", |keys| {
        assert!(keys.sessions.remove(&device(name)));
        keys.revoked.insert(device(name), cause);
    });
}

#[test]
fn revoked_device_counts_as_lost_unless_the_server_knows_that_it_was_retired() {
    use RevocationCause::{Lost, Retired, Unknown};
    for cause in [Lost, Retired, Unknown] {
        let mut world = alice_with(&["phone", "laptop"]);
        revoke_at_server(&mut world, "laptop", cause);
        world.run_for_ms(5_000);
        assert_eq!(removals(&world).len(), usize::from(cause == Lost), "{cause:?}");
        world.run_for_ms(65_000);
        assert_eq!(removals(&world), [("laptop".to_owned(), cause != Retired)]);
        assert_eq!(secrets(&world, 0).secret_count(), 2);
    }
}

#[test]
fn new_device_removes_the_only_other_one_that_was_revoked_before_it_came() {
    let mut world = alice_with(&["phone"]);
    let key = create_recovery_key(&mut world, 0, None);
    revoke_at_server(&mut world, "phone", RevocationCause::Lost);
    let desk = add(&mut world, "alice", "desk");
    world.carry_out(desk, EncryptionQuery::Recover { key });
    world.calm();
    assert_eq!(removals(&world), [("phone".to_owned(), true)]);
    assert!(!secrets(&world, 0).is_current(&list(&world, "alice")));
}
