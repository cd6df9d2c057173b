//! Checks a backup, and writes it to an empty data directory.

use crate::backup::{BackupFile, read_file, write_run_file};
use crate::durable;
use crate::journal::{COPY, REGISTERS};
use crate::mark::MARK;
use crate::run_file::RUNS;
use crate::run_repair::open_pages;
use crate::segment::LOGS;
use crate::sha256::Sha256;
use crate::{Disk, DiskError};

/// Number of bytes of a file that a restore reads from the backup and writes with one call.
const COPY_BYTES: usize = iris_server_limits::RUN_FILE_WRITE_BYTES;

/// An existing backup that can be checked or restored: its directories and the list of its files.
pub struct Backup<'a> {
    /// Directory that all backups share, with the copies of run files.
    pub shared: &'a dyn Disk,
    /// Directory with the files that belong to this backup alone: log segments, the register journal and the durable
    /// mark.
    pub own: &'a dyn Disk,
    pub files: &'a [BackupFile],
}

/// Reason for which a backup could not be restored. The target directory contains only a part of the data.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RestoreError {
    #[error("{0} of the backup is missing or damaged")]
    Damaged(String),
    #[error("the disk: {0}")]
    Disk(#[from] DiskError),
}

impl Backup<'_> {
    /// Reads all files of the backup. Returns the names of the files that are missing or damaged. Calls `on_file` with the
    /// size of each.
    #[must_use]
    pub fn damaged_files(&self, on_file: &dyn Fn(u64)) -> Vec<String> {
        let mut damaged = Vec::new();
        for file in self.files {
            if read_file(self.disk_of(file), &file.name).as_ref() != Ok(file) {
                damaged.push(file.name.clone());
            }
            on_file(file.bytes);
        }
        damaged
    }

    /// Writes the backup to an empty directory durably, and verifies every byte. Damage of run files is repaired with
    /// their parity if possible. Calls `on_file` with the size of each file.
    ///
    /// Returns the names of the run files that could not be repaired completely. A server can start on the restored
    /// data nevertheless, and refuses only requests that need the lost parts.
    ///
    /// # Errors
    /// Any [`RestoreError`].
    pub fn restore(&self, to: &dyn Disk, on_file: &dyn Fn(u64)) -> Result<Vec<String>, RestoreError> {
        for directory in [LOGS, RUNS] {
            to.create_directory(directory)?;
        }
        let (mut lossy, mut left_out) = (Vec::new(), Vec::new());
        for file in self.files {
            let name = file.name_in_store();
            if file.is_shared() {
                lossy.extend((!self.restore_run_file(file, to, &name)?).then_some(name));
            } else if copy_plain(self.own, &file.name, to, &name)? != Some(file.sha256) {
                durable::remove(to, &name)?;
                left_out.push(name);
            }
            on_file(file.bytes);
        }
        let has_registers = [REGISTERS, COPY].iter().any(|name| !left_out.iter().any(|out| out == name));
        // If one copy of the registers is intact, the restored store can do without the other copy and the mark: its
        // first start writes them again.
        let is_needed = |name: &String| !has_registers || ![REGISTERS, COPY, MARK].contains(&name.as_str());
        if let Some(name) = left_out.into_iter().find(is_needed) {
            return Err(RestoreError::Damaged(name));
        }
        for directory in [LOGS, RUNS, ""] {
            durable::sync_directory(to, directory)?;
        }
        Ok(lossy)
    }

    fn disk_of(&self, file: &BackupFile) -> &dyn Disk {
        if file.is_shared() { self.shared } else { self.own }
    }

    /// Copies a run file from the backup to the file `name` on `to`, and repairs damaged pages from parity. Returns
    /// `false` if a part of it is lost.
    fn restore_run_file(&self, file: &BackupFile, to: &dyn Disk, name: &str) -> Result<bool, DiskError> {
        if copy_plain(self.shared, &file.name, to, name)? == Some(file.sha256) {
            return Ok(true);
        }
        let Some(pages) = open_pages(self.shared, &file.name).ok().and_then(Result::ok) else {
            // An empty file takes the place of the lost one. A server starts with an unreadable run file, but not if a
            // file is missing.
            durable::remove(to, name)?;
            to.create(name)?.sync_data()?;
            return Ok(false);
        };
        let (sha256, _) = write_run_file(&pages, to, name, &|| {})?;
        Ok(sha256 == file.sha256)
    }
}

/// Durably copies the file `source` on `from` to the new file `name` on `to`, without repairing anything. Returns the
/// SHA-256 of the copied bytes, or `None` if the source cannot be read.
fn copy_plain(
    from: &dyn Disk,
    source: &str,
    to: &dyn Disk,
    name: &str,
) -> Result<Option<[u8; 32]>, DiskError> {
    let Ok((source, bytes)) = from.open(source).and_then(|file| file.length().map(|bytes| (file, bytes)))
    else {
        return Ok(None);
    };
    let (target, mut hash, mut offset) = (to.create(name)?, Sha256::new(), 0);
    let mut buffer = vec![0; COPY_BYTES];
    while offset < bytes {
        let length = (bytes - offset).min(COPY_BYTES as u64) as usize;
        let part = buffer.get_mut(..length).unwrap_or_default();
        if source.read_at(offset, part).is_err() {
            return Ok(None);
        }
        hash.update(part);
        target.write_at(offset, part)?;
        offset += length as u64;
    }
    target.sync_data()?;
    target.forget_cached();
    Ok(Some(hash.finish()))
}
