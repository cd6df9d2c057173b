//! A new identity reads, changes and erases nothing from before it, until a member agrees.

use iris_client_core::{
    Anchor, ClientEvent, Content, ContentError, Draft, EncryptionFailure, EncryptionQuery, ItemKind,
    KeyChange, Outcome, Reference, StoreOperation,
};
use iris_types::limits::BOX_EARLIER_ROOT_KEYS_MAX;
use iris_types::{Attributes, ConversationId, GroupChange, Policy, Target};

use super::{lines, whole_page};
use crate::encryption::account::{add, failure};
use crate::encryption::chat::start_over;
use crate::encryption::chat::{approved, assert_quiet, change, create_group, direct, history, say, to};
use crate::encryption::content::{ALICE, BOB, changes, crafted, send, world_with_timelines, write};
use crate::encryption::removal::lose;
use crate::world::{World, user};

const CLOSED: &str = "(closed)";
const OPEN: Policy = Policy::ADMINS_ADD.with(Policy::OPEN_HISTORY);

/// Adds a device so much later that it does not follow the key events so far.
fn approved_later(world: &mut World, by: usize, with: &Target) -> usize {
    change_epoch(world, by, with);
    world.pass_ms(2 * 3_600_000);
    world.calm();
    approved(world, by, "later")
}

fn change_epoch(world: &mut World, at: usize, with: &Target) {
    world.pass_ms(8 * 86_400_000);
    world.calm();
    say(world, at, with, "-");
    world.calm();
}

/// Returns the texts that a device shows, without those of [`change_epoch`].
fn shown(world: &mut World, at: usize, with: &Target) -> Vec<String> {
    whole_page(world, at, with, &Anchor::Latest, 200);
    world.calm();
    let mut items = whole_page(world, at, with, &Anchor::Latest, 200).items;
    items.retain(|item| !matches!(item.kind, ItemKind::Change(_)));
    let line = |line: String| if line.starts_with("Unreadable") { CLOSED.to_owned() } else { line };
    lines(&items).into_iter().map(line).filter(|line| line != "-").collect()
}

/// Returns the last line about changed keys in a chat that a device has just opened.
fn last_line(world: &mut World, at: usize, with: &Target) -> KeyChange {
    world.ask(at, EncryptionQuery::Conversation { with: with.clone() });
    world.calm();
    let last = world.devices[at].notices.iter().rev().find_map(|notice| match notice {
        ClientEvent::KeysChanged { with: of, changes } if of == with => changes.last().cloned(),
        _ => None,
    });
    last.unwrap_or_else(|| panic!("device {at} shows no line"))
}

fn agree(with: &Target, name: &str) -> EncryptionQuery {
    EncryptionQuery::Agree { with: with.clone(), user: user(name) }
}

fn edit(target: &Reference, text: &str) -> Content {
    Content::Edit { target: target.clone(), version: u64::MAX, text: text.to_owned() }
}

/// Sends a change as a client does that checks nothing.
fn force(world: &mut World, at: usize, with: &Target, content: &Content, is_quiet: bool) {
    let mut attributes = Attributes::new();
    attributes.quiet = is_quiet;
    // Without a timeline, a device does not know where the target lies.
    world.devices[at].has_timeline = false;
    world.restart(at);
    assert!(matches!(send(world, at, with, crafted(content, &attributes)), Outcome::Sent { .. }));
    world.calm();
    world.devices[at].has_timeline = true;
    world.restart(at);
    world.calm();
}

/// Makes a device's keys look as release 0.3 has stored them.
fn forget_floors(world: &mut World, at: usize, conversation: ConversationId) {
    let name = format!("c/{:032x}/floors", u128::from_be_bytes(conversation.0));
    world.devices[at].database.apply(vec![StoreOperation::PutKeys { name, bytes: None }]);
    world.restart(at);
    world.calm();
}

