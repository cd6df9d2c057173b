//! A file store for commands, which have no runtime.

use anyhow::{Context, Result};
use bytes::Bytes;
use futures_util::TryStreamExt as _;
use iris_file_store::FileStore;
use iris_types::CellId;
use iris_types::files::StoredFile;
use tokio::runtime::Runtime;

use crate::config::Config;

/// The name of a part.
pub(crate) type PartName = (StoredFile, u32);

/// A file store whose methods wait for their results.
pub(crate) struct BlockingStore {
    store: FileStore,
    runtime: Runtime,
}

impl BlockingStore {
    /// Opens the store of the files of `cell`. Returns `None` if the cell has no files.
    pub(crate) fn open(config: &Config, cell: CellId) -> Result<Option<Self>> {
        let Some(store) = super::open(config, cell)? else { return Ok(None) };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        Ok(Some(Self { store, runtime }))
    }

    pub(crate) fn all_parts(&self) -> Result<Vec<PartName>> {
        self.runtime.block_on(self.store.all_parts().try_collect()).context("cannot list the files")
    }

    /// Reads a part that has to exist.
    pub(crate) fn get(&self, (file, part): PartName) -> Result<Bytes> {
        let bytes = self.runtime.block_on(self.store.get(file, part)).context("cannot read a file")?;
        bytes.with_context(|| format!("the file store lacks part {part} of {file}"))
    }

    pub(crate) fn put(&self, (file, part): PartName, bytes: Bytes) -> Result<()> {
        self.runtime.block_on(self.store.put(file, part, bytes)).context("cannot write a file")
    }

    pub(crate) fn remove(&self, file: StoredFile) -> Result<()> {
        self.runtime.block_on(self.store.remove(file)).context("cannot delete a file")
    }
}
