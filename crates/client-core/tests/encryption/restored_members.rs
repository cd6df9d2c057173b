//! A restore of the server loses changes of a group's members. Their makers repeat them, and nobody is alarmed meanwhile.

use iris_client_core::{ClientEvent, NewGroup, Query};
use iris_types::limits::JOURNAL_ENTRY_WAIT_MS;
use iris_types::{GroupChange, GroupDescription, GroupTitle, Policy};

use super::account::{add, copy_of};
use super::chat::*;
use super::journal::{group_of_three, plain_world};
use crate::world::{World, user};

const ALICE: usize = 0;
const BOB: usize = 1;
const CAROL: usize = 2;
const DAVE: usize = 3;

fn brought_back(world: &World, at: usize) -> Vec<String> {
    let name = |notice| if let ClientEvent::BroughtBack { user, .. } = notice { Some(user) } else { None };
    world.devices[at].core.losses().into_iter().filter_map(name).map(|user| user.to_string()).collect()
}

#[test]
fn removal_is_repeated_and_meanwhile_the_member_gets_no_keys_and_raises_no_alarm() {
    for has_bob_written in [false, true] {
        let mut world = world_of(&["alice", "bob", "carol"]);
        let group = group_of_three(&mut world);
        let backup = world.server.clone();
        change(&mut world, ALICE, group, GroupChange::Remove(user("carol")));
        if has_bob_written {
            say(&mut world, BOB, &group.into(), "without carol");
        }
        world.turn_off(ALICE);
        world.restore_server(backup);
        world.calm();
        say(&mut world, BOB, &group.into(), "new");
        world.restart(BOB);
        say(&mut world, BOB, &group.into(), "newer");
        world.calm();
        assert_eq!(brought_back(&world, BOB), ["carol"]);
        assert_eq!(world.devices[BOB].core.unsettled(), 0);
        assert!(read(&world, CAROL, group).iter().all(|line| line == "kept" || line == "(waiting)"));

        world.restart(ALICE);
        world.calm();
        assert!(!world.server.is_member(group, &user("carol")));
        assert_eq!(brought_back(&world, BOB), [""; 0]);
        say(&mut world, BOB, &group.into(), "last");
        let lines = history(&mut world, ALICE, &group.into());
        assert_eq!(lines.contains(&"without carol".to_owned()), has_bob_written);
        assert!(lines.ends_with(&["new", "newer", "last"].map(str::to_owned)), "{lines:?}");
        assert_eq!([world.devices[ALICE].alarms(), world.devices[BOB].alarms()], [[], []]);
    }
}

#[test]
fn departure_is_repeated_after_the_messages_and_a_removal_not_after_a_return() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let group = group_of_three(&mut world);
    let backup = world.server.clone();
    say(&mut world, BOB, &group.into(), "goodbye");
    change(&mut world, BOB, group, GroupChange::Leave);
    change(&mut world, ALICE, group, GroupChange::Remove(user("carol")));
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    world.restore_server(backup);
    world.calm();
    assert!(!world.server.is_member(group, &user("bob")));
    assert!(world.server.is_member(group, &user("carol")));
    assert_eq!(history(&mut world, ALICE, &group.into()), ["kept", "goodbye"]);
}

#[test]
fn user_whom_a_member_adds_after_a_restore_is_admitted_for_a_device_that_was_away() {
    let mut world = world_of(&["alice", "bob", "carol", "dave"]);
    let (group, target) =
        create_group(&mut world, ALICE, Policy::ADMINS_ADD.with(Policy::MEMBERS_ADD), &["bob", "carol"]);
    say(&mut world, ALICE, &target, "kept");
    world.calm();
    let backup = world.server.clone();
    world.turn_off(BOB);
    change(&mut world, CAROL, group, GroupChange::Leave);
    say(&mut world, ALICE, &target, "lost");
    world.turn_off(ALICE);
    world.restore_server(backup);
    world.restart(BOB);
    world.calm();
    change(&mut world, BOB, group, GroupChange::Add(user("dave")));
    world.restart(ALICE);
    world.calm();
    say(&mut world, ALICE, &target, "welcome");
    assert_eq!(world.devices[ALICE].alarms(), []);
    assert_eq!(read(&world, 3, group).last().unwrap(), "welcome");
}

