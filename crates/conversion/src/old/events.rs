//! Turns the events in a chunk of 0.1 into the rows that 0.1 would have made of them.
//!
//! A chunk is a version byte (1) and events, each: vnode 2, epoch 8, kind 1, length 4, fields. Kinds:
//!
//! 1. direct message: conversation 16, lower member, higher member, side 1, seq 8, id 16, sent-at 8, hash 16, body
//! 2. entry of a direct message: user, offset 8, source, header, other user, origin device, shared body
//! 3. forward: destination 2, position 8, confirmed 8, forward
//! 4. stream: destination 2, last position 8, confirmed 8
//! 5. devices: user, row
//! 6. revoked devices: user, row
//! 7. group message: conversation 16, author, seq 8, id 16, sent-at 8, hash 16, body
//! 8. group: group 16, row
//! 9. member: group 16, user, row
//! 10. entries of a group message: source, header, author, title, number 2, each: offset 8 and recipient; shared body
//! 11. conversation of a user: conversation 16, user, row
//! 12. members of a direct conversation: conversation 16, row
//! 13. any other entry: user, offset 8, source, item
//! 14. settings: user, row
//! 15. last message of a member: group 16, user, row
//! 16. forward that gave no entry: source
//! 17. forward as in 3, without the bytes of the last message's body, with which it ends
//!
//! A *body* is its kind 1 and all further bytes. A *shared body* is 1 for the body of the chunk's last message, or 0 and
//! a body. A *header* is conversation 16, seq 8, id 16, sent-at 8. A *source* is the vnode 2 and position 8 of the
//! forward that brought an entry, or zeros.

use bytes::Bytes;
use iris_types::{Body, BodyKind, MembershipStatus, VnodeId};
use iris_vnode::codec::{Reader, put_varint};
use iris_vnode::{Malformed, Recipient};

use super::Table;

/// The rows that one event sets in a vnode.
pub(super) struct Event {
    pub(super) vnode: VnodeId,
    pub(super) epoch: u64,
    pub(super) rows: Vec<(Table, Bytes, Bytes)>,
}

/// Reader of the events of one chunk.
pub(super) struct EventReader {
    chunk: Reader,
    /// Body of the last message, with its kind.
    last_body: Option<Bytes>,
    rows: Vec<(Table, Bytes, Bytes)>,
}

/// Fields of a message that all its inbox entries have.
struct Message {
    header: [u8; 48],
    /// Name of the author behind its length.
    from: Vec<u8>,
    /// The other user's name behind its length, or 0 and the group's title behind its length.
    with: Vec<u8>,
    body: Bytes,
}

impl EventReader {
    pub(super) fn new(chunk: Bytes) -> Result<Self, Malformed> {
        let mut chunk = Reader::new(chunk, "chunk");
        if chunk.u8()? != 1 {
            return Err(chunk.malformed());
        }
        Ok(Self { chunk, last_body: None, rows: Vec::new() })
    }

    pub(super) fn next_event(&mut self) -> Result<Option<Event>, Malformed> {
        if self.chunk.is_empty() {
            return Ok(None);
        }
        let vnode = self.chunk.vnode()?;
        let epoch = self.chunk.u64()?;
        let kind = self.chunk.u8()?;
        let length = self.chunk.u32()? as usize;
        let mut fields = Reader::new(self.chunk.bytes(length)?, "event");
        self.read(kind, &mut fields)?;
        Ok(Some(Event { vnode, epoch, rows: std::mem::take(&mut self.rows) }))
    }

