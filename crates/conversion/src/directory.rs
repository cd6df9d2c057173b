//! Lets the new store and the old files change places.
//!
//! Everything happens inside the data directory, because it may be a mount point, or in a directory that the server
//! cannot write. The new store is written to `conversion/new`. Then each old file moves to `conversion/old`, and the new
//! one takes its place. At last `conversion/old` becomes [`OLD_FILES`].
//!
//! The first move decides: before it the old store is whole and the new one counts for nothing, and after it the switch
//! is only ever finished. The register journal leaves first and comes last, so no release starts in between. Each step
//! follows from the files alone, and no step replaces a file.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _};
use std::path::{Path, PathBuf};

use crate::ConversionError;

/// Name of the directory in the data directory that has the files of 0.1 after a conversion. If an earlier conversion
/// has left one, a number is appended.
pub const OLD_FILES: &str = "release-0.1";

const JOURNAL: [&str; 2] = ["registers", "registers.copy"];
/// Files of an old store that a new one does not begin with. A start of 0.2 has written `version`.
const OLD_ONLY: [&str; 3] = ["registers.new", "registers.copy.new", "version"];
const DIRECTORIES: [&str; 3] = ["logs", "runs", "quarantine"];
/// Files that both stores have. `keys.copy` comes first, because 0.1 has none, and one of the two has to exist.
const FILES: [&str; 3] = ["keys.copy", "keys", "mark"];

/// A data directory, and the directories of a conversion in it.
pub(crate) struct DataDirectory {
    data: PathBuf,
    conversion: PathBuf,
    new: PathBuf,
    old: PathBuf,
}

/// One atomic change of the files.
#[derive(Debug)]
enum Step {
    Create(PathBuf),
    Move { from: PathBuf, to: PathBuf },
    RemoveEmpty(PathBuf),
}

impl DataDirectory {
    pub(crate) fn new(data: &Path) -> Self {
        let conversion = data.join("conversion");
        Self { data: data.to_owned(), new: conversion.join("new"), old: conversion.join("old"), conversion }
    }

    pub(crate) fn new_store(&self) -> PathBuf {
        self.new.clone()
    }

    pub(crate) fn has_conversion(&self) -> bool {
        self.conversion.exists()
    }

    /// Returns `true` if the journal and the data key exist only once. Every release after 0.1 keeps copies of both.
    pub(crate) fn lacks_copies(&self) -> bool {
        let has = |name: &str| self.data.join(name).exists();
        has("registers") && has("keys") && !has("registers.copy") && !has("keys.copy")
    }

    /// Returns `true` if an old file has moved, so that the switch has to be finished.
    pub(crate) fn is_switching(&self) -> Result<bool, ConversionError> {
        Ok(exists(&self.old)? && fs::read_dir(&self.old).map_err(at(&self.old))?.next().is_some())
    }

    /// Refuses directories of the old store that a rename would not move, or would break.
    pub(crate) fn check_movable(&self) -> Result<(), ConversionError> {
        let device = fs::metadata(&self.data).map_err(at(&self.data))?.dev();
        for path in DIRECTORIES.map(|name| self.data.join(name)) {
            if fs::symlink_metadata(&path).is_ok_and(|found| !found.is_dir() || found.dev() != device) {
                return Err(ConversionError::NotMovable(path));
            }
        }
        Ok(())
    }

    /// Removes what a conversion has left before or after its switch. It cannot remove an old file.
    pub(crate) fn discard(&self) -> Result<(), ConversionError> {
        if exists(&self.old)? {
            fs::remove_dir(&self.old).map_err(at(&self.old))?;
        }
        if exists(&self.new)? {
            fs::remove_dir_all(&self.new).map_err(at(&self.new))?;
        }
        if exists(&self.conversion)? {
            Step::RemoveEmpty(self.conversion.clone()).take()?;
        }
        Ok(())
    }

