//! Helpers for pages of inboxes, histories and conversation lists: limiting a page's size, and collecting the messages
//! to which its rows refer.

use bytes::Bytes;
use iris_types::limits::{PAGE_BYTES_MAX, PAGE_ITEMS_MAX};
use iris_types::{ConversationId, Seq};

use crate::Map;
use crate::rows::MessageRow;

/// Key and value of a row.
pub type Row = (Bytes, Bytes);

/// Conversation and seq of a message.
pub type MessageKey = (ConversationId, Seq);

/// Messages that were read from their conversations because the rows of a page only refer to them. The value is `None`
/// if the message is lost or unreadable. Messages that are still being read are not in the map.
pub type FoundMessages = Map<MessageKey, Option<MessageRow>>;

/// Upper bound for the bytes that an entry or message takes in a page's frame beyond the size of its stored row.
pub(crate) const ITEM_OVERHEAD_BYTES: usize = 32;

/// Returns the `seq` at the end of a key of the table Messages, or the offset at the end of a key of the table Inbox.
#[must_use]
pub fn number_of(key: &[u8]) -> Option<u64> {
    key.last_chunk::<8>().map(|bytes| u64::from_be_bytes(*bytes))
}

/// Returns the rows for one page: the leading `rows` whose seqs or offsets count up (`is_ascending`) or down from
/// `first` without a hole. The page has at most `limit` rows and [`PAGE_BYTES_MAX`] bytes, but its first row may be
/// larger.
#[must_use]
pub fn take_dense(rows: Vec<Row>, first: u64, is_ascending: bool, limit: usize) -> Vec<Row> {
    let (mut expected, mut bytes, mut page) = (first, 0, Vec::new());
    for (key, value) in rows {
        bytes += key.len() + value.len() + ITEM_OVERHEAD_BYTES;
        let is_full = page.len() >= limit.min(PAGE_ITEMS_MAX) || (!page.is_empty() && bytes > PAGE_BYTES_MAX);
        if is_full || number_of(&key) != Some(expected) {
            break;
        }
        page.push((key, value));
        expected = if is_ascending { expected.saturating_add(1) } else { expected.saturating_sub(1) };
    }
    page
}
