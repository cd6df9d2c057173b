//! The stored values of a conversation. Their names begin with `c/` and the conversation's id in hexadecimal digits.
//!
//! | end of the name | value |
//! |---|---|
//! | `/record` | the target and the [`Record`] |
//! | `/admissions`, `/trusted`, `/known`, `/readers` | the current admissions, [`Trusted`], [`KnownRoots`] and [`Readers`] |
//! | `/boxes` | the boxes of the current key epoch, and the members whom messages have not reached |
//! | `/resets`, `/users` | [`Resets`] and [`KnownUsers`] |
//! | `/group`, `/own` | the MLS group, and this device's key event that is not in the key log yet |
//! | `/epoch/N`, `/epoch/N/P` | a key epoch's transcript, and a part of its sender keys |
//! | `/waiting/SEQ` | a message that is not decrypted yet |
//!
//! A damaged value is dropped with all that depends on it. The device then gets the keys again like a new one.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use iris_e2ee::{
    Admissions, CollectTree, KeyEventHash, KeysRequested, ListMark, Malformed, Member, MlsGroup, Pending,
    PublicKey, Reader, SecretBytes, Stored, Transcript, Writer,
};
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, GroupTitle, InboxMessage, KeyEventNumber, MessageId,
    Seq, Target, Timestamp, UserId,
};

use super::epoch::Epoch;
use super::known_roots::KnownRoots;
use super::put::OwnKeyEvent;
use super::readers::{Readers, Removal};
use super::resets::Resets;
use super::returned::{KnownUser, KnownUsers};
use super::send::Ciphertext;
use super::state::{Conversation, OpenRequest, Record, Trusted};
use crate::encryption::Context;

const KIND: Stored = Stored::new(192, "stored state of a conversation");

/// The values that have changed in this turn.
#[derive(Debug, Default)]
pub(super) struct Unsaved {
    pub(super) record: bool,
    pub(super) admissions: bool,
    pub(super) resets: bool,
    pub(super) group: bool,
    pub(super) epochs: BTreeSet<KeyEventNumber>,
    /// Names of values that are to be deleted.
    obsolete: Vec<String>,
}

/// A value with a stored layout. Fields follow each other, and collections follow their count.
pub(super) trait Field: Sized {
    fn put(&self, writer: &mut Writer);
    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed>;
}

pub(super) fn encode(write: impl FnOnce(&mut Writer)) -> SecretBytes {
    Writer::stored(KIND, write)
}

