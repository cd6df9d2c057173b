//! Reads and writes the fields of stored values.
//!
//! Numbers and positions are variable-length integers ([`put_varint`]). Dates have 6 bytes. Ids are written as they
//! are. A length precedes each name and each message body. No field extends to the end of a value, so later versions
//! can append fields ([`TaggedFields`]).

use bytes::{BufMut, Bytes};
use iris_types::{
    Attributes, Body, BodyKind, ConversationId, ConversationTitle, DeviceId, DeviceLabel, Epoch, GroupTitle,
    MessageId, Offset, Position, Seq, Timer, Timestamp, UserId, VnodeId,
};

/// Bytes that precede the attributes of a body. No body and no reference to one begins with them, because none is empty.
///
/// Attributes stand before their body, and not at the end of the value, because rows, events, forwards and packets
/// contain bodies in many places.
const ATTRIBUTES_MARK: [u8; 3] = [0; 3];

/// Tag of the timer in the row of a group, and in that of the members of a direct conversation.
const TIMER_TAG: u64 = 1;

/// Error for stored bytes that cannot be decoded. It names the kind of value, for example "group row", and never
/// contains the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("malformed {0}")]
pub struct Malformed(pub &'static str);

/// Decoder that reads the fields of a stored value one after the other. Message bodies that it returns share the memory
/// of the value, and are not copied.
#[derive(Clone, Debug)]
pub struct Reader {
    bytes: Bytes,
    layout: &'static str,
}

impl Reader {
    /// Returns a reader for `bytes`. `layout` names the kind of value, for example "group row", for error messages.
    #[must_use]
    pub const fn new(bytes: Bytes, layout: &'static str) -> Self {
        Self { bytes, layout }
    }

    #[must_use]
    pub const fn malformed(&self) -> Malformed {
        Malformed(self.layout)
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.bytes.is_empty()
    }

    /// Checks that all bytes were read. This refuses values to which a newer version of Iris has appended fields.
    ///
    /// # Errors
    /// [`Malformed`] if there are more bytes.
    pub fn end(&self) -> Result<(), Malformed> {
        if self.is_empty() { Ok(()) } else { Err(self.malformed()) }
    }

    /// Returns a reader for the optional tagged fields at the end of the value. Call it after all mandatory fields were
    /// read.
    #[must_use]
    pub const fn tagged(self) -> TaggedFields {
        TaggedFields(self)
    }

    /// Reads `count` bytes.
    ///
    /// # Errors
    /// [`Malformed`] if there are fewer.
    pub fn bytes(&mut self, count: usize) -> Result<Bytes, Malformed> {
        if count > self.bytes.len() {
            return Err(self.malformed());
        }
        Ok(self.bytes.split_to(count))
    }

    /// Returns all bytes that were not read yet.
    pub fn rest(&mut self) -> Bytes {
        std::mem::take(&mut self.bytes)
    }

    /// Reads an array of `N` bytes.
    ///
    /// Fails with [`Malformed`] if fewer than `N` bytes are left. The other reading functions fail in the same way.
    pub fn array<const N: usize>(&mut self) -> Result<[u8; N], Malformed> {
        let array = self.bytes.first_chunk::<N>().copied().ok_or(Malformed(self.layout))?;
        self.bytes = self.bytes.slice(N..);
        Ok(array)
    }

    pub fn u8(&mut self) -> Result<u8, Malformed> {
        self.array::<1>().map(|[byte]| byte)
    }

    pub fn u16(&mut self) -> Result<u16, Malformed> {
        self.array().map(u16::from_be_bytes)
    }

    pub fn u32(&mut self) -> Result<u32, Malformed> {
        self.array().map(u32::from_be_bytes)
    }

    pub fn u64(&mut self) -> Result<u64, Malformed> {
        self.array().map(u64::from_be_bytes)
    }

    pub fn vnode(&mut self) -> Result<VnodeId, Malformed> {
        self.u16().map(VnodeId)
    }

    pub fn epoch(&mut self) -> Result<Epoch, Malformed> {
        self.varint().map(Epoch)
    }

    pub fn seq(&mut self) -> Result<Seq, Malformed> {
        self.varint().map(Seq)
    }

    pub fn offset(&mut self) -> Result<Offset, Malformed> {
        self.varint().map(Offset)
    }

    pub fn position(&mut self) -> Result<Position, Malformed> {
        self.varint().map(Position)
    }

    /// Reads a date, as written by [`put_date`].
    pub fn date(&mut self) -> Result<Timestamp, Malformed> {
        let [a, b, c, d, e, f] = self.array()?;
        Ok(Timestamp(u64::from_be_bytes([0, 0, a, b, c, d, e, f])))
    }

    pub fn conversation(&mut self) -> Result<ConversationId, Malformed> {
        self.array().map(ConversationId)
    }

    pub fn message(&mut self) -> Result<MessageId, Malformed> {
        MessageId::from_bytes(self.array()?).map_err(|_| self.malformed())
    }

    fn name(&mut self) -> Result<Bytes, Malformed> {
        let length = self.u8()?;
        self.bytes(usize::from(length))
    }

    pub fn user(&mut self) -> Result<UserId, Malformed> {
        UserId::from_bytes(&self.name()?).map_err(|_| self.malformed())
    }

    pub fn device(&mut self) -> Result<DeviceId, Malformed> {
        DeviceId::from_bytes(&self.name()?).map_err(|_| self.malformed())
    }

    /// Reads a user's name. `None` if its length is 0.
    pub fn optional_user(&mut self) -> Result<Option<UserId>, Malformed> {
        let name = self.name()?;
        if name.is_empty() {
            return Ok(None);
        }
        UserId::from_bytes(&name).map(Some).map_err(|_| self.malformed())
    }

    /// Reads a device's name. `None` if its length is 0.
    pub fn optional_device(&mut self) -> Result<Option<DeviceId>, Malformed> {
        let name = self.name()?;
        if name.is_empty() {
            return Ok(None);
        }
        DeviceId::from_bytes(&name).map(Some).map_err(|_| self.malformed())
    }

    /// Reads a device's label. `None` if its length is 0.
    pub fn optional_label(&mut self) -> Result<Option<DeviceLabel>, Malformed> {
        let label = self.name()?;
        if label.is_empty() {
            return Ok(None);
        }
        DeviceLabel::from_bytes(&label).map(Some).map_err(|_| self.malformed())
    }

    pub fn title(&mut self) -> Result<GroupTitle, Malformed> {
        GroupTitle::from_bytes(&self.name()?).map_err(|_| self.malformed())
    }

    /// Reads the title of a conversation: a user's name, or a zero byte and a group's title.
    pub fn conversation_title(&mut self) -> Result<ConversationTitle, Malformed> {
        let name = self.name()?;
        if name.is_empty() {
            return self.title().map(ConversationTitle::Group);
        }
        UserId::from_bytes(&name).map(ConversationTitle::User).map_err(|_| self.malformed())
    }

    /// Reads a boolean, stored as one byte that is 0 or 1.
    pub fn flag(&mut self) -> Result<bool, Malformed> {
        match self.u8()? {
            0 => Ok(false),
            1 => Ok(true),
            _ => Err(self.malformed()),
        }
    }

    /// Reads an integer in LEB128: 7 bits per byte, the lowest first. The highest bit of a byte is set if another byte
    /// follows. An unnecessary zero byte at the end is refused, so that each integer has only one encoding.
    pub fn varint(&mut self) -> Result<u64, Malformed> {
        let mut value = 0_u64;
        for shift in (0..64).step_by(7) {
            let byte = self.u8()?;
            let part = u64::from(byte & 0x7f);
            if shift == 63 && part > 1 || shift > 0 && byte == 0 {
                break;
            }
            value |= part << shift;
            if byte & 0x80 == 0 {
                return Ok(value);
            }
        }
        Err(self.malformed())
    }

    /// Reads an integer that may be negative, as written by [`put_difference`].
    fn difference(&mut self) -> Result<i64, Malformed> {
        let value = self.varint()?;
        Ok((value >> 1).cast_signed() ^ -(value & 1).cast_signed())
    }

    /// Reads the time at which a message was sent, as written by [`put_sent_at`].
    pub fn sent_at(&mut self, id: MessageId) -> Result<Timestamp, Malformed> {
        let difference = self.difference()?;
        id.timestamp().0.checked_add_signed(difference).map(Timestamp).ok_or(self.malformed())
    }

    /// Reads a count, such as the length of a list: a variable-length integer that has to fit into a `u32`.
    pub fn count(&mut self) -> Result<u32, Malformed> {
        u32::try_from(self.varint()?).map_err(|_| self.malformed())
    }

    /// Reads a length as a variable-length integer, and returns that many of the bytes after it.
    pub fn sized(&mut self) -> Result<Bytes, Malformed> {
        let length = usize::try_from(self.varint()?).map_err(|_| self.malformed())?;
        self.bytes(length)
    }

    /// Reads a message body with its attributes.
    pub fn body(&mut self) -> Result<Body, Malformed> {
        let attributes = self.attributes()?;
        let kind = BodyKind(self.u8()?);
        let body = Body::new(kind, self.sized()?).map_err(|_| self.malformed())?;
        Ok(match attributes {
            Some(attributes) => body.with_attributes(attributes),
            None => body,
        })
    }

    /// Reads the attributes that precede a body or a reference to one. `None` if there are none.
    #[inline]
    pub(crate) fn attributes(&mut self) -> Result<Option<Attributes>, Malformed> {
        if !self.bytes.starts_with(&ATTRIBUTES_MARK) {
            return Ok(None);
        }
        self.bytes(ATTRIBUTES_MARK.len())?;
        let attributes = Attributes::decode(&self.sized()?).ok().filter(|attributes| !attributes.is_empty());
        attributes.map(Some).ok_or(self.malformed())
    }
}

/// Reader for the optional fields at the end of a stored value, by which later versions extend its layout. Each field
/// has a tag, a length and bytes, and the tags ascend. A field that has its default value is not written.
///
/// A stored value with an unknown field is refused. A newer version wrote it, and this version would lose the field
/// when it writes the value again. (In frames, unknown fields are ignored.)
#[derive(Debug)]
pub struct TaggedFields(Reader);

impl TaggedFields {
    /// Returns the field with this tag. `None` if the value does not contain the field. Fields have to be taken in
    /// ascending order of their tags.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn take(&mut self, tag: u64) -> Result<Option<Reader>, Malformed> {
        let mut rest = self.0.clone();
        if rest.is_empty() || rest.varint()? != tag {
            return Ok(None);
        }
        let field = Reader::new(rest.sized()?, self.0.layout);
        self.0 = rest;
        Ok(Some(field))
    }

    /// Checks that all optional fields were taken. One that is left is unknown to this version.
    ///
    /// # Errors
    /// [`Malformed`] if a field is left.
    pub fn end(self) -> Result<(), Malformed> {
        self.0.end()
    }
}

