//! Converts messages from the inbox, a history or this device into JSON events.

use iris_client_core::{Details, OwnMessage, Reference};
use iris_types::hook::HookChange;
use iris_types::{
    Body, Change, ConversationId, ConversationTitle, DeviceId, HistoryEntry, InboxMessage, MessageId, Seq,
    Target, Timestamp, UserId,
};

use super::{EventCodec, change_fields};
use crate::event::{Content, Event, Member, Message, MessageReference};
use crate::stored::as_row;
use crate::values::target_fields;

/// Common view of a message from the inbox, a history or this device, from which its JSON event is built.
struct Source<'a> {
    conversation: ConversationId,
    seq: Seq,
    id: MessageId,
    from: &'a UserId,
    with: &'a Target,
    /// Title of the group. `None` in a direct conversation, and if the event does not contain the title.
    title: Option<&'a str>,
    /// Device that sent one of the user's own messages. `None` in a history.
    origin: Option<&'a DeviceId>,
    sent_at: Timestamp,
    body: &'a Body,
    is_history: bool,
}

impl EventCodec {
    /// Returns the JSON event for a message that this device has sent, as a local database stores it.
    #[must_use]
    pub fn own_message(&self, message: &OwnMessage) -> Event {
        as_row(&message.body, |body| {
            self.written(&Source {
                conversation: message.conversation,
                seq: message.seq,
                id: message.id,
                from: &self.user,
                with: &message.to,
                title: None,
                origin: Some(&self.device),
                sent_at: message.sent_at,
                body,
                is_history: false,
            })
        })
    }

    /// Returns the JSON event for a message from the inbox, as a local database stores it.
    #[must_use]
    pub fn message_row(&self, message: &InboxMessage) -> Event {
        as_row(&message.body, |body| self.received(&InboxMessage { body: body.clone(), ..message.clone() }))
    }

    /// Returns the JSON event for a message from the inbox.
    #[must_use]
    pub fn message(&self, message: &InboxMessage) -> Event {
        for_application(self.received(message), &message.body)
    }

    fn received(&self, message: &InboxMessage) -> Event {
        let title = match &message.with {
            ConversationTitle::User(_) => None,
            ConversationTitle::Group(title) => Some(title.as_str()),
        };
        self.written(&Source {
            conversation: message.conversation,
            seq: message.seq,
            id: message.id,
            from: &message.from,
            with: &message.with.target(message.conversation),
            title,
            origin: message.origin.as_ref(),
            sent_at: message.sent_at,
            body: &message.body,
            is_history: false,
        })
    }

    pub(super) fn history_entry(
        &self,
        conversation: ConversationId,
        with: &Target,
        entry: &HistoryEntry,
    ) -> Event {
        let event = self.written(&Source {
            conversation,
            seq: entry.seq,
            id: entry.id,
            from: &entry.from,
            with,
            title: None,
            origin: None,
            sent_at: entry.sent_at,
            body: &entry.body,
            is_history: true,
        });
        for_application(event, &entry.body)
    }

    /// Returns a `member` event if the message describes a change of a group, otherwise a `message` event.
    fn written(&self, source: &Source<'_>) -> Event {
        let id = source.id.to_string();
        let conversation = source.conversation.to_string();
        let (with, group) = target_fields(source.with);
        let group_name = source.title.map(str::to_owned);
        let origin = source.origin.filter(|_| self.tells_origins).map(ToString::to_string);
        let seq = source.seq.0;
        let sent_at = source.sent_at.0;
        let history = source.is_history;
        if let (Some(group), Ok(change)) = (&group, Change::from_body(source.body)) {
            let by = source.from.to_string();
            let change = change_fields(source.from, &change);
            let group = group.clone();
            return Event::Member(Member {
                id,
                conversation,
                seq,
                group,
                group_name,
                by,
                change,
                origin,
                sent_at,
                history,
            });
        }
        let details = Details::of(source.body, source.sent_at);
        let reply_to = match details.reply_to {
            Some(Reference::Sent { from, id }) => {
                Some(MessageReference { from: from.to_string(), id: id.to_string() })
            }
            _ => None,
        };
        Event::Message(Message {
            id,
            conversation,
            seq,
            from: source.from.to_string(),
            to: with.filter(|_| *source.from == self.user),
            group,
            group_name,
            content: Content::from(source.body),
            reply_to,
            file: details.file.as_ref().map(|file| Box::new(file.into())),
            poll: details.poll.as_ref().map(|poll| Box::new(poll.into())),
            mentions: details.mentions.iter().map(ToString::to_string).collect(),
            mentions_all: details.mentions_all,
            forwarded: details.forwarded,
            edited: details.edited,
            expires_at: details.expires_at.map(|at| at.0),
            raw: None,
            hidden: false,
            origin,
            sent_at,
            history,
        })
    }
}

/// Gives a change of webhooks its own event, so that no program takes a notice for a member's message. A local database
/// stores it as a hidden message.
fn for_application(event: Event, body: &Body) -> Event {
    match (event, HookChange::from_body(body)) {
        (Event::Message(message), Ok(change)) => crate::hooks::change_event(message, &change, body),
        (event, _) => event,
    }
}
