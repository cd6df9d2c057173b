//! The command that has made a message of the outbox, recovered from its content.

use iris_client_core::{Content, is_forwarded, poll_of};
use iris_types::Body;
use serde::Serialize;
use serde_json::Value;

use super::Pointer;
use crate::{FileFields, PollFields};

/// The fields of a command without its conversation, and its name unless that is `send`.
#[derive(Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub(crate) struct Given {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "'edit' | 'react' | 'delete' | 'timer'"))]
    command: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "MessagePointer"))]
    reply_to: Option<Pointer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    forwarded: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<FileFields>,
    #[serde(skip_serializing_if = "Option::is_none")]
    poll: Option<PollFields>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "MessagePointer"))]
    message: Option<Pointer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    emoji: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seconds: Option<Option<u32>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    on: Option<bool>,
}

/// Returns the [`Given`] that makes this content, `None` for other bodies.
pub(crate) fn given(body: &Body) -> Option<Value> {
    if !body.kind().is_content() {
        return None;
    }
    let content = Content::of(body)?;
    let mut given = Given { message: content.target().map(Pointer::from), ..Given::default() };
    match content {
        Content::Message { text, reply_to, file, .. } => {
            given.poll = poll_of(body).as_ref().map(PollFields::from);
            given.text = given.poll.is_none().then_some(text);
            given.reply_to = reply_to.as_ref().map(Pointer::from);
            given.forwarded = is_forwarded(body).then_some(true);
            given.file = file.as_ref().map(FileFields::from);
        }
        Content::Edit { text, .. } => {
            given.command = Some("edit");
            given.text = Some(text);
        }
        Content::Reaction { emoji, .. } => {
            given.command = Some("react");
            given.emoji = Some(emoji);
        }
        Content::Deletion { .. } => given.command = Some("delete"),
        Content::Pin { is_on, .. } => {
            given.command = Some("pin");
            given.on = Some(is_on);
        }
        Content::Timer { lifetime, .. } => {
            given.command = Some("timer");
            given.seconds = Some(lifetime);
        }
        _ => return None,
    }
    serde_json::to_value(given).ok()
}
