//! Encrypts the messages of the outbox when they can be sent.
//!
//! A ciphertext is stored with the sender key before it is transmitted, and every retry sends it again. It is replaced only
//! if the server has refused exactly these bytes with `keys_changed`, if the server has lost key events or was restored, or if the message has got a
//! new id.

use iris_e2ee::{Content, ContentKind, EncryptError, Outgoing, Transcript};
use iris_types::limits::OWN_HASHES_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{Body, BodyKind, ErrorCode, KeyEventNumber, MessageId, Refusal, Seq, Target, Timestamp};

use super::ciphertext::{CIPHERTEXTS, Ciphertext};
use super::fields::{encode, put};
use super::halt::{Halt, Step};
use super::state::{Conversation, Work};
use crate::core::new_message_id;
use crate::encryption::Encryption;
use crate::outbox::Turn;
use crate::{
    ClientCore, ContentError, Draft, EncryptionEvent, MessageNumber, Now, Outcome, Output, StoreOperation,
    UnsentMessage,
};

/// The form in which a message of the outbox goes to the server.
pub(crate) enum Outbound {
    Plain,
    Encrypted(Body),
    /// The message waits, and is queued again when it can go on.
    Held,
}

/// Returns the content that a body of the outbox stands for, `None` if no application may send its kind.
fn content_of(body: &Body) -> Option<Content> {
    match body.kind() {
        BodyKind::DRAFT => Content::new(ContentKind::CBOR, &Draft::of(body)?.content.to_bytes()).ok(),
        kind if kind.is_text() => Content::new(ContentKind::TEXT, body.bytes()).ok(),
        kind if kind.is_local() || matches!(kind, BodyKind::CHANGE | BodyKind::ENCRYPTED) => None,
        kind => Content::new(ContentKind(kind.0), body.bytes()).ok(),
    }
}

impl Conversation {
    /// Encrypts a body with the next sender key. If that needs a key event first, plans it and halts.
    fn encrypt(&mut self, w: &mut Work<'_>, id: MessageId, body: &Body, gap_at: Timestamp) -> Step<Body> {
        let invalid = || Halt::Refused(ErrorCode::InvalidBody.into());
        let content = content_of(body).ok_or_else(invalid)?;
        let (own, last_key_event) = (w.users.own().ok_or(Halt::Server)?, self.last());
        let encrypted = self.epoch_of(last_key_event).map_or(Err(EncryptError::NotMember), |epoch| {
            let message = Outgoing { id, last_key_event, seen: epoch.mark(gap_at), content: &content };
            epoch.keys.encrypt(own.key, own.list, message)
        });
        match encrypted {
            Ok(bytes) => {
                let sent = &mut self.change().sent_since_re_key;
                *sent = sent.saturating_add(1);
                return Body::new(BodyKind::ENCRYPTED, bytes.into()).map_err(|_| invalid());
            }
            Err(EncryptError::ReKeyNeeded) => self.change().must_re_key = true,
            Err(EncryptError::NotMember | EncryptError::Stale) => self.drop_secrets(w),
        }
        self.planning.ready = None;
        Err(Halt::Server)
    }

    /// Processes the refusal of a message that has named the key event `named`.
    fn keys_changed(&mut self, named: KeyEventNumber) {
        if named >= self.last() && self.planning.refused != Some(named) {
            self.planning.refused = Some(named);
            self.read_key_log();
        }
    }
}

impl ClientCore {
    /// Returns the form in which a message is transmitted now. Encrypts it if it has no ciphertext and the keys are ready.
    pub(crate) fn outbound(&mut self, number: MessageNumber, now: Now) -> Outbound {
        let Some(Turn { unsent, before }) = self.outbox.turn_of(number) else { return Outbound::Held };
        let Some(encryption) = &mut self.encryption else { return Outbound::Plain };
        let (keys, to) = (&mut encryption.conversations, unsent.to.clone());
        let (id, version, gap_at) = (to.conversation(&self.config.user), keys.version, keys.gap_at);
        // Such a server would take a ciphertext without comparing it with the key log.
        if encryption.requests.is_server_old && !keys.conversation(id, &to).writes_plain_text() {
            self.want_keys(&to);
            self.outbox.wait_for_keys(&to);
            return Outbound::Held;
        }
        if encryption.users.own().is_some() && keys.conversation(id, &to).check_key_log() {
            keys.due.insert(id);
            self.outbox.wait_for_keys(&to);
            return Outbound::Held;
        }
        if let Some(body) = keys.ciphertext(unsent) {
            return Outbound::Encrypted(body.clone());
        }
        // The key events that two ciphertexts name: that of the message before this one, and that for this one's former id.
        let named_before = before.map(|before| keys.ciphertext(before).and_then(Body::key_event));
        let named_by_former = keys.ciphertexts.get(&number).and_then(|it| it.body.key_event());
        let conversation = keys.conversation(id, &to);
        if conversation.writes_plain_text()
            || is_planted(Bug::PlainTextSent) && conversation.admissions.is_none()
        {
            if unsent.body.kind() != BodyKind::DRAFT {
                return Outbound::Plain;
            }
            self.fail(number, ContentError::NotEncrypted);
            return Outbound::Held;
        }
        // The message has got a new id, and would overtake the generations of those behind it. A re-key has them refused.
        if named_by_former == Some(conversation.last()) {
            (conversation.change().must_re_key, conversation.planning.ready) = (true, None);
        }
        let is_ready = conversation.planning.ready == Some(version)
            && self.clock.read(now) < conversation.planning.boxes_fit_until
            && encryption.users.own().is_some();
        // Readers delete the keys of skipped generations. So a message waits while the one before it may be encrypted again.
        if is_ready && named_before.is_none_or(|named| named == Some(conversation.last())) {
            let message_id = unsent.id.unwrap_or_else(|| new_message_id(&self.clock, &mut self.random, now));
            let (body, after) = (unsent.body.clone(), conversation.record.followed_after);
            if !self.record_readers(number, message_id, &to) {
                return Outbound::Held;
            }
            match self.with_conversation(&to, now, |it, w| it.encrypt(w, message_id, &body, gap_at)) {
                Some(Ok(body)) => {
                    self.set_ciphertext(number, Some(Ciphertext { id: message_id, body, after }));
                    self.outbox.encrypted(number, message_id, &mut self.outputs);
                    return Outbound::Held;
                }
                Some(Err(Halt::Refused(refusal))) => {
                    self.fail(number, refusal);
                    return Outbound::Held;
                }
                _ => self.want_keys(&to),
            }
        } else if !is_ready {
            self.want_keys(&to);
        }
        self.outbox.wait_for_keys(&to);
        Outbound::Held
    }

