//! Rows of the table Pending that tell the purge what to do. All their data are in the key:
//!
//! ```text
//! 1  removal: conversation 16, seq, id 16, at
//! 2  expiry: day, first day of the period
//! 3  retention: day
//! 4  restored: number of batches
//! ```

use bytes::BufMut;
use iris_tables::Window;
use iris_types::{ConversationId, Format, MessageId, Seq, Timestamp};

use crate::codec::{Malformed, Reader, put_date, put_varint};

/// A fact about bodies that a vnode still stores although they are removed, or will be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PurgeRow {
    /// A deletion that names this message has reached the vnode `at` this time. A later delivery of the same deletion
    /// gets its own row, so that a purge under way does not drop it.
    Removal { message: (ConversationId, Seq), id: MessageId, at: Timestamp },
    /// Messages expire on `day` that were sent in `period`, a time window of the table Messages.
    Expiry { day: Window, period: Window },
    /// The purge has applied the retention to the messages that were sent before this day.
    Retention { before: Window },
    /// The purge has applied this number of batches of [`crate::restored::RestoredRemovals`].
    Restored { batches: u32 },
}

impl PurgeRow {
    /// The first format with [`Self::Restored`].
    pub const RESTORED_FORMAT: Format = Format(3);

    pub(crate) fn put(&self, bytes: &mut Vec<u8>) {
        match self {
            Self::Removal { message: (conversation, seq), id, at } => {
                bytes.put_u8(1);
                bytes.put_slice(&conversation.0);
                put_varint(bytes, seq.0);
                bytes.put_slice(&id.to_bytes());
                put_date(bytes, *at);
            }
            Self::Expiry { day, period } => {
                bytes.put_u8(2);
                put_varint(bytes, day.0.into());
                put_varint(bytes, period.0.into());
            }
            Self::Retention { before } => {
                bytes.put_u8(3);
                put_varint(bytes, before.0.into());
            }
            Self::Restored { batches } => {
                bytes.put_u8(4);
                put_varint(bytes, (*batches).into());
            }
        }
    }

    pub(crate) fn read(mut reader: Reader) -> Result<Self, Malformed> {
        let row = match reader.u8()? {
            1 => Self::Removal {
                message: (reader.conversation()?, reader.seq()?),
                id: reader.message()?,
                at: reader.date()?,
            },
            2 => Self::Expiry { day: Window(reader.count()?), period: Window(reader.count()?) },
            3 => Self::Retention { before: Window(reader.count()?) },
            4 => Self::Restored { batches: reader.count()? },
            _ => return Err(reader.malformed()),
        };
        reader.end().map(|()| row)
    }
}
