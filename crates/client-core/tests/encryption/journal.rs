//! Senders repair a restore of the server from their journals.

use iris_client_core::{ClientEvent, Draft, EncryptionQuery, LossCause, LostMessage, NewMessage};
use iris_protocol::Versions;
use iris_types::limits::{JOURNAL_KEPT_MS, JOURNAL_MESSAGES_MAX};
use iris_types::{ConversationId, ErrorCode, GroupChange, Policy, Seq};

use super::account::{add, at_each_store, copy_of};
use super::chat::*;
use super::content::{send, world_with_timelines};
use crate::content::seal;
use crate::world::{World, message, user};

const ALICE: usize = 0;
const BOB: usize = 1;

fn lost(world: &World, at: usize) -> Vec<LostMessage> {
    let message = |notice| if let ClientEvent::Lost(lost) = notice { Some(lost) } else { None };
    world.devices[at].core.losses().into_iter().filter_map(message).collect()
}

/// Returns the text and the cause of each lost message.
fn causes(world: &World, at: usize) -> Vec<(String, LossCause)> {
    let text = |lost: &LostMessage| lost.body.as_ref().unwrap().as_text().unwrap().to_owned();
    lost(world, at).iter().map(|lost| (text(lost), lost.cause)).collect()
}

fn journaled_texts(world: &World, at: usize) -> usize {
    world.devices[at]
        .database
        .restored()
        .keys
        .iter()
        .filter(|(name, _)| name.starts_with("j/message/"))
        .count()
}

/// Returns the texts that the server has between alice and bob.
fn plain_history(world: &World) -> Vec<String> {
    let entries = world.server.history_of(&user("alice"), &user("bob"));
    entries.iter().map(|entry| entry.body.as_text().unwrap().to_owned()).collect()
}

pub(super) fn plain_world(names: &[&str]) -> World {
    let mut world = World::new(Versions::ALL);
    names.iter().for_each(|name| _ = world.add(name, "phone"));
    world.settle();
    world
}

pub(super) fn group_of_three(world: &mut World) -> ConversationId {
    let (group, target) = create_group(world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
    say(world, ALICE, &target, "kept");
    world.calm();
    group
}

#[test]
fn lost_messages_come_back_once_and_before_newer_ones_whenever_the_sender_crashes() {
    let mut template = world_of(&["alice", "bob"]);
    say(&mut template, ALICE, &to("bob"), "kept");
    let backup = template.server.clone();
    ["one", "two"].into_iter().for_each(|words| say(&mut template, ALICE, &to("bob"), words));
    template.calm();
    let ids = |world: &World| {
        Vec::from_iter(world.server.history_of(&user("alice"), &user("bob")).iter().map(|it| it.id))
    };
    template.is_down = true;
    template.disconnect(ALICE);
    say(&mut template, ALICE, &to("bob"), "newer");
    template.is_down = false;
    at_each_store(|doom| {
        let mut world = copy_of(&template);
        world.restore_server(backup.clone());
        doom(&mut world, ALICE);
        world.calm();
        assert_eq!(ids(&world)[..3], ids(&template));
        assert_eq!(
            read(&world, BOB, direct()).split_off(read(&world, BOB, direct()).len() - 3),
            ["one", "two", "newer"]
        );
        assert_eq!(world.devices[BOB].shown(), ["alice: newer"]);
        let is_old_result =
            |event: &ClientEvent| matches!(event, ClientEvent::Settled(it) if it.number.0 < 4);
        assert_eq!(world.devices[ALICE].count(is_old_result), 0);
        assert_eq!(lost(&world, ALICE), []);
        assert_quiet(&world);
        world.devices[ALICE].deaths
    });
}

#[test]
fn both_screens_learn_the_new_place_of_a_repeated_message() {
    let mut world = world_of(&["alice", "bob"]);
    let backup = world.server.clone();
    say(&mut world, ALICE, &to("bob"), "one");
    world.turn_off(ALICE);
    world.restore_server(backup);
    say(&mut world, BOB, &to("alice"), "new");
    world.calm();
    world.restart(ALICE);
    world.calm();
    for at in [ALICE, BOB] {
        let repeated = world.devices[at].notices.iter().filter_map(|notice| match notice {
            ClientEvent::Repeated { entry, .. } => Some((entry.seq, entry.body.as_text())),
            _ => None,
        });
        assert_eq!(Vec::from_iter(repeated), [(Seq(2), Some("one"))]);
        assert_eq!(read(&world, at, direct()), ["new", "one"]);
    }
    assert_quiet(&world);
}

/// Returns a world in which a restore has lost Alice's text "secret". She has not repeated it, because Bob has new keys.
fn world_with_loss() -> World {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, ALICE, &to("bob"), "kept");
    let backup = world.server.clone();
    say(&mut world, ALICE, &to("bob"), "secret");
    world.turn_off(ALICE);
    world.restore_server(backup);
    world.calm();
    world.carry_out(BOB, EncryptionQuery::ResetIdentity);
    world.calm();
    world.restart(ALICE);
    world.calm();
    world
}

