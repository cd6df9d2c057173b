//! A server that shows false admissions to a device without state, and the ways in which such a device confirms true ones.

use iris_client_core::{
    ClientEvent, ConversationEncryption, EncryptionEvent, EncryptionFailure, EncryptionQuery, NewMessage,
    Query, WaitReason,
};
use iris_e2ee::{Content, ContentKind, KeyEventHash, Outgoing, Place, Transcript};
use iris_types::keys::KeyEventKind;
use iris_types::limits::{KEY_CLOCK_SLACK_MS, UNCONFIRMED_WAIT_MS};
use iris_types::{
    BodyKind, Change, ConversationId, GroupChange, KeyEventNumber, MessageId, Policy, Role, Target,
};

use super::account::{add, create_recovery_key, device, device_key, list};
use super::attacks::false_identity;
use super::chat::*;
use super::collusion::force;
use super::hostile::prepared;
use crate::world::{World, text, user};

const EVE: usize = 2;

/// Returns a group of Alice and Bob that is so old that its first changes prove nothing to a new device.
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

fn state(world: &mut World, at: usize, with: &Target) -> ConversationEncryption {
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

#[test]
fn new_device_neither_writes_nor_signs_behind_false_admissions_and_heals_with_the_true_ones() {
    let (mut world, group, target) = old_group();
    let laptop = newcomer(&mut world, 1, group, "laptop");
    let (backup, real) =
        (world.server.keys[&user("bob")].backup.clone(), std::mem::take(world.server.key_log(group)));
    withhold_key_backup(&mut world, "bob");
    force(&mut world, EVE, group, &["alice", "bob", "eve"]);
    world.restart(laptop);
    assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "eve");
    assert_eq!(unconfirmed(&mut world, laptop, &target), ["eve"]);
    let answer = world.ask(laptop, Query::ChangeGroup { group, change: GroupChange::Add(user("carol")) });
    let failure = EncryptionFailure::Unconfirmed;
    assert!(
        matches!(answer, ClientEvent::Encryption(EncryptionEvent::Failed { failure: it, .. }) if it == failure)
    );
    assert!(!world.server.key_log(group).kinds().contains(&REKEYED));

    *world.server.key_log(group) = real;
    world.server.keys.get_mut(&user("bob")).unwrap().backup = backup;
    world.server.set_role(group, &user("eve"), None);
    world.restart(0);
    world.run_for_ms(60_000);
    assert_eq!(read(&world, 0, group), ["old", "secret"]);
}

#[test]
fn empty_key_log_does_not_make_the_roster_trusted() {
    let (mut world, group, target) = old_group();
    let laptop = newcomer(&mut world, 1, group, "laptop");
    withhold_key_backup(&mut world, "bob");
    *world.server.key_log(group) = Default::default();
    world.server.set_role(group, &user("eve"), Some(Some(Role::Member)));
    world.restart(laptop);
    assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "alice");
    world.carry_out(laptop, EncryptionQuery::Admit { group, user: user("alice") });
    assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "eve");
    assert_eq!(world.server.key_log(group).kinds(), []);
}

#[test]
fn root_key_from_a_false_key_log_confirms_nothing_to_the_next_device() {
    // The first time an unconfirmed device stores the root key, the second time one that knows better.
    for is_deceived in [true, false] {
        let (mut world, group, target) = old_group();
        let first = if is_deceived { newcomer(&mut world, 1, group, "laptop") } else { 1 };
        withhold_key_backup(&mut world, "bob");
        *world.server.key_log(group) = Default::default();
        force(&mut world, EVE, group, &["alice", "bob", "eve"]);
        world.restart(first);
        unconfirmed(&mut world, first, &target);
        world.calm();
        assert!(!world.server.keys[&user("bob")].backup.is_empty());
        let tablet = newcomer(&mut world, first, group, "tablet");
        world.restart(tablet);
        assert_eq!(waits_for(&mut world, tablet, &target).unwrap(), "eve", "{is_deceived}");
    }
}

#[test]
fn lost_device_confirms_nothing() {
    let (mut world, group, target) = old_group();
    let stolen = newcomer(&mut world, 1, group, "stolen");
    world.restart(1);
    world.carry_out(1, EncryptionQuery::RemoveDevice { device: device("stolen"), is_lost: true });
    let laptop = newcomer(&mut world, 1, group, "laptop");
    withhold_key_backup(&mut world, "bob");
    *world.server.key_log(group) = Default::default();
    force(&mut world, stolen, group, &["alice", "bob", "eve"]);
    world.restart(laptop);
    assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "alice");
    assert_eq!(unconfirmed(&mut world, laptop, &target), ["alice", "eve"]);
}

