//! The file of an export. It gets its final name only when it is complete, and is deleted otherwise.

use std::fs;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use iris_types::FileId;

use super::error::ExportError;
use crate::TransferError;
use crate::clock::random;
use crate::files::{Scratch, blocking, create_free};

/// An unfinished export, in the folder of its destination.
pub(super) struct Partial {
    scratch: Scratch,
    /// A second handle, which the threads that write can hold.
    file: Arc<fs::File>,
    destination: PathBuf,
    /// The name that the file gets if `destination` is a folder.
    name: String,
}

impl Partial {
    /// Creates the file. Fails at once if the destination is taken.
    pub(super) async fn create(destination: PathBuf, name: String) -> Result<Self, ExportError> {
        let create = move || {
            if destination.is_file() {
                return Err(TransferError::Exists(destination));
            }
            let folder =
                if destination.is_dir() { Some(destination.as_path()) } else { destination.parent() };
            let (scratch, file) =
                create_in(folder.unwrap_or(&destination)).map_err(TransferError::unwritable(&destination))?;
            Ok(Self { scratch, file: Arc::new(file), destination, name })
        };
        Ok(blocking(create).await?)
    }

    pub(super) async fn write(&self, bytes: Vec<u8>) -> Result<(), ExportError> {
        let file = Arc::clone(&self.file);
        let path = self.scratch.path.clone();
        Ok(blocking(move || (&*file).write_all(&bytes).map_err(TransferError::unwritable(&path))).await?)
    }

    /// Makes the file durable, and gives it its name. Returns its path.
    pub(super) async fn save(self) -> Result<PathBuf, ExportError> {
        let save = move || {
            self.file.sync_all().map_err(TransferError::unwritable(&self.scratch.path))?;
            // A rename would overwrite, so an empty file claims the name first.
            let saved = create_free(&self.destination, &self.name)?;
            fs::rename(&self.scratch.path, &saved.path).map_err(TransferError::unwritable(&saved.path))?;
            self.scratch.keep();
            Ok(saved.keep())
        };
        Ok(blocking(save).await?)
    }
}

/// Creates a file with a random name that only its owner can read, because an export is not encrypted. Blocks.
fn create_in(folder: &Path) -> io::Result<(Scratch, fs::File)> {
    let name = FileId::from_bytes(*random().map_err(io::Error::other)?);
    let scratch = Scratch::create_private(folder.join(format!("iris-export-{name}.part")))?;
    let file = scratch.file.try_clone()?;
    Ok((scratch, file))
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[tokio::test]
    async fn full_disk_is_named_and_leaves_no_file() {
        let folder = tempfile::tempdir().unwrap();
        let mut partial = Partial::create(folder.path().join("out.zip"), String::new()).await.unwrap();
        partial.write(vec![1]).await.unwrap();
        assert!(!folder.path().join("out.zip").exists());
        partial.file = Arc::new(fs::File::options().write(true).open("/dev/full").unwrap());
        let error = partial.write(vec![2]).await.unwrap_err();
        assert!(matches!(&error, ExportError::NoRoom(place) if place == folder.path()), "{error}");
        drop(partial);
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
    }

    #[tokio::test]
    async fn file_that_has_taken_the_name_meanwhile_is_not_overwritten() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("out.zip");
        let partial = Partial::create(path.clone(), String::new()).await.unwrap();
        fs::write(&path, "mine").unwrap();
        assert_eq!(partial.save().await.unwrap_err().name(), "file_exists");
        assert_eq!(fs::read(path).unwrap(), b"mine");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }
}
