//! Rows about files: one for each upload, and one with the totals of a conversation.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_types::files::StoredFile;
use iris_types::{ConversationId, FileId, Seq, Timestamp, UserId};

use super::build;
use super::conversation::{Part, part_key};
use crate::codec::{Malformed, Reader, put_name, put_varint};
use crate::page::Row;

/// Value of a row of the table Files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRow {
    pub uploader: UserId,
    /// The other user of a direct conversation, `None` in a group. The collector finds the conversation by the names.
    pub other: Option<UserId>,
    /// Size of the ciphertext in bytes.
    pub size: u64,
    /// The message to which the file is bound, [`Seq::ZERO`] if there is none yet.
    pub seq: Seq,
}

impl FileRow {
    #[must_use]
    pub fn encode(&self) -> Bytes {
        build(32, |bytes| {
            put_name(bytes, self.uploader.as_bytes());
            put_name(bytes, self.other.as_ref().map_or(&[][..], UserId::as_bytes));
            put_varint(bytes, self.size);
            put_varint(bytes, self.seq.0);
        })
    }

    /// Reads the bytes that [`Self::encode`] has written.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(value: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(value, "file row");
        let row = Self {
            uploader: reader.user()?,
            other: reader.optional_user()?,
            size: reader.varint()?,
            seq: reader.seq()?,
        };
        reader.end()?;
        Ok(row)
    }
}

#[must_use]
pub fn file_key(stored: StoredFile) -> Bytes {
    build(40, |bytes| {
        bytes.put_slice(&stored.conversation.0);
        bytes.put_slice(&stored.file.to_bytes());
        bytes.put_u64(stored.created_at.0);
    })
}

/// Reads the bytes that [`file_key`] has written.
///
/// # Errors
/// [`Malformed`].
pub fn read_file_key(reader: &mut Reader) -> Result<StoredFile, Malformed> {
    Ok(StoredFile {
        conversation: reader.conversation()?,
        file: FileId::from_bytes(reader.array()?),
        created_at: Timestamp(reader.u64()?),
    })
}

/// Reads a row of the table Files.
///
/// # Errors
/// [`Malformed`].
pub fn read_file((key, value): &Row) -> Result<(StoredFile, FileRow), Malformed> {
    let mut reader = Reader::new(key.clone(), "file key");
    let stored = read_file_key(&mut reader)?;
    reader.end()?;
    Ok((stored, FileRow::decode(value.clone())?))
}

/// Returns the keys of all uploads with this id in a conversation.
#[must_use]
pub fn file_keys(conversation: ConversationId, file: FileId) -> Range<Bytes> {
    let key = |ms| file_key(StoredFile { conversation, file, created_at: Timestamp(ms) });
    key(0)..key(u64::MAX)
}

/// Returns the least key behind that of `stored`.
#[must_use]
pub fn key_behind_file(stored: StoredFile) -> Bytes {
    [&file_key(stored)[..], &[0]].concat().into()
}

/// Returns the key of a conversation's [`crate::uploads::Uploads`] in the table Conversations.
#[must_use]
pub fn uploads_key(conversation: ConversationId) -> Bytes {
    part_key(conversation, Part::Uploads, &[])
}

/// Returns `true` if [`uploads_key`] has made `key`.
#[must_use]
pub fn is_uploads_key(key: &[u8]) -> bool {
    key.get(16..) == Some(&[Part::Uploads as u8])
}
