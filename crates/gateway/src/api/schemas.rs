//! The description of the JSON that the gateway passes on from `iris chat --json`: the data of events, and the items of lists.
//!
//! No schema of an answer is closed. A later version may add fields, types of events and names, and a generated client goes on.
#![allow(dead_code, reason = "only the description uses the fields")]

use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::event::EventType;

/// A message. It has `text`, or else `kind` and `bytes`.
#[derive(ToSchema)]
struct Message {
    id: String,
    conversation: String,
    seq: u64,
    from: String,
    /// The recipient of a direct message that another device of the bot has sent.
    to: Option<String>,
    group: Option<String>,
    group_name: Option<String>,
    /// The latest text. For a file, its caption or else its name.
    text: Option<String>,
    /// The kind of a body that is no text.
    kind: Option<u8>,
    /// That body in hexadecimal.
    bytes: Option<String>,
    encrypted: Option<bool>,
    /// `true` if somebody else may be its author.
    doubtful: Option<bool>,
    /// `waiting`, `no_key`, `rejected` or `unsupported`. The message then has no content.
    unreadable: Option<String>,
    reply_to: Option<MessageReference>,
    file: Option<FileInfo>,
    poll: Option<Poll>,
    mentions: Option<Vec<String>>,
    /// The text has `@all`, and that has notified all members of the group.
    mentions_all: Option<bool>,
    forwarded: Option<bool>,
    edited: Option<bool>,
    /// The time at which the message disappears.
    expires_at: Option<u64>,
    /// Milliseconds since 1970, by the server's clock.
    sent_at: u64,
}

/// A message as others refer to it.
#[derive(ToSchema)]
struct MessageReference {
    from: String,
    id: String,
}

/// The question and the options that the text lists. A vote is a reaction with the emoji 1️⃣ to 8️⃣.
#[derive(ToSchema)]
struct Poll {
    question: String,
    options: Vec<String>,
    /// Each user may vote for several options. Otherwise only a user's lowest option counts.
    multiple: Option<bool>,
}

/// The file of a message. All of it is the sender's word.
#[derive(ToSchema)]
struct FileInfo {
    id: String,
    name: String,
    /// The media type.
    r#type: String,
    /// In bytes.
    size: u64,
    /// The secret with which the file is decrypted.
    key: String,
    width: Option<u32>,
    height: Option<u32>,
    duration_ms: Option<u32>,
    /// A small picture in hexadecimal.
    thumbnail: Option<String>,
}

/// An edit, a reaction or a deletion, which `from` has sent about `message`.
#[derive(ToSchema)]
struct MessageChange {
    /// The id of the change itself.
    id: String,
    conversation: String,
    /// The other member of a direct conversation.
    with: Option<String>,
    group: Option<String>,
    seq: u64,
    from: String,
    message: MessageReference,
    /// Of an edit: the new text. An empty one removes the caption of a file.
    text: Option<String>,
    /// Of a reaction: all that its sender now has on the message.
    emoji: Option<Vec<String>>,
    expires_at: Option<u64>,
    sent_at: u64,
}

/// The failure of a message that has waited.
#[derive(ToSchema)]
struct FailedMessage {
    id: String,
    sent_id: Option<String>,
    to: Option<String>,
    group: Option<String>,
    /// The cause, for programs.
    name: String,
    /// The same for people.
    reason: Option<String>,
    code: u16,
    retryable: bool,
    retry_after_ms: u32,
}

/// A message of the bot that a restore of the server has lost.
#[derive(ToSchema)]
struct LostMessage {
    id: String,
    conversation: String,
    with: Option<String>,
    group: Option<String>,
    outbox_number: u64,
    text: Option<String>,
    /// `true` if it has deleted another message, which others may still have.
    deletion: Option<bool>,
    /// `too_old`, `readers_changed`, `upload_gone` or `refused`.
    name: String,
    reason: String,
    expires_at: Option<u64>,
    sent_at: u64,
}

/// A change of a group or of its incoming webhooks, which the user `by` has made.
#[derive(ToSchema)]
struct GroupChange {
    id: String,
    conversation: String,
    seq: u64,
    group: String,
    group_name: Option<String>,
    by: String,
    /// `created`, `renamed`, `described`, `invited`, `added`, `removed`, `joined`, `left`, `role`, `policy`, `webhook_added` or
    /// `webhook_removed`. A history has the last two in `type` instead.
    change: Option<String>,
    /// The user to whom it was done.
    user: Option<String>,
    name: Option<String>,
    description: Option<String>,
    role: Option<String>,
    policy: Option<Vec<String>>,
    /// The new owner, if the old one has left.
    owner: Option<String>,
    webhook: Option<String>,
    sent_at: u64,
}

