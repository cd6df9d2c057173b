//! The operations on the files of one cell.

use std::path::PathBuf;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{StreamExt as _, TryStreamExt as _, future};
use iris_types::CellId;
use iris_types::files::StoredFile;
use object_store::path::Path;
use object_store::{ObjectStore, ObjectStoreExt as _, PutMode};

use crate::{Bucket, directory};

/// Name of the object that says whose files these are.
const OWNER: &str = "owner";

/// The files of one cell. Several cells can share a directory or a bucket.
#[derive(Clone)]
pub struct FileStore {
    objects: Arc<dyn ObjectStore>,
    /// Beginning of the names of the cell's objects.
    prefix: Path,
    cell: CellId,
    /// The directory of all cells, `None` on S3.
    directory: Option<PathBuf>,
}

/// A failure of the store. The operation can be repeated.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct FileStoreError(pub(crate) String);

impl FileStore {
    /// Opens the store in `path`. Writes nothing: the first part creates the directory.
    ///
    /// # Errors
    /// The path cannot be resolved.
    pub fn in_directory(path: &std::path::Path, cell: CellId) -> Result<Self, FileStoreError> {
        let (objects, prefix) = directory::open(&path.join(cell.to_string()))?;
        Ok(Self { objects: Arc::new(objects), prefix, cell, directory: Some(path.to_owned()) })
    }

    /// Opens the store in an existing bucket. Sends no request.
    ///
    /// # Errors
    /// The address of the bucket, or that of the proxy, is not valid.
    pub fn on_s3(bucket: Bucket<'_>, cell: CellId) -> Result<Self, FileStoreError> {
        Ok(Self { objects: Arc::new(bucket.open()?), prefix: cell.to_string().into(), cell, directory: None })
    }

    /// Returns the directory, which may not exist yet. `None` on S3.
    #[must_use]
    pub fn directory(&self) -> Option<&std::path::Path> {
        self.directory.as_deref()
    }

    /// Stores a part durably. A part that exists stays as it is.
    pub async fn put(&self, file: StoredFile, part: u32, bytes: Bytes) -> Result<(), FileStoreError> {
        self.create(&self.part_path(file, part), bytes).await
    }

    /// Reads a part. `None` if it does not exist.
    pub async fn get(&self, file: StoredFile, part: u32) -> Result<Option<Bytes>, FileStoreError> {
        self.read(&self.part_path(file, part)).await
    }

    /// Returns the numbers of the stored parts of a file, ascending.
    pub async fn parts(&self, file: StoredFile) -> Result<Vec<u32>, FileStoreError> {
        let mut parts: Vec<u32> =
            self.list(&self.file_path(file)).map_ok(|(_, part)| part).try_collect().await?;
        parts.sort_unstable();
        Ok(parts)
    }

