//! A server that lies about conversations, alone or with a member, a former member or the thief of a device.

use iris_client_core::{Alarm, ClientEvent, EncryptionQuery, NewGroup, Query};
use iris_e2ee::{KeysRequested, ListMark, Slot};
use iris_types::keys::KeyNotice;
use iris_types::{
    BodyKind, ConversationId, ErrorCode, GroupChange, GroupDescription, GroupTitle, InboxItem,
    KeyEventNumber, Policy, Role, Seq, Target,
};

use super::account::{device, device_key, list};
use super::chat::*;
use super::groups::admitted;
use super::hostile::created;
use crate::world::{World, user};

const OPEN: Policy = Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY);

/// Appends a `CREATED` of the device `by`, and puts its users into the roster.
pub(crate) fn force(world: &mut World, by: usize, group: ConversationId, users: &[&str]) {
    let (after, author) = (world.server.key_log(group).events.len() as u64, world.devices[by].user.clone());
    let bytes = created(world, by, group, after, users);
    world.server.append_key_event(group, CREATED, &author, bytes);
    users.iter().for_each(|name| world.server.set_role(group, &user(name), Some(Some(Role::Member))));
}

/// Lets Alice's devices read a group's key log.
fn notify(world: &mut World, group: ConversationId) {
    let notice =
        KeyNotice { key_event: Some((Target::Group(group), KeyEventNumber(99))), at: world.server.now };
    let mut pushes = Vec::new();
    world.server.append(&user("alice"), InboxItem::Keys(notice), &mut pushes);
    world.push(&pushes);
    world.drain();
}

/// Lets the device `by` ask Alice's devices for the root key of a key epoch.
fn ask_alice(world: &mut World, by: usize, group: ConversationId, epoch: u64) {
    let author = &world.devices[by].user.clone();
    let (list, wanted) = (ListMark::of(&list(world, &author.to_string())), vec![KeyEventNumber(epoch)]);
    let request = KeysRequested { list, wants_welcome: false, wanted, helpers: vec![user("alice")] };
    let number = KeyEventNumber(world.server.key_log(group).events.len() as u64 + 1);
    let bytes =
        request.sign(Slot { conversation: group, number, kind: REQUESTED, author }, &device_key(world, by));
    world.server.append_key_event(group, REQUESTED, author, bytes.into());
    notify(world, group);
}

fn new_group(members: &[&str]) -> Query {
    let (title, description) = (GroupTitle::new("Tea").unwrap(), GroupDescription::new("").unwrap());
    let members = members.iter().map(|name| user(name)).collect();
    Query::CreateGroup(NewGroup { title, description, policy: Policy::ADMINS_ADD, members })
}

#[test]
fn group_with_the_id_of_a_direct_conversation_gives_it_no_members() {
    let mut world = world_of(&["alice", "bob", "eve"]);
    let (group, _) = create_group(&mut world, 2, Policy::ADMINS_ADD, &[]);
    let invented = world.server.groups[&group].clone();
    world.server.groups.insert(direct(), invented);
    force(&mut world, 2, direct(), &["alice", "bob", "eve"]);
    notify(&mut world, direct());
    world.send(0, crate::world::message("bob", "secret"));
    world.drain();
    assert_eq!(admitted(&mut world, direct()), ["alice", "bob"]);
    world.restart(0);
    say(&mut world, 0, &to("bob"), "more");
    assert_eq!(read(&world, 1, direct()), ["secret", "more"]);
}

#[test]
fn new_group_is_neither_an_old_one_nor_begun_by_the_server() {
    let mut world = world_of(&["alice", "bob", "eve"]);
    let (old, _) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["eve"]);
    world.server.false_creation = Some(Ok(old));
    let answer = world.ask(0, new_group(&[]));
    assert!(matches!(answer, ClientEvent::QueryFailed { .. }), "{answer:?}");

    let known: Vec<ConversationId> = world.server.groups.keys().copied().collect();
    world.server.false_creation = Some(Err(ErrorCode::Busy));
    world.devices[0].core.ask(new_group(&["bob"])).unwrap();
    world.drain();
    let group = *world.server.groups.keys().find(|id| !known.contains(id)).unwrap();
    force(&mut world, 2, group, &["alice", "bob", "eve"]);
    notify(&mut world, group);
    world.server.false_creation = None;
    world.calm();
    say(&mut world, 0, &Target::Group(group), "secret");
    assert_eq!(admitted(&mut world, group), ["alice", "bob"]);
}

