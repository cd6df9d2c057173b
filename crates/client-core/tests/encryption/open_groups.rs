//! Open groups, which colleagues join by themselves, and a history that is opened to present members.

use iris_client_core::{ClientEvent, EncryptionQuery, NewMessage, Query};
use iris_types::limits::{ASKERS_PER_RE_KEY_MAX, BOX_EARLIER_ROOT_KEYS_MAX, ENTRY_WAIT_MS};
use iris_types::{Change, ConversationId, GroupChange, Policy, Target};

use super::account::{add, create_recovery_key};
use super::chat::{
    CREATED, REKEYED, REQUESTED, approved, assert_quiet, change, create_group, history, say, start_over,
    world_of,
};
use super::false_members::{show_change, start_strict};
use crate::world::{World, text, user};

const ALICE: usize = 0;
const BOB: usize = 1;
const CAROL: usize = 2;

/// Returns a closed group of Alice and Bob with two messages. Carol is outside.
pub(super) fn closed_group() -> (World, ConversationId, Target) {
    let mut world = world_of(&["alice", "bob", "carol"]);
    let (group, target) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    say(&mut world, ALICE, &target, "one");
    say(&mut world, BOB, &target, "two");
    (world, group, target)
}

pub(super) fn open_group() -> (World, ConversationId, Target) {
    let (mut world, group, target) = closed_group();
    change(&mut world, ALICE, group, GroupChange::SetOpen(true));
    world.calm();
    (world, group, target)
}

/// Checks that all work ends without an alarm.
#[track_caller]
pub(super) fn assert_rests(world: &mut World) {
    world.calm();
    assert_quiet(world);
}

pub(super) fn join(world: &mut World, at: usize, group: ConversationId) {
    change(world, at, group, GroupChange::Join);
    world.calm();
}

/// Returns the number of key epochs.
fn epochs(world: &mut World, group: ConversationId) -> usize {
    world.server.key_log(group).kinds().iter().filter(|kind| [CREATED, REKEYED].contains(kind)).count()
}

fn has_asked_for_keys(world: &mut World, group: ConversationId) -> bool {
    world.server.key_log(group).kinds().contains(&REQUESTED)
}

/// Makes a key epoch with one message, by adding and removing Dave.
fn say_in_new_epoch(world: &mut World, group: ConversationId, words: &str) {
    let is_in = world.server.is_member(group, &user("dave"));
    let step = if is_in { GroupChange::Remove(user("dave")) } else { GroupChange::Add(user("dave")) };
    change(world, ALICE, group, step);
    say(world, ALICE, &Target::Group(group), words);
}

#[test]
fn colleague_joins_reads_all_and_writes_without_anybody_acting() {
    let (mut world, group, target) = open_group();
    let before = epochs(&mut world, group);
    join(&mut world, CAROL, group);
    assert!(world.server.is_member(group, &user("carol")));
    assert_eq!(epochs(&mut world, group), before + 2);
    say(&mut world, CAROL, &target, "three");
    for at in [ALICE, BOB, CAROL] {
        assert_eq!(history(&mut world, at, &target), ["one", "two", "three"]);
    }
    assert!(!has_asked_for_keys(&mut world, group));
    assert_rests(&mut world);
}

#[test]
fn asker_reads_the_history_while_all_members_are_offline() {
    let (mut world, group, target) = open_group();
    world.turn_off(ALICE);
    world.turn_off(BOB);
    join(&mut world, CAROL, group);
    assert!(world.server.is_invited(group, &user("carol")));
    world.turn_off(CAROL);
    world.restart(BOB);
    world.calm();
    world.turn_off(BOB);
    world.restart(CAROL);
    world.calm();
    assert_eq!(history(&mut world, CAROL, &target), ["one", "two"]);
    say(&mut world, CAROL, &target, "three");
    world.calm();
    world.turn_off(CAROL);
    world.restart(ALICE);
    world.calm();
    assert_eq!(history(&mut world, ALICE, &target), ["one", "two", "three"]);
    assert_rests(&mut world);
}

#[test]
fn message_of_an_asker_waits_in_the_outbox_until_she_is_let_in() {
    let (mut world, group, target) = open_group();
    world.turn_off(ALICE);
    world.turn_off(BOB);
    join(&mut world, CAROL, group);
    world.send(CAROL, NewMessage::new(target.clone(), text("hello")));
    world.calm();
    world.restart(CAROL);
    world.calm();
    assert_eq!(world.devices[CAROL].outcomes(), []);
    world.restart(ALICE);
    world.run_for_ms(30_000);
    assert_eq!(history(&mut world, ALICE, &target), ["one", "two", "hello"]);
    assert_rests(&mut world);
}

