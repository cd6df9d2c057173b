//! Appends an item to a user's inbox.

use std::sync::Arc;

use iris_types::{ConversationTitle, InboxEntry, InboxItem, InboxMessage, Offset, Position, VnodeId};

use crate::entry_body::{BodyReference, EntryBody, StoredItem, StoredMessage};
use crate::events::{GroupEntriesEvent, GroupEntry};
use crate::forward::Recipient;
use crate::{ChunkNumber, UserState};

/// Length in bytes from which a body is worth omitting. Shorter ones take less space than the rest of their entry.
const OMITTED_BODY_BYTES_MIN: usize = 64; // layout

/// A new inbox entry, as it is pushed to the connections of its user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NewEntry {
    Whole(Arc<InboxEntry>),
    /// Only the offset is known, so the devices have to sync. The body of the message is not in memory, or no device was
    /// connected when the entry was decided.
    Offset(Offset),
}

impl NewEntry {
    /// Returns the entry with a copy of `item`.
    #[must_use]
    pub fn new(offset: Offset, item: &StoredItem) -> Self {
        match item {
            InboxItem::Message(message) => Self::of_message(offset, message),
            item => match item.clone().try_map_body(EntryBody::into_body) {
                Some(item) => Self::Whole(Arc::new(InboxEntry { offset, item })),
                None => Self::Offset(offset),
            },
        }
    }

    fn of_message(offset: Offset, message: &StoredMessage) -> Self {
        let body = match &message.body {
            EntryBody::Copy(body) | EntryBody::Reference(BodyReference { at_hand: Some(body), .. }) => body,
            EntryBody::Reference(_) => return Self::Offset(offset),
        };
        let item = InboxItem::Message(InboxMessage {
            conversation: message.conversation,
            seq: message.seq,
            id: message.id,
            from: message.from.clone(),
            with: message.with.clone(),
            origin: message.origin.clone(),
            sent_at: message.sent_at,
            body: body.clone(),
        });
        Self::Whole(Arc::new(InboxEntry { offset, item }))
    }

    #[must_use]
    pub fn offset(&self) -> Offset {
        match self {
            Self::Whole(entry) => entry.offset,
            Self::Offset(offset) => *offset,
        }
    }
}

/// Returns `true` if the entry for `item` is better stored without its copy of a body, because the user's only device has sent
/// the message. Such an entry is read only by a device that is added later or has missed the answer. A message to oneself keeps
/// the copy, because no other inbox has one.
#[must_use]
pub fn may_omit_body(state: &UserState, item: &StoredItem) -> bool {
    match (item, state.devices.as_ref().map(|devices| &devices.list[..])) {
        (InboxItem::Message(message), Some([only])) => {
            message.origin.as_ref() == Some(&only.name)
                && !matches!(&message.with, ConversationTitle::User(other) if *other == message.from)
                && message.body.stored_bytes() >= OMITTED_BODY_BYTES_MIN
        }
        _ => false,
    }
}

/// Reserves and returns the next offset of a user's inbox, for an entry that `chunk` will contain. Returns `None` if
/// the inbox has reached the greatest possible offset.
pub fn next_offset(state: &mut UserState, chunk: ChunkNumber) -> Option<Offset> {
    let offset = state.last.next()?;
    state.last = offset;
    state.last_change = chunk;
    Some(offset)
}

/// Returns the event that appends a group message to the inboxes of members in one vnode.
#[must_use]
pub const fn group(
    message: StoredMessage,
    from: Option<(VnodeId, Position)>,
    entries: Vec<GroupEntry>,
) -> GroupEntriesEvent {
    GroupEntriesEvent { from, message, entries }
}

/// Returns a group message as it is stored in the inbox of one recipient. Only the author's copy names the device that
/// sent it.
#[must_use]
pub fn for_recipient(message: &StoredMessage, recipient: &Recipient) -> StoredMessage {
    StoredMessage { origin: recipient.origin.clone(), ..message.clone() }
}
