//! Attributes and stubs between both connection machines, and on the link between edge and core.

#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use iris_protocol::client::{ClientConfig, ClientConnection, ClientEvent, Entry};
use iris_protocol::server::ServerConfig;
use iris_protocol::wire::Reader;
use iris_protocol::{Capabilities, Versions, relay};
use iris_types::limits::MENTIONS_MAX;
use iris_types::request::{Answer, HistoryFrom, HistoryPage, ReadHistory, Request, RequestId, SendMessage};
use iris_types::{Attributes, Body, BodyKind, ErrorCode, InboxEntry, InboxItem, Offset, Stub, Timestamp};

use crate::scripted::{Pair, answered, conversation, login, message, message_id, text, user};

const END: Timestamp = Timestamp(9);

fn expiring(words: &str) -> Body {
    let mut attributes = Attributes::new();
    attributes.expires_at = Some(END);
    text(words).with_attributes(attributes)
}

fn logged_in(versions: Versions, client: Capabilities, server: Capabilities) -> Pair {
    let mut pair =
        Pair::new(versions, &Arc::new(ServerConfig { capabilities: server, ..ServerConfig::default() }));
    pair.client = ClientConnection::new(ClientConfig { capabilities: client, ..login(versions) }, pair.now);
    pair.core.page_items = 9;
    pair.settle();
    pair
}

fn entries(pair: &Pair) -> Vec<Entry> {
    let entries = pair.events.iter().filter_map(|event| match event {
        ClientEvent::Entries { entries, .. } => Some(entries.clone()),
        _ => None,
    });
    entries.flatten().collect()
}

fn bodies(pair: &Pair) -> Vec<Body> {
    let bodies = entries(pair).into_iter().filter_map(|entry| match entry {
        Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. }) => Some(message.body),
        _ => None,
    });
    bodies.collect()
}

#[test]
fn own_encrypted_message_has_its_hash_for_a_client_that_knows_the_field() {
    let body = Body::new(BodyKind::ENCRYPTED, vec![1; 40].into()).unwrap();
    let hash = Stub::of(&body).hash.first_chunk().copied();
    for (client, expected) in [(Capabilities::ALL, hash), (Capabilities::ATTRIBUTES, None)] {
        let mut pair = logged_in(Versions::ALL, client, Capabilities::ALL);
        pair.core.folds_offsets = false;
        pair.client.sync(RequestId(9), Offset(0));
        pair.settle();
        for (number, body) in (1_u8..).zip([text("one"), body.clone()]) {
            pair.client.send(RequestId(number.into()), &SendMessage { body, ..message(number, "x") });
        }
        pair.settle();
        let hashes = entries(&pair).into_iter().map(|entry| match entry {
            Entry::OwnSent(own) => own.body_hash,
            other => panic!("{other:?}"),
        });
        assert_eq!(hashes.collect::<Vec<_>>(), [None, expected]);
    }
}

#[test]
fn messages_with_and_without_attributes_keep_their_order_in_sends_deliveries_and_history() {
    for versions in [Versions::ONLY_1, Versions::ALL] {
        let mut pair = logged_in(versions, Capabilities::ALL, Capabilities::ALL);
        pair.core.folds_offsets = false;
        pair.client.sync(RequestId(9), Offset(0));
        pair.settle();
        let mixed = [text("one"), expiring("two"), text("three")];
        for (number, body) in (1_u8..).zip(mixed.clone()) {
            pair.client.send(RequestId(number.into()), &SendMessage { body, ..message(number, "x") });
        }
        pair.settle();
        let ends = entries(&pair).into_iter().map(|entry| match entry {
            Entry::OwnSent(own) => own.expires_at,
            other => panic!("{other:?}"),
        });
        assert_eq!(ends.collect::<Vec<_>>(), [None, Some(END), None]);

        for (number, body) in (4..).zip(mixed.clone()) {
            let entry = pair.core.commit("bob", None, message_id(number), body);
            pair.server.push(&entry);
        }
        pair.ask(
            8,
            Request::ReadHistory(ReadHistory {
                with: user("bob").into(),
                from: HistoryFrom::Latest,
                limit: 9,
            }),
        );
        pair.settle();
        assert_eq!(bodies(&pair), mixed);
        let history = pair.core.history.clone();
        assert!(history.iter().map(|entry| &entry.body).eq(mixed.iter().chain(&mixed)));
        let page =
            Answer::HistoryPage(HistoryPage { conversation: conversation(), entries: history, more: false });
        assert_eq!(pair.events.last(), Some(&answered(8, page.clone())));

        let mut link = Vec::new();
        relay::put_answer(&mut link, &page);
        assert_eq!(relay::read_answer(&mut Reader::new(&link)), Ok(page));
    }
}

#[test]
fn attributes_beyond_a_limit_refuse_only_their_message() {
    let mut pair = logged_in(Versions::ALL, Capabilities::ALL, Capabilities::ALL);
    for (number, mentions) in [(1_u8, MENTIONS_MAX + 1), (2, MENTIONS_MAX)] {
        let mut attributes = Attributes::new();
        attributes.mentions = vec![user("bob"); mentions];
        let body = text("hi").with_attributes(attributes);
        pair.client.send(RequestId(number.into()), &SendMessage { body, ..message(number, "x") });
    }
    pair.settle();
    let [.., ClientEvent::Refused { request: RequestId(1), refusal, .. }, ClientEvent::Sent { .. }] =
        &pair.events[..]
    else {
        panic!("{:?}", pair.events)
    };
    assert_eq!(refusal.code, ErrorCode::InvalidBody);
}

/// Returns connections whose client has synced an inbox with a text, two stubs, a text and a stub, and was then pushed
/// a further stub.
fn with_stubs(versions: Versions, client: Capabilities, server: Capabilities) -> Pair {
    let mut pair = logged_in(versions, client, server);
    let stub = text("gone").to_stub();
    for (number, body) in (1_u8..).zip([text("one"), stub.clone(), stub.clone(), text("four"), stub.clone()])
    {
        pair.core.commit("bob", None, message_id(number), body);
    }
    pair.client.sync(RequestId(9), Offset(0));
    pair.settle();
    let entry = pair.core.commit("bob", None, message_id(6), stub);
    pair.server.push(&entry);
    pair.settle();
    pair
}

#[test]
fn client_without_the_capability_gets_gaps_in_place_of_stubs() {
    for versions in [Versions::ONLY_1, Versions::ALL] {
        let mut pair = with_stubs(versions, Capabilities::LOAD, Capabilities::ALL);
        assert_eq!(pair.events.last(), Some(&ClientEvent::SyncNeeded));
        pair.client.sync(RequestId(10), Offset(5));
        pair.settle();
        assert_eq!(pair.given(), [1, -2, -3, 4, -5, -5, -6, -6]);
        assert_eq!(pair.core.cursor, Offset(6));
        assert!(matches!(pair.events.last(), Some(ClientEvent::PageEnd { live: true, .. })));
    }
}

#[test]
fn client_with_the_capability_gets_stubs_even_if_it_connected_before_the_upgrade() {
    for server in [Capabilities::ALL, Capabilities::LOAD] {
        let pair = with_stubs(Versions::ALL, Capabilities::ALL, server);
        assert!(
            matches!(pair.events.first(), Some(ClientEvent::Ready { capabilities, .. }) if *capabilities == server)
        );
        let stubs: Vec<_> = bodies(&pair).iter().map(|body| body.as_stub().is_some()).collect();
        assert_eq!(stubs, [false, true, true, false, true, true]);
    }
}