    /// Returns `true` while no message may leave.
    pub(crate) fn holds_sends(&self) -> bool {
        let is_preparing = |it: &Encryption| {
            it.users.is_installing_recovery_key() || it.users.is_checking() && !it.requests.is_server_old
        };
        self.may_be_restored() || self.encryption.as_deref().is_some_and(is_preparing)
    }

    /// Returns `true` until the server has answered the first sync of a connection. Messages wait for that, because a restored
    /// server gives the numbers of lost key events to others, and would accept a message that nobody can decrypt.
    fn may_be_restored(&self) -> bool {
        (self.inbox.is_being_checked() || self.inbox.is_check_put_off())
            && self.encryption.as_ref().is_some_and(|it| it.may_sync() && it.conversations.inbox.is_empty())
    }

    /// Has the outbox encrypted again after a restore of the server. The inbox still settles those that the server has.
    pub(super) fn drop_ciphertexts(&mut self) {
        let numbers = self.conversation_keys().map(|keys| Vec::from_iter(keys.ciphertexts.keys().copied()));
        for number in numbers.unwrap_or_default() {
            if self.outbox.in_flight(number).is_none() {
                self.set_ciphertext(number, None);
            }
        }
    }

    /// Has the waiting messages of one conversation encrypted again.
    pub(super) fn drop_ciphertexts_to(&mut self, to: &Target) {
        for number in Vec::from_iter(self.outbox.untransmitted(to)) {
            self.set_ciphertext(number, None);
        }
    }

    /// Has a conversation bring its MLS group up to date for a message.
    fn want_keys(&mut self, to: &Target) {
        let id = to.conversation(&self.config.user);
        let Some(keys) = self.conversation_keys() else { return }; // The client does not encrypt.
        let conversation = keys.conversation(id, to);
        (conversation.has_sends, conversation.is_refused) = (true, false);
        keys.due.insert(id);
    }

    /// Stores or deletes the ciphertext of a message, and returns the former one.
    pub(super) fn set_ciphertext(
        &mut self,
        number: MessageNumber,
        value: Option<Ciphertext>,
    ) -> Option<Ciphertext> {
        let keys = &mut self.encryption.as_mut()?.conversations;
        keys.reported.remove(&number);
        let bytes = value.as_ref().map(|value| encode(|writer| _ = put(writer, value)));
        let former = match value {
            Some(value) => keys.ciphertexts.insert(number, value),
            None => Some(keys.ciphertexts.remove(&number)?),
        };
        self.outputs.store(StoreOperation::PutKeys { name: format!("{CIPHERTEXTS}{}", number.0), bytes });
        former
    }

    /// Goes on with the messages that have waited for the MLS group to be up to date.
    pub(super) fn end_waiting_sends(&mut self, to: &Target, result: &Step, now: Now) {
        let Some(encryption) = &mut self.encryption else { return }; // The client does not encrypt.
        let (_, keys, mut cx) = encryption.split(&mut self.outputs, &self.clock, now);
        let waiting = self.outbox.waiting(to).filter(|unsent| keys.ciphertext(unsent).is_none());
        let numbers: Vec<MessageNumber> =
            waiting.filter(|_| result.is_err()).map(|unsent| unsent.number).collect();
        match result {
            Err(Halt::Waits(reason)) => {
                for number in numbers.into_iter().filter(|number| !self.outbox.is_repeat(*number)) {
                    if keys.reported.insert(number, reason.clone()).as_ref() != Some(reason) {
                        cx.event(EncryptionEvent::SendWaits {
                            number,
                            to: to.clone(),
                            reason: reason.clone(),
                        });
                    }
                }
            }
            Err(Halt::Refused(refusal)) => numbers.into_iter().for_each(|number| self.fail(number, *refusal)),
            Ok(()) => self.outbox.keys_ready(to),
            Err(Halt::Server | Halt::Until(_)) => {}
        }
    }

