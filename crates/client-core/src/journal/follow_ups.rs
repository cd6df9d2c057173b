//! *Follow-ups*: deletions that the client sends by itself. One takes the place of a deletion that a restore has lost. Another removes
//! the bodies that a deletion has missed. The application has not sent them, so it gets no failure for them.

use std::collections::BTreeMap;

use iris_client_base::StoredKeys;
use iris_types::{Body, Target};

use super::lost_message::LostMessage;
use super::{Work, stored};
use crate::{ContentError, Failure, MessageNumber, NewMessage, Outcome};

const FOLLOW_UPS: &str = "j/follow-up/";

/// The follow-ups in the outbox, each with the lost deletion that it stands for.
#[derive(Debug, Default)]
pub(super) struct FollowUps(BTreeMap<MessageNumber, Option<LostMessage>>);

impl FollowUps {
    pub(super) fn restore(values: &mut StoredKeys) -> Self {
        let mut all = BTreeMap::new();
        stored::read_all(values, FOLLOW_UPS, &mut |reader| {
            let number = MessageNumber(reader.u64()?);
            all.insert(number, reader.flag()?.then(|| LostMessage::read(reader)).transpose()?);
            Ok(())
        });
        Self(all)
    }
}

impl Work<'_> {
    /// Puts a follow-up into the outbox. Returns `false` if that is full.
    pub(crate) fn send_follow_up(&mut self, to: Target, body: Body, lost: Option<LostMessage>) -> bool {
        let Ok(number) = self.outbox.accept(NewMessage::new(to, body), None, self.outputs) else {
            return false; // The outbox is full.
        };
        stored::put(self.outputs, stored::numbered(FOLLOW_UPS, number.0), |writer| {
            writer.u64(number.0).u8(lost.is_some().into());
            lost.iter().for_each(|lost| lost.write(writer));
        });
        self.journal.follow_ups.0.insert(number, lost);
        true
    }

    /// Forgets that a message is a follow-up. Returns `None` if it is none.
    pub(super) fn end_follow_up(&mut self, number: MessageNumber) -> Option<Option<LostMessage>> {
        let lost = self.journal.follow_ups.0.remove(&number)?;
        stored::delete(self.outputs, stored::numbered(FOLLOW_UPS, number.0));
        Some(lost)
    }

    /// Takes a failed follow-up out of the outbox, and reports the lost deletion that it stood for. Returns `false` for any other
    /// message.
    pub(crate) fn follow_up_failed(&mut self, number: MessageNumber, failure: Failure) -> bool {
        let Some(lost) = self.end_follow_up(number) else { return false }; // The application has sent it.
        if let Some(unsent) = self.outbox.withdraw(number, failure, self.outputs) {
            let outcome = Outcome::Failed(failure);
            self.outbox.finish_encryption(&unsent, outcome, self.keys.as_deref_mut(), self.me, self.outputs);
        }
        // If the restore has lost the target, too, nothing is left to delete.
        if let Some(lost) = lost.filter(|_| failure != ContentError::UnknownMessage.into()) {
            self.keep_lost(lost);
        }
        true
    }
}
