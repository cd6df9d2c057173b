//! Messages that a restore of the server has lost and that this device cannot repeat. They stay until the user sends them again
//! or discards them.

use std::collections::{BTreeMap, BTreeSet};

use iris_client_base::StoredKeys;
use iris_client_keys::Keys;
use iris_e2ee::{Malformed, Reader, Writer};
use iris_types::limits::JOURNAL_MESSAGES_MAX;
use iris_types::request::HistoryPage;
use iris_types::{Body, BodyKind, ConversationId, Durability, ErrorCode, MessageId, Target, Timestamp};

use super::Work;
use super::lost_message::{LossCause, LostMessage};
use super::{Journal, stored};
use crate::outbox::InDoubt;
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::{
    ClientEvent, Content, ContentError, Draft, Failure, MessageName, MessageNumber, Outcome, StoreOperation,
    show,
};

const LOST: &str = "j/lost/";

#[derive(Debug, Default)]
pub(super) struct LostMessages {
    all: BTreeMap<MessageNumber, LostMessage>,
    /// The messages whose bodies the database is looking for.
    sought: Vec<(MessageName, MessageNumber)>,
    /// The messages that disappear, by their ends. Discarded ones stay until then.
    ends: BTreeSet<(Timestamp, MessageNumber)>,
}

impl LostMessage {
    /// Returns a lost message with the default durability.
    #[must_use]
    pub const fn new(
        number: MessageNumber,
        to: Target,
        id: MessageId,
        sent_at: Timestamp,
        body: Option<Body>,
        cause: LossCause,
    ) -> Self {
        Self { number, to, id, sent_at, body, durability: Durability::Quorum, cause, is_deletion: false }
    }

    fn end(&self) -> Option<(Timestamp, MessageNumber)> {
        Some((Draft::end(self.body.as_ref()?, self.sent_at)?, self.number))
    }

    /// Returns the notice for the application, which gets a reply or a file as its text.
    fn notice(&self) -> ClientEvent {
        let mut message = self.clone();
        if let Some(body) = &mut message.body {
            // This comes first, because `show` replaces the body of a deletion by a placeholder.
            message.is_deletion = Draft::is_deletion(body);
            show(body);
        }
        ClientEvent::Lost(message)
    }

    fn store(&self, outputs: &mut TurnOutputs) {
        stored::put(outputs, stored::numbered(LOST, self.number.0), |writer| self.write(writer));
    }

    pub(super) fn write(&self, writer: &mut Writer) {
        stored::write_target(writer.u64(self.number.0), &self.to);
        writer.bytes(&self.id.to_bytes()).u64(self.sent_at.0).name(self.durability.name().as_bytes());
        writer.u8(self.cause as u8).u8(self.body.is_some().into());
        if let Some(body) = &self.body {
            stored::write_body(writer, body);
        }
    }

    pub(super) fn read(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        Ok(Self {
            number: MessageNumber(reader.u64()?),
            to: stored::read_target(reader)?,
            id: stored::read_id(reader)?,
            sent_at: Timestamp(reader.u64()?),
            durability: stored::read_durability(reader)?,
            cause: LossCause::ALL.get(usize::from(reader.u8()?)).copied().unwrap_or(LossCause::Refused),
            body: reader.flag()?.then(|| stored::read_body(reader)).transpose()?,
            is_deletion: false,
        })
    }
}

impl LostMessages {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut lost = Self::default();
        stored::read_all(values, LOST, &mut |reader| {
            let message = LostMessage::read(reader)?;
            lost.ends.extend(message.end());
            lost.all.insert(message.number, message);
            Ok(())
        });
        lost
    }

    pub(super) fn messages(&self) -> impl Iterator<Item = &LostMessage> {
        self.all.values()
    }

    /// Removes a message from the list of those that disappear and returns it, if its lifetime is over.
    pub(super) fn pop_ended(&mut self, now: Timestamp) -> Option<MessageNumber> {
        self.ends.first().filter(|(end, _)| *end <= now)?;
        self.ends.pop_first().map(|(_, number)| number)
    }
}

impl Journal {
    /// Returns the events of the losses that still apply, the oldest of each kind first.
    pub(crate) fn losses(&self, keys: Option<&Keys>) -> Vec<ClientEvent> {
        let messages = self.lost.all.values().map(LostMessage::notice);
        let members =
            self.departures.all().filter(|it| it.is_brought_back).map(|it| ClientEvent::BroughtBack {
                group: it.group,
                user: it.user.clone(),
                at: it.place.sent_at,
                is_encrypted: keys.is_some_and(|keys| keys.is_encrypted(it.group)),
            });
        messages.chain(members).collect()
    }

    /// Returns the oldest loss of each conversation. A search for it also passes the repetitions of the later ones.
    pub(crate) fn oldest_losses(&self) -> Vec<InDoubt> {
        let mut seen = BTreeSet::new();
        let mut oldest = Vec::new();
        for LostMessage { number, to, id, body, .. } in self.lost.all.values() {
            if let Some(body) = body
                && seen.insert(to.clone())
            {
                oldest.push(InDoubt { number: *number, id: *id, with: to.clone(), body: body.clone() });
            }
        }
        oldest
    }

    pub(crate) fn lost_message(&self, number: MessageNumber) -> Option<&LostMessage> {
        self.lost.all.get(&number)
    }
}

