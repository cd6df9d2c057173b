//! Takes deleted and expired messages out of the journal, so that no restore of the server brings them back.

use iris_types::{ConversationId, Seq, Timestamp};

use crate::ClientCore;
use crate::content::Deletion;

impl ClientCore {
    /// Forgets the messages of this device that a deletion covers.
    pub(crate) fn forget_in_journal(&mut self, conversation: ConversationId, deletion: &Deletion<'_>) {
        let user = &self.config.user;
        if deletion.author != user {
            return;
        }
        let covered = self.journal.messages.all().filter(|(_, entry)| {
            let body = entry.content.as_ref().map(|content| &content.body);
            entry.conversation == conversation && deletion.covers(user, entry.place.seq, entry.place.id, body)
        });
        let covered = Vec::from_iter(covered.map(|(number, _)| *number));
        let lost = self.journal.lost.messages().filter(|lost| {
            lost.to.conversation(user) == conversation
                && deletion.covers(user, Seq::ZERO, lost.id, lost.body.as_ref())
        });
        let lost = Vec::from_iter(lost.map(|lost| lost.number));
        for number in covered {
            self.journal.messages.remove(number, &mut self.outputs);
        }
        for number in lost {
            self.discard_lost(number);
        }
    }

    /// Forgets the messages whose lifetime is over.
    pub(super) fn forget_ended(&mut self, now: Timestamp) {
        while let Some(number) = self.journal.messages.pop_ended(now) {
            self.journal.messages.remove(number, &mut self.outputs);
        }
        while let Some(number) = self.journal.lost.pop_ended(now) {
            self.discard_lost(number);
        }
    }
}
