//! Converts items, and the notices about them, into JSON events.

use iris_client_core::{
    ChatSummary, ClientEvent, Content, FileInfo, Hit, Item, ItemKind, MessageItem, Piece, Quote, QuoteState,
    Reaction, Reference, Sending, TimelineNotice, TimelinePage,
};
use iris_types::hook::HookChange;
use iris_types::{Body, Change, ConversationId, ConversationTitle, Target, UserId};
use serde_json::Value;

use super::object::Object;
use crate::codec::change_fields;
use crate::values::{target_fields, unreadable_name};
use crate::{Event, EventCodec, FileFields, FlagFields, hexadecimal};

impl EventCodec {
    /// Returns the event for an answer about the timeline, or for a change of it.
    pub(crate) fn timeline(&self, notice: &TimelineNotice) -> Option<Event> {
        Some(match notice {
            TimelineNotice::Page { page, .. } => Event::Timeline(page_value(page)),
            TimelineNotice::Found { batch, .. } => Event::Found {
                hits: batch.hits.iter().map(hit_value).collect(),
                more: batch.more,
                since: batch.since.map(|since| since.0),
            },
            TimelineNotice::Chats { chats, .. } => {
                Event::Chats { items: chats.iter().map(chat_value).collect() }
            }
            _ if !self.tells_changes => return None,
            TimelineNotice::Changed { with, conversation, keys, gone, .. } => Event::TimelineChanged(
                chat(with, *conversation).with("keys", keys.clone()).with("gone", gone.clone()).into(),
            ),
            TimelineNotice::Fetched { with, conversation, left, .. } => {
                Event::Fetching(chat(with, *conversation).with("left", *left).into())
            }
            TimelineNotice::Stale => Event::TimelineStale {},
            _ => return None,
        })
    }

    /// Returns the event for a [`ClientEvent::Changed`], `None` for other events and unless changes are wanted.
    pub(crate) fn change(&self, event: &ClientEvent) -> Option<Event> {
        let ClientEvent::Changed { with, from, seq, id, sent_at, content } = event else { return None };
        if !self.tells_changes {
            return None;
        }
        let fields = chat(with, with.conversation(&self.user))
            .with("from", from.as_str())
            .with("seq", seq.0)
            .with("id", id.to_string())
            .with("sent_at", sent_at.0)
            .maybe("message", content.target().map(reference_value));
        Some(match content {
            Content::Edit { text, .. } => Event::Edited(fields.with("text", text.as_str()).into()),
            Content::Reaction { emoji, .. } => Event::Reaction(fields.with("emoji", emoji.clone()).into()),
            Content::Deletion { .. } => Event::Deleted(fields.into()),
            Content::Timer { lifetime, .. } => Event::Timer(fields.with("seconds", *lifetime).into()),
            _ => return None,
        })
    }
}

/// Returns the fields of the command that makes this content, with its name as `command` unless that is `send`. `None`
/// for other bodies.
pub(crate) fn given(body: &Body) -> Option<Value> {
    if !body.kind().is_content() {
        return None;
    }
    let content = Content::of(body)?;
    let fields = Object::default().maybe("message", content.target().map(reference_value));
    let fields = match content {
        Content::Message { text, reply_to, file, .. } => fields
            .with("text", text)
            .maybe("reply_to", reply_to.as_ref().map(reference_value))
            .maybe("file", file.as_ref().map(file_value)),
        Content::Edit { text, .. } => fields.with("command", "edit").with("text", text),
        Content::Reaction { emoji, .. } => fields.with("command", "react").with("emoji", emoji),
        Content::Deletion { .. } => fields.with("command", "delete"),
        Content::Timer { lifetime, .. } => fields.with("command", "timer").with("seconds", lifetime),
        _ => return None,
    };
    Some(fields.into())
}

fn reference_value(reference: &Reference) -> Value {
    match reference {
        Reference::Sent { from, id } => {
            Object::default().with("from", from.as_str()).with("id", id.to_string()).into()
        }
        Reference::Unsent(number) => Object::default().with("outbox_number", number.0).into(),
        _ => Value::Null,
    }
}

fn file_value(file: &FileInfo) -> Value {
    Object::default().with_all(&FileFields::from(file)).into()
}

/// Returns the fields that name a conversation.
fn chat(target: &Target, conversation: ConversationId) -> Object {
    let (with, group) = target_fields(target);
    Object::default().with("conversation", conversation.to_string()).maybe("with", with).maybe("group", group)
}

fn page_value(page: &TimelinePage) -> Value {
    let items: Value = page.items.iter().map(|item| item_value(item, page.conversation)).collect();
    chat(&page.with, page.conversation)
        .with("items", items)
        .maybe("anchor", page.anchor.as_deref())
        .with("has_older", page.has_older)
        .with("has_newer", page.has_newer)
        .with("fetching", page.is_fetching)
        .with("last_seq", page.last_seq.0)
        .with("timer", page.timer)
        .into()
}

