//! The state of a conversation's files that is loaded with it. [`crate::files`] has the rules.

use bytes::{BufMut, Bytes};
use iris_server_limits::UNBOUND_FILE_MS;
use iris_types::files::StoredFile;
use iris_types::{ConversationId, FileId, Timestamp, UserId};

use crate::codec::{Malformed, Reader, put_date, put_name, put_varint};
use crate::settled::SettledTime;

/// The size of all files of a conversation, and its uploads that have no message yet.
///
/// ```text
/// bytes · number of unbound uploads · for each: id 16 · created-at · uploader · size
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Uploads {
    pub(crate) bytes: u64,
    pub(crate) unbound: Vec<Unbound>,
}

/// An upload that has no message yet. It stays after it has expired, until it is released.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unbound {
    pub file: FileId,
    pub created_at: Timestamp,
    pub uploader: UserId,
    pub size: u64,
}

impl Unbound {
    #[must_use]
    pub fn is_expired(&self, now: Timestamp) -> bool {
        now.millis_since(self.created_at) > UNBOUND_FILE_MS
    }

    /// Returns `true` if the upload may be released.
    #[must_use]
    pub fn is_abandoned(&self, now: SettledTime) -> bool {
        self.is_expired(now.get())
    }

    #[must_use]
    pub const fn stored_in(&self, conversation: ConversationId) -> StoredFile {
        StoredFile { conversation, file: self.file, created_at: self.created_at }
    }
}

impl Uploads {
    /// Returns the value of the row. It is empty, which removes the row, if the conversation has no files.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        if self.bytes == 0 && self.unbound.is_empty() {
            return Bytes::new();
        }
        let mut bytes = Vec::new();
        put_varint(&mut bytes, self.bytes);
        put_varint(&mut bytes, self.unbound.len() as u64);
        for upload in &self.unbound {
            bytes.put_slice(&upload.file.to_bytes());
            put_date(&mut bytes, upload.created_at);
            put_name(&mut bytes, upload.uploader.as_bytes());
            put_varint(&mut bytes, upload.size);
        }
        bytes.into()
    }

    /// Reads a row that is not empty.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(value: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(value, "uploads row");
        let mut uploads = Self { bytes: reader.varint()?, ..Self::default() };
        for _ in 0..reader.count()? {
            uploads.unbound.push(Unbound {
                file: FileId::from_bytes(reader.array()?),
                created_at: reader.date()?,
                uploader: reader.user()?,
                size: reader.varint()?,
            });
        }
        reader.end()?;
        Ok(uploads)
    }
}
