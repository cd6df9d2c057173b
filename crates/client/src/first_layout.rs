//! Converts a local database of Iris 0.1. No other file knows its layout.
//!
//! Its tables and rows are valid today, with these differences:
//!
//! - It has the table `marks`, with the greatest `seq` of each conversation. The cursor makes it redundant.
//! - Its cursor has no fingerprint. The server accepts such a cursor, and the next inbox entry gives it one.
//! - Programs could choose any kind for a body. Two of those kinds now mark a text as decrypted.

use iris_types::BodyKind;
use redb::{Key, ReadableTable, TableDefinition, WriteTransaction};

use crate::DatabaseError;
use crate::row::{kind_position_in_message, kind_position_in_unsent};
use crate::tables::{MESSAGES, UNSENT};

/// Version of the layout of Iris 0.1.
pub(crate) const LAYOUT: u64 = 2;

const MARKS: TableDefinition<'_, &[u8; 16], u64> = TableDefinition::new("marks");

/// Kind that replaces the kinds of decrypted texts. Clients give it no meaning, and servers refuse it as they do those.
const OPAQUE: BodyKind = BodyKind(240);

/// Converts the tables to the current layout. The caller commits `transaction`, so a crash converts all or nothing.
pub(crate) fn convert(transaction: &WriteTransaction) -> Result<(), DatabaseError> {
    transaction.delete_table(MARKS)?;
    replace_kinds(&mut transaction.open_table(MESSAGES)?, kind_position_in_message)?;
    replace_kinds(&mut transaction.open_table(UNSENT)?, kind_position_in_unsent)
}

/// Changes the kind of each body that would pass for a decrypted text. The bytes of the body stay.
fn replace_kinds<K: Key + 'static>(
    table: &mut redb::Table<'_, K, &'static [u8]>,
    kind_position: fn(&[u8]) -> Option<usize>,
) -> Result<(), DatabaseError> {
    let mut changed = Vec::new();
    for entry in table.iter()? {
        let (key, row) = entry?;
        let mut row = row.value().to_vec();
        if let Some(kind) = kind_position(&row).and_then(|at| row.get_mut(at))
            && matches!(BodyKind(*kind), BodyKind::DECRYPTED_TEXT | BodyKind::DOUBTFUL_TEXT)
        {
            *kind = OPAQUE.0;
            changed.push((K::as_bytes(&key.value()).as_ref().to_vec(), row));
        }
    }
    for (key, row) in changed {
        table.insert(K::from_bytes(&key), row.as_slice())?;
    }
    Ok(())
}
