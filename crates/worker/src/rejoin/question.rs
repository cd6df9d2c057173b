//! The questions of a cell that rejoins, and their answers. Each begins with its kind (1 byte).
//!
//! Questions:
//!
//! 1. restart: era 2, time 8
//! 2. status
//! 3. rows: cursor, subject 1, and for the subjects 4 to 6 the number of users or groups, and their names or ids
//!
//! Answers:
//!
//! 1. round 4
//! 2. status: round 4, era 2, number of vnodes, each: sent, confirmed, applied
//! 3. rows: their number, each: vnode 2, table 1, key and value behind their lengths; then 0, or 1 and a cursor
//!
//! A cursor is the number of a range (4), and a key behind its length.

use bytes::{BufMut, Bytes};
use iris_server_limits::{ERAS_MAX, REJOIN_USERS_MAX};
use iris_tables::Table;
use iris_types::{ConversationId, Timestamp, UserId, VnodeId};
use iris_vnode::codec::{Malformed, Reader, put_name, put_sized, put_varint};
use iris_vnode::stream_ends::StreamEnd;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Question {
    /// Begins the next round, in which all workers restart with at least these values. The answer is its number.
    Restart {
        era: u16,
        lost_before: Timestamp,
    },
    Status,
    Rows {
        subject: Subject,
        from: Cursor,
    },
}

/// The rows that a cell asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    /// The rows with the homes of users.
    Homes,
    /// The rows with the homes of conversations, and those that the conversation lists in the asking cell should have.
    Conversations,
    /// The rows of [`iris_vnode::seen`] that may be about the asking cell.
    Seen,
    /// All rows of these users except their inboxes. Those of the table Users come last for each.
    Users(Vec<UserId>),
    /// The conversation lists of these users.
    Lists(Vec<UserId>),
    /// The head rows of those of these groups that are at home in the cell.
    Groups(Vec<ConversationId>),
}

/// A place among the rows of a subject, which are in several ranges of keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Cursor {
    pub(super) range: u32,
    /// The first key that was not read. Empty at the beginning of the range.
    pub(super) key: Bytes,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Answer {
    Round(u32),
    Status(Status),
    /// `next` is `None` behind the last row.
    Rows {
        rows: Vec<FoundRow>,
        next: Option<Cursor>,
    },
}

/// The state of a cell as its directory entries have it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Status {
    /// The last round in which all vnodes were claimed.
    pub(super) round: u32,
    pub(super) era: u16,
    /// The ends of each vnode's streams with the asking cell, in the order of the vnodes.
    pub(super) ends: Vec<StreamEnd>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct FoundRow {
    pub(super) vnode: VnodeId,
    pub(super) table: Table,
    pub(super) key: Bytes,
    pub(super) value: Bytes,
}

impl Question {
    pub(super) fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        match self {
            Self::Restart { era, lost_before } => {
                bytes.put_u8(1);
                bytes.put_u16(*era);
                bytes.put_u64(lost_before.0);
            }
            Self::Status => bytes.put_u8(2),
            Self::Rows { subject, from } => {
                bytes.put_u8(3);
                from.put(&mut bytes);
                subject.put(&mut bytes);
            }
        }
        bytes.into()
    }

    pub(super) fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "question of a rejoin");
        let question = match reader.u8()? {
            1 => {
                let era = Some(reader.u16()?).filter(|era| *era <= ERAS_MAX).ok_or(reader.malformed())?;
                Self::Restart { era, lost_before: Timestamp(reader.u64()?) }
            }
            2 => Self::Status,
            3 => Self::Rows { from: Cursor::read(&mut reader)?, subject: Subject::read(&mut reader)? },
            _ => return Err(reader.malformed()),
        };
        reader.end().map(|()| question)
    }
}

impl Subject {
    fn put(&self, bytes: &mut Vec<u8>) {
        match self {
            Self::Homes => bytes.put_u8(1),
            Self::Conversations => bytes.put_u8(2),
            Self::Seen => bytes.put_u8(3),
            Self::Users(users) | Self::Lists(users) => {
                bytes.put_u8(if matches!(self, Self::Users(_)) { 4 } else { 5 });
                put_varint(bytes, users.len() as u64);
                users.iter().for_each(|user| put_name(bytes, user.as_bytes()));
            }
            Self::Groups(groups) => {
                bytes.put_u8(6);
                put_varint(bytes, groups.len() as u64);
                groups.iter().for_each(|group| bytes.put_slice(&group.0));
            }
        }
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        Ok(match reader.u8()? {
            1 => Self::Homes,
            2 => Self::Conversations,
            3 => Self::Seen,
            4 => Self::Users(read_several(reader, Reader::user)?),
            5 => Self::Lists(read_several(reader, Reader::user)?),
            6 => Self::Groups(read_several(reader, Reader::conversation)?),
            _ => return Err(reader.malformed()),
        })
    }
}

