//! History from the server: on demand and in the background, with kills, overload, damage and restores.

use iris_client_core::{Anchor, ClientEvent, Reference, TimelineNotice, TimelineQuery};
use iris_types::request::{MarkRead, Request};
use iris_types::{ConversationId, ErrorCode, HistoryEntry, InboxItem, InboxMessage, Refusal, Seq};

use super::{
    BOB, alice, fetch_all, go_offline, lines, newest, notices, numbers, page, whole_page, world_with_history,
};
use crate::world::{Death, World, message, user};

#[test]
fn page_is_answered_at_once_and_fetches_only_what_it_lacks() {
    let mut world = world_with_history(100, 10);
    let first = page(&mut world, BOB, &alice(), Anchor::Latest, 15);
    assert!(first.items.is_empty() && first.is_fetching && first.has_older);
    assert_eq!(newest(&mut world, 15), numbers(86, 100));
    world.calm();
    assert_eq!(world.server.history_reads, 2);
}

#[test]
fn jump_fetches_back_to_its_message_and_reports_progress() {
    let mut world = world_with_history(100, 10);
    let id = world.server.history_of(&user("alice"), &user("bob"))[44].id;
    let anchor = Anchor::AroundMessage(Reference::Sent { from: user("alice"), id });
    assert_eq!(page(&mut world, BOB, &alice(), anchor.clone(), 4).anchor, None);
    world.calm();
    let left = notices(&world, BOB).filter_map(|notice| match notice {
        TimelineNotice::Fetched { left, .. } => Some(*left),
        _ => None,
    });
    assert_eq!(Vec::from_iter(left), [90, 80, 70, 60, 50, 40]);
    let around = page(&mut world, BOB, &alice(), anchor, 4);
    assert_eq!(lines(&around.items), numbers(43, 46));
    assert_eq!(around.anchor.as_ref(), Some(&around.items[2].key));
    assert!(around.has_older && around.has_newer && !around.is_fetching);
}

#[test]
fn kills_during_fetching_leave_no_hole() {
    let run = |death| {
        let mut world = world_with_history(20, 4);
        let alices = world.add("alice", "phone");
        world.send(alices, message("bob", "21"));
        world.devices[BOB].dies = death;
        fetch_all(&mut world);
        let stores = world.devices[BOB].stores_seen();
        world.devices[BOB].dies = None;
        go_offline(&mut world);
        let stored = lines(&page(&mut world, BOB, &alice(), Anchor::Latest, 50).items);
        assert_eq!(stored, numbers(22 - stored.len() as u64, 21), "{death:?}");
        world.is_down = false;
        fetch_all(&mut world);
        go_offline(&mut world);
        let all = page(&mut world, BOB, &alice(), Anchor::Latest, 50);
        assert_eq!((lines(&all.items), all.has_older), (numbers(1, 21), false), "{death:?}");
        stores
    };
    for store in 1..=run(None) {
        run(Some(Death::BeforeStore(store)));
        run(Some(Death::AfterStore(store)));
    }
}

#[test]
fn kill_after_the_cursor_has_moved_loses_no_item() {
    for store in 1..=3 {
        let mut world = world_with_history(0, 4);
        let alices = world.add("alice", "phone");
        world.calm();
        world.is_down = true;
        world.devices[BOB].dies = Some(Death::AfterStore(world.devices[BOB].stores_seen() + store));
        world.send(alices, message("bob", "1"));
        world.calm();
        assert_eq!(world.devices[BOB].deaths, 1);
        assert_eq!(lines(&page(&mut world, BOB, &alice(), Anchor::Latest, 5).items), ["1"]);
    }
}

#[test]
fn background_yields_to_overload_but_a_reader_does_not_wait() {
    let mut world = world_with_history(100, 10);
    world.level = 1;
    world.calm();
    fetch_all(&mut world);
    assert_eq!(world.server.history_reads, 0);
    assert_eq!(newest(&mut world, 5), numbers(96, 100));
    world.level = 0;
    world.calm();
    assert_eq!(world.server.history_reads, 10);
}

#[test]
fn application_fetches_page_by_page_and_hears_of_a_refusal() {
    let fetch = |world: &mut World| {
        let query = world.devices[BOB].core.ask_timeline(TimelineQuery::Fetch { with: alice() }).unwrap();
        world.await_answer(BOB, query)
    };
    let mut world = world_with_history(15, 10);
    world.calm();
    world.server.refuse_reads.extend([ErrorCode::Busy, ErrorCode::NotMember].map(Refusal::from));
    assert!(
        matches!(fetch(&mut world), ClientEvent::QueryFailed { refusal, .. } if refusal.code == ErrorCode::NotMember)
    );
    world.disconnect(BOB);
    for reads in [1, 2, 2] {
        assert!(matches!(fetch(&mut world), ClientEvent::Done { .. }));
        assert_eq!(world.server.history_reads, reads);
    }
}

