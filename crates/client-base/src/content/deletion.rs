//! Decides which messages a deletion covers.

use iris_types::{Body, MessageId, RemovedMessage, Seq, UserId};

use super::model::{Content, Reference};

/// A signed deletion, with the removals to which the server has consented.
#[derive(Debug)]
pub struct Deletion<'a> {
    /// Sender of the deletion.
    pub by: &'a UserId,
    /// Author of the deleted message.
    pub author: &'a UserId,
    /// Id of the deleted message.
    pub id: MessageId,
    pub removes: &'a [RemovedMessage],
    /// The last message that the deletion does not reach: see [`crate::limit_of`].
    pub limit: Seq,
}

impl Deletion<'_> {
    /// Returns `true` if a message is the deleted one or one of its edits. Another user's deletion needs the server's consent
    /// to this very `seq`, because anybody can reuse an id, and have the own message with that id removed.
    pub fn covers(&self, from: &UserId, seq: Seq, id: MessageId, body: Option<&Body>) -> bool {
        let is_edit = || {
            let content = body.filter(|body| body.kind().is_content()).and_then(Content::of);
            matches!(content, Some(Content::Edit { target: Reference::Sent { id, .. }, .. }) if id == self.id)
        };
        from == self.author
            && (self.limit == Seq::ZERO || seq > self.limit)
            && (self.removes.contains(&RemovedMessage::new(seq, id))
                || self.by == self.author && (id == self.id || is_edit()))
    }
}
