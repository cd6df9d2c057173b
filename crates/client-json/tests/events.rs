//! Tests that events have the form that `docs/reference/chat-json.md` describes, and that those in a local database can be read
//! back.

#![allow(clippy::unwrap_used)]

#[path = "samples/encryption.rs"]
mod encryption;
#[path = "events/items.rs"]
mod item_tests;
mod samples;
#[path = "samples/timeline.rs"]
mod timeline;

use std::collections::{BTreeMap, BTreeSet};

use iris_client_core::{
    ClientEvent, ContentError, FirstKey, MessageNumber, Outcome, SettledMessage, UndeliveredEntry,
};
use iris_client_json::{BadCommand, Event, EventCodec, NAMES, settled_send, undelivered_entry};
use iris_types::hook::{Hook, HookChange, HookSecret, PostFault, RefusedPost};
use iris_types::structure::{Span, Structure, Style};
use iris_types::{
    Attributes, BodyKind, ConversationTitle, DeviceId, GroupTitle, HistoryEntry, HookName, InboxItem,
    InboxMessage, Offset, Preview, QuietChange, QuietHours, QuietSchedule, QuietSpan, Target, Timestamp,
    ZoneOffset,
};
use serde_json::Value;

use samples::{GROUP, QUERY, client_events, items, settled, user};

const DOCUMENT: &str = include_str!("../../../docs/reference/chat-json.md");
/// Fields that an answer or a confirmation adds to any event.
const ADDED: [&str; 2] = ["ref", "number"];

type Fields = BTreeMap<String, BTreeSet<String>>;

fn codec() -> EventCodec {
    EventCodec::new(user("alice"), DeviceId::new("laptop").unwrap())
}

/// Returns the cells of the rows of the first table under each heading that begins with `heading`.
fn rows(heading: &str) -> Vec<Vec<&'static str>> {
    let sections = DOCUMENT.split("\n## ").filter(|section| section.starts_with(heading));
    let rows = sections.flat_map(|section| {
        section
            .lines()
            .skip_while(|line| !line.starts_with("| "))
            .take_while(|line| line.starts_with('|'))
            .skip(2)
    });
    rows.map(|line| line.split('|').skip(1).map(str::trim).collect()).collect()
}

/// Returns the words between backquotes.
fn quoted(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split('`').skip(1).step_by(2);
    parts
        .flat_map(|part| part.split(|letter: char| !letter.is_ascii_lowercase() && letter != '_'))
        .filter(|word| !word.is_empty())
}

/// Returns the names of all fields, also of those within lists, but not of those within a reference. Items and files,
/// which have a `type`, have tables of their own.
fn names_in(value: &Value, found: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) if !fields.contains_key("type") => {
            for (name, value) in fields {
                found.insert(name.clone());
                if name != "ref" {
                    names_in(value, found);
                }
            }
        }
        Value::Array(items) => items.iter().for_each(|item| names_in(item, found)),
        _ => {}
    }
}

fn list_with_doubtful_preview() -> ClientEvent {
    let is_list = |event: &ClientEvent| matches!(event, ClientEvent::Conversations { .. });
    let mut list = client_events().into_iter().find(is_list).unwrap();
    if let ClientEvent::Conversations { items, .. } = &mut list {
        items[0].last.kind = BodyKind::DOUBTFUL_TEXT;
    }
    list
}

fn events_about_losses() -> Vec<Event> {
    use iris_client_core::{LossCause, LostMessage, MessageNumber};
    use iris_types::{Body, MessageId, Seq};
    let at = Timestamp(5);
    let id = MessageId::from_parts(at, [1; 10]);
    let mut losses =
        vec![ClientEvent::BroughtBack { group: GROUP, user: user("bob"), at, is_encrypted: true }];
    for (with, kind) in [(Target::Group(GROUP), BodyKind::TEXT), (user("bob").into(), BodyKind(9))] {
        let body = Body::new(kind, "hi".into()).unwrap();
        let mut lost =
            LostMessage::new(MessageNumber(1), with.clone(), id, at, Some(body.clone()), LossCause::TooOld);
        lost.is_deletion = kind != BodyKind::TEXT;
        let entry = HistoryEntry { seq: Seq(2), id, from: user("bob"), sent_at: at, body };
        losses.extend([
            ClientEvent::Lost(lost),
            ClientEvent::LossEnded { with: with.clone() },
            ClientEvent::Repeated { with, entry },
        ]);
    }
    losses.iter().flat_map(|event| codec().events(event)).chain([codec().losses(&[])]).collect()
}