#[test]
fn parts_that_the_server_has_lost_are_shown_and_nothing_else_is_left_out() {
    for (first, last) in [(1, 3), (8, 8), (5, 17), (19, 20), (1, 20)] {
        let mut world = world_with_history(20, 10);
        world.server.damaged = Some(first..=last);
        world.devices[BOB].core.conversations().unwrap();
        world.calm();
        let expected = [numbers(1, first - 1), vec!["Lost".to_owned()], numbers(last + 1, 20)].concat();
        assert_eq!(newest(&mut world, 50), expected);
        let reads = world.server.history_reads;
        world.calm();
        assert_eq!(newest(&mut world, 50), expected);
        assert_eq!(world.server.history_reads, reads, "a lost part is looked for once");

        world.server.damaged = None;
        world.restart(BOB);
        assert_eq!(newest(&mut world, 50), numbers(1, 20), "a repaired part comes back");
    }
}

#[test]
fn scrolling_in_both_directions_passes_several_lost_parts() {
    for is_upwards in [true, false] {
        let mut world = world_with_history(40, 10);
        world.devices[BOB].core.conversations().unwrap();
        world.calm();
        world.server.damaged = Some(31..=33);
        let upper = whole_page(&mut world, BOB, &alice(), &Anchor::AroundSeq(Seq(30)), 2);
        assert_eq!(lines(&upper.items), numbers(29, 30));
        world.server.damaged = Some(4..=6);
        let start = if is_upwards { Anchor::Latest } else { Anchor::AroundSeq(Seq(1)) };
        let mut items = whole_page(&mut world, BOB, &alice(), &start, 4).items;
        loop {
            let next = if is_upwards {
                Anchor::Before(items[0].key.clone())
            } else {
                Anchor::After(items.last().unwrap().key.clone())
            };
            let further = whole_page(&mut world, BOB, &alice(), &next, 4).items;
            if further.is_empty() {
                break;
            }
            items = if is_upwards { [further, items].concat() } else { [items, further].concat() };
            assert!(items.len() <= 40, "{:?}", lines(&items));
        }
        let lost = || vec!["Lost".to_owned()];
        assert_eq!(lines(&items), [numbers(1, 3), lost(), numbers(7, 30), lost(), numbers(34, 40)].concat());
    }
}

#[test]
fn messages_that_arrive_behind_a_lost_one_are_shown_also_if_the_history_has_lost_them() {
    let mut world = world_with_history(10, 10);
    let alices = world.add("alice", "phone");
    assert_eq!(newest(&mut world, 50), numbers(1, 10));
    world.server.fill("alice", "bob", ["11".to_owned()].into_iter());
    world.server.damaged = Some(11..=12);
    for words in ["12", "13"] {
        world.send(alices, message("bob", words));
    }
    world.calm();
    assert_eq!(newest(&mut world, 50), [numbers(1, 10), vec!["Lost".to_owned()], numbers(12, 13)].concat());
}

#[test]
fn chat_whose_newest_message_is_lost_is_shown_when_the_list_comes_after_it_was_opened() {
    let mut world = world_with_history(20, 10);
    world.server.damaged = Some(20..=20);
    page(&mut world, BOB, &alice(), Anchor::Latest, 50);
    world.calm();
    world.devices[BOB].core.conversations().unwrap();
    world.calm();
    assert_eq!(newest(&mut world, 50), [numbers(1, 19), vec!["Lost".to_owned()]].concat());

    let alices = world.add("alice", "phone");
    world.send(alices, message("bob", "21"));
    world.calm();
    assert_eq!(newest(&mut world, 2), ["19", "Lost", "21"]);
}

#[test]
fn lost_messages_at_the_end_count_as_read() {
    let mut world = world_with_history(20, 10);
    world.server.damaged = Some(19..=20);
    world.devices[BOB].core.conversations().unwrap();
    world.calm();
    assert_eq!(newest(&mut world, 1), ["18", "Lost"]);
    world.is_down = true;
    world.disconnect(BOB);
    world.devices[BOB].core.ask(Request::MarkRead(MarkRead { target: alice(), up_to: Seq(18) })).unwrap();
    world.drain();
    assert_eq!(world.devices[BOB].database.restored().read_marks, [(alice(), Seq(20))]);
}

