//! Completes the drafts of the outbox, and derives the attributes of a message from its content.

use std::task::Poll;

use iris_types::limits::{EDITS_MAX, REMOVES_MAX};
use iris_types::{
    Attributes, Body, BodyKind, ConversationId, ErrorCode, Pin, PinChange, Refusal, RemovedMessage, Seq,
    Target, Timer, UserId,
};

use crate::{
    ClientCore, Content, ContentError, Draft, Failure, MessageName, MessageNumber, Now, Reference,
    UnsentMessage, mentions,
};

/// Reason why a draft is not complete.
enum Incomplete {
    /// An earlier message of the conversation has to be settled first.
    Earlier,
    /// The timeline is looking for the target, or the keys for the floors.
    Target,
    Failed(Failure),
}

impl From<ContentError> for Incomplete {
    fn from(error: ContentError) -> Self {
        Self::Failed(error.into())
    }
}

impl ClientCore {
    /// Returns the lifetime in seconds of new messages in a conversation, `None` if they stay.
    #[must_use]
    pub fn timer(&self, conversation: ConversationId) -> Option<u32> {
        self.encryption.as_ref()?.timers.lifetime(conversation)
    }

    /// Returns the body of a new message with the lifetime of its conversation's timer. A client that does not encrypt has no
    /// timers, and no marks.
    ///
    /// # Errors
    /// [`ContentError::TooLong`] if the message leaves no room for the lifetime. Without it, only the server would end it.
    pub(super) fn with_lifetime(&self, to: &Target, body: &Body) -> Result<Body, ContentError> {
        if self.encryption.is_none() {
            return Ok(without_mark(body).unwrap_or_else(|| body.clone()));
        }
        let lifetime =
            self.outbox.unsent_timer(to).unwrap_or_else(|| self.timer(to.conversation(&self.config.user)));
        match lifetime.and_then(|_| Content::of(body)) {
            Some(Content::Message { text, reply_to, file, .. }) => {
                Draft::replacing(body, Content::Message { text, reply_to, file, lifetime }).to_body()
            }
            _ => Ok(body.clone()),
        }
    }

    /// Queues the drafts that wait for the timeline, so that they ask it again.
    pub(super) fn queue_waiting_drafts(&mut self) {
        if let Some(encryption) = &mut self.encryption {
            for number in std::mem::take(&mut encryption.waiting_drafts) {
                self.outbox.queue_again(number);
            }
        }
    }

    /// Completes a message that was taken from the queue, if it is a draft. Returns `false` if it waits or has failed.
    pub(super) fn complete_draft(&mut self, number: MessageNumber, now: Now) -> bool {
        let Some(turn) =
            self.outbox.turn_of(number).filter(|turn| turn.unsent.body.kind() == BodyKind::DRAFT)
        else {
            return true; // The message is no draft, or its lane is closed.
        };
        let to = turn.unsent.to.clone();
        let is_first = turn.before.is_none();
        let may_have_new_identity = self.encryption.as_ref().is_some_and(|it| {
            !it.trusts_complete_drafts
                && it.keys.has_started_over(&self.config.user)
                && it.keys.ciphertext(turn.unsent).is_none()
        });
        let result = match Draft::of(&turn.unsent.body) {
            None => Err(Incomplete::Failed(ErrorCode::InvalidBody.into())),
            Some(draft) if !self.has_attributes => for_old_server(draft),
            // A change can have waited in the outbox since a former identity of this user has made it.
            Some(Draft { attributes: Some(_), content, .. }) if may_have_new_identity => {
                match self.check_floor_again(&content, number, &to, now) {
                    Ok(()) => return true,
                    Err(incomplete) => Err(incomplete),
                }
            }
            Some(Draft { attributes: Some(_), .. }) => return true,
            // A change waits until it is first in its lane, so that the timeline has all earlier ones.
            Some(draft) if draft.content.is_change() && !is_first => Err(Incomplete::Earlier),
            Some(draft) => self.completed(draft, number, &to, now),
        };
        match result {
            Ok(body) => {
                self.outbox.replace_body(number, body, &mut self.outputs);
                return true;
            }
            Err(Incomplete::Failed(failure)) => self.fail(number, failure),
            Err(Incomplete::Earlier) => self.outbox.wait_for_keys(&to),
            Err(Incomplete::Target) => {
                if let Some(encryption) = &mut self.encryption {
                    encryption.waiting_drafts.push(number);
                }
            }
        }
        false
    }

