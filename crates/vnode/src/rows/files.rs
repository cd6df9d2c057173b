//! Rows about files: one for each upload, and one with the totals of a conversation.

use std::ops::Range;

use bytes::{BufMut, Bytes};
use iris_types::files::StoredFile;
use iris_types::{ConversationId, FileId, Seq, Timestamp, UserId};

use super::build;
use super::conversation::{Part, part_key};
use crate::codec::{Malformed, Reader, put_name, put_tagged, put_varint};
use crate::page::Row;

const SEAL_TAG: u64 = 1;
const REMOVED_TAG: u64 = 2;

/// The SHA-256 of the SHA-256 hashes of a file's parts, in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seal(pub [u8; 32]);

/// Value of a row of the table Files.
///
/// ```text
/// uploader · other user · size · seq · tagged 1: seal 32; 2: removed, without bytes
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileRow {
    pub uploader: UserId,
    /// The other user of a direct conversation, `None` in a group. The collector finds the conversation by the names.
    pub other: Option<UserId>,
    /// Size of the ciphertext in bytes.
    pub size: u64,
    /// The message to which the file is bound, [`Seq::ZERO`] if there is none yet.
    pub seq: Seq,
    /// `None` until a core has found all parts in the store. Only a sealed file can count as lost.
    pub seal: Option<Seal>,
    /// `true` if an administrator has removed the file from its message. The next collection releases it.
    pub is_removed: bool,
}

impl FileRow {
    #[must_use]
    pub fn encode(&self) -> Bytes {
        build(32, |bytes| {
            put_name(bytes, self.uploader.as_bytes());
            put_name(bytes, self.other.as_ref().map_or(&[][..], UserId::as_bytes));
            put_varint(bytes, self.size);
            put_varint(bytes, self.seq.0);
            if let Some(seal) = &self.seal {
                put_tagged(bytes, SEAL_TAG, &seal.0);
            }
            if self.is_removed {
                put_tagged(bytes, REMOVED_TAG, &[]);
            }
        })
    }

    /// Reads the bytes that [`Self::encode`] has written.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn decode(value: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(value, "file row");
        let mut row = Self {
            uploader: reader.user()?,
            other: reader.optional_user()?,
            size: reader.varint()?,
            seq: reader.seq()?,
            seal: None,
            is_removed: false,
        };
        let mut tagged = reader.tagged();
        if let Some(mut field) = tagged.take(SEAL_TAG)? {
            row.seal = Some(Seal(field.array()?));
            field.end()?;
        }
        if let Some(field) = tagged.take(REMOVED_TAG)? {
            row.is_removed = true;
            field.end()?;
        }
        tagged.end()?;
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

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn seal_and_mark_follow_the_layout_of_format_2() {
        let uploader = UserId::new("a").unwrap();
        let plain = FileRow { uploader, other: None, size: 9, seq: Seq(4), seal: None, is_removed: false };
        let full = FileRow { seal: Some(Seal([7; 32])), is_removed: true, ..plain.clone() };
        assert_eq!(plain.encode()[..], [1, b'a', 0, 9, 4]);
        assert_eq!(full.encode(), [&plain.encode()[..], &[1, 32], &[7; 32], &[2, 0]].concat());
        for row in [plain, full] {
            assert_eq!(FileRow::decode(row.encode()), Ok(row));
        }
    }
}