impl Work<'_> {
    /// Forgets a lost message. Returns `false` if none has this number.
    pub(crate) fn discard_lost(&mut self, lost: MessageNumber) -> bool {
        let Some(message) = self.journal.lost.all.remove(&lost) else { return false }; // It is gone already.
        stored::delete(self.outputs, stored::numbered(LOST, lost.0));
        self.outputs.then(AfterStored::Event(ClientEvent::LossEnded { with: message.to }));
        true
    }

    /// Forgets a lost message that the server has committed again. A copy of this device can have repeated it.
    pub(super) fn own_message_back(
        &mut self,
        conversation: ConversationId,
        id: MessageId,
        sent_at: Timestamp,
    ) {
        let is_back = |lost: &&LostMessage| {
            lost.id == id && lost.sent_at < sent_at && lost.to.conversation(self.me) == conversation
        };
        let number = self.journal.lost.messages().find(is_back).map(|lost| lost.number);
        if let Some(number) = number {
            self.discard_lost(number);
        }
    }

    /// Forgets the lost messages that a page of the history has.
    pub(crate) fn end_losses_in(&mut self, page: &HistoryPage) {
        let me = self.me;
        for entry in page.entries.iter().filter(|entry| entry.from == *me) {
            self.own_message_back(page.conversation, entry.id, entry.sent_at);
        }
    }

    /// Takes a repeated message out of the outbox because it has failed for good.
    pub(crate) fn repeat_refused(&mut self, number: MessageNumber, failure: Failure) {
        let cause = match failure {
            Failure::Refused(refusal) => match refusal.code {
                // A client that encrypts has then found its id in the history, with a ciphertext that it cannot compare.
                ErrorCode::IdConflict if self.keys.is_some() => {
                    self.end_repeat(number);
                    self.journal.messages.remove(number, self.outputs);
                    return;
                }
                ErrorCode::IdTooOld | ErrorCode::Expired => LossCause::TooOld,
                _ => LossCause::Refused,
            },
            Failure::Content(ContentError::UploadGone) => LossCause::UploadGone,
            Failure::Content(ContentError::BeforeNewKeys) => LossCause::ReadersChanged,
            Failure::Content(_) => LossCause::Refused,
        };
        self.give_up_repeat(number, cause);
    }

    /// Reports a message of the journal as lost, and takes it out of the outbox if it is being repeated.
    pub(crate) fn give_up_repeat(&mut self, number: MessageNumber, cause: LossCause) {
        self.end_repeat(number);
        let Some(entry) = self.journal.messages.remove(number, self.outputs) else { return }; // The journal has overflowed.
        let mut lost = LostMessage::new(number, entry.to, entry.place.id, entry.place.sent_at, None, cause);
        if let Some(content) = entry.content {
            lost.body = Some(content.body);
            lost.durability = content.durability;
        } else {
            let name = MessageName { conversation: entry.conversation, id: lost.id, from: self.me.clone() };
            self.outputs.store(StoreOperation::FindKept(name.clone()));
            self.journal.lost.sought.push((name, number));
            lost.cause = LossCause::TooOld;
        }
        if cause == LossCause::Refused || !self.send_deletion_anew(&lost) {
            self.keep_lost(lost);
        }
    }

    /// Stores a lost message, and has it reported.
    pub(super) fn keep_lost(&mut self, lost: LostMessage) {
        let number = lost.number;
        if self.journal.lost.all.len() >= JOURNAL_MESSAGES_MAX
            && let Some((&oldest, _)) = self.journal.lost.all.first_key_value()
        {
            self.discard_lost(oldest);
        }
        lost.store(self.outputs);
        self.journal.lost.ends.extend(lost.end());
        self.journal.lost.all.insert(number, lost);
        self.outputs.then(AfterStored::Lost(number));
    }

    /// Gives a lost message the body that the database has kept of it.
    pub(crate) fn lost_body_found(&mut self, name: &MessageName, body: &Body) {
        let lost = &mut self.journal.lost;
        let number = lost.sought.iter().find(|(sought, _)| sought == name).map(|(_, number)| number);
        let Some(message) = number.and_then(|number| lost.all.get_mut(number)) else {
            return; // The database has looked for another message.
        };
        let kind = if body.kind().is_text() { BodyKind::TEXT } else { body.kind() };
        message.body = match Content::of(body).filter(|_| kind.is_content()) {
            Some(content) => Draft::replacing(body, content).to_body().ok(),
            None => Body::new(kind, body.bytes().clone()).ok(),
        };
        message.store(self.outputs);
        lost.ends.extend(message.end());
        let message = message.clone();
        if self.send_deletion_anew(&message) {
            self.discard_lost(message.number);
        }
    }

    /// Sends a lost deletion as a new message, because it tells new readers nothing and must not wait for the user. Returns
    /// `false` for other messages, and if the outbox is full.
    fn send_deletion_anew(&mut self, lost: &LostMessage) -> bool {
        let Some(body) = lost.body.clone().filter(Draft::is_deletion) else { return false }; // It is no deletion.
        self.send_follow_up(lost.to.clone(), body, Some(lost.clone()))
    }

    /// Tells the application of a lost message, once that is stored.
    pub(crate) fn report_lost(&mut self, number: MessageNumber) {
        self.journal.lost.sought.retain(|(_, sought)| *sought != number);
        if let Some(message) = self.journal.lost.all.get(&number) {
            self.outputs.event(message.notice());
        }
    }

    pub(super) fn end_repeat(&mut self, number: MessageNumber) {
        let outcome = Outcome::Failed(ErrorCode::NotAccepted.into());
        match self.outbox.settle(number, outcome, self.outputs) {
            Some(unsent) => {
                self.outbox.finish_encryption(
                    &unsent,
                    outcome,
                    self.keys.as_deref_mut(),
                    self.me,
                    self.outputs,
                );
                self.repeat_ended(&unsent.to);
            }
            None => self.drop_ciphertext(number),
        }
    }
}
