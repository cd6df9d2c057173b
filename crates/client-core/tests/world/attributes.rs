//! Attributes at the simple server. It removes messages for everybody who asks, and sets no `expires_at`.
//! Each member may mention all.

use std::sync::Arc;

use iris_types::{Attributes, Body, ConversationId, InboxItem, MENTION_OF_ALL, MessageId, Seq};

use super::Server;

impl Server {
    /// Carries out the attributes of a new message, and returns the body that its readers get.
    pub(super) fn act_on_attributes(&mut self, conversation: ConversationId, body: &Body) -> Body {
        if self.strips_attributes {
            return body.clone().with_attributes(Attributes::new());
        }
        for removed in &body.attributes().removes {
            let mut history = self.history.get(&conversation).into_iter().flatten();
            if history.any(|entry| entry.seq == removed.seq && entry.id == removed.id) {
                self.replace(conversation, removed.seq, Body::to_stub);
            }
        }
        let mut attributes = body.attributes().clone();
        attributes.mentions_all = attributes.mentions.iter().any(|name| name.as_str() == MENTION_OF_ALL);
        body.clone().with_attributes(attributes)
    }

    /// Returns `true` if the history has more than a stub of a message.
    pub(crate) fn has_body(&self, conversation: ConversationId, id: MessageId) -> bool {
        let mut history = self.history.get(&conversation).into_iter().flatten();
        history.any(|entry| entry.id == id && entry.body.as_stub().is_none())
    }

    /// Returns the place of a message in the history.
    pub(crate) fn seq_of(&self, conversation: ConversationId, id: MessageId) -> Seq {
        self.history[&conversation].iter().find(|entry| entry.id == id).unwrap().seq
    }

    /// Replaces the body of a message, in the history and in all inboxes.
    pub(crate) fn replace(&mut self, conversation: ConversationId, seq: Seq, new: impl Fn(&Body) -> Body) {
        for entry in self.history.entry(conversation).or_default().iter_mut().filter(|entry| entry.seq == seq)
        {
            entry.body = new(&entry.body);
        }
        for entry in self.inboxes.values_mut().flatten() {
            if let InboxItem::Message(message) = &mut Arc::make_mut(entry).item
                && message.conversation == conversation
                && message.seq == seq
            {
                message.body = new(&message.body);
            }
        }
    }
}