#[test]
fn another_device_finishes_an_admission_at_whatever_step_the_first_has_crashed() {
    for steps in 0..3 {
        let (mut world, group, target) = open_group();
        world.turn_off(BOB);
        change(&mut world, CAROL, group, GroupChange::Join);
        world.turn_off(CAROL);
        let before = world.server.key_log(group).events.len();
        while world.server.key_log(group).events.len() < before + steps {
            if !world.step() {
                world.pass_ms(50);
            }
        }
        world.turn_off(ALICE);
        world.restart(BOB);
        world.run_for_ms(30_000);
        world.turn_off(BOB);
        world.restart(CAROL);
        world.calm();
        assert_eq!(history(&mut world, CAROL, &target), ["one", "two"], "after {steps} key events");
        assert_rests(&mut world);
    }
}

#[test]
fn many_who_join_at_once_share_their_key_events() {
    let (mut world, group, target) = open_group();
    world.server.page_items = 100;
    let count = ASKERS_PER_RE_KEY_MAX + 2;
    let askers = Vec::from_iter((0..count).map(|number| add(&mut world, &format!("new{number}"), "phone")));
    world.calm();
    let before = epochs(&mut world, group);
    for at in &askers {
        world.devices[*at].core.ask(Query::ChangeGroup { group, change: GroupChange::Join }).unwrap();
    }
    world.run_for_ms(2 * ENTRY_WAIT_MS);
    assert!(epochs(&mut world, group) <= before + 4, "{:?}", world.server.key_log(group).kinds());
    assert!(!has_asked_for_keys(&mut world, group));
    for at in askers {
        assert_eq!(history(&mut world, at, &target), ["one", "two"]);
    }
    assert_rests(&mut world);
}

#[test]
fn history_that_does_not_fit_into_one_box_comes_in_several() {
    let (mut world, group, target) = open_group();
    let dave = add(&mut world, "dave", "phone");
    world.calm();
    world.turn_off(dave);
    world.turn_off(BOB);
    let count = BOX_EARLIER_ROOT_KEYS_MAX + 3;
    (0..count).for_each(|number| say_in_new_epoch(&mut world, group, &number.to_string()));
    join(&mut world, CAROL, group);
    world.turn_off(ALICE);
    let read = history(&mut world, CAROL, &target);
    assert_eq!((read.len(), read.iter().filter(|line| line.starts_with('(')).count()), (count + 2, 0));
    assert!(!has_asked_for_keys(&mut world, group));
}

#[test]
fn one_who_has_joined_passes_the_history_on_from_a_new_device() {
    let (mut world, group, target) = open_group();
    join(&mut world, CAROL, group);
    let laptop = approved(&mut world, CAROL, "laptop");
    say(&mut world, laptop, &target, "three");
    [ALICE, BOB, CAROL].into_iter().for_each(|at| world.turn_off(at));
    let erin = add(&mut world, "erin", "phone");
    world.calm();
    join(&mut world, erin, group);
    world.turn_off(laptop);
    assert_eq!(history(&mut world, erin, &target), ["one", "two", "three"]);
    assert_rests(&mut world);
}

#[test]
fn new_device_lets_in_one_who_asked_before_it_came() {
    let (mut world, group, target) = open_group();
    let recovery_key = create_recovery_key(&mut world, ALICE, None);
    [ALICE, BOB].into_iter().for_each(|at| world.turn_off(at));
    join(&mut world, CAROL, group);
    // The request has expired from the inbox.
    world.server.trimmed_to.insert(user("alice"), world.server.last(&user("alice")).0);
    let laptop = add(&mut world, "alice", "laptop");
    world.carry_out(laptop, EncryptionQuery::Recover { key: recovery_key });
    world.calm();
    assert!(world.server.is_member(group, &user("carol")));
    world.turn_off(laptop);
    assert_eq!(history(&mut world, CAROL, &target), ["one", "two"]);
    assert_rests(&mut world);
}

#[test]
fn server_cannot_open_a_group() {
    let (mut world, group, target) = closed_group();
    let open = Policy::ADMINS_ADD.with_openness(true);
    world.server.set_policy(group, open);
    show_change(&mut world, "alice", &target, &Change::Policy(open));
    join(&mut world, CAROL, group);
    say(&mut world, ALICE, &target, "secret");
    say(&mut world, BOB, &target, "secret");
    world.calm();
    assert!(!world.server.is_member(group, &user("carol")));
    world.server.set_role(group, &user("carol"), Some(Some(iris_types::Role::Member)));
    assert_eq!(history(&mut world, CAROL, &target), ["(waiting)"; 4]);
}

#[test]
fn server_cannot_keep_a_group_open() {
    let (mut world, group, target) = open_group();
    change(&mut world, ALICE, group, GroupChange::SetOpen(false));
    world.calm();
    world.server.set_policy(group, Policy::ADMINS_ADD.with_openness(true));
    join(&mut world, CAROL, group);
    say(&mut world, BOB, &target, "secret");
    world.calm();
    assert!(!world.server.is_member(group, &user("carol")));
}

