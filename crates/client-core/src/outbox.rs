//! Keeps every message until it is settled. Sends many messages without waiting for answers, but keeps the order of
//! those to one recipient.
//!
//! The messages to one recipient, a user or a group, form a lane. Each message names the unsettled one before it in its
//! lane, so that the server cannot commit it first. If the server refuses a message temporarily, its lane is closed
//! until the retry. The other lanes are not affected.

mod drafts;
mod encrypted;
mod lane;
mod refusals;
mod repeats;
mod taken;

use std::collections::{BTreeMap, BTreeSet, HashMap};

use foldhash::fast::FixedState;
use iris_client_base::{RetryDelay, defect};
use iris_e2ee::CollectTree;
use iris_types::limits::{OUTBOX_BYTES_MAX, OUTBOX_SENDS_MAX, REFERENCE_BYTES_MAX};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::SendMessage;
use iris_types::{Body, ConversationId, Durability, MessageId, Monotonic, Target, UserId};

use self::lane::{Lane, LaneState};
use crate::turn_outputs::{AfterStored, TurnOutputs};
use crate::{
    ClientEvent, Draft, MessageNumber, NewMessage, Outcome, SendError, SettledMessage, StoreOperation,
    UnsentMessage,
};

/// All messages that this device sends and that are not settled.
#[derive(Debug, Default)]
pub(crate) struct Outbox {
    sends: BTreeMap<MessageNumber, Pending>,
    /// Numbers of the messages, by message id. If the application has given several the same id, only the first is
    /// here.
    by_id: HashMap<MessageId, MessageNumber, FixedState>,
    lanes: HashMap<Target, Lane, FixedState>,
    /// Recipients to whom nothing is sent, because the journal may have earlier messages for them.
    held: BTreeSet<Target>,
    /// Messages that can be sent now, in the order in which the application has sent them.
    queue: BTreeSet<MessageNumber>,
    /// Lanes that may not send for some time after a refusal, with the time at which they open again.
    timers: BTreeSet<(Monotonic, Target)>,
    /// Messages in the state [`State::Committed`], with the time at which each is repeated.
    repeats: BTreeSet<(Monotonic, MessageNumber)>,
    /// Messages in the state [`State::Committed`] whose time has come. Those in `queue` are sent first.
    due_repeats: BTreeSet<MessageNumber>,
    /// Messages in the state [`State::Queued`], by their ids.
    queued: BTreeSet<(MessageId, MessageNumber)>,
    /// Changes of timers among the messages, with their lifetimes.
    unsent_timers: BTreeMap<MessageNumber, Option<u32>>,
    /// Number of messages that count against the send window: those in flight, and those whose id is being stored.
    in_window: usize,
    body_bytes: usize,
    /// Settled messages whose result the application has not processed.
    unprocessed: BTreeSet<MessageNumber>,
    last_number: MessageNumber,
    /// `true` if an id that the application has chosen is replaced, too, when it is too old and was never committed.
    pub(crate) renews_given_ids: bool,
}

#[derive(Debug)]
struct Pending {
    unsent: UnsentMessage,
    state: State,
    /// `true` if sent with its current id since the client started. Only the planted bug `ClientRenamesRetry` reads it.
    was_sent: bool,
    /// Id of the lane's previous message, as the last request for this message named it. `None` if it named none.
    previous: Option<MessageId>,
    /// `true` if the inbox has had a result for this id while the message was in flight. The answer Queued takes another
    /// way than the result, and may come after it.
    is_overtaken: bool,
    /// `true` if the message has been settled before: see `repeats.rs`.
    is_repeat: bool,
}