/// A user whose removal or departure a restore of the server has undone.
#[derive(ToSchema)]
struct BroughtBack {
    conversation: String,
    group: String,
    user: String,
    at: u64,
    /// `true` if the bot gives the user no keys.
    encrypted: bool,
    reason: String,
}

/// A post of an incoming webhook. It is not encrypted, and no member has written it.
#[derive(ToSchema)]
struct Notice {
    id: String,
    conversation: String,
    seq: u64,
    group: String,
    group_name: Option<String>,
    webhook: String,
    text: String,
    structure: Option<NoticeStructure>,
    expires_at: Option<u64>,
    sent_at: u64,
}

/// The blocks, styles, links and colours of a notice. A plain one has none.
#[derive(ToSchema)]
struct NoticeStructure {
    sections: Vec<NoticeSection>,
    /// The post had this many more lines.
    cut_lines: Option<u32>,
    cut_attachments: Option<u32>,
    /// The notice sums up this many posts, which were refused.
    refused_posts: Option<u32>,
}

/// An attachment, or neighbouring blocks outside of any.
#[derive(ToSchema)]
struct NoticeSection {
    attachment: Option<bool>,
    /// `#rrggbb`.
    colour: Option<String>,
    blocks: Vec<NoticeBlock>,
}

#[derive(ToSchema)]
struct NoticeBlock {
    /// `text`, `heading`, `note`, `field`, `wide_field`, `buttons` or `divider`.
    r#type: String,
    /// The name of a field.
    name: Option<Vec<NoticePiece>>,
    pieces: Vec<NoticePiece>,
}

/// A part of a notice's text in one style.
#[derive(ToSchema)]
struct NoticePiece {
    text: String,
    bold: Option<bool>,
    italic: Option<bool>,
    strike: Option<bool>,
    code: Option<bool>,
    /// `true` for a block of code.
    block: Option<bool>,
    quote: Option<bool>,
    link: Option<String>,
}

/// The progress of the recipients. That of a direct conversation has `user`, and that of a group `group`.
#[derive(ToSchema)]
struct Receipt {
    conversation: String,
    user: Option<String>,
    group: Option<String>,
    /// In a group: the bot's newest message.
    seq: Option<u64>,
    /// The `seq` up to which `user` has received all. In a group: the number of members who have received `seq`.
    delivered: u64,
    /// The same for reading.
    read: u64,
    members: Option<u32>,
    everybody: Option<Marks>,
    at: u64,
}

/// The `seq` up to which all members have received and read.
#[derive(ToSchema)]
struct Marks {
    delivered: u64,
    read: u64,
}

/// Events that have expired before the caller got them.
#[derive(ToSchema)]
struct Gap {
    first: u64,
    last: u64,
    /// `true` if `first` and `last` are cursors of the gateway's journal, and not offsets on the server.
    journal: Option<bool>,
}

/// A sign of an attack.
#[derive(ToSchema)]
struct Alarm {
    name: String,
    /// A sentence to show to a person.
    reason: String,
    user: Option<String>,
    conversation: Option<String>,
    seq: Option<u64>,
    key_event: Option<u64>,
}

/// An object without fields so far.
#[derive(ToSchema)]
struct NoData {}

/// A conversation. A direct one has `with`, and a group `group` and `name`.
#[derive(ToSchema)]
pub(super) struct Conversation {
    conversation: String,
    with: Option<String>,
    group: Option<String>,
    name: Option<String>,
    /// `member`, `invited` or `gone`.
    standing: String,
    /// The last message.
    seq: u64,
    read: u64,
    unread: u64,
    muted: bool,
    pinned: bool,
    archived: bool,
    blocked: bool,
    mentions_muted: Option<bool>,
    muted_until: Option<u64>,
    marked_unread: Option<bool>,
    last: LastMessage,
}

/// The beginning of the last message of a conversation.
#[derive(ToSchema)]
struct LastMessage {
    from: String,
    sent_at: u64,
    text: Option<String>,
    doubtful: Option<bool>,
    kind: Option<u8>,
    /// As in the change of a group.
    change: Option<String>,
    user: Option<String>,
}

