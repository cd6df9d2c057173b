//! Lets a driver bring its own copy of a message up to date, by the timeline's row of it.

use bytes::Bytes;
use iris_client_base::{Content, show, show_as};
use iris_types::{Body, BodyKind, ConversationId, HistoryEntry, Seq, Timestamp};

use super::fields::decode;
use super::keys::{self, ITEM};
use super::rows::{Legibility, Message};

/// Returns the key of the timeline's row for [`current_body`].
#[must_use]
pub fn item_key(conversation: ConversationId, seq: Seq) -> Bytes {
    keys::numbered(ITEM, conversation, seq.0)
}

/// Returns the body of a stored message as applications get it, with its latest text. `None` if it is deleted or has expired.
/// `row` is missing while the message is not folded.
#[must_use]
pub fn current_body(entry: HistoryEntry, row: Option<&[u8]>, now: Timestamp) -> Option<Body> {
    let folded =
        row.and_then(decode::<Message>).filter(|it| it.entry.id == entry.id && it.entry.from == entry.from);
    // The row lags behind a message that was decrypted late.
    let folded =
        folded.filter(|it| it.is_deleted() || Legibility::of(&it.entry.body) == Legibility::Readable);
    let message = folded.unwrap_or_else(|| Message::new(entry, None, 0));
    if message.is_deleted() || message.has_expired(now) {
        return None;
    }
    let mut body = message.entry.body;
    if let Some(edit) = message.relations.edits.last()
        && let Some(text) = edit.texts.first()
        && let Some(Content::Message { reply_to, file, lifetime, .. }) = Content::of(&body)
    {
        let kind = if edit.is_doubtful { BodyKind::DOUBTFUL_CONTENT } else { BodyKind::CONTENT };
        show_as(&mut body, &Content::Message { text: text.clone(), reply_to, file, lifetime }, Some(kind));
    } else {
        show(&mut body);
    }
    Some(body)
}