impl Pending {
    fn store(&self, outputs: &mut TurnOutputs) {
        if !self.is_repeat {
            outputs.store(StoreOperation::PutUnsent(self.unsent.clone()));
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// The message is being stored on the device for the first time.
    Accepting,
    /// The message waits in the queue, or for its lane to open.
    Waiting,
    /// The message's id, or a change to an earlier message of its lane, is being written to the local database. The
    /// message is sent only after that.
    StoringId,
    InFlight,
    /// The server has refused the id as too old. The client searches the conversation's history to find out if an
    /// earlier attempt was committed.
    LookedUp,
    /// The server has committed a guaranteed message, but not all copies have it. The message waits to be repeated.
    Committed,
    /// The server has answered Queued. The message waits for the inbox entry with its result.
    Queued,
}

impl State {
    const fn uses_window(self) -> bool {
        matches!(self, Self::StoringId | Self::InFlight)
    }
}

/// The request that sends a message now, or the reason why the message has to wait.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum MessageAttempt {
    Transmit(SendMessage),
    /// The message cannot be sent yet: the device has to store its id first.
    StoringId,
    /// The lane of the message is closed, so the message has to wait.
    Held,
}

/// A message that the server may have committed. The client has to search the history of the conversation for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct InDoubt {
    pub(crate) number: MessageNumber,
    pub(crate) id: MessageId,
    pub(crate) with: Target,
    pub(crate) body: Body,
}

impl Outbox {
    pub(crate) fn restore(
        unsent: Vec<UnsentMessage>,
        settled: &[SettledMessage],
        last_number: MessageNumber,
    ) -> Self {
        let unprocessed = settled.iter().map(|settled| settled.number).collect_tree();
        let mut outbox = Self { unprocessed, last_number, ..Self::default() };
        for unsent in unsent {
            let queued = unsent.id.filter(|_| unsent.is_queued).map(|id| (id, unsent.number));
            outbox.queued.extend(queued);
            outbox.insert(unsent, if queued.is_some() { State::Queued } else { State::Waiting });
        }
        outbox
    }

    /// Returns the number of unsettled messages.
    pub(crate) fn len(&self) -> usize {
        self.sends.len()
    }

    /// Returns the unsettled messages, the oldest first.
    pub(crate) fn messages(&self) -> impl Iterator<Item = &UnsentMessage> {
        self.sends.values().map(|pending| &pending.unsent)
    }

    /// Returns the number of messages that count against the send window: in flight, or having their id stored.
    pub(crate) const fn in_window(&self) -> usize {
        self.in_window
    }

    /// Adds a message to the outbox and returns its number. Without an id it gets `new_id`, or else one when first
    /// sent.
    pub(crate) fn accept(
        &mut self,
        message: NewMessage,
        new_id: Option<MessageId>,
        outputs: &mut TurnOutputs,
    ) -> Result<MessageNumber, SendError> {
        let bytes = self.body_bytes + message.body.bytes().len();
        if self.sends.len() + self.unprocessed.len() >= OUTBOX_SENDS_MAX || bytes > OUTBOX_BYTES_MAX {
            return Err(SendError::OutboxFull);
        }
        if message.reference.as_ref().is_some_and(|reference| reference.len() > REFERENCE_BYTES_MAX) {
            return Err(SendError::ReferenceTooLong(REFERENCE_BYTES_MAX));
        }
        let number = MessageNumber(self.last_number.0 + 1);
        let NewMessage { to, body, id, reference, durability } = message;
        let (id, id_given) = (id.or(new_id), id.is_some());
        let unsent =
            UnsentMessage { number, to, body, id, id_given, reference, durability, is_queued: false };
        outputs.store(StoreOperation::PutUnsent(unsent.clone()));
        outputs.then(AfterStored::MessageStored(number));
        self.insert(unsent, State::Accepting);
        Ok(number)
    }

    /// Queues a message for sending, once the local database has stored the message or its new id.
    pub(crate) fn row_stored(&mut self, number: MessageNumber) {
        if matches!(self.state(number), Some(State::Accepting | State::StoringId)) {
            self.set_state(number, State::Waiting);
            self.queue.insert(number);
        }
    }

