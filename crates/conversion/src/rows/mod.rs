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
mod messages;
mod streams;
mod users;

use iris_types::{ReceiptMarkers, Seq, UserId};
use iris_vnode::Malformed;
use iris_vnode::codec::Reader;
use iris_vnode::stream_ends::StreamEnds;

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
    for row in vnode.rows(Table::History)? {
        let (key, value) = row?;
        messages::convert_message(&key, value, kinds, to)?;
    }
    let requests = messages::convert_ids(vnode.rows(Table::Dedup)?, to)?;
    for row in vnode.rows(Table::Inbox)? {
        let (key, value) = row?;
        inboxes::convert_entry(&key, value, kinds, to)?;
    }
    let mut stream_ends = StreamEnds::default();
    for row in vnode.rows(Table::Head)? {
        let (key, value) = row?;
        let mut key = Reader::new(key, "key of a head row");
        let value = Reader::new(value, "head row");
        match key.u8()? {
            b'c' => conversations::convert_head(key.conversation()?, value, to)?,
            b'k' => conversations::convert_direct_members(key.conversation()?, value, to)?,
            b'g' => conversations::convert_group_row(key, value, &requests, to)?,
            b'x' => inboxes::convert_list_row(&key.rest(), value, kinds, to)?,
            b's' => stream_ends.record(streams::read_outgoing(key.vnode()?, value)?),
            b'w' => stream_ends.record(streams::read_incoming(key.vnode()?, value)?),
            letter => users::convert(letter, &user(&key.rest())?, value, to)?,
        }
    }
    streams::convert_forwards(vnode.rows(Table::Stream)?, &stream_ends, kinds, to)?;
    Ok(stream_ends)
}

fn user(name: &[u8]) -> Result<UserId, Malformed> {
    UserId::from_bytes(name).map_err(|_| Malformed("name in a key"))
}

/// Reads receipt markers: delivered 8, read 8.
fn read_marks(reader: &mut Reader) -> Result<ReceiptMarkers, Malformed> {
    Ok(ReceiptMarkers { delivered: Seq(reader.u64()?), read: Seq(reader.u64()?) })
}
