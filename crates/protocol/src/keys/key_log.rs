//! The requests about the key log of a conversation, their answers, and the inbox entry KeyNotice.

use bytes::Bytes;
use iris_types::keys::{
    KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, KeyNotice, PutKeyEvent, PutKeyEventPart, ReadKeyEvent,
    ReadKeyLog,
};
use iris_types::limits::{
    KEY_EVENT_BYTES_MAX, KEY_EVENT_HEAD_BYTES_MAX, KEY_EVENT_NOTIFIED_MAX, KEY_EVENT_PART_BYTES,
    KEY_EVENT_PARTS_MAX, UNDELIVERED_USERS_MAX,
};
use iris_types::{KeyEventNumber, Offset};

use crate::payload::{Fields, Payload, bounded};
use crate::wire::{
    DecodeError, Reader, put_list, put_long, put_name, put_target, put_u16, put_u32, put_u64, target_len,
    user,
};

/// Tag of the field in a KeyLog frame with the members whom messages have not reached.
const TAG_UNDELIVERED: u8 = 1;

/// Fields of a PutKeyEvent frame. Answered with Done.
///
/// ```text
/// 0     4  request
/// 4     t  target
/// 4+t   8  the key event that it follows
/// 12+t  1  kind; 0 is refused, because only the server writes it
/// 13+t  32 SHA-256 of all bytes
/// 45+t  2  number of parts that were sent before
/// 47+t  2  length of the rest, r, at least 1
/// 49+t  r  rest
///       2  number of users to notify, then their names
///          tagged fields
/// ```
impl Payload for PutKeyEvent {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        put_u64(out, self.after.0);
        out.push(self.kind.0);
        out.extend_from_slice(&self.hash);
        put_u16(out, self.parts);
        put_long(out, &self.rest);
        put_list(out, &self.notify, |out, user| put_name(out, user.as_bytes()));
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (target, after, kind) = (reader.target()?, reader.key_event()?, KeyEventKind(reader.u8()?));
        let (hash, parts, rest) = (reader.array()?, reader.u16()?, reader.copied()?);
        let notify = reader.list(1, Reader::name)?;
        let is_in_bounds = kind != KeyEventKind::MEMBERSHIP_CHANGED
            && (1..=KEY_EVENT_PART_BYTES).contains(&rest.len())
            && usize::from(parts) * KEY_EVENT_PART_BYTES + rest.len() <= KEY_EVENT_BYTES_MAX
            && notify.len() <= KEY_EVENT_NOTIFIED_MAX;
        Ok(bounded(is_in_bounds, notify).and_then(|notify| {
            let notify = notify.into_iter().map(user).collect::<Result<_, _>>()?;
            Ok(Self { target: target.check()?, after, kind, hash, parts, rest, notify })
        }))
    }
}

/// Fields of a PutKeyEventPart frame. Answered with Done.
///
/// ```text
/// 0     4  request
/// 4     t  target
/// 4+t   8  the key event that it follows
/// 12+t  32 SHA-256 of all bytes of the key event
/// 44+t  2  number of the part, from 0
/// 46+t  2  length of the part; the conversation refuses any but 49,152
/// 48+t     the part, and tagged fields
/// ```
impl Payload for PutKeyEventPart {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        put_u64(out, self.after.0);
        out.extend_from_slice(&self.hash);
        put_u16(out, self.part);
        put_long(out, &self.bytes);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (target, after, hash) = (reader.target()?, reader.key_event()?, reader.array()?);
        let (part, bytes) = (reader.u16()?, reader.copied()?);
        let is_in_bounds = usize::from(part) < KEY_EVENT_PARTS_MAX && bytes.len() <= KEY_EVENT_PART_BYTES;
        Ok(target.check().and_then(|target| bounded(is_in_bounds, Self { target, after, hash, part, bytes })))
    }
}

/// Fields of a ReadKeyLog frame.
///
/// ```text
/// 0     4  request
/// 4     t  target
/// 4+t   1  0: the oldest after the key event; 1: the newest up to it
/// 5+t   8  key event
/// 13+t  2  key events wanted, 0 or more; the server may give fewer
/// 15+t     tagged fields
/// ```
impl Payload for ReadKeyLog {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        let (KeyLogFrom::After(number) | KeyLogFrom::UpTo(number)) = self.from;
        out.push(u8::from(matches!(self.from, KeyLogFrom::UpTo(_))));
        put_u64(out, number.0);
        put_u16(out, self.limit);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (target, is_up_to, number) = (reader.target()?, reader.flag()?, reader.key_event()?);
        let from = if is_up_to { KeyLogFrom::UpTo(number) } else { KeyLogFrom::After(number) };
        let limit = reader.u16()?;
        Ok(target.check().map(|target| Self { target, from, limit }))
    }
}