/// Reads the users or groups of a subject.
fn read_several<T>(
    reader: &mut Reader,
    read: impl Fn(&mut Reader) -> Result<T, Malformed>,
) -> Result<Vec<T>, Malformed> {
    let count = Some(reader.count()?).filter(|count| *count as usize <= REJOIN_USERS_MAX);
    (0..count.ok_or(reader.malformed())?).map(|_| read(reader)).collect()
}

impl Cursor {
    fn put(&self, bytes: &mut Vec<u8>) {
        bytes.put_u32(self.range);
        put_sized(bytes, &self.key);
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        Ok(Self { range: reader.u32()?, key: reader.sized()? })
    }
}

impl Answer {
    pub(super) fn encode(&self) -> Bytes {
        let mut bytes = Vec::new();
        match self {
            Self::Round(round) => {
                bytes.put_u8(1);
                bytes.put_u32(*round);
            }
            Self::Status(Status { round, era, ends }) => {
                bytes.put_u8(2);
                bytes.put_u32(*round);
                bytes.put_u16(*era);
                put_varint(&mut bytes, ends.len() as u64);
                for position in ends.iter().flat_map(|end| [end.sent, end.confirmed, end.applied]) {
                    put_varint(&mut bytes, position.0);
                }
            }
            Self::Rows { rows, next } => {
                bytes.put_u8(3);
                put_varint(&mut bytes, rows.len() as u64);
                rows.iter().for_each(|row| row.put(&mut bytes));
                bytes.put_u8(next.is_some().into());
                next.iter().for_each(|next| next.put(&mut bytes));
            }
        }
        bytes.into()
    }

    pub(super) fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "answer in a rejoin");
        let answer = match reader.u8()? {
            1 => Self::Round(reader.u32()?),
            2 => {
                let round = reader.u32()?;
                let era = reader.u16()?;
                let ends = (0..reader.count()?).map(|_| read_end(&mut reader)).collect::<Result<_, _>>()?;
                Self::Status(Status { round, era, ends })
            }
            3 => {
                let count = reader.count()?;
                let rows = (0..count).map(|_| FoundRow::read(&mut reader)).collect::<Result<_, _>>()?;
                let next = reader.flag()?.then(|| Cursor::read(&mut reader)).transpose()?;
                Self::Rows { rows, next }
            }
            _ => return Err(reader.malformed()),
        };
        reader.end().map(|()| answer)
    }
}

impl FoundRow {
    fn put(&self, bytes: &mut Vec<u8>) {
        bytes.put_u16(self.vnode.0);
        bytes.put_u8(self.table.number());
        put_sized(bytes, &self.key);
        put_sized(bytes, &self.value);
    }

    fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        let vnode = reader.vnode()?;
        let table = Table::from_number(reader.u8()?).ok_or(reader.malformed())?;
        Ok(Self { vnode, table, key: reader.sized()?, value: reader.sized()? })
    }
}

fn read_end(reader: &mut Reader) -> Result<StreamEnd, Malformed> {
    Ok(StreamEnd { sent: reader.position()?, confirmed: reader.position()?, applied: reader.position()? })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::Position;

    use super::*;

    /// Checks that `bytes` are read as `value`, and that none of their beginnings is read at all.
    fn check<T: PartialEq + std::fmt::Debug>(
        value: T,
        bytes: &Bytes,
        decode: fn(Bytes) -> Result<T, Malformed>,
    ) {
        assert_eq!(decode(bytes.clone()), Ok(value));
        assert!((0..bytes.len()).all(|length| decode(bytes.slice(..length)).is_err()));
    }

    #[test]
    fn questions_and_answers_are_read_as_written() {
        let from = Cursor { range: 7, key: Bytes::from_static(b"key") };
        let users = vec![UserId::new("alice").unwrap()];
        let subjects = [
            Subject::Homes,
            Subject::Conversations,
            Subject::Seen,
            Subject::Users(users.clone()),
            Subject::Lists(users),
            Subject::Groups(vec![ConversationId([7; 16])]),
        ];
        let of_rows = subjects.map(|subject| Question::Rows { subject, from: from.clone() });
        let restart = Question::Restart { era: 2, lost_before: Timestamp(9) };
        for question in of_rows.into_iter().chain([restart, Question::Status]) {
            check(question.clone(), &question.encode(), Question::decode);
        }
        let end = StreamEnd { sent: Position(300), confirmed: Position(2), applied: Position(1) };
        let row =
            FoundRow { vnode: VnodeId(3), table: Table::Users, key: from.key.clone(), value: Bytes::new() };
        for answer in [
            Answer::Round(4),
            Answer::Status(Status { round: 4, era: 2, ends: vec![end] }),
            Answer::Rows { rows: vec![row], next: Some(from) },
        ] {
            check(answer.clone(), &answer.encode(), Answer::decode);
        }
    }

    #[test]
    fn era_beyond_the_last_one_is_refused() {
        let restart = Question::Restart { era: ERAS_MAX + 1, lost_before: Timestamp(0) };
        assert!(Question::decode(restart.encode()).is_err());
    }
}
