//! Tests of folding and erasing, with decrypted messages that are put straight into the inbox of an offline device.

#![allow(clippy::unwrap_used, reason = "the values of the tests are valid")]

use iris_client_base::placeholder;
use iris_protocol::client::Entry;
use iris_types::{
    Attributes, Body, BodyKind, ConversationId, ConversationTitle, DeviceId, GroupTitle, InboxEntry,
    InboxItem, InboxMessage, MessageId, Monotonic, Offset, RemovedMessage, Seq, Target, Timestamp, UserId,
};

use crate::{
    Anchor, ClientCore, ClientEvent, Config, Content, Draft, Item, ItemKind, MemoryDatabase, NewMessage, Now,
    Output, QuoteState, Reaction, Reference, TimelineNotice, TimelineQuery,
};

const START: Timestamp = Timestamp(1_767_225_600_000);
const HOUR_MS: u64 = 3_600_000;
const GROUP: ConversationId = ConversationId([7; 16]);

struct Device {
    core: ClientCore,
    database: MemoryDatabase,
    now: Now,
    notices: Vec<TimelineNotice>,
}

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn id(seq: u64) -> MessageId {
    MessageId::from_parts(START.plus_millis(seq), [1; 10])
}

/// Returns the reference to a message of alice.
fn target(seq: u64) -> Reference {
    Reference::Sent { from: user("alice"), id: id(seq) }
}

fn message(seq: u64, from: &str, body: Body) -> InboxMessage {
    InboxMessage {
        conversation: GROUP,
        seq: Seq(seq),
        id: id(seq),
        from: user(from),
        with: ConversationTitle::Group(GroupTitle::new("Tea").unwrap()),
        origin: None,
        sent_at: START.plus_millis(seq),
        body,
    }
}

fn text(seq: u64, words: &str) -> InboxMessage {
    message(seq, "alice", Body::new(BodyKind::DECRYPTED_TEXT, words.to_owned().into()).unwrap())
}

fn content(seq: u64, from: &str, content: &Content) -> InboxMessage {
    let mut attributes = Attributes::new();
    attributes.quiet = content.target().is_some();
    let body = Body::new(BodyKind::CONTENT, content.to_bytes().into()).unwrap();
    message(seq, from, body.with_attributes(attributes))
}

fn edit(seq: u64, from: &str, version: u64, words: &str) -> InboxMessage {
    content(seq, from, &Content::Edit { target: target(1), version, text: words.to_owned() })
}

fn reaction(seq: u64, from: &str, version: u64, emoji: &str) -> InboxMessage {
    content(seq, from, &Content::Reaction { target: target(1), version, emoji: vec![emoji.to_owned()] })
}

fn deletion(seq: u64, from: &str, removes: &[(u64, MessageId)]) -> InboxMessage {
    changed(content(seq, from, &Content::Deletion { target: target(1) }), |attributes| {
        attributes.removes = removes.iter().map(|(seq, id)| RemovedMessage::new(Seq(*seq), *id)).collect();
    })
}

fn disappearing(seq: u64, words: &str) -> InboxMessage {
    let text = words.to_owned();
    content(seq, "alice", &Content::Message { text, reply_to: None, file: None, lifetime: Some(3_600) })
}

fn changed(message: InboxMessage, change: impl FnOnce(&mut Attributes)) -> InboxMessage {
    let mut attributes = message.body.attributes().clone();
    change(&mut attributes);
    InboxMessage { body: message.body.with_attributes(attributes), ..message }
}

fn stub(message: &InboxMessage) -> InboxMessage {
    InboxMessage { body: message.body.to_stub(), ..message.clone() }
}

fn keyless(message: &InboxMessage) -> InboxMessage {
    let body = placeholder(BodyKind::NO_KEY).with_attributes(message.body.attributes().clone());
    InboxMessage { body, ..message.clone() }
}

fn line(item: &Item) -> String {
    match &item.kind {
        ItemKind::Message(message) => message.text.clone(),
        ItemKind::Deleted { by } => format!("(deleted by {by})"),
        ItemKind::Removed => "(removed)".to_owned(),
        ItemKind::Timer { .. } => "(timer)".to_owned(),
        other => format!("{other:?}"),
    }
}

