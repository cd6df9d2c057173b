//! The request ReadReceipts, and its answer Receipts: the members who have received and read a message. The inbox
//! entries Receipt and GroupReceipt report deliveries and reads to the author without a request.

use iris_types::request::ReadReceipts;
use iris_types::{ErrorCode, GroupReceipt, Offset, Receipt, ReceiptMarkers, ReceiptPage, UserId};

use crate::payload::{Fields, Payload};
use crate::wire::{
    DecodeError, Reader, name_len, optional_user, put_name, put_target, put_u16, put_u32, put_u64,
};

/// Fields of a ReadReceipts frame. The answer is sorted by the members' names.
///
/// ```text
/// 0      4  request
/// 4      t  target: length of the other member's name (1), other member; or a byte 0, group (16)
/// 4+t    8  seq
/// 12+t   1  length of the name after which the page starts, n; 0: from the start
/// 13+t   n  that name
/// 13+t+n 2  items wanted, at least 1; the server may give fewer
///           tagged fields
/// ```
impl Payload for ReadReceipts {
    fn put(&self, out: &mut Vec<u8>) {
        put_target(out, &self.target);
        put_u64(out, self.seq.0);
        put_name(out, self.after.as_ref().map_or(&[], UserId::as_bytes));
        put_u16(out, self.limit);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (target, seq) = (reader.target()?, reader.seq()?);
        let (after, limit) = (reader.name()?, reader.u16()?);
        if limit == 0 {
            return Ok(Err(ErrorCode::BadFrame));
        }
        Ok(target.check().and_then(|target| Ok(Self { target, seq, after: optional_user(after)?, limit })))
    }
}

/// Fields of a Receipts frame, the answer to ReadReceipts. The counts of members do not include the author of the
/// message. A page has at most 256 items with at most 81 bytes each, so it always fits one frame.
///
/// ```text
/// 0   4  request
/// 4   4  members who have received it
/// 8   4  members who have read it
/// 12  4  members who should receive it
/// 16  1  1 when there are more items
/// 17  2  number of items
/// 19     the items: length of the name (1), user, delivered up to this seq (8), read up to this seq (8)
///        tagged fields
/// ```
impl Payload for ReceiptPage {
    fn put(&self, out: &mut Vec<u8>) {
        put_u32(out, self.delivered);
        put_u32(out, self.read);
        put_u32(out, self.members);
        out.push(u8::from(self.more));
        put_u16(out, self.recipients.len() as u16);
        for (user, marks) in &self.recipients {
            put_name(out, user.as_bytes());
            put_marks(out, *marks);
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (delivered, read, members) = (reader.u32()?, reader.u32()?, reader.u32()?);
        let more = reader.flag()?;
        let by = reader.list(ITEM_BYTES_MIN, |reader| Ok((reader.user()?, read_marks(reader)?)))?;
        Ok(Ok(Self { delivered, read, members, recipients: by, more }))
    }
}

const ITEM_BYTES_MIN: usize = 18;

/// Appends the fields of a Receipt, the inbox entry that tells an author in a direct conversation up to which `seq` the
/// other user has received and read the messages.
///
/// ```text
/// 0    8  offset
/// 8    16 conversation
/// 24   1  length of the name, n
/// 25   n  user
/// 25+n 8  delivered up to this seq
/// 33+n 8  read up to this seq
/// 41+n 8  time, Unix milliseconds
/// ```
pub(crate) fn put_receipt(out: &mut Vec<u8>, offset: Offset, receipt: &Receipt) {
    put_u64(out, offset.0);
    out.extend_from_slice(&receipt.conversation.0);
    put_name(out, receipt.user.as_bytes());
    put_marks(out, receipt.marks);
    put_u64(out, receipt.at.0);
}

/// Returns the number of bytes that [`put_receipt`] appends.
pub(crate) fn receipt_len(receipt: &Receipt) -> usize {
    48 + name_len(receipt.user.as_bytes())
}

pub(crate) fn read_receipt(reader: &mut Reader<'_>) -> Result<Receipt, DecodeError> {
    Ok(Receipt {
        conversation: reader.conversation()?,
        user: reader.user()?,
        marks: read_marks(reader)?,
        at: reader.timestamp()?,
    })
}

/// Appends the fields of a GroupReceipt. This is an inbox entry for an author in a group: the number of members who
/// have received and read the author's last message.
///
/// ```text
/// 0   8  offset
/// 8   16 group
/// 24  8  seq of that message
/// 32  4  members who have received it
/// 36  4  members who have read it
/// 40  4  members who should receive it
/// 44  8  delivered to everybody up to this seq
/// 52  8  read by everybody up to this seq
/// 60  8  time, Unix milliseconds
/// ```
pub(crate) fn put_group_receipt(out: &mut Vec<u8>, offset: Offset, receipt: &GroupReceipt) {
    put_u64(out, offset.0);
    out.extend_from_slice(&receipt.group.0);
    put_u64(out, receipt.seq.0);
    put_u32(out, receipt.delivered);
    put_u32(out, receipt.read);
    put_u32(out, receipt.members);
    put_marks(out, receipt.all_members);
    put_u64(out, receipt.at.0);
}

/// Number of bytes that [`put_group_receipt`] appends.
pub(crate) const GROUP_RECEIPT_BYTES: usize = 68;

pub(crate) fn read_group_receipt(reader: &mut Reader<'_>) -> Result<GroupReceipt, DecodeError> {
    Ok(GroupReceipt {
        group: reader.conversation()?,
        seq: reader.seq()?,
        delivered: reader.u32()?,
        read: reader.u32()?,
        members: reader.u32()?,
        all_members: read_marks(reader)?,
        at: reader.timestamp()?,
    })
}

fn put_marks(out: &mut Vec<u8>, marks: ReceiptMarkers) {
    put_u64(out, marks.delivered.0);
    put_u64(out, marks.read.0);
}

fn read_marks(reader: &mut Reader<'_>) -> Result<ReceiptMarkers, DecodeError> {
    Ok(ReceiptMarkers { delivered: reader.seq()?, read: reader.seq()? })
}
