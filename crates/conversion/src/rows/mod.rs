//! Gives the rows of 0.1 their new tables and layouts. The layout of each old value is above the function that reads it.
//!
//! | table of 0.1 | key | becomes |
//! |---|---|---|
//! | History | conversation 16, seq 8 | Messages |
//! | Dedup | id 16, conversation 16, author | MessageIds |
//! | Inbox | user, 0, offset 8 | Inbox |
//! | Head | `c` or `k`, conversation 16 | Conversations: the last seq; the members of a direct conversation |
//! | Head | `g`, group 16, part 1, user | Conversations: the group, a member, a member's last message |
//! | Head | `d`, `e`, `o`, `t` or `v`, user | Users: devices and cursors, settings, offsets, revoked devices |
//! | Head | `x`, user, 0, conversation 16, part 1 | ConversationLists |
//! | Head | `s` or `w`, vnode 2 | the positions of streams in the directory entry |
//! | Stream | destination 2, position 8 | Pending, if the forward is not confirmed |
//!
//! Values are read with `u64`, because the reader's methods for seqs, offsets and dates expect today's layouts.

mod conversations;
mod inboxes;
mod losses;
mod messages;
mod streams;
mod users;

use iris_types::{ReceiptMarkers, Seq, UserId};
use iris_vnode::Malformed;
use iris_vnode::codec::Reader;
use iris_vnode::stream_ends::StreamEnds;

use losses::{InboxGaps, RestoredIds};
pub(crate) use messages::kind_of_message;

use crate::ConversionError;
use crate::kinds::Kinds;
use crate::new_store::VnodeWriter;
use crate::old::{OldVnode, Table};

/// Passes all rows of a vnode to `to`. Returns the positions of its streams.
pub(crate) fn convert(
    vnode: &mut OldVnode<'_>,
    kinds: &Kinds,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<StreamEnds, ConversionError> {
    let requests = convert_messages(vnode, kinds, to)?;
    let has_gaps = vnode.has_lost(Table::Inbox);
    let mut gaps = InboxGaps::default();
    for row in vnode.rows(Table::Inbox)? {
        let (key, value) = row?;
        if has_gaps {
            gaps.note_entry(&key)?;
        }
        inboxes::convert_entry(&key, value, kinds, to)?;
    }
    let mut stream_ends = StreamEnds::default();
    for row in vnode.rows(Table::Head)? {
        let (key, value) = row?;
        let mut key = Reader::new(key, "key of a head row");
        let mut value = Reader::new(value, "head row");
        match key.u8()? {
            b'c' => conversations::convert_head(key.conversation()?, value, to)?,
            b'k' => conversations::convert_direct_members(key.conversation()?, value, to)?,
            b'g' => conversations::convert_group_row(key, value, &requests, to)?,
            b'x' => inboxes::convert_list_row(&key.rest(), value, kinds, to)?,
            b's' => stream_ends.record(streams::read_outgoing(key.vnode()?, value)?),
            b'w' => stream_ends.record(streams::read_incoming(key.vnode()?, value)?),
            b't' if has_gaps => gaps.note_trimmed(user(&key.rest())?, value.u64()?),
            letter => {
                let owner = user(&key.rest())?;
                if has_gaps && letter == b'o' {
                    gaps.note_last(owner.clone(), value.clone().u64()?);
                }
                users::convert(letter, &owner, value, to)?;
            }
        }
    }
    gaps.write(to)?;
    streams::convert_forwards(vnode.rows(Table::Stream)?, &stream_ends, kinds, to)?;
    Ok(stream_ends)
}

/// Converts the messages of a vnode, and their ids.
fn convert_messages(
    vnode: &mut OldVnode<'_>,
    kinds: &Kinds,
    to: &mut VnodeWriter<'_, '_>,
) -> Result<messages::Requests, ConversionError> {
    let mut restored = vnode.has_lost(Table::Dedup).then(RestoredIds::default);
    for row in vnode.rows(Table::History)? {
        let (key, value) = row?;
        if let Some(restored) = &mut restored {
            restored.add(&key, &value, vnode.dedup_horizon)?;
        }
        messages::convert_message(&key, value, kinds, to)?;
    }
    let remaining = vnode.rows(Table::Dedup)?;
    let Some(RestoredIds(mut ids)) = restored else { return messages::convert_ids(remaining, to) };
    ids.extend(remaining.collect::<Result<Vec<_>, _>>()?);
    messages::convert_ids(ids.into_iter().map(Ok), to)
}

fn user(name: &[u8]) -> Result<UserId, Malformed> {
    UserId::from_bytes(name).map_err(|_| Malformed("name in a key"))
}

/// Reads receipt markers: delivered 8, read 8.
fn read_marks(reader: &mut Reader) -> Result<ReceiptMarkers, Malformed> {
    Ok(ReceiptMarkers { delivered: Seq(reader.u64()?), read: Seq(reader.u64()?) })
}
