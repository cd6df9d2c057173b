//! Erases messages that have expired. Reads hide them by themselves, so nothing depends on the time at which this runs.

use iris_client_base::{Content, MessageName, placeholder};
use iris_types::limits::TIMELINE_BATCH_ROWS;
use iris_types::{BodyKind, Seq, Timestamp};

use super::chat::has_run_out;
use super::fields::decode;
use super::keys::{self, EXPIRY, ITEM, STUB};
use super::relations::Relations;
use super::rows::{Expiry, Message, Named, earlier, structured};
use super::table::Transaction;

impl Transaction<'_> {
    /// Erases a batch of the messages that have expired up to `until`. Returns the time at which the next one does.
    pub(super) fn expire(&mut self, until: Timestamp) -> Option<Timestamp> {
        let later = keys::first_expiry(until.plus_millis(1));
        let due = self.scan(keys::start(EXPIRY), later.clone(), TIMELINE_BATCH_ROWS, false);
        for row in &due {
            self.delete(row.key.clone());
            if let Some(expiry) = decode(&row.value) {
                self.expire_message(&expiry);
            }
        }
        let next = self.scan(later, keys::end(EXPIRY), 1, false);
        if due.len() >= TIMELINE_BATCH_ROWS {
            return Some(until);
        }
        next.first().map(|row| Timestamp(keys::number_at(&row.key, 0)))
    }

    /// Gives a message of this device the end that the server has stamped on it.
    pub(super) fn stamp(&mut self, name: &MessageName, seq: Seq, at: Timestamp) {
        if let Some(stored) = self.message(ITEM, name, seq) {
            let message = Message { expires_at: earlier(stored.expires_at, Some(at)), ..stored.clone() };
            self.put_item(name, &message, Some(&stored));
        }
    }

    fn expire_message(&mut self, expiry: &Expiry) {
        let name = &expiry.name;
        let (base, seq) = expiry.place;
        let mut named = self.named(name);
        let place = named.seq(self.head.base);
        // A restore of the server does not prolong a message, although it gets a new time and seq.
        let seq = place.filter(|_| base != self.head.base).unwrap_or(seq);
        let message = self.message(ITEM, name, seq);
        if let Some(message) = &message {
            self.delete_item(name.conversation, message);
            self.leave_stub(name, message);
        }
        if let Some(target) = &named.target {
            self.erase(name, seq, None);
            self.forget_orphan(name, target);
        } else if place.is_none_or(|place| place == seq) {
            self.erase_versions(name, &mut named, message.as_ref());
            self.erase(name, seq, None);
            self.put(keys::name(name), &Named { is_expired: true, ..Named::default() });
        }
    }

    /// Leaves a stub unless the author has signed the end, because the server could drop messages by letting them expire.
    fn leave_stub(&mut self, name: &MessageName, message: &Message) {
        let is_signed = match structured(&message.entry.body) {
            Some(Content::Message { lifetime: Some(seconds), .. }) => {
                has_run_out(name.id.timestamp(), seconds, self.now)
            }
            _ => false,
        };
        if !is_signed && !message.is_deleted() {
            let mut stub = Message { relations: Relations::default(), ..message.clone() };
            // The hash of the text itself would confirm a guess.
            stub.entry.body = placeholder(BodyKind::NO_KEY).to_stub();
            self.put(keys::numbered(STUB, name.conversation, stub.entry.seq.0), &stub);
        }
    }

    /// Removes an expired relation whose target is no item. Other relations end with their target.
    fn forget_orphan(&mut self, relation: &MessageName, target: &MessageName) {
        let mut named = self.named(target);
        let item = named.seq(self.head.base).and_then(|seq| self.message(ITEM, target, seq));
        if item.is_none() {
            named.relations.retract(&relation.from, relation.id);
            self.put(keys::name(target), &named);
        }
    }
}
