//! Messages that the server has taken without answering Sent: accepted ones, guaranteed ones that lack a copy, and queued
//! ones. The last two stay in their lanes, but do not close them: later messages are sent, and name them as predecessors.

use iris_client_base::RetryDelay;
use iris_types::{Durability, ErrorCode, MessageId, Monotonic, Target};

use super::{InDoubt, Outbox, State};
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::{ClientEvent, MessageNumber, Outcome, UnsentMessage};

impl Outbox {
    /// Returns `true` if the outbox has a message that the client has to send or repeat.
    pub(crate) fn has_unsent(&self) -> bool {
        self.sends.len() > self.queued.len()
    }

    /// Processes the answer Accepted. It settles a best-effort message. Any other message is repeated, because the answer
    /// promises less than the application has asked for. Returns the message if it is settled.
    pub(crate) fn accepted(
        &mut self,
        number: MessageNumber,
        retry: RetryDelay,
        outputs: &mut TurnOutputs,
    ) -> Option<UnsentMessage> {
        if self.sends.get(&number).is_some_and(|pending| pending.unsent.durability == Durability::BestEffort)
        {
            return self.settle(number, Outcome::Accepted, outputs);
        }
        self.refused(number, retry);
        None
    }

    /// Processes the refusal `not_replicated`. The message has its place in the conversation, so it is repeated alone.
    pub(crate) fn not_replicated(&mut self, number: MessageNumber, retry: RetryDelay) {
        let is_guaranteed = |pending: &super::Pending| pending.unsent.durability == Durability::Guaranteed;
        if self.state(number) != Some(State::InFlight) || !self.sends.get(&number).is_some_and(is_guaranteed)
        {
            return self.refused(number, retry);
        }
        self.set_state(number, State::Committed);
        if let Some(to) = self.sends.get(&number).map(|pending| pending.unsent.to.clone()) {
            self.keys_ready(&to);
        }
        // The longest delay is used from the start, because the server has already waited for the copy.
        self.repeats.insert((retry.at(u32::MAX), number));
    }

    /// Puts the guaranteed messages whose time to be repeated has come into the queue of repetitions.
    pub(crate) fn repeat_committed(&mut self, now: Monotonic) {
        while self.repeats.first().is_some_and(|(at, _)| *at <= now)
            && let Some((_, number)) = self.repeats.pop_first()
        {
            self.due_repeats.insert(number);
        }
    }

    /// Removes the oldest due repetition, and returns its number. Returns `None` if half of `window` is
    /// in use: the answer to a repetition may take seconds, and other messages must not wait for it.
    pub(super) fn pop_repeat(&mut self, window: usize) -> Option<MessageNumber> {
        if self.in_window >= (window / 2).max(1) {
            return None;
        }
        // If its lane is closed, the message waits there with the others. It is then sent before the later ones, which may
        // be refused until it has an answer.
        let number = self.due_repeats.pop_first()?;
        self.set_state(number, State::Waiting);
        Some(number)
    }

    /// Processes the answer Queued. The application is told once the device has stored the new state.
    /// A message whose result may have come already is repeated instead, so that it gets another one.
    pub(crate) fn queued(&mut self, number: MessageNumber, retry: RetryDelay, outputs: &mut TurnOutputs) {
        if self.sends.get_mut(&number).is_some_and(|pending| std::mem::take(&mut pending.is_overtaken)) {
            return self.refused(number, retry);
        }
        let pending = self.sends.get(&number).filter(|pending| pending.state == State::InFlight);
        let Some(UnsentMessage { to, id: Some(id), reference, .. }) = pending.map(|one| one.unsent.clone())
        else {
            return; // The inbox has already settled the message.
        };
        self.queued.insert((id, number));
        self.store_state(number, State::Queued, outputs);
        self.keys_ready(&to);
        if !self.is_repeat(number) {
            outputs.then(AfterStored::Event(ClientEvent::Queued { number, to, id, reference }));
        }
    }

    /// Processes the result of a queued message for which no message waits.
    pub(crate) fn unawaited_result(&mut self, id: MessageId) {
        if let Some(pending) = self.by_id.get(&id).and_then(|number| self.sends.get_mut(number)) {
            pending.is_overtaken = pending.state == State::InFlight;
        }
    }

    /// Returns the number and the durability of the oldest queued message with this id whose recipient `is_wanted`
    /// accepts. `None` if there is none.
    pub(crate) fn find_queued(
        &self,
        id: MessageId,
        is_wanted: impl Fn(&Target) -> bool,
    ) -> Option<(MessageNumber, Durability)> {
        let numbers = self.queued.range((id, MessageNumber(0))..=(id, MessageNumber(u64::MAX)));
        let mut messages =
            numbers.filter_map(|(_, number)| self.sends.get(number)).map(|pending| &pending.unsent);
        messages.find(|unsent| is_wanted(&unsent.to)).map(|unsent| (unsent.number, unsent.durability))
    }

    /// Makes a queued message one in flight again, so that its refusal can be processed as an answer.
    pub(crate) fn unqueue(&mut self, number: MessageNumber, outputs: &mut TurnOutputs) {
        if let Some(id) = self.sends.get(&number).and_then(|pending| pending.unsent.id) {
            self.queued.remove(&(id, number));
            self.store_state(number, State::InFlight, outputs);
        }
    }

    /// Processes a temporary refusal of a queued message. Closes its lane until the message is sent again.
    pub(crate) fn queued_refused(
        &mut self,
        number: MessageNumber,
        retry: RetryDelay,
        outputs: &mut TurnOutputs,
    ) {
        if let Some(id) = self.sends.get(&number).and_then(|pending| pending.unsent.id) {
            self.queued.remove(&(id, number));
            self.store_state(number, State::Waiting, outputs);
            self.close_lane(number, retry);
        }
    }

    /// Returns `true` if an earlier copy of a queued message may be committed although this one was refused with `code`.
    /// The result of such a copy comes before `expired`. But if the application has chosen the id, that result settles the
    /// message only while it is queued, and not while it is being repeated.
    pub(crate) fn leaves_in_doubt(&self, number: MessageNumber, code: ErrorCode) -> bool {
        let is_id_given = self.sends.get(&number).is_some_and(|pending| pending.unsent.id_given);
        code == ErrorCode::IdTooOld || code == ErrorCode::Expired && is_id_given
    }

    /// Processes a refusal that leaves a queued message in doubt. Closes its lane. Returns the message for which the history
    /// has to be searched.
    pub(crate) fn queued_refused_age(
        &mut self,
        number: MessageNumber,
        outputs: &mut TurnOutputs,
    ) -> Option<InDoubt> {
        let send = self.refused_age(number)?;
        self.queued.remove(&(send.id, number));
        // No further entry will come. So after a restart, the client has to send the message again.
        self.store_state(number, State::LookedUp, outputs);
        Some(send)
    }

    /// Sends all queued messages again with their ids, because they or the entries with their results may be lost.
    pub(crate) fn repeat_queued(&mut self, outputs: &mut TurnOutputs) {
        for (_, number) in std::mem::take(&mut self.queued) {
            self.store_state(number, State::Waiting, outputs);
            self.queue.insert(number);
        }
    }

    /// Changes the state of a message, and stores on the device whether it is queued now.
    fn store_state(&mut self, number: MessageNumber, state: State, outputs: &mut TurnOutputs) {
        self.set_state(number, state);
        if let Some(pending) = self.sends.get_mut(&number) {
            pending.unsent.is_queued = state == State::Queued;
            pending.store(outputs);
        }
    }
}
