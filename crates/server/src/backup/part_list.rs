//! The list of the users' files that one backup needs. It is written and read line by line, so its length costs no memory.
//!
//! ```text
//! CELL_FILE_PART          a part of a file without a seal. Release 0.3 knows only these lines
//! CELL FILE SIZE SEAL     a file with all its parts; the seal is in Base64
//! ```
//!
//! The SHA-256 of the lines follows the last. A backup without files has no list.

use std::fmt;
use std::fs::{self, File, OpenOptions};
use std::io::{BufRead as _, BufReader, BufWriter, Read as _, Write as _};
use std::os::unix::fs::{FileExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use aws_lc_rs::digest::{self, SHA256, SHA256_OUTPUT_LEN};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use iris_types::CellId;
use iris_types::files::StoredFile;
use iris_worker::Seal;

use super::part_copies::{CopyName, name_of};
use crate::files::blocking::PartName;
use crate::files::seal::{Hash, SealedFile};

/// Name of the list in the folder of a backup.
pub(super) const LIST: &str = "parts";
/// A length in bytes that no line reaches.
const LINE_BYTES: u64 = 256; // layout

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Entry {
    Part(CellId, PartName),
    File(CellId, SealedFile),
}

/// The list of a backup that is not finished.
pub(super) struct ListWriter {
    path: PathBuf,
    file: BufWriter<File>,
    hash: digest::Context,
    is_empty: bool,
}

/// Calls `visit` with each entry of the list in a backup's `folder`. Damage may be noticed only after the last call.
pub(super) fn visit(folder: &Path, mut visit: impl FnMut(Entry) -> Result<()>) -> Result<()> {
    let path = folder.join(LIST);
    if !path.try_exists()? {
        return Ok(());
    }
    let damaged = || format!("{} is damaged", path.display());
    let file = File::open(&path).with_context(|| format!("cannot read {}", path.display()))?;
    let length = file.metadata()?.len().saturating_sub(SHA256_OUTPUT_LEN as u64);
    let mut stored_hash = Hash::default();
    file.read_exact_at(&mut stored_hash, length).with_context(damaged)?;
    let mut lines = BufReader::new(file.take(length));
    let mut hash = digest::Context::new(&SHA256);
    let mut line = String::new();
    while (&mut lines).take(LINE_BYTES).read_line(&mut line).with_context(damaged)? > 0 {
        hash.update(line.as_bytes());
        visit(Entry::parse(line.trim_end()).with_context(damaged)?)?;
        line.clear();
    }
    ensure!(hash.finish().as_ref() == stored_hash, damaged());
    Ok(())
}

impl ListWriter {
    /// Begins the list in a backup's `folder`, or begins it anew.
    pub(super) fn create(folder: &Path) -> Result<Self> {
        let path = folder.join(LIST);
        let file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&path);
        let file = BufWriter::new(file.with_context(|| format!("cannot write {}", path.display()))?);
        Ok(Self { path, file, hash: digest::Context::new(&SHA256), is_empty: true })
    }

    pub(super) fn add(&mut self, entry: Entry) -> Result<()> {
        let line = format!("{entry}\n");
        self.hash.update(line.as_bytes());
        self.is_empty = false;
        self.file.write_all(line.as_bytes()).with_context(|| format!("cannot write {}", self.path.display()))
    }

    /// Makes the contents durable. The folder is synced with the files that finish the backup.
    pub(super) fn finish(self) -> Result<()> {
        let Self { path, mut file, hash, is_empty } = self;
        let result = if is_empty {
            fs::remove_file(&path)
        } else {
            file.write_all(hash.finish().as_ref()).and_then(|()| file.into_inner()?.sync_all())
        };
        result.with_context(|| format!("cannot write {}", path.display()))
    }
}

impl Entry {
    pub(super) const fn file(self) -> StoredFile {
        match self {
            Self::Part(_, (stored, _)) | Self::File(_, SealedFile { stored, .. }) => stored,
        }
    }

    fn parse(line: &str) -> Option<Self> {
        if let [cell, stored, size, seal] = Vec::from_iter(line.split(' '))[..] {
            let seal = Seal(BASE64_STANDARD.decode(seal).ok()?.try_into().ok()?);
            let file = SealedFile { stored: StoredFile::parse(stored)?, size: size.parse().ok()?, seal };
            return Some(Self::File(CellId(cell.parse().ok()?), file));
        }
        let name = CopyName::parse(line).filter(|name| name.ending.is_none())?;
        Some(Self::Part(name.cell, name.part))
    }
}

impl fmt::Display for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Part(cell, name) => f.write_str(&name_of(*cell, *name)),
            Self::File(cell, SealedFile { stored, size, seal }) => {
                write!(f, "{} {stored} {size} {}", cell.0, BASE64_STANDARD.encode(seal.0))
            }
        }
    }
}
