//! The opening and closing of a group, as they meet restores, crashes and the key events of other devices.

use iris_client_core::{ClientEvent, Query, QueryNumber};
use iris_types::{ConversationId, EVERYBODY, ErrorCode, GroupChange, Policy};

use super::chat::{change, say};
use super::groups::admitted;
use super::open_groups::{assert_rests, closed_group, join, open_group};
use crate::world::{World, user};

const ALICE: usize = 0;
const BOB: usize = 1;
const CAROL: usize = 2;

#[test]
fn pretended_restore_does_not_open_a_closed_group_again() {
    let (mut world, group, target) = closed_group();
    // Bob has yet to acknowledge these in the backup, so he follows its key log from before the opening.
    world.turn_off(BOB);
    say(&mut world, ALICE, &target, "three");
    change(&mut world, ALICE, group, GroupChange::SetOpen(true));
    say(&mut world, ALICE, &target, "four");
    let backup = world.server.clone();
    world.restart(BOB);
    world.calm();
    change(&mut world, ALICE, group, GroupChange::SetOpen(false));
    say(&mut world, ALICE, &target, "five");
    world.calm();
    world.restore_server(backup);
    world.calm();
    join(&mut world, CAROL, group);
    say(&mut world, BOB, &target, "secret");
    world.calm();
    assert_eq!(admitted(&mut world, group), ["alice", "bob"]);
}

#[test]
fn group_whose_marker_a_restore_has_cost_is_closed_and_can_be_opened_again() {
    let (mut world, group, target) = open_group();
    change(&mut world, ALICE, group, GroupChange::SetOpen(false));
    say(&mut world, ALICE, &target, "three");
    world.calm();
    let backup = world.server.clone();
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    say(&mut world, BOB, &target, "lost");
    world.turn_off(BOB);
    world.restore_server(backup);
    world.calm();
    change(&mut world, ALICE, group, GroupChange::SetOpen(true));

    // Bob's device has seen the closing, and cannot tell the new opening from a replayed one.
    world.restart(BOB);
    world.calm();
    say(&mut world, BOB, &target, "four");
    assert!(!has_marker(&mut world, group));
    world.calm();
    assert!(!world.server.groups[&group].policy.is_open());

    change(&mut world, ALICE, group, GroupChange::SetOpen(true));
    say(&mut world, BOB, &target, "five");
    join(&mut world, CAROL, group);
    assert!(world.server.is_member(group, &user("carol")));
}

#[test]
fn closing_ends_the_admission_of_an_asker_whom_the_roster_hides() {
    let (mut world, group, _) = open_group();
    world.turn_off(BOB);
    change(&mut world, CAROL, group, GroupChange::Join);
    while !admitted(&mut world, group).iter().any(|name| name == "carol") {
        if !world.step() {
            world.pass_ms(50);
        }
    }
    world.server.set_role(group, &user("carol"), None);
    change(&mut world, ALICE, group, GroupChange::SetOpen(false));
    world.calm();
    assert_eq!(admitted(&mut world, group), ["alice", "bob"]);
}

#[test]
fn marker_stands_before_the_server_calls_the_group_open() {
    let (mut world, group, _) = closed_group();
    world.devices[ALICE].core.ask(Query::ChangeGroup { group, change: GroupChange::SetOpen(true) }).unwrap();
    while !world.server.groups[&group].policy.is_open() {
        if !world.step() {
            world.pass_ms(50);
        }
    }
    world.turn_off(ALICE);
    join(&mut world, CAROL, group);
    assert!(world.server.is_member(group, &user("carol")));
}

/// Lets Alice open a group, until her device has signed the marker. The server has yet to get the opening.
fn sign_marker(world: &mut World, group: ConversationId) -> QueryNumber {
    let opening = Query::ChangeGroup { group, change: GroupChange::SetOpen(true) };
    let query = world.devices[ALICE].core.ask(opening).unwrap();
    while !has_marker(world, group) {
        assert!(world.step());
    }
    assert!(!world.server.groups[&group].policy.is_open());
    query
}

fn has_marker(world: &mut World, group: ConversationId) -> bool {
    admitted(world, group).iter().any(|name| name == EVERYBODY)
}

#[test]
fn group_shows_an_open_history_before_its_admissions_have_one() {
    let (mut world, group, _) = closed_group();
    sign_marker(&mut world, group);
    assert!(world.server.groups[&group].policy.allows(Policy::OPEN_HISTORY));
}

#[test]
fn marker_that_another_device_has_dropped_is_signed_again_before_the_group_opens() {
    let (mut world, group, target) = closed_group();
    sign_marker(&mut world, group);
    world.devices[ALICE].holds_requests = true;
    world.drain();
    say(&mut world, BOB, &target, "three");
    assert!(!has_marker(&mut world, group));
    world.devices[ALICE].holds_requests = false;
    while !world.server.groups[&group].policy.is_open() {
        assert!(world.step());
    }
    world.turn_off(ALICE);
    join(&mut world, CAROL, group);
    assert!(world.server.is_member(group, &user("carol")));
}

#[test]
fn opening_that_is_always_overtaken_fails_and_leaves_the_group_closed() {
    let (mut world, group, target) = closed_group();
    let query = sign_marker(&mut world, group);
    world.server.key_log(group).is_contended = true;
    let answer = world.await_answer(ALICE, query);
    assert!(
        matches!(answer, ClientEvent::QueryFailed { refusal, .. } if refusal.code == ErrorCode::KeysChanged),
        "{answer:?}"
    );
    world.server.key_log(group).is_contended = false;
    say(&mut world, ALICE, &target, "three");
    assert!(!world.server.groups[&group].policy.is_open());
    assert!(!has_marker(&mut world, group));
    assert_rests(&mut world);
}

#[test]
fn closing_outlasts_a_crash_in_a_later_opening() {
    let (mut world, group, _) = open_group();
    world.turn_off(BOB);
    world.server.key_log(group).is_contended = true;
    for is_open in [false, true] {
        let change = GroupChange::SetOpen(is_open);
        world.devices[ALICE].core.ask(Query::ChangeGroup { group, change }).unwrap();
    }
    world.drain();
    assert!(!world.server.groups[&group].policy.is_open(), "the opening is held back");
    world.turn_off(ALICE);
    world.server.key_log(group).is_contended = false;
    world.server.set_policy(group, Policy::ADMINS_ADD.with_openness(true));
    world.restart(ALICE);
    world.calm();
    join(&mut world, CAROL, group);
    assert!(!world.server.is_member(group, &user("carol")));
}
