//! The `Disk` and `DiskFile` traits: the file operations that the engine uses. Tests implement them with a simulated
//! disk.

use std::fmt;
use std::sync::Arc;

/// A directory that the engine uses. File names are relative to it and have the form `file` or `directory/file`.
///
/// Durability is explicit. The contents of a file are durable after [`DiskFile::sync_data`]. Creating, renaming and
/// removing files is durable after [`Disk::sync_directory`].
pub trait Disk: Send + Sync {
    /// Locks the directory for this process until this value is dropped.
    ///
    /// # Errors
    /// [`DiskError::Locked`] if another process has locked it.
    fn lock(&self) -> Result<(), DiskError>;

    /// Opens a file for reading and writing.
    ///
    /// # Errors
    /// [`DiskError::NotFound`] or any other.
    fn open(&self, name: &str) -> Result<Arc<dyn DiskFile>, DiskError>;

    /// Creates an empty file.
    ///
    /// # Errors
    /// [`DiskError::Exists`] or any other.
    fn create(&self, name: &str) -> Result<Arc<dyn DiskFile>, DiskError>;

    /// Creates a directory, unless it exists.
    ///
    /// # Errors
    /// Any [`DiskError`].
    fn create_directory(&self, name: &str) -> Result<(), DiskError>;

    /// Renames a file. Replaces a file that has the new name.
    ///
    /// # Errors
    /// Any [`DiskError`].
    fn rename(&self, from: &str, to: &str) -> Result<(), DiskError>;

    /// Removes a file.
    ///
    /// # Errors
    /// Any [`DiskError`].
    fn remove(&self, name: &str) -> Result<(), DiskError>;

    /// Returns the names of the files in a directory, ascending and without the directory. "" is the top directory. A
    /// missing directory counts as empty.
    ///
    /// # Errors
    /// Any [`DiskError`].
    fn list(&self, directory: &str) -> Result<Vec<String>, DiskError>;

    /// Makes all earlier creations, renames and removals of files in `directory` durable. "" is the top directory.
    ///
    /// # Errors
    /// Any [`DiskError`].
    fn sync_directory(&self, directory: &str) -> Result<(), DiskError>;

    /// Returns the size of the file system and its free space.
    ///
    /// # Errors
    /// Any [`DiskError`].
    fn space(&self) -> Result<Space, DiskError>;
}

/// An open file. Each call names an offset, so several threads can use the file at the same time.
pub trait DiskFile: Send + Sync {
    /// Fills `buffer` with the bytes of the file from `offset` on.
    ///
    /// # Errors
    /// [`DiskError::Short`] if the file ends too early, or any other.
    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), DiskError>;

    /// Writes all of `bytes` at `offset`, and extends the file if necessary.
    ///
    /// # Errors
    /// [`DiskError::NoSpace`] or any other. A part of the bytes may have been written.
    fn write_at(&self, offset: u64, bytes: &[u8]) -> Result<(), DiskError>;

    /// Makes all written bytes durable (`fdatasync`).
    ///
    /// # Errors
    /// Any [`DiskError`]. Then it is unknown which of the bytes are durable, and a second call may succeed without
    /// making them durable.
    fn sync_data(&self) -> Result<(), DiskError>;

    /// Tells the operating system to remove the synced bytes of this file from the page cache. The engine calls it for
    /// copies, which are rarely read, and before it checks the bytes on the disk.
    fn forget_cached(&self) {}

    /// Tells the operating system that these bytes are about to be read, so that it asks the disk for them without waiting.
    fn will_read(&self, _offset: u64, _length: u64) {}

    /// Returns the length of the file in bytes.
    ///
    /// # Errors
    /// Any [`DiskError`].
    fn length(&self) -> Result<u64, DiskError>;
}

/// Size of a file system, and the free space on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Space {
    pub free_bytes: u64,
    pub total_bytes: u64,
}

/// Reason for which a disk operation failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskError {
    NotFound,
    Exists,
    Short,
    NoSpace,
    /// The process or the machine has no free file descriptor. Only calls that open or create a file return this error.
    /// Such a call has changed nothing, so it can be repeated.
    TooManyFiles,
    Locked,
    /// The user that runs this process has no permission for the file. The file need not be damaged.
    Denied,
    Io(String),
}

impl fmt::Display for DiskError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotFound => f.write_str("no such file"),
            Self::Exists => f.write_str("the file exists already"),
            Self::Short => f.write_str("the file is too short"),
            Self::NoSpace => f.write_str("no space left"),
            Self::TooManyFiles => f.write_str("too many open files"),
            Self::Locked => f.write_str("another process uses the directory"),
            Self::Denied => f.write_str("permission denied: all files have to belong to the server's user"),
            Self::Io(error) => f.write_str(error),
        }
    }
}

impl std::error::Error for DiskError {}