#[test]
fn repeated_removal_is_not_taken_for_the_lost_key_event_in_its_place() {
    let mut world = world_of(&["alice", "bob", "carol", "dave"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol", "dave"]);
    say(&mut world, ALICE, &target, "kept");
    world.calm();
    let backup = world.server.clone();
    let remove_two = |world: &mut World, words: &str| {
        change(world, ALICE, group, GroupChange::Remove(user("carol")));
        say(world, ALICE, &target, words);
        change(world, ALICE, group, GroupChange::Remove(user("dave")));
        world.calm();
    };
    let mut other_past = copy_of(&world);
    remove_two(&mut world, "lost");
    history(&mut world, BOB, &target);
    other_past.server = backup;
    other_past.pass_ms(60_000);
    other_past.turn_off(BOB);
    other_past.restart(ALICE);
    other_past.calm();
    remove_two(&mut other_past, "new");
    world.turn_off(ALICE);
    world.restore_server(other_past.server.clone());
    world.calm();
    assert_eq!(world.devices[BOB].alarms(), []);
    assert!(history(&mut world, BOB, &target).contains(&"new".to_owned()));
}

#[test]
fn removal_is_repeated_although_its_inbox_entry_had_not_come() {
    let mut world = plain_world(&["alice", "bob", "carol"]);
    let group = group_of_three(&mut world);
    let backup = world.server.clone();
    let cursor = world.devices[ALICE].cursor();
    world.server.refuses_syncs = true;
    world.restart(ALICE);
    change(&mut world, ALICE, group, GroupChange::Remove(user("carol")));
    assert_eq!(world.devices[ALICE].cursor(), cursor);
    world.restore_server(backup);
    world.restart(ALICE);
    world.run_for_ms(2 * JOURNAL_ENTRY_WAIT_MS);
    assert!(!world.server.is_member(group, &user("carol")));
}

#[test]
fn return_that_a_restore_has_lost_with_its_removal_causes_no_question() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let group = group_of_three(&mut world);
    let backup = world.server.clone();
    change(&mut world, ALICE, group, GroupChange::Remove(user("carol")));
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    world.restore_server(backup);
    world.calm();
    say(&mut world, BOB, &group.into(), "still here?");
    world.run_for_ms(10_000);
    assert_eq!(waits(&world, BOB), []);
    assert_eq!(read(&world, CAROL, group).last().unwrap(), "still here?");
    assert_quiet(&world);
}

#[test]
fn texts_of_a_member_whom_a_restore_has_brought_back_and_of_their_guest_are_not_marked() {
    let mut world = world_of(&["alice", "bob", "carol", "dave"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(&mut world, ALICE, &target, "kept");
    world.calm();
    let backup = world.server.clone();
    world.turn_off(CAROL);
    change(&mut world, ALICE, group, GroupChange::Remove(user("carol")));
    world.turn_off(ALICE);
    world.turn_off(BOB);
    world.restore_server(backup);
    world.restart(CAROL);
    world.calm();
    say(&mut world, CAROL, &target, "I am back");
    change(&mut world, CAROL, group, GroupChange::Add(user("dave")));
    say(&mut world, DAVE, &target, "I am new");
    world.restart(BOB);
    world.calm();
    assert_eq!(read(&world, BOB, group), ["I am back", "I am new"]);
    assert_eq!(brought_back(&world, BOB), ["carol"]);
}

#[test]
fn texts_of_a_member_who_left_before_the_first_key_epoch_and_is_brought_back_are_not_marked() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    let title = GroupTitle::new("Tea").unwrap();
    let description = GroupDescription::new("").unwrap();
    let new = NewGroup { title, description, policy: Policy::ADMINS_ADD, members: vec![user("bob")] };
    let ClientEvent::GroupCreated { group, .. } = world.ask(ALICE, Query::CreateGroup(new)) else { panic!() };
    world.turn_off(ALICE);
    world.calm();
    let backup = world.server.clone();
    change(&mut world, laptop, group, GroupChange::Leave);
    say(&mut world, BOB, &group.into(), "alone");
    world.calm();
    world.turn_off(laptop);
    world.turn_off(BOB);
    world.restore_server(backup);
    world.restart(ALICE);
    for words in ["I am", "still", "here"] {
        say(&mut world, ALICE, &group.into(), words);
    }
    world.calm();
    world.restart(BOB);
    world.calm();
    assert_eq!(read(&world, BOB, group)[..3], ["I am", "still", "here"]);
    assert_eq!(world.devices[BOB].alarms(), []);
}

#[test]
fn member_who_is_added_again_after_a_restore_trusts_those_added_meanwhile() {
    let mut world = world_of(&["alice", "bob", "carol", "dave", "erin"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &[]);
    say(&mut world, ALICE, &target, "alone");
    let backup = world.server.clone();
    for name in ["erin", "carol", "bob"] {
        change(&mut world, ALICE, group, GroupChange::Add(user(name)));
        say(&mut world, ALICE, &target, name);
    }
    world.turn_off(BOB);
    world.restore_server(backup);
    world.calm();
    change(&mut world, ALICE, group, GroupChange::Add(user("dave")));
    change(&mut world, ALICE, group, GroupChange::Add(user("bob")));
    world.restart(BOB);
    world.calm();
    say(&mut world, BOB, &target, "hello");
    assert_eq!(read(&world, DAVE, group).last().unwrap(), "hello");
    assert_quiet(&world);
}

#[test]
fn user_who_had_left_before_the_removal_and_is_back_in_a_group_without_keys_causes_no_question() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    world.turn_off(BOB);
    let title = GroupTitle::new("Tea").unwrap();
    let description = GroupDescription::new("").unwrap();
    let new = NewGroup { title, description, policy: Policy::ADMINS_ADD, members: vec![user("bob")] };
    let ClientEvent::GroupCreated { group, .. } = world.ask(ALICE, Query::CreateGroup(new)) else { panic!() };
    world.turn_off(ALICE);
    world.calm();
    let backup = world.server.clone();
    change(&mut world, laptop, group, GroupChange::Leave);
    world.turn_off(laptop);
    // Bob's tablet has neither the departure in its inbox, nor the keys to read the key log.
    world.server.drop_last_entry(&user("bob"));
    let tablet = add(&mut world, "bob", "tablet");
    change(&mut world, tablet, group, GroupChange::Remove(user("alice")));
    world.restore_server(backup);
    world.restart(BOB);
    world.calm();
    world.approve(BOB, tablet);
    say(&mut world, tablet, &group.into(), "alone");
    world.calm();
    assert_eq!(waits(&world, tablet), []);
    assert_eq!(read(&world, BOB, group), ["alone"]);
    assert_eq!(brought_back(&world, tablet), ["alice"]);
}
