//! Reads pages of a user's conversation list.

use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::LIST_ITEMS_MAX;
use iris_types::request::{ConversationPage, ListConversations};
use iris_types::{
    BodyKind, ConversationId, ConversationSummary, ConversationTitle, ErrorCode, Flags, MembershipStatus,
    Preview, Seq, Target, Timestamp, UserId,
};

use crate::UserConversation;
use crate::codec::Malformed;
use crate::page::{FoundMessages, MessageKey, Row};
use crate::removal::Redaction;
use crate::rows::{self, ConversationListRow, LastMessage, ListRowKind, MessageRow};

/// Maximum number of rows per conversation in a user's conversation list: one for the last message, and one for the
/// user's read marker and flags.
const ROWS_PER_ITEM: usize = 2; // layout

/// Builder that collects a page of the conversation list from one or more reads of rows. One read may not fill the
/// page, because conversations without a message can have a row but are not listed.
#[derive(Debug)]
pub struct ConversationPageBuilder {
    limit: usize,
    items: Vec<Item>,
    selection: Selection,
}

/// The conversations that a page has.
#[derive(Debug)]
enum Selection {
    WithMessages,
    /// Those with a block. `unchecked` is the last one with a message, until the row of its flags is read.
    Blocked {
        unchecked: Option<Box<Item>>,
    },
}

/// A page of the conversation list that may still lack previews. Some rows only refer to their last message, which has
/// to be read from its conversation before the page can be sent.
#[derive(Debug)]
pub struct ConversationsDraft {
    items: Vec<Item>,
    more: bool,
}

#[derive(Debug)]
struct Item {
    conversation: ConversationId,
    row: ConversationListRow,
    state: Option<UserConversation>,
}

/// Returns the range of keys from the beginning of the requested page to the end of the conversation list.
#[must_use]
pub fn range(user: &UserId, request: &ListConversations) -> Range<Bytes> {
    rows::list_keys(user, request.after)
}

impl ConversationPageBuilder {
    #[must_use]
    pub fn new(request: &ListConversations) -> Self {
        let limit = usize::from(request.limit).clamp(1, LIST_ITEMS_MAX);
        Self { limit, items: Vec::new(), selection: Selection::WithMessages }
    }

    /// Returns a builder that collects the conversations with a block, also those without a message.
    #[must_use]
    pub fn of_blocks(request: &ListConversations) -> Self {
        Self { selection: Selection::Blocked { unchecked: None }, ..Self::new(request) }
    }

    /// Returns the number of rows to read next. They cover one conversation more than the page holds, to find out if
    /// there is another page.
    #[must_use]
    pub fn rows(&self) -> usize {
        (self.limit + 1).saturating_sub(self.items.len()).max(1) * ROWS_PER_ITEM
    }

    /// Adds the rows that were read, ascending by key. `asked` is the number of rows that were requested. Returns the
    /// key from which to read further rows, or `None` if the page is complete.
    ///
    /// # Errors
    /// [`ErrorCode::DataCorrupt`] for a row that cannot be read.
    pub fn take(&mut self, mut found: Vec<Row>, asked: usize) -> Result<Option<Bytes>, ErrorCode> {
        // Later rows may be incomplete, because memory and runs were each read only up to `asked` rows.
        found.truncate(asked);
        let is_cut = found.len() == asked;
        let last = found.last().map(|(key, _)| key.clone());
        for (key, value) in found {
            self.take_row(&key, value).map_err(|_| ErrorCode::DataCorrupt)?;
        }
        let Some(last) = last.filter(|_| is_cut && self.items.len() <= self.limit) else { return Ok(None) };
        let (_, _, part) = rows::split_list_key(&last).ok_or(ErrorCode::DataCorrupt)?;
        if part == ListRowKind::LastMessage && matches!(self.selection, Selection::WithMessages) {
            // The second row of this conversation comes next. Both are read again.
            self.items.pop();
            return Ok(Some(last));
        }
        Ok(Some(Bytes::from([&last[..], &[0]].concat())))
    }

    #[must_use]
    pub fn finish(mut self) -> ConversationsDraft {
        let more = self.items.len() > self.limit;
        self.items.truncate(self.limit);
        ConversationsDraft { items: self.items, more }
    }

