//! Restores, checks and prunes the users' files of finished backups. All backups share their copies (`part_copies.rs`), and
//! each has a list of those that it needs (`part_list.rs`).

use std::collections::BTreeSet;
use std::fs;

use anyhow::Result;
use iris_file_store::Access;

use super::directory::BackupDirectory;
use super::part_copies::{DAMAGED, PartCopies, name_of};
use super::part_list::{self, Entry, LIST};
use super::user_files::place_of;
use crate::config::{Config, FILES_FOLDER};
use crate::files::blocking::{BlockingStore, PartName};
use crate::files::copy::{Copied, copy_missing, copy_sealed};
use crate::files::progress::{Losses, Progress};
use crate::files::seal::{Parts, SealedFile, lengths, read_exact};
use crate::files::survey::short_name;

impl BackupDirectory {
    /// Gives the store of the server `config` the files of the backup `name` that it lacks, or that are damaged in it. Returns
    /// the first parts that neither has.
    pub(super) fn restore_parts(&self, name: &str, config: &Config) -> Result<Vec<String>> {
        let Some(place) = place_of(config).filter(|_| self.has_parts(name)) else { return Ok(Vec::new()) };
        let store = BlockingStore::at(
            &place,
            config.cells().own(),
            Access { is_patient: true, ..Access::default() },
        )?;
        // The messages do not wait for a store that fails. A repair brings the files later.
        Ok(self
            .restore_into(name, &store)
            .unwrap_or_else(|error| vec![format!("the rest, because of {error:#}")]))
    }

    /// Returns `true` if the backup `name` has parts.
    pub(super) fn has_parts(&self, name: &str) -> bool {
        self.folder(name).join(LIST).exists()
    }

    /// Reads all parts of the backup `name`, and returns those that are missing or damaged. Marks them for the next backup.
    pub(super) fn damaged_parts(&self, name: &str) -> Result<Losses> {
        let mut damaged = Losses::default();
        let mut progress = Progress::new("checking");
        part_list::visit(&self.folder(name), |entry| {
            match entry {
                Entry::Part(cell, part) => {
                    let copies = self.copies(cell);
                    match copies.read(part)? {
                        Some(bytes) => progress.add(bytes.len() as u64),
                        None => add_damaged(&copies, &[part], &mut damaged),
                    }
                }
                Entry::File(cell, file) => {
                    let copies = self.copies(cell);
                    if !file.is_whole(&copies)? {
                        add_damaged(&copies, &suspects(&file, &copies)?, &mut damaged);
                    }
                    progress.add(file.size);
                }
            }
            Ok(())
        })?;
        Ok(damaged)
    }

    /// Removes the parts that no finished backup needs. A collision of short names only keeps a part.
    pub(super) fn prune_parts(&self) -> Result<()> {
        let mut unneeded = BTreeSet::new();
        self.visit_copies(|name, path| {
            unneeded.insert(short_name(name.part.0));
            let is_interrupted = name.ending.is_some_and(|ending| ending != DAMAGED);
            if is_interrupted { Ok(fs::remove_file(path)?) } else { Ok(()) }
        })?;
        // The newest backup usually needs them all, and then no other list is read.
        for name in self.names(true)?.iter().rev() {
            let read = part_list::visit(&self.folder(name), |entry| {
                unneeded.remove(&short_name(entry.file()));
                Ok(())
            });
            // After an error it is unknown which parts this backup needs, so none is removed.
            if read.is_err() || unneeded.is_empty() {
                return Ok(());
            }
        }
        self.visit_copies(|name, path| {
            if unneeded.contains(&short_name(name.part.0)) { Ok(fs::remove_file(path)?) } else { Ok(()) }
        })
    }

    fn restore_into(&self, name: &str, store: &BlockingStore) -> Result<Vec<String>> {
        let folder = self.folder(name);
        let has_list = part_list::visit(&folder, |_| Ok(())).is_ok();
        let mut lost = Losses::default();
        if !has_list {
            lost.add(format!("{name}/{LIST}"));
        }
        let mut progress = Progress::new("restoring");
        let mut restore = |entry| {
            let restored = self.restore_entry(entry, store, &mut lost);
            progress.add(lost.unless_refused(restored, store)?.unwrap_or(0));
            Ok(())
        };
        if has_list {
            part_list::visit(&folder, restore)?;
        } else {
            // The parts of all backups include those of this one. The sweep deletes the others.
            self.visit_copies(|name, _| {
                if name.ending.is_none() { restore(Entry::Part(name.cell, name.part)) } else { Ok(()) }
            })?;
        }
        Ok(lost.names)
    }

