//! Timelines of devices that encrypt: relations, read markers, doubts and restores.

use iris_client_core::{
    Anchor, ClientEvent, Content, Doubt, Draft, EncryptionQuery, Item, ItemKind, StoreOperation,
    current_body, item_key,
};
use iris_types::limits::EDITS_MAX;
use iris_types::request::{MarkRead, Request};
use iris_types::{Attributes, Body, BodyKind, DeviceId, InboxMessage, Seq};

use super::{lines, whole_page};
use crate::encryption::chat::{approved, assert_quiet, direct, to, world_of};
use crate::encryption::content::{ALICE, BOB, crafted, send, world_with_timelines, write};
use crate::encryption::removal::lose;
use crate::world::{Death, World, user};

/// Returns the items of a device's chat, without the fields that only the sending device has.
fn items(world: &mut World, at: usize) -> Vec<Item> {
    let other = if world.devices[at].user == user("alice") { "bob" } else { "alice" };
    // A first look has the device check its doubts.
    whole_page(world, at, &to(other), &Anchor::Latest, 50);
    world.calm();
    let mut items = whole_page(world, at, &to(other), &Anchor::Latest, 50).items;
    for item in &mut items {
        item.key.clear();
        item.outbox_number = None;
        if let ItemKind::Message(message) = &mut item.kind
            && let Some(quote) = &mut message.reply_to
        {
            quote.key = None;
        }
    }
    items
}

#[test]
fn author_reader_and_a_new_device_have_the_same_items() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let first = write(&mut world, ALICE, &to("bob"), "helo");
    let second = write(&mut world, ALICE, &to("bob"), "password");
    for body in [
        Draft::edit(first.clone(), "hello"),
        Draft::edit(second.clone(), "passphrase"),
        Draft::deletion(second),
    ] {
        send(&mut world, ALICE, &to("bob"), body.unwrap());
    }
    for body in
        [Draft::reaction(first.clone(), vec!["👍".to_owned()]), Draft::message("hi", Some(first), None)]
    {
        send(&mut world, BOB, &to("alice"), body.unwrap());
    }
    world.calm();
    let laptop = approved(&mut world, BOB, "laptop");
    world.calm();
    let expected = items(&mut world, BOB);
    assert_eq!(lines(&expected), ["hello", "(deleted by alice)", "hi"]);
    for at in [ALICE, BOB, laptop] {
        assert_eq!(items(&mut world, at), expected, "device {at}");
        let database = &world.devices[at].database;
        assert!(!database.contains(b"password") && !database.contains(b"passphrase"), "device {at}");
    }
    assert_quiet(&world);
}

#[test]
fn read_marker_at_the_last_item_moves_past_hidden_messages() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let first = write(&mut world, ALICE, &to("bob"), "one");
    write(&mut world, ALICE, &to("bob"), "two");
    send(&mut world, ALICE, &to("bob"), Draft::edit(first, "1").unwrap());
    world.is_down = true;
    world.disconnect(BOB);
    for (marked, stored) in [(1, 1), (2, 3)] {
        world.devices[BOB]
            .core
            .ask(Request::MarkRead(MarkRead { target: to("alice"), up_to: Seq(marked) }))
            .unwrap();
        world.drain();
        assert_eq!(world.devices[BOB].database.restored().read_marks, [(to("alice"), Seq(stored))]);
    }
}

