//! The folder `files` in the state directory. It holds the encrypted copies of uploads and the unchecked bytes of downloads,
//! each only while its transfer lasts.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use iris_types::FileId;

use super::error::TransferError;
use crate::DatabaseError;

const NAME: &str = "files";

#[derive(Clone, Debug)]
pub(crate) struct Folder(PathBuf);

/// A file that is deleted when this value is dropped, unless it was kept.
#[derive(Debug)]
pub(crate) struct Scratch {
    pub(crate) file: File,
    pub(crate) path: PathBuf,
    is_kept: bool,
}

impl Folder {
    pub(crate) fn of(state_dir: &Path) -> Self {
        Self(state_dir.join(NAME))
    }

    pub(super) fn path(&self) -> &Path {
        &self.0
    }

    /// Returns the path of an upload's encrypted copy.
    pub(super) fn copy_of(&self, file: FileId) -> PathBuf {
        self.0.join(file.to_string())
    }

    /// Creates the folder if it is missing. Only its owner gets access. Blocks.
    pub(super) fn create(&self) -> io::Result<()> {
        let mut builder = fs::DirBuilder::new();
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
        builder.recursive(true).create(&self.0)
    }

    /// Makes the folder and the names in it durable. Windows needs no such call, and has none. Blocks.
    pub(super) fn sync(&self) -> io::Result<()> {
        if cfg!(unix) {
            File::open(&self.0)?.sync_all()?;
            File::open(self.0.join(".."))?.sync_all()?;
        }
        Ok(())
    }

    /// Deletes all files but the copies of these uploads. A crash leaves such files behind. Blocks.
    pub(crate) fn delete_all_but(
        &self,
        uploads: impl IntoIterator<Item = FileId>,
    ) -> Result<(), DatabaseError> {
        let needed = uploads.into_iter().map(|file| self.copy_of(file)).collect();
        self.sweep(&needed).map_err(|error| DatabaseError::Directory { path: self.0.clone(), error })
    }

    fn sweep(&self, needed: &BTreeSet<PathBuf>) -> io::Result<()> {
        let entries = match fs::read_dir(&self.0) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            entries => entries?,
        };
        for entry in entries {
            let path = entry?.path();
            // The user may have had a folder of this name before it became a part of the state directory.
            let is_ours = path.file_name().and_then(|name| FileId::parse(name.to_str()?)).is_some();
            if is_ours && !needed.contains(&path) {
                fs::remove_file(path)?;
            }
        }
        Ok(())
    }
}

impl Scratch {
    /// Creates a file. Fails if `path` exists, also as a link. Blocks.
    pub(super) fn create(path: PathBuf) -> io::Result<Self> {
        Ok(Self { file: File::create_new(&path)?, path, is_kept: false })
    }

    /// Creates a file like [`Self::create`], which only its owner can read.
    pub(crate) fn create_private(path: PathBuf) -> io::Result<Self> {
        let mut options = File::options();
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        Ok(Self { file: options.write(true).create_new(true).open(&path)?, path, is_kept: false })
    }

    pub(crate) fn keep(mut self) -> PathBuf {
        self.is_kept = true;
        std::mem::take(&mut self.path)
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        if !self.is_kept {
            delete(&self.path);
        }
    }
}

/// Deletes a file that is no longer needed. If that fails in the state directory, the next start tries again.
pub(super) fn delete(path: &Path) {
    if let Err(error) = fs::remove_file(path) {
        tracing::debug!(%error, "a file of a transfer was not deleted");
    }
}

/// Runs `work` on tokio's blocking thread pool.
#[allow(
    clippy::disallowed_methods,
    reason = "files and encryption block; few transfers and exports run at a time"
)]
pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, TransferError> + Send + 'static,
) -> Result<T, TransferError> {
    tokio::task::spawn_blocking(work).await.unwrap_or(Err(TransferError::Panicked))
}
