//! Notices a restore that the fingerprint of the cursor cannot show.
//!
//! A repeated message keeps its id, so it has the fingerprint of the lost one. If it also gets the lost one's offset, the server
//! accepts the cursor of a device that has never seen the entries before it. The two differ only in their time. So a device
//! whose last entry is a message that it has not acknowledged syncs from the entry before, and compares the time itself.

use iris_client_base::StoredKeys;
use iris_protocol::client::Entry;
use iris_types::{Cursor, Fingerprint, InboxEntry, InboxItem, MessageId, Offset, Timestamp};

use super::stored;
use crate::turn_outputs::TurnOutputs;

const LAST_MESSAGE: &str = "j/cursor";

/// The newest message of the inbox that this device has not sent itself, or the newest result of a queued message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LastMessage {
    /// Its offset in the local database.
    pub(crate) offset: Offset,
    pub(crate) sent_at: Timestamp,
    /// The fingerprint of the entry before it.
    pub(crate) before: Option<Fingerprint>,
}

impl LastMessage {
    pub(crate) fn restore(values: &mut StoredKeys) -> Option<Self> {
        let mut last = None;
        stored::read_all(values, LAST_MESSAGE, &mut |reader| {
            let offset = Offset(reader.u64()?);
            let sent_at = Timestamp(reader.u64()?);
            let before = reader.name()?.try_into().ok().map(Fingerprint);
            last = Some(Self { offset, sent_at, before });
            Ok(())
        });
        last
    }

    pub(crate) fn store(&self, outputs: &mut TurnOutputs) {
        let before = self.before.as_ref().map_or(&[][..], |Fingerprint(bytes)| bytes);
        stored::put(outputs, LAST_MESSAGE.to_owned(), |writer| {
            writer.u64(self.offset.0).u64(self.sent_at.0).name(before);
        });
    }

    /// Returns `true` if `entry` is this message at `cursor`, which has the server's offset.
    pub(crate) fn is_entry(&self, cursor: Cursor, entry: &Entry) -> bool {
        entry.offset() == cursor.offset
            && Self::id_and_time(entry).is_some_and(|(id, sent_at)| {
                cursor.fingerprint == Some(Fingerprint::of_message(id)) && sent_at == self.sent_at
            })
    }

    /// Returns the id and the time of the message from which an entry has its fingerprint. A refused message has the time 0.
    pub(crate) const fn id_and_time(entry: &Entry) -> Option<(MessageId, Timestamp)> {
        match entry {
            Entry::Whole(InboxEntry { item: InboxItem::Message(message), .. }) => {
                Some((message.id, message.sent_at))
            }
            Entry::OwnSent(own) => Some((own.id, own.sent_at)),
            Entry::QueuedSent(result) => Some((result.id, result.sent_at)),
            Entry::QueuedRefused(result) => Some((result.id, Timestamp(0))),
            Entry::Whole(_) | Entry::Unknown(_) => None,
        }
    }
}