/// Reads a stored value. Bytes behind its fields are ignored, so that a later version can add some.
pub(super) fn decode<T: Field>(bytes: &[u8]) -> Option<T> {
    T::get(&mut Reader::stored(bytes, KIND).ok()?).ok()
}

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
        let obsolete = epochs.chain(waiting).chain([self.name("own")]).collect();
        let unsaved = Unsaved {
            record: true,
            admissions: true,
            resets: true,
            group: true,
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
        if unsaved.record || unsaved.admissions || unsaved.resets {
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
            store(self.name("boxes"), Some(encode(|w| self.boxes.put(w))));
            store(self.name("known"), Some(encode(|w| self.known_roots.put(w))));
            store(self.name("readers"), Some(encode(|w| self.readers.put(w))));
            store(self.name("users"), Some(encode(|w| self.known_users.put(w))));
        }
        if unsaved.resets {
            store(self.name("resets"), Some(encode(|w| self.resets.put(w))));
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
        this.resets = take(values, "resets", decode).unwrap_or_default();
        if this.admissions.is_none() && this.record.epoch != KeyEventNumber::ZERO {
            (this.record.followed, this.record.epoch) = (None, KeyEventNumber::ZERO);
            return Some(this);
        }
        this.known_roots = take(values, "known", decode).unwrap_or_default();
        this.readers = take(values, "readers", decode).unwrap_or_default();
        this.known_users = take(values, "users", decode).unwrap_or_default();
        this.boxes = take(values, "boxes", decode).unwrap_or_default();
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
            this.waiting.restore(take(values, &format!("waiting/{seq}"), decode));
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

macro_rules! fields {
    ($($type:ty: |$value:ident, $writer:ident| $put:expr, |$reader:ident| $get:expr;)*) => {$(
        impl Field for $type {
            fn put(&self, $writer: &mut Writer) {
                let $value = self;
                $put;
            }

            fn get($reader: &mut Reader<'_>) -> Result<Self, Malformed> {
                $get
            }
        }
    )*};
}

fields! {
    bool: |v, w| w.u8((*v).into()), |r| r.flag();
    u32: |v, w| w.u32(*v), |r| r.u32();
    Seq: |v, w| w.u64(v.0), |r| r.u64().map(Seq);
    Timestamp: |v, w| w.u64(v.0), |r| r.u64().map(Timestamp);
    KeyEventNumber: |v, w| w.u64(v.0), |r| r.key_event();
    ConversationId: |v, w| w.bytes(&v.0), |r| r.conversation();
    MessageId: |v, w| w.bytes(&v.to_bytes()), |r| MessageId::from_bytes(*r.array()?).map_err(|_| r.malformed());
    UserId: |v, w| w.name(v.as_bytes()), |r| r.user();
    Bytes: |v, w| w.sized(v), |r| r.sized().map(Bytes::copy_from_slice);
    Body: |v, w| w.sized(v.bytes()), |r| Body::new(BodyKind::ENCRYPTED, Bytes::get(r)?).map_err(|_| r.malformed());
    ListMark: |v, w| ListMark::write(Some(*v), w), |r| ListMark::read(r)?.ok_or(r.malformed());
    Admissions: |v, w| w.sized(&v.encode()), |r| Admissions::decode(r.sized()?);
    KeysRequested: |v, w| v.write(w), |r| KeysRequested::read(r);
    Transcript: |v, w| w.sized(&v.to_stored()), |r| Transcript::from_stored(r.sized()?);
    Pending: |v, w| w.sized(&v.to_stored()), |r| Pending::from_stored(r.sized()?);
    Member: |v, w| w.name(v.user.as_bytes()).name(v.device.as_bytes()).bytes(&v.key.0),
        |r| Ok(Member { user: r.user()?, device: r.device()?, key: PublicKey(*r.array()?) });
    Target: |v, w| match v {
        Target::User(user) => user.put(w.u8(0)),
        Target::Group(group) => group.put(w.u8(1)),
    }, |r| if r.flag()? { r.conversation().map(Target::Group) } else { r.user().map(Target::User) };
    ConversationTitle: |v, w| match v {
        ConversationTitle::User(user) => w.u8(0).name(user.as_bytes()),
        ConversationTitle::Group(title) => w.u8(1).sized(title.as_bytes()),
    }, |r| if r.flag()? {
        GroupTitle::from_bytes(r.sized()?).map(ConversationTitle::Group).map_err(|_| r.malformed())
    } else {
        r.user().map(ConversationTitle::User)
    };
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
    Ciphertext { id, body, after }
    OpenRequest { device, wishes, shared }
    Trusted { admissions, last, is_applied }
    KnownRoots { trusted_up_to, hashes, headers }
    KnownUsers { users }
    KnownUser { identity, may_be_back }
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

impl<const N: usize> Field for [u8; N] {
    fn put(&self, writer: &mut Writer) {
        writer.bytes(self);
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        reader.array().copied()
    }
}

impl<T: Field> Field for Option<T> {
    fn put(&self, writer: &mut Writer) {
        self.is_some().put(writer);
        self.iter().for_each(|value| value.put(writer));
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        reader.flag()?.then(|| T::get(reader)).transpose()
    }
}

impl<A: Field, B: Field> Field for (A, B) {
    fn put(&self, writer: &mut Writer) {
        self.0.put(writer);
        self.1.put(writer);
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        Ok((A::get(reader)?, B::get(reader)?))
    }
}

fn collect<T: Field, C: Default + Extend<T>>(reader: &mut Reader<'_>) -> Result<C, Malformed> {
    (0..reader.count(reader.rest().len())?).map(|_| T::get(reader)).try_collect_tree()
}

fields! {
    VecDeque<(Seq, ([u8; 8], MessageId))>: |v, w| v.iter().fold(w.count(v.len()), put), |r| collect::<(_, _), _>(r);
    VecDeque<(KeyEventNumber, [u8; 8])>: |v, w| v.iter().fold(w.count(v.len()), put), |r| collect::<(_, _), _>(r);
    BTreeSet<UserId>: |v, w| v.iter().fold(w.count(v.len()), put), |r| collect::<UserId, _>(r);
    BTreeSet<KeyEventNumber>: |v, w| v.iter().fold(w.count(v.len()), put), |r| collect::<KeyEventNumber, _>(r);
}

impl<K: Field + Ord, V: Field> Field for BTreeMap<K, V> {
    fn put(&self, writer: &mut Writer) {
        self.iter().fold(writer.count(self.len()), |writer, (key, value)| put(put(writer, key), value));
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        collect::<(K, V), _>(reader)
    }
}

pub(super) fn put<'a, T: Field>(writer: &'a mut Writer, value: &T) -> &'a mut Writer {
    value.put(writer);
    writer
}