#[test]
fn removed_member_admits_neither_themselves_nor_others() {
    let mut world = world_of(&["alice", "bob", "carol", "eve"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob", "carol"]);
    change(&mut world, 0, group, GroupChange::Remove(user("carol")));
    force(&mut world, 2, group, &["alice", "bob", "carol", "eve"]);
    force(&mut world, 3, group, &["alice", "bob", "eve"]);
    force(&mut world, 3, group, &["alice", "bob", "carol", "eve"]);
    say(&mut world, 1, &target, "secret");
    assert_eq!(admitted(&mut world, group), ["alice", "bob"]);
    assert!(
        world.devices[1].alarms().contains(&Alarm::NotAdmitted { conversation: group, user: user("eve") })
    );
}

#[test]
fn removal_does_not_undo_an_unread_admission_by_the_removed_member() {
    let mut world = world_of(&["alice", "carol", "dave"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["carol"]);
    change(&mut world, 1, group, GroupChange::Add(user("dave")));
    world.server.key_log(group).is_stalled = true;
    change(&mut world, 0, group, GroupChange::Remove(user("carol")));
    world.server.key_log(group).is_stalled = false;
    say(&mut world, 0, &target, "hello");
    world.calm();
    assert_eq!(read(&world, 2, group), ["hello"]);
}

#[test]
fn lost_device_admits_nobody_even_in_an_earlier_key_log() {
    for goes_back in [false, true] {
        let mut world = world_of(&["alice", "bob", "eve"]);
        let laptop = approved(&mut world, 1, "laptop");
        let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
        let earlier = world.server.key_log(group).clone();
        world.turn_off(laptop);
        world.carry_out(1, EncryptionQuery::RemoveDevice { device: device("laptop"), is_lost: true });
        world.drain();
        if goes_back {
            say(&mut world, 0, &target, "re-keyed");
            *world.server.key_log(group) = earlier;
            notify(&mut world, group);
            world.restart(0);
        }
        force(&mut world, laptop, group, &["alice", "bob", "eve"]);
        say(&mut world, 0, &target, "secret");
        assert_eq!(admitted(&mut world, group), ["alice", "bob"], "{goes_back}");
    }
}

#[test]
fn false_key_log_gives_a_member_no_root_keys_from_before_their_admission() {
    let mut world = world_of(&["alice", "bob"]);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &[]);
    say(&mut world, 0, &target, "old");
    change(&mut world, 0, group, GroupChange::Add(user("bob")));
    world.turn_off(1);
    // The second time, the device must not trust the first false key log.
    for _ in 0..2 {
        *world.server.key_log(group) = Default::default();
        force(&mut world, 1, group, &["alice", "bob"]);
        notify(&mut world, group);
        ask_alice(&mut world, 1, group, 1);
        assert_eq!(world.server.key_log(group).kinds(), [CREATED, REQUESTED]);
    }
}

#[test]
fn device_that_has_missed_a_removal_shares_no_later_root_key_from_the_key_backup() {
    let mut world = world_of(&["alice", "carol"]);
    let laptop = approved(&mut world, 0, "laptop");
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["carol"]);
    say(&mut world, 0, &target, "before");
    world.turn_off(laptop);
    world.turn_off(1);
    let earlier = world.server.key_log(group).clone();
    change(&mut world, 0, group, GroupChange::Remove(user("carol")));
    say(&mut world, 0, &target, "after");
    assert_eq!(world.server.key_log(group).kinds()[2], REKEYED);
    world.turn_off(0);
    *world.server.key_log(group) = earlier;
    (0..2).for_each(|_| force(&mut world, 1, group, &["alice", "carol"]));
    world.restart(laptop);
    world.calm();
    ask_alice(&mut world, 1, group, 3);
    assert!(!world.server.key_log(group).kinds().contains(&SHARED));
}

#[test]
fn withheld_key_backup_gives_an_invented_member_no_old_root_key() {
    for (policy, is_spliced) in [(OPEN, false), (Policy::ADMINS_ADD, true)] {
        let mut world = world_of(&["alice", "eve", "bob"]);
        let laptop = approved(&mut world, 0, "laptop");
        world.turn_off(laptop);
        let (group, target) = create_group(&mut world, 0, policy, &[]);
        say(&mut world, 0, &target, "old");
        (0..2).for_each(|at| world.turn_off(at));
        let backup = std::mem::take(&mut world.server.keys.get_mut(&user("alice")).unwrap().backup);
        let real = std::mem::take(world.server.key_log(group));
        force(&mut world, 1, group, &["alice", "bob", "eve"]);
        world.restart(laptop);
        world.calm();
        if is_spliced {
            // Alice lets the laptop sign Eve's admission, and the server puts the true key event before that.
            world.server.set_role(group, &user("bob"), None);
            world.carry_out(laptop, EncryptionQuery::Admit { group, user: user("eve") });
            say(&mut world, laptop, &target, "on trust");
            assert_eq!(admitted(&mut world, group), ["alice", "eve"]);
            world.server.key_log(group).events[0] = real.events[0].clone();
        }
        world.server.keys.get_mut(&user("alice")).unwrap().backup = backup;
        let before = world.devices[laptop].alarms().len();
        ask_alice(&mut world, 1, group, 1);
        assert!(!world.server.key_log(group).kinds().contains(&SHARED), "{is_spliced}");
        let alarms = world.devices[laptop].alarms();
        assert!(alarms[before..].iter().any(|alarm| matches!(alarm, Alarm::InvalidKeyEvent { .. })));
        world.restart(laptop);
        say(&mut world, laptop, &target, "new");
        assert_eq!(admitted(&mut world, group), ["alice"]);
    }
}

#[test]
fn key_event_that_was_signed_behind_false_admissions_is_invalid_in_the_true_key_log() {
    let mut world = world_of(&["alice", "bob", "eve", "carol"]);
    let laptop = approved(&mut world, 0, "laptop");
    world.turn_off(laptop);
    let (group, target) = create_group(&mut world, 0, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, 1, &target, "old");
    (0..4).for_each(|at| world.turn_off(at));
    world.server.keys.get_mut(&user("alice")).unwrap().backup = Default::default();
    let real = std::mem::take(world.server.key_log(group));
    assert_eq!(real.kinds(), [CREATED]);
    force(&mut world, 2, group, &["alice", "bob", "carol", "eve"]);
    world.restart(laptop);
    world.calm();
    // Alice trusts Eve, so the laptop signs Eve's admission when it drops Carol. The server puts the true key event first.
    world.server.set_role(group, &user("carol"), None);
    world.carry_out(laptop, EncryptionQuery::Admit { group, user: user("eve") });
    say(&mut world, laptop, &target, "on trust");
    assert_eq!(admitted(&mut world, group), ["alice", "bob", "eve"]);
    world.turn_off(laptop);
    world.server.key_log(group).events[0] = real.events[0].clone();
    let mut events = world.server.key_log(group).events.iter();
    let number = events.find(|(event, _)| event.kind == REKEYED).unwrap().0.number;

    world.restart(1);
    world.calm();
    change(&mut world, 1, group, GroupChange::Add(user("carol")));
    say(&mut world, 1, &target, "secret");
    assert_eq!(admitted(&mut world, group), ["alice", "bob", "carol"]);
    let invalid = Alarm::InvalidKeyEvent { conversation: group, number, author: user("alice") };
    assert!(world.devices[1].alarms().contains(&invalid));
}

#[test]
fn new_device_gives_a_late_member_the_open_history_from_the_key_backup() {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, 0, OPEN, &[]);
    say(&mut world, 0, &target, "one");
    change(&mut world, 0, group, GroupChange::Add(user("bob")));
    say(&mut world, 0, &target, "two");
    let laptop = approved(&mut world, 0, "laptop");
    (0..2).for_each(|at| world.turn_off(at));
    change(&mut world, laptop, group, GroupChange::Add(user("carol")));
    history(&mut world, 2, &target);
    world.calm();
    assert_eq!(history(&mut world, 2, &target), ["one", "two"]);
    assert_eq!(world.devices[laptop].alarms(), []);
}

#[test]
fn old_message_is_rejected_even_if_the_server_holds_back_the_key_log() {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, 0, &to("bob"), "yes");
    let old = world.server.sends[0].clone();
    approved(&mut world, 0, "laptop");
    say(&mut world, 0, &to("bob"), "no");
    world.server.key_log(direct()).is_stalled = true;
    inject(&mut world, "alice", &to("bob"), Some(old.id), BodyKind::ENCRYPTED, old.body.bytes());
    world.calm();
    world.server.key_log(direct()).is_stalled = false;
    world.run_for_ms(60_000);
    assert_eq!(read(&world, 1, direct()), ["yes", "no", "(rejected)"]);
}

#[test]
fn false_seq_of_a_key_event_lets_no_plain_text_through() {
    let mut world = world_of(&["alice", "bob"]);
    world.turn_off(1);
    say(&mut world, 0, &to("bob"), "real");
    world.server.key_log(direct()).events[0].0.seq = Seq(1_000);
    world.restart(1);
    inject(&mut world, "alice", &to("bob"), None, BodyKind::TEXT, b"plain");
    assert_eq!(read(&world, 1, direct()), ["real", "(rejected)"]);
    assert_eq!(history(&mut world, 1, &to("alice")), ["real", "(rejected)"]);
}
