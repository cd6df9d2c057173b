//! Pages, the list of chats and search, which the device answers by itself.

use iris_client_core::{Anchor, Hit, SearchBatch, Sending, TimelineNotice, TimelineQuery};
use iris_protocol::Versions;
use iris_types::Target;

use super::{
    BOB, alice, ask, fetch_all, go_offline, lines, newest, notices, numbers, page, world_with_history,
};
use crate::world::{World, message, user};

fn search(world: &mut World, text: &str, with: Option<Target>, limit: usize) -> Vec<SearchBatch> {
    ask(world, BOB, TimelineQuery::Search { text: text.to_owned(), with, limit });
    let batches = notices(world, BOB).filter_map(|notice| match notice {
        TimelineNotice::Found { batch, .. } => Some(batch.clone()),
        _ => None,
    });
    batches.collect()
}

fn found(batches: &[SearchBatch]) -> Vec<String> {
    let hits = batches.iter().flat_map(|batch| &batch.hits);
    lines(&Vec::from_iter(hits.map(|hit: &Hit| hit.item.clone())))
}

/// Returns the rows that a device reads to start and to open its chat with alice.
fn rows_to_open(world: &mut World) -> u64 {
    go_offline(world);
    let before = world.devices[BOB].database.rows_scanned();
    assert_eq!(page(world, BOB, &alice(), Anchor::Latest, 50).items.len(), 50);
    world.devices[BOB].database.rows_scanned() - before
}

fn world_with_stored(count: u64) -> World {
    let mut world = world_with_history(count, 256);
    fetch_all(&mut world);
    world
}

#[test]
fn pages_in_both_directions_have_each_item_once_also_offline() {
    let mut world = world_with_stored(7);
    go_offline(&mut world);
    world.send(BOB, message("alice", "8"));
    world.send(BOB, message("alice", "9"));
    for limit in 1..=4 {
        let mut shown = page(&mut world, BOB, &alice(), Anchor::Latest, limit);
        let mut all = shown.items.clone();
        while shown.has_older {
            shown = page(&mut world, BOB, &alice(), Anchor::Before(all[0].key.clone()), limit);
            all = [shown.items.clone(), all].concat();
        }
        assert_eq!(lines(&all), numbers(1, 9));
        let mut all = shown.items.clone();
        while shown.has_newer {
            shown = page(&mut world, BOB, &alice(), Anchor::After(all[all.len() - 1].key.clone()), limit);
            all.extend(shown.items.clone());
        }
        assert_eq!(lines(&all), numbers(1, 9));
    }
}

#[test]
fn unsent_message_is_shown_once_under_one_key_at_every_moment() {
    let mut world = world_with_stored(1);
    go_offline(&mut world);
    world.send(BOB, message("alice", "2"));
    world.drain();
    world.restart(BOB);
    let unsent = page(&mut world, BOB, &alice(), Anchor::Latest, 5).items.remove(1);
    assert_eq!((unsent.sending, unsent.seq), (Some(Sending::Waiting), None));
    world.is_down = false;
    world.restart(BOB);
    let mut last = unsent.clone();
    for _ in 0..20 {
        let mut items = page(&mut world, BOB, &alice(), Anchor::Latest, 5).items;
        assert_eq!(lines(&items), numbers(1, 2));
        last = items.remove(1);
        assert_eq!(last.key, unsent.key);
    }
    assert!(last.sending.is_none() && last.seq.is_some());
    assert_eq!(lines(&page(&mut world, BOB, &alice(), Anchor::Before(unsent.key), 5).items), ["1"]);
}

#[test]
fn list_of_chats_is_there_without_a_connection() {
    let mut world = world_with_stored(3);
    let carols = world.add("carol", "phone");
    world.send(carols, message("bob", "hello"));
    world.calm();
    world.pass_ms(1);
    go_offline(&mut world);
    world.send(BOB, message("dave", "unsent"));
    ask(&mut world, BOB, TimelineQuery::Chats);
    let chats = notices(&world, BOB).find_map(|notice| match notice {
        TimelineNotice::Chats { chats, .. } => Some(chats.clone()),
        _ => None,
    });
    let chats = chats.unwrap();
    assert_eq!(
        lines(&Vec::from_iter(chats.iter().filter_map(|chat| chat.last.clone()))),
        ["unsent", "hello", "3"]
    );
    assert_eq!((&chats[1].with, chats[1].unread), (&Target::from(user("carol")), 1));
}

