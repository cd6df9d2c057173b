//! Reads and writes the fields of a payload: big-endian numbers, names, bodies, and tagged fields at the end.

use bytes::Bytes;
use iris_types::request::RequestId;
use iris_types::{
    Body, BodyKind, ConversationId, ConversationTitle, ErrorCode, GroupTitle, KeyEventNumber, MessageId,
    Offset, Seq, Target, Timestamp, UserId,
};

/// Reason why a payload cannot be decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    #[error("the payload ends inside a field")]
    Truncated,
    #[error("what follows the last field is not a list of tagged fields")]
    Tail,
    #[error("a field holds a value that it never has")]
    Value,
    #[error("opcode {0:#04x} is unknown")]
    UnknownOpcode(u8),
    /// The frame is well formed, but a value in it is invalid, such as a user name. Only this request is refused, and
    /// the connection stays open.
    #[error("request {} is refused: {}", .0.request.0, .0.code)]
    Refused(RefusedRequest),
}

/// Id of a well-formed request that contains an invalid value, and the error code with which the server refuses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RefusedRequest {
    pub request: RequestId,
    pub code: ErrorCode,
}

/// The user or group that a request addresses, as read from the frame. A user's name is not validated yet.
#[derive(Clone, Copy)]
pub(crate) enum RawTarget<'a> {
    User(&'a [u8]),
    Group(ConversationId),
}

impl RawTarget<'_> {
    pub(crate) fn check(self) -> Result<Target, ErrorCode> {
        match self {
            Self::User(name) => user(name).map(Target::User),
            Self::Group(group) => Ok(Target::Group(group)),
        }
    }
}

/// Checks the name of a user that a client has sent.
pub(crate) fn user(name: &[u8]) -> Result<UserId, ErrorCode> {
    UserId::from_bytes(name).map_err(|_| ErrorCode::InvalidName)
}

/// Checks the name of a user that a client has sent. Returns `None` for an empty name.
pub(crate) fn optional_user(name: &[u8]) -> Result<Option<UserId>, ErrorCode> {
    if name.is_empty() { Ok(None) } else { user(name).map(Some) }
}

/// Checks a message id that a client has sent.
pub(crate) fn message_id(bytes: [u8; 16]) -> Result<MessageId, ErrorCode> {
    MessageId::from_bytes(bytes).map_err(|_| ErrorCode::InvalidId)
}

/// Reads the fields of a payload one after the other.
#[derive(Clone)]
pub struct Reader<'a> {
    rest: &'a [u8],
}