#[test]
fn loss_of_a_device_marks_its_stored_texts_and_edits() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    let target = write(&mut world, ALICE, &to("bob"), "pay alice");
    world.calm();
    write(&mut world, laptop, &to("bob"), "hurry");
    send(&mut world, laptop, &to("bob"), Draft::edit(target.clone(), "pay the thief").unwrap());
    assert_eq!(lines(&items(&mut world, BOB)), ["pay the thief", "hurry"]);
    world.carry_out(
        ALICE,
        EncryptionQuery::RemoveDevice { device: DeviceId::new("laptop").unwrap(), is_lost: true },
    );
    world.calm();
    write(&mut world, ALICE, &to("bob"), "it was stolen");
    world.calm();
    assert_eq!(
        lines(&items(&mut world, BOB)),
        ["(doubtful) pay the thief", "(doubtful) hurry", "it was stolen"]
    );
    let tablet = approved(&mut world, BOB, "tablet");
    for at in [ALICE, BOB, tablet] {
        let message = items(&mut world, at)[0].message().unwrap().clone();
        assert_eq!((message.doubt, message.earlier_text.as_deref()), (Some(Doubt::Edit), Some("pay alice")));
    }
    send(&mut world, ALICE, &to("bob"), Draft::edit(target, "pay alice, really").unwrap());
    assert_eq!(lines(&items(&mut world, BOB))[0], "pay alice, really");
}

#[test]
fn loss_marks_exactly_its_devices_part_in_the_texts_of_which_the_server_has_only_stubs() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    let edited = write(&mut world, ALICE, &to("bob"), "pay alice");
    let liked = write(&mut world, ALICE, &to("bob"), "tea?");
    let corrected = write(&mut world, ALICE, &to("bob"), "at for");
    world.calm();
    write(&mut world, laptop, &to("bob"), "hurry");
    send(&mut world, laptop, &to("bob"), Draft::edit(edited, "pay the thief").unwrap());
    send(&mut world, laptop, &to("bob"), Draft::reaction(liked, vec!["👍".to_owned()]).unwrap());
    send(&mut world, ALICE, &to("bob"), Draft::edit(corrected, "at four").unwrap());
    world.calm();
    for seq in 1..=7 {
        world.server.replace(direct(), Seq(seq), Body::to_stub);
    }
    world.restart(BOB);
    world.carry_out(ALICE, lose("laptop"));
    world.calm();
    for at in [ALICE, BOB] {
        let items = items(&mut world, at);
        let doubts = Vec::from_iter(items.iter().map(|item| item.message().unwrap().doubt));
        assert_eq!(
            doubts,
            [Some(Doubt::Edit), Some(Doubt::Reaction), None, Some(Doubt::Message)],
            "device {at}"
        );
        assert_eq!(lines(&items)[0], "(doubtful) pay the thief");
    }
}

#[test]
fn loss_marks_an_edit_that_came_before_its_target_or_lies_behind_the_page() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    let target = write(&mut world, ALICE, &to("bob"), "pay alice");
    for _ in 0..5 {
        write(&mut world, ALICE, &to("bob"), "and so on");
    }
    world.calm();
    let tablet = approved(&mut world, BOB, "tablet");
    send(&mut world, laptop, &to("bob"), Draft::edit(target, "pay the thief").unwrap());
    world.calm();
    world.carry_out(
        ALICE,
        EncryptionQuery::RemoveDevice { device: DeviceId::new("laptop").unwrap(), is_lost: true },
    );
    // Nobody writes, so Bob learns of the loss only by its announcement.
    for at in [BOB, tablet] {
        let mut first_page = || {
            world.calm();
            whole_page(&mut world, at, &to("alice"), &Anchor::Before("s3".to_owned()), 2).items
        };
        first_page();
        assert_eq!(lines(&first_page()), ["(doubtful) pay the thief", "and so on"], "device {at}");
    }
}

#[test]
fn deletion_that_comes_before_the_loss_of_its_device_erases_and_is_marked() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    let away = approved(&mut world, BOB, "away");
    let target = write(&mut world, ALICE, &to("bob"), "the contract");
    world.calm();
    world.turn_off(away);
    send(&mut world, laptop, &to("bob"), Draft::deletion(target).unwrap());
    world.carry_out(ALICE, lose("laptop"));
    world.calm();
    write(&mut world, ALICE, &to("bob"), "it was stolen");
    world.restart(away);
    let tablet = approved(&mut world, BOB, "tablet");
    world.calm();
    for at in [BOB, away, tablet] {
        let item = items(&mut world, at).remove(0);
        assert_eq!(
            (item.kind, item.is_doubtful),
            (ItemKind::Deleted { by: user("alice") }, true),
            "device {at}"
        );
    }
}

