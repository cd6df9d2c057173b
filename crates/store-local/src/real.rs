//! Implementation of the `Disk` trait on the real file system.

use std::collections::BTreeMap;
use std::fs::{DirBuilder, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind};
use std::num::NonZeroU64;
use std::os::unix::fs::{DirBuilderExt as _, FileExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use rustix::io::Errno;

use crate::{Disk, DiskError, DiskFile, Space};

/// Name of the file that a process locks while it uses the directory.
const LOCK: &str = "lock";

/// A `Disk` that is a directory of the real file system. Only the operating system user who owns the files can read
/// them, and child processes do not inherit open files.
pub struct RealDisk {
    root: PathBuf,
    locked: Mutex<Option<File>>,
    /// Open handles of the root directory ("") and its subdirectories, by name. They are kept open so that syncing a
    /// directory cannot fail for lack of a file descriptor when a change is half done.
    directories: Mutex<BTreeMap<String, Arc<File>>>,
}

struct RealFile(File);

impl RealDisk {
    /// Opens the directory `root`. Creates it and its parents durably if they do not exist. Only the owner gets access.
    ///
    /// # Errors
    /// Any error of the file system.
    pub fn open(root: &Path) -> Result<Self, DiskError> {
        for missing in missing(root) {
            match DirBuilder::new().mode(0o700).create(missing) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                done => done?,
            }
            sync_parent(missing)?;
        }
        // The process that created the directory may have been killed before its name was durable.
        sync_parent(root)?;
        let disk = Self { root: root.to_owned(), locked: Mutex::default(), directories: Mutex::default() };
        disk.directory("")?;
        Ok(disk)
    }

    fn directory(&self, name: &str) -> Result<Arc<File>, DiskError> {
        let mut directories = self.directories.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(directory) = directories.get(name) {
            return Ok(Arc::clone(directory));
        }
        let directory = Arc::new(File::open(self.path(name))?);
        directories.insert(name.to_owned(), Arc::clone(&directory));
        Ok(directory)
    }

    fn path(&self, name: &str) -> PathBuf {
        if name.is_empty() { self.root.clone() } else { self.root.join(name) }
    }

    fn options() -> OpenOptions {
        let mut options = OpenOptions::new();
        options.read(true).write(true).mode(0o600);
        options
    }
}

/// Returns those of `root` and its parents that do not exist, parents first.
fn missing(root: &Path) -> Vec<&Path> {
    let is_missing = |path: &&Path| !path.as_os_str().is_empty() && !path.exists();
    let mut missing: Vec<&Path> = root.ancestors().take_while(is_missing).collect();
    missing.reverse();
    missing
}

/// Makes the name of a directory durable by syncing its parent.
fn sync_parent(directory: &Path) -> Result<(), DiskError> {
    // The root directory has no parent. A relative path of one name has an empty parent, which means the working
    // directory.
    let Some(parent) = directory.parent() else { return Ok(()) };
    let parent = if parent.as_os_str().is_empty() { Path::new(".") } else { parent };
    Ok(File::open(parent)?.sync_all()?)
}

impl Disk for RealDisk {
    fn lock(&self) -> Result<(), DiskError> {
        let mut locked = self.locked.lock().unwrap_or_else(PoisonError::into_inner);
        if locked.is_some() {
            return Err(DiskError::Locked);
        }
        let file = Self::options().create(true).truncate(false).open(self.path(LOCK))?;
        match file.try_lock() {
            Ok(()) => *locked = Some(file),
            Err(TryLockError::WouldBlock) => return Err(DiskError::Locked),
            Err(TryLockError::Error(error)) => return Err(error.into()),
        }
        Ok(())
    }

    fn open(&self, name: &str) -> Result<Arc<dyn DiskFile>, DiskError> {
        Ok(Arc::new(RealFile(Self::options().open(self.path(name))?)))
    }

    fn create(&self, name: &str) -> Result<Arc<dyn DiskFile>, DiskError> {
        Ok(Arc::new(RealFile(Self::options().create_new(true).open(self.path(name))?)))
    }

