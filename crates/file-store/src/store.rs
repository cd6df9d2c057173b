//! The operations on the files of one cell.

mod notes;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{StreamExt as _, TryStreamExt as _, future};
use iris_http_client::{Dependency, Retries};
use iris_server_limits::FILE_STORE_MS_MAX;
use iris_types::CellId;
use iris_types::files::StoredFile;
use iris_types::limits::FILE_PART_BYTES;
use object_store::path::Path;
use object_store::{ObjectStore, ObjectStoreExt as _};
use tokio::time::{Instant, timeout};

use crate::s3::S3;
use crate::{Bucket, FileStoreError, directory, objects};

/// Name of the object that says whose files these are.
const OWNER: &str = "owner";
/// Name of the object with which writing is tried.
const PROBE: &str = "probe";

// The kinds of requests, each of which has its own health.
const READ: &str = "read";
const WRITE: &str = "write";
const LIST: &str = "list";
/// The only kind of request whose failure users do not notice.
pub const DELETE: &str = "delete";

/// Parts with their lengths in bytes.
type Listing = BoxStream<'static, Result<((StoredFile, u32), u64), FileStoreError>>;

/// The files of one cell. Several cells can share a directory or a bucket.
#[derive(Clone)]
pub struct FileStore {
    objects: Arc<dyn ObjectStore>,
    /// Beginning of the names of the cell's objects.
    prefix: Path,
    cell: CellId,
    place: Place,
    access: Access,
    /// The last object that could not be read.
    unread: Arc<Mutex<Option<Path>>>,
}

#[derive(Clone)]
enum Place {
    /// The directory of all cells.
    Directory(PathBuf),
    S3(Arc<S3>),
}

/// The way in which a process uses a store.
#[derive(Clone, Default)]
pub struct Access {
    /// Receives the result of each operation.
    pub dependency: Arc<Dependency>,
    /// `true` for a long command, which waits for minutes. Otherwise an operation has [`FILE_STORE_MS_MAX`].
    pub is_patient: bool,
}

impl FileStore {
    /// Opens the store in `path`. Writes nothing: the first part creates the directory.
    ///
    /// # Errors
    /// The path cannot be resolved.
    pub fn in_directory(
        path: &std::path::Path,
        cell: CellId,
        access: Access,
    ) -> Result<Self, FileStoreError> {
        let (objects, prefix) = directory::open(&path.join(cell.to_string()))?;
        Ok(Self {
            objects: Arc::new(objects),
            prefix,
            cell,
            unread: Arc::default(),
            place: Place::Directory(path.to_owned()),
            access,
        })
    }

    /// Opens the store in an existing bucket. Sends no request.
    ///
    /// # Errors
    /// The address of the bucket, or that of the proxy, is not valid.
    pub fn on_s3(bucket: Bucket<'_>, cell: CellId, access: Access) -> Result<Self, FileStoreError> {
        let retries = if access.is_patient { Retries::Patient } else { Retries::Few };
        let s3 = Arc::new(S3::open(bucket, Arc::clone(&access.dependency), retries)?);
        Ok(Self {
            objects: s3.objects.clone(),
            prefix: cell.to_string().into(),
            cell,
            unread: Arc::default(),
            place: Place::S3(s3),
            access,
        })
    }

    /// Returns the directory, which may not exist yet. `None` on S3.
    #[must_use]
    pub fn directory(&self) -> Option<&std::path::Path> {
        match &self.place {
            Place::Directory(path) => Some(path),
            Place::S3(_) => None,
        }
    }

    /// Stores a part durably. A part that exists stays as it is.
    pub async fn put(&self, file: StoredFile, part: u32, bytes: Bytes) -> Result<(), FileStoreError> {
        self.create(&self.part_path(file, part), bytes).await
    }

    /// Replaces a damaged part, durably and in one step. The caller has checked `bytes` against the file's seal.
    pub async fn replace(&self, file: StoredFile, part: u32, bytes: Bytes) -> Result<(), FileStoreError> {
        let path = self.part_path(file, part);
        self.run(WRITE, async { Ok(self.objects.put(&path, bytes.into()).await.map(drop)?) }).await
    }

