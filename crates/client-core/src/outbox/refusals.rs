//! Refusals after which a message stays in the outbox: it is sent again later, gets a new id, or is searched for.

use iris_client_base::RetryDelay;
use iris_types::MessageId;

use super::lane::LaneState;
use super::{InDoubt, Outbox, Pending, State};
use crate::MessageNumber;
use crate::turn_outputs::TurnOutputs;

impl Outbox {
    /// Processes an `OutOfOrder` refusal: the predecessor that the request named is not committed. If the predecessor
    /// has since been settled or got a new id, resends the message at once. Otherwise closes the lane until a retry.
    pub(crate) fn refused_order(&mut self, number: MessageNumber, retry: RetryDelay) {
        let Some(pending) = self.sends.get(&number).filter(|pending| pending.state == State::InFlight) else {
            return; // The inbox has already shown that the message is committed.
        };
        let named = pending.previous;
        let lane = self.lanes.get(&pending.unsent.to);
        let before = lane.and_then(|lane| lane.before(number)).and_then(|before| self.sends.get(&before));
        if named == before.and_then(|before| before.unsent.id) {
            return self.refused(number, retry);
        }
        self.set_state(number, State::Waiting);
        self.queue.insert(number);
    }

    /// Processes a refusal after which the message may be sent again later. Closes its lane until that time.
    pub(crate) fn refused(&mut self, number: MessageNumber, retry: RetryDelay) {
        if self.state(number) == Some(State::InFlight) {
            self.set_state(number, State::Waiting);
            self.close_lane(number, retry);
        }
    }

    /// Processes a refusal because the id is dated in the future. This refusal proves that the message was not
    /// committed, so the message can get `new_id`. No other refusal proves that. Returns `false` if the application has
    /// chosen the id: then the message keeps it, and has to fail.
    pub(crate) fn refused_id(
        &mut self,
        number: MessageNumber,
        new_id: MessageId,
        retry: RetryDelay,
        outputs: &mut TurnOutputs,
    ) -> bool {
        let Some(pending) = self.sends.get(&number) else { return true }; // The inbox has settled the message.
        if pending.unsent.id_given {
            return false;
        }
        if pending.state == State::InFlight {
            self.replace_id(number, new_id, outputs);
            self.close_lane(number, retry);
        }
        true
    }

    /// Processes a refusal because the id is too old for the server to recognise duplicates. Closes the lane. Returns
    /// the message for which the history has to be searched.
    pub(crate) fn refused_age(&mut self, number: MessageNumber) -> Option<InDoubt> {
        let is_refusable = |pending: &&Pending| matches!(pending.state, State::InFlight | State::Queued);
        let pending = self.sends.get(&number).filter(is_refusable)?;
        let id = pending.unsent.id?;
        let (with, body) = (pending.unsent.to.clone(), pending.unsent.body.clone());
        self.set_state(number, State::LookedUp);
        self.set_lane_state(&with, LaneState::Closed);
        Some(InDoubt { number, id, with, body })
    }

    /// Gives a message a new id, because a search of the history has proved that it was not committed. Returns `false`
    /// if the application has chosen the id and it cannot be renewed: then the message has to fail.
    pub(crate) fn not_committed(
        &mut self,
        number: MessageNumber,
        new_id: MessageId,
        outputs: &mut TurnOutputs,
    ) -> bool {
        let Some(pending) = self.sends.get(&number) else { return true }; // The inbox has settled the message.
        // Copies that the application has sent under one id would become several messages.
        let has_copies =
            || self.sends.values().filter(|other| other.unsent.id == pending.unsent.id).count() > 1;
        if pending.unsent.id_given && (!self.renews_given_ids || has_copies()) {
            return false;
        }
        if pending.state == State::LookedUp {
            let to = pending.unsent.to.clone();
            self.replace_id(number, new_id, outputs);
            if !self.has_lookup(&to) {
                self.open_lane(&to);
            }
        }
        true
    }
}