    /// Processes the refusals of a message that concern its encryption. Returns `false` for all others.
    pub(crate) fn refused_encryption(&mut self, number: MessageNumber, refusal: Refusal, now: Now) -> bool {
        let Some((keys, unsent)) =
            self.encryption.as_ref().map(|it| &it.conversations).zip(self.outbox.in_flight(number))
        else {
            return false; // The client does not encrypt, or the inbox has settled the message.
        };
        let (to, named) = (unsent.to.clone(), keys.ciphertext(unsent).and_then(Body::key_event));
        match (refusal.code, named) {
            (ErrorCode::KeysChanged, Some(named)) => {
                self.set_ciphertext(number, None);
                self.with_conversation(&to, now, |conversation, _| conversation.keys_changed(named));
                self.want_keys(&to);
            }
            (ErrorCode::EncryptionRequired, None) => {
                self.with_conversation(&to, now, |conversation, _| {
                    conversation.change().allows_plain_text = false;
                    conversation.old_clients.are_left_out = true;
                });
            }
            // The application or a copy of this device has used the id before, with other bytes. The server cannot see if the
            // content is the same.
            (ErrorCode::IdConflict, Some(_)) => {
                let refused = keys.ciphertexts.get(&number).cloned();
                self.set_ciphertext(number, refused.map(|it| Ciphertext { after: Seq(u64::MAX), ..it }));
                self.outbox.refused_age(number).into_iter().for_each(|send| self.queries.look_up(send));
                return true;
            }
            _ => return false,
        }
        self.outbox.encrypt_again(number);
        true
    }

    /// Records that a queued message was refused. A second refusal may be that of a copy of the first ciphertext, while the second
    /// ciphertext is committed. The device then does not know which bytes belong in its transcript.
    pub(crate) fn note_queued_refusal(&mut self, number: MessageNumber) {
        if let Some(keys) = self.conversation_keys().filter(|keys| !keys.has_several_refusals(number)) {
            keys.refused_in_queue.push(number);
        }
    }

    /// Tells the application which members a sent message has not reached by a user key.
    fn report_reach(&mut self, unsent: &UnsentMessage, named: Option<KeyEventNumber>) {
        let id = unsent.to.conversation(&self.config.user);
        let conversation = self.conversation_keys().and_then(|keys| keys.all.get(&id));
        if let Some(notice) = conversation.and_then(|it| it.boxes.notice(unsent.number, &unsent.to, named)) {
            self.outputs.event(notice);
        }
    }

    /// Deletes the ciphertext of a message that has left the outbox. Returns the body for the local database.
    pub(crate) fn encrypted_settled(&mut self, unsent: &UnsentMessage, outcome: Outcome) -> Option<Body> {
        let mut ciphertext = self.set_ciphertext(unsent.number, None);
        ciphertext.take_if(|it| matches!(outcome, Outcome::Sent { seq, .. } if seq <= it.after));
        if matches!(outcome, Outcome::Sent { .. }) {
            self.report_reach(unsent, ciphertext.as_ref().and_then(|it| it.body.key_event()));
        }
        if let Some(keys) = self.conversation_keys() {
            ciphertext.take_if(|_| keys.has_several_refusals(unsent.number));
            keys.refused_in_queue.retain(|number| *number != unsent.number);
        }
        self.outbox.keys_ready(&unsent.to);
        let conversation = unsent.to.conversation(&self.config.user);
        let decrypted = Body::new(BodyKind::DECRYPTED_TEXT, unsent.body.bytes().clone())
            .ok()
            .filter(|_| unsent.body.kind().is_text());
        let is_last = self.outbox.is_empty_for(&unsent.to);
        let keys = self.conversation_keys().filter(|_| !matches!(outcome, Outcome::Failed(_)))?;
        let Some(Ciphertext { id, body, .. }) = ciphertext else {
            // The device has dropped the ciphertext after a restore or a refusal, or a copy of the device has sent the message.
            let record = &keys.all.get(&conversation)?.record;
            let Outcome::Sent { seq, .. } = outcome else { return None };
            let is_encrypted = record.encrypted_after.is_some_and(|after| after < seq);
            return decrypted.filter(|_| is_encrypted && !record.allows_plain_text);
        };
        let state = keys.conversation(conversation, &unsent.to);
        if state.own_hashes.len() >= OWN_HASHES_MAX {
            state.own_hashes.pop_front();
        }
        state.own_hashes.push_back((id, body.key_event()?, Transcript::body_hash(body.bytes())));
        state.planning.polls = 0;
        if is_last {
            state.has_written = true;
            keys.due.insert(conversation);
        }
        decrypted
    }
}
