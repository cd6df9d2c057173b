//! Requests of the current connection that wait for their answers.

use std::collections::BTreeMap;

use iris_client_keys::Ticket;
use iris_types::limits::ANSWER_MS_MAX;
use iris_types::request::RequestId;
use iris_types::{Monotonic, Target};

use crate::watch::ListNumber;
use crate::{MessageNumber, QueryNumber};

/// Reason why a request was sent. It tells which part of the client core has to process the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RequestPurpose {
    Send(MessageNumber),
    Query(QueryNumber),
    ReadMark(Target),
    Watch(ListNumber),
    Keys(Ticket),
    /// A request of the journal's repair of this conversation.
    Repair(Target),
}

/// Requests that wait for their answers on the current connection.
#[derive(Debug, Default)]
pub(crate) struct Requests {
    waiting: BTreeMap<RequestId, (RequestPurpose, Monotonic)>,
    last: u32,
}

impl Requests {
    /// Returns a request id that no unanswered request has. It is never 0 or `u32::MAX`, which the server reserves.
    pub(crate) fn fresh(&mut self) -> RequestId {
        loop {
            self.last = if self.last >= u32::MAX - 1 { 1 } else { self.last + 1 };
            if !self.waiting.contains_key(&RequestId(self.last)) {
                return RequestId(self.last);
            }
        }
    }

    pub(crate) fn start(&mut self, purpose: RequestPurpose, now: Monotonic) -> RequestId {
        let id = self.fresh();
        self.waiting.insert(id, (purpose, now));
        id
    }

    pub(crate) fn purpose(&self, id: RequestId) -> Option<&RequestPurpose> {
        self.waiting.get(&id).map(|(purpose, _)| purpose)
    }

    pub(crate) fn answered(&mut self, id: RequestId) -> Option<RequestPurpose> {
        self.waiting.remove(&id).map(|(purpose, _)| purpose)
    }

    pub(crate) fn clear(&mut self) {
        self.waiting.clear();
    }

    /// Returns the time at which the oldest unanswered request times out, `None` if there is none. The request with the
    /// lowest id is taken as the oldest, which is wrong only when the ids wrap around.
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.waiting.first_key_value().map(|(_, (_, at))| at.plus_millis(ANSWER_MS_MAX))
    }
}