#[test]
fn loss_ends_when_its_message_is_back_in_the_history() {
    let mut world = world_with_loss();
    let id = Some(lost(&world, ALICE)[0].id);
    world.send(ALICE, NewMessage { id, ..message("bob", "secret") });
    world.calm();
    assert_eq!(read(&world, BOB, direct()).last().unwrap(), "secret");
    assert_eq!(lost(&world, ALICE), []);
}

#[test]
fn loss_ends_if_a_gap_hides_that_a_copy_has_sent_its_message() {
    let mut world = world_with_loss();
    let id = Some(lost(&world, ALICE)[0].id);
    let original = world.devices[ALICE].database.clone();
    world.send(ALICE, NewMessage { id, ..message("bob", "secret") });
    world.calm();
    let last = world.server.last(&user("alice"));
    world.server.trimmed_to.insert(user("alice"), last.0);
    world.devices[ALICE].database = original;
    world.restart(ALICE);
    assert_eq!(lost(&world, ALICE).len(), 1);
    world.calm();
    assert!(world.devices[ALICE].events.iter().any(|it| matches!(it, ClientEvent::Gap { .. })));
    assert_eq!(lost(&world, ALICE), []);
}

#[test]
fn message_is_not_repeated_for_a_new_identity_but_can_be_sent_again() {
    let mut world = world_with_loss();
    assert_eq!(world.server.history_of(&user("alice"), &user("bob")).len(), 1);
    assert_eq!(
        world.devices[ALICE].notices.iter().filter(|it| matches!(it, ClientEvent::Lost(_))).count(),
        1
    );
    world.restart(ALICE);
    assert_eq!(causes(&world, ALICE), [("secret".to_owned(), LossCause::ReadersChanged)]);

    let number = lost(&world, ALICE)[0].number;
    let now = world.now_of(ALICE);
    assert!(world.devices[ALICE].core.send_again(number, None, now).unwrap().is_some());
    assert_eq!(world.devices[ALICE].core.send_again(number, None, now), Ok(None));
    world.calm();
    assert_eq!(read(&world, BOB, direct()).last().unwrap(), "secret");
    world.restart(ALICE);
    assert_eq!(lost(&world, ALICE), []);
}

#[test]
fn message_is_not_repeated_for_a_new_member_or_into_a_lost_group() {
    for mut world in
        [world_of(&["alice", "bob", "carol", "dave"]), plain_world(&["alice", "bob", "carol", "dave"])]
    {
        let group = group_of_three(&mut world);
        let backup = world.server.clone();
        say(&mut world, BOB, &group.into(), "before dave");
        let (_, vanished) = create_group(&mut world, BOB, Policy::ADMINS_ADD, &["carol"]);
        say(&mut world, BOB, &vanished, "in a lost group");
        world.turn_off(BOB);
        world.restore_server(backup);
        world.calm();
        world.pass_ms(1);
        change(&mut world, ALICE, group, GroupChange::Add(user("dave")));
        world.restart(BOB);
        world.calm();
        let [first, second] = &causes(&world, BOB)[..] else { panic!("{:?}", lost(&world, BOB)) };
        assert_eq!(*second, ("in a lost group".to_owned(), LossCause::Refused));
        assert_eq!(*first, ("before dave".to_owned(), LossCause::ReadersChanged));
        assert!(world.devices[BOB].core.is_idle());
    }
}

