//! The behaviour of the simulated users in the scenarios `throughput`, `latency` and `connections`. Each user sends
//! direct messages to the users with the next indices, and checks the order of the messages that it receives.

use std::collections::VecDeque;

use iris_client_core::{ClientCore, ClientEvent, MessageNumber, NewMessage, Now, Outcome};
use iris_protocol::ServerFrame;
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_types::request::Answer;
use iris_types::{InboxEntry, InboxItem, InboxMessage, Offset, UserId};

use crate::clock::Stopwatch;
use crate::generator::Application;
use crate::message_tag::MessageTag;
use crate::order::{Arrival, Order};
use crate::tally::Tally;

/// Maximum number of recipients of each simulated user. The user with index `i` writes to the users `i + 1` to
/// `i + PEERS`, modulo the number of users.
pub(crate) const PEERS: usize = 20;

/// The `Application` for the scenarios with direct messages: it sends the simulated users' messages, checks those that
/// they receive, and counts both.
pub(crate) struct Traffic {
    pub(crate) tally: Tally,
    /// Number of messages that each user keeps unacknowledged, by sending a new one after each acknowledgement. If it
    /// is `None`, messages are sent only by calls of [`Self::send`].
    pub(crate) window: Option<usize>,
    clock: Stopwatch,
    users: Vec<User>,
    filling: Vec<u8>,
    /// Number of users who are logged in and have received their inbox.
    pub(crate) synced: usize,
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
    /// Index in `lanes` of the user to whom this user sends the next message.
    turn: usize,
    /// Counts of the messages that this user has sent and that the server has acknowledged, one item for each
    /// recipient.
    lanes: Vec<Lane>,
    /// Detectors of duplicates and gaps in the messages that this user receives, one for each sender. `arrived` checks
    /// the messages in the frames from the server, and `shown` those that the client core reports to the application.
    arrived: Vec<Order>,
    shown: Vec<Order>,
    /// For each message that the server has not answered yet: its scheduled send time in microseconds, and the index of
    /// its recipient in `lanes`. The items are in the order of the message numbers, beginning with the number `first`.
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
    pub(crate) fn new(names: &[UserId], body_bytes: usize, clock: Stopwatch) -> anyhow::Result<Self> {
        let peers = PEERS.min(names.len().saturating_sub(1)).max(1);
        let user = |name: &UserId| User {
            name: name.clone(),
            turn: 0,
            lanes: vec![Lane::default(); peers],
            arrived: vec![Order::default(); peers],
            shown: vec![Order::default(); peers],
            unsettled: VecDeque::new(),
            first: MessageNumber(1),
            offset: Offset::ZERO,
            synced: false,
        };
        Ok(Self {
            tally: Tally::new()?,
            window: None,
            clock,
            users: names.iter().map(user).collect(),
            filling: vec![b'.'; body_bytes],
            synced: 0,
            logins: None,
        })
    }

    /// Sends a message from the user `index` to the next of its [`PEERS`] recipients, in round-robin order. `core` is
    /// that user's client core. `intended_us` is the scheduled send time, from which latencies are measured. Returns
    /// `false` if the client core refused the message.
    pub(crate) fn send(&mut self, index: usize, core: &mut ClientCore, intended_us: u64, now: Now) -> bool {
        let users = self.users.len();
        let user = &self.users[index];
        let lane_number = user.turn;
        let peer = (index + 1 + lane_number) % users.max(1);
        let sent = user.lanes.get(lane_number).map_or(0, |lane| lane.sent);
        let sender = u32::try_from(index).unwrap_or(u32::MAX);
        let tag = MessageTag { intended_us, sender, number: sent };
        let Some(body) = tag.body(&self.filling) else {
            return false; // The option `--body` always leaves room for the tag.
        };
        let to = self.users[peer].name.clone();
        let message = NewMessage::new(to.into(), body);
        if core.send(message, now).is_err() {
            self.tally.errors += 1;
            return false;
        }
        let user = &mut self.users[index];
        user.turn = (lane_number + 1) % user.lanes.len();
        if let Some(lane) = user.lanes.get_mut(lane_number) {
            lane.sent += 1;
        }
        user.unsettled.push_back(Some((intended_us, lane_number)));
        self.tally.sent += 1;
        true
    }

    /// Returns the number of acknowledged messages that their receivers have not got.
    pub(crate) fn lost(&self) -> u64 {
        let users = self.users.len();
        let lanes = self.users.iter().enumerate().flat_map(|(index, user)| {
            user.lanes
                .iter()
                .enumerate()
                .map(move |(lane, sent)| (sent.acked, (index + 1 + lane) % users, lane))
        });
        lanes.map(|(acked, to, lane)| acked.saturating_sub(self.shown_from(to, lane))).sum()
    }

    /// Returns `true` if all acknowledged messages were delivered.
    pub(crate) fn is_delivered(&self) -> bool {
        self.tally.shown >= self.tally.acked && self.lost() == 0
    }

    fn shown_from(&self, index: usize, lane: usize) -> u64 {
        self.users.get(index).and_then(|user| user.shown.get(lane)).map_or(0, Order::seen)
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
        let users = self.users.len();
        let user = &mut self.users[index];
        let orders = if shown_at_us.is_some() { &mut user.shown } else { &mut user.arrived };
        let lane = |tag: &MessageTag| {
            let sender = usize::try_from(tag.sender).ok().filter(|sender| *sender < users)?;
            Some((index + 2 * users - sender - 1) % users)
        };
        let Some((tag, order)) =
            MessageTag::read(&message.body).and_then(|tag| Some((tag, orders.get_mut(lane(&tag)?)?)))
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
            ClientEvent::Refused(_) | ClientEvent::Stopped(_) => self.tally.errors += 1,
            _ => {}
        }
    }

    fn refill(&mut self, index: usize, core: &mut ClientCore, now: Now) {
        let Some(window) = self.window else { return }; // The schedule sends.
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
    use iris_types::{Body, BodyKind, ConversationId, MessageId, Seq, Timestamp};

    use super::*;

    #[test]
    fn message_that_no_user_can_have_sent_is_an_error() {
        let names = ["alice", "bob", "carol"].map(|name| UserId::new(name).unwrap());
        let mut traffic = Traffic::new(&names, MessageTag::BYTES, Stopwatch::start()).unwrap();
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
