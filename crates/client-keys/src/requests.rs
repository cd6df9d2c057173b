//! Requests that the client makes for encryption. Each is repeated until it is answered or refused for good.
//!
//! A request that writes leaves only when all is durable that was stored up to its turn. So the server never has a public
//! key or a key event whose secrets a crash could lose.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_client_base::{RetryDelay, StoreToken};
use iris_types::limits::KEY_REQUESTS_IN_FLIGHT_MAX;
use iris_types::request::{Access, Request};
use iris_types::{ErrorCode, Monotonic};

use super::{conversations, users};
use crate::Outputs;

/// Purpose of a request. At most one request has each tag, and its answer comes back with the tag.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Tag {
    Users(users::Tag),
    Conversations(conversations::Tag),
}

impl From<users::Tag> for Tag {
    fn from(tag: users::Tag) -> Self {
        Self::Users(tag)
    }
}

impl From<conversations::Tag> for Tag {
    fn from(tag: conversations::Tag) -> Self {
        Self::Conversations(tag)
    }
}

/// Number of a request. It tells a cancelled request from a later one with the same tag.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ticket(u64);

#[derive(Debug)]
struct Asked {
    tag: Tag,
    request: Request,
    refusals: u32,
}

/// All unanswered requests. Their number is bounded by the callers, which have a few tags for each user and conversation.
///
/// The ticket of each is in one of the collections from `new` to `in_flight`. Tickets of cancelled requests are skipped.
#[derive(Debug, Default)]
pub(crate) struct KeyRequests {
    asked: BTreeMap<Ticket, Asked>,
    tickets: BTreeMap<Tag, Ticket>,
    new: Vec<Ticket>,
    storing: VecDeque<(StoreToken, Ticket)>,
    timers: BTreeSet<(Monotonic, Ticket)>,
    due: BTreeSet<Ticket>,
    in_flight: BTreeSet<Ticket>,
    last: Ticket,
    /// `true` while the server does not know the requests about keys: see `old_server.rs`.
    pub(crate) is_server_old: bool,
}

/// Returns `true` if the same request can succeed later. After the other refusals the caller has to make a new one.
pub(crate) const fn is_repeated_after(code: ErrorCode) -> bool {
    code.is_retryable()
        && !matches!(code, ErrorCode::KeysChanged | ErrorCode::PartsMissing | ErrorCode::IdInFuture)
}

impl KeyRequests {
    /// Adds a request. Returns `false`, and does nothing, if one with this tag is not answered yet.
    pub(crate) fn ask(&mut self, tag: impl Into<Tag>, request: impl Into<Request>) -> bool {
        self.insert(tag.into(), request.into()).map(|ticket| self.new.push(ticket)).is_some()
    }

    pub(crate) fn has(&self, tag: impl Into<Tag>) -> bool {
        self.tickets.contains_key(&tag.into())
    }

    /// Drops a request and its answer. The server may have carried it out, or may still do so.
    pub(crate) fn cancel(&mut self, tag: impl Into<Tag>) {
        if let Some(ticket) = self.tickets.remove(&tag.into()) {
            self.asked.remove(&ticket);
            self.timers.retain(|(_, planned)| *planned != ticket);
        }
    }

    pub(crate) fn cancel_if(&mut self, is_cancelled: impl Fn(&Tag) -> bool) {
        let tags: Vec<Tag> = self.tickets.keys().filter(|tag| is_cancelled(tag)).cloned().collect();
        tags.into_iter().for_each(|tag| self.cancel(tag));
    }

    pub(super) fn is_idle(&self) -> bool {
        self.asked.is_empty()
    }

    pub(super) fn deadline(&self) -> Option<Monotonic> {
        self.timers.first().map(|(at, _)| *at)
    }

    pub(super) fn connection_lost(&mut self) {
        self.due.extend(std::mem::take(&mut self.in_flight));
    }

    /// Ends a request and returns its tag. `None` if it was cancelled.
    pub(super) fn answered(&mut self, ticket: Ticket) -> Option<Tag> {
        self.in_flight.remove(&ticket);
        let Asked { tag, .. } = self.asked.remove(&ticket)?;
        self.tickets.remove(&tag);
        Some(tag)
    }

    pub(super) fn refused_for_now(&mut self, ticket: Ticket, retry: RetryDelay) {
        self.in_flight.remove(&ticket);
        if let Some(asked) = self.asked.get_mut(&ticket) {
            self.timers.insert((retry.at(asked.refusals), ticket));
            asked.refusals = asked.refusals.saturating_add(1);
        }
    }

