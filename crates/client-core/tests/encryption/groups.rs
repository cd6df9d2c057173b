//! Groups: admissions, removals, history, and large key events.

use iris_client_core::{Alarm, ClientEvent, EncryptionEvent, EncryptionQuery, Outcome, Query, WaitReason};
use iris_e2ee::{EpochHeader, Slot};
use iris_types::limits::KEY_EVENT_PART_BYTES;
use iris_types::{ConversationId, ErrorCode, GroupChange, Policy};

use super::account::{add, at_each_store, stored};
use super::chat::*;
use crate::world::{World, user};

/// Returns the users whom the last `CREATED` or `REKEYED` admits.
pub(crate) fn admitted(world: &mut World, conversation: ConversationId) -> Vec<String> {
    let mut events = world.server.key_log(conversation).events.iter();
    let (event, bytes) = events.rfind(|(event, _)| [CREATED, REKEYED].contains(&event.kind)).unwrap();
    let slot = Slot { conversation, number: event.number, kind: event.kind, author: &event.author };
    let header = EpochHeader::decode(slot, bytes).unwrap();
    header
        .admissions(&bytes[header.admissions_range()])
        .unwrap()
        .users
        .keys()
        .map(ToString::to_string)
        .collect()
}

#[test]
fn invited_user_reads_from_joining_on_and_can_write_first() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, Policy::default(), &["bob"]);
    change(&mut world, 0, group, GroupChange::Invite(user("carol")));
    say(&mut world, 0, &target, "alone");
    change(&mut world, 1, group, GroupChange::Accept);
    say(&mut world, 0, &target, "two");
    world.turn_off(0);
    world.turn_off(1);
    change(&mut world, 2, group, GroupChange::Accept);
    say(&mut world, 2, &target, "three");
    (0..2).for_each(|at| world.restart(at));
    world.calm();
    assert_eq!(read(&world, 0, group), ["alone", "two", "three"]);
    assert_eq!(read(&world, 1, group), ["two", "three"]);
    // This server gives out the whole history, and the members give no keys for it.
    assert_eq!(history(&mut world, 2, &target), ["(waiting)", "(waiting)", "three"]);
    world.calm();
    assert_eq!(read(&world, 2, group), ["three"]);
    assert_quiet(&world);
}

#[test]
fn removed_member_decrypts_nothing_later_even_if_the_server_hides_the_removal() {
    for hides in [false, true] {
        let mut world = world_of(&["alice", "bob", "carol"]);
        let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
        say(&mut world, 1, &target, "before");
        world.server.key_log(group).hides_changes = hides;
        change(&mut world, 0, group, GroupChange::Remove(user("carol")));
        say(&mut world, 2, &target, "refused");
        assert_eq!(world.devices[2].outcomes()[0].1, Outcome::Failed(ErrorCode::NotMember.into()));
        world.server.set_role(group, &user("carol"), Some(Some(iris_types::Role::Member)));
        say(&mut world, usize::from(!hides), &target, "after");
        world.run_for_ms(600_000);
        assert_eq!(read(&world, 2, group), ["before", "(waiting)"]);
        assert_eq!(read(&world, usize::from(hides), group), ["before", "after"]);
        let alarm = Alarm::NotAdmitted { conversation: group, user: user("carol") };
        assert_eq!(world.devices[usize::from(!hides)].alarms(), [alarm]);
    }
}

