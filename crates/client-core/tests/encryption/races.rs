//! Honest devices whose steps overlap, or are cut by a crash. None of them may cause an alarm.

use iris_client_core::{ClientEvent, EncryptionConfig, EncryptionQuery, NewGroup, NewMessage, Query};
use iris_protocol::Versions;
use iris_types::request::{Answer, Request};
use iris_types::{
    ConversationId, ErrorCode, GroupChange, GroupDescription, GroupTitle, InboxItem, KeyEventNumber,
    MessageId, Policy, QueuedOutcome, QueuedResult, Target,
};

use super::account::{add, device};
use super::chat::*;
use super::groups::admitted;
use crate::world::{World, text, user};

const ALICE: usize = 0;
const BOB: usize = 1;
const CAROL: usize = 2;

fn epochs(world: &World, group: ConversationId) -> usize {
    world.server.key_logs[&group].kinds().iter().filter(|kind| [CREATED, REKEYED].contains(kind)).count()
}

/// Lets a device write, and checks that Carol has stayed admitted.
#[track_caller]
fn assert_carol_reads(world: &mut World, writer: usize, group: ConversationId) {
    say(world, writer, &Target::Group(group), "hello");
    world.calm();
    assert_eq!(read(world, CAROL, group).last().unwrap(), "hello");
    assert_quiet(world);
}

#[test]
fn admission_is_not_withdrawn_while_the_invitation_of_another_device_relies_on_it() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, _) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    world.calm();
    let invitation = Query::ChangeGroup { group, change: GroupChange::Invite(user("carol")) };
    // Alice's device signs the admission, and stops before it invites.
    world.devices[ALICE].core.ask(invitation.clone()).unwrap();
    world.run_until(|world| epochs(world, group) == 2);
    world.turn_off(ALICE);
    // The server takes Bob's invitation only after Alice's device has read the roster without it.
    world.server.refuses_changes = true;
    world.devices[BOB].core.ask(invitation).unwrap();
    world.drain();
    world.restart(ALICE);
    world.drain();
    assert_eq!(admitted(&mut world, group), ["alice", "bob", "carol"]);
    world.server.refuses_changes = false;
    world.calm();
    change(&mut world, CAROL, group, GroupChange::Accept);
    assert_carol_reads(&mut world, ALICE, group);
}

/// Returns a group that Alice's laptop has created before its approval, and the laptop. Her phone has admitted Bob.
fn group_of_a_new_laptop(world: &mut World, founders: &[&str]) -> (ConversationId, usize) {
    let laptop = add(world, "alice", "laptop");
    world.code(laptop);
    let (group, _) = create_group(world, laptop, Policy::ADMINS_ADD, founders);
    for name in founders {
        world.devices[ALICE].core.ask(EncryptionQuery::Admit { group, user: user(name) }).unwrap();
    }
    world.calm();
    assert_eq!(admitted(world, group)[1..], *founders);
    (group, laptop)
}

#[test]
fn creator_who_removes_a_founder_and_restarts_before_reading_the_key_log_keeps_later_members() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, laptop) = group_of_a_new_laptop(&mut world, &["bob"]);
    change(&mut world, laptop, group, GroupChange::Remove(user("bob")));
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    world.restart(laptop);
    world.approve(ALICE, laptop);
    assert_carol_reads(&mut world, laptop, group);
}

#[test]
fn creator_that_is_approved_hours_later_keeps_later_members() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, laptop) = group_of_a_new_laptop(&mut world, &["bob"]);
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    world.pass_ms(2 * 3_600_000);
    world.calm();
    world.approve(ALICE, laptop);
    assert_carol_reads(&mut world, laptop, group);
}

#[test]
fn creator_whose_answer_comes_after_the_key_log_keeps_later_members() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (title, description) = (GroupTitle::new("Tea").unwrap(), GroupDescription::new("").unwrap());
    let new = NewGroup { title, description, policy: Policy::ADMINS_ADD, members: vec![user("bob")] };
    world.server.false_creation = Some(Err(ErrorCode::Unavailable));
    world.devices[ALICE].core.ask(Query::CreateGroup(new)).unwrap();
    world.drain();
    let group = *world.server.groups.keys().next().unwrap();
    world.carry_out(BOB, EncryptionQuery::Admit { group, user: user("alice") });
    change(&mut world, BOB, group, GroupChange::Add(user("carol")));
    say(&mut world, BOB, &Target::Group(group), "first");
    assert_eq!(read(&world, ALICE, group), ["first"]);
    world.server.false_creation = None;
    world.run_until(|world| {
        world.devices[ALICE].count(|it| matches!(it, ClientEvent::GroupCreated { .. })) == 1
    });
    assert_carol_reads(&mut world, ALICE, group);
}

#[test]
fn remover_that_restarts_keeps_the_members_whom_the_removed_one_had_added() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, _) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    world.calm();
    change(&mut world, BOB, group, GroupChange::Add(user("carol")));
    world.server.key_log(group).is_stalled = true;
    change(&mut world, ALICE, group, GroupChange::Remove(user("bob")));
    world.restart(ALICE);
    world.server.key_log(group).is_stalled = false;
    assert_carol_reads(&mut world, ALICE, group);
}