impl<'a> Reader<'a> {
    pub const fn new(payload: &'a [u8]) -> Self {
        Self { rest: payload }
    }

    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.rest.is_empty()
    }

    pub fn bytes(&mut self, count: usize) -> Result<&'a [u8], DecodeError> {
        let (field, rest) = self.rest.split_at_checked(count).ok_or(DecodeError::Truncated)?;
        self.rest = rest;
        Ok(field)
    }

    pub fn array<const N: usize>(&mut self) -> Result<[u8; N], DecodeError> {
        let (field, rest) = self.rest.split_first_chunk().ok_or(DecodeError::Truncated)?;
        self.rest = rest;
        Ok(*field)
    }

    pub fn u8(&mut self) -> Result<u8, DecodeError> {
        self.array().map(|[byte]| byte)
    }

    pub fn u16(&mut self) -> Result<u16, DecodeError> {
        self.array().map(u16::from_be_bytes)
    }

    pub fn u32(&mut self) -> Result<u32, DecodeError> {
        self.array().map(u32::from_be_bytes)
    }

    pub fn u64(&mut self) -> Result<u64, DecodeError> {
        self.array().map(u64::from_be_bytes)
    }

    /// Reads a byte that must be 0 or 1.
    pub fn flag(&mut self) -> Result<bool, DecodeError> {
        match self.u8()? {
            0 => Ok(false),
            1 => Ok(true),
            _ => Err(DecodeError::Value),
        }
    }

    /// Reads a request id. Fails for 0 and `u32::MAX`, which are reserved for the server's internal use.
    pub(crate) fn request(&mut self) -> Result<RequestId, DecodeError> {
        match self.u32()? {
            0 | u32::MAX => Err(DecodeError::Value),
            id => Ok(RequestId(id)),
        }
    }

    pub fn offset(&mut self) -> Result<Offset, DecodeError> {
        self.u64().map(Offset)
    }

    pub fn seq(&mut self) -> Result<Seq, DecodeError> {
        self.u64().map(Seq)
    }

    pub fn timestamp(&mut self) -> Result<Timestamp, DecodeError> {
        self.u64().map(Timestamp)
    }

    pub fn conversation(&mut self) -> Result<ConversationId, DecodeError> {
        self.array().map(ConversationId)
    }

    /// Reads a byte string with a 1-byte length prefix, such as a name, and returns it without the prefix.
    pub fn name(&mut self) -> Result<&'a [u8], DecodeError> {
        let length = self.u8()?;
        self.bytes(usize::from(length))
    }

    /// Reads a byte string with a 2-byte length prefix, and returns it without the prefix.
    pub fn long(&mut self) -> Result<&'a [u8], DecodeError> {
        let length = self.u16()?;
        self.bytes(usize::from(length))
    }

    /// Reads a byte string with a 2-byte length prefix, and returns a copy of it.
    pub(crate) fn copied(&mut self) -> Result<Bytes, DecodeError> {
        self.long().map(Bytes::copy_from_slice)
    }

    pub(crate) fn key_event(&mut self) -> Result<KeyEventNumber, DecodeError> {
        self.u64().map(KeyEventNumber)
    }

    /// Reads the target of a request: the name of a user, or a byte 0 and the id of a group.
    pub(crate) fn target(&mut self) -> Result<RawTarget<'a>, DecodeError> {
        match self.name()? {
            [] => self.conversation().map(RawTarget::Group),
            name => Ok(RawTarget::User(name)),
        }
    }

    /// Returns all bytes that are not read yet.
    pub(crate) fn take_rest(&mut self) -> &'a [u8] {
        std::mem::take(&mut self.rest)
    }

    /// Reads the kind of a body (1 byte), its length (2 bytes) and that number of bytes.
    pub(crate) fn body(&mut self) -> Result<(BodyKind, &'a [u8]), DecodeError> {
        let (kind, length) = (self.u8()?, self.u16()?);
        Ok((BodyKind(kind), self.bytes(usize::from(length))?))
    }

    /// Reads the name of a user in a frame from a server. If the name is not valid, the whole frame is invalid.
    pub fn user(&mut self) -> Result<UserId, DecodeError> {
        UserId::from_bytes(self.name()?).map_err(|_| DecodeError::Value)
    }

    /// Reads the title of a conversation from a server: the name of a user, or a byte 0 and the title of a group.
    pub(crate) fn peer(&mut self) -> Result<ConversationTitle, DecodeError> {
        match self.name()? {
            [] => self.title().map(ConversationTitle::Group),
            name => UserId::from_bytes(name).map(ConversationTitle::User).map_err(|_| DecodeError::Value),
        }
    }

    /// Reads the title of a group in a frame from a server. If the title is not valid, the whole frame is invalid.
    pub(crate) fn title(&mut self) -> Result<GroupTitle, DecodeError> {
        GroupTitle::from_bytes(self.name()?).map_err(|_| DecodeError::Value)
    }

    /// Reads a message id in a frame from a server. If the id is not valid, the whole frame is invalid.
    pub(crate) fn message_id(&mut self) -> Result<MessageId, DecodeError> {
        MessageId::from_bytes(self.array()?).map_err(|_| DecodeError::Value)
    }

    /// Reads a message body in a frame from a server. If the body is not valid, the whole frame is invalid.
    pub fn checked_body(&mut self) -> Result<Body, DecodeError> {
        let (kind, bytes) = self.body()?;
        Body::new(kind, Bytes::copy_from_slice(bytes)).map_err(|_| DecodeError::Value)
    }

    /// Reads a list: a 2-byte count, then that many items, each with `item`. `item_bytes_min` is the size of the
    /// smallest possible item. It bounds the memory that is reserved in advance, because the count may be forged.
    pub fn list<T>(
        &mut self,
        item_bytes_min: usize,
        mut item: impl FnMut(&mut Self) -> Result<T, DecodeError>,
    ) -> Result<Vec<T>, DecodeError> {
        let count = usize::from(self.u16()?);
        let mut items = Vec::with_capacity(count.min(self.rest.len() / item_bytes_min.max(1)));
        for _ in 0..count {
            items.push(item(self)?);
        }
        Ok(items)
    }

    /// Reads a list as `list` does: a 2-byte count, then that many items. Fails if the list is empty.
    pub(crate) fn batch<T>(
        &mut self,
        item_bytes_min: usize,
        item: impl FnMut(&mut Self) -> Result<T, DecodeError>,
    ) -> Result<Vec<T>, DecodeError> {
        let items = self.list(item_bytes_min, item)?;
        if items.is_empty() { Err(DecodeError::Value) } else { Ok(items) }
    }

    /// Skips the tagged fields, up to the end of the payload.
    pub fn finish(self) -> Result<(), DecodeError> {
        self.finish_with(|_, _| Ok(()))
    }

    /// Reads the rest of the payload as tagged fields, and calls `field` with the tag and content of each. A field is a
    /// tag (1 byte), a length (2 bytes) and the content. Fails if the last field is incomplete.
    pub fn finish_with(
        mut self,
        mut field: impl FnMut(u8, &[u8]) -> Result<(), DecodeError>,
    ) -> Result<(), DecodeError> {
        while !self.rest.is_empty() {
            let (tag, bytes) = self.tagged().map_err(|_| DecodeError::Tail)?;
            field(tag, bytes)?;
        }
        Ok(())
    }

    fn tagged(&mut self) -> Result<(u8, &'a [u8]), DecodeError> {
        let (tag, length) = (self.u8()?, self.u16()?);
        Ok((tag, self.bytes(usize::from(length))?))
    }
}