#[test]
fn new_member_trusts_only_the_signature_of_the_member_who_is_shown_to_have_added_them() {
    let mut world = world_of(&["alice", "bob", "eve"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &[]);
    world.turn_off(1);
    change(&mut world, 0, group, GroupChange::Add(user("bob")));
    world.turn_off(0);
    *world.server.key_log(group) = Default::default();
    force(&mut world, EVE, group, &["alice", "bob", "eve"]);
    world.restart(1);
    world.drain();
    assert_eq!(waits_for(&mut world, 1, &target).unwrap(), "eve");
    // Bob has not seen this change when he wrote.
    show_change(&mut world, "eve", &target, &Change::Added(user("bob")));
    assert_eq!(waits_for(&mut world, 1, &target).unwrap(), "eve");
}

#[test]
fn new_member_remembers_who_has_added_them() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    change(&mut world, 0, group, GroupChange::Add(user("carol")));
    for at in 1..3 {
        world.restart(at);
        assert_eq!(waits_for(&mut world, at, &target), None);
        assert_eq!(state(&mut world, at, &target).confirmed_by, Some(user("alice")));
    }
}

#[test]
fn application_is_told_whose_word_a_new_device_trusts_before_the_first_message_leaves() {
    let (mut world, group, target) = old_group();
    let laptop = newcomer(&mut world, 1, group, "laptop");
    withhold_key_backup(&mut world, "bob");
    *world.server.key_log(group) = Default::default();
    force(&mut world, EVE, group, &["alice", "bob", "eve"]);
    show_change(&mut world, "eve", &target, &Change::Added(user("bob")));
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
fn text_of_an_unverified_member_is_doubtful_after_a_sign_of_a_false_key_log() {
    for sign in ["damaged", "hidden", "replaced"] {
        let mut world = world_of(&["alice", "bob", "eve"]);
        world.turn_off(EVE);
        if sign != "replaced" {
            world.turn_off(1);
        }
        let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
        say(&mut world, 0, &target, "old");
        (0..2).for_each(|at| world.turn_off(at));
        if sign == "replaced" {
            *world.server.key_log(group) = Default::default();
        }
        eve_writes(&mut world, group);
        let (first, _) = &mut world.server.key_log(group).events[0];
        match sign {
            "damaged" => first.author = user("eve"),
            "hidden" => first.kind = KeyEventKind(99),
            _ => {}
        }
        world.restart(1);
        world.calm();
        assert_eq!(read(&world, 1, group).pop().unwrap(), "(doubtful) hi", "{sign}");
        world.restart(1);
        // The key backup keeps the first root key under each number.
        let lines = if sign == "replaced" { ["old", "(waiting)"] } else { ["(waiting)", "(doubtful) hi"] };
        assert_eq!(history(&mut world, 1, &target), lines, "{sign}");
    }
}

#[test]
fn change_that_the_user_of_a_new_device_has_not_seen_confirms_nothing() {
    for is_old in [true, false] {
        let (mut world, group, target) = old_group();
        let added = Change::Added(user("bob"));
        if is_old {
            show_change(&mut world, "eve", &target, &added);
            world.pass_ms(2 * KEY_CLOCK_SLACK_MS);
        }
        let laptop = newcomer(&mut world, 1, group, "laptop");
        withhold_key_backup(&mut world, "bob");
        *world.server.key_log(group) = Default::default();
        force(&mut world, EVE, group, &["alice", "bob", "eve"]);
        world.restart(laptop);
        assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "eve");
        show_change(&mut world, "eve", &target, &added);
        assert_eq!(waits_for(&mut world, laptop, &target).unwrap(), "eve");
    }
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
fn key_backup_confirms_the_admissions_to_a_recovered_device_while_all_others_are_off() {
    let (mut world, group, target) = old_group();
    let key = create_recovery_key(&mut world, 1, None);
    (0..3).for_each(|at| world.turn_off(at));
    let desk = add(&mut world, "bob", "desk");
    world.carry_out(desk, EncryptionQuery::Recover { key });
    assert_eq!(waits_for(&mut world, desk, &target), None);
    world.restart(0);
    world.calm();
    assert_eq!((read(&world, 0, group), waits(&world, desk)), (vec!["old".into(), "secret".into()], vec![]));
    assert_quiet(&world);
}

#[test]
fn without_a_key_backup_an_own_signature_or_one_admission_confirms_the_admissions() {
    for by in 0..2 {
        let (mut world, group, target) = old_group();
        let laptop = newcomer(&mut world, by, group, "laptop");
        ["alice", "bob"].iter().for_each(|name| withhold_key_backup(&mut world, name));
        world.restart(laptop);
        assert_eq!(waits_for(&mut world, laptop, &target).as_deref(), [None, Some("alice")][by]);
        world.carry_out(laptop, EncryptionQuery::Admit { group, user: user("alice") });
        world.restart(1 - by);
        world.calm();
        assert_eq!(read(&world, 1 - by, group), ["old", "secret"]);
        assert_quiet(&world);
    }
}

#[test]
fn group_whose_creator_does_not_encrypt_needs_the_admission_of_its_members() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let plain = world.add("alice", "plain");
    let (group, target) = create_group(&mut world, plain, Policy::ADMINS_ADD, &["bob", "carol"]);
    assert_eq!(waits_for(&mut world, 1, &target).unwrap(), "alice");
    for name in unconfirmed(&mut world, 1, &target) {
        world.carry_out(1, EncryptionQuery::Admit { group, user: user(&name) });
    }
    world.calm();
    assert_eq!(read(&world, 2, group), ["secret"]);
    assert_eq!(unconfirmed(&mut world, 2, &target), ["bob"]);
}
