//! The part of encryption in content: the local form of decrypted content, stubs, and deleted messages that still wait.

use bytes::Bytes;
use iris_client_base::{Content, Deletion, placeholder};
use iris_e2ee::Decrypted;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Attributes, Body, BodyKind, ConversationId, InboxMessage, Seq, Timer};

use super::halt::{Halt, Step};
use super::held::Patience;
use super::state::{Conversation, Work};
use crate::{Keys, Turn};

/// Returns the local body for decrypted content of kind 2. `attributes` are those that the server has delivered. `limit_of`
/// returns the last message that a change does not reach.
pub(super) fn content_body(
    message: &Decrypted,
    attributes: &Attributes,
    is_doubtful: bool,
    limit_of: &dyn Fn(&Content) -> Seq,
) -> Body {
    let bytes = message.content.bytes();
    let content = Content::from_bytes(bytes);
    let is_void = match content {
        None | Some(Content::Unknown { target: None, text: None }) => {
            return placeholder(BodyKind::UNSUPPORTED);
        }
        // Roles are not signed. The server has checked the right only if it has seen the attribute.
        Some(Content::Timer { lifetime, .. }) => attributes.timer.map(Timer::seconds) != Some(lifetime),
        Some(_) => false,
    };
    if is_void {
        let mut quiet = Attributes::new();
        quiet.quiet = true;
        return placeholder(BodyKind::REJECTED).with_attributes(quiet);
    }
    let kind = if is_doubtful { BodyKind::DOUBTFUL_CONTENT } else { BodyKind::CONTENT };
    let change = content.filter(|content| content.target().is_some());
    let bytes = match change.as_ref().map(|change| (change, limit_of(change))) {
        Some((change, limit)) if limit > Seq::ZERO => change.to_limited_bytes(limit).into(),
        _ => Bytes::copy_from_slice(bytes),
    };
    Body::new(kind, bytes).unwrap_or_else(|_| placeholder(BodyKind::UNSUPPORTED))
}

/// Returns a local body with the attributes of the body that the server has delivered, unless it has its own.
pub(super) fn inherit(local: Body, delivered: &Body) -> Body {
    if local.has_attributes() || !delivered.has_attributes() {
        return local;
    }
    local.with_attributes(delivered.attributes().clone())
}

impl Conversation {
    /// Adds the stub of an encrypted message to its transcript, as if the message itself had passed. Halts while the key
    /// log is read for it.
    pub(super) fn receive_stub(
        &mut self,
        w: &mut Work<'_>,
        message: &InboxMessage,
        patience: &mut Patience,
    ) -> Step {
        let body = message.body.as_stub().and_then(|stub| Some((stub.key_event?, stub.hash)));
        let is_ahead = body.is_some_and(|(named, _)| named > self.last());
        let has_read_log = patience.has_read_log && !self.is_following();
        if is_ahead && !has_read_log && w.cx.now < patience.until && w.users.own().is_some() {
            if !self.is_following() {
                patience.has_read_log = true;
                self.read_key_log();
            }
            return Err(Halt::Server);
        }
        if !is_planted(Bug::StubSkipped) {
            self.passed(w, (message.seq, message.id, &message.from), body);
        }
        Ok(())
    }
}

impl Keys {
    /// Forgets the deleted messages that wait for their keys, or as late events for the application.
    pub fn forget_deleted(
        &mut self,
        conversation: ConversationId,
        deletion: &Deletion<'_>,
        turn: &mut Turn<'_>,
    ) {
        self.decrypted.forget(conversation, deletion, turn.outputs);
        let Some(known) = self.conversations.all.get(&conversation) else { return }; // Nothing waits there.
        let target = known.target.clone();
        let waiting = known.waiting.messages.values().map(|(message, _)| message);
        let covered = waiting.filter(|message| deletion.covers(&message.from, message.seq, message.id, None));
        for seq in Vec::from_iter(covered.map(|message| message.seq)) {
            self.with_conversation(&target, turn, |conversation, w| conversation.stop_waiting(w, seq));
        }
    }
}
