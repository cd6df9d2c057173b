//! Marks on texts, and lines about changed keys: none for ordinary life, and all that a thief or a server causes.

use iris_client_core::{ClientEvent, EncryptionQuery, KeyChange};
use iris_types::limits::KEY_CLOCK_SLACK_MS;
use iris_types::{Change, GroupChange, Policy, Seq};

use super::account::{add, device};
use super::chat::*;
use super::false_members::{show_change, start_strict, state, waits_for};
use crate::world::{World, user};

/// Returns the lines about changed keys that a device has last reported.
fn lines(world: &World, at: usize) -> Vec<KeyChange> {
    let changes = |notice: &ClientEvent| match notice {
        ClientEvent::KeysChanged { changes, .. } => Some(changes.clone()),
        _ => None,
    };
    world.devices[at].notices.iter().rev().find_map(changes).unwrap_or_default()
}

fn remove(world: &mut World, by: usize, name: &str, is_lost: bool) {
    world.carry_out(by, EncryptionQuery::RemoveDevice { device: device(name), is_lost });
    world.drain();
}

/// Adds a device of Alice that begins after all key epochs so far.
fn later_device(world: &mut World, name: &str) -> usize {
    world.pass_ms(2 * KEY_CLOCK_SLACK_MS);
    world.calm();
    approved(world, 0, name)
}

/// Lets Bob begin anew on another device, and returns that.
fn start_over(world: &mut World, lost: usize, name: &str) -> usize {
    world.turn_off(lost);
    world.pass_ms(1_000);
    let new = add(world, "bob", name);
    world.code(new);
    world.carry_out(new, EncryptionQuery::ResetIdentity);
    world.drain();
    new
}

#[test]
fn only_the_texts_of_a_lost_device_are_marked_also_on_new_devices_and_before_the_next_message() {
    for is_lost in [false, true] {
        let mut world = world_of(&["alice", "bob"]);
        let laptop = approved(&mut world, 1, "laptop");
        say(&mut world, 1, &to("alice"), "phone");
        say(&mut world, laptop, &to("alice"), "laptop");
        world.turn_off(1);
        remove(&mut world, laptop, "phone", is_lost);
        let expected = [if is_lost { "(doubtful) phone" } else { "phone" }, "laptop"];
        assert_eq!(history(&mut world, 0, &to("bob")), expected);
        assert_eq!(history(&mut world, laptop, &to("alice")), expected);
        say(&mut world, laptop, &to("alice"), "later");
        let tablet = later_device(&mut world, "tablet");
        assert_eq!(history(&mut world, tablet, &to("bob"))[..2], expected);
        assert_eq!(lines(&world, 0), []);
        assert_quiet(&world);
    }
}

#[test]
fn lost_device_of_a_former_member_is_marked() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, 1, "laptop");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, 1, &target, "phone");
    change(&mut world, 1, group, GroupChange::Leave);
    world.turn_off(1);
    remove(&mut world, laptop, "phone", true);
    assert_eq!(history(&mut world, 0, &target), ["(doubtful) phone"]);
}

#[test]
fn texts_that_arrive_after_their_author_has_signed_out_and_left_are_not_marked() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, 1, "laptop");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    world.turn_off(0);
    say(&mut world, 1, &target, "phone");
    world.turn_off(1);
    remove(&mut world, laptop, "phone", false);
    say(&mut world, laptop, &target, "laptop");
    change(&mut world, laptop, group, GroupChange::Leave);
    world.restart(0);
    world.calm();
    assert_eq!(read(&world, 0, group), ["phone", "laptop"]);
}

#[test]
fn text_of_a_withdrawn_key_is_marked_if_the_server_withholds_the_admissions_of_its_key_epoch() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, 1, "laptop");
    say(&mut world, 1, &to("alice"), "phone");
    world.turn_off(1);
    remove(&mut world, laptop, "phone", false);
    say(&mut world, laptop, &to("alice"), "laptop");
    world.server.key_log(direct()).events[0].0.author = user("alice");
    assert_eq!(history(&mut world, 0, &to("bob")), ["(doubtful) phone", "laptop"]);
}

