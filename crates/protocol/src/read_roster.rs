//! The request ReadRoster, and its answer Roster: a page of the members and invited users of a group.

use iris_types::request::ReadRoster;
use iris_types::{ErrorCode, RosterItem, RosterPage, UserId};

use crate::payload::{Fields, Payload};
use crate::read_group::{put_role, read_role};
use crate::wire::{Reader, optional_user, put_name, put_u16, put_u64};

/// Fields of a ReadRoster frame. The answer is sorted by name.
///
/// ```text
/// 0    4  request
/// 4    16 group
/// 20   1  length of the name after which the page starts, n; 0: from the start
/// 21   n  that name
/// 21+n 2  items wanted, at least 1; the server may give fewer
///         tagged fields
/// ```
impl Payload for ReadRoster {
    fn put(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.group.0);
        put_name(out, self.after.as_ref().map_or(&[], UserId::as_bytes));
        put_u16(out, self.limit);
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let (group, after, limit) = (reader.conversation()?, reader.name()?, reader.u16()?);
        if limit == 0 {
            return Ok(Err(ErrorCode::BadFrame));
        }
        Ok(optional_user(after).map(|after| Self { group, after, limit }))
    }
}

/// Fields of a Roster frame, the answer to ReadRoster. A page has at most 256 items with at most 74 bytes each, so it
/// always fits one frame.
///
/// ```text
/// 0  4  request
/// 4  1  1 when there are more items
/// 5  2  number of items
/// 7     the items: length of the name (1), user, role as in Group (1), seq of joining or invitation (8)
///       tagged fields
/// ```
impl Payload for RosterPage {
    fn put(&self, out: &mut Vec<u8>) {
        out.push(u8::from(self.more));
        put_u16(out, self.items.len() as u16);
        for item in &self.items {
            put_name(out, item.user.as_bytes());
            put_role(out, item.role);
            put_u64(out, item.since.0);
        }
    }

    fn read(reader: &mut Reader<'_>) -> Fields<Self> {
        let more = reader.flag()?;
        let items = reader.list(ITEM_BYTES_MIN, |reader| {
            Ok(RosterItem { user: reader.user()?, role: read_role(reader)?, since: reader.seq()? })
        })?;
        Ok(Ok(Self { items, more }))
    }
}

const ITEM_BYTES_MIN: usize = 11;
