//! A server that shows false admissions to a device without state, which takes them on trust unless it is strict.

use iris_client_core::{
    ClientEvent, ConversationEncryption, EncryptionEvent, EncryptionFailure, EncryptionQuery, NewMessage,
    Query, RosterQuery, WaitReason,
};
use iris_e2ee::{Content, ContentKind, KeyEventHash, Outgoing, Place, Transcript};
use iris_types::limits::{KEY_CLOCK_SLACK_MS, UNCONFIRMED_WAIT_MS};
use iris_types::{
    BodyKind, Change, ConversationId, GroupChange, KeyEventNumber, MessageId, Policy, Role, Target,
};

use super::account::{add, create_recovery_key, device_key, list};
use super::attacks::false_identity;
use super::chat::*;
use super::collusion::force;
use super::hostile::prepared;
use crate::world::{World, text, user};

const EVE: usize = 2;

/// Returns a group of Alice and Bob that is so old that a new device begins at its last key epoch.
fn old_group() -> (World, ConversationId, Target) {
    let mut world = world_of(&["alice", "bob", "eve"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, 0, &target, "old");
    world.pass_ms(2 * KEY_CLOCK_SLACK_MS);
    world.calm();
    (world, group, target)
}

/// Adds a device of the user of `by` that gets no key log, and turns off all devices.
fn newcomer(world: &mut World, by: usize, group: ConversationId, name: &str) -> usize {
    world.server.key_log(group).is_stalled = true;
    let new = approved(world, by, name);
    world.run_for_ms(30_000);
    (0..=new).for_each(|at| world.turn_off(at));
    world.server.key_log(group).is_stalled = false;
    new
}

/// Starts a device that is off, as a strict one.
pub(crate) fn start_strict(world: &mut World, at: usize) {
    world.restart(at);
    world.devices[at].core.set_strict(true).unwrap();
}

fn withhold_key_backup(world: &mut World, name: &str) {
    world.server.keys.get_mut(&user(name)).unwrap().backup = Default::default();
}

/// Lets a device write. Returns the user whose admission the message waits for, or `None` if it is sent.
#[track_caller]
pub(crate) fn waits_for(world: &mut World, at: usize, target: &Target) -> Option<String> {
    let sends = world.server.sends.len();
    say(world, at, target, "secret");
    world.run_for_ms(2 * UNCONFIRMED_WAIT_MS);
    match waits(world, at).pop().filter(|_| world.server.sends.len() == sends) {
        Some(WaitReason::Unconfirmed { user }) => Some(user.to_string()),
        other => {
            assert_eq!((other, world.devices[at].core.unsettled()), (None, 0));
            None
        }
    }
}

pub(crate) fn state(world: &mut World, at: usize, with: &Target) -> ConversationEncryption {
    let answer = world.ask(at, EncryptionQuery::Conversation { with: with.clone() });
    let ClientEvent::Encryption(EncryptionEvent::Conversation { state, .. }) = answer else {
        panic!("{answer:?}")
    };
    state
}

fn unconfirmed(world: &mut World, at: usize, with: &Target) -> Vec<String> {
    state(world, at, with).unconfirmed.iter().map(ToString::to_string).collect()
}

/// Lets the server put a change into the chat, and nowhere else.
pub(crate) fn show_change(world: &mut World, from: &str, target: &Target, change: &Change) {
    inject(world, from, target, None, BodyKind::CHANGE, change.to_body().bytes());
}

/// Returns an old group, and a new device of Bob that is off. The key log has only admissions of Eve.
fn deceived_newcomer() -> (World, ConversationId, Target, usize) {
    let (mut world, group, target) = old_group();
    let laptop = newcomer(&mut world, 1, group, "laptop");
    withhold_key_backup(&mut world, "bob");
    *world.server.key_log(group) = Default::default();
    force(&mut world, EVE, group, &["alice", "bob", "eve"]);
    (world, group, target, laptop)
}

#[test]
fn strict_device_neither_writes_nor_signs_behind_false_admissions_and_heals_with_the_true_ones() {
    let (mut world, group, target) = old_group();
    let laptop = newcomer(&mut world, 1, group, "laptop");
    let real = std::mem::take(world.server.key_log(group));
    force(&mut world, EVE, group, &["alice", "bob", "eve"]);
    start_strict(&mut world, laptop);
    assert!(waits_for(&mut world, laptop, &target).is_some());
    assert_eq!(unconfirmed(&mut world, laptop, &target), ["alice", "eve"]);
    let answer = world.ask(laptop, Query::ChangeGroup { group, change: GroupChange::Add(user("carol")) });
    let failure = EncryptionFailure::Unconfirmed;
    assert!(
        matches!(answer, ClientEvent::Encryption(EncryptionEvent::Failed { failure: it, .. }) if it == failure)
    );
    assert!(!world.server.key_log(group).kinds().contains(&REKEYED));

    *world.server.key_log(group) = real;
    world.server.set_role(group, &user("eve"), None);
    world.restart(0);
    assert_eq!(unconfirmed(&mut world, laptop, &target), ["alice"]);
    world.carry_out(laptop, EncryptionQuery::Admit { group, user: user("alice") });
    world.run_for_ms(60_000);
    assert_eq!(read(&world, 0, group), ["old", "secret"]);
}

#[test]
fn strict_device_does_not_trust_the_roster_behind_an_empty_key_log() {
    let (mut world, group, target) = old_group();
    let laptop = newcomer(&mut world, 1, group, "laptop");
    *world.server.key_log(group) = Default::default();
    start_strict(&mut world, laptop);
    assert_eq!(unconfirmed(&mut world, laptop, &target), ["alice"]);
    // The answer counts only for the members whom the user has seen.
    world.server.set_role(group, &user("eve"), Some(Some(Role::Member)));
    world.carry_out(laptop, EncryptionQuery::Admit { group, user: user("alice") });
    assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "eve");
    assert_eq!(world.server.key_log(group).kinds(), []);
}

