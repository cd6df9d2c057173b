//! A file store for commands, which have no runtime.

use anyhow::{Context, Result, ensure};
use bytes::Bytes;
use futures_util::TryStreamExt as _;
use iris_file_store::{Access, FileStore, FileStoreError};
use iris_types::CellId;
use iris_types::files::StoredFile;
use tokio::runtime::Runtime;

use super::seal::{Parts, Sizes};
use crate::config::{Config, FilePlace};

/// The name of a part.
pub(crate) type PartName = (StoredFile, u32);

/// A file store whose methods wait for their results.
pub(crate) struct BlockingStore {
    store: FileStore,
    /// The directory or the bucket, for errors.
    place: String,
    runtime: Runtime,
}

impl BlockingStore {
    /// Opens the store of the files of `cell` for a long command, which outlasts short failures. Returns `None` if the cell
    /// has no files.
    pub(crate) fn open(config: &Config, cell: CellId) -> Result<Option<Self>> {
        let access = Access { is_patient: true, ..Access::default() };
        config.file_place(cell).map(|place| Self::at(&place, cell, access)).transpose()
    }

    pub(crate) fn at(place: &FilePlace<'_>, cell: CellId, access: Access) -> Result<Self> {
        let store = super::open_place(place, cell, access)?;
        let place = match place {
            FilePlace::Directory(directory) => directory.display().to_string(),
            FilePlace::S3(s3) => s3.description(),
        };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        Ok(Self { store, place, runtime })
    }

    pub(crate) fn all_parts(&self) -> Result<Vec<PartName>> {
        self.run("list the files", self.store.all_parts().try_collect())
    }

    /// Calls `visit` with each part and its length, without keeping the list in memory.
    pub(crate) fn visit(&self, mut visit: impl FnMut(PartName, u64) -> Result<()>) -> Result<()> {
        let mut listing = {
            let _context = self.runtime.enter();
            self.store.all_sizes()
        };
        while let Some((name, size)) = self.run("list the files", listing.try_next())? {
            visit(name, size)?;
        }
        Ok(())
    }

    /// Returns `true` if `error` is the store's failure for one file, so that work on the others can go on.
    pub(crate) fn fails_for_one(&self, error: &anyhow::Error) -> bool {
        let is_own =
            error.is::<FileStoreError>() && error.to_string().starts_with(&format!("{}: ", self.place));
        is_own && self.runtime.block_on(self.store.owner()).is_ok()
    }

    /// Returns the directory or the bucket, for messages.
    pub(crate) fn place(&self) -> &str {
        &self.place
    }

    /// Reads a part that has to exist.
    pub(crate) fn get(&self, (file, part): PartName) -> Result<Bytes> {
        let bytes = self.run(&format!("read part {part} of {file}"), self.store.get(file, part))?;
        bytes.with_context(|| format!("the file store lacks part {part} of {file}"))
    }

    pub(crate) fn put(&self, (file, part): PartName, bytes: Bytes) -> Result<()> {
        self.run("write a file", self.store.put(file, part, bytes))
    }

    pub(crate) fn remove(&self, file: StoredFile) -> Result<()> {
        self.run("delete a file", self.store.remove(file))
    }

    pub(crate) fn keeps_deleted(&self) -> Result<bool> {
        self.run("write and delete a file", self.store.keeps_deleted())
    }

    pub(crate) fn lacks_conditions(&self) -> bool {
        self.store.lacks_conditions()
    }

    fn confirm(&self, name @ (file, part): PartName, bytes: &Bytes) -> Result<()> {
        ensure!(self.get(name)? == bytes, "{}: part {part} of {file} is not what was written", self.place);
        Ok(())
    }

    fn run<T>(&self, action: &str, work: impl Future<Output = Result<T, FileStoreError>>) -> Result<T> {
        self.runtime.block_on(work).with_context(|| format!("{}: cannot {action}", self.place))
    }
}

/// Each write is read back, because the copy may soon be the only one.
impl Parts for BlockingStore {
    fn sizes(&self, file: StoredFile, _: Option<u64>) -> Result<Sizes> {
        self.run(&format!("list {file}"), self.store.sizes(file))
    }

    fn read(&self, (file, part): PartName) -> Result<Option<Bytes>> {
        self.run(&format!("read part {part} of {file}"), async {
            match self.store.get(file, part).await {
                Err(error) if error.is_damage() => Ok(None),
                result => result,
            }
        })
    }

    fn add(&self, name: PartName, bytes: Bytes) -> Result<()> {
        self.put(name, bytes.clone())?;
        self.confirm(name, &bytes)
    }

    fn replace(&self, name @ (file, part): PartName, bytes: Bytes) -> Result<()> {
        self.run("write a file", self.store.replace(file, part, bytes.clone()))?;
        self.confirm(name, &bytes)
    }
}
