//! The behaviour of the simulated users in most scenarios. They write encrypted messages in the conversations of a
//! [`Topology`], and check the order of the messages that they receive.

use std::collections::VecDeque;

use iris_client_core::{ClientCore, ClientEvent, MessageNumber, NewMessage, Now, Outcome};
use iris_protocol::ServerFrame;
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_types::request::{Answer, MarkRead, Request};
use iris_types::{
    BodyKind, ConversationId, ConversationTitle, InboxEntry, InboxItem, InboxMessage, Offset, Target, UserId,
};

use crate::clock::Stopwatch;
use crate::generator::Application;
use crate::message_tag::MessageTag;
use crate::order::{Arrival, Order};
use crate::tally::Tally;
use crate::topology::Topology;

/// Number of users to whom each user writes in the scenarios `throughput`, `latency` and `overload`.
pub(crate) const PEERS: usize = 20;

/// The `Application` that sends the simulated users' messages, checks those that they receive, and counts both.
pub(crate) struct Traffic {
    pub(crate) topology: Topology,
    pub(crate) tally: Tally,
    /// Number of messages that each user keeps unacknowledged, by sending a new one after each acknowledgement. If it
    /// is `None`, messages are sent only by calls of [`Self::send`].
    pub(crate) window: Option<usize>,
    /// `true` if users mark half of the messages that they receive as read.
    pub(crate) marks_read: bool,
    clock: Stopwatch,
    users: Vec<User>,
    body_bytes: usize,
    random: fastrand::Rng,
    /// Number of users who are logged in and have received their inbox.
    pub(crate) synced: usize,
    /// Number of users who have learned that they are members of their group.
    pub(crate) joined: usize,
    /// Number of queries that the server has answered with Done.
    pub(crate) queries_done: usize,
    /// Latencies of the logins, `None` if the benchmark does not measure them.
    pub(crate) logins: Option<Logins>,
}

/// Measurement of the logins. `intended_us` has, for each user whose login is under way, the time in microseconds at
/// which it was scheduled to connect. `latency` has the durations from that time until the login succeeded.
pub(crate) struct Logins {
    pub(crate) intended_us: Vec<Option<u64>>,
    pub(crate) latency: crate::tally::Latency,
}

struct User {
    name: UserId,
    group: Option<ConversationId>,
    /// Read markers that the client core is still to get.
    read: Vec<MarkRead>,
    /// Direct lane in which this user sends the next message.
    turn: usize,
    /// Counts of the messages that this user has sent and that the server has acknowledged, one item for each
    /// lane.
    lanes: Vec<Lane>,
    /// Detectors of duplicates and gaps in the messages that this user receives, one for each source. `arrived` checks
    /// the messages in the frames from the server, and `shown` those that the client core reports to the application.
    arrived: Vec<Order>,
    shown: Vec<Order>,
    /// For each message that the server has not answered yet: its scheduled send time in microseconds, and
    /// its lane. The items are in the order of the message numbers, beginning with the number `first`.
    /// An item is `None` if its message was answered before an earlier one.
    unsettled: VecDeque<Option<(u64, usize)>>,
    first: MessageNumber,
    /// Offset of the last inbox entry that was received.
    offset: Offset,
    synced: bool,
}

#[derive(Clone, Copy, Default)]
struct Lane {
    sent: u32,
    acked: u64,
}

impl Traffic {
    /// Creates the users of `topology`, who have the `names`.
    pub(crate) fn new(
        topology: Topology,
        names: &[UserId],
        body_bytes: usize,
        clock: Stopwatch,
        seed: u64,
    ) -> anyhow::Result<Self> {
        let user = |name: &UserId| User {
            name: name.clone(),
            group: None,
            read: Vec::new(),
            turn: 0,
            lanes: vec![Lane::default(); topology.lanes()],
            arrived: vec![Order::default(); topology.sources()],
            shown: vec![Order::default(); topology.sources()],
            unsettled: VecDeque::new(),
            first: MessageNumber(1),
            offset: Offset::ZERO,
            synced: false,
        };
        Ok(Self {
            topology,
            tally: Tally::new()?,
            window: None,
            marks_read: false,
            clock,
            users: names.iter().map(user).collect(),
            body_bytes,
            random: fastrand::Rng::with_seed(seed),
            synced: 0,
            joined: 0,
            queries_done: 0,
            logins: None,
        })
    }

    pub(crate) fn name(&self, index: usize) -> &UserId {
        &self.users[index].name
    }

    /// Returns the user's group, `None` until the user has learned of it.
    pub(crate) fn group(&self, index: usize) -> Option<ConversationId> {
        self.users[index].group
    }

    /// Returns the conversation of one of the user's lanes.
    pub(crate) fn target(&self, index: usize, lane: usize) -> Option<Target> {
        if lane == self.topology.group_lane() {
            return self.group(index).map(Target::Group);
        }
        Some(self.name(self.topology.peer(index, lane)).into())
    }