/// Appends an optional field to a stored value, to be read with [`TaggedFields`]. Fields are written in ascending order
/// of their tags, and those with default values are left out.
pub fn put_tagged(into: &mut impl BufMut, tag: u64, field: &[u8]) {
    put_varint(into, tag);
    put_sized(into, field);
}

/// Writes the length of `bytes`, then the bytes.
pub fn put_sized(into: &mut impl BufMut, bytes: &[u8]) {
    put_varint(into, bytes.len() as u64);
    into.put_slice(bytes);
}

/// Writes a length byte and a name. The longest names are titles of groups, with at most 100 bytes.
#[inline]
pub fn put_name(into: &mut impl BufMut, name: &[u8]) {
    into.put_u8(u8::try_from(name.len()).unwrap_or(u8::MAX));
    // Many names are optional, and a copy of nothing still costs a call.
    if !name.is_empty() {
        into.put_slice(name);
    }
}

/// Writes the title of a conversation: a user's name, or a zero byte and a group's title.
pub fn put_conversation_title(into: &mut impl BufMut, peer: &ConversationTitle) {
    match peer {
        ConversationTitle::User(user) => put_name(into, user.as_bytes()),
        ConversationTitle::Group(title) => {
            into.put_u8(0);
            put_name(into, title.as_bytes());
        }
    }
}