#[test]
fn each_reset_gives_one_line_below_the_texts_of_the_former_identity_and_no_mark() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 1, &to("alice"), "first");
    let second = start_over(&mut world, 1, "second");
    say(&mut world, second, &to("alice"), "second");
    let third = start_over(&mut world, second, "third");
    say(&mut world, third, &to("alice"), "third");
    let tablet = later_device(&mut world, "tablet");
    world.restart(0);
    for at in [0, tablet] {
        assert_eq!(history(&mut world, at, &to("bob")), ["first", "second", "third"]);
        state(&mut world, at, &to("bob"));
        let entries = world.server.history_of(&user("alice"), &user("bob"));
        let next = |line: &KeyChange| {
            let entry = entries.iter().find(|entry| entry.seq > line.after && entry.sent_at >= line.at);
            (line.user.to_string(), entry.unwrap().seq.0)
        };
        let places: Vec<_> = lines(&world, at).iter().map(next).collect();
        assert_eq!(places, [("bob".to_owned(), 2), ("bob".to_owned(), 3)]);
        assert_eq!(waits(&world, at), []);
    }
    assert_quiet(&world);
}

#[test]
fn reset_before_a_user_has_come_gives_no_line() {
    let mut world = world_of(&["alice", "bob"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &[]);
    say(&mut world, 0, &target, "alone");
    let second = start_over(&mut world, 1, "second");
    change(&mut world, 0, group, GroupChange::Add(user("bob")));
    say(&mut world, second, &target, "here");
    history(&mut world, 0, &target);
    state(&mut world, 0, &target);
    assert_eq!(lines(&world, 0), []);
}

#[test]
fn strict_device_marks_only_the_former_identities_that_it_has_never_accepted() {
    let mut world = world_of(&["alice", "bob"]);
    start_strict(&mut world, 0);
    say(&mut world, 1, &to("alice"), "known");
    let second = start_over(&mut world, 1, "second");
    say(&mut world, second, &to("alice"), "unknown");
    assert_eq!(history(&mut world, 0, &to("bob")), ["known", "(doubtful) unknown"]);
    let third = start_over(&mut world, second, "third");
    say(&mut world, third, &to("alice"), "accepted");
    say(&mut world, 0, &to("bob"), "held");
    assert_eq!(world.devices[0].core.unsettled(), 1);
    world.carry_out(0, EncryptionQuery::AcceptIdentity { user: user("bob") });
    world.calm();
    world.restart(0);
    assert_eq!(history(&mut world, 0, &to("bob")), ["known", "(doubtful) unknown", "accepted", "held"]);
}

#[test]
fn member_who_had_declined_an_invitation_causes_no_question() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    world.turn_off(1);
    // The key log does not have the end of an invitation.
    show_change(&mut world, "alice", &target, &Change::Removed(user("carol")));
    change(&mut world, 0, group, GroupChange::Add(user("carol")));
    say(&mut world, 0, &target, "welcome");
    world.restart(1);
    assert_eq!(waits_for(&mut world, 1, &target), None);
}

#[test]
fn new_device_knows_where_encryption_began() {
    let mut world = world_of(&["alice", "bob"]);
    let plain = world.add("bob", "plain");
    say(&mut world, plain, &to("alice"), "plain");
    world.turn_off(plain);
    say(&mut world, 0, &to("bob"), "first");
    later_device(&mut world, "laptop");
    say(&mut world, 0, &to("bob"), "second");
    let tablet = later_device(&mut world, "tablet");
    assert_eq!(state(&mut world, tablet, &to("bob")).encrypted_from, Some(Seq(2)));
}

#[test]
fn member_who_returns_trusts_whom_a_device_has_admitted_meanwhile_before_it_was_signed_out() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (alice, bob, carol) = (0, 1, 2);
    let (group, tea) = create_group(&mut world, alice, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, alice, &tea, "one");
    world.calm();
    world.turn_off(bob);
    change(&mut world, alice, group, GroupChange::Remove(user("bob")));
    change(&mut world, alice, group, GroupChange::Add(user("carol")));
    let laptop = approved(&mut world, alice, "laptop");
    world.turn_off(alice);
    remove(&mut world, laptop, "phone", false);
    // Bob learns of the sign-out while the key log ends with his removal for him.
    say(&mut world, laptop, &to("bob"), "come back");
    world.restart(bob);
    world.calm();
    assert_eq!(history(&mut world, bob, &tea), ["one"]);
    change(&mut world, laptop, group, GroupChange::Add(user("bob")));
    say(&mut world, carol, &tea, "two");
    world.calm();
    say(&mut world, bob, &tea, "three");
    world.calm();
    assert_eq!(read(&world, bob, group), ["one", "two", "three"]);
    assert_eq!(read(&world, carol, group), ["two", "three"]);
    assert_quiet(&world);
}
