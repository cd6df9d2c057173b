//! The inbox entries QueuedSent and QueuedRefused, which tell a device the result of a message that the server has
//! answered with Queued.

use iris_types::{
    ConversationId, ErrorCode, InboxEntry, InboxItem, MessageId, Offset, QueuedOutcome, QueuedResult, Seq,
    Timestamp,
};

use crate::wire::{DecodeError, Reader, put_u16, put_u64};

/// Inbox entry for a queued message that is now committed in its conversation.
///
/// ```text
/// 0   8  offset
/// 8   16 message id
/// 24  16 conversation
/// 40  8  seq
/// 48  8  time of the commit, Unix milliseconds
/// 56     tagged fields
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueuedSent {
    pub offset: Offset,
    pub id: MessageId,
    pub conversation: ConversationId,
    pub seq: Seq,
    pub sent_at: Timestamp,
}

/// Inbox entry for a queued message that was refused, or has waited too long.
///
/// ```text
/// 0   8  offset
/// 8   16 message id
/// 24  2  error code
/// 26     tagged fields
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QueuedRefused {
    pub offset: Offset,
    pub id: MessageId,
    pub code: ErrorCode,
}

impl QueuedSent {
    /// Appends the fields of the entry.
    pub(crate) fn put(&self, out: &mut Vec<u8>) {
        put_u64(out, self.offset.0);
        out.extend_from_slice(&self.id.to_bytes());
        out.extend_from_slice(&self.conversation.0);
        put_u64(out, self.seq.0);
        put_u64(out, self.sent_at.0);
    }

    /// Reads the fields that follow the offset.
    pub(crate) fn read(offset: Offset, reader: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let (id, conversation) = (reader.message_id()?, reader.conversation()?);
        Ok(Self { offset, id, conversation, seq: reader.seq()?, sent_at: reader.timestamp()? })
    }
}

impl QueuedRefused {
    /// Appends the fields of the entry.
    pub(crate) fn put(&self, out: &mut Vec<u8>) {
        put_u64(out, self.offset.0);
        out.extend_from_slice(&self.id.to_bytes());
        put_u16(out, self.code as u16);
    }

    /// Reads the fields that follow the offset. A code that only a newer server knows becomes `bad_frame`, like a final
    /// one in the frame Refused.
    pub(crate) fn read(offset: Offset, reader: &mut Reader<'_>) -> Result<Self, DecodeError> {
        let (id, code) = (reader.message_id()?, ErrorCode::from_number(reader.u16()?));
        Ok(Self { offset, id, code: code.unwrap_or(ErrorCode::BadFrame) })
    }
}

impl From<QueuedSent> for InboxEntry {
    fn from(QueuedSent { offset, id, conversation, seq, sent_at }: QueuedSent) -> Self {
        let outcome = QueuedOutcome::Sent { conversation, seq, sent_at };
        Self { offset, item: InboxItem::Queued(QueuedResult { id, outcome, at: Timestamp(0) }) }
    }
}

impl From<QueuedRefused> for InboxEntry {
    fn from(QueuedRefused { offset, id, code }: QueuedRefused) -> Self {
        let outcome = QueuedOutcome::Refused(code);
        Self { offset, item: InboxItem::Queued(QueuedResult { id, outcome, at: Timestamp(0) }) }
    }
}

/// Appends the fields of the entry QueuedSent or QueuedRefused.
pub(crate) fn put_result(
    out: &mut Vec<u8>,
    offset: Offset,
    &QueuedResult { id, outcome, .. }: &QueuedResult,
) {
    match outcome {
        QueuedOutcome::Sent { conversation, seq, sent_at } => {
            QueuedSent { offset, id, conversation, seq, sent_at }.put(out)
        }
        QueuedOutcome::Refused(code) => QueuedRefused { offset, id, code }.put(out),
    }
}

/// Returns the number of bytes that [`put_result`] appends.
pub(crate) const fn result_len(result: &QueuedResult) -> usize {
    match result.outcome {
        QueuedOutcome::Sent { .. } => 56,
        QueuedOutcome::Refused(_) => 26,
    }
}
