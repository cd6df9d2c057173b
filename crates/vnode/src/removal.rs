//! Removal of messages: the right to remove them, and their replacement by stubs.
//!
//! A message is removed by a deletion, by its `expires_at`, or by the organisation's retention. Its rows stay as they
//! are until the purge rewrites them. Meanwhile every read passes through a [`Redaction`].

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use iris_tables::Table;
use iris_types::files::StoredFile;
use iris_types::hook::is_notice;
use iris_types::planted::{Bug, is_planted};
use iris_types::request::HistoryPage;
use iris_types::{
    Body, BodyKind, ConversationId, ErrorCode, InboxItem, MessageId, RemovedMessage, Role, Timestamp, UserId,
};

use crate::conversation::{Author, Conversation, Direct};
use crate::entry_body::{EntryBody, StoredMessage};
use crate::page::MessageKey;
use crate::restored::{AuthorName, DeletedMessage, RestoredRemovals};
use crate::rows::{self, ConversationListRow, LastMessage, ListRowKind, MessageRow, PendingWork};
use crate::{Forward, floors, item};

/// Ids of the messages that deletions have named, by message and by the time at which the deletion arrived.
pub(crate) type Removals = BTreeMap<(MessageKey, Timestamp), MessageId>;

/// A stored message that a new deletion names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemovalTarget {
    name: RemovedMessage,
    pub(crate) author: Author,
    pub(crate) is_stub: bool,
    sent_at: Timestamp,
    is_group_change: bool,
}

/// The rules by which a vnode replaces bodies by stubs at one moment.
#[derive(Clone, Debug)]
pub struct Redaction {
    pub(crate) removals: Arc<Removals>,
    /// `None` if there are none.
    pub(crate) restored: Option<Arc<RestoredRemovals>>,
    pub(crate) now: Timestamp,
    /// Time before which messages are older than the retention. It is 0 without a retention.
    pub(crate) retained_from: Timestamp,
}

impl RemovalTarget {
    /// Returns the target if `row`, the message at the seq of `name`, also has its id. After a restore it may not.
    #[must_use]
    pub fn of(name: RemovedMessage, row: &MessageRow) -> Option<Self> {
        let is_group_change =
            row.body.kind() == BodyKind::CHANGE && row.body.as_stub().is_none() && !row.body.is_notice();
        (row.id == name.id).then(|| Self {
            name,
            author: row.author.clone(),
            is_stub: row.body.as_stub().is_some(),
            sent_at: row.sent_at,
            is_group_change,
        })
    }

    /// Returns the message and its author after `sender` has deleted it. In a direct conversation only its author can.
    #[must_use]
    pub fn deleted(&self, conversation: ConversationId, sender: &UserId) -> (DeletedMessage, UserId) {
        let (side, author) = match &self.author {
            Author::Side(side) => (Some(*side), sender),
            Author::Member(user) => (None, user),
        };
        (
            DeletedMessage {
                conversation,
                id: self.name.id,
                side,
                seq: self.name.seq,
                sent_at: self.sent_at,
            },
            author.clone(),
        )
    }
}

/// Checks that `sender` may remove `targets`. Nobody removes a change of a group, and only admins remove the messages
/// of others, and notices. Nobody removes a message below their floor.
#[inline]
pub(crate) fn check_removes(
    conversation: &Conversation,
    sender: &Author,
    targets: &[RemovalTarget],
) -> Result<(), ErrorCode> {
    if targets.is_empty() {
        return Ok(());
    }
    let user = sender.clone().user(conversation.direct().map(Direct::names));
    let limits = user.filter(|_| !is_planted(Bug::EarlierMessageRemoved));
    let limits = limits.map(|user| floors::limits(conversation, &user)).unwrap_or_default();
    let is_admin = || match (conversation.group(), sender) {
        (Some(group), Author::Member(user)) => matches!(group.role(user), Some(Role::Admin | Role::Owner)),
        _ => false,
    };
    let may_remove = |target: &RemovalTarget| {
        let seq = target.name.seq;
        let has_right =
            if target.author == *sender { seq > limits.own } else { seq > limits.others && is_admin() };
        has_right && !target.is_group_change
    };
    if targets.iter().all(may_remove) { Ok(()) } else { Err(ErrorCode::NotAllowed) }
}

/// Returns `body` with only `targets` in its attribute `removes`, because other vnodes and clients act on that without
/// a check.
#[inline]
pub(crate) fn with_targets(body: &Body, targets: &[RemovalTarget]) -> Body {
    if body.attributes().removes.len() == targets.len() {
        return body.clone();
    }
    let mut attributes = body.attributes().clone();
    attributes.removes.retain(|name| targets.iter().any(|target| target.name == *name));
    body.clone().with_attributes(attributes)
}

impl Redaction {
    /// Returns `true` if the message is a stub, or has to be replaced by one.
    #[must_use]
    pub fn covers(&self, key: MessageKey, row: &MessageRow) -> bool {
        row.body.as_stub().is_some()
            || self.removes(key, row.id, (&row.author).into(), row.sent_at, &row.body)
    }

    /// Returns `true` if a restore has brought back the row of a file that an administrator had removed.
    #[must_use]
    pub fn covers_file(&self, file: StoredFile) -> bool {
        self.restored.as_ref().is_some_and(|all| all.has_file(file))
    }