impl Device {
    fn with(messages: &[InboxMessage]) -> Self {
        let database = MemoryDatabase::default();
        let config = Config::new(user("me"), DeviceId::new("phone").unwrap());
        let core = ClientCore::new(config, database.restored(), 1).with_timeline();
        let now = Now { wall: START, monotonic: Monotonic(0) };
        let mut device = Self { core, database, now, notices: Vec::new() };
        device.core.clock.correct(START, now);
        device.receive(messages);
        device
    }

    fn receive(&mut self, messages: &[InboxMessage]) {
        for message in messages {
            let offset = Offset(self.core.inbox.cursor().0 - self.core.inbox.base().0 + 1);
            let entry = Entry::Whole(InboxEntry { offset, item: InboxItem::Message(message.clone()) });
            self.core.store_entries(None, vec![entry], self.now).unwrap();
        }
        self.run();
    }

    fn run(&mut self) {
        loop {
            let mut outputs = Vec::new();
            self.core.turn(self.now, &mut outputs);
            if outputs.is_empty() {
                return;
            }
            for output in outputs {
                match output {
                    Output::Store { token, operations } => {
                        self.core.stored(token, &self.database.apply(operations))
                    }
                    Output::Event(ClientEvent::Timeline(notice)) => self.notices.push(notice),
                    _ => {}
                }
            }
        }
    }

    fn pass(&mut self, millis: u64) {
        self.now = Now {
            wall: self.now.wall.plus_millis(millis),
            monotonic: self.now.monotonic.plus_millis(millis),
        };
        self.run();
    }

    fn page(&mut self, at: Anchor, limit: usize) -> Vec<Item> {
        self.core.ask_timeline(TimelineQuery::Page { with: Target::Group(GROUP), at, limit }).unwrap();
        self.run();
        let page = self.notices.iter().rev().find_map(|notice| match notice {
            TimelineNotice::Page { page, .. } => Some(page.items.clone()),
            _ => None,
        });
        page.unwrap()
    }

    fn items(&mut self) -> Vec<Item> {
        self.page(Anchor::Latest, 50)
    }

    fn lines(&mut self) -> Vec<String> {
        self.items().iter().map(line).collect()
    }

    fn has(&self, words: &str) -> bool {
        self.database.contains(words.as_bytes())
    }
}

/// Returns the items that these messages give in every order, and calls `check` for each device.
fn in_every_order(messages: &[InboxMessage], check: impl Fn(&Device)) -> Vec<Item> {
    let expected = Device::with(messages).items();
    for number in 0..(1..=messages.len()).product::<usize>() {
        let mut rest = messages.to_vec();
        let mut order = Vec::new();
        let mut digits = number;
        for count in (1..=messages.len()).rev() {
            order.push(rest.remove(digits % count));
            digits /= count;
        }
        let (early, late) = order.split_at(number / 7 % messages.len());
        let mut device = Device::with(early);
        device.receive(late);
        assert_eq!(device.items(), expected, "{:?}", Vec::from_iter(order.iter().map(|it| it.seq.0)));
        check(&device);
    }
    expected
}

#[test]
fn every_order_of_arrival_gives_the_same_item() {
    let first = text(1, "first");
    let newer = edit(2, "alice", 9, "**newer**");
    let reactions = [reaction(4, "bob", 2, "b"), reaction(5, "bob", 1, "a")];
    let mut messages = vec![keyless(&first), first, newer, edit(3, "alice", 8, "older")];
    messages.extend(reactions);
    let items = in_every_order(&messages, |_| {});
    let [item] = &items[..] else { panic!("{items:?}") };
    let message = item.message().unwrap();
    assert_eq!((message.text.as_str(), message.is_edited), ("**newer**", true));
    assert_eq!((message.pieces[0].text.as_str(), message.pieces[0].bold), ("newer", true));
    assert_eq!(message.reactions, [Reaction::new("b".to_owned(), vec![user("bob")])]);
}

