//! Downloads a file into the state directory, checks its hash, and only then saves it under a name that is free.

use std::fs::{self, File};
use std::io::{self, Write as _};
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
    mut server: FileServer,
    file: FileInfo,
    destination: PathBuf,
    folder: Folder,
) -> Result<Scratch, TransferError> {
    let opener = FileOpener::new(&file);
    let wanted = destination.clone();
    let plain = blocking(move || begin(&wanted, &folder)).await?;
    let mut unchecked = Unchecked { opener, plain };
    for part in 0..file.parts() {
        let bytes = server.request(Method::GET, &format!("/files/{}/{part}", file.id), Bytes::new()).await?;
        unchecked = blocking(move || unchecked.add(&bytes)).await?;
        server.report(Report::Progress(part + 1)).await;
    }
    blocking(move || unchecked.save(&destination, &clean_file_name(&file.name))).await
}

/// Returns the file for the unchecked bytes. Fails early if the destination is taken. Blocks.
fn begin(destination: &Path, folder: &Folder) -> Result<Scratch, TransferError> {
    if destination.is_file() {
        return Err(TransferError::Exists(destination.to_owned()));
    }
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

    fn save(self, destination: &Path, name: &str) -> Result<Scratch, TransferError> {
        let Self { opener, plain } = self;
        opener.finish().map_err(|_| TransferError::Damaged)?;
        let mut source = File::open(&plain.path).map_err(TransferError::unreadable(&plain.path))?;
        let saved = create_free(destination, name)?;
        // The name stays an empty file until the copy is whole, so that a crash leaves no cut file under it.
        let beside = saved.path.with_file_name(plain.path.file_name().unwrap_or_default());
        let mut copy = || -> io::Result<()> {
            let mut partial = Scratch::create(beside.with_extension("part"))?;
            io::copy(&mut source, &mut partial.file)?;
            partial.file.sync_all()?;
            fs::rename(&partial.path, &saved.path)?;
            partial.keep();
            Ok(())
        };
        copy().map_err(TransferError::unwritable(&saved.path))?;
        Ok(saved)
    }
}

/// Creates the file `destination`. If that is a folder, creates `name` in it, or else `name (2)` and so on.
fn create_free(destination: &Path, name: &str) -> Result<Scratch, TransferError> {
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