/// Writes an integer in LEB128.
#[inline]
pub fn put_varint(into: &mut impl BufMut, mut value: u64) {
    while value >= 0x80 {
        into.put_u8((value & 0x7f) as u8 | 0x80);
        value >>= 7;
    }
    into.put_u8(value as u8);
}

/// Writes a date in 6 bytes: milliseconds since 1970, as in message ids. Dates after the year 10889 are written as the
/// last date that fits.
pub fn put_date(into: &mut impl BufMut, date: Timestamp) {
    let [_, _, bytes @ ..] = date.0.min((1 << 48) - 1).to_be_bytes();
    into.put_slice(&bytes);
}

/// Writes an integer that may be negative. Integers near 0 take one byte (the ZigZag encoding of Protocol Buffers).
fn put_difference(into: &mut impl BufMut, difference: i64) {
    put_varint(into, (difference.cast_unsigned() << 1) ^ (difference >> 63).cast_unsigned());
}

/// Writes the time at which a message was sent, as the difference from the time in the message's id. The difference is
/// usually small.
pub fn put_sent_at(into: &mut impl BufMut, id: MessageId, sent_at: Timestamp) {
    put_difference(into, sent_at.0.wrapping_sub(id.timestamp().0).cast_signed());
}

/// Writes attributes, which must not be empty: three zero bytes, length, [`Attributes::encode`].
#[cold]
pub(crate) fn put_attributes(into: &mut impl BufMut, attributes: &Attributes) {
    into.put_slice(&ATTRIBUTES_MARK);
    put_sized(into, &attributes.encode());
}