    /// Returns the reason to report for the final refusal of a message. A complete message with a file is invalid only if
    /// the server no longer has its upload.
    pub(super) fn reason_of(&self, number: MessageNumber, failure: Failure) -> Failure {
        let has_file = || {
            let unsent = self.outbox.messages().find(|unsent| unsent.number == number);
            unsent.is_some_and(|unsent| attributes_of(&unsent.body).file.is_some())
        };
        match failure {
            Failure::Refused(Refusal { code: ErrorCode::InvalidBody, .. }) if has_file() => {
                ContentError::UploadGone.into()
            }
            failure => failure,
        }
    }

    /// Returns the complete draft for the message `number`.
    fn completed(
        &mut self,
        mut draft: Draft,
        number: MessageNumber,
        to: &Target,
        now: Now,
    ) -> Result<Body, Incomplete> {
        let mut attributes = Attributes::new();
        match &mut draft.content {
            Content::Message { reply_to, file, .. } => {
                // A reply to a message that has failed is sent as an ordinary one.
                if let Some(reference) = reply_to.take() {
                    *reply_to = self
                        .resolve(&reference, number, to)?
                        .map(|name| Reference::Sent { from: name.from, id: name.id });
                }
                attributes.file = file.as_ref().map(|file| file.id);
            }
            Content::Timer { version, lifetime } => {
                let conversation = to.conversation(&self.config.user);
                let known = self.encryption.as_ref().map_or(0, |it| it.timers.version(conversation));
                *version = self.version_after(known, now);
                attributes.timer = lifetime.map_or(Some(Timer::OFF), Timer::from_seconds);
            }
            relation => attributes = self.complete_relation(relation, number, to, now)?,
        }
        Ok(Draft { attributes: Some(attributes), ..draft }.to_body()?)
    }

    /// Gives an edit, a reaction, a pin or a deletion its final target and its version. Returns its attributes.
    fn complete_relation(
        &mut self,
        content: &mut Content,
        number: MessageNumber,
        to: &Target,
        now: Now,
    ) -> Result<Attributes, Incomplete> {
        let target = content.target().ok_or(ContentError::Empty)?;
        let name = self.resolve(target, number, to)?.ok_or(ContentError::UnknownMessage)?;
        let Poll::Ready(facts) = self.target_facts(to, &name) else { return Err(Incomplete::Target) };
        let facts = facts.ok_or(ContentError::UnknownMessage)?;
        let resolved = Reference::Sent { from: name.from.clone(), id: name.id };
        if let Content::Deletion { target } = content {
            target.clone_from(&resolved);
        }
        self.check_floor(content, facts.seq, to, now)?;
        let mut attributes = Attributes::new();
        attributes.quiet = true;
        attributes.expires_at = facts.expires_at;
        match content {
            Content::Deletion { .. } => {
                let removed = [(facts.seq, name.id)].into_iter().chain(facts.edits.iter().copied());
                attributes.removes =
                    removed.take(REMOVES_MAX).map(|(seq, id)| RemovedMessage::new(seq, id)).collect();
                // It has to last, because it explains the stubs.
                attributes.expires_at = None;
            }
            Content::Pin { .. } if !self.has_format_3 => return Err(ContentError::OldServer.into()),
            Content::Pin { target, is_on } if !facts.is_deleted => {
                *target = resolved;
                attributes.pin = Some(PinChange::new(Pin::new(facts.seq, name.id), *is_on));
            }
            _ if facts.is_deleted || facts.is_notice => return Err(ContentError::UnknownMessage.into()),
            Content::Edit { .. } if name.from != self.config.user => {
                return Err(Incomplete::Failed(ErrorCode::NotAllowed.into()));
            }
            Content::Edit { .. } if facts.is_poll => return Err(ContentError::PollNotEditable.into()),
            Content::Edit { text, .. } if text.is_empty() && !facts.has_file => {
                return Err(ContentError::Empty.into());
            }
            // A thief must not have the last word by using up the edits.
            Content::Edit { .. } if facts.edits.len() >= EDITS_MAX && !facts.has_doubtful_edit => {
                return Err(ContentError::TooManyEdits.into());
            }
            Content::Edit { target, version, .. } => {
                *target = resolved;
                *version = self.version_after(facts.edit_version, now);
            }
            Content::Reaction { target, version, .. } => {
                *target = resolved;
                *version = self.version_after(facts.own_reaction_version, now);
            }
            _ => return Err(ContentError::Empty.into()),
        }
        Ok(attributes)
    }

    /// Returns the local body of a committed draft, as its readers have it. `None` for all other messages.
    pub(super) fn sent_content(&self, unsent: &UnsentMessage) -> Option<Body> {
        let draft = Draft::of(&unsent.body)?;
        let keys = self.encryption.as_ref().filter(|_| draft.content.target().is_some()).map(|it| &it.keys);
        let limit =
            keys.map_or(Seq::ZERO, |keys| keys.limit_of_sent(unsent, &draft.content, &self.config.user));
        draft.to_sent_body(limit)
    }