    /// Returns all parts of all files, in any order. Objects with other names are left out.
    #[must_use]
    pub fn all_parts(&self) -> BoxStream<'static, Result<(StoredFile, u32), FileStoreError>> {
        self.list(&self.prefix)
    }

    /// Deletes all parts of a file. In a directory, it first waits for the end of [`crate::hold_removals`].
    pub async fn remove(&self, file: StoredFile) -> Result<(), FileStoreError> {
        if let Some(path) = &self.directory {
            return directory::remove(path, path.join(self.cell.to_string()).join(file.to_string())).await;
        }
        for part in self.parts(file).await? {
            match self.objects.delete(&self.part_path(file, part)).await {
                Ok(()) | Err(object_store::Error::NotFound { .. }) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
    }

    /// Returns the name that the first call of [`Self::claim`] has stored. `None` if there was no such call.
    pub async fn owner(&self) -> Result<Option<Bytes>, FileStoreError> {
        self.read(&self.prefix.clone().join(OWNER)).await
    }

    /// Stores `name` as that of the store's owner, unless it has one.
    pub async fn claim(&self, name: Bytes) -> Result<(), FileStoreError> {
        self.create(&self.prefix.clone().join(OWNER), name).await
    }

    async fn create(&self, path: &Path, bytes: Bytes) -> Result<(), FileStoreError> {
        match self.objects.put_opts(path, bytes.into(), PutMode::Create.into()).await {
            Ok(_) | Err(object_store::Error::AlreadyExists { .. }) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    async fn read(&self, path: &Path) -> Result<Option<Bytes>, FileStoreError> {
        match self.objects.get_opts(path, object_store::GetOptions::default()).await {
            Ok(object) => Ok(Some(object.bytes().await?)),
            Err(object_store::Error::NotFound { .. }) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    fn list(&self, below: &Path) -> BoxStream<'static, Result<(StoredFile, u32), FileStoreError>> {
        let prefix = self.prefix.clone();
        let objects = self.objects.list(Some(below)).map_err(FileStoreError::from);
        objects.try_filter_map(move |object| future::ok(part_named(&prefix, &object.location))).boxed()
    }

    fn file_path(&self, file: StoredFile) -> Path {
        self.prefix.clone().join(file.to_string())
    }

    fn part_path(&self, file: StoredFile, part: u32) -> Path {
        self.file_path(file).join(part.to_string())
    }
}

/// Returns the part that an object is. `None` if this crate has not given it its name.
fn part_named(prefix: &Path, object: &Path) -> Option<(StoredFile, u32)> {
    let prefix: &str = prefix.as_ref();
    let object: &str = object.as_ref();
    let name = object.strip_prefix(prefix)?.strip_prefix('/')?;
    let (file, part) = name.split_once('/')?;
    Some((StoredFile::parse(file)?, part.parse().ok()?))
}

impl From<object_store::Error> for FileStoreError {
    fn from(error: object_store::Error) -> Self {
        Self(error.to_string())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::pin::pin;

    use futures_util::FutureExt as _;

    use super::*;

    fn file(number: u8) -> StoredFile {
        StoredFile::parse(&format!("{0}-{0}-{number}", "ab".repeat(16))).unwrap()
    }

    #[tokio::test]
    async fn part_is_written_once_and_belongs_to_its_file_and_cell() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("new #1/fïles");
        let [store, other] = [0, 1].map(|cell| FileStore::in_directory(&path, CellId(cell)).unwrap());
        assert!(store.parts(file(1)).await.unwrap().is_empty() && !path.exists());
        store.remove(file(1)).await.unwrap();
        for (part, bytes) in [(10, "ten"), (2, "two"), (2, "again")] {
            store.put(file(1), part, bytes.into()).await.unwrap();
        }
        store.put(file(11), 0, "other".into()).await.unwrap();
        store.claim("first".into()).await.unwrap();
        store.claim("second".into()).await.unwrap();
        assert_eq!(store.parts(file(1)).await.unwrap(), [2, 10]);
        assert_eq!(store.get(file(1), 2).await.unwrap().unwrap(), "two");
        assert_eq!(store.owner().await.unwrap().unwrap(), "first");
        assert_eq!(other.get(file(1), 2).await.unwrap(), None);
        store.remove(file(1)).await.unwrap();
        assert_eq!(store.all_parts().try_collect::<Vec<_>>().await.unwrap(), [(file(11), 0)]);
    }

    #[tokio::test]
    async fn interrupted_write_is_no_part_and_goes_with_its_file() {
        let folder = tempfile::tempdir().unwrap();
        let store = FileStore::in_directory(folder.path(), CellId(0)).unwrap();
        let parts = folder.path().join("0").join(file(1).to_string());
        std::fs::create_dir_all(&parts).unwrap();
        std::fs::write(parts.join("0#1"), "wh").unwrap();
        assert!(store.parts(file(1)).await.unwrap().is_empty());
        store.put(file(1), 0, "whole".into()).await.unwrap();
        assert_eq!(store.get(file(1), 0).await.unwrap().unwrap(), "whole");
        store.remove(file(1)).await.unwrap();
        assert!(!parts.exists());
    }

    #[tokio::test]
    async fn removal_waits_for_a_backup() {
        let folder = tempfile::tempdir().unwrap();
        let store = FileStore::in_directory(folder.path(), CellId(0)).unwrap();
        store.put(file(1), 0, "kept".into()).await.unwrap();
        let hold = crate::hold_removals(folder.path()).unwrap();
        let mut removal = pin!(store.remove(file(1)));
        assert!(removal.as_mut().now_or_never().is_none());
        assert_eq!(store.parts(file(1)).await.unwrap(), [0]);
        drop(hold);
        removal.await.unwrap();
        assert!(store.parts(file(1)).await.unwrap().is_empty());
    }
}
