//! The outbox's part in encryption. A message that waits for keys leaves the queue, but does not close its lane.

use iris_client_keys::Keys;
use iris_types::{Body, UserId};
use iris_types::{MessageId, Target};

use super::lane::LaneState;
use super::{Outbox, State};
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::{MessageNumber, Outcome, UnsentMessage};

/// A message whose lane is open.
pub(crate) struct Turn<'a> {
    pub(crate) unsent: &'a UnsentMessage,
    /// The message before it in the lane, unless that is committed. A queued one can still be refused.
    pub(crate) before: Option<&'a UnsentMessage>,
}

impl Outbox {
    /// Tells the keys that a message has left the outbox, and lets those behind it go on. Returns the body for the local
    /// database if the message was encrypted.
    pub(crate) fn finish_encryption(
        &mut self,
        unsent: &UnsentMessage,
        outcome: Outcome,
        keys: Option<&mut Keys>,
        me: &UserId,
        outputs: &mut TurnOutputs,
    ) -> Option<Body> {
        self.keys_ready(&unsent.to);
        keys?.settled(unsent, outcome, self.is_empty_for(&unsent.to), me, outputs)
    }

    /// Returns a message that was taken from the queue, `None` if its lane is closed or held.
    pub(crate) fn turn_of(&self, number: MessageNumber) -> Option<Turn<'_>> {
        let unsent =
            &self.sends.get(&number).filter(|pending| !self.held.contains(&pending.unsent.to))?.unsent;
        let lane = self.lanes.get(&unsent.to).filter(|lane| lane.state == LaneState::Open)?;
        let before = lane.before(number).and_then(|before| self.sends.get(&before));
        let before = before.filter(|before| before.state != State::Committed);
        Some(Turn { unsent, before: before.map(|before| &before.unsent) })
    }

    pub(crate) fn unsent(&self, number: MessageNumber) -> Option<&UnsentMessage> {
        self.sends.get(&number).map(|pending| &pending.unsent)
    }

    pub(crate) fn in_flight(&self, number: MessageNumber) -> Option<&UnsentMessage> {
        self.sends
            .get(&number)
            .filter(|pending| pending.state == State::InFlight)
            .map(|pending| &pending.unsent)
    }

    /// Returns the stored messages to `to` that are not on their way.
    pub(crate) fn waiting(&self, to: &Target) -> impl Iterator<Item = &UnsentMessage> {
        let sends = self.lanes.get(to).into_iter().flat_map(|lane| &lane.sends);
        let sends = sends.filter_map(|number| self.sends.get(number));
        sends.filter(|pending| pending.state == State::Waiting).map(|pending| &pending.unsent)
    }

    /// Returns the messages to `to` that are being stored or wait, and so have yet to be transmitted.
    pub(crate) fn untransmitted(&self, to: &Target) -> impl Iterator<Item = MessageNumber> {
        let sends = self.lanes.get(to).into_iter().flat_map(|lane| lane.sends.iter().copied());
        sends.filter(|number| matches!(self.state(*number), Some(State::Waiting | State::StoringId)))
    }

    pub(crate) fn is_empty_for(&self, to: &Target) -> bool {
        !self.lanes.contains_key(to)
    }

    /// Queues a message again once this turn is stored, which has its ciphertext. That is bound to `id`.
    pub(crate) fn encrypted(&mut self, number: MessageNumber, id: MessageId, outputs: &mut TurnOutputs) {
        if self.sends.get(&number).is_some_and(|pending| pending.unsent.id == Some(id)) {
            self.set_state(number, State::StoringId);
            outputs.then(AfterStored::IdStored(number));
        } else {
            self.replace_id(number, id, outputs);
        }
    }

    /// Queues a message that the server has refused because of its encryption. Its lane stays open.
    pub(crate) fn encrypt_again(&mut self, number: MessageNumber) {
        self.set_state(number, State::Waiting);
        self.queue.insert(number);
    }

    /// Records that a message to `to` has left the queue to wait for [`Self::keys_ready`].
    pub(crate) fn wait_for_keys(&mut self, to: &Target) {
        if let Some(lane) = self.lanes.get_mut(to) {
            lane.waits_for_keys = true;
        }
    }

    /// Queues the messages to `to` that have waited for keys, or for the message before them.
    pub(crate) fn keys_ready(&mut self, to: &Target) {
        if self.lanes.get_mut(to).is_some_and(|lane| std::mem::take(&mut lane.waits_for_keys)) {
            let waiting: Vec<MessageNumber> = self.waiting(to).map(|unsent| unsent.number).collect();
            self.queue.extend(waiting);
        }
    }
}