    /// Returns, for each user, the conversations whose key logs the user begins. In a group that is the first member.
    pub(crate) fn conversations(&self) -> Vec<Vec<Target>> {
        let topology = self.topology;
        let of_user = |index: usize| {
            let lanes =
                if topology.members(index).start == index { topology.lanes() } else { topology.peers() };
            let begun = (0..lanes).filter(|_| topology.writes(index));
            begun.filter_map(|lane| self.target(index, lane)).collect()
        };
        (0..self.users.len()).map(of_user).collect()
    }

    /// Sends a message in the next of the user's direct lanes, in round-robin order.
    pub(crate) fn send(&mut self, index: usize, core: &mut ClientCore, intended_us: u64, now: Now) -> bool {
        let user = &mut self.users[index];
        let lane = user.turn;
        user.turn = (lane + 1) % self.topology.peers();
        self.send_in(index, lane, core, intended_us, now)
    }

    /// Sends a message in a lane of the user `index`, whose client core is `core`. `intended_us` is the scheduled send
    /// time, from which latencies are measured. Returns `false` if the client core refused the message.
    pub(crate) fn send_in(
        &mut self,
        index: usize,
        lane: usize,
        core: &mut ClientCore,
        intended_us: u64,
        now: Now,
    ) -> bool {
        let sender = u32::try_from(index).unwrap_or(u32::MAX);
        let tag = MessageTag { intended_us, sender, number: self.users[index].lanes[lane].sent };
        let body = tag.encrypted_body(self.body_bytes, &mut self.random);
        let message = self.target(index, lane).zip(body).map(|(to, body)| NewMessage::new(to, body));
        if message.is_none_or(|message| core.send(message, now).is_err()) {
            self.tally.errors += 1;
            return false;
        }
        let user = &mut self.users[index];
        user.lanes[lane].sent += 1;
        user.unsettled.push_back(Some((intended_us, lane)));
        self.tally.sent += 1;
        true
    }

    /// Returns the number of deliveries of acknowledged messages that are missing.
    pub(crate) fn lost(&self) -> u64 {
        let topology = self.topology;
        let mut lost = 0;
        for (writer, user) in self.users.iter().enumerate() {
            for (lane, counts) in user.lanes.iter().enumerate() {
                for reader in topology.readers(writer, lane) {
                    let source = topology.source(reader, writer, lane == topology.group_lane());
                    let shown = source.map_or(0, |source| self.users[reader].shown[source].seen());
                    lost += counts.acked.saturating_sub(shown);
                }
            }
        }
        lost
    }

    /// Returns `true` if all acknowledged messages were delivered.
    pub(crate) fn is_delivered(&self) -> bool {
        self.tally.shown >= self.tally.acked && self.lost() == 0
    }

    fn settled(&mut self, index: usize, number: MessageNumber, outcome: Outcome, at_us: u64) {
        let user = &mut self.users[index];
        let at = usize::try_from(number.0.saturating_sub(user.first.0)).unwrap_or(usize::MAX);
        // The outcome of this message was already counted.
        let Some((intended_us, lane)) = user.unsettled.get_mut(at).and_then(Option::take) else { return };
        while matches!(user.unsettled.front(), Some(None)) {
            user.unsettled.pop_front();
            user.first.0 += 1;
        }
        match outcome {
            Outcome::Sent { .. } => {
                if let Some(lane) = user.lanes.get_mut(lane) {
                    lane.acked += 1;
                }
                self.tally.acknowledged(intended_us, at_us);
            }
            Outcome::Accepted | Outcome::Failed(_) => self.tally.errors += 1,
        }
    }

    /// Checks a message that the user `index` has received for duplication and wrong order, by its `MessageTag`. A
    /// message that no user of this benchmark has sent counts as an error.
    ///
    /// It is called twice for each message. `shown_at_us` is `None` when the frame arrives, and is the time in
    /// microseconds when the client core reports the message. Only the second call counts it as delivered.
    fn message(&mut self, index: usize, message: &InboxMessage, shown_at_us: Option<u64>) {
        let user = &mut self.users[index];
        let is_group = matches!(message.with, ConversationTitle::Group(_));
        if is_group && message.body.kind() == BodyKind::CHANGE {
            self.joined += usize::from(user.group.replace(message.conversation).is_none());
            return;
        }
        let orders = if shown_at_us.is_some() { &mut user.shown } else { &mut user.arrived };
        let source =
            |tag: &MessageTag| self.topology.source(index, usize::try_from(tag.sender).ok()?, is_group);
        let Some((tag, order)) =
            MessageTag::read(&message.body).and_then(|tag| Some((tag, orders.get_mut(source(&tag)?)?)))
        else {
            self.tally.errors += 1;
            return;
        };
        match order.take(tag.number) {
            Arrival::Again => self.tally.duplicated += 1,
            Arrival::Late => self.tally.reordered += 1,
            Arrival::InOrder | Arrival::Ahead => {}
        }
        if let Some(at_us) = shown_at_us {
            self.tally.received(tag.intended_us, at_us);
            if self.marks_read && self.random.bool() {
                user.read
                    .push(MarkRead { target: message.with.target(message.conversation), up_to: message.seq });
            }
        }
    }