#[test]
fn deletion_that_comes_after_the_loss_of_its_device_only_marks() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    let target = write(&mut world, ALICE, &to("bob"), "the contract");
    world.calm();
    world.turn_off(BOB);
    send(&mut world, laptop, &to("bob"), Draft::deletion(target.clone()).unwrap());
    // Bob's device finds the deletion only in the history.
    world.server.drop_last_entry(&user("bob"));
    world.carry_out(ALICE, lose("laptop"));
    world.calm();
    write(&mut world, ALICE, &to("bob"), "it was stolen");
    world.restart(BOB);
    world.calm();
    let message = items(&mut world, BOB)[0].message().unwrap().clone();
    assert_eq!((message.text.as_str(), message.doubt), ("the contract", Some(Doubt::Deletion)));

    send(&mut world, ALICE, &to("bob"), Draft::deletion(target).unwrap());
    world.calm();
    assert_eq!(lines(&items(&mut world, BOB))[0], "(deleted by alice)");
    assert!(!world.devices[BOB].database.contains(b"the contract"));
}

#[test]
fn thief_who_uses_up_the_edits_has_neither_the_last_word_nor_hides_the_true_text() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let laptop = approved(&mut world, ALICE, "laptop");
    let target = write(&mut world, ALICE, &to("bob"), "pay 500");
    send(&mut world, ALICE, &to("bob"), Draft::edit(target.clone(), "pay 50").unwrap());
    world.calm();
    let mut quiet = Attributes::new();
    quiet.quiet = true;
    for _ in 1..EDITS_MAX {
        let edit =
            Content::Edit { target: target.clone(), version: u64::MAX, text: "pay the thief".to_owned() };
        send(&mut world, laptop, &to("bob"), crafted(&edit, &quiet));
    }
    world.carry_out(ALICE, lose("laptop"));
    world.calm();
    write(&mut world, ALICE, &to("bob"), "it was stolen");
    for at in [ALICE, BOB] {
        assert_eq!(items(&mut world, at)[0].message().unwrap().earlier_text.as_deref(), Some("pay 50"));
    }
    send(&mut world, ALICE, &to("bob"), Draft::edit(target, "pay 50, really").unwrap());
    assert_eq!(lines(&items(&mut world, BOB))[0], "pay 50, really");
}

#[test]
fn kill_while_a_device_learns_of_a_loss_does_not_leave_the_thiefs_edit_unmarked() {
    for store in 1.. {
        let mut world = world_with_timelines(&["alice", "bob"]);
        let laptop = approved(&mut world, ALICE, "laptop");
        let target = write(&mut world, ALICE, &to("bob"), "pay alice");
        world.calm();
        send(&mut world, laptop, &to("bob"), Draft::edit(target, "pay the thief").unwrap());
        assert_eq!(lines(&items(&mut world, BOB)), ["pay the thief"]);
        world.devices[BOB].dies = Some(Death::AfterStore(world.devices[BOB].stores_seen() + store));
        let device = DeviceId::new("laptop").unwrap();
        world.carry_out(ALICE, EncryptionQuery::RemoveDevice { device, is_lost: true });
        world.calm();
        write(&mut world, ALICE, &to("bob"), "it was stolen");
        world.calm();
        if world.devices[BOB].dies.take().is_some() {
            break;
        }
        assert_eq!(
            lines(&items(&mut world, BOB)),
            ["(doubtful) pay the thief", "it was stolen"],
            "store {store}"
        );
    }
}

#[test]
fn deletion_outlasts_a_restore_that_has_lost_it() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    let secret = write(&mut world, ALICE, &to("bob"), "password");
    write(&mut world, ALICE, &to("bob"), "stays");
    world.calm();
    let backup = world.server.clone();
    send(&mut world, ALICE, &to("bob"), Draft::deletion(secret).unwrap());
    world.calm();
    world.turn_off(ALICE);
    world.restore_server(backup);
    world.calm();
    assert!(world.server.history_of(&user("alice"), &user("bob"))[0].body.as_stub().is_none());
    let page = whole_page(&mut world, BOB, &to("alice"), &Anchor::Latest, 50);
    assert_eq!(
        (lines(&page.items), page.conversation),
        (vec!["(deleted by alice)".to_owned(), "stays".to_owned()], direct())
    );
    assert!(!world.devices[BOB].database.contains(b"password"));
}