    /// Calls `send` for the requests that may leave now, the oldest first.
    pub(super) fn send_due(
        &mut self,
        now: Monotonic,
        outputs: &Outputs,
        mut send: impl FnMut(Ticket, &Request),
    ) {
        while self.timers.first().is_some_and(|(at, _)| *at <= now) {
            self.new.extend(self.timers.pop_first().map(|(_, ticket)| ticket));
        }
        for ticket in self.new.drain(..) {
            let Some(asked) = self.asked.get(&ticket) else { continue }; // The request was cancelled.
            if asked.request.properties().access == Access::Write {
                self.storing.push_back((outputs.newest_token(), ticket));
            } else {
                self.due.insert(ticket);
            }
        }
        while self.storing.front().is_some_and(|(token, _)| outputs.is_durable(*token)) {
            self.due.extend(self.storing.pop_front().map(|(_, ticket)| ticket));
        }
        while self.in_flight.len() < KEY_REQUESTS_IN_FLIGHT_MAX
            && let Some(ticket) = self.due.pop_first()
        {
            if let Some(asked) = self.asked.get(&ticket) {
                self.in_flight.insert(ticket);
                send(ticket, &asked.request);
            }
        }
    }

    fn insert(&mut self, tag: Tag, request: Request) -> Option<Ticket> {
        if self.tickets.contains_key(&tag) {
            return None;
        }
        self.last = Ticket(self.last.0 + 1);
        self.tickets.insert(tag.clone(), self.last);
        self.asked.insert(self.last, Asked { tag, request, refusals: 0 });
        Some(self.last)
    }
}

#[cfg(test)]
mod tests {
    use iris_types::keys::KeyRequest;

    use super::*;
    use iris_client_base::{MemoryOutputs, Outputs as _, StoreOperation};

    fn tag(number: usize) -> users::Tag {
        users::Tag::Write(number)
    }

    fn sent(requests: &mut KeyRequests, now: u64, outputs: &Outputs) -> Vec<Ticket> {
        let mut sent = Vec::new();
        requests.send_due(Monotonic(now), outputs, |ticket, _| sent.push(ticket));
        sent
    }

    #[test]
    fn requests_in_flight_are_bounded_and_repeated_on_the_next_connection() {
        let (mut requests, outputs) = (KeyRequests::default(), MemoryOutputs::default());
        assert!((0..40).all(|number| requests.ask(tag(number), Request::ListDevices)));
        assert!(!requests.ask(tag(0), Request::ListDevices));
        let first = sent(&mut requests, 0, &outputs);
        assert_eq!(first.len(), KEY_REQUESTS_IN_FLIGHT_MAX);
        // The server still counts a cancelled request, and its answer is not that of a later one.
        requests.cancel(tag(0));
        requests.ask(tag(0), Request::ListDevices);
        assert_eq!(sent(&mut requests, 0, &outputs), []);
        assert_eq!((requests.answered(first[0]), requests.answered(first[1])), (None, Some(tag(1).into())));
        let next = sent(&mut requests, 0, &outputs);
        requests.connection_lost();
        assert_eq!((next.len(), sent(&mut requests, 0, &outputs)), (2, [&first[2..], &next].concat()));
    }

    #[test]
    fn write_waits_for_the_store_of_its_turn_and_a_read_does_not() {
        let (mut requests, mut outputs) = (KeyRequests::default(), MemoryOutputs::default());
        requests.ask(tag(0), KeyRequest::PutKeyBackup(Vec::new()));
        requests.ask(tag(1), Request::ListDevices);
        outputs.store(StoreOperation::PutKeys { name: "u/any".to_owned(), bytes: None });
        assert_eq!(sent(&mut requests, 0, &outputs), [Ticket(2)]);
        assert_eq!(sent(&mut requests, 0, &outputs), []);
        outputs.commit();
        assert_eq!(sent(&mut requests, 0, &outputs), [Ticket(1)]);
    }

    #[test]
    fn request_that_is_refused_for_now_is_repeated_after_the_delay() {
        let (mut requests, outputs) = (KeyRequests::default(), MemoryOutputs::default());
        requests.ask(tag(0), Request::ListDevices);
        let first = sent(&mut requests, 0, &outputs);
        let retry = RetryDelay::draw(Monotonic(0), 500, 500, &mut fastrand::Rng::with_seed(1));
        requests.refused_for_now(first[0], retry);
        assert_eq!((sent(&mut requests, 499, &outputs), requests.is_idle()), (vec![], false));
        assert_eq!(requests.deadline(), Some(Monotonic(500)));
        assert_eq!(sent(&mut requests, 500, &outputs), first);
    }
}
