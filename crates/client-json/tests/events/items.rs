//! Tests the exact JSON of items, and of the commands that the outbox recovers from its messages.

use iris_client_core::{
    ClientEvent, Doubt, Draft, Item, ItemKind, MessageItem, MessageNumber, Piece, Quote, QuoteState,
    Reaction, Reference, Sending, TimelineNotice, TimelinePage, UnsentMessage,
};
use iris_client_json::UnsentRow;
use iris_types::hook::HookChange;
use iris_types::{Body, BodyKind, Change, Durability, HookName, Seq, Timestamp};
use serde_json::{Value, json};

use crate::codec;
use crate::samples::{GROUP, QUERY, id, user};

fn item(kind: ItemKind) -> Item {
    Item::new("k".to_owned(), user("bob"), Timestamp(1), kind)
}

/// Asserts that an item has these fields, beside the four that every item has.
fn check(item: Item, mut expected: Value) {
    expected["key"] = json!("k");
    expected["conversation"] = json!(GROUP.to_string());
    expected["from"] = json!("bob");
    expected["sent_at"] = json!(1);
    let page = TimelinePage::new(GROUP.into(), GROUP, vec![item]);
    let events = codec().events(&ClientEvent::Timeline(TimelineNotice::Page { query: QUERY, page }));
    assert_eq!(json!(events[0])["timeline"]["items"], json!([expected]));
}

#[test]
fn each_type_of_item_has_its_fields() {
    let hook = || HookName::new("CI").unwrap();
    let custom = Body::new(BodyKind(9), "hi".into()).unwrap();
    let unsupported = json!({"type": "unreadable", "unreadable": "unsupported"});
    for (kind, expected) in [
        (
            ItemKind::Message(Box::default()),
            json!({"type": "message", "text": "", "pieces": [], "mentions": [], "reactions": []}),
        ),
        (ItemKind::Deleted { by: user("eve") }, json!({"type": "deleted", "by": "eve"})),
        (ItemKind::Removed, json!({"type": "removed"})),
        (ItemKind::Lost, json!({"type": "lost"})),
        (ItemKind::Unreadable(BodyKind::NO_KEY), json!({"type": "unreadable", "unreadable": "no_key"})),
        (ItemKind::Unreadable(BodyKind(9)), unsupported.clone()),
        (ItemKind::Change(custom.clone()), unsupported),
        (
            ItemKind::Change(Change::Joined.to_body()),
            json!({"type": "change", "change": "joined", "user": "bob"}),
        ),
        (
            ItemKind::Change(HookChange::Added(hook()).to_body()),
            json!({"type": "webhook_added", "webhook": "CI"}),
        ),
        (
            ItemKind::Change(HookChange::Removed(hook()).to_body()),
            json!({"type": "webhook_removed", "webhook": "CI"}),
        ),
        (
            ItemKind::Change(HookChange::Notice(hook(), "red".to_owned()).to_body()),
            json!({"type": "notice", "webhook": "CI", "text": "red"}),
        ),
        (ItemKind::Timer { seconds: None }, json!({"type": "timer", "seconds": null})),
        (ItemKind::Custom(custom), json!({"type": "custom", "kind": 9, "bytes": "6869"})),
    ] {
        check(item(kind), expected);
    }
}

#[test]
fn optional_fields_of_a_message_are_written_if_they_are_set() {
    let mut piece = Piece::default();
    piece.bold = true;
    piece.italic = true;
    piece.strike = true;
    piece.code = true;
    piece.block = true;
    piece.quote = true;
    piece.language = Some("c".to_owned());
    piece.mention = Some(user("eve"));
    piece.mentions_all = true;
    piece.link = Some("mailto:a@b.cd".to_owned());
    let mut quote = Quote::missing(user("eve"), Some(id()));
    quote.key = Some("q".to_owned());
    quote.state = QuoteState::Shown;
    quote.pieces = vec![Piece::default()];
    quote.is_edited = true;
    quote.is_doubtful = true;
    let mut message = MessageItem::default();
    message.pieces = vec![piece];
    message.mentions = vec![user("eve")];
    message.mentions_all = true;
    message.reactions = vec![Reaction::new("x".to_owned(), vec![user("eve")])];
    message.reply_to = Some(quote);
    message.is_edited = true;
    message.doubt = Some(Doubt::Edit);
    message.earlier_text = Some("before".to_owned());
    let mut item = item(ItemKind::Message(Box::new(message)));
    item.seq = Some(Seq(2));
    item.id = Some(id());
    item.outbox_number = Some(MessageNumber(3));
    item.sending = Some(Sending::Queued);
    item.is_encrypted = true;
    item.is_doubtful = true;
    item.expires_at = Some(Timestamp(4));
    let expected = json!({
        "seq": 2, "id": id().to_string(), "outbox_number": 3, "sending": "queued", "encrypted": true, "doubtful": true,
        "expires_at": 4, "type": "message", "text": "", "mentions": ["eve"], "mentions_all": true, "edited": true,
        "reactions": [{"emoji": "x", "users": ["eve"]}], "doubt": "edit", "earlier_text": "before",
        "pieces": [{
            "text": "", "bold": true, "italic": true, "strike": true, "code": true, "block": true, "quote": true,
            "language": "c", "mention": "eve", "mentions_all": true, "link": "mailto:a@b.cd",
        }],
        "reply_to": {
            "from": "eve", "id": id().to_string(), "key": "q", "state": "shown", "text": "", "pieces": [{"text": ""}],
            "edited": true, "doubtful": true,
        },
    });
    check(item, expected);
}

#[test]
fn row_of_the_outbox_has_the_command_that_made_it() {
    let unsent = || Reference::Unsent(MessageNumber(1));
    let sent = Reference::Sent { from: user("bob"), id: id() };
    for (body, expected) in [
        (
            Draft::message("hi", Some(sent), None),
            json!({"text": "hi", "reply_to": {"from": "bob", "id": id().to_string()}}),
        ),
        (
            Draft::reaction(unsent(), Vec::new()),
            json!({"command": "react", "message": {"outbox_number": 1}, "emoji": []}),
        ),
        (Draft::deletion(unsent()), json!({"command": "delete", "message": {"outbox_number": 1}})),
        (Draft::timer(None), json!({"command": "timer", "seconds": null})),
    ] {
        let row = UnsentRow::from(&UnsentMessage {
            number: MessageNumber(2),
            to: GROUP.into(),
            body: body.unwrap(),
            id: None,
            id_given: false,
            reference: None,
            durability: Durability::Quorum,
            is_queued: false,
        });
        assert_eq!(json!(row)["given"], expected);
    }
}
