//! Messages of an edge that no core has processed yet: those that wait for a link, and requests without an answer.
//!
//! When a vnode gets a new owner, its requests without an answer are sent again, in their order. That is safe, because
//! clients repeat requests as well, and the core recognises repeated messages and group changes by their ids.

use std::collections::{BTreeMap, BTreeSet};

use iris_protocol::server::{ACKNOWLEDGE_REQUEST, SYNC_REQUEST};
use iris_server_limits::{LINK_BYTES_MAX, LINK_ITEMS_MAX, LINK_PROBES_MAX, LINK_WINDOW_BYTES};
use iris_types::limits::HELD_REQUEST_MS_MAX;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, AnswerKind, ConnectionId, Request, RequestId};
use iris_types::{Monotonic, VnodeId};

use super::answer_rate::AnswerRate;
use super::breaker::Breaker;
use super::owners::{LinkId, OwnerChange};
use crate::overload::usable;
use crate::{ACCOUNT_REQUEST, ToCore};

/// Messages of an edge that wait to be sent to a core, or for their answer. They are numbered in the order in which the
/// edge has submitted them.
#[derive(Debug, Default)]
pub(super) struct Outgoing {
    messages: BTreeMap<u64, Message>,
    last: u64,
    /// Index of the messages that wait for an answer, each as its connection, request id, and key in `messages`. The
    /// key is included because several messages of a connection can have the same request id.
    unanswered: BTreeSet<(ConnectionId, RequestId, u64)>,
    queued: BTreeSet<(LinkId, u64)>,
    held: BTreeSet<(Monotonic, u64)>,
    bytes: usize,
    held_bytes: usize,
    queued_bytes: BTreeMap<LinkId, usize>,
    links: BTreeMap<LinkId, LinkState>,
}

/// The messages that are queued for a link or were sent over it, and the link's breaker.
#[derive(Debug, Default)]
struct LinkState {
    messages: usize,
    bytes: usize,
    breaker: Breaker,
    answers: AnswerRate,
}

#[derive(Debug)]
struct Message {
    content: ToCore,
    vnode: VnodeId,
    bytes: usize,
    place: Place,
    submitted: Monotonic,
    /// Request id of the awaited answer. `None` if this kind of message gets no answer, or if the connection has ended.
    answer: Option<RequestId>,
    /// Time at which the message first waited for its vnode to get an owner, or `None` if it never did. Its timeout
    /// counts from then. A new owner resets it only by staying for `PROBATION_MS`, because the message may never have
    /// reached a short-lived one.
    held_since: Option<Monotonic>,
}

/// Progress of a message on its way to a core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    /// The vnode has no owner, or the breaker of its link is open, and the message has waited since `since`. `sent_to` is
    /// the link of a former owner to which the message was sent, and which may still answer.
    Held {
        since: Monotonic,
        sent_to: Option<LinkId>,
    },
    /// The vnode has a new owner. The message waits until the edge has registered the vnode's sessions there.
    Waiting,
    Queued(LinkId),
    Sent(LinkId),
}

impl Place {
    const fn sent_to(self) -> Option<LinkId> {
        match self {
            Self::Held { sent_to, .. } => sent_to,
            Self::Sent(link) => Some(link),
            Self::Waiting | Self::Queued(_) => None,
        }
    }

    /// Returns the link of the owner for which the message is queued, or to which it was sent.
    const fn link(self) -> Option<LinkId> {
        match self {
            Self::Queued(link) | Self::Sent(link) => Some(link),
            Self::Held { .. } | Self::Waiting => None,
        }
    }
}

