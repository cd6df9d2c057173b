//! Deletions by an author who may not write, and so cannot encrypt. Such a device signs a statement instead. A reader that has
//! verified it gives it the body of an ordinary deletion.

use iris_client_base::{Content, Reference, UnsentMessage};
use iris_e2ee::ListMark;
use iris_types::{Body, BodyKind, KeyEventNumber, MessageId, Seq, TakeBack, Timestamp, UserId};

use super::apply::lists_of;
use super::ciphertext::Ciphertext;
use super::halt::{Halt, Step};
use super::held::Patience;
use super::state::{Conversation, Work};
use crate::{Keys, Turn};

/// A statement is stored in the place of its message's ciphertext. It names this key event, which no real ciphertext does.
const NO_KEY_EVENT: [u8; 8] = KeyEventNumber::ZERO.0.to_be_bytes();

/// Returns the statement that a stored ciphertext stands for.
pub(super) fn statement_in(ciphertext: &Body) -> Option<TakeBack> {
    TakeBack::decode(ciphertext.bytes().strip_prefix(&NO_KEY_EVENT)?)
}

/// Returns `true` if a delivered body is a statement. Only a stub is, because the server could give the attribute to a plain text.
pub(super) fn has_statement(body: &Body) -> bool {
    body.attributes().take_back.is_some() && body.as_stub().is_some()
}

impl Conversation {
    /// Replaces a statement of `from` by its deletion. One that cannot be verified stays a stub, which erases nothing. Halts
    /// until the author's device list is read, because that may show the signing device as lost.
    pub(super) fn open_statement(
        &self,
        w: &mut Work<'_>,
        from: &UserId,
        sent_at: Timestamp,
        body: &mut Body,
        patience: &Patience,
    ) -> Step {
        let mut attributes = body.attributes().clone();
        let Some(statement) = attributes.take_back.take() else { return Ok(()) }; // It is another message.
        if !w.users.read_since(from, patience.since, &mut w.cx) && w.cx.now < patience.until {
            return Err(Halt::Server);
        }
        let lists = lists_of(w.users, from);
        let signed = lists.iter().find_map(|list| Some((*list, list.signer_of(self.id, &statement)?)));
        let Some((list, signer)) = signed else { return Ok(()) }; // It is forged.
        let is_doubtful =
            list.was_withdrawn_at(&signer, sent_at) || w.users.is_strict() && list.has_lost(&signer);
        let kind = if is_doubtful { BodyKind::DOUBTFUL_CONTENT } else { BodyKind::CONTENT };
        let deletion =
            Content::Deletion { target: Reference::Sent { from: from.clone(), id: statement.target } };
        // A statement names no key event, so it has the limit that its identity has now.
        let limit = self.limit_of(w, from, ListMark::of(list).identity, self.last(), &deletion);
        let bytes = if limit > Seq::ZERO { deletion.to_limited_bytes(limit) } else { deletion.to_bytes() };
        if let Ok(content) = Body::new(kind, bytes.into()) {
            *body = content.with_attributes(attributes);
        }
        Ok(())
    }
}

impl Keys {
    /// Returns `true` if a deletion is sent as a statement.
    #[must_use]
    pub fn has_statement(&self, unsent: &UnsentMessage) -> bool {
        self.ciphertext(unsent).and_then(statement_in).is_some()
    }

    /// Signs and stores the statement for a deletion of the own message `target`, which is sent under `id`. Returns `false` if
    /// the device has no key that others know.
    pub fn take_back(
        &mut self,
        unsent: &UnsentMessage,
        id: MessageId,
        target: MessageId,
        turn: &mut Turn<'_>,
    ) -> bool {
        let Some(own) = self.users.own() else { return false }; // The refusal stands.
        let statement = own.key.take_back(unsent.to.conversation(turn.me), target);
        let body = Body::new(BodyKind::ENCRYPTED, [&NO_KEY_EVENT[..], &statement.encode()].concat().into());
        let ciphertext = body.ok().map(|body| Ciphertext::new(id, body, Seq::ZERO));
        self.set_ciphertext(unsent.number, ciphertext, turn.outputs);
        true
    }
}
