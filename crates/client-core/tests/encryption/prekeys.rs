//! A device's prekeys at the server.

use bytes::Bytes;
use iris_client_core::EncryptionEvent;
use iris_types::Policy;
use iris_types::limits::{PREKEY_CHECK_MS, SIGNED_PREKEY_KEPT_MS, SIGNED_PREKEY_RENEWAL_MS};

use super::account::{alice_with, assert_in_order, device, list};
use super::chat::*;
use crate::world::server::user_keys::Prekeys;
use crate::world::{World, user};

fn prekeys(world: &mut World) -> &mut Prekeys {
    world.server.keys_of(&user("alice")).prekeys.get_mut(&device("phone")).unwrap()
}

fn warnings(world: &World) -> Vec<u16> {
    let left = |event: &EncryptionEvent| {
        if let EncryptionEvent::PrekeysLow { left } = event { Some(*left) } else { None }
    };
    world.devices[0].encryption_events().filter_map(left).collect()
}

#[test]
fn a_low_pool_warns_and_is_refilled() {
    let mut world = alice_with(&["phone"]);
    assert_eq!(prekeys(&mut world).one_time.len(), 100);
    prekeys(&mut world).one_time.truncate(20);
    world.run_for_ms(PREKEY_CHECK_MS);
    assert_eq!((prekeys(&mut world).one_time.len(), warnings(&world)), (20, vec![]));
    prekeys(&mut world).one_time.truncate(19);
    world.run_for_ms(PREKEY_CHECK_MS);
    assert_eq!((prekeys(&mut world).one_time.len(), warnings(&world)), (100, vec![19]));
    assert_in_order(&world, &[0]);
}

#[test]
fn device_whose_one_time_prekeys_are_used_up_joins_several_groups_and_refills_them() {
    let mut world = world_of(&["alice", "bob"]);
    world.turn_off(0);
    prekeys(&mut world).one_time.clear();
    let (group, target) = create_group(&mut world, 1, Policy::ADMINS_ADD, &["alice"]);
    say(&mut world, 1, &target, "in the group");
    say(&mut world, 1, &to("alice"), "direct");
    world.turn_off(1);
    world.restart(0);
    world.calm();
    assert_eq!([read(&world, 0, group), read(&world, 0, direct())], [["in the group"], ["direct"]]);
    assert_eq!((prekeys(&mut world).one_time.len(), warnings(&world)), (100, vec![0]));
    assert_quiet(&world);
}

#[test]
fn device_whose_welcome_has_expired_gets_the_root_key_and_writes() {
    let mut world = world_of(&["alice", "bob"]);
    world.turn_off(0);
    prekeys(&mut world).one_time.clear();
    say(&mut world, 1, &to("alice"), "one");
    world.turn_off(1);
    // Alice's device renews its signed prekey and deletes the old secret before it gets the Welcome.
    world.server.key_log(direct()).is_stalled = true;
    for pause_ms in [SIGNED_PREKEY_RENEWAL_MS, SIGNED_PREKEY_KEPT_MS] {
        world.pass_ms(pause_ms);
        world.restart(0);
        world.run_for_ms(30_000);
    }
    world.server.key_log(direct()).is_stalled = false;
    world.restart(1);
    world.run_for_ms(120_000);
    // The root key is from the box.
    assert!(!world.server.key_log(direct()).kinds().contains(&SHARED));
    say(&mut world, 0, &to("bob"), "two");
    world.calm();
    assert_eq!([0, 1].map(|at| read(&world, at, direct())), [["one", "two"]; 2]);
    assert_quiet(&world);
}

#[test]
fn the_signed_prekey_is_renewed_after_a_week() {
    let mut world = alice_with(&["phone"]);
    let (before, entries) = (prekeys(&mut world).clone(), list(&world, "alice").newest());
    world.turn_off(0);
    world.pass_ms(SIGNED_PREKEY_RENEWAL_MS);
    world.restart(0);
    world.calm();
    let after = prekeys(&mut world).clone();
    assert!(after.signed != before.signed && after.one_time == before.one_time);
    assert!(world.server.keys[&user("alice")].values[b"device/phone".as_slice()].ends_with(&after.signed));
    assert_eq!(list(&world, "alice").newest(), entries);
    assert_in_order(&world, &[0]);
}

#[test]
fn prekeys_that_a_thief_of_the_token_has_put_are_replaced() {
    let mut world = alice_with(&["phone"]);
    let junk = Bytes::from_static(b"junk");
    prekeys(&mut world).signed = junk.clone();
    prekeys(&mut world).one_time.iter_mut().for_each(|prekey| *prekey = junk.clone());
    world.disconnect(0);
    world.calm();
    assert!(!prekeys(&mut world).one_time.contains(&junk));
    assert_in_order(&world, &[0]);
}