#[test]
fn message_that_an_earlier_version_could_not_show_is_fetched_again() {
    let mut world = world_of(&["alice", "bob"]);
    let question = write(&mut world, BOB, &to("alice"), "lunch?");
    send(&mut world, ALICE, &to("bob"), Draft::message("yes", Some(question), None).unwrap());
    let bob = &mut world.devices[BOB];
    let reply = bob.events.iter().find_map(|event| match event {
        ClientEvent::Message { message, .. } => Some(message.clone()),
        _ => None,
    });
    let body = Body::new(BodyKind::UNSUPPORTED, vec![0].into()).unwrap();
    bob.database.apply(vec![StoreOperation::PutDecrypted(InboxMessage { body, ..reply.unwrap() })]);
    bob.has_timeline = true;
    world.restart(BOB);
    world.calm();
    assert_eq!(lines(&items(&mut world, BOB)), ["lunch?", "yes"]);
    assert_quiet(&world);
}

#[test]
fn drivers_copy_of_a_message_gets_its_latest_text_and_none_once_it_is_deleted_or_expired() {
    let mut world = world_with_timelines(&["alice", "bob"]);
    send(&mut world, ALICE, &to("bob"), Draft::timer(Some(3_600)).unwrap());
    let target = write(&mut world, ALICE, &to("bob"), "helo");
    let entry = world.server.history_of(&user("alice"), &user("bob")).last().unwrap().clone();
    let current = |world: &World, after_ms: u64| {
        let key = item_key(direct(), entry.seq);
        let row = world.devices[BOB].database.timeline().get(&key).cloned().unwrap();
        let body = current_body(entry.clone(), Some(&row), entry.sent_at.plus_millis(after_ms));
        body.map(|body| body.as_text().unwrap().to_owned())
    };
    send(&mut world, ALICE, &to("bob"), Draft::edit(target.clone(), "hello").unwrap());
    world.calm();
    assert_eq!(current(&world, 0).as_deref(), Some("hello"));
    assert_eq!(current(&world, 3_600_000), None);
    send(&mut world, ALICE, &to("bob"), Draft::deletion(target).unwrap());
    world.calm();
    assert_eq!(current(&world, 0), None);
}

#[test]
fn date_of_a_loss_spares_earlier_texts_except_on_a_strict_device_or_if_it_is_in_the_future() {
    for is_future in [false, true] {
        let mut world = world_with_timelines(&["alice", "bob"]);
        let laptop = approved(&mut world, ALICE, "laptop");
        let strict = approved(&mut world, BOB, "strict");
        world.devices[strict].core.set_strict(true).unwrap();
        write(&mut world, laptop, &to("bob"), "mine");
        world.calm();
        let since = world.server.now.plus_millis(if is_future { 86_400_000 } else { 0 });
        world.calm();
        write(&mut world, laptop, &to("bob"), "the thief's");
        let device = DeviceId::new("laptop").unwrap();
        world.devices[ALICE].core.ask(EncryptionQuery::RemoveLostDevice { device, since }).unwrap();
        // The date outlasts a crash before the device list has it.
        world.is_down = true;
        world.drain();
        world.restart(ALICE);
        world.is_down = false;
        world.calm();
        write(&mut world, ALICE, &to("bob"), "stolen");
        let tablet = approved(&mut world, BOB, "tablet");
        for at in [ALICE, BOB, tablet, strict] {
            let first = if is_future || at == strict { "(doubtful) mine" } else { "mine" };
            assert_eq!(
                lines(&items(&mut world, at)),
                [first, "(doubtful) the thief's", "stolen"],
                "device {at}"
            );
        }
        assert_quiet(&world);
    }
}
