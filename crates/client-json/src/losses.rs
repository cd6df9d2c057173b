//! Events about what a restore of the server has lost.

use iris_client_core::{ClientEvent, LostMessage, sentences};
use iris_types::{ConversationId, HistoryEntry, Target, Timestamp, UserId};
use serde::Serialize;

use crate::values::target_fields;
use crate::{Content, Event, EventCodec};

/// The event `lost`: an acknowledged message that the server has lost, and that the device does not repeat.
#[derive(Clone, PartialEq, Serialize)]
pub struct Lost {
    pub outbox_number: u64,
    pub id: String,
    #[serde(flatten)]
    pub chat: Chat,
    pub sent_at: u64,
    /// Empty if the device no longer has the message.
    #[serde(flatten)]
    pub content: Content,
    pub name: &'static str,
    pub reason: String,
}

/// The event `brought_back`: a user whose removal or departure at the time `at` the server has lost.
#[derive(Clone, PartialEq, Serialize)]
pub struct BroughtBack {
    #[serde(flatten)]
    pub chat: Chat,
    pub user: String,
    pub at: u64,
    /// `true` if the user gets no keys from this device.
    pub encrypted: bool,
    pub reason: String,
}

/// The event `repeated`: a message that the device has had before a restore is back in the history. It has no content,
/// because the application has had that.
#[derive(Clone, PartialEq, Serialize)]
pub struct Repeated {
    pub id: String,
    #[serde(flatten)]
    pub chat: Chat,
    pub seq: u64,
    pub from: String,
}

/// The conversation of an event about a loss.
#[derive(Clone, PartialEq, Serialize)]
pub struct Chat {
    pub conversation: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
}

/// The event `losses`: all `lost` and `brought_back` that still apply.
#[derive(Clone, Default, PartialEq, Serialize)]
pub struct Losses {
    pub lost: Vec<Lost>,
    pub brought_back: Vec<BroughtBack>,
}

impl EventCodec {
    /// Returns the answer to the command `losses`, for the result of `ClientCore::losses`.
    #[must_use]
    pub fn losses(&self, events: &[ClientEvent]) -> Event {
        let mut losses = Losses::default();
        for event in events.iter().flat_map(|event| self.events(event)) {
            match event {
                Event::Lost(lost) => losses.lost.push(lost),
                Event::BroughtBack(member) => losses.brought_back.push(member),
                _ => {}
            }
        }
        Event::Losses(losses)
    }

    pub(crate) fn lost(&self, lost: &LostMessage) -> Lost {
        Lost {
            outbox_number: lost.number.0,
            id: lost.id.to_string(),
            chat: self.chat(&lost.to),
            sent_at: lost.sent_at.0,
            content: lost.body.as_ref().map(Content::from).unwrap_or_default(),
            name: lost.cause.name(),
            reason: sentences::lost(lost),
        }
    }

    pub(crate) fn brought_back(
        &self,
        group: ConversationId,
        user: &UserId,
        at: Timestamp,
        is_encrypted: bool,
    ) -> BroughtBack {
        BroughtBack {
            chat: self.chat(&group.into()),
            user: user.to_string(),
            at: at.0,
            encrypted: is_encrypted,
            reason: sentences::brought_back(user, is_encrypted),
        }
    }

    pub(crate) fn repeated(&self, with: &Target, entry: &HistoryEntry) -> Repeated {
        Repeated {
            id: entry.id.to_string(),
            chat: self.chat(with),
            seq: entry.seq.0,
            from: entry.from.to_string(),
        }
    }

    pub(crate) fn chat(&self, target: &Target) -> Chat {
        let (with, group) = target_fields(target);
        Chat { conversation: target.conversation(&self.user).to_string(), with, group }
    }
}