#[test]
fn no_change_in_the_chat_answers_the_question_of_a_strict_device() {
    let (mut world, _, target, laptop) = deceived_newcomer();
    start_strict(&mut world, laptop);
    for name in ["alice", "bob", "eve"] {
        show_change(&mut world, name, &target, &Change::Added(user("bob")));
        assert!(waits_for(&mut world, laptop, &target).is_some());
    }
}

#[test]
fn strict_device_asks_once_per_group_and_keeps_its_setting() {
    let mut world = world_of(&["alice", "bob", "carol", "dave"]);
    let (written, earlier) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, 1, &earlier, "before");
    start_strict(&mut world, 1);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
    let (_, own) = create_group(&mut world, 1, Policy::ADMINS_ADD, &["alice"]);
    world.restart(1);
    assert_eq!(waits_for(&mut world, 1, &earlier), None);
    assert_eq!(waits_for(&mut world, 1, &own), None);
    assert!(waits_for(&mut world, 1, &target).is_some());
    assert_eq!(unconfirmed(&mut world, 1, &target), ["alice", "carol"]);
    world.carry_out(1, EncryptionQuery::Admit { group, user: user("carol") });
    world.drain();
    world.restart(1);
    change(&mut world, 0, group, GroupChange::Add(user("dave")));
    say(&mut world, 1, &target, "more");
    assert_eq!(read(&world, 0, group), ["secret", "more"]);
    assert_eq!(read(&world, 0, written), ["before", "secret"]);
}

#[test]
fn message_that_waits_for_the_question_leaves_when_the_strict_behaviour_ends() {
    let mut world = world_of(&["alice", "bob"]);
    start_strict(&mut world, 1);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    assert!(waits_for(&mut world, 1, &target).is_some());
    world.devices[1].core.set_strict(false).unwrap();
    world.run_for_ms(60_000);
    assert_eq!(read(&world, 0, group), ["secret"]);
    world.restart(1);
    let query = world.devices[1].core.ask_strict().unwrap();
    world.drain();
    assert_eq!(world.devices[1].notices.last(), Some(&ClientEvent::Strict { query, is_on: false }));
}

#[test]
fn application_is_told_whose_word_a_new_device_trusts_before_the_first_message_leaves() {
    let (mut world, group, target, laptop) = deceived_newcomer();
    let confirmations = |world: &World, at: usize| -> Vec<EncryptionEvent> {
        let events = world.devices[at].encryption_events();
        events.filter(|event| matches!(event, EncryptionEvent::MembersConfirmed { .. })).cloned().collect()
    };
    world.restart(laptop);
    world.drain();
    let sends = world.server.sends.len();
    world.send(laptop, NewMessage::new(target.clone(), text("secret")));
    world.run_until(|world| world.server.sends.len() > sends);
    assert_eq!(confirmations(&world, laptop), [EncryptionEvent::MembersConfirmed { group, by: user("eve") }]);
    say(&mut world, laptop, &target, "more");
    assert_eq!((confirmations(&world, laptop).len(), confirmations(&world, 0).len()), (1, 0));
    world.restart(laptop);
    assert_eq!(state(&mut world, laptop, &target).confirmed_by, Some(user("eve")));
}