    /// Returns the size of the entry in bytes. A loss is no error, because one file must not cost all messages.
    fn restore_entry(&self, entry: Entry, store: &dyn Parts, lost: &mut Losses) -> Result<u64> {
        match entry {
            Entry::Part(cell, part) => {
                let copies = self.copies(cell);
                let copy = copies.read(part)?;
                let size = copy.as_ref().map_or(0, |bytes| bytes.len() as u64);
                match (copy, store.read(part)?) {
                    (Some(bytes), None) => store.add(part, bytes)?,
                    (None, Some(_)) => {}
                    (Some(bytes), Some(present)) if bytes == present => {}
                    // Without a seal it is unknown which of two is right, and the store may be another server's.
                    (Some(_), Some(_)) | (None, None) => lost.add(path_of(&copies, part)),
                }
                Ok(size)
            }
            Entry::File(cell, file) => {
                let copies = self.copies(cell);
                if copy_sealed(&file, &copies, store)? == Copied::Lost {
                    // A repair may find the other parts in another directory.
                    copy_missing(file.stored, Some(file.size), &copies, store)?;
                    for part in suspects(&file, &copies)? {
                        lost.add(path_of(&copies, part));
                    }
                }
                Ok(file.size)
            }
        }
    }
}

/// Returns the parts because of which the copy of a file does not match its seal. These are all, unless some show damage.
fn suspects(file: &SealedFile, copies: &PartCopies) -> Result<Vec<PartName>> {
    let mut damaged = Vec::new();
    for (part, length) in lengths(file.size) {
        if read_exact(copies, (file.stored, part), length)?.is_none() {
            damaged.push((file.stored, part));
        }
    }
    Ok(if damaged.is_empty() {
        lengths(file.size).map(|(part, _)| (file.stored, part)).collect()
    } else {
        damaged
    })
}

fn add_damaged(copies: &PartCopies, parts: &[PartName], damaged: &mut Losses) {
    for part @ (file, _) in parts {
        damaged.add(path_of(copies, *part));
        // A backup notices by itself that a part is missing.
        if copies.has(*part)
            && let Err(error) = copies.mark(*file)
        {
            tracing::warn!("the next backup will not replace a damaged copy: {error:#}");
        }
    }
}

