//! Encodes and decodes the fields of a conversation's stored values.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bytes::Bytes;
use iris_e2ee::{
    Admissions, CollectTree, Floors, KeysRequested, ListMark, Malformed, Member, Pending, PublicKey, Reader,
    SecretBytes, Stored, Transcript, Writer,
};
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, GroupTitle, KeyEventNumber, MessageId, Seq, Target,
    Timestamp, UserId,
};

pub(super) const KIND: Stored = Stored::new(192, "stored state of a conversation");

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
    u16: |v, w| w.bytes(&v.to_be_bytes()), |r| Ok(Self::from_be_bytes(*r.array()?));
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
    Floors: |v, w| w.sized(&v.encode()), |r| Floors::decode(r.sized()?);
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
    BTreeSet<MessageId>: |v, w| v.iter().fold(w.count(v.len()), put), |r| collect::<MessageId, _>(r);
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