    fn take_row(&mut self, key: &[u8], value: Bytes) -> Result<(), Malformed> {
        let (_, conversation, part) = rows::split_list_key(key).ok_or(Malformed("conversation list key"))?;
        match (part, &mut self.selection) {
            (ListRowKind::LastMessage, selection) => {
                let item = Item { conversation, row: ConversationListRow::decode(value)?, state: None };
                match selection {
                    Selection::WithMessages => self.items.push(item),
                    Selection::Blocked { unchecked } => *unchecked = Some(Box::new(item)),
                }
            }
            (ListRowKind::UserConversation, Selection::WithMessages) => {
                let state = UserConversation::decode(value)?;
                // Flags of a conversation without a message are shown with its first message.
                if let Some(item) = self.items.last_mut().filter(|item| item.conversation == conversation) {
                    item.state = Some(state);
                }
            }
            (ListRowKind::UserConversation, Selection::Blocked { unchecked }) => {
                let state = UserConversation::decode(value)?;
                let listed = unchecked.take().filter(|item| item.conversation == conversation);
                let row =
                    listed.map(|item| item.row).or_else(|| state.blocked_user().map(row_without_message));
                if let Some(row) = row.filter(|_| state.flags.has(Flags::BLOCKED)) {
                    self.items.push(Item { conversation, row, state: Some(state) });
                }
            }
        }
        Ok(())
    }
}

/// Returns the row under which a direct conversation with `other` is listed before its first message.
fn row_without_message(other: &UserId) -> ConversationListRow {
    let preview =
        Preview { from: other.clone(), sent_at: Timestamp(0), kind: BodyKind::TEXT, text: Bytes::new() };
    ConversationListRow {
        with: ConversationTitle::User(other.clone()),
        standing: MembershipStatus::Member,
        last: Seq::ZERO,
        message: LastMessage::Preview(preview),
    }
}

impl ConversationsDraft {
    /// Returns the draft with empty previews of removed messages.
    #[must_use]
    pub fn redacted(mut self, redaction: &Redaction) -> Self {
        for item in &mut self.items {
            redaction.apply_to_list_row(item.conversation, &mut item.row);
        }
        self
    }

    /// Returns the last messages whose previews the page lacks, so that the caller can read them. Each comes with the
    /// target that names its conversation.
    pub fn missing(&self) -> impl Iterator<Item = (MessageKey, Target)> {
        let refers = |item: &&Item| matches!(item.row.message, LastMessage::Reference { .. });
        self.items
            .iter()
            .filter(refers)
            .map(|item| ((item.conversation, item.row.last), item.row.with.target(item.conversation)))
    }

    /// Returns the finished page for `user`. The missing previews are made from the messages in `found`, which the
    /// caller has read from their conversations.
    ///
    /// # Errors
    /// Returns the unchanged draft if `found` still lacks one of the messages.
    pub fn complete(self, user: &UserId, found: &FoundMessages) -> Result<ConversationPage, Self> {
        if self.missing().any(|(message, _)| !found.contains_key(&message)) {
            return Err(self);
        }
        let summary = |item: Item| {
            let message = found.get(&(item.conversation, item.row.last)).and_then(Option::as_ref);
            item.summary(user, message)
        };
        Ok(ConversationPage { items: self.items.into_iter().map(summary).collect(), more: self.more })
    }
}

impl Item {
    /// Returns the summary of the conversation for `user`. If the row has no preview, one is made from `message`, the
    /// conversation's last message. If that message is lost, the preview has the kind `BodyKind::UNREADABLE`.
    fn summary(self, user: &UserId, message: Option<&MessageRow>) -> ConversationSummary {
        let Self {
            conversation,
            row: ConversationListRow { with, standing, last: last_seq, message: last },
            state,
        } = self;
        let last = match last {
            LastMessage::Preview(preview) => preview,
            LastMessage::Reference { sent_at } => {
                // After a part of the log was lost, another message may have this seq.
                let message = message.filter(|message| message.sent_at == sent_at);
                preview_of(user, &with, message).unwrap_or_else(|| {
                    let from = with.user().unwrap_or(user).clone();
                    Preview { from, sent_at, kind: BodyKind::UNREADABLE, text: Bytes::new() }
                })
            }
        };
        let last_seq = state.as_ref().map_or(last_seq, |state| state.newest(last_seq));
        let (read, unread, flags) = match &state {
            Some(state) => (state.read, state.unread(last_seq), state.flags),
            None => (Seq::ZERO, last_seq.0, Flags::default()),
        };
        ConversationSummary { conversation, with, standing, last_seq, read, unread, flags, last }
    }
}

/// Returns the preview that `user` sees of `message`, the last one of a conversation with the title `with`. `None` if
/// there is no message, or if its author is unknown.
#[must_use]
pub fn preview_of(user: &UserId, with: &ConversationTitle, message: Option<&MessageRow>) -> Option<Preview> {
    let message = message?;
    let names = with.user().map(|other| if user < other { [user, other] } else { [other, user] });
    let from = message.author.clone().user(names)?;
    Some(rows::list_preview(from, message.sent_at, &message.body))
}
