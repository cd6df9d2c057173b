//! The users whose presence the device watches. The list is sent again on each connection, and after an overload.

use iris_client_base::RetryDelay;
use iris_types::limits::QUERIES_MAX;
use iris_types::{Monotonic, Presence, PresenceState, PresenceTarget, Refusal};

use crate::turn_outputs::TurnOutputs;
use crate::{ClientEvent, QueryError, QueryNumber};

/// Sequence number of a list of watched users, incremented whenever the application sets a new list or an overload
/// interrupts the watch. It tells answers for the current list from answers for replaced ones.
pub(crate) type ListNumber = u64;

/// The latest list of users whose presence the device watches, and whether it still has to be sent to the server.
#[derive(Debug, Default)]
pub(crate) struct Watch {
    items: Vec<PresenceTarget>,
    number: ListNumber,
    state: State,
    /// Queries with which the application has set a list of watched users, each with the number of that list. They are
    /// answered once the server has confirmed or refused it.
    queries: Vec<(QueryNumber, ListNumber)>,
    refusals: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    /// Nothing has to be sent: the server has confirmed the list of watched users, or the list is empty.
    #[default]
    Known,
    Due,
    Sent,
    /// The server has refused the list temporarily. The client sends it again at this time.
    At(Monotonic),
}

impl Watch {
    pub(crate) fn set(&mut self, items: Vec<PresenceTarget>, query: QueryNumber) -> Result<(), QueryError> {
        if self.queries.len() >= QUERIES_MAX {
            return Err(QueryError::TooMany);
        }
        self.items = items;
        self.number += 1;
        self.state = State::Due;
        self.refusals = 0;
        self.queries.push((query, self.number));
        Ok(())
    }

    /// Returns `true` if the application waits for no answer about a list of watched users.
    pub(crate) fn is_idle(&self) -> bool {
        self.queries.is_empty()
    }

    pub(crate) fn connection_lost(&mut self) {
        let is_known = self.items.is_empty() && self.queries.is_empty();
        self.state = if is_known { State::Known } else { State::Due };
    }

    /// Reports all watched users as hidden, because the server has stopped pushing their presence. The list has to be
    /// sent again, whatever the server answers to one that is under way.
    pub(crate) fn interrupt(&mut self, outputs: &mut TurnOutputs) {
        for item in &self.items {
            let unknown = Presence { user: item.user.clone(), state: PresenceState::Hidden };
            outputs.event(ClientEvent::Presence(unknown));
        }
        if self.state != State::Known || !self.items.is_empty() {
            self.number += 1;
            self.state = State::Due;
            self.refusals = 0;
        }
    }

    /// Answers the waiting queries while the server accepts no list, so that the application need not wait for the end of
    /// the overload. The list stays due.
    pub(crate) fn postpone(&mut self, outputs: &mut TurnOutputs) {
        for (query, _) in self.queries.drain(..) {
            outputs.event(ClientEvent::Done { query });
        }
    }

    /// Returns the list and its number if it has to be sent now, and records it as sent.
    pub(crate) fn due(&mut self, now: Monotonic) -> Option<(ListNumber, Vec<PresenceTarget>)> {
        let is_due = self.state == State::Due || matches!(self.state, State::At(at) if at <= now);
        is_due.then(|| {
            self.state = State::Sent;
            (self.number, self.items.clone())
        })
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        if let State::At(at) = self.state { Some(at) } else { None }
    }

    pub(crate) fn done(&mut self, number: ListNumber, outputs: &mut TurnOutputs) {
        self.answered(number, outputs, |query| ClientEvent::Done { query });
    }

    /// Processes a permanent refusal of the watch list `number`, and fails the queries that wait for it. If it is the
    /// current list, clears it, so that it is not sent again.
    pub(crate) fn refused(&mut self, number: ListNumber, refusal: Refusal, outputs: &mut TurnOutputs) {
        if number == self.number {
            self.items.clear();
        }
        self.answered(number, outputs, |query| ClientEvent::QueryFailed { query, refusal });
    }

    pub(crate) fn refused_for_now(&mut self, number: ListNumber, retry: RetryDelay) {
        if number == self.number {
            self.state = State::At(retry.at(self.refusals));
            self.refusals = self.refusals.saturating_add(1);
        }
    }

    fn answered(
        &mut self,
        number: ListNumber,
        outputs: &mut TurnOutputs,
        event: impl Fn(QueryNumber) -> ClientEvent,
    ) {
        if number == self.number {
            self.state = State::Known;
            self.refusals = 0;
        }
        self.queries.retain(|(query, list)| {
            let waits = *list > number;
            if !waits {
                outputs.event(event(*query));
            }
            waits
        });
    }
}