pub fn put_u16(out: &mut Vec<u8>, value: u16) {
    out.extend_from_slice(&value.to_be_bytes());
}

pub fn put_u32(out: &mut Vec<u8>, value: u32) {
    out.extend_from_slice(&value.to_be_bytes());
}

pub fn put_u64(out: &mut Vec<u8>, value: u64) {
    out.extend_from_slice(&value.to_be_bytes());
}

/// Appends `name` with a 1-byte length prefix. It must not be longer than 255 bytes.
pub fn put_name(out: &mut Vec<u8>, name: &[u8]) {
    out.push(name.len() as u8);
    out.extend_from_slice(name);
}

/// Appends `bytes` with a 2-byte length prefix. There must not be more than 65,535 bytes.
pub(crate) fn put_long(out: &mut Vec<u8>, bytes: &[u8]) {
    put_u16(out, bytes.len() as u16);
    out.extend_from_slice(bytes);
}

/// Appends the number of `items` (2 bytes), and each item with `put`.
pub(crate) fn put_list<T>(out: &mut Vec<u8>, items: &[T], mut put: impl FnMut(&mut Vec<u8>, &T)) {
    put_u16(out, items.len() as u16);
    items.iter().for_each(|item| put(out, item));
}

pub(crate) fn put_target(out: &mut Vec<u8>, target: &Target) {
    match target {
        Target::User(user) => put_name(out, user.as_bytes()),
        Target::Group(group) => {
            out.push(0);
            out.extend_from_slice(&group.0);
        }
    }
}

pub(crate) fn put_peer(out: &mut Vec<u8>, peer: &ConversationTitle) {
    match peer {
        ConversationTitle::User(user) => put_name(out, user.as_bytes()),
        ConversationTitle::Group(title) => {
            out.push(0);
            put_name(out, title.as_bytes());
        }
    }
}

/// Appends the kind of a body (1 byte), its length (2 bytes) and its bytes.
pub(crate) fn put_body(out: &mut Vec<u8>, body: &Body) {
    out.push(body.kind().0);
    put_u16(out, body.bytes().len() as u16);
    out.extend_from_slice(body.bytes());
}

/// Returns the number of bytes that [`put_name`] appends.
pub(crate) fn name_len(name: &[u8]) -> usize {
    1 + name.len()
}

/// Returns the number of bytes that [`put_target`] appends.
pub(crate) fn target_len(target: &Target) -> usize {
    match target {
        Target::User(user) => name_len(user.as_bytes()),
        Target::Group(_) => 17,
    }
}

/// Returns the number of bytes that [`put_peer`] appends.
pub(crate) fn peer_len(peer: &ConversationTitle) -> usize {
    match peer {
        ConversationTitle::User(user) => name_len(user.as_bytes()),
        ConversationTitle::Group(title) => 1 + name_len(title.as_bytes()),
    }
}

/// Returns the number of bytes that [`put_body`] appends.
pub(crate) fn body_len(body: &Body) -> usize {
    3 + body.bytes().len()
}

/// Returns the error for a well-formed request with an invalid value, such as a bad user name. The server refuses such
/// a request with `code`, instead of treating the frame as malformed.
pub(crate) const fn refused(request: RequestId, code: iris_types::ErrorCode) -> DecodeError {
    DecodeError::Refused(RefusedRequest { request, code })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unknown_tagged_fields_are_skipped_and_broken_ones_refused() {
        let check = |bytes: &[u8]| Reader::new(bytes).finish();
        assert_eq!(check(&[]), Ok(()));
        assert_eq!(check(&[9, 0, 0]), Ok(()));
        assert_eq!(check(&[9, 0, 2, 1, 1, 200, 0, 0]), Ok(()));
        for bad in [&[9][..], &[9, 0], &[9, 0, 1], &[9, 0, 1, 5, 3]] {
            assert_eq!(check(bad), Err(DecodeError::Tail), "{bad:?}");
        }
    }

    #[test]
    fn list_with_a_wrong_number_of_items_is_refused() {
        let mut reader = Reader::new(&[0xff, 0xff, 1, 2, 3]);
        assert_eq!(reader.list(1, Reader::u8), Err(DecodeError::Truncated));
        let mut reader = Reader::new(&[0, 2, 1, 2]);
        assert_eq!(reader.list(1, Reader::u8), Ok(vec![1, 2]));
    }
}