    /// Fails if the others would ignore a change, because its target `seq` lies below this user's floor.
    fn check_floor(&mut self, change: &Content, seq: Seq, to: &Target, now: Now) -> Result<(), Incomplete> {
        match self.keys_at(now).map(|(keys, mut turn)| keys.is_barred(to, change, seq, &mut turn)) {
            Some(Poll::Pending) => Err(Incomplete::Target),
            Some(Poll::Ready(true)) => Err(ContentError::BeforeNewKeys.into()),
            _ => Ok(()),
        }
    }

    /// Does the same for a complete draft. A repeated message has its readers compared instead.
    fn check_floor_again(
        &mut self,
        content: &Content,
        number: MessageNumber,
        to: &Target,
        now: Now,
    ) -> Result<(), Incomplete> {
        let Some(target) = content.target().filter(|_| !self.outbox.is_repeat(number)) else {
            return Ok(()); // It is no change, or is repeated.
        };
        let Some(name) = self.resolve(target, number, to)? else { return Ok(()) }; // Readers apply the floor in any case.
        match self.target_facts(to, &name) {
            Poll::Pending => Err(Incomplete::Target),
            Poll::Ready(facts) => facts.map_or(Ok(()), |facts| self.check_floor(content, facts.seq, to, now)),
        }
    }

    /// Returns the message that a reference in the message `draft` names, `None` if that was never committed.
    #[deny(clippy::wildcard_enum_match_arm, reason = "a new kind of reference needs an arm")]
    fn resolve(
        &self,
        reference: &Reference,
        draft: MessageNumber,
        to: &Target,
    ) -> Result<Option<MessageName>, Incomplete> {
        let conversation = to.conversation(&self.config.user);
        Ok(match reference {
            Reference::Sent { from, id } => Some(MessageName { conversation, id: *id, from: from.clone() }),
            Reference::Unsent(number) if self.outbox.has_before(*number, draft, to) => {
                return Err(Incomplete::Earlier);
            }
            Reference::Unsent(number) => {
                let id = self.journal.id_of(*number, conversation);
                id.map(|id| MessageName { conversation, id, from: self.config.user.clone() })
            }
            _ => None,
        })
    }

    /// Returns a version above `known`. It is the time if possible, so that the later of two devices wins.
    fn version_after(&self, known: u64, now: Now) -> u64 {
        self.clock.read(now).0.max(known.saturating_add(1))
    }
}

/// Returns the body for a server that knows no attributes. It would skip them silently, so only a text can go there.
fn for_old_server(draft: Draft) -> Result<Body, Incomplete> {
    match draft.content {
        Content::Message { text, reply_to: None, file: None, .. } if draft.poll.is_none() => {
            Ok(Draft::message(&text, None, None)?)
        }
        _ => Err(ContentError::OldServer.into()),
    }
}

/// Returns a forwarded text as a plain one, which has no room for the mark. Returns `None` for all other bodies.
pub(super) fn without_mark(body: &Body) -> Option<Body> {
    match Draft::of(body).filter(|draft| draft.is_forwarded)?.content {
        Content::Message { text, reply_to: None, file: None, lifetime: None } => {
            Draft::message(&text, None, None).ok()
        }
        _ => None,
    }
}

/// Returns the body that goes to the server for the body `unsent` of the outbox. `has_attributes` is `true` if the server knows
/// attributes.
pub(super) fn wire_body(unsent: Body, ciphertext: Option<Body>, has_attributes: bool) -> Body {
    let is_ordinary =
        unsent.kind() != BodyKind::DRAFT && !unsent.has_attributes() && !unsent.bytes().contains(&b'@');
    if is_ordinary {
        return ciphertext.unwrap_or(unsent);
    }
    let attributes = if has_attributes { attributes_of(&unsent) } else { Attributes::new() };
    ciphertext.unwrap_or(unsent).with_attributes(attributes)
}

fn attributes_of(unsent: &Body) -> Attributes {
    let (mut attributes, mentioned): (Attributes, Vec<UserId>) = match Draft::of(unsent) {
        Some(Draft { content: Content::Message { text, .. }, attributes, .. }) => {
            (attributes.unwrap_or_default(), mentions(&text))
        }
        Some(draft) => (draft.attributes.unwrap_or_default(), Vec::new()),
        None => {
            // An application may pass on a body that it has received. The attributes belong to that message.
            let known = unsent.attributes();
            let is_received = unsent.kind().is_local() || known.current_timer.is_some() || known.mentions_all;
            let given = if is_received { Attributes::new() } else { known.clone() };
            (given, unsent.as_text().map(mentions).unwrap_or_default())
        }
    };
    if attributes.mentions.is_empty() {
        attributes.mentions = mentioned;
    }
    attributes
}
