//! The request ListConversations, and its answer Conversations: a page of the user's conversations.

use bytes::Bytes;
use iris_types::limits::FRAME_PAYLOAD_BYTES_MAX;
use iris_types::request::{ConversationPage, ListConversations};
use iris_types::{BodyKind, ConversationSummary, ErrorCode, MembershipStatus, Preview};

use crate::payload::{Fields, Payload};
use crate::set_flags::read_flags;
use crate::wire::{DecodeError, Reader, name_len, peer_len, put_long, put_name, put_peer, put_u16, put_u64};

/// Fields of a ListConversations frame. The answer is sorted by the ids of the conversations.
///
/// ```text
/// 0    4  request
/// 4    1  1 when a conversation follows, 0: from the start
/// 5    16 conversation after which the page starts, a = 16 or 0 bytes
/// 5+a  2  items wanted, at least 1; the server may give fewer
///         tagged fields
/// ```
impl Payload for ListConversations {
    fn put(&self, out: &mut Vec<u8>) {
        out.push(u8::from(self.after.is_some()));
        if let Some(after) = self.after {
            out.extend_from_slice(&after.0);
        }
        put_u16(out, self.limit);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let after = if reader.flag()? { Some(reader.conversation()?) } else { None };
        let limit = reader.u16()?;
        Ok(if limit == 0 { Err(ErrorCode::BadFrame) } else { Ok(Self { after, limit }) })
    }
}

/// Fields of a Conversations frame, the answer to ListConversations. Conversations that do not fit one frame are left
/// for the next page.
///
/// ```text
/// 0  4  request
/// 4  1  1 when there are more
/// 5  2  number of items
/// 7     the items: conversation (16); length of the other member's name (1), other member, or a byte 0, length
///       of the group's title (1), title; 0 member, 1 invited, 2 gone (1); last seq (8); read up to this seq (8);
///       unread messages (8); flags, as in ConversationState (1); then of the last message:
///       length of the sender's name (1), sender, time of the commit (8), kind of the body (1),
///       length of the preview (2), preview
///       tagged fields: 1 = for each mute with an end, the index of its item (2) and the end, Unix milliseconds (8)
/// ```
impl Payload for ConversationPage {
    fn put(&self, out: &mut Vec<u8>) {
        let mut bytes = HEAD_BYTES;
        let fitting = self.items.iter().take_while(|item| {
            bytes += item_len(item);
            bytes <= FRAME_PAYLOAD_BYTES_MAX
        });
        let count = fitting.count();
        out.push(u8::from(self.more || count < self.items.len()));
        put_u16(out, count as u16);
        self.items.iter().take(count).for_each(|item| put_item(out, item));
        put_mute_ends(out, self.items.iter().take(count));
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let more = reader.flag()?;
        let mut items = reader.list(ITEM_BYTES_MIN, read_item)?;
        Reader::new(reader.take_rest()).finish_with(|tag, field| {
            if tag == TAG_MUTE_ENDS { read_mute_ends(field, &mut items) } else { Ok(()) }
        })?;
        Ok(Ok(Self { items, more }))
    }
}

const TAG_MUTE_ENDS: u8 = 1;
/// Bytes that the end of one mute adds to a page at most, with the head of the tagged field.
const MUTE_END_BYTES: usize = 13;
const ITEM_BYTES_MIN: usize = 57;
/// Size in bytes of the payload of a Conversations frame before its items: the request id, the byte that says if more
/// pages follow, and the number of items.
const HEAD_BYTES: usize = 7;

/// Returns the number of bytes that one conversation adds to a page at most.
fn item_len(item: &ConversationSummary) -> usize {
    let mute_end = if item.flags.mute_end().is_some() { MUTE_END_BYTES } else { 0 };
    53 + mute_end + peer_len(&item.with) + name_len(item.last.from.as_bytes()) + item.last.text.len()
}

fn put_item(out: &mut Vec<u8>, item: &ConversationSummary) {
    out.extend_from_slice(&item.conversation.0);
    put_peer(out, &item.with);
    out.push(item.standing.number());
    put_u64(out, item.last_seq.0);
    put_u64(out, item.read.0);
    put_u64(out, item.unread);
    out.push(item.flags.bits());
    put_name(out, item.last.from.as_bytes());
    put_u64(out, item.last.sent_at.0);
    out.push(item.last.kind.0);
    put_long(out, &item.last.text);
}

fn put_mute_ends<'a>(out: &mut Vec<u8>, items: impl Iterator<Item = &'a ConversationSummary>) {
    let mut field = Vec::new();
    for (index, item) in items.enumerate() {
        if let Some(end) = item.flags.mute_end() {
            put_u16(&mut field, index as u16);
            put_u64(&mut field, end.0);
        }
    }
    if !field.is_empty() {
        out.push(TAG_MUTE_ENDS);
        put_long(out, &field);
    }
}

fn read_mute_ends(field: &[u8], items: &mut [ConversationSummary]) -> Result<(), DecodeError> {
    let mut reader = Reader::new(field);
    while !reader.is_empty() {
        let item = items.get_mut(usize::from(reader.u16()?)).ok_or(DecodeError::Value)?;
        item.flags = item.flags.muted_until(reader.timestamp()?);
    }
    Ok(())
}

fn read_item(reader: &mut Reader<'_>) -> Result<ConversationSummary, DecodeError> {
    Ok(ConversationSummary {
        conversation: reader.conversation()?,
        with: reader.peer()?,
        standing: MembershipStatus::from_number(reader.u8()?).ok_or(DecodeError::Value)?,
        last_seq: reader.seq()?,
        read: reader.seq()?,
        unread: reader.u64()?,
        flags: read_flags(reader)?,
        last: read_preview(reader)?,
    })
}

fn read_preview(reader: &mut Reader<'_>) -> Result<Preview, DecodeError> {
    let (from, sent_at) = (reader.user()?, reader.timestamp()?);
    let (kind, text) = (BodyKind(reader.u8()?), reader.long()?);
    if kind == BodyKind::TEXT && std::str::from_utf8(text).is_err() {
        return Err(DecodeError::Value);
    }
    Ok(Preview { from, sent_at, kind, text: Bytes::copy_from_slice(text) })
}
