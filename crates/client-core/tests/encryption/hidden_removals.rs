//! A server that hides from a writer that a member or a device was removed.

use iris_client_core::{Alarm, EncryptionQuery, Query, RosterQuery, WaitReason};
use iris_types::keys::KeyEventKind;
use iris_types::limits::UNCONFIRMED_WAIT_MS;
use iris_types::{Change, ConversationId, GroupChange, Policy, Role, Target};

use super::account::device;
use super::chat::*;
use super::collusion::force;
use super::false_members::{show_change, waits_for};
use crate::world::{World, user};

fn group_of_three() -> (World, ConversationId, Target) {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(&mut world, 1, &target, "before");
    (world, group, target)
}

/// Lets Alice remove Carol and write while Bob's phone is off. Then takes the key log and the roster back. The
/// change stays in Bob's inbox only if he has another device, which has read it.
fn remove_behind_bobs_back(world: &mut World, group: ConversationId) {
    (1..3).for_each(|at| world.turn_off(at));
    let earlier = world.server.key_log(group).clone();
    change(world, 0, group, GroupChange::Remove(user("carol")));
    if world.devices.len() == 3 {
        world.server.drop_last_entry(&user("bob"));
    }
    say(world, 0, &Target::Group(group), "after");
    (0..world.devices.len()).for_each(|at| world.turn_off(at));
    *world.server.key_log(group) = earlier;
    world.server.set_role(group, &user("carol"), Some(Some(Role::Member)));
}

fn has_alarm_about_alice(world: &World, at: usize) -> bool {
    matches!(
        &world.devices[at].alarms()[..],
        [Alarm::TranscriptMismatch { from, .. } | Alarm::ForgedMessage { from, .. }] if *from == user("alice")
    )
}

#[test]
fn removal_that_the_chat_has_shown_holds_without_the_key_log_and_the_roster() {
    let (mut world, group, target) = group_of_three();
    show_change(&mut world, "alice", &target, &Change::Removed(user("carol")));
    world.restart(1);
    assert_eq!(waits_for(&mut world, 1, &target).unwrap(), "carol");
    // Neither the server's word nor an invitation makes Carol a member again.
    show_change(&mut world, "carol", &target, &Change::Joined);
    world.ask(1, Query::ChangeGroup { group, change: GroupChange::Invite(user("carol")) });
    assert_eq!(read(&world, 2, group), ["before"]);
    change(&mut world, 0, group, GroupChange::Remove(user("carol")));
    world.run_for_ms(60_000);
    assert_eq!(read(&world, 0, group), ["before", "secret"]);
    assert_eq!(read(&world, 2, group), ["before"]);
}

#[test]
fn time_without_a_connection_does_not_count_towards_the_wait_before_a_question() {
    let (mut world, _, target) = group_of_three();
    show_change(&mut world, "alice", &target, &Change::Removed(user("carol")));
    say(&mut world, 1, &target, "secret");
    world.run_for_ms(UNCONFIRMED_WAIT_MS / 2);
    world.is_down = true;
    world.disconnect(1);
    world.run_for_ms(5 * UNCONFIRMED_WAIT_MS);
    assert_eq!(waits(&world, 1), []);
    world.is_down = false;
    world.run_for_ms(60_000);
    assert_eq!(waits(&world, 1), [WaitReason::Unconfirmed { user: user("carol") }]);
}

#[test]
fn device_does_not_write_to_a_user_whom_the_applications_roster_has_lacked() {
    let (mut world, group, target) = group_of_three();
    let roster = Query::Roster(RosterQuery { group, after: None, limit: None });
    world.server.page_items = 1;
    world.ask(1, roster.clone());
    assert_eq!(waits_for(&mut world, 1, &target), None);
    world.server.set_role(group, &user("carol"), None);
    world.ask(1, roster);
    world.server.set_role(group, &user("carol"), Some(Some(Role::Member)));
    assert_eq!(waits_for(&mut world, 1, &target).unwrap(), "carol");
}

#[test]
fn message_that_names_a_withheld_key_event_raises_an_alarm_and_stops_the_writer() {
    let (mut world, group, target) = group_of_three();
    remove_behind_bobs_back(&mut world, group);
    for _ in 0..2 {
        world.restart(1);
        world.drain();
        say(&mut world, 1, &target, "secret");
        world.run_for_ms(60_000);
    }
    assert!(matches!(world.devices[1].alarms()[0], Alarm::TranscriptMismatch { .. }));
    assert_eq!(world.server.sends.len(), 2);
}

#[test]
fn message_from_a_key_log_that_was_filled_up_for_the_writer_raises_an_alarm() {
    let (mut world, group, _) = group_of_three();
    remove_behind_bobs_back(&mut world, group);
    (0..2).for_each(|_| world.server.append_key_event(group, KeyEventKind(99), &user("alice"), "x".into()));
    world.restart(1);
    world.calm();
    assert!(has_alarm_about_alice(&world, 1), "{:?}", world.devices[1].alarms());
}

#[test]
fn root_key_from_another_key_log_raises_an_alarm() {
    let (mut world, group, _) = group_of_three();
    let laptop = approved(&mut world, 1, "laptop");
    say(&mut world, laptop, &Target::Group(group), "here");
    remove_behind_bobs_back(&mut world, group);
    // Carol's key epochs leave out Bob's phone, so that it turns to the root key that the laptop has stored.
    let prekeys = &mut world.server.keys.get_mut(&user("bob")).unwrap().prekeys;
    prekeys.remove(&device("phone"));
    (0..2).for_each(|_| force(&mut world, 2, group, &["alice", "bob", "carol"]));
    world.restart(1);
    world.calm();
    assert_eq!(read(&world, 1, group).last().unwrap(), "after");
    assert!(has_alarm_about_alice(&world, 1), "{:?}", world.devices[1].alarms());
}

#[test]
fn key_event_that_names_a_withheld_entry_of_a_device_list_raises_an_alarm() {
    let (mut world, _, target) = group_of_three();
    let stolen = approved(&mut world, 0, "stolen");
    say(&mut world, 1, &target, "to both");
    (1..=stolen).for_each(|at| world.turn_off(at));
    let short = world.server.keys[&user("alice")].entries.clone();
    world.carry_out(0, EncryptionQuery::RemoveDevice { device: device("stolen"), is_lost: true });
    say(&mut world, 0, &target, "after");
    world.turn_off(0);
    world.change_keys("alice", |keys| keys.entries = short);
    world.restart(1);
    world.calm();
    assert_eq!(world.devices[1].alarms(), [Alarm::DeviceListCut { user: user("alice") }]);
}