#[test]
fn member_whom_the_server_invents_gets_no_keys_until_a_member_admits_them() {
    let mut world = world_of(&["alice", "bob", "eve"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    let plain = world.add("bob", "plain");
    change(&mut world, plain, group, GroupChange::Add(user("eve")));
    say(&mut world, 0, &target, "secret");
    say(&mut world, 2, &target, "hello");
    world.calm();
    assert_eq!(
        (read(&world, 2, group), waits(&world, 2)),
        (vec!["(waiting)".to_owned()], vec![WaitReason::NotAdmitted])
    );
    assert_eq!(world.devices[0].alarms(), [Alarm::NotAdmitted { conversation: group, user: user("eve") }]);
    let state = world.ask(1, EncryptionQuery::Conversation { with: target });
    let ClientEvent::Encryption(EncryptionEvent::Conversation { state, .. }) = state else {
        panic!("{state:?}")
    };
    assert_eq!(state.not_admitted, [user("eve")]);
    world.carry_out(1, EncryptionQuery::Admit { group, user: user("eve") });
    world.run_for_ms(60_000);
    assert_eq!(read(&world, 0, group), ["secret", "hello"]);
    assert_eq!(read(&world, 2, group), ["(waiting)", "hello"]);
}

#[test]
fn admission_is_signed_before_the_change_and_withdrawn_after_a_crash_without_it() {
    at_each_store(|doom| {
        let mut world = world_of(&["alice", "bob"]);
        let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &[]);
        doom(&mut world, 0);
        world.devices[0]
            .core
            .ask(Query::ChangeGroup { group, change: GroupChange::Add(user("bob")) })
            .unwrap();
        world.calm();
        world.devices[0].dies = None;
        let is_member = world.server.is_member(group, &user("bob"));
        assert_eq!(admitted(&mut world, group).len(), 1 + usize::from(is_member));
        say(&mut world, 0, &target, "hello");
        assert_eq!(read(&world, 1, group), ["hello"][..usize::from(is_member)]);
        assert_quiet(&world);
        world.devices[0].deaths
    });
}

#[test]
fn ciphertext_that_has_waited_for_an_approval_fails_if_its_author_has_left() {
    let mut world = world_of(&["alice", "bob"]);
    let laptop = approved(&mut world, 0, "laptop");
    let (group, target) = create_group(&mut world, 1, Policy::ADMINS_ADD, &["alice"]);
    say(&mut world, 0, &target, "one");
    world.devices[0].holds_requests = true;
    say(&mut world, 0, &target, "two");
    assert!(stored(&world, 0, "c/outbox/2").is_some());
    world.turn_off(0);
    world.carry_out(laptop, EncryptionQuery::ResetIdentity);
    world.calm();
    change(&mut world, laptop, group, GroupChange::Leave);

    // The ciphertext leaves only after the sync, which shows that the device is no longer approved.
    world.devices[0].holds_requests = false;
    world.restart(0);
    world.calm();
    assert_eq!(world.devices[0].ids_unsent().len(), 1);
    world.carry_out(0, EncryptionQuery::RequestApproval);
    world.approve(laptop, 0);
    world.calm();
    let (_, outcome) = world.devices[0].outcomes().pop().unwrap();
    assert_eq!(outcome, Outcome::Failed(ErrorCode::NotMember.into()));
}

#[test]
fn member_who_returns_reads_again_but_not_the_time_between() {
    let mut world = world_of(&["alice", "bob"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    world.turn_off(1);
    for (words, next) in [("in", GroupChange::Remove(user("bob"))), ("out", GroupChange::Add(user("bob")))] {
        say(&mut world, 0, &target, words);
        change(&mut world, 0, group, next);
    }
    change(&mut world, 0, group, GroupChange::Remove(user("bob")));
    change(&mut world, 0, group, GroupChange::Add(user("bob")));
    say(&mut world, 0, &target, "back");
    world.restart(1);
    assert_eq!(history(&mut world, 1, &target), ["in", "(waiting)", "back"]);
    world.calm();
    assert_eq!(read(&world, 1, group), ["in", "back"]);
    assert_quiet(&world);
}

#[test]
fn open_history_needs_a_signature_and_the_policy() {
    let mut world = world_of(&["alice", "bob", "carol", "dave"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &[]);
    say(&mut world, 0, &target, "old");
    let (open, plain) = (Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY), world.add("alice", "plain"));
    for (by, policy, newcomer, expected) in
        [(plain, open, 1, "(waiting)"), (0, open, 2, "old"), (plain, Policy::ADMINS_ADD, 3, "(waiting)")]
    {
        change(&mut world, by, group, GroupChange::SetPolicy(policy));
        let name = world.devices[newcomer].user.clone();
        change(&mut world, 0, group, GroupChange::Add(name));
        history(&mut world, newcomer, &target);
        world.calm();
        assert_eq!(history(&mut world, newcomer, &target), [expected]);
    }
    // The first box has brought the root key.
    assert!(!world.server.key_log(group).kinds().contains(&SHARED));
    assert_quiet(&world);
}

#[test]
fn member_who_signs_in_later_gets_the_root_keys() {
    let mut world = world_of(&["alice"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, 0, &target, "before");
    world.turn_off(0);
    let bob = add(&mut world, "bob", "phone");
    world.run_for_ms(5_000);
    assert_eq!(read(&world, bob, group), ["(waiting)"]);
    world.restart(0);
    world.drain();
    assert_eq!(read(&world, bob, group), ["before"]);
    assert_eq!(world.server.key_log(group).kinds().iter().filter(|kind| **kind == SHARED).count(), 1);
    assert_quiet(&world);
}

#[test]
fn newcomer_reads_only_the_end_of_the_key_log() {
    let mut world = world_of(&["alice", "bob"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &[]);
    for _ in 0..15 {
        change(&mut world, 0, group, GroupChange::Invite(user("carol")));
        change(&mut world, 0, group, GroupChange::Remove(user("carol")));
    }
    world.turn_off(1);
    change(&mut world, 0, group, GroupChange::Add(user("bob")));
    say(&mut world, 0, &target, "welcome");
    world.server.key_log(group).read = 0;
    world.restart(1);
    world.drain();
    assert_eq!(read(&world, 1, group), ["welcome"]);
    assert!(world.server.key_log(group).read < 10);
}

#[test]
fn large_group_is_created_in_parts_and_a_device_without_state_asks_before_it_creates_another() {
    let names: Vec<String> = (0..30).map(|number| format!("user{number:02}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut world = world_of(&names);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &names[1..]);
    assert!(world.server.key_log(group).events[0].1.len() > KEY_EVENT_PART_BYTES);
    say(&mut world, 29, &target, "all");
    assert!((0..30).all(|at| read(&world, at, group) == ["all"]));
    let laptop = approved(&mut world, 29, "laptop");
    world.turn_off(29);
    say(&mut world, laptop, &target, "helped");
    assert_eq!(world.server.key_log(group).kinds().iter().filter(|kind| **kind == CREATED).count(), 1);
    let tablet = approved(&mut world, laptop, "tablet");
    (0..=laptop).for_each(|at| world.turn_off(at));
    say(&mut world, tablet, &target, "alone");
    world.run_for_ms(19_000);
    assert_eq!(world.devices[tablet].core.unsettled(), 1);
    world.run_for_ms(2_000);
    world.restart(7);
    world.drain();
    assert_eq!(read(&world, 7, group), ["all", "helped", "alone"]);
    assert_quiet(&world);
}
