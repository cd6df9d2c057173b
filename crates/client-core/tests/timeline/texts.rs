//! Mentions, forwarded messages, captions and reactions as all devices show them.

use iris_client_core::{
    Anchor, Content, ContentError, Draft, FileSealer, MessageItem, Outcome, Reference, TimelineNotice,
    TimelineQuery,
};
use iris_types::request::{MarkRead, Request};
use iris_types::{Policy, Target};

use super::{ask, lines, notices, whole_page};
use crate::encryption::chat::{approved, create_group, to};
use crate::encryption::content::{ALICE, BOB, details, last_attributes, send, world_with_timelines, write};
use crate::world::{World, user};

fn last_message(world: &mut World, at: usize, with: &Target) -> MessageItem {
    world.calm();
    whole_page(world, at, with, &Anchor::Latest, 1).items[0].message().unwrap().clone()
}

#[test]
fn only_members_are_mentioned_whatever_the_capitals() {
    let mut world = world_with_timelines(&["alice", "bob", "carol"]);
    let (_, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    for (of_alice, of_bob) in [(group.clone(), group), (to("bob"), to("alice"))] {
        write(&mut world, ALICE, &of_alice, "@Bob: @carol and @here at @5pm");
        assert_eq!(last_attributes(&world).mentions, [user("bob")], "the server sees no other word");
        for (at, with) in [(ALICE, &of_alice), (BOB, &of_bob)] {
            let message = last_message(&mut world, at, with);
            let pieces =
                Vec::from_iter(message.pieces.iter().map(|it| (it.text.as_str(), it.mention.clone())));
            assert_eq!(pieces, [("@Bob", Some(user("bob"))), (": @carol and @here at @5pm", None)]);
            assert_eq!(message.mentions, [user("bob")]);
        }
        assert!(details(&world, BOB).last().unwrap().mentions.contains(&user("bob")));
    }
}

/// Returns the texts of the unread mentions of a device's user, the newest first.
fn unread_mentions(world: &mut World, at: usize) -> Vec<String> {
    world.calm();
    ask(world, at, TimelineQuery::Mentions { with: None, limit: 9 });
    let mut items = Vec::new();
    for notice in notices(world, at) {
        if let TimelineNotice::Found { batch, .. } = notice {
            items.extend(batch.hits.iter().map(|hit| hit.item.clone()));
        }
    }
    lines(&items)
}

#[test]
fn unread_mentions_leave_out_own_read_deleted_and_blocked_ones() {
    const CAROL: usize = 2;
    let mut world = world_with_timelines(&["alice", "bob", "carol"]);
    let (id, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob", "carol"]);
    write(&mut world, ALICE, &group, "@bob read");
    let up_to = world.server.seq_of(id, world.server.sends.last().unwrap().id);
    assert_eq!(unread_mentions(&mut world, BOB), ["@bob read"]);
    world.ask(BOB, Request::MarkRead(MarkRead { target: group.clone(), up_to }));

    write(&mut world, BOB, &group, "@bob own");
    write(&mut world, CAROL, &group, "@Bob of carol");
    let deleted = write(&mut world, ALICE, &group, "@bob deleted");
    send(&mut world, ALICE, &group, Draft::deletion(deleted).unwrap());
    write(&mut world, ALICE, &group, "@carol only");
    write(&mut world, ALICE, &group, "@all moved");
    assert_eq!(unread_mentions(&mut world, BOB), ["@all moved", "@Bob of carol"]);

    write(&mut world, CAROL, &to("bob"), "hello");
    world.calm();
    let pushes = world.server.flag_as_blocked(&user("bob"), &user("carol"));
    world.push(&pushes);
    assert_eq!(unread_mentions(&mut world, BOB), ["@all moved"]);
}

#[test]
fn mention_of_all_is_shown_to_its_author_and_only_in_a_group() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let (_, group) = create_group(&mut world, ALICE, Policy::ADMINS_ADD, &["bob"]);
    for (of_alice, of_bob, is_mention) in [(group.clone(), group, true), (to("bob"), to("alice"), false)] {
        write(&mut world, ALICE, &of_alice, "@all moved");
        for (at, with) in [(ALICE, &of_alice), (BOB, &of_bob)] {
            let message = last_message(&mut world, at, with);
            assert_eq!(
                [message.mentions_all, message.pieces[0].mentions_all],
                [is_mention; 2],
                "device {at}"
            );
            assert!(message.mentions.is_empty());
        }
        assert_eq!(details(&world, BOB).last().unwrap().mentions_all, is_mention);
    }
}

#[test]
fn forwarded_message_keeps_its_mark_with_a_timer_after_an_edit_and_on_a_new_device() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    write(&mut world, ALICE, &to("bob"), "mine");
    assert!(!last_message(&mut world, BOB, &to("alice")).is_forwarded);
    send(&mut world, ALICE, &to("bob"), Draft::timer(Some(86_400)).unwrap());
    send(&mut world, ALICE, &to("bob"), Draft::forwarded("theirs", None).unwrap());
    let target = Reference::Sent { from: user("alice"), id: world.server.sends.last().unwrap().id };
    send(&mut world, ALICE, &to("bob"), Draft::edit(target, "changed").unwrap());
    world.calm();
    assert!(details(&world, BOB).last().unwrap().forwarded);
    let laptop = approved(&mut world, BOB, "laptop");
    for (at, other) in [(ALICE, "bob"), (BOB, "alice"), (laptop, "alice")] {
        let message = last_message(&mut world, at, &to(other));
        assert_eq!((message.text.as_str(), message.is_forwarded), ("changed", true), "device {at}");
    }
}

#[test]
fn only_a_file_can_lose_its_text() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let text = write(&mut world, ALICE, &to("bob"), "words");
    let outcome = send(&mut world, ALICE, &to("bob"), Draft::without_caption(text).unwrap());
    assert_eq!(outcome, Outcome::Failed(ContentError::Empty.into()));

    let mut sealer = FileSealer::new(&[7; 48], 1).unwrap();
    sealer.seal(b"a").unwrap();
    let file = sealer.finish("a.txt", "text/plain").unwrap();
    send(&mut world, ALICE, &to("bob"), Draft::message("wrong", None, Some(file)).unwrap());
    let target = Reference::Sent { from: user("alice"), id: world.server.sends.last().unwrap().id };
    send(&mut world, ALICE, &to("bob"), Draft::without_caption(target.clone()).unwrap());
    let message = last_message(&mut world, BOB, &to("alice"));
    assert!(message.text.is_empty() && message.file.is_some() && message.is_edited);

    let bytes =
        |text: &str| Content::Edit { target: target.clone(), version: 1, text: text.to_owned() }.to_bytes();
    assert_eq!(bytes(""), bytes("\u{200b}"), "release 0.3 needs a text");
}

#[test]
fn both_forms_of_an_emoji_are_one_reaction() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let target = write(&mut world, ALICE, &to("bob"), "done");
    let reaction =
        |emoji: &[&str]| Draft::reaction(target.clone(), emoji.iter().map(|it| (*it).to_owned()).collect());
    send(&mut world, ALICE, &to("bob"), reaction(&["❤"]).unwrap());
    send(&mut world, BOB, &to("alice"), reaction(&["❤\u{fe0f}", "❤"]).unwrap());
    let [only] = &last_message(&mut world, ALICE, &to("bob")).reactions[..] else {
        panic!("not one reaction")
    };
    assert_eq!((only.emoji.as_str(), &only.users[..]), ("❤\u{fe0f}", &[user("alice"), user("bob")][..]));
}
