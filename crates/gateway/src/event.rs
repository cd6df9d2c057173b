//! The events that long polls and webhooks deliver, and their ids.

use iris_types::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::hash;

const DAY_MS: u64 = 86_400_000; // layout

/// Type of an event. Later versions add types.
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
}

/// Something that has happened to the bot.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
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
    #[schema(value_type = Object)]
    pub(crate) data: Value,
}

impl Event {
    /// Returns the event for one of `iris chat --json`, without a cursor. Returns `None` if callers do not get it.
    pub(crate) fn of_client(name: &str, mut data: Value, now: Timestamp) -> Option<Self> {
        // A message is named without `seq` and time, which a restore of the server changes.
        let message = |author: &str| json!([data["conversation"], data[author], data["id"]]);
        let (kind, identity) = match name {
            "message" => (EventType::MessageReceived, message("from")),
            "decrypted" => (EventType::MessageDecrypted, json!([message("from"), data["unreadable"]])),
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
