//! Encrypts the messages of the outbox when they can be sent.
//!
//! A ciphertext is stored with the sender key before it is transmitted, and every retry sends it again. It is replaced only
//! if the server has refused exactly these bytes with `keys_changed`, if the server has lost key events or was restored, or if the message has got a
//! new id.

use iris_client_base::{Draft, MessageNumber, Outcome, StoreOperation, UnsentMessage};
use iris_e2ee::{Content, ContentKind, EncryptError, Outgoing, Transcript};
use iris_types::limits::OWN_HASHES_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::{
    Body, BodyKind, ErrorCode, KeyEventNumber, MessageId, Refusal, Seq, Signer, Target, Timestamp, UserId,
};

use super::announce::Listing;
use super::ciphertext::{CIPHERTEXTS, Ciphertext, OUTDATED, Origin};
use super::fields::{encode, put};
use super::halt::{Halt, Step};
use super::state::{Conversation, Work};
use crate::{EncryptionEvent, Keys, KeysEvent, Outputs, Turn, WaitReason};

/// The next thing to do with a message that is to be sent.
#[derive(Debug)]
pub enum Outbound {
    /// Send it as it is: the user has chosen plain text in its conversation.
    Plain,
    /// Send this ciphertext.
    Encrypted(Body),
    /// Send this statement, because the message is a deletion that may not be written.
    TakeBack(iris_types::TakeBack),
    /// Pass it to [`Keys::encrypt`].
    Encrypt,
    /// Bring it again when its conversation is [`crate::Readiness::Ready`], or when the message before it is settled.
    Wait,
}

/// The next thing to do with a message whose encryption the server has refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remedy {
    EncryptAgain,
    /// Look for its id in the history, which may have the same content in another ciphertext.
    LookUp,
}

/// Returns the content that a body of the outbox stands for, `None` if no application may send its kind.
fn content_of(body: &Body) -> Option<Content> {
    match body.kind() {
        BodyKind::DRAFT => Content::new(ContentKind::CBOR, &Draft::of(body)?.to_plaintext()).ok(),
        kind if kind.is_text() => Content::new(ContentKind::TEXT, body.bytes()).ok(),
        kind if kind.is_local() || matches!(kind, BodyKind::CHANGE | BodyKind::ENCRYPTED) => None,
        kind => Content::new(ContentKind(kind.0), body.bytes()).ok(),
    }
}

