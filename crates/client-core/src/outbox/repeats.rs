//! Messages that the journal sends again after a restore of the server. Each has its former number, and so stands before the
//! newer ones of its lane. The outbox neither stores nor reports them, because the application has had their results.

use iris_types::Target;

use super::{Outbox, State};
use crate::turn_outputs::TurnOutputs;
use crate::{Failure, MessageNumber, Outcome, StoreOperation, UnsentMessage};

impl Outbox {
    /// Sends nothing to `to` until [`Self::release`].
    pub(crate) fn hold(&mut self, to: &Target) {
        self.held.insert(to.clone());
    }

    pub(crate) fn release(&mut self, to: &Target) {
        self.held.remove(to);
        let waiting: Vec<MessageNumber> = self.waiting(to).map(|unsent| unsent.number).collect();
        self.queue.extend(waiting);
    }

    /// Adds a message that has been settled before. Its recipient has to be held.
    pub(crate) fn repeat(&mut self, unsent: UnsentMessage) {
        let number = unsent.number;
        self.insert(unsent, State::Waiting);
        if let Some(pending) = self.sends.get_mut(&number) {
            pending.is_repeat = true;
        }
    }

    /// Removes a failed message that the journal has sent under a new number, and keeps its result from the application.
    pub(crate) fn withdraw(
        &mut self,
        number: MessageNumber,
        failure: Failure,
        outputs: &mut TurnOutputs,
    ) -> Option<UnsentMessage> {
        let (unsent, _) = self.store_result(number, Outcome::Failed(failure), outputs)?;
        outputs.store(StoreOperation::DropSettled(number));
        Some(unsent)
    }

    /// Returns `true` if the next message to be sent is older than the one with this number.
    pub(crate) fn has_queued_before(&self, number: MessageNumber) -> bool {
        self.queue.first().is_some_and(|next| *next < number)
    }

    pub(crate) fn is_repeat(&self, number: MessageNumber) -> bool {
        self.sends.get(&number).is_some_and(|pending| pending.is_repeat)
    }

    pub(crate) fn has_repeats(&self, to: &Target) -> bool {
        self.lanes.get(to).is_some_and(|lane| lane.sends.iter().any(|number| self.is_repeat(*number)))
    }
}
