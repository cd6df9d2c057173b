//! Encodes and decodes the values of the timeline's table: a version, and then fields that follow each other.
//!
//! A value that cannot be read counts as missing. Bytes behind its fields are ignored, so that a later version can add some.
//! The rows of the intake have used that room for further arrivals.

use bytes::Bytes;
use iris_client_base::{MessageName, MessageNumber};
use iris_e2ee::{Malformed, Reader, Writer};
use iris_types::{
    Attributes, Body, BodyKind, ConversationId, ConversationTitle, Flags, GroupTitle, HistoryEntry,
    KeyPrefix, MembershipStatus, MessageId, Offset, Seq, Target, Timestamp, UserId,
};

const VERSION: u8 = 1;

/// A value with a stored layout.
pub(super) trait Field: Sized {
    fn put(&self, writer: &mut Writer);
    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed>;
}

pub(super) fn encode(value: &impl Field) -> Bytes {
    let mut writer = Writer::default();
    value.put(writer.u8(VERSION));
    Bytes::copy_from_slice(writer.written())
}

pub(super) fn decode<T: Field>(bytes: &[u8]) -> Option<T> {
    let fields = bytes.strip_prefix(&[VERSION])?;
    T::get(&mut Reader::new(fields, "row of the timeline")).ok()
}

/// Stores a struct as the named fields, in this order. Fields behind a semicolon are not stored, and start empty.
macro_rules! record {
    ($type:ty { $($field:ident),* $(; $($unstored:ident),*)? }) => {
        impl $crate::fields::Field for $type {
            fn put(&self, writer: &mut iris_e2ee::Writer) {
                $($crate::fields::Field::put(&self.$field, writer);)*
            }

            fn get(reader: &mut iris_e2ee::Reader<'_>) -> Result<Self, iris_e2ee::Malformed> {
                Ok(Self {
                    $($field: $crate::fields::Field::get(reader)?,)*
                    $($($unstored: Default::default(),)*)?
                })
            }
        }
    };
}
pub(super) use record;

macro_rules! values {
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

values! {
    bool: |v, w| w.u8((*v).into()), |r| r.flag();
    u32: |v, w| w.u32(*v), |r| r.u32();
    u64: |v, w| w.u64(*v), |r| r.u64();
    Seq: |v, w| w.u64(v.0), |r| r.u64().map(Seq);
    Offset: |v, w| w.u64(v.0), |r| r.u64().map(Offset);
    Timestamp: |v, w| w.u64(v.0), |r| r.u64().map(Timestamp);
    KeyPrefix: |v, w| w.u64(v.0), |r| r.u64().map(KeyPrefix);
    MessageNumber: |v, w| w.u64(v.0), |r| r.u64().map(MessageNumber);
    ConversationId: |v, w| w.bytes(&v.0), |r| r.conversation();
    MessageId: |v, w| w.bytes(&v.to_bytes()), |r| MessageId::from_bytes(*r.array()?).map_err(|_| r.malformed());
    UserId: |v, w| w.name(v.as_bytes()), |r| r.user();
    String: |v, w| w.sized(v.as_bytes()), |r| String::from_utf8(r.sized()?.to_vec()).map_err(|_| r.malformed());
    MembershipStatus: |v, w| w.u8(v.number()), |r| MembershipStatus::from_number(r.u8()?).ok_or(r.malformed());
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

record!(MessageName { conversation, id, from });
record!(HistoryEntry { seq, id, from, sent_at, body });

/// Bit beside those of the flags, which says that the end of the mute follows.
const HAS_MUTE_END: u8 = 128;

impl Field for Flags {
    fn put(&self, writer: &mut Writer) {
        match self.mute_end() {
            Some(end) => writer.u8(self.bits() | HAS_MUTE_END).u64(end.0),
            None => writer.u8(self.bits()),
        };
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let bits = reader.u8()?;
        let flags = Self::from_bits(bits & !HAS_MUTE_END).ok_or(reader.malformed())?;
        Ok(if bits & HAS_MUTE_END == 0 { flags } else { flags.muted_until(Field::get(reader)?) })
    }
}

impl Field for Body {
    fn put(&self, writer: &mut Writer) {
        writer.u8(self.kind().0).sized(self.bytes()).sized(&self.attributes().encode());
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let malformed = reader.malformed();
        let kind = BodyKind(reader.u8()?);
        let body = Body::new(kind, Bytes::copy_from_slice(reader.sized()?)).map_err(|_| malformed)?;
        Ok(body.with_attributes(Attributes::decode(reader.sized()?).map_err(|_| malformed)?))
    }
}

impl<T: Field> Field for Option<T> {
    fn put(&self, writer: &mut Writer) {
        self.is_some().put(writer);
        if let Some(value) = self {
            value.put(writer);
        }
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        reader.flag()?.then(|| T::get(reader)).transpose()
    }
}

impl<T: Field> Field for Vec<T> {
    fn put(&self, writer: &mut Writer) {
        writer.count(self.len());
        self.iter().for_each(|value| value.put(writer));
    }

    fn get(reader: &mut Reader<'_>) -> Result<Self, Malformed> {
        let mut values = Self::new();
        for _ in 0..reader.u32()? {
            values.push(T::get(reader)?);
        }
        Ok(values)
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
