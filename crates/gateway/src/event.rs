//! The events that long polls and webhooks deliver, and their ids.

use iris_types::Timestamp;
use iris_types::hook::NOTICE_AUTHOR;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::hash;

const DAY_MS: u64 = 86_400_000; // layout

/// A type of event to which a caller can subscribe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub(crate) enum EventType {
    #[serde(rename = "message.received")]
    MessageReceived,
    #[serde(rename = "message.decrypted")]
    MessageDecrypted,
    #[serde(rename = "message.lost")]
    MessageLost,
    #[serde(rename = "message.failed")]
    MessageFailed,
    #[serde(rename = "group.changed")]
    GroupChanged,
    #[serde(rename = "group.brought_back")]
    GroupBroughtBack,
    #[serde(rename = "notice")]
    Notice,
    #[serde(rename = "receipt")]
    Receipt,
    #[serde(rename = "gap")]
    Gap,
    #[serde(rename = "restored")]
    Restored,
    #[serde(rename = "alarm")]
    Alarm,
    #[serde(rename = "webhook.test")]
    WebhookTest,
    #[serde(rename = "message.edited")]
    MessageEdited,
    #[serde(rename = "message.reacted")]
    MessageReacted,
    #[serde(rename = "message.deleted")]
    MessageDeleted,
}

/// The types that a webhook or a poll has named. `None` stands for [`EventType::DEFAULT`].
#[derive(Clone, Debug, Default)]
pub(crate) struct Subscription(pub(crate) Option<Vec<EventType>>);

impl EventType {
    /// The types of release 0.3. A receiver that names none gets these, and so never one that it was not written for.
    const DEFAULT: [Self; 12] = [
        Self::MessageReceived,
        Self::MessageDecrypted,
        Self::MessageLost,
        Self::MessageFailed,
        Self::GroupChanged,
        Self::GroupBroughtBack,
        Self::Notice,
        Self::Receipt,
        Self::Gap,
        Self::Restored,
        Self::Alarm,
        Self::WebhookTest,
    ];
}

impl Subscription {
    /// Returns `true` if its receiver gets such events. No filter hides a gap, which may stand for events of any type.
    pub(crate) fn wants(&self, kind: EventType) -> bool {
        kind == EventType::Gap || self.0.as_deref().unwrap_or(&EventType::DEFAULT).contains(&kind)
    }
}

/// Something that has happened to the bot.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Event {
    /// Stays the same whenever the event is repeated. A webhook also has it in `webhook-id`.
    pub(crate) id: String,
    /// Place in the gateway's journal. Later events have greater ones.
    pub(crate) cursor: u64,
    #[serde(rename = "type")]
    pub(crate) kind: EventType,
    /// Time at which it has happened, as in RFC 3339.
    pub(crate) timestamp: String,
    /// The fields of the event of `iris chat --json`.
    pub(crate) data: Value,
}

/// A message as events name it. A restore of the server changes none of these fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MessageName {
    pub(crate) conversation: String,
    pub(crate) from: String,
    pub(crate) id: String,
}

impl MessageName {
    /// Returns the hash under which the database has the message.
    pub(crate) fn key(&self) -> u128 {
        hash::of_parts(&[self.conversation.as_bytes(), self.from.as_bytes(), self.id.as_bytes()])
    }
}

impl Event {
    /// Returns the event for one of `iris chat --json`, without a cursor. Returns `None` if callers do not get it.
    pub(crate) fn of_client(name: &str, mut data: Value, now: Timestamp) -> Option<Self> {
        // A message is named without `seq` and time, which a restore of the server changes.
        let message = |author: &str| json!([data["conversation"], data[author], data["id"]]);
        let (kind, identity) = match name {
            "message" => (EventType::MessageReceived, message("from")),
            "decrypted" => (EventType::MessageDecrypted, json!([message("from"), data["unreadable"]])),
            "edited" => (EventType::MessageEdited, message("from")),
            "reaction" => (EventType::MessageReacted, message("from")),
            // A device deletes a message again if the first deletion has missed an edit.
            "deleted" => (EventType::MessageDeleted, json!([data["conversation"], data["message"]])),
            "member" => (EventType::GroupChanged, message("by")),
            "webhook_added" | "webhook_removed" => {
                data["change"] = name.into();
                (EventType::GroupChanged, json!([data["conversation"], data["by"], data["id"]]))
            }
            "notice" => (EventType::Notice, json!([data["conversation"], data["id"]])),
            "lost" => (EventType::MessageLost, json!([data["conversation"], data["id"]])),
            "brought_back" => (EventType::GroupBroughtBack, json!([data["group"], data["user"], data["at"]])),
            "receipt" | "group_receipt" => (EventType::Receipt, data.clone()),
            "gap" => (EventType::Gap, data.clone()),
            // The client raises some alarms at each start. Each is delivered once a day.
            "alarm" => (EventType::Alarm, json!([data, now.0 / DAY_MS])),
            // Nothing tells two restores apart, and a repeated one is better than a missed one.
            "restored" => (EventType::Restored, json!(now.0)),
            _ => return None,
        };
        let at = data["sent_at"].as_u64().or(data["at"].as_u64()).map_or(now, Timestamp);
        Some(Self::new(kind, &identity, at, data))
    }

