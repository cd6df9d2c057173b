//! The forwards with which twins move a user's home.
//!
//! Layout: user, sending cell 2, kind 1, then:
//!
//! 1. begin: version 2, attempt 8
//! 2. ready: attempt 8
//! 3. rows: attempt 8, trimmed, rows
//! 4. hand over: attempt 8, generation 2, rows
//! 5. cancel: version 2
//! 6. arrived: version 2
//! 7. gap: nothing
//!
//! Rows follow their number. Each is: table 1, window 4, key without the user's name and value, each behind its length.

use bytes::{BufMut, Bytes};
use iris_tables::{Table, Window};
use iris_types::{CellId, Offset, UserId};

use crate::codec::{Malformed, Reader, put_name, put_sized, put_varint};
use crate::home::read_cell;

/// The tables in which the keys of a user's rows begin with the user's name.
pub const USER_TABLES: [Table; 4] = [Table::Users, Table::UserKeys, Table::ConversationLists, Table::Inbox];

/// One step of the move of `user`, which the cell `from` has sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Move {
    pub user: UserId,
    pub from: CellId,
    pub step: MoveStep,
}

/// A step of a move. The old home copies the rows again after each restart, and tells the copies apart by `attempt`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MoveStep {
    /// Asks the new home, which is to have `version`, to delete all rows that it has of the user.
    Begin { version: u16, attempt: u64 },
    /// Tells the old home that they are deleted.
    Ready { attempt: u64 },
    /// Brings rows. The inbox has no entries up to `trimmed`, unless that is 0.
    Rows { attempt: u64, trimmed: Offset, rows: Vec<MovedRow> },
    /// Brings the rows of the table Users. The old home no longer serves the user, and the new one does from here on.
    /// `generation` is that of the old home's data.
    HandOver { attempt: u64, generation: u16, rows: Vec<MovedRow> },
    /// Tells the cell that was to become the home with `version` that the user stays.
    Cancel { version: u16 },
    /// Tells every other cell that the sending one has become the home with `version`.
    Arrived { version: u16 },
    /// Tells the home that entries for the user were dropped on their way, so that it makes a gap in the inbox.
    Gap,
}

/// A row of a user in one of [`USER_TABLES`]. An empty value removes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MovedRow {
    pub table: Table,
    pub window: Window,
    /// The key behind the user's name and the zero byte, so that it cannot name a row of anybody else.
    pub key: Bytes,
    pub value: Bytes,
}

impl MoveStep {
    /// Returns the bytes of the rows that the step brings.
    #[must_use]
    pub fn bytes(&self) -> usize {
        match self {
            Self::Rows { rows, .. } | Self::HandOver { rows, .. } => rows.iter().map(MovedRow::bytes).sum(),
            _ => 0,
        }
    }
}

impl MovedRow {
    /// Returns the whole key of the row, which belongs to `user`.
    #[must_use]
    pub fn key_of(&self, user: &UserId) -> Bytes {
        [user.as_bytes(), &[0], &self.key].concat().into()
    }

    #[must_use]
    pub const fn bytes(&self) -> usize {
        self.key.len() + self.value.len()
    }
}

pub(crate) fn put_rows(bytes: &mut Vec<u8>, rows: &[MovedRow]) {
    put_varint(bytes, rows.len() as u64);
    for row in rows {
        bytes.put_u8(row.table.number());
        bytes.put_u32(row.window.0);
        put_sized(bytes, &row.key);
        put_sized(bytes, &row.value);
    }
}

pub(crate) fn read_rows(reader: &mut Reader) -> Result<Vec<MovedRow>, Malformed> {
    let count = reader.count()?;
    let read = |_| {
        let table = Table::from_number(reader.u8()?).filter(|table| USER_TABLES.contains(table));
        let table = table.ok_or(reader.malformed())?;
        Ok(MovedRow { table, window: Window(reader.u32()?), key: reader.sized()?, value: reader.sized()? })
    };
    (0..count).map(read).collect()
}

impl Move {
    pub(crate) fn put(&self, bytes: &mut Vec<u8>) {
        put_name(bytes, self.user.as_bytes());
        bytes.put_u16(self.from.0);
        match &self.step {
            MoveStep::Begin { version, attempt } => {
                bytes.put_u8(1);
                bytes.put_u16(*version);
                bytes.put_u64(*attempt);
            }
            MoveStep::Ready { attempt } => {
                bytes.put_u8(2);
                bytes.put_u64(*attempt);
            }
            MoveStep::Rows { attempt, trimmed, rows } => {
                bytes.put_u8(3);
                bytes.put_u64(*attempt);
                put_varint(bytes, trimmed.0);
                put_rows(bytes, rows);
            }
            MoveStep::HandOver { attempt, generation, rows } => {
                bytes.put_u8(4);
                bytes.put_u64(*attempt);
                bytes.put_u16(*generation);
                put_rows(bytes, rows);
            }
            MoveStep::Cancel { version } => {
                bytes.put_u8(5);
                bytes.put_u16(*version);
            }
            MoveStep::Arrived { version } => {
                bytes.put_u8(6);
                bytes.put_u16(*version);
            }
            MoveStep::Gap => bytes.put_u8(7),
        }
    }

    pub(crate) fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let (user, from) = (reader.user()?, read_cell(reader)?);
        let step = match reader.u8()? {
            1 => MoveStep::Begin { version: reader.u16()?, attempt: reader.u64()? },
            2 => MoveStep::Ready { attempt: reader.u64()? },
            3 => {
                MoveStep::Rows { attempt: reader.u64()?, trimmed: reader.offset()?, rows: read_rows(reader)? }
            }
            4 => MoveStep::HandOver {
                attempt: reader.u64()?,
                generation: reader.u16()?,
                rows: read_rows(reader)?,
            },
            5 => MoveStep::Cancel { version: reader.u16()? },
            6 => MoveStep::Arrived { version: reader.u16()? },
            7 => MoveStep::Gap,
            _ => return Err(reader.malformed()),
        };
        Ok(Self { user, from, step })
    }
}
