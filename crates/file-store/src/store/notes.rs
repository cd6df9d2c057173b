//! The small objects beside the parts, with which servers settle who may delete in a store.

use bytes::Bytes;
use futures_util::{TryFutureExt as _, TryStreamExt as _};
use object_store::ObjectStoreExt as _;
use object_store::path::Path;

use super::{DELETE, FileStore, LIST, OWNER, WRITE};
use crate::{FileStoreError, objects};

/// Folder of the notes.
const LINES: &str = "lines";

impl FileStore {
    /// Returns the names of all notes.
    pub async fn note_names(&self) -> Result<Vec<String>, FileStoreError> {
        let listing = self.objects.list(Some(&self.prefix.clone().join(LINES)));
        let names = listing.map_ok(|object| object.location.filename().unwrap_or_default().to_owned());
        self.run(LIST, names.err_into().try_collect()).await
    }

    /// Reads a note. `None` if it does not exist.
    pub async fn note(&self, name: &str) -> Result<Option<Bytes>, FileStoreError> {
        self.read(&self.note_path(name)).await
    }

    /// Stores a note durably, in place of the one of that name.
    pub async fn set_note(&self, name: &str, bytes: Bytes) -> Result<(), FileStoreError> {
        self.set(&self.note_path(name), bytes).await
    }

    pub async fn remove_note(&self, name: &str) -> Result<(), FileStoreError> {
        self.run(DELETE, objects::delete(&*self.objects, &self.note_path(name))).await
    }

    /// Stores `name` as that of the store's owner, even if it has one.
    pub async fn set_owner(&self, name: Bytes) -> Result<(), FileStoreError> {
        self.set(&self.prefix.clone().join(OWNER), name).await
    }

    async fn set(&self, path: &Path, bytes: Bytes) -> Result<(), FileStoreError> {
        self.run(WRITE, self.objects.put(path, bytes.into()).err_into()).await.map(drop)
    }

    fn note_path(&self, name: &str) -> Path {
        self.prefix.clone().join(LINES).join(name)
    }
}
