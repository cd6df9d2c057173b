//! Downloads a file into the state directory, checks its hash, and only then saves it under a name that is free.

use std::fs;
use std::io::{self, Seek as _, Write as _};
use std::path::{Path, PathBuf};

use bytes::Bytes;
use hyper::Method;
use iris_client_core::{FileInfo, FileOpener, clean_file_name};
use iris_types::FileId;
use iris_types::limits::SAVED_NAMES_MAX;

use super::error::TransferError;
use super::folder::{Folder, Scratch, blocking};
use super::http::{FileServer, Report};
use crate::clock::random;

/// The parts of a download that have arrived, decrypted but not yet checked.
struct Unchecked {
    opener: FileOpener,
    plain: Scratch,
}

/// Returns the saved file, which the caller has to keep. `destination` is its path, or its folder.
pub(super) async fn download(
    server: FileServer,
    file: FileInfo,
    destination: PathBuf,
    folder: Folder,
) -> Result<Scratch, TransferError> {
    let wanted = destination.clone();
    blocking(move || if wanted.is_file() { Err(TransferError::Exists(wanted)) } else { Ok(()) }).await?;
    let name = clean_file_name(&file.name);
    let checked = open(server, file, folder).await?;
    blocking(move || save(checked, &destination, &name)).await
}

/// Returns the checked bytes of a file in the state directory, ready to be read from their beginning.
pub(super) async fn open(
    mut server: FileServer,
    file: FileInfo,
    folder: Folder,
) -> Result<Scratch, TransferError> {
    let opener = FileOpener::new(&file);
    let plain = blocking(move || begin(&folder)).await?;
    let mut unchecked = Unchecked { opener, plain };
    for part in 0..file.parts() {
        let bytes = server.request(Method::GET, &format!("/files/{}/{part}", file.id), Bytes::new()).await?;
        unchecked = blocking(move || unchecked.add(&bytes)).await?;
        server.report(Report::Progress(part + 1)).await;
    }
    blocking(move || unchecked.check()).await
}

/// Returns the file for the unchecked bytes. Blocks.
fn begin(folder: &Folder) -> Result<Scratch, TransferError> {
    let create = || {
        // The id of the file would not do, because its sender chooses it.
        let name = FileId::from_bytes(*random().map_err(io::Error::other)?);
        folder.create()?;
        Scratch::create(folder.copy_of(name))
    };
    create().map_err(TransferError::unwritable(folder.path()))
}

impl Unchecked {
    fn add(mut self, part: &[u8]) -> Result<Self, TransferError> {
        let plain = self.opener.open(part).map_err(|_| TransferError::Damaged)?;
        self.plain.file.write_all(&plain).map_err(TransferError::unwritable(&self.plain.path))?;
        Ok(self)
    }

    fn check(self) -> Result<Scratch, TransferError> {
        let Self { opener, mut plain } = self;
        opener.finish().map_err(|_| TransferError::Damaged)?;
        plain.file.rewind().map_err(TransferError::unreadable(&plain.path))?;
        Ok(plain)
    }
}

/// Copies a checked file to its destination. Blocks.
fn save(mut checked: Scratch, destination: &Path, name: &str) -> Result<Scratch, TransferError> {
    let saved = create_free(destination, name)?;
    // The name stays an empty file until the copy is whole, so that a crash leaves no cut file under it.
    let beside = saved.path.with_file_name(checked.path.file_name().unwrap_or_default());
    let mut copy = || -> io::Result<()> {
        let mut partial = Scratch::create(beside.with_extension("part"))?;
        io::copy(&mut checked.file, &mut partial.file)?;
        partial.file.sync_all()?;
        fs::rename(&partial.path, &saved.path)?;
        partial.keep();
        Ok(())
    };
    copy().map_err(TransferError::unwritable(&saved.path))?;
    Ok(saved)
}

/// Creates the file `destination`. If that is a folder, creates `name` in it, or else `name (2)` and so on.
pub(crate) fn create_free(destination: &Path, name: &str) -> Result<Scratch, TransferError> {
    let candidates = if destination.is_dir() {
        (1..=SAVED_NAMES_MAX).map(|number| destination.join(numbered(name, number))).collect()
    } else {
        vec![destination.to_owned()]
    };
    for path in &candidates {
        match Scratch::create(path.clone()) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            created => return created.map_err(TransferError::unwritable(path)),
        }
    }
    Err(TransferError::Exists(candidates.into_iter().next().unwrap_or_default()))
}

fn numbered(name: &str, number: u32) -> String {
    match name.rsplit_once('.') {
        _ if number == 1 => name.to_owned(),
        Some((stem, ending)) => format!("{stem} ({number}).{ending}"),
        None => format!("{name} ({number})"),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn no_file_is_overwritten() {
        let folder = tempfile::tempdir().unwrap();
        let taken = folder.path().join("plan.txt");
        fs::write(&taken, "mine").unwrap();
        assert!(matches!(create_free(&taken, "other.txt"), Err(TransferError::Exists(_))));
        for expected in ["plan (2).txt", "plan (3).txt"] {
            assert_eq!(create_free(folder.path(), "plan.txt").unwrap().keep(), folder.path().join(expected));
        }
        assert_eq!(fs::read(&taken).unwrap(), b"mine");
    }
}