/// A query for the state of encryption reads the key log, and then the roster. Meanwhile, a message of a new key epoch makes
/// the inbox wait for another read of the key log, which the refusal of the roster must not end.
#[test]
fn member_who_is_removed_while_reading_the_roster_decrypts_earlier_messages() {
    for steps in 0..4 {
        let mut world = world_of(&["alice", "bob", "carol"]);
        let (group, target) = create_group(&mut world, BOB, Policy::ADMINS_ADD, &["alice", "carol"]);
        say(&mut world, BOB, &target, "first");
        world.devices[ALICE].core.ask(EncryptionQuery::Conversation { with: target.clone() }).unwrap();
        (0..steps).for_each(|_| _ = world.step());
        world.while_suspended(ALICE, |world| {
            change(world, BOB, group, GroupChange::Remove(user("carol")));
            say(world, BOB, &target, "second");
            change(world, BOB, group, GroupChange::Remove(user("alice")));
        });
        world.calm();
        let shown = world.devices[ALICE].shown();
        assert!(shown.contains(&"bob: second".to_owned()), "after {steps} steps: {shown:?}");
        assert_quiet(&world);
    }
}

#[test]
fn two_devices_that_reset_the_identity_at_once_do_so_once_each() {
    for steps in 0..12 {
        let mut world = world_of(&["alice"]);
        let laptop = approved(&mut world, ALICE, "laptop");
        world.calm();
        let first = world.devices[ALICE].core.ask(EncryptionQuery::ResetIdentity).unwrap();
        (0..steps).for_each(|_| _ = world.step());
        let second = world.devices[laptop].core.ask(EncryptionQuery::ResetIdentity).unwrap();
        world.calm();
        for (at, query) in [(ALICE, first), (laptop, second)] {
            assert!(world.devices[at].events.contains(&ClientEvent::Done { query }), "after {steps} steps");
        }
        assert_ne!(world.devices[ALICE].has_keys(), world.devices[laptop].has_keys(), "after {steps} steps");
    }
}

#[test]
fn message_is_not_encrypted_before_a_queued_one_that_may_be_refused() {
    let mut world = World::new(Versions::ALL);
    for name in ["alice", "bob"] {
        world.add_encrypted(
            name,
            "phone",
            EncryptionConfig { key_backup: false, ..EncryptionConfig::default() },
        );
    }
    world.calm();
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    world.server.queue = Some(Vec::new());
    say(&mut world, ALICE, &target, "one");
    change(&mut world, ALICE, group, GroupChange::Invite(user("carol")));
    say(&mut world, ALICE, &target, "two");
    for (user, device, send) in world.server.queue.take().unwrap() {
        let id = send.id;
        let (answer, mut pushes) = world.server.handle(&user, &device, Request::SendMessage(send));
        let Some(Answer::Refused { refusal, .. }) = answer else { panic!("{answer:?}") };
        let result = QueuedResult { id, outcome: QueuedOutcome::Refused(refusal.code), at: world.server.now };
        world.server.append(&user, InboxItem::Queued(result), &mut pushes);
        world.push(&pushes);
    }
    world.calm();
    assert_eq!(read(&world, BOB, group), ["one", "two"]);
    assert_quiet(&world);
}

#[test]
fn old_key_log_from_a_replaced_core_raises_no_alarm() {
    let mut world = world_of(&["alice", "bob"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, ALICE, &target, "one");
    let known = world.server.key_log(group).events.len();
    change(&mut world, ALICE, group, GroupChange::Invite(user("carol")));
    world.server.key_log(group).stale_end = Some(known);
    say(&mut world, ALICE, &target, "two");
    world.calm();
    assert_eq!(read(&world, BOB, group), ["one", "two"]);
    assert_quiet(&world);
}

#[test]
fn message_that_a_restored_database_encrypts_again_in_a_new_key_epoch_raises_no_alarm() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, ALICE, &to("bob"), "one");
    world.calm();
    // The database is copied while the message has an id and no ciphertext.
    world.is_down = true;
    world.disconnect(ALICE);
    let id = Some(MessageId::from_parts(world.server.now, [7; 10]));
    world.send(ALICE, NewMessage { id, ..NewMessage::new(to("bob"), text("two")) });
    world.drain();
    let copy = world.devices[ALICE].database.clone();
    world.is_down = false;
    world.calm();
    // Alice's device notices the restore, renews its key and creates an MLS group. Its inbox is slow.
    world.devices[ALICE].database = copy;
    world.server.refuses_syncs = true;
    world.restart(ALICE);
    world.calm();
    world.server.refuses_syncs = false;
    world.calm();
    let sends = world.server.sends.iter().filter(|send| Some(send.id) == id);
    assert!(sends.map(|send| send.body.key_event()).is_sorted_by(|first, second| first < second));
    assert_eq!(world.server.sends.len(), 3);
    say(&mut world, ALICE, &to("bob"), "three");
    say(&mut world, BOB, &to("alice"), "four");
    assert_eq!(read(&world, BOB, direct()), ["one", "two", "three", "four"]);
    assert_quiet(&world);
}

#[test]
fn device_that_is_removed_while_the_first_key_event_is_made_gets_no_message() {
    let mut world = world_of(&["alice", "bob"]);
    approved(&mut world, BOB, "laptop");
    world.calm();
    let prekeys = |world: &World| world.server.keys[&user("bob")].prekeys[&device("laptop")].one_time.len();
    let before = prekeys(&world);
    world.send(ALICE, NewMessage::new(to("bob"), text("not for the laptop")));
    world.run_until(|world| prekeys(world) < before);
    // Bob's phone finds no key log in which it could announce the removal.
    world.while_suspended(ALICE, |world| {
        world.carry_out(BOB, EncryptionQuery::RemoveDevice { device: device("laptop"), is_lost: true });
        world.drain();
    });
    world.calm();
    assert_eq!(world.server.key_logs[&direct()].kinds()[..2], [CREATED, REKEYED]);
    assert!(world.server.sends.iter().all(|send| send.body.key_event() == Some(KeyEventNumber(2))));
    assert_eq!(read(&world, BOB, direct()), ["not for the laptop"]);
}