#[test]
fn false_member_cannot_stay_out_of_the_applications_member_list() {
    let (mut world, group, target, laptop) = deceived_newcomer();
    world.restart(laptop);
    world.server.set_role(group, &user("eve"), None);
    world.ask(laptop, Query::Roster(RosterQuery { group, after: None, limit: None }));
    world.server.set_role(group, &user("eve"), Some(Some(Role::Member)));
    assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "eve");
    assert_eq!(unconfirmed(&mut world, laptop, &target), ["eve"]);
}

/// Lets Eve begin a key epoch for all three users and write in it, as the server's accomplice.
fn eve_writes(world: &mut World, group: ConversationId) {
    let (key, list) = (device_key(world, EVE), list(world, "eve"));
    let after = KeyEventNumber(world.server.key_log(group).events.len() as u64);
    let prepared = prepared(world, EVE, group, after.0, &["alice", "bob", "eve"]);
    let (number, hash) = (after.next().unwrap(), KeyEventHash::of(&prepared.key_event));
    let place = Place { conversation: group, number, applied: after };
    let mut epoch = prepared.pending.confirm(place, hash).unwrap();
    world.server.append_key_event(group, CREATED, &user("eve"), prepared.key_event.into());
    world.server.set_role(group, &user("eve"), Some(Some(Role::Member)));
    let (id, content) =
        (MessageId::from_parts(world.server.now, [7; 10]), &Content::new(ContentKind::TEXT, b"hi").unwrap());
    let message =
        Outgoing { id, last_key_event: number, seen: Transcript::new(group, number).mark(), content };
    let bytes = epoch.keys.encrypt(&key, &list, message).unwrap();
    inject(world, "eve", &Target::Group(group), Some(id), BodyKind::ENCRYPTED, &bytes);
}

#[test]
fn new_text_of_a_member_whom_a_replaced_key_log_has_brought_is_doubtful() {
    let mut world = world_of(&["alice", "bob", "eve"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, 0, &target, "old");
    (0..3).for_each(|at| world.turn_off(at));
    *world.server.key_log(group) = Default::default();
    eve_writes(&mut world, group);
    world.restart(1);
    world.calm();
    assert_eq!(read(&world, 1, group), ["old", "(doubtful) hi"]);
}

#[test]
fn new_device_is_told_if_a_member_has_another_identity_than_the_admissions_name() {
    let (mut world, group, target) = old_group();
    world.turn_off(0);
    let identity = false_identity(&world, 1);
    world.change_keys("alice", |keys| keys.entries.push(identity));
    let laptop = newcomer(&mut world, 1, group, "laptop");
    world.restart(laptop);
    say(&mut world, laptop, &target, "hello");
    let changed = EncryptionEvent::IdentityChanged { user: user("alice"), blocks_sending: false };
    assert_eq!(world.devices[laptop].encryption_events().filter(|event| **event == changed).count(), 1);
}

#[test]
fn new_device_writes_without_a_question_while_all_others_are_off() {
    for recovers in [true, false] {
        let (mut world, group, target) = old_group();
        let key = create_recovery_key(&mut world, 1, None);
        (0..3).for_each(|at| world.turn_off(at));
        let desk = add(&mut world, "bob", "desk");
        world.code(desk);
        world.carry_out(
            desk,
            if recovers { EncryptionQuery::Recover { key } } else { EncryptionQuery::ResetIdentity },
        );
        assert_eq!(waits_for(&mut world, desk, &target), None);
        world.restart(0);
        world.calm();
        assert_eq!(read(&world, 0, group), ["old", "secret"]);
        assert_eq!(waits(&world, desk), []);
        assert_quiet(&world);
    }
}

#[test]
fn group_whose_creator_does_not_encrypt_needs_no_question() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let plain = world.add("alice", "plain");
    let (group, target) = create_group(&mut world, plain, Policy::ADMINS_ADD, &["bob", "carol", "dave"]);
    assert_eq!(waits_for(&mut world, 1, &target), None);
    // Dave turns encryption on when the group is encrypted already.
    world.pass_ms(2 * KEY_CLOCK_SLACK_MS);
    let dave = add(&mut world, "dave", "phone");
    world.calm();
    assert_eq!(waits_for(&mut world, dave, &target), None);
    assert_eq!(read(&world, 2, group), ["secret", "secret"]);
}