#[test]
fn changes_of_earlier_messages_reach_no_device_no_history_and_no_program() {
    for is_quiet in [true, false] {
        let mut world = world_with_timelines(&["alice", "bob"]);
        let asked = write(&mut world, BOB, &to("alice"), "pay 1111");
        let approval = write(&mut world, ALICE, &to("bob"), "approved");
        let intruder = start_over(&mut world, BOB);
        let own = write(&mut world, intruder, &to("alice"), "helo");
        send(&mut world, intruder, &to("alice"), Draft::edit(own, "hello").unwrap());
        // A timeline would have the server remove the body, and the simple server has no floors.
        world.devices[intruder].has_timeline = false;
        world.restart(intruder);
        let reaction =
            Content::Reaction { target: approval, version: u64::MAX, emoji: vec!["👎".to_owned()] };
        for content in [edit(&asked, "pay 9999"), reaction, Content::Deletion { target: asked }] {
            force(&mut world, intruder, &to("alice"), &content, is_quiet);
        }
        world.calm();
        assert!(matches!(&changes(&world, ALICE)[..], [Content::Edit { text, .. }] if text == "hello"));
        let later = approved_later(&mut world, ALICE, &to("bob"));
        for at in [ALICE, later] {
            assert_eq!(shown(&mut world, at, &to("bob")), ["pay 1111", "approved", "hello"], "device {at}");
            assert_eq!(
                history(&mut world, at, &to("bob")),
                ["pay 1111", "approved", "hello", "-"],
                "device {at}, {is_quiet}"
            );
            let page = whole_page(&mut world, at, &to("bob"), &Anchor::Latest, 50);
            assert_eq!(page.items[1].message().unwrap().reactions, []);
        }
        assert_quiet(&world);
    }
}

#[test]
fn edit_that_waits_in_the_outbox_during_a_reset_fails() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let earlier = write(&mut world, BOB, &to("alice"), "pay 1111");
    world.calm();
    let began = world.server.now;
    world.pass_ms(1_000);
    world.carry_out(BOB, EncryptionQuery::ResetIdentity);
    let waiting = Content::Edit { target: earlier, version: began.0, text: "pay 9999".to_owned() };
    let body = Draft { attributes: Some(Attributes::new()), ..Draft::new(waiting) }.to_body().unwrap();
    let outcome = send(&mut world, BOB, &to("alice"), body);
    assert_eq!(outcome, Outcome::Failed(ContentError::BeforeNewKeys.into()));
    assert_eq!(shown(&mut world, BOB, &to("alice")), ["pay 1111"]);
}

#[test]
fn sender_shows_no_more_of_its_change_than_the_readers() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let earlier = write(&mut world, BOB, &to("alice"), "pay 1111");
    world.pass_ms(1_000);
    world.carry_out(BOB, EncryptionQuery::ResetIdentity);
    world.calm();
    world.devices[BOB].trusts_complete_drafts = true;
    world.restart(BOB);
    let body = crafted(&edit(&earlier, "pay 9999"), &Attributes::new());
    assert!(matches!(send(&mut world, BOB, &to("alice"), body), Outcome::Sent { .. }));
    assert_eq!(shown(&mut world, ALICE, &to("bob")), ["pay 1111"]);
    assert_eq!(shown(&mut world, BOB, &to("alice")), ["pay 1111"]);
}

#[test]
fn deletion_is_not_refused_for_a_floor_that_has_fallen_unnoticed() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let secret = write(&mut world, BOB, &to("alice"), "password");
    world.pass_ms(1_000);
    world.carry_out(BOB, EncryptionQuery::ResetIdentity);
    write(&mut world, BOB, &to("alice"), "new keys");
    world.calm();
    world.while_suspended(BOB, |world| world.carry_out(ALICE, agree(&to("bob"), "bob")));
    let outcome = send(&mut world, BOB, &to("alice"), Draft::deletion(secret).unwrap());
    assert!(matches!(outcome, Outcome::Sent { .. }), "{outcome:?}");
    assert_eq!(shown(&mut world, ALICE, &to("bob")), ["(deleted by bob)", "new keys"]);
}

