//! Polls and their votes, as all devices show them.

use iris_client_core::{Anchor, Content, ContentError, Doubt, Draft, MessageItem, Outcome, Poll, Reference};
use iris_types::{Attributes, Policy, Target};

use super::{lines, whole_page};
use crate::encryption::chat::start_over;
use crate::encryption::chat::{approved, assert_quiet, create_group, to};
use crate::encryption::content::{ALICE, BOB, crafted, details, send, world_with_timelines, write};
use crate::encryption::removal::lose;
use crate::world::{World, user};

const CAROL: usize = 2;

fn lunch(is_multiple: bool) -> Poll {
    Poll::new("Lunch?", &["Soup", "Rice", "Cake"], is_multiple).unwrap()
}

/// Lets alice send a poll, and returns the reference to it.
fn ask(world: &mut World, with: &Target, is_multiple: bool) -> Reference {
    send(world, ALICE, with, Draft::poll(&lunch(is_multiple)).unwrap());
    Reference::Sent { from: user("alice"), id: world.server.sends.last().unwrap().id }
}

fn react(world: &mut World, at: usize, with: &Target, poll: &Reference, emoji: &[&str]) -> Outcome {
    let emoji = emoji.iter().map(|one| (*one).to_owned()).collect();
    send(world, at, with, Draft::reaction(poll.clone(), emoji).unwrap())
}

fn last_message(world: &mut World, at: usize, with: &Target) -> MessageItem {
    // A first look has the device check its doubts.
    whole_page(world, at, with, &Anchor::Latest, 9);
    world.calm();
    let items = whole_page(world, at, with, &Anchor::Latest, 9).items;
    items.iter().rev().find_map(|item| item.message()).unwrap().clone()
}

/// Returns the voters of each option of the last message.
fn votes(world: &mut World, at: usize, with: &Target) -> Vec<String> {
    let options = last_message(world, at, with).poll.unwrap().options;
    let names =
        |voters: &[iris_types::UserId]| Vec::from_iter(voters.iter().map(ToString::to_string)).join(" ");
    options.iter().map(|option| names(&option.voters)).collect()
}

#[test]
fn all_devices_count_the_same_votes_and_of_a_single_choice_only_the_lowest() {
    let mut world = world_with_timelines(&["alice", "bob", "carol"]);
    let (_, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
    send(&mut world, ALICE, &group, Draft::timer(Some(86_400)).unwrap());
    let pushes = world.server.flag_as_blocked(&user("alice"), &user("carol"));
    world.push(&pushes);
    for (is_multiple, expected) in [(false, ["", "bob", "carol"]), (true, ["", "bob", "bob carol"])] {
        let poll = ask(&mut world, &group, is_multiple);
        react(&mut world, BOB, &group, &poll, &["3️⃣", "2️⃣", "👍"]);
        react(&mut world, CAROL, &group, &poll, &["1️⃣"]);
        react(&mut world, CAROL, &group, &poll, &["3\u{20e3}", "4️⃣"]);
        let new = approved(&mut world, BOB, &format!("new-{is_multiple}"));
        for at in [ALICE, BOB, CAROL, new] {
            assert_eq!(votes(&mut world, at, &group), expected, "device {at}");
        }
        assert_eq!(details(&world, BOB).last().unwrap().poll, Some(lunch(is_multiple)));
    }
    let message = last_message(&mut world, BOB, &group);
    assert_eq!(message.reactions_after_vote(&user("bob"), &[0]).unwrap(), ["👍", "1️⃣"]);
    assert_eq!(message.reactions_after_vote(&user("bob"), &[3]), None);
}

#[test]
fn poll_is_not_edited_and_becomes_a_text_if_an_older_client_does_so() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let poll = ask(&mut world, &to("bob"), false);
    react(&mut world, BOB, &to("alice"), &poll, &["1️⃣"]);
    let changed = "Who pays?\n1️⃣ Soup\n2️⃣ Rice\n3️⃣ Cake";
    let outcome = send(&mut world, ALICE, &to("bob"), Draft::edit(poll.clone(), changed).unwrap());
    assert_eq!(outcome, Outcome::Failed(ContentError::PollNotEditable.into()));

    let mut attributes = Attributes::new();
    attributes.quiet = true;
    let edit = Content::Edit { target: poll, version: 1, text: changed.to_owned() };
    send(&mut world, ALICE, &to("bob"), crafted(&edit, &attributes));
    let message = last_message(&mut world, BOB, &to("alice"));
    assert_eq!((message.text.as_str(), message.is_edited, message.poll), (changed, true, None));
}

#[test]
fn poll_and_votes_outlast_a_restore_and_go_with_a_deletion() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "hello");
    world.calm();
    let backup = world.server.clone();
    let poll = ask(&mut world, &to("bob"), true);
    react(&mut world, BOB, &to("alice"), &poll, &["1️⃣", "3️⃣"]);
    world.calm();
    world.restore_server(backup);
    world.calm();
    let laptop = approved(&mut world, BOB, "laptop");
    for at in [BOB, laptop] {
        assert_eq!(votes(&mut world, at, &to("alice")), ["bob", "", "bob"], "device {at}");
    }
    send(&mut world, ALICE, &to("bob"), Draft::deletion(poll).unwrap());
    world.calm();
    let page = whole_page(&mut world, BOB, &to("alice"), &Anchor::Latest, 9);
    assert_eq!(lines(&page.items), ["hello", "(deleted by alice)"]);
    assert!(!world.devices[BOB].database.contains(b"Soup"));
    assert_quiet(&world);
}

#[test]
fn vote_of_a_lost_device_counts_and_marks_the_poll() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, BOB, "laptop");
    let poll = ask(&mut world, &to("bob"), false);
    react(&mut world, laptop, &to("alice"), &poll, &["2️⃣"]);
    world.calm();
    world.carry_out(BOB, lose("laptop"));
    world.calm();
    assert_eq!(votes(&mut world, ALICE, &to("bob")), ["", "bob", ""]);
    assert_eq!(last_message(&mut world, ALICE, &to("bob")).doubt, Some(Doubt::Reaction));
}

#[test]
fn new_identity_changes_no_vote_in_an_earlier_poll() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let poll = ask(&mut world, &to("bob"), false);
    react(&mut world, BOB, &to("alice"), &poll, &["2️⃣"]);
    world.calm();
    let new = start_over(&mut world, BOB);
    let outcome = react(&mut world, new, &to("alice"), &poll, &["1️⃣"]);
    assert_eq!(outcome, Outcome::Failed(ContentError::BeforeNewKeys.into()));
    assert_eq!(votes(&mut world, ALICE, &to("bob")), ["", "bob", ""]);
}
