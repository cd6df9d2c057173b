//! Takes deleted and expired messages out of the journal, so that no restore of the server brings them back.

use iris_client_base::Deletion;
use iris_types::{Body, ConversationId, MessageId, Seq, Timestamp};

use super::Work;
use crate::{MessageName, MessageNumber};

impl Work<'_> {
    /// Forgets the messages of this device that a deletion covers. Records the name of a message that its author has deleted.
    /// Only the timeline can check the deletion by another user, or one with a limit.
    pub(crate) fn forget_in_journal(&mut self, conversation: ConversationId, deletion: &Deletion<'_>) {
        let author = deletion.author;
        if deletion.by == author && deletion.limit == Seq::ZERO {
            let name = MessageName { conversation, id: deletion.id, from: author.clone() };
            self.journal.deleted.add(name, self.outputs);
        }
        if *author == *self.me {
            self.forget_own(conversation, &|seq, id, body| deletion.covers(author, seq, id, body));
        }
    }

    /// Forgets a message that the timeline has erased. That also knows the edits which no deletion names, and the ends that
    /// the server has set.
    pub(crate) fn forget_erased(&mut self, name: &MessageName) {
        if name.from == *self.me {
            self.forget_own(name.conversation, &|_, id, _| id == name.id);
        }
    }

    /// Ends a repetition whose message was forgotten while it waited in the outbox. Returns `true` then.
    pub(crate) fn end_forgotten_repeat(&mut self, number: MessageNumber) -> bool {
        let is_forgotten = self.outbox.is_repeat(number) && self.journal.messages.get(number).is_none();
        if is_forgotten {
            self.end_repeat(number);
        }
        is_forgotten
    }

    /// Forgets the messages whose lifetime is over.
    pub(crate) fn forget_ended(&mut self, now: Timestamp) {
        while let Some(number) = self.journal.messages.pop_ended(now) {
            self.journal.messages.remove(number, self.outputs);
        }
        while let Some(number) = self.journal.lost.pop_ended(now) {
            self.discard_lost(number);
        }
    }

    fn forget_own(
        &mut self,
        conversation: ConversationId,
        is_covered: &dyn Fn(Seq, MessageId, Option<&Body>) -> bool,
    ) {
        let covered = self.journal.messages.all().filter(|(_, entry)| {
            let body = entry.content.as_ref().map(|content| &content.body);
            entry.conversation == conversation && is_covered(entry.place.seq, entry.place.id, body)
        });
        let covered = Vec::from_iter(covered.map(|(number, _)| *number));
        let lost = self.journal.lost.messages().filter(|lost| {
            is_covered(Seq::ZERO, lost.id, lost.body.as_ref())
                && lost.to.conversation(self.me) == conversation
        });
        let lost = Vec::from_iter(lost.map(|lost| lost.number));
        for number in covered {
            self.journal.messages.remove(number, self.outputs);
        }
        for number in lost {
            self.discard_lost(number);
        }
    }
}