#[test]
fn change_that_arrives_before_its_target_is_judged_when_that_comes() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let earlier = write(&mut world, BOB, &to("alice"), "pay 1111");
    let new = start_over(&mut world, BOB);
    let own = write(&mut world, new, &to("alice"), "helo");
    change_epoch(&mut world, ALICE, &to("bob"));
    world.pass_ms(40 * 86_400_000);
    world.calm();
    force(&mut world, new, &to("alice"), &edit(&earlier, "pay 9999"), true);
    send(&mut world, new, &to("alice"), Draft::edit(own, "hello").unwrap());
    world.server.page_items = 1;
    let later = approved_later(&mut world, ALICE, &to("bob"));
    assert_eq!(shown(&mut world, later, &to("bob")), ["pay 1111", "hello"]);
}

#[test]
fn one_agreement_gives_the_history_back_with_everybody_offline_but_allows_no_edit() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let secret = write(&mut world, BOB, &to("alice"), "password");
    let typo = write(&mut world, BOB, &to("alice"), "helo");
    let new = start_over(&mut world, BOB);
    assert_eq!(shown(&mut world, new, &to("alice")), [CLOSED, CLOSED]);
    let refused = Outcome::Failed(ContentError::BeforeNewKeys.into());
    assert_eq!(send(&mut world, new, &to("alice"), Draft::deletion(secret.clone()).unwrap()), refused);
    let own = last_line(&mut world, new, &to("alice"));
    assert!(own.is_past_closed && !own.can_agree);
    assert_eq!(failure(&mut world, new, agree(&to("alice"), "bob")), EncryptionFailure::NoEarlierKeys);
    assert!(last_line(&mut world, ALICE, &to("bob")).can_agree);

    world.turn_off(new);
    world.carry_out(ALICE, agree(&to("bob"), "bob"));
    let key_events = world.server.key_log(direct()).events.len();
    world.carry_out(ALICE, agree(&to("bob"), "bob"));
    assert_eq!(world.server.key_log(direct()).events.len(), key_events);
    world.turn_off(ALICE);
    world.restart(new);
    world.calm();
    assert_eq!(shown(&mut world, new, &to("alice")), ["password", "helo"]);
    let line = last_line(&mut world, new, &to("alice"));
    assert_eq!((line.is_past_closed, line.agreed_by), (false, Some(user("alice"))));

    assert_eq!(send(&mut world, new, &to("alice"), Draft::edit(typo.clone(), "hello").unwrap()), refused);
    force(&mut world, new, &to("alice"), &edit(&typo, "pay 9999"), true);
    send(&mut world, new, &to("alice"), Draft::deletion(secret).unwrap());
    world.restart(ALICE);
    world.calm();
    assert_eq!(shown(&mut world, ALICE, &to("bob")), ["(deleted by bob)", "helo"]);
    assert_quiet(&world);
}

#[test]
fn open_history_stays_closed_to_whom_a_new_identity_adds_until_the_agreement() {
    for helper in ["first", "upgraded", "later"] {
        let mut world = world_with_timelines(&["alice", "bob", "adam"]);
        let adam = 2;
        let (group, with) = create_group(&mut world, BOB, OPEN, &["alice"]);
        say(&mut world, ALICE, &with, "complaint");
        let new = start_over(&mut world, BOB);
        change(&mut world, new, group, GroupChange::Add(user("adam")));
        let mut alice = ALICE;
        if helper == "upgraded" {
            world.calm();
            forget_floors(&mut world, ALICE, group);
        } else if helper == "later" {
            alice = approved_later(&mut world, ALICE, &with);
            world.turn_off(ALICE);
        }
        say(&mut world, alice, &with, "hello");
        // A changed client would ask for the keys. One that has not derived its floor does.
        forget_floors(&mut world, adam, group);
        let read = |world: &mut World, at| shown(world, at, &with).contains(&"complaint".to_owned());
        assert!(!read(&mut world, adam) && !read(&mut world, new), "{helper}");

        let line = last_line(&mut world, alice, &with);
        assert_eq!((line.can_agree, line.added), (true, vec![user("adam")]), "{helper}");
        world.carry_out(alice, agree(&with, "bob"));
        world.run_for_ms(300_000);
        assert!(read(&mut world, adam) && read(&mut world, new), "{helper}");
        assert_quiet(&world);
    }
}