    /// Records that the user `index` has received the inbox entry at `offset`. Returns `true` if the offset is higher
    /// than all earlier ones; otherwise the entry counts as redelivered. A skipped offset counts as reordered.
    fn entry(&mut self, index: usize, offset: Offset) -> bool {
        let user = &mut self.users[index];
        if offset <= user.offset {
            self.tally.redelivered += 1;
            return false;
        }
        self.tally.reordered += u64::from(offset.0 != user.offset.0 + 1);
        user.offset = offset;
        true
    }

    fn item(&mut self, index: usize, item: &BatchItem) {
        match item {
            BatchItem::Entry(entry) => {
                let is_new = self.entry(index, entry.offset());
                if let Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. }) = entry
                    && is_new
                {
                    self.message(index, message, None);
                }
            }
            BatchItem::Sent(_, sent) => {
                if let Some(offset) = sent.offset {
                    self.entry(index, offset);
                }
            }
        }
    }

    fn set_synced(&mut self, index: usize, synced: bool) {
        if std::mem::replace(&mut self.users[index].synced, synced) != synced {
            if synced { self.synced += 1 } else { self.synced -= 1 }
        }
    }

    fn logged_in(&mut self, index: usize, at_us: u64) {
        let Some(logins) = &mut self.logins else { return }; // Only `connections` measures logins.
        if let Some(intended_us) = logins.intended_us.get_mut(index).and_then(Option::take) {
            logins.latency.record_us(at_us.saturating_sub(intended_us));
        }
    }
}

impl Application for Traffic {
    const SEES_SENT_FRAMES: bool = false;

    fn arrived(&mut self, index: usize, frame: &ServerFrame) {
        match frame {
            ServerFrame::Batch(items) => items.iter().for_each(|item| self.item(index, item)),
            ServerFrame::Entry(entry) => self.item(index, &BatchItem::Entry(entry.clone())),
            ServerFrame::Answer(id, Answer::Sent(sent)) => self.item(index, &BatchItem::Sent(*id, *sent)),
            other => self.tally.arrived(other),
        }
    }

    fn event(&mut self, index: usize, event: &ClientEvent, at_us: u64) {
        match event {
            ClientEvent::Settled(settled) => self.settled(index, settled.number, settled.outcome, at_us),
            ClientEvent::Message { message, .. } => self.message(index, message, Some(at_us)),
            ClientEvent::Ready => self.logged_in(index, at_us),
            ClientEvent::Synced => self.set_synced(index, true),
            ClientEvent::Disconnected => self.tally.disconnects += 1,
            ClientEvent::Refused(_) | ClientEvent::Stopped(_) | ClientEvent::QueryFailed { .. } => {
                self.tally.errors += 1
            }
            ClientEvent::Done { .. } => self.queries_done += 1,
            ClientEvent::Receipt { .. } | ClientEvent::GroupReceipt { .. } => {
                self.tally.signals.receipts += 1
            }
            ClientEvent::Typing(_) => self.tally.signals.typing += 1,
            ClientEvent::Presence(_) => self.tally.signals.presence += 1,
            _ => {}
        }
    }

    fn refill(&mut self, index: usize, core: &mut ClientCore, now: Now) {
        for mark in self.users[index].read.drain(..) {
            self.tally.errors += u64::from(core.ask(Request::MarkRead(mark)).is_err());
        }
        // Without a window, the schedule sends.
        let Some(window) = self.window.filter(|_| self.topology.writes(index)) else { return };
        let at_us = self.clock.micros();
        while core.is_ready() && core.unsettled() < window && self.send(index, core, at_us, now) {}
    }

    fn closed(&mut self, index: usize) {
        self.set_synced(index, false);
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use iris_types::{Body, MessageId, Seq, Timestamp};

    use super::*;

    #[test]
    fn message_that_no_user_can_have_sent_is_an_error() {
        let names = ["alice", "bob", "carol"].map(|name| UserId::new(name).unwrap());
        let mut traffic =
            Traffic::new(Topology::ring(3, PEERS), &names, MessageTag::BYTES, Stopwatch::start(), 1).unwrap();
        let from = |sender| MessageTag { intended_us: 0, sender, number: 0 }.body(&[0; 16]).unwrap();
        let other = Body::new(BodyKind::TEXT, bytes::Bytes::from_static(b"hello")).unwrap();
        for (body, errors) in [(from(1), 0), (from(0), 1), (from(9), 2), (other, 3)] {
            let message = InboxMessage {
                conversation: ConversationId([1; 16]),
                seq: Seq(1),
                id: MessageId::from_parts(Timestamp(1), [1; 10]),
                from: names[1].clone(),
                with: names[1].clone().into(),
                origin: None,
                sent_at: Timestamp(1),
                body,
            };
            traffic.message(0, &message, None);
            assert_eq!(traffic.tally.errors, errors);
        }
    }
}