fn path_of(copies: &PartCopies, part: PartName) -> String {
    format!("{FILES_FOLDER}/{}", name_of(copies.cell, part))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::path::Path;

    use iris_types::CellId;

    use super::*;
    use crate::backup::part_copies::CopyName;
    use crate::config::FilePlace;
    use crate::files::seal::hash;

    const FIRST: &str = "2027-01-15T08-00-00.000Z";
    const SECOND: &str = "2027-01-15T09-00-00.000Z";

    fn part(number: u8) -> String {
        format!("0_{0}-{0}-{number}_0", "ab".repeat(16))
    }

    fn store_in(folder: &Path) -> BlockingStore {
        BlockingStore::at(&FilePlace::Directory(folder.to_owned()), CellId(0), Access::default()).unwrap()
    }

    fn parts_in(folder: &Path) -> Result<Vec<String>> {
        Ok(store_in(folder).all_parts()?.into_iter().map(|part| name_of(CellId(0), part)).collect())
    }

    /// Makes a backup of the files with these numbers, with the list of release 0.3. Returns the bytes that were new.
    fn add(backups: &BackupDirectory, name: &str, files: &[u8]) -> u64 {
        let data = tempfile::tempdir().unwrap();
        let store = store_in(data.path());
        let mut new_bytes = 0;
        for number in files {
            let (file, _) = CopyName::parse(&part(*number)).unwrap().part;
            store.put((file, 0), vec![*number; 10].into()).unwrap();
            fs::write(data.path().join(format!("0/{file}/1#1")), "interrupted").unwrap();
            new_bytes += copy_missing(file, None, &store, &backups.copies(CellId(0))).unwrap();
        }
        let lines = Vec::from_iter(files.iter().copied().map(part)).join("\n").into_bytes();
        fs::create_dir(backups.folder(name)).unwrap();
        fs::write(backups.folder(name).join(LIST), [&lines[..], &hash(&lines)].concat()).unwrap();
        fs::write(backups.folder(name).join(crate::backup::directory::LIST), "").unwrap();
        new_bytes
    }

    #[test]
    fn part_is_copied_once_and_removed_with_the_last_backup_that_needs_it() {
        let folder = tempfile::tempdir().unwrap();
        let backups = BackupDirectory::make(folder.path()).unwrap();
        assert_eq!([add(&backups, FIRST, &[1, 2]), add(&backups, SECOND, &[2, 3])], [20, 10]);
        let after_pruning = || {
            backups.prune_parts().unwrap();
            let entries = fs::read_dir(backups.folder(FILES_FOLDER)).unwrap();
            BTreeSet::from_iter(entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()))
        };
        assert_eq!(after_pruning(), BTreeSet::from([1, 2, 3].map(part)));
        fs::write(backups.folder(FIRST).join(LIST), "rot").unwrap();
        assert_eq!(after_pruning().len(), 3);
        fs::remove_dir_all(backups.folder(FIRST)).unwrap();
        assert_eq!(after_pruning(), BTreeSet::from([2, 3].map(part)));
    }

    #[test]
    fn neither_side_is_overwritten_by_bytes_that_may_be_damaged() {
        let folder = tempfile::tempdir().unwrap();
        let backups = BackupDirectory::make(folder.path()).unwrap();
        add(&backups, FIRST, &[1]);
        let copies = backups.copies(CellId(0));
        let store = store_in(&folder.path().join("store"));
        let name = CopyName::parse(&part(1)).unwrap().part;
        store.put(name, vec![7; 10].into()).unwrap();
        let sealed_after_damage = SealedFile::read(&store, name.0, 10).unwrap().unwrap();
        copy_sealed(&sealed_after_damage, &store, &copies).unwrap();
        let other = SealedFile { seal: iris_worker::Seal([0; 32]), ..sealed_after_damage };
        assert_eq!(copy_sealed(&other, &copies, &store).unwrap(), Copied::Lost);
        assert_eq!(backups.restore_into(FIRST, &store).unwrap(), [format!("files/{}", part(1))]);
        assert_eq!(copies.read(name).unwrap().unwrap()[..], [1; 10]);
        assert_eq!(store.get(name).unwrap()[..], [7; 10]);
    }

    #[test]
    fn damaged_list_is_named_and_loses_no_part() {
        let folder = tempfile::tempdir().unwrap();
        let backups = BackupDirectory::make(folder.path()).unwrap();
        add(&backups, FIRST, &[1]);
        fs::write(backups.folder(FIRST).join(LIST), "rot").unwrap();
        let data = tempfile::tempdir().unwrap();
        assert_eq!(backups.restore_into(FIRST, &store_in(data.path())).unwrap(), [format!("{FIRST}/parts")]);
        assert_eq!(parts_in(data.path()).unwrap(), [part(1)]);
    }

    #[test]
    fn damaged_part_is_named_and_the_others_are_restored() {
        let folder = tempfile::tempdir().unwrap();
        let backups = BackupDirectory::make(folder.path()).unwrap();
        add(&backups, FIRST, &[1, 2]);
        assert!(backups.damaged_parts(FIRST).unwrap().names.is_empty());
        let damaged = format!("files/{}", part(1));
        fs::write(backups.folder(&damaged), [1; 42]).unwrap();
        let data = tempfile::tempdir().unwrap();
        assert_eq!(backups.damaged_parts(FIRST).unwrap().names, [damaged.as_str()]);
        assert_eq!(backups.restore_into(FIRST, &store_in(data.path())).unwrap(), [damaged]);
        assert_eq!(parts_in(data.path()).unwrap(), [part(2)]);
        assert_eq!(fs::read(data.path().join(part(2).replace('_', "/"))).unwrap(), [2; 10]);
    }
}
