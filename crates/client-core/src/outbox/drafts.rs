//! The outbox's part in content: a draft is completed in its place, and an unsent timer already counts for later texts.

use iris_types::{Body, BodyKind, Target};

use super::{Outbox, State};
use crate::turn_outputs::TurnOutputs;
use crate::{Content, MessageNumber, UnsentMessage};

impl Outbox {
    /// Returns `true` if the message `number` is in the lane of `to`, before the message `later`.
    pub(crate) fn has_before(&self, number: MessageNumber, later: MessageNumber, to: &Target) -> bool {
        number < later && self.sends.get(&number).is_some_and(|pending| pending.unsent.to == *to)
    }

    /// Replaces and stores the body of a message that has not been transmitted.
    pub(crate) fn replace_body(&mut self, number: MessageNumber, body: Body, outputs: &mut TurnOutputs) {
        if let Some(pending) = self.sends.get_mut(&number) {
            self.body_bytes = self.body_bytes - pending.unsent.body.bytes().len() + body.bytes().len();
            pending.unsent.body = body;
            pending.store(outputs);
        }
    }

    /// Queues a message that has left the queue to wait.
    pub(crate) fn queue_again(&mut self, number: MessageNumber) {
        if self.state(number) == Some(State::Waiting) {
            self.queue.insert(number);
        }
    }

    /// Returns the lifetime that the last unsent timer for `to` sets, `None` if there is no such timer.
    pub(crate) fn unsent_timer(&self, to: &Target) -> Option<Option<u32>> {
        let is_for = |number: &MessageNumber| self.sends.get(number).is_some_and(|it| it.unsent.to == *to);
        self.unsent_timers.iter().rev().find(|(number, _)| is_for(number)).map(|(_, lifetime)| *lifetime)
    }

    pub(super) fn note_timer(&mut self, unsent: &UnsentMessage) {
        if unsent.body.kind() == BodyKind::DRAFT
            && let Some(Content::Timer { lifetime, .. }) = Content::of(&unsent.body)
        {
            self.unsent_timers.insert(unsent.number, lifetime);
        }
    }
}