#[test]
fn messages_that_the_inbox_has_dropped_come_from_the_history() {
    let mut world = world_with_history(2, 10);
    let alices = world.add("alice", "phone");
    assert_eq!(newest(&mut world, 50), numbers(1, 2));
    world.turn_off(BOB);
    world.send(alices, message("bob", "3"));
    world.calm();
    world.server.trimmed_to.insert(user("bob"), world.server.last(&user("bob")).0);
    world.restart(BOB);
    world.calm();
    assert_eq!(newest(&mut world, 50), numbers(1, 3));
}

#[test]
fn restore_of_the_server_replaces_the_items() {
    let mut world = world_with_history(2, 10);
    let alices = world.add("alice", "phone");
    world.calm();
    let backup = world.server.clone();
    world.send(alices, message("bob", "lost"));
    world.calm();
    assert_eq!(newest(&mut world, 50), ["1", "2", "lost"]);
    world.turn_off(alices);
    world.restore_server(backup);
    world.server.fill("alice", "bob", ["3".to_owned()].into_iter());
    world.calm();
    assert!(notices(&world, BOB).any(|notice| *notice == TimelineNotice::Stale));
    let all = whole_page(&mut world, BOB, &alice(), &Anchor::Latest, 50);
    assert_eq!((lines(&all.items), all.last_seq), (numbers(1, 3), Seq(3)));
}

/// Returns a world in which bob's new device has 8,000 messages in its inbox.
fn world_with_large_inbox() -> World {
    let mut world = world_with_history(8_000, 256);
    let conversation = ConversationId::direct(&user("alice"), &user("bob"));
    for entry in world.server.history_of(&user("alice"), &user("bob")) {
        let HistoryEntry { seq, id, from, sent_at, body } = entry;
        let with = from.clone().into();
        let message = InboxMessage { conversation, seq, id, from, with, origin: None, sent_at, body };
        world.server.append(&user("bob"), InboxItem::Message(message), &mut Vec::new());
    }
    world.restart(BOB);
    world
}

#[test]
fn sync_keeps_pace_with_the_timeline_and_ends_although_pages_are_asked_without_a_pause() {
    let mut world = world_with_large_inbox();
    let mut open = 0;
    for _ in 0..20_000 {
        let device = &mut world.devices[BOB];
        if device.events.contains(&ClientEvent::Synced) {
            return;
        }
        for notice in std::mem::take(&mut device.notices) {
            if let ClientEvent::Timeline(TimelineNotice::Page { page, .. }) = notice {
                let unfolded = (device.events.len() as u64).saturating_sub(page.last_seq.0);
                assert!(unfolded < 4_000, "{unfolded} messages wait for the timeline");
                open -= 1;
            }
        }
        while open < 4 {
            device
                .core
                .ask_timeline(TimelineQuery::Page { with: alice(), at: Anchor::Latest, limit: 3 })
                .unwrap();
            open += 1;
        }
        if !world.step() {
            world.pass_ms(10);
        }
    }
    panic!("the sync has stopped after {} events", world.devices[BOB].events.len());
}

#[test]
fn newest_messages_are_shown_long_before_a_large_inbox_is_read() {
    let mut world = world_with_large_inbox();
    world.run_until(|world| world.devices[BOB].events.len() > 1_500);
    world.devices[BOB].core.conversations().unwrap();
    let is_synced = |world: &World| world.devices[BOB].events.contains(&ClientEvent::Synced);
    let shown = loop {
        let shown = lines(&page(&mut world, BOB, &alice(), Anchor::Latest, 3).items);
        if shown == numbers(7_998, 8_000) || is_synced(&world) {
            break shown;
        }
    };
    assert_eq!((shown, is_synced(&world)), (numbers(7_998, 8_000), false));
    for at in [Anchor::AroundSeq(Seq(7_750)), Anchor::Latest] {
        let items = page(&mut world, BOB, &alice(), at, 200).items;
        let seqs: Vec<u64> = items.iter().filter_map(|item| Some(item.seq?.0)).collect();
        assert!(!seqs.is_empty() && seqs.windows(2).all(|pair| pair[1] == pair[0] + 1), "{seqs:?}");
    }
    world.calm();
    let middle = whole_page(&mut world, BOB, &alice(), &Anchor::AroundSeq(Seq(4_000)), 4);
    assert_eq!(lines(&middle.items), numbers(3_998, 4_001));
}