    fn read(&mut self, kind: u8, fields: &mut Reader) -> Result<(), Malformed> {
        let key = match kind {
            1 | 7 => return self.message(fields, kind == 7),
            2 => return self.direct_entry(fields),
            3 | 17 => return self.forward(fields, kind == 17),
            10 => return self.group_entries(fields),
            13 => return self.other_entry(fields),
            16 => return self.source(fields),
            4 => [b"s", &fields.bytes(2)?[..]].concat(),
            5 => [b"d", fields.user()?.as_bytes()].concat(),
            6 => [b"v", fields.user()?.as_bytes()].concat(),
            14 => [b"e", fields.user()?.as_bytes()].concat(),
            12 => [b"k", &fields.bytes(16)?[..]].concat(),
            8 => [b"g", &fields.bytes(16)?[..], &[0]].concat(),
            9 => [b"g", &fields.bytes(16)?[..], &[1], fields.user()?.as_bytes()].concat(),
            15 => [b"g", &fields.bytes(16)?[..], &[2], fields.user()?.as_bytes()].concat(),
            11 => {
                let conversation = fields.bytes(16)?;
                [b"x", fields.user()?.as_bytes(), &[0], &conversation, &[1]].concat()
            }
            _ => return Err(Malformed("kind of event")),
        };
        self.put(Table::Head, &[&key], &[&fields.rest()]);
        Ok(())
    }

    fn message(&mut self, fields: &mut Reader, is_group: bool) -> Result<(), Malformed> {
        let conversation = fields.bytes(16)?;
        let first = fields.user()?;
        let (author, members) = if is_group {
            ([&[2], &sized(first.as_bytes())[..]].concat(), vec![0])
        } else {
            let members = [sized(first.as_bytes()), sized(fields.user()?.as_bytes())].concat();
            (vec![fields.u8()?], members)
        };
        let seq = fields.bytes(8)?;
        let id = fields.bytes(16)?;
        let sent_at = fields.bytes(8)?;
        let hash = fields.bytes(16)?;
        let body = fields.rest();
        self.put(Table::History, &[&conversation, &seq], &[&author, &id, &sent_at, &body]);
        self.put(Table::Dedup, &[&id, &conversation, &author], &[&seq, &sent_at, &hash]);
        self.put(Table::Head, &[b"c", &conversation], &[&seq, &members]);
        if is_group && body.first() != Some(&BodyKind::CHANGE.0) {
            self.put(Table::Head, &[b"g", &conversation, &[2], first.as_bytes()], &[&seq, &[0; 8]]);
        }
        self.last_body = Some(body);
        Ok(())
    }

    fn direct_entry(&mut self, fields: &mut Reader) -> Result<(), Malformed> {
        let user = fields.user()?;
        let offset = fields.bytes(8)?;
        self.source(fields)?;
        let header = fields.array()?;
        let with = sized(fields.user()?.as_bytes());
        let origin = fields.optional_device()?;
        let from = if origin.is_some() { sized(user.as_bytes()) } else { with.clone() };
        let message = Message { header, from, with, body: self.shared_body(fields)? };
        let is_own = u8::from(origin.is_some());
        let origin = sized(origin.as_ref().map_or(&[], |device| device.as_bytes()));
        self.entry(
            user.as_bytes(),
            &offset,
            &[&[1], &header, &[is_own], &message.with, &origin, &message.body],
        );
        self.last_message(user.as_bytes(), MembershipStatus::Member, &message)
    }

    fn group_entries(&mut self, fields: &mut Reader) -> Result<(), Malformed> {
        self.source(fields)?;
        let header: [u8; 48] = fields.array()?;
        let author = fields.user()?;
        let title = sized(fields.title()?.as_bytes());
        let entries = (0..fields.u16()?).map(|_| Ok((fields.bytes(8)?, read_recipient(fields)?)));
        let entries: Vec<(Bytes, Recipient)> = entries.collect::<Result<_, Malformed>>()?;
        let with = [&[0], &title[..]].concat();
        let message =
            Message { header, from: sized(author.as_bytes()), with, body: self.shared_body(fields)? };
        let seq = Reader::new(Bytes::copy_from_slice(&header[16..]), "event").u64()?;
        for (offset, recipient) in entries {
            let user = recipient.user.as_bytes();
            let origin = sized(recipient.origin.as_ref().map_or(&[], |device| device.as_bytes()));
            self.entry(user, &offset, &[&[2], &header, &message.from, &title, &origin, &message.body]);
            self.last_message(user, recipient.standing, &message)?;
            if recipient.is_joining {
                // Everything before this message counts as read, and so does the message for its author.
                let is_own = recipient.user == author;
                let mut read = Vec::new();
                put_varint(&mut read, if is_own { seq } else { seq.saturating_sub(1) });
                let key: [&[u8]; 5] = [b"x", user, &[0], &header[..16], &[1]];
                self.put(Table::Head, &key, &[&read, &[u8::from(is_own), 0, 0, 0]]);
            }
        }
        Ok(())
    }

