//! Changes after its backup that a restore must not undo: deletions, removed files, purges by a retention, and changes of device lists.
//!
//! A deletion names its message by conversation, author and id, because a message that a device has repeated has another `seq`
//! in another backup. Any vnode may have a copy, so all share one set. It hides the messages at once, and each vnode purges
//! them once. The set does not change while a core runs.

use std::collections::{BTreeMap, BTreeSet};

use bytes::{BufMut, Bytes};
use iris_server_limits::RESTORED_DELETIONS_MAX;
use iris_tables::Window;
use iris_types::files::StoredFile;
use iris_types::limits::{DEDUP_WINDOW_MS, ID_AHEAD_MS_MAX};
use iris_types::{ConversationId, Epoch, MessageId, Seq, Timestamp, UserId, VnodeId};

use crate::codec::{Malformed, Reader, put_sized, put_varint};
use crate::{Author, Side};

/// A deleted message. The user of its record is its author.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct DeletedMessage {
    pub conversation: ConversationId,
    pub id: MessageId,
    /// The author's side in a direct conversation, whose rows have no names.
    pub side: Option<Side>,
    /// With `sent_at`, it identifies the message's previews, which have no id.
    pub seq: Seq,
    pub sent_at: Timestamp,
}

/// An entry of a device list, or a shared value that goes with the list. If a restore lost an entry, the first device
/// that has not seen it would append another one in its place, and so fork the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyWrite {
    /// Position of the first entry of the list's identity.
    pub identity: u32,
    /// Position of the list's last entry after this write.
    pub position: u32,
    /// Generation of the cell in which it was written.
    pub generation: u16,
    /// Name of the shared value. `None` for an entry.
    pub name: Option<Bytes>,
    pub bytes: Bytes,
}

impl KeyWrite {
    /// Returns `true` for the first entry of an identity.
    #[must_use]
    pub const fn begins_identity(&self) -> bool {
        self.name.is_none() && self.identity == self.position
    }

    /// Returns `true` for the first entry of an identity that replaces another.
    #[must_use]
    pub const fn is_reset(&self) -> bool {
        self.begins_identity() && self.position > 1
    }

    pub(crate) fn put(&self, bytes: &mut Vec<u8>) {
        put_varint(bytes, self.identity.into());
        put_varint(bytes, self.position.into());
        bytes.put_u16(self.generation);
        put_sized(bytes, self.name.as_deref().unwrap_or_default());
        put_sized(bytes, &self.bytes);
    }

    pub(crate) fn read(reader: &mut Reader) -> Result<Self, Malformed> {
        // The bytes are copied, so that a write does not keep its whole list of records in memory.
        Ok(Self {
            identity: reader.count()?,
            position: reader.count()?,
            generation: reader.u16()?,
            name: Some(Bytes::copy_from_slice(&reader.sized()?)).filter(|name| !name.is_empty()),
            bytes: Bytes::copy_from_slice(&reader.sized()?),
        })
    }
}

/// The author of a message, as one of its copies names it.
#[derive(Clone, Copy, Debug)]
pub enum AuthorName<'a> {
    User(&'a UserId),
    Side(Side),
}

/// The time `before` which a retention has purged all messages of a vnode. Its record is dated by the purge's settled time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Horizon {
    pub vnode: VnodeId,
    pub epoch: Epoch,
    pub before: Timestamp,
}

/// The removals that all restores of the data have stored, in numbered batches.
#[derive(Debug, Default)]
pub struct RestoredRemovals {
    pub(crate) batches: u32,
    /// Ascending, with their authors.
    messages: Vec<(DeletedMessage, UserId)>,
    files: BTreeSet<StoredFile>,
    previews: BTreeSet<(ConversationId, Seq, Timestamp)>,
    /// First and last day of each span in which those messages were sent, with the last batch that has one of them.
    spans: BTreeMap<(Window, Window), u32>,
    horizons: BTreeMap<VnodeId, Vec<RestoredHorizon>>,
}

#[derive(Clone, Copy, Debug)]
pub struct RestoredHorizon {
    pub batch: u32,
    /// Time by which the purge was made. Like any end of a message, it takes effect only when that time has come.
    pub at: Timestamp,
    pub horizon: Horizon,
}

impl<'a> From<&'a Author> for AuthorName<'a> {
    fn from(author: &'a Author) -> Self {
        match author {
            Author::Member(user) => Self::User(user),
            Author::Side(side) => Self::Side(*side),
        }
    }
}

impl RestoredRemovals {
    /// Returns the set of `batches` batches. The lists are in the order of their batches. Each message has its batch and author.
    #[must_use]
    pub fn new(
        batches: u32,
        messages: Vec<(u32, DeletedMessage, UserId)>,
        files: Vec<StoredFile>,
        horizons: Vec<RestoredHorizon>,
    ) -> Self {
        let files = files.into_iter().rev().take(RESTORED_DELETIONS_MAX).collect();
        let mut all = Self { batches, files, ..Self::default() };
        for (batch, message, author) in messages.into_iter().rev().take(RESTORED_DELETIONS_MAX) {
            all.previews.insert((message.conversation, message.seq, message.sent_at));
            all.spans.entry(days_of(message.id)).or_insert(batch);
            all.messages.push((message, author));
        }
        all.messages.sort_unstable();
        for restored in horizons {
            all.horizons.entry(restored.horizon.vnode).or_default().push(restored);
        }
        all
    }

    /// Returns `true` if the message is deleted. Another author's message with the same id is not.
    #[inline]
    #[must_use]
    pub fn contains(&self, conversation: ConversationId, id: MessageId, author: AuthorName<'_>) -> bool {
        let first = self.messages.partition_point(|(one, _)| (one.conversation, one.id) < (conversation, id));
        let later = self.messages.iter().skip(first);
        let mut same_id = later.take_while(|(one, _)| one.conversation == conversation && one.id == id);
        same_id.any(|(message, user)| match author {
            AuthorName::User(name) => name == user,
            AuthorName::Side(side) => message.side == Some(side),
        })
    }

    #[must_use]
    pub fn has_file(&self, file: StoredFile) -> bool {
        self.files.contains(&file)
    }

    pub(crate) fn has_preview(&self, conversation: ConversationId, seq: Seq, sent_at: Timestamp) -> bool {
        self.previews.contains(&(conversation, seq, sent_at))
    }

    /// Returns the spans of days with the messages of the batches from `first` on.
    pub(crate) fn spans(&self, first: u32) -> impl Iterator<Item = (Window, Window)> {
        self.spans.iter().filter(move |(_, batch)| **batch >= first).map(|(span, _)| *span)
    }

    #[must_use]
    pub fn horizons(&self, vnode: VnodeId) -> &[RestoredHorizon] {
        self.horizons.get(&vnode).map_or(&[], Vec::as_slice)
    }
}

/// Returns the first and the last day on which a message with this id can have been accepted.
pub(crate) fn days_of(id: MessageId) -> (Window, Window) {
    let written = id.timestamp();
    (Window::of(written.minus_millis(ID_AHEAD_MS_MAX)), Window::of(written.plus_millis(DEDUP_WINDOW_MS)))
}
