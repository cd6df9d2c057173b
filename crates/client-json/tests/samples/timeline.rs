//! Samples of replies, files, changes and timelines.

use iris_client_core::{
    ClientEvent, Content, DecryptedNumber, Draft, EncryptionEvent, FileSealer, Hit, Item, ItemKind,
    Reference, SearchBatch, TimelineNotice, TimelinePage,
};
use iris_types::{
    Attributes, Body, BodyKind, ConversationState, Flags, InboxMessage, Offset, Seq, Shown, Target,
};

use crate::samples::{AT, GROUP, QUERY, id, user};

fn target() -> Reference {
    Reference::Sent { from: user("alice"), id: id() }
}

fn reply(text: &str) -> Content {
    let mut sealer = FileSealer::new(&[7; 48], 1).unwrap();
    sealer.seal(&[0]).unwrap();
    let file = sealer.finish("a.txt", "text/plain").unwrap();
    Content::Message {
        text: text.to_owned(),
        reply_to: Some(target()),
        file: Some(file),
        lifetime: Some(3_600),
    }
}

fn edit() -> Content {
    Content::Edit { target: target(), version: 1, text: "ho".to_owned() }
}

fn message(body: Body) -> InboxMessage {
    let from = user("bob");
    let with = from.clone().into();
    InboxMessage { conversation: GROUP, seq: Seq(3), id: id(), from, with, origin: None, sent_at: AT, body }
}

fn poll() -> InboxMessage {
    let poll = iris_client_core::Poll::new("Lunch?", &["Soup", "Rice"], false).unwrap();
    let mut body = Draft::poll(&poll).unwrap();
    iris_client_core::show(&mut body);
    message(body)
}

/// Returns a reply with a file and an edit, as a database gets them.
pub(crate) fn stored_messages() -> (InboxMessage, InboxMessage) {
    let body = |content: Content| Body::new(BodyKind::CONTENT, content.to_bytes().into()).unwrap();
    let mut quiet = Attributes::new();
    quiet.quiet = true;
    (message(body(reply(""))), message(body(edit()).with_attributes(quiet)))
}

/// Returns events with the fields that a plain text and released flags lack.
pub(crate) fn client_events() -> Vec<ClientEvent> {
    let forwarded = Draft { is_forwarded: true, ..Draft::new(reply("@alice @all")) };
    let shown = Shown::new(forwarded.to_plaintext().into(), true);
    let mut attributes = Attributes::new();
    attributes.mentions_all = true;
    let text = Body::new(BodyKind::DECRYPTED_TEXT, "@alice @all".into()).unwrap();
    let message = message(text.with_shown(shown).with_attributes(attributes));
    let flags = Flags::MENTIONS_MUTED.changed(Flags::MARKED_UNREAD, Flags::MARKED_UNREAD).muted_until(AT);
    let state = ConversationState { conversation: GROUP, read: Seq(2), unread: 1, flags, at: AT };
    let is_list = |event: &ClientEvent| matches!(event, ClientEvent::Conversations { .. });
    let mut list = crate::samples::client_events().into_iter().find(is_list).unwrap();
    if let ClientEvent::Conversations { items, .. } = &mut list {
        items[0].flags = flags;
    }
    vec![
        ClientEvent::Message { offset: Offset(5), message: poll() },
        ClientEvent::Encryption(EncryptionEvent::Decrypted { number: DecryptedNumber(1), message: poll() }),
        ClientEvent::Message { offset: Offset(5), message: message.clone() },
        ClientEvent::Encryption(EncryptionEvent::Decrypted { number: DecryptedNumber(1), message }),
        ClientEvent::State { offset: Offset(5), state },
        list,
    ]
}

pub(crate) fn changes_and_answers() -> Vec<ClientEvent> {
    let mut events = vec![ClientEvent::Timeline(TimelineNotice::Stale)];
    for with in [Target::Group(GROUP), user("bob").into()] {
        let item = Item::new("k".to_owned(), user("bob"), AT, ItemKind::Removed);
        let mut page = TimelinePage::new(with.clone(), GROUP, vec![item.clone()]);
        page.anchor = Some(item.key.clone());
        page.is_checking = true;
        let mut batch = SearchBatch::default();
        batch.hits.push(Hit::new(with.clone(), GROUP, item));
        let of_timeline = [
            TimelineNotice::Page { query: QUERY, page },
            TimelineNotice::Found { query: QUERY, batch },
            TimelineNotice::Changed { with: with.clone(), conversation: GROUP, keys: vec![], gone: vec![] },
            TimelineNotice::Fetched { with: with.clone(), conversation: GROUP, left: 0 },
            TimelineNotice::Chats { query: QUERY, chats: Vec::new() },
        ];
        events.extend(of_timeline.map(ClientEvent::Timeline));
        let changes = [
            edit(),
            Content::Reaction { target: target(), version: 1, emoji: vec!["👍".to_owned()] },
            Content::Deletion { target: target() },
            Content::Timer { version: 1, lifetime: None },
            Content::Pin { target: target(), is_on: true },
        ];
        events.extend(changes.map(|content| ClientEvent::Changed {
            with: with.clone(),
            from: user("bob"),
            seq: Seq(3),
            id: id(),
            sent_at: AT,
            content,
        }));
    }
    events
}
