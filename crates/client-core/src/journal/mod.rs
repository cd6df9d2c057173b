//! The journal: acknowledged messages and departures from groups, from which a device repairs a restore of the server.
//!
//! - `messages.rs`, `readers.rs`, `departures.rs`, `place.rs`, `stored.rs`: the content of the journal, and its stored form.
//! - `cursor.rs`, `signs.rs`: the signs of a restore that the server's check of the cursor does not show.
//! - `comparison.rs`, `repair.rs`: the journal is compared with the history, and what that lacks is repeated.
//! - `losses.rs`, `lost_message.rs`: what cannot be repeated is reported.
//! - `follow_ups.rs`: the deletions that the client sends by itself.
//! - `erasure.rs`, `deleted.rs`: deleted and expired messages are forgotten, and the names of deleted ones are kept.
//! - `reaches.rs`: the members whom a message has not reached, until the application has processed its result.
//! - `clock.rs`: the stored lead of the server's clock, which delays that.
//! - `keys.rs`: the readers of encrypted messages, and the members whom a restore has brought back.
//!
//! [`Journal`] is the state. [`Work`] lends it the outbox and the keys for one call, and this file records what the rest of the
//! client sees. Only the caller has the connection.

mod clock;
mod comparison;
mod cursor;
mod deleted;
mod departures;
mod erasure;
mod follow_ups;
mod keys;
mod losses;
mod lost_message;
mod messages;
mod place;
mod reaches;
mod readers;
mod repair;
mod signs;
mod stored;

use iris_client_base::{ServerClock, StoredKeys};
use iris_client_keys::Keys;
use iris_protocol::client::Entry;
use iris_types::request::Sent;
use iris_types::{
    Change, ConversationId, ConversationTitle, GroupChange, InboxEntry, InboxItem, InboxMessage, MessageId,
    Monotonic, Timestamp, UserId,
};

pub(crate) use self::clock::{restore_clock, store_clock};
pub(crate) use self::cursor::LastMessage;
use self::deleted::Deleted;
use self::departures::{Departures, Movement};
use self::follow_ups::FollowUps;
use self::losses::LostMessages;
pub use self::lost_message::{LossCause, LostMessage};
use self::messages::{Content, Messages};
use self::place::{OwnEntry, Place};
pub(crate) use self::reaches::Reaches;
pub(crate) use self::repair::RepairStep;
use self::repair::Repairs;
use self::signs::Signs;
pub(crate) use self::stored::PREFIX;
use crate::UnsentMessage;
use crate::inbox::Inbox;
use crate::outbox::Outbox;
use crate::turn_outputs::TurnOutputs;

/// The journal of a device, and the state of its repairs.
#[derive(Debug, Default)]
pub(crate) struct Journal {
    messages: Messages,
    departures: Departures,
    lost: LostMessages,
    follow_ups: FollowUps,
    reaches: Reaches,
    pub(crate) deleted: Deleted,
    repairs: Repairs,
    signs: Signs,
    /// `true` if nothing is recorded: see [`crate::ClientCore::without_journal`].
    is_off: bool,
}

/// The journal with the other parts of a client that it uses.
pub(crate) struct Work<'a> {
    pub(crate) journal: &'a mut Journal,
    pub(crate) outbox: &'a mut Outbox,
    /// `None` in a client that does not encrypt.
    pub(crate) keys: Option<&'a mut Keys>,
    pub(crate) outputs: &'a mut TurnOutputs,
    pub(crate) random: &'a mut fastrand::Rng,
    pub(crate) clock: &'a ServerClock,
    pub(crate) inbox: &'a Inbox,
    pub(crate) me: &'a UserId,
}

impl Journal {
    pub(crate) const fn turn_off(&mut self) {
        self.is_off = true;
    }

    /// Reads the stored values whose names begin with [`PREFIX`].
    pub(crate) fn restore(mut stored: StoredKeys, reaches: Reaches) -> Self {
        Self {
            messages: Messages::restore(&mut stored),
            departures: Departures::restore(&mut stored),
            lost: LostMessages::restore(&mut stored),
            follow_ups: FollowUps::restore(&mut stored),
            reaches,
            deleted: Deleted::restore(&mut stored),
            repairs: Repairs::restore(&mut stored),
            signs: Signs::restore(&mut stored),
            is_off: false,
        }
    }

