//! Views of the old store through which nothing can be written.

use std::collections::BTreeMap;
use std::sync::Arc;

use iris_store::{Change, Compared, Registers, StoreError, Value};
use iris_store_local::{Disk, DiskError, DiskFile, RealDisk, Space};

use super::run_files::RUNS;

/// A data directory that ignores all changes, and seems to have no run files.
///
/// With it, the engine on files checks, seals and replays the old logs as at a start. The engine keeps in memory what it
/// writes meanwhile, and reads none of it back. The caller holds the lock of the directory.
pub(super) struct ReadOnlyDisk(pub(super) RealDisk);

/// A file that ignores all changes. `None` stands for a file that the engine believes it has created.
struct ReadOnlyFile(Option<Arc<dyn DiskFile>>);

/// Registers with fixed values.
pub(super) struct ReadOnlyRegisters(pub(super) BTreeMap<String, Value>);

impl Disk for ReadOnlyDisk {
    fn lock(&self) -> Result<(), DiskError> {
        Ok(())
    }

    fn open(&self, name: &str) -> Result<Arc<dyn DiskFile>, DiskError> {
        Ok(Arc::new(ReadOnlyFile(Some(self.0.open(name)?))))
    }

    fn create(&self, _name: &str) -> Result<Arc<dyn DiskFile>, DiskError> {
        Ok(Arc::new(ReadOnlyFile(None)))
    }

    fn create_directory(&self, _name: &str) -> Result<(), DiskError> {
        Ok(())
    }

    fn rename(&self, _from: &str, _to: &str) -> Result<(), DiskError> {
        Ok(())
    }

    fn remove(&self, _name: &str) -> Result<(), DiskError> {
        Ok(())
    }

    fn list(&self, directory: &str) -> Result<Vec<String>, DiskError> {
        if directory == RUNS { Ok(Vec::new()) } else { self.0.list(directory) }
    }

    fn sync_directory(&self, _directory: &str) -> Result<(), DiskError> {
        Ok(())
    }

    fn space(&self) -> Result<Space, DiskError> {
        self.0.space()
    }
}

impl DiskFile for ReadOnlyFile {
    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), DiskError> {
        self.0.as_ref().ok_or(DiskError::Short)?.read_at(offset, buffer)
    }

    fn write_at(&self, _offset: u64, _bytes: &[u8]) -> Result<(), DiskError> {
        Ok(())
    }

    fn sync_data(&self) -> Result<(), DiskError> {
        Ok(())
    }

    fn length(&self) -> Result<u64, DiskError> {
        self.0.as_ref().map_or(Ok(0), |file| file.length())
    }
}

impl Registers for ReadOnlyRegisters {
    fn read(&self, key: &str) -> Result<Option<Value>, StoreError> {
        Ok(self.0.get(key).cloned())
    }

    fn scan(&self, prefix: &str) -> Result<Vec<(String, Value)>, StoreError> {
        Ok(self.0.clone().into_iter().filter(|(key, _)| key.starts_with(prefix)).collect())
    }

    fn compare_and_set(&self, _changes: &[Change]) -> Result<Compared, StoreError> {
        Err(refused())
    }
}

pub(super) fn refused() -> StoreError {
    StoreError::Io("the data of 0.1 are only read".to_owned())
}