#[test]
fn messages_from_before_the_timeline_enter_it() {
    let mut world = World::new(Versions::ALL);
    world.server.page_items = 256;
    world.add("bob", "phone");
    let alices = world.add("alice", "phone");
    for seq in 1..300 {
        world.send(alices, message("bob", &seq.to_string()));
    }
    world.calm();
    world.send(BOB, message("alice", "300"));
    world.calm();
    assert!(world.devices[BOB].database.timeline().is_empty(), "a client without a timeline stores none");
    world.devices[BOB].has_timeline = true;
    go_offline(&mut world);
    assert_eq!(lines(&page(&mut world, BOB, &alice(), Anchor::Latest, 256).items), numbers(45, 300));
    assert_eq!(found(&search(&mut world, "1", None, 1_000)).last().unwrap(), "1");
}

#[test]
fn search_gives_the_newest_hits_of_all_chats_first_and_says_what_it_lacks() {
    let mut world = world_with_history(0, 256);
    for (from, words) in
        [("alice", "Café eins"), ("carol", "CAFE zwei"), ("alice", "tea"), ("alice", "東京のcafé")]
    {
        world.pass_ms(1_000);
        world.server.fill(from, "bob", [words.to_owned()].into_iter());
    }
    world.devices[BOB].core.conversations().unwrap();
    newest(&mut world, 5);
    let partial = search(&mut world, "cafe", None, 10);
    assert_eq!(found(&partial), ["東京のcafé", "Café eins"]);
    assert!(partial.iter().all(|batch| batch.since.is_some()));

    fetch_all(&mut world);
    go_offline(&mut world);
    let all = search(&mut world, " Cafè ", None, 10);
    assert_eq!(found(&all), ["東京のcafé", "CAFE zwei", "Café eins"]);
    assert!(all.len() > 1 && all.iter().all(|batch| batch.since.is_none()));
    assert_eq!(found(&search(&mut world, "cafe", None, 2)), ["東京のcafé", "CAFE zwei"]);
    assert_eq!(found(&search(&mut world, "cafe", Some(user("carol").into()), 10)), ["CAFE zwei"]);
    assert_eq!(found(&search(&mut world, "京", None, 10)), ["東京のcafé"]);
    assert!(found(&search(&mut world, " ", None, 10)).is_empty());
}

#[test]
fn rows_read_to_open_a_chat_do_not_depend_on_its_length() {
    assert_eq!(rows_to_open(&mut world_with_stored(100)), rows_to_open(&mut world_with_stored(1_000)));
}

mod long {
    use super::*;

    #[test]
    fn chat_of_100_000_messages_opens_like_a_short_one_and_is_searched_in_one_pass() {
        let mut world = world_with_history(0, 256);
        let text = |seq: u64| match seq {
            7 => "Die Crème brûlée war gut".to_owned(),
            300 | 99_990 => format!("明日は東京で会議があります {seq}"),
            _ => format!("an ordinary line of a long chat, number {seq}"),
        };
        world.server.fill("alice", "bob", (1..=100_000).map(text));
        fetch_all(&mut world);
        assert_eq!(rows_to_open(&mut world), rows_to_open(&mut world_with_stored(1_000)));

        let before = world.devices[BOB].database.rows_scanned();
        let batches = search(&mut world, "東京", None, 10);
        assert_eq!(world.devices[BOB].database.rows_scanned() - before, 100_000);
        assert_eq!(found(&batches), [text(99_990), text(300)]);
        assert!(
            batches[0].hits.len() == 1 && batches[0].more,
            "the newest hit comes while the search goes on"
        );
        assert_eq!(found(&search(&mut world, "CREME BRULEE", None, 10)), [text(7)]);
    }
}