    /// Begins or continues the switch to the complete new store.
    pub(crate) fn switch(&self) -> Result<(), ConversionError> {
        // A process that was killed may have left its last step in the page cache only.
        for directory in [&self.data, &self.conversion, &self.new, &self.old] {
            if exists(directory)? {
                sync(directory)?;
            }
        }
        let kept = self.unused_name()?;
        while let Some(step) = self.next_step(&kept)? {
            step.take()?;
        }
        Ok(())
    }

    fn unused_name(&self) -> Result<PathBuf, ConversionError> {
        let mut path = self.data.join(OLD_FILES);
        let mut number = 1;
        while exists(&path)? {
            number += 1;
            path = self.data.join(format!("{OLD_FILES}-{number}"));
        }
        Ok(path)
    }

    /// Returns the next step of the switch, or `None` after the last. The old files end up in `kept`.
    fn next_step(&self, kept: &Path) -> Result<Option<Step>, ConversionError> {
        Ok(match (exists(&self.new)?, exists(&self.old)?) {
            (true, false) => Some(Step::Create(self.old.clone())),
            (true, true) => Some(self.next_move()?.unwrap_or_else(|| Step::RemoveEmpty(self.new.clone()))),
            (false, true) => Some(Step::Move { from: self.old.clone(), to: kept.to_owned() }),
            (false, false) => exists(&self.conversion)?.then(|| Step::RemoveEmpty(self.conversion.clone())),
        })
    }

    fn next_move(&self) -> Result<Option<Step>, ConversionError> {
        // As long as the new store has a name, a file of that name in the data directory is the old one.
        let is_old = |name: &str| {
            let is_replaced = !OLD_ONLY.contains(&name) && !exists(&self.new.join(name))?;
            Ok::<_, ConversionError>(!is_replaced && exists(&self.data.join(name))?)
        };
        let out = |name: &str| Step::Move { from: self.data.join(name), to: self.old.join(name) };
        for name in JOURNAL.into_iter().chain(OLD_ONLY) {
            if is_old(name)? {
                return Ok(Some(out(name)));
            }
        }
        for name in DIRECTORIES.into_iter().chain(FILES).chain(JOURNAL) {
            if is_old(name)? {
                return Ok(Some(out(name)));
            }
            if exists(&self.new.join(name))? {
                return Ok(Some(Step::Move { from: self.new.join(name), to: self.data.join(name) }));
            }
        }
        // The data directory keeps its own lock, which this process holds. The old store can use that of the new one.
        let lock = self.new.join("lock");
        Ok(exists(&lock)?.then(|| Step::Move { from: lock, to: self.old.join("lock") }))
    }
}

impl Step {
    /// Makes the change durably.
    fn take(&self) -> Result<(), ConversionError> {
        match self {
            Self::Create(path) => {
                fs::DirBuilder::new().mode(0o700).create(path).map_err(at(path))?;
                sync_parent(path)
            }
            Self::Move { from, to } if exists(to)? => Err(ConversionError::InTheWay(from.clone())),
            Self::Move { from, to } => {
                fs::rename(from, to).map_err(at(from))?;
                sync_parent(to)?;
                sync_parent(from)
            }
            Self::RemoveEmpty(path) => {
                fs::remove_dir(path).map_err(at(path))?;
                sync_parent(path)
            }
        }
    }
}

fn exists(path: &Path) -> Result<bool, ConversionError> {
    match fs::symlink_metadata(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
        found => found.map(|_| true).map_err(at(path)),
    }
}

fn sync_parent(path: &Path) -> Result<(), ConversionError> {
    path.parent().map_or(Ok(()), sync)
}

fn sync(directory: &Path) -> Result<(), ConversionError> {
    File::open(directory).and_then(|opened| opened.sync_all()).map_err(at(directory))
}

