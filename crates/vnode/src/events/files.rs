//! The event about a file.

use bytes::{BufMut, Bytes};
use iris_tables::{RowBatch, Table, Window};
use iris_types::files::StoredFile;

use super::{Event, kind};
use crate::codec::{Malformed, Reader, put_sized};
use crate::rows;

/// Event that creates, binds or removes an upload. An empty value removes its row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileEvent {
    pub stored: StoredFile,
    /// An encoded [`rows::FileRow`].
    pub row: Bytes,
    /// The conversation's encoded [`crate::uploads::Uploads`].
    pub uploads: Bytes,
}

impl FileEvent {
    pub(super) fn rows(&self, put: &mut RowBatch) {
        put.put(Table::Files, Window::default(), &rows::file_key(self.stored), &self.row);
        let key = rows::uploads_key(self.stored.conversation);
        put.put(Table::Conversations, Window::default(), &key, &self.uploads);
    }

    /// Writes the fields of the event and returns its kind.
    pub(super) fn put(&self, into: &mut Vec<u8>) -> u8 {
        into.put_slice(&rows::file_key(self.stored));
        put_sized(into, &self.row);
        into.put_slice(&self.uploads);
        kind::FILE
    }

    pub(super) fn read(mut fields: Reader) -> Result<Self, Malformed> {
        Ok(Self { stored: rows::read_file_key(&mut fields)?, row: fields.sized()?, uploads: fields.rest() })
    }
}

impl From<FileEvent> for Event {
    fn from(event: FileEvent) -> Self {
        Self::File(Box::new(event))
    }
}
