//! Events about what a restore of the server has lost.

use iris_client_core::{ClientEvent, LostMessage, sentences};
use iris_types::{ConversationId, HistoryEntry, Target, Timestamp, UserId};
use serde::Serialize;

use crate::event::is_false;
use crate::{Chat, Content, Event, EventCodec};

/// A message of this device that the server had acknowledged and has lost. Its recipients may have got it before.
/// It has no content if the device no longer has the message, and cannot be sent again then.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Lost {
    /// The number that the message had in the outbox.
    pub outbox_number: u64,
    pub id: String,
    #[serde(flatten)]
    pub chat: Chat,
    pub sent_at: u64,
    #[serde(flatten)]
    pub content: Content,
    /// `true` if it has deleted another message, which others may still have. Send it again to delete that once more.
    #[serde(skip_serializing_if = "is_false")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub deletion: bool,
    /// The reason why the device has not repeated it. Later releases may add names.
    #[cfg_attr(test, ts(type = "'too_old' | 'readers_changed' | 'refused' | (string & {})"))]
    pub name: &'static str,
    /// A sentence for the user.
    pub reason: String,
}

/// A user who had left a group or been removed, and whom the server lists again since it was restored.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BroughtBack {
    pub conversation: String,
    pub group: String,
    pub user: String,
    /// Time of the removal or departure.
    pub at: u64,
    /// The user gets no keys from this device. Otherwise the group is in plain text, and the user reads it.
    pub encrypted: bool,
    /// A sentence for the user.
    pub reason: String,
}

/// A message that this device has had before a restore, and that is back in the history under a new `seq`. It has no
/// content, because the application has had that.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Repeated {
    pub id: String,
    #[serde(flatten)]
    pub chat: Chat,
    pub seq: u64,
    pub from: String,
}

/// The conversation in which a `lost` or a `brought_back` no longer applies.
#[derive(Clone, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LossEnded(#[cfg_attr(test, ts(inline))] pub Chat);

/// The losses that still apply, the oldest first.
#[derive(Clone, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
            deletion: lost.is_deletion,
            name: lost.cause.name(),
            reason: sentences::lost(lost),
        }
    }

    pub(crate) fn brought_back(
        group: ConversationId,
        user: &UserId,
        at: Timestamp,
        is_encrypted: bool,
    ) -> BroughtBack {
        BroughtBack {
            conversation: group.to_string(),
            group: group.to_string(),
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
}
