//! Keys of unfinished work that survives a restart. The rows are in the table Pending, which is read completely at a
//! takeover. An empty value means that the work is done.

use bytes::{BufMut, Bytes};
use iris_types::{CellId, ConversationId, Position, Timestamp, UserId, VnodeId};

use super::{PurgeRow, build};
use crate::codec::{Malformed, Reader};
use crate::home::{HomeRow, Spare, Transfer, read_cell};

const FORWARD: u8 = 1;
const OWED_IN_GROUP: u8 = 2;
const PARKED: u8 = 3;
const DROPPED: u8 = 4;
const OWED_BY_USER: u8 = 5;
const MOVE: u8 = 6;
const PURGE: u8 = 7;

/// Placeholder value for a row of pending work that needs no data besides its key. It marks the work as not done,
/// because an empty value means that the work is done.
pub const DUE: &[u8] = &[1];

/// A piece of a vnode's pending work. Each is the key of a row in the table Pending.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PendingWork {
    /// A forward that its destination has not confirmed.
    Forward { destination: VnodeId, position: Position },
    /// Receipts that have to be sent.
    Receipts(UnsentReceipts),
    /// A forward from `source` to a user whose rows cannot be read.
    Parked { user: UserId, source: VnodeId, position: Position },
    /// Parked forwards of the user were dropped, because there were too many. The user's devices still have to see a
    /// gap.
    Dropped(UserId),
    /// A move of the user's home has work left in this cell. The row's value is a [`MoveWork`].
    Move(UserId),
    /// The purge has removed bodies to take out of the runs, or has done so.
    Purge(PurgeRow),
}

/// Work that a move leaves to a cell. Layout: 1, cell 2; 2; or 3, time 8.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveWork {
    /// The user's rows have to be copied to this cell.
    Copy(CellId),
    /// The user's rows have to be deleted.
    Delete,
    /// The user's rows have to be deleted at this time.
    DeleteAt(Timestamp),
}

impl MoveWork {
    /// Returns the work that a user's row calls for, if any.
    #[must_use]
    pub const fn of(row: &HomeRow) -> Option<Self> {
        match (row.transfer, row.spare) {
            (Some(Transfer::Leaving(to)), _) => Some(Self::Copy(to)),
            (Some(Transfer::Leftovers | Transfer::Arriving { is_ready: false, .. }), _)
            | (_, Some(Spare::Copying { .. } | Spare::Obsolete)) => Some(Self::Delete),
            (Some(Transfer::Kept { until, .. }), _) | (_, Some(Spare::Whole { until, .. })) => {
                Some(Self::DeleteAt(until))
            }
            (Some(Transfer::Left | Transfer::Arriving { is_ready: true, .. }) | None, None) => None,
        }
    }

    #[must_use]
    pub fn encode(self) -> Bytes {
        match self {
            Self::Copy(to) => with_kind(1, &to.0.to_be_bytes()),
            Self::Delete => with_kind(2, &[]),
            Self::DeleteAt(at) => with_kind(3, &at.0.to_be_bytes()),
        }
    }

    /// Reads the value of a row of pending work.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(value: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(value, "work of a move");
        let work = match reader.u8()? {
            1 => Self::Copy(read_cell(&mut reader)?),
            2 => Self::Delete,
            3 => Self::DeleteAt(Timestamp(reader.u64()?)),
            _ => return Err(reader.malformed()),
        };
        reader.end().map(|()| work)
    }
}

/// Receipts that still have to be sent to authors: those of a group, or those for entries that a user has acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnsentReceipts {
    /// Receipts for the members who have written in this group.
    InGroup(ConversationId),
    /// Delivery receipts for the inbox entries that this user has acknowledged, to be sent to the authors of the
    /// messages.
    ByUser(UserId),
}

impl PendingWork {
    #[must_use]
    pub fn key(&self) -> Bytes {
        match self {
            Self::Forward { destination, position } => forward_key(*destination, *position),
            Self::Receipts(UnsentReceipts::InGroup(group)) => with_kind(OWED_IN_GROUP, &group.0),
            Self::Receipts(UnsentReceipts::ByUser(user)) => with_kind(OWED_BY_USER, user.as_bytes()),
            Self::Parked { user, source, position } => build(12 + user.as_bytes().len(), |bytes| {
                bytes.put_u8(PARKED);
                bytes.put_slice(user.as_bytes());
                bytes.put_u8(0);
                bytes.put_u16(source.0);
                bytes.put_u64(position.0);
            }),
            Self::Dropped(user) => with_kind(DROPPED, user.as_bytes()),
            Self::Move(user) => with_kind(MOVE, user.as_bytes()),
            Self::Purge(row) => build(56, |bytes| {
                bytes.put_u8(PURGE);
                row.put(bytes);
            }),
        }
    }

    /// Reads a key of the table Pending.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn read(key: &[u8]) -> Result<Self, Malformed> {
        let malformed = Malformed("key of pending work");
        let user = |name: &[u8]| UserId::from_bytes(name).map_err(|_| malformed);
        match key.split_first() {
            Some((&FORWARD, _)) => {
                let (destination, position) = split_forward_key(key).ok_or(malformed)?;
                Ok(Self::Forward { destination, position })
            }
            Some((&OWED_IN_GROUP, group)) => {
                let group = group.try_into().map_err(|_| malformed)?;
                Ok(Self::Receipts(UnsentReceipts::InGroup(ConversationId(group))))
            }
            Some((&OWED_BY_USER, name)) => Ok(Self::Receipts(UnsentReceipts::ByUser(user(name)?))),
            Some((&PARKED, rest)) => {
                let (name, from) = rest.split_last_chunk::<11>().ok_or(malformed)?;
                let mut from = Reader::new(Bytes::copy_from_slice(from), "key of pending work");
                if from.u8()? != 0 {
                    return Err(malformed);
                }
                Ok(Self::Parked { user: user(name)?, source: from.vnode()?, position: Position(from.u64()?) })
            }
            Some((&DROPPED, name)) => Ok(Self::Dropped(user(name)?)),
            Some((&MOVE, name)) => Ok(Self::Move(user(name)?)),
            Some((&PURGE, row)) => {
                PurgeRow::read(Reader::new(Bytes::copy_from_slice(row), "key of pending work"))
                    .map(Self::Purge)
            }
            _ => Err(malformed),
        }
    }
}

#[must_use]
pub fn forward_key(destination: VnodeId, position: Position) -> Bytes {
    build(11, |bytes| {
        bytes.put_u8(FORWARD);
        bytes.put_u16(destination.0);
        bytes.put_u64(position.0);
    })
}

/// Returns the destination and the position of a forward if `key` is the key of an unconfirmed forward.
#[must_use]
pub fn split_forward_key(key: &[u8]) -> Option<(VnodeId, Position)> {
    let fields: &[u8; 10] = key.strip_prefix(&[FORWARD])?.try_into().ok()?;
    let (destination, position) = fields.split_first_chunk::<2>()?;
    let position = u64::from_be_bytes(position.try_into().ok()?);
    Some((VnodeId(u16::from_be_bytes(*destination)), Position(position)))
}

fn with_kind(kind: u8, name: &[u8]) -> Bytes {
    build(1 + name.len(), |bytes| {
        bytes.put_u8(kind);
        bytes.put_slice(name);
    })
}
