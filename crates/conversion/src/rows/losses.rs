//! Corrections for a vnode of which the operator has given up runs. They are those of `iris repair --give-up`.
//!
//! Lost messages need none, because the server reports their places as missing. Lost forwards do harm only if they are
//! not confirmed, and then the conversion is refused.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use bytes::Bytes;
use iris_tables::Table;
use iris_types::{Offset, Timestamp, UserId};
use iris_vnode::codec::Reader;
use iris_vnode::{Malformed, rows};

use super::messages::read_author;
use super::user;
use crate::ConversionError;
use crate::new_store::VnodeWriter;

/// Rows of the old table Dedup, made again from the messages, so that retries of these are still recognised.
#[derive(Default)]
pub(super) struct RestoredIds(pub(super) BTreeMap<Bytes, Bytes>);

/// The offset of each inbox up to which its entries become a gap, of which devices are told.
#[derive(Default)]
pub(super) struct InboxGaps {
    /// The last offsets of each inbox that follow each other without a hole.
    whole: BTreeMap<UserId, RangeInclusive<u64>>,
    trimmed: BTreeMap<UserId, u64>,
}

impl RestoredIds {
    /// Adds the id of a row of the table History, unless it is older than `horizon`. Its hash is lost, and becomes 0.
    pub(super) fn add(&mut self, key: &[u8], value: &Bytes, horizon: Timestamp) -> Result<(), Malformed> {
        let (conversation, seq) = key.split_at_checked(16).ok_or(Malformed("key of a message"))?;
        let mut reader = Reader::new(value.clone(), "message");
        read_author(&mut reader)?;
        let author = &value[..value.len() - reader.clone().rest().len()];
        let id = reader.message()?;
        let sent_at = reader.bytes(8)?;
        if id.timestamp() >= horizon {
            let key = [&id.to_bytes()[..], conversation, author].concat();
            self.0.insert(key.into(), [seq, &sent_at[..], &[0; 16][..]].concat().into());
        }
        Ok(())
    }
}

impl InboxGaps {
    /// Notes an entry that remains. Call it for ascending keys, and before the other methods.
    pub(super) fn note_entry(&mut self, key: &[u8]) -> Result<(), Malformed> {
        let (owner, Offset(offset)) = rows::split_inbox_key(key).ok_or(Malformed("key of an inbox entry"))?;
        let whole = self.whole.entry(user(owner)?).or_insert(offset..=offset);
        let first = if whole.end().saturating_add(1) == offset { *whole.start() } else { offset };
        *whole = first..=offset;
        Ok(())
    }

    /// Notes the last offset that an inbox has given out.
    pub(super) fn note_last(&mut self, owner: UserId, last: u64) {
        let whole = self.whole.get(&owner).filter(|whole| *whole.end() == last);
        let last_missing = whole.map_or(last, |whole| whole.start().saturating_sub(1));
        self.note_trimmed(owner, last_missing);
    }

    /// Notes that the entries of an inbox up to `offset` are gone.
    pub(super) fn note_trimmed(&mut self, owner: UserId, offset: u64) {
        let trimmed = self.trimmed.entry(owner).or_default();
        *trimmed = offset.max(*trimmed);
    }

    pub(super) fn write(self, to: &mut VnodeWriter<'_, '_>) -> Result<(), ConversionError> {
        self.trimmed.into_iter().try_for_each(|(owner, offset)| {
            to.put(Table::Users, &rows::trimmed_key(owner.as_bytes()), &rows::offset_value(Offset(offset)))
        })
    }
}
