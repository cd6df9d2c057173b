//! Converts a local database of Iris 0.1. No other file knows its layout.
//!
//! Its tables and rows are valid today, with these differences:
//!
//! - It has the table `marks`, with the greatest `seq` of each conversation. The cursor makes it redundant.
//! - Its cursor has no fingerprint. The server accepts such a cursor, and the next inbox entry gives it one.
//! - Programs could choose any kind for a body. Kind 2 and the kinds from 240 on now belong to encryption.

use iris_client_core::{MessageNumber, Outcome, SettledMessage, UnsentMessage};
use iris_types::{BodyKind, ErrorCode};
use redb::{ReadableTable, TableDefinition, WriteTransaction};

use crate::DatabaseError;
use crate::row::{decode_unsent, encode_settled, kind_position_in_message, kind_position_in_unsent};
use crate::tables::{MESSAGES, SETTLED, UNSENT};

/// Version of the layout of Iris 0.1.
pub(crate) const LAYOUT: u64 = 2;

const MARKS: TableDefinition<'_, &[u8; 16], u64> = TableDefinition::new("marks");

/// Converts the tables to the current layout. The caller commits `transaction`, so a crash converts all or nothing.
pub(crate) fn convert(transaction: &WriteTransaction) -> Result<(), DatabaseError> {
    transaction.delete_table(MARKS)?;
    move_reserved_kinds(transaction)?;
    fail_reserved_sends(transaction)
}

/// Gives each stored message of a reserved kind the kind that the server gives it. The bytes of the body stay.
fn move_reserved_kinds(transaction: &WriteTransaction) -> Result<(), DatabaseError> {
    let mut messages = transaction.open_table(MESSAGES)?;
    let mut changed = Vec::new();
    for entry in messages.iter()? {
        let (key, row) = entry?;
        let (conversation, seq) = key.value();
        if let Some(row) = with_free_kind(row.value(), kind_position_in_message) {
            changed.push((*conversation, seq, row));
        }
    }
    for (conversation, seq, row) in changed {
        messages.insert((&conversation, seq), row.as_slice())?;
    }
    Ok(())
}

/// Fails each unsent message of a reserved kind, as a new one would fail. The application gets the result at its start.
fn fail_reserved_sends(transaction: &WriteTransaction) -> Result<(), DatabaseError> {
    let mut outbox = transaction.open_table(UNSENT)?;
    let mut reserved = Vec::new();
    for entry in outbox.iter()? {
        let (number, row) = entry?;
        // With its own kind the row may not decode, because two reserved kinds have to be UTF-8 today.
        let row = with_free_kind(row.value(), kind_position_in_unsent);
        reserved.extend(row.and_then(|row| decode_unsent(MessageNumber(number.value()), &row)));
    }
    let mut results = transaction.open_table(SETTLED)?;
    for UnsentMessage { number, to, id, reference, .. } in reserved {
        let outcome = Outcome::Failed(ErrorCode::InvalidBody.into());
        let settled = SettledMessage { number, to, id, reference, outcome };
        outbox.remove(number.0)?;
        results.insert(number.0, encode_settled(&settled).as_slice())?;
    }
    Ok(())
}

/// Returns a copy of `row` with a free kind in place of its reserved one. `None` if its kind is not reserved.
fn with_free_kind(row: &[u8], kind_position: fn(&[u8]) -> Option<usize>) -> Option<Vec<u8>> {
    let at = kind_position(row)?;
    let free = match BodyKind(*row.get(at)?) {
        BodyKind::ENCRYPTED => 223,
        kind if kind.is_local() => kind.0 - 16,
        _ => return None,
    };
    let mut row = row.to_vec();
    row[at] = free;
    Some(row)
}
