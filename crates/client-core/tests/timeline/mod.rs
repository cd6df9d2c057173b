//! Tests of the timeline with a server: history, pages, search and restores.

#![allow(clippy::unwrap_used)]

mod clocks;
mod encrypted;
mod exports;
mod fetching;
mod gallery;
mod new_identities;
mod polls;
mod reading;
mod texts;

use iris_client_core::{
    Anchor, ClientEvent, Item, ItemKind, QueryNumber, TimelineNotice, TimelinePage, TimelineQuery,
};
use iris_protocol::Versions;
use iris_types::Target;

use crate::world::{World, user};

/// Index of the only device of [`world_with_history`].
const BOB: usize = 0;

fn alice() -> Target {
    user("alice").into()
}

/// Returns a world in which bob has a new device without encryption. The server has the texts "1" to `count` of alice.
fn world_with_history(count: u64, page_items: usize) -> World {
    let mut world = World::new(Versions::ALL);
    world.has_timelines = true;
    world.server.page_items = page_items;
    world.server.fill("alice", "bob", (1..=count).map(|seq| seq.to_string()));
    world.add("bob", "phone");
    world.restart(BOB);
    world
}

/// Returns the texts "first" to "last".
fn numbers(first: u64, last: u64) -> Vec<String> {
    (first..=last).map(|seq| seq.to_string()).collect()
}

fn notices(world: &World, at: usize) -> impl DoubleEndedIterator<Item = &TimelineNotice> {
    world.devices[at].notices.iter().filter_map(|notice| match notice {
        ClientEvent::Timeline(notice) => Some(notice),
        _ => None,
    })
}

/// Runs until a query is answered, and returns its number. The device then has only the notices since the query.
fn ask(world: &mut World, at: usize, query: TimelineQuery) -> QueryNumber {
    world.devices[at].notices.clear();
    let number = world.devices[at].core.ask_timeline(query).unwrap();
    world.run_until(|world| notices(world, at).any(|notice| notice.answers() == Some(number)));
    number
}

/// Returns a page as the device has it now.
fn page(world: &mut World, at: usize, with: &Target, anchor: Anchor, limit: usize) -> TimelinePage {
    ask(world, at, TimelineQuery::Page { with: with.clone(), at: anchor, limit });
    let page = notices(world, at).find_map(|notice| match notice {
        TimelineNotice::Page { page, .. } => Some(page.clone()),
        _ => None,
    });
    page.unwrap()
}

/// Reads a page again after each change, as an application does, until nothing of it is lacking.
fn whole_page(world: &mut World, at: usize, with: &Target, anchor: &Anchor, limit: usize) -> TimelinePage {
    loop {
        let page = page(world, at, with, anchor.clone(), limit);
        if !page.is_fetching {
            return page;
        }
        world.run_until(|world| notices(world, at).any(|it| matches!(it, TimelineNotice::Changed { .. })));
    }
}

fn lines(items: &[Item]) -> Vec<String> {
    let line = |item: &Item| match &item.kind {
        ItemKind::Message(message) if item.is_doubtful => format!("(doubtful) {}", message.text),
        ItemKind::Message(message) => message.text.clone(),
        ItemKind::Deleted { by } => format!("(deleted by {by})"),
        other => format!("{other:?}"),
    };
    items.iter().map(line).collect()
}

/// Returns the newest lines of bob's chat with alice, once he has them.
fn newest(world: &mut World, limit: usize) -> Vec<String> {
    lines(&whole_page(world, BOB, &alice(), &Anchor::Latest, limit).items)
}

/// Has bob's device learn the list of conversations, and fetch all their history.
fn fetch_all(world: &mut World) {
    world.devices[BOB].core.fetch_all_history(true);
    world.devices[BOB].core.conversations().unwrap();
    world.run_for_ms(120_000);
}

fn go_offline(world: &mut World) {
    world.is_down = true;
    world.restart(BOB);
}