    /// Returns the event for a message that has failed after it has waited. `error` has the fields of an event `error`.
    pub(crate) fn failed(error: Value, now: Timestamp) -> Self {
        let identity = error["id"].clone();
        Self::new(EventType::MessageFailed, &identity, now, error)
    }

    /// Returns the event that stands for those with cursors from `first` to `last`, which the journal does not have.
    pub(crate) fn journal_gap(first: u64, last: u64, now: Timestamp) -> Self {
        let data = json!({"journal": true, "first": first, "last": last});
        Self { cursor: last, ..Self::new(EventType::Gap, &data.clone(), now, data) }
    }

    /// Returns the event with which a caller tries a webhook. It is in no journal.
    pub(crate) fn test(now: Timestamp) -> Self {
        Self::new(EventType::WebhookTest, &json!(now.0), now, json!({}))
    }

    /// Returns the message that the event has or changes.
    pub(crate) fn message(&self) -> Option<MessageName> {
        let data = &self.data;
        let (from, id) = match self.kind {
            EventType::MessageReceived | EventType::MessageDecrypted => (data["from"].as_str()?, &data["id"]),
            EventType::Notice => (NOTICE_AUTHOR, &data["id"]),
            EventType::MessageEdited | EventType::MessageReacted | EventType::MessageDeleted => {
                (data["message"]["from"].as_str()?, &data["message"]["id"])
            }
            _ => return None,
        };
        Some(MessageName {
            conversation: data["conversation"].as_str()?.to_owned(),
            from: from.to_owned(),
            id: id.as_str()?.to_owned(),
        })
    }

    /// Returns the time at which the event disappears with its message.
    pub(crate) fn expires_at(&self) -> Option<Timestamp> {
        self.data["expires_at"].as_u64().map(Timestamp)
    }

    /// Gives the event the text of an edit, as the history has it. An event without a text stays as it is.
    pub(crate) fn revise(&mut self, text: &str) {
        let data = &mut self.data;
        if !data["text"].is_string() {
            return; // The message is unreadable, or is no text.
        }
        let file_name = data["file"]["name"].as_str().filter(|_| text.is_empty());
        data["text"] = file_name.unwrap_or(text).into();
        if self.kind == EventType::MessageEdited {
            return; // It has no further fields about its text.
        }
        data["edited"] = true.into();
        let before = data.as_object_mut().and_then(|fields| fields.remove("mentions")).unwrap_or_default();
        let spelled = |typed: &str| {
            let mut names = before.as_array().into_iter().flatten().filter_map(Value::as_str);
            names.find(|name| name.eq_ignore_ascii_case(typed)).unwrap_or(typed).to_owned()
        };
        let mentions: Vec<String> =
            iris_client::mentions(text).iter().map(|user| spelled(user.as_str())).collect();
        if let Some(fields) = data.as_object_mut()
            && !mentions.iter().any(|name| name.eq_ignore_ascii_case(iris_types::MENTION_OF_ALL))
        {
            fields.remove("mentions_all");
        }
        if !mentions.is_empty() {
            data["mentions"] = mentions.into();
        }
    }

    fn new(kind: EventType, identity: &Value, at: Timestamp, data: Value) -> Self {
        let hash = hash::of_parts(&[json!([kind, identity]).to_string().as_bytes()]);
        let millis = i64::try_from(at.0).unwrap_or(i64::MAX);
        let timestamp = jiff::Timestamp::from_millisecond(millis).unwrap_or(jiff::Timestamp::MAX);
        Self { id: format!("evt_{hash:032x}"), cursor: 0, kind, timestamp: format!("{timestamp:.3}"), data }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn id_of_a_message_depends_on_type_conversation_author_and_id_only() {
        let id = |name: &str, field: &str| {
            let mut data =
                json!({"conversation": "c", "from": "anna", "id": "1", "seq": 7, "sent_at": 1_500});
            data[field] = json!(9);
            Event::of_client(name, data, Timestamp(0)).unwrap().id
        };
        let plain = id("message", "text");
        assert_eq!([id("message", "seq"), id("message", "sent_at")], [plain.clone(), plain.clone()]);
        for other in [
            id("decrypted", "text"),
            id("message", "conversation"),
            id("message", "from"),
            id("message", "id"),
        ] {
            assert_ne!(other, plain);
        }
    }

    #[test]
    fn time_is_the_servers_if_the_event_has_one() {
        let time = |name, data| Event::of_client(name, data, Timestamp(DAY_MS)).unwrap().timestamp;
        assert_eq!(time("message", json!({"sent_at": 1_500})), "1970-01-01T00:00:01.500Z");
        assert_eq!(time("restored", json!({})), "1970-01-02T00:00:00.000Z");
        assert!(time("receipt", json!({"at": u64::MAX})).starts_with("9999-"));
    }
}