#[test]
fn new_identity_cannot_open_a_group_without_an_agreement() {
    let (mut world, group, target) = closed_group();
    let new = start_over(&mut world, ALICE);
    say(&mut world, BOB, &target, "three");
    let answer = world.ask(new, Query::ChangeGroup { group, change: GroupChange::SetOpen(true) });
    assert!(!matches!(answer, ClientEvent::GroupChanged { .. }), "{answer:?}");
    world.carry_out(BOB, EncryptionQuery::Agree { with: target.clone(), user: user("alice") });
    world.calm();
    change(&mut world, new, group, GroupChange::SetOpen(true));
    join(&mut world, CAROL, group);
    assert_eq!(history(&mut world, CAROL, &target), ["one", "two", "three"]);
}

#[test]
fn member_who_starts_over_reads_an_open_group_without_an_agreement() {
    let (mut world, _, target) = open_group();
    let new = start_over(&mut world, BOB);
    say(&mut world, ALICE, &target, "three");
    world.calm();
    world.turn_off(ALICE);
    assert_eq!(history(&mut world, new, &target), ["one", "two", "three"]);
}

#[test]
fn strict_device_lets_in_only_whom_its_user_adds() {
    let (mut world, group, target) = open_group();
    world.turn_off(BOB);
    start_strict(&mut world, ALICE);
    join(&mut world, CAROL, group);
    assert!(!world.server.is_member(group, &user("carol")));
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    world.calm();
    world.turn_off(ALICE);
    assert_eq!(history(&mut world, CAROL, &target), ["one", "two"]);
}

#[test]
fn one_who_withdraws_or_leaves_can_join_again() {
    let (mut world, group, target) = open_group();
    change(&mut world, CAROL, group, GroupChange::Join);
    change(&mut world, CAROL, group, GroupChange::Leave);
    world.calm();
    assert!(!world.server.is_member(group, &user("carol")));
    join(&mut world, CAROL, group);
    change(&mut world, CAROL, group, GroupChange::Leave);
    say(&mut world, BOB, &target, "three");
    join(&mut world, CAROL, group);
    say(&mut world, CAROL, &target, "four");
    assert_eq!(history(&mut world, CAROL, &target), ["one", "two", "three", "four"]);
    assert_rests(&mut world);
}

#[test]
fn shared_history_reaches_a_present_member_from_boxes() {
    let (mut world, group, target) = closed_group();
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    say(&mut world, ALICE, &target, "three");
    world.turn_off(CAROL);
    change(&mut world, ALICE, group, GroupChange::ShareHistory);
    world.calm();
    world.turn_off(ALICE);
    world.turn_off(BOB);
    world.restart(CAROL);
    world.calm();
    assert_eq!(history(&mut world, CAROL, &target), ["one", "two", "three"]);
    assert_rests(&mut world);
}

#[test]
fn group_shows_an_open_history_before_any_of_it_is_handed_over() {
    for change_of_admin in [GroupChange::ShareHistory, GroupChange::SetOpen(true)] {
        let (mut world, group, target) = closed_group();
        change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
        say(&mut world, ALICE, &target, "three");
        let before = epochs(&mut world, group);
        world.devices[ALICE].core.ask(Query::ChangeGroup { group, change: change_of_admin }).unwrap();
        while epochs(&mut world, group) == before {
            assert!(world.step());
        }
        world.turn_off(ALICE);
        let policy = world.server.groups[&group].policy;
        assert_eq!(policy, Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY));
        assert_rests(&mut world);
    }
}

#[test]
fn sharing_fails_and_gives_nothing_if_the_server_never_shows_the_open_history() {
    let (mut world, group, target) = closed_group();
    change(&mut world, ALICE, group, GroupChange::Add(user("carol")));
    say(&mut world, ALICE, &target, "three");
    let before = epochs(&mut world, group);
    world.server.ignores_policies = true;
    let answer = world.ask(ALICE, Query::ChangeGroup { group, change: GroupChange::ShareHistory });
    assert!(matches!(answer, ClientEvent::QueryFailed { .. }), "{answer:?}");
    assert_rests(&mut world);
    assert_eq!(epochs(&mut world, group), before);
}

#[test]
fn shared_history_skips_a_member_who_has_started_over() {
    let (mut world, group, target) = closed_group();
    let new = start_over(&mut world, BOB);
    say(&mut world, ALICE, &target, "three");
    change(&mut world, ALICE, group, GroupChange::ShareHistory);
    world.calm();
    let read = history(&mut world, new, &target);
    assert_eq!(Vec::from_iter(read.iter().filter(|line| !line.starts_with('('))), ["three"]);
}