#[test]
fn deletion_erases_every_version_in_every_order_and_explains_their_stubs() {
    let first = text(1, "password");
    let second = edit(2, "alice", 1, "passphrase");
    let by_admin = deletion(3, "admin", &[(1, id(1)), (2, id(2))]);
    let only_stubs = [stub(&first), stub(&second), by_admin];
    let all = [&only_stubs[..], &[first, second]].concat();
    let items = in_every_order(&all, |device| assert!(!device.has("password") && !device.has("passphrase")));
    assert_eq!(Vec::from_iter(items.iter().map(line)), ["(deleted by admin)"]);
    assert_eq!(in_every_order(&only_stubs, |_| {}), items);
}

#[test]
fn foreign_and_replayed_changes_change_nothing() {
    let old = edit(2, "alice", 1, "old");
    let mut device = Device::with(&[text(1, "first"), old.clone(), edit(3, "alice", 2, "new")]);
    let before = device.items();
    device.receive(&[
        edit(4, "bob", u64::MAX, "forged"),
        InboxMessage { seq: Seq(5), ..old },
        InboxMessage { seq: Seq(6), ..text(1, "first") },
        deletion(7, "bob", &[]),
        // The server has let bob remove a message of his own that has the same id.
        deletion(8, "bob", &[(4, id(1))]),
    ]);
    assert_eq!(device.items(), before);
    assert_eq!(device.lines(), ["new"]);
}

#[test]
fn doubtful_change_marks_its_item_while_it_counts() {
    let mut doubtful = edit(2, "alice", 1, "pay the thief");
    doubtful.body = Body::new(BodyKind::DOUBTFUL_CONTENT, doubtful.body.bytes().clone()).unwrap();
    let mut device = Device::with(&[text(1, "pay alice"), doubtful]);
    assert!(device.items()[0].is_doubtful);
    device.receive(&[edit(3, "alice", 2, "pay alice, really")]);
    assert!(!device.items()[0].is_doubtful);
}

#[test]
fn quote_follows_its_original() {
    let reply =
        Content::Message { text: "yes".to_owned(), reply_to: Some(target(1)), file: None, lifetime: None };
    let mut device = Device::with(&[content(2, "bob", &reply)]);
    let mut quote_after = |message: &[InboxMessage]| {
        device.receive(message);
        let quote = device.items().pop().unwrap().message().unwrap().reply_to.clone().unwrap();
        (quote.state, quote.text, quote.is_edited)
    };
    assert_eq!(quote_after(&[]), (QuoteState::Missing, String::new(), false));
    assert_eq!(quote_after(&[text(1, "*lunch*?")]), (QuoteState::Shown, "lunch?".to_owned(), false));
    assert_eq!(quote_after(&[edit(3, "alice", 1, "tea?")]), (QuoteState::Shown, "tea?".to_owned(), true));
    assert_eq!(quote_after(&[deletion(4, "alice", &[])]), (QuoteState::Deleted, String::new(), false));
}

#[test]
fn quote_keeps_the_mentions_and_the_doubt_of_its_original() {
    let reply =
        Content::Message { text: "yes".to_owned(), reply_to: Some(target(1)), file: None, lifetime: None };
    let long = format!("@bob {} @carol", "ä".repeat(200));
    let mut doubtful = edit(3, "alice", 1, &long);
    doubtful.body = Body::new(BodyKind::DOUBTFUL_CONTENT, doubtful.body.bytes().clone()).unwrap();
    let mut device = Device::with(&[text(1, "lunch?"), content(2, "bob", &reply), doubtful]);
    let quote = device.items().pop().unwrap().message().unwrap().reply_to.clone().unwrap();
    let mentions: Vec<_> =
        quote.pieces.iter().map(|piece| piece.mention.as_ref().map(UserId::as_str)).collect();
    assert_eq!(mentions, [Some("bob"), None]);
    assert_eq!(quote.text, format!("@bob {}", "ä".repeat(125)));
    assert!(quote.is_doubtful);
}