#[test]
fn message_whose_upload_is_lost_says_so() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    say(&mut world, ALICE, &to("bob"), "before");
    let backup = world.server.clone();
    let file = Draft::message("menu", None, Some(seal(b"menu").0)).unwrap();
    send(&mut world, ALICE, &to("bob"), file);
    world.turn_off(ALICE);
    world.restore_server(backup);
    world.calm();
    world.server.refuse_sends.push_back(Some(ErrorCode::InvalidBody.into()));
    for _ in 0..2 {
        world.restart(ALICE);
        world.calm();
        assert_eq!(causes(&world, ALICE), [("menu".to_owned(), LossCause::UploadGone)]);
    }
}

#[test]
fn text_leaves_the_journal_after_a_week_and_its_loss_is_still_reported() {
    let mut world = world_of(&["alice", "bob"]);
    let backup = world.server.clone();
    say(&mut world, ALICE, &to("bob"), "old");
    world.pass_ms(JOURNAL_KEPT_MS + 1);
    world.calm();
    assert_eq!(journaled_texts(&world, ALICE), 0);
    say(&mut world, ALICE, &to("bob"), "recent");
    world.restore_server(backup);
    world.restart(ALICE);
    world.calm();
    world.restart(ALICE);
    assert_eq!(causes(&world, ALICE), [("old".to_owned(), LossCause::TooOld)]);
    assert_eq!(history(&mut world, ALICE, &to("bob")), ["recent"]);
    let number = lost(&world, ALICE)[0].number;
    assert!(world.devices[ALICE].core.discard_lost(number));
    assert_eq!(lost(&world, ALICE), []);
}

#[test]
fn restore_is_noticed_without_an_inbox_entry_since_the_backup() {
    for is_place_taken in [false, true] {
        let mut world = plain_world(&["alice", "bob"]);
        say(&mut world, ALICE, &to("bob"), "kept");
        let backup = world.server.clone();
        let cursor = world.devices[ALICE].database.restored().cursor;
        say(&mut world, ALICE, &to("bob"), "lost");
        // The acknowledgement has come, but not the inbox entry.
        world.devices[ALICE].database.apply(vec![iris_client_core::StoreOperation::SetCursor(cursor)]);
        world.restore_server(backup);
        world.restart(ALICE);
        if is_place_taken {
            say(&mut world, ALICE, &to("bob"), "new");
        }
        world.calm();
        assert_eq!(plain_history(&world).iter().filter(|words| *words == "lost").count(), 1);
        assert_eq!(world.devices[BOB].shown().iter().filter(|line| *line == "alice: lost").count(), 1);
    }
}

#[test]
fn journal_keeps_a_bounded_number_of_texts() {
    let mut world = plain_world(&["alice"]);
    for _ in 0..=JOURNAL_MESSAGES_MAX {
        world.send(ALICE, message("bob", "hi"));
    }
    world.settle();
    assert!((JOURNAL_MESSAGES_MAX - 256..=JOURNAL_MESSAGES_MAX).contains(&journaled_texts(&world, ALICE)));
}

/// Returns a world in which a restore has lost the entry of bob's laptop. Alice knows it, and bob's devices are off.
fn world_with_cut_device_list() -> World {
    let mut world = world_of(&["alice", "bob"]);
    say(&mut world, ALICE, &to("bob"), "kept");
    world.calm();
    let backup = world.server.clone();
    let laptop = approved(&mut world, BOB, "laptop");
    say(&mut world, ALICE, &to("bob"), "lost");
    world.calm();
    world.turn_off(BOB);
    world.turn_off(laptop);
    world.restore_server(backup);
    world.calm();
    world
}

#[test]
fn device_list_that_a_restore_has_cut_raises_no_alarm_while_its_user_is_away() {
    let mut world = world_with_cut_device_list();
    world.ask(ALICE, EncryptionQuery::Contact { user: user("bob") });
    assert_eq!(world.devices[ALICE].alarms(), []);
}

#[test]
fn new_identity_can_write_although_the_admissions_name_a_lost_entry_of_the_former_one() {
    let mut world = world_with_cut_device_list();
    say(&mut world, ALICE, &to("bob"), "restored");
    world.calm();
    world.turn_off(ALICE);
    let tablet = add(&mut world, "bob", "tablet");
    world.calm();
    world.carry_out(tablet, EncryptionQuery::ResetIdentity);
    world.calm();
    say(&mut world, tablet, &to("alice"), "new identity");
    world.calm();
    assert_eq!(waits(&world, tablet), []);
    world.restart(ALICE);
    world.calm();
    assert_eq!(read(&world, ALICE, direct()).last().unwrap(), "new identity");
}