fn hit_value(hit: &Hit) -> Value {
    chat(&hit.with, hit.conversation).with("item", item_value(&hit.item, hit.conversation)).into()
}

fn chat_value(summary: &ChatSummary) -> Value {
    let name = match &summary.title {
        Some(ConversationTitle::Group(title)) => Some(title.as_str()),
        _ => None,
    };
    chat(&summary.with, summary.conversation)
        .maybe("name", name)
        .with("standing", summary.standing.name())
        .with_all(&FlagFields::from(summary.flags))
        .with("seq", summary.last_seq.0)
        .with("read", summary.read.0)
        .with("unread", summary.unread)
        .maybe("last", summary.last.as_ref().map(|item| item_value(item, summary.conversation)))
        .into()
}

fn item_value(item: &Item, conversation: ConversationId) -> Value {
    let sending = item.sending.map(|state| if state == Sending::Queued { "queued" } else { "waiting" });
    let head = Object::default()
        .with("key", item.key.as_str())
        .with("conversation", conversation.to_string())
        .with("from", item.from.as_str())
        .with("sent_at", item.sent_at.0)
        .maybe("seq", item.seq.map(|seq| seq.0))
        .maybe("id", item.id.map(|id| id.to_string()))
        .maybe("outbox_number", item.outbox_number.map(|number| number.0))
        .maybe("sending", sending)
        .flag("encrypted", item.is_encrypted)
        .flag("doubtful", item.is_doubtful)
        .maybe("expires_at", item.expires_at.map(|at| at.0));
    let unreadable = |head: Object, name: &str| head.with("type", "unreadable").with("unreadable", name);
    match &item.kind {
        ItemKind::Message(message) => with_message(head, message),
        ItemKind::Deleted { by } => head.with("type", "deleted").with("by", by.as_str()),
        ItemKind::Removed => head.with("type", "removed"),
        ItemKind::Lost => head.with("type", "lost"),
        ItemKind::Unreadable(kind) => unreadable(head, unreadable_name(*kind).unwrap_or("unsupported")),
        ItemKind::Change(body) if let Ok(change) = HookChange::from_body(body) => {
            crate::hooks::with_change(head.with("type", change.name()), &change)
        }
        ItemKind::Change(body) => match Change::from_body(body) {
            Ok(change) => head.with("type", "change").with_all(&change_fields(&item.from, &change)),
            Err(_) => unreadable(head, "unsupported"),
        },
        ItemKind::Timer { seconds } => head.with("type", "timer").with("seconds", *seconds),
        ItemKind::Custom(body) => {
            head.with("type", "custom").with("kind", body.kind().0).with("bytes", hexadecimal(body.bytes()))
        }
        _ => unreadable(head, "unsupported"),
    }
    .into()
}

fn with_message(head: Object, message: &MessageItem) -> Object {
    head.with("type", "message")
        .with("text", message.text.as_str())
        .with("pieces", message.pieces.iter().map(piece_value).collect::<Value>())
        .with("mentions", users_value(&message.mentions))
        .with("reactions", message.reactions.iter().map(reaction_value).collect::<Value>())
        .maybe("reply_to", message.reply_to.as_ref().map(quote_value))
        .maybe("file", message.file.as_ref().map(file_value))
        .flag("edited", message.is_edited)
}

fn piece_value(piece: &Piece) -> Value {
    Object::default()
        .with("text", piece.text.as_str())
        .flag("bold", piece.bold)
        .flag("italic", piece.italic)
        .flag("strike", piece.strike)
        .flag("code", piece.code)
        .flag("block", piece.block)
        .maybe("language", piece.language.as_deref())
        .flag("quote", piece.quote)
        .maybe("mention", piece.mention.as_ref().map(UserId::as_str))
        .into()
}

fn reaction_value(reaction: &Reaction) -> Value {
    Object::default()
        .with("emoji", reaction.emoji.as_str())
        .with("users", users_value(&reaction.users))
        .into()
}

fn quote_value(quote: &Quote) -> Value {
    let state = match quote.state {
        QuoteState::Shown => "shown",
        QuoteState::Deleted => "deleted",
        _ => "missing",
    };
    Object::default()
        .with("from", quote.from.as_str())
        .maybe("id", quote.id.map(|id| id.to_string()))
        .maybe("key", quote.key.as_deref())
        .with("state", state)
        .maybe("text", (quote.state == QuoteState::Shown).then_some(quote.text.as_str()))
        .with("pieces", quote.pieces.iter().map(piece_value).collect::<Value>())
        .maybe("file", quote.file.as_ref().map(file_value))
        .flag("edited", quote.is_edited)
        .flag("doubtful", quote.is_doubtful)
        .into()
}

fn users_value(users: &[UserId]) -> Value {
    users.iter().map(UserId::as_str).collect()
}
