//! Servers and members that cannot encrypt, and the writer's choice of plain text.

use std::collections::BTreeSet;

use iris_client_core::{ClientEvent, EncryptionQuery, NewGroup, Query, WaitReason};
use iris_protocol::Versions;
use iris_types::{BodyKind, ErrorCode, GroupChange, GroupDescription, GroupTitle, Policy, Target};

use super::account::add;
use super::chat::*;
use crate::world::{World, user};

/// Returns a world with an old server, in which alice (0) wants to encrypt and bob (1) does not.
fn with_old_server() -> World {
    let mut world = World::new(Versions::ALL);
    world.server.is_old = true;
    add(&mut world, "alice", "phone");
    world.add("bob", "old");
    world.drain();
    world
}

fn set_old(world: &mut World, is_old: bool) {
    world.server.is_old = is_old;
    (0..world.devices.len()).for_each(|at| world.disconnect(at));
    world.calm();
}

/// Adds a user whose only client does not encrypt.
fn add_old(world: &mut World, name: &str) -> usize {
    world.server.keys_of(&user(name)).uses_plain_text = true;
    world.add(name, "old")
}

/// Returns a world in which each of these users has a device that waits for old clients, as those of people do.
fn world_of_people(names: &[&str]) -> World {
    let mut world = world_of(names);
    for at in 0..names.len() {
        world.devices[at].waits_for_old_clients = true;
        world.restart(at);
    }
    world.calm();
    world
}

fn allow_plain(world: &mut World, with: &Target, is_allowed: bool) {
    world.carry_out(0, EncryptionQuery::AllowPlainText { with: with.clone(), is_allowed });
    world.drain();
}

fn cannot_read(with: &Target, names: &[&str], is_encrypted: bool) -> ClientEvent {
    ClientEvent::CannotRead {
        with: with.clone(),
        users: names.iter().map(|name| user(name)).collect(),
        is_encrypted,
    }
}

#[test]
fn old_server_is_reported_at_once_and_messages_leave_encrypted_after_its_upgrade() {
    let mut world = with_old_server();
    assert_eq!((world.now.0, world.devices[0].count(ClientEvent::is_old_server)), (0, 1));
    say(&mut world, 0, &to("bob"), "secret");
    assert!(matches!(&waits(&world, 0)[..], [reason] if reason.is_old_server(&user("alice"))));
    world.run_for_ms(600_000);
    assert_eq!((world.devices[0].connections, world.devices[0].count(ClientEvent::is_old_server)), (1, 1));
    assert!(world.server.sends.is_empty());
    assert!(world.devices[0].database.restored().has_met_only_old_servers());

    let bob = add(&mut world, "bob", "phone");
    set_old(&mut world, false);
    world.run_for_ms(30_000);
    assert_eq!(read(&world, bob, direct()), ["secret"]);
    assert!(!world.devices[0].database.restored().has_met_only_old_servers());
    assert_quiet(&world);
}

#[test]
fn old_server_leaves_no_query_without_an_answer() {
    let mut world = with_old_server();
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &[]);
    for query in [
        EncryptionQuery::Devices,
        EncryptionQuery::Contact { user: user("bob") },
        EncryptionQuery::CreateRecoveryKey { current: None },
        EncryptionQuery::ResetIdentity,
        EncryptionQuery::Admit { group, user: user("bob") },
    ] {
        let answer = world.ask(0, query);
        let ClientEvent::QueryFailed { refusal, .. } = answer else { panic!("{answer:?}") };
        assert_eq!(refusal.code, ErrorCode::UnknownOpcode);
    }
    world.ask(0, EncryptionQuery::Conversation { with: target });
    change(&mut world, 0, group, GroupChange::Add(user("bob")));
    assert_eq!(world.now.0, 0);
    assert!(world.devices[0].core.is_idle());
}

#[test]
fn plain_text_passes_an_old_server_only_in_the_chosen_conversation() {
    let mut world = with_old_server();
    say(&mut world, 1, &to("alice"), "hello");
    say(&mut world, 0, &to("bob"), "chosen");
    say(&mut world, 0, &to("carol"), "secret");
    allow_plain(&mut world, &to("bob"), true);
    world.calm();
    for at in 0..2 {
        assert_eq!(read(&world, at, direct()), ["(plain) hello", "(plain) chosen"]);
    }
    assert_eq!((world.server.sends.len(), world.devices[0].core.unsettled()), (2, 1));
}

#[test]
fn server_that_pretends_to_be_old_gets_no_plain_text_and_fails_no_message() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 0, &to("bob"), "before");
    set_old(&mut world, true);
    say(&mut world, 0, &to("bob"), "meanwhile");
    world.calm();
    assert_eq!(world.devices[0].core.unsettled(), 1);
    assert!(!world.devices[0].database.restored().has_met_only_old_servers());
    set_old(&mut world, false);
    world.run_for_ms(30_000);
    assert_eq!(read(&world, 1, direct()), ["before", "meanwhile"]);
    assert_quiet(&world);
}

#[test]
fn group_stays_open_to_old_clients_and_plain_text_needs_the_writers_choice() {
    let mut world = world_of_people(&["alice", "bob"]);
    let carol = add_old(&mut world, "carol");
    add_old(&mut world, "dave");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol", "dave"]);
    say(&mut world, carol, &target, "old");
    say(&mut world, 0, &target, "new");
    say(&mut world, 1, &target, "not chosen");
    world.run_for_ms(120_000);
    for at in 0..2 {
        assert_eq!(world.devices[at].notices, [cannot_read(&target, &["carol", "dave"], false)]);
        assert_eq!(waits(&world, at), [WaitReason::NoKeys { user: user("carol") }]);
    }
    assert_eq!(read(&world, carol, group), ["(plain) old"]);
    allow_plain(&mut world, &target, true);
    world.calm();
    assert_eq!(read(&world, carol, group), ["(plain) old", "(plain) new"]);
    assert_eq!(world.server.key_log(group).kinds(), []);
}