    fn other_entry(&mut self, fields: &mut Reader) -> Result<(), Malformed> {
        let user = fields.user()?;
        let offset = fields.bytes(8)?;
        self.source(fields)?;
        self.entry(user.as_bytes(), &offset, &[&fields.rest()]);
        Ok(())
    }

    fn forward(&mut self, fields: &mut Reader, lacks_body: bool) -> Result<(), Malformed> {
        let destination = fields.bytes(2)?;
        let position = fields.bytes(8)?;
        let confirmed = fields.bytes(8)?;
        let mut body = Bytes::new();
        if lacks_body {
            let mut last = Reader::new(self.last_body.clone().unwrap_or_default(), "body of a forward");
            let _kind = last.u8()?;
            body = last.rest();
        }
        self.put(Table::Stream, &[&destination, &position], &[&fields.rest(), &body]);
        self.put(Table::Head, &[b"s", &destination], &[&position, &confirmed]);
        Ok(())
    }

    /// Reads a source, and records that its forward was applied.
    fn source(&mut self, fields: &mut Reader) -> Result<(), Malformed> {
        let vnode = fields.bytes(2)?;
        let position: [u8; 8] = fields.array()?;
        if position != [0; 8] {
            self.put(Table::Head, &[b"w", &vnode], &[&position]);
        }
        Ok(())
    }

    fn shared_body(&self, fields: &mut Reader) -> Result<Bytes, Malformed> {
        if fields.flag()? { self.last_body.clone().ok_or(fields.malformed()) } else { Ok(fields.rest()) }
    }

    fn entry(&mut self, user: &[u8], offset: &[u8], item: &[&[u8]]) {
        self.put(Table::Inbox, &[user, &[0], offset], item);
        self.put(Table::Head, &[b"o", user], &[offset]);
    }

    /// Sets the row of a user's conversation list that shows the last message.
    fn last_message(
        &mut self,
        user: &[u8],
        standing: MembershipStatus,
        Message { header, from, with, body }: &Message,
    ) -> Result<(), Malformed> {
        let mut body = Reader::new(body.clone(), "body");
        let kind = BodyKind(body.u8()?);
        let preview = match kind {
            BodyKind::CHANGE | BodyKind::TEXT => {
                Body::new(kind, body.rest()).map_err(|_| body.malformed())?.preview()
            }
            _ => Bytes::new(),
        };
        self.put(
            Table::Head,
            &[b"x", user, &[0], &header[..16], &[0]],
            &[&header[16..24], &[standing.number()], with, from, &header[40..], &[kind.0], &preview],
        );
        Ok(())
    }

    /// Sets a row. Key and value are given in pieces.
    fn put(&mut self, table: Table, key: &[&[u8]], value: &[&[u8]]) {
        self.rows.push((table, key.concat().into(), value.concat().into()));
    }
}

/// Reads the recipient of a group message: user, flags 1 (1: is the author, 2: joins, 4: is invited, 8: is gone), and for
/// the author the device.
pub(crate) fn read_recipient(fields: &mut Reader) -> Result<Recipient, Malformed> {
    let user = fields.user()?;
    let flags = fields.u8()?;
    let standing = match flags & !3 {
        0 => MembershipStatus::Member,
        4 => MembershipStatus::Invited,
        8 => MembershipStatus::Gone,
        _ => return Err(fields.malformed()),
    };
    let origin = (flags & 1 != 0).then(|| fields.device()).transpose()?;
    Ok(Recipient { origin, standing, is_joining: flags & 2 != 0, ..Recipient::member(user) })
}

/// Returns a name behind its length.
fn sized(name: &[u8]) -> Vec<u8> {
    [&[name.len() as u8], name].concat()
}