/// Fields of a KeyLog frame, the answer to ReadKeyLog.
///
/// ```text
/// 0   4  request
/// 4   8  the last key event
/// 12  8  the last key event that has created an MLS group
/// 20  2  number of key events
/// 22     the key events: number (8), kind (1), length of the author's name (1), author, seq (8), time (8),
///        length (4), SHA-256 (32), length of the head (2), head
///        tagged fields; 1: a list of members whom messages have not reached, each a name and a seq (8)
/// ```
impl Payload for KeyLogPage {
    fn put(&self, out: &mut Vec<u8>) {
        put_u64(out, self.last.0);
        put_u64(out, self.created.0);
        put_list(out, &self.events, put_event);
        if !self.undelivered.is_empty() {
            let mut field = Vec::new();
            put_list(&mut field, &self.undelivered, |out, (user, seq)| {
                put_name(out, user.as_bytes());
                put_u64(out, seq.0);
            });
            out.push(TAG_UNDELIVERED);
            put_long(out, &field);
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (last, created) = (reader.key_event()?, reader.key_event()?);
        let events = reader.list(EVENT_BYTES_MIN, read_event)?;
        let mut undelivered = Vec::new();
        reader.clone().finish_with(|tag, bytes| {
            if tag == TAG_UNDELIVERED {
                undelivered = Reader::new(bytes).list(10, |item| Ok((item.user()?, item.seq()?)))?;
            }
            Ok(())
        })?;
        let is_in_bounds = created <= last
            && undelivered.len() <= UNDELIVERED_USERS_MAX
            && events.is_sorted_by(|one, next| one.number.next() == Some(next.number))
            && events.iter().all(|event| (1..=last.0).contains(&event.number.0));
        Ok(bounded(is_in_bounds, Self { last, created, events, undelivered }))
    }
}

const EVENT_BYTES_MIN: usize = 65;

fn put_event(out: &mut Vec<u8>, event: &KeyEvent) {
    put_u64(out, event.number.0);
    out.push(event.kind.0);
    put_name(out, event.author.as_bytes());
    put_u64(out, event.seq.0);
    put_u64(out, event.at.0);
    put_u32(out, event.length);
    out.extend_from_slice(&event.hash);
    put_long(out, &event.head);
}

fn read_event(reader: &mut Reader<'_>) -> Result<KeyEvent, DecodeError> {
    let (number, kind, author) = (reader.key_event()?, KeyEventKind(reader.u8()?), reader.user()?);
    let (seq, at, length) = (reader.seq()?, reader.timestamp()?, reader.u32()?);
    let (hash, head) = (reader.array()?, reader.copied()?);
    let whole = length as usize;
    if whole > KEY_EVENT_BYTES_MAX || head.len() != whole.min(KEY_EVENT_HEAD_BYTES_MAX) {
        return Err(DecodeError::Value);
    }
    Ok(KeyEvent { number, kind, author, seq, at, length, hash, head })
}

/// Fields of a ReadKeyEvent frame.
///
/// ```text
/// 0     4  request
/// 4     t  target
/// 4+t   8  key event
/// 12+t  4  first byte wanted
/// 16+t  2  number of bytes wanted, 1 to 49,152
/// 18+t     tagged fields
/// ```
impl Payload for ReadKeyEvent {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        put_u64(out, self.number.0);
        put_u32(out, self.from);
        put_u16(out, self.length);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (target, number) = (reader.target()?, reader.key_event()?);
        let (from, length) = (reader.u32()?, reader.u16()?);
        let is_in_bounds = (1..=KEY_EVENT_PART_BYTES).contains(&usize::from(length));
        Ok(target.check().and_then(|target| bounded(is_in_bounds, Self { target, number, from, length })))
    }
}

/// Fields of a KeyEventBytes frame, the answer to ReadKeyEvent.
///
/// ```text
/// 0  4  request
/// 4  2  number of bytes
/// 6     the bytes, and tagged fields
/// ```
impl Payload for Bytes {
    fn put(&self, out: &mut Vec<u8>) {
        put_long(out, self);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        reader.copied().map(|bytes| bounded(bytes.len() <= KEY_EVENT_PART_BYTES, bytes))
    }
}

/// Appends the fields of a KeyNotice, an inbox entry.
///
/// ```text
/// 0   8  offset
/// 8   8  time, Unix milliseconds
/// 16  8  key event; 0: the notice is about the user's own keys
/// 24  t  target, only with a key event
/// ```
pub(crate) fn put_notice(out: &mut Vec<u8>, offset: Offset, notice: &KeyNotice) {
    put_u64(out, offset.0);
    put_u64(out, notice.at.0);
    let Some((target, number)) = &notice.key_event else { return put_u64(out, 0) };
    put_u64(out, number.0);
    put_target(out, target);
}

/// Returns the number of bytes that [`put_notice`] appends.
pub(crate) fn notice_len(notice: &KeyNotice) -> usize {
    24 + notice.key_event.as_ref().map_or(0, |(target, _)| target_len(target))
}

/// Reads the fields of a KeyNotice that follow its offset.
pub(crate) fn read_notice(reader: &mut Reader<'_>) -> Result<KeyNotice, DecodeError> {
    let (at, number) = (reader.timestamp()?, reader.key_event()?);
    if number == KeyEventNumber::ZERO {
        return Ok(KeyNotice { key_event: None, at });
    }
    let target = reader.target()?.check().map_err(|_| DecodeError::Value)?;
    Ok(KeyNotice { key_event: Some((target, number)), at })
}
