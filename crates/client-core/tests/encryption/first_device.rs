//! The first device of a user, which makes the device list and the key backup without a question.

use iris_client_core::{ClientEvent, EncryptionEvent, EncryptionQuery, EncryptionStatus, QueryError};
use iris_protocol::Versions;
use iris_types::{ErrorCode, Refusal};

use super::account::{add, alice_at_each_store, alice_with, assert_in_order, list, listed, with_key};
use crate::world::{World, user};

#[test]
fn first_device_becomes_ready_and_needs_no_server_for_that_after_a_restart() {
    let mut world = alice_with(&["phone"]);
    assert_in_order(&world, &[0]);
    let ready = EncryptionStatus::Ready { has_recovery_key: false };
    let events: Vec<_> = world.devices[0].encryption_events().cloned().collect();
    assert_eq!(events, [EncryptionStatus::SettingUp, ready.clone()].map(EncryptionEvent::Status));
    assert_eq!(world.devices[0].count(|event| *event == ClientEvent::Synced), 1);

    world.is_down = true;
    world.restart(0);
    let ClientEvent::Encryption(EncryptionEvent::Summary { status, .. }) =
        world.ask(0, EncryptionQuery::Summary)
    else {
        panic!("no summary")
    };
    assert_eq!(status, ready);
}

#[test]
fn restart_writes_nothing_and_an_idle_device_asks_nothing() {
    let mut world = alice_with(&["phone", "laptop"]);
    let (notices, stores) = (world.server.last(&user("alice")), world.devices[0].stores_seen());
    world.restart(0);
    world.calm();
    assert_eq!((world.server.last(&user("alice")), world.devices[0].stores_seen()), (notices, stores));
    let requests = world.server.keys[&user("alice")].requests;
    world.run_for_ms(20 * 60_000);
    assert_eq!(world.server.keys[&user("alice")].requests, requests);
}

#[test]
fn of_two_first_devices_one_makes_the_list_and_the_other_asks_for_approval() {
    let mut world = World::new(Versions::ALL);
    let (phone, laptop) = (add(&mut world, "alice", "phone"), add(&mut world, "alice", "laptop"));
    world.calm();
    assert_eq!(listed(&world, "alice"), ["phone"]);
    assert!(!world.devices[laptop].events.contains(&ClientEvent::Synced));
    world.approve(phone, laptop);
    world.calm();
    assert_in_order(&world, &[phone, laptop]);
}

#[test]
fn two_first_devices_with_the_same_recovery_key_both_become_ready() {
    let mut world = World::new(Versions::ALL);
    let both = ["one", "two"].map(|name| world.add_encrypted("bot", name, with_key(1)));
    world.calm();
    assert_in_order(&world, &both);
    assert_eq!(*world.devices[1].status(), EncryptionStatus::Ready { has_recovery_key: true });
}

#[test]
fn first_device_survives_a_crash_at_each_store() {
    alice_at_each_store(&[], |world, doom| {
        let bot = world.add_encrypted("bot", "one", with_key(1));
        doom(world, bot);
        world.calm();
        assert_in_order(world, &[bot]);
        // The list is made once, and names and confirms the recovery key.
        assert_eq!((list(world, "bot").newest(), world.server.keys[&user("bot")].entries.len()), (5, 5));
    });
}

#[test]
fn first_device_survives_broken_connections_and_temporary_refusals() {
    for cut_after in (300..14_000).step_by(900) {
        let mut world = World::new(Versions::ALL);
        let bot = world.add_encrypted("bot", "one", with_key(1));
        world.cut_after = Some(cut_after);
        world.server.refuse_reads.extend([Refusal::after(ErrorCode::Busy, 100); 3]);
        world.calm();
        assert_eq!(world.devices[bot].connections, 2);
        assert_in_order(&world, &[bot]);
    }
}

#[test]
fn no_key_leaves_before_its_secret_is_stored() {
    let mut world = World::new(Versions::ALL);
    let phone = add(&mut world, "alice", "phone");
    world.devices[phone].holds_stores = true;
    world.calm();
    let keys = &world.server.keys[&user("alice")];
    assert!(keys.requests > 0 && keys.entries.is_empty() && keys.prekeys.is_empty());
    world.devices[phone].holds_stores = false;
    world.calm();
    assert_in_order(&world, &[phone]);
}

#[test]
fn server_that_refuses_keys_fails_a_query_and_is_asked_again_later() {
    let mut world = World::new(Versions::ALL);
    let phone = add(&mut world, "alice", "phone");
    world.server.refuse_reads.extend([Refusal::new(ErrorCode::UnknownOpcode); 2]);
    let answer = world.ask(phone, EncryptionQuery::Devices);
    assert!(
        matches!(answer, ClientEvent::QueryFailed { refusal, .. } if refusal.code == ErrorCode::UnknownOpcode)
    );
    world.run_for_ms(20_000);
    assert_in_order(&world, &[phone]);
}

#[test]
fn client_without_keys_refuses_queries_about_them() {
    let mut world = World::new(Versions::ALL);
    let plain = world.add("alice", "phone");
    assert_eq!(world.devices[plain].core.ask(EncryptionQuery::Summary), Err(QueryError::NoEncryption));
    assert_eq!(world.devices[plain].core.encryption_status(), None);
}