#[test]
fn invented_stubs_are_shown_once_and_erase_nothing() {
    let kept = text(1, "kept");
    let quiet = changed(text(6, "six"), |attributes| attributes.quiet = true);
    let stubs = [2, 3, 4].map(|seq| stub(&text(seq, "dropped")));
    let mut device = Device::with(&stubs);
    device.receive(&[kept.clone(), stub(&kept), text(5, "five"), stub(&quiet)]);
    assert_eq!(device.lines(), ["kept", "(removed)", "five", "(removed)"]);
    let key = device.items()[1].key.clone();
    assert_eq!(Vec::from_iter(device.page(Anchor::Before(key), 5).iter().map(line)), ["kept"]);
}

#[test]
fn timer_explains_a_stub_only_when_its_time_is_over() {
    let timer = content(2, "alice", &Content::Timer { version: 1, lifetime: Some(3_600) });
    let mut device = Device::with(&[stub(&text(1, "before")), timer, stub(&text(3, "early"))]);
    assert_eq!(device.lines(), ["(removed)", "(timer)", "(removed)"]);
    device.pass(HOUR_MS);
    assert_eq!(device.lines(), ["(removed)", "(timer)"]);
}

#[test]
fn message_is_erased_at_its_time_with_its_edits_and_never_returns() {
    let first = disappearing(1, "secret");
    let mut device = Device::with(&[first.clone(), edit(2, "alice", 1, "hidden")]);
    assert_eq!(device.items()[0].expires_at, Some(START.plus_millis(1 + HOUR_MS)));
    device.pass(HOUR_MS);
    assert_eq!(device.lines(), ["hidden"]);
    assert_eq!(device.core.timeline.as_ref().unwrap().deadline(), Some(Monotonic(HOUR_MS + 1)));
    device.notices.clear();
    device.pass(1);
    assert!(
        device.notices.iter().any(|it| matches!(it, TimelineNotice::Changed { gone, .. } if gone == &["s1"]))
    );
    device.receive(&[first.clone(), stub(&first)]);
    assert!(device.lines().is_empty() && !device.has("secret") && !device.has("hidden"));
}

#[test]
fn restore_neither_prolongs_a_message_nor_hides_its_kept_body_from_erasure() {
    let repeated = disappearing(1, "repeated");
    let mut device = Device::with(&[repeated.clone(), disappearing(2, "only kept"), text(3, "deleted")]);
    assert!(device.core.start_over(iris_types::ErrorCode::CursorInvalid.into(), device.now));
    device.pass(HOUR_MS / 2);
    device.receive(&[
        InboxMessage { seq: Seq(2), sent_at: device.now.wall, ..repeated },
        InboxMessage { seq: Seq(1), ..content(4, "alice", &Content::Deletion { target: target(3) }) },
    ]);
    assert_eq!(device.lines(), ["repeated"]);
    assert!(device.has("only kept") && !device.has("deleted"));
    device.pass(HOUR_MS / 2 + 2);
    assert!(device.lines().is_empty() && !device.has("repeated") && !device.has("only kept"));
}

#[test]
fn restore_keeps_the_messages_and_edits_that_a_later_retention_has_made_stubs() {
    for (days, expected) in [(29, "(removed)"), (31, "edited")] {
        let mut all = vec![text(1, "first"), edit(2, "alice", 1, "edited")];
        all.extend((3..3 + iris_types::limits::TIMELINE_BATCH_ROWS as u64).map(|seq| text(seq, "lost")));
        let mut device = Device::with(&all);
        device.pass(days * 24 * HOUR_MS);
        assert!(device.core.start_over(iris_types::ErrorCode::CursorInvalid.into(), device.now));
        device.receive(&[stub(&all[0]), stub(&all[1])]);
        assert_eq!(device.lines(), [expected]);
        let deletion = content(9_999, "alice", &Content::Deletion { target: target(1) });
        device.receive(&[InboxMessage { seq: Seq(3), ..deletion }]);
        assert!(!device.has("first") && !device.has("edited"));
    }
}