/// The schemas of a description.
pub(super) struct Schemas<'a>(pub(super) &'a mut Value);

impl Schemas<'_> {
    /// Adds the unions `Event` and `HistoryEntry`, and lets the pages have them.
    pub(super) fn add_unions(&mut self) {
        let message = self.add::<Message>();
        let change = self.add::<MessageChange>();
        let group_change = self.add::<GroupChange>();
        let notice = self.add::<Notice>();
        let events = [
            (EventType::MessageReceived, message.clone()),
            (EventType::MessageDecrypted, message.clone()),
            (EventType::MessageEdited, change.clone()),
            (EventType::MessageReacted, change.clone()),
            (EventType::MessageDeleted, change),
            (EventType::MessageFailed, self.add::<FailedMessage>()),
            (EventType::MessageLost, self.add::<LostMessage>()),
            (EventType::GroupChanged, group_change.clone()),
            (EventType::GroupBroughtBack, self.add::<BroughtBack>()),
            (EventType::Notice, notice.clone()),
            (EventType::Receipt, self.add::<Receipt>()),
            (EventType::Gap, self.add::<Gap>()),
            (EventType::Restored, self.add::<NoData>()),
            (EventType::Alarm, self.add::<Alarm>()),
            (EventType::WebhookTest, self.add::<NoData>()),
        ];
        self.add::<EventType>();
        let events = events.map(|(kind, data)| (json!(kind).as_str().unwrap_or_default().to_owned(), data));
        let event = self.add_union("Event", "Event", &events, event_schema);
        self.0["EventPage"]["properties"]["items"]["items"] = event;
        let entries = [
            ("message", message),
            ("member", group_change.clone()),
            ("webhook_added", group_change.clone()),
            ("webhook_removed", group_change),
            ("notice", notice),
        ];
        let entries = entries.map(|(kind, fields)| (kind.to_owned(), fields));
        let entry = self.add_union("HistoryEntry", "Entry", &entries, entry_schema);
        self.0["MessagePage"]["properties"]["items"]["items"] = entry;
    }

    /// Adds the schema of a type and of its parts, and returns a reference to it.
    fn add<T: ToSchema>(&mut self) -> Value {
        let mut parts = Vec::new();
        T::schemas(&mut parts);
        for (name, schema) in parts {
            self.put(&name, json!(schema));
        }
        self.put(&T::name(), json!(T::schema()))
    }

    /// Adds a union of objects that differ by `type`. `schema` makes a member from the schemas of its type and its content. The
    /// last member stands for the types of later versions.
    fn add_union(
        &mut self,
        name: &str,
        suffix: &str,
        members: &[(String, Value)],
        schema: fn(&Value, &Value) -> Value,
    ) -> Value {
        let mut references = Vec::new();
        for (kind, content) in members {
            let words = kind.split(['.', '_']).map(|word| word[..1].to_uppercase() + &word[1..]);
            let member = schema(&json!({"type": "string", "const": kind}), content);
            references.push(self.put(&(words.collect::<String>() + suffix), member));
        }
        let known: Vec<&String> = members.iter().map(|(kind, _)| kind).collect();
        let mut other =
            schema(&json!({"type": "string", "not": {"enum": known}}), &json!({"type": "object"}));
        other["description"] = "It has a type of a later version. Skip it.".into();
        references.push(self.put(&format!("Other{suffix}"), other));
        self.put(name, json!({"oneOf": references}))
    }

    fn put(&mut self, name: &str, schema: Value) -> Value {
        self.0[name] = schema;
        json!({"$ref": format!("#/components/schemas/{name}")})
    }
}

fn event_schema(kind: &Value, data: &Value) -> Value {
    json!({
        "type": "object",
        "required": ["id", "cursor", "type", "timestamp", "data"],
        "properties": {
            "id": {"type": "string", "description": "Stays the same whenever the event is repeated."},
            "cursor": {"type": "integer", "format": "int64", "description": "Later events have greater ones."},
            "type": kind,
            "timestamp": {"type": "string", "description": "The time at which it has happened, as in RFC 3339."},
            "data": data,
        },
    })
}

fn entry_schema(kind: &Value, fields: &Value) -> Value {
    json!({"allOf": [{"type": "object", "required": ["type"], "properties": {"type": kind}}, fields]})
}