/// Writes a message body: its attributes if it has any, kind (1 byte), length, bytes.
pub fn put_body(into: &mut impl BufMut, body: &Body) {
    put_body_without_bytes(into, body);
    into.put_slice(body.bytes());
}

/// Writes a message body up to its bytes, which the caller has to append.
#[inline]
pub fn put_body_without_bytes(into: &mut impl BufMut, body: &Body) {
    if body.has_attributes() {
        put_attributes(into, body.attributes());
    }
    into.put_u8(body.kind().0);
    put_varint(into, body.bytes().len() as u64);
}

/// Appends a timer that is on to a row, as a tagged field with its seconds.
pub(crate) fn put_timer(bytes: &mut Vec<u8>, timer: Timer) {
    if let Some(seconds) = timer.seconds() {
        let mut field = Vec::new();
        put_varint(&mut field, seconds.into());
        put_tagged(bytes, TIMER_TAG, &field);
    }
}

/// Reads the field that [`put_timer`] has written.
pub(crate) fn take_timer(tagged: &mut TaggedFields) -> Result<Timer, Malformed> {
    let Some(mut field) = tagged.take(TIMER_TAG)? else { return Ok(Timer::OFF) };
    let timer = Timer::from_seconds(field.count()?).filter(|timer| *timer != Timer::OFF);
    field.end()?;
    timer.ok_or(field.malformed())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn reader(bytes: Vec<u8>) -> Reader {
        Reader::new(bytes.into(), "test")
    }

    #[test]
    fn sent_at_is_read_as_written_whatever_the_clock_of_the_sender() {
        let at = |millis| MessageId::from_parts(Timestamp(millis), [0; 10]);
        for (id, sent_at) in [(at(1_000), 1_000), (at(1_000), 999), (at(5), u64::MAX / 4), (at(1 << 47), 0)] {
            let mut bytes = Vec::new();
            put_sent_at(&mut bytes, id, Timestamp(sent_at));
            let mut reader = reader(bytes);
            assert_eq!((reader.sent_at(id), reader.is_empty()), (Ok(Timestamp(sent_at)), true));
        }
    }

    /// Reads a value whose layout has gained a field, and returns both parts: an integer, and the optional field with
    /// the tag 3. The field is 7 if the value does not contain it.
    fn read(bytes: Vec<u8>) -> Result<(u64, u64), Malformed> {
        let mut reader = reader(bytes);
        let first = reader.varint()?;
        let mut fields = reader.tagged();
        let added = fields.take(3)?.map(|mut field| field.varint()).transpose()?.unwrap_or(7);
        fields.end()?;
        Ok((first, added))
    }

    #[test]
    fn value_gains_a_field_without_a_migration() {
        let mut bytes = vec![1];
        assert_eq!(read(bytes.clone()), Ok((1, 7)), "a value of the version before");
        put_tagged(&mut bytes, 3, &[8]);
        assert_eq!(read(bytes.clone()), Ok((1, 8)));
        assert_eq!(
            reader(bytes.clone()).end(),
            Err(Malformed("test")),
            "the version before does not lose the field"
        );
        put_tagged(&mut bytes, 4, &[]);
        assert_eq!(read(bytes), Err(Malformed("test")), "a field of a still newer version");
    }

    #[test]
    fn integer_is_read_as_it_was_written_and_in_no_other_form() {
        let read = |bytes: &[u8]| reader(bytes.to_vec()).varint();
        for value in (0..64).flat_map(|bit| [(1_u64 << bit) - 1, 1 << bit]).chain([u64::MAX]) {
            let mut bytes = Vec::new();
            put_varint(&mut bytes, value);
            assert_eq!(read(&bytes), Ok(value));
            let last = bytes.len() - 1;
            bytes[last] |= 0x80;
            bytes.push(0);
            assert_eq!(read(&bytes), Err(Malformed("test")), "{value} in a longer form");
        }
        assert_eq!(read(&[[0xff; 9].as_slice(), &[2]].concat()), Err(Malformed("test")));
    }
}
