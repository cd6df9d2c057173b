//! The parts of users' files in backups. All backups share the folder `files/`, and each has a list of the parts that it
//! needs. Both end with their SHA-256. They are not encrypted again, because devices have encrypted the parts.
//!
//! A backup without files has no list, so it is the same as one of an earlier release.

use std::collections::BTreeSet;
use std::fs::{self, DirBuilder, File};
use std::io::ErrorKind;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use aws_lc_rs::digest::{SHA256, SHA256_OUTPUT_LEN, digest};
use iris_server_files::write_private;
use iris_types::files::StoredFile;

use super::directory::BackupDirectory;
use crate::config::FILES_FOLDER;

/// Name of the list in the folder of a backup. Each line is `CELL_FILE_PART`, the name of a part in the shared folder.
const LIST: &str = "parts";

/// The sizes of the parts of a backup in bytes.
#[derive(Default)]
pub(crate) struct CopiedParts {
    pub(super) bytes: u64,
    pub(super) new_bytes: u64,
}

impl BackupDirectory {
    /// Adds the parts in the directory `files` to the unfinished backup `name`. Calls `give_way` after each new one.
    pub(super) fn copy_parts(&self, name: &str, files: &Path, give_way: &dyn Fn()) -> Result<CopiedParts> {
        let parts = parts_in(files)?;
        let mut copied = CopiedParts::default();
        if parts.is_empty() {
            return Ok(copied);
        }
        let shared = self.folder(FILES_FOLDER);
        create_folder(&shared)?;
        for part in &parts {
            let from = path_in(files, part);
            let cannot_read = || format!("cannot read {}", from.display());
            let bytes = fs::metadata(&from).with_context(cannot_read)?.len();
            copied.bytes += bytes;
            let to = shared.join(part);
            if !fs::metadata(&to).is_ok_and(|found| found.len() == bytes + SHA256_OUTPUT_LEN as u64) {
                write_with_hash(&to, fs::read(&from).with_context(cannot_read)?)?;
                copied.new_bytes += bytes;
                give_way();
            }
        }
        write_with_hash(&self.folder(name).join(LIST), parts.join("\n").into_bytes())?;
        Ok(copied)
    }

    /// Writes the parts of the backup `name` into the directory `files`. Returns those that are missing or damaged.
    pub(super) fn restore_parts(&self, name: &str, files: &Path) -> Result<Vec<String>> {
        let mut lost = Vec::new();
        let parts = if let Ok(listed) = self.listed_parts(name) {
            listed
        } else {
            // The parts of all backups include those of this one. The sweep deletes the others.
            lost.push(format!("{name}/{LIST}"));
            names_in(&self.folder(FILES_FOLDER))?.into_iter().filter(|part| is_part(part)).collect()
        };
        for part in parts {
            let Ok(bytes) = read_with_hash(&self.folder(FILES_FOLDER).join(&part)) else {
                lost.push(format!("{FILES_FOLDER}/{part}"));
                continue; // One file must not keep all messages from being restored.
            };
            let to = path_in(files, &part);
            create_folder(to.parent().unwrap_or(files))?;
            write_private(&to, &bytes)?;
        }
        Ok(lost)
    }

    /// Returns `true` if the backup `name` has parts.
    pub(super) fn has_parts(&self, name: &str) -> bool {
        self.folder(name).join(LIST).exists()
    }

    /// Reads all parts of the backup `name`, and returns those that are missing or damaged.
    pub(super) fn damaged_parts(&self, name: &str) -> Result<Vec<String>> {
        let paths = self.listed_parts(name)?.into_iter().map(|part| format!("{FILES_FOLDER}/{part}"));
        Ok(paths.filter(|path| read_with_hash(&self.folder(path)).is_err()).collect())
    }

    /// Removes the parts that no finished backup needs.
    pub(super) fn prune_parts(&self) -> Result<()> {
        let shared = self.folder(FILES_FOLDER);
        let mut unneeded: BTreeSet<String> = names_in(&shared)?.into_iter().collect();
        // An interrupted write leaves the name of a part with an ending. Anything else is not from Iris.
        unneeded.retain(|name| name.split('.').next().is_some_and(is_part));
        // The newest backup usually needs them all, and then no other list is read.
        for name in self.names(true)?.iter().rev() {
            if unneeded.is_empty() {
                break;
            }
            // It is unknown which parts this backup needs, so none is removed.
            let Ok(parts) = self.listed_parts(name) else { return Ok(()) };
            parts.iter().for_each(|part| _ = unneeded.remove(part));
        }
        Ok(unneeded.iter().try_for_each(|part| fs::remove_file(shared.join(part)))?)
    }

    fn listed_parts(&self, name: &str) -> Result<Vec<String>> {
        let list = self.folder(name).join(LIST);
        if !list.exists() {
            return Ok(Vec::new());
        }
        let parts: Vec<String> =
            String::from_utf8(read_with_hash(&list)?)?.lines().map(str::to_owned).collect();
        ensure!(parts.iter().all(|part| is_part(part)), "{} names something else than parts", list.display());
        Ok(parts)
    }
}

/// Returns the size of all parts in the directory `files`.
pub(super) fn bytes_of_parts(files: &Path) -> Result<u64> {
    let parts = parts_in(files)?;
    // The collector may delete a part meanwhile.
    Ok(parts.iter().filter_map(|part| fs::metadata(path_in(files, part)).ok()).map(|found| found.len()).sum())
}

