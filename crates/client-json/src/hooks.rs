//! Events about the webhooks of groups.

use iris_types::ConversationId;
use iris_types::hook::{Hook, HookChange, HookRefusal, HookSecret};
use serde_json::Value;

use crate::timeline::Object;
use crate::{Event, EventCodec, Message};

impl EventCodec {
    /// Returns the answer to a command about webhooks. `secret` is that of a new one.
    pub(crate) fn hooks(
        &self,
        group: ConversationId,
        result: &Result<Vec<Hook>, HookRefusal>,
        secret: Option<&HookSecret>,
    ) -> Event {
        let hooks = match result {
            Ok(hooks) => hooks,
            Err(refusal) => return Event::Error((*refusal).into()),
        };
        let item = |hook: &Hook| -> Value {
            Object::default()
                .with("name", hook.name.as_str())
                .with("added_by", hook.added_by.as_str())
                .with("added_at", hook.added_at.0)
                .into()
        };
        let url = secret.map(|secret| self.server_url.clone() + &secret.path(group));
        let fields = Object::default()
            .with("group", group.to_string())
            .with("items", hooks.iter().map(item).collect::<Value>())
            .maybe("url", url);
        Event::Webhooks(fields.into())
    }
}

/// Returns the event for a notice, or for a webhook that was added or removed. `message` has the fields of its entry.
pub(crate) fn change_event(message: Message, change: &HookChange, expires_at: Option<u64>) -> Event {
    let fields = with_change(Object::default(), change)
        .with("id", message.id)
        .with("conversation", message.conversation)
        .with("seq", message.seq)
        .maybe("group", message.group)
        .maybe("group_name", message.group_name)
        .with("sent_at", message.sent_at)
        .flag("history", message.history);
    match change {
        HookChange::Added(_) => Event::WebhookAdded(fields.with("by", message.from).into()),
        HookChange::Removed(_) => Event::WebhookRemoved(fields.with("by", message.from).into()),
        _ => Event::Notice(fields.maybe("expires_at", expires_at).into()),
    }
}

/// Adds the name of the webhook, and the text of a notice.
pub(crate) fn with_change(fields: Object, change: &HookChange) -> Object {
    let text = if let HookChange::Notice(_, text) = change { Some(text.as_str()) } else { None };
    fields.with("webhook", change.hook().as_str()).maybe("text", text)
}