    /// Returns the time of the next step that needs a connection.
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.repairs.deadline().into_iter().chain(self.signs.deadline()).min()
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.repairs.is_empty()
    }

    /// Returns the id under which a message of this device was committed in `conversation`.
    pub(crate) fn id_of(
        &self,
        number: crate::MessageNumber,
        conversation: ConversationId,
    ) -> Option<MessageId> {
        self.messages
            .get(number)
            .filter(|entry| entry.conversation == conversation)
            .map(|entry| entry.place.id)
    }

    pub(crate) fn newest_message(&self) -> Option<crate::MessageNumber> {
        self.messages.newest()
    }
}

impl Work<'_> {
    /// Records a message that the server has acknowledged, in the transaction that settles it.
    pub(crate) fn record_sent(&mut self, unsent: &UnsentMessage, sent: &Sent) {
        let Sent { conversation, seq, id, sent_at, durability, .. } = *sent;
        if self.journal.is_off {
            return;
        }
        self.end_follow_up(unsent.number);
        self.own_message_back(conversation, id, sent_at);
        self.check_place(conversation, seq, id);
        let after_entry = self.journal.signs.entry_before(sent_at, self.inbox.cursor());
        let readers = self.journal.messages.readers.number_of(&unsent.to, self.protection(unsent));
        // A repeated message keeps its end until its new inbox entry comes.
        let stamped_end =
            self.journal.messages.get(unsent.number).and_then(|entry| entry.content.as_ref()?.stamped_end);
        let entry = messages::Entry {
            to: unsent.to.clone(),
            conversation,
            place: Place { id, seq, sent_at, after_entry },
            content: Some(Content { body: unsent.body.clone(), durability, readers, stamped_end }),
            inbox_entry: OwnEntry::Unknown,
        };
        self.journal.messages.add(unsent.number, entry, self.outputs);
    }

    /// Records the departures and returns in entries that the inbox is about to take, and looks for signs of a restore.
    pub(crate) fn record_entries(&mut self, entries: &[Entry]) {
        if self.journal.is_off {
            return;
        }
        for entry in entries {
            match entry {
                Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. }) => {
                    self.check_place(message.conversation, message.seq, message.id);
                    self.record_change(message);
                }
                Entry::OwnSent(own) => self.own_entry_seen(own.conversation, own.seq, own.id, own.sent_at),
                Entry::QueuedSent(own) => self.own_entry_seen(own.conversation, own.seq, own.id, own.sent_at),
                _ => {}
            }
        }
    }

    /// Records the end of an own message from its inbox `entry`, which has settled it by now.
    pub(crate) fn record_end(&mut self, entry: &Entry) {
        if let Entry::OwnSent(own) = entry {
            self.journal.messages.stamp(own, self.outputs);
        }
    }

    /// Records a removal or a departure that the server has just acknowledged, because its inbox entry may never come.
    pub(crate) fn record_own_change(&mut self, change: Option<(ConversationId, GroupChange)>, sent: &Sent) {
        match change {
            Some((group, GroupChange::Remove(user))) => self.record_own_departure(group, user, sent),
            Some((group, GroupChange::Leave)) => self.record_own_departure(group, self.me.clone(), sent),
            _ => {}
        }
    }

    /// Forgets the messages that are too old, unless a repair may need them, and those for which there is no room.
    pub(crate) fn trim(&mut self, agreed: Timestamp) {
        if self.journal.repairs.is_empty() {
            self.journal.messages.expire(agreed, self.outbox, self.outputs);
        }
        self.journal.messages.trim(self.outbox, self.outputs);
    }

    fn record_own_departure(&mut self, group: ConversationId, user: UserId, sent: &Sent) {
        if !self.journal.is_off {
            let place =
                Place { id: sent.id, seq: sent.seq, sent_at: sent.sent_at, after_entry: self.inbox.cursor() };
            self.record_departure(group, user, self.me.clone(), place);
        }
    }

    fn record_change(&mut self, message: &InboxMessage) {
        let InboxMessage { conversation: group, seq, id, from, sent_at, .. } = message;
        let change = Change::from_body(&message.body).ok();
        let change = change.filter(|_| matches!(message.with, ConversationTitle::Group(_)));
        let place = Place { id: *id, seq: *seq, sent_at: *sent_at, after_entry: self.inbox.cursor() };
        if let Some(Change::Invited(user)) = &change {
            self.record_invitation(*group, user, &place);
        }
        match change.and_then(|change| Movement::of(change, from)) {
            Some(Movement::Out(user)) => {
                self.record_departure(*group, user, from.clone(), place);
                self.journal.departures.settle(|it| it.place.id == *id, self.outputs);
            }
            Some(Movement::In(user)) => self.record_join(*group, &user, &place),
            None => {}
        }
    }
}