/// Returns the names that the parts in a file store's `directory` have in a backup.
fn parts_in(directory: &Path) -> Result<Vec<String>> {
    let mut parts = Vec::new();
    for cell in names_in(directory)? {
        for file in names_in(&directory.join(&cell))? {
            let names = names_in(&directory.join(&cell).join(&file))?;
            parts.extend(
                names.iter().map(|part| format!("{cell}_{file}_{part}")).filter(|part| is_part(part)),
            );
        }
    }
    Ok(parts)
}

fn is_part(name: &str) -> bool {
    let fields: Vec<&str> = name.split('_').collect();
    let [cell, file, part] = fields[..] else { return false }; // Something else has put it there.
    cell.parse::<u16>().is_ok() && StoredFile::parse(file).is_some() && part.parse::<u32>().is_ok()
}

fn path_in(files: &Path, part: &str) -> PathBuf {
    files.join(part.replace('_', "/"))
}

/// Returns the names in `folder`, and none if there is no such folder.
fn names_in(folder: &Path) -> Result<Vec<String>> {
    let entries = match fs::read_dir(folder) {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            return Ok(Vec::new());
        }
        entries => entries.with_context(|| format!("cannot read {}", folder.display()))?,
    };
    entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
}

/// Creates a folder and its missing parents durably.
fn create_folder(folder: &Path) -> Result<()> {
    let folder = std::path::absolute(folder)?;
    if let Some(parent) = folder.parent().filter(|_| !folder.is_dir()) {
        create_folder(parent)?;
        let created =
            DirBuilder::new().mode(0o700).create(&folder).and_then(|()| File::open(parent)?.sync_all());
        created.with_context(|| format!("cannot create {}", folder.display()))?;
    }
    Ok(())
}

fn write_with_hash(path: &Path, mut bytes: Vec<u8>) -> Result<()> {
    let hash = digest(&SHA256, &bytes);
    bytes.extend_from_slice(hash.as_ref());
    write_private(path, &bytes)
}

fn read_with_hash(path: &Path) -> Result<Vec<u8>> {
    let mut bytes = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
    let hash = bytes.split_off(bytes.len().saturating_sub(SHA256_OUTPUT_LEN));
    ensure!(digest(&SHA256, &bytes).as_ref() == hash, "{} is damaged", path.display());
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const FIRST: &str = "2027-01-15T08-00-00.000Z";
    const SECOND: &str = "2027-01-15T09-00-00.000Z";

    fn part(number: u8) -> String {
        format!("0_{0}-{0}-{number}_0", "ab".repeat(16))
    }

    /// Makes a backup of a data directory that has the files with these numbers. Returns the bytes that were new.
    fn add(backups: &BackupDirectory, name: &str, files: &[u8]) -> u64 {
        let data = tempfile::tempdir().unwrap();
        for number in files {
            let path = path_in(data.path(), &part(*number));
            create_folder(path.parent().unwrap()).unwrap();
            fs::write(&path, [*number; 10]).unwrap();
            fs::write(path.with_file_name("1#1"), "interrupted").unwrap();
        }
        fs::write(data.path().join("0/owner"), "cluster").unwrap();
        fs::create_dir(backups.folder(name)).unwrap();
        let copied = backups.copy_parts(name, data.path(), &|| {}).unwrap();
        fs::write(backups.folder(name).join(crate::backup::directory::LIST), "").unwrap();
        copied.new_bytes
    }

    #[test]
    fn part_is_copied_once_and_removed_with_the_last_backup_that_needs_it() {
        let folder = tempfile::tempdir().unwrap();
        let backups = BackupDirectory::make(folder.path()).unwrap();
        assert_eq!([add(&backups, FIRST, &[1, 2]), add(&backups, SECOND, &[2, 3])], [20, 10]);
        let after_pruning = || {
            backups.prune_parts().unwrap();
            BTreeSet::from_iter(names_in(&backups.folder(FILES_FOLDER)).unwrap())
        };
        assert_eq!(after_pruning(), BTreeSet::from([1, 2, 3].map(part)));
        fs::write(backups.folder(FIRST).join(LIST), "rot").unwrap();
        assert_eq!(after_pruning().len(), 3);
        fs::remove_dir_all(backups.folder(FIRST)).unwrap();
        assert_eq!(after_pruning(), BTreeSet::from([2, 3].map(part)));
    }

    #[test]
    fn damaged_list_is_named_and_loses_no_part() {
        let folder = tempfile::tempdir().unwrap();
        let backups = BackupDirectory::make(folder.path()).unwrap();
        add(&backups, FIRST, &[1]);
        fs::write(backups.folder(FIRST).join(LIST), "rot").unwrap();
        let data = tempfile::tempdir().unwrap();
        assert_eq!(backups.restore_parts(FIRST, data.path()).unwrap(), [format!("{FIRST}/parts")]);
        assert_eq!(parts_in(data.path()).unwrap(), [part(1)]);
    }

    #[test]
    fn damaged_part_is_named_and_the_others_are_restored() {
        let folder = tempfile::tempdir().unwrap();
        let backups = BackupDirectory::make(folder.path()).unwrap();
        add(&backups, FIRST, &[1, 2]);
        assert!(backups.damaged_parts(FIRST).unwrap().is_empty());
        let damaged = format!("files/{}", part(1));
        fs::write(backups.folder(&damaged), [1; 42]).unwrap();
        let data = tempfile::tempdir().unwrap();
        assert_eq!(backups.damaged_parts(FIRST).unwrap(), [damaged.as_str()]);
        assert_eq!(backups.restore_parts(FIRST, data.path()).unwrap(), [damaged]);
        assert_eq!(parts_in(data.path()).unwrap(), [part(2)]);
        assert_eq!(fs::read(path_in(data.path(), &part(2))).unwrap(), [2; 10]);
    }
}
