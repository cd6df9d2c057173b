//! The stored values of a conversation. Their names begin with `c/` and the conversation's id in hexadecimal digits.
//!
//! | end of the name | value |
//! |---|---|
//! | `/record` | the target and the [`Record`] |
//! | `/admissions`, `/trusted`, `/known`, `/readers` | the current admissions, [`Trusted`], [`KnownRoots`] and [`Readers`] |
//! | `/own from` | [`Trusted::own_from`] |
//! | `/lost roots` | [`KnownRoots::lost`] |
//! | `/boxes` | the boxes of the current key epoch, and the members whom messages have not reached |
//! | `/resets`, `/users`, `/floors` | [`Resets`], [`KnownUsers`] and [`KnownFloors`] |
//! | `/opening`, `/past` | [`Opening`] and [`Past`], only in a group that needs them |
//! | `/listing` | `true` for [`Listing::Checked`], `false` for [`Listing::Shown`] |
//! | `/group`, `/own` | the MLS group, and this device's key event that is not in the key log yet |
//! | `/epoch/N`, `/epoch/N/P` | a key epoch's transcript, and a part of its sender keys |
//! | `/waiting/SEQ` | a message that is not decrypted yet, and its attributes |
//! | `/interrupted` | the ids of the messages that were waiting when a restore was noticed |
//!
//! A damaged value is dropped with all that depends on it. The device then gets the keys again like a new one.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use iris_e2ee::{KeyEventHash, Malformed, MlsGroup, Reader, SecretBytes, Writer};
use iris_types::{Attributes, ConversationId, InboxMessage, KeyEventNumber, Target, Timestamp, UserId};

use super::announce::Listing;
use super::ciphertext::{Ciphertext, Origin};
use super::fields::{Field, KIND, decode, encode, put};
use super::known_roots::KnownRoots;
use super::state::epoch::Epoch;
use super::state::floors::KnownFloors;
use super::state::known_users::{KnownUser, KnownUsers};
use super::state::opening::Opening;
use super::state::past::Past;
use super::state::readers::{Readers, Removal};
use super::state::record::{OpenRequest, Record};
use super::state::resets::Resets;
use super::state::trusted::Trusted;
use super::state::writing::OwnKeyEvent;
use super::state::{Conversation, Unsaved};
use crate::context::Context;

impl Conversation {
    pub(super) fn name(&self, end: impl std::fmt::Display) -> String {
        format!("c/{:032x}/{end}", u128::from_be_bytes(self.id.0))
    }

    /// Returns a conversation with the same id and without keys, which deletes the values of this one when it is stored.
    pub(super) fn replacement(&self, target: Target) -> Self {
        let epochs = self
            .epochs
            .iter()
            .flat_map(|(number, epoch)| epoch.names(self.name(format_args!("epoch/{number}"))));
        let waiting = self.waiting.seqs().map(|seq| self.name(format_args!("waiting/{seq}")));
        let single = [self.name("own"), self.name("lost roots"), self.name("opening"), self.name("past")];
        let obsolete = epochs.chain(waiting).chain(single).collect();
        let unsaved = Unsaved {
            record: true,
            admissions: true,
            resets: true,
            opening: false,
            past: false,
            listing: self.listing != Listing::Unknown,
            group: true,
            interrupted: !self.waiting.interrupted.is_empty(),
            epochs: BTreeSet::new(),
            obsolete,
        };
        let record = Record { unplaced: self.record.unplaced, ..Record::default() };
        Self { unsaved, record, ..Self::new(self.id, target) }
    }

