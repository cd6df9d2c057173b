//! Decides about the files of a conversation: who may upload how much, which message gets an upload, and when it ends.
//!
//! Each upload has a [`FileRow`], which is read only to download or collect it. The conversation keeps [`Uploads`] in
//! memory, so that neither an upload nor a message waits for a read.

use bytes::Bytes;
use iris_server_limits::{
    FILE_MIB_PER_CONVERSATION, FILE_MIB_PER_USER_DAY, FILE_PARTS_MAX, UNBOUND_FILES_MAX,
    UNBOUND_FILES_PER_USER_MAX,
};
use iris_types::files::{CreateFile, FileRefusal, StoredFile};
use iris_types::limits::FILE_PART_BYTES;
use iris_types::{Body, ErrorCode, FileId, Format, Seq, Timestamp, UserId};

use crate::conversation::Direct;
use crate::events::FileEvent;
use crate::rows::FileRow;
use crate::uploads::{Unbound, Uploads};
use crate::{Author, ChunkNumber, Conversation};

/// The first format in which files have seals, and can be removed from their messages.
pub const SEALS: Format = Format(3);

/// The organisation's quotas, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FileQuota {
    pub per_user_day: u64,
    pub per_conversation: u64,
}

impl FileQuota {
    #[must_use]
    pub const fn of_mib(per_user_day: u32, per_conversation: u32) -> Self {
        Self { per_user_day: (per_user_day as u64) << 20, per_conversation: (per_conversation as u64) << 20 }
    }
}

impl Default for FileQuota {
    fn default() -> Self {
        Self::of_mib(FILE_MIB_PER_USER_DAY, FILE_MIB_PER_CONVERSATION)
    }
}

/// Returns the uploads of a conversation that have no message yet, including the expired ones.
#[must_use]
pub fn unbound(conversation: &Conversation) -> &[Unbound] {
    conversation.uploads.as_ref().map_or(&[][..], |uploads| uploads.unbound.as_slice())
}

/// Returns the newest upload of `user` with this id that a message can still get.
#[must_use]
pub fn open_upload<'a>(
    conversation: &'a Conversation,
    user: &UserId,
    file: FileId,
    now: Timestamp,
) -> Option<&'a Unbound> {
    let mut uploads = unbound(conversation).iter();
    uploads.rfind(|upload| upload.file == file && upload.uploader == *user && !upload.is_expired(now))
}

/// Checks that the conversation has room for a new upload of `user`.
///
/// # Errors
/// The limit that the upload would exceed.
pub fn check_room(
    conversation: &Conversation,
    user: &UserId,
    size: u64,
    quota: FileQuota,
) -> Result<(), FileRefusal> {
    let all = unbound(conversation);
    let of_user = all.iter().filter(|upload| upload.uploader == *user).count();
    let used = conversation.uploads.as_ref().map_or(0, |uploads| uploads.bytes);
    if size > FILE_PARTS_MAX * FILE_PART_BYTES as u64 {
        Err(FileRefusal::TooLarge)
    } else if used.saturating_add(size) > quota.per_conversation {
        Err(FileRefusal::ConversationQuota)
    } else if all.len() >= UNBOUND_FILES_MAX || of_user >= UNBOUND_FILES_PER_USER_MAX {
        Err(FileRefusal::TooManyUploads)
    } else {
        Ok(())
    }
}

/// Adds an upload for which [`check_room`] has found room. `chunk` is the open chunk.
pub fn create(
    conversation: &mut Conversation,
    user: &UserId,
    request: &CreateFile,
    now: Timestamp,
    chunk: ChunkNumber,
) -> FileEvent {
    let same_id = unbound(conversation).iter().filter(|upload| upload.file == request.file);
    // Two uploads never get the same name, even within one millisecond.
    let created_at = same_id.map(|upload| upload.created_at.plus_millis(1)).fold(now, Timestamp::max);
    let upload = Unbound { file: request.file, created_at, uploader: user.clone(), size: request.size };
    let stored = upload.stored_in(conversation.id);
    let row = row_of(conversation, &upload, Seq::ZERO);
    change(conversation, stored, row, chunk, |uploads| {
        uploads.bytes = uploads.bytes.saturating_add(upload.size);
        uploads.unbound.push(upload);
    })
}

/// Refuses a message whose attribute `file` names no open upload of its author.
pub(crate) fn check_upload(
    conversation: &Conversation,
    author: &Author,
    body: &Body,
    now: Timestamp,
) -> Result<(), ErrorCode> {
    let Some(file) = body.attributes().file else { return Ok(()) }; // The message has no file.
    let user = author.clone().user(conversation.direct().map(Direct::names));
    match user.and_then(|user| open_upload(conversation, &user, file, now)) {
        Some(_) => Ok(()),
        None => Err(ErrorCode::InvalidBody),
    }
}

/// Binds an open upload of `user` to the conversation's last message. `None` if there is no such upload.
pub fn bind(
    conversation: &mut Conversation,
    user: &UserId,
    file: FileId,
    now: Timestamp,
    chunk: ChunkNumber,
) -> Option<FileEvent> {
    let upload = open_upload(conversation, user, file, now)?.clone();
    let stored = upload.stored_in(conversation.id);
    let row = row_of(conversation, &upload, conversation.last);
    Some(change(conversation, stored, row, chunk, |uploads| uploads.unbound.retain(|other| *other != upload)))
}

/// Removes a file of `size` bytes, which gives them back to the conversation's quota.
pub fn release(
    conversation: &mut Conversation,
    stored: StoredFile,
    size: u64,
    chunk: ChunkNumber,
) -> FileEvent {
    change(conversation, stored, Bytes::new(), chunk, |uploads| {
        uploads.bytes = uploads.bytes.saturating_sub(size);
        uploads.unbound.retain(|upload| upload.file != stored.file || upload.created_at != stored.created_at);
    })
}

/// Replaces the row of a file that has a message.
pub fn rewrite(
    conversation: &mut Conversation,
    stored: StoredFile,
    row: &FileRow,
    chunk: ChunkNumber,
) -> FileEvent {
    change(conversation, stored, row.encode(), chunk, |_| {})
}

fn row_of(conversation: &Conversation, upload: &Unbound, seq: Seq) -> Bytes {
    let other = conversation.direct().map(|direct| {
        if direct.lower == upload.uploader { direct.higher.clone() } else { direct.lower.clone() }
    });
    FileRow {
        uploader: upload.uploader.clone(),
        other,
        size: upload.size,
        seq,
        seal: None,
        is_removed: false,
    }
    .encode()
}

/// Changes the uploads in memory, and returns the event that stores them together with the `row` of one file.
fn change(
    conversation: &mut Conversation,
    stored: StoredFile,
    row: Bytes,
    chunk: ChunkNumber,
    apply: impl FnOnce(&mut Uploads),
) -> FileEvent {
    conversation.last_change = chunk;
    let uploads: &mut Uploads = conversation.uploads.get_or_insert_default();
    apply(uploads);
    FileEvent { stored, row, uploads: uploads.encode() }
}
