//! Database rows of messages in the outbox, and of their results.

use bytes::Bytes;
use iris_client_core::{Failure, MessageNumber, Outcome, SettledMessage, UnsentMessage};
use iris_types::{BodyKind, Durability, ErrorCode, Refusal};

use super::fields::{Reader, put_optional, put_target, put_text};

/// Bits of the state of a message in the outbox.
const ID_GIVEN: u8 = 1;
const QUEUED: u8 = 2;
const BEST_EFFORT: u8 = 4;
const GUARANTEED: u8 = 8;

pub(crate) fn encode_unsent(unsent: &UnsentMessage) -> Vec<u8> {
    let mut row = Vec::new();
    put_target(&mut row, &unsent.to);
    row.push(unsent.body.kind().0);
    put_optional(&mut row, unsent.id, |row, id| row.extend(id.to_bytes()));
    let durability = match unsent.durability {
        Durability::BestEffort => BEST_EFFORT,
        Durability::Quorum => 0,
        Durability::Guaranteed => GUARANTEED,
    };
    row.push((u8::from(unsent.id_given) * ID_GIVEN) | (u8::from(unsent.is_queued) * QUEUED) | durability);
    put_optional(&mut row, unsent.reference.as_ref(), |row, reference| put_text(row, reference));
    row.extend_from_slice(unsent.body.bytes());
    row
}

pub(crate) fn decode_unsent(number: MessageNumber, row: &[u8]) -> Option<UnsentMessage> {
    let mut row = Reader(row);
    let to = row.target()?;
    let kind = BodyKind(row.byte()?);
    let id = row.optional(Reader::id)?;
    let state = row.byte()?;
    let (id_given, is_queued) = (state & ID_GIVEN != 0, state & QUEUED != 0);
    let durability = match state & !(ID_GIVEN | QUEUED) {
        BEST_EFFORT => Durability::BestEffort,
        0 => Durability::Quorum,
        GUARANTEED => Durability::Guaranteed,
        _ => return None,
    };
    let reference = row.optional(|row| row.text().map(Bytes::copy_from_slice))?;
    Some(UnsentMessage { number, to, id, id_given, reference, durability, is_queued, body: row.body(kind)? })
}

/// Returns the position of the body's kind in a row of the table `unsent`, `None` if the row is damaged.
pub(crate) fn kind_position_in_unsent(row: &[u8]) -> Option<usize> {
    let mut reader = Reader(row);
    reader.target()?;
    Some(row.len() - reader.0.len())
}

pub(crate) fn encode_settled(settled: &SettledMessage) -> Vec<u8> {
    let mut row = Vec::new();
    put_target(&mut row, &settled.to);
    put_optional(&mut row, settled.id, |row, id| row.extend(id.to_bytes()));
    put_optional(&mut row, settled.reference.as_ref(), |row, reference| put_text(row, reference));
    match settled.outcome {
        Outcome::Sent { conversation, seq, sent_at, durability } => {
            row.push(if durability == Durability::Guaranteed { 3 } else { 1 });
            row.extend(conversation.0);
            row.extend(seq.0.to_be_bytes());
            row.extend(sent_at.0.to_be_bytes());
        }
        Outcome::Accepted => row.push(4),
        Outcome::Failed(failure) => {
            let refusal = failure.to_released();
            row.push(2);
            row.extend((refusal.code as u16).to_be_bytes());
            row.extend(refusal.retry_after_ms.to_be_bytes());
        }
    }
    row
}

pub(crate) fn decode_settled(number: MessageNumber, row: &[u8]) -> Option<SettledMessage> {
    let mut row = Reader(row);
    let to = row.target()?;
    let id = row.optional(Reader::id)?;
    let reference = row.optional(|row| row.text().map(Bytes::copy_from_slice))?;
    let outcome = match row.byte()? {
        kind @ (1 | 3) => {
            let durability = if kind == 3 { Durability::Guaranteed } else { Durability::Quorum };
            Outcome::Sent {
                conversation: row.conversation()?,
                seq: row.seq()?,
                sent_at: row.time()?,
                durability,
            }
        }
        4 => Outcome::Accepted,
        2 => {
            let code = ErrorCode::from_number(row.u16()?)?;
            Outcome::Failed(Failure::from_released(Refusal::after(code, row.u32()?)))
        }
        _ => return None,
    };
    row.end(SettledMessage { number, to, id, reference, outcome })
}
