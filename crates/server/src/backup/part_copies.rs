//! The folder `files/`, in which all backups share their copies of parts.
//!
//! A copy is named `CELL_FILE_PART`, and ends with its SHA-256. It is not encrypted again, because a device has encrypted it.
//! An empty `CELL_FILE_0.damaged` says that a check has found damage in the file, so that the next backup reads it.

use std::fs::{self, DirBuilder, File};
use std::io::{ErrorKind, Read as _};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use aws_lc_rs::digest::SHA256_OUTPUT_LEN;
use bytes::Bytes;
use iris_server_files::write_private;
use iris_types::CellId;
use iris_types::files::StoredFile;
use iris_types::limits::FILE_PART_BYTES;

use super::directory::BackupDirectory;
use crate::config::FILES_FOLDER;
use crate::files::blocking::PartName;
use crate::files::seal::{Parts, Sizes, hash, lengths, read_exact};

/// Ending of the name that marks a file as damaged.
pub(super) const DAMAGED: &str = "damaged";

/// The copies of the parts of one cell.
pub(crate) struct PartCopies {
    folder: PathBuf,
    pub(super) cell: CellId,
    /// Bytes that a write has to leave free on the disk.
    pub(super) reserve_bytes: u64,
    /// Function that is called after each write.
    pub(super) give_way: Box<dyn Fn()>,
}

/// A name in the folder.
pub(super) struct CopyName<'a> {
    pub(super) cell: CellId,
    pub(super) part: PartName,
    /// `None` for the copy itself. Any ending but [`DAMAGED`] is that of an interrupted write.
    pub(super) ending: Option<&'a str>,
}

impl BackupDirectory {
    pub(crate) fn copies(&self, cell: CellId) -> PartCopies {
        PartCopies::below(&self.folder(""), cell)
    }

    /// Calls `visit` with everything that Iris has written into the folder, and with its path.
    pub(super) fn visit_copies(
        &self,
        mut visit: impl FnMut(CopyName<'_>, &Path) -> Result<()>,
    ) -> Result<()> {
        let folder = self.folder(FILES_FOLDER);
        let entries = match fs::read_dir(&folder) {
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
                return Ok(());
            }
            entries => entries.with_context(|| format!("cannot read {}", folder.display()))?,
        };
        for entry in entries {
            let entry = entry?;
            if let Some(name) = entry.file_name().to_str().and_then(CopyName::parse) {
                visit(name, &entry.path())?;
            }
        }
        Ok(())
    }
}

impl<'a> CopyName<'a> {
    pub(super) fn parse(text: &'a str) -> Option<Self> {
        let (name, ending) = text.split_once('.').map_or((text, None), |(name, ending)| (name, Some(ending)));
        let (cell, rest) = name.split_once('_')?;
        let (file, part) = rest.split_once('_')?;
        Some(Self {
            cell: CellId(cell.parse().ok()?),
            part: (StoredFile::parse(file)?, part.parse().ok()?),
            ending,
        })
    }
}

pub(super) fn name_of(cell: CellId, (file, part): PartName) -> String {
    format!("{}_{file}_{part}", cell.0)
}

impl PartCopies {
    /// `directory` is that of all backups.
    pub(crate) fn below(directory: &Path, cell: CellId) -> Self {
        Self { folder: directory.join(FILES_FOLDER), cell, reserve_bytes: 0, give_way: Box::new(|| {}) }
    }

    pub(super) fn has(&self, name: PartName) -> bool {
        self.path(name).exists()
    }

    pub(super) fn is_marked(&self, file: StoredFile) -> bool {
        self.mark_of(file).exists()
    }

    pub(super) fn mark(&self, file: StoredFile) -> Result<()> {
        write_private(&self.mark_of(file), b"")
    }

    pub(super) fn unmark(&self, file: StoredFile) -> Result<()> {
        Ok(fs::remove_file(self.mark_of(file))?)
    }

    fn mark_of(&self, file: StoredFile) -> PathBuf {
        self.path((file, 0)).with_extension(DAMAGED)
    }

    fn path(&self, name: PartName) -> PathBuf {
        self.folder.join(name_of(self.cell, name))
    }

    fn write(&self, name: PartName, bytes: &[u8]) -> Result<()> {
        if !self.folder.is_dir() {
            let created = DirBuilder::new().mode(0o700).create(&self.folder);
            let created = created.and_then(|()| File::open(self.folder.join(".."))?.sync_all());
            created.with_context(|| format!("cannot create {}", self.folder.display()))?;
        }
        let space = rustix::fs::statvfs(&self.folder)?;
        // Some network file systems report no size.
        let has_room =
            space.f_blocks == 0 || space.f_bavail.saturating_mul(space.f_frsize) >= self.reserve_bytes;
        ensure!(has_room, "the disk of the backups needs the rest of its room for messages");
        write_private(&self.path(name), &[bytes, &hash(bytes)].concat())?;
        (self.give_way)();
        Ok(())
    }
}

impl Parts for PartCopies {
    fn sizes(&self, file: StoredFile, size: Option<u64>) -> Result<Sizes> {
        let mut sizes = Sizes::new();
        for (part, _) in lengths(size.unwrap_or(u64::MAX)) {
            // A copy that cannot be looked at is as good as missing, and the write then names the cause.
            if let Ok(found) = fs::metadata(self.path((file, part))) {
                sizes.insert(part, found.len().saturating_sub(SHA256_OUTPUT_LEN as u64));
            }
        }
        Ok(sizes)
    }

    fn read(&self, name: PartName) -> Result<Option<Bytes>> {
        let limit = (FILE_PART_BYTES + SHA256_OUTPUT_LEN + 1) as u64;
        let mut bytes = Vec::new();
        // One copy that cannot be read must not hold up the others.
        let is_read =
            File::open(self.path(name)).and_then(|file| file.take(limit).read_to_end(&mut bytes)).is_ok();
        let stored_hash = bytes.split_off(bytes.len().saturating_sub(SHA256_OUTPUT_LEN));
        Ok((is_read && stored_hash == hash(&bytes)).then(|| bytes.into()))
    }

    fn add(&self, name: PartName, bytes: Bytes) -> Result<()> {
        let path = self.path(name);
        let exists = path.try_exists().with_context(|| format!("cannot read {}", path.display()))?;
        if exists { Ok(()) } else { self.write(name, &bytes) }
    }

    /// Keeps a copy that has its own hash and the right length. It is older than the seal, which may be of damaged bytes.
    fn replace(&self, name: PartName, bytes: Bytes) -> Result<()> {
        if read_exact(self, name, bytes.len() as u64)?.is_some() { Ok(()) } else { self.write(name, &bytes) }
    }
}