    /// Reads a part. `None` if it does not exist.
    pub async fn get(&self, file: StoredFile, part: u32) -> Result<Option<Bytes>, FileStoreError> {
        self.read(&self.part_path(file, part)).await
    }

    /// Returns the numbers of the stored parts of a file, ascending.
    pub async fn parts(&self, file: StoredFile) -> Result<Vec<u32>, FileStoreError> {
        Ok(self.sizes(file).await?.into_keys().collect())
    }

    /// Returns the lengths in bytes of the stored parts of a file, by their numbers.
    pub async fn sizes(&self, file: StoredFile) -> Result<BTreeMap<u32, u64>, FileStoreError> {
        let listing = self.list(&self.file_path(file)).map_ok(|((_, part), size)| (part, size));
        self.run(LIST, listing.try_collect()).await
    }

    /// Returns all parts of all files, in any order. Objects with other names are left out.
    pub fn all_parts(&self) -> BoxStream<'static, Result<(StoredFile, u32), FileStoreError>> {
        self.all_sizes().map_ok(|(name, _)| name).boxed()
    }

    /// Does the same as [`Self::all_parts`], and adds the length of each part in bytes.
    pub fn all_sizes(&self) -> Listing {
        let dependency = Arc::clone(&self.access.dependency);
        let record = move |error: &FileStoreError| dependency.record(LIST, Instant::now(), Some(&error.text));
        self.list(&self.prefix).inspect_err(record).boxed()
    }

    /// Deletes all parts of a file. In a directory, it first waits for the end of [`crate::hold_removals`].
    pub async fn remove(&self, file: StoredFile) -> Result<(), FileStoreError> {
        if let Some(path) = self.directory() {
            let result =
                directory::remove(path, path.join(self.cell.to_string()).join(file.to_string())).await;
            // The wait for a backup has no limit, and is no failure.
            return self.run(DELETE, future::ready(result)).await;
        }
        let parts = self.parts(file).await?;
        for part in &parts {
            self.run(DELETE, objects::delete(&*self.objects, &self.part_path(file, *part))).await?;
        }
        // A deletion that has seemed to fail may have worked.
        if parts.is_empty() {
            self.access.dependency.record(DELETE, Instant::now(), None);
        }
        Ok(())
    }

    /// Returns the name that [`Self::set_owner`] has stored, if there is one.
    pub async fn owner(&self) -> Result<Option<Bytes>, FileStoreError> {
        self.read(&self.prefix.clone().join(OWNER)).await
    }

    /// Reads, and also lists and writes if that has last failed. So the [`Dependency`], which gets all results, learns of a
    /// failure and of its end although nobody uses files. A failed deletion is repeated by its caller.
    ///
    /// The requests resemble those that have failed, because an easier one would end a problem that still exists.
    pub async fn probe(&self) {
        let dependency = &self.access.dependency;
        let unread = self.unread.lock().unwrap_or_else(PoisonError::into_inner).take();
        let unread = unread.filter(|_| dependency.has_failed(READ));
        let _ = self.read(&unread.unwrap_or_else(|| self.prefix.clone().join(OWNER))).await;
        let path = self.prefix.clone().join(PROBE);
        if dependency.has_failed(LIST) {
            let _ = self.run(LIST, self.list(&path).try_next()).await;
        }
        if dependency.has_failed(WRITE) && self.create(&path, vec![0; FILE_PART_BYTES].into()).await.is_ok() {
            let _ = timeout(Duration::from_millis(FILE_STORE_MS_MAX), self.objects.delete(&path)).await;
        }
    }

    /// Returns `true` if a write has shown that the bucket ignores or refuses `If-None-Match`.
    #[must_use]
    pub fn lacks_conditions(&self) -> bool {
        matches!(&self.place, Place::S3(s3) if s3.has_conditions.get() == Some(&false))
    }

    /// Returns `true` for a bucket whose versioning keeps deleted files, as far as is known for ever.
    pub async fn keeps_deleted(&self) -> Result<bool, FileStoreError> {
        match &self.place {
            Place::Directory(_) => Ok(false),
            Place::S3(s3) => s3.keeps_deleted(&self.prefix.clone().join(PROBE)).await,
        }
    }

    async fn create(&self, path: &Path, bytes: Bytes) -> Result<(), FileStoreError> {
        match &self.place {
            Place::Directory(_) => {
                self.run(WRITE, objects::create(&*self.objects, path, bytes)).await.map(drop)
            }
            Place::S3(s3) => self.run(WRITE, s3.create(path, bytes)).await,
        }
    }

    async fn read(&self, path: &Path) -> Result<Option<Bytes>, FileStoreError> {
        let result = self.run(READ, objects::read(&*self.objects, path)).await;
        if result.is_err() {
            *self.unread.lock().unwrap_or_else(PoisonError::into_inner) = Some(path.clone());
        }
        result
    }

    /// Runs one operation within its time limit, and records the result.
    async fn run<T>(
        &self,
        kind: &'static str,
        operation: impl Future<Output = Result<T, FileStoreError>>,
    ) -> Result<T, FileStoreError> {
        let began = Instant::now();
        let limit =
            if self.access.is_patient { Duration::MAX } else { Duration::from_millis(FILE_STORE_MS_MAX) };
        let late = |_| Err(FileStoreError::new(format!("no answer within {} seconds", limit.as_secs())));
        let result = timeout(limit, Box::pin(operation)).await.unwrap_or_else(late);
        self.access.dependency.record(kind, began, result.as_ref().err().map(|error| error.text.as_str()));
        result
    }

    fn list(&self, below: &Path) -> Listing {
        let prefix = self.prefix.clone();
        let objects = self.objects.list(Some(below)).map_err(FileStoreError::from);
        objects
            .try_filter_map(move |object| {
                future::ok(part_named(&prefix, &object.location).zip(Some(object.size)))
            })
            .boxed()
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
        let [store, other] =
            [0, 1].map(|cell| FileStore::in_directory(&path, CellId(cell), Access::default()).unwrap());
        assert!(store.parts(file(1)).await.unwrap().is_empty() && !path.exists());
        store.remove(file(1)).await.unwrap();
        for (part, bytes) in [(10, "ten"), (2, "two"), (2, "again")] {
            store.put(file(1), part, bytes.into()).await.unwrap();
        }
        store.put(file(11), 0, "other".into()).await.unwrap();
        store.set_owner("first".into()).await.unwrap();
        store.set_note("line", "note".into()).await.unwrap();
        assert_eq!(store.note_names().await.unwrap(), ["line"]);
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
        let store = FileStore::in_directory(folder.path(), CellId(0), Access::default()).unwrap();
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
    async fn probe_writes_only_after_a_failure_and_notices_its_end() {
        let folder = tempfile::tempdir().unwrap();
        let access = Access::default();
        let store = FileStore::in_directory(folder.path(), CellId(0), access.clone()).unwrap();
        let of_cell = folder.path().join("0");
        store.probe().await;
        assert!(!of_cell.exists());
        std::fs::write(&of_cell, "in the way").unwrap();
        let error = store.put(file(1), 0, "part".into()).await.unwrap_err();
        assert_eq!(error.to_string(), "Not a directory (os error 20)");
        store.remove(file(1)).await.unwrap_err();
        store.parts(file(1)).await.unwrap_err();
        let failed = || [READ, WRITE, LIST, DELETE].map(|kind| access.dependency.has_failed(kind));
        store.probe().await;
        assert_eq!(failed(), [true; 4]);
        std::fs::remove_file(&of_cell).unwrap();
        store.probe().await;
        assert_eq!(failed(), [false, false, false, true]);
        store.remove(file(1)).await.unwrap();
        assert_eq!(failed(), [false; 4]);
        assert_eq!(std::fs::read_dir(of_cell).unwrap().count(), 0);
    }

    #[tokio::test]
    async fn removal_waits_for_a_backup() {
        let folder = tempfile::tempdir().unwrap();
        let store = FileStore::in_directory(folder.path(), CellId(0), Access::default()).unwrap();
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