impl Outgoing {
    /// Returns `true` if the limits allow another message in the state `place`. Each link, and the held messages
    /// together, may take only as much as is still free. So slow or absent cores leave room for the others. The queue of
    /// each link is short, so that clients learn soon that its core is busy. Bulk requests leave a part of each limit free.
    pub(super) fn has_room(&self, place: Place, is_bulk: bool) -> bool {
        let queued_max = usable(LINK_WINDOW_BYTES, is_bulk);
        let (messages, bytes) = match place {
            Place::Held { .. } => (self.held.len(), self.held_bytes),
            Place::Queued(link) if self.queued_bytes.get(&link).is_some_and(|bytes| *bytes >= queued_max) => {
                return false;
            }
            Place::Queued(link) | Place::Sent(link) => {
                self.links.get(&link).map_or((0, 0), |state| (state.messages, state.bytes))
            }
            Place::Waiting => (0, 0),
        };
        self.messages.len() + messages < usable(LINK_ITEMS_MAX, is_bulk)
            && self.bytes + bytes < usable(LINK_BYTES_MAX, is_bulk)
    }

    pub(super) fn push(&mut self, content: ToCore, vnode: VnodeId, place: Place, now: Monotonic) {
        if let Some(link) = place.link() {
            let state = self.links.entry(link).or_default();
            if state.messages == 0 {
                state.breaker.reset(now);
            }
        }
        self.last += 1;
        let heap = if let ToCore::Request { request, .. } = &content { request.heap_bytes() } else { 0 };
        let (bytes, answer) = (size_of::<Message>() + heap, answer_id(&content));
        let held_since = if let Place::Held { since, .. } = place { Some(since) } else { None };
        self.insert(self.last, Message { content, vnode, bytes, place, submitted: now, answer, held_since });
    }

    pub(super) fn has_queued(&self, link: LinkId) -> bool {
        self.queued_bytes.contains_key(&link)
    }

    pub(super) fn has_any_queued(&self) -> bool {
        !self.queued.is_empty()
    }

    /// Takes the next queued message for `link`, and returns it with its vnode. If it expects an answer, a copy is kept
    /// until the answer arrives.
    pub(super) fn next(&mut self, link: LinkId) -> Option<(VnodeId, ToCore)> {
        let (_, number) = *self.queued.range((link, 0)..=(link, u64::MAX)).next()?;
        let message = self.remove(number)?;
        if message.answer.is_none() {
            return Some((message.vnode, message.content));
        }
        let next = (message.vnode, message.content.clone());
        self.insert(number, Message { place: Place::Sent(link), ..message });
        Some(next)
    }

    /// Removes the request to which `answer` belongs. Returns the request's vnode and its last state, or `None` if no
    /// such request was sent over `link`.
    pub(super) fn answered(
        &mut self,
        link: LinkId,
        session: ConnectionId,
        id: RequestId,
        answer: &Answer,
        now: Monotonic,
    ) -> Option<(VnodeId, Place)> {
        let mut candidates = self.unanswered.range((session, id, 0)..=(session, id, u64::MAX));
        let answered = candidates.find(|(.., number)| {
            self.messages.get(number).is_some_and(|message| {
                let is_asked = message.place.sent_to() == Some(link) || is_planted(Bug::FormerOwnerHeard);
                is_asked && fits(&message.content, answer)
            })
        });
        let (.., number) = *answered?;
        let message = self.remove(number)?;
        if let Some(state) = self.links.get_mut(&link) {
            state.breaker.answered(message.submitted, now);
            state.answers.count(now);
        }
        Some((message.vnode, message.place))
    }

    /// Returns `true` if more messages wait for the core of `link` than it answers in time.
    pub(super) fn has_backlog(&self, link: LinkId, now: Monotonic) -> bool {
        self.links.get(&link).is_some_and(|state| state.messages >= state.answers.backlog_max(now))
    }

    /// Returns `true` if the breaker of `link` is open, and `session` has no probe left there.
    pub(super) fn is_stalled_for(&self, session: ConnectionId, link: LinkId, now: Monotonic) -> bool {
        let is_open = self.links.get(&link).is_some_and(|state| state.breaker.is_open(now));
        let is_at_link = |number: &u64| {
            self.messages.get(number).is_some_and(|message| message.place.link() == Some(link))
        };
        is_open && self.unanswered_of(session).filter(is_at_link).nth(LINK_PROBES_MAX - 1).is_some()
    }