fn hook_messages() -> [InboxMessage; 3] {
    let name = HookName::new("CI").unwrap();
    let mut expiring = Attributes::new();
    expiring.expires_at = Some(Timestamp(9));
    let counts = [Span::RefusedPosts(3), Span::CutLines(2), Span::CutAttachments(1)];
    let spans = counts.into_iter().chain([Span::Attachment(Some([1, 2, 3])), Span::Text(Style::BOLD)]);
    expiring.structure = Some(Structure::new(spans.map(|span| (0, span))));
    let notice =
        HookChange::Notice(name.clone(), "Build failed".to_owned()).to_body().with_attributes(expiring);
    let bodies = [HookChange::Added(name.clone()).to_body(), HookChange::Removed(name).to_body(), notice];
    let in_group = ConversationTitle::Group(GroupTitle::new("Tea").unwrap());
    bodies.map(|body| InboxMessage { with: in_group.clone(), body, ..timeline::stored_messages().0 })
}

fn events_about_hooks() -> Vec<Event> {
    let messages = hook_messages();
    let mut events = Vec::from_iter(messages.iter().map(|message| codec().message(message)));
    let mut list = list_with_doubtful_preview();
    if let ClientEvent::Conversations { items, .. } = &mut list {
        items[0].last = Preview::of(user("bob"), Timestamp(1), &messages[2].body);
    }
    events.extend(codec().events(&list));
    let mut page =
        client_events().into_iter().find(|it| matches!(it, ClientEvent::HistoryPage { .. })).unwrap();
    if let ClientEvent::HistoryPage { entries, .. } = &mut page {
        *entries = messages.map(|message| HistoryEntry { body: message.body, ..entries[0].clone() }).into();
    }
    events.extend(codec().events(&page));
    let mut hooks = vec![Hook::new(HookName::new("CI").unwrap(), user("bob"), Timestamp(1))];
    hooks[0].last_refusal = Some(RefusedPost::new(Timestamp(2), PostFault::TooLarge));
    events.extend(codec().events(&ClientEvent::Hooks {
        query: QUERY,
        group: GROUP,
        result: Ok(hooks),
        secret: Some(HookSecret::new([1; 32])),
    }));
    events
}

#[test]
fn change_of_webhooks_is_no_message_and_is_stored_as_a_hidden_one() {
    for (message, name) in hook_messages().into_iter().zip(["webhook_added", "webhook_removed", "notice"]) {
        assert_eq!(codec().message(&message).name(), name);
        let item = InboxItem::Message(message);
        let row = serde_json::to_value(codec().item(&item)).unwrap();
        assert_eq!((&row["message"]["hidden"], &row["message"]["text"]), (&Value::Bool(true), &Value::Null));
        let entry = undelivered_entry(Offset(5), serde_json::from_str(&row.to_string()).unwrap()).unwrap();
        assert_eq!(entry, UndeliveredEntry::Item { offset: Offset(5), item });
    }
}

fn quiet_hours() -> ClientEvent {
    let offsets = vec![ZoneOffset::new(Timestamp(1), -300)];
    let schedule = QuietSchedule::new(vec![QuietSpan::new(4, 22 * 60, 7 * 60)], "America/Lima", offsets);
    let hours = QuietHours::default().changed(QuietChange::schedule(schedule.unwrap()));
    ClientEvent::QuietHours { query: QUERY, hours: Box::new(hours), at: Timestamp(2) }
}

#[test]
fn quiet_hours_have_names_of_days_and_times_of_day() {
    let expected = serde_json::json!([{"quiet_hours": {
        "spans": [{"day": "friday", "from": "22:00", "until": "07:00"}], "zone": "America/Lima",
        "offsets": [{"since": 1, "minutes": -300}], "paused_until": 0, "at": 2,
    }}]);
    assert_eq!(serde_json::to_value(codec().events(&quiet_hours())).unwrap(), expected);
}

