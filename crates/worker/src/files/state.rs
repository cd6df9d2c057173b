//! The state of a read of a file's row and message, and of its collection.

use iris_types::Seq;
use iris_types::files::StoredFile;
use iris_vnode::ChunkNumber;
use iris_vnode::account::FileCall;
use iris_vnode::rows::FileRow;

/// A read that is under way.
#[derive(Debug)]
pub(crate) struct FileRead {
    pub(super) purpose: Purpose,
    /// The file whose message is being read. `None` while the file's own row is.
    pub(super) found: Option<Found>,
}

#[derive(Debug)]
pub(super) enum Purpose {
    /// The caller may read the messages in the ranges `visible`, once the chunk `may_read` is committed.
    Open { visible: Vec<(Seq, Seq)>, may_read: ChunkNumber },
    /// The read began when `read_at` was the last committed chunk.
    Collect { read_at: ChunkNumber },
    /// The read is for an operator's call, and began when `read_at` was the last committed chunk.
    Call { call: FileCall, read_at: ChunkNumber },
}

/// A file that is bound to a message.
#[derive(Debug)]
pub(super) struct Found {
    pub(super) stored: StoredFile,
    pub(super) row: FileRow,
}

/// The collector's question about a file.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Collection {
    pub(super) stored: StoredFile,
    /// `None` until a read has shown that the file's message is gone.
    pub(super) ended: Option<Ended>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Ended {
    pub(super) size: u64,
    /// Last committed chunk when the read began.
    pub(super) read_at: ChunkNumber,
}

/// An operator's call about a file.
#[derive(Clone, Debug)]
pub(crate) struct FileCommand {
    pub(super) stored: StoredFile,
    pub(super) call: FileCall,
    /// The file's row, and the last committed chunk when its read began. `None` until it is read.
    pub(super) read: Option<(FileRow, ChunkNumber)>,
}

impl FileCommand {
    pub(crate) const fn of(stored: StoredFile, call: FileCall) -> Self {
        Self { stored, call, read: None }
    }
}

impl Collection {
    pub(crate) const fn of(stored: StoredFile) -> Self {
        Self { stored, ended: None }
    }
}