    /// Records that a request is held because the breaker of `link` is open.
    pub(super) fn note_holding(&mut self, link: LinkId) {
        self.links.entry(link).or_default().breaker.is_holding = true;
    }

    /// Queues the requests that the breaker of `link` has held. `is_owner` says if the link's core owns a vnode.
    pub(super) fn resume(&mut self, link: LinkId, is_owner: impl Fn(VnodeId) -> bool) {
        if !self.links.get_mut(&link).is_some_and(|state| std::mem::take(&mut state.breaker.is_holding)) {
            return;
        }
        for number in
            self.numbers(|message| matches!(message.place, Place::Held { .. }) && is_owner(message.vnode))
        {
            if let Some(message) = self.remove(number) {
                self.insert(number, Message { place: Place::Queued(link), held_since: None, ..message });
            }
        }
    }

    /// Closes all breakers without queueing what they have held. Returns their links.
    pub(super) fn reset_breakers(&mut self, now: Monotonic) -> Vec<LinkId> {
        self.links.values_mut().for_each(|state| state.breaker.reset(now));
        self.links.keys().copied().collect()
    }

    /// Drops the state of a link that is lost, and has no messages any more.
    pub(super) fn forget_link(&mut self, link: LinkId) {
        self.links.remove(&link);
    }

    fn unanswered_of(&self, session: ConnectionId) -> impl Iterator<Item = u64> {
        let all = (session, RequestId(0), 0)..=(session, RequestId(u32::MAX), u64::MAX);
        self.unanswered.range(all).map(|(.., number)| *number)
    }

    /// Stops waiting for answers to the requests of a closed connection. Requests that are queued for an owner are
    /// still sent once, and the others are dropped.
    pub(super) fn end_session(&mut self, session: ConnectionId) {
        let ended: Vec<u64> = self.unanswered_of(session).collect();
        for number in ended {
            if let Some(message) = self.remove(number)
                && matches!(message.place, Place::Waiting | Place::Queued(_))
            {
                self.insert(number, Message { answer: None, ..message });
            }
        }
    }

    /// Drops the unanswered sync requests that the connections of `event_loop` have for these vnodes. They need not be
    /// sent again, because the event loop has told the devices to start a new sync.
    pub(super) fn forget_syncs(&mut self, event_loop: u16, vnodes: &BTreeSet<VnodeId>) {
        let syncs = self.numbers(|message| {
            message.answer == Some(SYNC_REQUEST)
                && message.content.session().event_loop == event_loop
                && vnodes.contains(&message.vnode)
        });
        syncs.into_iter().for_each(|number| drop(self.remove(number)));
    }

    /// Resets the messages of vnodes whose owner has changed, so that they are sent to the next owner. Messages that
    /// expect no answer, such as acknowledgements, are dropped, because registering the sessions tells the next owner
    /// what it needs.
    pub(super) fn take_back(&mut self, changed: &BTreeMap<VnodeId, OwnerChange>, now: Monotonic) {
        for number in self.numbers(|message| changed.contains_key(&message.vnode)) {
            if let Some(mut message) = self.remove(number).filter(|message| message.answer.is_some())
                && let Some(change) = changed.get(&message.vnode)
            {
                message.held_since.take_if(|_| change.was_stable);
                message.place = if change.has_owner {
                    Place::Waiting
                } else {
                    Place::Held {
                        since: *message.held_since.get_or_insert(now),
                        sent_to: message.place.sent_to(),
                    }
                };
                self.insert(number, message);
            }
        }
    }

    /// Queues the waiting messages of the vnodes in `opened`, each for the link of its new owner. Called once the
    /// registrations of their sessions are queued.
    pub(super) fn release(&mut self, opened: &BTreeMap<VnodeId, LinkId>) {
        for number in self.numbers(|message| opened.contains_key(&message.vnode)) {
            if let Some(message) = self.remove(number)
                && let Some(link) = opened.get(&message.vnode)
            {
                self.insert(number, Message { place: Place::Queued(*link), ..message });
            }
        }
    }

