//! Sends the deletion of an own message as a signed statement, after the server has refused its author the right to write. The
//! deletion keeps its place in the outbox, so the application sees one message and one result.

use iris_client_base::new_message_id;
use iris_client_keys::Turn;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, ErrorCode, MessageId, TakeBack};

use crate::{ClientCore, Content, Draft, MessageNumber, Now, Reference};

/// Returns the message that carries `statement` in place of the complete deletion `unsent`.
pub(super) fn body_of(statement: &TakeBack, unsent: &Body) -> Body {
    let attributes = Draft::of(unsent).and_then(|draft| draft.attributes);
    statement.to_body(attributes.map(|attributes| attributes.removes).unwrap_or_default())
}

impl ClientCore {
    /// Ends a message that the server has refused for good, unless it is a deletion that can be sent as a statement.
    pub(super) fn take_back_or_fail(
        &mut self,
        number: MessageNumber,
        refusal: iris_types::Refusal,
        now: Now,
    ) {
        let keys = self.encryption.as_ref().map(|encryption| &encryption.keys);
        let is_statement =
            keys.zip(self.outbox.unsent(number)).is_some_and(|(keys, unsent)| keys.has_statement(unsent));
        if is_statement && refusal.code == ErrorCode::UnknownConversation {
            // The server has found nothing left to remove.
            self.fail(number, crate::ContentError::UnknownMessage);
        } else if is_statement || !self.take_back(number, refusal.code, now) {
            self.fail(number, refusal);
        }
    }

    /// Returns `true` if the message stays in the outbox.
    fn take_back(&mut self, number: MessageNumber, code: ErrorCode, now: Now) -> bool {
        let may_not_write = matches!(
            code,
            ErrorCode::NotAccepted | ErrorCode::UnknownUser | ErrorCode::NotMember | ErrorCode::NotAllowed
        );
        let unsent = self
            .outbox
            .unsent(number)
            .filter(|_| may_not_write && self.has_format_3 && !is_planted(Bug::TakeBackNotTried))
            .cloned();
        let (Some(unsent), Some(encryption)) = (unsent, &mut self.encryption) else {
            return false; // No statement would help.
        };
        let me = &self.config.user;
        let target: MessageId =
            match Draft::of(&unsent.body) {
                // Its turn has yet to come. It is then completed, and refused on its own.
                Some(Draft { content: Content::Deletion { .. }, attributes: None, .. }) => return true,
                Some(Draft {
                    content: Content::Deletion { target: Reference::Sent { from, id } }, ..
                }) if from == *me => id,
                _ => return false,
            };
        // With regions, the server remembers its refusal of the former id.
        let given = unsent.id.filter(|_| unsent.id_given);
        let id = given.unwrap_or_else(|| new_message_id(&self.clock, &mut self.random, now));
        let mut turn =
            Turn { me, outputs: &mut self.outputs, clock: &self.clock, jitter: &mut self.random, now };
        let is_signed = encryption.keys.take_back(&unsent, id, target, &mut turn);
        if is_signed {
            self.outbox.unqueue(number, &mut self.outputs);
            self.outbox.encrypted(number, id, &mut self.outputs);
        }
        is_signed
    }
}