    /// Replaces `body` by its stub if its message is removed. Returns `true` if it has done so.
    fn apply(
        &self,
        key: MessageKey,
        id: MessageId,
        author: AuthorName<'_>,
        sent_at: Timestamp,
        body: &mut Body,
    ) -> bool {
        let is_removed = self.removes(key, id, author, sent_at, body);
        if is_removed {
            *body = body.to_stub();
        }
        is_removed
    }

    /// Replaces the body in a message's row by its stub if the message is removed. Returns `true` if it has done so.
    pub fn apply_to_row(&self, key: MessageKey, row: &mut MessageRow) -> bool {
        self.apply(key, row.id, (&row.author).into(), row.sent_at, &mut row.body)
    }

    /// Returns a page of a history with stubs in the place of removed bodies.
    #[must_use]
    pub fn history(&self, mut page: HistoryPage) -> HistoryPage {
        for entry in &mut page.entries {
            self.apply(
                (page.conversation, entry.seq),
                entry.id,
                AuthorName::User(&entry.from),
                entry.sent_at,
                &mut entry.body,
            );
        }
        page
    }

    /// Does the same as [`Self::apply_to_row`] for an entry's copy of a body.
    pub fn apply_to_entry(&self, message: &mut StoredMessage) -> bool {
        // A reference is left to the vnode of its message.
        let EntryBody::Copy(body) = &mut message.body else { return false };
        self.apply(
            (message.conversation, message.seq),
            message.id,
            AuthorName::User(&message.from),
            message.sent_at,
            body,
        )
    }

    /// Empties the preview in a row of a conversation list if its message is removed. Returns `true` if it has done so.
    pub fn apply_to_list_row(&self, conversation: ConversationId, row: &mut ConversationListRow) -> bool {
        let key = (conversation, row.last);
        // A reference is left to the vnode of its message.
        let LastMessage::Preview(preview) = &mut row.message else { return false };
        let is_removed = (preview.kind != BodyKind::CHANGE || is_notice(preview.kind, &preview.text))
            && !preview.text.is_empty()
            && (preview.sent_at < self.retained_from
                || self.removed_ids(key).next().is_some()
                || self
                    .restored
                    .as_ref()
                    .is_some_and(|all| all.has_preview(conversation, row.last, preview.sent_at)));
        if is_removed {
            preview.text = Bytes::new();
        }
        is_removed
    }

    /// Returns the value of a stored row without its removed body. `None` if the row stays as it is, which includes
    /// rows that cannot be decoded.
    #[must_use]
    pub fn rewrite(&self, table: Table, key: &[u8], value: &[u8]) -> Option<Bytes> {
        let value = || Bytes::copy_from_slice(value);
        match table {
            Table::Messages => {
                let key = rows::split_message_key(key)?;
                let mut row = MessageRow::decode(value()).ok()?;
                self.apply_to_row(key, &mut row).then(|| row.encode().into())
            }
            Table::Inbox => {
                let owner = UserId::from_bytes(rows::split_inbox_key(key)?.0).ok()?;
                let InboxItem::Message(mut message) = item::decode(value(), &owner).ok()? else {
                    return None;
                };
                self.apply_to_entry(&mut message).then(|| item::encode(&InboxItem::Message(message)))
            }
            Table::ConversationLists => {
                let (_, conversation, ListRowKind::LastMessage) = rows::split_list_key(key)? else {
                    return None;
                };
                let mut row = ConversationListRow::decode(value()).ok()?;
                self.apply_to_list_row(conversation, &mut row).then(|| row.encode())
            }
            Table::Pending => {
                let work = PendingWork::read(key).ok()?;
                let is_forward = matches!(work, PendingWork::Forward { .. } | PendingWork::Parked { .. });
                let mut forward = is_forward.then(value).map(Forward::decode)?.ok()?;
                self.apply_to_forward(&mut forward).then(|| forward.encode())
            }
            Table::MessageIds
            | Table::Users
            | Table::Conversations
            | Table::KeyEvents
            | Table::UserKeys
            | Table::Files => None,
        }
    }

    fn apply_to_forward(&self, forward: &mut Forward) -> bool {
        match forward {
            Forward::PassedOn(inner) => self.apply_to_forward(inner),
            forward => forward.message_mut().is_some_and(|message| self.apply_to_entry(message)),
        }
    }

    /// Returns `true` if a body has to be replaced. Changes of groups never are, except for notices, and stubs have their kind.
    fn removes(
        &self,
        key: MessageKey,
        id: MessageId,
        author: AuthorName<'_>,
        sent_at: Timestamp,
        body: &Body,
    ) -> bool {
        (body.kind() != BodyKind::CHANGE || body.is_notice())
            && (sent_at < self.retained_from
                || body.attributes().expires_at.is_some_and(|at| at <= self.now)
                || self.removed_ids(key).any(|removed| removed == id)
                || self.restored.as_ref().is_some_and(|all| all.contains(key.0, id, author)))
    }

    pub(crate) fn removed_ids(&self, key: MessageKey) -> impl Iterator<Item = MessageId> {
        self.removals.range((key, Timestamp(0))..=(key, Timestamp(u64::MAX))).map(|(_, id)| *id)
    }
}