#[test]
fn wall_clock_hides_a_message_but_only_two_clocks_erase_it() {
    let mut device = Device::with(&[disappearing(1, "secret")]);
    assert_eq!(device.lines(), ["secret"]);
    // This is a wrong clock or a sleep. The monotonic clock shows neither.
    device.now.wall = START.plus_millis(2 * HOUR_MS);
    assert!(device.lines().is_empty() && device.has("secret"));
    assert!(device.notices.contains(&TimelineNotice::Stale));
    device.core.clock.correct(START, device.now);
    assert_eq!(device.lines(), ["secret"]);

    // A device whose own clock stays behind follows the server's after three days.
    device.now.wall = Timestamp(0);
    for day in 0..=3 {
        device.core.clock.correct(START.plus_millis((2 + 24 * day) * HOUR_MS), device.now);
        assert!(device.lines().is_empty());
        assert_eq!(device.has("secret"), day < 3);
        device.pass(24 * HOUR_MS);
    }
}

#[test]
fn wrong_clock_of_the_server_hides_a_message_everywhere_but_erases_nothing() {
    let end = START.plus_millis(4_000 * HOUR_MS);
    let retained = |seq| changed(text(seq, "secret"), |attributes| attributes.expires_at = Some(end));
    let reply =
        Content::Message { text: "reply".to_owned(), reply_to: Some(target(1)), file: None, lifetime: None };
    let mut device = Device::with(&[retained(1), content(2, "bob", &reply), retained(3)]);
    let is_secret = |item: &Item| line(item) == "secret";
    // The same mistake is made twice, and the device runs offline in between.
    for error_hours in [9_000, 9_000, 0] {
        device.notices.clear();
        device.core.clock.correct(device.now.wall.plus_millis(error_hours * HOUR_MS), device.now);
        device.core.ask_timeline(TimelineQuery::Chats).unwrap();
        device
            .core
            .ask_timeline(TimelineQuery::Search { text: "secret".to_owned(), with: None, limit: 9 })
            .unwrap();
        let items = device.items();
        let mut quotes = items.iter().filter_map(|item| item.message()?.reply_to.as_ref());
        let mut shown = vec![items.iter().any(is_secret), quotes.any(|quote| quote.text == "secret")];
        shown.extend(device.notices.iter().filter_map(|notice| match notice {
            TimelineNotice::Chats { chats, .. } => chats[0].last.as_ref().map(is_secret),
            TimelineNotice::Found { batch, .. } => Some(!batch.hits.is_empty()),
            _ => None,
        }));
        assert_eq!(shown, [error_hours == 0; 4]);
        device.pass(100 * HOUR_MS);
        assert!(device.notices.contains(&TimelineNotice::Stale));
    }
}

#[test]
fn end_that_nobody_has_signed_leaves_a_trace_and_cannot_be_added_later() {
    let ending = |message| changed(message, |attributes| attributes.expires_at = Some(START.plus_millis(10)));
    let mut device = Device::with(&[text(1, "stays"), ending(text(2, "dropped"))]);
    device.receive(&[ending(text(1, "stays"))]);
    device.pass(10);
    assert_eq!(device.lines(), ["stays", "(removed)"]);
    assert!(!device.has("dropped"));
}

#[test]
fn unsent_messages_and_changes_show_at_once_until_they_fail() {
    let mut device = Device::with(&[text(1, "first")]);
    let mut send = |body| device.core.send(NewMessage::new(Target::Group(GROUP), body), device.now).unwrap();
    let reply = send(Draft::message("helo", Some(target(1)), None).unwrap());
    let edit = send(Draft::edit(Reference::Unsent(reply), "hello").unwrap());
    send(Draft::reaction(target(1), vec!["a".to_owned()]).unwrap());
    let items = device.items();
    assert_eq!(Vec::from_iter(items.iter().map(line)), ["first", "hello"]);
    assert_eq!(items[0].message().unwrap().reactions, [Reaction::new("a".to_owned(), vec![user("me")])]);
    assert_eq!(items[1].message().unwrap().reply_to.as_ref().unwrap().text, "first");
    assert_eq!((items[1].seq, items[1].outbox_number), (None, Some(reply)));
    for (number, lines) in [(edit, vec!["first", "helo"]), (reply, vec!["first"])] {
        device.core.fail(number, iris_types::ErrorCode::NotAllowed);
        assert_eq!(device.lines(), lines);
    }
}
