//! Converts items, and the notices about them, into JSON events.

use iris_client_core::{
    ChatSummary, ClientEvent, Content, Doubt, FileInfo, Hit, Item, ItemKind, MessageItem, Piece, PollOption,
    PollResult, Quote, QuoteState, Reaction, Sending, TimelineNotice, TimelinePage, link_pieces,
};
use iris_types::hook::HookChange;
use iris_types::{Body, Change, ConversationId, ConversationTitle, UserId};

use super::items::{self, Fetching, ItemHead, MessageChange, SearchBatch, TimelineChanged};
use super::notice::NoticeStructure;
use crate::codec::change_fields;
use crate::values::unreadable_name;
use crate::{Chat, Event, EventCodec, FileFields, hexadecimal, hooks};

const UNSUPPORTED: items::ItemKind = items::ItemKind::Unreadable { unreadable: "unsupported" };

impl EventCodec {
    /// Returns the event for an answer about the timeline, or for a change of it.
    pub(crate) fn timeline(&self, notice: &TimelineNotice) -> Option<Event> {
        Some(match notice {
            TimelineNotice::Page { page, .. } => Event::Timeline(page.into()),
            TimelineNotice::Found { batch, .. } => Event::Found(SearchBatch {
                hits: batch.hits.iter().map(Into::into).collect(),
                more: batch.more,
                since: batch.since.map(|since| since.0),
            }),
            TimelineNotice::Chats { chats, .. } => {
                Event::Chats { items: chats.iter().map(Into::into).collect() }
            }
            _ if !self.tells_changes => return None,
            TimelineNotice::Changed { with, conversation, keys, gone, .. } => {
                let chat = Chat::new(with, *conversation);
                Event::TimelineChanged(TimelineChanged { chat, keys: keys.clone(), gone: gone.clone() })
            }
            TimelineNotice::Fetched { with, conversation, left, .. } => {
                Event::Fetching(Fetching { chat: Chat::new(with, *conversation), left: *left })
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
        let change = MessageChange {
            chat: self.chat(with),
            from: from.to_string(),
            id: id.to_string(),
            seq: seq.0,
            sent_at: sent_at.0,
        };
        Some(match content {
            Content::Edit { target, text, .. } => {
                Event::Edited { change, message: target.into(), text: text.clone() }
            }
            Content::Reaction { target, emoji, .. } => {
                Event::Reaction { change, message: target.into(), emoji: emoji.clone() }
            }
            Content::Deletion { target, .. } => Event::Deleted { change, message: target.into() },
            Content::Pin { target, is_on } => Event::Pin { change, message: target.into(), on: *is_on },
            Content::Timer { lifetime, .. } => Event::Timer { change, seconds: *lifetime },
            _ => return None,
        })
    }
}

impl From<&TimelinePage> for items::TimelinePage {
    fn from(page: &TimelinePage) -> Self {
        Self {
            chat: Chat::new(&page.with, page.conversation),
            items: page.items.iter().map(|item| items::Item::new(item, page.conversation)).collect(),
            anchor: page.anchor.clone(),
            has_older: page.has_older,
            has_newer: page.has_newer,
            timer: page.timer,
            last_seq: page.last_seq.0,
            fetching: page.is_fetching,
            checking: page.is_checking,
        }
    }
}

impl From<&Hit> for items::Hit {
    fn from(hit: &Hit) -> Self {
        Self {
            chat: Chat::new(&hit.with, hit.conversation),
            item: items::Item::new(&hit.item, hit.conversation),
        }
    }
}

impl From<&ChatSummary> for items::ChatSummary {
    fn from(summary: &ChatSummary) -> Self {
        let name = match &summary.title {
            Some(ConversationTitle::Group(title)) => Some(title.as_str().to_owned()),
            _ => None,
        };
        Self {
            chat: Chat::new(&summary.with, summary.conversation),
            name,
            standing: summary.standing.name(),
            flags: summary.flags.into(),
            seq: summary.last_seq.0,
            read: summary.read.0,
            unread: summary.unread,
            last: summary.last.as_ref().map(|item| items::Item::new(item, summary.conversation)),
        }
    }
}

impl items::Item {
    fn new(item: &Item, conversation: ConversationId) -> Self {
        let head = ItemHead {
            key: item.key.clone(),
            conversation: conversation.to_string(),
            from: item.from.to_string(),
            sent_at: item.sent_at.0,
            seq: item.seq.map(|seq| seq.0),
            id: item.id.map(|id| id.to_string()),
            outbox_number: item.outbox_number.map(|number| number.0),
            sending: item.sending.map(|state| if state == Sending::Queued { "queued" } else { "waiting" }),
            encrypted: item.is_encrypted,
            doubtful: item.is_doubtful,
            expires_at: item.expires_at.map(|at| at.0),
            timed: item.is_timed,
        };
        let kind = match &item.kind {
            ItemKind::Message(message) => message_kind(message),
            ItemKind::Deleted { by } => items::ItemKind::Deleted { by: by.to_string() },
            ItemKind::Removed => items::ItemKind::Removed,
            ItemKind::Lost => items::ItemKind::Lost,
            ItemKind::Unreadable(kind) => match unreadable_name(*kind) {
                Some(unreadable) => items::ItemKind::Unreadable { unreadable },
                None => UNSUPPORTED,
            },
            ItemKind::Change(body) => change_kind(&item.from, body),
            ItemKind::Timer { seconds } => items::ItemKind::Timer { seconds: *seconds },
            ItemKind::Custom(body) => {
                items::ItemKind::Custom { kind: body.kind().0, bytes: hexadecimal(body.bytes()) }
            }
            _ => UNSUPPORTED,
        };
        Self { head, kind }
    }
}

fn message_kind(message: &MessageItem) -> items::ItemKind {
    items::ItemKind::Message {
        text: message.text.clone(),
        pieces: pieces(&message.pieces),
        mentions: names(&message.mentions),
        mentions_all: message.mentions_all,
        reactions: message.reactions.iter().map(Into::into).collect(),
        poll: message.poll.as_ref().map(|poll| Box::new(poll.into())),
        reply_to: message.reply_to.as_ref().map(|quote| Box::new(quote.into())),
        file: message.file.as_ref().map(file_fields),
        edited: message.is_edited,
        forwarded: message.is_forwarded,
        doubt: message.doubt.map(doubt_name),
        earlier_text: message.earlier_text.clone(),
    }
}

const fn doubt_name(doubt: Doubt) -> &'static str {
    match doubt {
        Doubt::Edit => "edit",
        Doubt::Deletion => "deletion",
        Doubt::Reaction => "reaction",
        _ => "message",
    }
}

/// Converts a change of a group or of its webhooks, or the notice of a webhook.
fn change_kind(from: &UserId, body: &Body) -> items::ItemKind {
    if let Ok(change) = HookChange::from_body(body) {
        let webhook = change.hook().as_str().to_owned();
        return match change {
            HookChange::Added(_) => items::ItemKind::WebhookAdded { webhook },
            HookChange::Removed(_) => items::ItemKind::WebhookRemoved { webhook },
            _ => {
                let text = hooks::text_of(&change);
                let parts = link_pieces(&text);
                let linked_text = parts.iter().any(|piece| piece.link.is_some()).then(|| pieces(&parts));
                items::ItemKind::Notice { webhook, text, linked_text, structure: NoticeStructure::of(body) }
            }
        };
    }
    match Change::from_body(body) {
        Ok(change) => items::ItemKind::Change { change: change_fields(from, &change) },
        Err(_) => UNSUPPORTED,
    }
}

impl From<&Piece> for items::Piece {
    fn from(piece: &Piece) -> Self {
        Self {
            text: piece.text.clone(),
            bold: piece.bold,
            italic: piece.italic,
            strike: piece.strike,
            code: piece.code,
            block: piece.block,
            language: piece.language.clone(),
            quote: piece.quote,
            mention: piece.mention.as_ref().map(ToString::to_string),
            mentions_all: piece.mentions_all,
            link: piece.link.clone(),
        }
    }
}

impl From<&Reaction> for items::Reaction {
    fn from(reaction: &Reaction) -> Self {
        Self { emoji: reaction.emoji.clone(), users: names(&reaction.users) }
    }
}

impl From<&PollResult> for items::PollResult {
    fn from(poll: &PollResult) -> Self {
        let option = |option: &PollOption| items::PollOption {
            text: option.text.clone(),
            emoji: option.emoji.to_owned(),
            voters: names(&option.voters),
        };
        Self {
            question: poll.question.clone(),
            options: poll.options.iter().map(option).collect(),
            multiple: poll.is_multiple,
        }
    }
}

impl From<&Quote> for items::Quote {
    fn from(quote: &Quote) -> Self {
        let state = match quote.state {
            QuoteState::Shown => "shown",
            QuoteState::Deleted => "deleted",
            _ => "missing",
        };
        Self {
            from: quote.from.to_string(),
            id: quote.id.map(|id| id.to_string()),
            key: quote.key.clone(),
            state,
            text: (quote.state == QuoteState::Shown).then(|| quote.text.clone()),
            pieces: pieces(&quote.pieces),
            file: quote.file.as_ref().map(file_fields),
            edited: quote.is_edited,
            doubtful: quote.is_doubtful,
        }
    }
}

fn pieces(pieces: &[Piece]) -> Vec<items::Piece> {
    pieces.iter().map(Into::into).collect()
}

fn file_fields(file: &FileInfo) -> Box<FileFields> {
    Box::new(file.into())
}

fn names(users: &[UserId]) -> Vec<String> {
    users.iter().map(ToString::to_string).collect()
}
