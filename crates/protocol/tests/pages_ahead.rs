//! A device with capability bit 0 gets the pages of a sync ahead of its acknowledgements.

#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use iris_protocol::client::ClientEvent;
use iris_protocol::server::{SYNC_REQUEST, ServerConfig};
use iris_protocol::{Capabilities, Versions};
use iris_types::limits::PUSH_WINDOW_BYTES_MAX;
use iris_types::request::{Answer, InboxPage, RequestId};
use iris_types::{ErrorCode, Offset};

use crate::scripted::{Pair, refusal};

const SYNC: RequestId = RequestId(7);
const PAGES: usize = 40;
/// Entries in a page, which is then nearly full.
const PAGE_ITEMS: usize = 20;
const BODY_BYTES: usize = 2_200;
const ENTRIES: i64 = (PAGES * PAGE_ITEMS) as i64;

/// Returns connections whose sync has had its first page. The client acknowledges nothing by itself.
fn syncing(versions: Versions, capabilities: Capabilities) -> Pair {
    let mut pair = Pair::new(versions, &Arc::new(ServerConfig { capabilities, ..ServerConfig::default() }));
    pair.acknowledges = false;
    pair.core.page_items = PAGE_ITEMS;
    for _ in 0..ENTRIES {
        pair.core.receive(1, &"x".repeat(BODY_BYTES));
    }
    pair.settle();
    pair.client.sync(SYNC, Offset(0));
    pair.settle();
    pair
}

/// Answers all requests for pages that the server sends ahead. Returns the last offset that the client has then.
fn send_ahead(pair: &mut Pair) -> Offset {
    while let Some(request) = pair.server.follow_up(pair.now) {
        let page = pair.core.handle(request).0.unwrap();
        pair.server.answer(SYNC_REQUEST, page);
    }
    pair.settle();
    Offset(pair.given().len() as u64)
}

/// Acknowledges whenever the server has nothing more to send. Returns the number of round trips of the whole sync.
fn catch_up(pair: &mut Pair) -> usize {
    let mut acknowledged = Offset(0);
    for round_trips in 1..=PAGES {
        let last = send_ahead(pair);
        assert!((last.0 - acknowledged.0) as usize * BODY_BYTES <= PUSH_WINDOW_BYTES_MAX);
        if matches!(pair.events.last(), Some(ClientEvent::PageEnd { live: true, .. })) {
            assert_eq!(pair.given(), (1..=ENTRIES).collect::<Vec<_>>());
            return round_trips;
        }
        pair.client.acknowledge(last);
        pair.client_flight();
        acknowledged = last;
    }
    panic!("the sync does not end");
}

#[test]
fn catching_up_takes_a_fifth_as_many_round_trips_as_pages() {
    for versions in [Versions::ONLY_1, Versions::ONLY_2] {
        assert_eq!(catch_up(&mut syncing(versions, Capabilities::ALL)), PAGES / 5);
    }
}

#[test]
fn without_the_capability_each_page_waits_for_an_acknowledgement() {
    assert_eq!(catch_up(&mut syncing(Versions::ALL, Capabilities(0))), PAGES);
}

#[test]
fn acknowledged_page_makes_room_for_one_more() {
    let mut pair = syncing(Versions::ALL, Capabilities::ALL);
    let last = send_ahead(&mut pair);
    pair.client.acknowledge(Offset(PAGE_ITEMS as u64));
    pair.client_flight();
    assert_eq!(send_ahead(&mut pair).0, last.0 + PAGE_ITEMS as u64);
}

#[test]
fn sync_that_ends_while_a_page_is_read_ahead_goes_on_from_the_cursor() {
    for has_lost_session in [false, true] {
        let mut pair = syncing(Versions::ALL, Capabilities::ALL);
        let request = pair.server.follow_up(pair.now).unwrap();
        if has_lost_session {
            pair.server.resume();
            let outdated = pair.core.handle(request).0.unwrap();
            pair.server.answer(SYNC_REQUEST, outdated);
        } else {
            pair.server.answer(SYNC_REQUEST, refusal(ErrorCode::Busy));
        }
        let last = send_ahead(&mut pair);
        assert_eq!(last.0, PAGE_ITEMS as u64);
        assert!(matches!(pair.events.last(), Some(ClientEvent::Refused { request: SYNC, .. })));
        pair.client.sync(SYNC, last);
        pair.settle();
        assert_eq!(send_ahead(&mut pair).0, 6 * PAGE_ITEMS as u64);
    }
}

#[test]
fn empty_page_acknowledges_no_entry_that_is_not_stored() {
    for versions in [Versions::ONLY_1, Versions::ONLY_2] {
        let mut pair = syncing(versions, Capabilities::ALL);
        assert!(pair.server.follow_up(pair.now).is_some());
        let after = Offset(PAGE_ITEMS as u64);
        let empty = InboxPage { after, gap: None, entries: Vec::new(), last: after };
        pair.server.answer(SYNC_REQUEST, Answer::InboxPage(empty));
        assert_eq!((send_ahead(&mut pair), pair.core.cursor), (after, Offset(0)));
        pair.client.acknowledge(after);
        pair.client_flight();
        assert!(send_ahead(&mut pair) > after);
    }
}