    /// Opens the lanes after a login, except those that wait for a search of the history. Puts all waiting messages
    /// into the queue with their ids unchanged.
    pub(crate) fn resume(&mut self) {
        self.timers.clear();
        self.lanes
            .values_mut()
            .filter(|lane| lane.state != LaneState::Closed)
            .for_each(|lane| lane.state = LaneState::Open);
        let waiting = |(_, pending): &(&MessageNumber, &Pending)| pending.state == State::Waiting;
        self.queue = self.sends.iter().filter(waiting).map(|(number, _)| *number).collect_tree();
    }

    pub(crate) fn connection_lost(&mut self) {
        for pending in self.sends.values_mut() {
            if pending.state == State::InFlight {
                pending.state = State::Waiting;
                self.in_window -= 1;
            }
        }
    }

    /// Removes the oldest message from the queue of those ready to be sent, or else a repetition that fits the send
    /// window. Returns its number, `None` if there is none.
    pub(crate) fn pop(&mut self, window: usize) -> Option<MessageNumber> {
        self.queue.pop_first().or_else(|| self.pop_repeat(window))
    }

    /// Tries to send message `number`. Returns its request, or the reason why it has to wait. `new_message_id` is
    /// called if the message needs an id.
    pub(crate) fn attempt(
        &mut self,
        number: MessageNumber,
        new_message_id: impl FnOnce() -> MessageId,
        outputs: &mut TurnOutputs,
    ) -> MessageAttempt {
        let pending = self.sends.get(&number);
        let Some((pending, lane)) = pending.and_then(|one| Some((one, self.lanes.get(&one.unsent.to)?)))
        else {
            defect("the queue has a settled send");
            return MessageAttempt::Held;
        };
        if lane.state != LaneState::Open || self.held.contains(&pending.unsent.to) {
            return MessageAttempt::Held;
        }
        let predecessor = lane.before(number).and_then(|before| self.sends.get(&before));
        let predecessor_stores_id = predecessor.is_some_and(|before| before.state == State::StoringId);
        let previous = predecessor.and_then(|before| before.unsent.id);
        let renames = pending.was_sent && is_planted(Bug::ClientRenamesRetry);
        // Stores become durable in their order, so storing the message again makes it wait for all earlier ones.
        let waits_for_store = predecessor_stores_id || !outputs.is_durable(lane.last_failure);
        match pending.unsent.id {
            Some(_) if waits_for_store && !renames => self.store_again(number, outputs),
            Some(id) if !renames => return self.transmit(number, id, previous),
            _ => self.replace_id(number, new_message_id(), outputs),
        }
        MessageAttempt::StoringId
    }

    /// Records the final result of a message. Returns the message, `None` if it was already settled.
    pub(crate) fn settle(
        &mut self,
        number: MessageNumber,
        outcome: Outcome,
        outputs: &mut TurnOutputs,
    ) -> Option<UnsentMessage> {
        if self.is_repeat(number) {
            return self.remove(number, matches!(outcome, Outcome::Failed(_)));
        }
        let (unsent, settled) = self.store_result(number, outcome, outputs)?;
        self.unprocessed.insert(number);
        outputs.then(AfterStored::Event(ClientEvent::Settled(settled)));
        Some(unsent)
    }

    /// Removes a message, and stores its final result.
    fn store_result(
        &mut self,
        number: MessageNumber,
        outcome: Outcome,
        outputs: &mut TurnOutputs,
    ) -> Option<(UnsentMessage, SettledMessage)> {
        let failed = matches!(outcome, Outcome::Failed(_));
        let unsent = self.remove(number, failed)?;
        let UnsentMessage { to, id, reference, .. } = unsent.clone();
        let settled = SettledMessage { number, to, id, reference, outcome };
        outputs.store(StoreOperation::Settle(settled.clone()));
        if failed && let Some(lane) = self.lanes.get_mut(&unsent.to) {
            lane.last_failure = outputs.newest_token();
        }
        Some((unsent, settled))
    }

