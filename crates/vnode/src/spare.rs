//! The spare copy of the rows that a former home has kept. A move back replaces those rows, but until it has ended they may
//! be all that is left after a restore of the user's present home.
//!
//! The copy is in the table UserKeys. Layout of a key: user, 0, 255, table 1, the key of the row behind the user's name.

use std::ops::Range;

use bytes::Bytes;
use iris_tables::{Table, Window};
use iris_types::{BodyKind, UserId};

use crate::move_step::MovedRow;
use crate::rows::{self, ConversationListRow, LastMessage, ListRowKind};

/// First byte behind the user's name in the keys of the copy. It is greater than that of any other row.
const PART: u8 = u8::MAX;

/// Returns the range of the copy's keys in the table UserKeys.
#[must_use]
pub fn keys_of(user: &UserId) -> Range<Bytes> {
    Bytes::from([user.as_bytes(), &[0, PART]].concat())..rows::all_rows_of(user).end
}

/// Returns the row of the copy that holds `row`.
#[must_use]
pub fn copy_of(row: MovedRow) -> MovedRow {
    let key = [&[PART, row.table.number()], &row.key[..]].concat().into();
    let value = without_text(&row).unwrap_or(row.value);
    MovedRow { table: Table::UserKeys, window: Window::default(), key, value }
}

/// Returns the value of a row of a conversation list without the text of its message, because no deletion reaches the copy.
/// `None` if the row has no text.
fn without_text(row: &MovedRow) -> Option<Bytes> {
    if row.table != Table::ConversationLists || row.key.last() != Some(&(ListRowKind::LastMessage as u8)) {
        return None;
    }
    let mut listed = ConversationListRow::decode(row.value.clone()).ok()?;
    match &mut listed.message {
        LastMessage::Preview(preview) if preview.kind != BodyKind::CHANGE => preview.text = Bytes::new(),
        _ => return None,
    }
    Some(listed.encode())
}

/// Returns the table and the key of the row that the copy holds under `key` of `table`. `None` if that key is not the copy's.
#[must_use]
pub fn original_of(table: Table, key: &[u8]) -> Option<(Table, Bytes)> {
    let (Table::UserKeys, Some((name, [PART, number, rest @ ..]))) = (table, rows::split_user_key(key))
    else {
        return None;
    };
    Some((Table::from_number(*number)?, [name, &[0], rest].concat().into()))
}