#[test]
fn waiting_message_is_encrypted_once_the_last_old_client_is_upgraded() {
    let mut world = world_of_people(&["alice"]);
    add_old(&mut world, "carol");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["carol"]);
    say(&mut world, 0, &target, "for all");
    world.restart(0);
    world.calm();
    let carol = add(&mut world, "carol", "phone");
    world.run_for_ms(30_000);
    assert_eq!(read(&world, carol, group), ["for all"]);
    assert_quiet(&world);
}

#[test]
fn invitation_does_not_shut_out_an_invited_old_client() {
    let mut world = world_of_people(&["alice", "bob"]);
    let carol = add_old(&mut world, "carol");
    let (group, target) = create_group(&mut world, 0, Policy::default(), &["carol"]);
    change(&mut world, 0, group, GroupChange::Invite(user("bob")));
    change(&mut world, carol, group, GroupChange::Accept);
    say(&mut world, carol, &target, "here");
    assert_eq!(read(&world, 0, group), ["(plain) here"]);
}

#[test]
fn writer_can_encrypt_without_an_old_client() {
    let mut world = world_of_people(&["alice", "bob"]);
    add_old(&mut world, "carol");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(&mut world, 0, &target, "secret");
    allow_plain(&mut world, &target, false);
    world.calm();
    assert_eq!(read(&world, 1, group), ["secret"]);
    assert!(world.server.sends.iter().all(|send| send.body.kind() == BodyKind::ENCRYPTED));
}

#[test]
fn writers_of_an_encrypted_group_are_told_once_of_an_old_client_and_go_on() {
    let mut world = world_of_people(&["alice", "bob"]);
    add_old(&mut world, "carol");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    world.ask(0, Query::ChangeGroup { group, change: GroupChange::Add(user("carol")) });
    for (at, words) in [(0, "one"), (1, "two"), (0, "three"), (1, "four")] {
        say(&mut world, at, &target, words);
    }
    for at in 0..2 {
        assert_eq!(read(&world, at, group), ["one", "two", "three", "four"]);
        assert_eq!(old_clients(&world, at), [cannot_read(&target, &["carol"], true)]);
    }
}

#[test]
fn writer_of_a_direct_message_is_told_of_an_old_client() {
    let mut world = world_of_people(&["alice"]);
    add_old(&mut world, "bob");
    say(&mut world, 0, &to("bob"), "waits");
    world.run_for_ms(120_000);
    assert_eq!(world.devices[0].notices, [cannot_read(&to("bob"), &["bob"], false)]);
    assert!(world.server.sends.is_empty());
}

#[test]
fn program_that_has_not_asked_to_wait_is_told_of_an_old_client_and_goes_on() {
    let mut world = world_of(&["alice", "bob"]);
    add_old(&mut world, "carol");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(&mut world, 0, &target, "alert");
    assert_eq!(read(&world, 1, group), ["alert"]);
    assert_eq!(waits(&world, 0), []);
    assert_eq!(old_clients(&world, 0), [cannot_read(&target, &["carol"], true)]);
}

#[test]
fn program_can_choose_plain_text_at_any_time_before_the_first_message() {
    let mut world = world_of(&["alice", "bob"]);
    let carol = add_old(&mut world, "carol");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
    world.run_for_ms(120_000);
    world.restart(0);
    world.calm();
    assert!(world.devices[0].core.is_idle());
    allow_plain(&mut world, &target, true);
    say(&mut world, 0, &target, "at five");
    assert_eq!(read(&world, carol, group), ["(plain) at five"]);
}

#[test]
fn first_message_of_a_program_reaches_an_old_client_that_was_upgraded_after_the_creation() {
    let mut world = world_of(&["alice"]);
    add_old(&mut world, "carol");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["carol"]);
    let carol = add(&mut world, "carol", "phone");
    world.calm();
    say(&mut world, 0, &target, "for all");
    assert_eq!(read(&world, carol, group), ["for all"]);
    assert_eq!(waits(&world, 0), []);
}

#[test]
fn plain_text_is_either_refused_or_written_at_each_moment_of_the_first_key_event() {
    let mut outcomes = BTreeSet::new();
    for steps in 0..40 {
        let mut world = world_of(&["alice", "bob"]);
        let group = NewGroup {
            title: GroupTitle::new("Tea").unwrap(),
            description: GroupDescription::new("").unwrap(),
            policy: Policy::ADMINS_ADD,
            members: vec![user("bob")],
        };
        let created = world.ask(0, Query::CreateGroup(group));
        let ClientEvent::GroupCreated { group, .. } = created else { panic!("{created:?}") };
        for _ in 0..steps {
            world.step();
        }
        let with = Target::Group(group);
        let answer = world.ask(0, EncryptionQuery::AllowPlainText { with: with.clone(), is_allowed: true });
        let is_allowed = matches!(answer, ClientEvent::Done { .. });
        world.drain();
        say(&mut world, 0, &with, "hello");
        let expected = if is_allowed { "(plain) hello" } else { "hello" };
        assert_eq!(read(&world, 1, group), [expected], "after {steps} steps");
        outcomes.insert(is_allowed);
    }
    assert_eq!(outcomes.len(), 2);
}

fn old_clients(world: &World, at: usize) -> Vec<ClientEvent> {
    let notices = world.devices[at].notices.iter();
    notices.filter(|notice| matches!(notice, ClientEvent::CannotRead { .. })).cloned().collect()
}