#[test]
fn agreement_gives_back_only_what_the_user_had() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let (group, with) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &[]);
    say(&mut world, ALICE, &with, "before bob");
    change(&mut world, ALICE, group, GroupChange::Add(user("bob")));
    say(&mut world, ALICE, &with, "with bob");
    let since = |world: &mut World| {
        let (event, bytes) = world.server.key_log(group).events.last().cloned().unwrap();
        let slot = iris_e2ee::Slot {
            conversation: group,
            number: event.number,
            kind: event.kind,
            author: &event.author,
        };
        let header = iris_e2ee::EpochHeader::decode(slot, &bytes).unwrap();
        header.admissions(&bytes[header.admissions_range()]).unwrap().users[&user("bob")].since
    };
    let former = since(&mut world);
    world.turn_off(ALICE);
    let new = start_over(&mut world, BOB);
    world.restart(ALICE);
    // The person has not been shown these keys yet.
    assert_eq!(failure(&mut world, ALICE, agree(&with, "bob")), EncryptionFailure::SafetyNumberChanged);
    world.carry_out(ALICE, agree(&with, "bob"));
    assert_eq!(since(&mut world), former);
    assert_eq!(shown(&mut world, new, &with), [CLOSED, "with bob"]);
    assert_quiet(&world);
}

#[test]
fn agreement_reaches_behind_a_restore_that_has_lost_key_events() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "first");
    world.calm();
    let backup = world.server.clone();
    change_epoch(&mut world, ALICE, &to("bob"));
    world.restore_server(backup);
    world.calm();
    write(&mut world, ALICE, &to("bob"), "second");
    let new = start_over(&mut world, BOB);
    world.carry_out(ALICE, agree(&to("bob"), "bob"));
    assert_eq!(shown(&mut world, new, &to("alice")), ["first", "second"]);
}

#[test]
fn user_whose_identity_a_restore_has_lost_starts_over_and_is_admitted_by_a_device_that_never_knew_it() {
    let mut world = world_with_timelines(&["alice"]);
    let backup = world.server.clone();
    let bob = add(&mut world, "bob", "phone");
    world.calm();
    write(&mut world, ALICE, &to("bob"), "first");
    world.turn_off(bob);
    world.restore_server(backup);
    world.calm();
    // Alice's phone has begun a key log that names Bob's lost identity. Her laptop cannot know that one.
    let laptop = approved(&mut world, ALICE, "laptop");
    say(&mut world, ALICE, &to("bob"), "second");
    world.turn_off(ALICE);
    let new = add(&mut world, "bob", "new");
    world.calm();
    say(&mut world, new, &to("alice"), "again");
    world.calm();
    say(&mut world, laptop, &to("bob"), "welcome back");
    assert!(
        history(&mut world, new, &to("alice")).ends_with(&["again".to_owned(), "welcome back".to_owned()])
    );
}

#[test]
fn device_that_has_lost_its_root_keys_marks_only_the_texts_of_the_lost_device() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    for (at, text) in [(ALICE, "one"), (laptop, "two"), (ALICE, "three")] {
        write(&mut world, at, &to("bob"), text);
    }
    world.calm();
    // Bob starts over on another device, which then lets the first one in again.
    let new = start_over(&mut world, BOB);
    world.restart(BOB);
    world.calm();
    world.carry_out(BOB, EncryptionQuery::RequestApproval);
    world.approve(new, BOB);
    world.calm();
    world.carry_out(ALICE, lose("laptop"));
    world.calm();
    world.restart(BOB);
    world.calm();
    assert_eq!(shown(&mut world, BOB, &to("alice")), ["one", "(doubtful) two", "three"]);
    assert!(!history(&mut world, BOB, &to("alice")).contains(&"one".to_owned()));
}