    /// Records that the application has processed the result of a message.
    pub(crate) fn outcome_handled(&mut self, number: MessageNumber, outputs: &mut TurnOutputs) {
        if self.unprocessed.remove(&number) {
            outputs.store(StoreOperation::DropSettled(number));
        }
    }

    /// Returns the number of the unsettled message with this id in `conversation`, `None` if there is none, or if the
    /// application has chosen the id.
    /// Guaranteed messages are not found either, because an inbox entry does not prove that all copies have them.
    pub(crate) fn find(
        &self,
        id: MessageId,
        conversation: ConversationId,
        user: &UserId,
    ) -> Option<MessageNumber> {
        let number = self.by_id.get(&id)?;
        let Pending { unsent, is_repeat, .. } = self.sends.get(number)?;
        // An application may use an id for two messages. The inbox entry does not tell which of them it is.
        let is_this = (!unsent.id_given || *is_repeat) && unsent.to.conversation(user) == conversation;
        // A copy of this device has completed the draft, so this one does not know what was sent.
        let is_known = Draft::of(&unsent.body).is_none_or(|draft| draft.attributes.is_some());
        (is_this && is_known && unsent.durability != Durability::Guaranteed).then_some(*number)
    }

    /// Returns the time of the next retry: a lane opens, or a guaranteed message is repeated. `None` if none is planned.
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        let (lane, repeat) = (self.timers.first(), self.repeats.first());
        lane.map(|(at, _)| *at).into_iter().chain(repeat.map(|(at, _)| *at)).min()
    }

    /// Opens the lanes that were closed until `now` or an earlier time.
    pub(crate) fn open_lanes(&mut self, now: Monotonic) {
        while self.timers.first().is_some_and(|(at, _)| *at <= now) {
            if let Some((_, to)) = self.timers.pop_first() {
                self.open_lane(&to);
            }
        }
    }

    fn insert(&mut self, unsent: UnsentMessage, state: State) {
        let number = unsent.number;
        self.note_timer(&unsent);
        self.last_number = self.last_number.max(number);
        self.body_bytes += unsent.body.bytes().len();
        if let Some(id) = unsent.id {
            self.by_id.entry(id).or_insert(number);
        }
        let lane = &mut self.lanes.entry(unsent.to.clone()).or_default().sends;
        lane.insert(lane.partition_point(|other| *other < number), number);
        let pending =
            Pending { unsent, state, was_sent: false, previous: None, is_overtaken: false, is_repeat: false };
        self.sends.insert(number, pending);
    }

    /// Removes a settled message. `failed` means that the server has refused it for good.
    ///
    /// A lane that waits before it sends again opens immediately if the message has failed. If it was committed, the
    /// lane keeps waiting, because the server may have asked for the pause. An empty lane is removed.
    fn remove(&mut self, number: MessageNumber, failed: bool) -> Option<UnsentMessage> {
        let Pending { unsent, state, .. } = self.sends.remove(&number)?;
        self.in_window -= usize::from(state.uses_window());
        self.body_bytes -= unsent.body.bytes().len();
        self.queue.remove(&number);
        self.due_repeats.remove(&number);
        self.unsent_timers.remove(&number);
        self.forget_id(unsent.id, number);
        if let (State::Queued, Some(id)) = (state, unsent.id) {
            self.queued.remove(&(id, number));
        }
        let Some(lane) = self.lanes.get_mut(&unsent.to) else {
            defect("a send has no lane");
            return Some(unsent);
        };
        lane.refusals = 0;
        if let Ok(at) = lane.sends.binary_search(&number) {
            lane.sends.remove(at);
        }
        let (opens, is_empty) = (lane.opens_early(state, failed), lane.sends.is_empty());
        if opens && !self.has_lookup(&unsent.to) || is_empty {
            self.open_lane(&unsent.to);
        }
        if is_empty {
            self.lanes.remove(&unsent.to);
        }
        Some(unsent)
    }

    fn forget_id(&mut self, id: Option<MessageId>, number: MessageNumber) {
        if let Some(id) = id
            && self.by_id.get(&id) == Some(&number)
        {
            self.by_id.remove(&id);
        }
    }

    fn transmit(
        &mut self,
        number: MessageNumber,
        id: MessageId,
        previous: Option<MessageId>,
    ) -> MessageAttempt {
        self.set_state(number, State::InFlight);
        let Some(pending) = self.sends.get_mut(&number) else {
            defect("a transmitted send is settled");
            return MessageAttempt::Held;
        };
        pending.was_sent = true;
        pending.previous = previous;
        let UnsentMessage { to, body, durability, .. } = &pending.unsent;
        let (to, body, durability) = (to.clone(), body.clone(), *durability);
        MessageAttempt::Transmit(SendMessage { id, to, previous, body, durability })
    }

    /// Gives a message the new id `id`, and stores it in the local database before the message is sent again.
    fn replace_id(&mut self, number: MessageNumber, id: MessageId, outputs: &mut TurnOutputs) {
        let Some(pending) = self.sends.get_mut(&number) else { return defect("a renamed send is settled") };
        let former = pending.unsent.id.replace(id);
        pending.was_sent = false;
        self.forget_id(former, number);
        self.by_id.entry(id).or_insert(number);
        self.store_again(number, outputs);
    }

    fn store_again(&mut self, number: MessageNumber, outputs: &mut TurnOutputs) {
        self.set_state(number, State::StoringId);
        let Some(pending) = self.sends.get(&number) else { return defect("a stored send is settled") };
        pending.store(outputs);
        outputs.then(AfterStored::IdStored(number));
    }

    fn state(&self, number: MessageNumber) -> Option<State> {
        self.sends.get(&number).map(|pending| pending.state)
    }

    fn set_state(&mut self, number: MessageNumber, state: State) {
        if let Some(pending) = self.sends.get_mut(&number) {
            self.in_window -= usize::from(pending.state.uses_window());
            self.in_window += usize::from(state.uses_window());
            pending.state = state;
        }
    }

    fn close_lane(&mut self, number: MessageNumber, retry: RetryDelay) {
        let Some(to) = self.sends.get(&number).map(|pending| pending.unsent.to.clone()) else {
            return defect("a refused send is settled");
        };
        let Some(lane) = self.lanes.get_mut(&to).filter(|lane| lane.state == LaneState::Open) else {
            return; // The refusal of another message has closed the lane.
        };
        let at = retry.at(lane.refusals);
        lane.refusals += 1;
        self.set_lane_state(&to, LaneState::ClosedUntil(at));
        self.timers.insert((at, to));
    }

    fn set_lane_state(&mut self, to: &Target, state: LaneState) {
        let Some(lane) = self.lanes.get_mut(to) else { return defect("a lane is missing") };
        if let LaneState::ClosedUntil(at) = std::mem::replace(&mut lane.state, state) {
            self.timers.remove(&(at, to.clone()));
        }
    }

    /// Returns `true` if the client searches the history for a message of the lane. The messages after it then wait, so
    /// that the order stays the same.
    fn has_lookup(&self, to: &Target) -> bool {
        let sends = self.lanes.get(to).into_iter().flat_map(|lane| &lane.sends);
        sends.filter_map(|number| self.state(*number)).any(|state| state == State::LookedUp)
    }

    fn open_lane(&mut self, to: &Target) {
        self.set_lane_state(to, LaneState::Open);
        let Some(lane) = self.lanes.get(to) else { return defect("a lane is missing") };
        let waits =
            |number: &&MessageNumber| self.sends.get(number).is_some_and(|s| s.state == State::Waiting);
        self.queue.extend(lane.sends.iter().filter(waits));
    }
}