/// Returns a function that adds `path` to an error of the file system.
fn at(path: &Path) -> impl Fn(io::Error) -> ConversionError {
    move |error| ConversionError::Io(format!("{}: {error}", path.display()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeMap;

    use super::*;

    const OF_0_1: &[&str] = &["registers", "keys", "mark", "logs/a", "runs/a", "quarantine/a"];
    const OF_NEW: &[&str] =
        &["registers", "registers.copy", "keys", "keys.copy", "mark", "logs/b", "runs/a", "quarantine/b"];

    fn write(directory: &Path, names: &[&str], text: &str) {
        for name in names {
            fs::create_dir_all(directory.join(name).parent().unwrap()).unwrap();
            fs::write(directory.join(name), text).unwrap();
        }
    }

    fn contents(directory: &Path) -> BTreeMap<PathBuf, String> {
        let mut found = BTreeMap::new();
        for entry in fs::read_dir(directory).unwrap().map(Result::unwrap) {
            let name = PathBuf::from(entry.file_name());
            if entry.path().is_dir() {
                found.extend(contents(&entry.path()).into_iter().map(|(file, text)| (name.join(file), text)));
            } else {
                found.insert(name, fs::read_to_string(entry.path()).unwrap());
            }
        }
        found
    }

    #[test]
    fn each_step_leaves_a_whole_store_or_one_that_no_release_opens() {
        let refused_by_0_2 = [OF_0_1, &["registers.copy", "keys.copy", "version"]].concat();
        for old in [OF_0_1, &refused_by_0_2] {
            let folder = tempfile::tempdir().unwrap();
            let data = &folder.path().join("data");
            let files = DataDirectory::new(data);
            write(data, old, "old");
            write(data, &["lock", "lost+found/a"], "other");
            write(&files.new, OF_NEW, "new");
            write(&files.new, &["lock"], "");
            while let Some(step) = files.next_step(&data.join(OLD_FILES)).unwrap() {
                step.take().unwrap();
                let all_are = |names: &[&str], text: &str| {
                    names.iter().all(|name| fs::read_to_string(data.join(name)).is_ok_and(|is| is == text))
                };
                let is_whole = all_are(old, "old") || all_are(OF_NEW, "new");
                assert!(is_whole || files.is_switching().unwrap(), "{step:?}");
                // 0.1 needs `registers`, and makes a new store only where it finds none of these.
                if !is_whole && data.join("registers").exists() {
                    assert!(all_are(&["keys", "mark", "logs/b", "runs/a"], "new"), "{step:?}");
                }
                assert!(data.join("mark").exists() || data.join("runs/a").exists(), "{step:?}");
                assert!(data.join("keys").exists() || data.join("keys.copy").exists(), "{step:?}");
            }
            let expected = &folder.path().join("expected");
            write(expected, OF_NEW, "new");
            write(expected, &["lock", "lost+found/a"], "other");
            write(&expected.join(OLD_FILES), old, "old");
            write(&expected.join(OLD_FILES), &["lock"], "");
            assert_eq!(contents(data), contents(expected));
            assert!(!files.has_conversion());
        }
    }

    #[test]
    fn no_file_is_replaced_or_discarded_once_the_switch_has_begun() {
        let folder = tempfile::tempdir().unwrap();
        let files = DataDirectory::new(folder.path());
        write(&files.old, &["registers"], "old");
        write(&files.new, OF_NEW, "new");
        write(folder.path(), &["registers"], "of another program");
        let before = contents(folder.path());
        assert!(matches!(files.switch(), Err(ConversionError::InTheWay(_))));
        assert!(files.discard().is_err());
        assert_eq!(contents(folder.path()), before);
    }

    #[test]
    fn old_files_of_an_earlier_conversion_stay() {
        let folder = tempfile::tempdir().unwrap();
        let files = DataDirectory::new(folder.path());
        write(&folder.path().join(OLD_FILES), OF_0_1, "older");
        write(folder.path(), OF_0_1, "old");
        write(&files.new, OF_NEW, "new");
        files.switch().unwrap();
        assert_eq!(fs::read_to_string(folder.path().join("release-0.1-2/keys")).unwrap(), "old");
        assert_eq!(fs::read_to_string(folder.path().join("release-0.1/keys")).unwrap(), "older");
    }
}