    /// Stores the values that have changed.
    pub(super) fn save(&mut self, cx: &mut Context<'_>) {
        let unsaved = std::mem::take(&mut self.unsaved);
        let mut store = |name, bytes: Option<SecretBytes>| match bytes {
            Some(bytes) => cx.put(name, bytes),
            None => cx.delete(name),
        };
        unsaved.obsolete.into_iter().for_each(|name| store(name, None));
        // Without a record, the other values belong to nothing.
        if unsaved.record || unsaved.admissions || unsaved.resets || unsaved.opening || unsaved.listing {
            let record = encode(|writer| {
                self.target.put(writer);
                self.record.put(writer);
            });
            // A step that waits may run in every turn. It must store nothing, because each store causes a turn.
            let hash = KeyEventHash::of(&record).0;
            if self.stored_record.replace(hash) != Some(hash) {
                store(self.name("record"), Some(record));
            }
        }
        if unsaved.admissions {
            store(self.name("admissions"), self.admissions.as_ref().map(|value| encode(|w| value.put(w))));
            store(self.name("trusted"), self.trusted.as_ref().map(|value| encode(|w| value.put(w))));
            if let Some(trusted) = &self.trusted {
                store(self.name("own from"), trusted.own_from.map(|number| encode(|w| number.put(w))));
            }
            store(self.name("boxes"), Some(encode(|w| self.boxes.put(w))));
            store(self.name("known"), Some(encode(|w| self.known_roots.put(w))));
            if !self.known_roots.lost.is_empty() {
                store(self.name("lost roots"), Some(encode(|w| self.known_roots.lost.put(w))));
            }
            store(self.name("readers"), Some(encode(|w| self.readers.put(w))));
            store(self.name("users"), Some(encode(|w| self.known_users.put(w))));
            store(self.name("floors"), Some(encode(|w| self.floors.put(w))));
        }
        if unsaved.resets {
            store(self.name("resets"), Some(encode(|w| self.resets.put(w))));
        }
        if unsaved.opening {
            store(self.name("opening"), (!self.opening.is_empty()).then(|| encode(|w| self.opening.put(w))));
        }
        if unsaved.past {
            store(self.name("past"), Some(encode(|w| self.past.put(w))));
        }
        if unsaved.listing {
            let is_checked = (self.listing != Listing::Unknown).then_some(self.listing == Listing::Checked);
            store(self.name("listing"), is_checked.map(|it| encode(|w| it.put(w))));
        }
        if unsaved.interrupted {
            let ids = Some(&self.waiting.interrupted).filter(|ids| !ids.is_empty());
            store(self.name("interrupted"), ids.map(|ids| encode(|w| ids.put(w))));
        }
        if unsaved.group {
            store(self.name("group"), self.group.as_ref().map(MlsGroup::to_stored));
        }
        for number in unsaved.epochs {
            let name = self.name(format_args!("epoch/{number}"));
            if let Some(epoch) = self.epochs.get_mut(&number) {
                epoch.save(&name, cx);
            }
        }
    }

    /// Reads a conversation from its values, by the ends of their names. Removes the values that it uses.
    pub(super) fn restore(id: ConversationId, values: &mut BTreeMap<String, SecretBytes>) -> Option<Self> {
        let (target, record): (Target, Record) = take(values, "record", decode)?;
        let mut this = Self { record, ..Self::new(id, target) };
        this.admissions = take(values, "admissions", decode);
        this.trusted = take(values, "trusted", decode);
        if let Some(trusted) = &mut this.trusted {
            trusted.own_from = take(values, "own from", decode);
        }
        this.resets = take(values, "resets", decode).unwrap_or_default();
        this.opening = take(values, "opening", decode).unwrap_or_default();
        this.listing = match take(values, "listing", decode) {
            Some(true) => Listing::Checked,
            Some(false) => Listing::Shown,
            None => Listing::Unknown,
        };
        this.waiting.interrupted = take(values, "interrupted", decode).unwrap_or_default();
        if this.admissions.is_none() && this.record.epoch != KeyEventNumber::ZERO {
            (this.record.followed, this.record.epoch) = (None, KeyEventNumber::ZERO);
            return Some(this);
        }
        this.known_roots = take(values, "known", decode).unwrap_or_default();
        this.known_roots.lost = take(values, "lost roots", decode).unwrap_or_default();
        this.past = take(values, "past", decode).unwrap_or_default();
        this.readers = take(values, "readers", decode).unwrap_or_default();
        this.known_users = take(values, "users", decode).unwrap_or_default();
        this.boxes = take(values, "boxes", decode).unwrap_or_default();
        match take(values, "floors", decode) {
            Some(floors) => this.floors = floors,
            None => this.upgrade_floors(),
        }
        this.own_event = take(values, "own", OwnKeyEvent::from_stored);
        let numbers = |values: &BTreeMap<String, SecretBytes>, prefix| -> Vec<u64> {
            values.keys().filter_map(|name| name.strip_prefix(prefix)?.parse().ok()).collect()
        };
        for number in numbers(values, "epoch/") {
            this.epochs.extend(
                Epoch::restore(&format!("epoch/{number}"), values).map(|e| (KeyEventNumber(number), e)),
            );
        }
        if this.epochs.contains_key(&this.record.epoch) {
            this.group = take(values, "group", |bytes| MlsGroup::from_stored(bytes).ok());
        }
        for seq in numbers(values, "waiting/") {
            this.waiting.restore(take(values, &format!("waiting/{seq}"), decode_waiting));
        }
        Some(this)
    }
}

/// Reads a value, and removes it from `values` unless it is damaged.
fn take<T>(
    values: &mut BTreeMap<String, SecretBytes>,
    name: &str,
    read: impl FnOnce(&[u8]) -> Option<T>,
) -> Option<T> {
    read(values.get(name)?).inspect(|_| drop(values.remove(name)))
}

pub(super) fn encode_waiting(message: &InboxMessage) -> SecretBytes {
    let attributes = Bytes::from(message.body.attributes().encode());
    encode(|writer| _ = put(put(writer, message), &attributes))
}

