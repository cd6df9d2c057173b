//! A lane of the outbox: the unsettled messages to one recipient, in the order in which the application has sent them.

use std::collections::VecDeque;

use iris_types::Monotonic;

use super::State;
use crate::{MessageNumber, StoreToken};

#[derive(Debug, Default)]
pub(super) struct Lane {
    /// Numbers of the messages in the lane, ascending.
    pub(super) sends: VecDeque<MessageNumber>,
    pub(super) state: LaneState,
    /// Number of refusals since a message of the lane was last settled. It determines the retry delay.
    pub(super) refusals: u32,
    /// `true` if a message has left the queue because it could not be encrypted yet.
    pub(super) waits_for_keys: bool,
    /// The store that records the lane's latest failed message. Nothing is sent until it is durable: after a crash the
    /// failed message would be sent again, and could be committed behind later ones.
    pub(super) last_failure: StoreToken,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum LaneState {
    #[default]
    Open,
    ClosedUntil(Monotonic),
    /// The lane is closed while the client searches the history for one of its messages.
    Closed,
}

impl Lane {
    /// Returns the message that directly precedes `number` in the lane, `None` if `number` is the first.
    pub(super) fn before(&self, number: MessageNumber) -> Option<MessageNumber> {
        let at = self.sends.binary_search(&number).ok()?;
        self.sends.get(at.checked_sub(1)?).copied()
    }

    /// Returns `true` if this closed lane should reopen now that one of its messages is settled. `state` is the last
    /// state of that message. `failed` is `true` if the server has refused it for good.
    pub(super) fn opens_early(&self, state: State, failed: bool) -> bool {
        match self.state {
            LaneState::Open => false,
            LaneState::ClosedUntil(_) => failed,
            LaneState::Closed => state == State::LookedUp,
        }
    }
}