/// Returns a codec that has got the events which add `first_keys` to the samples.
fn codec_with_first_keys() -> EventCodec {
    let mut codec = codec();
    let first_keys = vec![FirstKey::new(user("dave"), true)];
    let invited =
        ClientEvent::FirstKeys { query: QUERY, with: Target::Group(GROUP), first_keys: first_keys.clone() };
    let reach = ClientEvent::Reach {
        number: MessageNumber(1),
        with: Target::Group(GROUP),
        without_keys: vec![user("carol")],
        first_keys,
    };
    assert!(codec.remember(&invited));
    assert!(codec.remember(&reach));
    codec
}

#[test]
fn every_event_has_the_documented_fields() {
    let mut sampled = Fields::default();
    let samples = client_events().into_iter().chain(encryption::client_events());
    let mut events: Vec<Event> = samples.flat_map(|event| codec_with_first_keys().events(&event)).collect();
    events.push(Event::Error(BadCommand::NotOneCommand.into()));
    events.extend(codec().events(&list_with_doubtful_preview()));
    events.extend(
        codec().events(&ClientEvent::Strict { query: iris_client_core::QueryNumber(1), is_on: true }),
    );
    for with in [Target::Group(GROUP), user("bob").into()] {
        let mut change =
            iris_client_core::KeyChange::new(user("bob"), Default::default(), Default::default());
        change.is_past_closed = true;
        change.can_agree = true;
        change.added = vec![user("adam")];
        change.agreed_by = Some(user("carol"));
        change.undelivered_after = Some(Default::default());
        events
            .extend(codec().events(&ClientEvent::KeysChanged { with: with.clone(), changes: vec![change] }));
        events.extend(codec().events(&ClientEvent::CannotRead {
            with,
            users: vec![user("bob")],
            is_encrypted: false,
        }));
    }
    events.extend(events_about_losses());
    events.extend(events_about_hooks());
    events.extend(codec().events(&quiet_hours()));
    let pin =
        iris_types::Pin::new(iris_types::Seq(7), iris_types::MessageId::from_parts(Timestamp(1), [2; 10]));
    events.extend(codec().events(&ClientEvent::Pins {
        query: QUERY,
        with: iris_types::Target::Group(GROUP),
        items: vec![pin],
    }));
    events.extend(
        timeline::changes_and_answers().iter().flat_map(|event| codec().with_changes(true).events(event)),
    );
    events.extend(timeline::client_events().iter().flat_map(|event| codec().events(event)));
    events.extend(codec().events(&ClientEvent::Load { level: 4, is_busy: true }));
    for event in &events {
        let line = serde_json::to_value(event).unwrap();
        let (name, fields) = line.as_object().unwrap().iter().next().unwrap();
        assert_eq!(name, event.name());
        names_in(fields, sampled.entry(name.clone()).or_default());
    }
    let mut documented = Fields::default();
    for row in rows("Events") {
        let (names, _) = row[0].split_once(" with ").unwrap_or((row[0], ""));
        for name in quoted(names) {
            documented.entry(name.to_owned()).or_default().extend(quoted(row[1]).map(str::to_owned));
        }
    }
    for fields in sampled.values_mut().chain(documented.values_mut()) {
        fields.retain(|name| !ADDED.contains(&name.as_str()));
    }
    for (name, fields) in &documented {
        assert_eq!(sampled.get(name), Some(fields), "{name}");
    }
    let all: BTreeSet<&str> = documented.keys().map(String::as_str).collect();
    assert_eq!(all, BTreeSet::from_iter(Event::NAMES.iter().copied()));
}

#[test]
fn changes_have_events_only_on_request() {
    let events =
        Vec::from_iter(timeline::changes_and_answers().iter().flat_map(|event| codec().events(event)));
    let names = BTreeSet::from_iter(events.iter().map(Event::name));
    assert_eq!(names, BTreeSet::from(["chats", "found", "timeline"]));
}