    /// Returns the time at which the oldest held request times out. `None` if no request is held.
    pub(super) fn expiry(&self) -> Option<Monotonic> {
        self.held.first().map(|(since, _)| since.plus_millis(HELD_REQUEST_MS_MAX))
    }

    /// Removes a request that was held for too long. Returns its connection and id, `None` if there is no such request.
    pub(super) fn expire(&mut self, now: Monotonic) -> Option<(ConnectionId, RequestId)> {
        self.expiry().filter(|at| *at <= now)?;
        let message = self.remove(self.held.first()?.1)?;
        Some((message.content.session(), message.answer?))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.messages.is_empty() && self.bytes == 0
    }

    fn numbers(&self, is_wanted: impl Fn(&Message) -> bool) -> Vec<u64> {
        self.messages.iter().filter(|(_, message)| is_wanted(message)).map(|(number, _)| *number).collect()
    }

    /// Adds a message to `messages` under the key `number`, and updates the indexes and byte counts. Only this function
    /// and [`Self::remove`] change these.
    fn insert(&mut self, number: u64, message: Message) {
        self.unanswered.extend(message.answer.map(|id| (message.content.session(), id, number)));
        self.bytes += message.bytes;
        if let Some(link) = message.place.link() {
            let state = self.links.entry(link).or_default();
            state.messages += 1;
            state.bytes += message.bytes;
        }
        match message.place {
            Place::Held { since, .. } => {
                self.held.insert((since, number));
                self.held_bytes += message.bytes;
            }
            Place::Queued(link) => {
                self.queued.insert((link, number));
                *self.queued_bytes.entry(link).or_default() += message.bytes;
            }
            Place::Waiting | Place::Sent(_) => {}
        }
        self.messages.insert(number, message);
    }

    fn remove(&mut self, number: u64) -> Option<Message> {
        let message = self.messages.remove(&number)?;
        if let Some(id) = message.answer {
            self.unanswered.remove(&(message.content.session(), id, number));
        }
        self.bytes -= message.bytes;
        if let Some(state) = message.place.link().and_then(|link| self.links.get_mut(&link)) {
            state.messages -= 1;
            state.bytes -= message.bytes;
        }
        match message.place {
            Place::Held { since, .. } => {
                self.held.remove(&(since, number));
                self.held_bytes -= message.bytes;
            }
            Place::Queued(link) => {
                self.queued.remove(&(link, number));
                let bytes = self.queued_bytes.entry(link).or_default();
                *bytes -= message.bytes;
                if *bytes == 0 {
                    self.queued_bytes.remove(&link);
                }
            }
            Place::Waiting | Place::Sent(_) => {}
        }
        Some(message)
    }
}

/// Returns the request id that the answer to a message will have. `None` if the message is never answered, or only if
/// it is refused.
pub(crate) fn answer_id(message: &ToCore) -> Option<RequestId> {
    match message {
        ToCore::Attach { .. } => Some(ACKNOWLEDGE_REQUEST),
        ToCore::Account { .. } => Some(ACCOUNT_REQUEST),
        ToCore::Request { id, request, .. } if request.properties().answer != AnswerKind::None => Some(*id),
        ToCore::Request { .. } | ToCore::Register { .. } | ToCore::Detach { .. } => None,
    }
}

/// Returns `true` if `answer` can belong to `message`, given that their request ids match. This is `false` only for an
/// inbox page that begins at another offset than requested. All sync requests share one id, so the id cannot tell them
/// apart.
fn fits(message: &ToCore, answer: &Answer) -> bool {
    match (message, answer) {
        (ToCore::Request { request: Request::ReadInbox { after, .. }, .. }, Answer::InboxPage(page)) => {
            page.after == *after
        }
        _ => true,
    }
}