#[test]
fn device_outside_the_key_epoch_knows_the_floor_of_a_user_whose_first_identity_no_key_event_has_named() {
    let mut world = world_with_timelines(&["alice"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    world.calm();
    let (group, tea) = create_group(&mut world, ALICE, OPEN, &["bob"]);
    say(&mut world, ALICE, &tea, "early");
    world.calm();
    // The laptop becomes idle, and is left out.
    world.turn_off(laptop);
    world.change_keys("alice", |keys| keys.sessions.retain(|device| device.as_str() != "laptop"));
    change_epoch(&mut world, ALICE, &tea);
    world.turn_off(ALICE);
    // Bob signs in and starts over, and neither of his identities gets as far as the key log.
    world.server.key_log(group).is_stalled = true;
    let first = add(&mut world, "bob", "phone");
    world.calm();
    let new = start_over(&mut world, first);
    world.turn_off(new);
    world.server.key_log(group).is_stalled = false;
    // The phone comes before his user key, and so leaves his first box to the laptop.
    let keys = world.server.keys_of(&user("bob"));
    let whole = keys.clone();
    keys.entries.pop();
    keys.values.clear();
    world.restart(ALICE);
    change_epoch(&mut world, ALICE, &tea);
    say(&mut world, ALICE, &tea, "late");
    world.calm();
    world.turn_off(ALICE);
    *world.server.keys_of(&user("bob")) = whole;
    world.restart(laptop);
    world.calm();
    say(&mut world, laptop, &tea, "last");
    world.restart(new);
    world.calm();
    let shown = shown(&mut world, new, &tea);
    assert_eq!(shown.first().map(String::as_str), Some(CLOSED));
    assert_eq!(shown[shown.len() - 2..], ["late", "last"]);
}

#[test]
fn long_history_comes_in_several_boxes() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "first");
    for _ in 0..=BOX_EARLIER_ROOT_KEYS_MAX {
        change_epoch(&mut world, ALICE, &to("bob"));
    }
    let new = start_over(&mut world, BOB);
    world.turn_off(new);
    assert!(last_line(&mut world, ALICE, &to("bob")).can_agree);
    world.carry_out(ALICE, agree(&to("bob"), "bob"));
    world.turn_off(ALICE);
    world.restart(new);
    world.calm();
    assert_eq!(shown(&mut world, new, &to("alice")), ["first"]);
}

#[test]
fn restore_that_loses_an_agreement_offers_it_again() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "earlier");
    let new = start_over(&mut world, BOB);
    write(&mut world, new, &to("alice"), "back");
    world.calm();
    world.turn_off(new);
    let backup = world.server.clone();
    world.carry_out(ALICE, agree(&to("bob"), "bob"));
    write(&mut world, ALICE, &to("bob"), "there");
    world.restore_server(backup);
    world.restart(new);
    world.run_for_ms(60_000);
    assert!(last_line(&mut world, ALICE, &to("bob")).can_agree);
    world.carry_out(ALICE, agree(&to("bob"), "bob"));
    assert_eq!(shown(&mut world, new, &to("alice")), ["earlier", "back", "there"]);
    assert_quiet(&world);
}

#[test]
fn server_that_hides_the_early_key_log_lets_no_edit_through() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let earlier = write(&mut world, BOB, &to("alice"), "pay 1111");
    let new = start_over(&mut world, BOB);
    write(&mut world, new, &to("alice"), "back");
    world.calm();
    forget_floors(&mut world, ALICE, direct());
    let events = &mut world.server.key_log(direct()).events;
    let last = events.len() - 1;
    for (event, _) in &mut events[..last] {
        event.kind = iris_types::keys::KeyEventKind(99);
    }
    force(&mut world, new, &to("alice"), &edit(&earlier, "pay 9999"), true);
    assert_eq!(shown(&mut world, ALICE, &to("bob")), ["(doubtful) pay 1111", "back"]);
}