#[test]
fn stored_reply_has_its_text_and_is_read_back_whole() {
    let (reply, edit) = timeline::stored_messages();
    for (message, shown) in [(reply, r#""a.txt" null"#), (edit, "null true")] {
        let item = InboxItem::Message(message);
        let row = serde_json::to_value(codec().item(&item)).unwrap();
        assert_eq!(format!("{} {}", row["message"]["text"], row["message"]["hidden"]), shown);
        let entry = undelivered_entry(Offset(5), serde_json::from_str(&row.to_string()).unwrap()).unwrap();
        assert_eq!(entry, UndeliveredEntry::Item { offset: Offset(5), item });
    }
}

#[test]
fn every_command_is_documented_and_no_other() {
    let rows = rows("Commands");
    let commands = rows.iter().filter_map(|row| row[0].strip_prefix("`{\"")?.split('"').next());
    assert_eq!(BTreeSet::from_iter(commands), BTreeSet::from(NAMES));
}

#[test]
fn stored_entries_and_outcomes_are_read_back() {
    let codec = codec();
    let read = |event: &Event| serde_json::from_str::<Event>(&serde_json::to_string(event).unwrap()).unwrap();
    let later_flags = timeline::client_events().into_iter().filter_map(|event| match event {
        ClientEvent::State { state, .. } => Some(InboxItem::State(state)),
        _ => None,
    });
    for item in items()
        .into_iter()
        .chain(later_flags)
        .chain(encryption::messages().into_iter().map(InboxItem::Message))
    {
        let offset = Offset(5);
        let entry = undelivered_entry(offset, read(&codec.item(&item))).unwrap();
        assert_eq!(entry, UndeliveredEntry::Item { offset, item });
    }
    for settled in settled() {
        assert_eq!(settled_send(settled.number, read(&codec.settled(&settled))).unwrap(), settled);
    }
    let gap = ClientEvent::Gap { first: Offset(2), last: Offset(5) };
    let gap = undelivered_entry(Offset(5), read(&codec.events(&gap).remove(0)));
    assert_eq!(gap, Ok(UndeliveredEntry::Gap { first: Offset(2), last: Offset(5) }));
    assert!(undelivered_entry(Offset(5), Event::Done {}).is_err());
    assert!(settled_send(settled()[0].number, Event::Done {}).is_err());
}

#[test]
fn error_of_content_has_its_released_code_and_is_read_back() {
    let outcome = Outcome::Failed(ContentError::TooManyEdits.into());
    let failed = SettledMessage { outcome, ..settled().remove(0) };
    let row = serde_json::to_value(codec().settled(&failed)).unwrap();
    assert_eq!(row["error"]["code"], 414);
    assert_eq!(row["error"]["name"], "too_many_edits");
    assert_eq!(settled_send(failed.number, serde_json::from_str(&row.to_string()).unwrap()), Ok(failed));
}

#[test]
fn stored_titles_with_hidden_characters_are_read_back() {
    let mut changed = 0;
    for item in items() {
        let stored = serde_json::to_string(&codec().item(&item)).unwrap();
        let hidden = stored
            .replace("name\":\"", "name\":\"\u{202e}")
            .replace("description\":\"", "description\":\"\u{200b}");
        changed += usize::from(hidden != stored);
        assert!(undelivered_entry(Offset(5), serde_json::from_str(&hidden).unwrap()).is_ok(), "{hidden:?}");
    }
    assert!(changed > 0);
}

#[test]
fn decrypted_doubtful_and_unreadable_messages_are_told_apart() {
    let marks = |message| {
        let line = serde_json::to_value(codec().message(&message)).unwrap();
        ["text", "encrypted", "doubtful", "unreadable"]
            .map(|name| line["message"][name].to_string())
            .join(" ")
    };
    let expected = [
        r#""hi" true null null"#,
        r#""hi" true true null"#,
        r#"null null null "rejected""#,
        r#"null null null "unsupported""#,
        r#"null null null "waiting""#,
    ];
    assert_eq!(Vec::from_iter(encryption::messages().into_iter().map(marks)), expected);
}
