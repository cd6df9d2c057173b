//! Passes the messages of the outbox through the keys, and tells the keys their results.

use iris_client_base::new_message_id;
use iris_client_keys::{Outbound, Remedy, Turn};
use iris_types::{Body, BodyKind, Refusal};

use crate::{ClientCore, ContentError, MessageNumber, Now, Outcome, UnsentMessage};

/// The form in which a message of the outbox goes to the server.
pub(super) enum Form {
    Plain,
    Encrypted(Body),
    /// The statement of a deletion, with its attributes.
    TakeBack(Body),
    /// The message waits, and is queued again when it can go on.
    Held,
}

impl ClientCore {
    /// Returns the form in which a message is transmitted now. Encrypts it if it has no ciphertext and the keys are ready.
    pub(super) fn outbound(&mut self, number: MessageNumber, now: Now) -> Form {
        let Some(place) = self.outbox.turn_of(number) else { return Form::Held };
        let Some(encryption) = &mut self.encryption else { return Form::Plain };
        let me = &self.config.user;
        let turn = Turn { me, outputs: &mut self.outputs, clock: &self.clock, jitter: &mut self.random, now };
        match encryption.keys.prepare(place.unsent, place.before, &turn) {
            Outbound::Encrypted(body) => return Form::Encrypted(body),
            Outbound::TakeBack(statement) => {
                return Form::TakeBack(super::take_back::body_of(&statement, &place.unsent.body));
            }
            Outbound::Plain if place.unsent.body.kind() != BodyKind::DRAFT => return Form::Plain,
            Outbound::Plain => match super::drafts::without_mark(&place.unsent.body) {
                Some(text) => {
                    self.outbox.replace_body(number, text, &mut self.outputs);
                    return Form::Plain;
                }
                None => self.fail(number, ContentError::NotEncrypted),
            },
            Outbound::Encrypt => self.encrypt(&place.unsent.clone(), now),
            Outbound::Wait => self.outbox.wait_for_keys(&place.unsent.to.clone()),
        }
        Form::Held
    }

    /// Returns `true` while no message may leave.
    pub(super) fn holds_sends(&self) -> bool {
        let Some(encryption) = &self.encryption else { return false }; // The client does not encrypt.
        let keys = &encryption.keys;
        // Messages wait for the answer to the first sync of a connection, because a restored server gives the numbers of lost
        // key events to others, and would accept a message that nobody can decrypt.
        let is_unchecked = self.inbox.is_being_checked() || self.inbox.is_check_put_off();
        is_unchecked && keys.may_sync() && !keys.holds_arrivals() || keys.is_preparing()
    }

    /// Processes the refusals of a message that concern its encryption. Returns `false` for all others.
    pub(super) fn refused_encryption(&mut self, number: MessageNumber, refusal: Refusal, now: Now) -> bool {
        let Some((encryption, unsent)) = self.encryption.as_mut().zip(self.outbox.in_flight(number)) else {
            return false; // The client does not encrypt, or the inbox has settled the message.
        };
        let me = &self.config.user;
        let mut turn =
            Turn { me, outputs: &mut self.outputs, clock: &self.clock, jitter: &mut self.random, now };
        match encryption.keys.refused(unsent, refusal.code, &mut turn) {
            Some(Remedy::EncryptAgain) => self.outbox.encrypt_again(number),
            Some(Remedy::LookUp) => {
                self.outbox.refused_age(number).into_iter().for_each(|send| self.queries.look_up(send))
            }
            None => return false,
        }
        true
    }

    /// Deletes the ciphertext of a message that has left the outbox. Returns the body for the local database.
    pub(super) fn encrypted_settled(&mut self, unsent: &UnsentMessage, outcome: Outcome) -> Option<Body> {
        let keys = self.encryption.as_mut().map(|encryption| &mut encryption.keys);
        self.outbox.finish_encryption(unsent, outcome, keys, &self.config.user, &mut self.outputs)
    }

    fn encrypt(&mut self, unsent: &UnsentMessage, now: Now) {
        let id = unsent.id.unwrap_or_else(|| new_message_id(&self.clock, &mut self.random, now));
        if !self.journal_work().record_readers(unsent.number, id, &unsent.to) {
            return;
        }
        let Some((keys, mut turn)) = self.keys_at(now) else { return }; // The client does not encrypt.
        match keys.encrypt(unsent, id, &mut turn) {
            Ok(true) => self.outbox.encrypted(unsent.number, id, &mut self.outputs),
            Ok(false) => self.outbox.wait_for_keys(&unsent.to),
            Err(refusal) => self.fail(unsent.number, refusal),
        }
    }
}