/// Returns `true` if a body of the outbox is sent as a quiet message.
fn is_quiet(body: &Body) -> bool {
    body.attributes().quiet || Draft::of(body).and_then(|draft| draft.attributes).is_some_and(|it| it.quiet)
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
                let body = Body::new(BodyKind::ENCRYPTED, bytes.into()).map_err(|_| invalid())?;
                if self.unannounced_user(w.me).is_some() {
                    self.planning.ready = None;
                }
                return Ok(body);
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

impl Keys {
    /// Decides what happens to a message now. `before` is the message before it in its conversation, unless that is committed.
    pub fn prepare(
        &mut self,
        unsent: &UnsentMessage,
        before: Option<&UnsentMessage>,
        turn: &Turn<'_>,
    ) -> Outbound {
        let keys = &mut self.conversations;
        let to = &unsent.to;
        let id = to.conversation(turn.me);
        let version = keys.version;
        if let Some(statement) = keys.ciphertext(unsent).and_then(super::take_back::statement_in) {
            return Outbound::TakeBack(statement);
        }
        if keys.conversation(id, to).opening.is_asking {
            self.want_keys(to, turn.me);
            return Outbound::Wait;
        }
        // Such a server would take a ciphertext without comparing it with the key log.
        // And a device without a valid key does not sync, so it cannot know if a restore has outdated its ciphertext.
        let is_unchecked =
            self.requests.is_server_old || self.users.own().is_none() && keys.ciphertext(unsent).is_some();
        if is_unchecked && !keys.conversation(id, to).writes_plain_text() {
            self.want_keys(to, turn.me);
            return Outbound::Wait;
        }
        if self.users.own().is_some() && keys.conversation(id, to).check_key_log() {
            keys.due.insert(id);
            return Outbound::Wait;
        }
        if let Some(body) = keys.ciphertext(unsent) {
            return Outbound::Encrypted(body.clone());
        }
        // The key events that two ciphertexts name: that of the message before this one, and that for this one's former id.
        let named_before = before.map(|before| keys.ciphertext(before).and_then(Body::key_event));
        let named_by_former = keys.ciphertexts.get(&unsent.number).and_then(|it| it.body.key_event());
        let conversation = keys.conversation(id, to);
        if conversation.writes_plain_text()
            || is_planted(Bug::PlainTextSent) && conversation.admissions.is_none()
        {
            return Outbound::Plain;
        }
        // The message has got a new id, and would overtake the generations of those behind it. A re-key has them refused.
        if named_by_former == Some(conversation.last()) {
            conversation.change().must_re_key = true;
            conversation.planning.ready = None;
        }
        let is_ready = conversation.planning.ready == Some(version)
            && turn.clock.read(turn.now) < conversation.planning.boxes_fit_until
            && self.users.own().is_some();
        if !is_ready {
            self.want_keys(to, turn.me);
            return Outbound::Wait;
        }
        // Readers delete the keys of skipped generations. So a message waits while the one before it may be encrypted again.
        if named_before.is_none_or(|named| named == Some(conversation.last())) {
            Outbound::Encrypt
        } else {
            Outbound::Wait
        }
    }

    /// Encrypts a message under `id`, and stores the ciphertext. Returns `false` if the message has to wait for a key event
    /// after all.
    ///
    /// # Errors
    /// The message can never be encrypted.
    pub fn encrypt(
        &mut self,
        unsent: &UnsentMessage,
        id: MessageId,
        turn: &mut Turn<'_>,
    ) -> Result<bool, Refusal> {
        let gap_at = self.conversations.gap_at;
        let encrypted = self.with_conversation(&unsent.to, turn, |conversation, w| {
            let after = conversation.record.followed_after;
            conversation.encrypt(w, id, &unsent.body, gap_at).map(|body| Ciphertext::new(id, body, after))
        });
        match encrypted {
            Ok(ciphertext) => {
                self.set_ciphertext(unsent.number, Some(ciphertext), turn.outputs);
                Ok(true)
            }
            Err(Halt::Refused(refusal)) => Err(refusal),
            Err(_) => {
                self.want_keys(&unsent.to, turn.me);
                Ok(false)
            }
        }
    }

    /// Returns the stored ciphertext of a message, `None` if there is none for its present id.
    #[must_use]
    pub fn ciphertext(&self, unsent: &UnsentMessage) -> Option<&Body> {
        self.conversations.ciphertext(unsent)
    }

    /// Returns a body that this device has sent, with this device as its signer.
    #[must_use]
    pub fn with_own_signer(&self, body: Body) -> Body {
        match self.users.device_key() {
            Some(key) => body.with_signer(Signer::Known(key.member().key.prefix())),
            None => body,
        }
    }

    /// Deletes the ciphertext of a message, if there is one, so that the message is encrypted again.
    pub fn outdate_ciphertext(&mut self, number: MessageNumber, outputs: &mut Outputs) {
        if self.set_ciphertext(number, None, outputs).is_some() && self.conversations.outdated.insert(number)
        {
            let bytes = Some(encode(|_| {}));
            outputs.store(StoreOperation::PutKeys { name: format!("{OUTDATED}{}", number.0), bytes });
        }
    }

    /// Deletes all that is stored about the ciphertexts of a message that is not sent any more.
    pub fn drop_ciphertext(&mut self, number: MessageNumber, outputs: &mut Outputs) {
        self.set_ciphertext(number, None, outputs);
        if self.conversations.outdated.remove(&number) {
            outputs.store(StoreOperation::PutKeys { name: format!("{OUTDATED}{}", number.0), bytes: None });
        }
    }

    /// Has all waiting messages encrypted again after a restore of the server. The inbox still settles those that the server has.
    pub(super) fn outdate_ciphertexts(
        &mut self,
        is_in_flight: &dyn Fn(MessageNumber) -> bool,
        outputs: &mut Outputs,
    ) {
        for number in Vec::from_iter(self.conversations.ciphertexts.keys().copied()) {
            if !is_in_flight(number) {
                self.outdate_ciphertext(number, outputs);
            }
        }
    }

    /// Tells the application why a message waits, unless it has been told the same.
    pub fn report_wait(
        &mut self,
        number: MessageNumber,
        to: &Target,
        reason: &WaitReason,
        outputs: &mut Outputs,
    ) {
        if self.conversations.reported.insert(number, reason.clone()).as_ref() != Some(reason) {
            let event = EncryptionEvent::SendWaits { number, to: to.clone(), reason: reason.clone() };
            outputs.event_once_stored(KeysEvent::Encryption(event));
        }
    }

    /// Processes the refusals of a message that concern its encryption. Returns `None` for all others.
    pub fn refused(
        &mut self,
        unsent: &UnsentMessage,
        code: ErrorCode,
        turn: &mut Turn<'_>,
    ) -> Option<Remedy> {
        let UnsentMessage { number, to, .. } = unsent;
        match (code, self.ciphertext(unsent).and_then(Body::key_event)) {
            (ErrorCode::KeysChanged, Some(named)) => {
                self.outdate_ciphertext(*number, turn.outputs);
                self.with_conversation(to, turn, |conversation, _| conversation.keys_changed(named));
                self.want_keys(to, turn.me);
                Some(Remedy::EncryptAgain)
            }
            (ErrorCode::EncryptionRequired, None) => {
                self.with_conversation(to, turn, |conversation, _| {
                    conversation.change().allows_plain_text = false;
                    conversation.old_clients.are_left_out = true;
                });
                Some(Remedy::EncryptAgain)
            }
            // The application or a copy of this device has used the id before, with other bytes. The server cannot see if the
            // content is the same.
            (ErrorCode::IdConflict, Some(_)) => {
                let refused = self.conversations.ciphertexts.get(number).cloned();
                self.set_ciphertext(*number, refused.map(Ciphertext::in_conflict), turn.outputs);
                Some(Remedy::LookUp)
            }
            _ => None,
        }
    }

    /// Records that a queued message was refused. A second refusal may be that of a copy of the first ciphertext, while the second
    /// ciphertext is committed. The device then does not know which bytes belong in its transcript.
    pub fn note_queued_refusal(&mut self, number: MessageNumber) {
        if !self.conversations.has_several_refusals(number) {
            self.conversations.refused_in_queue.push(number);
        }
    }

    /// Returns the notice for a message that the server has committed at `seq`, unless all members have a box for a user key.
    /// It needs the ciphertext, which [`Self::settled`] deletes.
    #[must_use]
    pub fn reach(&self, unsent: &UnsentMessage, seq: Seq, me: &UserId) -> Option<KeysEvent> {
        let ciphertext = self.conversations.ciphertexts.get(&unsent.number);
        // The original has had the notice for its own bytes, and a copy knows an earlier reach only.
        let has_encrypted = ciphertext.is_some() || self.conversations.outdated.contains(&unsent.number);
        if !has_encrypted || ciphertext.is_some_and(|it| it.origin == Origin::Copied) {
            return None;
        }
        let state = self.conversations.all.get(&unsent.to.conversation(me))?;
        let named = ciphertext.filter(|it| seq > it.after).and_then(|it| it.body.key_event());
        // The server refuses bytes whose key epoch has ended, so the committed ones are then those of a copy.
        let has_ended = |own: &_| state.record.epoch > *own && state.record.followed_after < seq;
        let named_by_own = ciphertext.and_then(|it| it.body.key_event()).filter(|own| !has_ended(own));
        state.boxes.notice(unsent.number, &unsent.to, named.or(named_by_own))
    }

    /// Deletes the ciphertext of a message that has its final result. `is_last` is `true` if no other message waits in its
    /// conversation. Returns the body for the local database.
    pub fn settled(
        &mut self,
        unsent: &UnsentMessage,
        outcome: Outcome,
        is_last: bool,
        me: &UserId,
        outputs: &mut Outputs,
    ) -> Option<Body> {
        let mut ciphertext = self.set_ciphertext(unsent.number, None, outputs);
        self.drop_ciphertext(unsent.number, outputs);
        ciphertext.take_if(|it| matches!(outcome, Outcome::Sent { seq, .. } if seq <= it.after));
        let keys = &mut self.conversations;
        let conversation = unsent.to.conversation(me);
        ciphertext.take_if(|_| keys.has_several_refusals(unsent.number));
        keys.refused_in_queue.retain(|number| *number != unsent.number);
        if let Some(state) = keys.all.get_mut(&conversation)
            && state.listing == Listing::Unknown
            && matches!(outcome, Outcome::Sent { .. })
            && !is_quiet(&unsent.body)
        {
            state.listing_shown();
            keys.touched.insert(conversation);
            keys.due.insert(conversation);
        }
        if matches!(outcome, Outcome::Failed(_)) {
            return None;
        }
        let decrypted = Body::new(BodyKind::DECRYPTED_TEXT, unsent.body.bytes().clone())
            .ok()
            .filter(|_| unsent.body.kind().is_text());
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

    /// Has a conversation bring its MLS group up to date for a message.
    fn want_keys(&mut self, to: &Target, me: &UserId) {
        let id = to.conversation(me);
        let conversation = self.conversations.conversation(id, to);
        conversation.has_sends = true;
        conversation.is_refused = false;
        self.conversations.due.insert(id);
    }

    /// Stores or deletes the ciphertext of a message, and returns the former one.
    pub(super) fn set_ciphertext(
        &mut self,
        number: MessageNumber,
        value: Option<Ciphertext>,
        outputs: &mut Outputs,
    ) -> Option<Ciphertext> {
        let keys = &mut self.conversations;
        keys.reported.remove(&number);
        let bytes = value.as_ref().map(|value| encode(|writer| _ = put(writer, value)));
        let former = match value {
            Some(value) => keys.ciphertexts.insert(number, value),
            None => Some(keys.ciphertexts.remove(&number)?),
        };
        outputs.store(StoreOperation::PutKeys { name: format!("{CIPHERTEXTS}{}", number.0), bytes });
        former
    }
}
