//! Messages, and their ids.

use std::collections::BTreeMap;

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{Body, ConversationId, MessageId, Seq, Timestamp};
use iris_vnode::codec::{Reader, put_varint};
use iris_vnode::rows::{MessageRow, author_id_key, message_id_key};
use iris_vnode::{Author, Malformed, Side};

use crate::ConversionError;
use crate::kinds::Kinds;
use crate::new_store::VnodeWriter;
use crate::old::Row;

/// Hashes of the requests that have created groups, as far as their ids have not expired.
pub(super) type Requests = BTreeMap<ConversationId, [u8; 16]>;

/// The use of a message id by one author in one conversation.
struct IdUse {
    id: MessageId,
    conversation: ConversationId,
    author: Author,
    seq: Seq,
    hash: [u8; 16],
}

/// Converts a message: author, id 16, sent-at 8, body.
pub(super) fn convert_message(
    key: &[u8],
    value: Bytes,
    kinds: &Kinds,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let mut reader = Reader::new(value, "message");
    let message = MessageRow {
        author: read_author(&mut reader)?,
        id: reader.message()?,
        sent_at: Timestamp(reader.u64()?),
        body: read_body(&mut reader, kinds)?,
    };
    to.put_dated(Table::Messages, message.sent_at, key, &message.encode())
}

/// Returns the kind of a message's body as 0.1 has stored it.
pub(crate) fn kind_of_message(value: Bytes) -> Result<u8, Malformed> {
    let mut reader = Reader::new(value, "message");
    read_author(&mut reader)?;
    let _id_and_sent_at = reader.bytes(24)?;
    reader.u8()
}

/// Converts the rows by which retries are recognised.
pub(super) fn convert_ids(
    rows: impl Iterator<Item = Result<Row, ConversionError>>,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<Requests, ConversionError> {
    let mut requests = Requests::new();
    // The uses that would all have the same short key. Their rows are neighbours.
    let mut same: Vec<IdUse> = Vec::new();
    for row in rows {
        let (key, value) = row?;
        let next = IdUse::decode(key, value)?;
        if let Author::Member(creator) = &next.author
            && ConversationId::group(creator, next.id) == next.conversation
        {
            requests.insert(next.conversation, next.hash);
        }
        if same.first().is_some_and(|first| first.short_key() != next.short_key()) {
            put_uses(std::mem::take(&mut same), to)?;
        }
        same.push(next);
    }
    put_uses(same, to)?;
    Ok(requests)
}

/// Writes the uses of one id. The first gets the short key, and the others get keys with their authors.
fn put_uses(mut uses: Vec<IdUse>, to: &mut VnodeWriter<'_, '_>) -> Result<(), ConversionError> {
    uses.sort_by_key(|one| one.seq);
    for (index, one) in uses.iter().enumerate() {
        let key =
            if index == 0 { one.short_key() } else { author_id_key(one.id, one.conversation, &one.author) };
        let mut value = Vec::new();
        put_varint(&mut value, one.seq.0);
        to.put_dated(Table::MessageIds, one.id.timestamp(), &key, &value)?;
    }
    Ok(())
}

impl IdUse {
    /// Reads a row of the table Dedup. Its value: seq 8, sent-at 8, hash 16 of the body or the request.
    fn decode(key: Bytes, value: Bytes) -> Result<Self, Malformed> {
        let mut key = Reader::new(key, "key of a message id");
        let mut value = Reader::new(value, "message id");
        let seq = Seq(value.u64()?);
        let _sent_at = value.u64()?;
        let id = key.message()?;
        let conversation = key.conversation()?;
        Ok(Self { id, conversation, author: read_author(&mut key)?, seq, hash: value.array()? })
    }

    fn short_key(&self) -> Bytes {
        message_id_key(self.id, self.conversation)
    }
}

/// Reads an author: the side of a direct conversation (0 or 1), or 2 and a name.
pub(super) fn read_author(reader: &mut Reader) -> Result<Author, Malformed> {
    match reader.u8()? {
        2 => reader.user().map(Author::Member),
        side => Side::from_number(side).map(Author::Side).ok_or(reader.malformed()),
    }
}

/// Reads a body: its kind 1, and all bytes that are left.
pub(super) fn read_body(reader: &mut Reader, kinds: &Kinds) -> Result<Body, Malformed> {
    let kind = kinds.convert(reader.u8()?);
    Body::new(kind, reader.rest()).map_err(|_| reader.malformed())
}