    fn create_directory(&self, name: &str) -> Result<(), DiskError> {
        match DirBuilder::new().mode(0o700).create(self.path(name)) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            done => done?,
        }
        self.directory(name).map(drop)
    }

    fn rename(&self, from: &str, to: &str) -> Result<(), DiskError> {
        Ok(std::fs::rename(self.path(from), self.path(to))?)
    }

    fn remove(&self, name: &str) -> Result<(), DiskError> {
        Ok(std::fs::remove_file(self.path(name))?)
    }

    fn list(&self, directory: &str) -> Result<Vec<String>, DiskError> {
        let entries = match std::fs::read_dir(self.path(directory)) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
            entries => entries?,
        };
        let mut names = Vec::new();
        for entry in entries {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            if entry.file_type()?.is_file() && !(directory.is_empty() && name == LOCK) {
                names.push(name);
            }
        }
        names.sort();
        Ok(names)
    }

    fn sync_directory(&self, directory: &str) -> Result<(), DiskError> {
        Ok(self.directory(directory)?.sync_all()?)
    }

    fn space(&self) -> Result<Space, DiskError> {
        let found = rustix::fs::statvfs(&self.root).map_err(io::Error::from)?;
        let bytes = |blocks: u64| blocks.saturating_mul(found.f_frsize);
        Ok(Space { free_bytes: bytes(found.f_bavail), total_bytes: bytes(found.f_blocks) })
    }
}

impl DiskFile for RealFile {
    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), DiskError> {
        Ok(self.0.read_exact_at(buffer, offset)?)
    }

    fn write_at(&self, offset: u64, bytes: &[u8]) -> Result<(), DiskError> {
        Ok(self.0.write_all_at(bytes, offset)?)
    }

    fn sync_data(&self) -> Result<(), DiskError> {
        Ok(self.0.sync_data()?)
    }

    fn forget_cached(&self) {
        // If this fails, the page cache keeps the bytes, which only costs memory.
        let _ = rustix::fs::fadvise(&self.0, 0, None, rustix::fs::Advice::DontNeed);
    }

    fn will_read(&self, offset: u64, length: u64) {
        // If this fails, the read itself asks the disk.
        let _ = rustix::fs::fadvise(&self.0, offset, NonZeroU64::new(length), rustix::fs::Advice::WillNeed);
    }

    fn length(&self) -> Result<u64, DiskError> {
        Ok(self.0.metadata()?.len())
    }
}

impl From<io::Error> for DiskError {
    fn from(error: io::Error) -> Self {
        if matches!(Errno::from_io_error(&error), Some(Errno::MFILE | Errno::NFILE)) {
            return Self::TooManyFiles;
        }
        match error.kind() {
            ErrorKind::NotFound => Self::NotFound,
            ErrorKind::AlreadyExists => Self::Exists,
            ErrorKind::UnexpectedEof => Self::Short,
            ErrorKind::PermissionDenied => Self::Denied,
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => Self::NoSpace,
            _ => Self::Io(error.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    #[test]
    fn missing_directories_are_created_for_their_owner() {
        let folder = tempfile::tempdir().unwrap();
        let levels = ["a", "a/b", "a/b/c"].map(|level| folder.path().join(level));
        assert_eq!(missing(&levels[2]), levels);
        RealDisk::open(&levels[2]).unwrap();
        assert!(missing(&levels[2]).is_empty());
        for level in &levels {
            assert_eq!(std::fs::metadata(level).unwrap().permissions().mode() & 0o777, 0o700, "{level:?}");
        }
        RealDisk::open(&levels[2]).unwrap();
    }

    #[test]
    fn file_without_permission_is_not_damaged() {
        let error = DiskError::from(io::Error::from(ErrorKind::PermissionDenied));
        assert_eq!(error, DiskError::Denied);
        assert!(crate::Finding::of_read::<()>("registers", Err(error)).is_err());
    }

    #[test]
    fn parent_of_a_relative_name_is_the_working_directory() {
        let name = Path::new("no-such-directory");
        assert_eq!(missing(&name.join("data")), [name, &name.join("data")]);
        assert_eq!(sync_parent(name), Ok(()));
        assert_eq!(sync_parent(Path::new("/")), Ok(()));
        assert_eq!(sync_parent(&name.join("data")), Err(DiskError::NotFound));
    }
}
