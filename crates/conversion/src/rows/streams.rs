//! Streams between vnodes: their positions, and the forwards that are not confirmed.

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{Position, Target, VnodeId};
use iris_vnode::codec::Reader;
use iris_vnode::rows::forward_key;
use iris_vnode::stream_ends::{StreamEnds, StreamProgress};
use iris_vnode::{Forward, Malformed};

use super::inboxes::{read_item, read_message};
use super::read_marks;
use crate::ConversionError;
use crate::kinds::Kinds;
use crate::new_store::VnodeWriter;
use crate::old::{Row, read_recipient};

/// Reads the positions of a stream at its source: last 8, confirmed 8.
pub(super) fn read_outgoing(destination: VnodeId, mut value: Reader) -> Result<StreamProgress, Malformed> {
    Ok(StreamProgress::Outgoing {
        destination,
        sent: Position(value.u64()?),
        confirmed: Position(value.u64()?),
    })
}

/// Reads the position of a stream at its destination: applied 8.
pub(super) fn read_incoming(source: VnodeId, mut value: Reader) -> Result<StreamProgress, Malformed> {
    Ok(StreamProgress::Incoming { source, applied: Position(value.u64()?) })
}

/// Converts the forwards that are not confirmed, and checks that none of them is missing.
pub(super) fn convert_forwards(
    rows: impl Iterator<Item = Result<Row, ConversionError>>,
    ends: &StreamEnds,
    kinds: &Kinds,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<(), ConversionError> {
    let mut converted = 0;
    for row in rows {
        let (key, value) = row?;
        let mut key = Reader::new(key, "key of a forward");
        let destination = key.vnode()?;
        let position = Position(key.u64()?);
        if !ends.has_confirmed(destination, position) {
            to.put(
                Table::Pending,
                &forward_key(destination, position),
                &read_forward(value, kinds)?.encode(),
            )?;
            converted += 1;
        }
    }
    let unconfirmed: u64 = ends.iter().map(|(_, end)| end.sent.0.saturating_sub(end.confirmed.0)).sum();
    if converted != unconfirmed {
        return Err(ConversionError::Damaged(format!("a vnode has {converted} of {unconfirmed} forwards")));
    }
    Ok(())
}

/// Reads a forward: kind 1, then:
///
/// 1. entry: owner of the inbox, item
/// 2. group message: number of recipients 2, the recipients, item
/// 3. receipt markers: user, the other user or 0 and a group 16, receipt markers
/// 4. block: user, blocked user, on 1
fn read_forward(value: Bytes, kinds: &Kinds) -> Result<Forward, Malformed> {
    let mut reader = Reader::new(value, "forward");
    Ok(match reader.u8()? {
        1 => {
            let to = reader.user()?;
            let item = read_item(reader, &to, kinds)?;
            Forward::Entry { to, version: 0, item }
        }
        2 => {
            let recipients = (0..reader.u16()?).map(|_| read_recipient(&mut reader));
            let recipients = recipients.collect::<Result<_, _>>()?;
            let _kind_of_item = reader.u8()?;
            Forward::Group { recipients, message: read_message(&mut reader, None, kinds)? }
        }
        3 => {
            let user = reader.user()?;
            let target = match reader.optional_user()? {
                Some(other) => Target::User(other),
                None => Target::Group(reader.conversation()?),
            };
            Forward::ReceiptMarkers { user, target, marks: read_marks(&mut reader)?, identity: None }
        }
        4 => Forward::Block { user: reader.user()?, version: 0, other: reader.user()?, on: reader.flag()? },
        _ => return Err(reader.malformed()),
    })
}