/// Returns `None` for a damaged value, also if only its attributes are damaged: without them, a timer or an admin's deletion
/// would count as forged for good. The message stays unreadable in its chat, which fetches it again when it shows it.
fn decode_waiting(bytes: &[u8]) -> Option<InboxMessage> {
    let mut reader = Reader::stored(bytes, KIND).ok()?;
    let mut message: InboxMessage = Field::get(&mut reader).ok()?;
    // Version 0.2 has stored no attributes.
    if !reader.rest().is_empty() {
        let attributes: Bytes = Field::get(&mut reader).ok()?;
        message.body = message.body.with_attributes(Attributes::decode(&attributes).ok()?);
    }
    Some(message)
}

macro_rules! structs {
    ($($type:ident { $($field:ident),* $(; $rest:ident: $value:expr)? })*) => {$(
        impl Field for $type {
            fn put(&self, writer: &mut Writer) {
                $(self.$field.put(writer);)*
            }

            fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
                Ok(Self { $($field: Field::get(reader)?,)* $($rest: $value)? })
            }
        }
    )*};
}

structs! {
    Record {
        followed, is_behind, reserved, epoch, encrypted_after, allows_plain_text, entered, seen, unplaced, named,
        re_keyed_at, sent_since_re_key, must_re_key, departed, admitting, opens_history, doubted, announced, requests,
        asked_roots, repeats, welcome_needed_in, welcome_asked_in, newer_lists, ahead, witnessed, outside, signed,
        followed_after, removed, removed_founders
    }
    Ciphertext { id, body, after; origin: Origin::Loaded }
    OpenRequest { device, wishes, shared }
    Trusted { admissions, last, is_applied; own_from: None }
    KnownRoots { trusted_up_to, hashes, headers; lost: Default::default() }
    KnownFloors { of, from, followed_from, is_complete, trail, remembered, undelivered }
    KnownUsers { users }
    Opening { wish, askers, must_read_roster, is_asking; unstored: Default::default() }
    Past { read_up_to, current, epochs; unstored: Default::default() }
    KnownUser { identity, has_left_early, may_be_back }
    Resets { ended, oldest; unstored: Default::default() }
    InboxMessage { conversation, seq, id, from, with, sent_at, body; origin: None }
}

/// The layout of version 0.2, with empty values in place of its signers, introduction and suspicion, and two more fields.
impl Field for Readers {
    fn put(&self, writer: &mut Writer) {
        self.is_confirmed.put(writer);
        BTreeSet::<UserId>::new().put(writer);
        self.admitted.put(writer);
        None::<(UserId, Timestamp)>.put(writer);
        self.first_seen_from.put(writer);
        self.removals.put(writer);
        false.put(writer);
        self.began_after.put(writer);
        self.has_forgotten.put(writer);
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let is_confirmed = Field::get(reader)?;
        let _signers: BTreeSet<UserId> = Field::get(reader)?;
        let admitted = Field::get(reader)?;
        let _introduction: Option<(UserId, Timestamp)> = Field::get(reader)?;
        let first_seen_from = Field::get(reader)?;
        let removals = Field::get(reader)?;
        let _is_suspicious: bool = Field::get(reader)?;
        let began_after = Field::get(reader).unwrap_or_default();
        let has_forgotten = Field::get(reader).unwrap_or(true);
        Ok(Self {
            is_confirmed,
            admitted,
            first_seen_from,
            began_after,
            removals,
            has_forgotten,
            ..Self::default()
        })
    }
}

/// The layout of version 0.2, whose last flag is no longer used.
impl Field for Removal {
    fn put(&self, writer: &mut Writer) {
        put(put(put(writer, &self.shown), &self.logged), &false);
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let removal = Self { shown: Field::get(reader)?, logged: Field::get(reader)? };
        bool::get(reader).map(|_| removal)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used, reason = "the values of the test are valid")]
mod tests {
    use iris_types::{Body, BodyKind, ConversationTitle, MessageId, Seq};

    use super::*;

    #[test]
    fn waiting_message_is_read_with_all_its_attributes_or_not_at_all() {
        let from = UserId::new("alice").unwrap();
        let mut message = InboxMessage {
            conversation: ConversationId([1; 16]),
            seq: Seq(1),
            id: MessageId::from_parts(Timestamp(1), [1; 10]),
            from: from.clone(),
            with: ConversationTitle::User(from),
            sent_at: Timestamp(1),
            body: Body::new(BodyKind::ENCRYPTED, Bytes::from_static(&[0; 64])).unwrap(),
            origin: None,
        };
        let released = encode(|writer| message.put(writer));
        assert_eq!(decode_waiting(&released).as_ref(), Some(&message));

        let mut attributes = Attributes::new();
        attributes.expires_at = Some(Timestamp(9));
        message.body = message.body.with_attributes(attributes.clone());
        let whole = encode_waiting(&message);
        assert_eq!(decode_waiting(&whole).unwrap().body.attributes(), &attributes);
        for length in released.len() + 1..whole.len() {
            assert_eq!(decode_waiting(&whole[..length]), None, "{length}");
        }
        let unknown = encode(|writer| _ = put(put(writer, &message), &Bytes::from_static(&[255, 0, 0])));
        assert_eq!(decode_waiting(&unknown), None);
    }
}
